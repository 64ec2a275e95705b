"""The rollout of a revision, in an installation, an upgrade, a rollback or a repair. `roll_out` runs these steps.

admit   Checks the new objects against those that exist, before anything is written.
store   Stores the revision as the running one, so that any replica can continue.
run     Runs the hooks, applies the waves and prunes, as far as this pass can (`release_stages`).
finish  Adds the revision to the history, marks it as applied, and runs the requested tests.

Each step can end the pass with an outcome. The next pass begins with the first step again.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.chart_tests import handle_test_request
from hooks.component.controllers.config_users import wake_config_users
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.revision import Desired, knows_delete_hooks
from hooks.component.controllers.handover.offers import OfferReader
from hooks.component.controllers.handover.takers import TakerReader
from hooks.component.controllers.history import record_revision
from hooks.component.controllers.parents import with_reading_children
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.release_stages import BEFORE_HOOKS, StageRunner
from hooks.component.controllers.stalled import create_missing, is_stalled
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.controllers.takeover.check import check_takeover
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.act.rollout import NewDependents, ReadTakers, Rollout
from hooks.component.engine.conversion.hook_records import convert_hook_records
from hooks.component.engine.decide.applying.reapply import mark_for_reapply
from hooks.component.engine.decide.release.hook_steps import is_settled
from hooks.component.engine.decide.rules import Guard, Take, find_rules
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import (
    MUST_STORE,
    NextPass,
    Outcome,
    Progress,
    StatusChanges,
    not_permitted,
    not_started,
    rollout_outcome,
)
from hooks.component.engine.report.repairs import with_repairs
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.helm import DELETE_EVENTS
from hooks.component.model.owners import is_foreign
from hooks.component.model.status import HookResult, Operation, OperationStage, State
from hooks.component.render.text_warnings import describe_warnings
from hooks.component.sources.source import FetchedSource
from hooks.component.stored.release import BegunOperation


async def roll_out(context: PassContext, desired: Desired, read_takers: ReadTakers | None = None) -> Outcome:
    """Runs the steps of a release, and wakes the Components that its writes concern."""
    target, ports = context.target, context.ports
    component = context.component._replace(is_chart=desired.rendered.crds is not None)
    ports.note_manifests(desired.prepare_stored)
    offers = OfferReader(component, ports, desired.operation.revision)
    created: set[Key] = set()
    rollout = Rollout(
        target.client,
        ports.kube,
        desired.operation.version,
        listener=ports.steps.new_listener(component, target),
        readiness=ports.wrap_readiness(assess_readiness),
        build_readiness=partial(_build_readiness, component, ports),
        absent_cache=ports.absent_cache.setdefault(component.uid, set()),
        sees_other_namespaces=ports.options().cross_namespace_dependencies,
        read_offers=offers.read,
        read_takers=read_takers,
        note_created=created.update,
    )
    try:
        outcome = await _Steps(context._replace(component=component), desired, rollout).run()
    except RequestFailed:
        await offers.wake_givers()  # objects may have been taken over before the failure
        raise
    await offers.wake_givers()
    outcome = outcome.merge(Progress(waits_for_giver=any(offers.gated) and not ports.client.is_preview))
    outcome = outcome.with_sentences(after=describe_warnings(desired.rendered.warnings))
    if (inventory := outcome.changes.inventory) is None:
        return outcome

    if component.spec and not component.spec.kubeConfig:
        await wake_config_users(component.status.inventory, inventory, desired.objects, ports)
    recreated = frozenset(item.key for item in component.status.inventory if item.lastAppliedAt and item.key in created)
    changes = StatusChanges(location=target.location, fingerprint=desired.seed_fingerprint)
    outcome = outcome.merge(changes, _watch_objects(desired), Progress(recreated=recreated))
    return with_repairs(outcome, component) if is_stalled(outcome) and not desired.is_held else outcome


async def roll_out_with_takers(context: PassContext, desired: Desired, source: FetchedSource) -> Outcome:
    """Works like `roll_out`, and leaves the dropped objects to the Components that take them from `source`."""
    takers = TakerReader(context.component, source, context.ports)
    outcome = await roll_out(context, desired, takers.read)
    await takers.wake_claimants()
    return outcome


class _Steps:
    """The steps of one rollout. Each may replace the Component's records and the desired state for the next one."""

    def __init__(self, context: PassContext, desired: Desired, rollout: Rollout) -> None:
        self._context = context
        self._desired = desired
        self._rollout = rollout
        self._are_new_absent = True
        """No new object exists, or has a record that says otherwise."""

    @property
    def _component(self) -> Component:
        return self._context.component

    async def run(self) -> Outcome:
        try:
            plan = await self._admit()
            if isinstance(plan, Outcome):
                return plan.merge(Progress(cannot_start=plan.state is State.ERROR))
            writer = ReleaseWriter(self._context, self._desired)
            operation = _with_delete_hooks(self._component, self._desired)
            operation = await writer.store(operation, self._describe_beginning(operation, plan))
        except FaultError as error:
            return not_started(error.fault)
        except RequestRefused as error:
            return not_permitted(error.failure, self._component.namespace)
        outcome = await self._apply(operation, plan, writer)
        changes = StatusChanges(release=writer.status)
        if writer.history != self._component.status.history:
            changes = changes._replace(history=writer.history)
        return outcome.merge(changes).with_sentences(after=writer.status.problem or "")

    async def _admit(self) -> Plan | Outcome | None:
        """Returns the plan that records the new objects, or None if there are none."""
        component, desired = self._component, self._desired
        await _build_readiness(component, self._context.ports, {})  # validates the health checks before a hook runs
        if new := _find_new_objects(component, desired):
            existing = await self._rollout.find_existing(component, new)
            is_recorded = any(item.key in new for item in component.status.inventory)
            self._are_new_absent = not (existing.live or is_recorded)
            self._desired = desired = _without_foreign(desired, existing)
            replaced = ReplacedReader(self._context)
            is_first = not component.status.inventory
            losses = await replaced.find_losses(desired.objects, existing.live, component.is_chart) if is_first else []
            admitted = await check_takeover(
                component, desired.operation, desired.rendered, existing, self._rollout, losses
            )
            if isinstance(admitted, Outcome):
                return admitted
            component = admitted
        component = convert_hook_records(component, desired.hook_names, desired.objects)
        if _is_reversal(component.status.operation) and not _is_reversal(desired.operation):
            # The rollback may have kept live values, so even objects with unchanged manifests are applied again.
            component = component.with_inventory(mark_for_reapply(component.status.inventory))
        self._context = self._context._replace(component=component)
        if not _find_new_objects(component, desired):
            return None
        plan = await self._plan_records()
        if plan.faults or plan.retry_at:  # another owner has an object, and the delete hooks would harm that one
            return rollout_outcome(plan)._replace(changes=StatusChanges())
        return plan

    async def _plan_records(self) -> Plan:
        """Updates the records for the revision, and writes nothing."""
        component = self._component.with_operation(self._desired.operation)
        return await self._rollout.apply_waves(component, self._desired.objects, BEFORE_HOOKS, dry=True)

    def _describe_beginning(self, operation: Operation, plan: Plan | None) -> BegunOperation | None:
        """Returns None unless the pass begins an operation whose reply `recovery` could rebuild."""
        status = self._component.status
        if not self._begins or self._desired.is_held or status.sourceRef is None:
            return None
        if _is_reversal(operation) or _is_reversal(status.operation):
            return None
        if plan and not (plan.must_store and self._are_new_absent):
            return None
        return BegunOperation(operation=operation, source=status.sourceRef, location=self._context.target.location)

    @property
    def _begins(self) -> bool:
        last = self._component.status.operation
        return last is None or last.revision != self._desired.operation.revision

    async def _apply(self, operation: Operation, plan: Plan | None, writer: ReleaseWriter) -> Outcome:
        """Writes objects only if the status or the signed record has operation and records (inventory §3.2)."""
        component, desired, rollout = self._component, self._desired, self._rollout
        if not writer.is_recoverable and (self._begins or (plan and plan.must_store)):
            inventory = (plan or await self._plan_records()).inventory
            return MUST_STORE.merge(StatusChanges(inventory, component.hooks, operation))
        if plan:
            component = component.with_inventory(plan.inventory)
        outcome = await StageRunner(component, desired, operation, rollout).run()
        operation = outcome.changes.operation or operation
        if operation.stage is OperationStage.DONE:
            return await self._finish(operation, outcome, writer)
        if is_stalled(outcome):
            with suppress(FaultError, RequestFailed):  # the records of this pass must still be stored
                return await create_missing(self._context._replace(component=component), desired, outcome, rollout)
        return outcome

    async def _finish(self, operation: Operation, outcome: Outcome, writer: ReleaseWriter) -> Outcome:
        """Also drops the records of hooks that no pass needs. A converted revision may lack its hooks."""
        component, desired = self._component, self._desired
        outcome = await record_revision(self._context._replace(release=writer.release), desired, outcome, writer)
        await writer.store_finished(operation, outcome.changes.history or writer.history)
        records = outcome.hooks_of(component)
        known = (item for item in records if desired.is_held or (item.kind, item.name) in desired.hook_names)
        hooks = {item.key: item for item in (*filter(is_settled, known), *(item for item in records if item.is_test))}
        outcome = outcome.merge(StatusChanges(hooks=tuple(hooks.values())))
        component = component.with_inventory(outcome.inventory_of(component)).with_operation(operation)
        return await handle_test_request(component, desired, outcome, self._rollout)


async def ask_about_values(context: PassContext, question: Question) -> Outcome:
    """Takes over what other Components offer, and then asks. An offer would end long before anybody answers."""
    component, _, target, ports = context
    if operation := component.status.operation:
        offers = OfferReader(component, ports, component.status.revision or 1)
        rollout = Rollout(target.client, ports.kube, operation.version, read_offers=offers.read)
        plan = await rollout.take_offers(component, question.objects)
        await offers.wake_givers()
        if not (plan.done or any(offers.gated)):
            return rollout_outcome(plan).merge(StatusChanges(location=target.location))
    return not_started(question.fault)


async def _build_readiness(component: Component, ports: Ports, live: Mapping[Key, Raw]) -> ReadinessCheck:
    check = await ports.health.build_check(component, live)
    return ports.wrap_readiness(with_reading_children(check, component, ports))


def _find_new_objects(component: Component, desired: Desired) -> dict[Key, Dependent]:
    recorded = {item.key for item in component.status.inventory if item.is_needed}
    return {key: obj for key, obj in desired.objects.items() if key not in recorded and not obj.unmanaged}


def _with_delete_hooks(component: Component, desired: Desired) -> Operation:
    """Returns the operation with the Namespaces in which a deletion runs Helm hooks."""
    if knows_delete_hooks(desired.operation) and not component.checked_spec.skipHooks:
        return desired.operation
    namespaces = {hook.key.namespace for event in DELETE_EVENTS for hook in desired.hooks.get(event, ())}
    return desired.operation.model_copy(update={"deleteHooksIn": tuple(sorted(namespaces))})


def _is_reversal(operation: Operation | None) -> bool:
    """Says whether it is a rollback of the Component or of its parent."""
    return Guard.IRREVERSIBLE in find_rules(operation).guard


def _without_foreign(desired: Desired, existing: NewDependents) -> Desired:
    """Leaves out what another Component has got since the revision of a rollback, which cannot be edited."""
    if Take.SKIP_FOREIGN not in find_rules(desired.operation).take:
        return desired
    foreign = (existing.new[key] for key, live in existing.live.items() if is_foreign(live, existing.owner))
    unmanaged = {obj.key: obj._replace(unmanaged=True) for obj in foreign if not obj.is_chart_crd}
    return desired._replace(objects=desired.objects | unmanaged)


def _watch_objects(desired: Desired) -> NextPass:
    return NextPass(
        corrects_drift=frozenset(key for key, dependent in desired.objects.items() if dependent.corrects_drift),
        follows_config=any(dependent.restarts for dependent in desired.objects.values()),
    )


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
