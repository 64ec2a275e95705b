"""Decides which resources get a manifest: those that the engine would adopt without a change in the cloud.

The engine's own code validates each manifest and compares it with the resource, as if all objects were Active. If it
finds a problem or a difference, the resource is left out, with the engine's message as the reason.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, NamedTuple

from pydantic import ValidationError

from hooks.aruba.engine.observe.differences.diff import Diff, compute_diff
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.importing.attachments import infer_attachments
from hooks.aruba.importing.drafts import ImportTarget, ObjectDraft, build_drafts, build_manifest
from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.importing.scope import objects_by_resource, with_referenced
from hooks.aruba.importing.spec_values import read_references
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import API_VERSION, Phase
from hooks.aruba.model.states import StateClass, classify_state
from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.common.webhook_api.requests import Parent, Related, SyncCall

_ANY_TIME = datetime.min.replace(tzinfo=UTC)
"""The time does not matter, because none of the objects is being deleted."""


class ImportedResource(NamedTuple):
    """A resource with its manifest, and remarks for the reader."""

    found: FoundResource
    manifest: dict[str, Any]
    remarks: tuple[str, ...]


class SkippedResource(NamedTuple):
    """A resource without a manifest."""

    found: FoundResource
    reason: str

    def __str__(self) -> str:
        return f"{self.found} is left out: {self.reason}"


class ImportResult(NamedTuple):
    """The result of an import. Referenced resources come before those that refer to them."""

    imported: tuple[ImportedResource, ...]
    skipped: tuple[SkippedResource, ...]


def build_import(
    catalog: Catalog,
    resources: Sequence[FoundResource],
    target: ImportTarget,
    objects: Sequence[Raw] = (),
    only: Sequence[FoundResource] = (),
) -> ImportResult:
    """Builds the manifests of all resources, or of `only` and what they need. Gives a reason for each that is left out.

    `objects` are those of the cluster. Their resources get no manifest, and references lead to them.
    """
    managed, resources = objects_by_resource(objects), infer_attachments(resources)
    chosen = {res.key for res in only}
    only = [res for res in resources if res.key in chosen]
    needed = with_referenced(only or _without_cloud_made(resources), resources, managed)
    usable = [res for res in resources if res.key in managed or not _check_adoptable(res, target)]
    drafts = build_drafts(usable, objects, target.namespace)
    by_key = {res.key: res for res in resources}
    adopted: dict[ResourceKey, ImportedResource] = {}
    skipped: list[SkippedResource] = []
    related: Related = {}
    with_object = managed.keys() & by_key.keys()
    for key in with_object:
        status = {**(managed[key].get("status") or {}), "phase": Phase.ACTIVE, "resourceID": by_key[key].live.id}
        _add_related(related, {**managed[key], "status": status})
    for res in sort_by_references(catalog, [by_key[key] for key in needed]):
        reason = _check_adoptable(res, target) or _check_references(drafts[res.key], with_object, by_key)
        item = {} if reason else build_manifest(drafts[res.key], drafts, target)
        reason = reason or _schema_errors(res.kind, item) or _engine_errors(catalog, res, item, related)
        if reason:
            skipped.append(SkippedResource(res, one_line(reason)))
            continue
        adopted[res.key] = ImportedResource(res, item, build_remarks(res, by_key))
        with_object.add(res.key)
        _add_related(related, _as_stored(res, item))
    return ImportResult(tuple(adopted.values()), tuple(skipped))


def _without_cloud_made(resources: Sequence[FoundResource]) -> list[FoundResource]:
    """Leaves out what the cloud made for another resource and deletes with it, and the contents of that."""
    parts = {part for item in resources for part in item.kind.part_ids(item.live)}
    return [item for item in resources if parts.isdisjoint(item.item_path.lower().split("/"))]


def _add_related(related: Related, item: Raw) -> None:
    group = related.setdefault(f"{item['kind']}.{API_VERSION}", {})
    group[f"{item['metadata']['namespace']}/{item['metadata']['name']}"] = item


def sort_by_references(catalog: Catalog, resources: Sequence[FoundResource]) -> list[FoundResource]:
    """Sorts referenced kinds first, then by name."""
    depths = {str(kind): _reference_depth(catalog, kind) for kind in catalog}
    return sorted(resources, key=lambda item: (depths[str(item.kind)], str(item.kind), item.live.name, item.live.id))


def _reference_depth(catalog: Catalog, kind: Kind, visited: tuple[str, ...] = ()) -> int:
    """Returns the length of the longest chain of references from this kind, without loops."""
    names = {field.target_kind for field in kind.references} - {str(kind), *visited}
    return max((1 + _reference_depth(catalog, catalog[name], (*visited, str(kind))) for name in names), default=0)


def _check_adoptable(resource: FoundResource, target: ImportTarget) -> str:
    """Returns why a resource cannot be adopted in its state, or "" if it can."""
    state = classify_state(resource.kind.states, resource.live.state)
    if state in (StateClass.DELETING, StateClass.GONE):
        return "it is being deleted in the cloud"
    if state is StateClass.FAILED:
        may_have_secret = any(field.confidential for field in resource.kind.fields)
        cause = resource.live.failure_reason(may_quote_secret=may_have_secret)
        reason = f": {cause}" if cause else ""
        return f"the cloud reports {resource.live.state}{reason}"
    if resource.owner_tags and not target.take_over:
        return (
            f"its tag {resource.owner_tags[0]} shows that an object of this operator created it: keep that object, "
            "or add --take-over if its cluster no longer exists"
        )
    return ""


def _check_references(
    draft: ObjectDraft, present: Collection[ResourceKey], by_key: Mapping[ResourceKey, FoundResource]
) -> str:
    """Returns which reference has no object to refer to. A copy needs no object of its source."""
    for name, keys in draft.targets.items():
        for key in () if draft.resource.kind.by_name[name].source else keys:
            if key in by_key and key not in present:
                return f"it refers to {by_key[key]}, which is left out"
            if key not in present:
                return f"it refers to {key[0]} {key[1]}, which was not found in this project"
        field = draft.resource.kind.by_name[name]
        if len(keys) > 1 and not (field.many or field.in_list):  # the spec names one item, and the others are kept
            names = ", ".join(str(by_key[key]) for key in keys)
            return f"spec.{name} can refer to one resource only, but the cloud shows {names}"
    return ""


def _schema_errors(kind: Kind, item: Mapping[str, Any]) -> str:
    try:
        kind.spec.model_validate(item["spec"])
    except ValidationError as error:
        return "; ".join(_schema_error(e["type"], ".".join(map(str, e["loc"])), e["msg"]) for e in error.errors())
    return ""


def _schema_error(code: str, name: str, text: str) -> str:
    return f"the cloud returns no value for spec.{name}" if code == "missing" else f"spec.{name}: {text}"


def _engine_errors(catalog: Catalog, resource: FoundResource, item: Mapping[str, Any], related: Related) -> str:
    """Returns what the engine would reject or change if this object were applied."""
    # A validation of the call would copy all related objects for each resource.
    call = SyncCall.model_construct(parent=Parent.model_validate(_as_stored(resource, item)), related=related)
    ctx = replace(build_context(resource.kind, catalog, call, EngineSettings(), _ANY_TIME), path=resource.path)
    if ctx.violations:
        return "; ".join(violation.text for violation in ctx.violations)
    return _describe_diff(compute_diff(ctx, resource.live))


def _describe_diff(diff: Diff) -> str:
    texts = [violation.text for violation in diff.wrong_parents]
    texts += [f"spec.{item.field} would be {item.wanted}, but the cloud has {item.actual}" for item in diff.immutable]
    texts += [
        f"spec.{name} cannot represent the value in the cloud" for change in diff.changes for name in change.fields
    ]
    texts += [f"spec.{extra.field} cannot represent everything that is attached" for extra in diff.unmanaged]
    return "; ".join(texts)


def _as_stored(resource: FoundResource, item: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the object as Kubernetes would store it once it is Active, with defaults."""
    spec = resource.kind.spec.model_validate(item["spec"]).model_dump(mode="json", exclude_none=True)
    return {
        "apiVersion": API_VERSION,
        "kind": str(resource.kind),
        "metadata": {**item["metadata"], "uid": resource.live.id},
        "spec": spec,
        "status": {"phase": Phase.ACTIVE, "resourceID": resource.live.id},
    }


def build_remarks(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> tuple[str, ...]:
    """Returns remarks about an unusual resource, one line each. They become comments in its manifest."""
    return tuple(
        one_line(text)
        for text in (*_origin_remarks(resource, by_key), *_state_remarks(resource), *_hidden_remarks(resource))
    )


def _origin_remarks(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> Iterator[str]:
    """Marks resources that the platform may have created: a default VPC, a default group, and what they contain.

    The contents have no mark of their own in the API (api §8.2, §8.5).
    """
    owner = _owner_of(resource, by_key)
    if resource.live.get("default") is True:
        yield f"this is the default {resource.kind}, which the platform may have created"
    elif resource.live.get("default") is None and owner is not None and owner.live.get("default") is True:
        yield f"it belongs to the default {owner.kind}, so the platform may have created it"
    if (source := resource.kind.source) and not by_key.keys() & set(read_references(resource).get(source.name, ())):
        yield f"its source no longer exists, so spec.{source.name} names no object"
    if resource.live.meta("managedBy"):
        yield f"it is managed by {resource.live.meta('managedBy')}"


def _owner_of(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> FoundResource | None:
    """Returns the owner, or None if that is the project."""
    owner = resource.kind.owner
    if owner is None or owner.to is None or len(resource.kind.collection.placeholders) == 1:
        return None
    placeholder = resource.kind.collection.placeholders[-1]
    return by_key.get((owner.to.kind, resource.kind.collection.ids(resource.path).get(placeholder, "").lower()))


def _hidden_remarks(resource: FoundResource) -> Iterator[str]:
    for name in resource.kind.hidden_required_fields(resource.live):
        yield f"the cloud does not show spec.{name}, which every change needs; set it before you apply this object"


def _state_remarks(resource: FoundResource) -> Iterator[str]:
    if resource.live.unremovable:
        yield "the cloud does not allow its deletion"
    if resource.owner_tags:
        tags = ", ".join(resource.owner_tags)
        yield f"another object created it (tag {tags}); make sure that object no longer exists"
    if classify_state(resource.kind.states, resource.live.state) in (StateClass.IN_PROGRESS, StateClass.UNKNOWN):
        yield f"the cloud reports {resource.live.state or 'no state yet'}"
