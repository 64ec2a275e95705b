"""The scenario `long_run`: checks that nothing grows with the number of preview environments that have passed.

In each round, one environment for each life cycle is created and deleted, a permanent environment gets a commit, and a
replica is restarted. A sample follows each round, so all samples see the same objects in the cluster. The samples are
printed to stderr as they are taken.
"""

from __future__ import annotations

import asyncio
import os
import sys
import time
from itertools import count

from benchmarks.figures import Figure
from benchmarks.long_run.installation import Installation, installation
from benchmarks.long_run.previews import LIFE_CYCLES, PREFIX, Environment
from benchmarks.long_run.samples import LowestLevels, Sample, growth, take_sample
from benchmarks.process import tree_cpu_seconds
from benchmarks.rivals.watches import background_tasks

ROUND_SECONDS = 130
"""A round that ends earlier is followed by a pause."""
WARM_UP_FRACTION = 1 / 3
"""In an hour, the caches have then begun to drop unused entries, except for the cache of renders."""
RESTART_DELAYS = (2, 8, 15, 25, 40)
"""Seconds from the start of a round to its restart. They vary, so that restarts interrupt different operations."""


async def long_run(minutes: int) -> list[Figure]:
    samples: list[Sample] = []
    stuck = 0
    async with (
        installation() as installed,
        background_tasks((lowest := LowestLevels(installed.operators)).follow()),
    ):
        production = Environment(installed, "production")
        await production.create()
        await production.until_ready()
        began, cpu_before = time.monotonic(), tree_cpu_seconds(os.getpid())
        for number in count():
            round_ends = time.monotonic() + ROUND_SECONDS
            stuck += await _run_round(installed, production, number)
            samples.append(await take_sample(installed, lowest, (number + 1) * len(LIFE_CYCLES)))
            seconds = time.monotonic() - began
            print(f"long_run: seconds={seconds:.0f} {samples[-1]}", file=sys.stderr, flush=True)
            if seconds >= 60 * minutes and len(samples) > 1:
                break
            await asyncio.sleep(max(0, round_ends - time.monotonic()))
        cores = (tree_cpu_seconds(os.getpid()) - cpu_before) / seconds
    return [
        Figure("environments", samples[-1].environments, "environments"),
        Figure("stuck", stuck, "environments", limit=0),
        Figure("cpu", cores, "cores"),
        *growth(samples[int(len(samples) * WARM_UP_FRACTION) :]),
    ]


async def _run_round(installed: Installation, production: Environment, number: int) -> int:
    """Returns the number of environments that did not reach an expected state. They do not end the run."""
    first = number * len(LIFE_CYCLES)
    previews = [run(installed, f"{PREFIX}{first + offset}") for offset, run in enumerate(LIFE_CYCLES)]
    environments = asyncio.gather(*previews, _upgrade(production), return_exceptions=True)
    await _restart_replica(installed, number)
    failures = [result for result in await environments if result is not None]
    for failure in failures:
        print(f"long_run: stuck: {failure!r}", file=sys.stderr, flush=True)
    return len(failures)


async def _upgrade(environment: Environment) -> None:
    await environment.commit()
    await environment.until_ready()


async def _restart_replica(installed: Installation, number: int) -> None:
    """The operators take turns, and every second restart of an operator is a crash."""
    await asyncio.sleep(RESTART_DELAYS[number % len(RESTART_DELAYS)])
    operators = list(installed.operators.values())
    restarts, index = divmod(number, len(operators))
    await operators[index].restart(crash=restarts % 2 == 1)
