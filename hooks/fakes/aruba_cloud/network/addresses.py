"""Reads and assigns the addresses of subnets: networks, DHCP settings, leases."""

from collections.abc import Iterable
from ipaddress import AddressValueError, IPv4Address, IPv4Network, NetmaskValueError

from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

_PRIVATE_NETWORKS = tuple(IPv4Network(net) for net in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"))
_BASIC_POOL = IPv4Network("192.168.0.0/16")
_MAX_PREFIX = 29
_RESERVED = 10  # a default DHCP range starts after these addresses


def parse_network(text: str | None) -> IPv4Network | None:
    """Parses an IPv4 CIDR; returns None if it is invalid or has host bits."""
    try:
        return IPv4Network(text) if text and "/" in text else None
    except (AddressValueError, NetmaskValueError, ValueError):
        return None


def parse_address(text: str | None) -> IPv4Address | None:
    try:
        return IPv4Address(text) if text else None
    except AddressValueError:
        return None


def used_networks(siblings: Iterable[Resource]) -> list[IPv4Network]:
    """Returns the networks of the subnets."""
    return [IPv4Network(subnet.properties["network"]["address"]) for subnet in siblings]


def read_network(properties: BodyReader, in_use: list[IPv4Network], *, required: bool) -> IPv4Network | None:
    """Reads the requested network. It must be private and must not overlap with another subnet of the VPC."""
    text = properties.nested("network").text("address", required=required)
    if not text:
        return None
    cidr = parse_network(text)
    if cidr is None or cidr.prefixlen > _MAX_PREFIX or not any(cidr.subnet_of(net) for net in _PRIVATE_NETWORKS):
        properties.add_error("Network.Address", "a CIDR inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16 is expected")
        return None
    if any(cidr.overlaps(other) for other in in_use):
        properties.add_error("Network.Address", "subnet.cidr overlaps with an existing subnet")
    return cidr


def find_subnet(world: World, vpc: Resource | None, reader: BodyReader, name: str) -> Resource | None:
    """Returns the subnet of the VPC that has exactly the range in this member."""
    subnets = world.store.children(vpc, "Subnet") if vpc else []
    found = next((subnet for subnet in subnets if subnet.properties["network"]["address"] == reader.text(name)), None)
    if found is None:
        reader.add_error(name, f"no subnet has the address {reader.text(name)}")
    return found


def free_network(in_use: list[IPv4Network]) -> IPv4Network:
    """Returns the first free /24 in 192.168.0.0/16, for Basic subnets without a network."""
    for network in _BASIC_POOL.subnets(new_prefix=24):
        if not any(network.overlaps(other) for other in in_use):
            return network
    raise dependency("no free network in vpc")


def default_range(network: IPv4Network) -> Json:
    """Returns the DHCP range for requests without one: nearly the whole network."""
    reserved = _RESERVED if network.num_addresses > 2 * _RESERVED else 2
    return _range(network[reserved], network.num_addresses - reserved - 1)


def _range(start: IPv4Address, count: int) -> Json:
    return {"start": str(start), "count": count, "last": str(start + count - 1)}


def read_dhcp(properties: BodyReader, network: IPv4Network | None) -> Json | None:
    """Reads the DHCP settings; returns None if the request has none. Values outside the network are findings."""
    if "dhcp" not in properties or network is None:
        return None
    dhcp = properties.nested("dhcp")
    settings: Json = {"enabled": dhcp.flag("enabled") or False}
    if "range" in dhcp and (dhcp_range := _read_range(dhcp.nested("range"), network)):
        settings["range"] = dhcp_range
    settings["routes"] = [_read_route(BodyReader(item, dhcp.findings), network) for item in dhcp.items("routes")]
    settings["dns"] = dhcp.items("dns")
    if not all(isinstance(server, str) and parse_address(server) for server in settings["dns"]):
        dhcp.add_error("Dhcp.Dns", "IPv4 addresses are expected")
    return settings


def _read_range(reader: BodyReader, network: IPv4Network) -> Json | None:
    start, count = parse_address(reader.text("start", required=True)), reader.number("count", required=True)
    if start is None or count is None or count < 1 or start not in network or int(start) + count - 1 > int(network[-1]):
        reader.add_error("Dhcp.Range", "start and count must lie inside the network")
        return None
    return _range(start, count)


def _read_route(reader: BodyReader, network: IPv4Network) -> Json:
    address, gateway = reader.text("address", required=True), reader.text("gateway", required=True)
    route = parse_network(address)
    if route is None or not route.subnet_of(network) or parse_address(gateway) is None:
        reader.add_error("Dhcp.Routes", "a CIDR inside the network and an IPv4 gateway are expected")
    return {"address": address or "", "gateway": gateway or ""}


def lease_address(subnet: Resource) -> str:
    """Returns the next address of the DHCP range, and starts again after the last one."""
    network = IPv4Network(subnet.properties["network"]["address"])
    pool = (subnet.properties.get("dhcp") or {}).get("range") or default_range(network)
    leases = int(subnet.hidden.get("leases", 0))
    subnet.hidden["leases"] = leases + 1
    return str(IPv4Address(pool["start"]) + leases % int(pool["count"]))
