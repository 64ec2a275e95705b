"""A create was done but refused, and the first lookup after it is wrong too."""

from __future__ import annotations

import asyncio

from tests.support import kinds
from tests.support.running_house import running_house


async def test_the_operator_looks_again_long_before_its_next_attempt() -> None:
    async with running_house() as house:
        item = await kinds.prepared(house, "VPC")
        refusal = {"status": 422, "work": True, "body": {"title": "No", "status": 422}}
        await house.faults({"match": {"method": "POST", "path": "vpcs$"}, "times": 1, "then": refusal})
        await house.quirks(listLag=40)
        await house.apply(item)
        await asyncio.sleep(45)
        assert (await house.status("VPC", kinds.name("VPC")))["phase"] == "Failed"
        await house.until(house.all_active, within=620, every=5)
        assert len(await house.resources("VPC")) == 1
