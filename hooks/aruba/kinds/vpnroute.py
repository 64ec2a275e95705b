"""VPNRoute: joins a subnet and a range behind the peer of a tunnel (api §8.17)."""

from typing import Annotated

from hooks.aruba.kinds.ranges import IS_RANGE, exactly_one_rule, range_warnings, subnet_range, validate_range
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Check, Collection, Kind, Names, Put, Refusal
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, Column, Inherited, ReadBy, Supplies, To, Within
from hooks.aruba.model.schema import CommonStatus, LocatedSpec, Ref

_CIDR_PATHS = (
    "cloudSubnet",
    "cloudSubnet.cidr",
    "cloudSubnet.properties.network.address",
    "cloudSubnet.network.address",
)


def cloud_subnet(live: Live) -> str | None:
    """Returns the range. Responses have it as a string, in a reference, or in one of two forms of the subnet."""
    return next((value for value in map(live.get, _CIDR_PATHS) if value and isinstance(value, str)), None)


class VPNRouteSpec(LocatedSpec):
    """Lets a subnet and a remote network reach each other through a tunnel."""

    projectReference: Annotated[Ref | None, To("Project"), Inherited("tunnelReference")] = None
    """The Project that this resource belongs to. Defaults to the Project of the tunnel."""
    tunnelReference: Annotated[Ref, To("VPNTunnel"), Column("Tunnel")]
    """The VPNTunnel that this route belongs to."""
    subnetReference: Annotated[
        Ref | None, To("Subnet"), Supplies("localCIDR", subnet_range), Within("tunnelReference", "vpcReference")
    ] = None
    """A Subnet of the tunnel's VPC."""
    localCIDR: Annotated[str | None, At("cloudSubnet"), ReadBy(cloud_subnet), IS_RANGE] = None
    """Exact range of a subnet that no Subnet object manages, such as a KaaS node subnet. Use it instead of subnetReference."""  # noqa: E501 - one text, shown whole by kubectl explain
    remoteCIDR: Annotated[str, At("onPremSubnet"), IS_RANGE, Column("Remote")]
    """Address range of the remote network, at the other end of the tunnel."""


class VPNRouteStatus(CommonStatus):
    """Observed state of a VPNRoute."""

    localCIDR: Annotated[str | None, ReadBy(cloud_subnet), Column("Local")] = None
    """Range of the subnet."""


def ranges_must_be_valid(spec: VPNRouteSpec) -> str | None:
    return validate_range("localCIDR", spec.localCIDR) or validate_range("remoteCIDR", spec.remoteCIDR, private=False)


def subnet_advice(spec: VPNRouteSpec) -> str:
    field = "subnetReference" if spec.subnetReference else "localCIDR"
    return f"Set spec.{field} to a subnet of the tunnel's VPC, other than the subnet that the tunnel created"


_SAMPLE = {
    "tunnelReference": {"name": "shop-office", "namespace": "default"},
    "subnetReference": {"name": "shop-front", "namespace": "default"},
    "remoteCIDR": "192.168.129.0/24",
}

VPN_ROUTE = Kind(
    names=Names("VPNRoute", "vpnroutes", "vpnrt", "aruvpnrt"),
    evidence="OpenAPI, clients, reports",
    spec=VPNRouteSpec,
    status=VPNRouteStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpnTunnels/{vpntunnel}/vpnRoutes"),
    group="connectivity",
    changes=(Put(("tags",)),),
    checks=(Check(("localCIDR", "remoteCIDR"), ranges_must_be_valid),),
    impossible=(*range_warnings("localCIDR"), *range_warnings("remoteCIDR", private=False)),
    cel=(exactly_one_rule("subnetReference", "localCIDR"),),
    refusals=(Refusal("CloudSubnet", subnet_advice),),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, **PROJECT_FIELD, **_SAMPLE},
)
