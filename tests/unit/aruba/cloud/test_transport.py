"""The contents, time limits, retries and cancellation of requests to the cloud.

`harness.send()` sends a write, by default a create. `Failure.sent` means that the request may have had an effect.
With `proof`, `get` reads by the ID, not from a listing. `harness.api` and `harness.login` are the scripted servers.
"""

import asyncio
import json

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from hooks.common.http import AsyncClient, ConnectError, ConnectTimeout, PoolTimeout
from tests.unit.aruba.cloud.harness import (
    CREATE,
    EMPTY_LIST,
    HTML_HEADERS,
    NOT_FOUND,
    NOT_FOUND_REPLY,
    PROBLEM_HEADERS,
    VPCS,
    CloudHarness,
    Reply,
    ScriptedServer,
    resource_json,
    vpc_collection,
)


async def test_method_query_headers_and_body_of_a_write():
    harness = CloudHarness()
    await harness.send(Call("POST", VPCS, {"metadata": {"name": "é"}}))
    (request,) = harness.api.requests
    assert (request.method, request.path, request.query) == ("POST", VPCS, {"api-version": "1.0"})
    assert request.headers["authorization"] == "Bearer token-1"
    assert request.headers["accept"] == "application/json"
    assert request.headers["user-agent"] == "aruba-cloud-operator"
    assert request.headers["content-type"] == "application/json"
    assert json.loads(request.body) == {"metadata": {"name": "é"}}


async def test_reads_use_api_version_1_0_and_a_delete_has_no_body():
    harness = CloudHarness(vpc_collection(["v1"]))
    await harness.list(since=harness.ago(seconds=0))
    await harness.send(Call("DELETE", f"{VPCS}/v1"))
    listed, deleted = harness.api.requests
    assert listed.query == {"api-version": "1.0", "limit": "100", "offset": "0"}
    assert deleted.query == {"api-version": "1.0"}
    assert (deleted.body, "content-type" in deleted.headers) == (b"", False)


@pytest.mark.parametrize(
    "path", ["", "/projects//x", f"{VPCS}/../../p2", f"{VPCS}/v1?x=1", "//evil.example/x", f"{VPCS}/"]
)
@pytest.mark.field_case(9)
async def test_an_invalid_path_is_rejected_before_any_request(path):
    harness = CloudHarness()
    refused = await harness.send(Call("DELETE", path))
    assert (refused.cause, refused.sent) == (Cause.SEMANTIC, False)  # SEMANTIC: an error in the spec
    assert "path" in refused.text
    assert (harness.api.count(), harness.login.count()) == (0, 0)


@pytest.mark.parametrize("name", ["", ".", "..", "a/b", "a%2f", "a?b", "a#b"])
@pytest.mark.parametrize("proof", [True, False])
@pytest.mark.field_case(9)
async def test_an_invalid_id_is_rejected_before_any_request(name, proof):
    harness = CloudHarness()
    refused = await harness.get(name, since=harness.ago(seconds=0), proof=proof)
    assert (refused.cause, refused.sent) == (Cause.SEMANTIC, False)
    assert "path" in refused.text
    assert (harness.api.count(), harness.login.count()) == (0, 0)


INCOMPLETE_RESPONSES = [  # each with the body that the caller gets
    (Reply(201, {"metadata": {"id": "v1"}}), {"metadata": {"id": "v1"}}),
    (Reply(201), {}),
    (Reply(204, None, {}), {}),
    (Reply(202, b"accepted", {"content-type": "text/plain"}), {}),
    (Reply(200, [1, 2]), {}),
]


@pytest.mark.parametrize(("reply", "body"), INCOMPLETE_RESPONSES)
@pytest.mark.field_case(43)
async def test_a_successful_response_may_lack_fields(reply, body):
    harness = CloudHarness(lambda request: reply)
    assert await harness.send() == Live(body)


async def test_a_successful_response_with_a_broken_body_counts_as_empty():
    harness = CloudHarness(lambda request: Reply(201, {"metadata": {"id": "v1"}}, cut="body"))  # the body stalls
    sending = asyncio.create_task(harness.send())
    await asyncio.sleep(1)
    harness.net.cut("cloud")  # drops the running requests to this host, and rejects new ones
    assert await sending == Live({})


@pytest.mark.field_case(41)
async def test_a_write_is_not_repeated_if_it_may_have_arrived():
    for reply in (Reply(cut="head"), Reply(delay=60), Reply(503), Reply(502), Reply(408)):  # cut: connection reset
        harness = CloudHarness(lambda request, reply=reply: reply)
        failure = await harness.send(seconds=3)  # `seconds` is the deadline
        assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)  # TECHNICAL: a network or server error
        assert harness.api.count() == 1


@pytest.fixture
def scripted_harness(httpx2_mock):
    """Returns a harness without servers. The test scripts each response; a request without one fails the test."""
    httpx2_mock.add_response(url="http://login/token", json={"access_token": "token-1"})
    harness = CloudHarness()
    harness.http = AsyncClient()
    harness.cloud = harness.new_client(harness.cloud._credentials)
    return harness


@pytest.mark.parametrize("error", [ConnectError, ConnectTimeout])
@pytest.mark.field_case(41)
async def test_a_failed_connection_is_retried_once(scripted_harness, httpx2_mock, error):
    httpx2_mock.add_exception(error("refused"))
    httpx2_mock.add_response(json={})
    assert await scripted_harness.send() == Live({})


@pytest.mark.parametrize("error", [ConnectError, ConnectTimeout])
@pytest.mark.field_case(41)
async def test_a_second_failed_connection_is_final(scripted_harness, httpx2_mock, error):
    httpx2_mock.add_exception(error("refused"))
    httpx2_mock.add_exception(error("refused again"))
    failure = await scripted_harness.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert failure.text == "the request to cloud failed: refused again"


async def test_a_full_connection_pool_is_reported_as_busy(scripted_harness, httpx2_mock):
    httpx2_mock.add_exception(PoolTimeout(""))
    failure = await scripted_harness.send()
    assert (failure.cause, failure.sent) == (Cause.BUSY, False)  # BUSY: one of the operator's own limits was reached


@pytest.mark.parametrize("reply", [Reply(502), Reply(503), Reply(504), Reply(cut="head")])
async def test_a_failed_read_is_retried_once_after_a_short_pause(reply):
    replies = [reply, EMPTY_LIST]
    harness = CloudHarness(lambda request: replies.pop(0))
    before = harness.clock.monotonic()
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (listing.rows, listing.complete) == ((), True)
    assert 0.1 <= harness.clock.monotonic() - before <= 0.3  # the range of the random pause


@pytest.mark.parametrize(
    "reply", [Reply(500), Reply(404, b"<html>", HTML_HEADERS), Reply(503, None, {"retry-after": "9"})]
)
async def test_other_failures_of_a_read_are_not_retried(reply):
    harness = CloudHarness(lambda request: reply)
    failure = await harness.list(since=harness.ago(seconds=0))
    assert failure.cause is Cause.TECHNICAL
    assert failure.retry_after == (9.0 if "retry-after" in reply.headers else None)
    assert harness.api.count() == 1


async def test_a_second_failure_of_a_read_is_final():
    harness = CloudHarness(lambda request: Reply(502))
    assert (await harness.list(since=harness.ago(seconds=0))).status == 502
    assert harness.api.count() == 2


async def test_no_request_is_sent_if_too_little_time_is_left():
    harness = CloudHarness()
    await harness.send()
    failure = await harness.send(seconds=0.2)  # a request needs at least 0.3 s
    assert (failure.cause, failure.sent) == (Cause.BUSY, False)
    assert harness.api.count() == 1


@pytest.mark.field_case(52)
async def test_a_call_without_a_response_ends_at_the_deadline():
    harness = CloudHarness(lambda request: Reply(delay=1000))
    await harness.fetch_token()
    before = harness.clock.monotonic()
    failure = await harness.send(seconds=4)
    assert harness.clock.monotonic() - before <= 4.0
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)
    assert failure.text == "the request to cloud failed: no answer in time"


async def test_a_response_that_never_completes_also_ends_at_the_deadline():
    harness = CloudHarness(lambda request: Reply(200, {"slow": True}, cut="body"))
    before = harness.clock.monotonic()
    failure = await harness.send(seconds=4)
    assert harness.clock.monotonic() - before <= 4.0
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, True)
    assert failure.text == "cloud did not answer POST within 4 s"
    await asyncio.sleep(60)  # past CANCEL_GRACE (10 s), after which the request is cancelled
    assert not harness.cloud._transport.tasks._tasks


async def test_redirects_are_not_followed():
    harness = CloudHarness(lambda request: Reply(302, None, {"location": "http://evil/"}))
    evil = ScriptedServer(lambda request: Reply(200, {}))
    harness.net.hosts["evil"] = evil
    failure = await harness.send()
    assert (failure.cause, failure.status, failure.sent) == (Cause.TECHNICAL, 302, True)
    assert evil.count() == 0


@pytest.mark.field_case(4)
async def test_no_cookie_is_sent_with_a_later_call():
    harness = CloudHarness(
        lambda request: Reply(200, {}, {"set-cookie": "session=tenant-a", "content-type": "application/json"})
    )
    await harness.send()
    await harness.send()
    assert all("cookie" not in request.headers for request in harness.api.requests + harness.login.requests)


@pytest.mark.field_case(88)
async def test_requests_finish_after_their_pass_was_cancelled():
    harness = CloudHarness(lambda request: Reply(201, {}, delay=2))
    harness.net.latency = 0.5
    # Two projects, because one may have only 16 writes in flight (SLOTS_PER_PROJECT).
    calls = [CREATE._replace(path=CREATE.path.replace("p1", f"p{at % 2}")) for at in range(30)]
    passes = [asyncio.create_task(harness.send(call)) for call in calls]
    await asyncio.sleep(1.2)  # the creates are now in flight
    for item in passes:
        item.cancel()
    await asyncio.gather(*passes, return_exceptions=True)
    await asyncio.sleep(3)  # longer than the delay of the responses
    assert harness.api.count() == 30
    observed = [(method, collection, status) for method, collection, status, _ in harness.observed]  # all sent requests
    assert [request for request in observed if "token" not in request] == [("POST", "vpcs", 201)] * 30
    assert await harness.send() == Live({})


@pytest.mark.field_case(88)
async def test_cancelled_reads_stop_counting_against_the_limit_of_parallel_requests():
    harness = CloudHarness(vpc_collection(["v1"]), max_in_flight=2)
    harness.net.latency = 1.0
    for _ in range(5):
        reads = [asyncio.create_task(harness.get(f"v{n}", since=harness.ago(seconds=0), proof=True)) for n in range(10)]
        await asyncio.sleep(0.1)
        for read in reads:
            read.cancel()
    await asyncio.sleep(100)
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).live == Live(resource_json("v1"))


async def test_the_number_of_parallel_requests_is_limited():
    running = peak = 0

    async def slow_server(scope, receive, send):
        nonlocal running, peak
        running += 1
        peak = max(peak, running)
        await asyncio.sleep(0.5)
        running -= 1
        await CloudHarness().api(scope, receive, send)

    harness = CloudHarness(max_in_flight=3)
    await harness.fetch_token()
    harness.net.hosts["cloud"] = slow_server
    responses = await asyncio.gather(*(harness.send() for _ in range(30)))
    assert peak == 3
    refused = [response for response in responses if isinstance(response, Failure)]
    assert {(item.cause, item.sent) for item in refused} == {(Cause.BUSY, False)}
    assert len(refused) == 30 - 3 * 4  # 3 requests per half second, during MAX_SLOT_WAIT (2 s)


async def test_reads_do_not_delay_a_create():
    harness = CloudHarness(
        lambda request: Reply(200, {"total": 0, "values": []}, delay=5 if request.method == "GET" else 0),
        max_in_flight=2,
    )
    reads = [asyncio.create_task(harness.get(f"v{n}", since=harness.ago(seconds=0), proof=True)) for n in range(10)]
    await asyncio.sleep(0.1)
    before = harness.clock.monotonic()
    assert isinstance(await harness.send(), Live)
    assert harness.clock.monotonic() - before < 0.1
    await asyncio.gather(*reads)


async def test_every_request_is_reported_to_the_observe_callback():
    harness = CloudHarness(vpc_collection(["v1"]))
    await harness.list(since=harness.ago(seconds=0))
    await harness.get("v2", since=harness.ago(seconds=0), proof=True)
    harness.net.cut("cloud")
    await harness.send()
    assert [(method, collection, status) for method, collection, status, _ in harness.observed] == [
        ("POST", "token", 200),
        ("GET", "vpcs", 200),
        ("GET", "vpcs", 404),
        ("POST", "vpcs", 0),  # no response; the failed connection is tried twice
        ("POST", "vpcs", 0),
    ]


async def test_deleting_a_missing_resource_is_reported_as_gone():
    harness = CloudHarness(lambda request: NOT_FOUND_REPLY)
    failure = await harness.send(Call("DELETE", f"{VPCS}/v1"))
    assert (failure.cause, failure.status, failure.sent) == (Cause.GONE, 404, False)


async def test_a_404_with_a_broken_body_does_not_prove_absence():
    harness = CloudHarness(lambda request: Reply(404, NOT_FOUND, PROBLEM_HEADERS, cut="body"))
    reading = asyncio.create_task(harness.get("v1", since=harness.ago(seconds=0), proof=True))
    await asyncio.sleep(1)
    harness.net.cut("cloud")
    harness.net.hosts["cloud"] = ScriptedServer(lambda request: Reply(200, resource_json("p1")))
    failure = await reading
    assert (failure.cause, failure.status) == (Cause.TECHNICAL, 404)


async def test_drain_waits_for_running_requests_and_then_cancels_them():
    harness = CloudHarness(lambda request: Reply(201, {}, delay=3 if request.path.endswith("v1") else 1000))
    passes = [asyncio.create_task(harness.send(Call("PUT", f"{VPCS}/{name}", {}))) for name in ("v1", "v2")]
    await asyncio.sleep(1)
    before = harness.clock.monotonic()
    await harness.cloud.drain(5)
    assert harness.clock.monotonic() - before == pytest.approx(5)
    assert await passes[0] == Live({})
    assert not harness.cloud._transport.tasks._tasks  # the request for v2 was cancelled
    await asyncio.gather(*passes, return_exceptions=True)
