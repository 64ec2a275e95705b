"""Follows docs/cloud/from-go-operator.md on a real cluster with Helm, from each installation of the Go operator.

The tests check the simulated cloud, the UIDs and the IDs in the statuses. `check_uninstall_without_the_guide` shows
why the steps are necessary.
"""

from __future__ import annotations

import re
from functools import partial
from pathlib import Path

import pytest

from tests.e2e.controlplane.cluster import merge_patch
from tests.e2e.gooperator.baseline import (
    CRD_NAMES,
    Baseline,
    ReportedState,
    crd_uids,
    create_baseline,
    list_objects,
    read_states,
)
from tests.e2e.gooperator.install import GO_CHART, write_go_chart, write_go_kustomization
from tests.e2e.gooperator.objects import create_objects, sample_objects
from tests.e2e.install_environment import API_KEY, InstallEnvironment, install_environment, replace_metacontroller_chart
from tests.e2e.pages import follow_page
from tests.support.adoption import Key, kind_and_name
from tests.support.checks import is_current  # whether the status describes the current generation
from tests.support.go_objects import go_operator_finalizer
from tests.support.system import API, GROUP, PLURALS

pytestmark = pytest.mark.real_time

PAGE = "docs/cloud/from-go-operator.md"
GO_RELEASE = f"arubacloud-operator {GO_CHART} --namespace aruba-system"
INSTALL_GO = f"helm install {GO_RELEASE} --create-namespace --values go-values.yaml"
UPGRADE_GO = f"helm upgrade {GO_RELEASE}"
INSTALL_OURS = "helm install aruba ./helm/aruba-cloud-operator --namespace aruba-system --values values.yaml"
WAIT_FOR_DEPLOYMENTS = "kubectl -n aruba-system wait --for=condition=Available deployment --all --timeout=60s"


async def migrate_to_observe_mode(baseline: Baseline, section: str) -> str:
    """Runs the page's steps until the operator observes. Returns the output of step 4."""
    env = baseline.env

    report = await follow_page(env, PAGE, ["1. Check the cluster"], {"doctor": partial(env.sh, fails=True)})
    assert "the Go operator is running" in report
    await follow_page(env, PAGE, [section])
    third = ["3. Install this operator in observe mode"]
    instead = {"oci://": partial(replace_metacontroller_chart, env)}  # runs in place of that command of the page
    await follow_page(env, PAGE, third, instead, lambda _name, text: env.with_simulator_url(text))
    await env.until(lambda: _are_all_observed(baseline))
    return await follow_page(env, PAGE, ["4. Check the result"])


async def _are_all_taken_over(env: InstallEnvironment) -> bool:
    """Checks that each object has Metacontroller's finalizer and the label of its owner."""
    found = [item["metadata"] for item in await list_objects(env)]
    have_finalizer = [
        any(name.startswith("metacontroller.io/") for name in meta.get("finalizers", ())) for meta in found
    ]
    owned = [meta for meta in found if any("/owner-" in name for name in meta.get("labels", {}))]
    return all(have_finalizer) and len(owned) == len(found) - 1  # the Project has no owner


async def _are_all_observed(baseline: Baseline) -> bool:
    """Checks that each object was reconciled and shows what the operator would do."""
    now, keys = await read_states(baseline.env), [kind_and_name(entry.item) for entry in baseline.go_objects]
    return now.keys() == set(keys) and all(_has_expected_phase_and_reason(key, now[key]) for key in keys)


def _has_expected_phase_and_reason(key: Key, found: ReportedState) -> bool:
    expected = EXPECTED_STATES.get(key, AVAILABLE)
    return (found.phase, found.reason) == (expected.phase, expected.reason)


def check_report(report: str) -> None:
    """Checks that `doctor` reports no failure but the expected warning, and that all planned calls are listed."""
    assert not re.search("^fail", report, re.MULTILINE), report
    assert "warn  the Go operator's finalizer is on" in report
    for text in ("Would send DELETE", "Would send POST", "Would adopt"):
        assert text in report, text


async def check_observe_mode(baseline: Baseline) -> None:
    """Checks that idle objects are Active, the others show what the operator would do, and nothing was sent."""
    await baseline.assert_unchanged()
    assert await baseline.env.cloud_writes() == []
    now = await read_states(baseline.env)
    for key in (kind_and_name(entry.item) for entry in baseline.go_objects):
        assert _has_expected_phase_and_reason(key, now[key]), (key, now[key])
        assert now[key].message.startswith(EXPECTED_STATES.get(key, AVAILABLE).message), now[key]


AVAILABLE = ReportedState("Active", "Available")
EXPECTED_STATES: dict[Key, ReportedState] = {  # by kind and name; gooperator/objects.py creates the objects
    ("ElasticIP", "waiting"): ReportedState("Pending", "Observing", "Would send POST"),  # it has no resource yet
    ("ElasticIP", "half-way"): ReportedState("Pending", "Observing", "Would adopt"),  # in creation, without an ID
    ("BlockStorage", "late"): ReportedState("Pending", "Observing", "Would adopt"),  # failed, without an ID
    ("ElasticIP", "going"): ReportedState("Deleting", "Observing", "Would send DELETE"),  # in deletion
    ("CloudServer", "shop"): ReportedState("Active", "Drifted", "Drift: spec.dataVolumeReferences"),
}
"""The states in observe mode, with only the start of each message. All other objects are AVAILABLE.

The Go operator never attached the server's data volume.
"""


async def leave_observe_mode(baseline: Baseline) -> None:
    """Checks that pending deletions and creates are sent, nothing else changes, and an edit works."""
    env = baseline.env

    async def after_the_first_namespace(command: str) -> str:
        await env.until(lambda: _are_all_active(env, len(baseline.go_objects) - 1))  # the object in deletion disappears
        return await env.sh(command)

    await follow_page(
        env, PAGE, ["5. Let the operator manage the resources"], {"helm upgrade aruba": after_the_first_namespace}
    )
    await baseline.assert_unchanged(deletions_finished=True)
    now = {kind_and_name(item): item for item in await list_objects(env)}
    for entry in baseline.go_objects:
        if entry.state.has_resource and not entry.is_deleting:
            status = now[kind_and_name(entry.item)]["status"]
            assert (status["resourceID"], status["origin"]) == (baseline.ids[kind_and_name(entry.item)], "TakenOver")
    path = f"/projects/{baseline.ids['Project', 'shop']}/providers/Aruba.Network/elasticIps"
    writes = await env.cloud_writes()
    assert sorted(writes) == [f"DELETE {path}/{baseline.ids['ElasticIP', 'going']}", f"POST {path}"]
    await env.sh("""kubectl patch vpc half-way --type=merge --patch '{"spec": {"tags": ["edited"]}}'""")

    async def is_sent() -> bool:
        return f"PUT {path.replace('elasticIps', 'vpcs')}/{baseline.ids['VPC', 'half-way']}" in await env.cloud_writes()

    await env.until(is_sent)
    await env.sh("kubectl wait vpc/half-way --for=condition=Ready --timeout=60s")


async def _are_all_active(env: InstallEnvironment, count: int) -> bool:
    """Checks that all objects are Active and have `origin`: whether the resource was created, taken over or adopted."""
    found = await list_objects(env)
    done = [item for item in found if item["status"]["phase"] == "Active" and "origin" in item["status"]]
    return len(found) == len(done) == count and all(map(is_current, done))


async def test_the_migration_from_a_helm_release_and_its_undo_lose_nothing(tmp_path: Path) -> None:
    """At the end, deleting the Project deletes everything, as with the Go operator."""
    async with install_environment(tmp_path) as env:
        write_go_chart(env.folder)
        write_go_values(env)
        await env.sh(f"{INSTALL_GO} && {WAIT_FOR_DEPLOYMENTS}")
        baseline = await create_baseline(env)  # the Go operator's objects, and the state that must not change
        check_report(await migrate_to_observe_mode(baseline, "2. Stop the Go operator"))
        manifest = await env.sh("helm get manifest arubacloud-operator --namespace aruba-system")
        assert "replicas: 0" in manifest
        assert "CustomResourceDefinition" not in manifest
        await check_observe_mode(baseline)
        await leave_observe_mode(baseline)
        await undo_migration(baseline, "Restart the Go operator")
        await env.sh(f"{UPGRADE_GO} --reuse-values --set controller.replicas=0 && {INSTALL_OURS}")
        await env.until(lambda: _are_all_taken_over(env))
        await follow_page(env, PAGE, ["6. Remove the Go operator"])
        await baseline.assert_unchanged(deletions_finished=True)
        assert await env.sh("helm list -A --short") == "aruba\n"
        assert len(await env.cloud_writes()) == 3, "one create, one deletion and the edit"
        await env.sh("kubectl delete project shop --timeout=90s")
        assert await list_objects(env) == []
        assert await env.cloud_resources() == []
        await check_separate_crd_release(env)
        await check_uninstall_without_the_guide(env)


async def undo_migration(baseline: Baseline, section: str) -> None:
    """Follows the undo steps, checks that no finalizer is left, and adds the Go operator's finalizers in its place."""
    env = baseline.env
    writes = await env.cloud_writes()
    printed = await follow_page(env, PAGE, ["Go back to the Go operator", section])
    assert "Not released" not in printed
    await env.sh(WAIT_FOR_DEPLOYMENTS)
    await baseline.assert_unchanged(deletions_finished=True)
    for item in await list_objects(env):
        assert item["status"]["phase"] == "Active"
        assert not item["metadata"].get("finalizers"), item["metadata"]
        patch = {"metadata": {"finalizers": [go_operator_finalizer(item["kind"])]}}
        url = f"{API}/namespaces/default/{PLURALS[item['kind']]}/{item['metadata']['name']}"
        await merge_patch(env.kube, url, patch)
    assert await env.cloud_writes() == writes


async def check_separate_crd_release(env: InstallEnvironment) -> None:
    """Checks that deleting Helm's Secret of a separate CRD release removes the release and keeps the CRDs."""
    await env.sh("helm uninstall aruba --namespace aruba-system")
    uids_before = await crd_uids(env)
    await env.sh(f"helm install go-crds {GO_CHART}-crd --namespace aruba-system --take-ownership")
    await env.sh("kubectl -n aruba-system delete secret --selector owner=helm,name=go-crds")
    assert await env.sh("helm list -A --short") == ""
    assert await crd_uids(env) == uids_before


async def check_uninstall_without_the_guide(env: InstallEnvironment) -> None:
    """Without the steps, uninstalling the Go operator deletes the CRDs and all objects, despite the annotation."""
    await env.sh(f"{INSTALL_GO} --take-ownership")
    await create_objects(env, sample_objects()[:1], {("Project", "shop"): "any"})  # the Project, with the ID "any"
    await list_objects(env)  # wait until every kind is served again, since deleting a CRD takes long otherwise
    await env.sh(f"kubectl annotate crd {' '.join(CRD_NAMES)} helm.sh/resource-policy=keep --overwrite")
    await env.sh("helm uninstall arubacloud-operator --namespace aruba-system")
    await env.until(lambda: _are_being_deleted(env))


async def _are_being_deleted(env: InstallEnvironment) -> bool:
    """Checks that the Go operator's CRDs and the Project are being deleted.

    Only the Go operator's finalizer still holds the Project. The Go operator would delete its resource now.
    """
    items = await env.items("crd")
    remaining = [item for item in items if item["metadata"]["name"] in CRD_NAMES]
    (project,) = await env.items("projects -A")
    return all(item["metadata"].get("deletionTimestamp") for item in [*remaining, project])


async def test_the_migration_from_a_kustomization_and_its_undo_lose_nothing(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        write_go_kustomization(env.folder)
        write_go_settings(env)
        await env.sh(f"kubectl apply -k gooperator && {WAIT_FOR_DEPLOYMENTS}")
        baseline = await create_baseline(env)
        check_report(await migrate_to_observe_mode(baseline, "With kustomize: stop the Go operator"))
        await check_observe_mode(baseline)
        await leave_observe_mode(baseline)
        await undo_migration(baseline, "With kustomize: restart the Go operator")
        await follow_page(env, PAGE, ["With kustomize: remove the Go operator"])
        await baseline.assert_unchanged(deletions_finished=True)
        remaining = await env.sh(f"kubectl get -k gooperator --ignore-not-found -o name | grep -v {GROUP}")
        assert remaining == "namespace/aruba-system\n"
        await env.sh("kubectl -n aruba-system get secret aruba-operator-secret aruba-hook-token")
        await env.sh(f"kubectl apply -k gooperator && {WAIT_FOR_DEPLOYMENTS}")
        await baseline.assert_unchanged(deletions_finished=True)


def write_go_values(env: InstallEnvironment) -> None:
    single = {"clientId": API_KEY["client-id"], "clientSecret": API_KEY["client-secret"]}
    auth = {"idp": f"{env.cloud}/auth", "single": single}
    env.write("go-values.yaml", {"config": {"gateway": env.cloud, "auth": auth}})


def write_go_settings(env: InstallEnvironment) -> None:
    """Writes the two files that users add to the kustomization."""
    # cmp-new-apikey is the default realm.
    lines = [f"api-gateway={env.cloud}", f"keycloak-url={env.cloud}/auth", "realm-api=cmp-new-apikey"]
    env.write("gooperator/config.env", "\n".join(lines) + "\n")
    env.write("gooperator/secrets.env", "".join(f"{name}={text}\n" for name, text in API_KEY.items()))
