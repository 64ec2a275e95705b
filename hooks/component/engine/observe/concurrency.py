"""Makes many requests to the Kubernetes API at the same time."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from typing import TypeVar

from hooks.common.kube_types.results import KubeFailure, RequestFailed, or_failure

T = TypeVar("T")
U = TypeVar("U")
MAX_CONCURRENT = 20


async def run_concurrently(calls: Iterable[Awaitable[T]]) -> list[T]:
    """Runs at most `MAX_CONCURRENT` calls at a time, and returns their results in the order of the calls.

    The calls must not raise `RequestFailed`, because the others would be left running. `gather_or_fail` allows that.
    """
    return await _run_all(list(calls), lambda call: call)


async def gather_or_fail(calls: Iterable[Awaitable[T | KubeFailure]]) -> list[T]:
    """Runs the calls concurrently, and returns all results. A call may return its failure or raise it.

    When all calls have ended, it raises one failure: the one that asks for the longest wait, or else the first.
    """
    results = await _run_all(list(calls), or_failure)
    if failures := [result for result in results if isinstance(result, KubeFailure)]:
        raise RequestFailed(max(failures, key=lambda failure: (failure.throttled, failure.retry_after or 0)))
    return [result for result in results if not isinstance(result, KubeFailure)]


async def _run_all(calls: list[Awaitable[T]], run: Callable[[Awaitable[T]], Awaitable[U]]) -> list[U]:
    if len(calls) <= 1:  # the usual case, which needs no task
        return [await run(call) for call in calls]
    slots = asyncio.Semaphore(MAX_CONCURRENT)

    async def run_limited(call: Awaitable[T]) -> U:
        async with slots:
            return await run(call)

    try:
        return list(await asyncio.gather(*map(run_limited, calls)))
    except asyncio.CancelledError:
        for call in filter(asyncio.iscoroutine, calls):
            call.close()  # Python warns about each coroutine that was never started
        raise
