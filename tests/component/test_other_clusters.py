"""Other clusters that are away, slow or exchanged, and kubeconfigs that the operator refuses."""

from __future__ import annotations

import asyncio
import json
from typing import Any

import pytest

from hooks.common.clock import seeded_random
from hooks.component.clusters.remotes import IDLE_SECONDS, MAX_KUBECONFIGS, RemoteClusterCache
from hooks.component.model.names import CLUSTER
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import User, blueprint, component, config_map, secret
from tests.support.time import LoopClock

REMOTE = {"secretRef": {"name": "far"}}
MORTAL = REMOTE | {"clusterGoesWithSecret": True}


def kubeconfig(host: str = "far.test", **user: Any) -> str:
    parts = {"cluster": {"server": f"http://{host}"}, "user": user, "context": {"cluster": "x", "user": "x"}}
    return json.dumps(
        {"current-context": "x"} | {f"{name}s": [{"name": "x", name: one}] for name, one in parts.items()}
    )


def add_cluster(cluster: ComponentSystem, host: str = "far.test", seed: int = 2) -> User:
    cluster.net.hosts[host] = KubernetesApi(cluster.clock, seeded_random(seed)).app
    return User(LeanClient(transport=cluster.net, base_url=f"http://{host}"), cluster.clock)


@pytest.mark.component_scenario(77)
async def test_a_deletion_needs_only_the_secret_with_the_kubeconfig() -> None:
    async with running_components() as cluster:
        user, far = cluster.user(), add_cluster(cluster)
        await user.apply(secret("far", value=kubeconfig()), secret("values", values="a: 1"))
        await user.deploy(config_map("a"), kubeConfig=REMOTE, valuesFrom=[{"name": "values"}])
        await user.until_ready()
        for kind, name in (("Secret", "far"), ("Secret", "values"), ("Component", "app")):
            await user.delete(kind, name)
        await user.until_status("DeletionPending/DeletionRetrying", "Secret default/far does not exist")
        assert await far.get("ConfigMap", "a")
        await user.apply(secret("far", **{"value.yml": kubeconfig()}))
        await user.until_gone("Component", "app", within=15)
        assert await far.get("ConfigMap", "a") is None


async def test_a_cluster_that_goes_with_its_secret_is_gone_only_when_that_secret_is() -> None:
    async with running_components() as cluster:
        user, _ = cluster.user(), add_cluster(cluster)
        await user.apply(secret("far", value=kubeconfig()))
        await user.deploy(config_map("a"), kubeConfig=MORTAL)
        await user.until_ready()
        cluster.net.cut("far.test")
        await asyncio.sleep(20)
        await user.delete("Component", "app")
        await user.until_status("DeletionPending/DeletionRetrying", "is not available")
        await user.patch("Secret", "far", {"data": {"value": None, "other": ""}})
        await user.until_status("DeletionPending/DeletionRetrying", "has no key value")
        await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "typo"}}}})
        await user.until_status("DeletionPending/DeletionRetrying", "Secret default/typo does not exist")
        await user.patch("Component", "app", {"spec": {"kubeConfig": REMOTE}})
        await user.delete("Secret", "far")
        await user.until_gone("Component", "app", within=30)


async def test_only_a_new_secret_of_the_same_name_leads_to_the_successor_of_such_a_cluster() -> None:
    async with running_components() as cluster:
        user, _, near = cluster.user(), add_cluster(cluster), add_cluster(cluster, "near.test", 3)
        await user.apply(secret("far", value=kubeconfig()), secret("near", value=kubeconfig("near.test")))
        await user.deploy(config_map("a"), kubeConfig=MORTAL, requeueInterval="10s")
        await user.until_ready()
        await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "near"}}}})
        await user.until_status("Error", "the spec now points to cluster")
        await user.patch("Component", "app", {"spec": {"kubeConfig": REMOTE}})
        await user.until_status("Ready")
        await user.apply(secret("far", value=kubeconfig("near.test")))
        await user.until_status("Error", "the spec now points to cluster")
        await user.delete("Secret", "far")
        await user.apply(secret("far", value=kubeconfig("near.test")))
        await user.until_status("Ready")
        assert await near.get("ConfigMap", "a")


@pytest.mark.parametrize(
    ("text", "allowed", "message"),
    [
        (kubeconfig(exec={"command": "id"}), True, "'exec' is not supported"),
        (kubeconfig(**{"auth-provider": {"name": "oidc"}}), True, "'auth-provider' is not supported"),
        (kubeconfig(tokenFile="/token"), True, "'tokenFile' names a file"),
        ("", True, "not a valid kubeconfig"),
        (kubeconfig(), False, "remote-clusters is false"),
    ],
    ids=["exec", "auth-provider", "file", "empty", "forbidden"],
)
async def test_a_refused_kubeconfig(text: str, allowed: bool, message: str) -> None:
    async with running_components() as cluster:
        cluster.operator, user = cluster.start_hooks(remote_clusters=allowed), cluster.user()
        await user.apply(secret("far", value=text))
        await user.deploy(config_map("a"), kubeConfig=REMOTE)
        await user.until_status("Error", message)
        assert await user.get("ConfigMap", "a") is None
        await user.remove()


@pytest.mark.parametrize("answered", ["nothing", "kube-system"])
async def test_a_cluster_that_hangs_delays_no_other_component(answered: str) -> None:
    """It has more Components than Metacontroller has workers."""
    async with running_components() as cluster:
        user, names = cluster.user(), [f"c{number}" for number in range(22)]
        add_cluster(cluster)
        working = cluster.net.hosts["far.test"]

        async def hanging(scope: Any, receive: Any, send: Any) -> None:
            await (working(scope, receive, send) if scope["path"].endswith(answered) else asyncio.sleep(25))

        cluster.net.hosts["far.test"] = hanging
        await user.apply(secret("far", value=kubeconfig()), blueprint("none"))
        await user.apply(
            *(component(item, kubeConfig=REMOTE, sourceRef={"blueprint": {"name": "none"}}) for item in names)
        )
        await asyncio.sleep(3)
        await user.deploy(config_map("a"))
        await user.until_ready(within=1)
        await user.until_state("Error", "c0", "luster http://far.test", within=30)
        cluster.net.hosts["far.test"] = working
        for name in names:
            await user.until_state("Ready", name)


@pytest.mark.quick
async def test_a_move_to_another_cluster_must_be_confirmed() -> None:
    async with running_components() as cluster:
        user, far = cluster.user(), add_cluster(cluster)
        await user.apply(secret("far", value=kubeconfig()))
        await user.deploy(config_map("a"), kubeConfig=REMOTE, requeueInterval="20s")
        await user.until_ready()
        add_cluster(cluster, seed=3)  # rebuilt
        await far.until(lambda: far.get("ConfigMap", "a"))
        cluster.net.hosts["alias.test"] = cluster.net.hosts["far.test"]
        await user.apply(secret("far", value=kubeconfig("alias.test")))
        await user.until_ready(revision=2)

        await user.patch("Component", "app", {"spec": {"kubeConfig": None}})
        await user.until_status("Error", "are in cluster http://alias.test")
        assert await user.get("ConfigMap", "a") is None
        await user.patch("Component", "app", {"metadata": {"annotations": {CLUSTER: "local"}}})
        await user.until_live("ConfigMap", "a")
        await user.remove()
        assert await far.get("ConfigMap", "a")


async def test_connections_are_limited_in_number_and_time() -> None:
    clients: list[LeanClient] = []

    def connect(access: Any) -> LeanClient:
        clients.append(LeanClient(transport=Loopback({}), base_url=access.server))
        return clients[-1]

    remotes = RemoteClusterCache(connect, LoopClock())
    often = await remotes.get(kubeconfig("user:made-up@far.test"), "blue")
    for number in range(MAX_KUBECONFIGS):
        await remotes.get(kubeconfig(token=str(number)), "blue")
        assert await remotes.get(kubeconfig("user:made-up@far.test"), "blue") is often
    assert (often.server, [client for client in clients if client.is_closed]) == ("http://far.test", [clients[1]])
    await asyncio.sleep(IDLE_SECONDS)
    await remotes.close_unused()
    assert all(client.is_closed for client in clients)
