"""Webhooks must not cause endless status writes.

They often get an object from before their last response (metacontroller.md §3.5). Two responses could then overwrite
each other, and each write triggers the next call.
"""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support.faults import DelayedEvents, RecordedRequest, drop_connection, inject, record_requests
from tests.support.kinds import inject_create_fault
from tests.support.manifests import project, vpc
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller, manual_calls
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, System, running_system
from tests.support.tenants import last_call_or_login_number

LATENCY = 0.004
"""Seconds that every request takes, as between pods."""


def record_webhook_calls(system: System) -> list[RecordedRequest]:
    """Returns the growing list of webhook calls. Calls after the first 300 fail, so that an endless loop ends."""
    calls = record_requests(system.net, HOOKS)
    inject(system.net, HOOKS, drop_connection, lambda _scope: len(calls) > 300)
    return calls


@pytest.mark.quick
async def test_a_throttled_create_causes_few_webhook_calls() -> None:
    """The first POST gets a 429 while an event of the operator's own PATCH is on its way."""
    async with running_system() as system:
        calls = record_webhook_calls(system)
        await inject_create_fault(system, "Project", {"status": 429})
        await system.apply(project())
        await asyncio.sleep(30)
        assert len(calls) < 40  # an endless loop would reach 300


async def test_a_parent_that_waits_for_its_children_causes_few_webhook_calls() -> None:
    """The server needs about twenty seconds to be deleted. Nothing changes in this time, so nothing is written."""
    async with running_system(timings=REALISTIC) as system:
        system.net.latency = LATENCY
        await system.apply(*stack_of("server"))
        await system.until(system.all_active, within=300, every=1)
        calls = record_webhook_calls(system)
        await system.delete("Project", "shop")
        await asyncio.sleep(15)
        assert len(calls) < 100


async def test_a_create_on_a_slow_network_causes_few_webhook_calls() -> None:
    async with running_system() as system:
        system.net.latency = LATENCY
        calls = record_webhook_calls(system)
        await system.apply_until_active(project(), vpc())
        await asyncio.sleep(30)
        assert len(calls) < 40


@pytest.mark.parametrize("kind", ["VPC", "CloudServer"])
@pytest.mark.field_case(17)
async def test_a_hundred_passes_of_an_active_object_change_nothing(kind: str) -> None:
    """The passes span several readings of the cloud. Only the time until the next pass may differ."""
    async with manual_calls(kind, settled=True, environ={"ARUBA_LISTING_AGE": "20s"}) as caller:  # settled: is Active
        await caller.write_status((await caller.sync()).status)  # `caller` takes Metacontroller's place
        before, since = await caller.live_object(), await last_call_or_login_number(caller.system)
        bodies = set()
        for _ in range(100):
            response = await caller.sync()
            assert response.status == before["status"]
            bodies.add(json.dumps(response.body | {"resyncAfterSeconds": 0}))
            await asyncio.sleep(1)
        assert len(bodies) == 1
        assert await caller.live_object() == before
        assert len(await caller.system.calls(since)) >= 4  # one read every 20 s
        assert await caller.system.writes(since) == []


@pytest.mark.field_case(17)
async def test_two_ready_statuses_do_not_replace_each_other_without_end() -> None:
    """Two replicas have each reported Active, with other times. Each call shows the version before the last write."""
    async with manual_calls("VPC", settled=True) as caller:
        cached = await caller.live_object()
        conditions = [
            condition | {"lastTransitionTime": "2026-07-01T07:00:00Z"} for condition in cached["status"]["conditions"]
        ]
        await caller.write_status(cached["status"] | {"conditions": conditions})
        for _ in range(10):
            response, cached = await caller.call("sync", cached), await caller.live_object()
            if response.code == 429:
                break
            await caller.write_status(response.status)
        assert response.code == 429  # the webhook refuses the outdated object, which ends the loop
        assert (await caller.sync()).status == cached["status"]


@pytest.mark.parametrize("finalizer", ["example.com/hold", "metacontroller.io/decoratorcontroller-backup"])
@pytest.mark.field_case(17)
async def test_two_statuses_of_a_finalized_object_do_not_replace_each_other_without_end(finalizer: str) -> None:
    """Another finalizer keeps the object, so Metacontroller still calls `finalize` and stores its status."""
    async with running_system() as system:
        item = project()
        item["metadata"]["finalizers"] = [finalizer]
        await system.apply_until_active(item)
        await system.delete("Project", item["metadata"]["name"])
        await asyncio.sleep(30)
        system.net.cut(HOOKS)  # Metacontroller no longer reaches the webhooks, so only the test calls them
        system.start_hooks(MANUAL_HOOKS)
        caller = HookCaller(system, "Project", item["metadata"]["name"])
        cached = await caller.live_object()
        assert cached["metadata"]["finalizers"] == [finalizer]
        await caller.write_status(cached["status"] | {"phaseStartTime": "2026-07-01T07:00:00Z"})
        assert (await caller.call("finalize", cached)).code == 429
        assert (await caller.call("finalize", await caller.live_object())).body["finalized"]


async def resource_versions(system: System) -> dict[str, str]:
    return {item["metadata"]["uid"]: item["metadata"]["resourceVersion"] for item in await system.objects()}


async def test_the_status_is_stable_while_metacontrollers_cache_lags() -> None:
    async with running_system(delivery=DelayedEvents(0.9)) as system:  # events come 0.9 s late
        system.net.latency = 0.3  # slow enough that calls for one object fall into different seconds
        await system.apply_until_active(*stack_of("security-group"))
        await asyncio.sleep(5)
        before, calls = await resource_versions(system), system.metacontroller.calls.total()
        await asyncio.sleep(120)
        assert await resource_versions(system) == before
        assert system.metacontroller.calls.total() - calls <= 2 * len(before)  # webhook calls
