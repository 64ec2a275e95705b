"""Prints the objects of a Component as they change, until it is Ready or has failed."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from hooks.cli.deploy.sending import API
from hooks.cli.shared.cluster import Cluster, at
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Key, Phase, Reason, State
from hooks.kube.wire import path_of
from hooks.meta.conditions import by_type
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


async def follow(sent: Raw, cluster: Cluster, timeout: timedelta) -> tuple[int, str]:
    """Returns the exit code and a last sentence. `sent` is the Component as it was written."""
    meta, clock = sent["metadata"], cluster.clock
    path = path_of(API, COMPONENT.plural, meta["namespace"], meta["name"])
    end = clock.monotonic() + timeout.total_seconds()
    shown, told, quiet = _rows(sent), "", clock.monotonic()
    while True:
        live = await cluster.get(path)
        if isinstance(live, KubeFailure):
            last = live.text
        elif live is None or at(live, "metadata", "deletionTimestamp") or live["metadata"]["uid"] != meta["uid"]:
            return FAILED, "somebody has deleted the Component"
        elif any(at(live, "spec", field) != at(sent, "spec", field) for field in ("digest", "values")):
            return FAILED, "somebody else has changed the files or values of the Component"
        elif not _is_current(live):
            last = "the operator has not reported on this version. To check it, run: aruba-hooks doctor"
        else:
            rows, last = _rows(live), _ready(live).get("message", "")
            for line in _changes(shown, rows):
                print(f"  {line}", flush=True)
                quiet = clock.monotonic()
            shown = rows
            if ended := _verdict(live):
                return ended
        if clock.monotonic() >= end:
            return TIMED_OUT, f"not Ready within {format_duration(timeout)}, but the operator goes on: {last}"
        if last != told and clock.monotonic() >= quiet + QUIET:
            told, quiet = last, clock.monotonic()
            print(f"  waiting: {one_line(told, 4096)}", flush=True)
        await clock.sleep(EVERY)


def _ready(live: Raw) -> Raw:
    return by_type(at(live, "status", "conditions")).get("Ready", {})


def _is_current(live: Raw) -> bool:
    """An earlier Ready or Error says nothing about this version."""
    return bool(at(live, "status", "observedGeneration") == live["metadata"]["generation"])


def _verdict(live: Raw) -> tuple[int, str] | None:
    state, ready = at(live, "status", "state"), _ready(live)
    if state == State.READY:
        return 0, f"Ready: {ready.get('message')}"
    if state == State.ERROR or ready.get("reason") in (Reason.SUSPENDED, Reason.ROLLED_BACK):
        return FAILED, f"{state}: {ready.get('message')}"
    return None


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
