"""Events on Components and on their objects."""

from __future__ import annotations

import asyncio
from itertools import groupby
from typing import Any

import pytest
from starlette.responses import JSONResponse

from hooks.component.model.names import DISABLE_EVENTS
from tests.component.test_other_clusters import REMOTE, add_cluster, kubeconfig
from tests.support.component.app import deployment, manifest
from tests.support.component.monitoring import EventReceiver, events, metric_values, reasons, scrape
from tests.support.component.running import HOOKS, KUBE_FOR_HOOKS, ComponentSystem, running_components, running_user
from tests.support.component.user import blueprint, component, config_map, secret


def refuse(cluster: ComponentSystem, *methods: str) -> set[str]:
    """Refuses these requests for ConfigMaps, as long as the returned set has their method."""
    refused, app = set(methods), cluster.net.hosts[KUBE_FOR_HOOKS]

    async def guarded(scope: Any, receive: Any, send: Any) -> None:
        denied = scope["method"] in refused and "/configmaps" in scope["path"]
        await (JSONResponse({"message": "not today"}, 403) if denied else app)(scope, receive, send)

    cluster.net.hosts[KUBE_FOR_HOOKS] = guarded
    return refused


@pytest.mark.quick
@pytest.mark.component_scenario(88)
async def test_events_tell_what_happened_and_only_an_error_is_repeated_after_five_minutes() -> None:
    """R#242: each pass recorded the same Event again."""
    async with running_user() as user:
        await user.deploy(config_map("a"))
        await user.until_ready()
        told, live = await events(user, "Component"), await user.live("Component", "app")
        assert (told[-1]["type"], told[-1]["reason"], told[-1]["message"]) == ("Normal", "Ready", await user.message())
        assert told[-1]["metadata"]["annotations"] == {
            "core.cs.sap.com/revision": "generation:1",
            "core.cs.sap.com/token": f"{live['metadata']['uid']}:{live['status']['processingDigest']}",
        }
        await asyncio.sleep(700)
        assert await events(user, "Component") == told

        await user.set_manifests("{{ broken")
        await user.until_status("Error")
        assert (await events(user, "Component"))[-1]["type"] == "Warning"
        await user.restart_hooks()
        for count in (1, 2):
            await asyncio.sleep(295)
            assert (await reasons(user, "Component")).count("Error") == count


@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.component_scenario(88)
async def test_ready_is_told_again_after_an_error(replicas: int) -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.deploy(config_map("a"), requeueInterval="10s")
        await user.until_ready()
        if replicas == 2:
            cluster.start_hooks()
        refused = refuse(cluster, "GET")
        await user.until_status("Error")
        assert metric_values(await scrape(cluster), "reconcile_errors_total", type="403")
        cluster.net.hosts[HOOKS] = cluster.operator.app
        refused.clear()
        await user.until_ready()
        assert (await reasons(user, "Component"))[-3:] == ["Ready", "Error", "Ready"]


async def test_a_timeout_is_a_warning() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), timeout="2s")
        message = await user.until_status("Error/Timeout")
        last = (await events(user, "Component"))[-1]
        assert (last["type"], last["reason"], last["message"]) == ("Warning", "Timeout", message)


async def test_an_object_gets_an_event_for_each_write_and_one_for_all_equal_refusals() -> None:
    async with running_components(events="all") as cluster:
        user, role = cluster.user(), manifest("ClusterRole", "reader", "rbac.authorization.k8s.io/v1")
        for revision in (1, 2):
            await user.deploy(config_map("a", text=str(revision)), role)
            await user.until_ready(revision)
        uid, refused = (await user.live("ConfigMap", "a"))["metadata"]["uid"], refuse(cluster, "PATCH", "DELETE")
        await user.set_manifests(config_map("a"), role)
        await asyncio.sleep(5)
        refused.remove("PATCH")
        await user.until_ready(3)
        await user.delete("Component", "app")
        await asyncio.sleep(5)
        refused.clear()
        await user.until_gone("Component", "app")

        told = await events(user, "ConfigMap")
        assert " ".join(item["reason"] for item in told) == "Created Updated UpdateError Updated DeleteError Deleted"
        assert {item["involvedObject"]["uid"] for item in told} == {uid}
        assert all((item["type"] == "Warning") == ("not today" in item["message"]) for item in told)
        assert await reasons(user, "ClusterRole") == ["Created", "Deleted"]
        assert metric_values(await scrape(cluster), "events_total", to="dependent") == [8]


@pytest.mark.parametrize(
    ("setting", "of_component", "of_object"),
    [
        ({}, "Ready Error Ready", "UpdateError"),
        (
            {"events": "all"},
            "Processing Ready Restarting Error Ready DeletionProcessing",
            "Created UpdateError Updated Deleted",
        ),
    ],
)
async def test_steps_and_writes_get_events_only_on_request(setting: dict, of_component: str, of_object: str) -> None:
    async with running_components(**setting) as cluster:
        user = cluster.user()
        await user.deploy(config_map("a"))
        await user.until_ready()
        refused = refuse(cluster, "PATCH")
        await user.set_manifests(config_map("a", text="new"))
        await user.until_status("Error")
        refused.clear()
        await user.until_ready(2)
        await user.remove()
        assert [reason for reason, _ in groupby(await reasons(user, "Component"))] == of_component.split()
        assert await reasons(user, "ConfigMap") == of_object.split()


@pytest.mark.component_scenario(90)
async def test_no_events_on_objects() -> None:
    """R#365: the Events on dependents were too many, and could not be switched off."""
    async with running_components(events="all") as cluster:
        user = cluster.user()
        await user.set_manifests(config_map("a"))
        await user.apply(component("app") | {"metadata": {"name": "app", "annotations": {DISABLE_EVENTS: "true"}}})
        await user.until_ready()
        await user.remove()
        assert await reasons(user, "ConfigMap") == []
        assert "Ready" in await reasons(user, "Component")


async def test_an_account_that_may_not_write_events_costs_one_request_in_five_minutes() -> None:
    async with running_components(events="all") as cluster:
        user, closed = cluster.user(), EventReceiver(cluster, KUBE_FOR_HOOKS, 403, only="/closed")
        rbac = {"apiVersion": "rbac.authorization.k8s.io/v1", "metadata": {"name": "all"}}
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "all"}
        account = {"kind": "ServiceAccount", "name": "deployer", "namespace": "default"}
        await user.apply(
            {**rbac, "kind": "ClusterRole", "rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]},
            {**rbac, "kind": "ClusterRoleBinding", "roleRef": role, "subjects": [account]},
        )
        manifests = [*(config_map(name, "closed") for name in "abc"), config_map("open", apply_order=1)]
        await user.deploy(*manifests, serviceAccountName="deployer")
        await user.until_ready()
        assert await reasons(user, "ConfigMap") == ["Created"]
        await asyncio.sleep(301)
        await user.remove()
        senders = [request.headers.get("Impersonate-User") for request in closed.requests]
        assert senders == ["system:serviceaccount:default:deployer"] * 2


async def test_a_cluster_that_hangs_gets_one_event_for_each_component_and_delays_no_others() -> None:
    async with running_components(events="all") as cluster:
        user, _ = cluster.user(), add_cluster(cluster)
        far = EventReceiver(cluster, "far.test", 201, delay=30)
        await user.apply(secret("far", value=kubeconfig()), blueprint("two", config_map("a"), config_map("b")))
        for name in "vwxyz":
            await user.apply(
                component(name, sourceRef={"blueprint": {"name": "two"}}, namespace=name, kubeConfig=REMOTE)
            )
        await user.until_state("Ready", "z", within=2)
        await user.deploy(config_map("near"))
        await user.until_ready(within=2)
        assert [event["involvedObject"]["name"] for event in await events(user, "ConfigMap")] == ["near"]
        assert (await reasons(user, "Component")).count("Ready") == 6
        await asyncio.sleep(60)
        assert [body["involvedObject"]["kind"] for body in far.bodies] == ["ConfigMap"] * 5
        assert metric_values(await scrape(cluster), "clients_total") == [1, 1]


@pytest.mark.parametrize("count", [110, 1000])
async def test_many_objects_get_a_hundred_events_and_still_their_warnings(count: int) -> None:
    async with running_components(events="all") as cluster:
        user, many = cluster.user(), "---\n".join(config_map(f"c{number}") for number in range(1, count))
        await user.deploy(many, config_map("a"))
        await user.until_ready()
        refuse(cluster, "PATCH")
        await user.set_manifests(many, config_map("a", text="new"))
        await user.until_status("Error")
        assert await reasons(user, "ConfigMap") == [*["Created"] * 100, "UpdateError"]
        assert metric_values(await scrape(cluster), "events_total", outcome="dropped") == [count - 100]
