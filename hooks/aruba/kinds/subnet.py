"""Subnet: a private address range inside a VPC (api §8.3)."""

from __future__ import annotations

from ipaddress import IPv4Network, ip_network
from typing import Annotated, Literal

from pydantic import Field

from hooks.aruba.model.kind import Check, Collection, Kind, Names, Put, Sibling
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, Column, To
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref, Schema

PRIVATE = tuple(IPv4Network(text) for text in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"))


class Dhcp(Schema):
    """Address assignment in a subnet."""

    enabled: Annotated[bool, At("dhcp.enabled")]
    """Whether servers get their addresses by DHCP."""


class SubnetSpec(InVpcSpec):
    """A subnet of a VPC."""

    type: Annotated[Literal["Advanced", "Basic"], At("type")]
    """Basic: the platform chooses the settings. Advanced: the settings in this spec apply."""
    cidr: Annotated[
        str, At("network.address"), Field(pattern=r"^([0-9]{1,3}\.){3}[0-9]{1,3}\/[0-9]{1,2}$"), Column("CIDR")
    ]
    """Private IPv4 address range, for example 10.20.1.0/24. If the platform chooses another one for a Basic subnet, the message says so."""  # noqa: E501 - one text, shown whole by kubectl explain
    dhcp: Dhcp
    """DHCP settings."""
    vpcReference: Annotated[Ref, To("VPC")]
    """The VPC that this subnet belongs to."""


class SubnetStatus(CommonStatus):
    """Observed state of a Subnet."""

    gateway: Annotated[str | None, At("network.gateway"), Column("Gateway", priority=1)] = None
    """Gateway address, chosen by the platform."""


def cidr_must_be_valid(spec: SubnetSpec) -> str | None:
    """The cloud accepts only RFC 1918 ranges without host bits (api §8.3). The schema checks only the format."""
    try:
        network = ip_network(spec.cidr)
    except ValueError as error:
        return f"spec.cidr {spec.cidr} is not an IPv4 range: {error}"
    if any(isinstance(network, IPv4Network) and network.subnet_of(private) for private in PRIVATE):
        return None
    return f"spec.cidr {spec.cidr} is not inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"


def cidr_must_not_overlap(spec: SubnetSpec, other: Live) -> str | None:
    """Subnets of a VPC must not overlap. The cloud checks this only during the create."""
    try:
        theirs = ip_network(str(other.get("network.address")))
    except ValueError:
        return None
    if not ip_network(spec.cidr).overlaps(theirs):
        return None
    return f"spec.cidr {spec.cidr} overlaps {theirs} of subnet {other.name!r} ({other.id}) in the same VPC"


SUBNET = Kind(
    names=Names("Subnet", "subnets", "sn", "arusn"),
    spec=SubnetSpec,
    status=SubnetStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/subnets"),
    located=False,
    fixed={"default": False},
    # The PUT contains the complete dhcp, so that ranges, routes and name servers from the console stay.
    changes=(Put(("tags", "dhcp.enabled"), body=("type", "default", "network", "dhcp"), metadata=("name", "tags")),),
    checks=(Check(("cidr",), cidr_must_be_valid),),
    siblings=(Sibling(cidr_must_not_overlap),),
    sample={
        "type": "Advanced",
        "cidr": "10.20.1.0/24",
        "dhcp": {"enabled": True},
        "vpcReference": {"name": "shop-net", "namespace": "default"},
        "projectReference": {"name": "shop-prod", "namespace": "default"},
    },
    full_sample={
        "tenant": "ARU-000001",
        "region": "ITBG-Bergamo",
        "type": "Advanced",
        "cidr": "10.20.1.0/24",
        "dhcp": {"enabled": True},
        "tags": ["shop"],
        "vpcReference": {"name": "shop-net", "namespace": "default"},
        "projectReference": {"name": "shop-prod", "namespace": "default"},
    },
)
