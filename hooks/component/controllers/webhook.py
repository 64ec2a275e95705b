"""Answers Metacontroller's sync and finalize calls for a Component. Each call runs one pass of `reconcile`.

Around the pass, this module reads the live Component, keeps the Leases and labels up to date that start the next pass
(`wakeups`), labels the inputs (`input_guard`), redacts secrets, and builds the reply. A failed request becomes a retry
(`backoff`).
"""

from contextlib import suppress

from hooks.common.kube_types.results import RequestFailed
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import Parent, SyncCall
from hooks.component.controllers.backoff import BackoffTracker
from hooks.component.controllers.customize import is_wait_watched, poll_delays
from hooks.component.controllers.dependencies import Subscribe
from hooks.component.controllers.desired.inputs import load_secrets
from hooks.component.controllers.input_guard import InputGuard
from hooks.component.controllers.parents import with_advice_for_root
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.reconcile import reconcile_component
from hooks.component.controllers.stores.leases import LeaseStore
from hooks.component.controllers.wake_labels import retry_delay
from hooks.component.controllers.wakeups.dependers import DependencyWatch
from hooks.component.controllers.wakeups.watch_leases import (
    MISSING_LEASE_POLL,
    delete_watch_leases,
    ensure_watch_leases,
)
from hooks.component.engine.decide.pruning.keep_or_delete import has_hooks_to_run
from hooks.component.engine.report.outcome import DELETED, REQUEUE_NOW, RETRY_DELAY, Outcome, Result, failed, undeleting
from hooks.component.engine.report.status import build_reply
from hooks.component.model.component import Component, UnreadableComponent, read_component
from hooks.component.model.faults import FaultError
from hooks.component.model.names import UNDELETE
from hooks.component.model.resources import COMPONENT
from hooks.component.monitoring.recorder import Recorder


async def handle_call(call: SyncCall, ports: Ports, recorder: Recorder, backoff: BackoffTracker) -> Reply:
    """Returns the reply to a sync or finalize call."""
    component = backoff.remaining_throttle(call.parent) or await _read_live(call.parent, ports, recorder, backoff)
    if isinstance(component, RetryLater):
        return component
    if call.finalizing and not call.parent.metadata.deleting:  # the controller no longer selects this Component
        return FinalizeReply(status=call.parent.status or {}, finalized=True)
    if isinstance(component, UnreadableComponent):
        outcome = _to_outcome(call.parent, failed(component.text), recorder, backoff)
        assert isinstance(outcome, Outcome), "only a failed request is retried"
        return _record_reply(call, component, outcome, build_reply(component, outcome, ports.clock.now()), recorder)
    return await _run_pass(call, component, ports, recorder, backoff)


async def _run_pass(
    call: SyncCall, component: Component, ports: Ports, recorder: Recorder, backoff: BackoffTracker
) -> Reply:
    """Runs the pass, and keeps the Leases and labels up to date that start the next one."""
    leases = LeaseStore(component, ports.client)
    if warning := await ports.cascade.ensure_lease(component, leases):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "NoLease", warning)
    ports.sources.throttles.restore(component.namespace, component.status.sourceWait)
    watch = DependencyWatch(component, ports)
    await delete_watch_leases(leases)
    guard = InputGuard(component, ports)
    result = await _reconcile_redacted(call, component, guard.labelling_ports(), recorder, watch.subscribe)
    if result is DELETED:
        try:
            await guard.release()
        except RequestFailed as error:
            result = error.failure
    outcome = _to_outcome(call.parent, result, recorder, backoff)
    if isinstance(outcome, RetryLater):
        return outcome
    after = component.with_inventory(outcome.inventory_of(component))
    await ports.cascade.ensure_marker_entry(
        after.with_operation(outcome.changes.operation or component.status.operation)
    )
    outcome = with_advice_for_root(outcome, component)
    polls = [RETRY_DELAY] if watch.must_poll else []
    if not await ensure_watch_leases(outcome, leases, ports):
        polls.append(MISSING_LEASE_POLL)
    reply = await _complete_reply(call, component, outcome, ports, guard, polls)
    await (watch.unsubscribe() if outcome is DELETED else watch.announce(reply.status))
    return _record_reply(call, component, outcome, reply, recorder)


async def _read_live(
    parent: Parent, ports: Ports, recorder: Recorder, backoff: BackoffTracker
) -> Component | UnreadableComponent | RetryLater:
    """Reads the live Component. The call may show a stale copy, without the inventory that was stored last."""
    meta = parent.metadata
    try:
        raw = await ports.client.get(COMPONENT, meta.namespace or "", meta.name)
    except RequestFailed as error:
        recorder.counters.count_error(error.failure)
        return backoff.record_failure(parent, error.failure)
    if raw is None or raw["metadata"]["uid"] != meta.uid:
        return RetryLater(1, "the Component of this call does not exist any more")
    if bool(raw["metadata"].get("deletionTimestamp")) != meta.deleting:
        return RetryLater(1, "the deletion of the Component has just started")
    return read_component(raw)


async def _reconcile_redacted(
    call: SyncCall, component: Component, ports: Ports, recorder: Recorder, subscribe: Subscribe
) -> Result:
    """Runs the pass, and redacts secrets in the result and in any exception."""
    if UNDELETE in component.annotations:
        return undeleting(component)
    async with recorder.redactor.redact_exceptions(component):
        if call.finalizing and (component.status.inventory or has_hooks_to_run(component)):
            # A deletion needs no Secrets, but an API error can quote a live object or a Helm hook.
            with suppress(FaultError, RequestFailed):
                await load_secrets(component, ports)
        try:
            result: Result = await reconcile_component(component, ports, subscribe, deletes=call.finalizing)
        except RequestFailed as error:
            result = error.failure
    return await recorder.redactor.redact_result(component, result)


def _to_outcome(parent: Parent, result: Result, recorder: Recorder, backoff: BackoffTracker) -> Outcome | RetryLater:
    recorder.counters.count_error(result)
    return backoff.to_outcome(parent, result)


def _record_reply(
    call: SyncCall, component: Component | UnreadableComponent, outcome: Outcome, reply: SyncReply, recorder: Recorder
) -> Reply:
    recorder.components.record(component.raw, reply.status)
    return FinalizeReply(**dict(reply), finalized=outcome is DELETED) if call.finalizing else reply


async def _complete_reply(
    call: SyncCall, component: Component, outcome: Outcome, ports: Ports, guard: InputGuard, polls: list[float]
) -> SyncReply:
    """Returns the reply, whose status also has the source's throttle and the guarded inputs.

    The next pass is early enough for these two, and for all that is not watched.
    """
    now = ports.clock.now()
    reply = build_reply(component, outcome, now, is_wait_watched(component, outcome, call))
    delays = [reply.resyncAfterSeconds, *poll_delays(component, outcome, call, now), *polls]
    status = {name: value for name, value in reply.status.items() if name != "sourceWait"}
    if component.spec and (wait := ports.sources.current_wait(component.namespace, component.spec.sourceRef)):
        status["sourceWait"] = wait.model_dump()
        delays.append(ports.sources.throttles.remaining(wait) + REQUEUE_NOW)
    status = await guard.update(status)
    if guard.failure:
        delays.append(retry_delay(guard.failure))
    return SyncReply(status=status, resyncAfterSeconds=min(delays))
