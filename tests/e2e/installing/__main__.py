"""`make install-charts`: takes each chart below a folder through its life. Exits with 1 if one fails."""

from __future__ import annotations

import asyncio
import sys
import time
from argparse import ArgumentParser
from pathlib import Path

from hooks.component.model.names import GROUP
from tests.e2e.controlplane.cluster import Cluster, temporary
from tests.e2e.installed import PATHS
from tests.e2e.installing.absent import WITHOUT_WEBHOOKS
from tests.e2e.installing.life import live_through
from tests.e2e.rendering.compare import charts_below


def main() -> int:
    parser = ArgumentParser(prog="install-charts")
    parser.add_argument("folder")
    args = parser.parse_args()
    if not (charts := charts_below(args.folder)):
        parser.error(f'there is no Chart.yaml below "{args.folder}": name a folder with CHARTS=DIR')
    passed, waiting = 0, charts[::-1]
    while waiting:
        with temporary(WITHOUT_WEBHOOKS) as cluster:
            clean = True
            while waiting and clean:  # what a chart leaves must not change the result of the next
                passes = _passes(cluster, waiting.pop())
                passed += passes
                clean = passes and not asyncio.run(_has_definitions(cluster))
    print(f"{passed} passed; {len(charts) - passed} failed")
    return int(passed < len(charts))


def _passes(cluster: Cluster, chart: Path) -> bool:
    began = time.monotonic()
    try:
        runs = asyncio.run(live_through(cluster, chart))
    except AssertionError as fault:
        print(f"{chart}: FAILED: {fault}", flush=True)
        return False
    counts = ", ".join(f"{name} {len(ran)}" for name, ran in runs.items())
    print(f"{chart}: passed in {time.monotonic() - began:.0f} s, hook runs: {counts}", flush=True)
    return True


async def _has_definitions(cluster: Cluster) -> bool:
    """Says whether there are CRDs other than those of the operator and of Metacontroller."""
    async with cluster.client() as kube:
        found = (await kube.get(PATHS["CustomResourceDefinition"])).json()["items"]
    return any(item["spec"]["group"] not in (GROUP, "metacontroller.k8s.io") for item in found)


if __name__ == "__main__":
    sys.exit(main())
