from __future__ import annotations

from tests.support.manifests import cloud_object, ref
from tests.support.system import System
from tests.support.types import Object


def peering(name: str, local: str, remote: str, **annotations: str) -> Object:
    return cloud_object(
        "VPCPeering", name, {"vpcReference": ref(local), "remoteVpcReference": ref(remote)}, **annotations
    )


def vpc(name: str, project: str = "shop") -> Object:
    return cloud_object("VPC", name, {"projectReference": ref(project)})


async def create_foreign_mirror(system: System) -> Object:
    """Lets a person peer the VPC `remote` with `shop`, under the name of the subject. Returns the mirror."""
    [project], vpcs = await system.resources("Project"), {row["name"]: row for row in await system.resources("VPC")}
    place = {"projectId": project["id"], "parentId": vpcs["remote"]["id"]}
    properties = {"remoteVpc": {"uri": vpcs["shop"]["uri"]}}
    await system.admin("POST", "resources", {"kind": "VPCPeering", "name": "shop", "properties": properties, **place})
    return (await system.resources("VPCPeeringMirror"))[0]
