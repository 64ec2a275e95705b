"""The fake Metacontroller's caches: lost watches, delayed events (metacontroller.md §3.1, §3.5), start and stop.

`vpc()` is the object `one` in the Namespace `a`. The cache flush syncs every cached object once in 1800 s.
A *parent* is an object for which Metacontroller calls the webhooks. `harness.calls` records those calls.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.metacontroller import UnsupportedError
from tests.fakes.metacontroller.harness import MetacontrollerHarness, composite_manifest, sync_only_harness, vpc
from tests.fakes.metacontroller.kubernetes import FakeKubernetes


async def test_a_lost_watch_resumes_at_its_last_version():
    harness = await sync_only_harness(vpc())
    async with harness.running():
        await asyncio.sleep(1)
        harness.net.cut("kube")  # breaks the connections to the API server
        await harness.kube.put("vpcs", vpc("two"))
        await asyncio.sleep(1)
        assert not harness.calls_to("sync", "two")
        harness.net.hosts["kube"] = harness.kube.app  # makes it reachable again
        await asyncio.sleep(5)
        assert harness.calls_to("sync", "two")
    lists = [path for method, path in harness.kube.requests if method == "GET" and path.endswith("/v1/vpcs")]
    assert len(lists) == 1 + harness.kube.watches  # one list; watches use the same path
    assert harness.kube.watches == 2  # the lost watch and the resumed one


async def test_the_cache_lists_again_if_its_resource_version_is_too_old():
    """After error 410 the cache lists again, removes deleted objects and adds new ones."""
    harness = await sync_only_harness(vpc("one"), vpc("two"))
    async with harness.running():
        await asyncio.sleep(1)
        harness.net.cut("kube")
        await harness.kube.delete("vpcs", "a", "one")
        await harness.kube.put("vpcs", vpc("three"))
        harness.kube.compact_history()  # the version of the lost watch is now too old
        harness.net.hosts["kube"] = harness.kube.app
        await asyncio.sleep(5)
        assert harness.calls_to("sync", "three")
        calls = len(harness.calls_to("sync", "one"))
        await asyncio.sleep(2000)  # includes a cache flush
        assert len(harness.calls_to("sync", "one")) == calls
        assert len(harness.calls_to("sync", "two")) > 2  # its first sync and its status write cause two
    assert harness.events() == []


async def test_the_cache_lists_again_after_an_error_event_in_the_watch():
    harness = await sync_only_harness(vpc())
    async with harness.running():
        await asyncio.sleep(1)
        calls = len(harness.calls)
        harness.kube.version += 1  # a watch sends only events with a newer version
        await harness.kube.send_watch_event("vpcs", "ERROR", {"code": 410, "message": "too old resource version"})
        await asyncio.sleep(5)
        assert harness.kube.watches == 2
        assert len(harness.calls) == calls + 1  # the new list causes one sync


async def test_repeated_error_410_causes_backoff():
    """Pauses as in client-go: 0.8 s, then doubled up to 30 s."""
    harness = await sync_only_harness()
    harness.net.latency = 0.01  # otherwise a loop without pauses would take no time and never end
    harness.kube.oldest_version = 10**9  # every watch gets error 410
    await harness.kube.put("vpcs", vpc())
    async with harness.running():
        await asyncio.sleep(600)
        lists = [path for method, path in harness.kube.requests if path.endswith("/v1/vpcs")]
        assert 2 * 10 <= len(lists) <= 2 * 30  # 10 to 30 attempts, each with a list and a watch
        harness.kube.oldest_version = 0
        await harness.kube.put("vpcs", vpc("two"))
        await asyncio.sleep(31)  # just over the longest pause
        assert harness.calls_to("sync", "two")


async def test_a_string_in_a_watch_event_may_contain_unicode_line_separators():
    """Only a newline ends an event, unlike in `str.splitlines`."""
    harness = await sync_only_harness()
    text = "one\u2028two\u0085three\x0bfour"
    async with harness.running():
        await harness.kube.put("vpcs", vpc(metadata={"annotations": {"note": text}}))
        await asyncio.sleep(1)
        assert harness.sync_requests()[0]["parent"]["metadata"]["annotations"]["note"] == text
        assert harness.kube.watches == 1


async def test_a_bookmark_advances_the_resource_version_and_causes_no_sync():
    harness = await sync_only_harness(vpc())
    async with harness.running():
        await asyncio.sleep(1)
        calls = len(harness.calls)
        harness.kube.version += 50  # as if other kinds had changed
        bookmark = {"kind": "Vpc", "metadata": {"resourceVersion": str(harness.kube.version)}}
        await harness.kube.send_watch_event("vpcs", "BOOKMARK", bookmark)
        await asyncio.sleep(1)
        assert len(harness.calls) == calls
        harness.net.cut("kube")
        harness.kube.oldest_version = harness.kube.version  # only the version of the bookmark is still valid
        harness.net.hosts["kube"] = harness.kube.app
        await harness.kube.put("vpcs", vpc("two"))
        await asyncio.sleep(5)
        assert harness.calls_to("sync", "two")
        assert harness.kube.watches == 2
        assert len(harness.calls_to("sync", "one")) == calls  # not listed again


async def test_the_delivery_can_delay_watch_events():
    """metacontroller.md §3.5: an event reaches the cache when `deliver` returns, and later events wait for it."""

    class BlockedDelivery:
        def __init__(self):
            self.released = asyncio.Event()
            self.seen = []

        async def deliver(self, resource, event):
            self.seen.append((resource.plural, event["type"], event["object"]["metadata"]["name"]))
            await self.released.wait()

    delivery = BlockedDelivery()
    harness = await sync_only_harness(delivery=delivery)
    async with harness.running():
        await harness.kube.put("vpcs", vpc())
        await harness.kube.change("vpcs", "a", "one", spec={"size": 2})
        await asyncio.sleep(5)
        assert delivery.seen == [("vpcs", "ADDED", "one")]
        assert harness.calls == []
        delivery.released.set()
        await asyncio.sleep(1)
        assert harness.calls[0].body["parent"]["spec"] == {"size": 2}


async def test_each_resync_period_syncs_all_parents_at_once():
    harness = await sync_only_harness(vpc("one"), vpc("two"), spec={"resyncPeriodSeconds": 300})
    async with harness.running():
        await asyncio.sleep(10)
        before = len(harness.calls)
        await asyncio.sleep(600)
        assert [round(call.at) for call in harness.calls[before:]] == [300, 300, 600, 600]


@pytest.mark.parametrize("resync", [None, 4000])
async def test_the_cache_flush_syncs_all_parents_without_a_shorter_resync_period(resync):
    """metacontroller.md §1.1: a resync period longer than the flush has no effect."""
    harness = await sync_only_harness(vpc(), spec={} if resync is None else {"resyncPeriodSeconds": resync})
    async with harness.running():
        await asyncio.sleep(10)
        before = len(harness.calls)
        await asyncio.sleep(5000)
        assert [round(call.at) for call in harness.calls[before:]] == [1800, 3600]


async def test_cancelling_metacontroller_ends_its_tasks_hook_calls_and_writes():
    harness = await sync_only_harness(vpc())

    async def hook(hook_name, body):
        await asyncio.sleep(5)
        return {"status": {"phase": "late"}, "children": [], "resyncAfterSeconds": 60}

    harness.hook = hook
    async with harness.running():
        await asyncio.sleep(7)  # the second call is in progress
        assert len(harness.calls) == 2
    writes = len(harness.puts())  # the PUT requests to Kubernetes
    await asyncio.sleep(10)  # the running handler ends, but nobody receives its response
    assert asyncio.all_tasks() == {asyncio.current_task()}
    await asyncio.sleep(600)
    assert len(harness.calls) == 2
    assert len(harness.puts()) == writes


async def test_a_restart_syncs_all_parents_again():
    harness = await sync_only_harness(vpc())
    await harness.run_for(1)
    before = len(harness.calls)
    await harness.run_for(1)
    assert len(harness.calls) == before + 1


async def test_a_controller_waits_for_a_crd_that_is_installed_late():
    """metacontroller.md §1.1. Another controller may already use the cache; its objects still count as new."""
    harness = MetacontrollerHarness(  # with two CompositeControllers
        composite_manifest("subnets", hooks=("sync", "customize")), composite_manifest("vpcs", hooks=("sync",))
    )
    harness.kube.missing_crds = {"vpcs.net.example.com"}
    for plural in ("vpcs", "subnets"):
        await harness.kube.put(plural, vpc())
    rules = [{"apiVersion": "net.example.com/v1", "resource": "vpcs"}]
    harness.responses = {"customize": [{"relatedResources": rules}], "sync": [{"status": {}, "children": []}]}

    async def install_crd_later():
        await asyncio.sleep(5.5)  # the controller looks for its CRD every second, so it finds it at 6 s
        assert {call.body["parent"]["kind"] for call in harness.calls} == {"Subnet"}
        harness.kube.missing_crds = set()

    later = asyncio.create_task(install_crd_later())
    async with harness.running():
        await asyncio.sleep(1)
        await later
    assert next(round(call.at) for call in harness.calls if call.body["parent"]["kind"] == "Vpc") == 6
    assert harness.stored()["status"] == {"observedGeneration": 1}  # of the VPC `one`


async def test_a_crd_without_a_status_subresource_is_refused():
    harness = await sync_only_harness(kubernetes=FakeKubernetes(subresources=()))
    with pytest.raises(ExceptionGroup) as raised:
        async with asyncio.timeout(5), harness.running():
            pass
    assert raised.group_contains(
        UnsupportedError, match=r"vpcs.net.example.com has no status subresource in version v1"
    )
