"""Runs the Component operator in real time, on the control plane of local mode.

The webhooks run in a process of their own, as in production; the small Kubernetes API and the small Metacontroller run
in this one. On a busy machine, compare only CPU seconds and counts.
"""

from __future__ import annotations

import asyncio
import re
import time
from collections import Counter
from collections.abc import Awaitable
from contextlib import AsyncExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from hooks.cli.local.stack import serve_app
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.component.manifests import crds, names
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import all_controllers
from tests.bench.figures import Figure
from tests.process.serve.process import Serve
from tests.support.component.user import User

PATIENCE = 600.0
CPU = "process_cpu_seconds_total"
REQUESTS = re.compile(r'^component_kubernetes_request_duration_seconds_count\{.*verb="(\w+)".*\} (\S+)$', re.MULTILINE)


class Hooks(NamedTuple):
    """The process of the webhooks, and its metrics."""

    client: AsyncClient
    url: str
    metrics: str
    pid: int

    async def value(self, name: str) -> float:
        """Returns a metric without labels."""
        return float((await self._read()).split(f"\n{name} ")[1].split("\n")[0])

    async def requests(self) -> Counter[str]:
        """Returns the number of requests to the Kubernetes API by method."""
        found: Counter[str] = Counter()
        for method, count in REQUESTS.findall(await self._read()):
            found[method] += int(float(count))
        return found

    async def _read(self) -> str:
        return (await self.client.get(self.metrics)).text

    async def timed(self, name: str, work: Awaitable[None]) -> list[Figure]:
        """Returns how long the work takes, and the CPU time of the webhooks."""
        cpu, began = await self.value(CPU), time.monotonic()
        await work
        seconds = time.monotonic() - began
        cpu = await self.value(CPU) - cpu
        return [Figure(name, seconds, "seconds"), Figure(f"{name}_cpu", cpu, "cpu-seconds")]


async def start(opened: AsyncExitStack) -> tuple[User, Hooks]:
    clock, folder = SystemClock(), Path(opened.enter_context(TemporaryDirectory()))
    api = KubernetesApi(clock, seeded_random(1))
    url = await serve_app(opened, api.app)
    opened.push_async_callback(api.aclose)  # ends open watches first, because the server waits for them
    config = folder / "kubeconfig"
    config.write_text(kubeconfig(url))
    process = Serve(folder, "--operator", "component", secret={}, kubeconfig=config)
    opened.callback(process.stop)
    told = await asyncio.to_thread(process.serving)
    kube = await opened.enter_async_context(AsyncClient(base_url=url, timeout=60))
    user = User(kube, clock, lambda: "\n".join(process.lines[-20:]))
    await user.apply(*crds())
    client = await opened.enter_async_context(AsyncClient(timeout=None))
    metacontroller = Metacontroller(all_controllers(names(told["url"])), kube=kube, hooks=client, clock=clock)
    running = asyncio.ensure_future(metacontroller.run())
    opened.push_async_callback(_cancel, running)
    await metacontroller.started()
    return user, Hooks(client, told["url"], f"{told['watch']}/metrics", process.process.pid)


async def _cancel(task: asyncio.Future[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)
