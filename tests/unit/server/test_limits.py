"""The limits on passes that run at the same time, their deadlines (`budget`, in seconds), and draining."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.http import ReadTimeout
from hooks.server import ServerLimits
from tests.unit.server.harness import WebhookHarness, hook_call, vpc


def _block_passes(harness):
    """Blocks every pass of the fake engine until the returned event is set."""
    proceed = asyncio.Event()
    harness.engine.before_reply = proceed.wait
    return proceed


async def _assert_started(harness, count):
    await asyncio.sleep(0.1)
    assert len(harness.engine.calls) == count


async def test_over_the_limit_sync_and_finalize_get_a_429_but_not_customize():
    harness = WebhookHarness(ServerLimits(in_flight=2))
    proceed = _block_passes(harness)
    running = [asyncio.ensure_future(harness.post("sync", hook_call(vpc(f"u-{n}")))) for n in range(2)]  # two UIDs
    await _assert_started(harness, count=2)
    for hook in ("sync", "finalize"):
        response = await harness.post(hook, hook_call(vpc("u-9")))
        assert (response.status_code, response.headers["retry-after"]) == (429, "1")
    assert (await harness.post("customize")).status_code == 200
    proceed.set()
    assert [response.status_code for response in await asyncio.gather(*running)] == [200, 200]
    assert (await harness.post("sync", hook_call(vpc("u-9")))).status_code == 200


async def test_the_limit_applies_to_calls_that_arrive_together():
    harness = WebhookHarness(ServerLimits(in_flight=3))
    proceed = _block_passes(harness)
    calls = [asyncio.ensure_future(harness.post("sync", hook_call(vpc(f"u-{n}")))) for n in range(10)]
    await _assert_started(harness, count=3)
    await asyncio.sleep(1)
    proceed.set()
    assert sorted(response.status_code for response in await asyncio.gather(*calls)) == [200] * 3 + [429] * 7


async def test_a_delayed_reply_holds_neither_an_in_flight_slot_nor_memory():
    """`in_flight` and `memory` (bytes) each admit only one call at a time, but three replies are delayed together."""
    harness = WebhookHarness(ServerLimits(in_flight=1, memory=6), reply_delay=lambda _call, _reply: asyncio.sleep(3))
    delayed = []
    for number in range(3):
        delayed.append(asyncio.ensure_future(harness.post("sync", hook_call(vpc(f"u-{number}")))))
        await _assert_started(harness, number + 1)
    assert [response.status_code for response in await asyncio.gather(*delayed)] == [200] * 3
    assert harness.clock.monotonic() == pytest.approx(3.2, abs=0.1)  # the last call began at 0.2 s


async def test_a_pass_continues_after_its_caller_timed_out():
    harness = WebhookHarness()
    done = []

    async def slow():
        await asyncio.sleep(8)
        done.append(True)

    harness.engine.before_reply = slow
    with pytest.raises(ReadTimeout):
        await harness.post("sync", timeout=2)
    assert not done
    await asyncio.sleep(7)
    assert done
    assert harness.log()[-1]["outcome"] == "ok"


async def test_a_pass_continues_after_its_connection_was_cut():
    harness = WebhookHarness()
    done = []

    async def slow():
        await asyncio.sleep(8)
        done.append(True)

    harness.engine.before_reply = slow
    caller = asyncio.ensure_future(harness.post("sync"))
    await _assert_started(harness, count=1)
    harness.net.cut("hooks")  # drops the running requests to the server
    await asyncio.gather(caller, return_exceptions=True)
    await asyncio.sleep(10)
    assert done


async def test_an_object_has_one_pass_at_a_time_even_after_a_timeout():
    harness = WebhookHarness()
    proceed = _block_passes(harness)
    with pytest.raises(ReadTimeout):
        await harness.post("sync", timeout=2)
    response = await harness.post("finalize")
    assert (response.status_code, response.headers["retry-after"]) == (429, "1")
    assert [call.hook for call in harness.engine.calls] == ["sync"]
    proceed.set()
    assert (await harness.post("finalize")).json()["finalized"] is True


async def test_a_pass_that_exceeds_its_deadline_is_cancelled():
    harness = WebhookHarness(ServerLimits(budget=5))
    proceed = _block_passes(harness)
    response = await harness.post("sync", timeout=60)
    assert response.status_code == 500
    assert harness.clock.monotonic() == pytest.approx(15, abs=0.5)  # the hard timeout is three times the budget
    proceed.set()
    assert (await harness.post("sync")).status_code == 200


async def test_a_request_whose_body_never_arrives_is_rejected():
    harness = WebhookHarness(ServerLimits(budget=5))
    sent = []

    async def receive():
        await asyncio.sleep(3600)

    async def send(message):
        sent.append(message)

    scope = {"type": "http", "method": "POST", "path": "/v2/vpcs/sync", "headers": [], "query_string": b"", "state": {}}
    await harness.app(scope, receive, send)
    assert sent[0]["status"] == 400
    assert harness.clock.monotonic() == pytest.approx(5, abs=0.1)


async def test_while_draining_sync_gets_a_503_and_readiness_ends():
    harness = WebhookHarness()
    assert (await harness.client.get("/readyz")).status_code == 200
    harness.limiter.stopping = harness.limiter.draining = True  # as in a shutdown: not ready, and no new pass starts
    for hook in ("sync", "finalize"):
        refused = await harness.post(hook)
        assert (refused.status_code, refused.headers["connection"]) == (503, "close")
    assert (await harness.post("customize")).status_code == 200
    response = await harness.client.get("/readyz")
    assert (response.status_code, response.json()["reasons"]) == (503, ["draining"])
    assert (await harness.client.get("/healthz")).status_code == 200


async def test_draining_waits_for_running_passes():
    harness = WebhookHarness()
    harness.engine.before_reply = lambda: asyncio.sleep(2)
    running = asyncio.ensure_future(harness.post("sync"))
    await _assert_started(harness, count=1)
    await harness.limiter.drain(10)  # waits at most 10 s
    assert harness.clock.monotonic() == pytest.approx(2, abs=0.2)
    assert (await running).status_code == 200


async def test_draining_cancels_passes_that_take_too_long():
    harness = WebhookHarness()
    _block_passes(harness)
    running = asyncio.ensure_future(harness.post("sync"))
    await _assert_started(harness, count=1)
    await harness.limiter.drain(3)
    assert harness.clock.monotonic() == pytest.approx(3, abs=0.2)
    assert (await running).status_code == 503
    assert harness.log()[-1]["outcome"] == "cut off"
