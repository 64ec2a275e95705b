"""Predicts what passes would do to dependents, for the mode `observe` and previews. Its only writes are dry runs."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import checked
from hooks.component.engine.decide.jobs import PURGE_PHASES
from hooks.component.engine.decide.object_steps import may_recreate
from hooks.component.engine.decide.obstacles import describe_obstacles
from hooks.component.engine.decide.protection import DeletePolicies, DeleteReason, Verdict, delete_policies, may_delete
from hooks.component.engine.decide.pruning import find_verdicts, find_waiting_secrets
from hooks.component.engine.decide.removal import Removal, plan_removal
from hooks.component.engine.decide.shared_crds import uses_shared_crd
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import find_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.observe.ownership import OwnerId, is_owned_by, refuses_adoption
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.observe.relatives import read_relatives
from hooks.component.engine.read.annotations import applied_digest
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.digest import ONCE_DIGEST
from hooks.component.engine.read.gitops_annotations import is_paused
from hooks.component.model.status import Item, Key, Phase
from hooks.kube.dynamic import ClusterClient

_IN_SYNC = "in sync"


async def forecast_writes(
    component: Component, wanted: Mapping[Key, Dependent], owner: OwnerId, client: ClusterClient, deadline: Deadline
) -> dict[Key, str]:
    """Returns a verb for each object that would be written. `wanted` is empty in a deletion."""
    unmanaged = frozenset(key for key, obj in wanted.items() if obj.unmanaged)
    wanted = {key: obj for key, obj in wanted.items() if not obj.unmanaged}
    resources = checked(await client.resources(deadline))
    live = await read_live_objects(component.status.inventory, wanted, owner, resources, client, deadline)
    kinds = await find_kinds(wanted, live, resources, client, deadline)
    items, policies = {item.key: item for item in component.status.inventory}, delete_policies(component, kinds)
    verbs = {key: _predict_verb(obj, items.get(key), live.get(key), owner, policies) for key, obj in wanted.items()}
    in_sync = [key for key, verb in verbs.items() if verb == _IN_SYNC]
    reapplied = await run_concurrently(_try_reapply(wanted[key], resources, client, deadline) for key in in_sync)
    verbs.update(zip(in_sync, reapplied, strict=True))
    now = client.transport.time.now()
    snapshot = Snapshot(wanted, live, owner, component.deleting, (), now, policies=policies, unmanaged=unmanaged)
    removal = await forecast_removal(component.status.inventory, snapshot, resources, client, deadline)
    verbs |= dict.fromkeys(removal.deleted, "delete")
    return {key: verb for key, verb in sorted(verbs.items()) if verb}


class RemovalForecast(NamedTuple):
    """What a deletion or pruning would do to the objects that the Component owns and no longer needs."""

    verdicts: Mapping[Key, Verdict]
    removal: Removal
    snapshot: Snapshot
    waiting_secrets: Sequence[Key] = ()

    @property
    def deleted(self) -> list[Key]:
        """The objects that would be deleted without waiting for anybody."""
        staying = {*self.removal.kept, *self.removal.held, *self.waiting_secrets}
        allowed = (key for key, verdict in self.verdicts.items() if verdict is Verdict.YES)
        return [] if self.removal.obstacles else [key for key in allowed if key not in staying]

    @property
    def deleted_objects(self) -> list[Raw]:
        """These objects, and those that child Components would delete."""
        relatives = self.snapshot.related.relatives or Relatives()
        members = (relatives.objects[key] for key in sorted(self.removal.parts) if key in relatives.members)
        return [*(self.snapshot.live[key] for key in self.deleted), *members]

    @property
    def obstacles(self) -> Message:
        return describe_obstacles(self.removal, self.snapshot) if self.removal.obstacles else Message()


async def forecast_removal(
    inventory: Iterable[Item], snapshot: Snapshot, resources: ApiResources, client: ClusterClient, deadline: Deadline
) -> RemovalForecast:
    snapshot, records = snapshot.with_live(snapshot.live), {item.key: item for item in inventory}
    unneeded = (
        item for key, item in records.items() if key not in snapshot.dependents and key not in snapshot.unmanaged
    )
    verdicts = find_verdicts(unneeded, snapshot)
    candidates = {key: snapshot.live[key] for key, verdict in verdicts.items() if verdict is not Verdict.NO}
    relatives = await read_relatives(candidates, snapshot.policies.kinds, resources, client, deadline)
    snapshot = snapshot._replace(related=snapshot.related._replace(relatives=relatives))
    removal = plan_removal(verdicts, records, snapshot)
    return RemovalForecast(verdicts, removal, snapshot, find_waiting_secrets(verdicts, records, snapshot))


def _predict_verb(
    dependent: Dependent, item: Item | None, live: Raw | None, owner: OwnerId, policies: DeletePolicies
) -> str:
    if item and item.digest == dependent.digest and item.phase in PURGE_PHASES:
        if live is None or not is_owned_by(live, owner):
            return ""
        verdict = may_delete(DeleteReason.PURGE, item, live, policies, dependent.body)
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


async def _try_reapply(dependent: Dependent, resources: ApiResources, client: ClusterClient, deadline: Deadline) -> str:
    """Finds drift and differences from SAP's render with a dry run: only the API server knows the defaults."""
    group, kind, namespace, name = dependent.key
    resource = resources.find(group, kind, dependent.version)
    before = resource and await client.get(resource, namespace, name, deadline)
    after = resource and await client.try_apply(resource, dependent.body, deadline)
    if not isinstance(before, dict) or not isinstance(after, dict):
        return "possibly fail to reapply"
    ignored = {"metadata": None, "status": None}
    return "" if before | ignored == after | ignored else "at the next reapply change"
