"""If the cloud rejects a DELETE, the message names what is in the way (protocol §9.2)."""

from __future__ import annotations

from tests.support.house import running_house
from tests.support.manifests import project


async def test_a_project_names_the_resources_inside_that_have_no_object() -> None:
    async with running_house() as house:
        await house.apply(project())
        await house.until(house.all_active)
        project_id = (await house.status("Project", "prj-a"))["resourceID"]
        made = {"kind": "VPC", "projectId": project_id, "name": "by-hand", "tags": [], "properties": {}}
        foreign = await house.admin("POST", "resources", made)
        await house.delete("Project", "prj-a")

        async def told() -> bool:
            return "by-hand" in (await house.status("Project", "prj-a")).get("message", "")

        await house.until(told, within=10)
        status = await house.status("Project", "prj-a")
        conditions = {c["type"]: c for c in status["conditions"]}
        assert status["phase"] == "Deleting"
        assert "project can't be deleted due to the presence of resources" in status["message"]
        assert (conditions["Stalled"]["status"], conditions["Ready"]["reason"]) == ("True", "DeleteRefused")

        [vpc] = await house.resources("VPC")
        assert vpc["name"] == "by-hand", foreign
        await house.admin("DELETE", f"resources/{vpc['id']}")
        await house.until(house.all_gone, within=400)
        assert await house.resources() == []
