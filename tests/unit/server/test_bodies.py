"""Webhook calls: large bodies, the memory that calls share, the order in which they run, and wrong JSON types."""

from __future__ import annotations

import asyncio
import json
import tracemalloc

import pytest

from hooks.server import ServerLimits, streaming_json
from hooks.server.body import SMALL_BODY
from hooks.server.memory import MemoryBudget
from tests.unit.server.harness import API, WebhookHarness, hook_call, vpc
from tests.unit.server.invalid_bodies import INVALID_BODIES

SUBNETS = f"Subnet.{API}"
OWN_ANNOTATIONS = {"arubacloud.com/mode": "observe"}  # in the operator's own API group
NAMESPACE = {"Namespace.v1": {"team-blue": {"metadata": {"annotations": OWN_ANNOTATIONS}}}}
# A body above SMALL_BODY bytes goes to the streaming parser, and a smaller body is parsed in one step.
both_parsers = pytest.mark.parametrize("padding", [0, SMALL_BODY])


def encode(body, padding=0):
    return json.dumps(body).encode() + b" " * padding


def related_subnets(count, annotations):
    return {SUBNETS: {f"a/s-{n}": {"metadata": {"annotations": annotations}} for n in range(count)}}


class LoopIterations:
    """Counts the iterations of the event loop."""

    def __enter__(self):
        self.count = 0
        self._next()
        return self

    def __exit__(self, *_):
        self._handle.cancel()

    def _next(self):
        self.count += 1
        self._handle = asyncio.get_running_loop().call_soon(self._next)


@both_parsers
async def test_related_objects_lose_only_what_no_pass_reads(padding):
    harness = WebhookHarness()
    metadata = {
        "annotations": {"a": "b", **OWN_ANNOTATIONS},
        "labels": {"a": "b", **OWN_ANNOTATIONS},
        "managedFields": [{}],
    }
    parent = vpc(metadata=vpc()["metadata"] | metadata)
    related = {"Secret.v1": {"a/b": {"metadata": metadata, "data": {"k": "v"}}}, SUBNETS: {}}
    await harness.post("sync", encode(hook_call(parent, related=related), padding))
    received = harness.engine.calls[0].request  # what the server has passed to a fake engine
    kept = {"metadata": {"annotations": OWN_ANNOTATIONS, "labels": OWN_ANNOTATIONS}, "data": {"k": "v"}}
    assert received.related == {"Secret.v1": {"a/b": kept}, SUBNETS: {}}
    assert received.parent.metadata.annotations == metadata["annotations"]


async def test_a_large_body_takes_less_memory_than_its_size_and_does_not_block_the_event_loop():
    harness = WebhookHarness()
    body = encode(hook_call(related=related_subnets(400, {f"k{n}": "v" * 60 for n in range(200)})))
    tracemalloc.start()
    try:
        with LoopIterations() as large_body_iterations:
            assert (await harness.post("sync", body)).status_code == 200
        assert tracemalloc.get_traced_memory()[1] < len(body)  # the peak
    finally:
        tracemalloc.stop()
    with LoopIterations() as small_body_iterations:
        await harness.post("sync")
    assert large_body_iterations.count - small_body_iterations.count >= len(body) // (3 * streaming_json.CHUNK_SIZE)


@pytest.mark.parametrize("chunk_size", [1, 2, 3, 7])
async def test_a_body_may_be_split_into_chunks_at_any_byte(chunk_size, monkeypatch):
    monkeypatch.setattr(streaming_json, "CHUNK_SIZE", chunk_size)
    body = {
        "n": -1.25e30,
        **hook_call(vpc(spec={'é"}': "😀\\"}), related=related_subnets(2, OWN_ANNOTATIONS) | NAMESPACE),
        "last": 123,
    }
    data = json.dumps(body, ensure_ascii=False, indent=1).encode()

    async def parts():
        for at in range(0, len(data), chunk_size):
            yield data[at : at + chunk_size]

    assert await streaming_json.StreamingParser(parts(), "arubacloud.com", 2**20, may_drop_related=False).read() == body


async def test_large_invalid_calls_get_a_400():
    harness, valid = WebhookHarness(), encode(hook_call())
    broken = (
        valid + b"x",
        valid[:-1] + b",}",
        encode(hook_call(related={"\ud800": {}})),
        encode(hook_call(related={"a": 7})),
    )
    for body in (*INVALID_BODIES.values(), *broken):
        assert (await harness.post("finalize", body + b" " * SMALL_BODY)).status_code == 400, body[:300]


async def test_a_parent_of_five_mebibytes_gets_a_400_even_in_finalize():
    assert (await WebhookHarness().post("finalize", hook_call(vpc(spec={"x": "y" * 5 * 2**20})))).status_code == 400


async def test_the_body_limit_does_not_stop_a_deletion():
    harness, related = WebhookHarness(ServerLimits(body=2000)), related_subnets(5000, OWN_ANNOTATIONS)
    assert (await harness.post("finalize", hook_call(related=related))).status_code == 200
    assert harness.engine.calls[0].request.related == related


@pytest.mark.parametrize("namespace_first", [True, False])
async def test_finalize_continues_with_only_the_namespace_if_related_objects_do_not_fit(namespace_first):
    harness, children = WebhookHarness(ServerLimits(memory=2**20)), related_subnets(2000, OWN_ANNOTATIONS)
    body = hook_call(related=NAMESPACE | children if namespace_first else children | NAMESPACE, finalizing=True)
    assert [(await harness.post(hook, body)).status_code for hook in ("sync", "finalize")] == [413, 200]
    ((_, received, _),) = harness.engine.calls
    assert (received.related, received.finalizing) == ({SUBNETS: {}, **NAMESPACE}, True)


@pytest.mark.parametrize(("size", "running"), [(100_000, 1), (150_000, 2)])
async def test_passes_wait_for_memory_and_then_get_a_429_but_customize_does_neither(size, running):
    """Bodies up to SMALL_BODY share a sixth of the memory, and larger ones four sixths. A call waits 10 s at most."""
    harness, proceed = WebhookHarness(ServerLimits(memory=2**20)), asyncio.Event()
    harness.engine.before_reply = proceed.wait
    bodies = [hook_call(vpc(f"u-{n}", spec={"x": "y" * size})) for n in range(6)]
    calls = [asyncio.ensure_future(harness.post("sync", body)) for body in bodies[:4]]
    await asyncio.sleep(8)
    calls += [asyncio.ensure_future(harness.post("sync", body)) for body in bodies[4:]]
    assert len(harness.engine.calls) == running
    responses = await asyncio.gather(*(harness.post("customize", body) for body in bodies))
    assert ({response.status_code for response in responses}, harness.clock.monotonic()) == ({200}, 8)
    await asyncio.sleep(4)  # 12 s in all: the first calls have waited too long, but not the last two
    proceed.set()
    codes = [response.status_code for response in await asyncio.gather(*calls)]
    assert codes == [200] * running + [429] * (4 - running) + [200, 200]


async def test_smaller_calls_do_not_overtake_a_large_one():
    memory = MemoryBudget(10)
    first = await memory.reserve(3)
    large, small = (asyncio.ensure_future(memory.reserve(size)) for size in (10, 1))
    await asyncio.sleep(1)
    first.shrink(0)  # keeps 0 bytes of its reservation
    await asyncio.sleep(1)
    assert (large.done(), small.done()) == (True, False)
    large.result().shrink(9)
    await small


async def test_customize_and_health_checks_overtake_many_waiting_passes():
    harness = WebhookHarness()
    passes = [asyncio.ensure_future(harness.post("finalize", hook_call(vpc(f"u-{n}")))) for n in range(200)]
    for _ in range(2):
        before = len(harness.engine.calls)
        await asyncio.gather(harness.post("customize"), harness.client.get("/healthz"))
        assert len(harness.engine.calls) - before < 10  # few of the 200 passes ran first
    assert {response.status_code for response in await asyncio.gather(*passes)} == {200}


WRONG_TYPES = {
    "parent.status.conditions": hook_call(vpc(status={"conditions": 7})),
    "parent.status.conditions.0.type": hook_call(vpc(status={"conditions": [{"type": []}]})),
    "deletionTimestamp": hook_call(vpc(metadata=vpc()["metadata"] | {"deletionTimestamp": "2026-07-01T08:00:00"})),
    "a/b.metadata": hook_call(related={SUBNETS: {"a/b": {}}}),
    "a/b.metadata.annotations": hook_call(related={SUBNETS: {"a/b": {"metadata": {"annotations": ["x"]}}}}),
    "a/b.status.conditions.0": hook_call(related={SUBNETS: {"a/b": {"metadata": {}, "status": {"conditions": [7]}}}}),
    "Namespace.v1.a.metadata": hook_call(related={"Namespace.v1": {"a": {"metadata": "x"}}}),
}


@both_parsers
@pytest.mark.parametrize("field", WRONG_TYPES)
async def test_a_wrong_type_gets_a_400_that_names_the_field(field, padding):
    response = await WebhookHarness().post("sync", encode(WRONG_TYPES[field], padding))
    assert response.status_code == 400
    assert f"{field}: " in response.json()["error"]


@both_parsers
async def test_odd_objects_that_kubernetes_can_store_are_accepted(padding):
    status = {"conditions": [{}, {"type": "", "lastTransitionTime": "0000-01-01T00:00:00Z", "new": [1]}]}
    related = {
        SUBNETS: {"a/b": {"metadata": {"creationTimestamp": None}, "status": status}},
        "Bucket.example.com/v1": {"a/b": {"metadata": {}, "spec": 7, "status": {"conditions": "none"}}},
    }
    body = hook_call(vpc(status=status, spec={"tenant": ["\x00", None]}), related=related)
    assert (await WebhookHarness().post("sync", encode(body, padding))).status_code == 200


async def test_thousands_of_errors_are_only_counted():
    response = await WebhookHarness().post("sync", hook_call(children=dict.fromkeys(range(2000), 7)))
    assert "2000 values have a wrong type" in response.json()["error"]


async def test_objects_of_other_namespaces_cannot_use_up_the_memory_of_a_call():
    foreign_objects = related_subnets(400, {"arubacloud.com/ballast": "x" * 10_000})[SUBNETS]
    own_key = f"{vpc()['metadata']['namespace']}/own"
    foreign_objects["a/s-399"]["status"] = {"attached": True}
    belongs = {SUBNETS: lambda _parent, foreign: foreign.get("status") == {"attached": True}}

    async def parts():
        yield encode(hook_call(related={SUBNETS: foreign_objects | {own_key: foreign_objects["a/s-0"]}}))

    # `unmetered` kinds do not count towards the size limit (2**20). Their objects from other Namespaces are skipped
    # beyond a separate budget, unless the function in `belongs` says that they belong to the parent.
    parser = streaming_json.StreamingParser(parts(), "arubacloud.com", 2**20, may_drop_related=False, unmetered=belongs)
    received = (await parser.read())["related"]
    assert {"a/s-0", "a/s-399", own_key} < received[SUBNETS].keys()
    assert len(received[SUBNETS]) < 30  # of 401; UNMETERED_BUDGET has room for about 25 of this size
