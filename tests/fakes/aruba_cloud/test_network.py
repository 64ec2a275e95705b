"""VPCs, subnets, security groups and rules, elastic IPs (aruba-api.md §8.2 to §8.5, §8.7, §13)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    LOCATION,  # the region, for the metadata of a request
    CloudClient,
    empty_project,
    project_with_prerequisites,  # has all that a server needs; `project["vpc"]` is the URI of its VPC
    project_with_server,
)

RULE = {"direction": "Ingress", "protocol": "TCP", "port": "22", "target": {"kind": "Ip", "value": "0.0.0.0/0"}}


async def post(cloud: CloudClient, path: str, properties: Any, **metadata: Any) -> Any:
    return await cloud.call("POST", path, {"metadata": {"name": "thing", **metadata}, "properties": properties})


def error_fields(response: Any) -> list[str]:
    return [error["field"] for error in response.json()["errors"]]


async def test_a_vpc_becomes_ready_and_then_lists_its_subnets() -> None:
    cloud, project = await empty_project()
    response = await post(
        cloud, f"{project.network}/vpcs", {"properties": {"default": True, "preset": True}}, **LOCATION
    )
    uri = response.json()["metadata"]["uri"]
    assert response.json()["status"]["state"] == "InCreation"
    assert response.json()["properties"] == {"linkedResources": [], "default": False}, "nested flags have no effect"
    early_subnet = await post(cloud, f"{uri}/subnets", {"type": "Basic"})
    assert (early_subnet.json()["title"], early_subnet.json()["detail"]) == ("Bad Request", "vpc not in valid status")
    await asyncio.sleep(0.4)  # creating a VPC takes this long
    subnet = await cloud.create(f"{uri}/subnets", "front", {"type": "Basic"}, has_location=False)
    assert [resource["uri"] for resource in (await cloud.get(uri))["properties"]["linkedResources"]] == [subnet]


async def test_children_block_their_parent_until_they_are_gone() -> None:
    cloud, project = await project_with_prerequisites()
    assert "can't be deleted because" in (await cloud.call("DELETE", project["vpc"])).json()["errors"][0]["message"]
    await cloud.call("DELETE", project["group"])
    await cloud.call("DELETE", project["subnet"])
    assert (await cloud.call("DELETE", project["vpc"])).status_code == 400, "the children are still Deleting"
    await asyncio.sleep(0.5)  # deleting the children takes 0.4 s
    response = await cloud.call("DELETE", project["vpc"])
    assert (response.status_code, response.content) == (202, b"")


async def test_a_preset_vpc_has_a_subnet_and_a_group_and_a_default_vpc_cannot_be_deleted() -> None:
    cloud, project = await empty_project()
    vpc = await cloud.create(f"{project.network}/vpcs", "main", {"default": True, "preset": True})
    [subnet] = (await cloud.get(f"{vpc}/subnets"))["values"]
    [group] = (await cloud.get(f"{vpc}/securityGroups"))["values"]
    assert (subnet["properties"]["type"], subnet["properties"]["default"]) == ("Basic", True)
    rules = (await cloud.get(f"{group['metadata']['uri']}/securityRules"))["values"]
    assert [rule["data"]["private"]["unremovable"] for rule in rules] == [True, False]  # the two preset rules
    assert (await cloud.call("DELETE", rules[0]["metadata"]["uri"])).json()["detail"] == "security rule is unremovable"
    for item in (rules[1], group, subnet):
        assert (await cloud.call("DELETE", item["metadata"]["uri"])).status_code == 202
        await cloud.finish_transitions()  # waits until the deletion has finished
    assert "indicate a new default VPC" in (await cloud.call("DELETE", vpc)).json()["errors"][0]["message"]
    other = await cloud.create(f"{project.network}/vpcs", "other", {"default": False})
    assert (await cloud.call("DELETE", vpc, newDefaultVpc=other)).status_code == 202
    assert (await cloud.get(other))["properties"]["default"] is True


async def test_a_vpc_has_one_default_subnet() -> None:
    cloud, project = await project_with_prerequisites()
    other = await cloud.create(
        f"{project['vpc']}/subnets", "back", {"type": "Basic", "default": True}, has_location=False
    )
    await cloud.call("PUT", project["subnet"], {"metadata": {"name": "front"}, "properties": {"default": True}})
    assert (await cloud.get(other))["properties"]["default"] is False
    await cloud.finish_transitions()
    refused = await cloud.call("DELETE", project["subnet"])
    assert "indicate a new default subnet" in refused.json()["errors"][0]["message"]
    assert (await cloud.call("DELETE", project["subnet"], newDefaultSubnet=other)).status_code == 202


@pytest.mark.parametrize(
    ("network", "message"),
    [
        ("8.8.8.0/24", "a CIDR inside"),  # not a private range
        ("10.0.0.1/24", "a CIDR inside"),  # not the first address of the range
        ("10.0.0.0", "a CIDR inside"),
        ("rubbish", "a CIDR inside"),
        ("10.0.1.128/25", "subnet.cidr overlaps with an existing subnet"),
    ],
)
async def test_a_subnet_needs_a_private_network_of_its_own(network: str, message: str) -> None:
    cloud, project = await project_with_prerequisites()
    response = await post(cloud, f"{project['vpc']}/subnets", {"type": "Advanced", "network": {"address": network}})
    assert error_fields(response) == ["Network.Address"]
    assert response.json()["errors"][0]["message"].startswith(message)


async def test_the_cloud_chooses_the_network_and_dhcp_range_of_a_basic_subnet() -> None:
    cloud, project = await project_with_prerequisites()
    for network in ("192.168.0", "192.168.1"):
        uri = await cloud.create(
            f"{project['vpc']}/subnets", f"back-{network[-1]}", {"type": "Basic"}, has_location=False
        )
        resource = (await cloud.get(uri))["properties"]
        assert resource["network"] == {"address": f"{network}.0/24", "gateway": f"{network}.1"}
        dhcp_range = {"start": f"{network}.10", "count": 245, "last": f"{network}.254"}
        assert resource["dhcp"] == {"enabled": True, "range": dhcp_range, "routes": [], "dns": []}


async def test_a_subnet_put_changes_dhcp_as_a_whole_and_ignores_the_network() -> None:
    cloud, project = await project_with_prerequisites()
    body = {
        "metadata": {"name": "front"},
        "properties": {"network": {"address": "10.9.0.0/24"}, "type": "Basic", "dhcp": {"enabled": False}},
    }
    response = await cloud.call("PUT", project["subnet"], body)
    assert (response.status_code, response.json()["status"]["state"]) == (200, "Updating")
    resource = (await cloud.get(project["subnet"]))["properties"]
    assert (resource["type"], resource["network"]["address"]) == ("Advanced", "10.0.1.0/24")
    assert resource["dhcp"] == {"enabled": False, "routes": [], "dns": []}
    assert (await cloud.get(project["subnet"]))["metadata"]["tags"] is None, "a PUT without tags clears them"


@pytest.mark.parametrize(
    "dhcp",
    [
        {"range": {"start": "10.0.2.5", "count": 2}},  # outside the network
        {"range": {"start": "10.1.0.5", "count": 0}},
        {"dns": ["nowhere"]},
        {"routes": [{"address": "10.9.0.0/24", "gateway": "10.1.0.1"}]},  # outside the network
    ],
)
async def test_dhcp_must_fit_the_network(dhcp: Any) -> None:
    cloud, project = await project_with_prerequisites()
    sent = {"type": "Advanced", "network": {"address": "10.1.0.0/24"}, "dhcp": {"enabled": True, **dhcp}}
    assert error_fields(await post(cloud, f"{project['vpc']}/subnets", sent))[0].startswith("Dhcp.")


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"protocol": "ALL"}, "Protocol"),  # the API calls it ANY
        ({"protocol": "ANY"}, "Port"),  # RULE has a port, which ANY forbids
        ({"protocol": "ICMP", "port": "*"}, "Port"),
        ({"port": None}, "Port"),
        ({"port": "90-80"}, "Port"),
        ({"port": "70000"}, "Port"),
        ({"direction": "Sideways"}, "Direction"),
        ({"target": {"kind": "Ip", "value": "10.0.0.1"}}, "Target.Value"),  # not a CIDR
        ({"target": {"kind": "SecurityGroup", "value": "/x/y"}}, "Target.Value"),
    ],
)
async def test_an_invalid_security_rule_is_refused(changes: Any, field: str) -> None:
    cloud, project = await project_with_prerequisites()
    assert error_fields(await post(cloud, f"{project['group']}/securityRules", RULE | changes)) == [field]


@pytest.mark.parametrize("port", ["22", "80-90", "*"])
async def test_a_rule_is_returned_with_protocol_and_target_kind_in_upper_case(port: str) -> None:
    cloud, project = await project_with_prerequisites()
    response = await post(cloud, f"{project['group']}/securityRules", RULE | {"protocol": "tcp", "port": port})
    resource = response.json()["properties"]
    assert (resource["protocol"], resource["port"]) == ("TCP", port)
    assert resource["target"] == {"kind": "IP", "value": "0.0.0.0/0"}


async def test_a_rule_put_takes_no_location_and_answers_with_the_port_as_an_object() -> None:
    cloud, project = await project_with_prerequisites()
    rule = await cloud.create(f"{project['group']}/securityRules", "ssh-in", RULE, has_location=False)
    refused = await cloud.call("PUT", rule, {"metadata": {"name": "ssh-in", **LOCATION}})
    assert refused.json()["errors"] == [{"field": "Location", "message": "Location Invalid"}]
    empty = await cloud.call("PUT", rule, {"metadata": {"name": "ssh-in", "location": {"value": ""}}})
    assert empty.status_code == 400
    body = {"metadata": {"name": "ssh", "tags": ["new-tag"]}, "properties": {"port": "23"}}
    response = await cloud.call("PUT", rule, body)
    assert response.json()["properties"]["port"] == {"value": "22"}  # a PUT cannot change the port
    resource = await cloud.get(rule)
    assert (resource["metadata"]["name"], resource["metadata"]["tags"]) == ("ssh", ["new-tag"])
    assert resource["properties"]["port"] == "22"


async def test_a_security_group_with_rules_or_servers_cannot_be_deleted() -> None:
    cloud, project = await project_with_server()
    rule = await cloud.create(f"{project['group']}/securityRules", "ssh-in", RULE, has_location=False)
    assert "can't be deleted because" in (await cloud.call("DELETE", project["group"])).json()["errors"][0]["message"]
    linked = (await cloud.get(project["group"]))["properties"]["linkedResources"]
    assert [item["uri"] for item in linked] == [rule, project["server"]]
    await cloud.call("DELETE", project["server"])
    await cloud.finish_transitions()
    assert (await cloud.call("DELETE", project["group"])).status_code == 400, "the rule alone blocks it too"


async def test_an_elastic_ip_gets_its_address_when_it_is_ready() -> None:
    cloud, project = await empty_project()
    response = await post(
        cloud, f"{project.network}/elasticIps", {"billingPlan": {"billingPeriod": "Month"}}, **LOCATION
    )
    assert response.json()["properties"]["address"] is None
    await asyncio.sleep(0.3)  # creating an elastic IP takes this long
    resource = await cloud.get(response.json()["metadata"]["uri"])
    assert (resource["status"]["state"], resource["properties"]["address"]) == ("NotUsed", "203.0.113.1")
    body = {"metadata": {"name": "thing"}, "properties": {"billingPlan": {"billingPeriod": "Year"}}}
    assert (await cloud.call("PUT", resource["metadata"]["uri"], body)).status_code == 200
    assert (await cloud.get(resource["metadata"]["uri"]))["properties"]["billingPlan"] == {"billingPeriod": "Year"}
