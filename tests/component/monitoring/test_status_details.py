"""What a message says about other objects is also in `status.details` and `status.waits`, which the commands read."""

from __future__ import annotations

from tests.support.component.app import AppUser, deployment
from tests.support.component.user import component, config_map, secret


async def objects_in_details(user: AppUser, name: str = "app") -> list[str]:
    status = (await user.live("Component", name))["status"]
    return [f"{item['kind']} {item['name']}" for item in status.get("details", {}).get("objects", ())]


async def test_the_details_name_the_source_the_dependency_and_the_blocker_of_a_deletion(user) -> None:
    await user.apply(component("app", dependencies=[{"name": "base"}]))
    await user.until_status("Pending", "Blueprint")  # the state, and a text in the message
    assert await objects_in_details(user) == ["Blueprint app"]

    await user.set_manifests()  # creates the Blueprint, without manifests
    await user.until_status("Pending", "Dependency")
    assert await objects_in_details(user) == ["Component base"]

    await user.apply(component("base", sourceRef={"blueprint": {"name": "app"}}))
    await user.until_status("Ready")
    assert "details" not in await user.status()

    await user.delete("Component", "base")
    await user.until_state("DeletionPending", "base")
    assert await objects_in_details(user, "base") == ["Component app"]


async def test_status_waits_splits_the_message_into_a_summary_and_one_entry_for_each_object(user) -> None:
    await user.deploy(deployment("web"), config_map("later", apply_order=1), timeout="30s")
    message = await user.until_status("Error/Timeout")  # wave 1, with `later`, waits for the unready Deployment
    waits = (await user.status())["waits"]
    (web,) = waits["objects"]
    assert f"Deployment default/{web['name']} is not ready: {web['message']}. Held back" in message
    assert waits["summary"] == "Not finished within 30s. Held back until wave 0 is ready: ConfigMap default/later"

    await user.mark_deployment_ready("web")
    await user.until_status("Ready")
    assert "waits" not in await user.status()


async def test_secret_values_are_hidden_in_the_status_but_fixed_words_of_an_advised_command_are_not(user) -> None:
    await user.apply(secret("values", values="{name: hunter2-x, format: json}"), config_map("hunter2-x"))
    await user.apply(config_map("public"))
    spec = {"valuesFrom": [{"name": "values"}], "adoptionPolicy": "Never"}
    await user.deploy(config_map("NAME").replace("NAME", "{{ .name }}"), **spec)
    await user.until_status("Error", "(hidden) already exists")
    assert "hunter2" not in str(await user.status())

    await user.set_manifests(config_map("public"))
    assert "--type=json" in await user.until_status("Error", "default/public already exists")  # "json" is secret too

    await user.set_manifests(deployment("web"))
    await user.until_live("Deployment", "web")
    stalled = {"type": "Stalled", "status": "True", "message": "no user hunter2-x"}
    await user.set_status("Deployment", "web", observedGeneration=1, conditions=[stalled])
    await user.until_status("Processing", "no user (hidden)")
    assert "hunter2" not in str(await user.status())


async def test_an_event_shortens_the_cause_rather_than_the_advice(user) -> None:
    objects = [config_map(f"{'long-' * 48}{number}") for number in range(5)]
    await user.apply(*objects)
    await user.deploy(*objects, adoptionPolicy="Never")
    await user.until_status("Error")
    (warning,) = await user.event_messages(event_type="Warning")
    assert warning.endswith("…. To keep the existing object, use another name")
