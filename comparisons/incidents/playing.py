"""Plays drills concurrently, each in its own Namespace."""

from __future__ import annotations

import asyncio
import time
import traceback
from collections.abc import Callable, Sequence
from typing import NamedTuple

from comparisons.incidents.drill import Drill
from comparisons.incidents.environment import Environment
from comparisons.incidents.namespace import DrillNamespace
from comparisons.incidents.repository import DrillRepository
from comparisons.incidents.results import Result
from comparisons.incidents.run import Run
from comparisons.incidents.sides import Components, Side

PATIENT_TIMEOUTS = 3
"""An expected state gets at least this many timeouts."""


class Pace(NamedTuple):
    timeout: int
    """The applications' `spec.timeout` in seconds."""
    at_once: int
    """How many runs may be in progress."""
    min_patience: float = 0
    """Seconds that an expected state gets, however short the timeout is."""


async def play_all(
    env: Environment,
    drills: Sequence[Drill],
    sides: Sequence[type[Side]],
    pace: Pace,
    on_result: Callable[[Result], object] = id,
) -> list[Result]:
    """Plays each drill with each side to its end, so that one call shows all failures."""
    slots = asyncio.Semaphore(pace.at_once)

    async def play(drill: Drill, side: type[Side]) -> Result:
        async with slots:
            result = await _play(env, drill, side, pace)
        on_result(result)
        return result

    results = []
    for batch in _divide(drills):
        results += await asyncio.gather(*(play(drill, side) for drill in batch for side in sides if _fits(drill, side)))
    return results


def _fits(drill: Drill, side: type[Side]) -> bool:
    return drill.has_chart == side.DEPLOYS_CHARTS and (issubclass(side, Components) or not drill.only_ours)


def _divide(drills: Sequence[Drill]) -> list[list[Drill]]:
    """Returns the groups of drills that may run together. Drills that wait for long timeouts come first."""
    together = [drill for drill in drills if not drill.runs_alone]
    together.sort(key=lambda drill: drill.min_timeout, reverse=True)
    return [together, *([drill] for drill in drills if drill.runs_alone)]


async def _play(env: Environment, drill: Drill, side_type: type[Side], pace: Pace) -> Result:
    timeout = max(pace.timeout, drill.min_timeout)
    namespace = DrillNamespace(env.kube, f"{side_type.NAME}-{drill.name}")
    repository = DrillRepository(env.sources, namespace, "OCIRepository" if drill.has_chart else "GitRepository")
    side = side_type(env, namespace, repository, timeout)
    run = Run(side, namespace, repository, patience=max(pace.min_patience, PATIENT_TIMEOUTS * timeout))
    began = time.monotonic()
    error = ""
    try:
        await namespace.create()
        await drill.play(run)
    except Exception:  # noqa: BLE001 - the error is reported, and must not end the other runs
        error = traceback.format_exc()
    await side.suspend_all()
    return Result(drill.name, side.NAME, tuple(run.observations), error, time.monotonic() - began)
