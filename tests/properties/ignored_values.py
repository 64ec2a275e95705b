"""The values for `ignored_members` that tests/aruba/kinds/data does not have.

An ignored member shows only if the spec asks for another value than the cloud would choose.
"""

from __future__ import annotations

import json
from typing import Any

from hooks.fakes.aruba_cloud.ignored_members import OWN_SUFFIX
from tests.support import kinds
from tests.support.databases import dbaas_user
from tests.support.edits import objects_for_edits
from tests.support.manifests import cloud_object, ref
from tests.support.types import Object

NEXT, THIRD, COPY = ref("next"), ref("third"), ref("copy")
_SECOND_PASSWORD = {"name": "second", "key": "password"}
_EMPTY_VOLUME = {"image": None, "bootable": None}
_POOL = {"name": "main", "flavorName": "K2A4", "zone": "ITBG-1"}
_SCALING_POOL = _POOL | {"autoscaling": {"min": 2, "max": 4}}
_DHCP = {
    "enabled": True,
    "range": {"start": "192.168.1.50", "count": 20},
    "routes": [{"address": "192.168.1.128/25", "gateway": "192.168.1.2"}],
    "dns": ["192.0.2.53"],
}
_TUNNEL_VALUES = {
    "ike.encryption": "aes128",
    "ike.hash": "sha512",
    "ike.dhGroup": "19",
    "ike.lifetime": 3000,
    "ike.dpdAction": "clear",
    "ike.dpdInterval": 10,
    "ike.dpdTimeout": 50,
    "esp.encryption": "aes128",
    "esp.hash": "sha512",
    "esp.pfs": "dh-group19",
    "esp.lifetime": 2000,
    "psk.cloudSite": "here",
    "psk.onPremSite": "there",
    "psk.secretFrom.secretKeyRef": _SECOND_PASSWORD,
}

CREATES: dict[str, tuple[Object, ...]] = {
    "Backup": ({"type": "Incremental"},),
    "BlockStorage": (
        {"type": "Performance"},
        {**_EMPTY_VOLUME, "snapshotReference": COPY},
        {**_EMPTY_VOLUME, "backupReference": COPY},
    ),
    "CloudServer": ({"userData": "#cloud-config\n", "powerState": None},),
    "ContainerRegistry": ({"size": "Medium"},),
    "DBaaS": ({"elasticIPReference": NEXT},),
    "KaaS": ({"highAvailability": True}, {"nodePools": [_SCALING_POOL]}),
    "ScheduledJob": ({}, {"cron": None, "until": None, "at": "2099-01-01T00:00:00Z"}),
    "SecurityRule": ({"target": {"value": "10.1.0.0/16"}},),
    "Subnet": ({"dhcp": _DHCP},),
    "VPCPeeringRoute": ({"billingPeriod": "Month"},),
    "VPNTunnel": ({"billingPeriod": "Month"},),
}
"""By kind: changes to the subject's spec, one for each create. None removes a field."""

CHANGES: dict[tuple[str, str], list[tuple[Object, Any]]] = {
    ("CloudServer", "tags"): [({}, ["blue-tag"])],
    ("CloudServer", "subnetReferences"): [({}, [NEXT])],
    ("CloudServer", "securityGroupReferences"): [({}, [NEXT])],
    ("CloudServer", "dataVolumeReferences"): [({"dataVolumeReferences": [THIRD]}, [NEXT])],
    ("CloudServer", "powerState"): [({}, "Off"), ({"powerState": "Off"}, "On")],
    ("ContainerRegistry", "elasticIPReference"): [({}, NEXT)],
    ("DBaaS", "elasticIPReference"): [({}, NEXT)],
    ("DBaaSUser", "passwordFrom.secretKeyRef"): [({}, _SECOND_PASSWORD)],
    ("KaaS", "highAvailability"): [({}, True)],
    ("KaaS", "nodePools"): [
        ({}, [_POOL | {"nodes": 3, "flavorName": "K4A8"}]),
        ({"nodePools": [_SCALING_POOL]}, [_POOL | {"autoscaling": {"min": 1, "max": 5}}]),
        ({"nodePools": [_SCALING_POOL]}, [_POOL | {"nodes": 2}]),
    ],
    **{("VPNTunnel", name): [({}, value)] for name, value in _TUNNEL_VALUES.items()},
}
"""By kind and field: pairs of changes to the subject's spec and the field's new value."""

IMPLIED_FIELDS = {"ContainerRegistry": {"vpcReference"}}
"""By kind: the fields whose value the cloud takes from another field if it ignores them."""

FIELD_BY_MEMBER = {
    "DBaaSDatabase": {"name": "name"},
    "DBaaSUser": {"username": "username"},
    "DBaaSGrant": {"user": "userReference"},
    "ScheduledJob": {"properties.steps.resourceUri": "serverReference", "properties.steps.actionUri": "action"},
}
"""By kind: the members that are not at the place that the declaration of their field names."""


def spare_objects(kind: str, *specs: Object) -> list[Object]:
    """Returns the objects that these parts of a spec name, and those that the cloud can choose instead."""
    text = json.dumps(specs)
    fields = [name for name in ("elasticIPReference", "dataVolumeReferences") if name in text]
    fields += ["subnetReferences", "securityGroupReferences"] if kind == "CloudServer" else []
    spares = objects_for_edits("CloudServer", *fields)
    if kind in ("BlockStorage", "Snapshot", "Backup", "VolumeRestore"):
        spares.append(cloud_object("BlockStorage", "source", kinds.subject("BlockStorage")["spec"]))
    for copy_kind in ("Snapshot", "Backup") if kind == "BlockStorage" else ():
        spares.append(cloud_object(copy_kind, "copy", kinds.subject(copy_kind, volumeReference=ref("source"))["spec"]))
    if kind == "DBaaSGrant":
        spares.append(dbaas_user("other", username=f"shop{OWN_SUFFIX}"))
    return spares
