"""Namespaces, owners and adoption. The label and the annotation `OWNER_ID` name an object's cluster and Component."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import owner_id
from tests.support.component.app import job
from tests.support.component.scenarios_ownership import (
    existing_object,
    missing_namespace,
    object_of_another_component,
    only_namespaced_objects_get_the_namespace,
    secret_as_text,
)
from tests.support.component.user import blueprint, component, config_map


@pytest.mark.component_scenario(61)
async def test_a_secret_with_string_data_causes_no_endless_updates(user) -> None:
    await secret_as_text(user)


@pytest.mark.component_scenario(64)
async def test_a_missing_namespace_is_created_as_the_policy_says(user) -> None:
    await missing_namespace(user)


@pytest.mark.component_scenario(65)
async def test_only_namespaced_objects_get_the_target_namespace(user) -> None:
    await only_namespaced_objects_get_the_namespace(user)


@pytest.mark.quick
@pytest.mark.component_scenario(66)
async def test_an_existing_object_is_adopted_as_the_policy_says(user) -> None:
    await existing_object(user)


@pytest.mark.quick
@pytest.mark.component_scenario(67)
async def test_an_object_of_another_component_is_adopted_only_with_the_policy_always(user) -> None:
    await object_of_another_component(user)


@pytest.mark.quick
@pytest.mark.component_scenario(62)
async def test_dropped_objects_are_deleted_last_and_as_their_policy_says(user) -> None:
    kept = config_map("kept", delete_policy="orphan-on-apply")  # is kept when it is pruned
    deleted = config_map("deleted", delete_policy="orphan-on-delete")  # is kept only when the Component is deleted
    await user.install(config_map("plain"), kept, deleted)
    await user.set_manifests(job("job", ready_after="20s"))
    await user.until_state("Processing", "app", "Job default/job")
    await user.clock.sleep(10)
    assert await user.get("ConfigMap", "plain"), "the remaining objects are not ready yet"
    await user.until_state("Ready", "app")
    assert [name for name in ("plain", "kept", "deleted") if await user.get("ConfigMap", name)] == ["kept"]


@pytest.mark.component_scenario(63)
async def test_a_duplicate_object_is_an_error_and_nothing_is_applied(user) -> None:
    await user.install(config_map("one"))
    await user.apply(blueprint("app", config_map("one", text="new"), config_map("two"), config_map("two")))
    message = await user.until_state("Error", "app", "ConfigMap default/two")
    assert "duplicate object" in message
    assert (await user.live("ConfigMap", "one"))["data"] == {"text": "hello"}
    assert await user.get("ConfigMap", "two") is None


@pytest.mark.quick
@pytest.mark.component_scenario(68)
async def test_a_component_with_the_same_name_in_another_cluster_is_another_owner(user) -> None:
    other = owner_id("uid-of-the-other-cluster", "default", "app")  # `label` is a hash of `text`
    labels, annotations = {OWNER_ID: other.label}, {OWNER_ID: other.text}
    metadata = {"name": "shared", "labels": labels, "annotations": annotations}
    await user.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"text": "other"}})
    await user.apply(blueprint("app", config_map("shared")), component("app"))
    await user.until_state("Error", "app", "Component default/app of the cluster uid-of-the-other-cluster")
    assert (await user.live("ConfigMap", "shared"))["data"] == {"text": "other"}


async def test_a_component_that_is_restored_with_its_status_adopts_its_unchanged_objects(user) -> None:
    await user.install(config_map("one"))
    own, lost = (await user.live("ConfigMap", "one"))["metadata"]["labels"], owner_id("lost", "default", "app")
    restored = {"labels": {OWNER_ID: lost.label}, "annotations": {OWNER_ID: lost.text}}  # from the lost cluster
    await user.patch("ConfigMap", "one", {"metadata": restored})
    await user.patch("Component", "app", {"spec": {"adoptionPolicy": "Always"}})
    await user.until_state("Ready", "app")
    assert (await user.live("ConfigMap", "one"))["metadata"]["labels"] == own


async def test_a_component_applies_and_deletes_a_child_component(user) -> None:
    inner = yaml.safe_dump_all([blueprint("inner", config_map("one")), component("inner")])
    await user.apply(blueprint("outer", inner, config_map("later", apply_order=1)), component("outer"))
    await user.until_state("Ready", "outer")
    assert await user.get("ConfigMap", "one")
    await user.delete_and_wait("Component", "outer")
    assert [await user.get(kind, "inner") for kind in ("Component", "Blueprint")] == [None, None]
    assert await user.get("ConfigMap", "one") is None


async def test_a_conflict_names_the_other_component_and_gives_its_advice_once(user) -> None:
    await user.install(config_map("a"), config_map("b"))
    await user.apply(component("twin", sourceRef={"blueprint": {"name": "app"}}))
    message = await user.until_state("Error", "twin")
    assert message.startswith("ConfigMap default/a, ConfigMap default/b already exist and are owned by Component ")
    assert (message.count("kubectl label"), message.count("kubectl patch")) == (1, 0)  # it looks like a rename

    await user.apply(blueprint("other", config_map("a"), config_map("b")), component("other"))
    message = await user.until_state("Error", "other")
    assert message.count("To move") == message.count("kubectl patch") == 1
