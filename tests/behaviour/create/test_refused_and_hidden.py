"""A create was done but refused, and the first lookup after it is wrong too."""

from __future__ import annotations

import asyncio

from tests.support import kinds
from tests.support.running_system import running_system


async def test_the_operator_looks_again_long_before_its_next_attempt() -> None:
    async with running_system() as system:
        item = await kinds.prepared(system, "VPC")
        refusal = {"status": 422, "work": True, "body": {"title": "No", "status": 422}}
        await system.faults({"match": {"method": "POST", "path": "vpcs$"}, "times": 1, "then": refusal})
        await system.quirks(listLag=40)
        await system.apply(item)
        await asyncio.sleep(45)
        assert (await system.status("VPC", kinds.name("VPC")))["phase"] == "Failed"
        await system.until(system.all_active, within=620, every=5)
        assert len(await system.resources("VPC")) == 1
