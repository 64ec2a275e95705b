"""Decides which resources get a manifest: those that the engine would adopt without a change in the cloud.

The engine's own code validates each manifest and compares it with the resource, as if all objects were Active. If it
finds a problem or a difference, the resource is left out, with the engine's message as the reason.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, NamedTuple

from pydantic import ValidationError

from hooks.aruba.engine.observe.diff import Diff, compare
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.importing.attachments import with_attachments
from hooks.aruba.importing.drafts import Draft, Place, draft_all, manifest
from hooks.aruba.importing.found import Found, Key
from hooks.aruba.importing.remarks import remarks
from hooks.aruba.importing.scope import by_resource, with_targets
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION, Phase
from hooks.aruba.model.states import StateClass, classify_state
from hooks.contract.requests import Parent, Related, SyncCall
from hooks.meta.objects import Raw
from hooks.meta.text import one_line

_ANY_TIME = datetime.min.replace(tzinfo=UTC)
"""The time does not matter, because none of the objects is being deleted."""


class Adopted(NamedTuple):
    """A resource with its manifest, and remarks for the reader."""

    found: Found
    manifest: dict[str, Any]
    remarks: tuple[str, ...]


class LeftOut(NamedTuple):
    """A resource without a manifest."""

    found: Found
    reason: str

    def __str__(self) -> str:
        return f"{self.found} is left out: {self.reason}"


class Import(NamedTuple):
    """The result of an import. Referenced resources come before those that refer to them."""

    adopted: tuple[Adopted, ...]
    left: tuple[LeftOut, ...]


def select(
    catalog: Catalog, found: Sequence[Found], place: Place, objects: Sequence[Raw] = (), only: Sequence[Found] = ()
) -> Import:
    """Builds the manifests of all resources, or of `only` and what they need. Gives a reason for each that is left out.

    `objects` are those of the cluster. Their resources get no manifest, and references lead to them.
    """
    managed, found = by_resource(objects), with_attachments(found)
    chosen = {one.key for one in only}
    only = [one for one in found if one.key in chosen]
    needed = with_targets(only or _without_parts(found), found, managed)
    usable = [one for one in found if one.key in managed or not _unsuitable(one, place)]
    drafts = draft_all(usable, objects, place.namespace)
    known = {one.key: one for one in found}
    adopted: dict[Key, Adopted] = {}
    left: list[LeftOut] = []
    related: Related = {}
    present = managed.keys() & known.keys()
    for key in present:
        status = {**(managed[key].get("status") or {}), "phase": Phase.ACTIVE, "resourceID": known[key].live.id}
        _relate(related, {**managed[key], "status": status})
    for one in in_order(catalog, [known[key] for key in needed]):
        reason = _unsuitable(one, place) or _missing_target(drafts[one.key], present, known)
        item = {} if reason else manifest(drafts[one.key], drafts, place)
        reason = reason or _schema_errors(one.kind, item) or _engine_errors(catalog, one, item, related)
        if reason:
            left.append(LeftOut(one, one_line(reason)))
            continue
        adopted[one.key] = Adopted(one, item, remarks(one, known))
        present.add(one.key)
        _relate(related, _stored(one, item))
    return Import(tuple(adopted.values()), tuple(left))


def _without_parts(found: Sequence[Found]) -> list[Found]:
    """Leaves out what the cloud made for another resource and deletes with it, and the contents of that."""
    parts = {part for one in found for part in one.kind.part_ids(one.live)}
    return [one for one in found if parts.isdisjoint(one.item.lower().split("/"))]


def _relate(related: Related, item: Raw) -> None:
    group = related.setdefault(f"{item['kind']}.{API_VERSION}", {})
    group[f"{item['metadata']['namespace']}/{item['metadata']['name']}"] = item


def in_order(catalog: Catalog, found: Sequence[Found]) -> list[Found]:
    """Sorts referenced kinds first, then by name."""
    depths = {str(kind): _depth(catalog, kind) for kind in catalog}
    return sorted(found, key=lambda one: (depths[str(one.kind)], str(one.kind), one.live.name, one.live.id))


def _depth(catalog: Catalog, kind: Kind, below: tuple[str, ...] = ()) -> int:
    """Returns the length of the longest chain of references from this kind, without loops."""
    names = {field.to.kind for field in kind.references if field.to is not None} - {str(kind), *below}
    return max((1 + _depth(catalog, catalog[name], (*below, str(kind))) for name in names), default=0)


def _unsuitable(one: Found, place: Place) -> str:
    """Returns why a resource cannot be adopted in its state, or "" if it can."""
    state = classify_state(one.kind.states, one.live.state)
    if state in (StateClass.DELETING, StateClass.GONE):
        return "it is being deleted in the cloud"
    if state is StateClass.FAILED:
        reason = f": {one.live.failure_reason}" if one.live.failure_reason else ""
        return f"the cloud reports {one.live.state}{reason}"
    if one.owner_tags and not place.take_over:
        return (
            f"its tag {one.owner_tags[0]} shows that an object of this operator created it: keep that object, "
            "or add --take-over if its cluster no longer exists"
        )
    return ""


def _missing_target(draft: Draft, present: Collection[Key], known: Mapping[Key, Found]) -> str:
    """Returns which reference has no object to refer to."""
    for name, keys in draft.targets.items():
        for key in keys:
            if key in known and key not in present:
                return f"it refers to {known[key]}, which is left out"
            if key not in present:
                return f"it refers to {key[0]} {key[1]}, which was not found in this project"
        if len(keys) > 1 and not draft.found.kind.by_name[name].many:
            named = ", ".join(str(known[key]) for key in keys)
            return f"spec.{name} can refer to one resource only, but the cloud shows {named}"
    return ""


def _schema_errors(kind: Kind, item: Mapping[str, Any]) -> str:
    try:
        kind.spec.model_validate(item["spec"])
    except ValidationError as error:
        return "; ".join(
            _schema_error(entry["type"], ".".join(map(str, entry["loc"])), entry["msg"]) for entry in error.errors()
        )
    return ""


def _schema_error(code: str, name: str, text: str) -> str:
    return f"the cloud returns no value for spec.{name}" if code == "missing" else f"spec.{name}: {text}"


def _engine_errors(catalog: Catalog, one: Found, item: Mapping[str, Any], related: Related) -> str:
    """Returns what the engine would reject or change if this object were applied."""
    # A validation of the call would copy all related objects for each resource.
    call = SyncCall.model_construct(parent=Parent.model_validate(_stored(one, item)), related=related)
    ctx = replace(build_context(one.kind, catalog, call, EngineSettings(), _ANY_TIME), path=one.path)
    if ctx.violations:
        return "; ".join(violation.text for violation in ctx.violations)
    return _differences(compare(ctx, one.live))


def _differences(found: Diff) -> str:
    texts = [violation.text for violation in found.wrong_parents]
    texts += [f"spec.{one.field} would be {one.wanted}, but the cloud has {one.actual}" for one in found.immutable]
    texts += [f"spec.{name} cannot express the value in the cloud" for call in found.changes for name in call.fields]
    texts += [f"spec.{extra.field} cannot express everything that is attached" for extra in found.unmanaged]
    return "; ".join(texts)


def _stored(one: Found, item: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the object as Kubernetes would store it once it is Active, with defaults."""
    spec = one.kind.spec.model_validate(item["spec"]).model_dump(mode="json", exclude_none=True)
    return {
        "apiVersion": API_VERSION,
        "kind": str(one.kind),
        "metadata": {**item["metadata"], "uid": one.live.id},
        "spec": spec,
        "status": {"phase": Phase.ACTIVE, "resourceID": one.live.id},
    }
