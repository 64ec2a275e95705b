"""The operator's own rate limit (cause BUSY), and the pause after a 429 (cause THROTTLED). "t" is the tenant."""

import asyncio
from email.utils import format_datetime

import pytest

from hooks.aruba.cloud.rate_limit import RateLimiter
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from tests.support.time import EPOCH, LoopClock, within
from tests.unit.aruba.cloud.harness import CREATE, EMPTY_LIST, CloudHarness, CredentialsByTenant, Reply


async def test_the_rate_allows_a_small_burst_and_then_a_steady_pace():
    rate = RateLimiter(LoopClock(), per_second=50.0)
    waits = [rate.take_slot(max_wait=2.0) for _ in range(60)]  # the seconds that each caller must wait
    assert waits[:10] == [0.0] * 10  # the burst is a fifth of the rate
    assert waits[10] == pytest.approx(0.02)
    assert waits[59] == pytest.approx(1.0)


async def test_a_caller_that_would_wait_too_long_takes_no_slot():
    rate = RateLimiter(LoopClock(), per_second=1.0)
    assert [rate.take_slot(max_wait=2.0) for _ in range(4)] == [0.0, 1.0, 2.0, None]
    assert rate.next_slot_in() == 3.0
    await asyncio.sleep(1)
    assert rate.take_slot(max_wait=2.0) == 2.0


async def test_requests_are_sent_at_the_configured_rate():
    times = []
    harness = CloudHarness(lambda request: times.append(harness.clock.monotonic()) or Reply(200, {}), rate=10.0)
    responses = await asyncio.gather(*(harness.send() for _ in range(20)))
    assert responses == [Live({})] * 20  # `Live({})` is the response of a successful write
    assert times[1] - times[0] == 0
    assert times[-1] - times[0] == pytest.approx(1.8)  # a burst of two, and then 18 requests at ten per second


async def test_requests_far_over_the_limit_fail_at_once_as_busy():
    harness = CloudHarness(rate=2.0)  # `harness.send()` sends CREATE, the POST of a VPC
    before = harness.clock.monotonic()
    responses = await asyncio.gather(*(harness.send() for _ in range(10)))
    refused = [response for response in responses if isinstance(response, Failure)]
    assert len(refused) == 10 - 5  # one at once, and four within the longest wait of two seconds
    assert {(item.cause, item.sent) for item in refused} == {(Cause.BUSY, False)}  # none was sent
    assert refused[0].retry_after == pytest.approx(2.5)  # the sixth slot, at two per second
    assert harness.clock.monotonic() - before == pytest.approx(2.0)


async def test_no_request_waits_for_the_rate_beyond_its_deadline():
    harness = CloudHarness(rate=1.0)
    await harness.send()
    assert (await harness.send(seconds=1.2)).cause is Cause.BUSY  # 1 s of waiting leaves under 0.3 s to send
    assert await harness.send(seconds=1.5) == Live({})  # `seconds` is the time until the deadline


async def test_a_call_with_a_reserved_slot_is_sent_at_once():
    harness = CloudHarness(rate=1.0)
    assert await harness.cloud.reserve(tenant="t") is None  # None: no failure
    assert (await harness.send(seconds=0.9)) == Live({})  # uses the reserved slot
    assert (await harness.send(seconds=0.9)).cause is Cause.BUSY  # the next slot comes after the deadline
    before = harness.clock.monotonic()
    assert await harness.cloud.reserve(tenant="t") is None
    assert harness.clock.monotonic() - before == pytest.approx(1.0)
    before = harness.clock.monotonic()
    assert await harness.send() == Live({})
    assert harness.clock.monotonic() == before
    assert harness.login.count() == 1


async def test_a_reserved_slot_expires():
    harness = CloudHarness(rate=1.0)
    await harness.cloud.reserve(tenant="t")
    await asyncio.sleep(16)  # a reservation lasts 15 s
    await harness.send()
    assert (await harness.send(seconds=0.9)).cause is Cause.BUSY


async def test_reserve_returns_the_reason_of_a_failure():
    harness = CloudHarness(rate=1.0)
    harness.credentials = ("", "")  # the client ID and secret
    assert (await harness.cloud.reserve(tenant="t")).cause is Cause.CREDENTIALS
    harness.credentials = ("id-1", "secret-1")
    await harness.cloud.reserve(tenant="t")
    await harness.cloud.reserve(tenant="t")
    assert (await within(1.0, harness.cloud.reserve(tenant="t"))).cause is Cause.BUSY


@pytest.mark.parametrize(
    ("value", "pause"),  # Retry-After, and the pause in seconds: 5 by default, 600 at most
    [("7", 7.0), (format_datetime(EPOCH.replace(second=9), usegmt=True), 9.0), (None, 5.0), ("100000", 600.0)],
)
@pytest.mark.field_case(89)
async def test_the_pause_after_a_429_applies_to_all_calls_to_the_collection(value, pause):
    headers = {} if value is None else {"retry-after": value}
    harness = CloudHarness(lambda request: Reply(429, {"title": "Too Many Requests"}, headers))
    # `reserve` learns the collection from the `Requester`, the object of the pass. `activity` selects its rate share.
    harness.cloud.begin_pass(Requester(namespace="shop", path=CREATE.path, activity=Activity.WORKING))
    failure = await harness.send()
    assert (failure.cause, failure.sent, failure.status, failure.retry_after) == (Cause.THROTTLED, False, 429, pause)
    harness.api.handler = lambda request: EMPTY_LIST
    await asyncio.sleep(2)
    for paused in (
        await harness.send(),
        await harness.list(since=harness.ago(seconds=0)),
        await harness.get("v1", since=harness.ago(seconds=0), proof=True),  # by ID, not from a listing
        await harness.cloud.reserve(tenant="t"),
    ):
        assert (paused.cause, paused.sent) == (Cause.THROTTLED, False)
        assert paused.retry_after == pytest.approx(pause - 2)
    assert harness.api.count() == 1
    await asyncio.sleep(pause - 2)
    assert isinstance(await harness.send(), Live)


@pytest.mark.field_case(89)
async def test_a_pause_does_not_apply_to_other_credentials():
    harness = CloudHarness(lambda request: Reply(429 if request.bearer_token == "token-1" else 200, {}))
    harness.keycloak.clients = {"a": "sa", "b": "sb"}  # the login server's client IDs and secrets
    cloud = harness.new_client(CredentialsByTenant({"t-100": ("a", "sa"), "t-200": ("b", "sb"), "t-300": ("a", "sa")}))
    assert (await cloud.write("t-100", CREATE)).cause is Cause.THROTTLED
    assert await cloud.write("t-200", CREATE) == Live({})
    assert (await cloud.write("t-300", CREATE)).cause is Cause.THROTTLED
    assert harness.api.count() == 2


async def test_a_page_of_a_listing_waits_longer_for_its_slot():
    """If it gave up, the pages before it would be wasted."""
    harness = CloudHarness(lambda request: EMPTY_LIST, rate=1.0)
    sending = [asyncio.create_task(harness.send()) for _ in range(3)]  # take the slots at 0, 1 and 2 s
    await asyncio.sleep(0.1)
    assert (await harness.send()).cause is Cause.BUSY
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (listing.complete, harness.clock.monotonic()) == (True, pytest.approx(3))
    assert all(isinstance(response, Live) for response in await asyncio.gather(*sending))
