"""Runs the loop of observing, planning and writing for the dependents and Helm hooks of a Component."""

from __future__ import annotations

from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.act.apply import ApplyListener, ApplyResult, DependentWriter
from hooks.component.engine.act.related import RelatedReader, prepare_rollback
from hooks.component.engine.act.wave_check import WaveChecker
from hooks.component.engine.decide.applying.shared_crds import is_shared_with
from hooks.component.engine.decide.applying.waves import plan_taking_offers, plan_waves
from hooks.component.engine.decide.fields.remaining_edits import find_remaining_edits
from hooks.component.engine.decide.handover.offers import NO_OFFERS, Offers
from hooks.component.engine.decide.handover.takers import Takers, without_replaced
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped, find_tenant_namespaces
from hooks.component.engine.decide.pruning.keep_or_delete import delete_policies, find_limit
from hooks.component.engine.decide.pruning.late_creates import find_owned, find_settled, note_existing
from hooks.component.engine.decide.release.hook_steps import HookEvent, is_settled, plan_hooks
from hooks.component.engine.decide.rollback.irreversible import READ_WHOLE, RollbackManifests
from hooks.component.engine.decide.rollback.reverts import plan_paused_deletion, with_reverted_renames
from hooks.component.engine.decide.rules import Guard
from hooks.component.engine.decide.steps import Plan, Snapshot, WriteAction
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import find_kinds, read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.observe.owned_pvcs import PvcFinder, needs_pvc_check
from hooks.component.engine.observe.ownership import other_owner
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.component import Component, waits_for_readiness
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.faults import FaultError
from hooks.component.model.health_checks import rules_of
from hooks.component.model.kinds import CRD, NAMESPACE
from hooks.component.model.messages import about, join_messages, sentences, without_advice
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.owners import OwnerId, is_foreign
from hooks.component.model.policies import MissingNamespacesPolicy
from hooks.component.model.resources import COMPONENT, WORKLOAD_KINDS
from hooks.component.model.status import Item, OperationType
from hooks.kube.interface import ClusterClient

MAX_REPEATED_WRITES = 5
"""How often one pass may make the same write to an object."""
REVERTED_MESSAGE = "is modified again after each write: exclude it from the webhook or controller that modifies it"

ReadinessEvaluator = Callable[[Mapping[Key, Raw]], Awaitable[ReadinessCheck]]
"""Returns the readiness check for these live objects."""
ReadOffers = Callable[[Mapping[Key, Dependent], Mapping[Key, Raw], OwnerId], Awaitable[Offers]]
"""Returns what other Components offer of these dependents, given the live objects."""
ReadTakers = Callable[[Mapping[Key, Raw]], Awaitable[Takers]]
"""Returns what is known about the Components that may take over these dropped objects."""


async def _read_no_offers(*_: object) -> Offers:
    return NO_OFFERS


class NewDependents(NamedTuple):
    """The dependents that are new to the inventory (`new`), and those of them that already exist (`live`)."""

    new: Mapping[Key, Dependent]
    live: Mapping[Key, Raw]
    owner: OwnerId
    resources: ApiResources


class Rollout(NamedTuple):
    """Alternates planning and writing until all is done or something must be waited for, and returns the last plan.

    So waves and Helm hooks that are ready at once need no further pass. See `Snapshot` for `attempt_id`.
    """

    client: ClusterClient
    kube: OwnCluster
    attempt_id: str
    listener: ApplyListener | None = None
    readiness: ReadinessCheck = assess_readiness
    """The default readiness check."""
    build_readiness: ReadinessEvaluator | None = None
    """Overrides `readiness`, except for Helm hooks."""
    absent_cache: set[Key] | None = None
    """The objects that the previous pass recorded but did not find. It saves listings, and is cleared when used."""
    sees_other_namespaces: bool = False
    """Whether a message may say that a Component of another Namespace does not exist."""
    read_offers: ReadOffers = _read_no_offers
    read_takers: ReadTakers | None = None
    note_created: Callable[[Iterable[Key]], None] = lambda _: None
    """Learns which objects were created."""

    async def apply_waves(
        self,
        component: Component,
        dependents: Mapping[Key, Dependent],
        until: int | None = None,
        *,
        dry: bool = False,
        has_running_hook: bool = False,
    ) -> Plan:
        """Applies the waves up to and including `until`, or all and then prunes. A deletion has no `dependents`.

        With `dry`, it returns the first plan without its steps.
        """
        unmanaged = frozenset(key for key, dependent in dependents.items() if dependent.unmanaged)
        dependents = {key: dependent for key, dependent in dependents.items() if not dependent.unmanaged}

        def planner(inventory: Sequence[Item], snapshot: Snapshot) -> Plan:
            snapshot = snapshot._replace(unmanaged=unmanaged, last_wave=until, has_running_hook=has_running_hook)
            plan = plan_waves(inventory, snapshot)
            return plan._replace(steps=()) if dry else plan

        return await self._converge(component, component.status.inventory, dependents, planner)

    async def take_offers(self, component: Component, dependents: Mapping[Key, Dependent]) -> Plan:
        """Becomes the owner of the dependents that another Component offers. It applies no manifest."""
        managed = {key: dependent for key, dependent in dependents.items() if not dependent.unmanaged}
        return await self._converge(component, component.status.inventory, managed, plan_taking_offers)

    async def pause_deletion(self, component: Component) -> Plan:
        """Pauses the deletions of a Component's data. The plan is done if there is no data."""
        return await self._converge(component, component.status.inventory, {}, plan_paused_deletion)

    async def run_hooks(self, component: Component, event: HookEvent) -> Plan:
        """Runs the hooks of an event. The plan's inventory has the records of hooks."""
        hooks = {hook.key: hook for hook in event.hooks}
        # Other records are not read: the permissions for them may have been deleted with an earlier Namespace.
        needed = [item for item in component.hooks if item.key in hooks or not is_settled(item)]
        if not hooks and not needed:
            return Plan(component.hooks)

        def planner(records: Sequence[Item], snapshot: Snapshot) -> Plan:
            return plan_hooks(records, event, snapshot)

        plan = await self._converge(component, needed, hooks, planner, for_hooks=True)
        return plan._replace(inventory=tuple({item.key: item for item in (*component.hooks, *plan.inventory)}.values()))

    async def _converge(
        self,
        component: Component,
        inventory: Sequence[Item],
        dependents: Mapping[Key, Dependent],
        planner: Callable[[Sequence[Item], Snapshot], Plan],
        *,
        for_hooks: bool = False,
    ) -> Plan:
        build_check = None if for_hooks else self.build_readiness
        client, kube, existing = self.client, self.kube, component.status.existingObjects
        snapshot, access, adapted = await self._observe(component, inventory, dependents, for_hooks)
        owner, kinds, spec = snapshot.owner, snapshot.policies.kinds, component.spec
        snapshot = snapshot._replace(dependents=(dependents := adapted.dependents)).with_live(snapshot.live)
        adds_namespaces = spec is not None and spec.missingNamespacesPolicy is not MissingNamespacesPolicy.DO_NOT_CREATE
        writer = DependentWriter(client, access.resources, owner, adds_namespaces, kube, component.advisor, kinds)
        pvc_finder = PvcFinder(owner, dependents, *access, kinds)
        checked = snapshot.checked_kinds
        related = RelatedReader({} if for_hooks else dependents, inventory, checked, access)
        checker = WaveChecker(writer)
        write_counts: Counter[tuple[Key, WriteAction]] = Counter()
        while True:
            try:
                planned = await self._next_plan(partial(planner, inventory), snapshot, build_check, pvc_finder, related)
            except FaultError as error:  # the records of the writes so far must still be stored
                return Plan(tuple(inventory), faults=(error.fault.message,))
            planned = _with_description_faults(planned, snapshot)._replace(remarks=(*adapted.remarks, *planned.remarks))
            if planned.faults:
                return _with_observations(await _note_deleted_owner(planned, snapshot, self), snapshot)
            if not planned.steps:
                if self.absent_cache is not None:
                    self.absent_cache.update(
                        dependents.keys() - snapshot.live.keys() - {item.key for item in inventory}
                    )
                owned = find_owned(planned.inventory, snapshot.live, owner)
                return _with_observations(
                    planned._replace(existing=note_existing(existing, owned, kube.now())), snapshot
                )
            steps = await checker.select_steps(planned, snapshot)
            applied = await writer.apply(steps, self.listener)
            inventory = [applied.items.get(item.key, item) for item in planned.inventory]
            related.note_writes(applied.live)
            self.note_created(key for key in applied.items if applied.live.get(key) and key not in snapshot.live)
            snapshot = snapshot.with_live(_merge_live(snapshot.live, applied))._replace(nothing_written=False)
            write_counts.update((step.item.key, step.action) for step in steps)
            if planned.prunes_ahead and steps is planned.steps and applied.faults:  # they are reported in their turn
                snapshot = snapshot._replace(refused_ahead=snapshot.refused_ahead | applied.refused)
                continue
            faults = (*applied.faults, *_describe_reverted(write_counts))
            if faults and (held_back := checker.describe_held_back(planned, snapshot)):
                faults = (sentences(join_messages(faults), held_back),)
            if faults or applied.waits:
                plan = Plan(tuple(inventory), waits=(*planned.waits, *applied.waits), faults=faults)
                plan = plan._replace(throttled=writer.throttled, error_code=applied.error_code)
                plan = plan._replace(waves_ready=planned.waves_ready, prunes=planned.prunes, removals=planned.removals)
                return _with_observations(plan._replace(has_succeeded=planned.has_succeeded), snapshot)
            if steps[0].action is WriteAction.KEEP:  # the next deletion may remove the reason to keep them
                return _with_observations(
                    planned._replace(inventory=tuple(inventory), steps=(), must_store=True), snapshot
                )

    async def _observe(
        self, component: Component, inventory: Sequence[Item], dependents: Mapping[Key, Dependent], for_hooks: bool
    ) -> tuple[Snapshot, ApiAccess, RollbackManifests]:
        client, policies = self.client, delete_policies(component)
        owner, resources = await read_owner_and_kinds(component, client, self.kube)
        access = ApiAccess(resources, client)
        now = self.kube.now()  # before the objects are read: one that is missing may exist when they have been read
        absent = frozenset(self.absent_cache or ())
        if self.absent_cache:
            self.absent_cache.clear()  # if the reply is lost, the next pass must see what this one has created
        checked_kinds = frozenset(rules_of(component.spec))
        keeps_fields = Guard.IRREVERSIBLE in policies.rules.guard
        whole = [*checked_kinds, *(READ_WHOLE if keeps_fields else ())]
        live = await read_live_objects(inventory, dependents, owner, *access, custom_kinds=whole, absent=absent)
        if self.listener:
            self.listener.on_read(len(live))
        fresh = keeps_fields and not policies.finished
        kinds = await find_kinds(dependents, live, access, fresh)
        operation = component.status.operation
        snapshot = Snapshot(
            {key: obj._replace(instructions=kinds.instructions) for key, obj in dependents.items()},
            live,
            owner,
            component.deleting,
            component.additional_types,
            now,
            policies=policies._replace(kinds=kinds),
            reads_children=self.read_takers is not None and not dig(component.raw, "spec", "kubeConfig"),
            attempt_id=self.attempt_id,
            settled=find_settled(component.status.existingObjects, find_owned(inventory, live, owner), now),
            advisor=component.advisor,
            timeout=component.timeout,
            operation=operation.revision if operation else 0,
            upgraded_at=operation.startedAt if operation and operation.type is OperationType.UPGRADE else None,
            source_digest=component.status.lastAttemptedDigest,
            is_installing=operation is None or operation.type is OperationType.INSTALL,
            inspects_pvcs=operation is not None and not operation.facts.keepsVolumes,
            nothing_written=operation is not None and operation.nothingWritten,
            waits=waits_for_readiness(component.raw),
            checked_kinds=checked_kinds,
        )
        if for_hooks or not keeps_fields:
            return snapshot, access, RollbackManifests(with_reverted_renames(snapshot, inventory), {})
        return snapshot, access, await prepare_rollback(snapshot, inventory, access)

    async def _next_plan(
        self,
        planner: Callable[[Snapshot], Plan],
        snapshot: Snapshot,
        build_check: ReadinessEvaluator | None,
        pvc_finder: PvcFinder,
        related_reader: RelatedReader,
    ) -> Plan:
        """Returns the next plan. It is made again if its steps need the PVCs of an object, or other related objects."""
        readiness = await build_check(snapshot.live) if build_check else self.readiness
        offers = await self.read_offers(snapshot.dependents, snapshot.live, snapshot.owner)
        snapshot = snapshot._replace(readiness=readiness, owned_pvcs=pvc_finder.found, offers=offers)
        planned: Plan | None = None
        while True:
            related = await related_reader.read(snapshot, planned)
            owners = _unchecked_pvc_owners(planned, snapshot) if planned else []
            takers = await self._find_takers(planned, snapshot) if planned else snapshot.takers
            if planned and not owners and (related, takers) == (snapshot.related, snapshot.takers):
                return planned
            await pvc_finder.find(owners)
            snapshot = snapshot._replace(related=related, takers=takers)
            planned = planner(snapshot)

    async def _find_takers(self, plan: Plan, snapshot: Snapshot) -> Takers:
        """A rollback has no `read_takers`, because no commit has moved what it prunes.

        The child of a parent that is rolled back has one, because it still follows the commits of its own source.
        """
        if self.read_takers is None or not (plan.prunes or plan.prunes_ahead):
            return snapshot.takers
        existing = (item.key for item in find_dropped(plan.inventory, snapshot))
        keys = without_replaced((key for key in existing if not is_deleting(snapshot.live[key])), snapshot.dependents)
        return await self.read_takers({key: snapshot.live[key] for key in keys}) if keys else snapshot.takers

    async def find_existing(self, component: Component, new: Mapping[Key, Dependent]) -> NewDependents:
        """Reads the dependents that are new to the inventory. The next plan does not look again for missing ones."""
        owner, resources = await read_owner_and_kinds(component, self.client, self.kube)
        live = await read_live_objects((), new, owner, resources, self.client)
        if self.absent_cache is not None:
            self.absent_cache.difference_update(live)
            self.absent_cache.update(new.keys() - live.keys())
        return NewDependents(new, live, owner, resources)


def _with_description_faults(plan: Plan, snapshot: Snapshot) -> Plan:
    """Stops a plan if the description of one of its kinds is invalid, unless the plan may correct the CRD."""
    faults = snapshot.policies.kinds.faults
    if not faults or plan.must_store or any(step.item.key[:2] == CRD and step.dependent for step in plan.steps):
        return plan
    invalid = sorted(faults.keys() & {item.key[:2] for item in plan.inventory})
    texts = (
        f"the CRD of {kind}.{group} has an invalid annotation {KIND_DESCRIPTION} ({faults[group, kind]}): correct it"
        for group, kind in invalid
    )
    return plan._replace(steps=(), faults=tuple(map(Message, texts)), blocked=True) if invalid else plan


def _with_observations(plan: Plan, snapshot: Snapshot) -> Plan:
    needed = (item for item in plan.inventory if item.is_needed and item.key[:2] in WORKLOAD_KINDS)
    owned = find_owned(needed, snapshot.live, snapshot.owner)
    workloads = {key: uid for key, uid in owned.items() if not is_deleting(snapshot.live[key])}
    return plan._replace(workloads=workloads, edited=find_remaining_edits(plan.inventory, snapshot))


def _describe_reverted(write_counts: Mapping[tuple[Key, WriteAction], int]) -> list[Message]:
    keys = (key for (key, _), count in write_counts.items() if count > MAX_REPEATED_WRITES)
    return [about(key, f"{key} {REVERTED_MESSAGE}") for key in keys]


def _unchecked_pvc_owners(planned: Plan, snapshot: Snapshot) -> list[Raw]:
    """Returns the objects that the plan would delete without knowing whether they own PVCs.

    A question includes the objects of later delete waves, so that one answer is enough. The contents of a tenant's
    Namespace must be known before its child is deleted, because a question about them holds the whole tenant.
    """
    deleted = {step.item.key: step.live for step in planned.steps if step.action is WriteAction.DELETE and step.live}
    if planned.unconfirmed:
        dropped = (item.key for item in find_dropped(planned.inventory, snapshot))
        deleted |= {key: snapshot.live[key] for key in dropped if may_hold_data(key)}
    owners = {key for key, live in deleted.items() if _needs_check(live, snapshot)}
    if planned.prunes or planned.prunes_ahead:
        tenants = find_tenant_namespaces(planned.inventory, snapshot)
        deleted |= {key: snapshot.live[key] for key in sorted(tenants)}
        owners |= tenants
    return [live for key, live in deleted.items() if key in owners and key not in snapshot.owned_pvcs]


def _needs_check(live: Raw, snapshot: Snapshot) -> bool:
    """The contents of any other Namespace matter only if the consent is limited to a list."""
    key = Key.of(live)
    if key[:2] == NAMESPACE:
        return find_limit(live, snapshot.policies) is not None
    return needs_pvc_check(key, snapshot.policies.kinds, snapshot.deleting)


async def _note_deleted_owner(plan: Plan, snapshot: Snapshot, rollout: Rollout) -> Plan:
    """Adds a fault if the owner of the first conflicting object no longer exists, and so cannot give it up."""
    owner, found = snapshot.owner, (snapshot.live[key] for key in snapshot.dependents if key in snapshot.live)
    live = next((obj for obj in found if is_foreign(obj, owner) and not is_shared_with(obj, owner)), None)
    name = other_owner(live, owner) if live else None
    if name is None or (name.namespace != owner.namespace and not rollout.sees_other_namespaces):
        return plan
    try:
        if await rollout.kube.get_shared(COMPONENT.plural, name.namespace, name.name) is not None:
            return plan
    except RequestFailed:
        return plan
    remark = Message(f"{name} no longer exists, but has left objects behind")
    return plan._replace(faults=(remark, *(without_advice(fault, remedies.MOVE) for fault in plan.faults)))


def _merge_live(live: Mapping[Key, Raw], applied: ApplyResult) -> dict[Key, Raw]:
    merged = {**live, **applied.live}
    return {key: obj for key, obj in merged.items() if obj is not None}
