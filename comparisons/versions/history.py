"""Reads a folder with successive versions of one chart, and lists the steps of its life."""

from __future__ import annotations

import re
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple

VALUES = "values.yaml"
CHANGE = "change.yaml"


class Action(StrEnum):
    INSTALL = "install"
    UPGRADE = "upgrade"
    VALUE = "value"
    ROLLBACK = "rollback"
    REMOVE = "remove"


class Step(NamedTuple):
    action: Action
    chart: Path
    """The version that runs after the step, or that the step removes."""
    values: tuple[Path, ...]
    target: int = 0
    """For a rollback, the index of the step to which it returns."""

    def __str__(self) -> str:
        return f"{self.action} {self.chart.name}"

    @property
    def arguments(self) -> tuple[str, ...]:
        """The chart and its values, which Helm and `deploy` take in the same form."""
        return (str(self.chart), *(f"--values={file}" for file in self.values))


class History(NamedTuple):
    name: str
    """The name of the release and of its Namespace."""
    steps: list[Step]


def build_history(charts: list[Path], folder: Path) -> History:
    """Lists the steps through these versions. The folder has the files with the values, and names the history."""
    first, *later = charts
    values = (folder / VALUES,) if (folder / VALUES).exists() else ()
    steps = [Step(Action.INSTALL, first, values)]
    steps += [Step(Action.UPGRADE, chart, values) for chart in later]
    previous = max(0, len(steps) - 2)
    if (folder / CHANGE).exists():
        steps.append(Step(Action.VALUE, steps[-1].chart, (*values, folder / CHANGE)))
    if len(steps) > 1:
        steps.append(Step(Action.ROLLBACK, steps[previous].chart, values, previous))
    steps.append(Step(Action.REMOVE, steps[-1].chart, values))
    return History(re.sub("[^a-z0-9]+", "-", folder.name.lower()).strip("-"), steps)


def charts_in(folder: Path) -> list[Path]:
    """Returns the chart folders and archives, ordered by the numbers in their names."""
    charts = [*folder.glob("*.tgz"), *(file.parent for file in folder.glob("*/Chart.yaml"))]
    return sorted(charts, key=lambda chart: [int(number) for number in re.findall(r"\d+", chart.name)])
