"""A rollback that the operator handles late never rejects a fix that was made after the request."""

import asyncio

import pytest

from hooks.component.model.names import ROLLBACK
from tests.support.component.commands import Commands, fake_host
from tests.support.component.recording import recording_components
from tests.support.component.rollbacks import config_map_text, request_rollback
from tests.support.component.running import HOOKS
from tests.support.component.user import config_map, secret

pytestmark = pytest.mark.quick

TEMPLATE = config_map("a", text="x{{ .text }}")


async def release_by_commit(user, text):
    await user.deploy(config_map("a", text=f"x{text}"))


async def release_by_secret(user, text):
    await user.apply(secret("values", values=f"text: {text}"))
    await user.deploy(TEMPLATE, valuesFrom=[{"name": "values"}])


async def release_by_values(user, text):
    await user.deploy(TEMPLATE, values={"text": text})


async def until_text(user, text):
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == f"x{text}", within=120)
    await user.until_status("Ready")


async def install_good_and_bad(user, release=release_by_commit):
    for text in ("good", "bad"):
        await release(user, text)
        await until_text(user, text)


async def start_rollback(user):
    """Returns the running command as soon as it has made its request."""
    command = asyncio.create_task(Commands(user, fake_host()).run("component rollback app --timeout 20m"))
    await user.until_live("Component", "app", lambda live: ROLLBACK in live["metadata"].get("annotations", {}))
    return command


def contents_by_revision(versions):
    """Returns what the operations and the entries of the history have said about each number."""
    contents = {}
    for status in (version.get("status", {}) for version in versions):
        operation = status.get("operation", {})
        if rollback := operation.get("rollback"):
            contents.setdefault(operation["revision"], set()).add(f"rollback to {rollback['to']}")
        elif result := operation.get("result"):
            contents.setdefault(operation["revision"], set()).add(result["objects"])
        for entry in status.get("history", ()):
            contents.setdefault(entry["revision"], set()).add(entry["content"])
    return contents


@pytest.mark.parametrize("delay", ["suspension", "outage"])
@pytest.mark.parametrize("release", [release_by_commit, release_by_secret, release_by_values])
async def test_a_fix_after_the_request_is_applied_under_a_number_of_its_own(cluster, user, release, delay):
    async with recording_components(user.client) as versions:
        await install_good_and_bad(user, release)
        if delay == "suspension":
            await user.patch("Component", "app", {"spec": {"suspend": True}})
            await user.until_status("Pending/Suspended")
        else:
            cluster.net.cut(HOOKS)
        await Commands(user, fake_host()).run("component rollback app --no-wait")
        assert ROLLBACK in (await user.live("Component", "app"))["metadata"]["annotations"]
        await release(user, "fixed")
        await asyncio.sleep(5)
        assert await config_map_text(user) == "xbad"
        if delay == "suspension":
            await user.patch("Component", "app", {"spec": {"suspend": False}})
        else:
            cluster.start_hooks()
        await until_text(user, "fixed")
    contents = contents_by_revision(versions)
    assert len(contents) >= 3
    assert {number: found for number, found in contents.items() if len(found) > 1} == {}


async def test_the_command_says_that_a_newer_version_has_ended_the_rollback(cluster, user):
    await install_good_and_bad(user)
    cluster.net.cut(HOOKS)
    command = await start_rollback(user)
    await release_by_commit(user, "fixed")
    cluster.start_hooks()
    output = await asyncio.wait_for(command, 120)
    assert (output.code, "the rollback has ended" in output.stderr) == (1, True)
    await until_text(user, "fixed")


async def test_the_command_succeeds_if_the_newer_version_waits_at_the_gate(cluster, user):
    await install_good_and_bad(user)
    await user.patch("Component", "app", {"spec": {"release": {"approval": True}}})
    await asyncio.sleep(5)
    cluster.net.cut(HOOKS)
    command = await start_rollback(user)
    await user.set_manifests(config_map("a", text="xfixed"))
    cluster.start_hooks()
    output = await asyncio.wait_for(command, 120)
    assert (output.code, await config_map_text(user)) == (0, "xgood")
    await Commands(user, fake_host())("component confirm app --yes")
    await until_text(user, "fixed")


async def test_the_command_stops_waiting_if_somebody_withdraws_the_request(cluster, user):
    await install_good_and_bad(user)
    cluster.net.cut(HOOKS)
    command = await start_rollback(user)
    await request_rollback(user, None)
    output = await asyncio.wait_for(command, 5)
    assert (output.code, "has undone this rollback" in output.stderr) == (1, True)
