"""Defaults that follow reports from the live cloud, and the quirks for what those leave open (api §14)."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from typing import Any

import pytest

from tests.fakes.aruba_cloud.caller import PLACE, Session, Site, furnished, opened, with_server

ANYWHERE = {"direction": "Egress", "target": {"kind": "Ip", "value": "0.0.0.0/0"}}


async def under(**quirks: Any) -> Session:
    session = await opened()
    await session.admin("POST", "/quirks", quirks)
    return session


async def shown(session: Session, uri: str) -> Any:
    return (await session.get(uri))["properties"]


def links(site: Site, properties: Any) -> list[str] | None:
    names = {uri: name for name, uri in site.made.items()}
    found = properties["linkedResources"]
    return None if found is None else [names[item["uri"]] for item in found]


async def post(session: Session, path: str, properties: dict[str, Any], name: str = "second") -> Any:
    body = {"metadata": {"name": name, **PLACE}, "properties": properties}
    return await session.call("POST", path, body, api_version="1.1")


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
async def test_what_the_links_of_a_server_lack(quirk: str, expected: Any) -> None:
    site = await with_server(session := await under(serverLinks=quirk))
    assert links(site, await shown(session, site["server"])) == expected


@pytest.mark.parametrize(("quirk", "expected"), [("empty", []), ("null", None)])
async def test_neither_side_may_show_the_other(quirk: str, expected: Any) -> None:
    site = await with_server(session := await under(serverInterfaces=quirk, backLinks=quirk))
    assert (await shown(session, site["server"]))["networkInterfaces"] == expected
    assert [links(site, await shown(session, site[name])) for name in ("subnet", "group", "ip", "boot")] == [
        expected
    ] * 4


async def test_a_list_may_show_less_than_a_get() -> None:
    site = await with_server(session := await under(thinServerList=True, listsOmitTags=True))
    [row] = (await session.get(f"{site.compute}/cloudServers"))["values"]
    whole = await session.get(site["server"])
    assert (row["metadata"]["tags"], links(site, row["properties"])) == (None, None)
    assert (whole["metadata"]["tags"], links(site, whole["properties"])) == (["demo-tag"], ["group", "ip", "boot"])


@pytest.mark.parametrize(("keeps", "expected"), [(False, "192.168.0.0/24"), (True, "192.168.99.0/24")])
async def test_the_platform_chooses_the_range_of_a_basic_subnet(keeps: bool, expected: str) -> None:
    site = await furnished(session := await under(basicKeepsRange=keeps))
    asked = {"type": "Basic", "network": {"address": "192.168.99.0/24"}}
    assert (await post(session, f"{site['vpc']}/subnets", asked)).json()["properties"]["network"]["address"] == expected


@pytest.mark.parametrize(("quirk", "expected"), [(None, ["*", None]), ("null", [None, None]), ("*", ["*", "*"])])
async def test_the_port_of_rules_that_have_none(quirk: str | None, expected: Any) -> None:
    site = await furnished(session := await under(portlessRules=quirk))
    path = f"{site['group']}/securityRules"
    answers = [await post(session, path, ANYWHERE | {"protocol": name}, f"for-{name}") for name in ("ANY", "ICMP")]
    assert [answer.json()["properties"]["port"] for answer in answers] == expected


async def test_backups() -> None:
    site = await furnished(session := await under(incrementalNeedsFull=True, retentionLimit=7, volumeLinksCopies=True))
    path, source = f"{site.storage}/backups", {"sourceVolume": site.ref("data")}
    early = await post(session, path, source | {"type": "Incremental"})
    assert early.json()["errors"] == [{"field": "Type", "message": "invalid"}]
    assert (await post(session, path, source | {"retentionDays": 8})).status_code == 400
    site.made["full"] = await session.make(path, "full", source | {"billingPeriod": "Monthly"})
    assert links(site, await shown(session, site["data"])) == ["full"]
    assert (await post(session, path, source | {"type": "Incremental"})).status_code == 201
    await session.admin("POST", "/quirks", {"volumeTakesBackups": True})
    await session.call("DELETE", site["data"])
    await asyncio.sleep(1)
    assert (await session.get(path))["values"] == []


@pytest.mark.parametrize(("quirk", "status"), [(None, 404), (400, 400), (403, 403), ("Deleted", 200)])
async def test_a_deleted_resource(quirk: Any, status: int) -> None:
    site = await furnished(session := await under(deletedRead=quirk, deletedListed=True, secondDelete=204))
    await session.call("DELETE", site["ip"])
    await asyncio.sleep(1)
    assert (await session.call("GET", site["ip"])).status_code == status
    assert (await session.call("DELETE", site["ip"])).status_code == 204
    assert [row["status"]["state"] for row in (await session.get(f"{site.network}/elasticIps"))["values"]] == [
        "Deleted"
    ]


@pytest.mark.parametrize(("plain", "end"), [(False, "Stopped"), (True, "Active")])
async def test_a_new_server_may_look_active_and_cloud_init_can_stop_it(plain: bool, end: str) -> None:
    site = await furnished(session := await under(earlyActive=True, plainUserData=plain))
    data = b64encode(b"#cloud-config\npower_state: {mode: poweroff}\n").decode()
    uri = (await post(session, f"{site.compute}/cloudServers", site.server(userData=data))).json()["metadata"]["uri"]
    assert [(await session.get(uri))["status"]["state"] for _ in range(2)] == ["Active", "InCreation"]
    await asyncio.sleep(1)
    assert (await session.get(uri))["status"]["state"] == end


async def test_refusals_that_some_accounts_may_get() -> None:
    site = await with_server(session := await under(refuseSecondAssociate=True))
    assert (await post(session, f"{site.network}/elasticIps", {}, "face")).status_code == 400
    again = {"subnetsToAssociate": [site.ref("subnet")]}
    assert (await session.call("POST", f"{site['server']}/associateDisassociateSubnets", again)).status_code == 400
    catalog = await session.get("/providers/Aruba.Compute/catalog/cloudServerFlavors")
    assert {"name": "CSO1I1", "cpu": 1, "ram": 1} in catalog["values"]


async def test_the_first_resources_may_become_defaults_and_a_server_may_take_its_volume() -> None:
    session = await under(firstSubnetDefault=True, firstGroupDefault=True, serverTakesVolumes="boot")
    site = await with_server(session)
    assert [(await shown(session, site[name]))["default"] for name in ("subnet", "group")] == [True, True]
    await session.call("DELETE", site["server"], deleteBootVolumeOnCascade="false")
    for _ in range(2):
        await asyncio.sleep(1)
        answer = await session.call("GET", site["boot"])
    assert answer.status_code == 404
