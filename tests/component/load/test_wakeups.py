"""Tests which changes wake a Component, that is, start a pass at once, and which do not.

DecoratorControllers watch workloads and sources, and wake a Component by changing one of its labels.
A Lease reveals a workload's deletion.
"""

from __future__ import annotations

import asyncio

import pytest
import yaml
from starlette.responses import JSONResponse

from hooks.component.model.names import DIGEST, HAS_DEPENDERS, OWNER_ID, STORED_FOR, WATCHES_DELETION, WOKEN
from hooks.component.model.owners import owner_id
from tests.support.artifacts import ArtifactServer, FakeSourceController
from tests.support.component import scenarios_watching as scenarios
from tests.support.component.app import deployment
from tests.support.component.faults import refuse
from tests.support.component.rollbacks import config_map_text
from tests.support.component.running import HOOKS, ComponentSystem, controllers_with_flux, running_components
from tests.support.component.runs import hook_job
from tests.support.component.scenarios_sources import config_map_archive, deploy_from_git, until_applied
from tests.support.component.scenarios_watching import component_depending_on
from tests.support.component.user import blueprint, component, config_map, operator_annotations
from tests.support.faults import (
    KUBE_FOR_HOOKS,
    Injection,
    inject,
    matching,
    query,
    record_requests,
    respond_with,
    respond_with_status,
)
from tests.support.rendering import chart

QUIET_AFTER = 40
"""Seconds after which the operator has stopped polling a finished rollout."""


def count_passes(cluster: ComponentSystem) -> int:
    return cluster.metacontroller.calls["components", "sync"]


async def deploy_ready_workload(cluster: ComponentSystem, **spec) -> None:
    user = cluster.user()
    await user.deploy(deployment("web"), **spec)
    await user.until_status("Processing", "is not ready")
    await user.mark_deployment_ready("web")
    await user.until_ready(within=0.5)
    await asyncio.sleep(QUIET_AFTER)


def hide_components_from_cached_lists(cluster: ComponentSystem) -> Injection:
    """Makes the API server's cache stale: a list that is served from it has no Component."""

    def is_cached_list(scope) -> bool:
        return scope["path"].endswith("/components") and "resourceVersionMatch" in query(scope)

    return inject(cluster.net, KUBE_FOR_HOOKS, respond_with(JSONResponse({"items": []})), is_cached_list)


async def list_watch_leases(cluster: ComponentSystem) -> list[dict]:
    """Returns the Leases through which the operator notices the deletion of a workload."""
    response = await cluster.client.get(
        "/apis/coordination.k8s.io/v1/leases", params={"labelSelector": WATCHES_DELETION}
    )
    return response.json()["items"]


@pytest.mark.core
async def test_a_workload_that_fails_is_noticed_at_once() -> None:
    async with running_components() as cluster:
        await deploy_ready_workload(cluster)
        user = cluster.user()
        await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
        await user.until_status("Processing", "is not ready", within=0.2)
        await asyncio.sleep(1)
        await user.mark_deployment_ready("web")
        await user.until_ready(revision=1, within=0.2)
        labels = (await user.live("Component", "app"))["metadata"].get("labels", {})
        assert WOKEN in labels  # the label that a wake-up changes


async def test_a_deleted_workload_is_noticed_in_any_namespace(user) -> None:
    await scenarios.workloads_are_watched_in_any_namespace(user, within=0.2)


async def test_the_customize_hook_asks_for_no_related_resources() -> None:
    async with running_components(controllers=controllers_with_flux) as cluster:
        user, flux = cluster.user(), await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install()
        await user.apply(*component_depending_on("db"), *component_depending_on("web", "db"))  # `web` depends on `db`
        await deploy_from_git(flux, "app")  # a Component with a GitRepository as its source
        controller = controllers_with_flux(cluster.names)[0]
        for name in ("web", "app"):
            body = {"controller": controller, "parent": await user.live("Component", name)}
            response = await cluster.client.post(f"http://{HOOKS}/v2/components/customize", json=body)
            assert response.json() == {"relatedResources": []}


async def test_a_change_that_keeps_the_readiness_starts_no_pass(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    before = count_passes(cluster)
    await user.set_status("Deployment", "web", collisionCount=1)  # a field that says nothing about readiness
    await user.patch("Deployment", "web", {"metadata": {"labels": {"team": "a"}}})
    await asyncio.sleep(QUIET_AFTER)
    assert count_passes(cluster) == before


async def test_a_health_check_expression_sees_every_change(cluster, user) -> None:
    rule = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "current": "has(status.readyReplicas) && !has(status.collisionCount)",
    }
    await deploy_ready_workload(cluster, healthCheckExprs=[rule])
    await user.set_status("Deployment", "web", collisionCount=1)
    await user.until_status("Processing", "is not ready", within=0.2)


async def test_drift_of_a_ready_workload_is_corrected_at_once(user) -> None:
    await user.install(deployment("web", drift="correct", ready_after=0, team="a"))
    await asyncio.sleep(QUIET_AFTER)
    (name,) = operator_annotations({"team": "a"})  # the key `team` with the operator's prefix
    await user.annotate("Deployment", "web", {name: "b"})
    await user.until_live("Deployment", "web", lambda live: live["metadata"]["annotations"][name] == "a", within=1)


async def test_a_workload_that_is_restored_to_an_older_manifest_is_applied_again_at_once(user) -> None:
    await user.install(deployment("web", ready_after=0))
    await asyncio.sleep(QUIET_AFTER)
    await user.annotate("Deployment", "web", {DIGEST: "old"})  # the digest of the applied manifest
    await user.until_live("Deployment", "web", lambda live: live["metadata"]["annotations"][DIGEST] != "old", within=1)


@pytest.mark.sample(1)
@pytest.mark.parametrize("seconds", [100, 105])  # a poll every ten seconds cannot be in time for both
async def test_the_end_of_a_long_helm_hook_is_noticed_at_once(user, seconds) -> None:
    await user.deploy_files(chart(migrate=hook_job("migrate", "pre-install", takes=f"{seconds}s"), a=config_map("a")))
    await user.until_ready(within=seconds + 1)


async def test_a_wake_up_that_fails_is_repeated(cluster, user) -> None:
    now = asyncio.get_running_loop().time
    await deploy_ready_workload(cluster)
    end = now() + 1
    error = respond_with_status(500, "InternalError")
    failing = inject(cluster.net, KUBE_FOR_HOOKS, error, lambda scope: scope["method"] == "PATCH" and now() < end)
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await user.until_status("Processing", "is not ready", within=5)  # it is repeated after two seconds
    assert failing.requests


async def test_a_workload_that_only_a_pass_has_seen_ready_is_checked_again(cluster, user) -> None:
    """One faked list shows the workload as ready, as if Metacontroller had merged two quick changes into none."""
    await deploy_ready_workload(cluster)
    ready = respond_with(JSONResponse({"items": [await user.live("Deployment", "web")]}))
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await asyncio.sleep(QUIET_AFTER)

    is_list = matching(path="/deployments$")
    once = inject(cluster.net, KUBE_FOR_HOOKS, ready, lambda scope: is_list(scope) and not once.requests)
    await user.set_status("Deployment", "web", collisionCount=1)
    await user.until_ready()
    await user.until_status("Processing", "is not ready", within=11)  # polls are up to ten seconds apart


async def test_nothing_is_written_at_rest_although_metacontroller_reports_all_objects_again() -> None:
    async with running_components(controllers=controllers_with_flux) as cluster:
        user, flux = cluster.user(), await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install()
        await deploy_ready_workload(cluster)
        await deploy_from_git(flux, "from-git")
        await user.apply(*component_depending_on("web", "app", "from-git"))
        await user.until_state("Ready", "web")
        await asyncio.sleep(QUIET_AFTER)
        await user.restart_hooks()
        cluster.requests.clear()
        await asyncio.sleep(1900)  # longer than Metacontroller's resync of all objects
        assert any(path.endswith("/components") for _, path in cluster.requests)
        assert {method for method, _ in cluster.requests} == {"GET"}


async def test_templates_do_not_see_the_wake_up_labels(user) -> None:
    copy = config_map("copy", text="{{ component.Labels | default dict | len }}")
    await user.apply(*component_depending_on("db"))
    await user.set_manifests(deployment("web"), copy)
    await user.apply(component("app", dependencies=[{"name": "db"}]))
    await user.until_status("Processing", "Deployment default/web")
    await asyncio.sleep(1)
    await user.mark_deployment_ready("web")
    await user.until_ready()
    assert len((await user.live("Component", "app"))["metadata"]["labels"]) == 2  # the operator's own labels
    assert await config_map_text(user, "copy") == "0"


async def test_a_dependency_that_was_replaced_without_its_labels_still_wakes_the_waiting_component(user) -> None:
    await user.deploy(deployment("web"))
    await user.apply(*component_depending_on("later", "app"))
    await user.until_state("Pending", "later", "is not ready")
    await asyncio.sleep(QUIET_AFTER)
    await user.patch("Component", "app", {"metadata": {"labels": {HAS_DEPENDERS: None}}})  # set if others depend on it
    await user.mark_deployment_ready("web")
    await user.until_state("Ready", "later", within=0.5)


async def test_a_new_dependency_wakes_those_that_waited_for_it(user) -> None:
    await user.apply(*component_depending_on("later", "app"))
    await asyncio.sleep(QUIET_AFTER)
    await user.deploy(deployment("web"))
    await user.until_state("Pending", "later", "is not ready", within=0.5)


async def test_a_component_becomes_pending_at_once_when_its_dependency_fails(cluster, user) -> None:
    await user.apply(*component_depending_on("later", "app"))
    await deploy_ready_workload(cluster)
    await user.until_state("Ready", "later", within=0)
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await user.until_state("Pending", "later", "is not ready", within=0.5)


async def test_dependencies_are_polled_if_the_operator_may_not_label_components(cluster, user) -> None:
    refuse(cluster, "PATCH", "/components/")  # the operator's requests get a 403
    await user.deploy(deployment("web"))
    await user.apply(*component_depending_on("later", "app"))
    await asyncio.sleep(QUIET_AFTER)
    await user.mark_deployment_ready("web")
    await user.until_state("Ready", "later", within=25)


@pytest.mark.parametrize("selectable", [pytest.param(True, marks=pytest.mark.core), False])
async def test_a_blueprint_wakes_only_its_own_components(cluster, user, selectable) -> None:
    if not selectable:  # older API servers cannot select by a field of the spec
        error = respond_with_status(400, "BadRequest")
        inject(cluster.net, KUBE_FOR_HOOKS, error, lambda scope: b"fieldSelector=spec" in scope["query_string"])
    await user.apply(*component_depending_on("a"), *component_depending_on("b"))
    await asyncio.sleep(QUIET_AFTER)
    before = count_passes(cluster)
    await user.apply(blueprint("a", config_map("a", text="new")))
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new", within=0.2)
    await asyncio.sleep(QUIET_AFTER)
    assert count_passes(cluster) == before + 1  # one pass applies the new version of `a`, and `b` has none


async def test_the_search_for_a_sources_components_skips_a_source_of_that_name_in_another_namespace(user) -> None:
    await scenarios.only_the_users_of_a_source_are_read(user)


async def test_a_source_of_flux_wakes_its_components_once_for_each_version() -> None:
    async with running_components(controllers=controllers_with_flux) as cluster:
        flux = await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install()
        await deploy_from_git(flux, "app")
        await asyncio.sleep(QUIET_AFTER)
        before = count_passes(cluster)
        await asyncio.sleep(100)
        await flux.publish("app", config_map_archive("app", "v2"), "v2")
        await asyncio.sleep(0.5)
        assert (await flux.user.live("ConfigMap", "app"))["data"]["text"] == "v2"
        await until_applied(flux, "app", "v2", revision=2)
        await asyncio.sleep(QUIET_AFTER)
        assert count_passes(cluster) == before + 1  # one pass applies the new version


async def test_a_component_that_is_suspended_is_woken_only_once_for_a_changed_blueprint(cluster, user) -> None:
    await user.install(config_map("a"))
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await asyncio.sleep(QUIET_AFTER)
    cluster.requests.clear()
    await user.set_manifests(config_map("a", text="new"))
    await asyncio.sleep(1900)  # longer than Metacontroller's resync of all objects
    assert [method for method, path in cluster.requests if path.endswith("/components/app")].count("PATCH") == 1


async def test_a_component_that_a_stale_list_omits_is_woken_later_for_its_changed_source() -> None:
    async with running_components(controllers=controllers_with_flux) as cluster:
        flux = await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install()
        await deploy_from_git(flux, "app")
        await asyncio.sleep(QUIET_AFTER)
        stale_cache = hide_components_from_cached_lists(cluster)
        await flux.publish("app", config_map_archive("app", "v2"), "v2")
        await asyncio.sleep(10)  # the search is repeated after 30 seconds
        stale_cache.remove()
        await flux.user.until_live("ConfigMap", "app", lambda live: live["data"]["text"] == "v2", within=50)


async def test_a_component_that_a_stale_list_omits_is_woken_later_for_its_changed_blueprint(cluster, user) -> None:
    await user.install(config_map("a"))
    await asyncio.sleep(QUIET_AFTER)
    stale_cache = hide_components_from_cached_lists(cluster)
    await user.set_manifests(config_map("a", text="new"))
    await asyncio.sleep(10)  # the search is repeated after 60 seconds
    stale_cache.remove()
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new", within=70)


async def test_a_failed_wake_up_for_a_changed_blueprint_is_repeated(cluster, user) -> None:
    await user.install(config_map("a"))
    await asyncio.sleep(QUIET_AFTER)
    refused = refuse(cluster, "PATCH", "/components/app$", 500)
    await user.set_manifests(config_map("a", text="new"))
    await asyncio.sleep(10)
    assert (await user.live("ConfigMap", "a"))["data"]["text"] != "new"
    refused.remove()
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new", within=5)


async def test_an_unchanged_blueprint_does_not_search_for_its_components(cluster, user) -> None:
    await user.install(config_map("a"))
    await asyncio.sleep(QUIET_AFTER)
    before = cluster.metacontroller.calls["blueprints", "sync"]
    searches = record_requests(cluster.net, KUBE_FOR_HOOKS, lambda scope: b"blueprint.name" in scope["query_string"])
    await asyncio.sleep(700)
    assert cluster.metacontroller.calls["blueprints", "sync"] > before
    assert searches == []
    await user.set_manifests(config_map("a", text="new"))
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new", within=0.5)
    assert searches


async def test_a_blueprint_that_is_back_with_the_same_generation_wakes_its_waiting_components(user) -> None:
    await user.install(config_map("a"))
    await user.delete("Blueprint", "app")
    await user.until_status("Pending")
    await user.patch("Blueprint", "app", {"metadata": {"finalizers": None}})
    await asyncio.sleep(1)
    await user.set_manifests(config_map("a", text="new"))
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "new", within=0.5)


async def test_a_blueprint_that_is_created_during_the_first_pass_is_noticed(cluster, user) -> None:
    async def create_blueprint(app, *request) -> None:
        injection.remove()
        await user.set_manifests(config_map("a"))
        await asyncio.sleep(1)
        await app(*request)

    # After it has read its Blueprint, a new Component lists the Components that depend on it.
    injection = inject(cluster.net, KUBE_FOR_HOOKS, create_blueprint, matching(path="/components$"))
    await user.apply(component("app"))
    await user.until_ready(within=2)


async def test_a_blueprint_in_use_is_kept_although_a_stale_list_shows_no_component(cluster, user) -> None:
    await user.install(config_map("a"))
    hide_components_from_cached_lists(cluster)
    await user.delete("Blueprint", "app")
    await asyncio.sleep(QUIET_AFTER)
    assert "Deletion blocked" in (await user.live("Blueprint", "app"))["status"]["message"]


async def test_a_lease_that_loses_the_owner_reference_to_its_component_is_replaced(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    (meta,) = (lease["metadata"] for lease in await list_watch_leases(cluster))
    workload_owner, _component_owner = meta["ownerReferences"]
    await user.patch("Lease", meta["name"], {"metadata": {"ownerReferences": [workload_owner]}})
    await user.until_live(
        "Lease", meta["name"], lambda live: live["metadata"]["uid"] != meta["uid"], within=QUIET_AFTER
    )


async def test_the_next_pass_replaces_a_deleted_lease(cluster, user) -> None:
    await deploy_ready_workload(cluster, requeueInterval="100s")
    (lease,) = await list_watch_leases(cluster)
    await user.delete("Lease", lease["metadata"]["name"])
    await user.until_live("Lease", lease["metadata"]["name"], within=100)


async def test_the_leases_of_an_older_release_are_labelled_and_kept(cluster, user) -> None:
    path = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
    await deploy_ready_workload(cluster, requeueInterval="100s")
    before = [lease["metadata"] for lease in (await cluster.client.get(path)).json()["items"]]
    for meta in before:  # the label STORED_FOR has the hashed name of the Lease's Component
        await user.patch("Lease", meta["name"], {"metadata": {"labels": {STORED_FOR: None}}})  # older releases lack it
    await asyncio.sleep(100)
    after = (await cluster.client.get(path, params={"labelSelector": STORED_FOR})).json()["items"]
    assert [lease["metadata"]["uid"] for lease in after] == [meta["uid"] for meta in before]


async def test_a_workload_that_leaves_the_inventory_loses_its_lease(cluster, user) -> None:
    await deploy_ready_workload(cluster, deletePolicy="Orphan")
    await user.set_manifests(config_map("a"))
    await user.until_ready(revision=2)
    assert await user.get("Deployment", "web")
    assert await list_watch_leases(cluster) == []


@pytest.mark.parametrize(("kind", "name"), [("Component", "app"), ("Deployment", "web")])
async def test_no_lease_is_created_during_a_deletion(cluster, user, kind, name) -> None:
    await deploy_ready_workload(cluster)
    (lease,) = await list_watch_leases(cluster)
    await user.delete("Lease", lease["metadata"]["name"])
    finalizers = [*(await user.live(kind, name))["metadata"].get("finalizers", ()), "example.org/hold"]
    await user.patch(kind, name, {"metadata": {"finalizers": finalizers}})
    await user.delete(kind, name)
    await user.patch("Component", "app", {"metadata": {"labels": {"starts": "a-pass"}}})
    await asyncio.sleep(QUIET_AFTER)
    assert await list_watch_leases(cluster) == []


async def test_a_workload_of_a_component_in_another_cluster_is_left_alone(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    foreign, owner = yaml.safe_load(deployment("foreign")), owner_id("other-cluster", "default", "app")
    foreign["metadata"] |= {"labels": {OWNER_ID: owner.label}, "annotations": {OWNER_ID: owner.text}}
    await user.apply(foreign)
    await asyncio.sleep(QUIET_AFTER)
    assert len(await list_watch_leases(cluster)) == 1


@pytest.mark.parametrize(
    ("refusal", "cause"),
    [
        ("exceeded quota: leases, requested: count/leases.coordination.k8s.io=1", "a ResourceQuota allows no further"),
        ('User "hooks" cannot create resource "leases" in API group "coordination.k8s.io"', "has no permission"),
        ("ValidatingAdmissionPolicy 'names' denied request", "a Lease was refused"),
    ],
)
async def test_a_refused_lease_is_reported_and_tried_again(cluster, user, refusal, cause) -> None:
    refused = refuse(cluster, "POST", "/leases$", message=refusal)
    await deploy_ready_workload(cluster)
    messages = await user.event_messages(reason="NoLease")
    assert [cause in message for message in messages] == [True, True]  # the Component's Lease and the workload's
    assert "Deployment default/web" in "".join(messages)
    refused.remove()
    await cluster.until(lambda: list_watch_leases(cluster), within=QUIET_AFTER)


@pytest.mark.parametrize("name", ["app", "renamed"])
async def test_a_new_component_watches_the_workload_that_it_finds_in_place(cluster, user, name) -> None:
    await deploy_ready_workload(cluster, deletePolicy="Orphan")
    await user.delete_and_wait("Component", "app")
    await user.apply(component(name, sourceRef={"blueprint": {"name": "app"}}, adoptionPolicy="Always"))
    await asyncio.sleep(1)
    if name == "renamed":  # its adoption changes the Deployment
        await user.mark_deployment_ready("web")
    await user.until_state("Ready", name)
    await asyncio.sleep(QUIET_AFTER)
    await user.delete("Deployment", "web")
    await user.until_live("Deployment", "web", within=0.2)


async def test_a_deletion_removes_only_its_own_leases_and_before_the_workloads(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    await user.apply(blueprint("other", deployment("other")), component("other"))
    await asyncio.sleep(QUIET_AFTER)
    cluster.requests.clear()
    await user.delete("Component", "app")
    await cluster.until_gone()
    await asyncio.sleep(QUIET_AFTER)
    deleted = [path.split("/")[-2] for method, path in cluster.requests if method == "DELETE"]
    assert deleted == ["leases", "deployments", "secrets"]  # the Secret has the stored release
    (lease,) = await list_watch_leases(cluster)
    # The Namespace and name of the Component, then the kind and name of the workload.
    assert lease["metadata"]["annotations"] == {WATCHES_DELETION: "default/other/Deployment/other"}


async def test_a_copied_owner_label_and_forged_leases_wake_no_component(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    before = count_passes(cluster)
    live = await user.live("Deployment", "web")
    copied = {part: {OWNER_ID: live["metadata"][part][OWNER_ID]} for part in ("labels", "annotations")}
    await user.apply(yaml.safe_load(deployment("web")) | {"metadata": {"name": "copy"} | copied})
    for name, text in (("elsewhere", "default/app/Deployment/web"), ("invalid", "../../Deployment/web")):
        meta = {"name": name, "namespace": "kube-system", "labels": {WATCHES_DELETION: "true"}}
        meta["annotations"] = {WATCHES_DELETION: text}
        await user.apply({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": meta})
    await asyncio.sleep(QUIET_AFTER)
    assert count_passes(cluster) == before
    assert await user.get("Lease", "invalid", namespace="kube-system") is None


async def test_the_mode_observe_writes_nothing(cluster, user) -> None:
    await deploy_ready_workload(cluster)
    await cluster.restart_hooks(mode="observe")
    cluster.requests.clear()
    await user.set_status("Deployment", "web", availableReplicas=0, readyReplicas=0)
    await asyncio.sleep(QUIET_AFTER)
    assert {method for method, _ in cluster.requests} <= {"GET"}


@pytest.mark.parametrize("body", [{}, {"object": []}, {"object": {"kind": "Deployment", "metadata": {"name": 1}}}])
async def test_the_wake_webhook_refuses_an_invalid_body_and_does_not_exist_for_blueprints(cluster, body) -> None:
    assert (await cluster.client.post(f"http://{HOOKS}/v2/components/wake", json=body)).status_code == 400
    assert (await cluster.client.post(f"http://{HOOKS}/v2/blueprints/wake", json=body)).status_code == 404
