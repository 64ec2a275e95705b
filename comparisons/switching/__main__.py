"""`make compare-takeovers`: switches folders and charts to Components and back. Exits with 1 after a fault."""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import ArgumentParser
from collections import Counter
from pathlib import Path
from textwrap import indent

from comparisons.rendering.compare import charts_below
from comparisons.switching.cases import HELM_CLIENT, HELM_CONTROLLER, HELM_SERVER, TOOLS, Case, chart_cases, folder_case
from comparisons.switching.environment import CONTROLLERS, takeover_environment
from comparisons.switching.generated import generated_case
from comparisons.switching.switch import Result, Switch, Verdict
from tests.e2e.controlplane.cluster import WITHOUT_WEBHOOKS, ControlPlane, temporary_control_plane
from tests.e2e.flux import controller

AT_ONCE = 4  # cases that run at the same time
API_SERVER_FLAGS = (WITHOUT_WEBHOOKS, "--audit-log-maxsize=100000")  # in MB; the cases need a log that never rotates


def main() -> int:
    parser = ArgumentParser(prog="compare-takeovers")
    parser.add_argument("--folders", nargs="*", type=Path, default=[])
    parser.add_argument("--charts", nargs="*", default=[])
    parser.add_argument("--seeds", type=int, default=0)
    parser.add_argument("--first", type=int, default=1)
    args = parser.parse_args()
    charts = {folder: charts_below(folder) for folder in args.charts}
    if wrong := [*(path for path in args.folders if not path.is_dir()), *(path for path in charts if not charts[path])]:
        parser.error(f'"{wrong[0]}" is not a folder with manifests or charts: correct FOLDERS or CHARTS')
    cases = [folder_case(folder, number) for number, folder in enumerate(args.folders)]
    cases += [generated_case(seed) for seed in range(args.first, args.first + args.seeds)]
    found = (chart for below in charts.values() for chart in below)
    tools = [HELM_CLIENT, HELM_SERVER, HELM_CONTROLLER]
    of_charts = [case for number, chart in enumerate(found) for case in chart_cases(chart, tools, number)]
    cases += sorted(of_charts, key=lambda case: case.tool)  # cases of the same chart would wait for each other
    for reconciler in CONTROLLERS:
        needing = [case for case in cases if any(obj["kind"] == reconciler.KIND for obj in case.flux_objects)]
        if needing and not os.environ.get(reconciler.VARIABLE):
            print(f"{reconciler.VARIABLE} is not set, so {len(needing)} cases with a {reconciler.KIND} are left out")
            cases = [case for case in cases if case not in needing]
    if not controller.BINARY:
        print("SOURCE_CONTROLLER is not set, so a stand-in publishes the artifacts", flush=True)
    with temporary_control_plane(*API_SERVER_FLAGS) as cluster:
        results = asyncio.run(_run(cluster, cases))
    _print_counts(results)
    verdicts = {result.verdict for result in results}
    return int(Verdict.FAULT in verdicts or verdicts <= {Verdict.NOT_INSTALLED})


async def _run(cluster: ControlPlane, cases: list[Case]) -> list[Result]:
    results: list[Result] = []
    waiting = iter(cases)

    async def work() -> None:
        for case in waiting:
            results.append(result := await Switch(env, case).run())
            print(f"{case.title} ({case.tool}{', scaled' * case.scaled}): {result.verdict}", flush=True)
            if result.text:
                print(indent(result.text, "    "), flush=True)

    async with takeover_environment(cluster) as env, asyncio.TaskGroup() as group:
        for _ in range(AT_ONCE):
            group.create_task(work())
    return results


def _print_counts(results: list[Result]) -> None:
    for tool in TOOLS:
        if own := [result for result in results if result.case.tool == tool]:
            counts = Counter(result.verdict for result in own)
            verdicts = ", ".join(f"{counts[verdict]} {verdict}" for verdict in Verdict)
            compared = sum(len(result.case.commits) - 1 for result in own if result.verdict is Verdict.UNCHANGED)
            print(f"{tool}: {verdicts}; {compared} later commits compared")


if __name__ == "__main__":
    sys.exit(main())
