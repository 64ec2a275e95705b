"""Tests that the operator waits after a 429, and reports a temporary failure only if it lasts."""

from __future__ import annotations

import asyncio
from datetime import datetime, timedelta
from email.utils import format_datetime
from itertools import pairwise
from typing import Any

import pytest

from hooks.component.model.names import ROLLBACK
from tests.support.artifacts import ArtifactServer, pack
from tests.support.component.app import AppUser
from tests.support.component.commands import Commands
from tests.support.component.faults import refuse
from tests.support.component.monitoring import events
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import component, config_map, secret
from tests.support.faults import KUBE_FOR_HOOKS, Injection
from tests.support.rendering import config_map_template


def throttle(cluster: ComponentSystem, host: str, method: str, path: str, status=429, wait="22") -> Injection:
    """Refuses the requests with `wait` in the header Retry-After."""
    return refuse(cluster, method, path, status, host=host, retry_after=wait)  # with the message "not now"


def request_intervals(throttled: Injection) -> list[float]:
    return [later.at - earlier.at for earlier, later in pairwise(throttled.requests)]


@pytest.mark.parametrize(
    ("host", "method", "path"),
    [
        pytest.param(KUBE_FOR_HOOKS, "PATCH", "/configmaps", marks=pytest.mark.core),
        (KUBE_FOR_HOOKS, "GET", "/configmaps"),
        (KUBE_FOR_HOOKS, "GET", "/components/app"),
        (KUBE_FOR_HOOKS, "DELETE", "/configmaps"),
        ("far.test", "PATCH", "/configmaps"),
        ("far.test", "GET", "/configmaps"),
        ("far.test", "GET", "/kube-system"),
        ("far.test", "GET", "/secrets"),
    ],
)
async def test_a_429_is_waited_for_and_is_no_error(cluster, user, host, method, path) -> None:
    add_cluster(cluster)  # starts the remote cluster far.test
    await user.apply(secret("far", value=kubeconfig()))
    throttled = throttle(cluster, host, method, path)
    if path == "/secrets":
        lookup = config_map_template('lookupWithKubeConfig "v1" "Secret" "default" "a" .far')
        await user.deploy(lookup, values={"far": kubeconfig()})
    else:
        await user.deploy(config_map("a"), **({} if host == KUBE_FOR_HOOKS else {"kubeConfig": KUBECONFIG_REF}))
    if method == "DELETE":
        await user.until_ready()
        await user.delete("Component", "app")
    for number in range(14):  # 70 seconds, with edits that make Metacontroller call the webhook
        await asyncio.sleep(5)
        await user.patch("Component", "app", {"metadata": {"labels": {"edit": str(number)}}})
    gaps = request_intervals(throttled)
    assert len(gaps) >= 2
    assert all(21.9 < gap <= 28 for gap in gaps), gaps  # at least the 22 seconds of Retry-After
    throttled.remove()
    await (
        user.until_gone("Component", "app", within=30) if method == "DELETE" else user.until_status("Ready", within=30)
    )
    recorded = [*await events(user, "Component"), *await events(user, "ConfigMap")]
    assert [item["message"] for item in recorded if item["type"] == "Warning"] == []


@pytest.mark.parametrize("method", ["HEAD", "GET"])
async def test_a_429_of_a_source_is_waited_for(cluster, user, method) -> None:
    url = ArtifactServer(cluster.net).put("/a", pack({"a.yaml": config_map("a")}), etag="1")
    throttled = throttle(cluster, "artifacts.test", method, "/a")
    await user.apply(component("app", sourceRef={"httpRepository": {"url": url}}))
    await asyncio.sleep(70)
    assert min(request_intervals(throttled)[-2:]) > 21.9  # the 22 seconds of Retry-After
    assert [event for event in await events(user, "Component") if event["type"] == "Warning"] == []


CHART = {"Chart.yaml": "name: a\nversion: 1.0.0\n", "templates/a.yaml": config_map("a", text="v{{ .Values.n }}")}


async def deploy_from_url(user: AppUser, url: str, number: int = 1, **spec: Any) -> None:
    await user.apply(component("app", sourceRef={"httpRepository": {"url": url}}, values={"n": number}, **spec))


async def until_config_map_text(user: AppUser, text: str) -> None:
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == text, within=10)


@pytest.mark.parametrize(
    ("method", "status"), [pytest.param("HEAD", 429, marks=pytest.mark.core), ("HEAD", 503), ("GET", 429)]
)
async def test_the_retry_after_of_a_source_is_shown_and_delays_no_edit_rollback_or_deletion(
    cluster, user, method, status
) -> None:
    artifacts = ArtifactServer(cluster.net)
    url = artifacts.put("/a", pack(CHART), etag="1")
    await deploy_from_url(user, url, rollback={"history": 3})
    await user.until_ready()
    artifacts.put("/a", pack(CHART), etag="2")
    throttled = throttle(cluster, "artifacts.test", method, "/a", status, wait="3600")
    message = await user.until_status("Ready", f"answered {status} and asked the operator to wait", within=35)
    until = (await user.status())["sourceWait"]["until"]  # set while the source's server throttles the operator
    # About the hour of Retry-After.
    assert 3590 < (datetime.fromisoformat(until) - cluster.clock.now()).total_seconds() <= 3601
    assert f"the next attempt is at {until}" in message
    assert until in await Commands(user)("component why app")
    await deploy_from_url(user, url, number=2, rollback={"history": 3})
    await until_config_map_text(user, "v2")
    await user.until_ready(revision=2)
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # requests a rollback to revision 1
    await until_config_map_text(user, "v1")
    await user.delete("Component", "app")
    await user.until_gone("Component", "app", within=20)
    assert (len(throttled.requests), await user.get("ConfigMap", "a")) == (1, None)


async def test_the_retry_after_of_a_source_delays_neither_another_url_nor_another_namespace(cluster, user) -> None:
    url = ArtifactServer(cluster.net).put("/a", pack(CHART), etag="1")
    throttled = throttle(cluster, "artifacts.test", "HEAD", "/a", wait="3600")
    await deploy_from_url(user, url)
    await user.until_status("Pending/Retrying", "the next attempt is at", within=5)
    throttled.remove()
    neighbour = component("app", sourceRef={"httpRepository": {"url": url}})
    neighbour["metadata"]["namespace"] = "blue"
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "blue"}}, neighbour)
    await user.until(lambda: user.get("ConfigMap", "a", namespace="blue"), within=10)
    await user.until_status("Pending/Retrying", within=0)
    await deploy_from_url(user, f"{url}?token=another")
    await user.until_status("Ready", within=10)
    assert "sourceWait" not in await user.status()


async def test_another_replica_honours_the_retry_after_of_a_source_and_reports_the_same_time(cluster, user) -> None:
    url = ArtifactServer(cluster.net).put("/a", pack(CHART), etag="1")
    date = format_datetime(cluster.clock.now() + timedelta(seconds=100), usegmt=True)
    throttled = throttle(cluster, "artifacts.test", "HEAD", "/a", wait=date)
    await deploy_from_url(user, url)
    await user.until_status("Pending/Retrying", within=5)
    before = await user.status()
    throttled.remove()
    await user.restart_hooks()
    await asyncio.sleep(90)  # just under the 100 seconds of Retry-After
    assert await user.status() | {"sinceReady": {}} == before  # the wait has been reported meanwhile
    await user.until_status("Ready", within=15)


async def test_a_retry_after_received_in_observe_mode_does_not_delay_the_install_after_a_restart() -> None:
    async with running_components(mode="observe") as cluster:  # the operator only reports what it would do
        user, url = cluster.user(), ArtifactServer(cluster.net).put("/a", pack(CHART), etag="1")
        throttled = throttle(cluster, "artifacts.test", "HEAD", "/a", wait="3600")
        await deploy_from_url(user, url)
        await asyncio.sleep(400)
        assert len(throttled.requests) == 1
        throttled.remove()
        await user.restart_hooks()
        await user.until_status("Ready", within=30)


@pytest.mark.parametrize(("host", "method"), [(KUBE_FOR_HOOKS, "GET"), ("far.test", "PATCH")])
async def test_a_long_retry_after_of_a_cluster_is_shown_at_once_and_delays_no_edit_or_deletion(
    cluster, user, host, method
) -> None:
    add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    spec = {} if host == KUBE_FOR_HOOKS else {"kubeConfig": KUBECONFIG_REF}

    async def shows_wait() -> bool:
        return "The operator tries again at 20" in await user.message()  # "20" begins the year of a timestamp

    async def upgrade_throttled(name: str) -> None:
        with throttle(cluster, host, method, "/configmaps", wait="3600"):
            await user.set_manifests(config_map(name))
            await user.until(shows_wait, within=5)

    await user.apply(component("app", **spec))
    await upgrade_throttled("a")
    await user.patch("Component", "app", {"spec": {"values": {"n": 2}}})
    await user.until_status("Ready", within=5)
    await upgrade_throttled("b")
    await user.until_status("Ready", within=70)  # the wait is limited to a minute
    await upgrade_throttled("c")
    await user.delete("Component", "app")
    await user.until_gone("Component", "app", within=30)


@pytest.mark.core
async def test_a_temporary_failure_appears_in_the_status_only_if_it_lasts(cluster, user) -> None:
    await user.install(config_map("a"), requeueInterval="5s")
    for _ in range(2):
        throttled = refuse(cluster, "GET", "/configmaps", 503)
        await asyncio.sleep(25)  # a temporary failure is reported after 30 seconds
        assert (await user.status())["state"] == "Ready"
        await user.until_status("Pending/Retrying", "answered 503: not now", within=30)
        throttled.remove()
        await user.until_status("Ready", within=15)
    throttled = refuse(cluster, "GET", "/configmaps", 503)
    await user.delete("Component", "app")
    await user.until_status("DeletionPending/DeletionRetrying", "answered 503: not now")
    throttled.remove()
    await user.until_gone("Component", "app", within=20)
