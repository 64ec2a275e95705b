"""Counts what the groups of kinds cost a stack that uses none of them: first without any group, then with all."""

from __future__ import annotations

import asyncio
from collections import Counter

from benchmarks.figures import Figure
from hooks.common.clock import seeded_random
from hooks.common.http import Request, Response
from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, KUBE, running_system

SEEDS = range(2)
IDLE_SECONDS = 5700.0
"""A multiple of the resync period (300 s) and of the time between checks (285 s, which is 95 % of listing-age)."""
HOSTS = {KUBE: "kubernetes", CLOUD: "cloud"}


async def groups() -> list[Figure]:
    off, on = [await _requests(names) for names in (kinds.CORE_KINDS, list(kinds.KINDS))]
    figures = []
    for key in sorted(off):
        figures += [
            Figure(f"{key}_without", off[key] / len(SEEDS), "requests"),
            Figure(f"{key}_with_all", on[key] / len(SEEDS), "requests"),
            # The groups may add a quarter to a creation and deletion, and nothing at rest.
            Figure(f"{key}_ratio", on[key] / off[key], "times", limit=1.25 if key.startswith("life") else 1),
        ]
    return figures


async def _requests(names: list[str]) -> Counter[str]:
    counts: Counter[str] = Counter()
    for seed in SEEDS:
        counts += await _count_for_one_stack(names, seed)
    return counts


async def _count_for_one_stack(names: list[str], seed: int) -> Counter[str]:
    """Counts the requests of the webhooks and of Metacontroller, without watches."""
    counts, phase, items = Counter(), "start", stack_of("full")
    seeded_random(seed).shuffle(items)
    async with running_system(timings=REALISTIC, seed=seed, kinds=names) as system:
        pass_on = system.net.handle_async_request

        async def counted(request: Request) -> Response:
            if request.url.host in HOSTS and "watch" not in request.url.params and "x-user" not in request.headers:
                counts[f"{phase}_{HOSTS[request.url.host]}"] += 1
            return await pass_on(request)

        await asyncio.sleep(30)  # the requests of the start do not count
        system.kube.headers["x-user"] = "yes"  # marks the test's own requests, which do not count
        system.net.handle_async_request = counted
        phase = "life"  # creation and deletion
        await system.apply(*items)
        await system.until(lambda: all_active_and_ready(system), within=600, every=5)
        await asyncio.sleep(60)  # late requests still count for the creation
        phase = "rest"
        await asyncio.sleep(IDLE_SECONDS)
        phase = "life"
        for item in (entry for entry in items if seed % 2 or entry["kind"] == "Project"):  # both ways to delete a stack
            await system.delete(item["kind"], item["metadata"]["name"])
        await system.until(system.all_gone, within=600, every=5)
    return counts
