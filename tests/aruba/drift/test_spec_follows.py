"""Tests that the spec can take the cloud's value after a change in the console that no request can undo."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.edits import edit, initial_value, is_up_to_date, try_patch
from tests.support.kinds import subject_message
from tests.support.system import System, running_system


async def change_in_console_and_spec(system: System, kind: str, field: str, member: str, value: Any) -> None:
    """Sets the cloud's property `member` and then the spec's `field` to the value. Checks that no write is sent."""
    resource_id, since = await kinds.create_subject(system, kind), await last_call_number(system)
    await system.admin("POST", f"resources/{resource_id}", {"properties": {member: value}})
    await system.annotate(kind, kinds.name(kind), reconcile_at="now")  # triggers a read of the cloud
    await system.until(lambda: kinds.has_ready_reason(system, kind, "ChangeRefused"))  # the drift cannot be undone
    message = await subject_message(system, kind)
    assert "Set the spec to the cloud's value" in message
    assert [word for word in ("restore the old", "delete") if word in message.lower()] == []
    await edit(system, kind, field, value)
    await system.until(lambda: is_up_to_date(system, kind), within=10)
    await asyncio.sleep(30)
    assert await system.writes(since) == []


@pytest.mark.core
async def test_the_spec_accepts_a_flavor_from_the_console_and_is_immutable_again_afterwards() -> None:
    async with running_system() as system:
        await change_in_console_and_spec(system, "CloudServer", "flavorName", member="flavorName", value="CSO1A2")
        assert (await try_patch(system, "CloudServer", {"flavorName": "CSO8A16"})).status_code == 422


async def test_the_spec_accepts_the_size_of_a_volume_that_was_enlarged_in_the_console() -> None:
    async with running_system() as system:
        await change_in_console_and_spec(system, "BlockStorage", "sizeGB", member="sizeGb", value=70)


@pytest.mark.kinds("ScheduledJob")
async def test_the_spec_accepts_a_cron_from_the_console_and_can_return_to_the_old_value() -> None:
    async with running_system() as system:
        await change_in_console_and_spec(system, "ScheduledJob", "cron", member="cron", value="5 5 * * *")
        await edit(system, "ScheduledJob", "cron", initial_value("ScheduledJob", "cron"))
        await system.until(lambda: is_up_to_date(system, "ScheduledJob"))
        assert len(await kinds.create_requests(system, "ScheduledJob")) == 2  # a new cron replaces the job
