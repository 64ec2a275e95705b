"""Events on Components and on their dependents. The setting `events="all"` also reports progress and each write."""

from __future__ import annotations

import asyncio
from itertools import groupby

import pytest

from hooks.component.model.names import DISABLE_EVENTS
from tests.support.component.app import deployment, manifest
from tests.support.component.faults import refuse
from tests.support.component.monitoring import EventReceiver, events, metric_values, reasons, scrape
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.running import HOOKS, running_components
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.rbac import binding, role, rule


@pytest.mark.core
@pytest.mark.component_scenario(88)
async def test_events_report_what_happened_and_only_an_error_is_repeated_after_five_minutes(user) -> None:
    await user.install(config_map("a"))
    recorded, live = await events(user, "Component"), await user.live("Component", "app")
    assert recorded[-1]["type"] == "Normal"
    assert recorded[-1]["reason"] == "Ready"
    assert recorded[-1]["message"] == f"Released generation:1: added ConfigMap default/a. {await user.message()}"
    assert recorded[-1]["metadata"]["annotations"] == {
        "core.cs.sap.com/revision": "generation:1",
        "core.cs.sap.com/token": f"{live['metadata']['uid']}:{live['status']['processingDigest']}",
    }
    await asyncio.sleep(700)  # longer than the default requeue interval
    assert await events(user, "Component") == recorded

    await user.set_manifests("{{ broken")
    await user.until_status("Error")
    assert (await events(user, "Component"))[-1]["type"] == "Warning"
    await user.restart_hooks()
    for count in (1, 2):
        await asyncio.sleep(295)  # just under five minutes
        assert (await reasons(user, "Component")).count("Error") == count


@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.component_scenario(88)
async def test_ready_is_reported_again_after_an_error(cluster, user, replicas) -> None:
    await user.install(config_map("a"), requeueInterval="10s")
    if replicas == 2:
        cluster.start_hooks()  # a second replica gets the calls for a while
    fault = refuse(cluster, "GET", "/configmaps")  # Kubernetes responds to the operator with 403
    await user.until_status("Error")
    assert metric_values(await scrape(cluster), "reconcile_errors_total", type="403")  # a metric, by suffix and label
    cluster.net.hosts[HOOKS] = cluster.operator.app  # back to the first replica
    fault.remove()
    await user.until_ready()
    assert (await reasons(user, "Component"))[-3:] == ["Ready", "Error", "Ready"]


async def test_a_timeout_is_a_warning(user) -> None:
    await user.deploy(deployment("web"), timeout="2s")
    message = await user.until_status("Error/Timeout")
    last = (await events(user, "Component"))[-1]
    assert (last["type"], last["reason"], last["message"]) == ("Warning", "Timeout", message)


async def test_an_object_gets_an_event_for_each_write_and_one_for_all_equal_refusals() -> None:
    async with running_components(events="all") as cluster:
        user, reader = cluster.user(), manifest("ClusterRole", "reader", "rbac.authorization.k8s.io/v1")
        for revision in (1, 2):
            await user.install(config_map("a", text=str(revision)), reader, as_revision=revision)
        uid = (await user.live("ConfigMap", "a"))["metadata"]["uid"]
        delete_fault, patch_fault = (refuse(cluster, method, "/configmaps") for method in ("DELETE", "PATCH"))
        await user.set_manifests(config_map("a"), reader)
        await asyncio.sleep(5)
        patch_fault.remove()
        await user.until_ready(revision=3)
        await user.delete("Component", "app")
        await asyncio.sleep(5)
        delete_fault.remove()
        await user.until_gone("Component", "app")

        recorded = await events(user, "ConfigMap")
        history = " ".join(item["reason"] for item in recorded)
        assert history == "Created Updated UpdateError Updated DeleteError Deleted"
        assert {item["involvedObject"]["uid"] for item in recorded} == {uid}
        # "not now" is the message of `refuse`.
        assert all((item["type"] == "Warning") == ("not now" in item["message"]) for item in recorded)
        assert await reasons(user, "ClusterRole") == ["Created", "Deleted"]
        # Six of the ConfigMap, two of the ClusterRole.
        assert metric_values(await scrape(cluster), "events_total", to="dependent") == [8]


@pytest.mark.parametrize(
    ("setting", "component_reasons", "object_reasons"),
    [
        ({}, "Ready Error Ready DeletionProcessing", "UpdateError"),
        ({"events": "all"}, "Processing Ready Error Ready DeletionProcessing", "Created UpdateError Updated Deleted"),
    ],
)
async def test_progress_and_successful_writes_get_events_only_with_the_setting_all(
    setting: dict, component_reasons: str, object_reasons: str
) -> None:
    async with running_components(**setting) as cluster:
        user = cluster.user()
        slow = deployment("web", ready_after="1s")
        await user.install(config_map("a"), slow)
        fault = refuse(cluster, "PATCH", "/configmaps")
        await user.set_manifests(config_map("a", text="new"), slow)
        await user.until_status("Error")
        fault.remove()
        await user.until_ready(revision=2)
        await user.remove()  # deletes the Component and its Blueprint
        assert [reason for reason, _ in groupby(await reasons(user, "Component"))] == component_reasons.split()
        assert await reasons(user, "ConfigMap") == object_reasons.split()


@pytest.mark.component_scenario(90)
async def test_an_annotation_disables_the_events_on_objects() -> None:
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
        user, forbidding_receiver = cluster.user(), EventReceiver(cluster, KUBE_FOR_HOOKS, status=403, only="/closed")
        # The account may do everything, but `forbidding_receiver` refuses its Events in the Namespace `closed`.
        await user.apply(role("deployer", "", rule("*", "*", "*")), binding("deployer", "", cluster_role="deployer"))
        manifests = [*(config_map(name, namespace="closed") for name in "abc"), config_map("open", apply_order=1)]
        await user.install(*manifests, serviceAccountName="deployer")
        assert await reasons(user, "ConfigMap") == ["Created"]
        await asyncio.sleep(301)  # just over five minutes
        await user.remove()
        senders = [request.headers.get("Impersonate-User") for request in forbidding_receiver.requests]
        assert senders == ["system:serviceaccount:default:deployer"] * 2  # one before the sleep, and one after it


async def test_a_hanging_remote_cluster_gets_one_event_per_component_and_delays_no_other_events() -> None:
    async with running_components(events="all") as cluster:
        user, _ = cluster.user(), add_cluster(cluster)
        remote_receiver = EventReceiver(cluster, "far.test", status=201, delay=30)  # responds to each Event after 30 s
        await user.apply(secret("far", value=kubeconfig()), blueprint("two", config_map("a"), config_map("b")))
        for name in "vwxyz":
            await user.apply(
                component(name, sourceRef={"blueprint": {"name": "two"}}, namespace=name, kubeConfig=KUBECONFIG_REF)
            )
        await user.until_state("Ready", "z", within=2)
        await user.deploy(config_map("near"))
        await user.until_ready(within=2)
        assert [event["involvedObject"]["name"] for event in await events(user, "ConfigMap")] == ["near"]
        assert (await reasons(user, "Component")).count("Ready") == 6  # five remote Components and `app`
        await asyncio.sleep(60)
        # One for each remote Component.
        assert [body["involvedObject"]["kind"] for body in remote_receiver.bodies] == ["ConfigMap"] * 5
        assert metric_values(await scrape(cluster), "clients_total") == [1, 1]  # one client was created, and is open


@pytest.mark.parametrize("count", [110, pytest.param(1000, marks=pytest.mark.sample(0))])
async def test_many_objects_get_a_hundred_events_and_still_their_warnings(count: int) -> None:
    async with running_components(events="all") as cluster:
        user, many = cluster.user(), "---\n".join(config_map(f"c{number}") for number in range(1, count))
        await user.install(many, config_map("a"))
        refuse(cluster, "PATCH", "/configmaps")
        await user.set_manifests(many, config_map("a", text="new"))
        await user.until_status("Error")
        assert await reasons(user, "ConfigMap") == [*["Created"] * 100, "UpdateError"]
        assert metric_values(await scrape(cluster), "events_total", outcome="dropped") == [count - 100]
