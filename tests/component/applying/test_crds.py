"""Tests CRDs ("definitions") in Components. They need care, since deleting a CRD deletes all its instances."""

from __future__ import annotations

import pytest

from hooks.component.model.names import OWNER_ID, SAP_OPERATOR_NAME  # the latter is the finalizer on managed CRDs
from tests.support.component.app import AppUser
from tests.support.component.user import blueprint, component, config_map, crd_manifest, custom_object
from tests.support.types import Object

GROUP = "shop.example.com"
WIDGET_CRD = ("CustomResourceDefinition", f"widgets.{GROUP}")


async def test_a_definition_that_moved_to_another_component_does_not_block_the_deletion_of_the_old_component(
    user,
) -> None:
    await user.apply(blueprint("old", crd_manifest(GROUP), config_map("old")), component("old"))
    await user.until_state("Ready", "old")
    await user.apply(blueprint("new", crd_manifest(GROUP), custom_object(GROUP, "one")))  # the Widget `one`
    await user.apply(component("new", adoptionPolicy="Always"))
    await user.until_state("Ready", "new")
    await user.delete_and_wait("Component", "old")
    assert await user.get("Widget", "one")
    assert SAP_OPERATOR_NAME in (await user.live(*WIDGET_CRD))["metadata"]["finalizers"], (
        "it protects the objects of the new owner"
    )


async def test_a_definition_whose_owner_label_was_removed_is_kept_and_can_be_deleted_by_hand(user) -> None:
    await user.install(crd_manifest(GROUP))
    await user.patch(*WIDGET_CRD, {"metadata": {"labels": {OWNER_ID: None}}})
    await user.delete_and_wait("Component", "app")
    await user.delete_and_wait(*WIDGET_CRD)


async def _until_recreated(user: AppUser, old: Object) -> None:
    """Waits until a new definition has replaced the old one, and the Component is ready."""
    await user.until_live(*WIDGET_CRD, lambda live: live["metadata"]["uid"] != old["metadata"]["uid"])
    await user.until_state("Ready", "app")


async def test_a_definition_can_be_recreated(user) -> None:
    await user.install(crd_manifest(GROUP, update_policy="recreate"))
    before = await user.live(*WIDGET_CRD)
    await user.apply(blueprint("app", crd_manifest(GROUP, update_policy="recreate", delete_order=1)))
    await _until_recreated(user, before)


async def test_a_definition_deleted_by_hand_comes_back_with_its_instances(user) -> None:
    await user.install(crd_manifest(GROUP), custom_object(GROUP, "one"), requeueInterval="10s")
    before = await user.live(*WIDGET_CRD)
    await user.delete(*WIDGET_CRD)
    await _until_recreated(user, before)
    assert await user.get("Widget", "one")


async def test_a_definition_and_its_instances_are_gone_within_seconds(user) -> None:
    await user.install(crd_manifest(GROUP), custom_object(GROUP, "one"))
    await user.delete("Component", "app")
    await user.until_gone("Component", "app", within=5)


@pytest.mark.quick
async def test_a_foreign_object_with_a_copied_owner_label_is_not_deleted(user) -> None:
    await user.install(crd_manifest(GROUP), config_map("controller"))
    labels = (await user.live(*WIDGET_CRD))["metadata"]["labels"]
    copied = {"name": "copied", "labels": labels}
    await user.apply({"apiVersion": f"{GROUP}/v1", "kind": "Widget", "metadata": copied})
    await user.delete("Component", "app")
    await user.until_state("Deleting", "app", "Widget default/copied")
    assert "deletionTimestamp" not in (await user.live("Widget", "copied"))["metadata"]
    assert await user.get("ConfigMap", "controller"), "the Widget may need it for its finalizers"
    await user.delete("Widget", "copied")
    await user.until_gone("Component", "app")
