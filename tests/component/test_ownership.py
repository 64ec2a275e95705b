"""Namespaces, owners and adoption."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.engine.observe.ownership import owner_id
from hooks.component.model.names import OWNER_ID
from tests.support.component.running import running_user
from tests.support.component.scenarios_ownership import (
    existing_object,
    missing_namespace,
    object_of_another_component,
    scopes,
    secret_as_text,
)
from tests.support.component.user import blueprint, component, config_map


@pytest.mark.component_scenario(61)
async def test_secret_as_text() -> None:
    """`stringData` causes no endless updates (R#314)."""
    async with running_user() as user:
        await secret_as_text(user)


@pytest.mark.component_scenario(64)
async def test_missing_namespace() -> None:
    async with running_user() as user:
        await missing_namespace(user)


@pytest.mark.component_scenario(65)
async def test_scopes() -> None:
    async with running_user() as user:
        await scopes(user)


@pytest.mark.quick
@pytest.mark.component_scenario(66)
async def test_existing_object() -> None:
    async with running_user() as user:
        await existing_object(user)


@pytest.mark.quick
@pytest.mark.component_scenario(67)
async def test_object_of_another_component() -> None:
    async with running_user() as user:
        await object_of_another_component(user)


@pytest.mark.quick
@pytest.mark.component_scenario(62)
async def test_dropped_objects_go_last_and_follow_their_policy() -> None:
    """Unneeded objects are deleted last, in waves, and as their policy says (R#174, R#221)."""
    async with running_user() as user:
        kept = config_map("kept", delete_policy="orphan-on-apply")
        deleted = config_map("deleted", delete_policy="orphan-on-delete")
        await user.apply(blueprint("app", config_map("plain"), kept, deleted), component("app"))
        await user.until_state("Ready", "app")
        job = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: job, annotations: {simulated/ready-after: 20s}}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}
        """
        await user.apply(blueprint("app", job))
        await user.until_state("Processing", "app", "Job default/job")
        await user.clock.sleep(10)
        assert await user.get("ConfigMap", "plain"), "the remaining objects are not ready yet"
        await user.until_state("Ready", "app")
        assert [await user.get("ConfigMap", name) is None for name in ("plain", "kept", "deleted")] == [
            True,
            False,
            True,
        ]


@pytest.mark.component_scenario(63)
async def test_duplicate_object() -> None:
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("one")), component("app"))
        await user.until_state("Ready", "app")
        await user.apply(blueprint("app", config_map("one", text="new"), config_map("two"), config_map("two")))
        message = await user.until_state("Error", "app", "ConfigMap default/two")
        assert "duplicate object" in message
        assert (await user.live("ConfigMap", "one"))["data"] == {"text": "hello"}
        assert await user.get("ConfigMap", "two") is None


@pytest.mark.quick
@pytest.mark.component_scenario(68)
async def test_component_with_the_same_name_in_another_cluster() -> None:
    async with running_user() as user:
        other = owner_id("uid-of-the-other-cluster", "default", "app")
        labels, annotations = {OWNER_ID: other.label}, {OWNER_ID: other.text}
        metadata = {"name": "shared", "labels": labels, "annotations": annotations}
        await user.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"text": "other"}})
        await user.apply(blueprint("app", config_map("shared")), component("app"))
        await user.until_state("Error", "app", "Component default/app of the cluster uid-of-the-other-cluster")
        assert (await user.live("ConfigMap", "shared"))["data"] == {"text": "other"}


async def test_a_component_that_contains_another_one() -> None:
    async with running_user() as user:
        inner = yaml.safe_dump_all([blueprint("inner", config_map("one")), component("inner")])
        await user.apply(blueprint("outer", inner, config_map("later", apply_order=1)), component("outer"))
        await user.until_state("Ready", "outer")
        assert await user.get("ConfigMap", "one")
        await user.delete("Component", "outer")
        await user.until_gone("Component", "outer")
        assert [await user.get(kind, "inner") for kind in ("Component", "Blueprint")] == [None, None]
        assert await user.get("ConfigMap", "one") is None


async def test_a_conflict_names_the_other_component_and_gives_its_advice_once() -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"), config_map("b"))
        await user.until_ready()
        await user.apply(component("twin", sourceRef={"blueprint": {"name": "app"}}))
        message = await user.until_state("Error", "twin")
        assert message.startswith("ConfigMap default/a, ConfigMap default/b already exist and are owned by Component ")
        assert message.count("To move") == message.count("kubectl patch") == 1
