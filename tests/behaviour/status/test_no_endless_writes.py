"""Webhooks must not cause endless status writes.

They often get an object from before their last answer (mc §3.5). Two answers could then overwrite each other, and each
write triggers the next call.
"""

from __future__ import annotations

import asyncio
import itertools
import json
from collections.abc import Callable, Coroutine
from typing import Any

import pytest
from starlette.responses import JSONResponse

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support.manifests import project, vpc
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller, manual_calls
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, System, running_system
from tests.support.tenants import last_request_number

LATENCY = 0.004
"""Seconds that every request takes, as between pods."""


class Counter:
    """Counts webhook calls. After `most` calls it disconnects the webhooks, so that an endless loop ends."""

    def __init__(self, system: System, most: int) -> None:
        self.calls = 0
        self._system, self._most = system, most
        self._app: Callable[..., Coroutine[Any, Any, None]] = system.net.hosts[HOOKS]
        system.net.hosts[HOOKS] = self

    async def __call__(self, *exchange: Any) -> None:
        self.calls += 1
        if self.calls > self._most:
            self._system.net.cut(HOOKS)
            return
        await self._app(*exchange)


async def test_a_throttled_create_causes_few_calls() -> None:
    """The first POST gets a 429 while an event of the operator's own PATCH is on its way."""
    async with running_system() as system:
        counter = Counter(system, 200)
        then = {"status": 429}
        await system.inject_faults({"match": {"method": "POST", "path": "projects$"}, "times": None, "then": then})
        await system.apply(project())
        await asyncio.sleep(30)
        assert counter.calls < 40


async def test_a_parent_that_waits_for_its_children_causes_few_calls() -> None:
    """The server needs about twenty seconds to be deleted. Nothing changes in this time, so nothing is written."""
    async with running_system(timings=REALISTIC) as system:
        system.net.latency = LATENCY
        await system.apply(*stack_of("server"))
        await system.until(system.all_active, within=300, every=1)
        counter = Counter(system, 300)
        await system.delete("Project", "shop")
        await asyncio.sleep(15)
        assert counter.calls < 100


async def test_a_create_on_a_slow_network_causes_few_calls() -> None:
    async with running_system() as system:
        system.net.latency = LATENCY
        counter = Counter(system, 200)
        await system.apply(project(), vpc())
        await system.until(system.all_active)
        await asyncio.sleep(30)
        assert counter.calls < 40


def failing(system: System) -> None:
    """Answers 503 to every GET, each time with another trace ID, as real gateways do."""
    cloud, count = system.net.hosts[CLOUD], itertools.count()

    async def app(scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] != "GET":
            await cloud(scope, receive, send)
            return
        problem = {
            "title": "Service Unavailable",
            "status": 503,
            "traceId": f"00-{next(count):032x}-0123456789abcdef-00",
        }
        await JSONResponse(problem, 503, media_type="application/problem+json")(scope, receive, send)

    system.net.hosts[CLOUD] = app


async def test_an_outage_with_changing_messages_causes_few_calls() -> None:
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")
        await system.apply(project(), vpc())
        await system.until(lambda: _phase(system, "Provisioning"))
        failing(system)
        counter = Counter(system, 300)
        await asyncio.sleep(60)
        assert counter.calls < 40


async def _phase(system: System, phase: str) -> bool:
    return (await system.status("VPC", "net-a")).get("phase") == phase


@pytest.mark.quick
@pytest.mark.parametrize("kind", ["VPC", "CloudServer"])
@pytest.mark.field_case(17)
async def test_a_hundred_passes_change_nothing(kind: str) -> None:
    """The passes span several readings of the cloud. Only the time until the next pass may differ."""
    async with manual_calls(kind, settled=True, environ={"ARUBA_LISTING_AGE": "20s"}) as caller:
        await caller.write_status((await caller.sync()).status)
        before, since = await caller.parent(), await last_request_number(caller.system)
        replies = set()
        for _ in range(100):
            answer = await caller.sync()
            assert answer.status == before["status"]
            replies.add(json.dumps(answer.body | {"resyncAfterSeconds": 0}))
            await asyncio.sleep(1)
        assert len(replies) == 1
        assert await caller.parent() == before
        assert len(await caller.system.calls(since)) >= 4
        assert await caller.system.writes(since) == []


@pytest.mark.field_case(17)
async def test_two_ready_statuses_do_not_replace_each_other_without_end() -> None:
    """Two replicas have each reported Active, with other times. Each call shows the version before the last write."""
    async with manual_calls("VPC", settled=True) as caller:
        shown = await caller.parent()
        conditions = [
            condition | {"lastTransitionTime": "2026-07-01T07:00:00Z"} for condition in shown["status"]["conditions"]
        ]
        await caller.write_status(shown["status"] | {"conditions": conditions})
        for _ in range(10):
            answer, shown = await caller.call("sync", shown), await caller.parent()
            if answer.code == 429:
                break
            await caller.write_status(answer.status)
        assert answer.code == 429
        assert (await caller.sync()).status == shown["status"]


@pytest.mark.parametrize("theirs", ["example.com/hold", "metacontroller.io/decoratorcontroller-backup"])
@pytest.mark.field_case(17)
async def test_two_statuses_of_a_released_object_do_not_replace_each_other_without_end(theirs: str) -> None:
    """Another finalizer keeps the object, so Metacontroller still calls `finalize` and stores its status."""
    async with running_system() as system:
        held = project()
        held["metadata"]["finalizers"] = [theirs]
        await system.apply(held)
        await system.until(system.all_active)
        await system.delete("Project", held["metadata"]["name"])
        await asyncio.sleep(30)
        system.net.cut(HOOKS)
        system.start_hooks(MANUAL_HOOKS)
        caller = HookCaller(system, "Project", held["metadata"]["name"])
        shown = await caller.parent()
        assert shown["metadata"]["finalizers"] == [theirs]
        await caller.write_status(shown["status"] | {"phaseStartTime": "2026-07-01T07:00:00Z"})
        assert (await caller.call("finalize", shown)).code == 429
        assert (await caller.call("finalize", await caller.parent())).body["finalized"]
