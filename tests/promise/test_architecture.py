"""The promises EN-01, EN-02 of aruba-operator.md, about the topic "Architecture"."""

from __future__ import annotations

import pytest

from tests.support.checks import owner_tags
from tests.support.manifests import project, vpc
from tests.support.system import System, running_system


@pytest.mark.promise("EN-01")
async def test_resources_are_managed_declaratively() -> None:
    async with running_system() as system:
        assert await system.calls() == []
        await system.apply_until_active(vpc(tags=["front"]), project(description="Web shop"))
        resources = {row["kind"]: row for row in await system.resources()}
        assert {kind: row["name"] for kind, row in resources.items()} == {"Project": "prj-a", "VPC": "net-a"}
        assert set(resources["VPC"]["tags"]) - owner_tags(resources["VPC"]) == {"front"}
        bodies = [call["requestBody"] for call in await system.writes()]
        assert [body["metadata"]["name"] for body in bodies] == ["prj-a", "net-a"]
        assert bodies[0]["properties"]["description"] == "Web shop"


@pytest.mark.promise("EN-02")
async def test_the_cloud_is_reconciled_with_the_objects_in_the_cluster() -> None:
    """A VPC is created, restored after somebody deleted it in the console, updated and deleted."""
    async with running_system() as system:
        await system.apply_until_active(project(), vpc())
        (before,) = await system.resources("VPC")
        await system.admin("DELETE", f"resources/{before['id']}")
        # The cloud is read every 300 seconds, plus up to 10% of jitter.
        await system.until(lambda: _has_new_resource(system, before["id"]), within=300 * 1.1 + 10, every=2)
        (after,) = await system.resources("VPC")
        assert after["name"] == "net-a"
        assert (await system.status("VPC", "net-a"))["resourceID"] == after["id"]
        await system.patch("VPC", "net-a", {"spec": {"tags": ["blue", "green"]}})
        await system.until(lambda: _has_tags(system, {"blue", "green"}))
        await system.until(system.all_active)
        await system.delete("VPC", "net-a")
        await system.until_gone("VPC", "net-a")
        assert await system.resources("VPC") == []
        assert (await system.status("Project", "prj-a"))["phase"] == "Active"


async def _has_new_resource(system: System, old_id: str) -> bool:
    status = await system.status("VPC", "net-a")
    return status["phase"] == "Active" and status["resourceID"] != old_id


async def _has_tags(system: System, tags: set[str]) -> bool:
    (row,) = await system.resources("VPC")
    return tags <= set(row["tags"])
