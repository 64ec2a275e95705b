"""An unexpected exception in a pass is reported on the object."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.engine import controllers
from tests.support.manual_calls import manual_calls


async def test_an_exception_causes_one_warning_without_its_text(monkeypatch: pytest.MonkeyPatch) -> None:
    async def fail(*_: object) -> None:
        raise OverflowError("confidential")

    async with manual_calls("Project", settled=True) as caller:
        monkeypatch.setattr(controllers, "reconcile", fail)
        assert [(await caller.sync()).code for _ in range(3)] == [500] * 3
        await asyncio.sleep(1)
        [event] = await caller.system.events(reason="InternalError")
        assert (event["type"], event["count"]) == ("Warning", 1)
        assert event["involvedObject"]["uid"] == (await caller.parent())["metadata"]["uid"]
        assert "OverflowError" in event["message"]
        assert "confidential" not in event["message"]
