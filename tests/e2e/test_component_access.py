"""ServiceAccounts and remote clusters, with two real API servers that enforce RBAC."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest

from hooks.common.clock import SystemClock
from tests.e2e.components import real_components, real_scene
from tests.e2e.controlplane.cluster import Cluster
from tests.process.local import cloudnative_pg
from tests.process.local.conftest import Newcomer
from tests.support.component import scenarios_access as scenarios
from tests.support.component.user import User
from tests.support.rbac import bare_object, binding, check_rbac_responses

pytestmark = pytest.mark.real_time


@pytest.fixture(scope="module")
def other(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A second cluster, without the operator."""
    made = Cluster(tmp_path_factory.mktemp("other"))
    try:
        made.start()
        yield made
    finally:
        made.stop()


async def test_the_small_api_has_the_answers_of_a_real_one(other: Cluster) -> None:
    async with other.client() as admin:
        await check_rbac_responses(User(admin, SystemClock()))


@pytest.mark.parametrize("name", scenarios.SCENARIOS)
async def test_scenario(name: str, cluster: Cluster, tmp_path: Path) -> None:
    async with real_scene(cluster, tmp_path) as scene:
        await scenarios.SCENARIOS[name](scene)


@pytest.mark.component_scenario(86, 87)
async def test_with_a_token(cluster: Cluster, other: Cluster, tmp_path: Path) -> None:
    async with real_scene(cluster, tmp_path) as scene, other.client() as admin:
        remote = User(admin, SystemClock())
        await remote.apply(bare_object("ServiceAccount", "guest"), binding("guest", "", "cluster-admin"))
        kubeconfig = await other.account("default", "guest")
        await scenarios.objects_in_a_remote_cluster(scene, remote, kubeconfig.read_text())


@pytest.mark.component_scenario(38)
async def test_with_a_client_certificate(cluster: Cluster, other: Cluster, tmp_path: Path) -> None:
    async with real_scene(cluster, tmp_path) as scene, other.client() as admin:
        remote = User(admin, SystemClock())
        await remote.apply(binding("visitor", "default", "edit", "User"))
        await scenarios.lookups_in_two_clusters(scene, remote, other.certified("visitor", "visitors"))


async def _walk(cluster: Cluster, folder: Path, page: str) -> None:
    await asyncio.to_thread(Newcomer(folder, KUBECONFIG=str(cluster.admin)).walk, page)


async def test_the_page_on_rights(cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path):
        await _walk(cluster, tmp_path, "docs/operate/teams-components.md")


@pytest.mark.sample(0)
async def test_the_page_on_other_operators(cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path):
        await asyncio.to_thread(cloudnative_pg.follow_guide, Newcomer(tmp_path, KUBECONFIG=str(cluster.admin)))


async def test_the_page_on_remote_clusters(cluster: Cluster, other: Cluster, tmp_path: Path) -> None:
    (tmp_path / "admin.kubeconfig").symlink_to(other.admin)
    async with real_components(cluster, tmp_path) as user, other.client() as admin:
        await _walk(cluster, tmp_path, "docs/apps/other-cluster.md")
        assert await User(admin, user.clock).get("ConfigMap", "greeting", "shop") is None
