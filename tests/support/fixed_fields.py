"""Immutable fields: for each of them, values that are rejected before creation, and other valid ones.

The fields come from the declarations of the kinds: all fields that no request changes. A new field needs an entry here.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any, NamedTuple

from tests.support import kinds
from tests.support.manifests import TARGETS, ref, references
from tests.support.system import System

Object = dict[str, Any]
IGNORED = "tenant"
"""Selects the credentials; other tests cover it (S13)."""
FIXED = [
    (kind, field.name)
    for kind in kinds.ALL
    for field in kinds.KINDS[kind].fields
    if field.name not in kinds.KINDS[kind].mutable
    and field.name != IGNORED
    and not (field.supplies or field.confidential)
]
"""Every field of every kind that the cloud shows and that no request can change."""
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOTHEROTHEROTHEROTHEROTHEROTHEROTHEROTHER other"
ELSEWHERE, SECOND = ref("elsewhere"), ref("second")
OWN_PLACE = ("VPC", "KeyPair", "ElasticIP", "BlockStorage")
"""Kinds that refer only to the project and send a region to the cloud."""


class Wrong(NamedTuple):
    """A value that is rejected before creation: with which reason of the phase, and with which text in the message."""

    value: Any
    reason: str
    told: str


def _by_rule(value: Any, rule: str) -> Wrong:
    return Wrong(value, "IntentionValidationFailed", f"[{rule}]")


def _by_cloud(value: Any, told: str) -> Wrong:
    return Wrong(value, "ValidationFailed", told)


WRONG: dict[tuple[str, str], Wrong] = {
    **{(kind, "region"): _by_cloud("ITBG-Other", "Location Value: ITBG-Other not found") for kind in OWN_PLACE},
    **{(kind, "projectReference"): _by_rule(ELSEWHERE, "TenantMustMatchProject") for kind in kinds.CHILDREN},
    **{(kind, "vpcReference"): _by_rule(ELSEWHERE, "ProjectMustMatchVPC") for kind in ("Subnet", "SecurityGroup")},
    **{(kind, "region"): _by_rule("ITBG-Other", "RegionMustMatchVolume") for kind in kinds.COPIES},
    **{(kind, "volumeReference"): _by_rule(ELSEWHERE, "ProjectMustMatchVolume") for kind in kinds.COPIES},
    ("Backup", "retentionDays"): _by_cloud(9999, "days are expected"),
    ("Subnet", "region"): _by_rule("ITBG-Other", "RegionMustMatchVPC"),
    ("Subnet", "cidr"): _by_rule("8.8.8.0/24", "CidrMustBeValid"),
    ("SecurityGroup", "region"): _by_rule("ITBG-Other", "RegionMustMatchVPC"),
    ("SecurityRule", "region"): _by_rule("ITBG-Other", "RegionMustMatchSecurityGroup"),
    ("SecurityRule", "vpcReference"): _by_rule(ELSEWHERE, "VPCMustMatchSecurityGroup"),
    ("SecurityRule", "securityGroupReference"): _by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"),
    ("SecurityRule", "protocol"): _by_rule("ICMP", "PortFits"),
    ("SecurityRule", "port"): _by_rule("90-80", "PortFits"),
    ("SecurityRule", "target.type"): _by_rule("SecurityGroup", "TargetMustExist"),
    ("SecurityRule", "target.value"): _by_rule("no-range", "TargetFits"),
    ("KeyPair", "tags"): _by_rule(["abc"], "TagsFit"),
    ("KeyPair", "value"): _by_cloud("not a key", "an OpenSSH public key is expected"),
    ("BlockStorage", "zone"): _by_cloud("ITBG-9", "'ITBG-9' is not one of"),
    ("BlockStorage", "bootable"): _by_rule(False, "ImageWhenBootable"),
    ("BlockStorage", "image"): _by_cloud("XX99-001", "image 'XX99-001' not found"),
    ("CloudServer", "tags"): _by_rule(["abc"], "TagsFit"),
    ("CloudServer", "region"): _by_rule("ITBG-Other", "RegionMustMatchVPC"),
    ("CloudServer", "zone"): _by_rule("ITBG-2", "ZoneMustMatchBootVolume"),
    ("CloudServer", "flavorName"): _by_cloud("CSO9A9", "Product not found in catalog"),
    ("CloudServer", "vpcReference"): _by_rule(ELSEWHERE, "VPCMustMatchAllSubnets"),
    ("CloudServer", "keyPairReference"): _by_rule(ELSEWHERE, "ProjectMustMatchKeyPair"),
    ("CloudServer", "bootVolumeReference"): _by_rule(ref("plain"), "BootVolumeMustBeBootable"),
}
"""Values that a rule or the cloud rejects. For all other fields the schema lists the allowed values."""
GOOD: dict[tuple[str, str], Any] = {
    **{(kind, "projectReference"): SECOND for kind in OWN_PLACE},
    **{(kind, "volumeReference"): SECOND for kind in kinds.COPIES},
    ("Backup", "type"): "Incremental",
    ("Backup", "retentionDays"): 14,
    ("Subnet", "type"): "Basic",
    ("Subnet", "cidr"): "192.168.7.0/24",
    ("Subnet", "vpcReference"): SECOND,
    ("SecurityGroup", "vpcReference"): SECOND,
    ("SecurityRule", "protocol"): "UDP",
    ("SecurityRule", "port"): "8443",
    ("SecurityRule", "direction"): "Ingress",
    ("SecurityRule", "target.value"): "10.1.0.0/16",
    ("SecurityRule", "securityGroupReference"): SECOND,
    ("KeyPair", "value"): KEY,
    ("KeyPair", "tags"): ["other-tag"],
    ("BlockStorage", "zone"): "ITBG-2",
    ("BlockStorage", "type"): "Performance",
    ("BlockStorage", "image"): "LU24-001",
    ("CloudServer", "tags"): ["other-tag"],
    ("CloudServer", "flavorName"): "CSO2A4",
    ("CloudServer", "keyPairReference"): SECOND,
    ("CloudServer", "bootVolumeReference"): SECOND,
}
"""Other valid values. Fields without an entry depend on the references or have only one valid value."""


def other(kind: str, field: str) -> Any:
    """Returns another value that the schema accepts. References stay within the tenant."""
    if (kind, field) in GOOD:
        return GOOD[kind, field]
    return SECOND if field in TARGETS else WRONG[kind, field].value


def extras(kind: str, field: str, name: str) -> list[Object]:
    """Returns the objects that a reference to `elsewhere`, `second` or `plain` needs, in the order to apply them."""
    if field not in TARGETS:
        return []
    return _named(TARGETS[field], name)


def _named(kind: str, name: str) -> list[Object]:
    """Returns an object with this name and its needs. `elsewhere` belongs to another tenant."""
    item = deepcopy(kinds.subject(kind))
    item["metadata"]["name"] = name
    before: list[Object] = []
    if name == "elsewhere":
        item["spec"]["tenant"] = "ARU-000002"
        for reference, found in references(item):
            found["name"] = name
            before += [one for one in _named(TARGETS[reference], name) if one not in before]
    if name == "plain":
        item["spec"] = {key: value for key, value in item["spec"].items() if key not in ("bootable", "image")}
    if kind == "Subnet":
        item["spec"]["cidr"] = "192.168.9.0/24"
    return [*before, item]


async def resource_of(system: System, field: str, reference: Object) -> str:
    """Returns the ID of the referenced object's resource."""
    return str((await system.status(TARGETS[field], reference["name"]))["resourceID"])


def spec_with(kind: str, field: str, value: Any) -> Object:
    """Returns the subject with one dotted field set to a value."""
    item = kinds.subject(kind)
    place = item["spec"]
    *steps, last = field.split(".")
    for step in steps:
        place = place[step]
    if value is not None:
        place[last] = deepcopy(value)
    return item
