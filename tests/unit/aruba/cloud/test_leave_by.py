"""A write is sent before the time `leave_by` or not at all. Later, another replica may send its own create.

In `harness.send`, `leave_within` is the number of seconds until `leave_by`, and `seconds` that until the deadline.
"""

import asyncio
from unittest.mock import Mock

import pytest

from hooks.aruba.cloud import session
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.live import Live
from hooks.common.http import AsyncBaseTransport, AsyncClient, ConnectTimeout
from tests.unit.aruba.cloud.harness import CloudHarness, Reply

DELAYED_MESSAGE = "the request was delayed for too long and was not sent"


def assert_not_sent_in_time(failure):
    """BUSY means that a limit of the operator itself stopped the request. `sent` means that it may have an effect."""
    assert (failure.cause, failure.sent, failure.retry_after, failure.text) == (Cause.BUSY, False, 1.0, DELAYED_MESSAGE)


async def test_a_create_is_not_repeated_after_a_401():
    """The create may have had an effect. The token is replaced, so that the next pass can try again."""
    harness = CloudHarness(lambda request: Reply(401 if request.bearer_token == "token-1" else 201, {}, delay=1.0))
    await harness.fetch_token()
    failure = await harness.send(seconds=20.0, leave_within=5.0)
    assert failure.cause is Cause.CREDENTIALS
    assert (harness.api.count(), harness.login.count()) == (1, 2)  # one create; the first token and its replacement
    assert await harness.send(seconds=20.0, leave_within=5.0) == Live({})  # the response of a successful write


@pytest.mark.parametrize("later_failure", ["no token", "no connection", "another key", "no key"])
@pytest.mark.parametrize("body", [{}, b"<html>"], ids=["API", "gateway"])
async def test_no_later_failure_hides_that_a_create_got_a_401(later_failure, body):
    """Otherwise the engine would think that the request was never sent, and send the next one without waiting."""

    def refuse(_request):
        if later_failure == "no token":
            harness.keycloak.override = Reply(503)  # Keycloak is the server that issues tokens
        elif later_failure == "no connection":
            harness.net.cut("login")  # the host that issues tokens becomes unreachable
        else:
            harness.keycloak.clients["id-2"] = "secret-2"
            harness.credentials = ("id-2", "secret-2") if later_failure == "another key" else ("", "")
        return Reply(401, body)

    harness = CloudHarness(refuse)
    failure = await harness.send(leave_within=5.0)
    assert (harness.api.count(), failure.status) == (1, 401)
    assert failure.sent or failure.unexplained  # with either flag, the create may have had an effect


@pytest.mark.parametrize(
    ("entry", "is_unexplained"), [({"message": "exists"}, True), ("exists", True), ({"field": "a"}, False)]
)
async def test_a_refusal_counts_as_explained_only_if_it_names_a_field(entry, is_unexplained):
    """`unexplained` means that the API named no faulty field, so the create may have succeeded."""
    harness = CloudHarness(lambda request: Reply(409, {"title": "Conflict", "errors": [entry]}))
    assert (await harness.send(leave_within=5.0)).unexplained is is_unexplained


async def test_a_403_with_a_truncated_body_leaves_the_result_of_a_create_unknown():
    harness = CloudHarness(lambda request: Reply(403, b"Request blocked", cut="body"))  # the body never ends
    sending = asyncio.create_task(harness.send(leave_within=5.0))
    await asyncio.sleep(1)
    harness.net.cut("cloud")
    assert (await sending).sent  # the create may have had an effect


async def test_an_html_error_page_with_an_invalid_character_reference_leaves_the_result_unknown():
    harness = CloudHarness(lambda request: Reply(504, b"<p>&#" + b"1" * 5000))
    failure = await harness.send(leave_within=5.0)
    assert (failure.status, failure.sent) == (504, True)


async def test_a_value_error_after_the_request_is_not_reported_as_an_invalid_path(monkeypatch):
    monkeypatch.setattr(session, "to_failure", Mock(side_effect=ValueError("a bug")))
    with pytest.raises(ValueError, match="a bug"):
        await CloudHarness(lambda request: Reply(504)).send(leave_within=5.0)


async def test_the_response_may_arrive_after_leave_by():
    harness = CloudHarness(lambda request: Reply(201, {}, delay=6.0))
    assert await harness.send(leave_within=1.0) == Live({})


@pytest.mark.parametrize(("delay", "requests"), [(3.0, 0), (1.0, 1)])
async def test_a_write_is_not_sent_if_its_token_arrives_too_late(delay, requests):
    harness = CloudHarness()
    harness.keycloak.delay = delay
    response = await harness.send(leave_within=2.0)
    assert harness.api.count() == requests
    if requests:
        assert response == Live({})
    else:
        assert_not_sent_in_time(response)


async def test_a_write_is_not_sent_if_its_credential_arrives_too_late():
    class SlowCredentials:
        async def get_credential(self, tenant, seconds):
            await asyncio.sleep(3.0)
            return await real_credentials.get_credential(tenant, seconds)

    harness = CloudHarness()
    real_credentials = harness.cloud._credentials
    harness.cloud = harness.new_client(SlowCredentials())
    assert_not_sent_in_time(await harness.send(leave_within=2.0))
    assert harness.api.count() == 0


async def test_a_write_is_not_sent_if_the_rate_limit_delays_it_too_long():
    harness = CloudHarness(rate=1.0)  # requests per second
    await harness.send()
    assert_not_sent_in_time(await harness.send(leave_within=0.5))
    assert harness.api.count() == 1


async def test_a_write_that_stops_waiting_for_the_concurrency_limit_does_not_block_later_writes():
    harness = CloudHarness(lambda request: Reply(201, {}, delay=1.5), max_in_flight=1)
    first = asyncio.create_task(harness.send())
    await asyncio.sleep(0.1)
    assert_not_sent_in_time(await harness.send(leave_within=1.0))
    assert await first == Live({})
    assert await harness.send(leave_within=1.0) == Live({})
    assert harness.api.count() == 2


class ConnectTimeoutTransport(AsyncBaseTransport):
    """A transport whose connections to the API all time out."""

    def __init__(self, inner):
        self.inner = inner
        self.timeouts = []  # the pool and connect timeouts of each attempt

    async def handle_async_request(self, request):
        if request.url.host != "cloud":
            return await self.inner.handle_async_request(request)
        times = request.extensions["timeout"]
        self.timeouts.append((times["pool"], times["connect"]))
        await asyncio.sleep(times["connect"])
        raise ConnectTimeout("no connection")


def harness_without_connections():
    harness = CloudHarness()
    transport = ConnectTimeoutTransport(harness.net)
    harness.http = AsyncClient(transport=transport)
    harness.cloud = harness.new_client(harness.cloud._credentials)
    return harness, transport


async def test_connect_timeouts_end_before_leave_by():
    harness, transport = harness_without_connections()
    failure = await harness.send(seconds=20.0, leave_within=3.0)
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert transport.timeouts == [(1.0, 1.0), pytest.approx((2 / 3, 2 / 3))]  # each is a third of the time left


async def test_without_leave_by_the_connect_timeouts_are_the_default_ones():
    harness, transport = harness_without_connections()
    await harness.send(seconds=20.0)
    assert transport.timeouts == [(2.0, 5.0), (2.0, 5.0)]  # MAX_SLOT_WAIT and CONNECT_TIMEOUT, in two attempts


async def test_a_failed_connection_is_not_retried_after_leave_by():
    harness, transport = harness_without_connections()
    assert_not_sent_in_time(await harness.send(seconds=20.0, leave_within=0.05))  # a retry waits at least 0.1 s
    assert len(transport.timeouts) == 1
