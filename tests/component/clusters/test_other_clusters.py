"""Tests remote clusters that are down, slow or replaced, and kubeconfigs that the operator refuses."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.component.clusters.remotes import IDLE_SECONDS, MAX_KUBECONFIGS, RemoteClusterCache
from hooks.component.model.names import CLUSTER
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig  # the ref names the Secret `far`
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.faults import inject
from tests.support.time import LoopClock

REF_TIED_TO_SECRET = KUBECONFIG_REF | {"clusterGoesWithSecret": True}  # a deleted Secret means a deleted cluster


@pytest.mark.component_scenario(77)
async def test_a_deletion_needs_only_the_secret_with_the_kubeconfig(cluster, user) -> None:
    remote = add_cluster(cluster)  # a client of the new cluster `far.test`
    await user.apply(secret("far", value=kubeconfig()), secret("values", values="a: 1"))
    await user.install(config_map("a"), kubeConfig=KUBECONFIG_REF, valuesFrom=[{"name": "values"}])
    for kind, name in (("Secret", "far"), ("Secret", "values"), ("Component", "app")):
        await user.delete(kind, name)
    await user.until_status("DeletionPending/DeletionRetrying", "Secret default/far does not exist")
    assert await remote.get("ConfigMap", "a")
    await user.apply(secret("far", **{"value.yml": kubeconfig()}))  # the operator reads this key too
    await user.until_gone("Component", "app", within=15)
    assert await remote.get("ConfigMap", "a") is None


async def test_a_cluster_tied_to_its_secret_counts_as_deleted_only_if_the_secret_is_deleted(cluster, user) -> None:
    add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    await user.install(config_map("a"), kubeConfig=REF_TIED_TO_SECRET)
    cluster.net.cut("far.test")  # makes the host unreachable
    await asyncio.sleep(20)
    await user.delete("Component", "app")
    await user.until_status("DeletionPending/DeletionRetrying", "is not available")
    await user.patch("Secret", "far", {"data": {"value": None, "other": ""}})
    await user.until_status("DeletionPending/DeletionRetrying", "has no key value")
    await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "typo"}}}})
    await user.until_status("DeletionPending/DeletionRetrying", "Secret default/typo does not exist")
    await user.patch("Component", "app", {"spec": {"kubeConfig": KUBECONFIG_REF}})
    await user.delete("Secret", "far")
    await user.until_gone("Component", "app", within=30)


async def test_a_cluster_that_is_tied_to_its_secret_can_change_only_when_the_secret_is_created_again(
    cluster, user
) -> None:
    _, second = add_cluster(cluster), add_cluster(cluster, "near.test", seed=3)  # another seed gives another ID
    await user.apply(secret("far", value=kubeconfig()), secret("near", value=kubeconfig("near.test")))
    await user.install(config_map("a"), kubeConfig=REF_TIED_TO_SECRET, requeueInterval="10s")
    await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "near"}}}})
    await user.until_status("Error", "the spec now points to cluster")
    await user.patch("Component", "app", {"spec": {"kubeConfig": KUBECONFIG_REF}})
    await user.until_status("Ready")
    await user.apply(secret("far", value=kubeconfig("near.test")))
    await user.until_status("Error", "the spec now points to cluster")
    await user.delete("Secret", "far")
    await user.apply(secret("far", value=kubeconfig("near.test")))
    await user.until_status("Ready")
    assert await second.get("ConfigMap", "a")


@pytest.mark.parametrize(
    ("text", "allowed", "message"),
    [
        (kubeconfig(exec={"command": "id"}), True, "'exec' is not supported"),
        (kubeconfig(**{"auth-provider": {"name": "oidc"}}), True, "'auth-provider' is not supported"),
        (kubeconfig(tokenFile="/token"), True, "'tokenFile' names a file"),
        ("", True, "not a valid kubeconfig"),
        (kubeconfig(), False, "remote-clusters is false"),
    ],
    ids=["exec", "auth-provider", "token-file", "empty", "remote-clusters-off"],
)
async def test_a_refused_kubeconfig_is_an_error_and_nothing_is_applied(cluster, user, text, allowed, message) -> None:
    cluster.operator = cluster.start_hooks(remote_clusters=allowed)
    await user.apply(secret("far", value=text))
    await user.deploy(config_map("a"), kubeConfig=KUBECONFIG_REF)
    await user.until_status("Error", message)
    assert await user.get("ConfigMap", "a") is None
    await user.remove()  # deletes the Component and its Blueprint, and waits until both are gone


@pytest.mark.sample(1)
@pytest.mark.parametrize("working_path", ["nothing", "kube-system"])  # only a path with this end does not hang
async def test_a_cluster_that_hangs_delays_no_other_component(cluster, user, working_path) -> None:
    """The hanging cluster has more Components than Metacontroller has workers."""
    names = [f"c{number}" for number in range(22)]
    add_cluster(cluster)
    hanging = inject(
        cluster.net,
        "far.test",
        lambda *_: asyncio.sleep(25),
        lambda scope: not scope["path"].endswith(working_path),
    )
    await user.apply(secret("far", value=kubeconfig()), blueprint("none"))
    await user.apply(
        *(component(item, kubeConfig=KUBECONFIG_REF, sourceRef={"blueprint": {"name": "none"}}) for item in names)
    )
    await asyncio.sleep(3)
    await user.deploy(config_map("a"))
    await user.until_ready(within=1)
    await user.until_state("Error", "c0", "luster http://far.test", within=30)  # matches "Cluster" and "cluster"
    hanging.remove()
    for name in names:
        await user.until_state("Ready", name)


@pytest.mark.core
async def test_a_move_to_another_cluster_must_be_confirmed(cluster, user) -> None:
    remote = add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    await user.install(config_map("a"), kubeConfig=KUBECONFIG_REF, requeueInterval="20s")
    await asyncio.sleep(5)  # so the next pass is the periodic one, for which the cached ID has expired
    add_cluster(cluster, seed=3)  # an empty cluster with another ID replaces it at the same address
    await remote.until(lambda: remote.get("ConfigMap", "a"))
    cluster.net.hosts["alias.test"] = cluster.net.hosts["far.test"]  # the same cluster at another address
    await user.apply(secret("far", value=kubeconfig("alias.test")))
    await user.until_ready(revision=2)

    await user.patch("Component", "app", {"spec": {"kubeConfig": None}})
    await user.until_status("Error", "are in cluster http://alias.test")
    assert await user.get("ConfigMap", "a") is None
    await user.annotate("Component", "app", {CLUSTER: "local"})  # confirms the move to the operator's own cluster
    await user.until_live("ConfigMap", "a")
    await user.remove()
    assert await remote.get("ConfigMap", "a")


async def test_a_client_is_closed_when_the_cache_is_full_or_the_client_is_idle() -> None:
    clients: list[LeanClient] = []

    def connect(access: Any) -> LeanClient:
        clients.append(LeanClient(transport=Loopback({}), base_url=access.server))
        return clients[-1]

    remotes = RemoteClusterCache(connect, LoopClock())
    often_used = await remotes.get(kubeconfig("user:made-up@far.test"), "blue")  # "blue" is a Namespace
    for number in range(MAX_KUBECONFIGS):
        await remotes.get(kubeconfig(token=str(number)), "blue")
        assert await remotes.get(kubeconfig("user:made-up@far.test"), "blue") is often_used
    assert often_used.server == "http://far.test"  # without the password
    assert [client for client in clients if client.is_closed] == [clients[1]]  # the least recently used
    await asyncio.sleep(IDLE_SECONDS)
    await remotes.close_unused()
    assert all(client.is_closed for client in clients)
