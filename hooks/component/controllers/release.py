"""The sequence of a release, which is an installation, an upgrade or a rollback. `roll_out` runs these steps.

admit   Checks the new objects against those that exist, before anything is written.
store   Stores what is about to be applied, so that any replica can continue.
run     Runs the hooks, applies the waves and prunes, as far as this pass can (`release_stages`).
finish  Marks the stored release as applied, and runs the requested tests.

Each step can end the pass with an outcome. The next pass begins with the first step again.
"""

from collections.abc import Mapping
from functools import partial

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.chart_tests import handle_test_request
from hooks.component.controllers.config_users import wake_config_users
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.handover.offers import OfferReader
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.release_stages import StageRunner
from hooks.component.controllers.stores.releases import Release
from hooks.component.controllers.storing import ReleaseWriter
from hooks.component.controllers.takeover.check import check_takeover
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.act.rollout import ReadTakers, Rollout
from hooks.component.engine.conversion.hook_records import convert_hook_records
from hooks.component.engine.decide.applying.reapply import mark_for_reapply
from hooks.component.engine.decide.release.hook_steps import is_settled
from hooks.component.engine.decide.rules import Guard, Take, find_rules
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import (
    MUST_STORE,
    NextPass,
    Outcome,
    Progress,
    StatusChanges,
    not_started,
    rollout_outcome,
)
from hooks.component.model.component import Component
from hooks.component.model.digest import digest
from hooks.component.model.faults import FaultError
from hooks.component.model.helm import DELETE_EVENTS
from hooks.component.model.owners import is_foreign
from hooks.component.model.status import HOOKS_PENDING, HookResult, Operation, OperationStage, State
from hooks.component.render.text_warnings import describe_warnings
from hooks.component.stored.release import digest_of, pack_hooks


async def roll_out(
    component: Component,
    desired: Desired,
    release: Release,
    target: TargetCluster,
    ports: Ports,
    read_takers: ReadTakers | None = None,
) -> Outcome:
    """Runs the steps of a release, and wakes the Components that its writes concern."""
    component = component._replace(is_chart=desired.rendered.crds is not None)
    try:
        await _build_readiness(component, ports, {})  # validates the health checks before a hook runs
    except FaultError as error:
        return not_started(error.fault)
    ports.note_manifests(desired.prepare_stored)
    offers = OfferReader(component, ports)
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
    )

    admitted = await _admit_new_objects(component, desired, rollout, ReplacedReader(component, target, ports))
    if isinstance(admitted, Outcome):
        return admitted.merge(Progress(cannot_start=True))
    component, desired = admitted

    writer = ReleaseWriter(component, desired, release, ports)
    try:
        outcome = await _store_run_and_finish(component, desired, rollout, writer)
    except FaultError as error:
        outcome = not_started(error.fault)
    except RequestFailed:
        await offers.wake_givers()  # objects may have been taken over before the failure
        raise
    await offers.wake_givers()
    outcome = outcome.with_sentences(after=describe_warnings(desired.rendered.warnings))
    if (inventory := outcome.changes.inventory) is None:
        return outcome

    if component.spec and not component.spec.kubeConfig:
        await wake_config_users(component.status.inventory, inventory, desired.objects, ports)
    changes = StatusChanges(release=writer.status, location=target.location, fingerprint=desired.seed_fingerprint)
    return outcome.merge(changes, _watch_objects(desired)).with_sentences(after=writer.status.problem or "")


async def ask_about_values(component: Component, question: Question, target: TargetCluster, ports: Ports) -> Outcome:
    """Takes over what other Components offer, and then asks. An offer would end long before anybody answers."""
    if operation := component.status.operation:
        offers = OfferReader(component, ports)
        rollout = Rollout(target.client, ports.kube, operation.version, read_offers=offers.read)
        plan = await rollout.take_offers(component, question.objects)
        await offers.wake_givers()
        if not plan.done:
            return rollout_outcome(plan).merge(StatusChanges(location=target.location))
    return not_started(question.fault)


async def _build_readiness(component: Component, ports: Ports, live: Mapping[Key, Raw]) -> ReadinessCheck:
    return ports.wrap_readiness(await ports.health.build_check(component, live))


def _find_new_objects(component: Component, desired: Desired) -> dict[Key, Dependent]:
    recorded = {item.key for item in component.status.inventory if item.is_needed}
    return {key: obj for key, obj in desired.objects.items() if key not in recorded and not obj.unmanaged}


async def _admit_new_objects(
    component: Component, desired: Desired, rollout: Rollout, replaced: ReplacedReader
) -> tuple[Component, Desired] | Outcome:
    """Checks the objects that are new to the inventory against those that exist, before anything is written."""
    if not (new := _find_new_objects(component, desired)):
        return component, desired
    existing = await rollout.find_existing(component, new)
    if Take.SKIP_FOREIGN in find_rules(desired.operation).take:
        # Another Component has got these objects since that revision, and a stored revision cannot be edited.
        foreign = (key for key, live in existing.live.items() if is_foreign(live, existing.owner))
        unmanaged = {key: new[key]._replace(unmanaged=True) for key in foreign if not new[key].is_chart_crd}
        desired = desired._replace(objects=desired.objects | unmanaged)
    is_new = not component.status.inventory
    losses = await replaced.find_losses(desired.objects, existing.live, component.is_chart) if is_new else []
    admitted = await check_takeover(component, desired.operation, desired.rendered, existing, rollout, losses)
    return (admitted, desired) if isinstance(admitted, Component) else admitted


async def _store_run_and_finish(
    component: Component, desired: Desired, rollout: Rollout, writer: ReleaseWriter
) -> Outcome:
    component = convert_hook_records(component, desired.hook_names, desired.objects)
    has_new = bool(_find_new_objects(component, desired))
    operation = await _store_release(component, desired, rollout, writer, has_new=has_new)
    if isinstance(operation, Outcome):
        return operation

    last = component.status.operation
    had_guard = Guard.IRREVERSIBLE in find_rules(last).guard
    if had_guard and Guard.IRREVERSIBLE not in find_rules(operation).guard:
        # The rollback may have kept live values, so even the objects whose manifests are unchanged are applied again.
        component = component.with_inventory(mark_for_reapply(component.status.inventory))
    outcome = await StageRunner(component, desired, operation, rollout).run()

    reached = outcome.changes.operation or operation
    if reached.stage is OperationStage.DONE and not has_new:
        return await _finish(component, desired, reached, outcome, rollout, writer)
    is_at_start = has_new or reached.stage is OperationStage.PRE_HOOKS
    is_refused = reached.nothingWritten and not outcome.progress.waits_for_objects
    return outcome.merge(Progress(cannot_start=outcome.state is State.ERROR and (is_at_start or is_refused)))


async def _store_release(
    component: Component, desired: Desired, rollout: Rollout, writer: ReleaseWriter, *, has_new: bool
) -> Operation | Outcome:
    """Stores the release if this pass may apply it. Returns the operation with which the stages run.

    A pass with new objects only records them, and may still find that they have another owner. So the next pass stores
    the release, unless it has delete hooks. Those are stored at once, but only after a dry pass has found no other
    owner, whose objects they would harm.
    """
    last = component.status.operation
    if has_new:
        if not (any(map(desired.hooks.get, DELETE_EVENTS)) or (last and last.deleteHooksIn)):
            return desired.operation
        plan = await rollout.apply_waves(component, desired.objects, dry=True)
        if plan.faults or plan.retry_at:
            conflict = rollout_outcome(plan).merge(Progress(cannot_start=bool(plan.faults)))
            return conflict._replace(changes=conflict.changes._replace(inventory=None))
    return await _store_with_hooks(component, desired, writer)


async def _store_with_hooks(component: Component, desired: Desired, writer: ReleaseWriter) -> Operation | Outcome:
    """Stores the release. It has the Helm hooks only if there are delete hooks, or if a lookup could change them."""
    operation = desired.operation
    if desired.hooks_from_store:
        await writer.store(operation)
        return operation
    # In their final Namespace, which a later edit of the spec must not change.
    hooks = list({digest(hook.body): hook.body for group in desired.hooks.values() for hook in group}.values())
    delete_namespaces = sorted({hook.key.namespace for event in DELETE_EVENTS for hook in desired.hooks.get(event, ())})
    uses_lookup = any(query[0] in ("object", "list") for query in desired.rendered.queries)
    packed = pack_hooks(hooks) if delete_namespaces or (hooks and uses_lookup) else None
    is_unnamed = operation.storedHooks in (None, HOOKS_PENDING)
    changes = {"storedHooks": packed and digest_of(packed), "deleteHooksIn": tuple(delete_namespaces)}
    operation = operation.model_copy(update=changes)
    await writer.store(operation, packed)
    if packed and uses_lookup and is_unnamed:
        # Until the status names the stored hooks, a pass after a crash would render them again and see this pass's
        # writes. The records of hooks that were migrated from the last operation are stored in the same write.
        return MUST_STORE.merge(StatusChanges(component.status.inventory, component.hooks, operation))
    return operation


async def _finish(
    component: Component,
    desired: Desired,
    operation: Operation,
    outcome: Outcome,
    rollout: Rollout,
    writer: ReleaseWriter,
) -> Outcome:
    """Marks the release as applied, drops the records of hooks that no pass needs, and runs the requested tests."""
    records = outcome.hooks_of(component)
    settled = (item for item in records if is_settled(item) and (item.kind, item.name) in desired.hook_names)
    hooks = {item.key: item for item in (*settled, *(item for item in records if item.is_test))}
    await writer.store_finished(operation)
    if not operation.deleteHooksIn:  # the next pass removes them from the release
        operation = operation.model_copy(update={"storedHooks": None})
    outcome = outcome.merge(StatusChanges(hooks=tuple(hooks.values()), operation=operation))
    component = component.with_inventory(outcome.inventory_of(component)).with_operation(operation)
    return await handle_test_request(component, desired, outcome, rollout)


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
