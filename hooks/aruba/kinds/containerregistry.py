"""ContainerRegistry: a managed registry for images, with an address and a volume of its own (api §8.21)."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Annotated, Any, Literal

from pydantic import Field

from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.kinds.securityrule import allows_tcp
from hooks.aruba.model.impossible import matches
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Prerequisite, Put, ReferenceCheck
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, Column, Exclusive, ReadBy, To
from hooks.aruba.model.schema import EditedStatus, InVpcSpec, Ref
from hooks.common.kube_types.objects import raw_at


class ContainerRegistrySpec(InVpcSpec):
    """A managed registry for container images. No published request sets or returns its password."""

    size: Annotated[Literal["Small", "Medium", "HighPerf"], At("size"), Column("Size")] = "Small"
    """Size of the registry, by the number of concurrent clients."""
    adminUsername: Annotated[str, At("adminUser.username"), Field(min_length=1, max_length=255)]
    """Name of the administrator. It must not be admin."""
    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the registry."""
    vpcReference: Annotated[Ref, To("VPC"), At("vpc")]
    """The VPC of the registry's subnet."""
    subnetReference: Annotated[Ref, To("Subnet"), At("subnet")]
    """The subnet that the registry is connected to."""
    securityGroupReference: Annotated[Ref, To("SecurityGroup"), At("securityGroup")]
    """The registry's security group.

    The registry is not created until this group allows incoming TCP port 443 and outgoing traffic.
    """
    elasticIPReference: Annotated[Ref, To("ElasticIP"), At("publicIp"), Exclusive()]
    """The public address of the registry."""
    volumeReference: Annotated[Ref, To("BlockStorage"), At("blockStorage"), Exclusive()]
    """The volume for the images. It must not be bootable."""


def public_url(live: Live) -> Any:
    return raw_at(live.body, "data.info.publicBaseUrl") or None


def password_state(live: Live) -> str | None:
    is_set = raw_at(live.body, "data.private.passwordSet")
    return None if is_set is None else "Set" if is_set else "Missing"


class ContainerRegistryStatus(EditedStatus):
    """Observed state of a ContainerRegistry."""

    url: Annotated[str | None, ReadBy(public_url), Column("URL")] = None
    """Public URL of the registry."""
    passwordState: Annotated[str | None, ReadBy(password_state)] = None
    """Whether the administrator's password is Set or Missing. You can set the password only in Aruba's console."""


RESERVED_NAME_TEXT = "spec.adminUsername must not be admin, which the cloud reserves: choose another name"


def username_is_free(spec: ContainerRegistrySpec) -> str | None:
    return RESERVED_NAME_TEXT if spec.adminUsername.lower() == "admin" else None


def volume_must_not_be_bootable(volume: Mapping[str, Any]) -> str | None:
    return "is bootable: set spec.volumeReference to an empty volume" if volume.get("bootable") else None


def https_in(rule: Live) -> bool:
    return allows_tcp(rule, "Ingress", 443)


def traffic_out(rule: Live) -> bool:
    return allows_tcp(rule, "Egress")


# Without these rules, the cloud works for half an hour and then fails the registry without a reason (api §14).
_RULES = (
    Prerequisite(
        "securityGroupReference",
        "SecurityRule",
        https_in,
        "for incoming HTTPS (direction Ingress, protocol TCP, port 443)",
        {"direction": "Ingress", "protocol": "TCP", "port": "443"},
    ),
    Prerequisite(
        "securityGroupReference",
        "SecurityRule",
        traffic_out,
        "for outgoing traffic (direction Egress, protocol ALL)",
        {"direction": "Egress", "protocol": "ALL", "port": "ALL"},
    ),
)
_SAMPLE = {
    "adminUsername": "keeper",
    **VPC_FIELD,
    "subnetReference": {"name": "shop-front", "namespace": "default"},
    "securityGroupReference": {"name": "shop-web", "namespace": "default"},
    "elasticIPReference": {"name": "shop-registry-ip", "namespace": "default"},
    "volumeReference": {"name": "shop-registry-data", "namespace": "default"},
    **PROJECT_FIELD,
}

CONTAINER_REGISTRY = Kind(
    names=Names("ContainerRegistry", "containerregistries", "creg", "arucreg"),
    evidence="OpenAPI, clients, reports of failed creates",
    group="containers",
    spec=ContainerRegistrySpec,
    status=ContainerRegistryStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Container/registries"),
    fixed={"preset": False},
    changes=(
        Put(("tags", "billingPeriod"), body=("billingPlan", "publicIp")),
        Put(("elasticIPReference",), body=("billingPlan", "publicIp"), edit_only=True),
    ),
    checks=(Check(("adminUsername",), username_is_free),),
    impossible=(Impossible(matches("self.adminUsername", "[Aa][Dd][Mm][Ii][Nn]"), RESERVED_NAME_TEXT),),
    reference_checks=(ReferenceCheck("volumeReference", volume_must_not_be_bootable),),
    prerequisites=_RULES,
    may_delete=("volumeReference",),
    recreate=False,
    irreplaceable=True,
    max_job_duration=timedelta(minutes=60),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, "size": "Small", "billingPeriod": "Hour", **_SAMPLE},
)
