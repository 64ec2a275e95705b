"""Sends requests of every kind and method to the simulated cloud, including many that fail."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.fakes.aruba_cloud.caller import DISK, NOBODY, PLACE, POOL, STRONG, Session, cluster, encoded, service
from tests.fakes.contract.connectivity import connect
from tests.fakes.contract.operations import use_job_and_backup


async def play() -> Session:
    session = Session()
    await session.login("one", "secret-1")
    made = await build(session)
    await _look(session, made)
    await connect(session, made)
    await _change(session, made)
    await _use_services(session, await add_services(session, made))
    await _use_keys_and_registry(session, await add_keys_and_registry(session, made))
    await _be_refused(session, made)
    await _tear_down(session, made)
    await _stand_outside(session)
    return session


async def build(session: Session) -> dict[str, str]:
    await session.admin("POST", "/quirks", {"uniqueNames": False})  # the cases reuse names
    project = await session.make("/projects", "demo", {"description": "d", "default": True}, placed=False)
    network, compute = f"{project}/providers/Aruba.Network", f"{project}/providers/Aruba.Compute"
    storage = f"{project}/providers/Aruba.Storage"
    disk = {"sizeGb": 50, "billingPeriod": "Hour", "dataCenter": "ITBG-1"}
    vpc = await session.make(f"{network}/vpcs", "main", {"default": False, "preset": True})
    subnet = {"type": "Advanced", "network": {"address": "10.0.1.0/24"}, "dhcp": {"enabled": True}}
    made = {
        "project": project,
        "vpc": vpc,
        "subnet": await session.make(f"{vpc}/subnets", "front", subnet, placed=False),
        "basic": await session.make(f"{vpc}/subnets", "back", {"type": "Basic"}),
        "group": await session.make(f"{vpc}/securityGroups", "web-group", {"default": False}),
        "ip": await session.make(f"{network}/elasticIps", "face", {"billingPlan": {"billingPeriod": "Hour"}}),
        "ip2": await session.make(f"{network}/elasticIps", "mask", {}),
        "key": await session.make(f"{compute}/keyPairs", "key-1", {"value": "ssh-ed25519 AAAA me"}),
        "boot": await session.make(f"{storage}/blockStorages", "boot", disk | {"bootable": True, "image": "LU24-001"}),
        "data": await session.make(f"{storage}/blockStorages", "data", disk),
    }
    made["snapshot"] = await session.make(
        f"{storage}/snapshots", "snap", {"billingPeriod": "Hour", "volume": {"uri": made["data"]}}
    )
    made["backup"] = await session.make(
        f"{storage}/backups", "kept", {"type": "Full", "retentionDays": 7, "sourceVolume": {"uri": made["data"]}}
    )
    rule = {"direction": "Ingress", "protocol": "TCP", "port": "22"}
    for number, target in enumerate(({"kind": "Ip", "value": "0.0.0.0/0"}, _to(made["group"]))):
        made[f"rule{number}"] = await session.make(
            f"{made['group']}/securityRules", "ssh-in", rule | {"target": target}, placed=False
        )
    server = _server(made)
    made["server"] = await session.make(f"{compute}/cloudServers", "web-1", server, api_version="1.1")
    return made


async def add_services(session: Session, made: dict[str, str]) -> dict[str, str]:
    providers = f"{made['project']}/providers"
    dbaas = await session.make(f"{providers}/Aruba.Database/dbaas", "store", service(made))
    await session.call("POST", f"{dbaas}/databases", {"name": "shop"})
    await session.call("POST", f"{dbaas}/users", {"username": "shop", "password": encoded(STRONG)})
    grant = {"user": {"username": "shop"}, "role": {"name": "liteadmin"}}
    await session.call("POST", f"{dbaas}/databases/shop/grants", grant)
    return made | {
        "dbaas": dbaas,
        "kaas": await session.make(f"{providers}/Aruba.Container/kaas", "apps", cluster(made)),
    }


async def _use_services(session: Session, made: dict[str, str]) -> None:
    await use_job_and_backup(session, made)
    dbaas, kaas, named = made["dbaas"], made["kaas"], {"metadata": {"name": "other-name"}}
    database, user, grant = (f"{dbaas}/{path}/shop" for path in ("databases", "users", "databases/shop/grants"))
    for uri in (dbaas, kaas, database, user, grant, f"{user}/grants/shop"):
        await session.call("GET", uri)
        await session.call("GET", _collection(uri))
        await session.call("GET", f"{_collection(uri)}/{NOBODY}")
    for uri in (dbaas, kaas, database, user, grant):
        await session.call("POST", _collection(uri), {})
    await session.call("GET", f"{kaas}/download")
    for uri, body in (
        (f"{user}/password", {"password": encoded(STRONG)}),
        (f"{user}/password", {"password": STRONG}),
        (
            dbaas,
            named | {"properties": service(made, autoscaling={"enabled": True, "availableSpace": 2, "stepSize": 5})},
        ),
        (dbaas, named),
        (kaas, named | {"properties": {"kubernetesVersion": {"value": "1.34.1"}, "nodePools": [POOL]}}),
        (kaas, named),
        (f"{kaas}/nodePools/main", {"properties": {"nodes": 3}}),
    ):
        await session.call("PUT", uri, body)
        await asyncio.sleep(1)
    for uri in (database, user, grant, database, user, dbaas, kaas):
        await session.call("DELETE", uri)


async def add_keys_and_registry(session: Session, made: dict[str, str]) -> dict[str, str]:
    providers = f"{made['project']}/providers"
    added = {"kms": await session.make(f"{providers}/Aruba.Security/kms", "vault", {"billingPeriod": "Hour"})}
    for name, body, member in (("keys", {"algorithm": "Rsa"}, "keyId"), ("kmip", {}, "id")):
        answer = await session.call("POST", f"{added['kms']}/{name}", {"name": "shop", **body})
        added[name] = f"{added['kms']}/{name}/{answer.json()[member]}"
    uses = {
        "subnet": made["subnet"],
        "securityGroup": made["group"],
        "publicIp": await session.make(f"{providers}/Aruba.Network/elasticIps", "images", {}),
        "blockStorage": await session.make(f"{providers}/Aruba.Storage/blockStorages", "images", DISK),
    }
    properties = {name: {"uri": uri} for name, uri in uses.items()} | {"adminUser": {"username": "keeper"}}
    shown = await session.make(f"{providers}/Aruba.Container/registries", "images", properties)
    await session.admin("POST", f"/resources/{shown[-24:]}", {"state": "Active"})  # its group lacks the rules
    assert (await session.call("GET", shown)).status_code == 404
    session.seen.pop()
    return added | {"registry": shown.replace("/containerRegistries/", "/registries/")}


async def _use_keys_and_registry(session: Session, added: dict[str, str]) -> None:
    await session.call("GET", f"{added['kmip']}/download")
    for name, uri in added.items():
        await session.call("GET", uri)
        await session.call("GET", _collection(uri))
        await session.call("POST", _collection(uri), {})
        renamed = {"name": "other-name"}
        await session.call("PUT", uri, renamed if name in ("keys", "kmip") else {"metadata": renamed})
        await asyncio.sleep(1)
    statuses = []
    for name in ("kms", "keys", "kmip", "kms", "registry"):
        deleted = await session.call("DELETE", added[name])
        await asyncio.sleep(1)
        statuses.append((deleted.status_code, (await session.call("GET", added[name])).status_code))
    assert statuses == [(400, 200), (202, 404), (202, 200), (202, 404), (202, 404)]


def _to(group: str) -> dict[str, str]:
    return {"kind": "SecurityGroup", "value": group}


def _server(made: dict[str, str]) -> dict[str, Any]:
    return {
        "dataCenter": "ITBG-1",
        "flavorName": "CSO2A4",
        "vpc": {"uri": made["vpc"]},
        "bootVolume": {"uri": made["boot"]},
        "keyPair": {"uri": made["key"]},
        "elasticIp": {"uri": made["ip"]},
        "subnets": [{"uri": made["subnet"]}],
        "securityGroups": [{"uri": made["group"]}],
        "userData": "I2Nsb3VkLWNvbmZpZw==",
    }


def _collection(uri: str) -> str:
    return uri.rpartition("/")[0]


async def _look(session: Session, made: dict[str, str]) -> None:
    for uri in made.values():
        await session.call("GET", uri)
        await session.call("GET", _collection(uri), limit="many")
        await session.call("GET", _collection(uri), filter='name:eq("demo")', limit=1)
        await session.call("GET", _collection(uri), limit=1, offset=1)
    await session.call("GET", "/projects/resources")
    await session.call("GET", f"{made['project']}/resources")
    await session.call("GET", made["vpc"].upper().replace(made["vpc"][-24:].upper(), made["vpc"][-24:]))


async def _change(session: Session, made: dict[str, str]) -> None:
    new = {"metadata": {"name": "other-name", "tags": ["other-tag"]}}
    for name in ("project", "vpc", "subnet", "group", "rule0", "ip2"):
        await session.call("PUT", made[name], new | {"properties": {}})
    await session.call("PUT", made["data"], new | {"properties": {"sizeGb": 60, "dataCenter": "ITBG-1"}})
    await session.call("PUT", made["vpc"], new)
    await asyncio.sleep(1)
    for action, body in _actions(made):
        await session.call("POST", f"{made['server']}/{action}", body)
        await session.call("GET", made["server"])
        await asyncio.sleep(1)
        await session.call("GET", made["server"])
    await session.call("POST", f"{made['server']}/password", {"password": "hush"})
    identity = made["server"][-24:]
    await session.admin("POST", f"/resources/{identity}", {"state": "Disabled", "reasons": ["NoCredit"]})
    await session.call("GET", made["server"])
    await session.admin("POST", f"/resources/{identity}", {"state": "Active"})


def _actions(made: dict[str, str]) -> list[tuple[str, Any]]:
    def one(name: str) -> list[dict[str, str]]:
        return [{"uri": made[name]}]

    return [
        ("attachDetachDataVolumes", {"volumesToAttach": one("data"), "volumesToDetach": []}),
        (
            "associateDisassociateElasticIPs",
            {"elasticIPsToAssociate": one("ip2"), "elasticIPsToDisassociate": one("ip")},
        ),
        ("associateDisassociateSubnets", {"subnetsToAssociate": one("basic")}),
        ("associateDisassociateSecurityGroups", {"securityGroupsToAssociate": one("group")}),
        ("attachDetachDataVolumes", {"volumesToDetach": one("data")}),
        ("poweroff", None),
        ("poweron", None),
        ("restore", {"volumeToRestore": {"uri": made["data"]}}),
    ]


async def _be_refused(session: Session, made: dict[str, str]) -> None:
    for shape in (1, 2, 3, 4):
        await session.admin("POST", "/quirks", {"errorShape": shape})
        for uri in made.values():
            await session.call("POST", _collection(uri), {"metadata": {"tags": ["no"]}})
    await session.admin("POST", "/quirks", {"errorShape": None})
    for name, uri in made.items():
        await session.call("PUT", uri, {"metadata": {"tags": ["no"]}})
        await session.call("PUT", uri, {"metadata": {"name": "x", **PLACE}})
        await session.call("GET", uri.replace(uri[-24:], NOBODY))
        await session.call("DELETE", uri.replace(uri[-24:], NOBODY))
        await session.call("PUT", uri.replace(uri[-24:], NOBODY), {"metadata": {"name": "x"}})
        if name not in ("project", "vpc", "group"):
            await session.call("POST", _collection(uri).replace(made["project"][-24:], NOBODY), {})
    for action, body in _actions(made):
        await session.call("POST", f"{made['server']}/{action}".replace(made["server"][-24:], NOBODY), body)
        await session.call("POST", f"{made['server']}/{action}", {"volumeToRestore": 1})
    for name in ("project", "vpc", "subnet", "group", "ip2", "boot", "data", "key"):
        await session.call("DELETE", made[name])


async def _tear_down(session: Session, made: dict[str, str]) -> None:
    await session.call("DELETE", made["server"], deleteBootVolumeOnCascade="true")
    await session.call("DELETE", made["server"])
    await asyncio.sleep(2)
    preset = await session.admin("GET", "/state")
    rules = [row["uri"] for row in preset["resources"] if row["kind"] == "SecurityRule"]
    groups = [row["uri"] for row in preset["resources"] if row["kind"] == "SecurityGroup"]
    subnets = [row["uri"] for row in preset["resources"] if row["kind"] == "Subnet"]
    others = [made[name] for name in ("snapshot", "data", "backup", "ip", "ip2", "key", "vpc", "project")]
    for uri in (*rules, *groups, *subnets, *others):
        await session.call("DELETE", uri)
        await asyncio.sleep(1)
        await session.call("GET", uri)
        await session.call("GET", uri, ignoreDeletedStatus="true", includeDeleted="true")


async def _stand_outside(session: Session) -> None:
    project = await session.make("/projects", "mine", {}, placed=False)
    await session.login("two", "secret-2")
    for path in ("resources", "providers/Aruba.Network/vpcs", "providers/Aruba.Compute/keyPairs"):
        await session.call("GET", f"{project}/{path}")
    await session.call("GET", project)
    session.client.headers["authorization"] = "Bearer nobody"
    await session.call("GET", "/projects")
