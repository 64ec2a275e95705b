"""Makes many requests to the Kubernetes API at the same time."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Iterable
from typing import TypeVar

from hooks.meta.outcomes import KubeFailure

T = TypeVar("T")
AT_ONCE = 20


async def side_by_side(calls: Iterable[Awaitable[T]]) -> list[T]:
    """Returns all results in the order of the calls, of which at most `AT_ONCE` run at the same time."""
    turn = asyncio.Semaphore(AT_ONCE)

    async def one(call: Awaitable[T]) -> T:
        async with turn:
            return await call

    waiting = list(calls)
    try:
        return list(await asyncio.gather(*map(one, waiting)))
    except asyncio.CancelledError:
        for call in filter(asyncio.iscoroutine, waiting):
            call.close()  # Python warns about each one that never had its turn
        raise


async def all_of(calls: Iterable[Awaitable[T | KubeFailure]]) -> list[T] | KubeFailure:
    """Returns all results, or a failure: the first one, unless another asks for a wait."""
    results = await side_by_side(calls)
    if failures := [one for one in results if isinstance(one, KubeFailure)]:
        return max(failures, key=lambda one: (one.throttled, one.retry_after or 0))
    return [one for one in results if not isinstance(one, KubeFailure)]
