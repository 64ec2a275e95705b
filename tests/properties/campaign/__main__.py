"""Runs long fault schedules: `make campaign SEEDS=100 FIRST=5000`.

To run one: `python -m tests.properties.campaign --seed 17`.
`OPERATOR=component` or `--operator component` runs them for the Component operator.
Prints each failing seed with the command that repeats it, the progress and a summary. Exits with 1 if a seed failed.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from hashlib import sha256
from multiprocessing import get_context

from tests.properties.campaign.run import TRIALS, prepare, run, run_with_nonsense


def alone(operator: str, seed: int, nonsense: bool) -> int:
    """Runs one seed and prints everything that happened."""
    prepare()
    result = (run_with_nonsense if nonsense else run)(operator, seed)
    print("\n".join([*result.story, *result.problems, str(result)]))
    return int(bool(result.problems))


def many(operator: str, first: int, count: int, jobs: int, nonsense: bool) -> int:
    """Runs seeds in parallel. The digest of the summary covers the traces of all of them."""
    options = f"--operator {operator}{' --nonsense' * nonsense}"
    again = f"{os.path.relpath(sys.executable)} -m tests.properties.campaign {options} --seed"
    run_seed = partial(run_with_nonsense if nonsense else run, operator)
    failed, traces, began = 0, sha256(), time.monotonic()
    # Helm's library, which reads the YAML, hangs in forked processes.
    with ProcessPoolExecutor(jobs, mp_context=get_context("spawn"), initializer=prepare) as pool:
        for done, result in enumerate(pool.map(run_seed, range(first, first + count)), 1):
            traces.update(result.digest.encode())
            if result.problems:
                failed += 1
                print(f"{result}\n  again: {again} {result.seed}", flush=True)
            if done % max(100, count // 20) == 0 and done < count:
                print(f"{done} of {count} seeds, {failed} failed, {time.monotonic() - began:.0f} s", flush=True)
    print(
        f"campaign: {count} seeds of the {operator} operator from {first}, {failed} failed, "
        f"{time.monotonic() - began:.0f} s, {sum(os.times()[:4]):.0f} s of CPU, trace {traces.hexdigest()[:12]}"
    )
    return int(bool(failed))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.properties.campaign", description="Seeded fault schedules.")
    parser.add_argument("--operator", choices=TRIALS, default="aruba", help="whose hooks to run")
    parser.add_argument("--seeds", type=int, default=20, help="how many seeds to run")
    parser.add_argument("--first", type=int, default=1, help="the first of them")
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many side by side")
    parser.add_argument("--seed", type=int, help="run this one alone and tell its whole story")
    parser.add_argument("--nonsense", action="store_true", help="compare with a run without real stored messages")
    given = parser.parse_args()
    if given.seed is not None:
        return alone(given.operator, given.seed, given.nonsense)
    return many(given.operator, given.first, given.seeds, given.jobs, given.nonsense)


if __name__ == "__main__":
    sys.exit(main())
