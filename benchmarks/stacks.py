"""The scenario `life`: creates and deletes stacks at once, in real time. A stack is a server and all that it needs."""

from __future__ import annotations

import time

from benchmarks.environment import BenchEnvironment, bench_environment
from benchmarks.figures import Figure, limited
from benchmarks.objects import for_each
from benchmarks.shipped import REPLICAS
from tests.support.stacks import stack_of


async def stacks(count: int, real: bool = False) -> list[Figure]:
    async with bench_environment(real) as env:
        return await live_stacks(env, count)


async def live_stacks(env: BenchEnvironment, count: int) -> list[Figure]:
    items = [item for number in range(count) for item in stack_of("full", f"shop-{number}")]
    async with (
        env.hooks(REPLICAS) as hooks,
        env.plane.metacontroller(hooks.port) as report,
        env.objects.watching(),
    ):
        async with hooks.measured(len(items)) as figures:
            began = time.monotonic()
            await for_each(items, env.objects.create)
            await env.objects.until_active(items)
            active = time.monotonic()
            assert env.resources() == len(items), f"{env.resources()} resources for {len(items)} objects"
            await for_each(items, env.objects.delete)
            await env.objects.until_gone(items)
            figures.append(Figure("to_active", active - began, "seconds"))
            figures.append(Figure("to_gone", time.monotonic() - active, "seconds"))
        assert not env.resources(), f"{env.resources()} resources are left in the cloud"
        figures += await report()
        return limited([*figures, *_all_requests(figures)], passes=23)


def _all_requests(figures: list[Figure]) -> list[Figure]:
    """Adds up the requests of the webhooks and of Metacontroller. Only the real Metacontroller counts its own."""
    values = {figure.name: figure.value for figure in figures}
    if "metacontroller_requests" not in values:
        return []
    of_hooks = values["kubernetes_reads"] + values["kubernetes_writes"]
    total = of_hooks + values["metacontroller_requests"] / values["objects"]
    is_large = values["objects"] > 200  # fewer objects share fewer reads, and Metacontroller's start counts
    return [Figure("kubernetes_requests", total, "per-object", limit=65 if is_large else None)]
