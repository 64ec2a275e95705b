"""`plan` with peerings and tunnels, and their requests against the OpenAPI file."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.behaviour.commands.test_probe import Cloud
from tests.fakes.contract.openapi import request_violations
from tests.support import kinds
from tests.support.adoption import adopt_subject, kind_and_name
from tests.support.databases import valid_password
from tests.support.edits import edit, is_up_to_date
from tests.support.system import running_system
from tests.support.types import Object
from tests.unit.cli.test_plan_report import exit_codes, plan

ROUTES = ("VPCPeeringRoute", "VPNRoute")
ALL = ("VPCPeering", "VPNTunnel", *ROUTES)
pytestmark = pytest.mark.kinds(*ROUTES)


def everything() -> list[Object]:
    return list(
        {
            kind_and_name(item): item for kind in ROUTES for item in (*kinds.prerequisites(kind), kinds.subject(kind))
        }.values()
    )


async def test_a_plan_foresees_a_life_with_the_mirror_and_the_subnet_of_the_tunnel() -> None:
    async with running_system() as system:
        items = everything()
        made = await plan(system, *items)
        assert (exit_codes(made), made.summary.startswith(f"Plan: {len(items)} to add")) == ((0, 2), True), made.lines
        await system.apply(*items)
        await system.until(system.all_active)
        assert exit_codes(await plan(system, *items)) == (0, 0)
        made = await plan(system, kinds.subject("VPNTunnel", peerAddress="203.0.113.9"))
        assert ("203.0.113.9" in str(made.lines), valid_password(0) in str([made.lines, made.data])) == (True, False)
        made = await plan(system, *items, delete=True)
        assert (exit_codes(made), f"{len(items)} to destroy" in made.summary) == ((0, 2), True), made.lines


async def test_a_plan_foresees_routes_of_a_subnet_whose_range_the_platform_chooses() -> None:
    items = everything()
    for subnet in (item for item in items if item["kind"] == "Subnet"):
        subnet["spec"] = {"vpcReference": subnet["spec"]["vpcReference"]}
    async with running_system() as system:
        made = await plan(system, *items)
        assert (exit_codes(made), made.summary.startswith(f"Plan: {len(items)} to add")) == ((0, 2), True), made.lines


async def test_the_openapi_file_declares_every_request() -> None:
    async with running_system() as system:
        await system.apply(*everything())
        await system.until(system.all_active)
        for kind in ALL:
            await edit(system, kind, "tags", ["other"])
            await system.until(lambda kind=kind: is_up_to_date(system, kind))
        writes = [call for call in await system.writes() if "/vpn" in call["path"] or "/vpcPeer" in call["path"]]
        assert sorted(call["method"] for call in writes) == ["POST"] * 4 + ["PUT"] * 4
        assert [fault for call in writes for fault in request_violations(call, "network-provider.json")] == []


async def test_a_plan_foresees_that_an_adopted_tunnel_refuses_a_change() -> None:
    async with running_system() as system:
        await adopt_subject(system, "VPNTunnel")
        made = await plan(system, kinds.subject("VPNTunnel", tags=["other"]))
        assert (exit_codes(made)[0], "SecretMustBeConfirmed" in str(made.lines)) == (1, True), made.lines


async def test_a_plan_shows_a_new_key_that_goes_with_another_change() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPNTunnel")
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "password"}}
        made = await plan(
            system, kinds.subject("VPNTunnel", tags=["other"]), secret | {"stringData": {"password": "New"}}
        )
        [change] = made.data["changes"]
        assert (list(change["fields"]), len(change["calls"])) == (["tags", "psk.secretFrom.secretKeyRef"], 1)


async def test_the_probe_reports_how_a_peering_names_its_mirror(tmp_path: Path) -> None:
    cloud = Cloud(tmp_path)

    async def made(kind: str, **more: Any) -> Object:
        return (
            await cloud.http.post(f"{ADMIN_PATH}/resources", json={"kind": kind, "name": "hush-hush", **more})
        ).json()

    place = {"projectId": (await made("Project"))["id"]}
    local, remote = await made("VPC", **place), await made("VPC", **place)
    await made("VPCPeering", parentId=local["id"], properties={"remoteVpc": {"uri": remote["uri"]}}, **place)
    assert (await cloud.probe(), cloud.writes) == (0, [])
    [shape] = json.loads(cloud.report.read_text())["responses"]["get VPCPeering"]
    assert shape["data"]["private"]["originalRequest"] is True
    assert remote["id"] not in cloud.report.read_text()
