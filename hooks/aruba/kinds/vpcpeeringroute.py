"""VPCPeeringRoute: joins one subnet of each VPC of a peering. The API knows subnets by their ranges (api §8.16)."""

from typing import Annotated

from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.ranges import IS_RANGE, exactly_one_rule, range_warnings, subnet_range, validate_range
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.model.kind import Check, Collection, Kind, Names, Put, Refusal
from hooks.aruba.model.marks import At, Column, Inherited, ReadBy, Supplies, To, Within
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref


class VPCPeeringRouteSpec(InVpcSpec):
    """Lets two subnets of peered VPCs reach each other."""

    peeringReference: Annotated[Ref, To("VPCPeering"), Column("Peering")]
    """The VPCPeering that this route belongs to."""
    vpcReference: Annotated[Ref | None, To("VPC"), Inherited("peeringReference")] = None
    """The VPC that contains the peering. Defaults to the peering's vpcReference."""
    localSubnetReference: Annotated[
        Ref | None, To("Subnet"), Supplies("localCIDR", subnet_range), Within("peeringReference", "vpcReference")
    ] = None
    """A Subnet of the VPC that contains the peering."""
    remoteSubnetReference: Annotated[
        Ref | None, To("Subnet"), Supplies("remoteCIDR", subnet_range), Within("peeringReference", "remoteVpcReference")
    ] = None
    """A Subnet of the peering's remote VPC."""
    localCIDR: Annotated[str | None, At("localNetworkAddress"), IS_RANGE] = None
    """Exact range of a local subnet that no Subnet object manages. Use it instead of localSubnetReference."""
    remoteCIDR: Annotated[str | None, At("remoteNetworkAddress"), IS_RANGE] = None
    """Exact range of a remote subnet that no Subnet object manages. Use it instead of remoteSubnetReference."""
    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the route."""


class VPCPeeringRouteStatus(CommonStatus):
    """Observed state of a VPCPeeringRoute."""

    localCIDR: Annotated[str | None, At("localNetworkAddress"), Column("Local")] = None
    """Range of the local subnet."""
    remoteCIDR: Annotated[str | None, At("remoteNetworkAddress"), Column("Remote")] = None
    """Range of the remote subnet."""


def ranges_must_be_valid(spec: VPCPeeringRouteSpec) -> str | None:
    return validate_range("localCIDR", spec.localCIDR) or validate_range("remoteCIDR", spec.remoteCIDR)


def local_cidr_advice(spec: VPCPeeringRouteSpec) -> str | None:
    text = "Set spec.localCIDR to the exact range of a subnet in the VPC of the peering"
    return None if spec.localSubnetReference else text


def remote_cidr_advice(spec: VPCPeeringRouteSpec) -> str | None:
    text = "Set spec.remoteCIDR to the exact range of a subnet in the other VPC"
    return None if spec.remoteSubnetReference else text


_SAMPLE = {
    "peeringReference": {"name": "shop-peering", "namespace": "default"},
    "localSubnetReference": {"name": "shop-front", "namespace": "default"},
    "remoteSubnetReference": {"name": "shop-tools", "namespace": "default"},
}

VPC_PEERING_ROUTE = Kind(
    names=Names("VPCPeeringRoute", "vpcpeeringroutes", "vpcpeerrt", "aruvpcpeerrt"),
    evidence="OpenAPI, clients, reports",
    spec=VPCPeeringRouteSpec,
    status=VPCPeeringRouteStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/vpcPeerings/{vpcpeering}/vpcPeeringRoutes"
    ),
    group="connectivity",
    changes=(Put(("tags",), metadata=("name", "tags")),),
    checks=(Check(("localCIDR", "remoteCIDR"), ranges_must_be_valid),),
    impossible=(*range_warnings("localCIDR"), *range_warnings("remoteCIDR")),
    cel=(
        exactly_one_rule("localSubnetReference", "localCIDR"),
        exactly_one_rule("remoteSubnetReference", "remoteCIDR"),
    ),
    refusals=(Refusal("LocalNetworkAddress", local_cidr_advice), Refusal("RemoteNetworkAddress", remote_cidr_advice)),
    may_be_absent=("region",),
    sample=_SAMPLE,
    sample_needs={
        "remoteSubnetReference": {
            "cidr": "10.30.1.0/24",
            "vpcReference": {"name": "shop-tools", "namespace": "default"},
        }
    },
    full_sample={**REGIONAL_FIELDS, **PROJECT_FIELD, **VPC_FIELD, **_SAMPLE, "billingPeriod": "Hour"},
)
