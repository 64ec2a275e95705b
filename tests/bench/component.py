"""A large Component in real time: from apply to Ready, passes at rest, and its deletion.

The webhooks run in a process of their own, as in production; the small Kubernetes API and the small Metacontroller run
in this one. On a busy machine, compare only CPU seconds and counts. The memory does not include the render process.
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

from hooks.clock import SystemClock, seeded
from hooks.component.manifests import crds, names
from hooks.http import AsyncClient
from hooks.local.kubernetes import KubernetesApi, kubeconfig
from hooks.local.metacontroller import Metacontroller
from hooks.manifests import composite_controllers
from hooks.stack.local import served
from tests.bench.figures import Figure
from tests.process.serve.process import Serve
from tests.support.component.user import User, blueprint, component, config_map

OBJECTS = 1000
WAVES = 10
PASSES = 5
PATIENCE = 600.0
CPU, MEMORY = "process_cpu_seconds_total", "process_resident_memory_bytes"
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

    async def timed(self, name: str, work: Awaitable[None], times: int = 1) -> list[Figure]:
        """Returns how long the work takes, and the CPU time of the webhooks."""
        cpu, began = await self.value(CPU), time.monotonic()
        await work
        seconds = time.monotonic() - began
        cpu = await self.value(CPU) - cpu
        return [Figure(name, seconds / times, "seconds"), Figure(f"{name}_cpu", cpu / times, "cpu-seconds")]


async def large_component() -> list[Figure]:
    """Applies and deletes a Component with many ConfigMaps in several waves."""
    async with AsyncExitStack() as opened:
        user, hooks = await start(opened)
        figures = [Figure("component_objects", OBJECTS, "objects")]
        figures += await hooks.timed("component_apply_to_ready", _apply(user))
        figures += await _at_rest(user, hooks)
        memory = await hooks.value(MEMORY)
        figures += await hooks.timed("component_delete_to_gone", _delete(user))
        memory = max(memory, await hooks.value(MEMORY))
        return [*figures, Figure("component_hooks_memory", memory / 1e6, "megabytes")]


async def _apply(user: User) -> None:
    size = OBJECTS // WAVES
    manifests = (config_map(f"config-{number}", apply_order=number // size) for number in range(OBJECTS))
    await user.apply(blueprint("large", *manifests), component("large"))
    await user.until_state("Ready", "large", within=PATIENCE)


async def _delete(user: User) -> None:
    await user.delete("Component", "large")
    await user.until_gone("Component", "large", within=PATIENCE)


async def _at_rest(user: User, hooks: Hooks) -> list[Figure]:
    """Calls the webhook as Metacontroller does."""
    parent = await user.live("Component", "large")
    call = {"controller": {}, "parent": parent, "children": {}, "related": {}, "finalizing": False}

    async def passes() -> None:
        for _ in range(PASSES):
            answer = await hooks.client.post(f"{hooks.url}/v2/components/sync", json=call)
            assert answer.json()["status"] == parent["status"], answer.text

    before = await hooks.requests()
    figures = await hooks.timed("component_pass_at_rest", passes(), PASSES)
    made = await hooks.requests() - before
    reads = made.pop("GET")
    return [
        *figures,
        Figure("component_pass_at_rest_reads", reads / PASSES, "requests"),
        Figure("component_pass_at_rest_writes", made.total() / PASSES, "requests"),
    ]


async def start(opened: AsyncExitStack) -> tuple[User, Hooks]:
    clock, folder = SystemClock(), Path(opened.enter_context(TemporaryDirectory()))
    api = KubernetesApi(clock, seeded(1))
    url = await served(opened, api.app)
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
    metacontroller = Metacontroller(composite_controllers(names(told["url"])), kube=kube, hooks=client, clock=clock)
    running = asyncio.ensure_future(metacontroller.run())
    opened.push_async_callback(_cancel, running)
    await metacontroller.started()
    return user, Hooks(client, told["url"], f"{told['watch']}/metrics", process.process.pid)


async def _cancel(task: asyncio.Future[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)
