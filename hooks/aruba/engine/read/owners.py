"""Reads the ancestors of an object that is being deleted, with the policies that apply to it (protocol §9.4)."""

from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.read.bindings import recorded_bindings
from hooks.aruba.engine.read.moves import follow_rename
from hooks.aruba.engine.read.other_object import OtherObject, list_kind, read_shared
from hooks.aruba.engine.read.policies import NO_ANNOTATIONS, Policies, namespace_annotations, read_policies
from hooks.aruba.engine.read.status import PreviousStatus, read_status, recorded_parents
from hooks.aruba.model.annotations import recorded_path, user_label
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.reconcile.ports import KubePort
from hooks.common.times import parse_time
from hooks.common.webhook_api.requests import Parent


class Ancestor(NamedTuple):
    """The object of a resource that contains this one, such as the Project or the DBaaS of a database."""

    object: OtherObject
    verified: bool = False
    """Whether the object exists and has that resource. Otherwise the policies of the real owner are unknown."""
    policies: Policies = Policies()
    """Its policies, without the defaults that it shares with the deleted object, which may override them."""
    deleted_at: datetime | None = None
    """When the deletion of the object or of its Namespace was requested."""
    namespace_deleting: bool = False

    @property
    def orphans(self) -> bool:
        return self.policies.deletion == "orphan"

    @property
    def keeps_resource(self) -> bool:
        """Whether a person has said that the resource must not be deleted."""
        return self.orphans or self.policies.protected


async def read_ancestors(
    kind: Kind, catalog: Catalog, parent: Parent, own_namespace: Raw | None, kube: KubePort
) -> tuple[Ancestor, ...]:
    """Reads the ancestors live, outermost first. Returns nothing for an object that never requested a resource."""
    meta, previous = parent.metadata, read_status(parent)
    if not (previous.resource_id or previous.intent_recorded):
        return ()
    ids = kind.collection.ids(recorded_path(meta, kind.collection)) or recorded_parents(kind, previous) or {}
    references = {field.name: ref for field, ref in named_references(kind, parent.spec, meta.namespace, parent.status)}
    owners: list[Ancestor] = []
    for segment in reversed(kind.collection.placeholders):
        field = kind.parent_field(segment)
        inner = owners[-1].object if owners else None
        ref = references.get(field.name) or _bound_reference(previous, field.name)
        ref = ref or _inherited_reference(inner, field.name)
        other = OtherObject(catalog[field.target_kind], *(ref or ("", "")), None)
        owners.append(await _read_ancestor(other, ids.get(segment, ""), meta.namespace or "", own_namespace, kube))
    return tuple(reversed(owners))


async def read_source(copy: OtherObject, catalog: Catalog, kube: KubePort) -> tuple[Ancestor, ...]:
    """Reads the objects of the resources that a copy was made of, outermost first, such as a DBaaS and its database."""
    sources: list[Ancestor] = []
    for field, ref in named_references(copy.kind, copy.spec, copy.namespace):
        if not field.source:
            continue
        for resource_id in copy.recorded_ids(field):
            named = OtherObject(catalog[field.target_kind], *ref, None)
            source = await _read_by_id(named, resource_id, copy, kube)
            sources += [source] if source.verified else []
    return tuple(sorted(sources, key=lambda source: len(source.object.kind.collection.placeholders)))


async def read_named_source(copy: OtherObject, catalog: Catalog, kube: KubePort) -> tuple[Ancestor, ...]:
    """Reads the objects that a copy names in its own Namespace, although they may have lost the copied resource."""
    sources: list[Ancestor] = []
    for field, ref in named_references(copy.kind, copy.spec, copy.namespace):
        if field.source and ref.namespace == copy.namespace:
            named = OtherObject(catalog[field.target_kind], *ref, None)
            sources.append(await _read_ancestor(named, "", copy.namespace, None, kube))
    return tuple(sources)


async def _read_by_id(named: OtherObject, resource_id: str, copy: OtherObject, kube: KubePort) -> Ancestor:
    """Reads the named object, or else the one that has its resource now. Another Namespace needs a label too."""
    source = await _read_ancestor(named, resource_id, "", None, kube)
    if source.verified:
        return source
    labels = copy.metadata.get("labels") or {}
    for other in await list_kind(named.kind, kube):
        if copy.is_copy_of(other) and (other.namespace == copy.namespace or user_label(other.uid) in labels):
            return await _read_ancestor(other, other.id, "", None, kube)
    return source


def _bound_reference(previous: PreviousStatus, name: str) -> tuple[str, str] | None:
    """Returns the object that a reference last led to. An owner's policy also counts if the spec cannot be read."""
    binding = recorded_bindings(previous).get(name)
    namespace, _, object_name = binding.name.partition("/") if binding else ("", "", "")
    return (namespace, object_name) if object_name else None


def _inherited_reference(inner: OtherObject | None, name: str) -> tuple[str, str] | None:
    """Returns an inherited reference that the status has not recorded, from the owner below."""
    references = named_references(inner.kind, inner.spec, inner.namespace) if inner is not None else ()
    return next((ref for field, ref in references if field.name == name), None)


async def _read_ancestor(
    named: OtherObject, resource_id: str, own_ns_name: str, own_namespace: Raw | None, kube: KubePort
) -> Ancestor:
    if not named.name:
        return Ancestor(named)
    other = await follow_rename(await read_shared(named, kube), {resource_id.lower()}, kube)
    verified = bool(other.id) and resource_id.lower() in ("", other.id.lower())
    if other.raw is None or not (verified or other.namespace == own_ns_name):
        return Ancestor(named)
    namespace = own_namespace if other.namespace == own_ns_name else await kube.get_namespace(other.namespace)
    defaults = NO_ANNOTATIONS if other.namespace == own_ns_name else namespace_annotations(namespace)
    times = [parse_time(raw_at(item, "metadata.deletionTimestamp")) for item in (other.raw, namespace)]
    policies = read_policies(other.meta, defaults, NO_ANNOTATIONS)
    deleted_at = min(filter(None, times), default=None)
    return Ancestor(other, verified, policies, deleted_at, times[1] is not None)
