"""Helpers for adoption: existing cloud resources without a Kubernetes object, and manifests that adopt them."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import Any

from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import owner_tags
from tests.support.databases import set_password, valid_password
from tests.support.edits import nest_value, referenced_uris
from tests.support.kinds import subject_status
from tests.support.stacks import stack_of
from tests.support.system import SERVER_KINDS, System
from tests.support.types import Object

Key = tuple[str, str]
"""Kind and name."""


async def create_orphaned_resources(system: System, *items: Object, keep_tags: bool = False) -> dict[Key, str]:
    """Creates resources for these objects (by default the full stack), removes the objects, and returns the IDs.

    The operator's tags are removed too, unless `keep_tags` is set.
    """
    items = items or tuple(stack_of("full"))
    await system.apply_until_active(*items)
    ids = {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()}
    [project] = [item for item in items if item["kind"] == "Project"]
    await system.patch("Project", project["metadata"]["name"], annotations_patch(delete_policy="orphan"))
    await system.delete("Project", project["metadata"]["name"])
    await system.until(system.all_gone)
    if not keep_tags:
        for row in await system.resources():
            kept = [tag for tag in row["tags"] if tag not in owner_tags(row)]
            await system.admin("POST", f"resources/{row['id']}", {"metadata": {"tags": kept}})
    return ids


def kind_and_name(item: Object) -> Key:
    return item["kind"], item["metadata"]["name"]


def annotations_patch(**annotations: str | None) -> Object:
    """Returns a merge patch that sets the operator's annotations."""
    return {"metadata": {"annotations": {f"arubacloud.com/{k.replace('_', '-')}": v for k, v in annotations.items()}}}


def with_annotations(item: Object, **annotations: str) -> Object:
    """Returns a copy of the manifest with these annotations of the operator."""
    item = deepcopy(item)
    item["metadata"].setdefault("annotations", {}).update(annotations_patch(**annotations)["metadata"]["annotations"])
    return item


def with_resource_id(item: Object, resource_id: str, **annotations: str) -> Object:
    """Returns the manifest with the annotation that adopts this resource."""
    return with_annotations(item, resource_id=resource_id, **annotations)


async def adopt_subject(system: System, kind: str) -> str:
    """Lets the subject and everything it needs adopt existing resources. Returns the ID of the subject's resource."""
    items = [*kinds.prerequisites(kind), kinds.subject(kind)]
    ids = await create_orphaned_resources(system, *deepcopy(items))
    await system.apply_until_active(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
    return ids[kind, kinds.name(kind)]


async def delete_adopted_subject(system: System, kind: str) -> None:
    """Deletes the object. Only an adopted permission may ask whether its resource is kept, and the answer is yes."""
    name = kinds.name(kind)
    await system.delete(kind, name)
    await asyncio.sleep(30)
    if system.catalog[kind].allows and await system.get(kind, name):
        await system.until_reason(kind, name, "ConfirmationRequired")
        await system.annotate(kind, name, delete_policy="orphan")
    await system.until_gone(kind, name)


async def set_tunnel_key(system: System, kind: str) -> None:
    """For a VPNTunnel, writes a new pre-shared key into its Secret. An adopted tunnel refuses changes until then."""
    if kind == "VPNTunnel":
        await set_password(system, valid_password(1))
        await asyncio.sleep(60)  # for the operator to send the key


def _server_properties(rows: list[Object], boot: Object) -> Object:
    """Returns the properties of a server in the existing network, with its own boot volume."""

    def uri_of(kind: str) -> Object:
        return {"uri": next(row["uri"] for row in rows if row["kind"] == kind)}

    network = {"vpc": uri_of("VPC"), "subnets": [uri_of("Subnet")], "securityGroups": [uri_of("SecurityGroup")]}
    return {"dataCenter": "ITBG-1", "flavorName": "CSO2A4", "bootVolume": {"uri": boot["uri"]}, **network}


async def _tunnel_properties(system: System) -> Object:
    """Returns the properties of a tunnel in the existing VPC, with its own address and range."""
    rows = await system.resources()
    [vpc] = [row for row in rows if row["kind"] == "VPC"]
    new = {"kind": "ElasticIP", "projectId": vpc["projectId"], "name": "other-address"}
    address = await system.admin("POST", "resources", new)
    subnet = {"name": "other-tunnel", "cidr": f"172.20.{len(rows)}.0/24"}
    place = {"vpc": {"uri": vpc["uri"]}, "publicIp": {"uri": address["uri"]}, "subnet": subnet}
    return kind_data("VPNTunnel").put({}) | {"ipConfigurations": place}  # `put` returns the properties of a PUT


async def properties_of(system: System, kind: str) -> Object:
    """Returns the subject's values in the form of the API."""
    spec, found = kinds.subject(kind)["spec"], {}
    if kind in ("DBaaS", "KaaS"):
        rows = await system.resources()
        uri = {
            of: next((row["uri"] for row in rows if row["kind"] == of), "") for of in ("VPC", "Subnet", "SecurityGroup")
        }
        if kind == "DBaaS":
            return {
                "networking": {
                    "vpcUri": uri["VPC"],
                    "subnetUri": uri["Subnet"],
                    "securityGroupUri": uri["SecurityGroup"],
                }
            }
        own = {"name": f"nodes-{len(rows)}"}
        nodes = own | {"address": f"172.20.{len(rows)}.0/24"}
        return {"vpc": {"uri": uri["VPC"]}, "subnet": {"uri": uri["Subnet"]}, "nodeCidr": nodes, "securityGroup": own}
    if kind == "VPNTunnel":
        return await _tunnel_properties(system)
    if kind in ("VPCPeeringRoute", "VPNRoute"):
        spec = {"localCIDR": "192.168.1.0/24", "remoteCIDR": "10.30.1.0/24"} | spec
    if kind == "ScheduledJob":
        step = {
            "resourceUri": (await referenced_uris(system, "serverReference", spec["serverReference"]))[0],
            "httpVerb": "POST",
        }
        return kind_data(kind).put({}) | {"steps": [step | {"actionUri": "poweroff"}]}
    if kind == "DBaaSBackup":
        service = {"uri": (await referenced_uris(system, "dbaasReference", spec["dbaasReference"]))[0]}
        return {"dataCenter": spec["zone"], "dbaas": service, "database": {"name": "shop"}}
    for field in kinds.KINDS[kind].fields:  # `at` is its place in the API, and `to` the target of a reference
        if field.at is not None and field.name in spec and field.name not in ("bootable", "image"):
            value = spec[field.name]
            found |= nest_value(
                field.at.path, {"uri": (await referenced_uris(system, field.name, value))[0]} if field.to else value
            )
    return found


async def create_foreign_resource(system: System, kind: str, tags: list[str]) -> str:
    """Creates a resource with the subject's name, in the place of the subject's, that the operator did not create."""
    project = (await system.status("Project", "shop")).get("resourceID", "")
    resource = {"kind": kind, "name": kinds.name(kind), "tags": tags, **({"projectId": project} if project else {})}
    if kind not in SERVER_KINDS or kind == "BlockStorage":  # the simulator has no defaults for these
        resource["properties"] = await properties_of(system, kind)
    if (owner := kinds.KINDS[kind].owner) is not None and owner.to.kind in ("VPC", "VPCPeering"):
        resource["parentId"] = (await system.status(owner.to.kind, "shop"))["resourceID"]
    if kind == "CloudServer":
        image = {"bootable": True, "image": "LU24-001", "sizeGb": 20, "billingPeriod": "Hour", "dataCenter": "ITBG-1"}
        disk = {"kind": "BlockStorage", "projectId": project, "name": "other-disk", "properties": image}
        boot = await system.admin("POST", "resources", disk)
        resource["properties"] = _server_properties(await system.resources(), boot)
    if kind == "ContainerRegistry":
        for member, of in (("publicIp", "ElasticIP"), ("blockStorage", "BlockStorage")):
            own = await system.admin("POST", "resources", {"kind": of, "projectId": project, "name": "other"})
            resource["properties"][member] = {"uri": own["uri"]}
    return str((await system.admin("POST", "resources", resource))["id"])


async def create_resource_and_adopt_prerequisites(
    system: System, kind: str, **options: Any
) -> dict[tuple[str, str], str]:
    """Creates the subject's resource without an object, and adopts everything it needs. Returns the IDs."""
    items = kinds.prerequisites(kind)
    ids = await create_orphaned_resources(system, *items, kinds.subject(kind), **options)
    await system.apply_until_active(
        *(with_resource_id(item, ids[kind_and_name(item)], adoption_policy="always") for item in items)
    )
    return ids


async def has_another_resource(system: System, kind: str, resource: str) -> bool:
    """Whether the subject is Active with a resource other than this one."""
    status = await subject_status(system, kind)
    return status["phase"] == "Active" and status.get("resourceID") != resource
