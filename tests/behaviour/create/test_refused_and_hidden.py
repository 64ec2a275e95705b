"""A create was done but refused, and the first lookup after it is wrong too."""

from __future__ import annotations

import asyncio

from tests.support import kinds
from tests.support.system import running_system


async def test_the_operator_looks_again_long_before_its_next_attempt() -> None:
    """The twelfth attempt has an effect. The next attempt would follow it after 40 minutes."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "VPC")
        match, refusal = {"method": "POST", "path": "vpcs$"}, {"status": 422, "body": {"title": "No", "status": 422}}
        await system.inject_faults(
            {"match": match, "times": 11, "then": refusal},
            {"match": match, "times": 1, "then": {**refusal, "work": True}},
        )
        await system.set_quirks(listLag=40)
        await system.apply(item)
        await system.until(lambda: system.resources("VPC"), within=2600, every=5)
        await asyncio.sleep(40)
        assert (await system.status("VPC", kinds.name("VPC")))["phase"] == "Failed"
        await system.until(system.all_active, within=620, every=5)
        assert (len(await system.resources("VPC")), len(await kinds.create_requests(system, "VPC"))) == (1, 12)
