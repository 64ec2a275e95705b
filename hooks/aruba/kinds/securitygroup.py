"""SecurityGroup: a set of rules for the traffic of servers (api §8.4)."""

from typing import Annotated

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.kinds.securityrule import describe_rule
from hooks.aruba.model.kind import Collection, Kind, Names, Put, ReportedContents
from hooks.aruba.model.marks import To
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref


class SecurityGroupSpec(InVpcSpec):
    """A security group of a VPC."""

    vpcReference: Annotated[Ref, To("VPC")]
    """The VPC that this group belongs to."""


class SecurityGroupStatus(CommonStatus):
    """Observed state of a SecurityGroup."""

    unmanagedRules: list[str] | None = None
    """Rules in the cloud that have no SecurityRule object, at most 50. The operator does not delete them."""


SECURITY_GROUP = Kind(
    names=Names("SecurityGroup", "securitygroups", "sg", "arusg"),
    evidence="OpenAPI, clients",
    spec=SecurityGroupSpec,
    status=SecurityGroupStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/securityGroups"),
    fixed={"default": False, "preset": False},  # `preset` adds rules that open ports
    changes=(Put(("tags",), body=("default",), metadata=("name", "tags")),),
    reported_contents=ReportedContents(
        "SecurityRule",
        "unmanagedRules",
        describe_rule,
        "the cloud also has rules that no SecurityRule manages",
        "Delete them in the cloud, or import them as SecurityRule objects",
    ),
    sample={**VPC_FIELD, **PROJECT_FIELD},
    full_sample={**REGIONAL_FIELDS, **VPC_FIELD, **PROJECT_FIELD},
)
