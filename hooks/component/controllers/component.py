"""One pass over one Component, from the hook call to the reply.

Metacontroller calls `reconcile` for sync and finalize. A pass fetches the source, renders it, validates the objects,
applies them, prunes the rest, and reports the outcome. Each step returns its value or why the pass ends there.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from hooks.component.clusters.remotes import no_turn
from hooks.component.clusters.target import Target
from hooks.component.controllers.customize import announced, polls
from hooks.component.controllers.delete_hooks import has_hooks_to_run
from hooks.component.controllers.deletion import delete_component
from hooks.component.controllers.dependencies import Found, waiting_for
from hooks.component.controllers.desired import desire
from hooks.component.controllers.history import recorded, trimmed
from hooks.component.controllers.inputs import Inputs, fetch, learn_secrets
from hooks.component.controllers.operation import roll_out
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.remedy import remedied
from hooks.component.controllers.rendering import Desired
from hooks.component.controllers.rollback import Fetched, goes_back, roll_back
from hooks.component.controllers.setbacks import Setbacks
from hooks.component.engine.decide.history import open_request
from hooks.component.engine.read.component import Component, Unreadable, read_component
from hooks.component.engine.read.digest import component_digest
from hooks.component.engine.report.outcome import (
    AT_ONCE,
    GONE,
    RESTARTING,
    SUSPENDED,
    Attempt,
    Outcome,
    Result,
    failed,
    moved,
    stopped,
    with_stale_source,
)
from hooks.component.engine.report.status import report
from hooks.component.model.faults import Fault
from hooks.component.model.names import ROLLBACK
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import SourceStatus
from hooks.contract.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.contract.requests import Parent, SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure


async def reconcile(call: SyncCall, ports: Ports, setbacks: Setbacks, deadline: Deadline) -> Reply:
    """Applies what the Component asks for, or deletes it together with the Component."""
    component = setbacks.held(call.parent) or await _read(call.parent, ports, setbacks, deadline)
    if isinstance(component, RetryLater):
        return component
    if call.finalizing and not call.parent.metadata.deleting:  # the controller no longer selects this Component
        return FinalizeReply(status=call.parent.status or {}, finalized=True)
    if isinstance(component, Component) and (warning := await ports.cascade.prepare(component, deadline)):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "NoLease", warning)
    if isinstance(component, Component):
        ports.sources.waits.restore(component.namespace, component.status.sourceWait)
    result = (
        failed(component.text) if isinstance(component, Unreadable) else await _work(call, component, ports, deadline)
    )
    ports.recorder.counters.ended(result)
    outcome = setbacks.outcome(call.parent, result)
    if isinstance(outcome, RetryLater):
        return outcome
    reply = report(component, outcome, ports.clock.now(), announced(outcome, call.related))
    if isinstance(component, Component):
        reply = _with_source_wait(reply, component, ports)
    ports.recorder.components.record(component.raw, reply.status)
    earlier = polls(component, outcome, call.related, ports.clock.now()) if isinstance(component, Component) else ()
    after = min([reply.resyncAfterSeconds, *earlier])
    if call.finalizing:
        return FinalizeReply(status=reply.status, resyncAfterSeconds=after, finalized=outcome is GONE)
    return SyncReply(status=reply.status, resyncAfterSeconds=after)


def _with_source_wait(reply: SyncReply, component: Component, ports: Ports) -> SyncReply:
    """Stores in the status how long the source has asked to wait, and requeues no later than at the end of that."""
    status = {name: value for name, value in reply.status.items() if name != "sourceWait"}
    waits, after = ports.sources.waits, reply.resyncAfterSeconds
    if component.spec and (wait := waits.current(component.namespace, component.spec.sourceRef)):
        status["sourceWait"] = wait.model_dump()
        after = min(after, waits.remaining(wait) + AT_ONCE)
    return SyncReply(status=status, resyncAfterSeconds=after)


async def _work(call: SyncCall, component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Applies or deletes. No text leaves this function with a secret."""
    work = delete_component if call.finalizing else apply_component
    async with ports.recorder.messages.hiding_in_bugs(component):
        # A refusal can quote a live object or a hook.
        if call.finalizing and (component.status.inventory or has_hooks_to_run(component)):
            await learn_secrets(component, ports, deadline)
        result = await work(component, ports, deadline)
        if not call.finalizing:
            result = await trimmed(component, result, ports, deadline)
    return await ports.recorder.messages.without_secrets(component, result)


async def _read(
    parent: Parent, ports: Ports, setbacks: Setbacks, deadline: Deadline
) -> Component | Unreadable | RetryLater:
    """Reads the live Component. The call may show an old one, without the inventory that was stored last."""
    meta = parent.metadata
    raw = await ports.objects.get(COMPONENT, meta.namespace or "", meta.name, deadline)
    if isinstance(raw, KubeFailure):
        ports.recorder.counters.ended(raw)
        return setbacks.retry(parent, raw)
    if raw is None or raw["metadata"]["uid"] != meta.uid:
        return RetryLater(1, "the Component of this call does not exist any more")
    if bool(raw["metadata"].get("deletionTimestamp")) != meta.deleting:
        return RetryLater(1, "the deletion of the Component has just started")
    return read_component(raw)


async def apply_component(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Fetches the source and rolls it out, as soon as the dependencies are ready."""
    if component.spec is None or component.fault:
        return failed(component.fault)
    if component.spec.suspend:
        return SUSPENDED
    dependencies = await ports.dependencies.read(component, deadline)
    if not isinstance(dependencies, dict):
        return dependencies
    target = await ports.clusters.target(component, deadline)
    if not isinstance(target, Target):
        # A dependency may create the cluster, or the Secret with its kubeconfig.
        return waiting_for(component, dependencies, None) or stopped(target)

    inputs = await fetch(component, target, ports, deadline)
    result = await _backwards(component, inputs, target, ports, deadline) if goes_back(component) else None
    if not isinstance(inputs, Inputs):
        return result or stopped(inputs)

    result = (
        result
        or _not_yet(component, inputs, dependencies, ports)
        or await _in_turn(component, target, ports, partial(_forwards, component, inputs, target, ports, deadline))
    )
    assert result is not None, "only a rollback ends without one"
    if isinstance(result, Outcome) and (stale := inputs.source.stale):
        result = with_stale_source(result, stale.text, stale.revision, stale.outdated)
    attempt = Attempt(inputs.digest, inputs.source.status)
    return result._replace(attempt=attempt) if isinstance(result, Outcome) else result


async def _in_turn(
    component: Component, target: Target, ports: Ports, work: Callable[[], Awaitable[Result | None]]
) -> Result | None:
    """Works in the cluster of the objects, unless that is another one now, or is busy."""
    if elsewhere := moved(component, target.location):
        return elsewhere
    async with ports.clusters.turn(component, target) as free:
        if not free:
            return no_turn(target.location.server)
        result = await target.guarded(work())
    return stopped(result) if isinstance(result, Fault) else result


async def _forwards(component: Component, inputs: Inputs, target: Target, ports: Ports, deadline: Deadline) -> Result:
    """Renders and validates the manifests, and rolls them out."""
    desired = await desire(component, inputs, target, ports, deadline)
    if isinstance(desired, Desired):
        result = await roll_out(component, desired, target, ports, deadline)
        if isinstance(result, Outcome):
            artifact = inputs.source.status.artifact
            result = await recorded(
                component, desired, artifact.revision if artifact else None, result, ports, deadline
            )
    else:
        result = stopped(desired)
    if isinstance(result, KubeFailure):
        return result
    # No request is open, or this pass would go backwards.
    return await remedied(component, result._replace(request=component.annotations.get(ROLLBACK, "")), ports, deadline)


async def _backwards(
    component: Component, inputs: Fetched, target: Target, ports: Ports, deadline: Deadline
) -> Result | None:
    """Returns None if the rollback is over. Each request begins in a revision of its own, so that its hooks run."""
    status = component.status
    if isinstance(inputs, Inputs):
        if inputs.digest != status.processingDigest:
            return RESTARTING
    elif open_request(component) and (digest := component_digest(component.raw, {})) != status.processingDigest:
        return RESTARTING._replace(attempt=Attempt(digest, status.sourceRef or SourceStatus()))
    return await _in_turn(component, target, ports, partial(roll_back, component, inputs, target, ports, deadline))


def _not_yet(component: Component, inputs: Inputs, dependencies: Found, ports: Ports) -> Outcome | None:
    """Returns the outcome of a pass that must first record a new version, or wait for a dependency."""
    if component.status.processingDigest not in (None, inputs.digest):
        return RESTARTING
    source = inputs.source.status
    # A sticky Component finishes its version, also if a dependency already has the next one.
    synced_with = None if source == component.kept_source(ports.clock.now()) else source.artifact
    return waiting_for(component, dependencies, synced_with)
