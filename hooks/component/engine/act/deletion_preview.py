"""Previews a deletion or a pruning with the client's permissions, down to the objects of all child Components.

The engine decides about each object. If an object cannot be read, its record stands in for it.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.component.engine.act.forecast import RemovalForecast, forecast_removal, forecast_without_reading, read_pvcs
from hooks.component.engine.decide.pruning.data_loss import (
    CHILD_DECIDES,
    NO_LOSS,
    RESOURCE_IS_KEPT,
    DataLoss,
    find_loss,
)
from hooks.component.engine.decide.pruning.keep_or_delete import DeletePolicies, Deletion, delete_policies
from hooks.component.engine.decide.pruning.related_objects import Removal
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.owned_pvcs import may_own_pvcs
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component, read_component
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.owners import OwnerId, owner_id, owner_of
from hooks.component.model.status import Item, State

IN_OTHER_CLUSTER = "it is in another cluster"


class DeletionRequest(NamedTuple):
    """The objects that a Component would no longer need."""

    component: Component
    items: Sequence[Item]
    policies: DeletePolicies
    deleting: bool
    """The Component itself would be deleted."""
    needed: Sequence[Item] = ()
    """The other objects of the Component, as far as they may need these objects."""


class DeletedObject(NamedTuple):
    """An object at any depth that would be deleted, now or after a wait."""

    live: Raw
    loss: DataLoss
    root: Key
    """The object of the inventory whose deletion deletes it. That may be the object itself."""
    container: Key | None = None
    """The child Component that has it, or the object that it is deleted with."""
    unread: str = ""
    """Why only its record is known."""

    @property
    def key(self) -> Key:
        return Key.of(self.live)


class DeletionPreview(NamedTuple):
    forecast: RemovalForecast
    """Its snapshot has all the objects that exist, also those of other owners. Each loss includes the inner ones."""
    unread: Mapping[Key, str]
    """Why only the record of an object is known."""
    deleted: Sequence[DeletedObject]
    access: ApiAccess | None = None
    """None if no object could be read."""

    @property
    def deleted_objects(self) -> list[Raw]:
        """The live objects that would be deleted without waiting for anybody."""
        return [obj for obj in self.forecast.deleted_objects if Key.of(obj) not in self.unread]


async def preview_request(request: DeletionRequest, access: ApiAccess, now: datetime) -> DeletionPreview:
    """Raises `RequestFailed` if a temporary failure hides which objects have data, or what depends on them."""
    if dig(request.component.raw, "spec", "kubeConfig"):
        return preview_from_records(request, IN_OTHER_CLUSTER, now)
    request = request._replace(policies=request.policies._replace(kinds=await read_kinds(*access)))
    live, unread = await _read_objects((*request.items, *request.needed), access)
    snapshot = _build_snapshot(request, live, unread, now)
    return await preview_snapshot((*request.items, *request.needed), snapshot, access, unread)


async def preview_snapshot(
    inventory: Iterable[Item],
    snapshot: Snapshot,
    access: ApiAccess,
    unread: Mapping[Key, str] | None = None,
    kept: Container[Key] = (),
) -> DeletionPreview:
    """Previews the deletion of the objects that the snapshot has, but does not need. Raises `RequestFailed`.

    `kept` are the objects that children have left behind in a plan. The objects for which they were kept may be gone.
    """
    unread = unread or {}
    # When the operator looks into a dropped child, it must find what `confirm` would list.
    forecast = await forecast_removal(inventory, _without_limits(snapshot), access, as_preview=not snapshot.deleting)
    deleted = await _ChildPreviewer(forecast, access, kept).descend(_list_deleted(forecast, unread))
    deleted += _list_parts(forecast)
    return DeletionPreview(_with_inner_losses(forecast, deleted), unread, deleted, access)


def preview_from_records(request: DeletionRequest, cause: str, now: datetime) -> DeletionPreview:
    unread = {item.key: cause for item in request.items}
    forecast = forecast_without_reading(request.items, _build_snapshot(request._replace(needed=()), {}, unread, now))
    return DeletionPreview(forecast, unread, list(_list_deleted(forecast, unread)))


class _ChildPreviewer:
    """Previews the deletion of each child Component.

    The forecast of the parent has decided about the relations between the objects of all depths, because a child alone
    does not know what else is deleted. But the parent cannot keep an object of a child, so the child must agree.
    """

    def __init__(self, parent: RemovalForecast, access: ApiAccess, kept: Container[Key]) -> None:
        self._parent = parent
        self._kept = kept
        self._access = access
        self._visited: set[Key] = set()

    async def descend(self, objects: Iterable[DeletedObject]) -> list[DeletedObject]:
        """Returns these objects, and after each child Component those that it would delete."""
        found: list[DeletedObject] = []
        for obj in objects:
            if obj.loss == CHILD_DECIDES and not obj.unread and obj.key not in self._visited:
                self._visited.add(obj.key)
                found += await self._preview_child(obj)
            else:
                found.append(obj)
        return found

    async def _preview_child(self, child: DeletedObject) -> list[DeletedObject]:
        component, snapshot = read_component(child.live), self._parent.snapshot
        if not isinstance(component, Component) or not _has_records(component):
            return [child._replace(loss=DataLoss(unknown=True, detail="its status lists no objects"))]
        policies = delete_policies(component, snapshot.policies.kinds)
        request = DeletionRequest(component, component.status.inventory, policies, deleting=True)
        if dig(component.raw, "spec", "kubeConfig"):
            inner = list(preview_from_records(request, IN_OTHER_CLUSTER, snapshot.now).deleted)
        else:
            inner = await self._preview_objects(child.key, request)
        inner = [obj._replace(root=child.root, container=obj.container or child.key) for obj in inner]
        return [child._replace(loss=NO_LOSS), *await self.descend(inner)]

    async def _preview_objects(self, child: Key, request: DeletionRequest) -> list[DeletedObject]:
        live, unread = await _read_objects(request.items, self._access)
        snapshot = _without_limits(_build_snapshot(request, live, unread, self._parent.snapshot.now))
        snapshot = snapshot._replace(owned_pvcs=await read_pvcs(live, snapshot, self._access))
        objects = _list_deleted(forecast_without_reading(request.items, snapshot), unread)
        snapshot = snapshot._replace(related=snapshot.related._replace(relatives=self._find_relatives(child)))
        own = forecast_without_reading(request.items, snapshot).deletions.removal
        return [found for obj in objects if obj.key not in self._kept and (found := self._apply_relations(obj, own))]

    def _find_relatives(self, child: Key) -> Relatives:
        """Returns the relatives as the child would read them."""
        snapshot = self._parent.snapshot
        relatives = snapshot.related.relatives or Relatives()
        below = {key: holder for key, holder in relatives.members.items() if child in relatives.holders_of(holder)}
        return relatives._replace(objects={**relatives.objects, **snapshot.live}, members=below)

    def _apply_relations(self, obj: DeletedObject, own: Removal) -> DeletedObject | None:
        """Returns None if the object is kept. `own` is what the child alone decides."""
        removal, relatives = self._parent.deletions.removal, self._parent.snapshot.related.relatives or Relatives()
        is_decided = obj.key in relatives.members and obj.key in relatives.objects
        if removal.obstacles or is_deleting(obj.live) or not is_decided:
            return obj
        if obj.key in removal.parts:
            return obj._replace(loss=RESOURCE_IS_KEPT) if obj.key in removal.orphaned else obj
        is_blocked = any(obstacle.switch for obstacle in own.obstacles)  # unlike a user, a protection does not go away
        if obj.key in own.kept or is_blocked:
            return None
        if own.obstacles and obj.loss:
            return obj._replace(loss=DataLoss(unknown=True, detail="its Component decides about it later"))
        return obj._replace(loss=RESOURCE_IS_KEPT) if obj.key in own.orphaned else obj


def _has_records(component: Component) -> bool:
    """Without any, as after a restore, the Component may still own objects."""
    return bool(component.status.inventory) or component.status.state is State.READY


def _list_deleted(forecast: RemovalForecast, unread: Mapping[Key, str]) -> Iterator[DeletedObject]:
    """Yields the objects of the inventory that are deleted, each followed by the data that it owns or contains."""
    snapshot = forecast.snapshot
    for key, deletion in forecast.deletions.objects.items():
        if deletion.is_kept:
            continue
        yield DeletedObject(snapshot.live[key], deletion.loss, key, unread=unread.get(key, ""))
        pvcs = snapshot.pvcs_of(key)
        for inner in (*pvcs.items, *pvcs.contents):
            if Key.of(inner) in deletion.loss.objects:
                yield DeletedObject(inner, DataLoss((Key.of(inner),)), key, container=key)


def _list_parts(forecast: RemovalForecast) -> Iterator[DeletedObject]:
    """Yields the objects without a Component that are deleted with their parents."""
    snapshot, deletions = forecast.snapshot, forecast.deletions
    members = (snapshot.related.relatives or Relatives()).members
    for key, root in sorted(deletions.removal.deleted_with.items()):
        if key not in members:
            live, part = snapshot.find(key), deletions.parts.get(key)  # with an obstacle, the engine decides about none
            loss = part.loss if part else find_loss(live, snapshot.policies.kinds, snapshot.pvcs_of(key))
            yield DeletedObject(live, loss, root, container=root)


def _with_inner_losses(forecast: RemovalForecast, deleted: Sequence[DeletedObject]) -> RemovalForecast:
    objects = dict(forecast.deletions.objects)
    for root in (obj for obj in deleted if obj.container is None):
        inner = [obj for obj in deleted if obj.root == root.key and obj.loss and obj is not root]
        objects[root.key] = _with_loss(objects[root.key], root, inner)
    return forecast._replace(deletions=forecast.deletions._replace(objects=objects))


def _with_loss(deletion: Deletion, root: DeletedObject, inner: Sequence[DeletedObject]) -> Deletion:
    """Returns the decision about an object, with a loss that includes all data that is deleted with the object."""
    unnamed = [obj for obj in inner if obj.key not in root.loss.objects]
    if not unnamed:
        return deletion._replace(loss=root.loss)
    certain = [obj.key for obj in unnamed if obj.loss.objects]
    verb = "has" if root.key[:2] == COMPONENT_KIND else "contains"
    detail = f"it {verb} {list_first([str(obj.key) for obj in unnamed])}"
    own = root.loss.objects or ((root.key,) if certain and root.loss != RESOURCE_IS_KEPT else ())
    lost = (*own, *certain)
    details = "; ".join(filter(None, (root.loss.detail, detail)))
    return deletion._replace(loss=DataLoss(lost, unknown=not lost, detail=details))


async def _read_objects(items: Sequence[Item], access: ApiAccess) -> tuple[dict[Key, Raw], dict[Key, str]]:
    """Returns the objects that exist, and why each of the others that may exist cannot be read."""

    async def read(item: Item) -> Raw | str | None:
        try:
            return await access.read(item.key)
        except RequestFailed as error:
            return "you cannot read it" if error.failure.permanent else error.failure.text

    live: dict[Key, Raw] = {}
    unread: dict[Key, str] = {}
    for item, found in zip(items, await run_concurrently(map(read, items)), strict=True):
        if isinstance(found, str):
            unread[item.key] = found
        elif found:
            live[item.key] = found
    return live, unread


def _without_limits(snapshot: Snapshot) -> Snapshot:
    """A preview shows all that a new confirmation would destroy, whatever an earlier one has listed."""
    return snapshot._replace(policies=snapshot.policies._replace(token_limit=None, deletion_limit=None))


def _build_snapshot(
    request: DeletionRequest, live: Mapping[Key, Raw], unread: Mapping[Key, str], now: datetime
) -> Snapshot:
    """An unread object may own PVCs. A pruning assumes none, because the operator would ask before it deletes them."""
    owner = _find_owner(request.component, live)
    stand_ins = {item.key: _stand_in(item, owner) for item in request.items if item.key in unread}
    pvcs = {key: OwnedPvcs(unknown=request.deleting and may_own_pvcs(key, request.policies.kinds)) for key in unread}
    needed = {item.key: Dependent.of_record(item, live.get(item.key)) for item in request.needed}
    snapshot = Snapshot(needed, {**live, **stand_ins}, owner, request.deleting, (), now)
    return snapshot._replace(policies=request.policies, owned_pvcs=pvcs, advisor=request.component.advisor)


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
