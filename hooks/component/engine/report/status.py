"""Turns the outcome of a pass into the status of the Component and the time of the next pass.

If there is nothing new, the status is unchanged, so that no write triggers other controllers.

A Component that waits for objects is polled at least every `MAX_POLL_DELAY` seconds, since not all kinds are watched.
After an error, the pause is as long as the error has lasted, from 1 s to 5 minutes. It is less than a minute if a
permission is missing, because the grant starts no pass. The requeue interval gets a jitter of 1 to 5 %, so that
Components do not stay due at the same time.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from http import HTTPStatus
from math import inf
from typing import Any

from hooks.common.advice import Message
from hooks.common.advice.details import details_of, read_message, status_text
from hooks.common.advice.message import MAX_MESSAGE_LENGTH
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.reconcile.requeue import jitter
from hooks.common.text import one_line
from hooks.common.times import format_duration, format_precise, format_time, parse_time
from hooks.common.webhook_api.replies import SyncReply
from hooks.component.engine.decide.applying.reapply import mark_for_reapply
from hooks.component.engine.report.announcements import since_ready
from hooks.component.engine.report.outcome import REQUEUE_NOW, Attempt, Outcome, StatusChanges
from hooks.component.model.before_deletion import pack_records
from hooks.component.model.component import MAX_REQUEST_LENGTH, Component, UnreadableComponent
from hooks.component.model.health_checks import HEALTH_CHECK_INTERVAL, kinds_that_can_fail
from hooks.component.model.names import RECONCILE_AT
from hooks.component.model.source_revisions import source_revisions
from hooks.component.model.spec import ApiModel
from hooks.component.model.status import ComponentStatus, HookResult, Item, OperationStage, Phase, Reason, State

MAX_POLL_DELAY = 10.0
_HOLDER_POLL_DELAY = 30.0
"""Nothing wakes a child when the waiting release of its parent is replaced by one that does not concern it."""
_MAX_FORBIDDEN_DELAY = 50.0
_READY_STATUS = {State.READY: "True", State.ERROR: "False"}
_REPORT_FIELDS = ("details", "waits", "unconfirmed", "staleSource", "sinceReady", "shortRevisions")
"""The fields that only report. The loss of one of them never costs data."""


def build_reply(
    component: Component | UnreadableComponent, outcome: Outcome, now: datetime, watched: bool = False
) -> SyncReply:
    """Returns the status and the requeue time. `watched` says that a watch event will end the wait."""
    stored: Raw = component.raw.get("status") or {}
    if has_new_reconcile_request(component.raw) and isinstance(component, Component):
        outcome = outcome.merge(StatusChanges(inventory=mark_for_reapply(outcome.inventory_of(component))))
    changes = attempt_fields(stored, outcome.changes.attempt) | _record_fields(component, outcome)
    changes["lastHandledReconcileAt"] = _reconcile_at(component.raw)
    deleting = component.raw["metadata"].get("deletionTimestamp")
    since = None if deleting else _processing_since(component, {**stored, **changes}, outcome, now)
    changes |= {"processingSince": since, "interruptedSince": _interrupted_since(component.raw, changes, outcome)}
    without_timeout = outcome
    if isinstance(component, Component):
        outcome = _apply_timeout(outcome, parse_time(since), component.timeout, now)
        changes["beforeDeletion"] = _before_deletion(component, outcome) if deleting else None
    changes["observedGeneration"] = component.raw["metadata"].get("generation", 0)
    changes |= {"state": str(outcome.state)} | _report_fields(component.raw, outcome, now)
    if outcome.changes.fingerprint is not None:
        changes["keyFingerprint"] = outcome.changes.fingerprint
    if (location := outcome.changes.location) is not None:
        changes |= {"cluster": location.server, "clusterID": location.cluster_id or None}
        changes["clusterSecret"] = location.secret or None
    if outcome.state is State.READY:
        changes |= _applied_fields(component.raw, {**stored, **changes})
    status = {name: value for name, value in {**stored, **changes}.items() if value is not None}
    if _without_report(status) != _without_report(stored):
        status["lastObservedAt"] = format_precise(now)
        if outcome.changes.existing:  # not worth a write of its own: without it, a deletion only takes longer
            status["existingObjects"] = _dump(outcome.changes.existing)
        if outcome.state is State.READY:
            status["lastAppliedAt"] = format_time(now)
    status = _with_summaries(stored, status, without_timeout, now)
    delay = _requeue_delay(component, status, outcome, now, watched)
    if since and isinstance(component, Component) and outcome.reason is not Reason.TIMEOUT:
        delay = min(delay, component.timeout.total_seconds() - _seconds_since(since, now) + REQUEUE_NOW)
    return SyncReply(status=status, resyncAfterSeconds=min(delay, _gate_delay(status, now)))


def _before_deletion(component: Component, outcome: Outcome) -> str | None:
    """The deletion has not begun while a pass only brings the status up to date."""
    return component.status.beforeDeletion or (None if outcome.reason is Reason.RESTARTING else pack_records(component))


def _gate_delay(status: Raw, now: datetime) -> float:
    """Returns the seconds until a waiting release may be able to pass without any event."""
    waiting = dig(status, "gate", "waiting") or {}
    opens_at = parse_time(waiting.get("opensAt"))
    until_window = (opens_at - now).total_seconds() + REQUEUE_NOW if opens_at and opens_at > now else inf
    return min(until_window, _HOLDER_POLL_DELAY if waiting.get("heldBy") or waiting.get("kept") else inf)


def attempt_fields(stored: Raw, attempt: Attempt | None) -> Raw:
    """Returns the fields about the version that the pass worked with."""
    if attempt is None:
        return {}
    artifact = attempt.source.artifact
    changes: Raw = {
        "sourceRef": attempt.source.model_dump(mode="json", exclude_none=True),
        "lastAttemptedDigest": artifact.digest if artifact else None,
        "lastAttemptedRevision": artifact.revision if artifact else None,
    }
    if stored.get("processingDigest") != attempt.digest:
        changes |= {"processingDigest": attempt.digest, "processingSince": None}
    if _begins_revision(stored, attempt):
        revision = stored.get("revision") or 0
        changes |= {"revision": revision + 1, "revisedAt": format_time(attempt.time) if revision else None}
    return {**changes, "lastProcessingDigest": attempt.digest}


def with_attempt(component: Component, attempt: Attempt) -> Component:
    """Returns the Component with the status that the reply of this pass will give it for that version."""
    stored = component.raw["status"]
    fields = attempt_fields(stored, attempt)
    parsed = ComponentStatus.model_validate(fields)
    status = component.status.model_copy(update={name: getattr(parsed, name) for name in fields})
    return component._replace(raw=component.raw | {"status": stored | fields}, status=status)


def has_new_reconcile_request(raw: Raw) -> bool:
    """The reply to such a pass marks all objects for a reapply."""
    return _reconcile_at(raw) not in (None, dig(raw, "status", "lastHandledReconcileAt"))


def _begins_revision(stored: Raw, attempt: Attempt) -> bool:
    """A waiting release keeps its number and its time, unless a rollback has taken that number.

    Templates can use both, so otherwise any commit would change what was approved.
    """
    if dig(stored, "gate", "waiting"):
        return bool((stored.get("revision") or 0) <= (dig(stored, "operation", "revision") or 0))
    return bool(stored.get("processingDigest") != attempt.digest)


def _reconcile_at(raw: Raw) -> str | None:
    return (raw["metadata"].get("annotations") or {}).get(RECONCILE_AT, "")[:MAX_REQUEST_LENGTH] or None


def _record_fields(component: Component | UnreadableComponent, outcome: Outcome) -> Raw:
    """Returns inventory, history and operation if they have changed. Otherwise they stay as they are stored."""
    if not isinstance(component, Component):
        return {}
    changes = outcome.changes
    fields: Raw = dict(changes.fields or {})
    for name, part in (("release", changes.release), ("gate", changes.gate)):
        fields |= {} if part is None else {name: _dump(part) or None}
    lists = {"history": changes.history, "approvals": changes.approvals, "leftResources": changes.left_resources}
    for name, entries in lists.items():
        fields |= {} if entries is None else {name: list(map(_dump, entries)) or None}
    if (change := changes.pending_change) is not None:
        waits_for_other = outcome.reason is Reason.RETRYING or outcome.progress.waits_for_dependencies
        is_settled = change.added == change.dropped == () and not waits_for_other
        is_held_back = changes.gate is not None and changes.gate.waiting is not None
        fields["pendingChange"] = None if is_settled and not is_held_back else _dump(change)
    if changes.tests is not None:
        fields["tests"] = _dump(changes.tests)
    if changes.handled_rollback is not None:
        fields["rollbackRequest"] = changes.handled_rollback or None
    if (operation := changes.operation) is not None and operation != component.status.operation:
        fields["operation"] = _dump(operation) | {"stage": str(operation.stage)}
    inventory, hooks = outcome.inventory_of(component), outcome.hooks_of(component)
    if (inventory, hooks) != (component.status.inventory, component.hooks):
        fields["inventory"] = [_dump(item) for item in (*inventory, *hooks)] or None
    return fields


def _dump(part: ApiModel) -> Raw:
    return part.model_dump(mode="json", exclude_defaults=True)


def _has_next_step(component: Component | UnreadableComponent, outcome: Outcome) -> bool:
    """Says whether the pass has reached another stage or Helm hook. As with Helm, each gets the whole timeout."""
    if not isinstance(component, Component) or component.status.operation is None or outcome.changes.operation is None:
        return False
    before, after = component.status.operation, outcome.changes.operation
    has_next_stage = before.stage is not after.stage and after.stage is not OperationStage.DONE
    if component.spec and component.spec.argoOrder and outcome.changes.inventory:  # Argo CD's hooks are waves here
        has_next_stage |= _last_written_wave(outcome.changes.inventory) > _last_written_wave(component.status.inventory)
    return has_next_stage or bool(_reached_runs(outcome.changes.hooks or ()) - _reached_runs(component.hooks))


def _last_written_wave(inventory: Iterable[Item]) -> float:
    """Returns the wave before the first one that is held back."""
    held_back = (item.applyOrder for item in inventory if item.phase is Phase.SCHEDULED_FOR_APPLICATION)
    return min(held_back, default=inf) - 1


def _reached_runs(hooks: Iterable[Item]) -> set[tuple[Key, str, bool]]:
    started = ((item.key, item.hook) for item in hooks if item.hook and item.lastAppliedAt)
    return {(key, run.id, run.result is HookResult.SUCCEEDED) for key, run in started}


def _processing_since(component: Component | UnreadableComponent, status: Raw, outcome: Outcome, now: datetime) -> Any:
    """Returns the time since when objects are applied but not ready."""
    if outcome.state is State.READY or outcome.reason is Reason.SUSPENDED:
        return None
    last_revision = dig(component.raw, "status", "operation", "revision")
    continues = outcome.changes.operation is not None and outcome.changes.operation.revision == last_revision
    earlier = status.get("processingSince") or (status.get("interruptedSince") if continues else None)
    earlier = None if outcome.progress.resets_timeout or _has_next_step(component, outcome) else earlier
    return earlier or (format_time(now) if outcome.progress.waits_for_objects else None)


def _interrupted_since(raw: Raw, changes: Raw, outcome: Outcome) -> Any:
    """Keeps the start of the timeout from a change of the source alone until the files have been rendered."""
    stored = raw.get("status") or {}
    if outcome.changes.operation or stored.get("observedGeneration") != raw["metadata"].get("generation"):
        return None
    if "processingDigest" not in changes:
        return stored.get("interruptedSince")
    has_other_files = changes["lastAttemptedDigest"] != stored.get("lastAttemptedDigest")
    return (stored.get("processingSince") or stored.get("interruptedSince")) if has_other_files else None


def _apply_timeout(outcome: Outcome, since: datetime | None, timeout: timedelta, now: datetime) -> Outcome:
    """Returns the outcome with the reason Timeout if the objects should be ready by now. The operator continues."""
    if since is None or now < since + timeout or outcome.state is State.READY:
        return outcome
    state = State.PENDING if outcome.state is State.PENDING else State.ERROR
    outcome = outcome.with_sentences(before=f"Not finished within {format_duration(timeout)}")
    return outcome._replace(state=state, reason=Reason.TIMEOUT)


def _with_summaries(stored: Raw, status: Raw, outcome: Outcome, now: datetime) -> Raw:
    """Adds the fields that follow from the rest of the status."""
    unchanged_for = timedelta(seconds=_seconds_since(status.get("lastObservedAt"), now))
    revisions = {name: text for name, text in source_revisions(status).shortened()._asdict().items() if text}
    summaries = {
        "sinceReady": since_ready(stored, status, outcome, unchanged_for),
        "shortRevisions": revisions or None,
    }
    return {name: value for name, value in (status | summaries).items() if value is not None}


def _report_fields(component: Raw, outcome: Outcome, now: datetime) -> Raw:
    meta, stored = component["metadata"], component.get("status") or {}
    message, waits = outcome.message.fitted(), outcome.waits
    text = status_text(message, "component", (meta["name"], "-n", meta["namespace"]))
    if waits is not None:
        waits = waits.model_copy(update={"summary": one_line(waits.summary, MAX_MESSAGE_LENGTH)})
    return {
        "conditions": [_ready_condition(stored, outcome, now) | {"message": text}],
        "details": details_of(message),
        "waits": waits and _dump(waits),
        "unconfirmed": list(outcome.unconfirmed) or None,
        "staleSource": outcome.has_stale_source or None,
    }


def _without_report(status: Raw) -> Raw:
    """Returns the facts. The time of the next pass follows from their last change, and so not from a message."""
    facts = {name: value for name, value in status.items() if name not in _REPORT_FIELDS}
    return facts | {"conditions": [condition | {"message": ""} for condition in status.get("conditions") or ()]}


def stored_message(component: Component) -> Message:
    """Returns the message of the last pass, for a report that quotes it."""
    text = next((condition.message or "" for condition in component.status.conditions), "")
    return read_message(component.raw.get("status") or {}, text)


def _ready_condition(stored: Raw, outcome: Outcome, now: datetime) -> Raw:
    old = conditions_by_type(stored.get("conditions")).get("Ready", {})
    status = _READY_STATUS.get(outcome.state, "Unknown")
    since = old.get("status") == status and old.get("lastTransitionTime")
    changed_at = since or format_time(now)
    return {"type": "Ready", "status": status, "reason": str(outcome.reason), "lastTransitionTime": changed_at}


def _applied_fields(raw: Raw, status: Raw) -> Raw:
    if dig(status, "gate", "waiting"):
        passed = dig(status, "gate", "passed") or {}
        applied = {"lastAppliedDigest": passed.get("sourceDigest"), "lastAppliedRevision": passed.get("sourceRevision")}
        return applied if passed else {}
    return {
        "appliedGeneration": raw["metadata"].get("generation"),
        "lastAppliedDigest": status.get("lastAttemptedDigest"),
        "lastAppliedRevision": status.get("lastAttemptedRevision"),
    }


def _requeue_delay(
    component: Component | UnreadableComponent, status: Raw, outcome: Outcome, now: datetime, watched: bool
) -> float:
    """Returns the seconds until the next pass: short ones after a change, then longer ones."""
    if outcome.next_pass.after is not None:
        return outcome.next_pass.after
    if outcome.next_pass.at is not None:
        return max((outcome.next_pass.at - now).total_seconds(), REQUEUE_NOW)
    if outcome.state is State.READY and isinstance(component, Component):
        if component.sticky_source(now):  # a newer version may be waiting, and its event is over
            return REQUEUE_NOW
        delay = _interval_at_rest(component, status).total_seconds()
    else:
        in_state_for = _seconds_since(status["conditions"][0].get("lastTransitionTime"), now)
        if outcome.state is State.ERROR and not outcome.progress.waits_for_objects:
            delay = error_backoff(in_state_for)
            if outcome.error_code == HTTPStatus.FORBIDDEN:
                delay = min(delay, _MAX_FORBIDDEN_DELAY)
        elif watched:
            delay = MAX_POLL_DELAY
        else:
            delay = poll_delay(_seconds_since(status.get("lastObservedAt"), now), in_state_for)
            delay += 1.0 if outcome.reason is Reason.DELETION_BLOCKED else 0.0
        if isinstance(component, Component):
            delay = min(delay, component.requeue_interval.total_seconds())
    return round(delay * (1.01 + 0.04 * jitter(str(component.raw["metadata"]["uid"]))), 3)


def _interval_at_rest(component: Component, status: Raw) -> timedelta:
    """Objects of other operators are not watched, so those that can fail are read more often by default."""
    can_fail = kinds_that_can_fail(component.spec)
    if not can_fail or (component.spec and component.spec.requeueInterval):
        return component.requeue_interval
    kinds = ((item.get("group", ""), item["kind"]) for item in status.get("inventory") or ())
    return component.requeue_interval if can_fail.isdisjoint(kinds) else HEALTH_CHECK_INTERVAL


def _seconds_since(time: Any, now: datetime) -> float:
    return (now - (parse_time(time) or now)).total_seconds()


def poll_delay(unchanged_for: float, in_state_for: float) -> float:
    """Returns the seconds until the next readiness poll. The delay grows while the status is unchanged.

    After a long time in the same state, a change must not cause many fast passes, because each reads all objects.
    """
    if unchanged_for < 16:
        return min(max(unchanged_for, in_state_for / 20, 0.05), 1.0)
    return 2.0 if unchanged_for < 76 else MAX_POLL_DELAY


def error_backoff(failing_for: float) -> float:
    """Returns the seconds until the next attempt after an error."""
    return min(max(failing_for, 1.0), 300.0)
