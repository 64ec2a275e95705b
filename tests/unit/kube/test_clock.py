"""The client's clock follows the Date header of the API server."""

from __future__ import annotations

from datetime import timedelta

import pytest

from hooks.kube.clock import ServerClock
from tests.support.time import EPOCH, LoopClock  # the virtual clock, which starts at EPOCH: 08:00 on 1 July 2026
from tests.unit.kube.server import VPC_PATH, KubeClientHarness, vpc


async def _offset_after(skew, *later_skews):
    """Returns the client's offset after one response for each argument: the seconds that the server is ahead."""
    harness = KubeClientHarness()
    harness.api.put(VPC_PATH, vpc())  # any object to read
    for seconds in (skew, *later_skews):
        harness.api.skew = timedelta(seconds=seconds)
        await harness.kube.get_object("vpcs", "team-blue", "net-a")
    return (harness.kube.now() - harness.clock.now()).total_seconds()


@pytest.mark.parametrize(("skew", "offset"), [(0, 0), (1, 0), (-1, 0), (30, 30), (-30, -30), (3600, 3600)])
async def test_the_clock_follows_the_server_but_not_small_differences(skew, offset):
    assert await _offset_after(skew) == pytest.approx(offset, abs=1)
    if offset == 0:
        assert await _offset_after(skew) == 0


async def test_the_offset_ignores_a_jitter_of_one_second():
    first = await _offset_after(30)
    assert await _offset_after(30, 31, 29, 30) == first


async def test_the_offset_ends_when_the_clocks_agree_again():
    assert await _offset_after(30, 0) == pytest.approx(0, abs=1)


async def test_offsets_are_whole_seconds():
    assert await _offset_after(17.4) == round(await _offset_after(17.4))


async def test_a_missing_or_invalid_date_does_not_change_the_clock():
    clock = ServerClock(LoopClock())
    for date in (None, "", "tomorrow", "Wed, 99 Jul 2026 08:00:00 GMT"):
        clock.adjust(date, EPOCH)  # the Date header, and when the request was sent
    assert clock.now() == EPOCH


async def test_a_slow_response_does_not_change_the_clock():
    clock = ServerClock(LoopClock())
    clock.adjust("Wed, 01 Jul 2026 07:59:51 GMT", EPOCH - timedelta(seconds=9))  # the request was sent 9 s ago
    assert clock.now() == EPOCH


async def test_monotonic_time_is_that_of_this_machine():
    harness = KubeClientHarness()
    assert harness.kube.monotonic() == harness.clock.monotonic()
