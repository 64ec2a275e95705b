"""Objects of an API whose server is part of the Component."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from tests.support.component.running import KUBE_FOR_HOOKS, ComponentSystem, running_components
from tests.support.component.scenarios_outages import with_stale_group
from tests.support.component.user import User, blueprint, component, crd_manifest, custom_object

GROUP = "metrics.example.com"
SERVICE = f"""
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {{name: v1.{GROUP}}}
spec: {{group: {GROUP}, version: v1, groupPriorityMinimum: 1000, versionPriority: 100}}
"""
SERVER = """
apiVersion: v1
kind: ConfigMap
metadata: {name: server}
"""


async def _prepare(cluster: ComponentSystem, runs: Callable[[], Awaitable[Any]]) -> User:
    """Applies a Component with an APIService, its server and one object.

    A CustomResourceDefinition plays the server. The API server cannot list the kinds of the group unless `runs`.
    """
    user = User(cluster.client, cluster.clock)
    await user.apply(crd_manifest(GROUP))
    await user.apply(blueprint("app", SERVICE, SERVER, custom_object(GROUP, "one")), component("app"))
    await user.until_state("Ready", "app")
    cluster.net.hosts[KUBE_FOR_HOOKS] = with_stale_group(cluster.api.app, GROUP, runs)
    return user


async def test_the_server_is_deleted_before_the_component_is_gone() -> None:
    async with running_components() as cluster:

        async def runs() -> bool:
            return (await cluster.client.get("/api/v1/namespaces/default/configmaps/server")).status_code == 200

        user = await _prepare(cluster, runs)
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await user.get("APIService", f"v1.{GROUP}") is None


@pytest.mark.quick
async def test_nothing_is_deleted_while_the_server_is_down() -> None:
    async with running_components() as cluster:
        down = True

        async def runs() -> bool:
            return not down

        user = await _prepare(cluster, runs)
        await user.clock.sleep(30)
        await user.delete("Component", "app")
        await user.until_state("Deleting/DeletionBlocked", "app", f"APIService v1.{GROUP}")
        assert await user.get("ConfigMap", "server")
        down = False
        await user.until_gone("Component", "app")


async def test_the_namespace_of_another_component_stays_while_the_server_is_down() -> None:
    """Objects of that API may be in it."""
    async with running_components() as cluster:
        down = True

        async def runs() -> bool:
            return not down

        user = await _prepare(cluster, runs)
        await user.apply(
            blueprint("other", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"), component("other")
        )
        await user.until_state("Ready", "other")
        await user.delete("Component", "other")
        await user.until_state("Deleting", "other", f"discovery is currently unavailable for {GROUP}")
        assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
        down = False
        await user.until_gone("Namespace", "shop")
