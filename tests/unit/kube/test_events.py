from __future__ import annotations

import asyncio

import pytest
from starlette.responses import Response

from tests.unit.kube.server import PATH, World, vpc

EVENTS = "/api/v1/namespaces/team-blue/events"


def _kept(world):
    return [raw for path, raw in world.api.objects.items() if path.startswith(EVENTS)]


async def test_an_event_names_the_object_and_its_source():
    world = World()
    world.kube.record_event(vpc(), "VPC", True, "ChangeRefused", "spec.cidr\ncannot\x1b change")
    await world.kube.drain(world.deadline())
    (event,) = _kept(world)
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


async def test_recording_an_event_does_not_wait_for_the_server():
    world = World()

    async def silence():
        await asyncio.sleep(3600)

    world.api.answers = [silence]
    world.kube.record_event(vpc(), "VPC", False, "Created", "x")
    assert world.clock.monotonic() < 0.1
    await world.kube.drain(world.deadline(60))
    assert world.clock.monotonic() == pytest.approx(5, abs=0.2)


async def test_an_equal_event_within_ten_minutes_is_sent_once():
    world = World()
    for _ in range(3):
        world.kube.record_event(vpc(), "VPC", False, "Created", "x")
        await asyncio.sleep(100)
    world.kube.record_event(vpc(uid="u-2"), "VPC", False, "Created", "x")
    world.kube.record_event(vpc(), "VPC", False, "Created", "y")
    await world.kube.drain(world.deadline())
    assert len(world.api.requests) == len(_kept(world)) == 3


async def test_later_equal_events_and_those_of_other_replicas_are_counted():
    world = World()
    other = World()
    other.client._transport = world.net
    world.kube.record_event(vpc(), "VPC", False, "Created", "x")
    await asyncio.sleep(30)
    other.kube.record_event(vpc(resourceVersion="55"), "VPC", False, "Created", "x")
    await asyncio.sleep(700)
    world.kube.record_event(vpc(), "VPC", False, "Created", "x")
    await world.kube.drain(world.deadline())
    (event,) = _kept(world)
    assert event["count"] == 3
    assert (event["firstTimestamp"], event["lastTimestamp"]) == ("2026-07-01T08:00:00Z", "2026-07-01T08:12:10Z")


async def test_an_event_that_was_not_accepted_can_be_sent_again():
    world = World()
    world.api.answers = [Response("", 503)]
    for _ in range(2):
        world.kube.record_event(vpc(), "VPC", False, "Created", "x")
        await asyncio.sleep(1)
    assert len(_kept(world)) == 1


async def test_a_full_queue_drops_the_oldest_events():
    world = World()
    for n in range(1500):
        world.kube.record_event(vpc(), "VPC", False, "Created", f"message {n}")
    await world.kube.drain(world.deadline(60))
    kept = {event["message"] for event in _kept(world)}
    assert len(kept) == 1000
    assert "message 1499" in kept
    assert "message 499" not in kept


async def test_a_flood_in_one_namespace_neither_drops_nor_delays_the_events_of_another():
    world = World()
    for n in range(1500):
        world.kube.record_event(vpc(namespace="noisy"), "VPC", True, "Failed", f"message {n}")
        if n in (0, 1400):
            world.kube.record_event(vpc(), "VPC", False, "Created", f"message {n}")
    await world.kube.drain(world.deadline(60))
    first = [raw["message"] for raw in list(world.api.objects.values())[:10] if raw["kind"] == "Event"]
    assert [event["message"] for event in _kept(world)] == ["message 0", "message 1400"]
    assert "message 1400" in first


async def test_events_are_dropped_while_the_server_is_unreachable():
    world = World()
    world.net.cut("kube")
    world.kube.record_event(vpc(), "VPC", False, "Created", "x")
    world.kube.record_event({}, "VPC", False, "Created", "an object without a name")
    await world.kube.drain(world.deadline())
    await world.kube.drain(world.deadline())


async def test_long_messages_and_names_are_shortened():
    world = World()
    world.kube.record_event(vpc(name="n" * 229 + "." + "n" * 23), "VPC", False, "Created", "m" * 5000)
    await world.kube.drain(world.deadline())
    (event,) = _kept(world)
    assert len(event["message"]) == 1024
    assert len(event["metadata"]["name"]) <= 253
    assert ".." not in event["metadata"]["name"]


async def test_draining_ends_at_the_deadline():
    world = World()

    async def silence():
        await asyncio.sleep(3600)

    world.api.answers = [silence] * 3
    for n in range(3):
        world.kube.record_event(vpc(), "VPC", False, "Created", str(n))
    await world.kube.drain(world.deadline(2))
    assert world.clock.monotonic() == pytest.approx(2, abs=0.1)
    assert PATH not in world.api.objects
