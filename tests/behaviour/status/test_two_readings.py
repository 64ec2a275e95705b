"""Two replicas have read a resource within the same second, before and after it became ready."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.manual_calls import manual_calls


async def test_the_older_reading_does_not_end_the_phase_active(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "hooks.aruba.engine.reply_delay.MAX_POLL_WAIT", 0
    )  # as if no worker were free for a second lookup
    async with manual_calls("VPC") as hand:
        hand.system.start_hooks("other.test")
        await hand.sync_until_create_pending("none")
        await asyncio.sleep(1 - hand.system.clock.monotonic() % 1)
        await hand.write_status((await hand.sync()).status)
        await asyncio.sleep(0.31)
        assert (await hand.sync("other.test")).status["phase"] == "Creating"
        await asyncio.sleep(0.2)
        await hand.write_status((await hand.sync()).status)
        assert (await hand.parent())["status"]["phase"] == "Active"
        assert (await hand.sync("other.test")).status["phase"] == "Active"
