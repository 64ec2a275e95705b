"""The simplest case: a VPC and its Project are created and deleted."""

from __future__ import annotations

from tests.support.manifests import project, vpc
from tests.support.system import running_system


async def test_a_vpc_and_its_project_are_created_and_deleted() -> None:
    async with running_system() as system:
        await system.apply(vpc(), project())
        await system.until(system.all_active)
        assert len(await system.resources()) == 2
        await system.delete("Project", "prj-a")
        await system.until(system.all_gone)
        assert await system.resources() == []
        assert [c["method"] for c in await system.writes()] == ["POST", "POST", "DELETE", "DELETE"]
