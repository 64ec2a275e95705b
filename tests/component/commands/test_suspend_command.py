"""`suspend` names what it does not cover, and its advice covers it."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.cli.commands.suspend import uncovered
from tests.support.component.cloud_objects import (
    NETWORK,  # Project, VPC, Subnet and SecurityGroup, all named `shop`
    PROJECT,
    cloud_manifest,
    disk,  # the BlockStorage `data`
    running_both_operators,
    schedule,  # the BackupSchedule `nightly` of that volume
    security_rule,
)
from tests.support.component.commands import Commands
from tests.support.component.user import blueprint, component


def advised(output):
    """Returns the commands in the output, without `kubectl`."""
    lines = map(str.strip, output.splitlines())
    return [line.removeprefix("kubectl ") for line in lines if line.startswith("kubectl ")]


@pytest.mark.core
async def test_the_advice_for_a_project_keeps_a_port_closed_that_was_closed_in_the_console():
    async with running_both_operators() as platform:
        await platform.user.apply(*NETWORK, security_rule(), cloud_manifest("Project", "other"))
        await asyncio.sleep(300)
        run = Commands(platform.user)
        output = await run("aruba suspend project/shop")
        assert "These are not suspended" in output
        (command,) = advised(output)
        assert command == "aruba suspend securitygroup/shop securityrule/shop subnet/shop vpc/shop -n default"
        assert "not suspended" not in await run(command)
        assert "not suspended" not in await run("aruba suspend project/shop")

        (rule,) = (row for row in await platform.system.resources() if row["kind"] == "SecurityRule")
        await platform.system.admin("DELETE", f"resources/{rule['id']}")
        await asyncio.sleep(3600)
        assert "SecurityRule" not in await platform.cloud_kinds()


@pytest.mark.core
async def test_a_schedule_is_named_with_its_volume_and_its_copies_are_not():
    async with running_both_operators() as platform:
        await platform.user.apply(PROJECT, disk(), schedule())
        await asyncio.sleep(120)
        await platform.run_schedule(times=1)
        assert "Backup" in await platform.cloud_kinds()
        run = Commands(platform.user)
        for line in ("aruba suspend blockstorage/data --no-wait", "aruba suspend project/shop"):
            assert advised(await run(line)) == ["aruba suspend backupschedule/nightly -n default"]


@pytest.mark.core
async def test_the_children_of_a_component_and_their_cloud_objects_are_named(monkeypatch):
    async with running_both_operators() as platform:
        children = map(yaml.safe_dump, (blueprint("data", disk()), component("data")))
        await platform.deploy(PROJECT, *children)
        run = Commands(platform.user)
        assert advised(await run("component suspend app")) == [
            "component suspend data -n default",
            "aruba suspend blockstorage/data project/shop -n default",
        ]
        await run("component suspend data")
        assert [line.split()[0] for line in advised(await run("component suspend app"))] == ["aruba"]
        monkeypatch.setattr(uncovered, "MAX_NAMED", 1)
        assert advised(await run("component suspend --all")) == ["aruba suspend --all -n default"]

        run.forbidden = ("arubacloud.com/v1alpha1/",)
        assert "Project default/shop" in " ".join((await run("component suspend app")).split())


@pytest.mark.core
async def test_contents_in_other_namespaces_are_named_or_said_to_be_unknown():
    async with running_both_operators() as platform:
        volume = yaml.safe_load(disk())
        volume["metadata"]["namespace"] = "team"
        volume["spec"]["projectReference"]["namespace"] = "default"
        await platform.user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
        await platform.user.apply(PROJECT, volume)
        await asyncio.sleep(300)
        run = Commands(platform.user)
        assert advised(await run("aruba suspend --all")) == ["aruba suspend blockstorage/data -n team"]

        run.forbidden = ("v1alpha1/blockstorages",)
        assert "you cannot list other Namespaces" in " ".join((await run("aruba suspend project/shop")).split())
        assert "cannot list" not in await run("aruba suspend blockstorage/data -n team")
        run.forbidden = ("blockstorages",)
        assert "cannot list BlockStorage" in " ".join((await run("aruba suspend project/shop")).split())
