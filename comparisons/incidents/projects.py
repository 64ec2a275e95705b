"""Stands in for the Aruba operator, for drills that need only the real CRD of a cloud kind."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from benchmarks.rivals.cluster import Admin
from benchmarks.rivals.watches import background_tasks
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import merge_patch
from tests.e2e.controlplane.watching import changes

API = "/apis/arubacloud.com/v1alpha1"


@asynccontextmanager
async def ready_projects(admin: Admin) -> AsyncIterator[None]:
    """Installs the CRD of Projects, and reports each version of each Project as ready."""
    (crd,) = (crd for crd in crds(list(discover())) if crd["spec"]["names"]["kind"] == "Project")
    await admin.apply(crd)
    await admin.until_served("Project")
    async with background_tasks(_report_ready(admin.client)):
        yield


async def _report_ready(kube: AsyncClient) -> None:
    async for change, project in changes(kube, f"{API}/projects"):
        meta = project["metadata"]
        if change == "DELETED" or project.get("status", {}).get("observedGeneration") == meta["generation"]:
            continue
        ready = {
            "type": "Ready",
            "status": "True",
            "reason": "Available",
            "message": "",
            "observedGeneration": meta["generation"],
            "lastTransitionTime": meta["creationTimestamp"],
        }
        status = {"observedGeneration": meta["generation"], "phase": "Active", "conditions": [ready]}
        path = f"{API}/namespaces/{meta['namespace']}/projects/{meta['name']}/status"
        response = await merge_patch(kube, path, {"status": status})
        assert response.is_success, response.text
