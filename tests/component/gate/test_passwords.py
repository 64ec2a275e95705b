"""A rotated password reaches the running revision while another release waits, if that is known to be safe."""

from __future__ import annotations

import asyncio
from base64 import b64decode

import pytest
import yaml

from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL, WINDOW, gated_shop, state, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import RunRecorder, hook_job
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, in_folder

pytestmark = pytest.mark.core
SPEC = {"valuesFrom": [{"name": "values"}], "release": APPROVAL | WINDOW, "requeueInterval": "1m"}
LOGIN = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: '{{ .Values.password }}'}}"


def files(text: str, **templates: str) -> dict[str, str]:
    web = yaml.safe_load(deployment("web", ready_after="1s"))
    web["spec"]["template"]["metadata"]["annotations"] = {"checksum": "CHECKSUM"}
    restarting = yaml.safe_dump(web).replace("CHECKSUM", "'{{ toJson .Values | sha256sum }}'")
    return chart(login=LOGIN, web=restarting, a=config_map("a", text=text), **templates)


async def set_values(user, **values: str) -> None:
    await user.apply(secret("values", values=yaml.safe_dump({"password": "first-password", "host": "one"} | values)))
    await asyncio.sleep(65)


async def password(user) -> str:
    return b64decode((await user.live("Secret", "login"))["data"]["password"]).decode()


async def approve_second_release(user, **templates: str) -> None:
    """The first release runs, and the second one has an approval for the next window."""
    await set_values(user)
    for text, answer in (("1", "--now --yes"), ("2", "--yes")):
        await user.deploy_files(files(text, **templates), **SPEC)
        await asyncio.sleep(5)
        await Commands(user, fake_host())(f"component confirm app {answer}")
        await asyncio.sleep(10)


@pytest.mark.quick
async def test_the_running_revision_gets_the_password_and_the_approval_remains(cluster, user):
    await approve_second_release(user, hook=hook_job("migrate", "pre-upgrade"))
    runs, before = RunRecorder(cluster), (await user.live("Deployment", "web"))["spec"]
    await set_values(user, password="second-password")
    message = await user.until_status("Ready/WaitingForWindow")
    assert (await password(user), await config_map_text(user), runs.take_started()) == ("second-password", "1", [])
    assert (await user.live("Deployment", "web"))["spec"] != before
    assert "not applied yet" not in message

    await set_values(user, password="third-password", host="two")
    await user.delete("Secret", "login")
    await asyncio.sleep(70)
    assert await password(user) == "second-password"


async def test_the_revert_of_the_waiting_commit_needs_no_approval_after_a_rotation(user):
    await approve_second_release(user)
    await set_values(user, password="second-password")
    await user.deploy_files(files("1"), **SPEC)
    await user.until_status("Ready/Ready")
    assert await password(user) == "second-password"


async def test_the_password_arrives_while_the_commit_cannot_be_rendered(user):
    await approve_second_release(user)
    await user.deploy_files(files("2", broken="{{ fail }}"), **SPEC)
    await set_values(user, password="second-password")
    assert (await password(user), "not applied yet" in await user.message()) == ("second-password", False)


@pytest.mark.quick
async def test_a_password_waits_if_it_comes_with_another_value_and_the_message_says_why_the_approval_ends(user):
    await approve_second_release(user, b=config_map("b", text="at {{ .Values.host }}"))
    await set_values(user, password="second-password", host="two")
    message = await user.until_status("Ready/WaitingForApproval", "default/values")
    assert "has ended, because the new content of a Secret" in message
    assert await password(user) == "first-password"
    assert any(event["reason"] == "SecretWaiting" and "has ended" in event["message"] for event in await user.events())


@pytest.mark.quick
async def test_a_rotation_does_not_extend_an_approval_to_templates_that_nobody_has_seen(user):
    await approve_second_release(user)
    dormant = LOGIN.replace(".Values.password", 'if eq .Values.password "first-password" }}first-password{{ end')
    await user.deploy_files(files("2") | chart(login=dormant), **SPEC)
    await set_values(user, password="second-password")
    await user.until_status("Ready/WaitingForApproval")


async def test_a_component_that_waits_for_its_dependency_gets_the_password():
    web = {"apps/web.yaml": child("web", dependencies=[{"name": "shop"}], valuesFrom=[{"name": "values"}])}
    async with gated_shop() as pipeline:
        await set_values(pipeline.user)
        await pipeline.merge(web | in_folder("web", chart(login=LOGIN)), wait=10)
        await pipeline.merge(version("2"), wait=10)
        await set_values(pipeline.user, password="second-password")
        await asyncio.sleep(600)
        assert (await password(pipeline.user), await state(pipeline, "web")) == ("second-password", "Ready/Ready")
