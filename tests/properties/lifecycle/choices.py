"""What the lifecycle machine chooses from: objects, edits, faults and quirks of the cloud."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from tests.support.manifests import cloud_object, ref
from tests.support.types import Object

FOREIGN_TAG_PREFIX = "k8s-another"
"""The start of an owner tag that no object of the machine has."""

IN_PROJECT = {"tenant": "t-100", "region": "ITBG-Bergamo", "projectReference": ref("prj-a")}
IN_VPC = IN_PROJECT | {"vpcReference": ref("net-a")}
VOLUME = IN_PROJECT | {"zone": "ITBG-1", "sizeGB": 20, "billingPeriod": "Hour"}
ANY_ADDRESS = {"type": "Ip", "value": "0.0.0.0/0"}
PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops"
SPECS: dict[str, tuple[str, Object]] = {
    "prj-a": ("Project", {"tenant": "t-100", "description": "one"}),
    "net-a": ("VPC", IN_PROJECT),
    "sub-a": ("Subnet", IN_VPC | {"type": "Advanced", "cidr": "10.20.1.0/24", "dhcp": {"enabled": True}}),
    "sub-b": ("Subnet", IN_VPC | {"type": "Advanced", "cidr": "10.20.2.0/24", "dhcp": {"enabled": False}}),
    "grp-a": ("SecurityGroup", IN_VPC),
    "grp-b": ("SecurityGroup", IN_VPC),
    "rule-a": (
        "SecurityRule",
        IN_VPC
        | {
            "protocol": "TCP",
            "port": "443",
            "direction": "Ingress",
            "target": ANY_ADDRESS,
            "securityGroupReference": ref("grp-a"),
        },
    ),
    "key-a": ("KeyPair", IN_PROJECT | {"value": PUBLIC_KEY}),
    "eip-a": ("ElasticIP", IN_PROJECT | {"billingPeriod": "Hour"}),
    "boot-a": ("BlockStorage", VOLUME | {"bootable": True, "image": "LU24-001"}),
    "data-a": ("BlockStorage", VOLUME),
    "data-b": ("BlockStorage", VOLUME),
    "srv-a": (
        "CloudServer",
        IN_PROJECT
        | {
            "zone": "ITBG-1",
            "flavorName": "CSO2A4",
            "vpcReference": ref("net-a"),
            "subnetReferences": [ref("sub-a")],
            "securityGroupReferences": [ref("grp-a")],
            "keyPairReference": ref("key-a"),
            "bootVolumeReference": ref("boot-a"),
            "dataVolumeReferences": [ref("data-a")],
            "elasticIPReference": ref("eip-a"),
        },
    ),
}
"""All objects that may exist, by name."""
INITIAL_OBJECTS = tuple(name for name in SPECS if not name.endswith("-b"))
"""The objects that are applied at the start. The machine may add the others later."""
TAGS: tuple[Any, ...] = (["blue"], ["blue", "green"], [], None, ["no"])
"""Values for `spec.tags`. The last is too short for a tag."""
EDITS: dict[str, dict[str, tuple[Any, ...]]] = {
    "Project": {"description": ("one", "two", None)},
    "Subnet": {"dhcp": ({"enabled": True}, {"enabled": False})},
    "ElasticIP": {"billingPeriod": ("Hour", "Month")},
    "BlockStorage": {"sizeGB": (20, 30, 40), "billingPeriod": ("Hour", "Month")},
    "CloudServer": {
        "dataVolumeReferences": ([ref("data-a")], [ref("data-a"), ref("data-b")], [ref("data-b")], None),
        "elasticIPReference": (ref("eip-a"), None),
        "subnetReferences": ([ref("sub-a")], [ref("sub-a"), ref("sub-b")], [ref("sub-a"), ref("sub-a")]),
        "securityGroupReferences": ([ref("grp-a")], [ref("grp-a"), ref("grp-b")], [ref("grp-b")]),
    },
}
"""Mutable fields besides the tags, by kind, with valid and invalid values."""
ANNOTATIONS: dict[str, tuple[str | None, ...]] = {
    # "perhaps" and "soon" are invalid; None removes an annotation.
    "drift-policy": ("report", "correct", "perhaps", None),
    "on-external-delete": ("recreate", "report", None),
    "timeout": ("3m", "soon", None),
    "reconcile-at": ("once", "twice"),
}
COLLECTIONS = (
    "",
    *"vpcs subnets securityGroups securityRules keyPairs elasticIps blockStorages cloudServers projects".split(),
)
"""The paths that a fault can match. The empty text matches all."""
VALIDATION_ERROR = {"title": "One or more validation errors occurred.", "status": 400}
FAULTS: dict[str, Object] = {
    "invalid": {
        "status": 400,
        "body": VALIDATION_ERROR | {"errors": [{"fieldName": "Tag", "errorMessage": "not this one"}]},
    },
    "not ready": {"status": 400, "body": {"title": "Bad Request", "status": 400, "detail": "vpc not in valid status"}},
    "forbidden": {"status": 403, "body": {"title": "Forbidden", "status": 403}},
    "not found": {"status": 404, "body": {"title": "Not Found", "status": 404}},
    "no such page": {"status": 404, "text": "<html>not here</html>", "headers": {"Content-Type": "text/html"}},
    "throttled": {"status": 429, "headers": {"Retry-After": "3"}},
    "away": {"status": 503, "text": "<html>502</html>"},
    "broken": {"status": 500, "work": True},  # with `work`, the cloud still carries out the request
    "cut before": {"drop": "before"},
    "cut after": {"drop": "after"},
    "slow": {"delay": 8.0},
    "very slow": {"delay": 27.0},
}
WRITE_ONLY_FAULTS = ("invalid", "not ready", "not found")
"""Responses that only writes get. For a read they would be false information, which no client can detect."""
QUIRKS: dict[str, tuple[Any, ...]] = {
    "readLag": (0.0, 3.0, 15.0),  # seconds until a read shows a new resource
    "listLag": (0.0, 3.0, 20.0),
    "emptyListIs404": (False, True),
    "pageLimit": (None, 1, 2),
    "secondDelete": (None, 202, 400, 404),  # the status of a repeated DELETE
    "thinCreate": (None, "noUri", "noStatus", "noBody", "204"),  # what the response to a create lacks
    "uriCasing": (False, True),  # URIs in responses differ in case
    "errorShape": (None, 2, 4),  # the simulator's formats of an error body
    "neverSettle": (None, "VPC", "BlockStorage", "CloudServer"),  # operations on this kind never end
}
NO_QUIRKS: Object = {name: values[0] for name, values in QUIRKS.items()}  # the first value of each quirk turns it off
CONSOLE_EDITS: dict[str, Object] = {
    "BlockStorage": {"sizeGb": 70},
    "ElasticIP": {"billingPlan": {"billingPeriod": "Month"}},
    "Project": {"description": "by hand"},
}
"""Changes in the console, besides tags."""


def has_foreign_tag(tags: list[str] | None) -> bool:
    return any(tag.startswith(FOREIGN_TAG_PREFIX) for tag in tags or ())


def manifest(name: str) -> Object:
    kind, spec = SPECS[name]
    return deepcopy(cloud_object(kind, name, spec))
