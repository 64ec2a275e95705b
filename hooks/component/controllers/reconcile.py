"""One pass over a Component. It reads what it needs, and runs the first of these operations that applies.

recover    The status lacks the operation that an earlier pass has begun, so it is stored first (`recovery`).
delete     The Component is being deleted (`deletion`). Otherwise, an invalid or suspended Component stops here.
hand over  Its parent has dropped it, and another Component has taken over its objects (`handover`).
restore    The stored release is that of an earlier Component, so the status is rebuilt from it (`restore`).
roll back  A rollback is requested or in effect. It applies a revision of the history, without a source (`rollback`).
wait       The inputs have changed, or a dependency or the parent is not ready (`dependencies`, `parents`).
release    Renders the source into a revision (`desired`), looks for a Helm release (`takeover`), and rolls the revision
           out (`release`). A failed upgrade is retried or rolled back (`rollback`). While the revision waits for an
           approval or a window, the running one is rolled out instead (`gate`).
repair     The release cannot start, so the running revision is rolled out (`running`).

A pass does not wait for objects to become ready. It returns an outcome, from which `webhook` builds the reply. All
progress is stored in the status, so that any replica can continue with the next pass.

A failure is raised. What the user must correct is a `FaultError`, which becomes the outcome where the operation ends. A
failed request is a `RequestFailed`: `backoff` retries a temporary failure, and reports a permanent one.
"""

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.consents import remove_used_approval, withdraw_consents
from hooks.component.controllers.deletion.finalize import delete_component
from hooks.component.controllers.dependencies import LiveDependencies, Subscribe, check_dependencies
from hooks.component.controllers.desired.inputs import Inputs, fetch_inputs
from hooks.component.controllers.gate.stored import clear_ended_gate
from hooks.component.controllers.history import trim_history
from hooks.component.controllers.operations import hand_over, install_or_upgrade, repair, restore, roll_back, wait
from hooks.component.controllers.parents import explain_dropped
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.recovery import recover_status
from hooks.component.controllers.restore import needs_restore, with_former_cluster
from hooks.component.controllers.rollback.roll_back import has_shown_inputs, wants_rollback
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.rollback.history import pending_rollback
from hooks.component.engine.report.outcome import (
    SUSPENDED,
    Attempt,
    Outcome,
    StatusChanges,
    failed,
    fault_result,
    not_permitted,
    not_started,
    with_reported_state,
    with_stale_source,
)
from hooks.component.engine.report.status import has_new_reconcile_request, with_attempt
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.parents import parent_of
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import State
from hooks.component.sources.registry import source_objects
from hooks.component.sources.source import Fetch


async def reconcile_component(
    component: Component, ports: Ports, subscribe: Subscribe | None, *, deletes: bool
) -> Outcome:
    """Deletes the Component's objects, or applies what it asks for."""
    if deletes:
        return await delete_component(_with_settings(component, ports), ports)
    outcome = await apply_component(component, ports, subscribe)
    await withdraw_consents(component, outcome, ports)
    await remove_used_approval(component, outcome, ports)
    await clear_ended_gate(component, outcome, ports)
    return with_reported_state(await trim_history(component, outcome, ports))


async def apply_component(component: Component, ports: Ports, subscribe: Subscribe | None = None) -> Outcome:
    """Runs the pass of a Component that is not being deleted. `plan` runs this function too."""
    if component.spec is None or (component.fault and not component.has_only_invalid_window):
        return failed(component.fault)
    if component.spec.suspend:
        return SUSPENDED
    try:
        return await _run_operations(_with_settings(component, ports), ports, subscribe)
    except FaultError as error:
        return fault_result(error.fault)


async def _run_operations(component: Component, ports: Ports, subscribe: Subscribe | None) -> Outcome:
    stored = await ports.releases.load(component)
    if recovered := await recover_status(component, stored, ports):
        return recovered
    dependencies = await ports.steps.read_dependencies(component, subscribe)
    if not isinstance(dependencies, dict):
        return dependencies
    try:
        target = await ports.steps.resolve_cluster(component)
    except (FaultError, RequestFailed):
        # A dependency may create the cluster, or the Secret with its kubeconfig.
        if waiting := check_dependencies(component, dependencies, None):
            return waiting
        raise
    if is_dropped(component.raw) and (handed_over := await hand_over(component, target, ports)):
        return handed_over

    component = with_former_cluster(component, stored, target)
    context = PassContext(component, stored, target, ports)
    if needs_restore(component, stored):
        return explain_dropped(component, await restore(context))

    outcome = await _roll_back_or_release(context, dependencies)
    if outcome.progress.cannot_start:
        outcome = await repair(context, outcome)
    return explain_dropped(component, outcome)


async def _roll_back_or_release(context: PassContext, dependencies: LiveDependencies) -> Outcome:
    """Fetches the source, and runs the operations that depend on what it contains."""
    component, _, target, ports = context
    try:
        # While the source fails, these are the files of the last version, as long as they are available.
        inputs = await fetch_inputs(component, target, ports)
    except (FaultError, RequestFailed) as error:
        return await _without_inputs(context, error)

    attempt = Attempt(inputs.digest, inputs.source.status, ports.clock.now())
    if await _begins_at_once(component, inputs, ports):
        context = context._replace(component=with_attempt(component, attempt))
    outcome: Outcome | Key | None = None
    if wants_rollback(component):
        outcome = await roll_back(context, inputs, were_inputs_shown=has_shown_inputs(component, inputs))
    if outcome is None:
        outcome = await wait(context, inputs, dependencies)
    if not isinstance(outcome, Outcome):
        outcome = await install_or_upgrade(context, inputs, holder=outcome)
    return _with_stale_source(outcome, component, inputs).merge(StatusChanges(attempt=attempt))


async def _without_inputs(context: PassContext, error: FaultError | RequestFailed) -> Outcome:
    """A rollback continues while the source is unavailable."""
    if wants_rollback(context.component) and (outcome := await roll_back(context, error, were_inputs_shown=False)):
        return outcome
    if isinstance(error, FaultError):
        return not_started(error.fault)
    if not error.failure.permanent:
        raise error
    return not_permitted(error.failure, context.component.namespace)


async def _begins_at_once(component: Component, inputs: Inputs, ports: Ports) -> bool:
    """Says whether the inputs are new, and need no pass that only stores them."""
    status = component.status
    if status.processingDigest == inputs.digest:
        return False
    if status.processingDigest is None or pending_rollback(component):
        return True
    if status.state is not State.READY or has_new_reconcile_request(component.raw):
        return False
    if any(item.key[:2] == COMPONENT_KIND for item in status.inventory):
        return False  # its children would still be Ready with the previous commit
    if parent_of(component.raw) is None or ports.client.is_preview:
        return True
    # A parent that is rolled back labels its children before it reverts their inputs.
    live = await ports.client.get(COMPONENT, component.namespace, component.name)
    return live is not None and component._replace(raw=live).parent_is_rolled_back == component.parent_is_rolled_back


def _with_settings(component: Component, ports: Ports) -> Component:
    return component._replace(default_prune=ports.options().prune)


def _with_stale_source(outcome: Outcome, component: Component, inputs: Inputs) -> Outcome:
    """Adds why the revision of the source that the pass has seen may be outdated."""
    stale = inputs.source.stale
    if stale is None or stale.fetch is Fetch.ROUTINE:
        return outcome
    cause = Message(stale.text, objects=source_objects(component.namespace, component.checked_spec.sourceRef))
    return with_stale_source(outcome, cause, stale.revision, stale.outdated, stale.fetch is Fetch.FAILED)
