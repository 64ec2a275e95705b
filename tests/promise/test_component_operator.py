"""The promises of component-operator.md that no other test proves. Most are proved in tests/component."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.app import deployment
from tests.support.component.recording import COMPONENTS_PATH
from tests.support.component.running import ComponentSystem, running_components, running_user
from tests.support.component.user import blueprint, component, config_map

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/"


def _written_config_maps(cluster: ComponentSystem, method: str) -> list[str]:
    """Returns the ConfigMaps that the operator has written with this method, in order."""
    return [path.removeprefix(CONFIG_MAPS) for verb, path in cluster.requests if verb == method and CONFIG_MAPS in path]


@pytest.mark.promise("CO-29")
async def test_one_blueprint_can_be_deployed_to_two_namespaces() -> None:
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("hello")))
        for name in ("one", "two"):
            await user.apply(component(name, sourceRef={"blueprint": {"name": "app"}}, namespace=f"apps-{name}"))
        for name in ("one", "two"):
            await user.until_state("Ready", name)
            await user.live("ConfigMap", "hello", f"apps-{name}")


@pytest.mark.promise("CO-32")
async def test_waves_are_applied_in_order_from_the_lowest_to_the_highest_allowed_number() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        orders = {"last": 32767, "late": 1, "early": -1, "first": -32768}
        await user.install(config_map("default"), *(config_map(name, apply_order=n) for name, n in orders.items()))
        assert _written_config_maps(cluster, "PATCH") == ["first", "early", "default", "late", "last"]


@pytest.mark.promise("CO-33")
async def test_updates_follow_the_waves_too() -> None:
    async with running_user() as user:
        manifests = [deployment("first"), deployment("second", apply_order=1)]
        await user.deploy(*manifests)
        for name in ("first", "second"):
            await user.until_live("Deployment", name)
            await user.mark_deployment_ready(name)
        await user.until_ready()
        await user.set_manifests(*(text.replace("app:1", "app:2") for text in manifests))  # a new image
        await user.until_live("Deployment", "first", lambda live: live["metadata"]["generation"] == 2)
        await asyncio.sleep(5)
        assert (await user.live("Deployment", "second"))["metadata"]["generation"] == 1
        await user.mark_deployment_ready("first")
        await user.until_live("Deployment", "second", lambda live: live["metadata"]["generation"] == 2)


@pytest.mark.promise("CO-41")
async def test_only_orphan_and_orphan_on_delete_keep_an_object_when_its_component_is_deleted() -> None:
    async with running_user() as user:
        policies = ("delete", "orphan", "orphan-on-apply", "orphan-on-delete")
        await user.install(*(config_map(policy, delete_policy=policy) for policy in policies))
        await user.remove()
        assert [policy for policy in policies if await user.get("ConfigMap", policy)] == ["orphan", "orphan-on-delete"]


@pytest.mark.promise("CO-43")
async def test_the_delete_order_does_not_follow_the_apply_order() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        orders = {"a": (1, 3), "b": (2, 1), "c": (3, 2)}  # apply order and delete order
        await user.install(*(config_map(name, apply_order=n, delete_order=m) for name, (n, m) in orders.items()))
        await user.remove()
        assert _written_config_maps(cluster, "PATCH") == ["a", "b", "c"]
        assert _written_config_maps(cluster, "DELETE") == ["b", "c", "a"]


@pytest.mark.promise("CO-54")
async def test_errors_are_retried_less_and_less_often() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.deploy(config_map("hello", apply_order="wrong"))
        await user.until_status("Error/Error")  # state/reason

        async def count_passes(seconds: float) -> int:
            """Returns how often the operator reads the Component in this time."""
            cluster.requests.clear()
            await asyncio.sleep(seconds)
            return cluster.requests.count(("GET", f"{COMPONENTS_PATH}/app"))

        # Each pause is as long as the error has lasted, from one second to five minutes.
        assert 5 <= await count_passes(60) <= 7  # in the first minute
        assert 1 <= await count_passes(600) <= 6  # in the next ten minutes


@pytest.mark.promise("CO-56")
async def test_a_suspended_component_continues_later() -> None:
    async with running_user() as user:
        await user.deploy(config_map("hello"), suspend=True)
        await user.until_status("Pending/Suspended")
        await asyncio.sleep(60)
        assert await user.get("ConfigMap", "hello") is None
        await user.patch("Component", "app", {"spec": {"suspend": False}})
        await user.until_ready(within=5)


@pytest.mark.promise("CO-64")
async def test_only_changed_manifests_are_applied() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.install(config_map("changed", text="1"), config_map("same"))
        cluster.requests.clear()
        await user.set_manifests(config_map("changed", text="2"), config_map("same"))
        await user.until_ready(revision=2)
        assert _written_config_maps(cluster, "PATCH") == ["changed"]


@pytest.mark.promise("CO-79")
async def test_the_default_timeout_is_the_requeue_interval() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), requeueInterval="30s")
        await user.until_status("Processing/Processing")
        await asyncio.sleep(25)
        await user.until_status("Processing/Processing", within=0)
        await user.until_status("Error/Timeout", "Not finished within 30s", within=10)


@pytest.mark.promise("CO-82")
async def test_drift_is_reverted_after_the_timeout() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), config_map("hello"), timeout="10s")
        await user.until_status("Error/Timeout")
        await user.delete("ConfigMap", "hello")
        await user.until_live("ConfigMap", "hello", within=11)  # polls are up to ten seconds apart
        await user.until_status("Error/Timeout", within=0)


@pytest.mark.promise("CO-83")
async def test_a_change_of_the_manifests_or_the_spec_restarts_the_timeout() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), timeout="20s")
        await user.until_status("Processing/Processing")
        await asyncio.sleep(15)
        await user.set_manifests(deployment("web"), config_map("new"))
        await asyncio.sleep(15)
        await user.until_status("Processing/Processing", within=0)
        await user.patch("Component", "app", {"spec": {"requeueInterval": "5m"}})  # any change of the spec
        await asyncio.sleep(15)
        await user.until_status("Processing/Processing", within=0)
        await user.until_status("Error/Timeout", within=10)
