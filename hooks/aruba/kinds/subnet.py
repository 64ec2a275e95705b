"""Subnet: a private address range inside a VPC (api §8.3)."""

from contextlib import suppress
from ipaddress import IPv4Address, IPv4Network, ip_network
from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.ranges import (
    CIDR,
    OCTETS,
    RANGE,
    cel_address_number,
    cel_is_range,
    cel_range_size,
    cel_range_start,
    range_warnings,
    validate_range,
)
from hooks.aruba.kinds.samples import PROJECT_FIELD, VPC_FIELD
from hooks.aruba.model.impossible import ADDRESS, has, matches
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Put, Sibling, Translation
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import Added, At, Column, ReadBy, To
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref, Schema
from hooks.common.kube_types.objects import Raw

Address = Annotated[str, Field(pattern=OCTETS + "$", max_length=15)]


class Range(Schema):
    """The addresses that DHCP assigns."""

    start: Annotated[Address, At("dhcp.range.start"), Added()]
    """First address that DHCP assigns. It must be inside spec.cidr."""
    count: Annotated[int, At("dhcp.range.count"), Added(), Field(ge=1, le=2**24)]
    """Number of addresses in the DHCP range."""


class Route(Schema):
    """A route that DHCP announces."""

    address: Annotated[str, Field(pattern=CIDR, max_length=18)]
    """Destination inside spec.cidr, for example 10.20.1.128/25."""
    gateway: Address
    """Address of the next hop."""

    def __str__(self) -> str:
        return f"{self.address} via {self.gateway}"


def read_routes(live: Live) -> list[Route] | None:
    routes = live.get("dhcp.routes")
    try:
        return [Route.model_validate(route) for route in routes]
    except (TypeError, ValueError):
        return None


def name_servers(live: Live) -> list[str] | None:
    servers = live.get("dhcp.dns")
    return [item for item in servers if item and isinstance(item, str)] if isinstance(servers, list) else None


class Dhcp(Schema):
    """Address assignment in a subnet."""

    enabled: Annotated[bool | None, At("dhcp.enabled")] = None
    """Whether servers get their addresses by DHCP. Enabled by default for a new subnet."""
    range: Range | None = None
    """The addresses to assign. By default the platform chooses them."""
    routes: Annotated[
        tuple[Route, ...] | None, At("dhcp.routes"), ReadBy(read_routes), Added(), Field(max_length=32)
    ] = None
    """Additional routes for the servers."""
    dns: Annotated[tuple[Address, ...] | None, At("dhcp.dns"), ReadBy(name_servers), Added(), Field(max_length=32)] = (
        None
    )
    """Addresses of the name servers."""


class SubnetSpec(InVpcSpec):
    """A subnet of a VPC."""

    type: Annotated[Literal["Advanced", "Basic"] | None, At("type")] = None
    """Who chooses the range and DHCP settings: the cloud (Basic) or you (Advanced). If you set spec.cidr, the default is Advanced."""  # noqa: E501 - one text, shown whole by kubectl explain
    cidr: Annotated[str | None, At("network.address"), Field(pattern=CIDR)] = None
    """Private IPv4 address range of an Advanced subnet, for example 10.20.1.0/24. For a Basic subnet, the cloud chooses the range, and status.cidr shows it."""  # noqa: E501 - one text, shown whole by kubectl explain
    dhcp: Dhcp | None = None
    """DHCP settings of an Advanced subnet."""
    vpcReference: Annotated[Ref, To("VPC")]
    """The VPC that this subnet belongs to."""


class SubnetStatus(CommonStatus):
    """Observed state of a Subnet."""

    cidr: Annotated[str | None, At("network.address"), Column("CIDR")] = None
    """Address range of the subnet in the cloud."""
    gateway: Annotated[str | None, At("network.gateway"), Column("Gateway", priority=1)] = None
    """Gateway address, chosen by the platform."""


def cidr_must_be_valid(spec: SubnetSpec) -> str | None:
    if spec.cidr is None:
        text = "spec.cidr is needed for spec.type Advanced, for example 10.20.1.0/24"
        return text if spec.type == "Advanced" else None
    return validate_range("cidr", spec.cidr)


def dhcp_must_fit(spec: SubnetSpec) -> str | None:
    """Checks the DHCP settings. They cannot be corrected later, and the platform ignores them in a Basic subnet."""
    dhcp = spec.dhcp or Dhcp()
    fields = [f"spec.dhcp.{name}" for name in ("range", "routes", "dns") if getattr(dhcp, name)]
    if fields and (spec.type == "Basic" or spec.cidr is None):
        return f"{fields[0]} needs an Advanced subnet: set spec.cidr, and spec.type to Advanced"
    if spec.cidr is None or cidr_must_be_valid(spec):
        return None
    for route in dhcp.routes or ():
        with suppress(ValueError):  # the cloud reports an invalid address clearly
            if not IPv4Network(route.address, strict=False).subnet_of(IPv4Network(spec.cidr)):
                return f"spec.dhcp.routes has {route.address}, but the cloud accepts only ranges inside {spec.cidr}"
    if dhcp.range is None:
        return None
    with suppress(ValueError):
        start = IPv4Address(dhcp.range.start)
        if all(address in IPv4Network(spec.cidr) for address in (start, start + dhcp.range.count - 1)):
            return None
    return f"spec.dhcp.range, {dhcp.range.count} addresses from {dhcp.range.start}, is not inside spec.cidr {spec.cidr}"


def with_defaults(properties: Raw) -> Raw:
    """Adds to a create what follows from the range. An existing subnet keeps what its spec leaves unset."""
    if properties.get("type", "Advanced" if "network" in properties else "Basic") == "Basic":
        return {"type": "Basic", **properties}
    return {"type": "Advanced", **properties, "dhcp": {"enabled": True, **properties.get("dhcp", {})}}


def is_advanced(live: Live) -> bool:
    return str(live.get("type")).lower() == "advanced"


def hide_basic_settings(live: Live) -> Live:
    """Hides the settings that the platform may have chosen, whatever the request said, so that none is compared."""
    return live if is_advanced(live) else Live({**live.body, "properties": {"type": live.get("type")}})


def ignored_settings_note(spec: SubnetSpec, live: Live) -> str | None:
    desired: dict[str, Any] = {"cidr": spec.cidr, "dhcp.enabled": spec.dhcp.enabled if spec.dhcp else None}
    actual = {"cidr": live.get("network.address"), "dhcp.enabled": live.get("dhcp.enabled")}
    comparable = (key for key in desired if None not in (desired[key], actual[key]))
    names = [key for key in comparable if actual[key] not in ("", desired[key])]
    if not names or is_advanced(live):
        return None
    values = ", ".join(f"spec.{name} is {desired[name]}, the cloud has {actual[name]}".lower() for name in names)
    return f"the platform chooses the settings of a Basic subnet: {values}. To choose them, create an Advanced subnet"


def cidr_must_not_overlap(spec: SubnetSpec, other: Live) -> str | None:
    """Checks for an overlap with another subnet of the VPC. The cloud checks this only during the create."""
    if spec.cidr is None or spec.type == "Basic":
        return None
    try:
        network = ip_network(str(other.get("network.address")))
    except ValueError:
        return None
    if not ip_network(spec.cidr).overlaps(network):
        return None
    return f"spec.cidr {spec.cidr} overlaps {network} of subnet {other.name!r} ({other.id}) in the same VPC"


_VALID, _SIZE = cel_is_range("self.cidr"), cel_range_size("self.cidr")
_OFFSET = f"{cel_address_number('self.dhcp.range.start')} - {cel_range_start('self.cidr')}"
IMPOSSIBLE = (
    *range_warnings("cidr"),
    Impossible(
        "has(self.type) && self.type == 'Advanced' && !has(self.cidr)",
        "spec.cidr is needed for spec.type Advanced, for example 10.20.1.0/24",
    ),
    Impossible(
        "has(self.dhcp) && (!has(self.cidr) || has(self.type) && self.type == 'Basic') && (has(self.dhcp.range)"
        " || has(self.dhcp.routes) && size(self.dhcp.routes) > 0 || has(self.dhcp.dns) && size(self.dhcp.dns) > 0)",
        "range, routes and dns in spec.dhcp need an Advanced subnet: set spec.cidr, and spec.type to Advanced",
    ),
    Impossible(
        f"{_VALID} && {has('dhcp.range')} && (!{matches('self.dhcp.range.start', ADDRESS)}"
        f" || [{_OFFSET}].exists(offset, offset < 0 || offset + self.dhcp.range.count > {_SIZE}))",
        "spec.dhcp.range is not inside spec.cidr",
    ),
    Impossible(
        f"{has('dhcp.dns')} && self.dhcp.dns.exists(one, !{matches('one', ADDRESS)})",
        "spec.dhcp.dns has an entry that is not an IPv4 address",
    ),
    Impossible(
        f"{has('dhcp.routes')} && self.dhcp.routes.exists(one, "
        f"!{matches('one.address', RANGE)} || !{matches('one.gateway', ADDRESS)})",
        "spec.dhcp.routes has an address that is not an IPv4 range, or a gateway that is not an IPv4 address",
    ),
)

SUBNET = Kind(
    names=Names("Subnet", "subnets", "sn", "arusn"),
    evidence="OpenAPI, clients, reports",
    spec=SubnetSpec,
    status=SubnetStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/subnets"),
    fixed={"default": False},
    # The PUT contains the complete dhcp, so that ranges, routes and name servers from the console stay.
    changes=(
        Put(
            ("tags", "dhcp.enabled"),
            body=("type", "default", "network", "dhcp"),
            metadata=("name", "tags"),
            may_be_ignored=("dhcp.enabled",),
            whole=("dhcp.range",),
        ),
    ),
    checks=(Check(("cidr",), cidr_must_be_valid), Check(("dhcp.range.start",), dhcp_must_fit)),
    impossible=IMPOSSIBLE,
    translation=Translation(with_defaults, hide_basic_settings, dict),
    notes=(ignored_settings_note,),
    free_when={"cidr": "(has(oldSelf.spec.type) && oldSelf.spec.type == 'Basic')"},
    siblings=(Sibling(cidr_must_not_overlap),),
    sample={"cidr": "10.20.1.0/24", **VPC_FIELD, **PROJECT_FIELD},
    full_sample={
        "tenant": "ARU-000001",
        "region": "ITBG-Bergamo",
        "type": "Advanced",
        "cidr": "10.20.1.0/24",
        "dhcp": {
            "enabled": True,
            "range": {"start": "10.20.1.10", "count": 100},
            "routes": [{"address": "10.20.1.128/25", "gateway": "10.20.1.2"}],
            "dns": ["10.20.1.53"],
        },
        "tags": ["shop"],
        **VPC_FIELD,
        **PROJECT_FIELD,
    },
)
