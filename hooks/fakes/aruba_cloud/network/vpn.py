"""VPN tunnels and their routes (api §8.17). A tunnel makes a subnet of its own, and never shows its key."""

import re
from collections.abc import Mapping

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.errors import in_use
from hooks.fakes.aruba_cloud.network import addresses, defaults
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource, link
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import (
    BodyReader,
    read_billing_plan,
    require_ready,
    require_resource,
    require_unused,
)
from hooks.fakes.aruba_cloud.world import World

TUNNEL = Kind("VPNTunnel", "vpnTunnels", "vpnTunnel", PROJECT, "Aruba.Network", binds=True)
VPN_ROUTE = Kind("VPNRoute", "vpnRoutes", "vpnRoute", TUNNEL, "Aruba.Network", binds=True)
_DH_GROUP = "1|2|5|1[4-9]|2[0-9]|3[0-2]"
_CIPHER = {"encryption": "[a-z0-9]+", "hash": "[a-z0-9_]+"}
_TEXT_PATTERNS = {
    "ike": {**_CIPHER, "dhGroup": _DH_GROUP, "dpdAction": "trap|clear|restart"},
    "esp": {**_CIPHER, "pfs": f"enable|disable|dh-group({_DH_GROUP})"},
    "psk": {"cloudSite": ".+", "onPremSite": ".+"},
}
_NUMBER_FIELDS = {"ike": ("lifetime", "dpdInterval", "dpdTimeout"), "esp": ("lifetime",), "psk": ()}


class TunnelCollection(Collection):
    def subroutes(self) -> Subroutes:
        return {"connectionstate": {"GET": self.handle_connection_state}}

    def handle_connection_state(self, request: ApiRequest) -> Response:
        """Reports the tunnel as up, unless the admin API has set a state. The real states are not published."""
        tunnel = self.find(request)
        state = tunnel.hidden.get("connection", "up")
        properties = {"linkedResources": [], "ikeStatus": state, "vpnStatus": state}
        return JSONResponse(self.body(tunnel) | {"properties": properties})


class TunnelRules(defaults.NetworkRules):
    kind = TUNNEL
    regional = True
    put_status = 202

    def __init__(self, subnets: Collection) -> None:
        self._subnets = subnets

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader, ip_config = request.properties, request.properties.nested("ipConfigurations")
        stored = _read_settings(reader) | {"billingPlan": read_billing_plan(reader)}
        _read_key(world, reader, required=True)
        ip_config.nested("subnet").text("name", required=True)
        own_subnet = BodyReader({"network": {"address": ip_config.nested("subnet").text("cidr", required=True)}})
        reader.check()
        vpc, _ = _require_network(world, request)
        addresses.read_network(own_subnet, addresses.used_networks(world.store.children(vpc, "Subnet")), required=True)
        for _, problem in own_subnet.findings:
            reader.add_error("IpConfigurations.Subnet.Cidr", problem)
        if _is_peer_reserved(world, stored):
            reader.add_error("VpnClientSettings.PeerClientPublicIp", "is used by another tunnel")
        return stored

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        (vpc, address) = _require_network(world, request)
        requested = request.properties.nested("ipConfigurations").nested("subnet")
        network = {"address": requested.text("cidr")}
        subnet_properties = {"type": "Advanced", "network": network, "dhcp": {"enabled": True}}
        own_subnet = self._subnets.create_resource(
            vpc, {"metadata": {"name": requested.text("name")}, "properties": subnet_properties}, {}, vpc.owner
        )
        key = _read_key(world, request.properties, required=True)
        resource.hidden |= {"vpc": vpc, "address": address, "own": (own_subnet,), "key": key}
        for other in (vpc, address, own_subnet):
            lifecycle.bind_resource(resource, other, world.now())

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """Updates settings and key, both optional: Aruba's Terraform provider changes tags without sending the key."""
        settings = _read_settings(properties) if "vpnClientSettings" in properties else {}
        key = _read_key(world, properties, required=False)
        properties.check()
        resource.properties |= settings
        if key or world.quirks.put_resets_omitted:
            resource.hidden["key"] = key

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if world.store.children(resource, "VPNRoute"):
            raise in_use()

    def properties(self, world: World, resource: Resource) -> Json:
        (own_subnet,) = resource.hidden["own"]
        ip_config = {
            "vpc": bodies.reference(world, resource.hidden["vpc"]),
            "subnet": {"cidr": own_subnet.properties["network"]["address"]} | bodies.part_reference(world, own_subnet),
            "publicIp": bodies.reference(world, resource.hidden["address"]),
        }
        routes = len(world.store.children(resource, "VPNRoute"))
        return {"ipConfigurations": ip_config, "routesNumber": routes} | resource.properties


class VpnRouteRules(defaults.NetworkRules):
    kind = VPN_ROUTE

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        reader.text("cloudSubnet", required=True)
        remote_cidr = reader.text("onPremSubnet", required=True)
        if remote_cidr and addresses.parse_network(remote_cidr) is None:
            reader.add_error("onPremSubnet", f"'{remote_cidr}' is not a CIDR")
        reader.check()
        _find_cloud_subnet(world, request)
        return {"onPremSubnet": remote_cidr}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        subnet = resource.hidden["subnet"] = _find_cloud_subnet(world, request)
        assert subnet is not None
        link(resource, subnet)

    def properties(self, world: World, resource: Resource) -> Json:
        assert resource.parent is not None
        subnet = resource.hidden["subnet"]
        network = {"network": subnet.properties["network"]}
        shapes = {
            None: {"cidr": network["network"]["address"]} | bodies.reference(world, subnet),
            "text": network["network"]["address"],
            "resource": {"metadata": bodies.metadata(world, subnet, with_owner=True), "properties": network},
            "flat": network,
        }
        tunnel = bodies.reference(world, resource.parent)
        result = {"vpnTunnel": tunnel, "cloudSubnet": shapes[world.quirks.cloud_subnet]}
        return {"linkedResources": [], **result} | resource.properties


def _is_peer_reserved(world: World, settings: Json) -> bool:
    """Whether another tunnel has the same peer, or was deleted a short time ago (quirk `peerReserved`)."""
    lag, peer = world.quirks.peer_reserved, "vpnClientSettings.peerClientPublicIp"
    if lag is None:
        return False
    tunnels = (item for item in world.store if item.kind is TUNNEL)
    others = (item for item in tunnels if bodies.dig(item.properties, peer) == bodies.dig(settings, peer))
    return any(item.deleted is None or (world.now() - item.deleted).total_seconds() < lag for item in others)


def _require_network(world: World, request: CreateRequest) -> tuple[Resource, Resource]:
    ip_config = request.properties.nested("ipConfigurations")
    vpc = require_resource(world, request.project, VPC, ip_config.uri("vpc"), "vpc")
    address = require_unused(world, request.project, ELASTIC_IP, ip_config.uri("publicIp"), "publicIp")
    return vpc, address


def _find_cloud_subnet(world: World, request: CreateRequest) -> Resource | None:
    assert request.parent is not None
    subnet = addresses.find_subnet(world, request.parent.hidden["vpc"], request.properties, "cloudSubnet")
    if subnet in request.parent.hidden["own"]:
        request.properties.add_error("cloudSubnet", "the subnet of the tunnel cannot be routed")
    return require_ready(subnet, "subnet")


def _read_settings(reader: BodyReader) -> Json:
    """Reads what a create and a PUT share, but the key."""
    client = reader.nested("vpnClientSettings")
    peer = client.text("peerClientPublicIp", required=True)
    if peer and addresses.parse_address(peer) is None:
        client.add_error("peerClientPublicIp", f"'{peer}' is not an IP address")
    stored: Json = {"peerClientPublicIp": peer}
    for part, patterns in _TEXT_PATTERNS.items():
        section = client.nested(part)
        stored[part] = {name: section.number(name) or 0 for name in _NUMBER_FIELDS[part]}
        for name, pattern in patterns.items():
            value = stored[part][name] = section.text(name)
            if value is not None and not re.fullmatch(pattern, value):
                section.add_error(f"{part}.{name}", f"'{value}' is not allowed")
    vpn_type = reader.choice("vpnType", ("Site-To-Site",))
    protocol = reader.choice("vpnClientProtocol", ("ikev2",))
    return {"vpnType": vpn_type, "vpnClientProtocol": protocol, "vpnClientSettings": stored}


def _read_key(world: World, reader: BodyReader, *, required: bool) -> str | None:
    key = reader.nested("vpnClientSettings").nested("psk").text("secret", required=required)
    if key and world.quirks.refusal_quotes_key:
        reader.add_error("Psk.Secret", f"'{key}' is not allowed")
    return key
