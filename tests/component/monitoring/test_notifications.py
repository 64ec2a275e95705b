"""Notifications for the notification controller of Flux."""

from __future__ import annotations

import asyncio
import socket
from collections import Counter
from typing import Any

import pytest
import yaml

from hooks.common.kube_types.results import RequestFailed
from hooks.component.sources import flux
from tests.support.component.app import deployment
from tests.support.component.cluster import KUBE
from tests.support.component.faults import refuse
from tests.support.component.monitoring import (
    NOTIFICATION_URL,
    enable_notifications,
    events,
    metric_values,
    reasons,
    scrape,
)
from tests.support.component.user import component, config_map, crd_manifest
from tests.support.pages import steps

SOURCE_KINDS = {"HelmRepository", *(kind.name for kind in flux.KINDS)} - {flux.EXTERNAL_ARTIFACT}
"""The kinds that an Alert accepts in all supported versions of Flux."""


@pytest.mark.component_scenario(89)
async def test_each_event_is_posted_once_with_revision_and_token(cluster, user) -> None:
    """Both are metadata of the Event. Flux shows the revision, and tells its rollouts apart by the token."""
    receiver, forwarded = enable_notifications(cluster), {"event.toolkit.fluxcd.io/env": "prod"}
    # Of these annotations, `big` is too large and `private` lacks Flux's prefix.
    annotations = {"event.toolkit.fluxcd.io/big": "x" * 5000, "private": "yes", **forwarded}
    await user.set_manifests(config_map("a"))
    await user.apply(component("app") | {"metadata": {"name": "app", "annotations": annotations}})
    await user.until_ready()
    await user.patch("Component", "app", {"spec": {"values": {"a": 1}}})
    await user.until_ready(revision=2)  # the source's revision is still the Blueprint's `generation:1`
    await user.set_manifests("{{ broken")
    await user.until_status("Error")

    for event, body in zip(await events(user, "Component"), receiver.bodies, strict=True):
        annotations, token = event["metadata"]["annotations"], "core.cs.sap.com/token"
        assert body == {
            **{field: event[field] for field in ("involvedObject", "reason", "message")},
            "severity": "error" if event["reason"] == "Error" else "info",
            "timestamp": event["lastTimestamp"],
            "metadata": annotations | forwarded | {token: f"{annotations[token]}:{event['metadata']['name']}"},
            "reportingController": "component-operator.cs.sap.com",
            "reportingInstance": socket.gethostname(),
        }
    assert {(str(request.url), request.headers["Content-Type"]) for request in receiver.requests} == {
        (NOTIFICATION_URL, "application/json")
    }
    first, second = (body["metadata"] for body in receiver.bodies if body["reason"] == "Ready")
    assert first["core.cs.sap.com/revision"] == second["core.cs.sap.com/revision"] == "generation:1"
    assert first["core.cs.sap.com/token"] != second["core.cs.sap.com/token"]


@pytest.mark.parametrize(("event_level", "expected"), [("changes", ["Ready"]), ("all", ["Processing", "Ready"])])
async def test_the_steps_of_a_rollout_are_sent_only_with_the_setting_all(cluster, user, event_level, expected) -> None:
    receiver = enable_notifications(cluster, event_level=event_level)
    await user.install(deployment("web", ready_after="1s"))
    sent = [body["reason"] for body in receiver.bodies]
    assert (await reasons(user, "Component"), list(dict.fromkeys(sent))) == (sent, expected)


@pytest.mark.parametrize(
    ("status", "delay", "attempts"),  # the receiver's response and its delay in seconds; the POSTs for each Event
    [(429, 0, 1), (400, 0, 1), (503, 0, 3), (202, 10, 3), (202, 0, 0)],
    ids=["duplicate", "refused", "failing", "hanging", "down"],
)
@pytest.mark.component_scenario(89)
async def test_a_receiver_delays_nothing(cluster, user, status, delay, attempts) -> None:
    receiver = enable_notifications(cluster, status, delay)  # the receiver has the host name flux.test
    if not attempts:
        cluster.net.cut("flux.test")  # makes the receiver unreachable
    await user.deploy(config_map("a"))
    await user.until_ready(within=1)
    event_reasons = await reasons(user, "Component")
    assert event_reasons[-1] == "Ready"
    await asyncio.sleep(120)
    assert Counter(body["reason"] for body in receiver.bodies) == Counter(event_reasons * attempts)
    outcome = "sent" if status == 429 else "failed"  # Flux answers a duplicate with 429
    assert metric_values(await scrape(cluster), "events_total", to="receiver", outcome=outcome) == [len(event_reasons)]
    assert cluster.log.getvalue().count("notifications are lost") == (outcome == "failed")


@pytest.mark.component_scenario(88)
async def test_a_new_replica_repeats_an_error_only_after_five_minutes(cluster, user) -> None:
    await user.deploy(deployment("web"), timeout="2s")
    await user.until_status("Error/Timeout")
    for seconds, repeats in ((290, 0), (200, 1), (290, 1)):  # each round starts a new replica
        receiver = enable_notifications(cluster)
        await asyncio.sleep(seconds)
        assert len(receiver.bodies) == repeats


async def test_a_status_that_cannot_be_stored_is_posted_once(cluster, user) -> None:
    receiver = enable_notifications(cluster)

    refuse(cluster, method="", path="/status$", status=500, host=KUBE)  # "" matches every method
    await user.apply(component("app"))
    await asyncio.sleep(1)
    assert metric_values(await scrape(cluster), "reconcile_total")[0] > 2  # several passes have run
    assert [body["reason"] for body in receiver.bodies] == ["Retrying"]


@pytest.mark.parametrize(("delay", "last_reason"), [(0.5, "Ready"), (4, "Processing")])  # seconds for each POST
async def test_a_stopping_replica_keeps_posting_events_for_two_seconds(cluster, user, delay, last_reason) -> None:
    receiver = enable_notifications(cluster, delay=delay)
    await user.install(deployment("web", ready_after="0s"))
    async with asyncio.timeout(2.1):  # `closing` has the operator's shutdown steps
        await asyncio.gather(*(close() for close in cluster.operator.closing))
    assert receiver.bodies[-1]["reason"] == last_reason


async def test_the_documented_crd_patch_lets_a_flux_alert_name_components(user) -> None:
    """The CRD has only that part of Flux's schema which the patch changes."""
    files = {step.file: step.text for step in steps("docs/operate/monitor.md", "Send notifications")}
    alerts = list(yaml.safe_load_all(files["alert.yaml"]))

    def object_schema(**properties: Any) -> dict[str, Any]:
        return {"type": "object", "x-kubernetes-preserve-unknown-fields": True, "properties": properties}

    sources = {"type": "array", "items": object_schema(kind={"type": "string", "enum": sorted(SOURCE_KINDS)})}
    crd = yaml.safe_load(crd_manifest("notification.toolkit.fluxcd.io", "Alert"))
    schema = {"openAPIV3Schema": object_schema(spec=object_schema(eventSources=sources))}
    crd["spec"]["versions"][0] |= {"name": "v1", "schema": schema}
    await user.apply(crd)
    await asyncio.sleep(1)
    with pytest.raises(RequestFailed, match='"Component": supported values'):
        await user.apply(*alerts)
    await user.patch("CustomResourceDefinition", crd["metadata"]["name"], yaml.safe_load(files["alert-kinds.yaml"]))
    await asyncio.sleep(1)
    await user.apply(*alerts)


def test_the_documented_alerts_report_the_failures_of_every_kind_of_source() -> None:
    (step,) = (step for step in steps("docs/operate/monitor.md", "Send notifications") if step.file == "alert.yaml")
    specs = [alert["spec"] for alert in yaml.safe_load_all(step.text)]
    kinds = {source["kind"] for spec in specs if spec["eventSeverity"] == "error" for source in spec["eventSources"]}
    assert kinds == SOURCE_KINDS
