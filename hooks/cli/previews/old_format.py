"""Explains the kinds and fields that Aruba's Go operator had until March 2026, under the same `apiVersion`.

Aruba's older samples and demos still use them. The API server can only call them unknown.
"""

from types import MappingProxyType
from typing import NamedTuple

_INTRODUCTION = ": this is the older format of Aruba's Go operator."
OLD_KINDS = MappingProxyType({"Vpc": "VPC", "ElasticIp": "ElasticIP"})


class OldField(NamedTuple):
    """`old` and `new` are paths in the spec. Without `new`, the field has no successor."""

    old: str
    new: str
    kinds: tuple[str, ...]

    def is_reported_as(self, path: str) -> bool:
        """Only the outermost unknown field is reported, such as `spec.location` for `spec.location.value`."""
        return f"spec.{self.old}.".startswith(f"{path}.")


_REGIONAL = ("BlockStorage", "CloudServer", "ElasticIP", "KeyPair", "SecurityGroup", "SecurityRule", "Subnet", "VPC")
OLD_FIELDS = (
    OldField("location.value", "region", _REGIONAL),
    OldField("dataCenter", "zone", ("BlockStorage", "CloudServer")),
    OldField("sizeGb", "sizeGB", ("BlockStorage",)),
    OldField("elasticIpReference", "elasticIPReference", ("CloudServer",)),
    OldField("billingPlan.billingPeriod", "billingPeriod", ("ElasticIP",)),
    OldField("target.kind", "target.type", ("SecurityRule",)),
    OldField("network.address", "cidr", ("Subnet",)),
    OldField("vpcPreset", "", ("CloudServer",)),
    OldField("default", "", ("Project", "SecurityGroup", "Subnet")),
)


def explain_old_kind(kind: str) -> str:
    """Returns the end of the message about an unknown kind, or an empty text if it is not an old kind."""
    return f"{_INTRODUCTION} Write the kind as {OLD_KINDS[kind]}" if kind in OLD_KINDS else ""


def explain_old_field(kind: str, path: str) -> str:
    """Returns the end of the message about an unknown field, or an empty text if it is not an old field."""
    for field in OLD_FIELDS:
        if kind in field.kinds and field.is_reported_as(path):
            step = f"Write spec.{field.new} instead of spec.{field.old}" if field.new else f"Remove spec.{field.old}"
            return f"{_INTRODUCTION} {step}"
    return ""
