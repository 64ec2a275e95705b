"""The scenario `idle`: the cloud calls per period for idle objects, and the cost of one pass without changes."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Awaitable, Callable, MutableMapping
from typing import Any

from benchmarks.figures import Figure
from tests.support.manifests import cloud_object, project, ref
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, System, running_system

Message = MutableMapping[str, Any]
App = Callable[..., Awaitable[None]]
OBJECTS = 200
FIREWALLS = 10  # projects with a VPC, a subnet, a group and two rules
PERIOD = 300.0  # seconds between two resyncs
PERIODS = 3
ROUNDS = 300  # calls over which the CPU time is averaged
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0"


async def at_rest() -> list[Figure]:
    """Creates one project with key pairs and elastic IPs, and waits until all are idle."""
    async with running_system() as system:
        await system.apply(project(), *map(_address_or_key_pair, range(OBJECTS - 1)))
        await system.until(system.all_active, within=600, every=1.0)
        await asyncio.sleep(PERIOD)
        before, hooks = len(await system.admin("GET", "calls")), system.metacontroller.calls.total()
        await asyncio.sleep(PERIOD * PERIODS)
        calls = len(await system.admin("GET", "calls")) - before
        hooks = system.metacontroller.calls.total() - hooks
        figures = [
            Figure("objects_at_rest", OBJECTS, "objects"),
            Figure("cloud_calls_at_rest", calls / PERIODS, "calls-per-300s"),
            Figure("hook_calls_at_rest", hooks / PERIODS, "calls-per-300s"),
            *await _idle_pass(system),
        ]
    return [*figures, await _firewalls_at_rest()]


async def _firewalls_at_rest() -> Figure:
    """Each group lists its rules. It should share that listing with the passes of the rules."""
    async with running_system() as system:
        for number in range(FIREWALLS):
            await system.apply(*stack_of("network", f"site{number}"))
        await system.until(system.all_active, within=600, every=1.0)
        await asyncio.sleep(PERIOD)
        before = len(await system.admin("GET", "calls"))
        await asyncio.sleep(PERIOD * PERIODS)
        calls = len(await system.admin("GET", "calls")) - before
    return Figure("firewall_calls_at_rest", calls / PERIODS / FIREWALLS, "calls-per-network-and-300s")


def _address_or_key_pair(number: int) -> dict[str, Any]:
    spec = {"tenant": "t-100", "projectReference": ref("prj-a")}
    if number % 2:
        return cloud_object("ElasticIP", f"ip-{number}", spec)
    return cloud_object("KeyPair", f"key-{number}", {**spec, "value": f"{KEY} {number}"})


async def _idle_pass(system: System) -> list[Figure]:
    """Compares one reconcile of an Active object, from request to response, with just decoding the request."""
    parent = await system.get("ElasticIP", "ip-1")
    owner = await system.get("Project", "prj-a")
    related = {"Project.arubacloud.com/v1alpha1": {"default/prj-a": owner}}
    call = {"controller": {}, "parent": parent, "children": {}, "related": related, "finalizing": False}
    body = json.dumps(call).encode()
    pass_seconds = await _seconds_per_pass(system.net.hosts[HOOKS], "/v2/elasticips/sync", body)
    began = time.process_time()
    for _ in range(ROUNDS):
        json.loads(body)
    decode_seconds = (time.process_time() - began) / ROUNDS
    return [
        Figure("idle_pass", pass_seconds * 1e6, "microseconds"),
        Figure("idle_pass_ratio", pass_seconds / decode_seconds, "of-plain-json-decode"),
    ]


async def _seconds_per_pass(app: App, path: str, body: bytes) -> float:
    statuses = [await _post(app, path, body) for _ in range(3)]  # a warm-up, which is not timed
    assert set(statuses) == {200}, statuses
    began = time.process_time()
    for _ in range(ROUNDS):
        await _post(app, path, body)
    return (time.process_time() - began) / ROUNDS


async def _post(app: App, path: str, body: bytes) -> int:
    """Calls the app without a network."""
    seen: list[Message] = []
    inbox = [{"type": "http.request", "body": body, "more_body": False}]

    async def receive() -> Message:
        return inbox.pop() if inbox else {"type": "http.disconnect"}

    async def send(message: Message) -> None:
        seen.append(message)

    headers = [(b"content-type", b"application/json"), (b"content-length", str(len(body)).encode())]
    scope = {
        "type": "http",
        "asgi": {"version": "3.0"},
        "http_version": "1.1",
        "method": "POST",
        "scheme": "http",
        "path": path,
        "raw_path": path.encode(),
        "query_string": b"",
        "root_path": "",
        "headers": headers,
        "state": {},
    }
    await app(scope, receive, send)
    return int(seen[0]["status"])
