"""The scenario `rest`: many idle objects, and webhooks that have just started.

The benchmark itself makes Metacontroller's calls. The "first wave" is the first call for each object.
"""

from __future__ import annotations

import asyncio
import gc
import json
import time
from math import ceil
from typing import NamedTuple
from uuid import UUID

from benchmarks.caller import Caller
from benchmarks.copies import PROJECTS, copy_address, create_originals, missing_copies, objects_of
from benchmarks.environment import BenchEnvironment, bench_environment
from benchmarks.figures import Figure, limited
from benchmarks.objects import for_each
from benchmarks.planes import WORKERS
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.settings import Settings
from hooks.fakes.metacontroller.token_bucket import TokenBucket
from tests.support.manifests import name_of
from tests.support.types import Object

LIMITS = {10_000: {"hooks_memory": 110, "first_wave_cloud_calls": 222}}
"""By the number of objects. Listing 10,000 resources takes 200 pages of 50, and the limit allows 11% more calls."""
PASSES = 2_000
"""The passes after the first wave. They must be many, because the kernel reports CPU time in steps of 10 ms."""
BURST = 20
"""The cloud accepts the default `rate-limit`, and this many calls at once. The real one documents no limit."""
ATTEMPTS = 30  # for each call that gets a 429


class Call(NamedTuple):
    path: str
    body: bytes
    status: Object  # the status that the reply must repeat


async def restart(size: int) -> list[Figure]:
    async with bench_environment() as env:
        calls = await _calls(env, size)
        gc.collect()
        env.cloud.limit = TokenBucket(1 / Settings().rate_limit, BURST)
        async with env.hooks() as hooks, Caller(hooks.port) as caller:
            start, memory_at_start = await hooks.work(), hooks.peak_memory()
            first_seconds = await _call_all(caller, calls)
            between = await hooks.work()
            seconds = sum([await _call_all(caller, calls[:PASSES]) for _ in range(ceil(PASSES / len(calls)))])
            first, later = between.since(start), (await hooks.work()).since(between)
            figures = [
                Figure("objects", len(calls), "objects"),
                Figure("first_wave", first_seconds, "seconds"),
                Figure("first_wave_cpu", first.cpu, "seconds"),
                Figure("first_wave_cloud_calls", first.cloud_calls, "calls"),
                Figure("first_wave_kubernetes_calls", first.reads + first.writes, "calls"),
                Figure("cloud_429", env.cloud.throttled, "calls", limit=0),
                Figure("cpu_per_pass", 1000 * later.cpu / later.passes, "ms"),
                Figure("pass_rate", later.passes / seconds, "per-second"),
                Figure("hooks_memory_at_start", memory_at_start, "MB"),
                Figure("hooks_memory", hooks.peak_memory(), "MB"),
            ]
    return limited(figures, **LIMITS.get(size, {}))


async def _calls(env: BenchEnvironment, size: int) -> list[Call]:
    """Returns one call for each object. The copies are not in the cluster, since an idle pass does not read it."""
    originals = await create_originals(env, PROJECTS)
    projects = {name_of(pair.project): pair.project for pair in originals}
    namespace = (await env.plane.kube.get("/api/v1/namespaces/default")).json()

    def call(item: Object) -> Call:
        related = {"Namespace.v1": {"default": namespace}}
        if owner := item["spec"].get("projectReference"):
            related[f"Project.{API_VERSION}"] = {f"default/{owner['name']}": projects[owner["name"]]}
            related[f"CloudServer.{API_VERSION}"] = {}
        body = {"controller": {}, "parent": item, "children": {}, "related": related, "finalizing": False}
        return Call(f"/v2/{item['kind'].lower()}s/sync", json.dumps(body).encode(), item["status"])

    copies = (
        copy_address(env, *wanted, str(UUID(int=number)))
        for number, wanted in enumerate(missing_copies(originals, size))
    )
    return [*map(call, objects_of(originals)), *map(call, copies)]


async def _call_all(caller: Caller, calls: list[Call]) -> float:
    """Makes each call, checks that its object stays as it is, and returns the seconds for all."""

    async def make(call: Call) -> None:
        for _ in range(ATTEMPTS):
            response = await caller.send("POST", call.path, call.body)
            if response.status != 429:
                break
            await asyncio.sleep(int(response.headers["retry-after"]))
        assert json.loads(response.body).get("status") == call.status, f"not at rest: {call.status} got {response}"

    began = time.monotonic()
    await for_each(calls, make, WORKERS)
    return time.monotonic() - began
