"""ServiceAccounts and remote clusters. The same scenarios run on real API servers."""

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
from tests.support.component.running import KUBE_FOR_HOOKS, running_components
from tests.support.component.scenarios_access import AuditedUser, AuditEntry
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.rbac import bare_object, binding, role, rule

FAR = "http://far.test"


@asynccontextmanager
async def two_clusters() -> AsyncIterator[tuple[AuditedUser, User]]:
    """Yields the cluster with the operator, and the administrator of another one."""
    async with running_components(events="all") as cluster:
        log, pass_on = list[AuditEntry](), cluster.net.handle_async_request

        async def audited(request: Request) -> Response:
            response = await pass_on(request)
            if request.url.host == KUBE_FOR_HOOKS and (address := parse_path(request.url.path)):
                verb, _, resource, name, namespace = action_of(request.method, address, watch=False)
                name = json.loads(request.content)["metadata"]["name"] if verb == "create" else name
                user = request.headers.get("Impersonate-User", "")
                log.append(AuditEntry(user, verb, resource, namespace, name, response.status_code))
            return response

        cluster.net.handle_async_request = audited  # type: ignore[method-assign]  # all clients share this transport
        cluster.net.hosts["far.test"] = KubernetesApi(cluster.clock, seeded_random(2)).app
        yield (
            AuditedUser(cluster.user(), log.copy),
            User(LeanClient(transport=cluster.net, base_url=FAR), cluster.clock),
        )


@pytest.mark.component_scenario(85)
async def test_the_component_continues_when_its_account_gets_the_rights() -> None:
    async with two_clusters() as (scene, _):
        await scenarios.permissions_are_granted_and_revoked(scene)


@pytest.mark.quick
@pytest.mark.component_scenario(85)
async def test_an_account_for_config_maps_creates_nothing_else() -> None:
    async with two_clusters() as (scene, _):
        await scenarios.only_config_maps(scene)


@pytest.mark.component_scenario(86)
async def test_the_default_account() -> None:
    """R#208: an installation can make least privilege the default."""
    async with two_clusters() as (scene, _):
        await scenarios.default_account(scene)


@pytest.mark.quick
@pytest.mark.component_scenario(87)
async def test_objects_in_a_remote_cluster() -> None:
    async with two_clusters() as (scene, remote):
        await scenarios.objects_in_a_remote_cluster(scene, remote, kubeconfig(FAR))


@pytest.mark.component_scenario(38)
async def test_lookup_reads_the_remote_cluster_and_local_lookup_the_own_one() -> None:
    async with two_clusters() as (scene, remote):
        await scenarios.lookups_in_two_clusters(scene, remote, kubeconfig(FAR))


@pytest.mark.parametrize("place", ["team", "default"])
async def test_a_deleted_namespace_waits_only_for_objects_outside_of_it(place: str) -> None:
    async with running_components() as cluster:
        user, account = cluster.user(), {"kind": "ServiceAccount", "name": "deployer", "namespace": "team"}
        await user.apply(bare_object("Namespace", "team"), role("deployer", place, rule("configmaps")))
        await user.apply(binding("deployer", place) | {"subjects": [account]})
        objects = blueprint("app", config_map("a", place)), component("app", serviceAccountName="deployer")
        await user.apply(*(obj | {"metadata": {"name": "app", "namespace": "team"}} for obj in objects))
        await user.until(lambda: user.get("ConfigMap", "a", place))
        await user.delete("RoleBinding", "deployer", place)
        await user.delete("Namespace", "team")
        await asyncio.sleep(60)
        assert (await user.get("Namespace", "team") is None) is (place == "team")
