"""VPN tunnels and their routes (api §8.17). A tunnel makes a subnet of its own, and never shows its key."""

from __future__ import annotations

import re
from collections.abc import Mapping

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator import wire
from hooks.simulator.api import ApiRequest, endpoint
from hooks.simulator.collection import Collection
from hooks.simulator.compute.references import check_free, ready, required_resource
from hooks.simulator.compute.server import bind
from hooks.simulator.errors import in_use
from hooks.simulator.network import addresses
from hooks.simulator.network.elasticip import ELASTIC_IP
from hooks.simulator.network.vpc import VPC
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource, link
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import Reader, read_plan
from hooks.simulator.world import World

TUNNEL = Kind("VPNTunnel", "vpnTunnels", "vpnTunnel", PROJECT, "Aruba.Network", binds=True)
VPN_ROUTE = Kind("VPNRoute", "vpnRoutes", "vpnRoute", TUNNEL, "Aruba.Network", binds=True)
_GROUP = "1|2|5|1[4-9]|2[0-9]|3[0-2]"
_CIPHER = {"encryption": "[a-z0-9]+", "hash": "[a-z0-9_]+"}
_WORDS = {
    "ike": {**_CIPHER, "dhGroup": _GROUP, "dpdAction": "trap|clear|restart"},
    "esp": {**_CIPHER, "pfs": f"enable|disable|dh-group({_GROUP})"},
    "psk": {"cloudSite": ".+", "onPremSite": ".+"},
}
_NUMBERS = {"ike": ("lifetime", "dpdInterval", "dpdTimeout"), "esp": ("lifetime",), "psk": ()}


class Tunnels(Collection):
    def routes(self) -> list[Route]:
        state = endpoint(self.world, f"{self.kind.pattern}/{{vpntunnel}}/connectionstate", {"GET": self.link})
        return [*super().routes(), state]

    def link(self, request: ApiRequest) -> Response:
        """No peer ever answers. Nobody has published the words for the states."""
        state = {"linkedResources": [], "ikeStatus": "down", "vpnStatus": "down"}
        return JSONResponse(self.body(self.find(request)) | {"properties": state})


class TunnelRules(Rules):
    kind = TUNNEL
    regional = True
    filters = False
    deleted_flag = "ignoreDeletedStatus"
    puts = 202

    def __init__(self, subnets: Collection) -> None:
        self._subnets = subnets

    def draft(self, world: World, draft: Draft) -> Json:
        sent, place = draft.properties, draft.properties.inner("ipConfigurations")
        stored = _settings(sent) | {"billingPlan": read_plan(sent)}
        _key(world, sent, required=True)
        place.inner("subnet").text("name", required=True)
        own = Reader({"network": {"address": place.inner("subnet").text("cidr", required=True)}})
        draft.check()
        vpc, _ = _network(world, draft)
        addresses.read_network(own, addresses.taken(world.store.children(vpc, "Subnet")), required=True)
        for _, problem in own.findings:
            sent.note("IpConfigurations.Subnet.Cidr", problem)
        return stored

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        (vpc, address), asked = _network(world, draft), draft.properties.inner("ipConfigurations").inner("subnet")
        ranged = {"type": "Advanced", "network": {"address": asked.text("cidr")}}
        own = self._subnets.make(vpc, {"metadata": {"name": asked.text("name")}, "properties": ranged}, {}, vpc.owner)
        key = _key(world, draft.properties, required=True)
        resource.hidden |= {"vpc": vpc, "address": address, "own": (own,), "key": key}
        for one in (vpc, address, own):
            bind(resource, one, world.now())

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """Aruba's Terraform provider changes tags with a request that has no key."""
        settings = _settings(properties) if "vpnClientSettings" in properties else {}
        key = _key(world, properties, required=False)
        properties.check()
        resource.properties |= settings
        if key or world.quirks.put_resets_omitted:
            resource.hidden["key"] = key

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if world.store.children(resource, "VPNRoute"):
            raise in_use()

    def properties(self, world: World, resource: Resource) -> Json:
        (own,) = resource.hidden["own"]
        place = {
            "vpc": wire.reference(world, resource.hidden["vpc"]),
            "subnet": {"cidr": own.properties["network"]["address"]} | wire.reference(world, own),
            "publicIp": wire.reference(world, resource.hidden["address"]),
        }
        routes = len(world.store.children(resource, "VPNRoute"))
        return {"ipConfigurations": place, "routesNumber": routes} | resource.properties


class VpnRouteRules(Rules):
    kind = VPN_ROUTE
    filters = False
    deleted_flag = "ignoreDeletedStatus"

    def draft(self, world: World, draft: Draft) -> Json:
        sent = draft.properties
        sent.text("cloudSubnet", required=True)
        theirs = sent.text("onPremSubnet", required=True)
        if theirs and addresses.network_of(theirs) is None:
            sent.note("onPremSubnet", f"'{theirs}' is not a CIDR")
        draft.check()
        _cloud_subnet(world, draft)
        return {"onPremSubnet": theirs}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        subnet = resource.hidden["subnet"] = _cloud_subnet(world, draft)
        assert subnet is not None
        link(resource, subnet)

    def properties(self, world: World, resource: Resource) -> Json:
        assert resource.parent is not None
        subnet = resource.hidden["subnet"]
        network = {"network": subnet.properties["network"]}
        shapes = {
            None: {"cidr": network["network"]["address"]} | wire.reference(world, subnet),
            "text": network["network"]["address"],
            "resource": {"metadata": wire.metadata(world, subnet, owned=True), "properties": network},
            "flat": network,
        }
        shown = {"vpnTunnel": wire.reference(world, resource.parent), "cloudSubnet": shapes[world.quirks.cloud_subnet]}
        return {"linkedResources": [], **shown} | resource.properties


def _network(world: World, draft: Draft) -> tuple[Resource, Resource]:
    place = draft.properties.inner("ipConfigurations")
    vpc = required_resource(world, draft.project, VPC, place.uri("vpc"), "vpc")
    address = required_resource(world, draft.project, ELASTIC_IP, place.uri("publicIp"), "publicIp")
    check_free(address, "publicIp")
    return vpc, address


def _cloud_subnet(world: World, draft: Draft) -> Resource | None:
    assert draft.parent is not None
    subnet = addresses.subnet_with(world, draft.parent.hidden["vpc"], draft.properties, "cloudSubnet")
    if subnet in draft.parent.hidden["own"]:
        draft.properties.note("cloudSubnet", "the subnet of the tunnel cannot be routed")
    return ready(subnet, "subnet")


def _settings(sent: Reader) -> Json:
    """Reads what a create and a PUT share, but the key."""
    client = sent.inner("vpnClientSettings")
    peer = client.text("peerClientPublicIp", required=True)
    if peer and addresses.address_of(peer) is None:
        client.note("peerClientPublicIp", f"'{peer}' is not an IP address")
    stored: Json = {"peerClientPublicIp": peer}
    for part, words in _WORDS.items():
        given = client.inner(part)
        stored[part] = {name: given.number(name) or 0 for name in _NUMBERS[part]}
        for name, pattern in words.items():
            word = stored[part][name] = given.text(name)
            if word is not None and not re.fullmatch(pattern, word):
                given.note(f"{part}.{name}", f"'{word}' is not allowed")
    return {
        "vpnType": sent.choice("vpnType", ("Site-To-Site",)),
        "vpnClientProtocol": sent.choice("vpnClientProtocol", ("ikev2",)),
        "vpnClientSettings": stored,
    }


def _key(world: World, sent: Reader, *, required: bool) -> str | None:
    key = sent.inner("vpnClientSettings").inner("psk").text("secret", required=required)
    if key and world.quirks.refusal_quotes_key:
        sent.note("Psk.Secret", f"'{key}' is not allowed")
    return key
