"""Makes many requests to the Kubernetes API at the same time."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Iterable
from typing import TypeVar

from hooks.common.kube_types.results import KubeFailure

T = TypeVar("T")
MAX_CONCURRENT = 20


async def run_concurrently(calls: Iterable[Awaitable[T]]) -> list[T]:
    """Runs at most `MAX_CONCURRENT` calls at a time, and returns their results in the order of the calls."""
    waiting = list(calls)
    if len(waiting) <= 1:  # the usual case, which needs no task
        return [await call for call in waiting]
    slots = asyncio.Semaphore(MAX_CONCURRENT)

    async def run_limited(call: Awaitable[T]) -> T:
        async with slots:
            return await call

    try:
        return list(await asyncio.gather(*map(run_limited, waiting)))
    except asyncio.CancelledError:
        for call in filter(asyncio.iscoroutine, waiting):
            call.close()  # Python warns about each coroutine that was never started
        raise


async def gather_or_fail(calls: Iterable[Awaitable[T | KubeFailure]]) -> list[T] | KubeFailure:
    """Returns all results, or one failure: the one that asks for the longest wait, or else the first."""
    results = await run_concurrently(calls)
    if failures := [result for result in results if isinstance(result, KubeFailure)]:
        return max(failures, key=lambda result: (result.throttled, result.retry_after or 0))
    return [result for result in results if not isinstance(result, KubeFailure)]
