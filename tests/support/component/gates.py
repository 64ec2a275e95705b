"""A repository whose Component `shop` has a gate, and short names for what a test asks about it."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from tests.support.component.commands import Commands, fake_host
from tests.support.component.git_team import Files, child
from tests.support.component.pipeline import Pipeline, running_pipeline
from tests.support.component.user import config_map

APPROVAL = {"approval": True}
AT_NINE = {"schedule": "0 11 * * *", "duration": "10m", "timeZone": "Europe/Rome"}
"""The clock of the tests begins at 08:00 UTC in July, so this window opens after one hour."""
WINDOW = {"windows": [AT_NINE]}


def version(text: str) -> Files:
    return {"shop/a.yaml": config_map("a", text=text)}


@asynccontextmanager
async def gated_shop(rules: Any = APPROVAL, files: Files | None = None, **spec: Any) -> AsyncIterator[Pipeline]:
    """Yields a pipeline in which `shop` is installed, and has got its gate afterwards."""
    async with running_pipeline({"apps/shop.yaml": child("shop", **spec)} | (files or version("1"))) as pipeline:
        pipeline.run = Commands(pipeline.user, fake_host(pipeline.cluster.net))
        await pipeline.merge({"apps/shop.yaml": child("shop", release=rules, **spec)}, wait=10)
        assert await state(pipeline) == "Ready/Ready", await pipeline.message("shop")
        pipeline.take_notifications()
        yield pipeline


async def state(pipeline: Pipeline, name: str = "shop") -> str:
    status = await pipeline.status(name)
    return f"{status['state']}/{status['conditions'][0]['reason']}"


async def approve(pipeline: Pipeline, name: str = "shop", answer: str = "--yes", wait: float = 10) -> str:
    output = await pipeline.run(f"component confirm {name} {answer}")
    await asyncio.sleep(wait)
    return output


async def until_nine(pipeline: Pipeline, seconds: float = 0) -> None:
    """Sleeps until this many seconds after the window `AT_NINE` has opened."""
    now = pipeline.user.clock.now()
    await asyncio.sleep((now.replace(hour=9, minute=0, second=0, microsecond=0) - now).total_seconds() + seconds)
