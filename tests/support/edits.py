"""Edits of specs: for every mutable field, new values and the request that the cloud must receive."""

from __future__ import annotations

from copy import deepcopy
from typing import Any, NamedTuple

from hooks.common.http import Response
from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import OWNER_TAG, is_active_and_ready
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object
from tests.support.system import System
from tests.support.types import MERGE_PATCH_HEADERS, Object

MUTABLE_FIELDS = [(kind, field) for kind in kinds.WITH_ID for field in sorted(kinds.KINDS[kind].mutable)]
"""Every field of every kind that a request can change."""
EDITABLE_FIELDS = [(kind, field) for kind, field in MUTABLE_FIELDS if kind_data(kind).edits.get(field) != ()]
"""The mutable fields that have more than one valid value."""


def edit_values(kind: str, field: str) -> tuple[Any, ...]:
    return deepcopy(kind_data(kind).edits[field])


def nest_value(field: str, value: Any) -> Object:
    """Returns a spec, or part of one, with a copy of the value at a dotted field."""
    value = deepcopy(value)
    for step in reversed(field.split(".")):
        value = {step: value}
    return dict(value)


def initial_value(kind: str, field: str) -> Any:
    """Returns the value that the subject has at the start."""
    value: Any = kinds.subject(kind)["spec"]
    for step in field.split("."):
        value = (value or {}).get(step)
    return value


class Action(NamedTuple):
    """A request of the cloud API that changes a list of a server, and the members of its body that add and remove."""

    name: str
    add: str
    remove: str


ACTION_BY_REFERENCE_FIELD = {
    "subnetReferences": Action("associateDisassociateSubnets", "subnetsToAssociate", "subnetsToDisassociate"),
    "securityGroupReferences": Action(
        "associateDisassociateSecurityGroups", "securityGroupsToAssociate", "securityGroupsToDisassociate"
    ),
    "elasticIPReference": Action(
        "associateDisassociateElasticIPs", "elasticIPsToAssociate", "elasticIPsToDisassociate"
    ),
    "dataVolumeReferences": Action("attachDetachDataVolumes", "volumesToAttach", "volumesToDetach"),
}
"""The request that changes each list of references of a server."""


def _data_volume_spec() -> Object:
    spec = {**kinds.subject("BlockStorage")["spec"], "bootable": False}
    spec.pop("image")
    return spec


def objects_for_edits(kind: str, *fields: str) -> list[Object]:
    """Returns the additional objects that edits of these server fields refer to."""
    found = {
        "subnetReferences": [
            cloud_object("Subnet", "next", {**kinds.subject("Subnet")["spec"], "cidr": "192.168.2.0/24"})
        ],
        "securityGroupReferences": [cloud_object("SecurityGroup", "next", kinds.subject("SecurityGroup")["spec"])],
        "elasticIPReference": [cloud_object("ElasticIP", "next", kinds.subject("ElasticIP")["spec"])],
        "dataVolumeReferences": [cloud_object("BlockStorage", name, _data_volume_spec()) for name in ("next", "third")],
    }
    return [item for field in fields if kind == "CloudServer" for item in found.get(field, ())]


async def prepare_for_edits(system: System, kind: str, *fields: str) -> Object:
    """Creates everything that the subject and edits of these fields need. Returns the subject, not yet applied."""
    await system.apply_until_active(*kinds.prerequisites(kind), *objects_for_edits(kind, *fields))
    return kinds.subject(kind)


async def create_for_edits(system: System, kind: str, *fields: str) -> str:
    """Creates the subject and everything that edits of these fields need. Returns the ID of the subject's resource."""
    await system.apply_until_active(await prepare_for_edits(system, kind, *fields))
    return str((await system.status(kind, kinds.name(kind)))["resourceID"])


async def edit(system: System, kind: str, field: str, value: Any) -> None:
    """Patches one dotted field of the subject's spec."""
    await system.patch(kind, kinds.name(kind), {"spec": nest_value(field, value)})


async def try_patch(system: System, kind: str, spec: Object) -> Response:
    """Patches the subject's spec and returns the API server's response, also if it rejects the patch."""
    url = f"{system.path(kinds.subject(kind))}/{kinds.name(kind)}"
    return await system.kube.patch(url, json={"spec": spec}, headers=MERGE_PATCH_HEADERS)


async def is_up_to_date(system: System, kind: str) -> bool:
    """Checks that the subject is Active and Ready for the current generation."""
    item = await system.get(kind, kinds.name(kind)) or {}
    return is_active_and_ready(item) and item["status"]["observedGeneration"] == item["metadata"]["generation"]


async def referenced_uris(system: System, field: str, value: Any) -> list[str]:
    """Returns the cloud paths of the referenced objects' resources, sorted."""
    target = KIND_BY_REFERENCE_FIELD[field]
    ids = [(await system.status(target, item["name"]))["resourceID"] for item in as_list(value)]
    return sorted(row["uri"] for row in await system.resources(target) if row["id"] in ids)


def as_list(value: Any) -> list[Any]:
    if value is None:
        return []
    return value if isinstance(value, list) else [value]


def cloud_value(system: System, kind: str, resource_id: str, field: str) -> Any:
    """Returns the value of a field as the simulated cloud stores it. Tags and references come as sorted lists."""
    system.simulator.world.settle()  # completes the operations that are due
    resource = system.simulator.world.store.find(resource_id)
    assert resource is not None
    if field == "tags":
        return sorted(tag for tag in resource.tags or () if not OWNER_TAG.fullmatch(tag))
    if field == "powerState":
        return {"Active": "On", "Stopped": "Off"}[resource.state]
    if field in KIND_BY_REFERENCE_FIELD:
        held = resource.linked(KIND_BY_REFERENCE_FIELD[field])
        return sorted(other.uri for other in held if other is not resource.hidden["boot"])
    if field == "nodePools":
        names = ("name", "flavorName", "zone", "nodes")
        rows = [
            (p["name"], p["instance"]["name"], p["dataCenter"]["name"], p["nodes"]) for p in resource.properties[field]
        ]
        return [dict(zip(names, row, strict=True)) for row in rows]
    if field == "autoscaling.enabled":
        return resource.properties["autoscaling"]["status"] == "Enabled"
    value: Any = resource.properties
    for step in kinds.KINDS[kind].by_name[field].at.path.split("."):
        value = value[step]
    return value


async def as_cloud_value(system: System, field: str, value: Any) -> Any:
    """Returns a value of the spec in the form that `cloud_value` returns."""
    if field == "tags":
        return sorted(value)
    return await referenced_uris(system, field, value) if field in KIND_BY_REFERENCE_FIELD else value


SPEC_EDITS = {
    "Project": {"description": "another"},
    "VPC": {"tags": ["tag-9"]},
    "Subnet": {"tags": ["tag-9"]},
    "SecurityGroup": {"tags": ["tag-9"]},
    "SecurityRule": {"tags": ["tag-9"]},
    "ElasticIP": {"billingPeriod": "Month"},
    "BlockStorage": {"sizeGB": 50},
    "CloudServer": {"elasticIPReference": None},
}
"""For each kind, a change of the spec that needs one request to the cloud."""
