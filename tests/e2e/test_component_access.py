"""ServiceAccounts and remote clusters, with two real API servers that enforce RBAC."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest

from hooks.common.clock import SystemClock
from tests.e2e.components import audited_components, real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.process.local import cloudnative_pg
from tests.process.local.reader import GuideReader
from tests.support.component import scenarios_access as scenarios
from tests.support.component.user import User
from tests.support.rbac import bare_object, binding, check_rbac_responses

pytestmark = pytest.mark.real_time

CREATE_EDGE_BLUEPRINT = """
kubectl apply -f - <<EOF
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: edge}
spec:
  files:
    greeting.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: greeting}}"
EOF
"""


@pytest.fixture(scope="module")
def remote_cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """A second cluster, without the operator."""
    with ControlPlane(tmp_path_factory.mktemp("remote")) as cluster:
        yield cluster


async def test_rbac_decides_as_the_simulated_api_server_assumes(remote_cluster: ControlPlane) -> None:
    async with remote_cluster.client() as admin:
        await check_rbac_responses(User(admin, SystemClock()))  # checks the responses to a ServiceAccount's dry runs


@pytest.mark.parametrize("name", scenarios.SCENARIOS)
async def test_the_scenario_passes(name: str, cluster: ControlPlane, tmp_path: Path) -> None:
    async with audited_components(cluster, tmp_path) as audited:  # a user who can read the API server's audit log
        await scenarios.SCENARIOS[name](audited)


@pytest.mark.component_scenario(86, 87)
async def test_objects_are_applied_in_a_remote_cluster_with_a_token(
    cluster: ControlPlane, remote_cluster: ControlPlane, tmp_path: Path
) -> None:
    async with audited_components(cluster, tmp_path) as audited, remote_cluster.client() as admin:
        remote = User(admin, SystemClock())
        cluster_role_binding = binding("guest", namespace="", cluster_role="cluster-admin")
        await remote.apply(bare_object("ServiceAccount", "guest"), cluster_role_binding)
        kubeconfig = await remote_cluster.account_kubeconfig("default", "guest")
        await scenarios.objects_in_a_remote_cluster(audited, remote, kubeconfig.read_text())


@pytest.mark.component_scenario(38)
async def test_lookups_reach_a_remote_cluster_with_a_client_certificate(
    cluster: ControlPlane, remote_cluster: ControlPlane, tmp_path: Path
) -> None:
    async with audited_components(cluster, tmp_path) as audited, remote_cluster.client() as admin:
        remote = User(admin, SystemClock())
        await remote.apply(binding("visitor", "default", cluster_role="edit", kind="User"))
        kubeconfig = remote_cluster.user_kubeconfig("visitor", group="visitors")
        await scenarios.lookups_in_two_clusters(audited, remote, kubeconfig)


async def test_the_page_on_other_operators_works(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path):
        await asyncio.to_thread(cloudnative_pg.follow_guide, GuideReader(tmp_path, KUBECONFIG=str(cluster.admin)))


async def test_the_page_on_remote_clusters_works(
    cluster: ControlPlane, remote_cluster: ControlPlane, tmp_path: Path
) -> None:
    (tmp_path / "admin.kubeconfig").symlink_to(remote_cluster.admin)  # `admin` is the administrator's kubeconfig
    async with real_components(cluster, tmp_path) as user, remote_cluster.client() as admin:
        reader = GuideReader(tmp_path, KUBECONFIG=str(cluster.admin))
        remote = User(admin, user.clock)
        await asyncio.to_thread(reader.run, CREATE_EDGE_BLUEPRINT)
        await asyncio.to_thread(reader.follow_page, "docs/apps/other-cluster.md")
        assert await remote.get("ConfigMap", "greeting", "shop") is not None

        await asyncio.to_thread(reader.run, "kubectl delete component/edge blueprint/edge; kubectl delete secret edge")
        assert await remote.get("ConfigMap", "greeting", "shop") is None
