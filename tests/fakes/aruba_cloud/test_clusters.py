"""The simulated Kubernetes clusters, with their node pools and kubeconfigs."""

from __future__ import annotations

from base64 import b64decode
from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    LOCATION,
    NODE_POOL,
    CloudClient,
    Project,
    id_of,
    kaas_properties,
    project_with_prerequisites,
)


async def project_with_cluster(**quirks: Any) -> tuple[CloudClient, Project, str]:
    """Returns the client, the project and the URI of a ready KaaS, which is Aruba's managed Kubernetes cluster."""
    cloud, project = await project_with_prerequisites()  # with a network, an address, a key and volumes
    await cloud.set_quirks(**quirks)
    return cloud, project, await cloud.create(project.kaas, "apps", kaas_properties(project.uris))


async def status_of_put(cloud: CloudClient, kaas: str, version: str = "1.33.2", **changes: Any) -> int:
    properties = {"kubernetesVersion": {"value": version}, "nodePools": [NODE_POOL], **changes}
    return (await cloud.call("PUT", kaas, {"metadata": {"name": "apps"}, "properties": properties})).status_code


async def resource_names(cloud: CloudClient) -> list[str]:
    return [row["name"] for row in await cloud.resources()]


async def download_kubeconfig(cloud: CloudClient, kaas: str) -> str:
    return b64decode((await cloud.get(f"{kaas}/download"))["content"]).decode()


@pytest.mark.parametrize("cascade", [False, True])
async def test_a_cluster_is_deleted_with_its_own_subnet_and_security_group(cascade: bool) -> None:
    cloud, project, kaas = await project_with_cluster()
    await cloud.admin("POST", f"/resources/{id_of(kaas)}", {"uses": [id_of(project["ip"])]})  # named "public-ip"
    node_subnet = (await cloud.get(kaas))["properties"]["nodecidr"]["uri"]
    in_use = node_subnet, project["subnet"], project["ip"]  # URIs of the project's resources
    assert {(await cloud.call("DELETE", uri)).status_code for uri in in_use} == {400}
    assert (await resource_names(cloud)).count("nodes") == 2  # the cluster's own subnet and security group
    await cloud.call("DELETE", kaas, deleteOnCascade=cascade)
    await cloud.finish_transitions()
    assert {"nodes", "public-ip"} & set(await resource_names(cloud)) == (set() if cascade else {"public-ip"})


@pytest.mark.parametrize(
    "changes",
    [
        {"securityGroup": {"name": "web-group"}},  # the name is taken
        {"nodeCidr": None},
        {"nodeCidr": {"address": "10.0.1.0/25", "name": "nodes"}},  # overlaps the subnet
        {"nodePools": [NODE_POOL, NODE_POOL]},
        {"nodePools": [NODE_POOL | {"autoscaling": True, "minCount": 3, "maxCount": 5}]},  # the pool has only 2 nodes
    ],
)
async def test_an_invalid_cluster_is_refused(changes: dict[str, Any]) -> None:
    cloud, project = await project_with_prerequisites()
    body = {"metadata": {"name": "apps", **LOCATION}, "properties": kaas_properties(project.uris, **changes)}
    assert (await cloud.call("POST", project.kaas, body)).status_code == 400
    assert "nodes" not in await resource_names(cloud)


async def test_the_kubernetes_version_can_only_increase_and_is_shown_after_the_update() -> None:
    cloud, _, kaas = await project_with_cluster()
    first = await download_kubeconfig(cloud, kaas)
    assert await status_of_put(cloud, kaas, nodePools=None) == 500  # as the real cloud does without pools
    assert await status_of_put(cloud, kaas, "1.32.3") == 400  # the cluster has 1.33.2
    assert await status_of_put(cloud, kaas, "1.34.1") == 200
    for expected in (("Updating", "1.33.2"), ("Active", "1.34.1")):
        body = await cloud.get(kaas)
        assert (body["status"]["state"], body["properties"]["kubernetesVersion"]["value"]) == expected
        await cloud.finish_transitions()
    assert await download_kubeconfig(cloud, kaas) != first


@pytest.mark.parametrize("keeps_pools", [False, True])
async def test_a_put_overwrites_changes_of_the_autoscaler_and_pools_added_by_hand(keeps_pools: bool) -> None:
    cloud, _, kaas = await project_with_cluster(putKeepsPools=keeps_pools)  # whether pools that a PUT omits are kept
    pools = f"/resources/{id_of(kaas)}/pools"
    await cloud.admin("POST", pools, {"name": "main", "nodes": 5})
    assert [pool["nodes"] for pool in await cloud.admin("POST", pools, {"name": "extra"})] == [5, 1]
    await status_of_put(cloud, kaas)  # sends only the pool `main`, with 2 nodes
    assert [pool["nodes"] for pool in await cloud.admin("GET", pools)] == ([2, 1] if keeps_pools else [2])


async def test_the_admin_api_sets_the_kubeconfig() -> None:
    cloud, _, kaas = await project_with_cluster()
    await cloud.admin("POST", "/kubeconfig", {"content": "for all"})
    assert await download_kubeconfig(cloud, kaas) == "for all"
    await cloud.admin("POST", f"/resources/{id_of(kaas)}/kubeconfig", {"content": "for one"})
    assert await download_kubeconfig(cloud, kaas) == "for one"
