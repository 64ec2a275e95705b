"""VPCPeering: joins two VPCs. The cloud shows a mirror of it in the other VPC, which goes with it (api §8.16)."""

from typing import Annotated

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Put
from hooks.aruba.model.marks import At, Column, Remote, To
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref

SAME_VPC = "spec.remoteVpcReference names the same VPC as spec.vpcReference: refer to a different VPC"


class VPCPeeringSpec(InVpcSpec):
    """Connects two VPCs in both directions. Traffic also needs a VPCPeeringRoute."""

    vpcReference: Annotated[Ref, To("VPC"), Column("VPC")]
    """The VPC that this peering belongs to."""
    remoteVpcReference: Annotated[Ref, To("VPC"), At("remoteVpc"), Remote(), Column("Remote VPC")]
    """The other VPC, in any Project of the same Aruba account. That VPC needs no VPCPeering of its own."""


class VPCPeeringStatus(CommonStatus):
    """Observed state of a VPCPeering."""


def vpcs_must_differ(spec: VPCPeeringSpec) -> str | None:
    return SAME_VPC if spec.vpcReference == spec.remoteVpcReference else None


_SAMPLE = {**VPC_FIELD, "remoteVpcReference": {"name": "shop-tools", "namespace": "default"}}

VPC_PEERING = Kind(
    names=Names("VPCPeering", "vpcpeerings", "vpcpeer", "aruvpcpeer"),
    evidence="OpenAPI, clients, reports; how the other VPC shows the peering is known only from OpenAPI",
    spec=VPCPeeringSpec,
    status=VPCPeeringStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/vpcPeerings"),
    group="connectivity",
    changes=(Put(("tags",), metadata=("name", "tags")),),
    checks=(Check(("remoteVpcReference",), vpcs_must_differ),),
    impossible=(Impossible("self.vpcReference == self.remoteVpcReference", SAME_VPC),),
    may_be_absent=("region",),
    sample=_SAMPLE,
    sample_needs={"remoteVpcReference": {}},
    full_sample={**REGIONAL_FIELDS, **PROJECT_FIELD, **_SAMPLE},
)
