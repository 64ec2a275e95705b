"""The result of a run, and the comparison of two results."""

from __future__ import annotations

from enum import StrEnum
from textwrap import indent
from typing import NamedTuple

from comparisons.incidents.run import Observation


class Verdict(StrEnum):
    WORSE = "worse"
    EQUAL = "equal"
    BETTER = "better"
    NOT_COMPARED = "not compared"
    FAILED = "drill failed"


class Result(NamedTuple):
    drill: str
    side: str
    observations: tuple[Observation, ...]
    error: str = ""
    """Why the drill did not reach its end."""
    seconds: float = 0

    def describe_surprises(self) -> str:
        """Says where the run differs from what is expected of a Component. Returns an empty text if nowhere."""
        parts = []
        for observation in self.observations:
            if observation.is_met != observation.is_expected:
                parts.append(f"{self.drill}: expected {observation.is_expected} for: {observation.text}")
                parts.append(indent(observation.messages, "    "))
        if self.error:
            parts.append(f"{self.drill}: {self.error}")
        return "\n".join(parts)


def compare(ours: Result, flux: Result | None) -> Verdict:
    """Returns how our result compares. One state that only Flux reaches makes it worse, whatever else we win."""
    if ours.error or (flux and flux.error):
        return Verdict.FAILED
    if flux is None:
        return Verdict.NOT_COMPARED
    pairs = set(zip(_compared_states(ours), _compared_states(flux), strict=True))
    if (False, True) in pairs:
        return Verdict.WORSE
    return Verdict.BETTER if (True, False) in pairs else Verdict.EQUAL


def _compared_states(result: Result) -> list[bool]:
    return [observation.is_met for observation in result.observations if observation.is_compared]
