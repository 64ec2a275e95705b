"""The simulated Kubernetes clusters, with their pools and kubeconfigs."""

from __future__ import annotations

import asyncio
from base64 import b64decode
from typing import Any

import pytest

from tests.fakes.aruba_cloud.caller import PLACE, POOL, Session, Site, cluster, furnished, opened


async def running(**quirks: Any) -> tuple[Session, Site, str]:
    session = await opened()
    site = await furnished(session)
    await session.admin("POST", "/quirks", quirks)
    return session, site, await session.make(site.kaas, "apps", cluster(site.made))


async def put(session: Session, kaas: str, version: str = "1.33.2", **changes: Any) -> int:
    properties = {"kubernetesVersion": {"value": version}, "nodePools": [POOL], **changes}
    return (await session.call("PUT", kaas, {"metadata": {"name": "apps"}, "properties": properties})).status_code


async def names(session: Session) -> list[str]:
    return [row["name"] for row in (await session.admin("GET", "/state"))["resources"]]


async def download(session: Session, kaas: str) -> str:
    return b64decode((await session.get(f"{kaas}/download"))["content"]).decode()


@pytest.mark.parametrize("cascade", [False, True])
async def test_its_own_subnet_and_group_go_with_it(cascade: bool) -> None:
    session, site, kaas = await running()
    await session.admin("POST", f"/resources/{kaas[-24:]}", {"uses": [site["ip"][-24:]]})
    own = (await session.get(kaas))["properties"]["nodecidr"]["uri"]
    assert {(await session.call("DELETE", uri)).status_code for uri in (own, site["subnet"], site["ip"])} == {400}
    assert (await names(session)).count("nodes") == 2
    await session.call("DELETE", kaas, deleteOnCascade=cascade)
    await asyncio.sleep(1)
    assert {"nodes", "face"} & set(await names(session)) == (set() if cascade else {"face"})


@pytest.mark.parametrize(
    "changes",
    [
        {"securityGroup": {"name": "web-group"}},
        {"nodeCidr": None},
        {"nodeCidr": {"address": "10.0.1.0/25", "name": "nodes"}},
        {"nodePools": [POOL, POOL]},
        {"nodePools": [POOL | {"autoscaling": True, "minCount": 3, "maxCount": 5}]},
    ],
)
async def test_refused_creates(changes: dict[str, Any]) -> None:
    site = await furnished(await opened())
    body = {"metadata": {"name": "apps", **PLACE}, "properties": cluster(site.made, **changes)}
    assert (await site.session.call("POST", site.kaas, body)).status_code == 400
    assert "nodes" not in await names(site.session)


async def test_a_version_only_goes_up_and_shows_when_the_update_ends() -> None:
    session, _, kaas = await running()
    first = await download(session, kaas)
    assert await put(session, kaas, nodePools=None) == 500
    assert await put(session, kaas, "1.32.3") == 400
    assert await put(session, kaas, "1.34.1") == 200
    for shown in (("Updating", "1.33.2"), ("Active", "1.34.1")):
        body = await session.get(kaas)
        assert (body["status"]["state"], body["properties"]["kubernetesVersion"]["value"]) == shown
        await asyncio.sleep(1)
    assert await download(session, kaas) != first


@pytest.mark.parametrize("keeps", [False, True])
async def test_a_put_undoes_the_autoscaler_and_a_persons_pool(keeps: bool) -> None:
    session, _, kaas = await running(putKeepsPools=keeps)
    pools = f"/resources/{kaas[-24:]}/pools"
    await session.admin("POST", pools, {"name": "main", "nodes": 5})
    assert [pool["nodes"] for pool in await session.admin("POST", pools, {"name": "extra"})] == [5, 1]
    await put(session, kaas)
    assert [pool["nodes"] for pool in await session.admin("GET", pools)] == ([2, 1] if keeps else [2])


async def test_a_test_chooses_the_kubeconfig() -> None:
    session, _, kaas = await running()
    await session.admin("POST", "/kubeconfig", {"content": "for all"})
    assert await download(session, kaas) == "for all"
    await session.admin("POST", f"/resources/{kaas[-24:]}/kubeconfig", {"content": "for one"})
    assert await download(session, kaas) == "for one"
