"""The deadline of a pass, and the requests that keep their own."""

import asyncio

from hooks.common.deadline import Deadline, half_of_time_left, own_deadline, time_left, time_limit, until
from hooks.kube.coalescing import BATCH_WINDOW, ReadCoalescer
from tests.support.failures import raised_failure
from tests.support.time import LoopClock, within

CLOCK = LoopClock()


async def test_a_limit_only_shortens_the_time_and_ends_with_its_block():
    with own_deadline(CLOCK, 10):
        with time_limit(CLOCK, 60):
            assert time_left(CLOCK) == 10
        with time_limit(CLOCK, 3):
            assert time_left(CLOCK) == 3
        with half_of_time_left(CLOCK):
            assert time_left(CLOCK) == 5
        assert time_left(CLOCK) == 10


async def test_an_abandoned_pass_has_no_time_left_except_for_work_with_its_own_deadline():
    with until(Deadline(10, abandoned=lambda: True)):
        with time_limit(CLOCK, 3):
            assert time_left(CLOCK) == 0
        with own_deadline(CLOCK, 60):
            assert time_left(CLOCK) == 60


async def test_a_shared_request_has_the_latest_deadline_and_outlives_the_pass_that_began_it():
    async def read(_queries):
        seconds = time_left(CLOCK)
        await asyncio.sleep(5)
        return seconds

    shared = ReadCoalescer(CLOCK)
    first, second = await asyncio.gather(
        raised_failure(within(1, shared.join("a", read))), within(20, shared.join("a", read))
    )
    assert first.text == "the Kubernetes API did not answer within 1 s"
    assert second == 20 - BATCH_WINDOW
