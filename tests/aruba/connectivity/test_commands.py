"""`plan` and `probe` know peerings and tunnels, and the requests for them match the OpenAPI file."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.fakes.contract.openapi import request_violations
from tests.support import kinds
from tests.support.adoption import adopt_subject, kind_and_name
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.databases import valid_password
from tests.support.edits import edit, is_up_to_date
from tests.support.probing import ProbedCloud
from tests.support.system import running_system
from tests.support.types import Object

ROUTES = ("VPCPeeringRoute", "VPNRoute")
CONNECTIVITY_KINDS = ("VPCPeering", "VPNTunnel", *ROUTES)
pytestmark = pytest.mark.kinds(*ROUTES)


def all_manifests() -> list[Object]:
    return list(
        {
            kind_and_name(item): item for kind in ROUTES for item in (*kinds.prerequisites(kind), kinds.subject(kind))
        }.values()
    )


async def test_a_plan_predicts_the_creation_and_deletion_of_peerings_and_tunnels() -> None:
    async with running_system() as system:
        items = all_manifests()
        report = await plan_report(system, *items)
        assert exit_codes(report) == (0, 2), report.lines  # without and with --detailed-exitcode, where 2 means changes
        assert report.summary.startswith(f"Plan: {len(items)} to add"), report.lines
        await system.apply_until_active(*items)
        assert exit_codes(await plan_report(system, *items)) == (0, 0)
        report = await plan_report(system, kinds.subject("VPNTunnel", peerAddress="203.0.113.9"))
        assert "203.0.113.9" in str(report.lines)
        assert valid_password(0) not in str([report.lines, report.data])  # the key of the tunnel
        report = await plan_report(system, *items, delete=True)
        assert (exit_codes(report), f"{len(items)} to destroy" in report.summary) == ((0, 2), True), report.lines


async def test_a_plan_predicts_routes_of_a_subnet_whose_cidr_the_cloud_chooses() -> None:
    items = all_manifests()
    for subnet in (item for item in items if item["kind"] == "Subnet"):
        subnet["spec"] = {"vpcReference": subnet["spec"]["vpcReference"]}
    async with running_system() as system:
        report = await plan_report(system, *items)
        assert exit_codes(report) == (0, 2), report.lines
        assert report.summary.startswith(f"Plan: {len(items)} to add"), report.lines


async def test_the_openapi_file_declares_every_request() -> None:
    async with running_system() as system:
        await system.apply_until_active(*all_manifests())
        for kind in CONNECTIVITY_KINDS:
            await edit(system, kind, "tags", ["other"])
            await system.until(lambda kind=kind: is_up_to_date(system, kind))
        writes = [call for call in await system.writes() if "/vpn" in call["path"] or "/vpcPeer" in call["path"]]
        assert sorted(call["method"] for call in writes) == ["POST"] * 4 + ["PUT"] * 4  # one for each kind
        assert [fault for call in writes for fault in request_violations(call)] == []


async def test_a_plan_predicts_that_an_adopted_tunnel_refuses_a_change() -> None:
    """SecretMustBeConfirmed: every change also sends the spec's key, which would replace that of the tunnel."""
    async with running_system() as system:
        await adopt_subject(system, "VPNTunnel")
        report = await plan_report(system, kinds.subject("VPNTunnel", tags=["other"]))
        assert (exit_codes(report)[0], "SecretMustBeConfirmed" in str(report.lines)) == (1, True), report.lines


async def test_a_plan_shows_a_new_pre_shared_key_and_new_tags_as_one_call() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPNTunnel")
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "password"}}
        report = await plan_report(
            system, kinds.subject("VPNTunnel", tags=["other"]), secret | {"stringData": {"password": "New"}}
        )
        [change] = report.data["changes"]
        assert (list(change["fields"]), len(change["calls"])) == (["tags", "psk.secretFrom.secretKeyRef"], 1)


async def test_the_probe_reports_which_side_requested_a_peering_but_no_vpc_id(tmp_path: Path) -> None:
    cloud = ProbedCloud(tmp_path)  # a simulated account on which the command `probe` runs

    async def create(kind: str, **more: Any) -> Object:
        return (
            await cloud.http.post(f"{ADMIN_PATH}/resources", json={"kind": kind, "name": "hush-hush", **more})
        ).json()

    in_project = {"projectId": (await create("Project"))["id"]}
    local, remote = await create("VPC", **in_project), await create("VPC", **in_project)
    await create("VPCPeering", parentId=local["id"], properties={"remoteVpc": {"uri": remote["uri"]}}, **in_project)
    assert (await cloud.probe(), cloud.writes) == (0, [])
    [shape] = json.loads(cloud.report.read_text())["responses"]["get VPCPeering"]
    assert shape["data"]["private"]["originalRequest"] is True  # false for the peering in the other VPC
    assert remote["id"] not in cloud.report.read_text()
