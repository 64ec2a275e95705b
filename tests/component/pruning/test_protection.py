"""Tests that delete policies, Namespaces, re-creations and moves delete nothing by accident."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import DELETE_POLICY, RESOURCE_POLICY
from tests.support.component.app import job, manifest
from tests.support.component.plans import plan
from tests.support.component.rollbacks import claim
from tests.support.component.scenarios_protection import (
    SCENARIOS,
    change_manifests,
    delete_with_blueprint,
    deploy,
    live_uid,
    namespace,
)
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, without_permissions

pytestmark = pytest.mark.core


@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_shared_protection_scenario_succeeds(user, name) -> None:
    await SCENARIOS[name](user, name)


@pytest.mark.parametrize(
    "policies", [{}, {"update_policy": "replace"}, {"update_policy": "ssa-merge"}, {"drift": "correct"}], ids=str
)
async def test_an_orphan_or_keep_annotation_that_was_set_by_hand_survives_updates(user, policies) -> None:
    await deploy(user, "app", config_map("data", **policies), config_map("other"))
    for annotation in ({DELETE_POLICY: "orphan"}, {RESOURCE_POLICY: "keep"}):  # our annotation, and that of Helm
        await user.annotate("ConfigMap", "data", annotation)
        edit = config_map("data", text=str(annotation), **policies)
        assert not (await plan(user, blueprint("app", edit, config_map("other")))).says(f"{DELETE_POLICY}: orphan")
        await change_manifests(user, "app", edit, config_map("other"))
    await user.clock.sleep(30)
    live = await user.live("ConfigMap", "data")
    assert {DELETE_POLICY, RESOURCE_POLICY} <= live["metadata"]["annotations"].keys()
    await user.clock.sleep(30)
    await change_manifests(user, "app", config_map("other"))
    assert await user.live("ConfigMap", "data") == live


async def test_an_adopted_namespace_is_kept_when_the_manifests_drop_it_a_second_time(user) -> None:
    await deploy(user, "app", config_map("data"))
    await user.apply(namespace("shop"))
    for _ in range(2):
        await change_manifests(user, "app", config_map("data"), namespace("shop"))
        await change_manifests(user, "app", config_map("data"))
        await user.clock.sleep(30)
        assert await live_uid(user, "Namespace", "shop")  # None if the object is gone or being deleted


@pytest.mark.quick
async def test_a_pvc_is_recreated_by_its_own_update_policy_but_not_by_that_of_the_component(user) -> None:
    await deploy(user, "app", claim("data"), updatePolicy="Recreate")
    before = await live_uid(user, "PersistentVolumeClaim", "data")
    await change_manifests(user, "app", claim("data", "2Gi"))
    assert await live_uid(user, "PersistentVolumeClaim", "data") == before
    await change_manifests(user, "app", claim("data", "3Gi", update_policy="recreate"))
    assert await live_uid(user, "PersistentVolumeClaim", "data") != before


async def test_a_job_runs_again_and_is_purged_although_the_spec_says_orphan(user) -> None:
    others = [job("once", purge_order=0), config_map("data", purge_order=0)]  # purged: deleted at the end of wave 0
    await deploy(user, "app", job("hook", update_policy="recreate"), *others, deletePolicy="Orphan")
    before = await live_uid(user, "Job", "hook")
    await change_manifests(user, "app", job("hook", "example.org/job:2", update_policy="recreate"), *others)
    assert await live_uid(user, "Job", "hook") not in (None, before)
    assert not await live_uid(user, "Job", "once")
    assert await live_uid(user, "ConfigMap", "data")


@pytest.mark.quick
async def test_a_namespace_whose_contents_cannot_be_listed_blocks_the_deletion(cluster, user) -> None:
    await deploy(user, "app", namespace("shop"))
    forbidden = inject(cluster.net, KUBE_FOR_HOOKS, without_permissions, matching(path="/namespaces/shop/secrets$"))
    await user.delete("Component", "app")
    assert "delete-policy=orphan" in await user.until_status("Deleting", "cannot check what is in it")
    assert await live_uid(user, "Namespace", "shop")
    forbidden.remove()
    await user.until_gone("Namespace", "shop")


@pytest.mark.quick
async def test_a_namespace_that_is_older_than_the_component_is_kept_without_the_field_adopted(cluster, user) -> None:
    """`adopted` in the inventory marks an object that existed before. A stored status may lack that field."""
    await user.apply(namespace("shop"))
    await cluster.clock.sleep(2)
    await deploy(user, "app", namespace("shop"))
    (item,) = (await user.status())["inventory"]
    del item["adopted"]
    await user.set_status("Component", "app", inventory=[item])
    await delete_with_blueprint(user, "app")  # deletes the Component first, and waits until both are gone
    assert await live_uid(user, "Namespace", "shop")


async def test_a_namespace_that_contains_another_component_is_kept(user) -> None:
    await deploy(user, "app", namespace("shop"))
    guest = component("guest", suspend=True)
    guest["metadata"]["namespace"] = "shop"
    await user.apply(guest)
    await delete_with_blueprint(user, "app")
    assert await live_uid(user, "Component", "guest", "shop")


async def test_a_namespace_is_kept_for_a_protected_pvc_that_has_a_controller(user) -> None:
    await deploy(user, "app", namespace("shop"))
    uid = (await user.apply(config_map("owner", namespace="shop")))["metadata"]["uid"]
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": uid, "controller": True}
    protected = yaml.safe_load(claim("data", delete_policy="orphan"))
    protected["metadata"] |= {"namespace": "shop", "ownerReferences": [owner]}
    await user.apply(protected)
    await delete_with_blueprint(user, "app")
    assert await live_uid(user, "PersistentVolumeClaim", "data", "shop")


async def test_objects_with_labels_copied_from_a_dependent_do_not_prevent_deleting_a_namespace(user) -> None:
    """Controllers copy the labels and annotations of an object to the objects that they derive from it."""
    await deploy(user, "app", namespace("shop"), config_map("data", namespace="shop"))
    meta = (await user.live("ConfigMap", "data", namespace="shop"))["metadata"]
    owner = {"apiVersion": "v1", "kind": "Pod", "name": "other", "uid": "1", "controller": True}
    copied = {name: meta[name] for name in ("namespace", "labels", "annotations")}
    await user.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": copied | {"name": "a", "ownerReferences": [owner]}}
    )
    await user.apply({"apiVersion": "v1", "kind": "Endpoints", "metadata": copied | {"name": "a"}})
    await delete_with_blueprint(user, "app")
    assert await user.get("Namespace", "shop") is None


async def test_a_moved_object_is_kept_if_its_placeholder_is_removed_before_the_object_is_released(user) -> None:
    """A placeholder is a manifest with the annotation `moved`: the Component gives up the object to another."""
    await deploy(user, "app", config_map("data"))
    waiting = job("slow", ready_after="never")
    await change_manifests(
        user, "app", waiting, manifest("ConfigMap", "data", moved="true"), state="Processing", text="slow"
    )
    await change_manifests(user, "app", config_map("other"))
    assert await live_uid(user, "ConfigMap", "data")


async def test_confirm_data_guards_pruning_but_not_deletion_and_an_unknown_prune_value_is_an_error(user) -> None:
    """With `confirm-data`, an object with data is pruned only after a confirmation, which the message advises."""
    await deploy(user, "app", claim("data"), claim("logs"), annotations={"prune": "confirm-data"})
    await change_manifests(user, "app", claim("data"), text="PersistentVolumeClaim/default/logs@")
    await user.annotate("Component", "app", {"component-operator.cs.sap.com/prune": "ask"})
    await user.until_status("Error", "expected one of automatic, confirm-data")
    assert await live_uid(user, "PersistentVolumeClaim", "logs")
    await delete_with_blueprint(user, "app")
    assert [await live_uid(user, "PersistentVolumeClaim", name) for name in ("data", "logs")] == [None, None]


async def test_a_delete_policy_that_only_the_new_manifest_has_prevents_the_recreation(user) -> None:
    await deploy(user, "app", config_map("data"), updatePolicy="Recreate")
    before = await live_uid(user, "ConfigMap", "data")
    await change_manifests(user, "app", config_map("data", delete_policy="orphan-on-delete"))
    assert await live_uid(user, "ConfigMap", "data") == before


async def test_a_plan_shows_what_waits_for_confirmation_and_what_is_kept(user) -> None:
    objects = claim("data"), config_map("plain"), config_map("goes")
    await deploy(user, "app", *objects, annotations={"prune": "confirm-data"})
    output = await plan(user, blueprint("app", manifest("ConfigMap", "goes", moved="true")))
    assert output.verbs == {"data": "hold", "plain": "delete", "goes": "orphan"}  # the action for each object
    # A confirmation names an object with the last eight characters of its UID.
    assert output.says(
        f"PersistentVolumeClaim/default/data@{(await live_uid(user, 'PersistentVolumeClaim', 'data'))[-8:]}"
    )


async def test_without_permission_for_leases_there_is_a_warning_and_no_deletion(cluster, user) -> None:
    """The operator needs the Component's Lease to recognize a deletion with `--cascade=orphan`."""
    inject(cluster.net, KUBE_FOR_HOOKS, without_permissions, matching(path="/leases"))
    await deploy(user, "app", config_map("data"))
    await user.delete("Component", "app")
    await user.until_status("Error", "check for --cascade=orphan")
    assert await live_uid(user, "ConfigMap", "data")
    assert await user.events(reason="NoLease")
