"""Checks what the operators must never do with a removed manifest, whatever the previews have said."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from tests.properties.preview_campaign.comparison import Difference, Kind
from tests.properties.preview_campaign.history import WITHDRAWAL, Action, Step
from tests.properties.preview_campaign.observer import Effects
from tests.properties.preview_campaign.predictions import Prediction
from tests.properties.preview_campaign.repository import Repository, key_of, with_contents


def check_removals(steps: Sequence[Step], prediction: Prediction, effects: Effects) -> Iterator[Difference]:
    """`steps` begin with the last commit that the system has had time to apply."""
    if any(step.action in (Action.DELETE, Action.ROLLBACK) for step in steps):
        return
    commits = [step for step in steps if step.repository is not None]
    for key in sorted(effects.deleted & _find_moved([step.repository for step in commits])):
        yield Difference(Kind.LOST_IN_MOVE, key, prediction)
    for old, new in pairwise(commits):
        names = old.repository.keys() - new.repository.keys() if new.target == WITHDRAWAL else ()
        if any(old.repository[name].policy for name in names):  # a protected or kept object stays, with what it needs
            continue
        for key in sorted(effects.written_in_cloud & {key_of(old.repository[name].kind, name) for name in names}):
            yield Difference(Kind.WITHDRAWN, key, prediction)


def _find_moved(commits: Sequence[Repository]) -> set[str]:
    """Returns the objects that all commits have with all they need, but not in the same Component."""
    if not commits:
        return set()
    last = commits[-1]
    staying = {name for name in last if all(name in commit for commit in commits)}
    moved = with_contents(last, {name for name in staying if len({commit[name].owner for commit in commits}) > 1})
    return {key_of(last[name].kind, name) for name in moved & staying if staying.issuperset(last[name].needs)}
