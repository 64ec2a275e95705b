"""Measures how long a new ElasticIP (an address) needs while another Namespace has 1,500 whose creates fail."""

from __future__ import annotations

import asyncio
import time
from statistics import median

from benchmarks.environment import BenchEnvironment, bench_environment
from benchmarks.figures import Figure
from benchmarks.objects import PATHS, for_each
from hooks.aruba.settings import Settings
from tests.support.manifests import project
from tests.support.noisy_neighbor import NOISY_NAMESPACE, NoisyNeighbor, address
from tests.support.system import running_system

FAILING = 1500
ARRIVAL_TIMES = (0.0, 3.0, 7.5, 15.0, 30.0, 45.3, 60.5, 64.0)
"""Seconds after the failing addresses at which an address arrives. After a minute, the first creates are repeated."""
LATER_ADDRESSES = 8
"""Addresses that arrive in real time, ten seconds apart, once each failing address has had its first passes."""


async def fairness() -> list[Figure]:
    """In virtual time, where passes cost nothing. So it shows how the rate limit is shared."""
    async with running_system(environ={"ARUBA_LOG_LEVEL": "error"}) as system:
        neighbour = NoisyNeighbor(system)
        usual = await neighbour.prepare()
        began, before = system.clock.monotonic(), neighbour.requests
        await neighbour.apply_elastic_ips(FAILING)
        times = []
        for at in ARRIVAL_TIMES:
            await asyncio.sleep(max(0.0, began + at - system.clock.monotonic()))
            times.append(await neighbour.time_to_active())
        rate = (neighbour.requests - before) / (system.clock.monotonic() - began)
    return [
        Figure("fairness_failing_objects", FAILING, "objects"),
        Figure("fairness_usual_to_active", usual, "seconds"),
        Figure("fairness_slowest_to_active", max(times), "seconds"),
        Figure("fairness_ratio", max(times) / usual, "of-usual-time", limit=2),
        Figure("fairness_rate_used", rate / Settings().rate_limit, "of-rate-limit"),
    ]


async def noisy_neighbour(size: int, real: bool = False) -> list[Figure]:
    """In real time, where the failing addresses also take CPU and fill Metacontroller's queue."""
    async with (
        bench_environment(real) as env,
        env.hooks() as hooks,
        env.plane.metacontroller(hooks.port),
        env.objects.watching(),
    ):
        projects = [project("broken"), project("healthy")]
        await for_each(projects, env.objects.create)
        await env.objects.until_active(projects)
        env.cloud.failing_project = (await env.objects.get(projects[0]))["status"]["resourceID"]
        usual = median([await _time_to_active(env, f"usual-{number}", after=1) for number in range(3)])

        kube, path = env.plane.kube, PATHS["ElasticIP"].replace("/default/", f"/{NOISY_NAMESPACE}/")
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NOISY_NAMESPACE}}
        (await kube.post("/api/v1/namespaces", json=namespace)).raise_for_status()

        async def create(number: int) -> None:
            item = address(f"failing-{number}", NOISY_NAMESPACE, "broken")
            (await kube.post(path, json=item, timeout=None)).raise_for_status()

        await for_each(range(size), create)
        behind = await _time_to_active(env, "behind", after=0)  # it arrives behind all failing addresses in the queue
        later = [await _time_to_active(env, f"later-{number}", after=10) for number in range(LATER_ADDRESSES)]
    return [
        Figure("objects", size, "objects"),
        Figure("usual_to_active", usual, "seconds"),
        Figure("behind_to_active", behind, "seconds"),
        Figure("later_to_active", max(later), "seconds"),
        Figure("later_ratio", max(later) / usual, "of-usual-time", limit=2),
    ]


async def _time_to_active(env: BenchEnvironment, name: str, after: float) -> float:
    await asyncio.sleep(after)
    item, began = address(name, "default", "healthy"), time.monotonic()
    await env.objects.create(item)
    await env.objects.until_active([item])
    return time.monotonic() - began
