"""Makes many requests to the Kubernetes API at the same time."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Iterable
from typing import TypeVar

from hooks.common.kube_types.results import RequestFailed

T = TypeVar("T")
MAX_CONCURRENT = 20


async def run_concurrently(calls: Iterable[Awaitable[T]]) -> list[T]:
    """Runs at most `MAX_CONCURRENT` calls at a time, and returns their results in the order of the calls.

    When all calls have ended, it raises one failure: the one that asks for the longest wait, or else the first.
    """
    pending = list(calls)
    if len(pending) <= 1:  # the usual case, which needs no task
        return [await call for call in pending]
    slots = asyncio.Semaphore(MAX_CONCURRENT)

    async def run_limited(call: Awaitable[T]) -> T | RequestFailed:
        async with slots:
            try:
                return await call
            except RequestFailed as error:
                return error

    try:
        results = await asyncio.gather(*map(run_limited, pending))
    except asyncio.CancelledError:
        for call in filter(asyncio.iscoroutine, pending):
            call.close()  # Python warns about each coroutine that was never started
        raise
    if errors := [result for result in results if isinstance(result, RequestFailed)]:
        raise max(errors, key=lambda error: (error.failure.throttled, error.failure.retry_after or 0))
    return [result for result in results if not isinstance(result, RequestFailed)]
