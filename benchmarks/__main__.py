"""`make bench`: prints one figure per line as `NAME VALUE UNIT`, with its limit if it has one.

It ends with the limits that were missed, and `bench: done`.

docs/operate/performance.md describes the scenarios. Those in real time need an idle machine.
"""

from __future__ import annotations

import asyncio
import gc
import os
import sys
from argparse import ArgumentParser
from pathlib import Path

import uvloop

from benchmarks.figures import Figure
from benchmarks.scenarios import SCENARIOS, Scenario
from benchmarks.shipped import ROOT
from tests.e2e.metacontroller import METACONTROLLER_BINARY, METACONTROLLER_CRDS
from tests.support.time import virtual_loop

OUTPUT = Path("dist/bench")


def chosen(only: str) -> list[tuple[str, int]]:
    """Returns name and size of each run for a text such as `life:20,idle`. Size 0 is for scenarios without sizes."""
    runs = []
    for word in only.replace(",", " ").split() or [name for name, scenario in SCENARIOS.items() if scenario.default]:
        name, _, size = word.partition(":")
        if name not in SCENARIOS:
            sys.exit(f"bench: ONLY names the unknown scenario {name}: use {', '.join(SCENARIOS)}")
        sizes = SCENARIOS[name].sizes
        if size and not (sizes and size.isdecimal() and int(size)):
            sys.exit(f"bench: ONLY has the invalid size {word}: write {name}{f':{sizes[0]}' if sizes else ''}")
        runs += [(name, item) for item in ((int(size),) if size else sizes or (0,))]
    return runs


def measure(scenario: Scenario, size: int, real: bool) -> list[Figure]:
    gc.collect()  # otherwise this scenario pays for the garbage of the last one
    with asyncio.Runner(loop_factory=virtual_loop if scenario.virtual_time else uvloop.new_event_loop) as runner:
        return runner.run(scenario.measure(*([size] if size else []), **({"real": True} if real else {})))


def save(run: str, lines: list[str]) -> None:
    file = OUTPUT / f"{run}.txt"
    (ROOT / OUTPUT).mkdir(parents=True, exist_ok=True)
    (ROOT / file).write_text("".join(f"{line}\n" for line in lines))
    print(f"bench: wrote {file}")


def main() -> int:
    parser = ArgumentParser(prog="python -m benchmarks")
    parser.add_argument("--only", default="", help=f"NAME or NAME:SIZE, with commas between: {', '.join(SCENARIOS)}")
    parser.add_argument(
        "--write", action="store_true", help=f"also write the figures of each run to a file in {OUTPUT}"
    )
    args = parser.parse_args()
    if bool(METACONTROLLER_BINARY) != bool(METACONTROLLER_CRDS):
        sys.exit("bench: only one of METACONTROLLER and METACONTROLLER_CRDS is set: set both or none")
    missed = []
    for name, size in chosen(args.only):
        if unset := " and ".join(need for need in SCENARIOS[name].needs if not os.environ.get(need)):
            if args.only:
                sys.exit(f"bench: {name} cannot run: set {unset}")
            print(f"bench: skipped {name}, which needs {unset}")
            continue
        real = bool(METACONTROLLER_BINARY) and SCENARIOS[name].accepts_real
        series = f"real_{name}" if real else name
        figures = measure(SCENARIOS[name], size, real)
        prefix = f"{series}_{size}_" if size else f"{series}_" * bool(SCENARIOS[name].needs)
        lines = [f"{prefix}{figure}" for figure in figures]
        print(*lines, sep="\n", flush=True)
        missed += [prefix + figure.name for figure in figures if figure.missed]
        if args.write:
            save(f"{series}_{size}" if size else series, lines)
    if missed:
        print(f"bench: limits missed: {', '.join(missed)}")
    print("bench: done")
    return 0


if __name__ == "__main__":
    sys.exit(main())
