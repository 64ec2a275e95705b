"""In an outage of the cloud, `why` gives the cause once."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.cloud_objects import NETWORK, disk, running_both_operators
from tests.support.component.commands import Commands


@pytest.mark.quick
async def test_the_objects_that_cannot_reach_the_cloud_are_summed_up():
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, disk())
        await platform.system.inject_faults({"match": {}, "then": {"status": 503}})
        await asyncio.sleep(1500)
        run = Commands(platform.user)
        output = await run("component why app")
        assert output.count("HTTP 503") == 1
        assert "4 more blocked by the same causes" in output
        assert len(await run.root_causes("component why app")) == 5
