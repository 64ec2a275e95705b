"""The client writes Events in the background, counts equal ones, and limits their queue."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import Response

from tests.support.time import within
from tests.unit.kube.server import KubeClientHarness, never_respond, vpc

EVENTS = "/api/v1/namespaces/team-blue/events"


def _stored_events(harness):
    return [raw for path, raw in harness.api.objects.items() if path.startswith(EVENTS)]


@pytest.fixture
def harness():  # `harness.kube` is the client under test, and `harness.api` its fake server
    return KubeClientHarness()


async def test_an_event_names_the_object_and_its_source(harness):
    harness.kube.record_event(
        vpc(), "VPC", warning=True, reason="ChangeRefused", message="spec.cidr\ncannot\x1b change"
    )
    await harness.kube.drain()  # sends the queued Events
    (event,) = _stored_events(harness)
    assert event["involvedObject"] == {
        "apiVersion": "arubacloud.com/v1alpha1",
        "kind": "VPC",
        "namespace": "team-blue",
        "name": "net-a",
        "uid": "u-1",
        "resourceVersion": "41",
    }
    assert (event["type"], event["reason"], event["message"]) == ("Warning", "ChangeRefused", "spec.cidr cannot change")
    assert event["source"] == {"component": "aruba-cloud-operator"}
    assert (event["count"], event["firstTimestamp"], event["lastTimestamp"]) == (1, *2 * ("2026-07-01T08:00:00Z",))
    assert event["metadata"]["namespace"] == "team-blue"
    assert event["metadata"]["name"].startswith("net-a.")


async def test_recording_an_event_does_not_wait_for_the_server(harness):
    harness.api.responses = [never_respond]  # scripts the responses to the next requests
    harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
    assert harness.clock.monotonic() < 0.1
    await within(60, harness.kube.drain())
    assert harness.clock.monotonic() == pytest.approx(5, abs=0.2)  # the timeout for one Event


async def test_an_equal_event_within_ten_minutes_is_sent_once(harness):
    for _ in range(3):
        harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
        await asyncio.sleep(100)
    harness.kube.record_event(vpc(uid="u-2"), "VPC", warning=False, reason="Created", message="x")
    harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="y")
    await harness.kube.drain()
    assert len(harness.api.requests) == len(_stored_events(harness)) == 3


async def test_later_equal_events_and_those_of_other_replicas_are_counted(harness):
    other = KubeClientHarness()
    other.client._transport = harness.net  # a second replica with the same API server
    harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
    await asyncio.sleep(30)
    other.kube.record_event(vpc(resourceVersion="55"), "VPC", warning=False, reason="Created", message="x")
    await asyncio.sleep(700)  # more than ten minutes
    harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
    await harness.kube.drain()
    (event,) = _stored_events(harness)
    assert event["count"] == 3
    assert (event["firstTimestamp"], event["lastTimestamp"]) == ("2026-07-01T08:00:00Z", "2026-07-01T08:12:10Z")


async def test_an_event_that_got_a_503_is_sent_when_it_is_recorded_again(harness):
    harness.api.responses = [Response("", 503)]
    for _ in range(2):
        harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
        await asyncio.sleep(1)
    assert len(_stored_events(harness)) == 1


@pytest.mark.sweep
async def test_a_full_queue_drops_the_oldest_events(harness):
    for n in range(1500):
        harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message=f"message {n}")
    await within(60, harness.kube.drain())
    kept = {event["message"] for event in _stored_events(harness)}
    assert len(kept) == 1000  # the length of the queue
    assert "message 1499" in kept
    assert "message 499" not in kept


@pytest.mark.sweep
async def test_a_flood_in_one_namespace_neither_drops_nor_delays_the_events_of_another(harness):
    for n in range(1500):
        harness.kube.record_event(vpc(namespace="noisy"), "VPC", warning=True, reason="Failed", message=f"message {n}")
        if n in (0, 1400):
            harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message=f"message {n}")
    await within(60, harness.kube.drain())
    first_sent = [raw["message"] for raw in list(harness.api.objects.values())[:10] if raw["kind"] == "Event"]
    assert [event["message"] for event in _stored_events(harness)] == ["message 0", "message 1400"]
    assert "message 1400" in first_sent


async def test_events_are_dropped_while_the_server_is_unreachable(harness):
    harness.net.cut("kube")
    harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message="x")
    harness.kube.record_event({}, "VPC", warning=False, reason="Created", message="an object without a name")
    await harness.kube.drain()
    assert [status for _, _, status, _ in harness.observed] == [0, 0]  # the status of each call; 0: no response
    harness.net.hosts["kube"] = harness.api.app
    await harness.kube.drain()
    assert harness.api.requests == []


async def test_long_messages_and_names_are_shortened(harness):
    # The name is cut just after its dot, before the Event's suffix is added.
    harness.kube.record_event(
        vpc(name="n" * 229 + "." + "n" * 23), "VPC", warning=False, reason="Created", message="m" * 5000
    )
    await harness.kube.drain()
    (event,) = _stored_events(harness)
    assert len(event["message"]) == 1024
    assert len(event["metadata"]["name"]) <= 253
    assert ".." not in event["metadata"]["name"]


async def test_draining_ends_at_the_deadline(harness):
    harness.api.responses = [never_respond]
    for n in range(3):
        harness.kube.record_event(vpc(), "VPC", warning=False, reason="Created", message=str(n))
    await within(2, harness.kube.drain())
    assert harness.clock.monotonic() == pytest.approx(2, abs=0.1)
    await asyncio.sleep(60)  # the other two would be sent once the first has timed out
    assert _stored_events(harness) == []
