"""`tree` and the live page tell what exists in the cloud, from the status that a running operator writes."""

from __future__ import annotations

import asyncio
import json
import re

import pytest

from hooks.cli.live_page.board import Board
from hooks.cli.live_page.details import read_details
from hooks.cli.live_page.server import run_in_background
from tests.support import kinds, schedules
from tests.support.cloud_commands import run_command
from tests.support.system import running_system


@pytest.fixture
def tree(capsys):
    async def run(system, options=""):
        assert await run_command(system, f"tree {options}") == 0
        return capsys.readouterr().out

    return run


async def test_a_server_has_its_facts_and_leaves_an_unused_volume_and_address_behind(tree):
    async with running_system() as system:
        server = kinds.subject("CloudServer", powerState="Off", userData="#cloud-config\npassword: example-1")
        await system.apply_until_active(*kinds.prerequisites("CloudServer"), server, within=600)
        await asyncio.sleep(30)
        text = await tree(system)
        assert re.search(r"CloudServer/shop .* STOPPED, CSO4A8, [\d.]+, public 203\.0\.113\.\d+\n", text)
        assert re.search(r"BlockStorage/shop .* 40 GB, used by default/shop\n", text)
        assert text.endswith("Billable: 1 server (1 CSO4A8; 1 stopped), 1 volume (40 GB), 1 address.\n")

        report = await tree(system, "cloudserver/shop -o json")
        facts = json.loads(report)["objects"][0]["facts"]
        assert (facts["flavorName"], facts["powerState"]) == ("CSO4A8", "Off")
        assert facts["resourceID"] == (await system.status("CloudServer", "shop"))["resourceID"]
        async with run_in_background((board := Board(system.kube, system.clock)).run()):
            await asyncio.sleep(1)
            details = await read_details(board, "", "CloudServer.arubacloud.com/default/shop")
            assert {"label": "Power", "value": "Off"} in details["facts"]
            assert board.build_state()["billable"] == text.splitlines()[-1:]
            assert "example-1" not in f"{text} {report} {details} {board.build_state()}"

        await system.delete("CloudServer", "shop")
        await asyncio.sleep(2 * schedules.RESYNC_SECONDS)
        assert (await tree(system)).splitlines()[-2:] == [
            "Billable: 1 volume (40 GB), 1 address.",
            "Unused (2): BlockStorage default/shop (40 GB), ElasticIP default/shop.",
        ]


async def test_the_details_on_the_page_are_what_why_prints(capsys):
    async with running_system() as system:
        await system.apply(kinds.subject("Subnet"), *kinds.prerequisites("VPC"), kinds.subject("VPC", tenant="ARU-9"))
        await asyncio.sleep(20)
        await run_command(system, "why subnet/shop")
        async with run_in_background((board := Board(system.kube, system.clock)).run()):
            await asyncio.sleep(1)
            paragraphs = (await read_details(board, "", "Subnet.arubacloud.com/default/shop"))["why"]["items"]
    texts = []
    for paragraph in paragraphs:
        texts += [paragraph["text"], *(f"{advice['text']} {advice['command']}" for advice in paragraph["advice"])]
    assert "because VPC default/shop is Failed (TenantMismatch)" in texts
    assert " ".join(texts).split() == capsys.readouterr().out.split()


@pytest.mark.parametrize(("kind", "source"), [("Backup", "BlockStorage"), ("DBaaSBackup", "DBaaSDatabase")])
async def test_the_source_of_a_schedule_has_its_last_good_backup(tree, kind, source):
    async with running_system(kinds=(*schedules.KINDS, kind)) as system:
        await schedules.create_schedule(system, schedules.schedule(kind=kind))
        text = await tree(system)
        assert ("no complete copy" in text, "last backup" in text) == (True, False)
        await schedules.run_on_july_days(system, 2)
        text = await tree(system)
        assert re.search(rf"{source}/shop .* last backup 2026-07-02 02:3\d UTC\n", text)
        assert f"of {source} shop, last success 2026-07-02 02:30 UTC, next run 2026-07-03 02:30 UTC\n" in text


async def test_tree_shows_an_unknown_readiness_as_kubectl_does(tree):
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await system.inject_faults({"match": {"method": "GET"}, "then": {"status": 503}})
        await system.until_reason("VPC", "shop", "ApiUnreachable", within=900)
        assert re.search(r"VPC/shop +Active +Unknown", await tree(system))
