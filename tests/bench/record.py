"""The measured figures, as a CSV file. A run replaces only its own rows."""

from __future__ import annotations

import csv
from pathlib import Path

from tests.bench.figures import Figure


class Record:
    """A series is the name of a scenario, with `real_` before it for the real control plane."""

    def __init__(self, file: Path) -> None:
        self._runs: dict[tuple[str, int], dict[str, Figure]] = {}
        _, *rows = csv.reader(file.read_text().splitlines())
        for series, size, name, value, unit, limit, at_least in rows:
            figure = Figure(name, float(value), unit, float(limit) if limit else None, bool(at_least))
            self._runs.setdefault((series, int(size)), {})[name] = figure

    def put(self, series: str, size: int, figures: list[Figure]) -> None:
        self._runs[series, size] = {one.name: one._replace(value=float(f"{one.value:g}")) for one in figures}

    def runs(self, series: str) -> list[dict[str, Figure]]:
        """Returns the figures of each size by name, from the smallest size to the largest."""
        return [self._runs[key] for key in sorted(self._runs) if key[0] == series]

    def limited(self) -> list[Figure]:
        """Returns the figures that have a limit, of the scenarios without sizes."""
        runs = (run for (_, size), run in sorted(self._runs.items()) if not size)
        return [figure for run in runs for figure in run.values() if figure.limit is not None]

    def text(self) -> str:
        lines = ["series,size,name,value,unit,limit,at_least"]
        for (series, size), run in sorted(self._runs.items()):
            for one in run.values():
                limit = "" if one.limit is None else f"{one.limit:g}"
                lines.append(f"{series},{size},{one.name},{one.value:g},{one.unit},{limit},{'yes' * one.at_least}")
        return "\n".join(lines) + "\n"
