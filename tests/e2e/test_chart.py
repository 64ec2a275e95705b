"""The chart's objects on a real API server: all are accepted, and the admission policies work."""

from __future__ import annotations

import json

import pytest

from hooks.common.http import AsyncClient, Response
from tests.e2e.controlplane.cluster import ControlPlane, apply, merge_patch
from tests.e2e.metacontroller import COLLECTION_PATHS as OPERATOR_PATHS
from tests.e2e.system import install
from tests.manifests.chart.rendering import INSTALLATIONS, MINIMAL_VALUES, OPTIONS_ON, render
from tests.support.manifests import cloud_object
from tests.support.rbac import bare_object
from tests.support.system import API
from tests.support.types import Object
from tests.support.waiting import until
from tools.charts import merge_values

pytestmark = pytest.mark.real_time

ADMISSION = "/apis/admissionregistration.k8s.io/v1"
COLLECTION_PATHS = {
    **OPERATOR_PATHS,
    "ConfigMap": "/api/v1/namespaces/{}/configmaps",
    "Secret": "/api/v1/namespaces/{}/secrets",
    "Service": "/api/v1/namespaces/{}/services",
    "Deployment": "/apis/apps/v1/namespaces/{}/deployments",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/{}/poddisruptionbudgets",
    "NetworkPolicy": "/apis/networking.k8s.io/v1/namespaces/{}/networkpolicies",
    "ValidatingAdmissionPolicy": f"{ADMISSION}/validatingadmissionpolicies",
    "ValidatingAdmissionPolicyBinding": f"{ADMISSION}/validatingadmissionpolicybindings",
}
WITHOUT_CRD = {"CompositeController", "ServiceMonitor"}  # kinds that this cluster does not serve
REFUSED_DELETIONS = [
    ({"arubacloud.com/deletion-protection": "true"}, {}, "mine is protected by the annotation"),
    ({"arubacloud.com/used-by": "CloudServer shop/web1"}, {}, "mine is in use by CloudServer shop/web1"),
    ({}, {"propagationPolicy": "Orphan"}, "--cascade=orphan would not keep what belongs to mine"),
]
"""Annotations and options of deletions that the policies refuse, with a part of the message."""


async def test_all_objects_are_accepted_and_the_policies_are_enforced(cluster: ControlPlane) -> None:
    items = [item for item in render(merge_values(MINIMAL_VALUES, OPTIONS_ON)) if item["kind"] not in WITHOUT_CRD]
    async with cluster.client() as kube:
        await install(kube)  # the Aruba operator's CRDs and roles
        for item in items:
            await apply(kube, _collection_path(item), item, manager="helm")
        try:
            for item in items:
                if item["kind"] == "ValidatingAdmissionPolicy":
                    await _assert_well_typed(kube, item["metadata"]["name"])
            await _check_deletion_policies(kube)
        finally:
            for item in items:
                if item["kind"].startswith("ValidatingAdmission"):
                    await kube.delete(f"{COLLECTION_PATHS[item['kind']]}/{item['metadata']['name']}")


async def test_the_objects_of_every_way_to_install_are_accepted(cluster: ControlPlane) -> None:
    """Tests the objects of every installation with the API server's strict validation and admission."""
    async with cluster.client() as kube:
        await install(kube)
        for namespace in ("platform", "aruba-system"):
            await apply(kube, COLLECTION_PATHS["Namespace"], bare_object("Namespace", namespace))
        seen = set()
        for values in INSTALLATIONS.values():  # the values of each way to install
            for item in render(values):
                text = json.dumps(item, sort_keys=True)
                if item["kind"] not in WITHOUT_CRD and text not in seen:
                    await apply(kube, _collection_path(item), item, manager="helm", dry=True)
                seen.add(text)
        assert len(seen) > 60  # the installations really differ


def _collection_path(item: Object) -> str:
    return COLLECTION_PATHS[item["kind"]].format(item["metadata"].get("namespace", "aruba-system"))


async def _assert_well_typed(kube: AsyncClient, name: str) -> None:
    """Waits until the controller manager has checked each expression against the schemas."""

    async def read_checked_status() -> Object | None:
        found = (await kube.get(f"{COLLECTION_PATHS['ValidatingAdmissionPolicy']}/{name}")).json()
        status = found.get("status", {})
        return status if status.get("observedGeneration") == found["metadata"]["generation"] else None

    status = await until(read_checked_status, describe=lambda: f"{name} is not checked")
    assert status.get("typeChecking", {}).get("expressionWarnings", []) == []


async def _check_deletion_policies(kube: AsyncClient) -> None:
    """Checks that each policy refuses only its own case."""
    await apply(kube, COLLECTION_PATHS["Namespace"], bare_object("Namespace", "team-blue"))
    project = cloud_object("Project", "mine", {}, "team-blue")
    (await kube.post(f"{API}/namespaces/team-blue/projects", json=project)).raise_for_status()
    url = f"{API}/namespaces/team-blue/projects/mine"
    for changes, options, message in REFUSED_DELETIONS:
        await merge_patch(kube, url, {"metadata": {"annotations": changes}})

        response = await _until_refused(kube, "DELETE", url, options)
        assert response.status_code == 403, response.text
        assert message in response.json()["message"]
        await merge_patch(kube, url, {"metadata": {"annotations": dict.fromkeys(changes)}})  # removes them again
    assert (await kube.delete(url)).status_code == 200


async def _until_refused(kube: AsyncClient, method: str, url: str, body: Object) -> Response:
    """Repeats a dry run until it is refused, since a new policy takes effect after a moment."""

    async def find_refusal() -> Response | None:
        response = await kube.request(method, url, json=body, params={"dryRun": "All"})
        return None if response.is_success else response

    return await until(find_refusal, describe=lambda: f"no policy refuses {method} {url} with {body}")
