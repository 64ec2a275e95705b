"""What the groups of kinds cost a stack that uses none of them: the same life without any group, and with all."""

from __future__ import annotations

import asyncio
from collections import Counter

from hooks.clock import seeded
from hooks.http import Request, Response
from hooks.local.kubernetes import KubernetesApi
from hooks.simulator import REALISTIC
from tests.bench.figures import Figure
from tests.support import kinds
from tests.support.apply_and_delete import all_settled
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, KUBE, running_system
from tests.support.time import LoopClock

SEEDS = range(3)
REST = 3000.0
HOSTS = {KUBE: "kubernetes", CLOUD: "cloud"}


async def groups() -> list[Figure]:
    off, on = [await _requests(names) for names in (kinds.ALWAYS, list(kinds.KINDS))]
    figures = []
    for key in sorted(off):
        figures += [
            Figure(f"{key}_without", off[key] / len(SEEDS), "requests"),
            Figure(f"{key}_with_all", on[key] / len(SEEDS), "requests"),
            Figure(f"{key}_ratio", on[key] / off[key], "times", 1.25 if key.startswith("life") else 1),
        ]
    return figures


async def _requests(names: list[str]) -> Counter[str]:
    counts: Counter[str] = Counter()
    for seed in SEEDS:
        counts += await _one_life(names, seed)
    return counts


async def _one_life(names: list[str], seed: int) -> Counter[str]:
    """Counts the requests of the webhooks and of Metacontroller, without watches."""
    counts, phase, items = Counter(), "start", stack_of("full")
    seeded(seed).shuffle(items)
    api = KubernetesApi(LoopClock(), uids := seeded(seed))
    async with running_system(timings=REALISTIC, seed=seed, kinds=names, kubernetes=api) as system:
        pass_on = system.net.handle_async_request

        async def counted(request: Request) -> Response:
            if request.url.host in HOSTS and "watch" not in request.url.params and "x-user" not in request.headers:
                counts[f"{phase}_{HOSTS[request.url.host]}"] += 1
            return await pass_on(request)

        await asyncio.sleep(30)
        uids.seed(seed + 1000)  # the times of an object's lookups follow from its UID
        system.kube.headers["x-user"] = "yes"
        system.net.handle_async_request = counted
        phase = "life"
        await system.apply(*items)
        await system.until(lambda: all_settled(system), within=600, every=5)
        await asyncio.sleep(60)
        phase = "rest"
        await asyncio.sleep(REST)
        phase = "life"
        await system.delete("Project", next(one["metadata"]["name"] for one in items if one["kind"] == "Project"))
        await system.until(system.all_gone, within=600, every=5)
    return counts
