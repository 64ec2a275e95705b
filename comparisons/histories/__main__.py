"""`make compare-histories`: plays many seeds. Exits with 1 if a Component differs from Helm in one."""

from __future__ import annotations

import sys
import time
from argparse import ArgumentParser

import uvloop

from comparisons.histories.compare import Result, compare_histories
from comparisons.histories.deployers import FAILED
from tests.e2e.controlplane.cluster import temporary_control_plane


def main() -> int:
    parser = ArgumentParser(prog="compare-histories")
    parser.add_argument("--seeds", type=int, default=200)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--at-once", type=int, default=12)
    args = parser.parse_args()
    began, seeds = time.monotonic(), range(args.first, args.first + args.seeds)
    with temporary_control_plane() as cluster:
        results = uvloop.run(compare_histories(cluster, cluster.folder, seeds, args.at_once, _print_result))
    steps = [step for result in results for step in result.history]
    different = sorted(result.seed for result in results if result.difference)
    print(
        f"{len(results)} seeds in {time.monotonic() - began:.0f} s: {len(steps)} steps, of which",
        f"{sum(step.endswith(FAILED) for step in steps)} fail with Helm;",
        f"{sum(result.hooks for result in results)} hook runs; {sum(result.kills for result in results)} kills.",
        f"Different: {', '.join(map(str, different)) or 'none'}",
    )
    return int(bool(different))


def _print_result(result: Result) -> None:
    print(result.difference or f"Seed {result.seed} is equal", flush=True)


if __name__ == "__main__":
    sys.exit(main())
