"""How the fake Metacontroller calls `customize`, and watches the related objects (metacontroller.md §2.2, §4)."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import Response

from tests.fakes.metacontroller.harness import ACTIVE_RESPONSE, MetacontrollerHarness, composite_manifest, vpc

VPCS = {"apiVersion": "net.example.com/v1", "resource": "vpcs"}
NAMESPACES = {"apiVersion": "v1", "resource": "namespaces"}


async def harness_with_vpcs(*rules):
    """Returns a harness whose parent is the Subnet a/s, and whose `customize` hook returns these rules.

    The Namespaces `a` and `b` have two VPCs each.
    """
    harness = MetacontrollerHarness(composite_manifest("subnets", hooks=("sync", "customize")))  # a CompositeController
    harness.responses["customize"] = [{"relatedResources": list(rules)}]
    await harness.kube.put("namespaces", {"metadata": {"name": "a", "labels": {"team": "x"}}})
    for namespace, name, color in (
        ("a", "one", "red"),
        ("a", "two", "blue"),
        ("b", "one", "red"),
        ("b", "three", "blue"),
    ):
        await harness.kube.put("vpcs", vpc(name, namespace, metadata={"labels": {"color": color}}))
    await harness.kube.put("subnets", vpc("s"))  # `vpc` builds a minimal object that fits any kind
    return harness


def related_names(harness, group="Vpc.net.example.com/v1"):
    return sorted(harness.sync_requests()[-1]["related"][group])


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"namespace": "b", "names": ["one"]}, ["b/one"]),
        ({"names": ["one"]}, ["a/one", "b/one"]),
        ({"names": ["one", "three"], "namespace": "b"}, ["b/one", "b/three"]),
        ({"namespace": "a"}, ["a/one", "a/two"]),
        ({"namespace": "b", "labelSelector": {"matchLabels": {"color": "red"}}}, ["b/one"]),
        ({"labelSelector": {"matchLabels": {"color": "red"}}}, ["a/one", "b/one"]),
        (
            {"labelSelector": {"matchExpressions": [{"key": "color", "operator": "NotIn", "values": ["red"]}]}},
            ["a/two", "b/three"],
        ),
        (
            {"labelSelector": {"matchExpressions": [{"key": "size", "operator": "DoesNotExist"}]}, "namespace": "a"},
            ["a/one", "a/two"],
        ),
        ({"labelSelector": {"matchExpressions": [{"key": "size", "operator": "Exists"}]}}, []),
        ({"labelSelector": {}}, ["a/one", "a/two", "b/one", "b/three"]),
        ({"names": []}, ["a/one", "a/two", "b/one", "b/three"]),
        ({}, ["a/one", "a/two", "b/one", "b/three"]),
        ({"namespace": "nowhere", "names": ["one"]}, []),
        ({"names": ["missing"]}, []),
    ],
)
async def test_what_a_rule_selects(rule, expected):
    """metacontroller.md §4.2, for hooks of version v2. `related` has a key for the kind even if nothing matches."""
    harness = await harness_with_vpcs(VPCS | rule)
    await harness.run_for(1)
    assert related_names(harness) == expected
    assert harness.events() == []


async def test_related_objects_are_grouped_by_kind_and_keyed_by_namespace_and_name():
    """metacontroller.md §2.2."""
    harness = await harness_with_vpcs(
        VPCS | {"namespace": "a", "names": ["one"]},
        VPCS | {"namespace": "b", "names": ["three", "absent"]},
        NAMESPACES | {"names": ["a"]},
        {"apiVersion": "net.example.com/v1", "resource": "regions"},
    )
    await harness.run_for(1)
    related = harness.sync_requests()[-1]["related"]
    assert set(related) == {"Vpc.net.example.com/v1", "Namespace.v1", "Region.net.example.com/v1"}
    assert sorted(related["Vpc.net.example.com/v1"]) == ["a/one", "b/three"]
    assert list(related["Namespace.v1"]) == ["a"]
    assert related["Region.net.example.com/v1"] == {}
    assert related["Namespace.v1"]["a"]["kind"] == "Namespace"
    assert related["Vpc.net.example.com/v1"]["a/one"]["spec"] == {"size": 1}


async def test_the_customize_request_has_only_the_controller_and_the_parent():
    harness = await harness_with_vpcs(VPCS)
    await harness.run_for(1)
    assert set(harness.calls_to("customize")[0].body) == {"controller", "parent"}


@pytest.mark.parametrize("selector", [{}, {"matchLabels": {"a": "b"}}])
async def test_a_rule_with_both_names_and_a_selector_is_refused(selector):
    """metacontroller.md §4.2: the sync fails."""
    harness = await harness_with_vpcs(VPCS | {"names": ["one"], "labelSelector": selector})
    await harness.run_for(1)
    assert harness.calls_to("sync") == []
    assert "both names and labelSelector" in harness.events()[0]["message"]


async def test_a_related_kind_that_nobody_serves_blocks_the_parent():
    harness = await harness_with_vpcs({"apiVersion": "net.example.com/v1", "resource": "unicorns"})
    await harness.run_for(1)
    assert harness.calls_to("sync") == []
    assert "can't find resource unicorns" in harness.events()[0]["message"]


async def test_sync_waits_for_the_first_list_of_a_related_kind_without_an_event():
    """metacontroller.md §2.6: backoff without an Event."""
    harness = await harness_with_vpcs(VPCS)
    harness.kube.failures = [("GET", "/v1/vpcs", 503)]  # fails one request: method, end of the path, status
    async with harness.running():
        await asyncio.sleep(0.5)  # the failed list is repeated after 0.8 s
        assert harness.calls_to("sync") == []
        await asyncio.sleep(2)
        assert len(harness.calls_to("sync")) >= 1
    assert harness.events() == []
    assert len(harness.calls_to("customize")) == 1


async def test_customize_is_asked_once_a_generation():
    """metacontroller.md §4.1: changes of labels, annotations or status do not cause a call."""
    harness = await harness_with_vpcs(VPCS | {"namespace": "a"})
    async with harness.running():
        await asyncio.sleep(1)
        await harness.kube.change("subnets", "a", "s", metadata={"labels": {"x": "y"}})
        await harness.kube.change("subnets", "a", "s", status={"by": "hand"})
        await asyncio.sleep(1)
        assert len(harness.calls_to("customize")) == 1
        await harness.kube.change("subnets", "a", "s", spec={"size": 2})
        await asyncio.sleep(1)
        assert len(harness.calls_to("customize")) == 2
        await harness.kube.delete("subnets", "a", "s")
        await harness.kube.put("subnets", vpc("s"))
        await asyncio.sleep(1)
        assert len(harness.calls_to("customize")) == 3  # another UID
        assert harness.metacontroller.calls["subnets", "customize"] == 3


async def test_the_rules_of_a_generation_are_cached_for_20_minutes():
    harness = await harness_with_vpcs(VPCS | {"namespace": "a"})
    async with harness.running():
        for n in range(14):  # 1400 s, so the rules expire once
            await harness.kube.change("subnets", "a", "s", metadata={"labels": {"n": str(n)}})
            await asyncio.sleep(100)
    assert [round(call.at) for call in harness.calls_to("customize")] == [0, 1200]  # `at`: seconds since the start


async def test_an_error_of_customize_is_not_remembered():
    """metacontroller.md §4.1, §3.8: the sync fails with an Event, and the next one calls `customize` again."""
    harness = await harness_with_vpcs()
    harness.responses["customize"] = [Response(b"", 500), Response(b"no", 200), {"relatedResources": []}]
    await harness.run_for(1)
    assert [round(call.at, 3) for call in harness.calls_to("customize")] == [0, 0.005, 0.015]  # backoff: 5, 10 ms
    assert harness.calls_to("sync")
    assert len(harness.events()) == 2


async def test_429_of_customize_waits_without_an_event():
    harness = await harness_with_vpcs()
    harness.responses["customize"] = [Response(b"", 429, {"Retry-After": "4"}), {"relatedResources": []}]
    await harness.run_for(10)
    assert [round(call.at, 3) for call in harness.calls_to("customize")] == [0, 4]
    assert harness.events() == []


async def test_an_object_in_another_namespace_wakes_its_parents():
    """metacontroller.md §4.4: after a create, update or deletion. Other objects queue no parent."""
    harness = await harness_with_vpcs(VPCS | {"namespace": "c", "names": ["other"]})
    async with harness.running():
        await asyncio.sleep(1)
        for step in (
            lambda: harness.kube.put("vpcs", vpc("other", "c")),
            lambda: harness.kube.change("vpcs", "c", "other", status={"phase": "Active"}),
            lambda: harness.kube.delete("vpcs", "c", "other"),
        ):
            before = len(harness.calls_to("sync"))
            await step()
            await asyncio.sleep(0.02)
            assert len(harness.calls_to("sync")) == before + 1
        before = len(harness.calls_to("sync"))
        await harness.kube.change("vpcs", "a", "one", status={"phase": "Active"})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == before
    assert harness.sync_requests()[-1]["related"] == {"Vpc.net.example.com/v1": {}}


async def test_an_object_that_stops_matching_wakes_the_parents_it_matched():
    """metacontroller.md §4.4: rules are applied to the old and the new state."""
    harness = await harness_with_vpcs(VPCS | {"labelSelector": {"matchLabels": {"color": "red"}}})
    async with harness.running():
        await asyncio.sleep(1)
        before = len(harness.calls_to("sync"))
        await harness.kube.change("vpcs", "b", "one", metadata={"labels": {"color": "blue"}})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == before + 1
        assert related_names(harness) == ["a/one"]
        await harness.kube.change("vpcs", "b", "one", metadata={"labels": {"color": "green"}})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == before + 1


async def test_a_wake_up_is_lost_when_customize_fails():
    """The event calls `customize` for every parent without cached rules, and is lost if that fails."""
    harness = await harness_with_vpcs(VPCS | {"namespace": "c"})
    async with harness.running():
        await asyncio.sleep(1)
        await asyncio.sleep(1300)  # the cached rules expire after 1200 s
        before = len(harness.calls_to("sync"))
        working, harness.responses = harness.responses, {"customize": [Response(b"", 500)]}
        await harness.kube.put("vpcs", vpc("other", "c"))
        await asyncio.sleep(60)
        assert len(harness.calls_to("sync")) == before
        assert len(harness.calls_to("customize")) == 2
        harness.responses = working
        await harness.kube.change("vpcs", "c", "other", status={"phase": "Active"})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == before + 1
    assert harness.events() == []


async def test_a_slow_customize_delays_every_controller_that_watches_the_related_kind():
    """`customize` runs while the shared cache delivers an event, so later events wait for it."""
    harness = MetacontrollerHarness(
        composite_manifest("subnets", hooks=("sync", "customize")), composite_manifest("vpcs", hooks=("sync",))
    )
    await harness.kube.put("subnets", vpc("s"))
    customize_seconds = 0

    async def hook(hook_name, body):
        if hook_name == "customize":
            await asyncio.sleep(customize_seconds)
            return {"relatedResources": [VPCS]}
        return ACTIVE_RESPONSE  # a status with the phase Active, and no children

    harness.hook = hook
    async with harness.running():
        await asyncio.sleep(1)
        await harness.kube.put("vpcs", vpc("quick"))
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync", "quick")) == 2  # for the new VPC, and for its status write
        assert related_names(harness) == ["a/quick"]
        customize_seconds = 15
        await harness.kube.put("subnets", vpc("new"))
        await asyncio.sleep(0.1)
        await harness.kube.put("vpcs", vpc("first"))
        await harness.kube.put("vpcs", vpc("second"))
        await asyncio.sleep(40)
    assert round(harness.calls_to("sync", "first")[0].at) in (2, 17)  # depends on the order of the handlers
    assert round(harness.calls_to("sync", "second")[0].at) == 17  # queued at 2 s, and 15 s of waiting


async def test_only_an_object_with_the_kind_namespace_and_name_of_a_rule_wakes_the_parent():
    harness = await harness_with_vpcs(VPCS | {"namespace": "c", "names": ["other"]}, NAMESPACES | {"names": ["a"]})
    async with harness.running():
        await asyncio.sleep(1)
        calls = len(harness.calls_to("sync"))
        await harness.kube.put("vpcs", vpc("other", "d"))
        await harness.kube.put("vpcs", vpc("near", "c"))
        await harness.kube.put("vpcs", vpc("a", "c"))
        await harness.kube.put("namespaces", {"metadata": {"name": "other"}})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == calls
        await harness.kube.change("namespaces", "", "a", metadata={"labels": {"team": "y"}})
        await asyncio.sleep(1)
        assert len(harness.calls_to("sync")) == calls + 1


async def test_listing_related_objects_again_wakes_nobody():
    """metacontroller.md §4.4: an update with the same resourceVersion does not count, except for parents."""
    harness = await harness_with_vpcs(VPCS)
    async with harness.running():
        await asyncio.sleep(1)
        calls = len(harness.calls_to("sync"))
        harness.kube.version += 1  # a watch sends only events with a newer version
        await harness.kube.send_watch_event("vpcs", "ERROR", {"code": 410, "message": "too old resource version"})
        await asyncio.sleep(5)
        assert len(harness.calls_to("sync")) == calls
        assert sum(path.endswith("/v1/vpcs") for _, path in harness.kube.requests) == 4  # two lists and two watches
