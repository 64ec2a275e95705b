"""Tests when the operator writes an existing object again. `within=32` is a requeue interval of 30 s with jitter."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import DIGEST  # the annotation with the digest of the applied manifest
from tests.support.component.running import ComponentSystem
from tests.support.component.user import config_map

SHORT_INTERVALS = {"requeueInterval": "30s", "reapplyInterval": "1m"}


def count_writes(cluster: ComponentSystem, name: str) -> int:
    """Returns how often the operator has written a ConfigMap since `requests` was last cleared."""
    url = f"/api/v1/namespaces/default/configmaps/{name}"
    return sum(path == url for method, path in cluster.requests if method != "GET")


@pytest.mark.component_scenario(57)
async def test_an_object_without_digest_is_applied_again(user) -> None:
    await user.install(config_map("hello"), requeueInterval="30s")
    await user.patch("ConfigMap", "hello", {"metadata": {"annotations": {DIGEST: None}}, "data": {"text": "changed"}})
    await user.until_live("ConfigMap", "hello", lambda live: DIGEST in live["metadata"]["annotations"], within=32)
    assert (await user.live("ConfigMap", "hello"))["data"] == {"text": "hello"}


@pytest.mark.component_scenario(58)
async def test_an_object_can_have_its_own_reapply_interval(cluster, user) -> None:
    await user.install(
        config_map("often", reapply_interval="1m"),
        config_map("seldom"),
        requeueInterval="30s",
        reapplyInterval="10m",
    )
    cluster.requests.clear()
    await asyncio.sleep(550)
    assert count_writes(cluster, "seldom") == 0
    # Every 60 seconds, or up to one pass of 30 seconds later.
    assert 550 / 95 <= count_writes(cluster, "often") <= 550 / 60
    await asyncio.sleep(100)
    assert count_writes(cluster, "seldom") == 1


@pytest.mark.component_scenario(59)
async def test_an_object_with_the_reconcile_policy_once_is_written_only_if_it_is_missing(cluster, user) -> None:
    await user.install(config_map("hello", text="1", reconcile_policy="once"), **SHORT_INTERVALS)
    cluster.requests.clear()
    await user.set_manifests(config_map("hello", text="2", reconcile_policy="once"))
    await user.until_ready(revision=2)
    await asyncio.sleep(200)
    assert count_writes(cluster, "hello") == 0
    await user.delete("ConfigMap", "hello")
    await user.until_live("ConfigMap", "hello", within=32)
    assert (await user.live("ConfigMap", "hello"))["data"] == {"text": "2"}


@pytest.mark.component_scenario(59)
async def test_the_change_to_the_policy_once_is_the_last_write(cluster, user) -> None:
    await user.install(config_map("hello", text="1"), **SHORT_INTERVALS)
    cluster.requests.clear()
    for revision in (2, 3):
        await user.set_manifests(config_map("hello", text=str(revision), reconcile_policy="once"))
        await user.until_ready(revision=revision)
    await asyncio.sleep(200)
    assert count_writes(cluster, "hello") == 1
    assert (await user.live("ConfigMap", "hello"))["data"] == {"text": "2"}


@pytest.mark.component_scenario(60)
async def test_an_object_can_be_applied_again_for_each_change_of_the_component(cluster, user) -> None:
    await user.install(config_map("follows", reconcile_policy="on-object-or-component-change"), config_map("other"))
    cluster.requests.clear()
    await user.annotate("Component", "app", {"example.org/touched": "now"})
    await user.until_ready(revision=2)
    assert (count_writes(cluster, "follows"), count_writes(cluster, "other")) == (1, 0)


@pytest.mark.quick
async def test_recreate_waits_for_finalizers(user) -> None:
    await user.install(config_map("hello", update_policy="recreate"))
    await user.patch("ConfigMap", "hello", {"metadata": {"finalizers": ["example.org/keep"]}})
    await user.set_manifests(config_map("hello", text="new", update_policy="recreate"))
    message = "ConfigMap default/hello is being deleted and waits for its finalizers example.org/keep"
    await user.until_status("Processing/Processing", message)
    await user.patch("ConfigMap", "hello", {"metadata": {"finalizers": None}})
    await user.until_ready(revision=2)
    assert (await user.live("ConfigMap", "hello"))["data"] == {"text": "new"}
