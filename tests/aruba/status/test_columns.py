"""The real `kubectl get` shows useful columns that fit a terminal."""

from __future__ import annotations

import asyncio
import json
import re
from pathlib import Path

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from tests.fakes.kubernetes.real_kubectl import Kubectl, kubectl
from tests.support import kinds
from tests.support.kinds import live_subject
from tests.support.manifests import cloud_object
from tests.support.pages import REPO_ROOT
from tests.support.system import running_system
from tests.support.time import virtual_loop
from tests.support.types import Object

SHOWN_KINDS = ("CloudServer", "ElasticIP")


@pytest.fixture(scope="module")
def ready_objects() -> dict[str, Object]:
    """Returns a Ready server and its elastic IP, by kind."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        return runner.run(create_ready_objects())


async def create_ready_objects() -> dict[str, Object]:
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        await system.set_quirks(serverInterfaces="noSubnet")  # a server shows its addresses, but no subnets
        await kinds.create_subject(system, "CloudServer")
        await asyncio.sleep(30)
        return {kind: await live_subject(system, kind) for kind in SHOWN_KINDS}


async def create_with_status(tool: Kubectl, item: Object) -> None:
    """Installs the CRD and creates the object with its status, without an operator."""
    definition = next(crd for crd in crds(discover()) if crd["spec"]["names"]["kind"] == item["kind"])
    await tool.ok("create", "-f", "-", stdin=definition)  # `ok` runs kubectl and asserts that it succeeds
    bare = {**item, "metadata": {"name": item["metadata"]["name"]}}
    await tool.ok("create", "-f", "-", stdin=bare)
    status = json.dumps({"status": item["status"]})
    plural = definition["spec"]["names"]["plural"]
    await tool.ok("patch", plural, bare["metadata"]["name"], "--subresource=status", "--type=merge", "-p", status)


async def columns(tool: Kubectl, *arguments: str) -> dict[str, str]:
    """Returns the only row of a table, by column."""
    head, row = (await tool.ok("get", *arguments)).splitlines()
    titles = [(found.group(), found.start()) for found in re.finditer(r"\S+( \S+)*", head)]
    ends = [start for _, start in titles[1:]] + [None]
    return {title: row[start:end].strip() for (title, start), end in zip(titles, ends, strict=True)}


@pytest.mark.real_time
@pytest.mark.field_case(105)
async def test_a_server_shows_its_flavor_and_addresses(tmp_path: Path, ready_objects: dict[str, Object]) -> None:
    """`-o wide` adds the cloud's state, all addresses, the ID and the message."""
    server, address = ready_objects["CloudServer"]["status"], ready_objects["ElasticIP"]["status"]
    async with kubectl(tmp_path) as tool:  # the real kubectl, connected to a new fake API server
        await create_with_status(tool, ready_objects["CloudServer"])
        wide = await columns(tool, "cloudserver", "-o", "wide")
        assert wide.pop("AGE") != ""
        private = "192.168.1.10"  # the first address that the simulator assigns
        assert wide == {
            "NAME": "shop",
            "PHASE": "Active",
            "READY": "True",
            "REASON": "Available",
            "STATE": "Active",
            "FLAVOR": ready_objects["CloudServer"]["spec"]["flavorName"],
            "ADDRESSES": f"{private}, {address['address']}",
            "PUBLIC IP": address["address"],
            "RESOURCE ID": server["resourceID"],
            "MESSAGE": "",
        }
        narrow = await columns(tool, "cs")  # the short name
        assert list(narrow) == ["NAME", "PHASE", "READY", "REASON", "FLAVOR", "PUBLIC IP", "AGE"]


@pytest.mark.real_time
@pytest.mark.field_case(105)
async def test_an_elastic_ip_shows_its_address_and_its_server(tmp_path: Path, ready_objects: dict[str, Object]) -> None:
    """The address is always shown. `-o wide` adds the server that uses it."""
    address = ready_objects["ElasticIP"]["status"]
    async with kubectl(tmp_path) as tool:
        await create_with_status(tool, ready_objects["ElasticIP"])
        wide = await columns(tool, "elasticip", "-o", "wide")
        assert re.fullmatch(r"\d+\.\d+\.\d+\.\d+", wide["ADDRESS"])
        assert (wide["ADDRESS"], wide["USED BY"]) == (address["address"], "default/shop")
        assert (wide["READY"], wide["REASON"], wide["STATE"]) == ("True", "Available", "Used")
        narrow = await columns(tool, "eip")  # the short name
        assert narrow["ADDRESS"] == address["address"]
        assert narrow.keys().isdisjoint({"STATE", "USED BY"})


@pytest.mark.real_time
async def test_the_stack_of_the_demo_fits_120_columns_while_it_waits(tmp_path: Path) -> None:
    """Each object has the longest phase of its kind, the longest reason for waiting, and the longest address.

    A server has the phase `WaitingCondition` if it exists but still lacks something, such as a data volume.
    """
    ready = {"type": "Ready", "status": "False", "reason": "WaitingForReferences", "message": ""}
    status = {"message": "x" * 200, "resourceID": "0" * 24, "address": "203.100.113.100", "publicIP": "203.100.113.100"}
    conditions = [{**ready, "lastTransitionTime": "2026-01-01T00:00:00Z"}]
    items = list(yaml.safe_load_all((REPO_ROOT / "hooks/cli/demo/shop.yaml").read_text()))
    for item in items:
        phase = "WaitingCondition" if item["kind"] == "CloudServer" else "Provisioning"
        item["status"] = {**status, "phase": phase, "conditions": conditions}
    definitions = crds(discover())
    for definition in definitions:  # so that a create keeps the status
        del definition["spec"]["versions"][0]["subresources"]
    async with kubectl(tmp_path) as tool:
        for batch in (definitions, items):
            await tool.ok(
                "create", "--validate=false", "-f", "-", stdin={"apiVersion": "v1", "kind": "List", "items": batch}
            )
        table = await tool.ok("get", "aruba")  # the category of all kinds
    assert table.count("WaitingForReferences") == len(items)
    assert {"CIDR", "PORT", "TARGET", "FLAVOR", "SIZE"} <= set(table.split())
    assert max(line.index("AGE") for line in table.splitlines() if line.startswith("NAME")) + len("9m59s") <= 120


@pytest.mark.real_time
async def test_a_project_shows_its_tenant_after_the_other_columns(tmp_path: Path) -> None:
    project = cloud_object("Project", "shop", {"tenant": "ARU-000001"}) | {"status": {"phase": "Active"}}
    async with kubectl(tmp_path) as tool:
        await create_with_status(tool, project)
        shown = await columns(tool, "projects.arubacloud.com")
    assert list(shown) == ["NAME", "PHASE", "READY", "REASON", "AGE", "TENANT"]
    assert shown["TENANT"] == "ARU-000001"
