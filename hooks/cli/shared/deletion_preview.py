"""Reads a Component's objects with the user's permissions, and asks the engine what their deletion would do.

If an object cannot be read, its record stands in for it.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.object_client import CommandError, require
from hooks.common.advice import Message, Subject
from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, or_failure
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.act.forecast import RemovalForecast, forecast_removal, forecast_without_reading
from hooks.component.engine.decide.protection import DeletePolicies
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.ownership import OwnedPvcs, OwnerId, owner_id, owner_of
from hooks.component.engine.read.component import Component
from hooks.component.model.descriptions import default_kinds, may_hold_data
from hooks.component.model.kinds import is_custom
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from hooks.component.model.remedies import ORPHAN
from hooks.component.model.status import Item, Key
from hooks.kube.dynamic import ClusterClient, DynamicClient

READ_TIMEOUT = 120.0
"""Seconds for reading all objects."""
UNDESCRIBED = "whether it holds data is unknown, because you cannot read its CRD"


class PreviewAccess(NamedTuple):
    """What the engine's functions need to read the cluster."""

    resources: ApiResources
    client: ClusterClient
    deadline: Deadline

    async def read(self, item: Item) -> Raw | KubeFailure | None:
        resource = self.resources.find(item.group, item.kind)
        if resource is None and any(name.partition("/")[0] == item.group for name in self.resources.unavailable):
            return KubeFailure("its API group is down")
        return await self.client.get(resource, item.namespace, item.name, self.deadline) if resource else None


class DeletionPreview(NamedTuple):
    forecast: RemovalForecast
    """Its snapshot has all the objects that exist, also those of other owners."""
    unread: Mapping[Key, str]
    """Why only the record of an object is known."""
    access: PreviewAccess | None = None
    """None if no object could be read."""

    @property
    def deleted_objects(self) -> list[Raw]:
        """The live objects that would be deleted without waiting for anybody."""
        return [obj for obj in self.forecast.deleted_objects if Key.of(obj) not in self.unread]


class DeletionRequest(NamedTuple):
    """The objects that a Component would no longer need."""

    component: Component
    items: Sequence[Item]
    policies: DeletePolicies
    deleting: bool
    """The Component itself would be deleted."""


async def open_access(cluster: ApiClient) -> PreviewAccess | KubeFailure:
    client = DynamicClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME)
    client.is_preview = True
    deadline = Deadline(cluster.clock.monotonic() + READ_TIMEOUT)
    resources = await client.resources(deadline)
    return resources if isinstance(resources, KubeFailure) else PreviewAccess(resources, client, deadline)


async def preview_deletions(cluster: ApiClient, request: DeletionRequest) -> DeletionPreview:
    """Raises `CommandError` if a temporary failure hides which objects have data, or what depends on them."""
    if dig(request.component.raw, "spec", "kubeConfig"):
        return preview_from_records(request, "it is in another cluster", cluster.now())
    access = await open_access(cluster)
    if isinstance(access, KubeFailure):
        if not access.permanent:
            raise CommandError(f"cannot read the kinds of the cluster, so nothing was deleted: {access.text}")
        return preview_from_records(request, access.text, cluster.now())
    kinds = require(await or_failure(read_kinds(*access)), "cannot read the CRDs, so nothing was deleted")
    request = request._replace(policies=request.policies._replace(kinds=kinds))
    live: dict[Key, Raw] = {}
    unread: dict[Key, str] = {}
    for item, found in zip(request.items, await run_concurrently(map(access.read, request.items)), strict=True):
        if isinstance(found, KubeFailure):
            unread[item.key] = "you cannot read it" if found.permanent else found.text
        elif found:
            live[item.key] = found
    snapshot = _build_snapshot(request, live, unread, cluster.now())
    forecast = await or_failure(forecast_removal(request.items, snapshot, *access))
    failure = "cannot check what depends on the objects, so nothing was deleted"
    return DeletionPreview(require(forecast, failure), unread, access)


async def find_undescribed(keys: Iterable[Key], access: PreviewAccess) -> list[Key]:
    """Returns the custom objects whose kind may have a description that the operator reads, but the user cannot."""
    described = set(default_kinds())
    custom = [key for key in keys if is_custom(key) and key[:2] not in described and key.group != GROUP]
    if not custom:
        return []
    descriptions = await access.client.crd_annotations(KIND_DESCRIPTION, access.deadline, fresh=False)
    return custom if isinstance(descriptions, KubeFailure) else []


def preview_from_records(request: DeletionRequest, cause: str, now: datetime) -> DeletionPreview:
    unread = {item.key: cause for item in request.items}
    return DeletionPreview(forecast_without_reading(request.items, _build_snapshot(request, {}, unread, now)), unread)


def describe_loss(component: Component, keys: Sequence[Key]) -> Message:
    """Names the objects whose data a command would delete, and says how to keep each."""
    cluster = "the target cluster" if dig(component.raw, "spec", "kubeConfig") else ""
    advice = (ORPHAN.advise(Subject(key.object_name, cluster=cluster)) for key in keys[:MAX_LISTED])
    return Message(f"data would be lost with {list_first(list(map(str, keys)))}", tuple(advice))


def _build_snapshot(
    request: DeletionRequest, live: Mapping[Key, Raw], unread: Mapping[Key, str], now: datetime
) -> Snapshot:
    """An unread object may own PVCs. A pruning assumes none, because the operator would ask before it deletes them."""
    owner = _find_owner(request.component, live)
    stand_ins = {item.key: _stand_in(item, owner) for item in request.items if item.key in unread}
    pvcs = {key: OwnedPvcs(unknown=request.deleting and _may_own_pvcs(key, request.policies)) for key in unread}
    snapshot = Snapshot({}, {**live, **stand_ins}, owner, request.deleting, (), now)
    return snapshot._replace(policies=request.policies, owned_pvcs=pvcs, advisor=request.component.advisor)


def _may_own_pvcs(key: Key, policies: DeletePolicies) -> bool:
    return bool(key.namespace) and may_hold_data(key) and not policies.kinds[key[:2]].external


def _find_owner(component: Component, live: Mapping[Key, Raw]) -> OwnerId:
    """Takes the cluster's ID from the objects, because a user may have no permission to read it."""
    suffix = f"/{component.namespace}/{component.name}"
    clusters = [owner_of(obj).removesuffix(suffix) for obj in live.values() if owner_of(obj).endswith(suffix)]
    recorded = component.status.clusterID or ""
    cluster = recorded if recorded in clusters else next(iter(clusters), "")
    return owner_id(cluster, component.namespace, component.name)


def _stand_in(item: Item, owner: OwnerId) -> Raw:
    metadata = {"name": item.name, "namespace": item.namespace, "uid": "", **owner.metadata}
    return {"apiVersion": item.api_version, "kind": item.kind, "metadata": metadata}
