"""Tests Components that use a ServiceAccount or a remote cluster. tests/e2e runs the same scenarios."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hooks.common.clock import seeded_random
from hooks.common.http import Request, Response
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.kubernetes.http.access import action_of
from hooks.fakes.kubernetes.http.paths import parse_path
from hooks.fakes.lean_client import LeanClient
from tests.support.component import scenarios_access as scenarios
from tests.support.component.running import running_components
from tests.support.component.scenarios_access import AuditedUser, AuditEntry
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.rbac import bare_object, binding, role, rule

REMOTE_URL = "http://far.test"


@asynccontextmanager
async def two_clusters() -> AsyncIterator[tuple[AuditedUser, User]]:
    """Yields a user who can read the log of the operator's requests, and the administrator of a remote cluster."""
    async with running_components(events="all") as cluster:  # an Event for each step and each write
        log, send_request = list[AuditEntry](), cluster.net.handle_async_request

        async def send_and_log(request: Request) -> Response:
            response = await send_request(request)
            if request.url.host == KUBE_FOR_HOOKS and (address := parse_path(request.url.path)):
                verb, _, resource, name, namespace = action_of(request.method, address, watch=False)  # as in RBAC
                name = json.loads(request.content)["metadata"]["name"] if verb == "create" else name
                user = request.headers.get("Impersonate-User", "")
                log.append(AuditEntry(user, verb, resource, namespace, name, response.status_code))
            return response

        cluster.net.handle_async_request = send_and_log  # type: ignore[method-assign]  # shared by all clients
        cluster.net.hosts["far.test"] = KubernetesApi(cluster.clock, seeded_random(2)).app
        yield (
            AuditedUser(cluster.user(), log.copy),
            User(LeanClient(transport=cluster.net, base_url=REMOTE_URL), cluster.clock),
        )


@pytest.mark.component_scenario(85)
async def test_a_component_continues_when_its_service_account_gets_the_permissions() -> None:
    async with two_clusters() as (user, _):
        await scenarios.permissions_are_granted_and_revoked(user)


@pytest.mark.core
@pytest.mark.component_scenario(85)
async def test_a_service_account_that_may_only_write_config_maps_creates_nothing_else() -> None:
    async with two_clusters() as (user, _):
        await scenarios.only_config_maps(user)


@pytest.mark.component_scenario(86)
async def test_the_setting_for_a_default_service_account_applies_to_components_without_one() -> None:
    async with two_clusters() as (user, _):
        await scenarios.default_account(user)


@pytest.mark.quick
@pytest.mark.component_scenario(87)
async def test_objects_are_applied_and_deleted_in_a_remote_cluster() -> None:
    async with two_clusters() as (user, remote):
        await scenarios.objects_in_a_remote_cluster(user, remote, kubeconfig(REMOTE_URL))


@pytest.mark.component_scenario(38)
async def test_lookup_reads_the_remote_cluster_and_local_lookup_reads_the_operators_cluster() -> None:
    async with two_clusters() as (user, remote):
        await scenarios.lookups_in_two_clusters(user, remote, kubeconfig(REMOTE_URL))


@pytest.mark.parametrize("namespace", ["team", "default"])
async def test_lost_permissions_block_a_namespace_deletion_only_for_objects_outside_it(user, namespace) -> None:
    account = {"kind": "ServiceAccount", "name": "deployer", "namespace": "team"}
    await user.apply(bare_object("Namespace", "team"), role("deployer", namespace, rule("configmaps")))
    await user.apply(binding("deployer", namespace) | {"subjects": [account]})
    objects = blueprint("app", config_map("a", namespace)), component("app", serviceAccountName="deployer")
    await user.apply(*(obj | {"metadata": {"name": "app", "namespace": "team"}} for obj in objects))
    await user.until(lambda: user.get("ConfigMap", "a", namespace))
    await user.delete("RoleBinding", "deployer", namespace)  # the operator can no longer delete the ConfigMap
    await user.delete("Namespace", "team")
    await asyncio.sleep(60)
    assert (await user.get("Namespace", "team") is None) is (namespace == "team")  # `namespace` has the ConfigMap
