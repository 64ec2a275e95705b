"""The only differences from the control run that are no fault. Each is tolerated only if `import` has printed its note.

None of them allows an object to be missing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from comparisons.switching.snapshots import Change, Difference


class Tolerance(NamedTuple):
    note: str
    """A part of the note's text."""
    covers: Callable[[Difference], bool]


TOLERANCES = (
    Tolerance(
        "also keeps the objects that a commit removes",
        lambda found: found.change is Change.ADDED and found.existed_earlier,
    ),
    Tolerance(
        "also updates the chart's CRDs",
        lambda found: found.change is Change.CHANGED and found.key.kind == "CustomResourceDefinition",
    ),
    Tolerance("also changes the chart's hooks", lambda found: found.change is Change.CHANGED and bool(found.hook)),
    Tolerance("also skips the chart's tests", lambda found: found.change is Change.NOT_RUN and found.hook == "test"),
)


def faults_among(differences: Iterable[Difference], notes: list[str]) -> list[str]:
    named = [tolerance for tolerance in TOLERANCES if any(tolerance.note in note for note in notes)]
    return [found.text for found in differences if not any(tolerance.covers(found) for tolerance in named)]
