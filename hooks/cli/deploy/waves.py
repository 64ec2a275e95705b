"""Prints the objects of a Component as they change, until it is Ready or has failed."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from hooks.cli.deploy.sending import API
from hooks.cli.deploy.verdict import has_failed, ready
from hooks.cli.shared.cluster import Cluster, at
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Key, OperationStage, Phase, Reason, State
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import one_line
from hooks.meta.times import format_duration

EVERY = 0.5
"""Seconds between two reads."""
QUIET = 10.0
"""Seconds without news after which the reason for the wait is printed."""
FAILED, TIMED_OUT = 1, 3
_NOT_YET = (None, Phase.SCHEDULED_FOR_APPLICATION, Phase.SCHEDULED_FOR_COMPLETION, Phase.SCHEDULED_FOR_DELETION)

Rows = dict[Key, tuple[str, str, str]]
"""The wave, the phase and the version of each object."""


class _Progress:
    """Prints what is new. Times are those of the monotonic clock."""

    def __init__(self, sent: Raw, now: float) -> None:
        self._rows, self._remedy, self._error, self._told = _rows(sent), _remedy(sent), False, ""
        self._printed = self.changed = now

    def show(self, live: Raw, now: float) -> None:
        rows, remedy = _rows(live), _remedy(live)
        error = at(live, "status", "state") == State.ERROR and ready(live).get("reason") != Reason.ROLLED_BACK
        if (rows, remedy, error) != (self._rows, self._remedy, self._error):
            self.changed = now
        if remedy and remedy != self._remedy:
            self._print(remedy, now)
        for line in _changes(self._rows, rows):
            self._print(line, now)
        if error and not self._error and not has_failed(live, timedelta(0)):
            self._told = ready(live).get("message", "")
            self._print(f"error, but the operator goes on: {one_line(self._told, 4096)}", now)
        self._rows, self._remedy, self._error = rows, remedy, error

    def wait(self, why: str, now: float) -> None:
        if why != self._told and now >= self._printed + QUIET:
            self._told = why
            self._print(f"waiting: {one_line(why, 4096)}", now)

    def _print(self, line: str, now: float) -> None:
        self._printed = now
        print(f"  {line}", flush=True)


async def follow(sent: Raw, cluster: Cluster, timeout: timedelta) -> tuple[int, str]:
    """Returns the exit code and a last sentence. `sent` is the Component as it was written."""
    meta, clock = sent["metadata"], cluster.clock
    path = path_of(API, COMPONENT.plural, meta["namespace"], meta["name"])
    end, progress = clock.monotonic() + timeout.total_seconds(), _Progress(sent, clock.monotonic())
    while True:
        live, state = await cluster.get(path), None
        now = clock.monotonic()
        if isinstance(live, KubeFailure):
            last = live.text
        elif live is None or at(live, "metadata", "deletionTimestamp") or live["metadata"]["uid"] != meta["uid"]:
            return FAILED, "somebody has deleted the Component"
        elif any(at(live, "spec", field) != at(sent, "spec", field) for field in ("digest", "values")):
            return FAILED, "somebody else has changed the files or values of the Component"
        elif not _is_current(live):
            last = "the operator has not reported on this version. To check it, run: aruba-hooks doctor"
        else:
            state, last = at(live, "status", "state"), ready(live).get("message", "")
            progress.show(live, now)
            if state == State.READY or has_failed(live, timedelta(seconds=now - progress.changed)):
                return 0 if state == State.READY else FAILED, f"{state}: {last}"
        if now >= end:
            text = f"not Ready within {format_duration(timeout)}, but the operator goes on: {last}"
            return FAILED if state == State.ERROR else TIMED_OUT, text
        progress.wait(last, now)
        await clock.sleep(EVERY)


def _is_current(live: Raw) -> bool:
    """An earlier Ready or Error says nothing about this version."""
    return bool(at(live, "status", "observedGeneration") == live["metadata"]["generation"])


def _remedy(live: Raw) -> str:
    """Reads the operation, because the messages about a retry and a rollback may last only for a moment."""
    operation = at(live, "status", "operation") or {}
    if revision := at(operation, "rollback", "to"):
        return f"rolling back to revision {revision}"
    retries = operation.get("retries") if operation.get("stage") != OperationStage.DONE else 0
    return f"trying again ({retries} of {at(live, 'spec', 'rollback', 'retries')})" if retries else ""


def _rows(live: Raw) -> Rows:
    """In the order in which the operator works: hooks before and after the waves, and deletions last."""
    rows = []
    for item in at(live, "status", "inventory") or ():
        key, hook = Key(*(item.get(part, "") for part in Key._fields)), item.get("hook")
        wave, phase = f"wave {item.get('applyOrder', 0)}", item.get("phase")
        rank = (2 if phase == Phase.DELETING else 1, item.get("applyOrder", 0))
        if hook:
            wave, phase = hook.get("event") or "hook", hook.get("result") or ("" if phase in _NOT_YET else "Running")
            rank = (0 if wave.startswith("pre-") else 3, rank[1])
        rows.append((rank, key, (wave, "" if phase in _NOT_YET else phase, at(hook, "id") or item.get("digest", ""))))
    return {key: row for _, key, row in sorted(rows)}


def _changes(before: Rows, now: Rows) -> Iterator[str]:
    changed = [(*row[:2], key) for key, row in now.items() if row[1] and row != before.get(key)]
    gone = [(row[0], "Removed", key) for key, row in before.items() if key not in now and row[0].startswith("wave")]
    for wave, phase, key in (*changed, *gone):
        yield f"{one_line(wave):<13} {one_line(phase):<10} {one_line(str(key))}"
