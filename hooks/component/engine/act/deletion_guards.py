"""Checks whether deleting a Namespace, a CRD, an APIService or an object of Flux would delete what must be kept."""

from __future__ import annotations

from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.live import find_instance
from hooks.component.engine.observe.ownership import describe_owner
from hooks.component.engine.read.described import find_switch
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.annotations import has_keep_policy
from hooks.component.model.descriptions import Kinds
from hooks.component.model.flux import FluxObject
from hooks.component.model.kinds import CRD, STATEFUL_SET
from hooks.component.model.names import HOOK_RUN, OWNER_ID
from hooks.component.model.owners import OwnerId, has_owner, owner_of
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Item
from hooks.kube.interface import ClusterClient

_DERIVED_KINDS = frozenset({"Event", "Endpoints"})
"""Kinds to ignore: Kubernetes derives their objects from others, and Endpoints copy the labels of their Service."""


class Blocked(NamedTuple):
    """The step was not executed; `text` says what must happen first."""

    text: str
    advice: Message = Message()


class Kept(NamedTuple):
    """The object is kept permanently; `text` says why."""

    text: str
    live: Raw | None = None
    """The object after a change of its metadata."""
    needed_by: str = ""


async def check_namespace(
    namespace: Raw, owner: OwnerId, kinds: Kinds, advisor: Advisor, client: ClusterClient
) -> Kept | Blocked | None:
    """Reads all objects in the Namespace. Returns None if the Namespace may be deleted."""
    key = Key.of(namespace)

    def cannot_check(reason: str) -> Blocked:
        cause = reason.rstrip(".")
        return Blocked(
            f"{key} is kept while the operator cannot check what is in it: {cause}",
            advisor.for_dependent(remedies.ORPHAN, key),
        )

    async def list_kind(resource: ApiResource) -> list[Raw]:
        protections = kinds[resource.group, resource.kind].protectedBy
        needs_fields = any(switch.field for switch in protections)
        return await client.list(resource, namespace=key.name, metadata_only=not needs_fields)

    try:
        resources = await client.resources(fresh=True)
        if resources.unavailable:
            return cannot_check(f"API discovery is currently unavailable for {min(resources.unavailable)}")
        # A kind that cannot be deleted is only a view of something else, such as metrics.
        served = (kind for kind in resources if kind.namespaced and {"list", "delete"} <= kind.verbs)
        lists = await run_concurrently(list_kind(kind) for kind in served if kind.kind not in _DERIVED_KINDS)
    except RequestFailed as error:
        if error.failure.throttled:
            raise
        return cannot_check(error.failure.text)
    for live in (live for listing in lists for live in listing):
        if reason := _reason_to_keep(live, namespace, owner, kinds):
            return Kept(
                f"{key} is kept, because it contains {Key.of(live)}, which {reason}", needed_by=str(Key.of(live))
            )
    return None


def _reason_to_keep(live: Raw, namespace: Raw, owner: OwnerId, kinds: Kinds) -> str:
    """Says why an object in the Namespace must be kept; empty if it need not.

    The Component's unneeded objects are already deleted, so an object that still has its owner ID was kept on purpose.
    """
    meta, kind = live["metadata"], Key.of(live)[:2]
    has_data = kinds[kind].data or kind == STATEFUL_SET
    protection = "is kept" if has_keep_policy(live) else ""
    protection = "is protected" if find_switch(kinds[kind].protectedBy, live, namespace) else protection
    if meta.get("deletionTimestamp"):
        return ""
    # Controllers copy labels and annotations to their objects. So only the protection of data counts on those.
    if any(ref.get("controller") for ref in meta.get("ownerReferences") or ()):
        return protection if has_data else ""
    if kind == (COMPONENT.group, COMPONENT.kind):
        return "" if owner.text.endswith(f"/{meta['namespace']}/{meta['name']}") else "has objects of its own"
    if has_owner(live) and owner_of(live) != owner.text:
        return f"belongs to {describe_owner(live, owner)}"
    annotations = meta.get("annotations") or {}
    leftover_job = HOOK_RUN in annotations and not has_data  # a Helm hook leaves its Job behind
    was_kept = OWNER_ID in annotations and not leftover_job
    return protection or ("is kept" if was_kept else "")


async def check_crd(item: Item, live: Raw, advisor: Advisor, access: ApiAccess) -> Blocked | None:
    """Returns None if this CRD or APIService may be deleted, because no object of its kinds exists."""
    orphan = advisor.for_dependent(remedies.ORPHAN, item.key)
    if item.key[:2] == CRD and _may_have_objects(live):
        (managed,) = item.managedTypes
        if access.resources.find(managed.group, managed.kind) is None:
            text = "is kept, because the API server does not serve its kind and objects of that kind may still exist"
            return Blocked(f"{item.key} {text}: set served to true for one of its versions", orphan)
    instance = await find_instance(item.managedTypes, access)
    if isinstance(instance, Key):
        advice = Message.join((orphan, advisor.for_dependent(remedies.DELETE_OBJECT, instance)))
        return Blocked(f"{item.key} is kept, because deleting it would also delete {instance}", advice)
    return None


def _may_have_objects(crd: Raw) -> bool:
    """False for a CRD that was never established, or whose objects Kubernetes is deleting anyway."""
    established = conditions_by_type((crd.get("status") or {}).get("conditions")).get("Established", {})
    return established.get("status") == "True" and not crd["metadata"].get("deletionTimestamp")


async def check_flux_object(flux: FluxObject, advisor: Advisor, access: ApiAccess) -> Blocked | None:
    """Returns None unless Flux would delete the objects of a Component together with this Kustomization or HelmRelease.

    During a switch, the object may have been resumed or created again after a Component has replaced it.
    """
    if flux.get("suspend") or not flux.deletes or access.resources.find(COMPONENT.group, COMPONENT.kind) is None:
        return None
    components = await access.client.as_itself().list(COMPONENT, namespace=flux.key.namespace)
    successor = next(filter(flux.shares_objects_with, components), None)
    if successor is None:
        return None
    cause = f"it is not suspended, so Flux would delete the objects of {Key.of(successor)} with it"
    suspend = advisor.for_dependent(remedies.SUSPEND_FLUX, flux.key, {"spec": {"suspend": True}})
    return Blocked(f"{flux.key} is kept, because {cause}", suspend)
