"""Prints the objects of a Component as they change, until it is Ready or has failed.

A failure from before the run is no result: its cause may be gone, so the operator is asked to try again.
"""

from collections.abc import Awaitable, Callable, Iterator
from datetime import timedelta

from hooks.cli import remedies
from hooks.cli.bundles.writes import request_retry
from hooks.cli.components.fetching import SourceState
from hooks.cli.components.verdict import has_failed, repeats_failed_attempt, rollback_is_next
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.objects.consents import message_with_confirm
from hooks.cli.objects.object_client import is_request_handled
from hooks.cli.objects.views import message_of, parse_component
from hooks.cli.output.formatting import print_line, print_message
from hooks.common.advice import Message
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import one_line
from hooks.common.times import format_duration
from hooks.component.model.advisor import split_tokens
from hooks.component.model.gate import waits_at_gate
from hooks.component.model.kinds import CRD
from hooks.component.model.names import CONFIRM
from hooks.component.model.status import OperationStage, Phase, Reason, State

POLL_INTERVAL = 0.5
"""Seconds between two reads."""
FIRST_POLL_INTERVAL = 0.1
QUICK_POLLING = 10.0
"""For so many seconds, the shorter interval applies, because half a second would be a large part of the wait."""
SILENCE_LIMIT = 10.0
"""Seconds without output after which the reason for the wait is printed."""
EXIT_FAILED, EXIT_TIMED_OUT = 1, 3
_PENDING_PHASES = (None, Phase.SCHEDULED_FOR_APPLICATION, Phase.SCHEDULED_FOR_COMPLETION, Phase.SCHEDULED_FOR_DELETION)

InventoryRows = dict[Key, tuple[str, str, str]]
"""The wave, the phase and the version of each object."""


class _ProgressPrinter:
    """Prints the changes of a Component. Times are those of the monotonic clock."""

    def __init__(self, applied: Raw, now: float) -> None:
        self._rows = _inventory_rows(applied)
        self._remediation = _describe_remediation(applied)
        self._in_error = False
        self._last_message = ""
        self._printed_at = self.changed_at = now

    def print_changes(self, live: Raw, now: float) -> None:
        rows, remediation = _inventory_rows(live), _describe_remediation(live)
        state = dig(live, "status", "state")
        in_error = state == State.ERROR and ready_condition(live).get("reason") != Reason.ROLLED_BACK
        if (rows, remediation, in_error) != (self._rows, self._remediation, self._in_error):
            self.changed_at = now
        if remediation and remediation != self._remediation:
            self._print(remediation, now)
        for line in _describe_changes(self._rows, rows):
            self._print(line, now)
        if in_error and not self._in_error and not has_failed(live, timedelta(0)):
            self._print_error(live, now)
        self._rows, self._remediation, self._in_error = rows, remediation, in_error

    def print_waiting(self, reason: Message, now: float) -> None:
        if reason.cause != self._last_message and now >= self._printed_at + SILENCE_LIMIT:
            self._last_message, self._printed_at = reason.cause, now
            print_message(reason.with_cause(f"  waiting: {reason.cause}"))

    def _print_error(self, live: Raw, now: float) -> None:
        condition = ready_condition(live)
        self._last_message = message_of(live).cause
        if rollback_is_next(live):  # the message of the rollback quotes this error, and ends the output
            self._print(f"error ({one_line(condition.get('reason', ''))}): a rollback follows if it persists", now)
        else:
            self._print(f"error (the operator keeps trying): {one_line(self._last_message, 4096)}", now)

    def _print(self, line: str, now: float) -> None:
        self._printed_at = now
        print_line(f"  {line}")


async def wait_for_component(
    applied: Raw,
    cluster: CommandClient,
    timeout: timedelta,
    read_source: Callable[[], Awaitable[SourceState]] | None = None,
    *,
    has_retried: bool = False,
) -> tuple[int, Message]:
    """Polls the Component until it is Ready or has failed. Returns the exit code and a final message.

    `read_source` is needed if `spec.digest` does not pin the files, because the status may then be about older files.
    With `has_retried`, only the status after the requested reconciliation counts.
    Raises `DeployError` if a new attempt cannot be requested.
    """
    meta, clock = applied["metadata"], cluster.clock
    path = component_path(meta["namespace"], meta["name"])
    started = clock.monotonic()
    deadline = started + timeout.total_seconds()
    progress = _ProgressPrinter(applied, started)
    while True:
        source = await read_source() if read_source else None
        live, state = await _poll(cluster, path), None
        now = clock.monotonic()
        if isinstance(live, Message):
            message = live
        elif live is None or dig(live, "metadata", "deletionTimestamp") or live["metadata"]["uid"] != meta["uid"]:
            return EXIT_FAILED, Message("the Component was deleted in the meantime")
        elif any(dig(live, "spec", field) != dig(applied, "spec", field) for field in ("digest", "values")):
            return EXIT_FAILED, Message("someone else changed the files or values of the Component")
        elif source and source.failed:
            return EXIT_FAILED, source.message
        elif outdated := _explain_outdated(live, applied, source, awaits_retry=has_retried):
            message = outdated
        elif not has_retried and repeats_failed_attempt(applied, live):
            print_line("  the last attempt with these files and values has failed: trying again")
            await request_retry(cluster, path)
            has_retried = True
            continue
        else:
            obj = parse_component(live)
            state = obj.phase
            message = message_with_confirm(obj).with_advice(*(obj.advise_resume() if obj.suspended else ()))
            progress.print_changes(live, now)
            if result := _find_result(live, message, timedelta(seconds=now - progress.changed_at)):
                return result
        if now >= deadline:
            cause = f"not Ready within {format_duration(timeout)} (the operator keeps trying): {message.cause}"
            return EXIT_FAILED if state == State.ERROR else EXIT_TIMED_OUT, message.with_cause(cause)
        progress.print_waiting(Message(message.cause) if state else message, now)  # the result has the advice
        await clock.sleep(FIRST_POLL_INTERVAL if now - started < QUICK_POLLING else POLL_INTERVAL)


async def _poll(cluster: CommandClient, path: str) -> Raw | Message | None:
    """Returns the Component, or why the wait continues without it."""
    try:
        return await cluster.get_path(path)
    except RequestFailed as error:
        return Message(error.failure.text)


def _find_result(live: Raw, message: Message, unchanged_for: timedelta) -> tuple[int, Message] | None:
    """A gate can hold the release back for days, so the command does not wait for that."""
    state = parse_component(live).phase
    if waits_at_gate(live):
        return EXIT_TIMED_OUT, message.with_cause(f"not applied yet: {message.cause}")
    if state == State.READY or has_failed(live, unchanged_for):
        return 0 if state == State.READY else EXIT_FAILED, message.with_cause(f"{state}: {message.cause}")
    return None


def _explain_outdated(live: Raw, applied: Raw, source: SourceState | None, *, awaits_retry: bool) -> Message | None:
    """Says why the status is not yet about this run."""
    if source and not _has_attempted(live, source):
        shown = message_of(live).cause or "it has no status"
        return source.message or Message(f"the Component does not have the new files yet: {shown}")
    obj = parse_component(live)
    lacks_retry = awaits_retry and not is_request_handled(obj)
    if obj.is_outdated or lacks_retry or _has_unread_answer(live, applied):
        check = remedies.CHECK_OPERATOR.advise(plugin="component")
        return Message("the operator has not processed this change yet", (check,))
    return None


def _has_unread_answer(live: Raw, applied: Raw) -> bool:
    """An answer is an annotation, which begins a revision but changes no generation."""
    answer = split_tokens(dig(live, "metadata", "annotations", CONFIRM) or "")
    is_answered = not set(answer).isdisjoint(dig(live, "status", "unconfirmed") or ())
    is_shown = dig(live, "metadata", "resourceVersion") == dig(applied, "metadata", "resourceVersion")
    return is_answered and is_shown


def _has_attempted(live: Raw, source: SourceState) -> bool:
    """Whether the status is about the fetched files. A suspended Component never reads them."""
    attempted = dig(live, "status", "lastAttemptedDigest")
    return bool(dig(live, "spec", "suspend") or (source.digest and source.digest == attempted))


def _describe_remediation(live: Raw) -> str:
    """Describes a retry or rollback from `status.operation`, because their messages may last only for a moment."""
    operation = dig(live, "status", "operation") or {}
    if revision := dig(operation, "rollback", "to"):
        return f"rolling back to revision {revision}"
    retries = operation.get("retries") if operation.get("stage") != OperationStage.DONE else 0
    return f"trying again ({retries} of {dig(live, 'spec', 'rollback', 'retries')})" if retries else ""


def _inventory_rows(live: Raw) -> InventoryRows:
    """Returns the inventory in the operator's order: pre-hooks, waves, deletions, post-hooks."""
    rows = []
    for item in dig(live, "status", "inventory") or ():
        key, hook = Key(*(item.get(part, "") for part in Key._fields)), item.get("hook")
        wave, phase = f"wave {item.get('applyOrder', 0)}", item.get("phase")
        rank = (2 if phase == Phase.DELETING else 1, item.get("applyOrder", 0))
        if hook:
            wave = hook.get("event") or "hook"
            phase = hook.get("result") or ("" if phase in _PENDING_PHASES else "Running")
            rank = (0 if wave.startswith("pre-") else 3, rank[1])
        version = dig(hook, "id") or item.get("digest", "")
        rows.append((rank, key, (wave, "" if phase in _PENDING_PHASES else phase, version)))
    return {key: row for _, key, row in sorted(rows)}


def _describe_changes(before: InventoryRows, after: InventoryRows) -> Iterator[str]:
    changed = [(*row[:2], key) for key, row in after.items() if row[1] and row != before.get(key)]
    dropped = ((obj, row[0]) for obj, row in before.items() if obj not in after and row[0].startswith("wave"))
    # A CRD that leaves the inventory may be kept.
    gone = [(wave, "Dropped" if obj[:2] == CRD else "Removed", obj) for obj, wave in dropped]
    for wave, phase, key in (*changed, *gone):
        yield f"{one_line(wave):<13} {one_line(phase):<10} {one_line(str(key))}"
