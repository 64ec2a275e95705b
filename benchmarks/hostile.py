"""A real `serve` process under forged calls, slow connections and very large bodies. It reads `/proc`."""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple
from urllib.parse import urlsplit

from benchmarks.figures import Figure
from benchmarks.process import Process, start_webhooks
from hooks.aruba.names import operator_names
from hooks.cli.commands.local.stack import serve_app, start_task
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import composite_controllers
from tests.support import kinds
from tests.support.forged_calls import HookCall, HookCallRecorder, mutated_calls
from tests.support.system import CLOUD_FOR_TESTS, KUBE, System

FORGED_CALLS = 10_000
SLOW_CONNECTIONS = 300
PARALLEL_CALLERS = 8
TOKEN = "token-of-the-bench-0123456789abcdef"
INCOMPLETE_REQUESTS = (
    b"GET /healthz HTTP/1.1\r\nSlow: ",
    b"GET /",
    b"POST /v2/vpcs/sync HTTP/1.1\r\nContent-Length: 9999\r\n\r\n",
)


class Target(NamedTuple):
    """The `serve` process with its system, and real webhook calls from which the forged calls are derived."""

    system: System
    serve: Process
    client: AsyncClient
    real: list[HookCall]

    def megabytes(self, name: str = "VmRSS") -> float:
        """Returns the resident memory of `serve`, or with `VmHWM` its peak."""
        return int(Path(f"/proc/{self.serve.child.pid}/status").read_text().split(f"{name}:")[1].split()[0]) / 1024


async def hostile() -> list[Figure]:
    """The goal: no 5xx, no write to the cloud, and memory within 20 % of what it was."""
    async with _target() as target:
        writes, before = len(await target.system.writes()), target.megabytes()
        urls = [str(target.client.base_url), f"http://127.0.0.1:{target.serve.metrics_port}"]
        async with asyncio.TaskGroup() as group:
            slow = [
                # Both ports get each kind of incomplete request.
                group.create_task(_send_slowly(urls[n % 2], INCOMPLETE_REQUESTS[n % 3]))
                for n in range(SLOW_CONNECTIONS)
            ]
            codes = await _send(target, mutated_calls(target.real, FORGED_CALLS))
            after = target.megabytes()
            for task in slow:
                task.cancel()
        sys.stderr.writelines(
            f"{line}\n" for line in target.serve.log.read_text().splitlines() if '"exception"' in line
        )
        return [
            Figure("hostile_bodies", codes.total(), "calls"),
            Figure("hostile_refused", codes[400], "calls"),
            Figure("hostile_5xx", sum(count for code, count in codes.items() if code >= 500), "calls", limit=0),
            Figure("hostile_cloud_writes", len(await target.system.writes()) - writes, "calls", limit=0),
            Figure("hostile_rss_before", before, "MB"),
            Figure("hostile_rss_after", after, "MB"),
            Figure("hostile_rss_ratio", after / before, "of-before", limit=1.2),
            *await _measure_large_body(
                target, "annotated_children", children=240, annotations={f"k{n}": "v" for n in range(17_000)}
            ),
            *await _measure_large_body(
                target, "5000_children", children=5000, annotations={"last-applied": "x" * 1000}
            ),
        ]


@asynccontextmanager
async def _target() -> AsyncIterator[Target]:
    """Records the calls for creating and deleting a stack. Leaves a second stack Active, without Metacontroller."""
    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        system, clock, recorder = System(), SystemClock(), HookCallRecorder()
        system.kubernetes, system.simulator = KubernetesApi(clock, seeded_random(0)), Simulator(clock, timings=FAST)
        system.net.hosts |= {KUBE: system.kubernetes.app, CLOUD_FOR_TESTS: system.simulator.app}
        await system.prepare()
        cloud = await serve_app(stack, system.simulator.app)
        (folder / "kubeconfig").write_text(kubeconfig(await serve_app(stack, system.kubernetes.app)))
        stack.push_async_callback(system.kubernetes.aclose)
        serve, url = await start_webhooks(
            stack,
            folder,
            config={"api-gateway": cloud, "keycloak-url": f"{cloud}/auth"},
            secret={"client-id": "aruba-local", "client-secret": "aruba-local-secret", "hook-token": TOKEN},
            kubeconfig=folder / "kubeconfig",
        )
        client = AsyncClient(base_url=url, headers={"Authorization": f"Bearer {TOKEN}"}, timeout=120)
        await stack.enter_async_context(client)
        client.event_hooks["request"].append(recorder)
        controllers = composite_controllers(operator_names(system.catalog, url))
        async with AsyncExitStack() as recording:
            start_task(recording, Metacontroller(controllers, kube=system.kube, hooks=client, clock=clock).run())
            await kinds.create_subject(system, "CloudServer")
            await system.delete("Project", kinds.name("Project"))
            await system.until(system.all_gone)
            await kinds.create_subject(system, "CloudServer")
        client.event_hooks["request"].clear()
        yield Target(system, serve, client, recorder.calls)


async def _send_slowly(url: str, beginning: bytes) -> None:
    """Sends one byte a second, and connects again whenever the server closes the connection."""
    address = urlsplit(url)
    while True:
        reader, writer = await asyncio.open_connection(address.hostname, address.port)
        try:
            writer.write(beginning)
            while not (writer.is_closing() or reader.at_eof()):
                writer.write(b"a")
                await asyncio.sleep(1)
        finally:
            writer.close()


async def _send(target: Target, calls: Iterable[HookCall]) -> Counter[int]:
    codes, rest = Counter[int](), iter(calls)

    async def caller() -> None:
        for path, body in rest:
            response = await target.client.post(path, content=body)
            codes[response.status_code] += 1

    await asyncio.gather(*(caller() for _ in range(PARALLEL_CALLERS)))
    return codes


async def _measure_large_body(target: Target, name: str, children: int, annotations: dict[str, str]) -> list[Figure]:
    """Sends a Project's finalize call with copies of a real child."""
    path, text = next(call for call in target.real if call.path == "/v2/projects/finalize")
    body = json.loads(text)
    vpcs = body["related"]["VPC.arubacloud.com/v1alpha1"]
    _, child = vpcs.popitem()
    child["metadata"]["annotations"] |= annotations
    vpcs |= {f"default/net-{n}": child for n in range(children)}
    text, began = json.dumps(body).encode(), target.serve.cpu()
    sending = asyncio.create_task(_send(target, [HookCall(path, text)]))
    slowest = 0.0
    while not sending.done():
        sent = time.monotonic()
        await target.client.get("/healthz")
        slowest = max(slowest, time.monotonic() - sent)
        await asyncio.sleep(0.05)
    assert set(sending.result()) <= {200, 429}, sending.result()  # 429: the Project of this call is gone
    return [
        Figure(f"{name}_body", len(text) / 2**20, "MB"),
        Figure(f"{name}_cpu", target.serve.cpu() - began, "seconds"),
        Figure(f"{name}_peak_rss", target.megabytes("VmHWM"), "MB"),
        Figure(f"{name}_slowest_probe", slowest, "seconds"),
    ]
