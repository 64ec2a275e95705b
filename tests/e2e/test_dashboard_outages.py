"""The live page in a browser, while a real API server refuses a permission, expires a watch, hangs and restarts."""

from __future__ import annotations

import asyncio
import gc
import os
import signal

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.connection.cluster import ARUBA_API, CRD_API
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.informer import Informer
from hooks.cli.live_page.server import serve_dashboard
from hooks.common.clock import SystemClock
from tests.e2e.browser import chromium
from tests.e2e.controlplane.cluster import ControlPlane, apply
from tests.support.manifests import project
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

PROJECTS = f"{ARUBA_API}/namespaces/default/projects"
RBAC = "rbac.authorization.k8s.io"
EXPIRE_WATCHES = ("--watch-cache=false", "--etcd-compaction-interval=2s")


@pytest.fixture
def forgetful_cluster(tmp_path_factory):
    with ControlPlane(tmp_path_factory.mktemp("cluster"), *EXPIRE_WATCHES) as cluster:
        yield cluster


@pytest.fixture
def expired(monkeypatch) -> set[str]:
    """The kinds whose watch the server has ended with 410."""
    plurals = set()
    apply_event = Informer._apply_event

    def record(informer, event):
        if event["object"].get("code") == 410:
            plurals.add(informer.plural)
        apply_event(informer, event)

    monkeypatch.setattr(Informer, "_apply_event", record)
    monkeypatch.setattr("hooks.cli.live_page.informer.WATCH_TIMEOUT", 5)
    return plurals


async def allow_reading(admin, user: str) -> None:
    header = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": user}}
    rule = {"apiGroups": ["", "arubacloud.com"], "resources": ["events", "projects"], "verbs": ["list", "watch"]}
    await apply(admin, f"/apis/{RBAC}/v1/clusterroles", header | {"kind": "ClusterRole", "rules": [rule]})
    binding = {
        "kind": "ClusterRoleBinding",
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": user},
        "subjects": [{"apiGroup": RBAC, "kind": "User", "name": user}],
    }
    await apply(admin, f"/apis/{RBAC}/v1/clusterrolebindings", header | binding)


# If a request is cancelled during its TLS handshake, the HTTP library leaves the socket to the garbage collector.
@pytest.mark.filterwarnings("ignore:unclosed:ResourceWarning")
async def test_the_page_shows_only_what_is_current(forgetful_cluster, expired, tmp_path):
    cluster = forgetful_cluster
    (tmp_path / "kubeconfig").write_text(cluster.user_kubeconfig("viewer", "viewers"))
    async with cluster.client() as admin, cluster.client(tmp_path / "kubeconfig") as viewer, chromium(tmp_path) as page:

        async def create(name: str) -> bool:
            return (await admin.post(PROJECTS, json=project(name))).is_success

        definition = next(crd for crd in crds(discover()) if crd["spec"]["names"]["kind"] == "Project")
        await apply(admin, f"{CRD_API}/customresourcedefinitions", definition)
        await until(lambda: create("first"))
        async with serve_dashboard(Board(viewer, SystemClock()), lambda: "") as url:
            await page.visit(url)
            await page.until_text("#refusals", "may not read projects.* in all Namespaces")
            await page.until_text("#note", "not all objects can be read")
            await allow_reading(admin, "viewer")
            await page.until_text("#objects", "^Project first")
            await page.until_text("#refusals", "^$")

            await until(lambda: "projects" in expired)
            assert await create("second")
            await page.until_text("#objects", "Project second")

            os.kill(cluster.pids[1], signal.SIGSTOP)  # the API server
            async with asyncio.timeout(30):
                await page.until_text("#objects", "first .*old, as of .* second .*old, as of")
                await page.until_text("#problems", "cluster is lost")
            await asyncio.to_thread(cluster.restart)
            async with cluster.client() as reconnected:
                (await reconnected.delete(f"{PROJECTS}/first")).raise_for_status()
            await page.until_text("#objects", "^Project second (?!.*old)")
            await page.until_text("#problems", "^$")
    gc.collect()
