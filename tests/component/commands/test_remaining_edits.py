"""The status names each manual edit that a release leaves in place, whenever the edit and the release have happened."""

import asyncio

import pytest

from hooks.component.model.names import DRIFT
from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import roll_back, until_rolled_back
from tests.support.component.runs import hook_job
from tests.support.component.user import config_map
from tests.support.rendering import chart
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.quick

WEB = deployment("web", ready_after="0s")
NAMED = "Edited in the cluster, and not restored yet: Deployment default/web"
NEW = config_map("a", text="new")


async def scale_to_zero(user, subresource=""):
    path = f"/apis/apps/v1/namespaces/default/deployments/web{subresource}"
    change = {"spec": {"replicas": 0}}
    response = await user.client.patch(
        path, json=change, headers=MERGE_PATCH_HEADERS, params={"fieldManager": "kubectl"}
    )
    assert response.is_success, response.text


@pytest.mark.parametrize("subresource", ["", "/scale"])
async def test_an_edit_is_named_if_the_upgrade_begins_in_the_second_of_the_installation(user, subresource):
    await asyncio.sleep(1.01 - user.clock.now().microsecond / 1e6)
    start = user.clock.now().replace(microsecond=0)
    await user.install(config_map("a"), WEB)
    await scale_to_zero(user, subresource)
    await user.set_manifests(NEW, WEB)
    await user.until_ready(revision=2)
    assert (await user.status())["operation"]["startedAt"] == start.strftime("%Y-%m-%dT%H:%M:%SZ")
    assert NAMED in await user.message()


async def test_an_edit_is_named_if_its_object_was_reapplied_while_the_release_waited(user):
    kubectl = Commands(user, fake_host())
    await user.install(config_map("a"), WEB, reapplyInterval="1m", requeueInterval="70s")
    await user.patch("Component", "app", {"spec": {"release": {"approval": True}}})
    await user.set_manifests(NEW, WEB)
    await asyncio.sleep(90)
    await scale_to_zero(user)
    await kubectl("component confirm app --yes")
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new")
    await user.until_status("Ready/Ready", NAMED, within=10)


@pytest.mark.parametrize(
    "obstacle",
    [deployment("slow"), hook_job("smoke", "post-upgrade", takes="never"), config_map("Not_Valid")],
    ids=["not ready", "running hook", "refused"],
)
async def test_an_edit_is_named_while_the_upgrade_is_unfinished(user, obstacle):
    await user.install_files(chart(web=WEB))
    await scale_to_zero(user)
    await user.deploy_files(chart(web=WEB, obstacle=obstacle))
    await asyncio.sleep(5)
    assert ((await user.status())["state"] != "Ready", NAMED in await user.message()) == (True, True)


async def test_a_requested_rollback_names_the_edit_and_its_advice_keeps_the_rollback(user):
    await user.install(config_map("a"), WEB)
    await user.install(NEW, WEB, as_revision=2)
    await scale_to_zero(user)
    message = await roll_back(user)
    assert (NAMED in message, "kubectl component reconcile" in message) == (True, True)
    await Commands(user).run("component reconcile app --no-wait")
    await user.until_live("Deployment", "web", lambda live: live["spec"]["replicas"] == 1)
    assert "Edited" not in await user.until_status("Pending/RolledBack")


async def test_an_automatic_rollback_names_the_edit_without_advice_that_would_repeat_the_upgrade(user):
    await user.install(WEB, rollback={"history": 2}, timeout="5s")
    await scale_to_zero(user)
    await user.set_manifests(WEB, deployment("slow"))
    message = await until_rolled_back(user)
    assert (message.count(NAMED), "To undo the edits" in message) == (1, False)


async def test_an_edit_that_is_about_to_be_corrected_is_not_named(user):
    await user.install(config_map("a"), WEB)
    await user.annotate("Component", "app", {DRIFT: "correct"})
    await user.set_manifests(NEW, WEB)
    await asyncio.sleep(5)
    for _ in range(2):  # the second edit must wait for its correction
        await user.until_live("Deployment", "web", lambda live: live["spec"]["replicas"] == 1)
        await scale_to_zero(user)
    await asyncio.sleep(1)
    assert (await user.live("Deployment", "web"))["spec"]["replicas"] == 0
    assert "Edited" not in await user.message()
