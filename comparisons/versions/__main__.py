"""`make compare-versions`: compares each history in a folder with Helm. Exits with 1 if a step is worse."""

from __future__ import annotations

import asyncio
import sys
from argparse import ArgumentParser
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from comparisons.versions.catalog import Histories, find_histories
from comparisons.versions.compare import compare_versions
from comparisons.versions.history import Action, History
from comparisons.versions.verdicts import Result, Verdict
from tests.e2e.controlplane.cluster import WITHOUT_WEBHOOKS, ControlPlane, temporary_control_plane

MAX_REASONS = 8  # that are printed for one step


def main(arguments: list[str] | None = None) -> int:
    parser = ArgumentParser(prog="compare-versions")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--only", default="", help="names of histories, with commas between")
    parser.add_argument("--at-once", type=int, default=1, help="number of histories that run at the same time")
    args = parser.parse_args(arguments)
    with TemporaryDirectory() as scratch:
        found = find_histories(args.folder, Path(scratch))
        histories = _select(parser, found, args.only.replace(",", " ").split())
        with temporary_control_plane(WITHOUT_WEBHOOKS) as cluster:
            results = asyncio.run(_compare_and_print(cluster, histories, args.at_once))
    _print_table(results)
    return int(any(result.verdict is Verdict.WORSE for result in results))


def _select(parser: ArgumentParser, found: Histories, names: list[str]) -> list[History]:
    """Returns the named histories, or without names all whose charts are present."""
    for name in names:
        if name in found.missing:
            parser.error(found.missing[name])
        if name not in found.available:
            parser.error(f"ONLY names the unknown history {name}: use {', '.join([*found.available, *found.missing])}")
    if not names:
        for message in found.missing.values():
            print(f"skipped: {message}", file=sys.stderr)
    if not found.available:
        parser.error("no subfolder has the versions of a chart: name a folder with CHARTS=DIR")
    return [found.available[name] for name in names or found.available]


async def _compare_and_print(cluster: ControlPlane, histories: list[History], at_once: int) -> list[Result]:
    everything = []
    async for history, results in compare_versions(cluster, histories, at_once):
        for step, verdict, reasons in results:
            print(f"{history.name}: {step}: {verdict}")
            for reason in reasons[:MAX_REASONS]:
                print(f"    {reason}")
            if len(reasons) > MAX_REASONS:
                print(f"    and {len(reasons) - MAX_REASONS} more")
        sys.stdout.flush()
        everything += results
    return everything


def _print_table(results: list[Result]) -> None:
    print()
    _print_row("", [*Action, "all"])
    for verdict in Verdict:
        counts = Counter(result.step.action for result in results if result.verdict is verdict)
        _print_row(verdict, [*(counts[action] for action in Action), counts.total()])


def _print_row(title: str, cells: list[object]) -> None:
    print(f"{title:<22}", *(f"{cell:>8}" for cell in cells))


if __name__ == "__main__":
    sys.exit(main())
