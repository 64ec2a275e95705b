"""Runs long fault schedules: `make campaign SEEDS=100`, or one: `python -m tests.properties.campaign --seed 17`.

`OPERATOR=component` or `--operator component` runs them for the Component operator.
Prints one line per seed, then each failing seed with the command that repeats it. Exits with 1 if a seed failed.
"""

from __future__ import annotations

import argparse
import gc
import os
import sys
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from multiprocessing import get_context

from tests.properties.campaign.run import TRIALS, run


def alone(operator: str, seed: int) -> int:
    """Runs one seed and prints everything that happened."""
    result = run(operator, seed)
    print("\n".join([*result.story, *result.problems, str(result)]))
    return int(bool(result.problems))


def many(operator: str, first: int, count: int, jobs: int) -> int:
    """Runs seeds in parallel, and prints the results in the order of the seeds."""
    failed: list[int] = []
    # Helm's library, which reads the YAML, hangs in forked processes. `freeze` saves a fifth of the time: the garbage
    # collector no longer visits all modules again and again.
    with ProcessPoolExecutor(jobs, mp_context=get_context("spawn"), initializer=gc.freeze) as pool:
        for result in pool.map(partial(run, operator), range(first, first + count)):
            print(result, flush=True)
            if result.problems:
                failed.append(result.seed)
    for seed in failed:
        print(
            f"again: {os.path.relpath(sys.executable)} -m tests.properties.campaign --operator {operator} --seed {seed}"
        )
    print(f"campaign: {count} seeds of the {operator} operator, {len(failed)} failed")
    return int(bool(failed))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.properties.campaign", description="Seeded fault schedules.")
    parser.add_argument("--operator", choices=TRIALS, default="aruba", help="whose hooks to run")
    parser.add_argument("--seeds", type=int, default=20, help="how many seeds to run")
    parser.add_argument("--first", type=int, default=1, help="the first of them")
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many side by side")
    parser.add_argument("--seed", type=int, help="run this one alone and tell its whole story")
    given = parser.parse_args()
    if given.seed is not None:
        return alone(given.operator, given.seed)
    return many(given.operator, given.first, given.seeds, given.jobs)


if __name__ == "__main__":
    sys.exit(main())
