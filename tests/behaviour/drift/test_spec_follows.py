"""After a change in the console that no request can undo, the spec can take the cloud's value."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.edits import edit, initial_value, is_up_to_date, try_patch
from tests.support.system import System, running_system

NOW = {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}}


async def follow(system: System, kind: str, field: str, member: str, value: Any) -> None:
    """Changes a value in the console and then in the spec. Nothing is sent."""
    made, since = await kinds.create_subject(system, kind), await last_call_number(system)
    await system.admin("POST", f"resources/{made}", {"properties": {member: value}})
    await system.patch(kind, kinds.name(kind), NOW)
    await system.until(lambda: kinds.has_ready_reason(system, kind, "ChangeRefused"))
    message = (await kinds.live_subject(system, kind))["status"]["message"]
    assert "Set the spec to the cloud's value" in message
    assert [word for word in ("restore the old", "delete") if word in message.lower()] == []
    await edit(system, kind, field, value)
    await system.until(lambda: is_up_to_date(system, kind), within=10)
    await asyncio.sleep(30)
    assert await system.writes(since) == []


@pytest.mark.quick
async def test_the_spec_follows_a_new_flavor_and_is_fixed_again_afterwards() -> None:
    async with running_system() as system:
        await follow(system, "CloudServer", "flavorName", "flavorName", "CSO1A2")
        assert (await try_patch(system, "CloudServer", {"flavorName": "CSO8A16"})).status_code == 422


async def test_the_spec_follows_a_volume_that_has_grown() -> None:
    async with running_system() as system:
        await follow(system, "BlockStorage", "sizeGB", "sizeGb", 70)


@pytest.mark.kinds("ScheduledJob")
async def test_the_spec_follows_a_cron_and_can_return_to_the_old_one() -> None:
    async with running_system() as system:
        await follow(system, "ScheduledJob", "cron", "cron", "5 5 * * *")
        await edit(system, "ScheduledJob", "cron", initial_value("ScheduledJob", "cron"))
        await system.until(lambda: is_up_to_date(system, "ScheduledJob"))
        assert len(await kinds.create_requests(system, "ScheduledJob")) == 2
