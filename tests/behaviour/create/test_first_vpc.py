"""The simplest case: a VPC and its Project are created and deleted."""

from __future__ import annotations

from tests.support.house import running_house
from tests.support.manifests import project, vpc


async def test_a_vpc_and_its_project_are_created_and_deleted() -> None:
    async with running_house() as house:
        await house.apply(vpc(), project())
        await house.until(house.all_active)
        assert len(await house.resources()) == 2
        await house.delete("Project", "prj-a")
        await house.until(house.all_gone)
        assert await house.resources() == []
        assert [c["method"] for c in await house.writes()] == ["POST", "POST", "DELETE", "DELETE"]
