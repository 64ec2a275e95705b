"""Concurrent requests of which some fail."""

import asyncio
import inspect

import pytest

from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.engine.observe.concurrency import MAX_CONCURRENT, run_concurrently
from tests.support.failures import raised_failure

UNAVAILABLE = KubeFailure("the API server is down", code=503)
THROTTLED = KubeFailure("too many requests", retry_after=5, code=429)


async def returning(result):
    return result


async def raising(failure):
    raise RequestFailed(failure)


async def test_a_failure_is_raised_only_after_all_other_calls_have_ended():
    ended = []

    async def slow(number):
        await asyncio.sleep(0)
        ended.append(number)

    numbers = range(2 * MAX_CONCURRENT)
    with pytest.raises(RequestFailed):
        await run_concurrently([raising(UNAVAILABLE), *map(slow, numbers)])
    assert sorted(ended) == list(numbers)


@pytest.mark.parametrize(("second", "expected"), [(THROTTLED, THROTTLED), (KubeFailure("no answer"), UNAVAILABLE)])
async def test_the_failure_that_asks_for_the_longest_wait_is_raised_or_else_the_first(second, expected):
    calls = [raising(UNAVAILABLE), returning("found"), raising(second)]
    assert await raised_failure(run_concurrently(calls)) == expected


async def test_a_cancelled_pass_closes_the_calls_that_have_not_started():
    started = asyncio.Event()

    async def hang():
        started.set()
        await asyncio.Event().wait()

    calls = [hang() for _ in range(MAX_CONCURRENT + 1)]
    task = asyncio.create_task(run_concurrently(calls))
    await started.wait()
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task
    assert {inspect.getcoroutinestate(call) for call in calls} == {inspect.CORO_CLOSED}
