"""One pass over a Component. It reads what it needs, and runs the first of these operations that applies.

delete     The Component is being deleted (`deletion`). Otherwise, an invalid or suspended Component stops here.
hand over  Its parent has dropped it, and another Component has taken over its objects (`handover`).
restore    The stored release is that of an earlier Component, so the status is rebuilt from it (`restore`).
roll back  A rollback is requested or in effect. It applies stored manifests, and needs no source (`rollback`).
wait       The inputs have changed, or a dependency or the parent is not ready (`dependencies`, `parents`).
release    Renders the source (`desired`), looks for a Helm release (`takeover`), stores the release (`storing`), and
           applies hooks and waves and prunes (`release`). A failed upgrade is retried or rolled back (`rollback`).
           While a new release waits for an approval or a window, the running one is applied instead (`gate`).
repair     A release or rollback has failed before its first object, so the missing objects of the running version are
           created (`repair`).

A pass does not wait for objects to become ready. It returns an outcome, from which `webhook` builds the reply. All
progress is stored in the status, so that any replica can continue with the next pass.

A failure is raised. What the user must correct is a `FaultError`, which becomes the outcome where the operation ends. A
failed request is a `RequestFailed`: `backoff` retries a temporary failure, and reports a permanent one.
"""

from hooks.common.advice import Message
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.consents import withdraw_consents
from hooks.component.controllers.deletion.finalize import delete_component
from hooks.component.controllers.dependencies import LiveDependencies, Subscribe, check_dependencies
from hooks.component.controllers.desired.inputs import Inputs, fetch_inputs
from hooks.component.controllers.operations import Operations, hand_over
from hooks.component.controllers.parents import explain_dropped
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.restore import needs_restore, with_former_cluster
from hooks.component.controllers.rollback.history import trim_history
from hooks.component.controllers.rollback.roll_back import FetchResult, wants_rollback
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.report.outcome import (
    SUSPENDED,
    Attempt,
    Outcome,
    Progress,
    StatusChanges,
    failed,
    fault_result,
    not_started,
    request_refused,
    with_reported_state,
    with_stale_source,
)
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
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

    stored = await ports.releases.load(component)
    component = with_former_cluster(component, stored, target)
    operations = Operations(component, stored, target, ports)
    if needs_restore(component, stored):
        return explain_dropped(component, await operations.restore())

    try:
        outcome = await _roll_back_or_release(operations, dependencies)
    except RequestRefused as error:
        outcome = request_refused(error.failure, component.namespace).merge(Progress(cannot_start=True))
    if outcome.progress.cannot_start and outcome.state is not State.PROCESSING:  # such a pass is repeated in a moment
        outcome = await operations.repair(outcome)
    return explain_dropped(component, outcome)


async def _roll_back_or_release(operations: Operations, dependencies: LiveDependencies) -> Outcome:
    """Fetches the source, and runs the operations that depend on what it contains."""
    component = operations.component
    inputs: FetchResult
    try:
        # While the source fails, these are the files of the last version, as long as they are available.
        inputs = await fetch_inputs(component, operations.target, operations.ports)
    except (FaultError, RequestFailed) as error:
        inputs = error

    # A rollback continues while the source is unavailable. An edit of the spec or of the annotation ends it, and so do
    # new inputs that render something other than the rejected manifests (`is_superseded`).
    if wants_rollback(component):
        rolled_back = await operations.roll_back(inputs)
        if rolled_back is not None:
            return _with_source(rolled_back, component, inputs) if isinstance(inputs, Inputs) else rolled_back
    if isinstance(inputs, RequestFailed):
        raise inputs
    if isinstance(inputs, FaultError):
        return not_started(inputs.fault)

    awaited = await operations.wait(inputs, dependencies)
    if isinstance(awaited, Outcome):
        return _with_source(awaited, component, inputs)
    outcome = await operations.release(inputs, awaited)
    return _with_source(outcome, component, inputs)


def _with_settings(component: Component, ports: Ports) -> Component:
    return component._replace(default_prune=ports.options().prune)


def _with_source(outcome: Outcome, component: Component, inputs: Inputs) -> Outcome:
    """Adds which revision of the source the pass has seen, and why that may be outdated."""
    assert component.spec is not None, "the pass has checked the spec"
    stale = inputs.source.stale
    if stale and stale.fetch is not Fetch.ROUTINE:
        cause = Message(stale.text, objects=source_objects(component.namespace, component.spec.sourceRef))
        outcome = with_stale_source(outcome, cause, stale.revision, stale.outdated, stale.fetch is Fetch.FAILED)
    return outcome.merge(StatusChanges(attempt=Attempt(inputs.digest, inputs.source.status)))
