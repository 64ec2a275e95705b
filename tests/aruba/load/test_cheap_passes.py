"""Creating and deleting objects costs few passes, reads, writes and lookups."""

from __future__ import annotations

import asyncio
from collections import Counter
from itertools import pairwise
from typing import NamedTuple

import pytest

from hooks.aruba.engine.report.progress import MESSAGE_HOLD_TIME  # how long a waiting object keeps its message
from hooks.fakes.aruba_cloud import FAST, REALISTIC
from tests.aruba.load.kubernetes_reads import count_kubernetes_reads
from tests.support import shortest_time
from tests.support.apply_and_delete import apply_all, delete_all, seeded_rng
from tests.support.checks import assert_no_rejected_writes
from tests.support.faults import FaultyKubernetes, delay_request, pass_through
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.watch_events import watching

DELETION_DELAY = 5  # seconds, the default of the setting deletion-delay


async def test_a_stack_in_a_fast_cloud_needs_few_seconds_passes_and_kubernetes_reads() -> None:
    rng, items = seeded_rng(1), stack_of("full")  # a server with its network, volumes, address and key pair
    async with running_system() as system:
        assert await apply_all(system, items, rng) <= 4  # seconds until all are Ready; `rng` shuffles the objects
        assert await delete_all(system, rng) <= DELETION_DELAY + 3.25
        passes = sum(count for (_, hook), count in system.metacontroller.calls.items() if hook != "customize")
        assert passes <= 22 * len(items)  # a budget, like the other limits of this test
        assert len(items) < count_kubernetes_reads(system) <= 16 * len(items)


async def test_a_waiting_status_is_written_once_and_a_phase_keeps_its_start_time() -> None:
    async with running_system(timings=REALISTIC) as system, watching(system) as events:
        await system.apply_until_active(*stack_of("full"), within=300)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
    for key in {event.key for event in events}:
        statuses = [event.item["status"] for event in events if event.key == key and event.phase]
        for before, after in pairwise(statuses):
            if before["phase"] == after["phase"]:
                assert before.get("phaseStartTime") == after.get("phaseStartTime"), key
        # After a minute, the server's message drops what it no longer waits for.
        for text, limit in ((" Active", 2 if "CloudServer" in str(key) else 1), ("these are deleted", 1)):
            assert len({repr(status) for status in statuses if text in status.get("message", "")}) <= limit, key


async def test_a_waiting_object_names_only_unready_references_and_does_not_read_kubernetes() -> None:
    async with running_system() as system:
        await system.set_quirks(neverSettle="Subnet")  # the cloud never finishes creating a Subnet
        await system.apply(*stack_of("full"))
        await asyncio.sleep(MESSAGE_HOLD_TIME.total_seconds() + 35)  # a waiting object gets a pass every 30 s
        message = (await system.status("CloudServer", "shop"))["message"]
        assert message == "Waiting until Subnet default/shop is Active"
        before = count_kubernetes_reads(system)
        await asyncio.sleep(120)
        assert count_kubernetes_reads(system) == before


class CreationCost(NamedTuple):
    lookups: int  # GETs of VPCs in the cloud after the create request
    seconds: float  # until the object was Active


async def create_and_count_lookups(system: System, name: str) -> CreationCost:
    await system.apply(vpc(name))
    took = await system.seconds_until(system.all_active, every=0.1)
    sent = (await system.calls(method="POST"))[-1]["n"]  # the number of the create among all calls
    return CreationCost(len(await system.calls(sent, method="GET", path="vpcs")), took)


async def test_the_polling_interval_adapts_to_a_slower_and_to_a_faster_cloud() -> None:
    async with running_system(timings=REALISTIC) as system:
        await system.apply(project())
        slow = [await create_and_count_lookups(system, f"slow-{number}") for number in range(6)]
        assert slow[0].lookups == 5  # before the speed is known
        assert all(later.lookups <= 2 and later.seconds < 6 for later in slow[1:]), slow  # the cloud takes 5 s
        system.simulator.world.timings = FAST
        quick = [await create_and_count_lookups(system, f"quick-{number}") for number in range(14)]
        assert quick[-1].seconds < 1.1, quick  # the cloud takes 0.4 s


async def test_more_children_than_one_pass_can_delete_are_reported_and_deleted() -> None:
    async def slow_deletes(app, scope, receive, send) -> None:
        await (delay_request(4) if scope["method"] == "DELETE" else pass_through)(app, scope, receive, send)

    async with running_system() as system:
        await system.inject_faults({"match": {"method": "POST"}, "then": {"status": 429}})  # nothing is created
        spec = {"tenant": "t-100", "projectReference": ref("prj-a")}
        await system.apply(project(), *(cloud_object("ElasticIP", f"ip-{number}", spec) for number in range(60)))
        await asyncio.sleep(10)
        FaultyKubernetes(system).begin(slow_deletes)
        await system.delete("Project", "prj-a")
        await asyncio.sleep(DELETION_DELAY + 21)  # a pass lasts up to 22 s
        assert (await system.status("Project", "prj-a"))["message"].startswith("Waiting until these are deleted")
        await system.until(system.all_gone)


EXPECTED_WRITES = {"POST": 12, "DELETE": 11}
"""Eleven creates and one attach, eleven deletes."""


def test_the_shortest_possible_time_is_the_sum_along_the_longest_chain() -> None:
    """VPC 5 s, subnet 150 s, server 67 s, attach 4 s; deleting the server 20 s, subnet or group 5 s, VPC 5 s."""
    assert shortest_time.seconds_to_active(stack_of("full"), REALISTIC) == 5 + 150 + 67 + 4
    assert shortest_time.seconds_to_gone(stack_of("full"), REALISTIC) == 20 + 5 + 5


@pytest.mark.parametrize("seed", [1, 2, 3, 4])
@pytest.mark.sample(1)
async def test_a_stack_is_created_and_deleted_within_its_limits(seed: int) -> None:
    """The limits are 1.1 times the shortest possible time each way, 120 calls with token requests, and 23 writes."""
    rng, items = seeded_rng(seed), stack_of("full")
    async with running_system(timings=REALISTIC, seed=seed) as system:
        seconds_to_create = await apply_all(system, items, rng)
        seconds_to_delete = await delete_all(system, rng)
        assert seconds_to_create <= 1.1 * shortest_time.seconds_to_active(items, REALISTIC)
        assert seconds_to_delete <= DELETION_DELAY + 1.1 * shortest_time.seconds_to_gone(items, REALISTIC)
        calls = await system.admin("GET", "calls")
        assert len(calls) <= 120, Counter((call["method"], call["path"].rpartition("/")[2]) for call in calls)
        assert Counter(call["method"] for call in await system.writes()) == EXPECTED_WRITES
        await assert_no_rejected_writes(system)  # the cloud has answered every write without an error
