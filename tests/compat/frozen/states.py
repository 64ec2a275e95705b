"""Describes a state in which a release is stopped, and says which releases can reach it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from tests.compat.upgrade import UpgradeCluster
from tests.support.releases import RELEASES

DATA = Path(__file__).with_name("data")


@dataclass(frozen=True)
class State:
    """`reach` brings the operator that runs on a cluster into the state.

    All releases from `since` to `until` have the state. The others lack the feature or the behaviour that it shows.
    """

    operator: str
    reach: Callable[[UpgradeCluster], Awaitable[None]]
    since: str
    until: str = RELEASES[-1]
    settings: Mapping[str, str] = field(default_factory=dict)
    """The settings that the user has chosen. They apply to the release and to the checkout."""

    @property
    def name(self) -> str:
        return self.reach.__name__.replace("_", "-")

    @property
    def releases(self) -> tuple[str, ...]:
        return RELEASES[RELEASES.index(self.since) : RELEASES.index(self.until) + 1]

    @property
    def environ(self) -> dict[str, str]:
        return {f"{self.operator}_{name}".upper(): value for name, value in self.settings.items()}

    def file(self, release: str) -> Path:
        return DATA / release / self.operator / f"{self.name}.yaml"


class States(list[State]):
    """All states of one operator."""

    def __init__(self, operator: str) -> None:
        self.operator = operator

    def add(self, **fields) -> Callable[..., State]:
        """Returns a decorator that turns the function `reach` into a state with these fields."""

        def register(reach) -> State:
            self.append(State(self.operator, reach, **fields))
            return self[-1]

        return register
