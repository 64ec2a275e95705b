"""Builds the specs: converts IDs to references and adds values that only related resources have."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from hooks.aruba.importing.names import absent_name, assign_names
from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.importing.scope import objects_by_resource
from hooks.aruba.importing.spec_values import allowed_values, find_suppliers, read_references, read_spec_values
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.live import last_segment
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.objects import Raw

SHARED_FIELDS = ("region", "zone")
"""Fields that must be the same in an object and in those it refers to. The API often omits them for children."""


class ImportTarget(NamedTuple):
    """The namespace and the tenant of the new objects. An empty tenant is omitted.

    `take_over`: also adopt resources that objects of another cluster created, because that cluster no longer exists.
    """

    namespace: str
    tenant: str = ""
    take_over: bool = False


class ObjectDraft(NamedTuple):
    """The future object of one resource: `values` by field, and `targets`, the referenced resources by field."""

    resource: FoundResource
    name: str
    values: dict[str, Any]
    targets: dict[str, tuple[ResourceKey, ...]]
    namespace: str = ""
    """Only for an object that exists already."""


Drafts = Mapping[ResourceKey, ObjectDraft]


def build_drafts(
    resources: Sequence[FoundResource], objects: Sequence[Raw], namespace: str
) -> dict[ResourceKey, ObjectDraft]:
    """Returns a draft for each resource, completed with values from related resources and existing objects."""
    taken = {(obj["kind"], obj["metadata"]["name"]) for obj in objects if obj["metadata"]["namespace"] == namespace}
    names = assign_names(resources, taken)
    allowed = {str(kind): allowed_values(kind) for kind in {str(res.kind): res.kind for res in resources}.values()}
    paths = {res.live.id.lower(): res.item_path for res in resources}
    drafts = {
        res.key: ObjectDraft(
            res, names[res.key], _draft_values(res, allowed[str(res.kind)], paths), read_references(res)
        )
        for res in resources
    }
    for draft in drafts.values():
        draft.targets.update(_naming_reference(draft.resource, resources) | find_suppliers(draft.resource, resources))
        for field in draft.resource.kind.references:
            if field.supplies is not None and field.name in draft.targets:
                del draft.values[field.supplies.field]
    _drop_scheduled_power_state(drafts)
    for key, item in objects_by_resource(objects).items():
        if key in drafts:
            shared = {name: value for name, value in item.get("spec", {}).items() if name in SHARED_FIELDS}
            meta = item["metadata"]
            drafts[key] = ObjectDraft(drafts[key].resource, meta["name"], shared, {}, meta["namespace"])
    for draft in drafts.values():  # owners come first, so a region reaches all levels
        for target in _referenced_drafts(draft, drafts):
            _fill_shared_fields(draft, target, fix_case=True)
    for user in drafts.values():
        for target in _referenced_drafts(user, drafts):
            _fill_shared_fields(target, user, fix_case=False)
    return drafts


def _drop_scheduled_power_state(drafts: Drafts) -> None:
    """Drops `powerState` from servers that a job switches, because they may be off only for the night."""
    for key in drafts.keys() & {key for draft in drafts.values() for key in draft.targets.get("serverReference", ())}:
        drafts[key].values.pop("powerState", None)


def _draft_values(resource: FoundResource, allowed: tuple[str, ...], paths: Mapping[str, str]) -> dict[str, Any]:
    """Reads the values of a resource. Paths of other resources get the operator's spelling."""
    result = read_spec_values(resource.kind, resource.live, allowed)
    if "zone" in resource.kind.by_name:  # otherwise the schema's default may name the wrong zone
        result.setdefault("zone", "")
    for pointer in resource.kind.pointers:
        path = result.get(pointer.field)
        if isinstance(path, str) and "/" in path and last_segment(path) in paths:
            result[pointer.field] = paths[last_segment(path)]
    return result


def _naming_reference(
    resource: FoundResource, resources: Sequence[FoundResource]
) -> dict[str, tuple[ResourceKey, ...]]:
    """Returns the reference that determines the resource's name, such as the user of a grant."""
    field = resource.kind.by_name[by_name.field] if (by_name := resource.kind.collection.by_name) else None
    if field is None or field.to is None:
        return {}
    same_name = (res for res in resources if (str(res.kind), res.live.name) == (field.to.kind, resource.live.name))
    keys = tuple(other.key for other in same_name if resource.path.startswith(other.path.rpartition("/")[0] + "/"))
    return {field.name: keys} if keys else {}


def _referenced_drafts(draft: ObjectDraft, drafts: Drafts) -> list[ObjectDraft]:
    return [drafts[key] for keys in draft.targets.values() for key in keys if key in drafts]


def _fill_shared_fields(draft: ObjectDraft, other: ObjectDraft, *, fix_case: bool) -> None:
    """Copies missing values from a related draft; with `fix_case`, also values that differ only in case."""
    for name in SHARED_FIELDS:
        value, current = other.values.get(name), draft.values.get(name)
        same = fix_case and str(current).casefold() == str(value).casefold()
        if value and name in draft.resource.kind.by_name and (current is None or same):
            draft.values[name] = value


def build_manifest(draft: ObjectDraft, drafts: Drafts, target: ImportTarget) -> dict[str, Any]:
    """Returns the manifest. Its references name the objects of other drafts."""
    live = draft.resource.live
    annotations = {RESOURCE_ID: live.id}
    if live.name and live.name != draft.name and not draft.resource.kind.collection.by_name:
        annotations[RESOURCE_NAME] = live.name
    if draft.resource.owner_tags:  # otherwise the operator does not adopt a resource with another object's tag
        annotations[ADOPTION_POLICY] = "always"
    return {
        "apiVersion": API_VERSION,
        "kind": draft.resource.kind.names.kind,
        "metadata": {"name": draft.name, "namespace": target.namespace, "annotations": annotations},
        "spec": _build_spec(draft, drafts, target),
    }


def _build_spec(draft: ObjectDraft, drafts: Drafts, target: ImportTarget) -> dict[str, Any]:
    """Builds the spec, with the fields in the order of the declaration."""
    spec: dict[str, Any] = {}
    for field in draft.resource.kind.fields:
        keys = draft.targets.get(field.name, ())
        if field.source and not all(key in drafts for key in keys):
            if not field.inherited:
                spec[field.name] = {"name": absent_name(keys[0]), "namespace": target.namespace}
            continue
        others = [drafts[key] for key in keys]
        refs = [{"name": other.name, "namespace": other.namespace or target.namespace} for other in others]
        if refs:
            spec[field.name] = sorted(refs, key=lambda ref: ref["name"]) if field.many else refs[0]
        elif field.name == "tenant" and target.tenant:
            spec["tenant"] = target.tenant
        elif field.name in draft.values:
            set_at(spec, field.name, draft.values[field.name])
    return spec
