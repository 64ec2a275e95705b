"""The chart's objects on a real API server: all are accepted, and the admission policies work."""

from __future__ import annotations

import json

import pytest

from hooks.common.http import AsyncClient, Response
from tests.e2e.controlplane.cluster import Cluster, apply
from tests.e2e.installed import PATHS as KNOWN
from tests.e2e.system import install
from tests.e2e.waiting import until
from tests.manifests.chart.charted import BASE, MODES, ON, objects
from tests.support.manifests import cloud_object
from tests.support.system import API
from tests.support.types import Object
from tools.charts import merge_values

pytestmark = pytest.mark.real_time

ADMISSION = "/apis/admissionregistration.k8s.io/v1"
PATHS = {
    **KNOWN,
    "ConfigMap": "/api/v1/namespaces/{}/configmaps",
    "Secret": "/api/v1/namespaces/{}/secrets",
    "Service": "/api/v1/namespaces/{}/services",
    "Deployment": "/apis/apps/v1/namespaces/{}/deployments",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/{}/poddisruptionbudgets",
    "NetworkPolicy": "/apis/networking.k8s.io/v1/namespaces/{}/networkpolicies",
    "ValidatingAdmissionPolicy": f"{ADMISSION}/validatingadmissionpolicies",
    "ValidatingAdmissionPolicyBinding": f"{ADMISSION}/validatingadmissionpolicybindings",
}
ELSEWHERE = {"CompositeController", "ServiceMonitor"}
"""Kinds whose CRDs are not installed here."""
TENANTS = "arubacloud.com/tenants"
REFUSED = [
    ({"arubacloud.com/deletion-protection": "true"}, {}, "mine is protected by the annotation"),
    ({"arubacloud.com/used-by": "CloudServer shop/web1"}, {}, "mine is in use by CloudServer shop/web1"),
    ({}, {"propagationPolicy": "Orphan"}, "--cascade=orphan would not keep what belongs to mine"),
]
"""Annotations and options of deletions that the policies refuse, with a part of the message."""


async def test_everything_is_taken_and_the_policies_act(cluster: Cluster) -> None:
    items = [item for item in objects(merge_values(BASE, ON)) if item["kind"] not in ELSEWHERE]
    async with cluster.client() as kube:
        await install(kube)
        for item in items:
            await apply(
                kube, PATHS[item["kind"]].format(item["metadata"].get("namespace", "aruba-system")), item, "helm"
            )
        try:
            for item in items:
                if item["kind"] == "ValidatingAdmissionPolicy":
                    await _well_typed(kube, item["metadata"]["name"])
            await _tenants(kube)
            await _deletions(kube)
        finally:
            for item in items:
                if item["kind"].startswith("ValidatingAdmission"):
                    await kube.delete(f"{PATHS[item['kind']]}/{item['metadata']['name']}")


async def test_every_way_to_install_is_taken(cluster: Cluster) -> None:
    """Tests the objects of every mode with the API server's strict validation and admission."""
    async with cluster.client() as kube:
        await install(kube)
        for space in ("platform", "aruba-system"):
            await apply(
                kube, PATHS["Namespace"], {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": space}}
            )
        seen = set()
        for values in MODES.values():
            for item in objects(values):
                text = json.dumps(item, sort_keys=True)
                if item["kind"] not in ELSEWHERE and text not in seen:
                    where = PATHS[item["kind"]].format(item["metadata"].get("namespace", "aruba-system"))
                    await apply(kube, where, item, "helm", dry=True)
                seen.add(text)
        assert len(seen) > 60


async def _well_typed(kube: AsyncClient, name: str) -> None:
    """Waits until the controller manager has checked each expression against the schemas."""

    async def checked() -> Object | None:
        found = (await kube.get(f"{PATHS['ValidatingAdmissionPolicy']}/{name}")).json()
        status = found.get("status", {})
        return status if status.get("observedGeneration") == found["metadata"]["generation"] else None

    status = await until(checked, lambda: f"{name} is not checked")
    assert status.get("typeChecking", {}).get("expressionWarnings", []) == []


async def _tenants(kube: AsyncClient) -> None:
    """A Namespace names its tenants. The API server rejects others as soon as the policy is active."""
    space = {
        "apiVersion": "v1",
        "kind": "Namespace",
        "metadata": {"name": "team-blue", "annotations": {TENANTS: "t-100"}},
    }
    await apply(kube, PATHS["Namespace"], space)
    url = f"{API}/namespaces/team-blue/projects"
    other = cloud_object("Project", "other", {"tenant": "t-200"}, "team-blue")

    async def refused() -> Response | None:
        answer = await kube.post(url, json=other, params={"dryRun": "All"})
        return answer if answer.status_code != 201 else None

    answer = await until(refused, lambda: "the policy for tenants is not in force")
    assert answer.status_code in (403, 422), answer.text
    assert "t-200" in answer.json()["message"]
    answer = await kube.post(url, json=cloud_object("Project", "mine", {"tenant": "t-100"}, "team-blue"))
    assert answer.status_code == 201, answer.text


async def _deletions(kube: AsyncClient) -> None:
    """Each policy refuses the deletion that it is about, and no other."""
    url = f"{API}/namespaces/team-blue/projects/mine"
    headers = {"Content-Type": "application/merge-patch+json"}
    for noted, options, told in REFUSED:
        await kube.patch(url, json={"metadata": {"annotations": noted}}, headers=headers)

        async def refused(options: Object = options) -> Response | None:
            answer = await kube.request("DELETE", url, params={"dryRun": "All"}, json=options)
            return answer if answer.status_code != 200 else None

        answer = await until(refused, lambda told=told: f"no policy says: {told}")
        assert answer.status_code == 403, answer.text
        assert told in answer.json()["message"]
        await kube.patch(url, json={"metadata": {"annotations": dict.fromkeys(noted)}}, headers=headers)
    assert (await kube.delete(url)).status_code == 200
