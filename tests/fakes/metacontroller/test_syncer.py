"""The sync loop (metacontroller.md §3): order of the steps, stale caches, status writes, finalizers.

`vpc()` is the object `one` in the Namespace `a`, which `harness.stored()` reads. Times are in seconds.
`harness.responses` scripts the responses of each hook, and repeats the last. `harness.hook` replaces all hooks.
"""

from __future__ import annotations

import asyncio
import itertools

from tests.fakes.metacontroller.harness import (
    ACTIVE_RESPONSE,
    MetacontrollerHarness,
    composite_manifest,
    sync_only_harness,
    vpc,
)
from tests.support.faults import DelayedEvents

FINALIZER = "metacontroller.io/compositecontroller-vpcs.net.example.com"
ONLY_MANAGED = {"labelSelector": {"matchLabels": {"managed": "yes"}}}


async def test_the_finalizer_is_stored_before_the_first_hook_call():
    """metacontroller.md §3.3 step 2: the hook receives the object that the finalizer's PUT returned."""
    async with MetacontrollerHarness().running() as harness:
        await harness.kube.put("vpcs", vpc())  # stores the object; `harness.puts()` has only PUT requests
        await asyncio.sleep(1)
    first = harness.sync_requests()[0]
    assert first["parent"]["metadata"]["finalizers"] == [FINALIZER]
    assert harness.puts()[0] == "/apis/net.example.com/v1/namespaces/a/vpcs/one"
    assert first["parent"]["metadata"]["resourceVersion"] == "102"  # versions start at 100, and each write adds 1


async def test_a_sync_request_has_exactly_the_fields_of_the_webhook_api():
    harness = await sync_only_harness(vpc())  # its controller has no finalize hook
    await harness.run_for(1)
    body = harness.sync_requests()[0]
    assert set(body) == {"controller", "parent", "children", "related", "finalizing"}
    assert (body["children"], body["related"], body["finalizing"]) == ({}, {}, False)
    assert body["controller"]["kind"] == "CompositeController"
    assert body["controller"]["apiVersion"] == "metacontroller.k8s.io/v1alpha1"
    assert body["controller"]["status"] == {}
    assert body["controller"]["spec"]["parentResource"]["resource"] == "vpcs"
    assert "status" not in body["parent"]
    assert body["parent"]["spec"] == {"size": 1}


async def test_the_second_call_of_a_new_object_sees_no_status():
    """The event of the finalizer queues the parent again before the status write is in the cache."""
    harness = MetacontrollerHarness(delivery=DelayedEvents(seconds=0.05))
    harness.net.latency = 0.02  # seconds for each request
    async with harness.running():
        await harness.kube.put("vpcs", vpc())
        await asyncio.sleep(5)
    statuses = [body["parent"].get("status") for body in harness.sync_requests()]
    assert statuses == [None, None, {"phase": "Active", "observedGeneration": 1}]
    versions = [body["parent"]["metadata"]["resourceVersion"] for body in harness.sync_requests()]
    assert versions == ["102", "102", "103"]  # 101: created, 102: finalizer, 103: status
    assert len(harness.puts("/status")) == 1


async def test_the_whole_status_is_replaced_and_has_the_generation_that_the_hook_received():
    harness = MetacontrollerHarness()
    await harness.kube.put("vpcs", vpc(status={"old": 1}, metadata={"generation": 7}))
    await harness.run_for(1)
    assert harness.stored()["status"] == {"phase": "Active", "observedGeneration": 7}


async def test_an_unchanged_status_costs_one_get_and_no_put():
    harness = await sync_only_harness(vpc(status=ACTIVE_RESPONSE["status"] | {"observedGeneration": 1}))
    await harness.run_for(1)
    assert len(harness.calls) == 1  # calls of a hook
    assert harness.kube.requests.count(("GET", "/apis/net.example.com/v1/namespaces/a/vpcs/one")) == 1
    assert harness.puts() == []


async def test_a_float_is_never_equal_to_the_stored_integer():
    """metacontroller.md §3.4: a status that the API server changes costs one PUT per sync, but causes no loop."""
    harness = await sync_only_harness(vpc(status={"size": 1, "observedGeneration": 1}))
    harness.responses["sync"] = [b'{"status": {"size": 1.0}, "children": []}']
    await harness.run_for(1)
    assert len(harness.puts("/status")) == 1
    assert len(harness.calls) == 1


async def test_a_reply_without_status_wipes_it():
    """metacontroller.md §2.4: `{}` and `null` are valid responses that erase the status."""
    for response in (b"{}", b"null", b'{"status": null, "children": null, "finalized": null}'):
        harness = MetacontrollerHarness()
        await harness.kube.put("vpcs", vpc(status={"id": "x"}))
        harness.responses["sync"] = [response]
        await harness.run_for(1)
        assert harness.stored()["status"] == {"observedGeneration": 1}
        assert harness.events() == []  # no Kubernetes Event reports an error


async def test_a_stale_answer_overwrites_a_newer_status():
    """metacontroller.md §3.4: Metacontroller compares only the UID, not the version that the hook received."""
    harness = await sync_only_harness(vpc())

    async def hook(hook_name, body):
        if len(harness.calls) == 1:
            await harness.kube.change("vpcs", "a", "one", status={"phase": "Newer"})
            return {"status": {"phase": "call 1"}, "children": []}
        return ACTIVE_RESPONSE

    harness.hook = hook
    seen = []

    async def before_put(path):
        seen.append(harness.stored()["status"]["phase"])

    harness.kube.before_put = before_put
    await harness.run_for(1)
    assert seen[:2] == ["Newer", "call 1"]  # the stored phase before each status write
    assert harness.stored()["status"]["phase"] == "Active"


async def test_a_recreated_object_does_not_get_the_status_of_its_predecessor():
    """metacontroller.md §3.4: the UID protects the new object. That the old one is gone is no error."""
    harness = await sync_only_harness(vpc(metadata={"uid": "first"}))

    async def hook(hook_name, body):
        if body["parent"]["metadata"]["uid"] == "first":
            await harness.kube.put("vpcs", vpc(metadata={"uid": "second"}))
            await asyncio.sleep(1)
            return {"status": {"phase": "for the first"}, "children": []}
        return ACTIVE_RESPONSE

    harness.hook = hook
    await harness.run_for(1.5)
    assert harness.stored()["status"]["phase"] == "Active"
    assert [body["parent"]["metadata"]["uid"] for body in harness.sync_requests()] == ["first", "second", "second"]
    assert len(harness.puts("/status")) == 1  # the response for the first object was never written
    assert harness.events() == []


async def test_a_status_conflict_is_tried_four_times():
    """Pauses of 10, 50 and 250 ms. After the fourth conflict the sync still counts as a success."""
    for refusals, stored in ((3, True), (4, False)):
        harness = await sync_only_harness(vpc())
        harness.kube.failures = [("PUT", "/status", 409)] * refusals  # method, end of the path, status
        await harness.run_for(5)
        assert len(harness.puts("/status")) == 4
        assert ("status" in harness.stored()) == stored
        assert len(harness.calls) == (2 if stored else 1)  # a stored status causes another call
        assert harness.events() == []


async def test_the_pauses_between_conflicting_status_writes_grow():
    harness = await sync_only_harness(vpc())
    put_times = []

    async def before_put(path):
        put_times.append(asyncio.get_running_loop().time())
        if len(put_times) < 4:
            await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"n": str(len(put_times))}})

    harness.kube.before_put = before_put
    await harness.run_for(5)
    gaps = [round(later - before, 3) for before, later in itertools.pairwise(put_times[:4])]
    assert gaps == [0.01, 0.05, 0.25]


async def test_a_status_that_is_refused_for_another_reason_fails_the_sync():
    """metacontroller.md §3.3 step 8: only 404 and 409 are ignored."""
    harness = await sync_only_harness(vpc())
    harness.kube.failures = [("PUT", "/status", 422)]
    await harness.run_for(1)
    assert len(harness.events()) == 1
    assert "422" in harness.events()[0]["message"]
    assert harness.stored()["status"]["phase"] == "Active"


async def test_a_refused_finalizer_stops_the_sync_before_the_hook():
    harness = MetacontrollerHarness()
    await harness.kube.put("vpcs", vpc())
    harness.kube.failures = [("PUT", "/one", 422)] * 2
    await harness.run_for(1)
    assert len(harness.puts("/one")) == 3  # two refusals, and the write that succeeds
    assert harness.events()[0]["message"].startswith("Sync error: can't sync finalizer for Vpc a/one: ")
    assert harness.sync_requests()[0]["parent"]["metadata"]["finalizers"] == [FINALIZER]


async def harness_with_finalizer(**meta):
    """Returns a harness with one object, which its hook finalizes once the object has the label `done`."""
    harness = MetacontrollerHarness()
    await harness.kube.put("vpcs", vpc(metadata={"finalizers": [FINALIZER], **meta}))

    async def hook(hook_name, body):
        done = "done" in body["parent"]["metadata"].get("labels", {})
        return ACTIVE_RESPONSE | ({"finalized": done} if hook_name == "finalize" else {})

    harness.hook = hook
    return harness


async def test_the_finalizer_stays_until_the_hook_returns_finalized():
    """metacontroller.md §3.7: after `false`, the status is written, and the next call waits for an event."""
    harness = await harness_with_finalizer()
    async with harness.running():
        await asyncio.sleep(1)
        await harness.kube.delete("vpcs", "a", "one")
        await asyncio.sleep(60)
        assert harness.stored()["status"] == {"phase": "Active", "observedGeneration": 2}  # a deletion increases it
        # The deletion at 1 s causes the first call, and its status write causes the second one.
        assert [(call.at < 1.1, call.body["finalizing"]) for call in harness.calls_to("finalize")] == [(True, True)] * 2
        await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"done": "1"}})
        await asyncio.sleep(1)
        assert harness.stored() is None
    assert len(harness.calls_to("finalize")) == 3
    assert harness.events() == []


async def test_finalize_is_called_again_after_true_while_another_finalizer_holds_the_object():
    """metacontroller.md §3.7: the hook must be idempotent."""
    harness = await harness_with_finalizer(
        labels={"done": "1"}, finalizers=[FINALIZER, "example.com/other"], deletionTimestamp="2026-07-01T08:00:00Z"
    )
    async with harness.running():
        await asyncio.sleep(1)
        assert harness.stored()["metadata"]["finalizers"] == ["example.com/other"]
        before = len(harness.calls_to("finalize"))
        await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"done": "2"}})
        await asyncio.sleep(1)
        assert len(harness.calls_to("finalize")) == before + 1
    assert before >= 2  # the removal of the finalizer has already caused a second call
    assert harness.calls_to("sync") == []


async def test_a_deleting_object_never_gets_the_finalizer_but_is_finalized():
    """metacontroller.md §3.7: finalize may be called for an object that never had the finalizer."""
    harness = await harness_with_finalizer(
        labels={"done": "1"}, finalizers=["example.com/other"], deletionTimestamp="2026-07-01T08:00:00Z"
    )
    await harness.run_for(1)
    assert harness.stored()["metadata"]["finalizers"] == ["example.com/other"]
    assert len(harness.calls_to("finalize")) >= 1
    assert harness.puts("/one") == []  # a finalizer is written with a PUT of the object


async def test_an_object_whose_labels_stop_matching_is_finalized():
    """metacontroller.md §1.1, §3.7: only while it has the finalizer. Afterwards the controller ignores it."""
    harness = MetacontrollerHarness(composite_manifest(parent=ONLY_MANAGED))  # a CompositeController with this selector
    await harness.kube.put("vpcs", vpc(metadata={"labels": {"managed": "yes"}}))
    await harness.kube.put("vpcs", vpc("unselected"))
    harness.responses["finalize"] = [ACTIVE_RESPONSE | {"finalized": True}]
    async with harness.running():
        await asyncio.sleep(1)
        await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"managed": "no"}})
        await asyncio.sleep(1)
        calls = len(harness.calls)
        assert harness.stored()["metadata"]["finalizers"] == []
        await harness.kube.change("vpcs", "a", "one", spec={"size": 2})
        await asyncio.sleep(1)
    assert len(harness.calls) == calls
    assert len(harness.calls_to("finalize")) == 1
    assert harness.calls_to("finalize")[0].body["finalizing"] is True
    assert not harness.calls_to("sync", "unselected")


async def test_the_selector_is_checked_again_when_an_object_leaves_the_queue():
    """metacontroller.md §3.3 step 1: an object that no longer matches gets neither a finalizer nor a call."""
    harness = MetacontrollerHarness(composite_manifest(parent=ONLY_MANAGED), workers=1)
    for name in ("one", "two"):
        await harness.kube.put("vpcs", vpc(name, metadata={"labels": {"managed": "yes"}}))

    async def hook(hook_name, body):
        await asyncio.sleep(5)
        return ACTIVE_RESPONSE

    harness.hook = hook
    async with harness.running():
        await asyncio.sleep(1)
        await harness.kube.change("vpcs", "a", "two", metadata={"labels": {}})
        await asyncio.sleep(60)
    assert "finalizers" not in harness.stored(name="two")["metadata"]
    assert {call.body["parent"]["metadata"]["name"] for call in harness.calls} == {"one"}


async def test_without_a_finalize_hook_an_unselected_object_loses_the_finalizer_and_causes_no_call():
    """metacontroller.md §3.3 step 2: the selector is checked again after the finalizer was removed."""
    harness = MetacontrollerHarness(composite_manifest(hooks=("sync",), parent=ONLY_MANAGED))
    await harness.kube.put("vpcs", vpc(metadata={"finalizers": [FINALIZER]}))
    await harness.run_for(1)
    assert harness.stored()["metadata"]["finalizers"] == []
    assert harness.calls == []


async def test_the_status_after_finalizing_has_the_latest_generation():
    """metacontroller.md §3.3 step 6: the sync continues with the object that the finalizer's PUT returned."""
    harness = MetacontrollerHarness()
    deleting = {"finalizers": [FINALIZER, "example.com/other"], "deletionTimestamp": "2026-07-01T08:00:00Z"}
    await harness.kube.put("vpcs", vpc(metadata=deleting))
    written = []

    async def hook(hook_name, body):
        if len(harness.calls) == 1:
            await harness.kube.change("vpcs", "a", "one", spec={"size": 2})
        return ACTIVE_RESPONSE | {"finalized": True}

    async def before_put(path):
        written.append((path.rpartition("/")[2], harness.stored()["metadata"]["generation"]))

    harness.hook, harness.kube.before_put = hook, before_put
    await harness.run_for(1)
    assert written == [("one", 2), ("status", 2)]  # the PUTs of finalizer and status, each with the generation
    assert harness.stored()["status"]["observedGeneration"] == 2


async def test_finalized_from_sync_removes_the_finalizer_and_the_next_sync_adds_it():
    """metacontroller.md §2.4: Metacontroller obeys `finalized` in a sync response, which causes a loop."""
    harness = MetacontrollerHarness()
    await harness.kube.put("vpcs", vpc())
    harness.responses["sync"] = [ACTIVE_RESPONSE | {"finalized": True}, ACTIVE_RESPONSE | {"finalized": False}]
    await harness.run_for(1)
    assert len(harness.puts("/one")) == 3  # the finalizer is added, removed and added again
    assert harness.stored()["metadata"]["finalizers"] == [FINALIZER]


async def test_without_a_finalize_hook_our_old_finalizer_is_dropped():
    """metacontroller.md §3.7: in the next sync."""
    harness = await sync_only_harness(vpc(metadata={"finalizers": [FINALIZER, "example.com/other"]}))
    await harness.run_for(1)
    assert harness.stored()["metadata"]["finalizers"] == ["example.com/other"]
    assert harness.sync_requests()[0]["parent"]["metadata"]["finalizers"] == ["example.com/other"]


async def test_without_a_finalize_hook_a_deleting_parent_is_synced():
    """metacontroller.md §2.3: `finalizing: false` does not mean that the parent stays."""
    harness = MetacontrollerHarness(composite_manifest(hooks=("sync",)))
    deleting = {"finalizers": ["example.com/other"], "deletionTimestamp": "2026-07-01T08:00:00Z"}
    await harness.kube.put("vpcs", vpc(metadata=deleting))
    await harness.run_for(1)
    assert harness.sync_requests()[0]["finalizing"] is False


async def test_a_parent_that_vanished_causes_no_call():
    harness = await sync_only_harness(vpc())
    async with harness.running():
        await asyncio.sleep(1)
        calls = len(harness.calls)
        await harness.kube.delete("vpcs", "a", "one")
        await asyncio.sleep(1)
    assert len(harness.calls) == calls
    assert harness.events() == []


async def test_any_change_of_the_parent_causes_a_call():
    """metacontroller.md §3.1: status written by anyone, labels, annotations, finalizers."""
    harness = await sync_only_harness(vpc())
    async with harness.running():
        await asyncio.sleep(1)
        for part in ({"labels": {"a": "b"}}, {"annotations": {"a": "b"}}, {"finalizers": ["x.y/z"]}):
            calls = len(harness.calls)
            await harness.kube.change("vpcs", "a", "one", metadata=part)
            await asyncio.sleep(1)
            assert len(harness.calls) == calls + 1


async def test_with_ignore_status_changes_only_other_changes_cause_a_call():
    """metacontroller.md §1.1: a deletion or a change of generation, labels or annotations causes a call."""
    harness = MetacontrollerHarness(composite_manifest(parent={"ignoreStatusChanges": True}))
    async with harness.running():
        await harness.kube.put("vpcs", vpc())
        await asyncio.sleep(5)
        before = len(harness.calls)
        await harness.kube.put("vpcs", vpc(status={"phase": "Other"}))
        await asyncio.sleep(5)
        assert len(harness.calls) == before
        await harness.kube.put("vpcs", vpc(metadata={"annotations": {"a": "b"}}))
        await asyncio.sleep(5)
        assert len(harness.calls) > before


async def test_one_parent_is_never_synced_twice_at_once_and_events_coalesce():
    harness = await sync_only_harness(vpc())
    running = []

    async def hook(hook_name, body):
        running.append(+1)
        assert sum(running) == 1
        await asyncio.sleep(5)
        running.append(-1)
        return ACTIVE_RESPONSE

    harness.hook = hook
    async with harness.running():
        for n in range(8):
            await asyncio.sleep(0.5)
            await harness.kube.change("vpcs", "a", "one", metadata={"labels": {"n": str(n)}})
        await asyncio.sleep(30)
    assert [round(call.at) for call in harness.calls_to("sync")] == [0, 5, 10]  # start, all changes, status write
    assert harness.sync_requests()[1]["parent"]["metadata"]["labels"] == {"n": "7"}


async def test_workers_bound_the_calls_of_a_controller():
    """metacontroller.md §3.2: each controller processes `workers` parents at a time."""
    harness = MetacontrollerHarness(
        composite_manifest(hooks=("sync",)), composite_manifest("subnets", hooks=("sync",)), workers=2
    )
    for n in range(6):
        await harness.kube.put("vpcs", vpc(f"v{n}"))
        await harness.kube.put("subnets", vpc(f"s{n}"))

    async def hook(hook_name, body):
        await asyncio.sleep(10)
        return ACTIVE_RESPONSE

    harness.hook = hook
    async with harness.running():
        await asyncio.sleep(25)
        assert [round(call.at) for call in harness.calls] == [0] * 4 + [10] * 4 + [20] * 4  # 2 controllers, 2 workers
        assert harness.metacontroller.calls == {("vpcs", "sync"): 6, ("subnets", "sync"): 6}
