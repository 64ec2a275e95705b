"""The operations among which `reconcile` chooses. Each has its preconditions, and its slot in the target cluster.

An operation that does not apply returns None, and the pass continues with the next one.
"""

from collections.abc import Coroutine
from functools import partial
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.dependencies import LiveDependencies, check_dependencies
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.own_objects import needs_polling
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.state import render_or_ask
from hooks.component.controllers.gate.gatekeeper import Gatekeeper, Rendered
from hooks.component.controllers.handover.offers import check_handed_over
from hooks.component.controllers.parents import has_waited_long, wait_for_parent, wake_parent_after_handover
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.release import ask_about_values, roll_out_with_takers
from hooks.component.controllers.restore import restore_status
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.rollback.roll_back import FetchResult, run_rollback
from hooks.component.controllers.running import repair_running
from hooks.component.controllers.slots import WorkResult, run_in_cluster
from hooks.component.engine.decide.handover.offers import find_pending_change, without_offers
from hooks.component.engine.decide.rollback.history import pending_rollback
from hooks.component.engine.report.outcome import (
    RESTARTING,
    Attempt,
    NextPass,
    Outcome,
    StatusChanges,
    not_permitted,
    not_started,
)
from hooks.component.model.component import Component
from hooks.component.model.dependencies import is_held_by_dependency
from hooks.component.model.digest import component_digest
from hooks.component.model.faults import Fault, FaultError, refused
from hooks.component.model.names import ROLLBACK
from hooks.component.model.remedies import MANIFEST_EDITS
from hooks.component.model.status import PendingChange, SourceStatus
from hooks.component.render.job import RenderJob
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import ResolveQuery


async def hand_over(component: Component, target: TargetCluster, ports: Ports) -> Outcome | None:
    """Ends the work of a Component whose objects another Component has taken over."""
    check = check_handed_over(component, target, ports)
    try:
        handed_over = await run_in_cluster(check, component, target, ports)
    except RequestFailed:
        await wake_parent_after_handover(component, ports)  # the stored status may already show the hand-over
        raise
    if handed_over is not None:
        await wake_parent_after_handover(component, ports)
    return handed_over


async def restore(context: PassContext) -> Outcome:
    """Rebuilds the status from the release that an earlier Component of this name has stored."""
    return await _run(context, restore_status(context))


async def roll_back(context: PassContext, inputs: FetchResult, *, were_inputs_shown: bool) -> Outcome | None:
    """Applies a revision of the history. Returns None if a newer change supersedes the rollback."""
    component, status = context.component, context.component.status
    if isinstance(inputs, Inputs):
        if inputs.digest != status.processingDigest:
            return RESTARTING
    elif pending_rollback(component) and (digest := component_digest(component.raw, {})) != status.processingDigest:
        attempt = Attempt(digest, status.sourceRef or SourceStatus(), context.ports.clock.now())
        return RESTARTING.merge(StatusChanges(attempt=attempt))
    return await _run(context, run_rollback(context, inputs, were_inputs_shown=were_inputs_shown))


async def wait(context: PassContext, inputs: Inputs, dependencies: LiveDependencies) -> Outcome | Key | None:
    """Waits until the status has noted changed inputs, and then for the dependencies and for the parent.

    If one of them holds the same commit back at its gate, the result is its name. The running release continues.
    """
    component, ports = context.component, context.ports
    if component.status.processingDigest not in (None, inputs.digest):
        return RESTARTING
    source = inputs.source.status
    # A sticky Component finishes its version, also if a dependency already has the next one.
    synced_with = None if source == component.sticky_source(ports.clock.now()) else source.artifact
    waiting = check_dependencies(component, dependencies, synced_with)
    if waiting is None:
        awaited = await wait_for_parent(component, ports)
        if not isinstance(awaited, Outcome):
            holders = (
                name for name, raw in dependencies.items() if is_held_by_dependency(component.raw, raw, synced_with)
            )
            return awaited or next(holders, None)
        waiting = awaited
        if not has_waited_long(component, ports):
            return waiting
    known = (component.status.operation, component.status.pendingChange)
    if any(record and record.processingDigest == inputs.digest for record in known):
        return waiting
    try:
        announced = await _run(context, _announce_change(context, waiting, inputs))
    except RequestFailed:
        return waiting
    return announced if announced.changes.pending_change else waiting


async def install_or_upgrade(context: PassContext, inputs: Inputs, holder: Key | None) -> Outcome:
    """Installs or upgrades: renders the manifests, rolls them out, and remediates a failure.

    `holder` is the Component whose waiting release must begin first.
    Lookups are polled also if the manifests are refused, because the cause may be an object that is still missing.
    """
    polls_lookups = False

    async def render(cache_key: str, job: RenderJob, ask: ResolveQuery) -> RenderResult:
        nonlocal polls_lookups
        result = await context.ports.steps.render(cache_key, job, ask)
        polls_lookups |= needs_polling(result, context.component)
        return result

    noting_ports = context.ports._replace(steps=context.ports.steps._replace(render=render))
    outcome = await _run(context, _render_and_apply(context._replace(ports=noting_ports), inputs, holder))
    return outcome.merge(NextPass(follows_config=polls_lookups))


async def repair(context: PassContext, blocked: Outcome) -> Outcome:
    """Repairs the running revision. If that fails, the `blocked` outcome remains."""
    try:
        repaired = await _run(context, repair_running(context, blocked))
    except RequestFailed:
        return blocked
    return repaired if repaired.progress.cannot_start or repaired.progress.is_repair else blocked


async def _run(context: PassContext, work: Coroutine[Any, Any, WorkResult]) -> WorkResult | Outcome:
    return await run_in_cluster(work, context.component, context.target, context.ports)


async def _render_and_apply(context: PassContext, inputs: Inputs, holder: Key | None) -> Outcome:
    component = context.component
    rendered: Rendered
    if component.fault:
        rendered = refused(component.fault)
    else:
        try:
            rendered = await render_or_ask(context, inputs)
        except FaultError as error:
            rendered = error.fault
        except RequestRefused as error:
            return not_permitted(error.failure, component.namespace)
    apply = partial(_apply_render, context, inputs)
    if component.has_gate or component.status.gate or holder:
        outcome = await Gatekeeper(context, inputs, holder, apply).run(rendered)
    else:
        outcome = await apply(rendered)
    if outcome.progress.waits_for_giver:
        return await Gatekeeper(context, inputs, holder, apply).run(rendered)
    return outcome


async def _apply_render(context: PassContext, inputs: Inputs, desired: Rendered) -> Outcome:
    component = context.component
    # Marks the rollback annotation as handled. With a pending request, this pass would have rolled back instead.
    handled = StatusChanges(handled_rollback=component.annotations.get(ROLLBACK, ""))
    if isinstance(desired, Fault):
        return not_started(desired).merge(handled)
    if isinstance(desired, Question):
        result = await ask_about_values(context, desired)
    else:
        result = await roll_out_with_takers(context, desired, inputs.source)
        if desired.operation.parentRollback and component.parent_is_rolled_back:
            result = result.without_advice(*MANIFEST_EDITS)
        result = await remediate(context, result)
    change = find_pending_change(desired.objects, result.inventory_of(component), inputs.digest)
    return result.merge(StatusChanges(pending_change=change), handled)


async def _announce_change(context: PassContext, waiting: Outcome, inputs: Inputs) -> Outcome:
    """Says what the manifests add and drop, because a hand-over must not wait for a dependency or for the parent.

    The dependency may be its giver, and the parent may hold the giver's new spec back until the taker is ready.
    It is tried once for each version, because the templates may need what the dependency creates.
    """
    component = context.component
    try:
        desired = await render_or_ask(context, inputs)
    except (FaultError, RequestFailed):
        return waiting.merge(StatusChanges(pending_change=PendingChange(processingDigest=inputs.digest)))
    change = find_pending_change(desired.objects, component.status.inventory, inputs.digest)
    return waiting.merge(StatusChanges(pending_change=without_offers(change) if component.has_gate else change))
