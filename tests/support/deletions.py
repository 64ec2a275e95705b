"""Deletes several cloud objects, and checks whether the deletions happen."""

from __future__ import annotations

import asyncio

from tests.support import kinds
from tests.support.system import System


async def delete(system: System, *keys: tuple[str, str], pause: float = 0.0) -> None:
    for key in keys:
        await system.delete(*key)
        await asyncio.sleep(pause)


async def assert_nothing_is_deleted(system: System) -> None:
    await asyncio.sleep(45)  # longer than the 30 s in which deletions count as requested together
    assert await kinds.deleted_paths(system) == []


async def until_objects_are_gone(system: System, *keys: tuple[str, str], within: float = 60) -> None:
    async def are_gone() -> bool:
        return not any([await system.get(*key) for key in keys])

    await system.until(are_gone, within)
