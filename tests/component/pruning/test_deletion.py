"""Tests the deletion of a Component: which objects are deleted in which order, and which are kept."""

from __future__ import annotations

import pytest

from hooks.component.model.names import OWNER_ID
from tests.support.component.app import job, manifest
from tests.support.component.scenarios_ownership import crd_is_kept_until_component_is_deleted, foreign_instance
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object
from tests.support.types import Object

pytestmark = pytest.mark.core

GROUP = "shop.example.com"
CRD = ("CustomResourceDefinition", f"widgets.{GROUP}")
ADD_FINALIZER = {"metadata": {"finalizers": ["example.com/somebody"]}}
SHOP_NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
REMOVE_FINALIZERS = {"metadata": {"finalizers": None}}


@pytest.mark.component_scenario(71)
async def test_a_foreign_instance_of_a_crd_blocks_the_deletion(user) -> None:
    await foreign_instance(user)  # the scenario: a custom object that the Component does not manage


@pytest.mark.component_scenario(74)
async def test_a_crd_that_is_left_behind_can_be_deleted_by_hand(user) -> None:
    await crd_is_kept_until_component_is_deleted(user)  # a finalizer keeps the deleted CRD until then


async def existing_config_maps(user: User, *names: str) -> list[str]:
    return [name for name in names if await user.get("ConfigMap", name)]


@pytest.mark.component_scenario(69)
async def test_objects_are_deleted_wave_by_wave(user) -> None:
    names = ("first", "second", "third")
    await user.install(*(config_map(name, delete_order=n) for n, name in enumerate(names, start=-1)))
    for name in names:
        await user.patch("ConfigMap", name, ADD_FINALIZER)
    await user.delete("Component", "app")
    for number, name in enumerate(names):
        message = await user.until_state("Deleting/DeletionProcessing", "app", f"ConfigMap default/{name}")
        assert "example.com/somebody" in message
        await user.clock.sleep(5)
        terminating = [
            item for item in names[number:] if "deletionTimestamp" in (await user.live("ConfigMap", item))["metadata"]
        ]
        assert terminating == [name]
        await user.patch("ConfigMap", name, REMOVE_FINALIZERS)
    await user.until_gone("Component", "app")


@pytest.mark.component_scenario(70)
async def test_a_namespace_is_deleted_after_its_contents(user) -> None:
    namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
    await user.install(namespace, config_map("inside", namespace="shop"))
    await user.patch("ConfigMap", "inside", ADD_FINALIZER, namespace="shop")
    await user.delete("Component", "app")
    await user.until_state("Deleting/DeletionProcessing", "app", "ConfigMap shop/inside")
    assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
    await user.patch("ConfigMap", "inside", REMOVE_FINALIZERS, namespace="shop")
    await user.until_gone("Component", "app")
    await user.until_gone("Namespace", "shop")


@pytest.mark.component_scenario(72)
async def test_a_foreign_instance_of_a_crd_does_not_block_an_orphaning_deletion(user) -> None:
    await user.install(crd_manifest(GROUP), config_map("kept"), deletePolicy="Orphan")
    await user.apply(custom_object(GROUP, "foreign"))
    await user.delete_and_wait("Component", "app")
    assert await user.get(*CRD)
    assert await user.get("Widget", "foreign")
    assert await user.get("ConfigMap", "kept")


@pytest.mark.component_scenario(73)
async def test_an_instance_of_an_additional_managed_type_blocks_the_deletion(user) -> None:
    await user.apply(crd_manifest("a.b.x.io", "Deep"), crd_manifest("x.io", "Flat"))
    await user.apply(custom_object("a.b.x.io", "deep", "Deep"), custom_object("x.io", "flat", "Flat"))
    # Objects of these types block the deletion unless the Component owns them. `*.x.io` does not match `x.io`.
    await user.install(config_map("one"), additionalManagedTypes=[{"group": "*.x.io", "kind": "*"}])
    await user.delete("Component", "app")
    message = await user.until_state("Deleting/DeletionBlocked", "app", "Deep default/deep")
    assert "spec.additionalManagedTypes" in message
    assert await user.get("ConfigMap", "one")
    await user.delete("Deep", "deep")
    await user.until_gone("Component", "app")
    assert await user.get("Flat", "flat")


async def test_a_wildcard_in_additional_managed_types_does_not_select_the_component_itself(user) -> None:
    await user.install(additionalManagedTypes=[{"group": "*.sap.com", "kind": "*"}])  # matches the Component's group
    await user.delete_and_wait("Component", "app")


@pytest.mark.component_scenario(75)
async def test_a_suspended_component_applies_nothing_but_can_be_deleted(user) -> None:
    await user.install(config_map("one"))
    await user.apply(component("app", suspend=True), blueprint("app", config_map("two")))
    await user.until_state("Pending/Suspended", "app")
    await user.clock.sleep(30)
    assert await existing_config_maps(user, "one", "two") == ["one"]
    await user.delete_and_wait("Component", "app")
    assert await existing_config_maps(user, "one", "two") == []


@pytest.mark.parametrize("foreign_finalizer", ["example.com/somebody", "metacontroller.io/decoratorcontroller-backup"])
@pytest.mark.component_scenario(76)
async def test_a_foreign_finalizer_on_the_component_blocks_the_deletion_of_its_objects(user, foreign_finalizer) -> None:
    await user.install(config_map("one"))
    finalizers = (await user.live("Component", "app"))["metadata"]["finalizers"]
    await user.patch("Component", "app", {"metadata": {"finalizers": [*finalizers, foreign_finalizer]}})
    await user.delete("Component", "app")
    await user.until_state("Deleting/DeletionBlocked", "app", foreign_finalizer)
    assert "deletionTimestamp" not in (await user.live("ConfigMap", "one"))["metadata"]
    await user.patch("Component", "app", {"metadata": {"finalizers": finalizers}})
    await user.until_gone("Component", "app")
    assert await existing_config_maps(user, "one") == []


@pytest.mark.component_scenario(78)
async def test_an_object_that_somebody_else_created_again_is_not_deleted(user) -> None:
    await user.install(config_map("one", delete_order=-1), config_map("last"))
    await user.patch("ConfigMap", "last", ADD_FINALIZER)
    await user.delete("Component", "app")
    await user.until_state("Deleting", "app", "ConfigMap default/last")
    await user.apply(config_map("one", text="by somebody else"))
    await user.patch("ConfigMap", "last", REMOVE_FINALIZERS)
    await user.until_gone("Component", "app")
    assert OWNER_ID not in (await user.live("ConfigMap", "one"))["metadata"].get("labels", {})


async def test_a_component_that_never_became_ready_can_be_deleted(user) -> None:
    hanging = job("job", ready_after="never")
    await user.apply(blueprint("app", hanging, config_map("later", apply_order=1)), component("app"))
    await user.apply(component("without-source"))
    await user.until_state("Processing", "app", "Job default/job")
    await user.until_state("Pending", "without-source")
    await user.delete("Component", "app")
    await user.delete("Component", "without-source")
    await user.until_gone("Component", "app")
    await user.until_gone("Component", "without-source")
    assert await user.get("Job", "job") is None


def component_in_shop(*manifests: str) -> list[Object]:
    """Returns the Namespace `shop` with a Component in it."""
    objects = [blueprint("app", *manifests), component("app")]
    return [SHOP_NAMESPACE, *({**each, "metadata": {"name": "app", "namespace": "shop"}} for each in objects)]


async def test_the_namespace_of_the_component_is_not_pruned_but_is_deleted_with_it(user) -> None:
    namespace = manifest("Namespace", "shop", delete_policy="delete")  # it is older than the Component
    await user.apply(*component_in_shop(namespace, config_map("inside")))
    await user.until(lambda: user.get("ConfigMap", "inside", namespace="shop"))
    await user.clock.sleep(5)
    await user.apply(*component_in_shop(config_map("inside")))
    await user.clock.sleep(5)
    (condition,) = (await user.live("Component", "app", namespace="shop"))["status"]["conditions"]
    assert condition["message"].startswith("Namespace shop is no longer in the manifests, but this Component is in")
    assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
    await user.delete_and_wait("Component", "app", namespace="shop")
    await user.until_gone("Namespace", "shop")


async def test_a_deleted_namespace_deletes_the_component_in_it_and_is_recreated_if_another_needs_it(user) -> None:
    await user.apply(*component_in_shop(config_map("inside"), config_map("outside", namespace="other")))
    await user.until(lambda: user.get("ConfigMap", "outside", namespace="other"))
    await user.install(config_map("two", namespace="other"), requeueInterval="10s")
    await user.delete("Namespace", "other")
    await user.delete_and_wait("Namespace", "shop")
    await user.until(lambda: user.get("ConfigMap", "two", namespace="other"))
    assert await user.get("ConfigMap", "outside", namespace="other") is None


async def test_an_edited_inventory_neither_loses_an_object_nor_deletes_a_foreign_one(user) -> None:
    await user.apply(config_map("foreign"), blueprint("app", config_map("one")))
    await user.apply(component("app", requeueInterval="10s"))
    await user.until_state("Ready", "app")
    (item,) = (await user.live("Component", "app"))["status"]["inventory"]
    for inventory in (None, [{**item, "name": "foreign"}]):
        await user.set_status("Component", "app", inventory=inventory)
        await user.clock.sleep(20)
    await user.delete_and_wait("Component", "app")
    assert await existing_config_maps(user, "one", "foreign") == ["foreign"]


async def test_the_namespace_and_the_crd_of_a_kept_object_are_kept_too(user) -> None:
    namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
    kept = config_map("data", "shop", delete_policy="orphan"), custom_object(GROUP, "kept", delete_policy="orphan")
    await user.install(namespace, crd_manifest(GROUP), *kept, config_map("other", namespace="shop"))
    await user.delete_and_wait("Component", "app")
    await user.clock.sleep(5)
    assert await user.get("ConfigMap", "data", namespace="shop")
    assert await user.get("ConfigMap", "other", namespace="shop") is None
    assert await user.get("Widget", "kept")
    await user.delete_and_wait(*CRD)
