"""If the cloud rejects a DELETE, the message names what is in the way (protocol §9.2)."""

from __future__ import annotations

from tests.support.manifests import project
from tests.support.system import running_system


async def test_a_project_names_the_resources_inside_that_have_no_object() -> None:
    async with running_system() as system:
        await system.apply(project())
        await system.until(system.all_active)
        project_id = (await system.status("Project", "prj-a"))["resourceID"]
        made = {"kind": "VPC", "projectId": project_id, "name": "by-hand", "tags": [], "properties": {}}
        foreign = await system.admin("POST", "resources", made)
        await system.delete("Project", "prj-a")

        async def told() -> bool:
            return "by-hand" in (await system.status("Project", "prj-a")).get("message", "")

        await system.until(told, within=10)
        status = await system.status("Project", "prj-a")
        conditions = {c["type"]: c for c in status["conditions"]}
        assert status["phase"] == "Deleting"
        assert "project can't be deleted due to the presence of resources" in status["message"]
        assert (conditions["Stalled"]["status"], conditions["Ready"]["reason"]) == ("True", "DeleteRefused")

        [vpc] = await system.resources("VPC")
        assert vpc["name"] == "by-hand", foreign
        await system.admin("DELETE", f"resources/{vpc['id']}")
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []
