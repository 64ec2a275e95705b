"""Runs seeds of any campaign: `make campaign SEEDS=100 FIRST=5000 OPERATOR=component`.

It prints each failing seed with the command that repeats it, the progress and a summary. It exits with 1 if a seed
failed. `python -m tests.properties.campaign --seed 17` runs one seed and prints its timeline.
"""

from __future__ import annotations

import argparse
import os
import shlex
import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from hashlib import sha256
from multiprocessing import get_context

from tests.properties.driver.run import VARIANTS, command_line, run_from_flags
from tests.rotation import choose_seeds, parse_turn


def run_many(args: argparse.Namespace) -> int:
    """Runs seeds in parallel, and returns how many failed. The digest of the summary covers all their requests."""
    flags = ["--nonsense"] * args.nonsense + (["--plant", shlex.quote(args.plant)] if args.plant else [])
    count, failed, traces, began = args.seeds, 0, sha256(), time.monotonic()
    sums: Counter[str] = Counter()
    # Helm's library, which reads the YAML, hangs in forked processes.
    with ProcessPoolExecutor(args.jobs, mp_context=get_context("spawn")) as pool:
        for done, result in enumerate(
            pool.map(partial(run_from_flags, args), range(args.first, args.first + count)), 1
        ):
            traces.update(result.digest.encode())
            sums += result.counts
            if result.problems:
                failed += 1
                print(f"{result}\n  again: {command_line(args.operator, *flags)} --seed {result.seed}", flush=True)
            if done % max(100, count // 20) == 0 and done < count:
                print(f"{done} of {count} seeds, {failed} failed, {time.monotonic() - began:.0f} s", flush=True)
    for name, total in sorted(sums.items()):
        print(f"{total:6} {name}")
    print(
        f"campaign: {count} seeds of the {args.operator} operator from {args.first}, {failed} failed, "
        # User and system time, with that of the workers.
        f"{time.monotonic() - began:.0f} s, {sum(os.times()[:4]):.0f} s of CPU, trace {traces.hexdigest()[:12]}"
    )
    return failed


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.properties.campaign", description="Seeded fault schedules.")
    parser.add_argument("--operator", choices=VARIANTS, default="aruba", help="the variant of the campaign")
    parser.add_argument("--seeds", type=int, default=20, help="how many seeds to run")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--turn", type=parse_turn, help="run the seeds of this turn of the CI instead, or of `all`")
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many seeds to run in parallel")
    parser.add_argument("--seed", type=int, help="run only this seed, and print its timeline")
    parser.add_argument("--nonsense", action="store_true", help="compare with a run without real stored messages")
    parser.add_argument("--plant", metavar="NAME", help="plant this fault of the variant, to find seeds that notice it")
    args = parser.parse_args()
    if args.plant and args.plant not in VARIANTS[args.operator].planted_faults():
        parser.error(f"{args.operator} has these planted faults: {list(VARIANTS[args.operator].planted_faults())}")
    if args.turn is not None:
        seeds = choose_seeds(VARIANTS[args.operator].seeds_in_ci, args.turn)
        if not seeds:
            parser.error(f"the CI runs no campaign of {args.operator}: give a number of seeds instead of a turn")
        args.first = seeds.start
        args.seeds = len(seeds)
    if args.seed is None:
        return int(bool(run_many(args)))
    result = run_from_flags(args, args.seed)
    print(result.report())
    return int(bool(result.problems))


if __name__ == "__main__":
    sys.exit(main())
