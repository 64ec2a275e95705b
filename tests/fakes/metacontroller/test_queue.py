"""The work queue of the simulated Metacontroller (docs/background/metacontroller.md §2.6, §3.2, §3.6)."""

from __future__ import annotations

import asyncio

from hooks.fakes.metacontroller.queue import WorkQueue
from hooks.fakes.metacontroller.token_bucket import TokenBucket
from tests.fakes.metacontroller.harness import now
from tests.support.time import LoopClock


async def take_keys(queue, count):
    """Returns the next keys with their times in seconds, and marks each as done."""
    found = []
    for _ in range(count):
        key = await queue.get()
        queue.done(key)
        found.append((key, round(now(), 3)))
    return found


async def next_key_or_none(queue):
    try:
        async with asyncio.timeout(5000):
            return await queue.get()
    except TimeoutError:
        return None


async def test_adds_before_processing_collapse_into_one():
    queue = WorkQueue(LoopClock())
    for key in ("a", "b", "a", "a"):
        queue.add(key)
    assert [key for key, _ in await take_keys(queue, 2)] == ["a", "b"]
    assert await next_key_or_none(queue) is None


async def test_adds_during_processing_make_the_key_come_back_once_it_is_done():
    """metacontroller.md §3.2: two workers never process the same key."""
    queue = WorkQueue(LoopClock())
    queue.add("a")
    assert await queue.get() == "a"
    queue.add("a")
    queue.add("a")
    assert await next_key_or_none(queue) is None
    queue.done("a")
    assert await take_keys(queue, 1)
    assert await next_key_or_none(queue) is None


async def test_of_several_delays_the_earliest_wins_and_only_it_fires():
    """A later request can move the timer only to an earlier time, and there is one timer per key."""
    queue = WorkQueue(LoopClock())
    queue.add_after("a", 60)
    queue.add_after("a", 30)
    queue.add_after("a", 45)
    assert await take_keys(queue, 1) == [("a", 30)]
    assert await next_key_or_none(queue) is None


async def test_a_pending_delay_survives_an_earlier_add():
    """metacontroller.md §3.6: a sync that an event caused does not cancel the timer."""
    queue = WorkQueue(LoopClock())
    queue.add_after("a", 30)
    queue.add("a")
    assert await take_keys(queue, 2) == [("a", 0), ("a", 30)]


async def test_a_delay_of_zero_adds_the_key_at_once():
    """metacontroller.md §2.6: a webhook can cause a hot loop in this way."""
    queue = WorkQueue(LoopClock())
    queue.add_after("a", 0)
    queue.add_after("b", -3)
    assert await take_keys(queue, 2) == [("a", 0), ("b", 0)]


async def test_the_back_off_doubles_from_5_ms_to_1000_s_and_starts_anew_after_a_success():
    queue = WorkQueue(LoopClock())
    waits = []
    for _ in range(20):
        before = now()
        queue.retry("a")  # adds the key after its backoff, as after a failed sync
        await take_keys(queue, 1)
        waits.append(round(now() - before, 3))
    assert waits[:6] == [0.005, 0.01, 0.02, 0.04, 0.08, 0.16]
    assert waits[14:] == [81.92, 163.84, 327.68, 655.36, 1000, 1000]
    queue.forget("a")  # as after a successful sync
    before = now()
    queue.retry("a")
    await take_keys(queue, 1)
    assert round(now() - before, 3) == 0.005


async def test_one_token_bucket_limits_the_retries_of_all_keys():
    """metacontroller.md §2.6: 100 at once, then ten per second."""
    queue = WorkQueue(LoopClock())
    for n in range(120):
        queue.retry(str(n))
    times = [at for _, at in await take_keys(queue, 120)]
    assert times[:100] == [0.005] * 100
    assert times[100:103] == [0.1, 0.2, 0.3]
    assert times[-1] == 2.0


async def test_closing_leaves_no_timer():
    queue = WorkQueue(LoopClock())
    queue.add_after("a", 30)
    await queue.close()
    assert asyncio.all_tasks() == {asyncio.current_task()}
    assert await next_key_or_none(queue) is None


def test_a_token_bucket_allows_its_burst_and_then_one_request_per_interval():
    bucket = TokenBucket(interval=300, burst=25)
    assert [bucket.allow(now=0) for _ in range(26)] == [True] * 25 + [False]
    assert [bucket.allow(now=at) for at in (299, 300, 301, 600, 600)] == [False, True, False, True, False]
