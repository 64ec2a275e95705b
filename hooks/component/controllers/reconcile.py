"""Reconciles one Component. Sync and finalize both call `reconcile_component`, and each call is one pass.

1. Read the live Component, unless a throttle still runs (`backoff`). If it is being deleted, `deletion` takes over.
2. Read the Components that it depends on (`dependencies`), and connect to its target cluster. If another Component
   has taken over from this one, stop (`handover`).
3. Read the stored release. If it is that of an earlier Component, rebuild the status from it (`restore`). Then fetch
   the source and the Secrets (`desired.inputs`).
4. If a rollback is requested or in effect, apply the stored revision instead of steps 5 to 8 (`rollback`).
5. If the inputs have changed, raise `status.revision` and requeue. Otherwise, wait for the dependencies, and for a
   parent that has the same source (`parents`).
6. Render and validate the manifests (`desired`). The first render also looks for a Helm release (`takeover`).
7. Install or upgrade (`release`): store the release (`storing`), run the pre hooks, apply the objects wave by wave, run
   the post hooks, and prune. If steps 3 to 7 fail before the objects, repair the running version instead (`repair`).
8. Record a ready revision in the history. After a failed upgrade, retry it or start a rollback (`rollback`).
9. Reply with the new status and the time of the next pass. Other changes start one through `wakeups`.

A pass does not wait for objects to become ready. Each step returns its value, or an outcome that ends the pass. A
failed request raises `RequestFailed`, which `_apply_or_delete` catches. A step catches it only to decide on the
failure. All progress is stored in the status, so that any replica can continue with the next pass.
"""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import TypeVar

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import KubeFailure, RequestFailed, checked, or_failure
from hooks.common.webhook_api.controller import decorated_plurals
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import Parent, SyncCall
from hooks.component.clusters.remotes import no_slot_failure
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.backoff import BackoffTracker
from hooks.component.controllers.customize import is_wait_watched, poll_delays
from hooks.component.controllers.deletion.delete_hooks import has_hooks_to_run
from hooks.component.controllers.deletion.finalize import delete_component
from hooks.component.controllers.dependencies import LiveDependencies, Subscribe, check_dependencies
from hooks.component.controllers.desired.inputs import Inputs, fetch_inputs, load_secrets
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.desired.state import render_desired, render_or_ask
from hooks.component.controllers.handover import check_handed_over
from hooks.component.controllers.parents import explain_dropped, wait_for_parent, wake_parent_after_handover
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.release import ask_about_values, roll_out
from hooks.component.controllers.repair import repair_running_version
from hooks.component.controllers.restore import needs_restore, restore_status, with_former_cluster
from hooks.component.controllers.rollback.history import record_revision, trim_history
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.rollback.roll_back import FetchResult, roll_back, wants_rollback
from hooks.component.controllers.stores.leases import LeaseStore
from hooks.component.controllers.stores.releases import Release
from hooks.component.controllers.wakeups.dependers import DependencyWatch
from hooks.component.controllers.wakeups.watch_leases import (
    MISSING_LEASE_POLL,
    delete_watch_leases,
    ensure_watch_leases,
)
from hooks.component.engine.decide.handover import may_block_dependency
from hooks.component.engine.decide.history import pending_rollback
from hooks.component.engine.decide.records import mark_unneeded
from hooks.component.engine.read.component import Component, UnreadableComponent, read_component
from hooks.component.engine.read.digest import component_digest
from hooks.component.engine.read.handover import is_dropped
from hooks.component.engine.report.outcome import (
    DELETED,
    REQUEUE_NOW,
    RESTARTING,
    RETRY_DELAY,
    SUSPENDED,
    Attempt,
    Outcome,
    Result,
    check_cluster_change,
    failed,
    fault_result,
    request_refused,
    undeleting,
    with_stale_source,
)
from hooks.component.engine.report.status import build_reply
from hooks.component.model.faults import Fault
from hooks.component.model.names import ROLLBACK, UNDELETE
from hooks.component.model.remedies import MANIFEST_EDITS
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Reason, SourceStatus, State
from hooks.component.monitoring.recorder import Recorder
from hooks.component.sources.registry import source_objects
from hooks.component.sources.source import Fetch

_WorkResult = TypeVar("_WorkResult", bound=Outcome | None)


async def reconcile_component(
    call: SyncCall, ports: Ports, recorder: Recorder, backoff: BackoffTracker, deadline: Deadline
) -> Reply:
    """Applies what the Component asks for, or deletes it together with the Component."""
    component = backoff.remaining_throttle(call.parent) or await _read_live(
        call.parent, ports, recorder, backoff, deadline
    )
    if isinstance(component, RetryLater):
        return component
    if call.finalizing and not call.parent.metadata.deleting:  # the controller no longer selects this Component
        return FinalizeReply(status=call.parent.status or {}, finalized=True)
    if isinstance(component, UnreadableComponent):
        outcome = _to_outcome(call.parent, failed(component.text), recorder, backoff)
        assert isinstance(outcome, Outcome), "only a failed request is retried"
        return _record_reply(call, component, outcome, build_reply(component, outcome, ports.clock.now()), recorder)
    return await _run_pass(call, component, ports, recorder, backoff, deadline)


async def _run_pass(
    call: SyncCall, component: Component, ports: Ports, recorder: Recorder, backoff: BackoffTracker, deadline: Deadline
) -> Reply:
    """Runs the pass, and keeps the Leases and labels up to date that start the next one."""
    leases, watch = LeaseStore(component, ports.client), None
    if warning := await ports.cascade.ensure_orphan_markers(component, leases, deadline):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "NoLease", warning)
    ports.sources.throttles.restore(component.namespace, component.status.sourceWait)
    if COMPONENT.plural in decorated_plurals(call.controller):
        watch = DependencyWatch(component, ports, deadline)
        await delete_watch_leases(leases, deadline)
    subscribe = watch.subscribe if watch else None
    result = await _apply_or_delete(call, component, ports, recorder, deadline, subscribe)
    outcome = _to_outcome(call.parent, result, recorder, backoff)
    if isinstance(outcome, RetryLater):
        return outcome
    polls = [RETRY_DELAY] if watch and watch.must_poll else []
    if watch and not await ensure_watch_leases(outcome, leases, ports, deadline):
        polls.append(MISSING_LEASE_POLL)
    reply = _build_reply_with_polls(call, component, outcome, ports, polls)
    if watch:
        await (watch.unsubscribe() if outcome is DELETED else watch.announce(reply.status))
    return _record_reply(call, component, outcome, reply, recorder)


def _to_outcome(parent: Parent, result: Result, recorder: Recorder, backoff: BackoffTracker) -> Outcome | RetryLater:
    recorder.counters.count_error(result)
    return backoff.to_outcome(parent, result)


def _record_reply(
    call: SyncCall, component: Component | UnreadableComponent, outcome: Outcome, reply: SyncReply, recorder: Recorder
) -> Reply:
    recorder.components.record(component.raw, reply.status)
    return FinalizeReply(**dict(reply), finalized=outcome is DELETED) if call.finalizing else reply


def _build_reply_with_polls(
    call: SyncCall, component: Component, outcome: Outcome, ports: Ports, polls: list[float]
) -> SyncReply:
    """Returns the reply, with a next pass that is early enough for all that is not watched."""
    now = ports.clock.now()
    reply = build_reply(component, outcome, now, is_wait_watched(component, outcome, call))
    reply = _with_source_throttle(reply, component, ports)
    delays = [reply.resyncAfterSeconds, *poll_delays(component, outcome, call, now), *polls]
    return SyncReply(status=reply.status, resyncAfterSeconds=min(delays))


def _with_source_throttle(reply: SyncReply, component: Component, ports: Ports) -> SyncReply:
    """Adds the source's throttle to the status, and requeues no later than at the end of that throttle."""
    status = {name: value for name, value in reply.status.items() if name != "sourceWait"}
    throttles, delay = ports.sources.throttles, reply.resyncAfterSeconds
    if component.spec and (wait := ports.sources.current_wait(component.namespace, component.spec.sourceRef)):
        status["sourceWait"] = wait.model_dump()
        delay = min(delay, throttles.remaining(wait) + REQUEUE_NOW)
    return SyncReply(status=status, resyncAfterSeconds=delay)


async def _apply_or_delete(
    call: SyncCall,
    component: Component,
    ports: Ports,
    recorder: Recorder,
    deadline: Deadline,
    subscribe: Subscribe | None,
) -> Result:
    """Applies or deletes the Component, and redacts secrets in the result and in any exception."""
    if UNDELETE in component.annotations:
        return undeleting(component)
    async with recorder.redactor.redact_exceptions(component):
        if call.finalizing:
            result = await or_failure(_finalize(component, ports, deadline))
        else:
            result = await or_failure(_sync(component, ports, deadline, subscribe))
    return await recorder.redactor.redact_result(component, result)


async def _sync(component: Component, ports: Ports, deadline: Deadline, subscribe: Subscribe | None) -> Outcome:
    outcome = await apply_component(component, ports, deadline, subscribe)
    return await trim_history(component, outcome, ports, deadline)


async def _finalize(component: Component, ports: Ports, deadline: Deadline) -> Outcome:
    if component.status.inventory or has_hooks_to_run(component):
        # Only for the redaction, because an API error can quote a live object or a Helm hook.
        await or_failure(load_secrets(component, ports, deadline))
    return await delete_component(component._replace(default_prune=ports.options().prune), ports, deadline)


async def _read_live(
    parent: Parent, ports: Ports, recorder: Recorder, backoff: BackoffTracker, deadline: Deadline
) -> Component | UnreadableComponent | RetryLater:
    """Reads the live Component. The call may show a stale copy, without the inventory that was stored last."""
    meta = parent.metadata
    raw = await ports.client.get(COMPONENT, meta.namespace or "", meta.name, deadline)
    if isinstance(raw, KubeFailure):
        recorder.counters.count_error(raw)
        return backoff.record_failure(parent, raw)
    if raw is None or raw["metadata"]["uid"] != meta.uid:
        return RetryLater(1, "the Component of this call does not exist any more")
    if bool(raw["metadata"].get("deletionTimestamp")) != meta.deleting:
        return RetryLater(1, "the deletion of the Component has just started")
    return read_component(raw)


async def apply_component(
    component: Component, ports: Ports, deadline: Deadline, subscribe: Subscribe | None = None
) -> Outcome:
    """Fetches the source and rolls it out, as soon as the dependencies are ready."""
    if component.spec is None or component.fault:
        return failed(component.fault)
    if component.spec.suspend:
        return SUSPENDED
    component = component._replace(default_prune=ports.options().prune)
    dependencies = await ports.steps.read_dependencies(component, deadline, subscribe)
    if not isinstance(dependencies, dict):
        return dependencies
    target = await or_failure(ports.steps.resolve_cluster(component, deadline))
    if not isinstance(target, TargetCluster):
        # A dependency may create the cluster, or the Secret with its kubeconfig.
        return check_dependencies(component, dependencies, None) or fault_result(checked(target))
    if is_dropped(component.raw):
        check = partial(check_handed_over, component, target, ports, deadline)
        if handed_over := await or_failure(_run_in_cluster(component, target, ports, check)):
            await wake_parent_after_handover(component, ports, deadline)
            return checked(handed_over)
    outcome = await _continue_release(component, dependencies, target, ports, deadline)
    return explain_dropped(component, outcome)


async def _continue_release(
    component: Component, dependencies: LiveDependencies, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Outcome:
    """Applies the source. If that cannot start, it repairs the running version."""
    release = await ports.releases.load(component, deadline)
    component = with_former_cluster(component, release, target)
    if needs_restore(component, release):
        work = partial(restore_status, component, release, target, ports, deadline)
        return await _run_in_cluster(component, target, ports, work)
    try:
        result = await _apply_source(component, dependencies, release, target, ports, deadline)
    except RequestFailed as error:
        if not error.failure.permanent:
            raise
        result = request_refused(error.failure, component.namespace)._replace(cannot_start=True)
    if not result.cannot_start or result.state is State.PROCESSING:
        return result
    repair = partial(repair_running_version, component, result, release, target, ports, deadline)
    repaired = await or_failure(_run_in_cluster(component, target, ports, repair))
    return repaired if isinstance(repaired, Outcome) and repaired.cannot_start else result


async def _apply_source(
    component: Component,
    dependencies: LiveDependencies,
    release: Release,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
) -> Outcome:
    assert component.spec is not None, "the caller has checked the spec"
    inputs = await or_failure(fetch_inputs(component, target, ports, deadline))  # a rollback does not need them
    result = (
        await _roll_back(component, inputs, release, target, ports, deadline) if wants_rollback(component) else None
    )
    if not isinstance(inputs, Inputs):
        return result or _not_started(checked(inputs))

    apply = partial(_render_and_apply, component, inputs, release, target, ports, deadline)
    if result is None and (waiting := _check_preconditions(component, inputs, dependencies, ports)):
        result = waiting
        if waiting.reason is Reason.RETRYING and may_block_dependency(component, dependencies):
            offer = partial(_offer_dropped, component, waiting, inputs, release, target, ports, deadline)
            result = await _run_in_cluster(component, target, ports, offer)
    if result is None:
        result = await wait_for_parent(component, ports, deadline)
    if result is None:
        result = await _run_in_cluster(component, target, ports, apply)
    assert result is not None, "only a rollback ends without one"
    if (stale := inputs.source.stale) and stale.fetch is not Fetch.ROUTINE:
        cause = Message(stale.text, objects=source_objects(component.namespace, component.spec.sourceRef))
        result = with_stale_source(result, cause, stale.revision, stale.outdated, stale.fetch is Fetch.FAILED)
    attempt = Attempt(inputs.digest, inputs.source.status)
    return result._replace(attempt=attempt)


def _not_started(fault: Fault) -> Outcome:
    return fault_result(fault)._replace(cannot_start=True)


async def _run_in_cluster(
    component: Component, target: TargetCluster, ports: Ports, work: Callable[[], Awaitable[_WorkResult]]
) -> _WorkResult | Outcome:
    """Runs `work` in a slot of the target cluster, unless the target has changed or no slot is free."""
    if outcome := check_cluster_change(component, target.location):
        return outcome
    async with ports.clusters.slot(component, target) as has_slot:
        if not has_slot:
            raise RequestFailed(no_slot_failure(target.location.server))
        result = await target.run(work())
    return fault_result(result) if isinstance(result, Fault) else result


async def _render_and_apply(
    component: Component, inputs: Inputs, release: Release, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Outcome:
    """Installs or upgrades: renders the manifests, rolls them out, records the revision, and remediates a failure."""
    desired = await render_or_ask(component, inputs, release, target, ports, deadline)
    if isinstance(desired, Desired):
        result = await roll_out(component, desired, release, target, ports, deadline)
        result = await record_revision(component, desired, inputs, result, ports, deadline)
        if desired.operation.parentRollback and component.parent_is_rolled_back:
            result = result.without_advice(*MANIFEST_EDITS)
    elif isinstance(desired, Question):
        result = await ask_about_values(component, desired, target, ports, deadline)
    else:
        result = _not_started(desired)
    # Marks the rollback annotation as handled. With a pending request, this pass would have rolled back instead.
    result = result._replace(handled_rollback=component.annotations.get(ROLLBACK, ""))
    has_received = any(item.received and item.is_unwritten for item in component.status.inventory)
    if isinstance(desired, Question) and has_received:  # a rollback would prune what the question is about
        return result
    return await remediate(component, result, ports, deadline)


async def _offer_dropped(
    component: Component,
    waiting: Outcome,
    inputs: Inputs,
    release: Release,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
) -> Outcome:
    """Records which objects the manifests have dropped, because the awaited dependency may need to take them over."""
    desired = await or_failure(render_desired(component, inputs, release, target, ports, deadline))
    if not isinstance(desired, Desired):  # the templates may need what the dependency creates
        return waiting
    now, inventory = ports.clock.now(), component.status.inventory
    return waiting._replace(
        inventory=tuple(item if item.key in desired.objects else mark_unneeded(item, now) for item in inventory)
    )


async def _roll_back(
    component: Component, inputs: FetchResult, release: Release, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Outcome | None:
    """Runs the rollback. Returns None if a newer change supersedes it, so that the pass upgrades instead."""
    status = component.status
    if isinstance(inputs, Inputs):
        if inputs.digest != status.processingDigest:
            return RESTARTING
    elif pending_rollback(component) and (digest := component_digest(component.raw, {})) != status.processingDigest:
        return RESTARTING._replace(attempt=Attempt(digest, status.sourceRef or SourceStatus()))
    work = partial(roll_back, component, inputs, release, target, ports, deadline)
    return await _run_in_cluster(component, target, ports, work)


def _check_preconditions(
    component: Component, inputs: Inputs, dependencies: LiveDependencies, ports: Ports
) -> Outcome | None:
    """Returns an outcome if changed inputs must first be noted in the status, or a dependency is not ready."""
    if component.status.processingDigest not in (None, inputs.digest):
        return RESTARTING
    source = inputs.source.status
    # A sticky Component finishes its version, also if a dependency already has the next one.
    synced_with = None if source == component.sticky_source(ports.clock.now()) else source.artifact
    return check_dependencies(component, dependencies, synced_with)
