"""The result of one seed, and the checks that all campaigns share."""

from __future__ import annotations

import asyncio
import inspect
import json
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from io import StringIO
from typing import Any

from tests.support.waiting import until

Log = Callable[[str], None]
"""Adds a line to the timeline of a seed."""
SETTLE_TIMEOUT = 900.0
"""Seconds without faults after which all checks must pass. It exceeds the usual backoffs and the timeout of a phase."""


class ViolationError(Exception):
    """The operator broke an invariant. The seed ends here."""


@dataclass
class Result:
    """A seed has passed if `problems` is empty."""

    seed: int
    name: str = ""
    problems: list[str] = field(default_factory=list)
    timeline: list[str] = field(default_factory=list)
    """The user's actions and the faults, with their virtual times."""
    statistics: str = ""
    counts: Counter[str] = field(default_factory=Counter)
    """What the seed has covered. The command prints the sums of all seeds."""
    digest: str = ""
    """A hash of all requests, printed as `trace`. The same seed has the same digest in every process."""

    def log(self, text: str) -> None:
        self.timeline.append(f"{asyncio.get_running_loop().time():8.2f} {text}")

    def fail(self, problem: str) -> None:
        """Adds a problem, and lets the seed continue."""
        self.log(f"VIOLATION {problem}")
        self.problems.append(problem)

    def check_operator_log(self, log: StringIO) -> None:
        """Adds the first errors that an operator has logged to the problems."""
        errors = [line for line in log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]
        self.problems += [f"hooks logged {line[:2000]}" for line in errors[:3]]

    def report(self) -> str:
        return "\n".join([*self.timeline, *self.problems, str(self)])

    def __str__(self) -> str:
        outcome = "ok" if not self.problems else "FAILED " + " | ".join(text.splitlines()[0] for text in self.problems)
        return f"seed {self.seed} {self.name}: {outcome} ({self.statistics}, trace {self.digest})"


async def until_no_problem(
    find_problem: Callable[[], Any], every: float | None = None, within: float = SETTLE_TIMEOUT
) -> None:
    """Waits until `find_problem` returns no text. After `within` seconds, the last text is a violation."""
    problem = None

    async def is_solved() -> bool:
        nonlocal problem
        problem = await found if inspect.isawaitable(found := find_problem()) else found
        return not problem

    def fail() -> None:
        raise ViolationError(problem)

    await until(is_solved, within, every or (lambda waited: max(0.5, waited / 10)), fail)


async def run_concurrently(*coroutines: Any) -> None:
    async with asyncio.TaskGroup() as group:
        for coroutine in coroutines:
            group.create_task(coroutine)
