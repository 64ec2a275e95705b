"""Runs requests as tasks of their own, so that a cancelled webhook call does not cancel its request.

A cancelled POST would have an unknown outcome, and a request cancelled while it connects can damage the pool.
"""

import asyncio
from collections.abc import Coroutine
from typing import Any, TypeVar

from hooks.common.clock import wait_for_task

T = TypeVar("T")


class DetachedTasks:
    """The running tasks. They are stored because asyncio keeps only weak references to them."""

    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[Any]] = set()

    def start(self, coroutine: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        task = asyncio.get_running_loop().create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def drain(self, seconds: float) -> None:
        """Waits up to `seconds` for the running tasks, then cancels the rest."""
        running = set(self._tasks)
        if not running:
            return
        _, pending = await asyncio.wait(running, timeout=seconds)
        for task in pending:
            task.cancel()
        await asyncio.gather(*pending, return_exceptions=True)


async def wait_for(task: asyncio.Task[T], seconds: float) -> T | None:
    """Returns the task's result, or None after `seconds`. The task continues, even if the caller is cancelled."""
    return task.result() if await wait_for_task(task, seconds) else None
