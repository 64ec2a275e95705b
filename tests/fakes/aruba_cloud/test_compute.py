"""Servers: create, actions, deletion, and the resources that they use (aruba-api.md §8.9, §9, §13)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    BOOT_VOLUME,  # the properties of a bootable volume
    LOCATION,  # the region, for the metadata of a request
    VOLUME,
    CloudClient,
    Project,
    id_of,
    project_with_prerequisites,
    project_with_server,
)


def state(body: Any) -> str:
    return str(body["status"]["state"])


def linked_uris(body: Any) -> list[str]:
    return [resource["uri"] for resource in body["properties"]["linkedResources"]]


async def create_server(cloud: CloudClient, project: Project, **changes: Any) -> Any:
    body = {"metadata": {"name": "web-1", **LOCATION}, "properties": project.server_properties(**changes)}
    return await cloud.call("POST", f"{project.compute}/cloudServers", body, api_version="1.1")


async def test_a_new_server_uses_its_boot_volume_and_address_at_once() -> None:
    cloud, project = await project_with_prerequisites(serverInterfaces="noSubnet")  # its interfaces show `subnet: null`
    response = await create_server(cloud, project)
    assert response.status_code == 201
    uri = response.json()["metadata"]["uri"]
    assert state(response.json()) == "InCreation"
    assert response.json()["properties"]["networkInterfaces"][0]["ips"] == ["203.0.113.1"]  # its elastic IP
    for name in ("boot", "ip"):
        resource = await cloud.get(project[name])  # `project[name]` is the URI of a resource in the project
        assert (state(resource), linked_uris(resource)) == ("Used", [uri])
    await cloud.finish_transitions()  # waits until the creation has finished
    server = await cloud.get(uri)
    assert state(server) == "Active"
    assert linked_uris(server) == [project["group"], project["ip"], project["boot"]]
    flavor = {"name": "CSO2A4", "category": "cloudServer", "cpu": 2, "ram": 4, "hd": 0}
    assert server["properties"]["flavor"] | {"id": ""} == flavor | {"id": ""}  # with any ID
    assert server["properties"]["networkInterfaces"] == [
        {
            "subnet": None,
            "macAddress": "fa:16:3e:00:00:01",
            "ips": ["10.0.1.10", "203.0.113.1"],
            "properties": {},
        }
    ]
    assert not {"elasticIp", "securityGroups", "subnets", "userData", "flavorName"} & set(server["properties"])


@pytest.mark.parametrize(
    ("changes", "fields"),
    [
        ({"flavorName": "CSO3A3"}, {"FlavorName"}),
        ({"dataCenter": "ITBG-9"}, {"DataCenter"}),
        ({"vpc": None, "bootVolume": None}, {"Vpc", "BootVolume"}),
        ({"subnets": [], "securityGroups": None}, {"Subnets", "SecurityGroups"}),
        ({"dataCenter": "ITBG-2"}, {"BootVolume"}),  # another zone
    ],
)
async def test_an_invalid_server_is_refused_with_field_errors(changes: dict[str, Any], fields: set[str]) -> None:
    cloud, project = await project_with_prerequisites()
    response = await create_server(cloud, project, **changes)
    assert response.status_code == 400
    assert {error["field"] for error in response.json()["errors"]} == fields


async def test_creating_a_server_needs_api_version_1_1() -> None:
    cloud, project = await project_with_prerequisites()
    body = {"metadata": {"name": "web-1", **LOCATION}, "properties": project.server_properties()}
    response = await cloud.call("POST", f"{project.compute}/cloudServers", body, api_version="1.0")
    assert response.status_code == 400
    assert response.json()["errors"] == [{"field": "api-version", "message": "api-version 1.1 is required"}]


@pytest.mark.parametrize(
    ("name", "detail"),
    [
        ("vpc", "vpc not in valid status"),
        ("subnet", "subnet not in valid status"),
        ("group", "securityGroup not in valid status"),
        ("key", "keyPair not in valid status"),
        ("ip", "elasticIp not in valid status"),
        ("boot", "bootVolume not in valid status"),
    ],
)
async def test_every_dependency_must_be_ready(name: str, detail: str) -> None:
    cloud, project = await project_with_prerequisites()
    await cloud.admin("POST", f"/resources/{id_of(project[name])}", {"state": "InCreation"})
    response = await create_server(cloud, project)
    assert response.status_code == 400
    assert (response.json()["title"], response.json()["detail"]) == ("Bad Request", detail)
    assert "errors" not in response.json()


async def test_a_boot_disk_must_be_free_and_bootable() -> None:
    cloud, project = await project_with_server()
    await cloud.set_quirks(uniqueNames=False)  # `create_server` always uses the same name
    assert (await create_server(cloud, project)).json()["detail"] == "BootVolume in use"
    refused = await create_server(cloud, project, bootVolume=project.ref("data"), elasticIp=None)
    assert refused.json()["errors"] == [{"field": "BootVolume", "message": "volume is not bootable"}]
    other = await cloud.create(f"{project.storage}/blockStorages", "other", BOOT_VOLUME)
    refused = await create_server(cloud, project, bootVolume={"uri": other})
    assert refused.json()["detail"] == "elasticIp not in valid status"  # the first server uses the address


async def test_windows_needs_two_cpus_or_more_memory() -> None:
    cloud, project = await project_with_prerequisites()
    windows = BOOT_VOLUME | {"image": "WS22-001_W2K22_1_0"}  # the flavor CSO1A2 has 1 CPU and 2 GB
    project.uris["boot"] = await cloud.create(f"{project.storage}/blockStorages", "windows", windows)
    assert (await create_server(cloud, project, flavorName="CSO1A2")).json()["errors"][0]["field"] == "FlavorName"
    assert (await create_server(cloud, project, flavorName="CSO1A4")).status_code == 201


def is_refused_as_used(body: dict[str, Any]) -> bool:
    [error] = body["errors"]
    return (body["status"], error["field"]) == (400, "Resource") and "used by another resource" in error["message"]


async def test_attaching_a_volume_takes_the_server_through_updating() -> None:
    cloud, project = await project_with_server()
    action = f"{project['server']}/attachDetachDataVolumes"
    response = await cloud.call("POST", action, {"volumesToAttach": [project.ref("data")]})  # the project's data volume
    assert (response.status_code, state(response.json())) == (202, "Updating")
    assert state(await cloud.get(project["data"])) == "Updating"
    again = await cloud.call("POST", action, {"volumesToAttach": [project.ref("data")]})
    assert again.json()["errors"] == [{"fieldName": "Status", "errorMessage": "Invalid status"}]
    await asyncio.sleep(0.5)  # attaching takes 0.4 s
    server, volume = await cloud.get(project["server"]), await cloud.get(project["data"])
    assert (state(server), state(volume)) == ("Active", "Used")
    assert project["data"] in linked_uris(server)
    assert linked_uris(volume) == [project["server"]]
    assert is_refused_as_used((await cloud.call("DELETE", project["data"])).json())
    await cloud.call("POST", action, {"volumesToDetach": [project.ref("data")]})
    await asyncio.sleep(0.5)
    volume = await cloud.get(project["data"])
    assert (state(volume), linked_uris(volume)) == ("NotUsed", [])


async def test_a_volume_of_another_zone_cannot_be_attached() -> None:
    cloud, project = await project_with_server()
    other_zone = await cloud.create(f"{project.storage}/blockStorages", "distant", VOLUME | {"dataCenter": "ITBG-2"})
    action = f"{project['server']}/attachDetachDataVolumes"
    response = await cloud.call("POST", action, {"volumesToAttach": [{"uri": other_zone}]})
    assert response.json()["errors"] == [{"field": "VolumesToAttach", "message": "volume is in another dataCenter"}]
    boot = await cloud.call("POST", action, {"volumesToDetach": [project.ref("boot")]})
    assert boot.json()["detail"] == "boot volume can't be detached"


async def test_subnets_groups_and_addresses_change_by_actions() -> None:
    cloud, project = await project_with_server()
    new_subnet = await cloud.create(f"{project['vpc']}/subnets", "back", {"type": "Basic"}, has_location=False)
    extra = await cloud.create(f"{project['vpc']}/securityGroups", "extra", {}, has_location=False)
    ip = await cloud.create(f"{project.network}/elasticIps", "second-ip", {})
    for action, body in (
        (
            "associateDisassociateSubnets",
            {"subnetsToAssociate": [{"uri": new_subnet}], "subnetsToDisassociate": [project.ref("subnet")]},
        ),
        ("associateDisassociateSecurityGroups", {"securityGroupsToAssociate": [{"uri": extra}]}),
        (
            "associateDisassociateElasticIPs",
            {"elasticIPsToAssociate": [{"uri": ip}], "elasticIPsToDisassociate": [project.ref("ip")]},
        ),
    ):
        response = await cloud.call("POST", f"{project['server']}/{action}", body)
        assert response.status_code == 202, response.text
        await cloud.finish_transitions()
    await cloud.set_quirks(serverInterfaces="withSubnet")  # `networkInterfaces` names the subnets
    server = await cloud.get(project["server"])
    assert server["properties"]["networkInterfaces"][0]["subnet"] == new_subnet
    assert server["properties"]["networkInterfaces"][0]["ips"] == ["192.168.0.10", "203.0.113.2"]  # both are new
    assert linked_uris(server) == [project["group"], extra, ip, project["boot"]]
    assert [state(await cloud.get(item)) for item in (ip, project["ip"])] == ["Used", "NotUsed"]
    last = await cloud.call(
        "POST", f"{project['server']}/associateDisassociateSubnets", {"subnetsToDisassociate": [{"uri": new_subnet}]}
    )
    assert last.json()["detail"] == "at least one subnet must remain"


async def test_power_goes_off_and_on() -> None:
    cloud, project = await project_with_server()
    assert (await cloud.call("POST", f"{project['server']}/poweron")).status_code == 400
    for action, final_state in (("poweroff", "Stopped"), ("poweron", "Active")):
        assert state((await cloud.call("POST", f"{project['server']}/{action}")).json()) == "Updating"
        await cloud.finish_transitions()
        assert state(await cloud.get(project["server"])) == final_state


async def test_the_resources_of_a_server_are_released_when_its_deletion_has_finished() -> None:
    cloud, project = await project_with_server()
    response = await cloud.call("DELETE", project["server"])
    assert (response.status_code, state(response.json())) == (202, "Deleting")
    for name in ("boot", "ip", "subnet", "group", "key"):
        assert is_refused_as_used((await cloud.call("DELETE", project[name])).json())
    await asyncio.sleep(0.7)  # deleting a server takes 0.6 s
    assert (await cloud.call("GET", project["server"])).status_code == 404
    for name in ("boot", "ip"):
        resource = await cloud.get(project[name])
        assert (state(resource), linked_uris(resource)) == ("NotUsed", [])
    assert (await cloud.call("DELETE", project["subnet"])).status_code == 202


async def test_the_boot_volume_is_deleted_with_the_server_on_request() -> None:
    cloud, project = await project_with_server()
    await cloud.call("DELETE", project["server"], deleteBootVolumeOnCascade="true")
    await asyncio.sleep(0.7)  # deleting a server takes 0.6 s
    assert state(await cloud.get(project["boot"])) == "Deleting"
    await asyncio.sleep(0.5)  # deleting a volume takes 0.4 s
    assert (await cloud.call("GET", project["boot"])).status_code == 404


async def test_with_unsafe_defaults_omitted_vpc_flags_and_boot_volume_cascade_count_as_true() -> None:
    cloud, project = await project_with_server()
    await cloud.set_quirks(unsafeDefaults=True)
    other = await cloud.create(f"{project.network}/vpcs", "other", {"preset": None})  # omits `default` and `preset`
    assert (await cloud.get(other))["properties"]["default"] is True
    assert len((await cloud.get(f"{other}/subnets"))["values"]) == 1  # a preset VPC comes with a subnet
    await cloud.call("DELETE", project["server"])
    await asyncio.sleep(0.7)  # deleting a server takes 0.6 s
    assert state(await cloud.get(project["boot"])) == "Deleting"


async def test_servers_and_key_pairs_cannot_be_updated_with_put() -> None:
    cloud, project = await project_with_server()
    body = {"metadata": {"name": "web-2", "tags": []}, "properties": {}}
    response = await cloud.call("PUT", project["server"], body)
    assert (response.status_code, response.json()["detail"]) == (400, "BootVolume in use")
    assert (await cloud.call("PUT", project["key"], body)).status_code == 405


async def test_a_key_pair_is_there_at_once_and_shows_its_value() -> None:
    cloud, project = await project_with_prerequisites()
    body: dict[str, Any] = {"metadata": {"name": "key-2", **LOCATION}, "properties": {"value": "ssh-rsa AAAA you"}}
    response = await cloud.call("POST", f"{project.compute}/keyPairs", body)
    assert (state(response.json()), response.json()["properties"]["value"]) == ("Active", "ssh-rsa AAAA you")
    assert "ownerId" not in response.json()["metadata"]  # unlike most kinds, a key pair does not show its account
    body["metadata"]["name"], body["properties"]["value"] = "key-3", "my key"
    assert (await cloud.call("POST", f"{project.compute}/keyPairs", body)).json()["errors"][0]["field"] == "Value"


async def test_a_patch_replaces_the_tags_and_keeps_what_it_omits() -> None:
    cloud, project = await project_with_server()
    uri = project["server"]
    response = await cloud.call("PATCH", uri, {"metadata": {"name": "web-1", "tags": ["first", "second"], **LOCATION}})
    assert (response.status_code, state(response.json())) == (202, "Updating")
    too_early = await cloud.call("PATCH", uri, {"metadata": {"tags": []}})
    assert too_early.json()["errors"] == [{"fieldName": "Status", "errorMessage": "Invalid status"}]

    for metadata, expected_tags in (({}, ["first", "second"]), ({"tags": ["third"]}, ["third"]), ({"tags": []}, [])):
        await cloud.finish_transitions()
        assert (await cloud.call("PATCH", uri, {"metadata": metadata})).status_code == 202
        assert (await cloud.get(uri))["metadata"]["tags"] == expected_tags

    await cloud.finish_transitions()
    server = await cloud.get(uri)
    assert state(server) == "Active"
    assert server["metadata"]["name"] == "web-1"
    assert server["properties"]["flavor"]["name"] == "CSO2A4"


@pytest.mark.parametrize(
    ("quirks", "variant", "status", "flavor"),
    [
        ({}, "CSO4A8", 202, "CSO4A8"),
        ({}, "large", 400, "CSO2A4"),
        ({"serverResize": "ignored"}, "CSO4A8", 202, "CSO2A4"),
        ({"serverResize": "refused"}, "CSO4A8", 400, "CSO2A4"),
        ({"trialAccount": True}, "CSO4A8", 400, "CSO2A4"),
    ],
)
async def test_a_patch_with_a_variant(quirks: dict[str, Any], variant: str, status: int, flavor: str) -> None:
    cloud, project = await project_with_server()
    await cloud.set_quirks(**quirks)
    body = {"metadata": {"tags": ["resized"]}, "properties": {"variant": variant}}
    assert (await cloud.call("PATCH", project["server"], body)).status_code == status
    await cloud.finish_transitions()
    server = await cloud.get(project["server"])
    assert server["properties"]["flavor"]["name"] == flavor
    assert server["metadata"]["tags"] == (["resized"] if status == 202 else ["demo-tag"])


async def test_a_deleted_server_and_key_pair_can_be_read_with_a_flag() -> None:
    cloud, project = await project_with_server()
    for uri in (project["server"], project["key"]):
        await cloud.call("DELETE", uri)
        await cloud.finish_transitions()
        assert (await cloud.call("GET", uri)).status_code == 404
        assert state(await cloud.get(uri, ignoreDeletedStatus="true")) == "Deleted"
