"""VPC: a private network. Only its subnets have address ranges (api §8.2)."""

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Collection, Kind, Names, Put
from hooks.aruba.model.schema import CommonStatus, RegionalSpec


class VPCSpec(RegionalSpec):
    """A virtual private cloud: the network that contains subnets and security groups."""


class VPCStatus(CommonStatus):
    """Observed state of a VPC."""


VPC = Kind(
    names=Names("VPC", "vpcs", "vpc", "aruvpc"),
    evidence="OpenAPI, clients",
    spec=VPCSpec,
    status=VPCStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpcs"),
    # The API default of `default` is true, and a default VPC is hard to delete (api §8.2).
    fixed={"default": False, "preset": False},
    changes=(Put(("tags",), body=("default", "preset")),),
    sample={**PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, **PROJECT_FIELD},
)
