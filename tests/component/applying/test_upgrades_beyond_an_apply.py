"""Upgrades that need more than an apply. tests/e2e/test_component_upgrades.py compares them with the real Helm."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.controllers.customize import CONFIG_POLL  # seconds between passes with a restart policy
from hooks.component.model.names import CONFIG_DIGESTS, RESTART_POLICY  # names of annotations
from tests.support.component.app import WIDGET_GROUP, AppUser, job, manifest, widget
from tests.support.component.plans import plan
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, roll_back  # spec fields: history, 20 s timeout
from tests.support.component.runs import hook_job, start_new_revision
from tests.support.component.scenarios_protection import change_manifests, deploy, live_uid
from tests.support.component.scenarios_transitions import create_owned_claim, reapply
from tests.support.component.upgrades import (
    PVC,
    autoscaler,
    claim_spec,
    database_stateful_set,  # the StatefulSet `db` with the volume `data`, of 1Gi by default
    pod_mounting,  # a Pod spec with this PVC
    pod_using,  # a Pod spec that uses the given ConfigMap, Secret or image tag
    scale,
    size_of,
    storage_class,
    workload,  # a Deployment
)
from tests.support.component.user import blueprint, config_map, crd_manifest, secret
from tests.support.rendering import chart
from tests.support.types import MERGE_PATCH_HEADERS, Object

RANDOM = "{{ randAlphaNum 8 | lower }}"  # charts put such a value into a Pod template to restart at each upgrade
PASSWORD = "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {password: '{{ randAlphaNum 16 }}'}}"
CHART_WITH_RANDOM_VALUES = chart(
    web=workload("web", pod_annotations={"rollme": RANDOM}), key=PASSWORD, job=job(f"migrate-{RANDOM}")
)
RESTART_ON_CONFIG_CHANGE = {"annotations": {"restart-policy": "on-config-change"}}
RECREATE = {"strategy": {"type": "Recreate"}}
DELETES_CLAIMS = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}


async def spec_of(user: AppUser, name: str = "web", kind: str = "Deployment") -> Object:
    return (await user.live(kind, name))["spec"]


async def pod_template(user: AppUser) -> Object:
    return (await spec_of(user))["template"]


async def forget_rules_version(user: AppUser) -> None:
    """Makes the running operation look as if an older operator had begun it, so that newer rules do not apply."""
    await user.set_status("Component", "app", operation={"rulesVersion": None})


async def test_random_pod_annotations_and_job_names_change_with_each_upgrade_and_passwords_do_not(user, runs) -> None:
    templates, passwords = [], []
    for number in (1, 2, 3):
        await user.install_files(
            CHART_WITH_RANDOM_VALUES, as_revision=number, values={"n": number}, **WITH_QUICK_ROLLBACK
        )
        templates.append(str(await pod_template(user)))
        passwords.append(str((await user.live("Secret", "key"))["data"]))
    # The fixture `runs` records Jobs and Pods. `take_started` returns those that have started since its last call.
    assert (len(set(templates)), len(set(passwords)), len(set(runs.take_started()))) == (3, 1, 3)

    await user.restart_hooks()
    await start_new_revision(user)  # changes only an annotation of the Component
    await user.until_ready(revision=4)
    assert (str(await pod_template(user)), runs.take_started()) == (templates[-1], [])
    await roll_back(user, revision=2)  # requests a rollback and waits for its end; the default is revision 1
    assert str(await pod_template(user)) == templates[1]


async def test_an_upgrade_that_an_older_operator_began_keeps_its_random_values(user) -> None:
    files = chart(
        web=workload("web", pod_annotations={"rollme": RANDOM}), hook=hook_job("slow", "pre-upgrade", takes="20s")
    )
    await user.install_files(files, values={"n": 1})
    before = await pod_template(user)
    await user.deploy_files(files, values={"n": 2})
    await user.until_status("Processing", "Job default/slow has not finished")
    await forget_rules_version(user)
    await user.restart_hooks()
    await user.until_ready(revision=2)
    assert await pod_template(user) == before


@pytest.mark.core
async def test_a_workload_restarts_once_when_its_config_changes(user) -> None:
    web = workload("web", pod_using(config_map="conf", secret="connection"))
    await user.apply(secret("connection", password="one"))
    await deploy(user, "app", config_map("conf"), config_map("other"), web)
    first = await pod_template(user)
    await user.annotate("Component", "app", {RESTART_POLICY: "on-config-change"})
    await user.until_live("Deployment", "web", lambda live: CONFIG_DIGESTS in live["metadata"]["annotations"])
    await change_manifests(user, "app", config_map("conf"), config_map("other", text="new"), web)
    assert await pod_template(user) == first

    generation = (await user.live("Deployment", "web"))["metadata"]["generation"]
    web = workload("web", pod_using(config_map="conf", secret="connection", image="2"))
    await change_manifests(user, "app", config_map("conf", text="new"), web)
    assert (await user.live("Deployment", "web"))["metadata"]["generation"] == generation + 1

    second = await pod_template(user)
    await user.apply(secret("connection", password="two"))
    await user.until_live("Deployment", "web", lambda live: live["spec"]["template"] != second, within=CONFIG_POLL + 10)

    third = await pod_template(user)
    await user.delete("Secret", "connection")
    await reapply(user, "app")  # makes the operator apply all objects again, and waits for that
    await user.annotate("Component", "app", {RESTART_POLICY: None})
    await reapply(user, "app")
    assert await pod_template(user) == third


async def test_a_rolled_back_config_map_and_a_new_optional_secret_restart_the_workload(user) -> None:
    web, exempt = (
        workload(name, pod_using(config_map="conf", secret="late", optional=True)) for name in ("web", "exempt")
    )
    exempt = exempt.replace("annotations: {}\n  name:", f"annotations: {{{RESTART_POLICY}: never}}\n  name:")
    await deploy(user, "app", config_map("conf"), web, exempt, **RESTART_ON_CONFIG_CHANGE, **WITH_QUICK_ROLLBACK)
    pod_templates = [await pod_template(user)]
    await change_manifests(user, "app", config_map("conf", text="new"), web, exempt)
    pod_templates.append(await pod_template(user))
    await roll_back(user)
    pod_templates.append(await pod_template(user))
    await user.apply(secret("late", key="value"))
    await user.until_live(
        "Deployment", "web", lambda live: live["spec"]["template"] != pod_templates[-1], within=CONFIG_POLL + 10
    )
    assert len(set(map(str, pod_templates))) == 3  # the rollback restarts the Pods too
    assert (await user.live("Deployment", "exempt"))["metadata"]["generation"] == 1


@pytest.mark.core
async def test_an_autoscaler_owns_the_replicas_while_it_is_in_the_manifests(user) -> None:
    await deploy(user, "app", workload("web", spec={"replicas": 4}))
    await change_manifests(user, "app", workload("web"), autoscaler("web"))
    assert (await spec_of(user))["replicas"] == 4
    await scale(user, "deployments", "web", replicas=6)
    await change_manifests(user, "app", workload("web", pod_using(image="2"), spec={"replicas": 2}), autoscaler("web"))
    await reapply(user, "app")
    assert (await spec_of(user))["replicas"] == 6
    await change_manifests(user, "app", workload("web", spec={"replicas": 0}), autoscaler("web"))
    assert (await spec_of(user))["replicas"] == 0
    await change_manifests(user, "app", workload("web", spec={"replicas": 2}), autoscaler("web"))
    await scale(user, "deployments", "web", replicas=6)
    await change_manifests(user, "app", workload("web", spec={"replicas": 3}))
    assert (await spec_of(user))["replicas"] == 3


async def test_an_autoscaler_outside_the_manifests_owns_the_replicas_as_long_as_it_exists(user) -> None:
    await deploy(user, "app", workload("web", spec={"replicas": 2}), **WITH_QUICK_ROLLBACK)
    await user.apply(autoscaler("web"))
    await scale(user, "deployments", "web", replicas=6)
    await change_manifests(user, "app", workload("web", pod_using(image="2"), spec={"replicas": 2}))
    await roll_back(user)
    assert (await spec_of(user))["replicas"] == 6
    await user.delete("HorizontalPodAutoscaler", "web")
    await change_manifests(user, "app", workload("web", pod_using(image="3"), spec={"replicas": 2}))
    assert (await spec_of(user))["replicas"] == 2


async def deploy_scaled_database(user: AppUser, **spec: object) -> None:
    """Deploys a StatefulSet that deletes its PVCs, and that somebody has scaled and restarted."""
    await deploy(user, "app", database_stateful_set(**DELETES_CLAIMS), config_map("conf"), **spec)
    await scale(user, "statefulsets", "db", replicas=2)
    path = "/apis/apps/v1/namespaces/default/statefulsets/db?fieldManager=reloader"
    restart = {"spec": {"template": {"metadata": {"annotations": {"restartedAt": "noon"}}}}}
    await user.client.patch(path, json=restart, headers=MERGE_PATCH_HEADERS)
    for name in ("data-db-0", "data-db-1", "data-db-7", "data-db-other"):
        await create_owned_claim(user, name, await user.live("StatefulSet", "db"))


async def claim_sizes(user: AppUser) -> list[str]:
    """Returns the sizes of the PVCs. `data-db-other` has no ordinal, so it is not of the StatefulSet."""
    return [size_of(await user.live(PVC, f"data-db-{name}")) for name in (0, 1, 7, "other")]


@pytest.mark.core
async def test_volumes_grow_and_a_rollback_keeps_their_size(user) -> None:
    await deploy_scaled_database(user, **WITH_QUICK_ROLLBACK)
    before = await spec_of(user, "db", "StatefulSet")
    output = await plan(user, blueprint("app", database_stateful_set("2Gi", **DELETES_CLAIMS), config_map("conf")))
    assert (output.code, output.verbs) == (0, {"db": "re-create"})
    assert output.says("keeps its Pods and PersistentVolumeClaims")
    assert await claim_sizes(user) == ["1Gi"] * 4

    await change_manifests(user, "app", database_stateful_set("2Gi", **DELETES_CLAIMS), config_map("conf"))
    await change_manifests(
        user, "app", database_stateful_set("2Gi", minReadySeconds=5, **DELETES_CLAIMS), config_map("other")
    )
    await roll_back(user)
    after = await spec_of(user, "db", "StatefulSet")
    assert await claim_sizes(user) == ["2Gi", "2Gi", "2Gi", "1Gi"]
    assert size_of(after.pop("volumeClaimTemplates")[0]) == "2Gi"
    assert after == {name: value for name, value in before.items() if name != "volumeClaimTemplates"}


async def test_a_recreated_stateful_set_keeps_its_replicas_although_the_operator_is_killed(cluster, user) -> None:
    await deploy_scaled_database(user)
    kills = []

    def kill(table: str, _) -> None:
        if table in ("statefulsets.apps", "persistentvolumeclaims"):
            kills.append(asyncio.ensure_future(user.restart_hooks()))

    cluster.api._store.observers.append(kill)  # the fake API calls its observers during each write
    await change_manifests(user, "app", database_stateful_set("2Gi", **DELETES_CLAIMS))
    assert await asyncio.gather(*kills), "the operator was killed at least once"
    await reapply(user, "app")
    after = await spec_of(user, "db", "StatefulSet")
    assert (after["replicas"], after["template"]["metadata"]["annotations"]) == (2, {"restartedAt": "noon"})
    assert await claim_sizes(user) == ["2Gi", "2Gi", "2Gi", "1Gi"]
    assert "carried" not in await user.inventory_entry("db")  # replicas and Pod annotations for the replacement


@pytest.mark.parametrize(
    ("manifest", "text"),
    [
        pytest.param(
            database_stateful_set("500Mi"),
            "cannot shrink: set it to at least 1Gi",
            marks=pytest.mark.quick,
            id="smaller",
        ),
        pytest.param(database_stateful_set("2Gi", serviceName="other"), "a field cannot be changed", id="immutable"),
        pytest.param(
            database_stateful_set("2Gi", minReadySeconds=5),
            "would reset a field in spec.ignoreFields",
            id="ignoreFields",
        ),
        pytest.param(
            database_stateful_set("2Gi", updateStrategy={"rollingUpdate": {"partition": 1}}).replace(
                "image: ", "image: new/"
            ),
            "would give the Pods below its partition the new revision",
            id="partition",
        ),
    ],
)
async def test_volumes_that_cannot_grow_are_left_alone(user, manifest, text) -> None:
    ignored = [{"paths": ["/spec/minReadySeconds"]}]
    await deploy(user, "app", database_stateful_set(minReadySeconds=1), config_map("conf"), ignoreFields=ignored)
    before = await user.live("StatefulSet", "db")
    await create_owned_claim(user, "data-db-0", before)
    manifest = manifest if "minReady" in manifest else manifest + "  minReadySeconds: 1\n"  # the installed value
    await change_manifests(user, "app", manifest, config_map("conf", text="new"), state="Error", text=text)
    assert await user.live("StatefulSet", "db") == before
    assert size_of(await user.live(PVC, "data-db-0")) == "1Gi"
    if "changed" not in text:  # the operator itself refuses the other cases, before its first write
        assert (await user.live("ConfigMap", "conf"))["data"] == {"text": "hello"}


@pytest.mark.parametrize(("text_if_found", "state"), [("first", "Ready"), ("later", "Error")])
async def test_volumes_grow_only_if_the_templates_do_not_depend_on_the_stateful_set(user, text_if_found, state) -> None:
    text = f'{{{{ if lookup "apps/v1" "StatefulSet" "default" "db" }}}}{text_if_found}{{{{ else }}}}first{{{{ end }}}}'
    conf = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: conf}}\ndata:\n  text: {text}"
    await user.install_files(chart(db=database_stateful_set(), conf=conf))
    before = await live_uid(user, "StatefulSet", "db")
    await user.deploy_files(chart(db=database_stateful_set("2Gi"), conf=conf))
    await (user.until_ready(2) if state == "Ready" else user.until_status(state, "the templates read it with lookup"))
    assert (await live_uid(user, "StatefulSet", "db") == before) == (state == "Error")


@pytest.mark.parametrize(
    "new_workload_options",
    [
        pytest.param({"spec": RECREATE}, marks=pytest.mark.core, id="Recreate strategy"),
        pytest.param({"pod": pod_mounting("data")}, id="mounts a PVC"),
        pytest.param({"pod": {"hostNetwork": True}}, id="host network"),
    ],
)
async def test_a_workload_is_pruned_early_if_its_successor_cannot_run_beside_it(user, new_workload_options) -> None:
    await deploy(user, "app", workload("old"), config_map("old"))
    await user.set_manifests(workload("new", ready_after="never", **new_workload_options))
    await user.until_gone("Deployment", "old")
    await user.until_status("Processing", "Deployment default/new is not ready")
    assert await live_uid(user, "ConfigMap", "old")  # it exists and is not being deleted


@pytest.mark.core
async def test_a_renamed_workload_replaces_the_old_one_early_only_if_its_pods_cannot_be_created(user) -> None:
    await deploy(user, "app", workload("old"), timeout="5s")
    await user.set_manifests(workload("new", ready_after="never"))
    await user.until_status("Error/Timeout", "scale Deployment default/old to 0")
    # As if a ResourceQuota refused the new Pods.
    quota = {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate"}
    await user.set_status("Deployment", "new", conditions=[quota])
    await user.until_gone("Deployment", "old")


@pytest.mark.parametrize("case", ["deletes PVCs", "orphan", "delete order", "finalizer", "older operator"])
async def test_nothing_is_pruned_early_that_may_still_be_needed(user, case) -> None:
    old = {
        "deletes PVCs": [database_stateful_set(**DELETES_CLAIMS)],
        "orphan": [workload("db", delete_policy="orphan")],
        "delete order": [workload("db", delete_order=1), config_map("first")],
        "finalizer": [workload("db"), widget("served")],
        "older operator": [workload("db")],
    }[case]
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await deploy(user, "app", *old, timeout="15s")
    if case == "finalizer":
        await user.patch("Widget", "served", {"metadata": {"finalizers": ["example.org/db"]}})
    await user.set_manifests(workload("new", ready_after="never"))
    await user.until_status("Processing", "Deployment default/new is not ready")
    if case == "older operator":
        await forget_rules_version(user)
    await user.set_status("Deployment", "new", conditions=[{"type": "ReplicaFailure", "status": "True"}])
    await user.until_status("Error/Timeout")
    assert await live_uid(user, "StatefulSet" if case == "deletes PVCs" else "Deployment", "db")


@pytest.mark.parametrize(("mode", "state"), [("WaitForFirstConsumer", "Ready"), ("Immediate", "Error/Timeout")])
async def test_a_pvc_that_waits_for_its_first_pod_does_not_block_its_wave(user, mode, state) -> None:
    claim = manifest(PVC, "data", spec=claim_spec(storage_class="disks"), apply_order=-1, ready_after="never")
    await user.apply(storage_class("disks", volumeBindingMode=mode))
    await user.deploy(claim, workload("web", pod_mounting("data")), timeout="30s")
    await user.until_status(state)
    assert bool(await live_uid(user, "Deployment", "web")) == (state == "Ready")


async def test_a_namespace_of_a_chart_is_deleted_although_a_hook_ran_in_it(user) -> None:
    files = chart(space=manifest("Namespace", "shop"), hook=hook_job("first", "pre-install", policy="hook-succeeded"))
    await user.install_files(files, namespace="shop")
    await user.remove()
    await user.until_gone("Namespace", "shop")


async def test_a_paused_deployment_is_ready_only_if_its_manifest_pauses_it(user) -> None:
    await user.deploy(workload("web", ready_after="never"), timeout="30s")
    await user.until_live("Deployment", "web")
    await user.patch("Deployment", "web", {"spec": {"paused": True}})
    await user.until_status("Error/Timeout")
    await change_manifests(user, "app", workload("web", spec={"paused": True}, ready_after="never"))


async def test_an_observed_generation_that_is_a_string_of_digits_is_read_as_a_number(user) -> None:
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await user.deploy(widget("rollout", status_hint="has-observed-generation"))  # readiness requires that field
    await user.until_live("Widget", "rollout")
    await user.set_status("Widget", "rollout", observedGeneration="0")
    await user.until_status("Processing", "has not yet seen the latest change")
    await user.set_status("Widget", "rollout", observedGeneration="1")
    await user.until_ready()
