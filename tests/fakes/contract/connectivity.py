"""The part of the contract scenario with peerings and VPN tunnels."""

from __future__ import annotations

from tests.fakes.aruba_cloud.harness import LOCATION, UNKNOWN_ID, CloudClient


async def use_peerings_and_tunnels(cloud: CloudClient, uris: dict[str, str]) -> None:
    network, address_range = f"{uris['project']}/providers/Aruba.Network", {"network": {"address": "10.9.0.0/24"}}
    remote = await cloud.create(f"{network}/vpcs", "remote", {"default": False})
    tools = await cloud.create(f"{remote}/subnets", "tools", {"type": "Advanced", **address_range})
    peering = await cloud.create(f"{uris['vpc']}/vpcPeerings", "link", {"remoteVpc": {"uri": remote}})
    ranges = {"localNetworkAddress": "10.0.1.0/24", "remoteNetworkAddress": "10.9.0.0/24"}
    route = await cloud.create(f"{peering}/vpcPeeringRoutes", "link", ranges)
    addresses = {"vpc": {"uri": uris["vpc"]}, "publicIp": {"uri": uris["ip2"]}}
    settings = {
        "vpnType": "Site-To-Site",
        "vpnClientProtocol": "ikev2",
        "ipConfigurations": addresses | {"subnet": {"name": "tunnel", "cidr": "10.0.9.0/24"}},
        "vpnClientSettings": {"peerClientPublicIp": "203.0.113.1", "psk": {"secret": "Canary"}},  # never shown
    }
    tunnel = await cloud.create(f"{network}/vpnTunnels", "office", settings)
    ranges = {"cloudSubnet": "10.0.1.0/24", "onPremSubnet": "192.168.129.0/24"}
    office = await cloud.create(f"{tunnel}/vpnRoutes", "office", ranges)
    [mirror] = (await cloud.get(f"{remote}/vpcPeerings"))["values"]  # the cloud creates the reverse peering
    assert mirror["data"]["private"]["reversedVpcPeeringUri"] == peering
    assert "Canary" not in str([await cloud.get(tunnel), await cloud.get(f"{tunnel}/connectionState")])
    for uri in (peering, tunnel, uris["subnet"], remote):  # each is still in use
        assert (await cloud.call("DELETE", uri)).status_code == 400
    for uri in (route, peering, office, tunnel):
        collection = uri.rpartition("/")[0]
        for path in (uri, collection, f"{collection}/{UNKNOWN_ID}"):
            await cloud.call("GET", path)
        assert (await cloud.call("POST", collection, {"metadata": {"name": "empty"}})).status_code == 400
        for method, body in (("PUT", {"metadata": {"name": "other", **LOCATION}}), ("DELETE", None)):
            assert (await cloud.call(method, uri, body)).is_success
            await cloud.finish_transitions()
    assert (await cloud.get(f"{remote}/vpcPeerings"))["values"] == []
    for uri in (tools, remote):
        assert (await cloud.call("DELETE", uri)).is_success
        await cloud.finish_transitions()
