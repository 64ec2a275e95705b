"""Reads from the Kubernetes API what a pass must not take from the webhook call.

The call comes from a cache that may be older than a protection that a person just set, and a forged call could name any
tenant. During a deletion it also lacks the referenced objects.
"""

from collections.abc import Iterator, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.engine.read.moves import Move, follow_references, merge_related, read_move
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.owners import Ancestor, read_ancestors
from hooks.aruba.engine.read.policies import EngineSettings, own_deletion_policy
from hooks.aruba.engine.read.references import in_long_form, spec_tenant
from hooks.aruba.engine.read.secrets import SecretRead, read_rotated_secret
from hooks.aruba.engine.read.status import PreviousStatus, read_status, recorded_parents
from hooks.aruba.model.annotations import RESOURCE_TENANT, create_attempt, recorded_path, recorded_value
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references, omitted
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.requests import Parent, Related, SyncCall

EMPTY: Mapping[str, Any] = MappingProxyType({})


class LiveState(NamedTuple):
    """What the pass has read live from the Kubernetes API."""

    references: Mapping[str, Mapping[str, Raw]] = EMPTY
    """Referenced objects, as in `SyncCall.related`, if a deletion still needs them."""
    inherited: Mapping[str, Mapping[str, Raw]] = EMPTY
    """Objects of inherited references. The call lacks them, because `customize` knows only the spec."""
    own_namespace: Raw | None = None
    """The object's Namespace, if a deletion depends on its policies."""
    crd_deleting: bool = False
    installation: Installation = Installation()
    """This installation of the operator."""
    failure: KubeFailure | None = None
    """The failure to read the policies of a deletion. If it is set, nothing may be deleted."""
    secret: SecretRead = SecretRead()
    """The version of the Secret whose changes are sent to the cloud."""
    move: Move = Move()
    successors: Mapping[str, Mapping[str, Raw]] = EMPTY
    """The new objects of referenced ones that were renamed, under their old names."""
    owners: tuple[Ancestor, ...] = ()
    """The ancestors of the object, if it is being deleted."""


NOT_READ = LiveState()


async def read_live_state(
    kind: Kind, catalog: Catalog, call: SyncCall, settings: EngineSettings, kube: KubePort
) -> LiveState:
    """Reads what this call needs."""
    try:
        cluster = await kube.cluster_id()
    except RequestFailed:
        if own_deletion_policy(call.parent.metadata) != "orphan":
            raise
        cluster = ""
    secret = await read_rotated_secret(kind, call.parent, kube)
    if secret.failure:
        raise RequestFailed(secret.failure)
    move = await read_move(kind, call.parent, settings, kube)
    state = LiveState(installation=Installation(settings.cluster_name, cluster), secret=secret, move=move)
    if not (call.finalizing and call.parent.metadata.deleting):
        return await _read_references(kind, catalog, call, state, kube)
    needed = set(_locating_fields(kind, catalog, call.parent, settings))
    if not needed:
        return state
    parent = in_long_form(kind, catalog, call.parent, call.related)
    return state._replace(references=await _read_locating_references(kind, catalog, parent, needed, kube))


async def _read_references(kind: Kind, catalog: Catalog, call: SyncCall, state: LiveState, kube: KubePort) -> LiveState:
    """Adds the renamed and the inherited references, which the webhook call lacks."""
    status = call.parent.status or {}
    named = _named_objects(kind, catalog, call.parent, call.related)
    renamed = await follow_references(named, status, kube)
    fields = omitted(kind, call.parent.spec)
    if not fields:
        return state._replace(successors=renamed)
    parent = in_long_form(kind, catalog, call.parent, merge_related(call.related, renamed))
    inherited = await _read_inherited(kind, catalog, parent, fields, kube)
    sources = [other for other in named if other.raw is not None and not other.handed_over]
    in_long_spec = _named_objects(kind, catalog, parent, inherited)
    candidates = [other for other in in_long_spec if kind.by_name[other.field] in fields]
    also_renamed = await follow_references([*sources, *candidates], status, kube)
    return state._replace(inherited=inherited, successors=merge_related(renamed, also_renamed))


def _named_objects(kind: Kind, catalog: Catalog, parent: Parent, related: Related) -> list[OtherObject]:
    """Returns the objects that the spec names, also those that are missing."""
    objects = []
    for field, ref in named_references(kind, parent.spec, parent.metadata.namespace):
        raw = related.get(f"{field.target_kind}.{API_VERSION}", {}).get(str(ref))
        objects.append(OtherObject(catalog[field.target_kind], *ref, raw, field.name))
    return objects


async def _read_inherited(
    kind: Kind, catalog: Catalog, parent: Parent, fields: list[FieldSpec], kube: KubePort
) -> Related:
    found: Related = {}
    for field, ref in named_references(kind, parent.spec, parent.metadata.namespace):
        if field in fields:
            raw = await kube.get_shared(catalog[field.target_kind].names.plural, ref.namespace, ref.name)
            found[f"{field.target_kind}.{API_VERSION}"] = {str(ref): raw} if raw else {}
    return found


async def read_deletion_state(
    kind: Kind, catalog: Catalog, parent: Parent, state: LiveState, kube: KubePort
) -> LiveState:
    """Reads whether the CRD is being deleted too, and the policies of the Namespace and of the owners.

    `delete-policy: orphan` on the object must work despite any failure, so it depends on as few reads as possible.
    """
    try:
        state = await _read_policies(kind, parent, state, kube)
        if state.crd_deleting or state.move.handed_over:
            return state
        return state._replace(owners=await read_ancestors(kind, catalog, parent, state.own_namespace, kube))
    except RequestFailed as error:
        return state if own_deletion_policy(parent.metadata) == "orphan" else state._replace(failure=error.failure)


async def _read_policies(kind: Kind, parent: Parent, state: LiveState, kube: KubePort) -> LiveState:
    own_policy = own_deletion_policy(parent.metadata)
    if own_policy == "orphan":
        crd_deleting = await if_readable(kube.is_crd_deleting(kind.names.plural))
        return state._replace(crd_deleting=bool(crd_deleting))
    if own_policy != "delete" and await kube.is_crd_deleting(kind.names.plural):
        return state._replace(crd_deleting=True)
    name = parent.metadata.namespace or ""
    namespace = await kube.get_namespace(name)
    if namespace is None:
        raise RequestFailed(KubeFailure(f"the Namespace {name} is not found"))
    return state._replace(own_namespace=namespace)


async def _read_locating_references(
    kind: Kind, catalog: Catalog, parent: Parent, fields: set[str], kube: KubePort
) -> Related:
    """Reads the referenced objects that determine the collection or the tenant, if the object has no record of them."""
    found: Related = {}
    for field, ref in named_references(kind, parent.spec, parent.metadata.namespace):
        if field.name in fields:
            plural = catalog[field.target_kind].names.plural
            raw = await if_readable(kube.get_object(plural, ref.namespace, ref.name))
            if raw is not None:  # an unreadable object counts as missing, so the resource cannot be located yet
                found.setdefault(f"{field.target_kind}.{API_VERSION}", {})[str(ref)] = raw
    return found


def _locating_fields(kind: Kind, catalog: Catalog, parent: Parent, settings: EngineSettings) -> Iterator[str]:
    previous, attempt = read_status(parent), create_attempt(parent.metadata)
    if not (previous.resource_id or previous.intent_recorded):
        return
    if not _has_recorded_location(kind, parent, previous, attempt.at is not None):
        yield from (kind.parent_field(name).name for name in kind.collection.placeholders)
    if settings.vault and not (recorded_value(parent.metadata, RESOURCE_TENANT) or spec_tenant(None, parent.spec)):
        yield from (field.name for field in kind.references if catalog[field.target_kind].owner is None)


def _has_recorded_location(kind: Kind, parent: Parent, previous: PreviousStatus, attempted: bool) -> bool:
    """Whether the annotation or the status tells the collection of the resource."""
    recorded = recorded_path(parent.metadata, kind.collection)
    return bool(recorded and (previous.resource_id or attempted)) or recorded_parents(kind, previous) is not None
