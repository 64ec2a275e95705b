"""Listings: all pages, shared between callers, and complete only if that is proven (protocol §7, §8).

In `harness.list`, `since` is the earliest start of a listing that the caller accepts, and `seconds` is its timeout.
With `proof=True`, the caller needs a listing that can prove that a resource is absent.
`harness.ago` returns a time before now, and `harness.api.count()` the number of requests to the cloud API.
"""

import asyncio
from datetime import timedelta

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Listing
from tests.unit.aruba.cloud.harness import (
    EMPTY_LIST,
    HTML_HEADERS,
    NOT_FOUND_REPLY,
    PROJECT_PATH,
    VPCS,
    CloudHarness,
    Reply,
    ScriptedServer,
    resource_json,
    vpc_collection,
)

VPC_IDS = [f"v{n}" for n in range(250)]  # three pages of up to 100 rows
NOT_FOUND_REPLIES = [NOT_FOUND_REPLY, Reply(404, None, {})]


def ids(listing: Listing) -> list[str]:
    return [live.id for live in listing.rows]


async def test_one_complete_page_proves_absence():
    harness = CloudHarness(vpc_collection(["v1", "v2"]))
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    rows = (Live(resource_json("v1")), Live(resource_json("v2")))
    assert listing == Listing(rows, complete=True, started=harness.clock.now())  # complete: it proves absence
    assert harness.api.count() == 1


@pytest.mark.parametrize("next_link", ["http://evil.example/?offset=0", f"{VPCS}?offset=0", "", None, 17])
@pytest.mark.field_case(39)
async def test_all_pages_are_read_and_links_are_not_followed(next_link):
    harness = CloudHarness(vpc_collection(VPC_IDS, next=next_link))
    evil = ScriptedServer(lambda request: Reply(200, {}))
    harness.net.hosts["evil.example"] = evil
    listing = await harness.list(since=harness.ago(seconds=0))
    assert ids(listing) == VPC_IDS
    assert [request.query["offset"] for request in harness.api.requests] == ["0", "100", "200"]
    assert {request.query["limit"] for request in harness.api.requests} == {"100"}
    assert evil.count() == 0


async def test_several_pages_prove_absence_only_if_two_reads_are_equal():
    harness = CloudHarness(vpc_collection(VPC_IDS))
    harness.net.latency = 0.1
    unproven = await harness.list(since=harness.ago(seconds=0))
    assert (unproven.complete, harness.api.count()) == (False, 3)
    since = harness.ago(seconds=0)
    proven = await harness.list(since, proof=True)
    assert (proven.complete, harness.api.count()) == (True, 9)  # two more reads of three pages
    assert proven.started == since  # absence from both reads is proven from the start of the first


async def test_a_proof_takes_a_third_read_if_the_first_two_differ():
    reads = [VPC_IDS, [*VPC_IDS[:249], "w1"], [*VPC_IDS[:249], "w1"]]

    def handler(request):
        return vpc_collection(reads[(harness.api.count() - 1) // 3])(request)  # each read has three pages

    harness = CloudHarness(handler)
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert listing.complete
    assert "w1" in ids(listing)
    assert harness.api.count() == 9


async def test_three_different_reads_do_not_prove_absence():
    def handler(request):
        return vpc_collection([*VPC_IDS[:249], f"w{(harness.api.count() - 1) // 3}"])(request)

    harness = CloudHarness(handler)
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert (listing.complete, harness.api.count()) == (False, 9)  # the limit of three reads, of three pages each


@pytest.mark.field_case(39)
async def test_a_row_that_moves_between_pages_is_detected():
    """Each page starts with the last row of the page before, although `total` and the page sizes are correct."""

    def handler(request):
        start = int(request.query["offset"])
        page = [resource_json(name) for name in VPC_IDS[start : start + 100]]
        if start:
            page[0] = resource_json(VPC_IDS[start - 1])
        return Reply(200, {"total": 250, "values": page})

    harness = CloudHarness(handler)
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert not listing.complete
    assert "v100" not in ids(listing)
    assert len(listing.rows) == 248  # the first rows of pages 2 and 3 are missed


async def test_a_total_that_changes_between_pages_does_not_prove_absence():
    def handler(request):
        start = int(request.query["offset"])
        total = 250 if start == 0 else 249
        return Reply(
            200, {"total": total, "values": [resource_json(name) for name in VPC_IDS[start : min(start + 100, 249)]]}
        )

    harness = CloudHarness(handler)
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert (len(listing.rows), listing.complete) == (249, False)


async def test_all_pages_are_read_if_the_server_returns_shorter_ones():
    def handler(request):
        start = int(request.query["offset"])
        return Reply(200, {"total": 250, "values": [resource_json(name) for name in VPC_IDS[start : start + 25]]})

    harness = CloudHarness(handler)
    assert ids(await harness.list(since=harness.ago(seconds=0))) == VPC_IDS
    assert harness.api.count() == 10


@pytest.mark.field_case(39)
async def test_endless_pages_are_read_only_up_to_a_limit():
    def handler(request):
        return Reply(200, {"total": 10**9, "values": [resource_json(f"v{request.query['offset']}")], "next": "x"})

    harness = CloudHarness(handler, rate=100_000.0)  # so that the rate limit delays no page
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (len(ids(listing)), listing.complete) == (500, False)  # the limit of 500 pages, with one row each
    assert harness.api.count() == 500


@pytest.mark.field_case(39)
async def test_a_repeated_page_ends_the_listing():
    harness = CloudHarness(
        lambda request: Reply(200, {"total": 10**9, "values": [resource_json("v1")], "next": "x"}), rate=100_000.0
    )
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (ids(listing), listing.complete) == (["v1"], False)
    assert harness.api.count() == 2


def collection_without_total(names, **more):
    def response(request):
        start = int(request.query["offset"])
        return Reply(200, {"values": [resource_json(name) for name in names[start : start + 100]], **more})

    return response


@pytest.mark.parametrize(("names", "offsets"), [([], ["0"]), (["v1"], ["0", "1"]), (VPC_IDS[:99], ["0", "99"])])
async def test_without_a_total_a_single_short_page_proves_absence(names, offsets):
    harness = CloudHarness(collection_without_total(names))
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert (ids(listing), listing.complete) == (names, True)
    requested = [(request.path, request.query["offset"]) for request in harness.api.requests]
    assert requested == [(VPCS, offset) for offset in offsets]


@pytest.mark.parametrize("names", [["v1", "v2"], [""]])  # "" is a row without an ID
async def test_without_a_total_a_repeated_page_ends_the_listing_without_proof(names):
    harness = CloudHarness(
        lambda request: Reply(200, {"values": [resource_json(name) for name in names], "next": None})
    )
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (ids(listing)[: len(names)], listing.complete, harness.api.count()) == (names, False, 2)
    assert not (await harness.list(since=harness.ago(seconds=0), proof=True)).complete


async def test_without_a_total_short_pages_are_read_until_an_empty_one():
    def handler(request):
        start = int(request.query["offset"])
        return Reply(200, {"values": [resource_json(name) for name in VPC_IDS[start : min(start + 25, 60)]]})

    harness = CloudHarness(handler)
    unproven = await harness.list(since=harness.ago(seconds=0))
    assert (ids(unproven), unproven.complete, harness.api.count()) == (VPC_IDS[:60], False, 4)  # 25, 25, 10 and 0 rows
    assert (await harness.list(since=harness.ago(seconds=0), proof=True)).complete


async def test_without_a_total_several_pages_need_two_equal_reads():
    harness = CloudHarness(collection_without_total(VPC_IDS))
    unproven = await harness.list(since=harness.ago(seconds=0))
    assert (ids(unproven), unproven.complete, harness.api.count()) == (VPC_IDS, False, 4)  # the fourth page is empty
    proven = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert (ids(proven), proven.complete, harness.api.count()) == (VPC_IDS, True, 12)  # two more reads of four requests


async def test_without_a_total_a_full_page_may_not_be_the_last():
    harness = CloudHarness(collection_without_total(VPC_IDS[:100]))
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (len(listing.rows), listing.complete, harness.api.count()) == (100, False, 2)


@pytest.mark.parametrize("names", [[], ["v1"]])
async def test_without_a_total_a_page_with_a_next_link_is_not_the_last(names):
    harness = CloudHarness(collection_without_total(names, next="x"))
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert (ids(listing), listing.complete) == (names, False)


async def test_without_a_total_invalid_rows_prevent_a_proof():
    harness = CloudHarness(lambda request: Reply(200, {"values": [resource_json("v1"), "odd"]}))
    assert not (await harness.list(since=harness.ago(seconds=0), proof=True)).complete


@pytest.mark.parametrize(
    "reply",
    [
        EMPTY_LIST,
        Reply(200, {"total": 0, "values": None}),
        Reply(200, {"totalCount": 0, "values": []}),
        Reply(200, {"values": []}),
        Reply(200, {"values": None}),
        Reply(204, None, {}),
        *NOT_FOUND_REPLIES,
    ],
)
async def test_every_form_of_an_empty_collection_is_recognised(reply):
    harness = CloudHarness(lambda request: reply)
    assert await harness.list(harness.ago(0), proof=True) == Listing((), complete=True, started=harness.clock.now())
    assert [request.path for request in harness.api.requests] == [VPCS]


async def test_a_404_gives_an_incomplete_listing_if_the_caller_needs_no_proof():
    harness = CloudHarness(lambda request: NOT_FOUND_REPLY)
    listing = await harness.list(since=harness.ago(seconds=0))
    assert (listing.rows, listing.complete, harness.api.count()) == ((), False, 1)


@pytest.mark.parametrize(
    "reply",
    [
        Reply(404, b"<html>not here</html>", HTML_HEADERS),
        Reply(200, b"<html>sign in</html>", HTML_HEADERS),
        Reply(200),
        Reply(200, {}),
        Reply(200, resource_json("v1")),
        Reply(200, []),
        Reply(200, {"values": {"v1": {}}}),
    ],
)
@pytest.mark.field_case(14)
async def test_a_response_that_is_not_a_list_is_a_failure(reply):
    harness = CloudHarness(lambda request: reply)
    failure = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert failure.cause is Cause.TECHNICAL  # the class of server and network errors


async def test_rows_without_an_id_are_kept_and_invalid_rows_prevent_a_proof():
    harness = CloudHarness(lambda request: Reply(200, {"total": 3, "values": [{"metadata": {"name": "a"}}, {}, "odd"]}))
    listing = await harness.list(since=harness.ago(seconds=0), proof=True)
    assert [live.name for live in listing.rows] == ["a", ""]
    assert not listing.complete


async def test_if_a_later_page_fails_the_listing_fails():
    harness = CloudHarness(
        lambda request: Reply(500) if request.query["offset"] == "100" else vpc_collection(VPC_IDS)(request)
    )
    assert (await harness.list(since=harness.ago(seconds=0))).status == 500


async def test_callers_that_accept_the_same_age_share_one_request():
    harness = CloudHarness(vpc_collection(["v1", "v2"]))
    harness.net.latency = 0.2
    since = harness.ago(seconds=1)
    listings = await asyncio.gather(*(harness.list(since) for _ in range(50)))
    assert len({listing.started for listing in listings}) == 1
    assert harness.api.count("GET", VPCS) == 1
    await asyncio.sleep(20)
    assert (await harness.list(since)) == listings[0]
    assert harness.api.count("GET", VPCS) == 1


async def test_a_caller_that_needs_newer_data_does_not_join_an_older_listing():
    harness = CloudHarness(lambda request: Reply(200, {"total": 0, "values": []}, delay=1.0))
    await harness.fetch_token()
    first = asyncio.create_task(harness.list(since=harness.ago(seconds=0)))
    await asyncio.sleep(0.5)
    now = harness.ago(seconds=0)
    second = await harness.list(now)
    assert second.started == now > (await first).started
    assert harness.api.count() == 2


async def test_a_caller_that_needs_proof_does_not_get_an_incomplete_listing():
    harness = CloudHarness(vpc_collection(VPC_IDS))
    await harness.list(since=harness.ago(seconds=5))
    assert (await harness.list(since=harness.ago(seconds=5), proof=True)).complete
    assert harness.api.count() == 9  # one read of three pages, and two more for the proof
    assert (await harness.list(since=harness.ago(seconds=5))).complete
    assert harness.api.count() == 9


async def test_an_older_listing_that_ends_later_does_not_replace_a_newer_one():
    slow = True

    def handler(request):
        return Reply(200, {"total": 1, "values": [resource_json("old" if slow else "new")]}, delay=3.0 if slow else 0.0)

    harness = CloudHarness(handler)
    await harness.fetch_token()
    first = asyncio.create_task(harness.list(since=harness.ago(seconds=0)))
    await asyncio.sleep(1)
    since, slow = harness.ago(seconds=0), False
    assert ids(await harness.list(since)) == ["new"]
    assert ids(await first) == ["old"]
    assert ids(await harness.list(since)) == ["new"]
    assert harness.api.count() == 2


async def test_a_cancelled_caller_does_not_end_the_listing_for_the_others():
    harness = CloudHarness(lambda request: Reply(200, {"total": 0, "values": []}, delay=2.0))
    first = asyncio.create_task(harness.list(since=harness.ago(seconds=0)))
    await asyncio.sleep(0.5)
    second = asyncio.create_task(harness.list(since=harness.ago(seconds=5)))
    await asyncio.sleep(0.5)
    first.cancel()
    assert (await second).complete
    assert harness.api.count() == 1


async def test_a_caller_that_timed_out_gets_the_finished_listing_in_its_next_pass():
    harness = CloudHarness(lambda request: Reply(200, {"total": 0, "values": []}, delay=4.0))
    since = harness.ago(seconds=0)
    before = harness.clock.monotonic()
    failure = await harness.list(since, seconds=2)
    assert isinstance(failure, Failure)
    assert f"did not list {VPCS}" in failure.text
    assert harness.clock.monotonic() - before == pytest.approx(2)
    await asyncio.sleep(3)
    assert (await harness.list(since, seconds=2)).complete
    assert harness.api.count() == 1


async def test_a_page_that_hangs_is_abandoned_and_requested_again():
    delays = [1000.0, 0.0]
    harness = CloudHarness(lambda request: Reply(200, {"total": 0, "values": []}, delay=delays.pop(0)))
    since = harness.ago(seconds=0)
    assert isinstance(await harness.list(since, seconds=2), Failure)
    await asyncio.sleep(14)  # the hanging request is abandoned 15 s after its start (READ_TIMEOUT of the session)
    assert (await harness.list(since, seconds=2)).complete
    assert harness.api.count() == 2


async def test_failures_are_not_cached():
    harness = CloudHarness(lambda request: Reply(500))
    since = harness.ago(seconds=0)
    assert isinstance(await harness.list(since), Failure)
    harness.api.handler = vpc_collection(["v1"])
    assert ids(await harness.list(since)) == ["v1"]


@pytest.mark.parametrize("proof", [True, False])
async def test_a_clock_set_back_does_not_make_a_cached_listing_newer(proof):
    harness = CloudHarness(vpc_collection(["v1"]))
    assert ids(await harness.list(since=harness.ago(seconds=0), proof=proof)) == ["v1"]
    harness.clock.offset = timedelta(minutes=-10)  # shifts the wall clock, but not monotonic time
    harness.api.handler = vpc_collection(["v1", "v2"])
    assert ids(await harness.list(harness.ago(seconds=0), proof=proof)) == ["v1"]  # from the cache: it is recent enough
    await asyncio.sleep(1)
    listing = await harness.list(since=harness.ago(seconds=0), proof=proof)
    assert (ids(listing), listing.started) == (["v1", "v2"], harness.clock.now())


async def test_a_clock_set_forward_does_not_make_a_cached_listing_older():
    harness = CloudHarness(vpc_collection(["v1"]))
    await harness.list(since=harness.ago(seconds=0))
    await asyncio.sleep(20)
    harness.clock.offset = timedelta(minutes=10)
    listing = await harness.list(since=harness.ago(seconds=30))
    assert (listing.started, harness.api.count()) == (harness.ago(seconds=20), 1)


async def test_after_a_clock_is_set_back_no_caller_joins_an_older_listing():
    harness = CloudHarness(lambda request: Reply(200, {"total": 0, "values": []}, delay=1.0))
    await harness.fetch_token()
    first = asyncio.create_task(harness.list(since=harness.ago(seconds=0)))
    await asyncio.sleep(0.5)
    harness.clock.offset = timedelta(minutes=-10)
    since = harness.ago(seconds=0)
    assert (await harness.list(since)).started == since
    await first
    assert harness.api.count() == 2


async def test_each_collection_has_its_own_cache_entry():
    harness = CloudHarness(
        lambda request: Reply(200, {"total": 1, "values": [resource_json(request.path.split("/")[2])]})
    )
    other = "/projects/p2/providers/Aruba.Network/vpcs"
    assert ids(await harness.list(since=harness.ago(seconds=0))) == ["p1"]
    assert ids(await harness.list(since=harness.ago(seconds=0), path=other)) == ["p2"]


async def test_the_cache_limits_the_number_of_rows_and_their_age(monkeypatch):
    monkeypatch.setattr("hooks.aruba.cloud.listing_cache.MAX_CACHED_ROWS", 200)
    harness = CloudHarness(vpc_collection(VPC_IDS))
    since = harness.ago(seconds=0)
    assert len((await harness.list(since)).rows) == 250
    assert len((await harness.list(since)).rows) == 250
    assert harness.api.count() == 6  # too large to keep
    harness = CloudHarness(lambda request: Reply(200, {"total": 90, "values": [*map(resource_json, VPC_IDS[:90])]}))
    for project in ("p1", "p2", "p3"):
        await harness.list(since, path=f"/projects/{project}/providers/Aruba.Network/vpcs")
    (connection,) = harness.cloud._connections.values()  # `connection.listings` is the cache
    assert connection.listings.last_listing(VPCS) is None  # p1 was dropped: 3 * 90 rows exceed the limit
    assert connection.listings.last_listing("/projects/p3/providers/Aruba.Network/vpcs") is not None
    await asyncio.sleep(901)  # past CACHE_TTL (900 s)
    assert connection.listings.last_listing("/projects/p3/providers/Aruba.Network/vpcs") is None


@pytest.mark.sweep
@pytest.mark.field_case(95)
async def test_ten_thousand_rows_are_read_in_pages():
    names = [f"v{n}" for n in range(10_000)]
    harness = CloudHarness(vpc_collection(names), rate=100_000.0)
    assert (await harness.list(since=harness.ago(seconds=0), proof=True, seconds=30)).complete
    assert harness.api.count() == 200  # two reads of 100 pages
    assert PROJECT_PATH not in {request.path for request in harness.api.requests}
