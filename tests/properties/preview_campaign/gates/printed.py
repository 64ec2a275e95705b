"""Requires that `confirm` has printed each write of a gated Component before the approval.

A write consists of *facts*: the object exists, it has a mark, or it is deleted. Each fact that a text shows allows one
write. The guide lets these pass without an approval: a repair, a hook that runs again, a rollback, and the data of
Secrets, which has no marks.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from hooks.common.clock import Clock
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.gates.writes import (
    MAIN,
    MARK,
    current_writer,
    is_applied,
    is_removal,
    is_rolling_back,
    marks_of,
    owner_of,
    title_of,
)
from tests.support.types import Object

_TITLE = re.compile(r"[A-Z]\w+ default/[a-z0-9-]+")
_LOSSES = re.compile(r"destroys this data:\n((?:    .*\n)+)")


class Approval(NamedTuple):
    component: str
    by: str | None
    time: float
    is_urgent: bool
    """It was given with `--now`."""
    text: str
    """What `confirm` has printed before it."""
    token: str

    @property
    def facts(self) -> set[str]:
        return set(_read_facts(self.text))

    @property
    def losses(self) -> set[str]:
        """The objects whose data the text lists as destroyed."""
        return set(_TITLE.findall("".join(_LOSSES.findall(self.text))))


class Release(NamedTuple):
    """A release that has needed an approval."""

    component: str
    main_mark: str
    time: float


def _read_facts(text: str) -> Iterator[str]:
    """Leaves out the old values, because an approval does not allow their return."""
    for line in map(str.strip, text.splitlines()):
        if line.startswith(("removed ", "delete ", "drop ")):
            yield from map(_deletion_of, _TITLE.findall(line)[:1])
        elif not line.startswith("- "):
            yield from _TITLE.findall(line)
            yield from MARK.findall(line.rpartition("→")[2])


def _deletion_of(title: str) -> str:
    return f"the deletion of {title}"


class PrintedText:
    """The judge of the printed texts. Pass each write to `record`."""

    def __init__(self, clock: Clock, result: Result) -> None:
        self.gated: set[str] = set()
        """The Components that can release nothing without an approval."""
        self.approvals: list[Approval] = []
        self.releases: list[Release] = []
        self._clock = clock
        self._result = result
        self._unused: dict[str, set[str]] = defaultdict(set)
        """By Component, the facts that were approved and have not been written since."""
        self._last: dict[str, set[str]] = defaultdict(set)
        """By object, the facts of its last write."""
        self._written: set[str] = set()
        self._rolling_back: set[str] = set()
        self._left_by_rollback: set[str] = set()
        """The facts that may follow a rollback: the hooks of the earlier revision, and late deletions."""
        self._taken: set[str] = set()
        """The objects that have left a gated Component since the last commit. They still need an approval."""

    def approved(self, approval: Approval) -> None:
        self.approvals.append(approval)
        self._unused[approval.component] |= approval.facts

    def committed(self) -> None:
        self._taken.clear()

    def record(self, verb: str, old: Object | None, obj: Object) -> None:
        if obj["kind"] == "Component":
            self._note_rollback(obj)
        writer = current_writer()
        if not (writer and is_applied(obj)):
            return
        title, is_hook = title_of(obj), obj["kind"] == "Job"
        if owner_of(old) in self.gated and owner_of(obj) not in ("", owner_of(old)):
            self._check_takeover(title, owner_of(old), owner_of(obj))
        if verb != "DELETED" and "deletionTimestamp" not in obj["metadata"]:
            facts = {title, *marks_of(obj)}
        elif is_removal(verb, old, obj) and not is_hook:
            facts = {_deletion_of(title)}
        else:
            return
        if writer in self.gated or title in self._taken:
            for fact in sorted(facts - self._last[title]):
                self._check_fact(writer, title, fact, may_follow_rollback=is_hook or title not in facts)
        self._last[title] = facts
        self._written |= facts

    def _note_rollback(self, component: Object) -> None:
        name = component["metadata"]["name"]
        if is_rolling_back(component):
            self._rolling_back.add(name)
            self._left_by_rollback |= {*self._written, *map(_deletion_of, self._last)}
        else:
            self._rolling_back.discard(name)

    def _check_takeover(self, title: str, giver: str, taker: str) -> None:
        self._taken.add(title)
        is_given = _deletion_of(title) in self._unused[giver]
        is_accepted = title in self._unused[taker]
        self._unused[giver].discard(_deletion_of(title))
        if not (is_given or is_accepted):
            self._result.fail(f"{taker} has taken {title} from {giver}, which no approver has seen")

    def _check_fact(self, writer: str, title: str, fact: str, *, may_follow_rollback: bool) -> None:
        if writer in self._rolling_back and fact in self._written:
            return
        if fact in self._unused[writer]:
            self._unused[writer].remove(fact)
            self._result.counts["writes that confirm has printed"] += 1
            if MARK.fullmatch(fact) and fact.endswith(MAIN):
                self.releases.append(Release(writer, fact, self._clock.monotonic()))
        elif not (may_follow_rollback and fact in self._left_by_rollback):
            self._result.fail(f"{writer} has written {title}, but no approver has seen {fact}")
