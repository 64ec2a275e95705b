"""A replica that gets a stale call does not erase the record that the other replica has sent the DELETE."""

import asyncio

import pytest

from tests.support.apply_and_delete import apply_all, seeded_rng
from tests.support.faults import DelayedEvents
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, running_system
from tests.support.types import MERGE_PATCH_HEADERS


@pytest.mark.core
async def test_the_deletion_of_a_new_resource_does_not_wait_for_the_create_window() -> None:
    late_events = DelayedEvents(7, "subnets", is_on=False)
    async with running_system(replicas=2, delivery=late_events, environ={"ARUBA_LISTING_AGE": "5s"}) as system:
        waiting, deleting = (replica.app for replica in system.replicas)
        system.net.hosts[HOOKS] = waiting
        await apply_all(system, stack_of("full", "shop"), seeded_rng(1))
        await system.delete("Subnet", "shop")
        await system.until_reason("Subnet", "shop", "InUse")
        await system.delete("CloudServer", "shop")
        await system.seconds_until(lambda: system.calls(method="DELETE", path="cloudServers"))

        late_events.is_on = True
        system.net.hosts[HOOKS] = deleting
        await system.seconds_until(lambda: system.calls(method="DELETE", path="subnets"))
        await asyncio.sleep(6)  # so that the next pass reads the cloud again
        system.net.hosts[HOOKS] = waiting  # its last reply still equals the status in Metacontroller's cache
        wake = {"metadata": {"labels": {"starts": "a-pass"}}}
        await system.kube.patch("/api/v1/namespaces/default", json=wake, headers=MERGE_PATCH_HEADERS)

        await system.until_gone("Subnet", "shop", within=30)
