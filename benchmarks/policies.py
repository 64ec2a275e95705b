"""The scenarios that measure what the access policies add to the CPU time of the real control plane."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext
from itertools import cycle

from benchmarks.environment import bench_environment
from benchmarks.figures import Figure
from benchmarks.rivals import loads
from benchmarks.rivals.cluster import bench_cluster
from benchmarks.rivals.comparisons import PHASES, Run, medians
from benchmarks.rivals.measurement import prepare_measurement
from benchmarks.rivals.ours import ours
from benchmarks.stacks import live_stacks
from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import apply
from tests.e2e.metacontroller import COLLECTION_PATHS

LIMIT = 1.1
RELOAD_SECONDS = 2
"""The API server looks for changed policies once a second."""
_ORDERS = cycle((("with", "without"), ("without", "with")))  # so that neither side always gets the newer control plane


async def cloud_policies(count: int) -> list[Figure]:
    """Runs `life` with the policies, that for tenants included, and without them."""

    async def once() -> Run:
        run = Run()
        for side in next(_ORDERS):
            async with bench_environment(real=True) as env, _as_side(side, env.plane.kube):
                run.add(side, [figure for figure in await live_stacks(env, count) if figure.name == "plane_cpu"])
        run.ratio("plane_cpu_to_without", ["with_plane_cpu"], ["without_plane_cpu"], LIMIT)
        return run

    return await medians(once)


async def component_policies(count: int) -> list[Figure]:
    """Runs `small` with the policy and without it."""
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, loads.small(count))
        names = [f"{phase}_cpu_plane" for phase in PHASES]

        async def once() -> Run:
            run = Run()
            for side in next(_ORDERS):
                async with _as_side(side, bench.admin.client), measurement.started(ours) as operator:
                    run.add(side, [figure for figure in await measurement.all_phases(operator) if figure.name in names])
            cpu = ([f"{side}_{name}" for name in names] for side in ("with", "without"))
            run.ratio("plane_cpu_to_without", *cpu, LIMIT)
            return run

        return await medians(once)


def _as_side(side: str, kube: AsyncClient) -> AbstractAsyncContextManager[None]:
    return _without_policies(kube) if side == "without" else nullcontext()


@asynccontextmanager
async def _without_policies(kube: AsyncClient) -> AsyncIterator[None]:
    path = COLLECTION_PATHS["ValidatingAdmissionPolicy"]
    policies = (await kube.get(path)).json()
    assert policies["items"], "the cluster has no policies to compare with"
    (await kube.delete(path)).raise_for_status()
    await asyncio.sleep(RELOAD_SECONDS)
    yield
    for item in policies["items"]:
        head = {"apiVersion": policies["apiVersion"], "kind": "ValidatingAdmissionPolicy"}
        await apply(kube, path, head | {"metadata": {"name": item["metadata"]["name"]}, "spec": item["spec"]})
    await asyncio.sleep(RELOAD_SECONDS)
