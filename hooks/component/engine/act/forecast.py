"""Predicts what passes would do to dependents, for the mode `observe` and previews. Its only writes are dry runs."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.decide.applying.jobs import PURGE_PHASES
from hooks.component.engine.decide.applying.object_steps import may_recreate
from hooks.component.engine.decide.applying.records import mark_unneeded
from hooks.component.engine.decide.applying.shared_crds import uses_shared_crd
from hooks.component.engine.decide.pruning.inventory_verdicts import Deletions, decide_deletions, find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeletePolicies,
    DeleteReason,
    Verdict,
    decide_deletion,
    delete_policies,
)
from hooks.component.engine.decide.pruning.obstacle_messages import describe_obstacles
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import find_kinds, read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.observe.owned_pvcs import PvcFinder, needs_pvc_check
from hooks.component.engine.observe.ownership import OwnedPvcs, refuses_adoption
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.observe.relatives import read_relatives
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.gitops_annotations import is_paused
from hooks.component.model.kinds import NAMESPACE, RUN_KINDS
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.model.status import Item, Phase
from hooks.kube.interface import ClusterClient

_IN_SYNC = "in sync"


async def forecast_writes(
    component: Component, wanted: Mapping[Key, Dependent], owner: OwnerId, client: ClusterClient
) -> dict[Key, str]:
    """Returns a verb for each object that would be written. `wanted` is empty in a deletion."""
    unmanaged = frozenset(key for key, obj in wanted.items() if obj.unmanaged)
    wanted = {key: obj for key, obj in wanted.items() if not obj.unmanaged}
    access = ApiAccess(await client.resources(), client)
    live = await read_live_objects(component.status.inventory, wanted, owner, *access)
    kinds = await find_kinds(wanted, live, access)
    items, policies = {item.key: item for item in component.status.inventory}, delete_policies(component, kinds)
    verbs = {key: _predict_verb(obj, items.get(key), live.get(key), owner, policies) for key, obj in wanted.items()}
    in_sync = [key for key, verb in verbs.items() if verb == _IN_SYNC]
    reapplied = await run_concurrently(_try_reapply(wanted[key], access) for key in in_sync)
    verbs.update(zip(in_sync, reapplied, strict=True))
    now = client.transport.time.now()
    snapshot = Snapshot(wanted, live, owner, component.deleting, (), now, policies=policies, unmanaged=unmanaged)
    removal = await forecast_removal(component.status.inventory, snapshot, access)
    for key in removal.deleted:
        verbs[key] = "delete, with all data," if removal.deletions.objects[key].loss.objects else "delete"
    return {key: verb for key, verb in sorted(verbs.items()) if verb}


class RemovalForecast(NamedTuple):
    """What a deletion or pruning would do to the objects that the Component owns and no longer needs."""

    deletions: Deletions
    snapshot: Snapshot

    @property
    def deleted(self) -> list[Key]:
        """The objects that would be deleted without waiting for anybody."""
        if self.deletions.removal.obstacles:
            return []
        due = (key for key, found in self.deletions.objects.items() if not (found.is_kept or found.is_postponed))
        return [key for key in due if not is_deleting(self.snapshot.live[key])]

    @property
    def deleted_objects(self) -> list[Raw]:
        """These objects, and those that child Components would delete."""
        relatives = self.snapshot.related.relatives or Relatives()
        members = (relatives.objects[key] for key in self.deletions.parts if key in relatives.members)
        return [*(self.snapshot.live[key] for key in self.deleted), *members]

    @property
    def obstacles(self) -> Message:
        removal = self.deletions.removal
        return describe_obstacles(removal, self.snapshot) if removal.obstacles else Message()


async def forecast_deletion(component: Component, client: ClusterClient, kube: OwnCluster) -> Deletions:
    """Returns what the deletion of the Component would do to its objects."""
    snapshot, access = await observe_deletion(component, client, kube)
    return (await forecast_removal(component.status.inventory, snapshot, access)).deletions


async def observe_deletion(component: Component, client: ClusterClient, kube: OwnCluster) -> tuple[Snapshot, ApiAccess]:
    owner, resources = await read_owner_and_kinds(component, client, kube)
    live = await read_live_objects(component.status.inventory, {}, owner, resources, client)
    access = ApiAccess(resources, client)
    policies = delete_policies(component, await find_kinds({}, live, access))
    return Snapshot({}, live, owner, True, (), kube.now(), policies=policies), access


async def forecast_removal(
    inventory: Iterable[Item], snapshot: Snapshot, access: ApiAccess, *, as_preview: bool = False
) -> RemovalForecast:
    """Reads the PVCs and the relatives of the objects that the manifests lack, and decides about these objects."""
    inventory = list(inventory)
    snapshot = snapshot.with_live(snapshot.live)
    verdicts = find_verdicts((item for item in _mark_dropped(inventory, snapshot).values() if item.since), snapshot)
    candidates = {key: snapshot.live[key] for key, verdict in verdicts.items() if verdict is not Verdict.NO}
    pvcs = await read_pvcs(candidates, snapshot, access)
    relatives = await read_relatives(candidates, snapshot.policies.kinds, access)
    if as_preview:
        relatives = relatives._replace(is_preview=True)
    snapshot = snapshot._replace(owned_pvcs=pvcs, related=snapshot.related._replace(relatives=relatives))
    return forecast_without_reading(inventory, snapshot)


def forecast_without_reading(inventory: Iterable[Item], snapshot: Snapshot) -> RemovalForecast:
    return RemovalForecast(decide_deletions(_mark_dropped(inventory, snapshot), snapshot), snapshot)


def _mark_dropped(inventory: Iterable[Item], snapshot: Snapshot) -> dict[Key, Item]:
    """Returns the records, of which exactly those that the manifests lack are marked as unneeded."""
    records = {}
    for item in inventory:
        if item.key in snapshot.dependents or item.key in snapshot.unmanaged:
            records[item.key] = item.model_copy(update={"since": None})
        else:
            records[item.key] = mark_unneeded(item, snapshot.now)
    return records


async def read_pvcs(owners: Mapping[Key, Raw], snapshot: Snapshot, access: ApiAccess) -> dict[Key, OwnedPvcs]:
    """Adds to the PVCs that the snapshot knows. A preview reports a failed read as unknown, and a pass ends with it."""
    finder = PvcFinder(snapshot.owner, snapshot.dependents, *access, snapshot.policies.kinds)
    found = dict(snapshot.owned_pvcs)
    for key, live in owners.items():
        is_checked = key[:2] == NAMESPACE or needs_pvc_check(key, snapshot.policies.kinds, snapshot.deleting)
        if key in found or not (is_checked or (key.namespace and key[:2] not in RUN_KINDS)):
            continue
        try:
            await finder.find([live])
            pvcs = finder.found[key]
        except RequestFailed:
            if not access.client.is_preview:
                raise
            pvcs = OwnedPvcs(unknown=may_hold_data(key))
        found[key] = pvcs if is_checked else _without_protection(pvcs)
    return found


def _without_protection(pvcs: OwnedPvcs) -> OwnedPvcs:
    """Returns PVCs that are lost whatever their policies say, because the operator does not look for them."""
    return OwnedPvcs(tuple(pvc | {"metadata": pvc["metadata"] | {"annotations": {}}} for pvc in pvcs.items))


def _predict_verb(
    dependent: Dependent, item: Item | None, live: Raw | None, owner: OwnerId, policies: DeletePolicies
) -> str:
    if item and item.digest == dependent.digest and item.phase in PURGE_PHASES:
        if live is None or not is_owned_by(live, owner):
            return ""
        verdict = decide_deletion(DeleteReason.PURGE, item, live, policies, dependent.body).verdict
        return "delete" if verdict is Verdict.YES else ""
    if live is None:
        has_run = item and (item.digest, item.phase) == (dependent.digest, Phase.READY)
        return "" if dependent.tracks_result and has_run else "create"
    already_created = dependent.create_only and is_owned_by(live, owner)
    if uses_shared_crd(dependent, live, owner) or is_paused(live) or already_created:
        return ""
    if not is_owned_by(live, owner):
        return "refuse to adopt" if refuses_adoption(live, owner, dependent.adoption) else "adopt"
    if applied_digest(live) != dependent.digest:
        recreates = item and may_recreate(dependent, item, live, owner, policies) is Verdict.YES
        return "re-create" if recreates else "update"
    return "" if dependent.digest == ONCE_DIGEST or dependent.tracks_result else _IN_SYNC


async def _try_reapply(dependent: Dependent, access: ApiAccess) -> str:
    """Finds drift and differences from SAP's render with a dry run: only the API server knows the defaults."""
    group, kind, namespace, name = dependent.key
    resource = access.resources.find(group, kind, dependent.version)
    before = after = None
    with suppress(RequestFailed):
        before = resource and await access.client.get(resource, namespace, name)
        after = resource and await access.client.try_apply(resource, dependent.body)
    if not isinstance(before, dict) or not isinstance(after, dict):
        return "possibly fail to reapply"
    ignored = {"metadata": None, "status": None}
    return "" if before | ignored == after | ignored else "at the next reapply change"
