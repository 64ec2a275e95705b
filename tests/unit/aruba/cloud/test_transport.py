"""HTTP requests: their contents, time limits and retries, and what happens if the caller is cancelled."""

import asyncio
import json

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from hooks.common.http import AsyncClient, ConnectError, ConnectTimeout, PoolTimeout
from tests.unit.aruba.cloud.script import CREATE, HTML, NOT_FOUND, PROBLEM, VPCS, App, Reply, World, row, shelf


async def test_method_query_headers_and_body_of_a_write():
    world = World()
    await world.send(Call("POST", VPCS, {"metadata": {"name": "é"}}, version="1.1"))
    (asked,) = world.api.asked
    assert (asked.method, asked.path, asked.query) == ("POST", VPCS, {"api-version": "1.1"})
    assert asked.headers["authorization"] == "Bearer token-1"
    assert asked.headers["accept"] == "application/json"
    assert asked.headers["user-agent"] == "aruba-cloud-operator"
    assert asked.headers["content-type"] == "application/json"
    assert json.loads(asked.body) == {"metadata": {"name": "é"}}


async def test_reads_use_version_1_0_and_a_delete_has_no_body():
    world = World(shelf(["v1"]))
    await world.listing(world.ago())
    await world.send(Call("DELETE", f"{VPCS}/v1"))
    listed, deleted = world.api.asked
    assert listed.query == {"api-version": "1.0", "limit": "100", "offset": "0"}
    assert deleted.query == {"api-version": "1.0"}
    assert (deleted.body, "content-type" in deleted.headers) == (b"", False)


@pytest.mark.parametrize(
    "path", ["", "/projects//x", f"{VPCS}/../../p2", f"{VPCS}/v1?x=1", "//evil.example/x", f"{VPCS}/"]
)
@pytest.mark.field_case(9)
async def test_an_invalid_path_is_rejected_before_any_request(path):
    world = World()
    refused = await world.send(Call("DELETE", path))
    assert (refused.cause, refused.sent) == (Cause.SEMANTIC, False)
    assert "path" in refused.text
    assert (world.api.count(), world.login.count()) == (0, 0)


@pytest.mark.parametrize("name", ["", ".", "..", "a/b", "a%2f", "a?b", "a#b"])
@pytest.mark.parametrize("proof", [True, False])
@pytest.mark.field_case(9)
async def test_an_invalid_id_is_rejected_before_any_request(name, proof):
    world = World()
    refused = await world.item(name, world.ago(), proof=proof)
    assert (refused.cause, refused.sent) == (Cause.SEMANTIC, False)
    assert "path" in refused.text
    assert (world.api.count(), world.login.count()) == (0, 0)


THIN = [
    (Reply(201, {"metadata": {"id": "v1"}}), {"metadata": {"id": "v1"}}),
    (Reply(201), {}),
    (Reply(204, None, {}), {}),
    (Reply(202, b"accepted", {"content-type": "text/plain"}), {}),
    (Reply(200, [1, 2]), {}),
]


@pytest.mark.parametrize(("reply", "body"), THIN)
@pytest.mark.field_case(43)
async def test_a_successful_response_may_lack_fields(reply, body):
    world = World(lambda asked: reply)
    assert await world.send() == Live(body)


async def test_a_successful_response_with_a_broken_body_counts_as_empty():
    world = World(lambda asked: Reply(201, {"metadata": {"id": "v1"}}, cut="body"))
    sending = asyncio.create_task(world.send())
    await asyncio.sleep(1)
    world.net.cut("cloud")
    assert await sending == Live({})


@pytest.mark.field_case(41)
async def test_a_write_is_not_repeated_if_it_may_have_arrived():
    for reply in (Reply(cut="head"), Reply(delay=60), Reply(503), Reply(502), Reply(408)):
        world = World(lambda asked, reply=reply: reply)
        failure = await world.send(seconds=3)
        assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)
        assert world.api.count() == 1


@pytest.fixture
def scripted(httpx2_mock):
    """Returns a world without servers. The test scripts each response; a request without one fails the test."""
    httpx2_mock.add_response(url="http://login/token", json={"access_token": "token-1"})
    world = World()
    world.http = AsyncClient()
    world.cloud = world.made(world.cloud._credentials)
    return world


@pytest.mark.parametrize("error", [ConnectError, ConnectTimeout])
@pytest.mark.field_case(41)
async def test_a_failed_connection_is_retried_once(scripted, httpx2_mock, error):
    httpx2_mock.add_exception(error("refused"))
    httpx2_mock.add_response(json={})
    assert await scripted.send() == Live({})


@pytest.mark.parametrize("error", [ConnectError, ConnectTimeout])
@pytest.mark.field_case(41)
async def test_a_second_failed_connection_is_final(scripted, httpx2_mock, error):
    httpx2_mock.add_exception(error("refused"))
    httpx2_mock.add_exception(error("refused again"))
    failure = await scripted.send()
    assert (failure.cause, failure.sent, failure.text) == (
        Cause.TECHNICAL,
        False,
        "the request to cloud failed: refused again",
    )


async def test_a_full_pool_is_reported_as_busy(scripted, httpx2_mock):
    httpx2_mock.add_exception(PoolTimeout(""))
    failure = await scripted.send()
    assert (failure.cause, failure.sent) == (Cause.BUSY, False)


@pytest.mark.parametrize("reply", [Reply(502), Reply(503), Reply(504), Reply(cut="head")])
async def test_a_failed_read_is_retried_once_after_a_short_pause(reply):
    replies = [reply, Reply(200, {"total": 0, "values": []})]
    world = World(lambda asked: replies.pop(0))
    before = world.clock.monotonic()
    listing = await world.listing(world.ago())
    assert (listing.rows, listing.complete) == ((), True)
    assert 0.1 <= world.clock.monotonic() - before <= 0.3


@pytest.mark.parametrize("reply", [Reply(500), Reply(404, b"<html>", HTML), Reply(503, None, {"retry-after": "9"})])
async def test_other_failures_of_a_read_are_not_retried(reply):
    world = World(lambda asked: reply)
    failure = await world.listing(world.ago())
    assert failure.cause is Cause.TECHNICAL
    assert failure.retry_after == (9.0 if "retry-after" in reply.headers else None)
    assert world.api.count() == 1


async def test_a_second_failure_of_a_read_is_final():
    world = World(lambda asked: Reply(502))
    assert (await world.listing(world.ago())).status == 502
    assert world.api.count() == 2


async def test_no_request_is_sent_if_too_little_time_is_left():
    world = World()
    await world.send()
    failure = await world.send(seconds=0.2)
    assert (failure.cause, failure.sent) == (Cause.BUSY, False)
    assert world.api.count() == 1


@pytest.mark.field_case(52)
async def test_a_call_without_a_response_ends_at_the_deadline():
    world = World(lambda asked: Reply(delay=1000))
    await world.cloud.reserve("t", world.deadline())
    before = world.clock.monotonic()
    failure = await world.send(seconds=4)
    assert world.clock.monotonic() - before <= 4.0
    assert (failure.cause, failure.sent, failure.text) == (
        Cause.TECHNICAL,
        True,
        "the request to cloud failed: no answer in time",
    )


async def test_a_response_that_never_completes_also_ends_at_the_deadline():
    world = World(lambda asked: Reply(200, {"slow": True}, cut="body"))
    before = world.clock.monotonic()
    failure = await world.send(seconds=4)
    assert world.clock.monotonic() - before <= 4.0
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)
    assert failure.text == "cloud did not answer POST within 4 s"
    await asyncio.sleep(60)
    assert not world.cloud._transport.tasks._tasks


async def test_redirects_are_not_followed():
    world = World(lambda asked: Reply(302, None, {"location": "http://evil/"}))
    evil = App(lambda asked: Reply(200, {}))
    world.net.hosts["evil"] = evil
    failure = await world.send()
    assert (failure.cause, failure.status, failure.sent) == (Cause.TECHNICAL, 302, True)
    assert evil.count() == 0


@pytest.mark.field_case(4)
async def test_no_cookie_is_sent_with_a_later_call():
    world = World(lambda asked: Reply(200, {}, {"set-cookie": "session=tenant-a", "content-type": "application/json"}))
    await world.send()
    await world.send()
    assert all("cookie" not in asked.headers for asked in world.api.asked + world.login.asked)


@pytest.mark.field_case(88)
async def test_requests_finish_after_their_pass_was_cancelled():
    world = World(lambda asked: Reply(201, {}, delay=2))
    world.net.latency = 0.5
    calls = [CREATE._replace(path=CREATE.path.replace("p1", f"p{at % 2}")) for at in range(30)]
    passes = [asyncio.create_task(world.send(call)) for call in calls]
    await asyncio.sleep(1.2)
    for item in passes:
        item.cancel()
    await asyncio.gather(*passes, return_exceptions=True)
    await asyncio.sleep(3)
    assert world.api.count() == 30
    assert [told[:3] for told in world.observed if told[1] != "token"] == [("POST", "vpcs", 201)] * 30
    assert await world.send() == Live({})


@pytest.mark.field_case(88)
async def test_cancelled_calls_free_their_slots():
    world = World(shelf(["v1"]), flight=2)
    world.net.latency = 1.0
    for _ in range(5):
        reads = [asyncio.create_task(world.item(f"v{n}", world.ago(), proof=True)) for n in range(10)]
        await asyncio.sleep(0.1)
        for read in reads:
            read.cancel()
    await asyncio.sleep(100)
    assert (await world.item("v1", world.ago(), proof=True)).live == Live(row("v1"))


async def test_the_number_of_parallel_requests_is_limited():
    running = most = 0

    async def slow(scope, receive, send):
        nonlocal running, most
        running += 1
        most = max(most, running)
        await asyncio.sleep(0.5)
        running -= 1
        await World().api(scope, receive, send)

    world = World(flight=3)
    await world.cloud.reserve("t", world.deadline())
    world.net.hosts["cloud"] = slow
    answers = await asyncio.gather(*(world.send() for _ in range(30)))
    assert most == 3
    refused = [answer for answer in answers if isinstance(answer, Failure)]
    assert {(item.cause, item.sent) for item in refused} == {(Cause.BUSY, False)}
    assert len(refused) == 30 - 3 * 4  # 3 requests per half second, for 2 seconds


async def test_reads_do_not_delay_a_create():
    world = World(
        lambda asked: Reply(200, {"total": 0, "values": []}, delay=5 if asked.method == "GET" else 0), flight=2
    )
    reads = [asyncio.create_task(world.item(f"v{n}", world.ago(), proof=True)) for n in range(10)]
    await asyncio.sleep(0.1)
    before = world.clock.monotonic()
    assert isinstance(await world.send(), Live)
    assert world.clock.monotonic() - before < 0.1
    await asyncio.gather(*reads)


async def test_every_request_is_reported_to_the_observer():
    world = World(shelf(["v1"]))
    await world.listing(world.ago())
    await world.item("v2", world.ago(), proof=True)
    world.net.cut("cloud")
    await world.send()
    assert [told[:3] for told in world.observed] == [
        ("POST", "token", 200),
        ("GET", "vpcs", 200),
        ("GET", "vpcs", 404),
        ("POST", "vpcs", 0),
        ("POST", "vpcs", 0),
    ]


async def test_deleting_a_missing_resource_is_reported_as_gone():
    world = World(lambda asked: Reply(404, NOT_FOUND, PROBLEM))
    failure = await world.send(Call("DELETE", f"{VPCS}/v1"))
    assert (failure.cause, failure.status, failure.sent) == (Cause.GONE, 404, False)


async def test_a_404_with_a_broken_body_does_not_prove_absence():
    world = World(lambda asked: Reply(404, NOT_FOUND, PROBLEM, cut="body"))
    reading = asyncio.create_task(world.item("v1", world.ago(), proof=True))
    await asyncio.sleep(1)
    world.net.cut("cloud")
    world.net.hosts["cloud"] = App(lambda asked: Reply(200, row("p1")))
    failure = await reading
    assert (failure.cause, failure.status) == (Cause.TECHNICAL, 404)


async def test_drain_waits_for_running_requests_and_then_cancels_them():
    world = World(lambda asked: Reply(201, {}, delay=3 if asked.path.endswith("v1") else 1000))
    passes = [asyncio.create_task(world.send(Call("PUT", f"{VPCS}/{name}", {}))) for name in ("v1", "v2")]
    await asyncio.sleep(1)
    before = world.clock.monotonic()
    await world.cloud.drain(5)
    assert world.clock.monotonic() - before == pytest.approx(5)
    assert await passes[0] == Live({})
    await asyncio.gather(*passes, return_exceptions=True)
