"""Checks each write against what the user has committed and approved, and against the clock."""

from __future__ import annotations

import json
import re
from base64 import b64decode
from dataclasses import dataclass
from math import inf

from hooks.common.clock import Clock
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import dig
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.gates.repository import CHILD, NAME, VERSION
from tests.properties.preview_campaign.gates.windows import has_window
from tests.properties.preview_campaign.gates.writes import current_writer, is_applied, is_removal, is_rolling_back
from tests.support.types import Object

TIMEOUT = 45
PASS_TIME = 5.0
"""A pass that has read a commit can decide about it a moment after the next commit."""


@dataclass
class Candidacy:
    """A time in which a version was the last commit."""

    number: int
    start: float
    end: float = inf


class Judge:
    def __init__(self, clock: Clock, result: Result, rules: Object) -> None:
        self.rules = rules
        self.running: int | None = None
        """The version whose release has begun last."""
        self.has_rolled_back = False
        self.volume_may_go = False
        self.started_hooks = 0
        self._clock = clock
        self._result = result
        self._commits: list[Candidacy] = []
        self._approved: dict[int, float] = {}
        self._urgent: set[int] = set()
        self._released: set[int] = set()
        self._is_rolling_back = False
        self._began_at = 0.0
        self._withheld: dict[str, float] = {}
        """The words that need a release, each with the time since when."""
        self._last_approval = -inf
        self._written: list[str] = []

    def committed(self, number: int) -> None:
        now = self._clock.monotonic()
        if self._commits:
            self._commits[-1].end = now + PASS_TIME
        self._commits.append(Candidacy(number, now))

    def version_of_commit(self, position: int) -> int:
        return self._commits[position].number

    def approved(self, number: int, *, passes_window: bool) -> None:
        self._last_approval = self._clock.monotonic()
        self._approved.setdefault(number, self._last_approval)
        if passes_window:
            self._urgent.add(number)

    def withhold(self, words: list[str]) -> None:
        """From now on, no object may get one of these words without a later approval or a window."""
        self._withheld |= dict.fromkeys(words, self._clock.monotonic())

    def has_seen(self, word: str) -> bool:
        return any(word in text for text in self._written)

    def record(self, verb: str, old: Object | None, obj: Object) -> None:
        kind, name = obj["kind"], obj["metadata"]["name"]
        if (kind, name) == ("Component", NAME):
            self._is_rolling_back = is_rolling_back(obj)
            self.has_rolled_back |= self._is_rolling_back
            self._check_timeout(old, obj)
        if not (current_writer() and is_applied(obj)):
            return
        if (kind, name) == ("ConfigMap", CHILD) and verb != "DELETED":
            self._check_child(obj["data"]["text"])
        elif (kind, verb) == ("Job", "ADDED"):
            self.started_hooks += 1
        elif kind == "PersistentVolumeClaim" and is_removal(verb, old, obj):
            self._check_loss()
        if verb != "DELETED":
            self._check_words(obj)
        number = dig(obj, "metadata", "annotations", VERSION)
        if number and verb != "DELETED" and number != dig(old, "metadata", "annotations", VERSION):
            self._check_version(int(number), f"{kind} {name}")

    def _check_loss(self) -> None:
        if not self.volume_may_go:
            self._result.fail("the volume was deleted, although no answer has listed it")

    def _check_words(self, obj: Object) -> None:
        data = obj.get("data", {}).values() if obj["kind"] == "Secret" else ()
        text = " ".join([json.dumps(obj), *(b64decode(value).decode() for value in data)])
        self._written.append(text)
        for word in [word for word in self._withheld if word in text]:
            since = self._withheld.pop(word)
            if self.rules.get("approval"):
                since = self._last_approval if self._last_approval >= since else inf
            if since == inf or not has_window(self.rules, since, self._clock.monotonic()):
                self._result.fail(f"{obj['kind']} {obj['metadata']['name']} got {word}, which has not passed the gate")

    def _check_timeout(self, old: Object | None, component: Object) -> None:
        """Each release has the whole timeout, also if it replaces one that has used up its own."""
        was_late, is_late = (ready_condition(obj or {}).get("reason") == "Timeout" for obj in (old, component))
        if is_late and not was_late and self._clock.monotonic() < self._began_at + TIMEOUT - PASS_TIME:
            self._result.fail(f"version {self.running} has timed out early")

    def _check_version(self, number: int, subject: str) -> None:
        if number == self.running:
            return
        is_rollback = self._is_rolling_back and number in self._released
        if not (is_rollback or self._may_begin(number)):
            self._result.fail(
                f"{subject} got version {number}, which has not passed the gate; {self.running} was running"
            )
        self._result.log(f"version {number} begins{' as a rollback' * is_rollback}")
        self._result.counts["rollbacks" if is_rollback else "releases"] += 1
        self.running, self._began_at = number, self._clock.monotonic()
        self._released.add(number)
        if not is_rollback:
            self._approved.pop(number, None)
            self._urgent.discard(number)

    def _may_begin(self, number: int) -> bool:
        if number in self._urgent:
            return True
        since = self._approved.get(number, inf) if self.rules.get("approval") else 0.0
        now = self._clock.monotonic()
        periods = [(max(since, item.start), min(now, item.end)) for item in self._commits if item.number == number]
        return any(start <= end and has_window(self.rules, start, end) for start, end in periods)

    def _check_child(self, text: str) -> None:
        """A rollback of the parent restores the child's spec but not its files, as it does without a gate."""
        files, spec = re.findall(r"\d+", text)
        if files != spec and not self.has_rolled_back:
            self._result.fail(f"the child has applied {text}")
