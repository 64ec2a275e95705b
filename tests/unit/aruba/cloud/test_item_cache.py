"""Reads of single resources: how many requests they need, and when they prove absence (protocol §7, §8).

`get` accepts a read that started at or after `since`. With `proof`, it reads by ID, as a listing may miss a resource.
"""

import asyncio
from datetime import timedelta

import pytest

from hooks.aruba.cloud.item_cache import CACHE_TTL
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Reading
from tests.unit.aruba.cloud.harness import (
    EMPTY_LIST,
    HTML_HEADERS,
    NOT_FOUND_REPLY,
    PROBLEM_HEADERS,
    PROJECT_PATH,
    VPCS,
    CloudHarness,
    Reply,  # a scripted response: status, body and headers
    resource_json,
    vpc_collection,  # a handler that serves VPCs with these IDs
)

VPC_IDS = [f"v{n}" for n in range(250)]  # three pages of up to 100 rows


def routes(**responses):
    """Returns a handler with responses for `item` (v1), `listing`, `project` and `projects`; else an empty list."""
    paths = {f"{VPCS}/v1": "item", VPCS: "listing", PROJECT_PATH: "project", "/projects": "projects"}
    return lambda request: responses.get(paths.get(request.path, ""), EMPTY_LIST)


def not_found_now(harness):
    return Reading(live=None, started=harness.clock.now())  # `live` is the resource; `started` the time of the read


async def test_many_reads_from_one_collection_share_one_listing():
    harness = CloudHarness(vpc_collection(VPC_IDS[:80]))
    harness.net.latency = 0.2
    since = harness.ago(seconds=1)
    readings = await asyncio.gather(*(harness.get(name, since) for name in VPC_IDS[:80]))
    assert [reading.live for reading in readings] == [Live(resource_json(name)) for name in VPC_IDS[:80]]
    assert (harness.api.count(), harness.api.count("GET", VPCS)) == (1, 1)


@pytest.mark.parametrize("broken", [Reply(500), Reply(403, {}, PROBLEM_HEADERS), Reply(200, "<html>", HTML_HEADERS)])
async def test_if_the_collection_cannot_be_listed_the_resource_is_read_by_id(broken):
    harness = CloudHarness(routes(item=Reply(200, resource_json("v1")), listing=broken))
    assert (await harness.get("v1", since=harness.ago(seconds=0))).live == Live(resource_json("v1"))


async def test_if_no_read_works_the_failure_of_the_listing_is_reported():
    harness = CloudHarness(routes(item=Reply(500), listing=Reply(403, {}, PROBLEM_HEADERS)))
    failure = await harness.get("v1", since=harness.ago(seconds=0))
    assert isinstance(failure, Failure)
    assert failure.cause is Cause.FORBIDDEN


async def test_a_throttled_listing_is_not_followed_by_another_request():
    harness = CloudHarness(routes(item=Reply(200, resource_json("v1")), listing=Reply(429)))
    failure = await harness.get("v1", since=harness.ago(seconds=0))
    assert isinstance(failure, Failure)
    assert harness.api.count("GET", f"{VPCS}/v1") == 0


async def test_a_resource_missing_from_a_listing_is_reported_as_not_seen():
    harness = CloudHarness(vpc_collection(["v1"]))
    assert await harness.get("v2", since=harness.ago(seconds=0)) == not_found_now(harness)
    assert harness.api.count() == 1


async def test_a_few_reads_from_a_long_collection_use_a_get_for_each_id():
    harness = CloudHarness(vpc_collection(VPC_IDS))
    assert (await harness.get("v1", since=harness.ago(seconds=0))).live == Live(resource_json("v1"))
    assert harness.api.count() == 3  # the number of pages is not known yet, so it reads a listing
    await asyncio.sleep(60)
    since = harness.ago(seconds=0)
    for name in ("v1", "v1", "v2", "v9"):
        assert (await harness.get(name, since)).live == Live(resource_json(name))
    assert [harness.api.count("GET", f"{VPCS}/{name}") for name in ("v1", "v2", "v9")] == [1, 1, 0]
    assert harness.api.count("GET", VPCS) == 6  # for the third ID, a listing of three pages is no longer more expensive
    for name in VPC_IDS:
        await harness.get(name, since)
    assert harness.api.count() == 8  # two listings of three pages, and two GETs by ID


async def test_later_callers_reuse_a_recent_get():
    harness = CloudHarness(vpc_collection(["v1"]))
    since = harness.ago(seconds=0)
    await harness.get("v1", since, proof=True)
    assert (await harness.get("v1", since)).live == Live(resource_json("v1"))
    assert (await harness.get("v1", since, proof=True)).live == Live(resource_json("v1"))
    assert harness.api.count() == 1
    await asyncio.sleep(1)
    await harness.get("v1", since=harness.ago(seconds=0), proof=True)
    assert harness.api.count() == 2


async def test_a_get_is_not_cached_forever():
    harness = CloudHarness(vpc_collection(["v1"]))
    since = harness.ago(seconds=0)
    await harness.get("v1", since, proof=True)
    await asyncio.sleep(CACHE_TTL + 1)
    await harness.get("v1", since, proof=True)
    assert harness.api.count() == 2


async def test_parallel_reads_with_proof_share_one_get():
    harness = CloudHarness(vpc_collection(["v1"]))
    harness.net.latency = 0.2
    since = harness.ago(seconds=0)
    readings = await asyncio.gather(*(harness.get("v1", since, proof=True) for _ in range(20)))
    assert {reading.started for reading in readings} == {since}
    assert harness.api.count() == 1


async def test_a_caller_does_not_join_a_get_that_started_too_early():
    harness = CloudHarness(lambda request: Reply(200, resource_json("v1"), delay=1.0))
    await harness.fetch_token()  # gets the access token in advance
    first = asyncio.create_task(harness.get("v1", since=harness.ago(seconds=0), proof=True))
    await asyncio.sleep(0.5)  # the first GET is still running
    since = harness.ago(seconds=0)
    assert (await harness.get("v1", since, proof=True)).started == since > (await first).started
    assert harness.api.count() == 2


async def test_a_clock_set_back_does_not_make_a_cached_read_newer():
    harness = CloudHarness(vpc_collection(["v1"]))
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).live is not None
    harness.clock.offset = timedelta(minutes=-10)  # shifts the wall clock, but not monotonic time
    harness.api.handler = routes(item=NOT_FOUND_REPLY, project=Reply(200, resource_json("p1")))
    await asyncio.sleep(1)
    assert await harness.get("v1", since=harness.ago(seconds=0), proof=True) == not_found_now(harness)


async def test_a_clock_set_forward_does_not_make_a_cached_read_older():
    harness = CloudHarness(vpc_collection(["v1"]))
    await harness.get("v1", since=harness.ago(seconds=0), proof=True)
    await asyncio.sleep(20)
    harness.clock.offset = timedelta(minutes=10)
    assert (await harness.get("v1", since=harness.ago(seconds=30), proof=True)).started == harness.ago(seconds=20)
    assert harness.api.count() == 1


@pytest.mark.field_case(40)
async def test_ids_are_compared_without_regard_to_case():
    harness = CloudHarness(vpc_collection(["ABC1"]))
    assert (await harness.get("abc1", since=harness.ago(seconds=0))).live == Live(resource_json("ABC1"))
    harness.api.handler = lambda request: Reply(200, resource_json("ABC1"))
    assert (await harness.get("abc1", since=harness.ago(seconds=0), proof=True)).live == Live(resource_json("ABC1"))


@pytest.mark.parametrize("response", [NOT_FOUND_REPLY, Reply(404, None, {})])
async def test_a_404_from_the_api_proves_absence_with_one_request(response):
    harness = CloudHarness(routes(item=response))
    assert await harness.get("v1", since=harness.ago(seconds=0), proof=True) == not_found_now(harness)
    assert [request.path for request in harness.api.requests] == [f"{VPCS}/v1"]


async def test_a_404_from_the_api_proves_the_absence_of_a_project():
    harness = CloudHarness(routes(project=NOT_FOUND_REPLY))
    assert await harness.get("p1", harness.ago(seconds=0), proof=True, path="/projects") == not_found_now(harness)
    assert [request.path for request in harness.api.requests] == [PROJECT_PATH]


@pytest.mark.parametrize(
    ("response", "cause"),
    [
        (Reply(404, b"<html>nothing here</html>", HTML_HEADERS), Cause.TECHNICAL),
        (Reply(404, {"message": "no Route matched"}), Cause.TECHNICAL),
        (Reply(503), Cause.TECHNICAL),
        (Reply(403, {"title": "Forbidden"}), Cause.FORBIDDEN),
        (Reply(200, b"<html>sign in</html>", HTML_HEADERS), Cause.TECHNICAL),
    ],
)
@pytest.mark.field_case(14)
async def test_a_404_that_is_not_from_the_api_does_not_prove_absence(response, cause):
    harness = CloudHarness(lambda request: response)
    for path, name in ((VPCS, "v1"), ("/projects", "p1")):
        assert (await harness.get(name, since=harness.ago(seconds=0), proof=True, path=path)).cause is cause


@pytest.mark.parametrize("proof", [True, False])
@pytest.mark.field_case(6)
async def test_a_resource_in_the_state_deleted_is_gone(proof):
    gone = resource_json("v1") | {"status": {"state": "Deleted"}}
    harness = CloudHarness(lambda request: Reply(200, gone if request.path != VPCS else {"total": 1, "values": [gone]}))
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=proof)).live is None


@pytest.mark.field_case(57)
async def test_a_resource_in_the_state_deleting_still_exists():
    harness = CloudHarness(routes(item=Reply(200, resource_json("v1") | {"status": {"state": "Deleting"}})))
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).live.state == "Deleting"


@pytest.mark.parametrize(
    "reply",
    [Reply(200), Reply(204, None, {}), Reply(200, []), Reply(200, {}), EMPTY_LIST, Reply(200, resource_json("v2"))],
)
async def test_a_response_without_the_requested_resource_is_a_failure(reply):
    harness = CloudHarness(routes(item=reply))
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).cause is Cause.TECHNICAL


async def test_failures_are_not_cached():
    harness = CloudHarness(lambda request: Reply(500))
    since = harness.ago(seconds=0)
    assert isinstance(await harness.get("v1", since, proof=True), Failure)
    harness.api.handler = vpc_collection(["v1"])
    assert (await harness.get("v1", since, proof=True)).live == Live(resource_json("v1"))


async def test_a_project_is_read_from_the_list_of_projects():
    harness = CloudHarness(routes(projects=Reply(200, {"total": 1, "values": [resource_json("p1")]})))
    assert (await harness.get("p1", since=harness.ago(seconds=0), path="/projects")).live == Live(resource_json("p1"))
    assert [request.path for request in harness.api.requests] == ["/projects"]


async def test_the_account_depends_on_the_client_id_and_not_on_the_secret() -> None:
    key, renewed, other = Credential("key", "one"), Credential("key", "two"), Credential("other", "one")
    assert key.account == renewed.account != other.account  # `account` is a digest that identifies the API key
