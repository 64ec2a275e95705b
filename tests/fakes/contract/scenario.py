"""The contract scenario: sends requests of every kind and method to the simulated cloud, many of which fail."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.fakes.aruba_cloud.harness import (
    BOOT_VOLUME,
    LOCATION,
    NODE_POOL,
    STRONG_PASSWORD,
    UNKNOWN_ID,
    VOLUME,
    CloudClient,
    base64_text,
    dbaas_properties,
    id_of,
    kaas_properties,
    server_properties,
)
from tests.fakes.contract.connectivity import use_peerings_and_tunnels
from tests.fakes.contract.jobs_and_backups import use_job_and_backup


async def run_scenario() -> CloudClient:
    """Returns the client, which has recorded all responses."""
    cloud = CloudClient()
    await cloud.login("one", "secret-1")
    uris = await create_resources(cloud)
    await _read_resources(cloud, uris)
    await use_peerings_and_tunnels(cloud, uris)
    await _update_resources(cloud, uris)
    await _use_services(cloud, await add_services(cloud, uris))
    await _use_keys_and_registry(cloud, await add_keys_and_registry(cloud, uris))
    await _send_invalid_requests(cloud, uris)
    await _delete_resources(cloud, uris)
    await _send_unauthorized_requests(cloud)
    return cloud


async def create_resources(cloud: CloudClient) -> dict[str, str]:
    await cloud.set_quirks(uniqueNames=False)  # the cases reuse names
    project = await cloud.create("/projects", "demo", {"description": "d", "default": True}, has_location=False)
    network, compute = f"{project}/providers/Aruba.Network", f"{project}/providers/Aruba.Compute"
    storage = f"{project}/providers/Aruba.Storage"
    vpc = await cloud.create(f"{network}/vpcs", "main", {"default": False, "preset": True})
    subnet = {"type": "Advanced", "network": {"address": "10.0.1.0/24"}, "dhcp": {"enabled": True}}
    uris = {
        "project": project,
        "vpc": vpc,
        "subnet": await cloud.create(f"{vpc}/subnets", "front", subnet, has_location=False),
        "basic": await cloud.create(f"{vpc}/subnets", "back", {"type": "Basic"}),
        "group": await cloud.create(f"{vpc}/securityGroups", "web-group", {"default": False}),
        "ip": await cloud.create(f"{network}/elasticIps", "public-ip", {"billingPlan": {"billingPeriod": "Hour"}}),
        "ip2": await cloud.create(f"{network}/elasticIps", "second-ip", {}),
        "key": await cloud.create(f"{compute}/keyPairs", "key-1", {"value": "ssh-ed25519 AAAA me"}),
        "boot": await cloud.create(f"{storage}/blockStorages", "boot", BOOT_VOLUME),
        "data": await cloud.create(f"{storage}/blockStorages", "data", VOLUME),
    }
    uris["snapshot"] = await cloud.create(
        f"{storage}/snapshots", "snap", {"billingPeriod": "Hour", "volume": {"uri": uris["data"]}}
    )
    uris["backup"] = await cloud.create(
        f"{storage}/backups", "kept", {"type": "Full", "retentionDays": 7, "sourceVolume": {"uri": uris["data"]}}
    )
    rule = {"direction": "Ingress", "protocol": "TCP", "port": "22"}
    targets = {"kind": "Ip", "value": "0.0.0.0/0"}, {"kind": "SecurityGroup", "value": uris["group"]}
    for number, target in enumerate(targets):
        uris[f"rule{number}"] = await cloud.create(
            f"{uris['group']}/securityRules", "ssh-in", rule | {"target": target}, has_location=False
        )
    server = server_properties(uris, userData=base64_text("#cloud-config"))
    uris["server"] = await cloud.create(f"{compute}/cloudServers", "web-1", server, api_version="1.1")
    return uris


async def add_services(cloud: CloudClient, uris: dict[str, str]) -> dict[str, str]:
    providers = f"{uris['project']}/providers"
    dbaas = await cloud.create(f"{providers}/Aruba.Database/dbaas", "store", dbaas_properties(uris))
    await cloud.call("POST", f"{dbaas}/databases", {"name": "shop"})
    await cloud.call("POST", f"{dbaas}/users", {"username": "shop", "password": base64_text(STRONG_PASSWORD)})
    grant = {"user": {"username": "shop"}, "role": {"name": "liteadmin"}}
    await cloud.call("POST", f"{dbaas}/databases/shop/grants", grant)
    return uris | {
        "dbaas": dbaas,
        "kaas": await cloud.create(f"{providers}/Aruba.Container/kaas", "apps", kaas_properties(uris)),
    }


async def _use_database_versions(cloud: CloudClient, uris: dict[str, str]) -> None:
    """Reads a DBaaS with a public address and several nodes in both versions, at last with an error."""
    collection = _collection(uris["dbaas"])
    address = await cloud.create(_collection(uris["ip"]), "store-ip", {"billingPlan": {"billingPeriod": "Hour"}})
    properties = dbaas_properties(uris, highAvailability={"enabled": True, "nodesCount": 3})
    properties["networking"]["elasticIpUris"] = [address]
    dbaas = await cloud.create(collection, "cluster", properties, api_version="1.1")
    await cloud.call("PUT", dbaas, {"metadata": {"name": "cluster"}, "properties": properties}, api_version="1.1")
    await cloud.finish_transitions()
    await cloud.admin(
        "POST", f"/resources/{id_of(dbaas)}", {"error": {"reason": "NodeLost", "message": "A node failed"}}
    )
    for version in ("1.1", "1.0"):
        for method, path in (("GET", dbaas), ("GET", collection), ("POST", collection), ("DELETE", dbaas)):
            await cloud.call(method, path, api_version=version)
    await cloud.finish_transitions()
    await cloud.call("DELETE", address)


async def _use_services(cloud: CloudClient, uris: dict[str, str]) -> None:
    await use_job_and_backup(cloud, uris)
    await _use_database_versions(cloud, uris)
    dbaas, kaas, renamed = uris["dbaas"], uris["kaas"], {"metadata": {"name": "other-name"}}
    database, user, grant = (f"{dbaas}/{path}/shop" for path in ("databases", "users", "databases/shop/grants"))
    for uri in (dbaas, kaas, database, user, grant, f"{user}/grants/shop"):
        await cloud.call("GET", uri)
        await cloud.call("GET", _collection(uri))
        await cloud.call("GET", f"{_collection(uri)}/{UNKNOWN_ID}")
    for uri in (dbaas, kaas, database, user, grant):
        await cloud.call("POST", _collection(uri), {})
    await cloud.call("GET", f"{kaas}/download")
    for uri, body in (
        (f"{user}/password", {"password": base64_text(STRONG_PASSWORD)}),
        (f"{user}/password", {"password": STRONG_PASSWORD}),  # refused: not in base64
        (
            dbaas,
            renamed
            | {"properties": dbaas_properties(uris, autoscaling={"enabled": True, "availableSpace": 2, "stepSize": 5})},
        ),
        (dbaas, renamed),
        (kaas, renamed | {"properties": {"kubernetesVersion": {"value": "1.34.1"}, "nodePools": [NODE_POOL]}}),
        (kaas, renamed),
        (f"{kaas}/nodePools/main", {"properties": {"nodes": 3}}),
    ):
        await cloud.call("PUT", uri, body)
        await cloud.finish_transitions()
    for uri in (database, user, grant, database, user, dbaas, kaas):  # the grant blocks the first two DELETEs
        await cloud.call("DELETE", uri)


async def add_keys_and_registry(cloud: CloudClient, uris: dict[str, str]) -> dict[str, str]:
    providers = f"{uris['project']}/providers"
    added = {"kms": await cloud.create(f"{providers}/Aruba.Security/kms", "vault", {"billingPeriod": "Hour"})}
    for name, body, member in (("keys", {"algorithm": "Rsa"}, "keyId"), ("kmip", {}, "id")):
        response = await cloud.call("POST", f"{added['kms']}/{name}", {"name": "shop", **body})
        added[name] = f"{added['kms']}/{name}/{response.json()[member]}"
    uses = {
        "subnet": uris["subnet"],
        "securityGroup": uris["group"],
        "publicIp": await cloud.create(f"{providers}/Aruba.Network/elasticIps", "images", {}),
        "blockStorage": await cloud.create(f"{providers}/Aruba.Storage/blockStorages", "images", VOLUME),
    }
    properties = {name: {"uri": uri} for name, uri in uses.items()} | {"adminUser": {"username": "keeper"}}
    registry = await cloud.create(f"{providers}/Aruba.Container/registries", "images", properties)
    await cloud.admin("POST", f"/resources/{id_of(registry)}", {"state": "Active"})  # it failed for lack of rules
    assert (await cloud.call("GET", registry)).status_code == 404  # the URI in the response is not the real path
    cloud.responses.pop()  # the OpenAPI files do not declare that path
    return added | {"registry": registry.replace("/containerRegistries/", "/registries/")}


async def _use_keys_and_registry(cloud: CloudClient, added: dict[str, str]) -> None:
    await cloud.call("GET", f"{added['kmip']}/download")
    for name, uri in added.items():
        await cloud.call("GET", uri)
        await cloud.call("GET", _collection(uri))
        await cloud.call("POST", _collection(uri), {})
        renamed = {"name": "other-name"}
        await cloud.call("PUT", uri, renamed if name in ("keys", "kmip") else {"metadata": renamed})
        await cloud.finish_transitions()
    statuses = []
    for name in ("kms", "keys", "kmip", "kms", "registry"):  # the keys block the first DELETE of the KMS
        deleted = await cloud.call("DELETE", added[name])
        await cloud.finish_transitions()
        statuses.append((deleted.status_code, (await cloud.call("GET", added[name])).status_code))
    assert statuses == [(400, 200), (202, 404), (202, 200), (202, 404), (202, 404)]  # of the DELETE and a later GET


def _collection(uri: str) -> str:
    return uri.rpartition("/")[0]


async def _read_resources(cloud: CloudClient, uris: dict[str, str]) -> None:
    for uri in uris.values():
        await cloud.call("GET", uri)
        await cloud.call("GET", _collection(uri), limit="many")
        await cloud.call("GET", _collection(uri), filter='name:eq("demo")', limit=1)
        await cloud.call("GET", _collection(uri), limit=1, offset=1)
    await cloud.call("GET", "/projects/resources")
    await cloud.call("GET", "/providers/Aruba.Compute/catalog/cloudServerFlavors")
    await cloud.call("GET", f"{uris['project']}/resources")
    vpc_id = id_of(uris["vpc"])
    await cloud.call("GET", uris["vpc"].upper().replace(vpc_id.upper(), vpc_id))  # in capitals, except for the VPC's ID


async def _update_resources(cloud: CloudClient, uris: dict[str, str]) -> None:
    new = {"metadata": {"name": "other-name", "tags": ["other-tag"]}}
    for name in ("project", "vpc", "subnet", "group", "rule0", "ip2"):
        await cloud.call("PUT", uris[name], new | {"properties": {}})
    await cloud.call("PUT", uris["data"], new | {"properties": {"sizeGb": 60, "dataCenter": "ITBG-1"}})
    await cloud.call("PUT", uris["vpc"], new)
    await cloud.finish_transitions()
    await _patch_server(cloud, uris["server"])
    for action, body in _actions(uris):
        await cloud.call("POST", f"{uris['server']}/{action}", body)
        await cloud.call("GET", uris["server"])
        await cloud.finish_transitions()
        await cloud.call("GET", uris["server"])
    await cloud.call("POST", f"{uris['server']}/password", {"password": "secret"})
    server_id = id_of(uris["server"])
    await cloud.admin("POST", f"/resources/{server_id}", {"state": "Disabled", "reasons": ["NoCredit"]})
    await cloud.call("GET", uris["server"])
    await cloud.admin("POST", f"/resources/{server_id}", {"state": "Active"})


async def _patch_server(cloud: CloudClient, uri: str) -> None:
    body = {"metadata": {"name": "web-1", "tags": ["other-tag"], **LOCATION}, "properties": {"variant": "CSO4A8"}}
    await cloud.call("PATCH", uri, body)
    await cloud.call("PATCH", uri, body)  # refused: the server is still changing
    await cloud.call("PATCH", uri.replace(id_of(uri), UNKNOWN_ID), body)
    await cloud.finish_transitions()


def _actions(uris: dict[str, str]) -> list[tuple[str, Any]]:
    def reference_list(name: str) -> list[dict[str, str]]:
        return [{"uri": uris[name]}]

    return [
        ("attachDetachDataVolumes", {"volumesToAttach": reference_list("data"), "volumesToDetach": []}),
        (
            "associateDisassociateElasticIPs",
            {"elasticIPsToAssociate": reference_list("ip2"), "elasticIPsToDisassociate": reference_list("ip")},
        ),
        ("associateDisassociateSubnets", {"subnetsToAssociate": reference_list("basic")}),
        ("associateDisassociateSecurityGroups", {"securityGroupsToAssociate": reference_list("group")}),
        ("attachDetachDataVolumes", {"volumesToDetach": reference_list("data")}),
        ("poweroff", None),
        ("poweron", None),
        ("restore", {"volumeToRestore": {"uri": uris["data"]}}),
    ]


async def _send_invalid_requests(cloud: CloudClient, uris: dict[str, str]) -> None:
    for shape in (1, 2, 3, 4):  # the four formats of field errors
        await cloud.set_quirks(errorShape=shape)
        for uri in uris.values():
            await cloud.call("POST", _collection(uri), {"metadata": {"tags": ["no"]}})  # refused: the tag is too short
    await cloud.set_quirks(errorShape=None)
    for name, uri in uris.items():
        await cloud.call("PUT", uri, {"metadata": {"tags": ["no"]}})
        await cloud.call("PUT", uri, {"metadata": {"name": "x", **LOCATION}})
        await cloud.call("GET", uri.replace(id_of(uri), UNKNOWN_ID))
        await cloud.call("DELETE", uri.replace(id_of(uri), UNKNOWN_ID))
        await cloud.call("PUT", uri.replace(id_of(uri), UNKNOWN_ID), {"metadata": {"name": "x"}})
        if name not in ("project", "vpc", "group"):
            await cloud.call("POST", _collection(uri).replace(id_of(uris["project"]), UNKNOWN_ID), {})
    for action, body in _actions(uris):
        await cloud.call("POST", f"{uris['server']}/{action}".replace(id_of(uris["server"]), UNKNOWN_ID), body)
        await cloud.call("POST", f"{uris['server']}/{action}", {"volumeToRestore": 1})
    for name in ("project", "vpc", "subnet", "group", "ip2", "boot", "data", "key"):  # each is still in use
        await cloud.call("DELETE", uris[name])


async def _delete_resources(cloud: CloudClient, uris: dict[str, str]) -> None:
    await cloud.call("DELETE", uris["server"], deleteBootVolumeOnCascade="true")
    await cloud.call("DELETE", uris["server"])  # a second DELETE while the first one runs
    await asyncio.sleep(2)  # time for the deletion of the server
    remaining = await cloud.resources()  # includes the subnet, group and rules that the VPC got from `preset`
    rules = [row["uri"] for row in remaining if row["kind"] == "SecurityRule"]
    groups = [row["uri"] for row in remaining if row["kind"] == "SecurityGroup"]
    subnets = [row["uri"] for row in remaining if row["kind"] == "Subnet"]
    others = [uris[name] for name in ("snapshot", "data", "backup", "ip", "ip2", "key", "vpc", "project")]
    for uri in (*rules, *groups, *subnets, *others):
        await cloud.call("DELETE", uri)
        await cloud.finish_transitions()
        await cloud.call("GET", uri)
        await cloud.call("GET", uri, ignoreDeletedStatus="true", includeDeleted="true")


async def _send_unauthorized_requests(cloud: CloudClient) -> None:
    project = await cloud.create("/projects", "mine", {}, has_location=False)
    await cloud.login("two", "secret-2")
    for path in ("resources", "providers/Aruba.Network/vpcs", "providers/Aruba.Compute/keyPairs"):
        await cloud.call("GET", f"{project}/{path}")
    await cloud.call("GET", project)
    cloud.client.headers["authorization"] = "Bearer nobody"
    await cloud.call("GET", "/projects")
