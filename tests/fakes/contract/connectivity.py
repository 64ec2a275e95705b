"""The part of the session with peerings and tunnels."""

from __future__ import annotations

import asyncio

from tests.fakes.aruba_cloud.caller import NOBODY, PLACE, Session


async def connect(session: Session, made: dict[str, str]) -> None:
    network, ranged = f"{made['project']}/providers/Aruba.Network", {"network": {"address": "10.9.0.0/24"}}
    remote = await session.make(f"{network}/vpcs", "remote", {"default": False})
    tools = await session.make(f"{remote}/subnets", "tools", {"type": "Advanced", **ranged})
    peering = await session.make(f"{made['vpc']}/vpcPeerings", "link", {"remoteVpc": {"uri": remote}})
    ranges = {"localNetworkAddress": "10.0.1.0/24", "remoteNetworkAddress": "10.9.0.0/24"}
    route = await session.make(f"{peering}/vpcPeeringRoutes", "link", ranges)
    place = {"vpc": {"uri": made["vpc"]}, "publicIp": {"uri": made["ip2"]}}
    settings = {
        "vpnType": "Site-To-Site",
        "vpnClientProtocol": "ikev2",
        "ipConfigurations": place | {"subnet": {"name": "tunnel", "cidr": "10.0.9.0/24"}},
        "vpnClientSettings": {"peerClientPublicIp": "203.0.113.1", "psk": {"secret": "Canary"}},
    }
    tunnel = await session.make(f"{network}/vpnTunnels", "office", settings)
    ranges = {"cloudSubnet": "10.0.1.0/24", "onPremSubnet": "192.168.129.0/24"}
    office = await session.make(f"{tunnel}/vpnRoutes", "office", ranges)
    [mirror] = (await session.get(f"{remote}/vpcPeerings"))["values"]
    assert mirror["data"]["private"]["reversedVpcPeeringUri"] == peering
    assert "Canary" not in str([await session.get(tunnel), await session.get(f"{tunnel}/connectionState")])
    for uri in (peering, tunnel, made["subnet"], remote):
        assert (await session.call("DELETE", uri)).status_code == 400
    for uri in (route, peering, office, tunnel):
        collection = uri.rpartition("/")[0]
        for path in (uri, collection, f"{collection}/{NOBODY}"):
            await session.call("GET", path)
        assert (await session.call("POST", collection, {"metadata": {"name": "empty"}})).status_code == 400
        for method, body in (("PUT", {"metadata": {"name": "other", **PLACE}}), ("DELETE", None)):
            assert (await session.call(method, uri, body)).is_success
            await asyncio.sleep(1)
    assert (await session.get(f"{remote}/vpcPeerings"))["values"] == []
    for uri in (tools, remote):
        assert (await session.call("DELETE", uri)).is_success
        await asyncio.sleep(1)
