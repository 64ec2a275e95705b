"""`make compare-incidents`: plays the drills with Components and with Flux, and prints a table in Markdown.

Exits with 1 if a drill is worse than with Flux, does not reach its end, or has another result than we expect.
"""

from __future__ import annotations

import asyncio
import sys
from argparse import ArgumentParser
from collections import Counter

from comparisons.incidents.chart_sides import HelmReleases, ImportedComponents
from comparisons.incidents.drill import Drill
from comparisons.incidents.drills import DRILLS
from comparisons.incidents.environment import CONTROLLERS_WITH_QUOTAS, HAS_FLUX, drill_environment
from comparisons.incidents.playing import Pace, play_all
from comparisons.incidents.results import Result, Verdict, compare
from comparisons.incidents.run import Observation
from comparisons.incidents.sides import Components, Kustomizations
from tests.e2e.controlplane.cluster import ControlPlane, temporary_control_plane

PACE = Pace(timeout=30, at_once=16)
"""Flux raises a shorter timeout to 30 seconds."""


def main() -> int:
    parser = ArgumentParser(prog="compare-incidents")
    parser.add_argument("--only", default="", help="names of drills, separated by commas")
    names = parser.parse_args().only.replace(",", " ").split()
    known = [drill.name for drill in DRILLS]
    if unknown := [name for name in names if name not in known]:
        parser.error(f'"{unknown[0]}" is not a drill: choose from {", ".join(known)}')
    drills = [drill for drill in DRILLS if not names or drill.name in names]
    if not HAS_FLUX:
        print("Set SOURCE_CONTROLLER, KUSTOMIZE_CONTROLLER and HELM_CONTROLLER to compare with Flux", file=sys.stderr)
    with temporary_control_plane(controllers=CONTROLLERS_WITH_QUOTAS) as cluster:
        results = asyncio.run(_play(cluster, drills))
    verdicts = _print_table(drills, results)
    has_surprises = _print_surprises(results)
    return int(has_surprises or Verdict.WORSE in verdicts)


async def _play(cluster: ControlPlane, drills: list[Drill]) -> list[Result]:
    def print_progress(result: Result) -> None:
        print(f"{result.drill} ({result.side}) has ended after {result.seconds:.0f} s", file=sys.stderr)

    sides = [Components, ImportedComponents, *([Kustomizations, HelmReleases] if HAS_FLUX else [])]
    async with drill_environment(cluster, with_flux=HAS_FLUX) as env:
        return await play_all(env, drills, sides, PACE, print_progress)


def _print_table(drills: list[Drill], results: list[Result]) -> Counter[Verdict]:
    by_run = {(result.drill, result.side): result for result in results}
    verdicts: Counter[Verdict] = Counter()
    print("| Incident | Ours | Flux | Ours is |")
    print("|---|---|---|---|")
    for drill in drills:
        ours = by_run[drill.name, Components.NAME]
        flux = by_run.get((drill.name, Kustomizations.NAME))
        verdict = compare(ours, flux)
        verdicts[verdict] += 1
        print(f"| {drill.name} | {_format_cell(ours)} | {_format_cell(flux)} | {verdict} |")
    counts = ", ".join(f"{verdicts[verdict]} {verdict}" for verdict in Verdict if verdicts[verdict])
    print(f"\n{counts}. Observations in parentheses are not compared.")
    return verdicts


def _format_cell(result: Result | None) -> str:
    return "; ".join(map(_format_observation, result.observations)) if result else "-"


def _format_observation(observation: Observation) -> str:
    text = observation.text if observation.is_met else f"NO: {observation.text}"
    return text if observation.is_compared else f"({text})"


def _print_surprises(results: list[Result]) -> bool:
    """Prints our unexpected results, and the runs of Flux that have not reached their end. Says if there are any."""
    relevant = [result for result in results if result.side == Components.NAME or result.error]
    surprising = [result for result in relevant if result.describe_surprises()]
    for result in surprising:
        print(f"\nWith {result.side}:\n{result.describe_surprises()}")
    return bool(surprising)


if __name__ == "__main__":
    sys.exit(main())
