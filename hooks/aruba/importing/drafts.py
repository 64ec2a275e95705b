"""Builds the specs: turns IDs into references and adds values that only related resources have."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from hooks.aruba.importing.found import Found, Key
from hooks.aruba.importing.names import name_all
from hooks.aruba.importing.reading import allowed_values, references, values
from hooks.aruba.importing.scope import by_resource
from hooks.aruba.importing.suppliers import suppliers
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.live import last_segment
from hooks.aruba.model.phases import API_VERSION
from hooks.meta.objects import Raw

AGREED = ("region", "zone")
"""Fields that must be the same in an object and in those it refers to. The API often omits them for children."""


class Place(NamedTuple):
    """The namespace and the tenant of the new objects. An empty tenant is omitted.

    `take_over`: also adopt resources that objects of another cluster created, because that cluster no longer exists.
    """

    namespace: str
    tenant: str = ""
    take_over: bool = False


class Draft(NamedTuple):
    """The future object of one resource: `values` by field, and `targets`, the referenced resources by field."""

    found: Found
    name: str
    values: dict[str, Any]
    targets: dict[str, tuple[Key, ...]]
    namespace: str = ""
    """Only for an object that exists already."""


Drafts = Mapping[Key, Draft]


def draft_all(found: Sequence[Found], objects: Sequence[Raw], namespace: str) -> dict[Key, Draft]:
    """Returns a draft for each resource, completed with values from related resources and existing objects."""
    taken = {(one["kind"], one["metadata"]["name"]) for one in objects if one["metadata"]["namespace"] == namespace}
    names = name_all(found, taken)
    allowed = {str(kind): allowed_values(kind) for kind in {str(one.kind): one.kind for one in found}.values()}
    paths = {one.live.id.lower(): one.item for one in found}
    drafts = {
        one.key: Draft(one, names[one.key], _values(one, allowed[str(one.kind)], paths), references(one))
        for one in found
    }
    for draft in drafts.values():
        draft.targets.update(_namesake(draft.found, found) | suppliers(draft.found, found))
        for field in draft.found.kind.references:
            if field.supplies is not None and field.name in draft.targets:
                del draft.values[field.supplies.field]
    _leave_power_to_jobs(drafts)
    for key, item in by_resource(objects).items():
        if key in drafts:
            agreed = {name: value for name, value in item.get("spec", {}).items() if name in AGREED}
            drafts[key] = Draft(drafts[key].found, item["metadata"]["name"], agreed, {}, item["metadata"]["namespace"])
    for draft in drafts.values():  # owners come first, so a region reaches all levels
        _copy_from_targets(draft, drafts)
    for user in drafts.values():
        for key in _all_targets(user):
            if key in drafts:
                _fill(drafts[key], user, spelling=False)
    return drafts


def _leave_power_to_jobs(drafts: Drafts) -> None:
    """A server that a job switches may be off only for the night, and must not stay so."""
    for key in drafts.keys() & {key for one in drafts.values() for key in one.targets.get("serverReference", ())}:
        drafts[key].values.pop("powerState", None)


def _values(one: Found, allowed: tuple[str, ...], paths: Mapping[str, str]) -> dict[str, Any]:
    """Reads the values of a resource. Paths of other resources get the operator's spelling."""
    result = values(one.kind, one.live, allowed)
    if "zone" in one.kind.by_name:  # otherwise the schema's default would name a zone that the resource may not have
        result.setdefault("zone", "")
    for pointer in one.kind.pointers:
        path = result.get(pointer.field)
        if isinstance(path, str) and "/" in path and last_segment(path) in paths:
            result[pointer.field] = paths[last_segment(path)]
    return result


def _namesake(one: Found, found: Sequence[Found]) -> dict[str, tuple[Key, ...]]:
    """Returns the reference that gives a resource its name, as the user does for a grant."""
    field = one.kind.by_name[by_name.field] if (by_name := one.kind.collection.by_name) else None
    if field is None or field.to is None:
        return {}
    namesakes = (other for other in found if (str(other.kind), other.live.name) == (field.to.kind, one.live.name))
    near = tuple(other.key for other in namesakes if one.path.startswith(other.path.rpartition("/")[0] + "/"))
    return {field.name: near} if near else {}


def _copy_from_targets(draft: Draft, drafts: Drafts) -> None:
    for key in _all_targets(draft):
        if key in drafts:
            _fill(draft, drafts[key], spelling=True)


def _all_targets(draft: Draft) -> list[Key]:
    return [key for keys in draft.targets.values() for key in keys]


def _fill(draft: Draft, other: Draft, *, spelling: bool) -> None:
    """Copies missing values from a related draft; with `spelling`, also values that differ only in case."""
    for name in AGREED:
        theirs, own = other.values.get(name), draft.values.get(name)
        same = spelling and str(own).casefold() == str(theirs).casefold()
        if theirs and name in draft.found.kind.by_name and (own is None or same):
            draft.values[name] = theirs


def manifest(draft: Draft, drafts: Drafts, place: Place) -> dict[str, Any]:
    """Returns the manifest. Its references name the objects of other drafts."""
    live = draft.found.live
    annotations = {RESOURCE_ID: live.id}
    if live.name and live.name != draft.name and not draft.found.kind.collection.by_name:
        annotations[RESOURCE_NAME] = live.name
    if draft.found.owner_tags:  # otherwise the operator does not adopt a resource with another object's tag
        annotations[ADOPTION_POLICY] = "always"
    return {
        "apiVersion": API_VERSION,
        "kind": draft.found.kind.names.kind,
        "metadata": {"name": draft.name, "namespace": place.namespace, "annotations": annotations},
        "spec": _spec(draft, drafts, place),
    }


def _spec(draft: Draft, drafts: Drafts, place: Place) -> dict[str, Any]:
    """Builds the spec, with the fields in the order of the declaration."""
    spec: dict[str, Any] = {}
    for field in draft.found.kind.fields:
        refs = [
            {"name": drafts[key].name, "namespace": drafts[key].namespace or place.namespace}
            for key in draft.targets.get(field.name, ())
        ]
        if refs:
            spec[field.name] = sorted(refs, key=lambda ref: ref["name"]) if field.many else refs[0]
        elif field.name == "tenant" and place.tenant:
            spec["tenant"] = place.tenant
        elif field.name in draft.values:
            set_at(spec, field.name, draft.values[field.name])
    return spec
