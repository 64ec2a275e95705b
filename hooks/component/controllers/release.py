"""Installs or upgrades a Component in three stages: pre hooks, objects, post hooks. A rollback uses the same stages."""

from __future__ import annotations

from collections.abc import Mapping

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import checked, or_failure
from hooks.common.text import list_first
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.chart_tests import handle_test_request
from hooks.component.controllers.config_users import wake_config_users
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.handover import OfferReader
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.controllers.takeover.check import check_takeover
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.act.rollout import ReadTakers, Rollout
from hooks.component.engine.decide.hook_steps import HookEvent, is_settled, is_unfinished_post_hook
from hooks.component.engine.decide.operation import began_under_older_rules, hook_attempts
from hooks.component.engine.decide.reapply import mark_for_reapply
from hooks.component.engine.decide.records import has_applied_changes
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.observe.ownership import is_foreign
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import digest
from hooks.component.engine.read.helm_hooks import DELETE_EVENTS, HOOK_WAVE
from hooks.component.engine.read.legacy_hooks import migrate_hook_records
from hooks.component.engine.report.outcome import (
    MUST_STORE,
    Outcome,
    fault_result,
    hook_outcome,
    rollout_outcome,
    with_waiting_removals,
)
from hooks.component.model import remedies
from hooks.component.model.faults import Fault
from hooks.component.model.helm import TEST, annotations_of
from hooks.component.model.messages import explain, sentences
from hooks.component.model.names import MOVED
from hooks.component.model.status import HOOKS_PENDING, HookResult, Key, Operation, OperationStage, State
from hooks.component.render.text_warnings import describe_warnings
from hooks.component.stored.release import digest_of, pack_hooks


async def roll_out(
    component: Component,
    desired: Desired,
    release: Release,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
    read_takers: ReadTakers | None = None,
) -> Outcome:
    """Stores the release, runs the Helm hooks, applies the waves, and prunes, as far as this pass can."""

    async def evaluate_readiness(live: Mapping[Key, Raw]) -> ReadinessCheck | Fault:
        found = await ports.health.build_check(component, deadline, live)
        return found if isinstance(found, Fault) else ports.wrap_readiness(found)

    component = component._replace(is_chart=desired.rendered.crds is not None)
    if isinstance(error := await evaluate_readiness({}), Fault):  # before a hook runs
        return _as_not_started(fault_result(error))
    listener, attempt_id = ports.steps.new_listener(component, target), desired.operation.version
    readiness = ports.wrap_readiness(assess_readiness)
    rollout = Rollout(target.client, ports.kube, deadline, attempt_id, listener, readiness, evaluate_readiness)
    rollout = rollout._replace(absent_cache=ports.absent_cache.setdefault(component.uid, set()))
    rollout = rollout._replace(sees_other_namespaces=ports.options().cross_namespace_dependencies)
    offers = OfferReader(component, ports, deadline)
    rollout = rollout._replace(read_offers=offers.read, read_takers=read_takers)
    admitted = await _admit_new_objects(component, desired, rollout, ReplacedReader(component, target, ports, deadline))
    if isinstance(admitted, Outcome):
        return _as_not_started(admitted)
    component, desired = admitted
    writer = ReleaseWriter(component, desired, release, ports, deadline)
    result = await or_failure(_run_operation(component, desired, rollout, writer))
    await offers.wake_givers()  # also after a failure, because objects may have been taken over before it
    outcome = checked(result)
    if warning := describe_warnings(desired.rendered.warnings):
        outcome = outcome.with_sentences(after=warning)
    if outcome.inventory is None:
        return outcome
    if component.spec and not component.spec.kubeConfig:
        await wake_config_users(component.status.inventory, outcome.inventory, desired.objects, ports, deadline)
    outcome = outcome._replace(release=writer.status).with_sentences(after=writer.status.problem or "")
    drift_keys = frozenset(key for key, dependent in desired.objects.items() if dependent.corrects_drift)
    outcome = outcome._replace(follows_config=any(dependent.restarts for dependent in desired.objects.values()))
    return outcome._replace(location=target.location, corrects_drift=drift_keys, fingerprint=desired.seed_fingerprint)


async def ask_about_values(
    component: Component, question: Question, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Outcome:
    """Takes over what other Components offer, and then asks. An offer would end long before anybody answers."""
    if operation := component.status.operation:
        offers = OfferReader(component, ports, deadline)
        rollout = Rollout(target.client, ports.kube, deadline, operation.version, read_offers=offers.read)
        plan = await rollout.take_offers(component, question.objects)
        await offers.wake_givers()
        if not plan.done:
            return rollout_outcome(plan)._replace(location=target.location)
    return _as_not_started(fault_result(question.fault))


def _as_not_started(outcome: Outcome) -> Outcome:
    return outcome._replace(cannot_start=True)


async def _admit_new_objects(
    component: Component, desired: Desired, rollout: Rollout, replaced: ReplacedReader
) -> tuple[Component, Desired] | Outcome:
    """Checks the objects that are new to the inventory against those that exist, before anything is written."""
    recorded = {item.key for item in component.status.inventory if item.is_needed}
    new = {key: obj for key, obj in desired.objects.items() if key not in recorded and not obj.unmanaged}
    if not new:
        return component, desired
    existing = await rollout.find_existing(component, new)
    if desired.operation.rollback:
        # Another Component has got these objects since that revision, and a stored revision cannot be edited.
        foreign = (key for key, live in existing.live.items() if is_foreign(live, existing.owner))
        unmanaged = {key: new[key]._replace(unmanaged=True) for key in foreign if not new[key].is_chart_crd}
        desired = desired._replace(objects=desired.objects | unmanaged)
    is_new = not component.status.inventory
    losses = await replaced.find_losses(desired.objects, existing.live, component.is_chart) if is_new else []
    admitted = await check_takeover(component, desired.operation, desired.rendered, existing, rollout, losses)
    return (admitted, desired) if isinstance(admitted, Component) else admitted


async def _run_operation(component: Component, desired: Desired, rollout: Rollout, writer: ReleaseWriter) -> Outcome:
    """Stores the release and runs the stages. The outcome has the new operation and all records."""
    component = migrate_hook_records(component, desired.hook_names, desired.objects)
    recorded = {item.key for item in component.status.inventory if item.is_needed}
    has_new = any(key not in recorded and not dependent.unmanaged for key, dependent in desired.objects.items())
    last = component.status.operation
    has_delete_hooks = any(map(desired.hooks.get, DELETE_EVENTS)) or bool(last and last.deleteHooksIn)
    if has_new and has_delete_hooks and (conflict := await _check_conflicts(component, desired, rollout)):
        return conflict
    # A pass with new objects only records them. It may still find a conflict, so the next pass stores the release.
    must_store = has_delete_hooks or not has_new
    operation = await _store(component, desired, writer) if must_store else desired.operation
    if not isinstance(operation, Operation):
        return operation
    if last and last.rolls_back and not operation.rolls_back:
        # The rollback may have kept values that the manifests do not have, also those that now stay the same.
        component = component.with_inventory(mark_for_reapply(component.status.inventory))
    component = component._replace(status=component.status.model_copy(update={"operation": operation}))
    stages = _StageRunner(component, desired, operation, rollout)
    outcome = await stages.run()
    component, operation = stages.component, stages.operation
    outcome = outcome._replace(inventory=component.status.inventory, hooks=component.hooks, operation=operation)
    outcome = outcome._replace(workloads=stages.workloads)
    if not stages.has_pruned:
        until = "the hook has ended" if stages.has_running_hook else "the other objects are ready"
        outcome = with_waiting_removals(outcome, component.status.inventory, desired.objects, until)
    if operation.stage is not OperationStage.DONE or has_new:
        is_at_start = has_new or operation.stage is OperationStage.PRE_HOOKS
        is_refused = operation.nothingWritten and not outcome.waits_for_objects
        return outcome._replace(cannot_start=outcome.state is State.ERROR and (is_at_start or is_refused))
    settled = (item for item in component.hooks if is_settled(item) and (item.kind, item.name) in desired.hook_names)
    hooks = {item.key: item for item in (*settled, *(item for item in component.hooks if item.is_test))}
    await writer.store_finished(operation)
    if not operation.deleteHooksIn:  # the next pass removes them from the release
        operation = operation.model_copy(update={"storedHooks": None})
    outcome = outcome._replace(hooks=tuple(hooks.values()), operation=operation)
    return await handle_test_request(component, desired, outcome, rollout)


async def _check_conflicts(component: Component, desired: Desired, rollout: Rollout) -> Outcome | None:
    """Refuses a render with objects of another owner before its delete hooks are stored; they would harm that owner."""
    plan = await rollout.apply_waves(component, desired.objects, dry=True)
    if plan.faults or plan.retry_at:
        return rollout_outcome(plan)._replace(inventory=None, cannot_start=bool(plan.faults))
    return None


async def _store(component: Component, desired: Desired, writer: ReleaseWriter) -> Operation | Outcome:
    """Stores the release. It has the Helm hooks if there are delete hooks, or if a lookup could change them."""
    operation = desired.operation
    if desired.hooks_from_store:
        await writer.store(operation)
        return operation
    # In their final Namespace, which a later edit of the spec must not change.
    hooks = list({digest(hook.body): hook.body for group in desired.hooks.values() for hook in group}.values())
    delete_namespaces = sorted({hook.key.namespace for event in DELETE_EVENTS for hook in desired.hooks.get(event, ())})
    uses_lookup = any(query[0] in ("object", "list") for query in desired.rendered.queries)
    packed = pack_hooks(hooks) if delete_namespaces or (hooks and uses_lookup) else None
    if isinstance(packed, Fault):
        return _as_not_started(fault_result(packed))
    is_unnamed = operation.storedHooks in (None, HOOKS_PENDING)
    changes = {"storedHooks": packed and digest_of(packed), "deleteHooksIn": tuple(delete_namespaces)}
    operation = operation.model_copy(update=changes)
    await writer.store(operation, packed)
    if packed and uses_lookup and is_unnamed:
        # Until the status names the stored hooks, a pass after a crash would render them again and see this pass's
        # writes. Only the old operation says which old records have run, so they are stored together with the new one.
        return MUST_STORE._replace(inventory=component.status.inventory, hooks=component.hooks, operation=operation)
    return operation


def pending_hooks(component: Component, desired: Desired) -> list[str]:
    """Returns the names of the Helm hooks that still have to run in the current operation."""
    operation = desired.operation
    runs = {item.key: item.hook for item in component.hooks if item.hook and item.hook.operation == operation.revision}
    moments = {OperationStage.PRE_HOOKS: ("pre", "post"), OperationStage.DONE: ()}.get(operation.stage, ("post",))
    return [
        str(hook.key)
        for event in map(operation.hook_event, moments)
        for hook in desired.hooks.get(event, ())
        if not ((run := runs.get(hook.key)) and run.event in ("", event) and run.result is HookResult.SUCCEEDED)
    ]


class _StageRunner:
    """Runs the stages until a plan waits or must be stored. It keeps its public attributes up to date."""

    def __init__(self, component: Component, desired: Desired, operation: Operation, rollout: Rollout) -> None:
        self.component = component
        self.operation = operation
        self.workloads: Mapping[Key, str] | None = None
        self.has_pruned = False
        self.has_running_hook = False
        """A post hook of an earlier operation still runs."""
        self._desired = desired
        self._rollout = rollout
        self._pre, self._post = (self._hook_event(operation.hook_event(moment)) for moment in ("pre", "post"))

    async def run(self) -> Outcome:
        for stage, run_stage, next_stage in (
            (OperationStage.PRE_HOOKS, self._run_pre_hooks, OperationStage.OBJECTS),
            (OperationStage.OBJECTS, self._apply_objects, OperationStage.POST_HOOKS),
            (OperationStage.POST_HOOKS, self._run_post_hooks, OperationStage.POST_HOOKS),
        ):
            if self.operation.stage is stage:
                if unfinished := await run_stage():
                    return unfinished
                self.operation = self.operation.with_stage(next_stage)
        return await self._apply_rest_and_prune()

    async def _run_pre_hooks(self) -> Outcome | None:
        """Applies the early waves, then runs the pre hooks. So ownership conflicts are found before any hook runs."""
        if self._pre.hooks:
            plan = await self._apply_waves(-HOOK_WAVE - 1)
            if not _are_waves_ready(plan):
                return rollout_outcome(plan)
        elif self._has_earlier_post_hook():
            return None
        return await self._run_hooks(self._pre)

    def _has_earlier_post_hook(self) -> bool:
        """Says whether a post hook of an earlier operation may still run. It is for the stages before the post hooks.

        Such a hook holds back other hooks and the pruning, but not the objects. It runs beside them anyway, and it may
        be a smoke test that hangs because of the version that this operation replaces.
        """
        may_pass = not began_under_older_rules(self.operation)
        return may_pass and any(map(is_unfinished_post_hook, self.component.hooks))

    async def _apply_objects(self) -> Outcome | None:
        if self._has_earlier_post_hook() and (running := await self._run_hooks(self._post._replace(hooks=()))):
            self.has_running_hook = True
            plan = await self._apply_waves(HOOK_WAVE)
            return running if _are_waves_ready(plan) else rollout_outcome(plan)
        if not self._post.hooks:
            return await self._apply_rest_and_prune()
        plan = await self._apply_waves(HOOK_WAVE)
        if _are_waves_ready(plan):
            return rollout_outcome(plan) if plan.retry_at else None  # as with Helm, the pruning comes first
        keys = [hook.key for hook in self._post.hooks]
        names = list_first(list(map(str, keys)))
        held_back = explain(
            f"Held back until all objects are ready, because they are {self._post.name} hooks: {names}",
            self.component.advisor.change_wave("the needed hook", keys, 0, self._rollout.kube.now()),
        )
        return rollout_outcome(plan._replace(held_back=sentences(plan.held_back, held_back)))

    async def _run_post_hooks(self) -> Outcome | None:
        runs = (item.hook for item in self.component.hooks if item.hook and item.is_test)
        if any(run.operation == self.operation.revision for run in runs):  # a test can have replaced a hook's record
            return None
        unfinished = await self._run_hooks(self._post)
        is_stuck = isinstance(unfinished, Outcome) and unfinished.requeue_after is None and not unfinished.throttled
        if is_stuck and not any(hook.key in self._desired.objects for hook in self._post.hooks):
            await self._apply_waves(HOOK_WAVE)  # a hook that hangs or has failed must not end the repair of drift
        return unfinished

    async def _apply_rest_and_prune(self) -> Outcome:
        plan = await self._apply_waves(None)
        if self.operation.stage is not OperationStage.DONE and (unfinished := await self._finish_if_ready(plan)):
            return unfinished
        outcome = rollout_outcome(plan)
        if plan.edited:
            names = list_first(list(map(str, plan.edited)))
            cause = f"Edited in the cluster, and not restored by this upgrade: {names}"
            restore = self.component.advisor.for_component(remedies.RESTORE_EDITED)
            outcome = outcome.with_sentences(after=explain(cause, restore))
        return _with_placeholders(outcome, self._desired) if plan.done else outcome

    async def _finish_if_ready(self, plan: Plan) -> Outcome | None:
        """Runs the tests, and ends the operation. Returns an outcome while the tests run, or if they have failed.

        An object that was broken before does not keep the operation open. Otherwise a hotfix would not get into the
        history, and the next failure would roll it back too.
        """
        spec = self.component.spec
        tests = self._hook_event(TEST)._replace(hooks=self._desired.tests if spec and spec.runTests else ())
        self.operation = self.operation.model_copy(update={"allWritten": plan.all_written and not tests.hooks})
        if not _are_waves_ready(plan) and (tests.hooks or not plan.has_succeeded):
            return None
        if tests.hooks and (unfinished := await self._run_hooks(tests)):
            return unfinished
        self.operation = self.operation.with_stage(OperationStage.DONE)
        return None

    async def _apply_waves(self, until: int | None) -> Plan:
        plan = await self._rollout.apply_waves(
            self.component, self._desired.objects, until, has_running_hook=self.has_running_hook
        )
        if has_applied_changes(self.component.status.inventory, plan.inventory):
            self._note_write()
        self.component = self.component.with_inventory(plan.inventory)
        self.workloads = plan.workloads
        self.has_pruned = self.has_pruned or plan.prunes
        return plan

    async def _run_hooks(self, event: HookEvent) -> Outcome | None:
        if event.hooks:
            self._note_write()
        plan = await self._rollout.run_hooks(self.component, event)
        self.component = self.component._replace(hooks=plan.inventory)
        return None if plan.done else hook_outcome(plan)

    def _note_write(self) -> None:
        self.operation = self.operation.model_copy(update={"nothingWritten": False})
        status = self.component.status.model_copy(update={"operation": self.operation})
        self.component = self.component._replace(status=status)

    def _hook_event(self, name: str) -> HookEvent:
        component = self.component
        hooks = self._desired.hooks.get(name, ())
        attempts = hook_attempts(component.raw, self.operation)
        return HookEvent(name, self.operation.revision, hooks, component.uid, component.timeout, attempts=attempts)


def _with_placeholders(outcome: Outcome, desired: Desired) -> Outcome:
    """Names the placeholders, because a Ready Component would otherwise seem to apply them."""
    unmanaged = (obj for obj in desired.objects.values() if obj.unmanaged)
    moved = [str(obj.key) for obj in unmanaged if MOVED in annotations_of(obj.body)]
    if not moved:
        return outcome
    return outcome.with_sentences(
        after=f"Not applied, because the annotation {MOVED} marks a placeholder: {list_first(moved)}"
    )


def _are_waves_ready(plan: Plan) -> bool:
    return plan.waves_ready and not plan.faults and not plan.throttled
