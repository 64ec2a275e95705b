"""The quirks: settings of the simulator for behaviour of the real cloud that is not known for certain.

hooks/fakes/aruba_cloud/quirks.py defines each, in snake case. The defaults follow the live cloud (aruba-api.md §14).
"""

from __future__ import annotations

import re
from base64 import b64encode
from typing import Any

import pytest

from hooks.fakes.aruba_cloud.quirks import Quirks
from tests.fakes.aruba_cloud.harness import (
    LOCATION,
    CloudClient,
    Project,
    project_with_prerequisites,
    project_with_server,
)
from tests.support.pages import REPO_ROOT

ALL_EGRESS = {"direction": "Egress", "target": {"kind": "Ip", "value": "0.0.0.0/0"}}


async def properties_of(cloud: CloudClient, uri: str) -> Any:
    return (await cloud.get(uri))["properties"]


def linked_names(project: Project, properties: Any) -> list[str] | None:
    """Returns `linkedResources` as keys of `project`, such as `boot`."""
    names = {uri: name for name, uri in project.uris.items()}
    found = properties["linkedResources"]
    return None if found is None else [names[item["uri"]] for item in found]


async def post(cloud: CloudClient, path: str, properties: dict[str, Any], name: str = "second") -> Any:
    body = {"metadata": {"name": name, **LOCATION}, "properties": properties}
    return await cloud.call("POST", path, body, api_version="1.1")


@pytest.mark.parametrize(
    ("quirk", "expected"),
    [
        ("noGroups", ["ip", "boot"]),
        ("noVolumes", ["group", "ip"]),
        ("noAddress", ["group", "boot"]),
        ("empty", []),
        ("null", None),
    ],
)
async def test_the_linked_resources_of_a_server_may_be_incomplete(quirk: str, expected: Any) -> None:
    cloud, project = await project_with_server(serverLinks=quirk)  # the default links are group, ip and boot
    assert linked_names(project, await properties_of(cloud, project["server"])) == expected


@pytest.mark.parametrize(("quirk", "expected"), [("empty", []), ("null", None)])
async def test_a_server_and_its_resources_may_both_omit_their_links(quirk: str, expected: Any) -> None:
    cloud, project = await project_with_server(serverInterfaces=quirk, backLinks=quirk)
    assert (await properties_of(cloud, project["server"]))["networkInterfaces"] == expected
    for name in ("subnet", "group", "ip", "boot"):  # `backLinks` is about their links to the server
        assert linked_names(project, await properties_of(cloud, project[name])) == expected


async def test_a_list_may_show_less_than_a_get() -> None:
    cloud, project = await project_with_server(thinServerList=True, listsOmitTags=True)  # thin: links are null
    [row] = (await cloud.get(f"{project.compute}/cloudServers"))["values"]
    server = await cloud.get(project["server"])
    assert (row["metadata"]["tags"], linked_names(project, row["properties"])) == (None, None)
    assert server["metadata"]["tags"] == ["demo-tag"]
    assert linked_names(project, server["properties"]) == ["group", "ip", "boot"]


@pytest.mark.parametrize(("keeps_range", "expected"), [(False, "192.168.0.0/24"), (True, "192.168.99.0/24")])
async def test_a_basic_subnet_gets_the_requested_range_only_with_the_quirk(keeps_range: bool, expected: str) -> None:
    cloud, project = await project_with_prerequisites(basicKeepsRange=keeps_range)
    requested = {"type": "Basic", "network": {"address": "192.168.99.0/24"}}
    response = await post(cloud, f"{project['vpc']}/subnets", requested)
    assert response.json()["properties"]["network"]["address"] == expected


@pytest.mark.parametrize(("quirk", "expected"), [(None, ["*", "*"]), ("null", [None, None]), ("*", ["*", "*"])])
async def test_the_port_of_a_rule_without_ports_depends_on_the_quirk(quirk: str | None, expected: Any) -> None:
    cloud, project = await project_with_prerequisites(portlessRules=quirk)  # their `port` in responses
    path = f"{project['group']}/securityRules"
    responses = [await post(cloud, path, ALL_EGRESS | {"protocol": name}, f"for-{name}") for name in ("ANY", "ICMP")]
    assert [response.json()["properties"]["port"] for response in responses] == expected


async def test_quirks_restrict_backups_and_delete_them_with_their_volume() -> None:
    cloud, project = await project_with_prerequisites(
        incrementalNeedsFull=True, retentionLimit=7, volumeLinksCopies=True
    )
    path, source = f"{project.storage}/backups", {"sourceVolume": project.ref("data")}
    early = await post(cloud, path, source | {"type": "Incremental"})
    assert early.json()["errors"] == [{"field": "Type", "message": "invalid"}]
    assert (await post(cloud, path, source | {"retentionDays": 8})).status_code == 400  # over `retentionLimit`
    project.uris["full"] = await cloud.create(path, "full", source | {"billingPeriod": "Monthly"})
    assert linked_names(project, await properties_of(cloud, project["data"])) == ["full"]  # it links its backup
    assert (await post(cloud, path, source | {"type": "Incremental"})).status_code == 201
    await cloud.set_quirks(volumeTakesBackups=True)  # backups are deleted with their volume
    await cloud.call("DELETE", project["data"])
    await cloud.finish_transitions()  # waits until the cloud has finished the deletion
    assert (await cloud.get(path))["values"] == []


@pytest.mark.parametrize(("quirk", "status"), [(None, 404), (400, 400), (403, 403), ("Deleted", 200)])
async def test_the_status_for_a_deleted_resource_depends_on_the_quirk(quirk: Any, status: int) -> None:
    # `deletedRead` sets the response to a GET, `deletedListed` keeps the resource in lists, `secondDelete` is a status.
    cloud, project = await project_with_prerequisites(deletedRead=quirk, deletedListed=True, secondDelete=204)
    await cloud.call("DELETE", project["ip"])
    await cloud.finish_transitions()
    assert (await cloud.call("GET", project["ip"])).status_code == status
    assert (await cloud.call("DELETE", project["ip"])).status_code == 204
    listed = (await cloud.get(f"{project.network}/elasticIps"))["values"]
    assert [row["status"]["state"] for row in listed] == ["Deleted"]


@pytest.mark.parametrize(("plain_user_data", "final_state"), [(False, "Stopped"), (True, "Active")])
async def test_a_new_server_may_look_active_and_cloud_init_can_stop_it(plain_user_data: bool, final_state: str) -> None:
    """With `earlyActive`, the first read says Active. With `plainUserData`, user data in base64 does not run."""
    cloud, project = await project_with_prerequisites(earlyActive=True, plainUserData=plain_user_data)
    data = b64encode(b"#cloud-config\npower_state: {mode: poweroff}\n").decode()
    response = await post(cloud, f"{project.compute}/cloudServers", project.server_properties(userData=data))
    uri = response.json()["metadata"]["uri"]
    assert [(await cloud.get(uri))["status"]["state"] for _ in range(2)] == ["Active", "InCreation"]
    await cloud.finish_transitions()
    assert (await cloud.get(uri))["status"]["state"] == final_state


async def test_a_duplicate_name_and_associating_a_subnet_twice_may_be_refused() -> None:
    cloud, project = await project_with_server(refuseSecondAssociate=True)
    assert (await post(cloud, f"{project.network}/elasticIps", {}, "public-ip")).status_code == 400  # a taken name
    again = {"subnetsToAssociate": [project.ref("subnet")]}
    assert (await cloud.call("POST", f"{project['server']}/associateDisassociateSubnets", again)).status_code == 400
    catalog = await cloud.get("/providers/Aruba.Compute/catalog/cloudServerFlavors")
    assert {"name": "CSO1I1", "cpu": 1, "ram": 1} in catalog


async def test_the_first_subnet_and_group_may_be_defaults_and_a_boot_volume_deleted_with_its_server() -> None:
    cloud, project = await project_with_server(
        firstSubnetDefault=True, firstGroupDefault=True, serverTakesVolumes="boot"
    )
    assert [(await properties_of(cloud, project[name]))["default"] for name in ("subnet", "group")] == [True, True]
    await cloud.call("DELETE", project["server"], deleteBootVolumeOnCascade="false")
    for _ in range(2):  # first the server is deleted, then its volume
        await cloud.finish_transitions()
        response = await cloud.call("GET", project["boot"])
    assert response.status_code == 404


@pytest.mark.sweep
def test_the_name_of_every_quirk_occurs_in_the_tests() -> None:
    files = (REPO_ROOT / "tests").rglob("*.py")
    words = {word for file in files for word in re.findall(r"\w+", file.read_text(encoding="utf-8"))}
    assert [name for name, field in Quirks.model_fields.items() if not {name, field.alias} & words] == []
