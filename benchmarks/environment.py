"""What the scenarios in real time share: the simulated cloud, a control plane, and the webhooks as a real process."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from benchmarks.caller import TOKEN, probing_customize
from benchmarks.figures import Figure
from benchmarks.objects import Objects, for_each
from benchmarks.planes import RealPlane, SmallPlane
from benchmarks.process import Metrics, Process, port_of, start_webhooks
from benchmarks.service import service
from hooks.cli.commands.local.stack import serve_app
from hooks.common.clock import SystemClock
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.fakes.metacontroller.token_bucket import TokenBucket
from tests.support.types import Object
from tests.support.waiting import until

HOOK_CALLS = "aruba_hook_duration_seconds_count"
KUBE_REQUESTS = "aruba_kubernetes_request_duration_seconds_count"


class CountingCloud:
    """The simulator at fast timings. It counts calls, and answers 429 to those beyond `limit`."""

    def __init__(self) -> None:
        self.simulator = Simulator(SystemClock(), timings=FAST)
        self.limit: TokenBucket | None = None
        self.failing_project: str | None = None
        """The ID of a project in which each create fails with 503."""
        self.calls = self.throttled = 0

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.calls += 1
        if self.failing_project and scope["method"] == "POST" and self.failing_project in scope["path"]:
            await Response(status_code=503)(scope, receive, send)
        elif self.limit is None or self.limit.allow(time.monotonic()):
            await self.simulator.app(scope, receive, send)
        else:
            self.throttled += 1
            await Response(status_code=429, headers={"Retry-After": "1"})(scope, receive, send)


class Work(NamedTuple):
    """What the webhooks have done so far. `bench_cpu` is the CPU time of this process, which runs the fakes."""

    cpu: float
    bench_cpu: float
    cloud_calls: float
    passes: float
    passes_with_429: float
    reads: float  # this and `writes` count requests to the Kubernetes API
    writes: float

    def since(self, before: Work) -> Work:
        return Work(*(now - then for now, then in zip(self, before, strict=True)))


class Hooks(NamedTuple):
    """The running webhooks of the Aruba operator."""

    replicas: list[Process]
    port: int
    cloud: CountingCloud

    def peak_memory(self) -> float:
        """Returns that of the largest replica."""
        return max(process.peak_memory() for process in self.replicas)

    async def work(self) -> Work:
        cpu = sum(process.cpu() for process in self.replicas)
        metrics = Metrics([sample for process in self.replicas for sample in await process.metrics()])
        passes = metrics.total(HOOK_CALLS, hook="sync finalize")  # a space means "or"
        busy = metrics.total(HOOK_CALLS, hook="sync finalize", outcome="busy limited overlap")  # all with status 429
        reads = metrics.total(KUBE_REQUESTS, verb="GET")
        writes = metrics.total(KUBE_REQUESTS) - reads
        return Work(cpu, time.process_time(), self.cloud.calls, passes, busy, reads, writes)

    async def _finished_work(self) -> Work:
        """Waits for the queued Events. A busy API server gets them long after their passes."""
        samples = []

        async def has_stopped_writing() -> bool:
            samples.append(await self.work())
            return len(samples) > 1 and samples[-1].writes == samples[-2].writes

        await until(has_stopped_writing, every=1)
        return samples[-2]

    @asynccontextmanager
    async def measured(self, objects: int) -> AsyncIterator[list[Figure]]:
        """Yields a list, and adds the cost of the block to it afterwards."""
        figures, before = [], await self.work()
        async with probing_customize(self.port) as seconds:
            yield figures
        work = (await self._finished_work()).since(before)
        figures += [
            Figure("objects", objects, "objects"),
            Figure("hooks_cpu", work.cpu, "seconds"),
            Figure("hooks_memory", self.peak_memory(), "MB"),
            Figure("kubernetes_reads", work.reads / objects, "per-object"),
            Figure("kubernetes_writes", work.writes / objects, "per-object"),
            Figure("passes", work.passes / objects, "per-object"),
            Figure("passes_with_429", 100 * work.passes_with_429 / work.passes, "percent"),
            Figure("cloud_calls", work.cloud_calls, "calls"),
            Figure("slowest_customize", max(seconds), "seconds", limit=1),
            Figure("bench_cpu", work.bench_cpu, "seconds"),
        ]


class BenchEnvironment(NamedTuple):
    """The simulated cloud and a control plane, for which `hooks` starts the webhooks."""

    folder: Path
    cloud: CountingCloud
    plane: SmallPlane | RealPlane
    objects: Objects
    config: dict[str, str]
    """The operator's settings."""

    @asynccontextmanager
    async def hooks(self, replicas: int = 1) -> AsyncIterator[Hooks]:
        """Starts `serve` as the chart does."""
        secret = {"client-id": "aruba-local", "client-secret": "aruba-local-secret", "hook-token": TOKEN}
        async with AsyncExitStack() as stack:
            processes, ports = [], []
            for number in range(replicas):
                folder, config = self.folder / f"hooks-{number}", self.config | {"replicas": str(replicas)}
                process, url = await start_webhooks(
                    stack, folder, config=config, secret=secret, kubeconfig=self.plane.kubeconfig
                )
                processes.append(process)
                ports.append(port_of(url))
            port = ports[0] if replicas == 1 else await stack.enter_async_context(service(ports))
            yield Hooks(processes, port, self.cloud)

    async def create_active(self, items: list[Object]) -> list[Object]:
        """Creates the objects, and returns them when they are Active. The webhooks and Metacontroller then stop."""
        async with self.hooks() as hooks, self.plane.metacontroller(hooks.port), self.objects.watching():
            await for_each(items, self.objects.create)
            await self.objects.until_active(items)
        return [await self.objects.get(item) for item in items]

    def resources(self) -> int:
        """Returns the number of resources that exist in the cloud."""
        world = self.cloud.simulator.world
        world.settle()
        return sum(resource.alive for resource in world.store)


@asynccontextmanager
async def bench_environment(real: bool = False) -> AsyncIterator[BenchEnvironment]:
    """Starts an empty cloud and an empty control plane."""
    async with AsyncExitStack() as stack:
        folder, cloud = Path(stack.enter_context(TemporaryDirectory(prefix="bench-"))), CountingCloud()
        url = await serve_app(stack, cloud)
        config = {"api-gateway": url, "keycloak-url": f"{url}/auth"}
        plane = await (RealPlane if real else SmallPlane).start(stack, folder)
        yield BenchEnvironment(folder, cloud, plane, Objects(plane.kube), config)
