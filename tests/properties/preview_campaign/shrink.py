"""Reduces the history of a failing seed: `python -m tests.properties.preview_campaign.shrink SEED [TEXT]`.

It prints the timeline of the smallest history that still has the seed's first problem, or the first one with the text.
"""

from __future__ import annotations

import logging
import sys
from collections.abc import Callable, Iterator

from tests.properties.driver.result import Result
from tests.properties.driver.run import run
from tests.properties.preview_campaign.generator import draw_history
from tests.properties.preview_campaign.history import History, LateData
from tests.properties.preview_campaign.repository import Policy, Repository, with_dependents, without


def shrink(seed: int, text: str = "") -> Result:
    history = draw_history(seed)
    result = run("previews", seed)
    problem = next((problem for problem in result.problems if text in problem), None)
    if problem is None:
        return result
    wanted = problem.partition(": ")[2]  # without the number of the step
    position = 0
    while position < len(candidates := list(smaller_histories(history))):
        attempt = run("previews", seed, history=candidates[position])
        if any(problem.endswith(wanted) for problem in attempt.problems):
            history = candidates[position]
            result = attempt
        else:
            position += 1
    return result


def smaller_histories(history: History) -> Iterator[History]:
    """Yields the histories that lack one step, one object with its dependents, one policy or one circumstance."""
    steps = history.steps
    for index in reversed(range(len(steps))):
        yield history._replace(steps=steps[:index] + steps[index + 1 :])
    entries = {name: entry for step in steps for name, entry in (step.repository or {}).items()}
    for name in entries:
        yield _edit_commits(history, lambda commit, name=name: without(commit, with_dependents(commit, {name})))
    simpler = [_edit_commits(history, lambda commit, name=name: _without_policy(commit, name)) for name in entries]
    simpler += [
        history._replace(steps=tuple(step._replace(late_data=LateData.NEVER) for step in steps)),
        history._replace(replicas=1),
        history._replace(is_member=False),
        history._replace(root_policy=Policy.NONE),
    ]
    yield from (other for other in simpler if other != history)


def _edit_commits(history: History, edit: Callable[[Repository], Repository]) -> History:
    steps = (step._replace(repository=edit(step.repository)) if step.repository else step for step in history.steps)
    return history._replace(steps=tuple(steps))


def _without_policy(commit: Repository, name: str) -> Repository:
    return {other: entry._replace(policy=Policy.NONE) if other == name else entry for other, entry in commit.items()}


if __name__ == "__main__":
    logging.getLogger("hooks.fakes").setLevel(logging.ERROR)  # Metacontroller reports each lost watch
    print(shrink(int(sys.argv[1]), *sys.argv[2:]).report())  # noqa: T201 - the output of the command
