"""`make install-charts`: installs, upgrades and deletes each chart below a folder. Exits with 1 if one fails."""

from __future__ import annotations

import asyncio
import sys
import time
from argparse import ArgumentParser
from pathlib import Path

from comparisons.installing.checker import check_chart
from comparisons.rendering.compare import charts_below
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.names import GROUP
from tests.e2e.controlplane.cluster import WITHOUT_WEBHOOKS, ControlPlane, temporary_control_plane
from tests.e2e.metacontroller import COLLECTION_PATHS


def main() -> int:
    parser = ArgumentParser(prog="install-charts")
    parser.add_argument("folder")
    args = parser.parse_args()
    if not (charts := charts_below(args.folder)):
        parser.error(f'there is no Chart.yaml below "{args.folder}": name a folder with CHARTS=DIR')
    passed, waiting = 0, charts[::-1]  # `pop` takes the last
    while waiting:
        with temporary_control_plane(WITHOUT_WEBHOOKS) as cluster:
            clean = True
            while waiting and clean:  # what a chart leaves must not change the result of the next
                passes = _passes(cluster, waiting.pop())
                passed += passes
                clean = passes and not asyncio.run(_has_definitions(cluster))
    print(f"{passed} passed; {len(charts) - passed} failed")
    return int(passed < len(charts))


def _passes(cluster: ControlPlane, chart: Path) -> bool:
    began = time.monotonic()
    try:
        runs = asyncio.run(check_chart(cluster, chart))
    except (AssertionError, RequestFailed) as fault:
        print(f"{chart}: FAILED: {fault}", flush=True)
        return False
    counts = ", ".join(f"{name} {len(ran)}" for name, ran in runs.items())
    print(f"{chart}: passed in {time.monotonic() - began:.0f} s, hook runs: {counts}", flush=True)
    return True


async def _has_definitions(cluster: ControlPlane) -> bool:
    """Says whether there are CRDs other than those of the operator and of Metacontroller."""
    async with cluster.client() as kube:
        found = (await kube.get(COLLECTION_PATHS["CustomResourceDefinition"])).json()["items"]
    return any(item["spec"]["group"] not in (GROUP, "metacontroller.k8s.io") for item in found)


if __name__ == "__main__":
    sys.exit(main())
