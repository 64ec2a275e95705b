"""Checks on a real API server: warnings, validation rules, conditional patches, and the access to user data."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.admission import admission_warnings, warning_rules
from hooks.aruba.manifests.samples import stack_samples
from hooks.aruba.model.annotations import RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.marks import USER_DATA  # the type of a Secret with the user data of a server
from hooks.aruba.names import ACCOUNT, NAMESPACE  # of the operator; ACCOUNT is its ServiceAccount
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient, Response
from tests.aruba.operations.job_specs import ACCEPTED, REFUSED  # patches of a ScheduledJob's schedule
from tests.e2e.controlplane.cluster import ControlPlane, apply, merge_patch
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.e2e.system import install, real_system
from tests.manifests.chart.rendering import MINIMAL_VALUES, only, render
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, delete_all
from tests.support.conditional_patch import check_conditional_patch
from tests.support.impossible_values import CASES, changed_sample
from tests.support.manifests import cloud_object, name_of
from tests.support.system import API
from tests.support.waiting import until
from tools.charts import merge_values

pytestmark = pytest.mark.real_time

PROJECTS = f"{API}/namespaces/default/projects"
POLICY = "names.arubacloud.com"  # the name of the chart's ValidatingAdmissionPolicy and of its binding
ADMISSION = {kind: path for kind, path in COLLECTION_PATHS.items() if kind.startswith("ValidatingAdmission")}
DRY_RUN = {"dryRun": "All"}


def count_warnings(response: Response, old: Any = None) -> int:
    """Checks that the write succeeded with the warnings that `admission_warnings` computes, and counts them."""
    assert response.is_success, response.text
    texts = [text.partition(f"binding '{POLICY}': ")[2].rstrip('"') for text in response.headers.get_list("warning")]
    assert texts == list(admission_warnings(warning_rules(discover()), response.json(), old))
    return len(texts)


async def test_names_tags_and_values_that_the_cloud_refuses_only_cause_a_warning(cluster: ControlPlane) -> None:
    # The name is too short for the cloud, and one tag has a space.
    wrong = cloud_object("Project", "db", {"tags": ["fine", "a b"]})
    async with cluster.client() as kube:
        await install(kube)  # the Aruba operator's CRDs and roles
        for kind, path in ADMISSION.items():
            await apply(kube, path, only(kind, render(MINIMAL_VALUES | {"kindGroups": list(GROUPS)}), POLICY))

        async def is_enforced() -> bool:
            return "warning" in (await kube.post(PROJECTS, json=wrong, params=DRY_RUN)).headers

        await until(is_enforced, describe=lambda: "the policy is not enforced")
        for annotation, count in ((RESOURCE_ID, 0), (RESOURCE_NAME, 1)):  # with another name, only the tag warns
            item = merge_values(wrong, {"metadata": {"annotations": {annotation: "abcd"}}})
            assert count_warnings(await kube.post(PROJECTS, json=item, params=DRY_RUN)) == count
        response = await kube.post(PROJECTS, json=wrong)
        assert count_warnings(response) == 2  # the name and the tag
        # Only a new invalid tag warns; "web" is too short.
        for tags, count in ((["a b", "more"], 0), (None, 0), (["web"], 1)):
            old = response.json()
            response = await merge_patch(kube, f"{PROJECTS}/db", {"spec": {"tags": tags}})
            assert count_warnings(response, old) == count
        await _check_impossible_values(kube)
        for path in (f"{PROJECTS}/db", *(f"{path}/{POLICY}" for path in ADMISSION.values())):
            assert (await kube.delete(path)).is_success


async def _check_impossible_values(kube: AsyncClient) -> None:
    for kind, change, invalid_field in CASES:  # `invalid_field` is empty if the cloud would accept the change
        url = f"{API}/namespaces/default/{discover()[kind].names.plural}"
        response = await kube.post(url, json=changed_sample(kind, change), params=DRY_RUN)
        assert bool(count_warnings(response)) == bool(invalid_field), change
    url = f"{API}/namespaces/default/blockstorages"
    response = await kube.post(url, json=changed_sample("BlockStorage", {}))
    # A bootable volume needs an image. Only the change that asks for it warns.
    for change, count in (({"bootable": True}, 1), ({"sizeGB": 50}, 0), ({"bootable": False}, 0)):
        old = response.json()
        response = await merge_patch(kube, f"{url}/sample", {"spec": change})
        assert count_warnings(response, old) == count
    assert (await kube.delete(f"{url}/sample")).is_success


async def test_a_kaas_refuses_duplicate_node_pools_and_a_lower_version(cluster: ControlPlane) -> None:
    url = f"{API}/namespaces/default/kaases"
    async with cluster.client() as kube:
        await install(kube)
        item = kinds.subject("KaaS", kubernetesVersion="1.9.5", highAvailability=True)
        assert (await kube.post(url, json=item)).is_success
        status = {"status": {"resourceID": "abc", "kubernetesVersion": "1.9.1"}}
        assert (await merge_patch(kube, f"{url}/shop/status", status)).is_success
        for field, value, refusal in (  # an empty refusal means that the change is accepted
            ("kubernetesVersion", "1.10.0", ""),
            ("kubernetesVersion", "1.9.1", ""),  # back to the version in the status
            ("kubernetesVersion", "1.9.4", "kubernetesVersion can only be raised"),
            ("kubernetesVersion", "latest", "should match"),
            ("highAvailability", False, "highAvailability can only be turned on"),
            ("highAvailability", None, ""),
            ("nodePools", item["spec"]["nodePools"] * 2, "Duplicate value"),
        ):
            response = await merge_patch(kube, f"{url}/shop", {"spec": {field: value}}, params=DRY_RUN)
            assert (response.is_success, refusal in response.text) == (not refusal, True), response.text
        assert (await kube.delete(f"{url}/shop")).is_success


async def test_the_schedule_of_a_job_is_checked(cluster: ControlPlane) -> None:
    url = f"{API}/namespaces/default/scheduledjobs"
    async with cluster.client() as kube:
        await install(kube)
        assert (await kube.post(url, json=kinds.subject("ScheduledJob"))).is_success
        for spec, refusal in (*REFUSED, *((item, "") for item in ACCEPTED)):
            response = await merge_patch(kube, f"{url}/shop", {"spec": spec}, params=DRY_RUN)
            assert (response.is_success, refusal in response.text) == (not refusal, True), response.text
        assert (await kube.delete(f"{url}/shop")).is_success


async def test_the_samples_become_active_once_the_chart_allows_the_secret(
    cluster: ControlPlane, tmp_path: Path
) -> None:
    """Leaves out the kinds of optional groups. They need another permission, which test_databases.py grants."""
    items = [item for kind in discover() if not kind.group for item in stack_samples(discover(), kind).values()]
    server = next(item for item in items if item["kind"] == "CloudServer")
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "init"}, "type": USER_DATA}
    text = server["spec"].pop("userData")
    source = server["spec"]["userDataFrom"] = {"secretKeyRef": {"name": "init", "key": "text"}}
    allowed = {"rbac": {"userDataSecrets": {"default": ["init"], "none": []}}, "serviceAccount": {"name": ACCOUNT}}
    chart = [
        item
        for item in render(merge_values(MINIMAL_VALUES, allowed), NAMESPACE)
        if name_of(item).endswith("-user-data")
    ]
    assert [(rule["verbs"], rule["resourceNames"]) for rule in only("Role", chart)["rules"]] == [(["get"], ["init"])]
    async with real_system(cluster, tmp_path) as system:
        for item in (  # each sets both or neither of two alternative fields
            kinds.subject("CloudServer", userData=text, userDataFrom=source),
            kinds.subject("SecurityRule", target={"type": "Ip"}),
            kinds.subject("SecurityRule", target={"type": "Ip", "securityGroupReference": {"name": "shop"}}),
        ):
            assert "Forbidden: set " in (await system.kube.post(system.path(item), json=item, params=DRY_RUN)).text
        await apply(system.kube, "/api/v1/namespaces/default/secrets", {**secret, "stringData": {"text": text}})
        await system.apply(*items)

        async def forbidden() -> bool:
            return "rbac.userDataSecrets" in (await system.status("CloudServer", name_of(server))).get("message", "")

        await system.until(forbidden)
        rbac_url = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
        for item in chart:
            await apply(system.kube, f"{rbac_url}/{item['kind'].lower()}s", item)
        await system.until(lambda: all_active_and_ready(system))
        await delete_all(system, seeded_random(1))  # in a random order
        for item in chart:
            await system.kube.delete(f"{rbac_url}/{item['kind'].lower()}s/{name_of(item)}")


async def test_a_patch_based_on_a_forged_copy_of_the_object_fails(cluster: ControlPlane) -> None:
    """A forged copy has other metadata, another spec or another status than the stored object."""
    async with cluster.client() as kube:
        await install(kube)
        await check_conditional_patch(kube, SystemClock())
