"""The stack `full` is created and deleted within a budget of time and calls, at realistic timings.

The limits are 1.1 times the shortest possible time in each direction, 120 calls with token requests, and 23 writes.
"""

from __future__ import annotations

from collections import Counter

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import shortest_time
from tests.support.apply_and_delete import apply_all, delete_all, seeded_rng
from tests.support.checks import assert_no_rejected_writes
from tests.support.stacks import stack_of
from tests.support.system import running_system

DELETION_DELAY = 5
"""Seconds of the setting deletion-delay."""
WRITES = {"POST": 12, "DELETE": 11}
"""Eleven creates and one attach, eleven deletes."""


def test_the_shortest_possible_time_is_the_sum_along_the_longest_chain() -> None:
    """VPC 5 s, subnet 150 s, server 67 s, attach 4 s; deleting the server 20 s, subnet or group 5 s, VPC 5 s."""
    assert shortest_time.seconds_to_active(stack_of("full"), REALISTIC) == 5 + 150 + 67 + 4
    assert shortest_time.seconds_to_gone(stack_of("full"), REALISTIC) == 20 + 5 + 5


@pytest.mark.parametrize("seed", [1, 2, 3, 4])
@pytest.mark.sample(2)
async def test_a_stack_is_created_and_deleted_within_its_limits(seed: int) -> None:
    rng, items = seeded_rng(seed), stack_of("full")
    async with running_system(timings=REALISTIC, seed=seed) as system:
        seconds_to_create = await apply_all(system, items, rng)
        seconds_to_delete = await delete_all(system, rng)
        assert seconds_to_create <= 1.1 * shortest_time.seconds_to_active(items, REALISTIC)
        assert seconds_to_delete <= DELETION_DELAY + 1.1 * shortest_time.seconds_to_gone(items, REALISTIC)
        calls = await system.admin("GET", "calls")
        assert len(calls) <= 120, Counter((call["method"], call["path"].rpartition("/")[2]) for call in calls)
        assert Counter(call["method"] for call in await system.writes()) == WRITES
        await assert_no_rejected_writes(system)
