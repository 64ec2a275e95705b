"""What a message says about other objects is also in typed fields of the status, for the commands."""

from __future__ import annotations

from tests.support.component.app import AppUser, deployment
from tests.support.component.running import running_user
from tests.support.component.user import component, config_map


async def named_objects(user: AppUser, name: str = "app") -> list[str]:
    status = (await user.live("Component", name))["status"]
    return [f"{item['kind']} {item['name']}" for item in status.get("details", {}).get("objects", ())]


async def test_the_details_name_the_source_the_dependency_and_the_blocker_of_a_deletion() -> None:
    async with running_user() as user:
        await user.apply(component("app", dependencies=[{"name": "base"}]))
        await user.until_shown("Pending", "Blueprint")
        assert await named_objects(user) == ["Blueprint app"]

        await user.provide()
        await user.until_shown("Pending", "Dependency")
        assert await named_objects(user) == ["Component base"]

        await user.apply(component("base", sourceRef={"blueprint": {"name": "app"}}))
        await user.until_shown("Ready")
        assert "details" not in await user.status()

        await user.delete("Component", "base")
        await user.until_state("DeletionPending", "base")
        assert await named_objects(user, "base") == ["Component app"]


async def test_the_waits_divide_the_message_by_object() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), config_map("later", apply_order=1), timeout="30s")
        message = await user.until_shown("Error/Timeout")
        waits = (await user.status())["waits"]
        (web,) = waits["objects"]
        assert f"Deployment default/{web['name']} is not ready: {web['message']}. Held back" in message
        assert waits["summary"] == "Not finished within 30s. Held back until wave 0 is ready: ConfigMap default/later"

        await user.run_deployment("web")
        await user.until_shown("Ready")
        assert "waits" not in await user.status()
