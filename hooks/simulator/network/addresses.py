"""Reads and assigns the addresses of subnets: networks, DHCP settings, leases."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import AddressValueError, IPv4Address, IPv4Network, NetmaskValueError

from hooks.simulator.errors import dependency
from hooks.simulator.network.errors import NOT_PRIVATE, OVERLAP
from hooks.simulator.resource import Json, Resource
from hooks.simulator.validation import Reader
from hooks.simulator.world import World

_PRIVATE = tuple(IPv4Network(net) for net in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"))
_POOL = IPv4Network("192.168.0.0/16")
_LONGEST_PREFIX = 29
_RESERVED = 10  # a default DHCP range starts after these addresses


def network_of(text: str | None) -> IPv4Network | None:
    """Parses an IPv4 CIDR; returns None if it is invalid or has host bits."""
    try:
        return IPv4Network(text) if text and "/" in text else None
    except (AddressValueError, NetmaskValueError, ValueError):
        return None


def address_of(text: str | None) -> IPv4Address | None:
    try:
        return IPv4Address(text) if text else None
    except AddressValueError:
        return None


def taken(siblings: Iterable[Resource]) -> list[IPv4Network]:
    """Returns the networks of the subnets."""
    return [IPv4Network(one.properties["network"]["address"]) for one in siblings]


def read_network(properties: Reader, others: list[IPv4Network], *, required: bool) -> IPv4Network | None:
    """Reads the requested network. It must be private and must not overlap with another subnet of the VPC."""
    text = properties.inner("network").text("address", required=required)
    if not text:
        return None
    network = network_of(text)
    if network is None or network.prefixlen > _LONGEST_PREFIX or not any(network.subnet_of(net) for net in _PRIVATE):
        properties.note("Network.Address", NOT_PRIVATE)
        return None
    if any(network.overlaps(other) for other in others):
        properties.note("Network.Address", OVERLAP)
    return network


def subnet_with(world: World, vpc: Resource | None, sent: Reader, name: str) -> Resource | None:
    """Returns the subnet of the VPC that has exactly the range in this member."""
    subnets = world.store.children(vpc, "Subnet") if vpc else []
    found = next((one for one in subnets if one.properties["network"]["address"] == sent.text(name)), None)
    if found is None:
        sent.note(name, f"no subnet has the address {sent.text(name)}")
    return found


def free_network(others: list[IPv4Network]) -> IPv4Network:
    """Returns the first free /24 in 192.168.0.0/16, for Basic subnets without a network."""
    for network in _POOL.subnets(new_prefix=24):
        if not any(network.overlaps(other) for other in others):
            return network
    raise dependency("no free network in vpc")


def default_range(network: IPv4Network) -> Json:
    """Returns the DHCP range for requests without one: nearly the whole network."""
    spare = _RESERVED if network.num_addresses > 2 * _RESERVED else 2
    return _range(network[spare], network.num_addresses - spare - 1)


def _range(start: IPv4Address, count: int) -> Json:
    return {"start": str(start), "count": count, "last": str(start + count - 1)}


def read_dhcp(properties: Reader, network: IPv4Network | None) -> Json | None:
    """Reads the DHCP settings; returns None if the request has none. Values outside the network are findings."""
    if "dhcp" not in properties or network is None:
        return None
    dhcp = properties.inner("dhcp")
    settings: Json = {"enabled": dhcp.flag("enabled") or False}
    if "range" in dhcp and (given := _read_range(dhcp.inner("range"), network)):
        settings["range"] = given
    settings["routes"] = [_read_route(Reader(item, dhcp.findings), network) for item in dhcp.items("routes")]
    settings["dns"] = dhcp.items("dns")
    if not all(isinstance(server, str) and address_of(server) for server in settings["dns"]):
        dhcp.note("Dhcp.Dns", "IPv4 addresses are expected")
    return settings


def _read_range(given: Reader, network: IPv4Network) -> Json | None:
    start, count = address_of(given.text("start", required=True)), given.number("count", required=True)
    if start is None or count is None or count < 1 or start not in network or int(start) + count - 1 > int(network[-1]):
        given.note("Dhcp.Range", "start and count must lie inside the network")
        return None
    return _range(start, count)


def _read_route(given: Reader, network: IPv4Network) -> Json:
    address, gateway = given.text("address", required=True), given.text("gateway", required=True)
    route = network_of(address)
    if route is None or not route.subnet_of(network) or address_of(gateway) is None:
        given.note("Dhcp.Routes", "a CIDR inside the network and an IPv4 gateway are expected")
    return {"address": address or "", "gateway": gateway or ""}


def lease(subnet: Resource) -> str:
    """Returns the next address of the DHCP range, and starts again after the last one."""
    network = IPv4Network(subnet.properties["network"]["address"])
    pool = (subnet.properties.get("dhcp") or {}).get("range") or default_range(network)
    given = int(subnet.hidden.get("leases", 0))
    subnet.hidden["leases"] = given + 1
    return str(IPv4Address(pool["start"]) + given % int(pool["count"]))
