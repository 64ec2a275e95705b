"""A breadth-first search that tries every event, and every result of every call, in every state.

States are compared by what the engine can distinguish: without texts, with classes of age instead of times, and with
numbered IDs. The first state with each summary (what a user can distinguish) is explored before all others.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict, deque
from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any

from tests.properties.no_dead_ends.events import events_for
from tests.properties.no_dead_ends.ports import NO_FAULTS, run_pass
from tests.properties.no_dead_ends.reasons import Pair
from tests.properties.no_dead_ends.recovery import recover_to_active, recover_to_deleted
from tests.properties.no_dead_ends.start_states import start_states
from tests.properties.no_dead_ends.state import State
from tests.support.time import EPOCH
from tests.support.types import Object

FAULTS = {
    "post": "invalid, not ready, order refused, unexpected status, forbidden, conflict, throttled, unavailable, lost, "
    "lost and lagging, empty body, not found",
    "put": "invalid, not ready, order refused, forbidden, conflict, throttled, unavailable, lost, not found",
    "delete": "invalid, not ready, forbidden, conflict, unavailable, lost, slow delete, not found",
    "read": "unavailable, forbidden, unauthorized, throttled, nothing visible, project gone, incomplete",
    "kube_patch": "stale, forbidden",
    "kube_get": "unavailable, forbidden",
    "kube_related": "unavailable, forbidden",
    "reply": "lost",
}
"""The possible results of each type of call, besides success."""
AGE_BOUNDARIES = (-1800.0, -300.0, -30.0, 0.0, 2.2, 10.0, 60.0, 600.0, 3600.0)
"""Seconds, near the engine's delays and timeouts. Two ages between the same boundaries count as equal."""
_TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z")
_ID = re.compile(r"\bid\d+\b")


def state_key(state: State) -> str:
    """Returns the same text for all states that the engine cannot distinguish and that continue in the same way."""
    names: dict[str, str] = {}

    def age(match: re.Match[str]) -> str:
        seconds = state.now - (datetime.fromisoformat(match[0]) - EPOCH).total_seconds()
        return f"<{sum(seconds >= edge for edge in AGE_BOUNDARIES)}>"

    def numbered(match: re.Match[str]) -> str:
        return names.setdefault(match[0], f"#{len(names)}")

    # The IDs `of-NAME` belong to the resources of related objects.
    rows = [row | {"visible_at": state.is_visible(row)} for row in state.resources if not row["id"].startswith("of-")]
    related = [row["properties"] for row in state.resources if row["id"].startswith("of-")]
    whole = [_subject_key(state), [_related_key(item) for item in state.others.values()], rows, related]
    return _ID.sub(numbered, _TIME.sub(age, json.dumps(whole, sort_keys=True)))


def _subject_key(state: State) -> Any:
    if state.subject is None:
        return None
    meta, status = state.subject["metadata"], dict(state.status)
    for name in ("message", "details", "lastError", "readFailure"):
        status.pop(name, None)
    generation = meta["generation"]
    conditions = [
        [item["type"], item["status"], item["reason"], item["observedGeneration"] == generation]
        for item in status.pop("conditions", ())
    ]
    status["observedGeneration"] = status.get("observedGeneration") == generation
    kept = [meta["annotations"], sorted(meta["labels"]), bool(meta["finalizers"]), meta.get("deletionTimestamp")]
    return [state.spec, kept, status, conditions]


def _related_key(item: Object) -> Any:
    meta, status = item["metadata"], item["status"]
    policies = [meta.get("annotations"), status.get("origin")]
    return [meta["name"], status.get("phase"), meta.get("deletionTimestamp"), *(entry for entry in policies if entry)]


def _summary(state: State) -> tuple[Any, ...]:
    """Returns what a user can distinguish."""
    row, status, ready = state.current_resource(), state.status, state.ready()
    current = state.subject is not None and ready.get("observedGeneration") == state.subject["metadata"]["generation"]
    reported = (status.get("phase"), ready.get("reason"), state.is_stalled(), current, state.deleting)
    return (*reported, "resourceID" in status, "nextAttemptTime" in status, row and row["state"])


class Search:
    """Searches the states of one kind. It checks the recovery from each new summary and every `stride`th state."""

    def __init__(self, kind: str, stride: int) -> None:
        self.origins: dict[str, tuple[str, str]] = {}
        """By the key of each state: the key of the state before it, and the label of the event between them."""
        self.pairs: set[Pair] = set()
        self.problems: dict[str, str] = {}
        """The first example of each problem, which has a shortest trace."""
        self._kind, self._stride = kind, stride
        self._urgent_queue: deque[tuple[State, str]] = deque()
        self._other_queue: deque[tuple[State, str]] = deque()
        self._summaries: set[tuple[Any, ...]] = set()
        self._recovering: dict[Callable[..., str], set[str]] = defaultdict(set)
        """For each recovery, the keys of the states from which it is known to succeed."""
        self._events = events_for(kind)

    def run(self, limit: int) -> None:
        """Searches until `limit` states are known."""
        for label, state in start_states(self._kind):
            self._add(state, previous="", label=label)
        while (queue := self._urgent_queue or self._other_queue) and len(self.origins) < limit:
            state, key = queue.popleft()
            for label, successor in self._successors(state):
                self._add(successor, key, label)

    def _successors(self, origin: State) -> Iterator[tuple[str, State]]:
        used = run_pass(state := origin.copy())
        yield "pass", state
        for call_type, results in FAULTS.items():
            for result in results.split(", ") if used and call_type in (*used, "reply") else ():
                run_pass(state := origin.copy(), NO_FAULTS._replace(**{call_type: result}))
                yield f"pass, {call_type}: {result}", state
        for label, event in self._events.items():
            if event(state := origin.copy()):
                yield label, state.copy()
                run_pass(state)
                yield f"{label}, pass", state

    def _add(self, state: State, previous: str, label: str) -> None:
        if (key := state_key(state)) in self.origins:
            return
        self.origins[key] = (previous, label)
        self._check(state, key)
        if state.subject is None:
            return
        is_new = _summary(state) not in self._summaries
        self._summaries.add(_summary(state))
        (self._urgent_queue if is_new and label not in self._events else self._other_queue).append((state.copy(), key))
        if is_new or not previous or len(self.origins) % self._stride == 0:  # a start state has no previous state
            for recover in (recover_to_deleted,) if state.deleting else (recover_to_active, recover_to_deleted):
                self._check_recovery(recover, state.copy(), key)

    def _check_recovery(self, recover: Callable[..., str], start: State, key: str) -> None:
        visited: list[str] = []

        def visit(state: State) -> bool:
            self._check(state, key)
            visited.append(state_key(state))
            return len(visited) > 1 and visited[-1] in self._recovering[recover]

        if problem := recover(start, visit):
            self._record(problem, key)
        else:
            self._recovering[recover].update(visited)

    def _check(self, state: State, key: str) -> None:
        """Notes the phase and the reason, and checks what must be true in every state."""
        if state.status:
            self.pairs.add((str(state.status.get("phase")), state.reason))
        own = [row["id"] for row in state.own_resources() if not row.get("duplicate") and row["state"] != "Deleting"]
        if len(own) > 1:
            self._record(f"two resources for one object: {own}", key)
        if any(item.get("protection_ignored") for item in state.others.values()):
            self._record("a protected child was deleted", key)

    def _record(self, problem: str, key: str) -> None:
        trace = [problem]
        while key:
            key, label = self.origins[key]
            trace.append(label)
        # Problems that differ only in numbers count as one.
        self.problems.setdefault(re.sub(r"\d+", "N", problem)[:160], " <- ".join(trace))
