"""Tests objects of an aggregated API whose server is part of a Component."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from tests.support.component.running import ComponentSystem
from tests.support.component.scenarios_outages import with_unavailable_group
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object
from tests.support.faults import KUBE_FOR_HOOKS

GROUP = "metrics.example.com"
API_SERVICE = f"""
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {{name: v1.{GROUP}}}
spec: {{group: {GROUP}, version: v1, groupPriorityMinimum: 1000, versionPriority: 100}}
"""


async def install_api(cluster: ComponentSystem, is_server_running: Callable[[], Awaitable[Any]]) -> User:
    """Installs a Component with an APIService, a ConfigMap that stands for its server, and one object of the API.

    A CRD serves the API. Discovery of its group fails unless `is_server_running` returns true.
    """
    user = cluster.user()
    await user.apply(crd_manifest(GROUP))
    await user.install(API_SERVICE, config_map("server"), custom_object(GROUP, "one"))
    cluster.net.hosts[KUBE_FOR_HOOKS] = with_unavailable_group(cluster.api.app, GROUP, is_server_running)
    return user


async def test_deleting_the_component_deletes_the_api_service_and_its_server(cluster, user) -> None:
    async def is_server_running() -> bool:
        return (await cluster.client.get("/api/v1/namespaces/default/configmaps/server")).status_code == 200

    user = await install_api(cluster, is_server_running)
    await user.delete_and_wait("Component", "app")
    assert await user.get("APIService", f"v1.{GROUP}") is await user.get("ConfigMap", "server") is None


@pytest.mark.quick
async def test_nothing_is_deleted_while_the_server_is_down(cluster, user) -> None:
    down = True

    async def is_server_running() -> bool:
        return not down

    user = await install_api(cluster, is_server_running)
    await user.clock.sleep(30)
    await user.delete("Component", "app")
    await user.until_state("Deleting/DeletionBlocked", "app", f"APIService v1.{GROUP}")
    assert await user.get("ConfigMap", "server")
    down = False
    await user.until_gone("Component", "app")


async def test_the_namespace_of_another_component_is_kept_while_the_server_is_down(cluster, user) -> None:
    """The Namespace may contain objects of the aggregated API."""
    down = True

    async def is_server_running() -> bool:
        return not down

    user = await install_api(cluster, is_server_running)
    await user.apply(
        blueprint("other", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"), component("other")
    )
    await user.until_state("Ready", "other")
    await user.delete("Component", "other")
    await user.until_state("Deleting", "other", f"discovery is currently unavailable for {GROUP}")
    assert "deletionTimestamp" not in (await user.live("Namespace", "shop"))["metadata"]
    down = False
    await user.until_gone("Namespace", "shop")
