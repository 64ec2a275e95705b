"""Finds out whether a Component was deleted with `--cascade=orphan`.

Kubernetes shows that only by a finalizer, which its garbage collector often removes before a pass sees it. But first it
removes the owner references of everything that the Component owns. So each Component owns an empty Lease, and a Lease
without an owner is the lasting proof.

A missing Lease proves nothing: `--cascade=foreground` deletes it, and so can a person. A Component with data therefore
also has an entry in its `managedFields` that owns the finalizer `orphan` in advance. The API server drops the entry
when that finalizer is removed, so an entry that is still there proves an ordinary deletion.
"""

from contextlib import suppress
from datetime import timedelta
from enum import Enum, auto

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import parse_time
from hooks.component.controllers.stores.leases import LeaseStore, describe_refusal
from hooks.component.model.component import Component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.names import PREFIX
from hooks.component.model.resources import COMPONENT, LEASES
from hooks.component.model.status import State
from hooks.kube.interface import ClusterClient

_MANAGER = f"{PREFIX}cascade"
_TIMESTAMP_PRECISION = timedelta(seconds=1)


class Propagation(Enum):
    """What the deletion of a Component asks for its objects."""

    DELETE = auto()
    ORPHAN = auto()
    UNKNOWN = auto()


class CascadeDetector:
    def __init__(self, client: ClusterClient) -> None:
        self._client = client

    async def ensure_lease(self, component: Component, leases: LeaseStore) -> str | None:
        """Creates the Lease if it is missing. Returns a warning if it is refused."""
        if component.deleting or component.status.state is State.PROCESSING:  # then another pass follows soon
            return None
        try:
            await leases.ensure(_lease_manifest(component), is_new=component.status.observedGeneration <= 0)
        except RequestFailed as error:
            if error.failure.permanent:
                effect = "Objects that hold no data may be deleted despite --cascade=orphan"
                return describe_refusal(effect, component.namespace, error.failure)
        return None

    async def ensure_marker_entry(self, component: Component) -> None:
        """Adds the `managedFields` entry if it is needed. A failure is ignored, because the next pass tries again."""
        if component.deleting or not can_lose_data(component) or _has_marker_entry(component):
            return
        meta = component.raw["metadata"]
        entry: Raw = {"manager": _MANAGER, "operation": "Apply", "apiVersion": COMPONENT.api_version}
        entry |= {"fieldsType": "FieldsV1", "fieldsV1": {"f:metadata": {"f:finalizers": {'v:"orphan"': {}}}}}
        entries = [*(meta.get("managedFields") or ()), entry]
        change = {"metadata": {"managedFields": entries, "resourceVersion": meta["resourceVersion"]}}
        with suppress(RequestFailed):
            await self._client.patch(COMPONENT, component.raw, change)

    async def read_propagation(self, component: Component) -> Propagation:
        if "orphan" in component.foreign_finalizers:
            return Propagation.ORPHAN
        try:
            lease = await self._client.get(LEASES, component.namespace, _lease_name(component))
        except RequestFailed as error:
            raise RequestFailed(error.failure._replace(text=f"cannot check for --cascade=orphan: {error}")) from None
        if lease is not None and not lease["metadata"].get("ownerReferences"):
            return Propagation.ORPHAN
        is_proven = _has_marker_entry(component) or (lease is not None and _predates_deletion(lease, component))
        return Propagation.DELETE if is_proven else Propagation.UNKNOWN

    async def delete_lease(self, component: Component) -> None:
        """Deletes the Lease if it has no owner, because the garbage collector would then leave it behind."""
        with suppress(RequestFailed):
            lease = await self._client.get(LEASES, component.namespace, _lease_name(component))
            if lease and not lease["metadata"].get("ownerReferences"):
                await self._client.delete(LEASES, lease)


def can_lose_data(component: Component) -> bool:
    """Says whether the deletion may delete data, either directly or through a Helm hook."""
    status = component.status
    has_hooks = bool(status.operation and status.operation.deleteHooksIn)
    return has_hooks or any(may_hold_data(item.key) for item in status.inventory)


def _has_marker_entry(component: Component) -> bool:
    return any(entry.get("manager") == _MANAGER for entry in component.raw["metadata"].get("managedFields") or ())


def _predates_deletion(lease: Raw, component: Component) -> bool:
    """Whether the garbage collector knew the Lease. One that a pass created during the deletion keeps its owner."""
    created = parse_time(lease["metadata"].get("creationTimestamp"))
    deleted = parse_time(component.raw["metadata"].get("deletionTimestamp"))
    return created is not None and deleted is not None and created + _TIMESTAMP_PRECISION < deleted


def _lease_manifest(component: Component) -> Raw:
    owners = [component.owner_reference]
    meta = {"name": _lease_name(component), "namespace": component.namespace, "ownerReferences": owners}
    return {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": meta}


def _lease_name(component: Component) -> str:
    return f"component-{component.uid}"
