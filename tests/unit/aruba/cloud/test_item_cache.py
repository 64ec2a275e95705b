"""Reads of single resources: how many requests they need, and when they prove absence (protocol §7, §8)."""

import asyncio
from datetime import timedelta

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Reading
from tests.unit.aruba.cloud.script import HTML, NOT_FOUND, P1, PROBLEM, VPCS, Reply, World, row, shelf

MANY = [f"v{n}" for n in range(250)]
GONE = Reply(404, NOT_FOUND, PROBLEM)
EMPTY = Reply(200, {"total": 0, "values": []})


def routes(**answers):
    """Returns a handler with a response for each path; the default is an empty list."""
    paths = {f"{VPCS}/v1": "item", VPCS: "listing", P1: "project", "/projects": "projects"}
    return lambda asked: answers.get(paths.get(asked.path, ""), EMPTY)


async def test_many_reads_from_one_collection_share_one_listing():
    world = World(shelf(MANY[:80]))
    world.net.latency = 0.2
    point = world.ago(1)
    readings = await asyncio.gather(*(world.item(name, point) for name in MANY[:80]))
    assert [reading.live for reading in readings] == [Live(row(name)) for name in MANY[:80]]
    assert (world.api.count(), world.api.count("GET", VPCS)) == (1, 1)


@pytest.mark.parametrize("broken", [Reply(500), Reply(403, {}, PROBLEM), Reply(200, "<html>", HTML)])
async def test_if_the_collection_cannot_be_listed_the_resource_is_read_by_id(broken):
    world = World(routes(item=Reply(200, row("v1")), listing=broken))
    assert (await world.item("v1", world.ago())).live == Live(row("v1"))


async def test_if_no_read_works_the_failure_of_the_listing_is_reported():
    world = World(routes(item=Reply(500), listing=Reply(403, {}, PROBLEM)))
    failure = await world.item("v1", world.ago())
    assert isinstance(failure, Failure)
    assert failure.cause is Cause.FORBIDDEN


async def test_a_throttled_listing_is_not_followed_by_another_request():
    world = World(routes(item=Reply(200, row("v1")), listing=Reply(429)))
    failure = await world.item("v1", world.ago())
    assert isinstance(failure, Failure)
    assert world.api.count("GET", f"{VPCS}/v1") == 0


async def test_a_resource_missing_from_a_listing_is_reported_as_not_seen():
    world = World(shelf(["v1"]))
    assert await world.item("v2", world.ago()) == Reading(None, world.clock.now())
    assert world.api.count() == 1


async def test_a_few_reads_from_a_long_collection_use_a_get_for_each_id():
    world = World(shelf(MANY))
    assert (await world.item("v1", world.ago())).live == Live(row("v1"))
    assert world.api.count() == 3  # the number of pages is not known yet, so it reads a listing
    await asyncio.sleep(60)
    point = world.ago()
    for name in ("v1", "v1", "v2", "v9"):
        assert (await world.item(name, point)).live == Live(row(name))
    assert [world.api.count("GET", f"{VPCS}/{name}") for name in ("v1", "v2", "v9")] == [1, 1, 0]
    assert world.api.count("GET", VPCS) == 6  # for the third ID, a listing of three pages is no longer more expensive
    for name in MANY:
        await world.item(name, point)
    assert world.api.count() == 8


async def test_later_callers_reuse_a_recent_get():
    world = World(shelf(["v1"]))
    point = world.ago()
    await world.item("v1", point, proof=True)
    assert (await world.item("v1", point)).live == Live(row("v1"))
    assert (await world.item("v1", point, proof=True)).live == Live(row("v1"))
    assert world.api.count() == 1
    await asyncio.sleep(1)
    await world.item("v1", world.ago(), proof=True)
    assert world.api.count() == 2


async def test_parallel_reads_with_proof_share_one_get():
    world = World(shelf(["v1"]))
    world.net.latency = 0.2
    point = world.ago()
    readings = await asyncio.gather(*(world.item("v1", point, proof=True) for _ in range(20)))
    assert {reading.started for reading in readings} == {point}
    assert world.api.count() == 1


async def test_a_caller_does_not_join_a_get_that_started_too_early():
    world = World(lambda asked: Reply(200, row("v1"), delay=1.0))
    await world.cloud.reserve("t", world.deadline())
    first = asyncio.create_task(world.item("v1", world.ago(), proof=True))
    await asyncio.sleep(0.5)
    point = world.ago()
    assert (await world.item("v1", point, proof=True)).started == point > (await first).started
    assert world.api.count() == 2


async def test_a_clock_set_back_does_not_make_a_cached_read_newer():
    world = World(shelf(["v1"]))
    assert (await world.item("v1", world.ago(), proof=True)).live is not None
    world.clock.off = timedelta(minutes=-10)
    world.api.handler = routes(item=GONE, project=Reply(200, row("p1")))
    await asyncio.sleep(1)
    assert await world.item("v1", world.ago(), proof=True) == Reading(None, world.clock.now())


async def test_a_clock_set_forward_does_not_make_a_cached_read_older():
    world = World(shelf(["v1"]))
    await world.item("v1", world.ago(), proof=True)
    await asyncio.sleep(20)
    world.clock.off = timedelta(minutes=10)
    assert (await world.item("v1", world.ago(30), proof=True)).started == world.ago(20)
    assert world.api.count() == 1


@pytest.mark.field_case(40)
async def test_ids_are_compared_without_regard_to_case():
    world = World(shelf(["ABC1"]))
    assert (await world.item("abc1", world.ago())).live == Live(row("ABC1"))
    world.api.handler = lambda asked: Reply(200, row("ABC1"))
    assert (await world.item("abc1", world.ago(), proof=True)).live == Live(row("ABC1"))


@pytest.mark.parametrize("answer", [GONE, Reply(404, None, {})])
async def test_a_404_from_the_api_proves_absence_with_one_request(answer):
    """The check of the project is a separate call."""
    world = World(routes(item=answer))
    assert await world.item("v1", world.ago(), proof=True) == Reading(None, world.clock.now())
    assert [asked.path for asked in world.api.asked] == [f"{VPCS}/v1"]


async def test_a_404_from_the_api_proves_the_absence_of_a_project():
    world = World(routes(project=GONE))
    assert await world.item("p1", world.ago(), proof=True, path="/projects") == Reading(None, world.clock.now())
    assert [asked.path for asked in world.api.asked] == [P1]


@pytest.mark.parametrize(
    ("answer", "cause"),
    [
        (Reply(404, b"<html>nothing here</html>", HTML), Cause.TECHNICAL),
        (Reply(404, {"message": "no Route matched"}), Cause.TECHNICAL),
        (Reply(503), Cause.TECHNICAL),
        (Reply(403, {"title": "Forbidden"}), Cause.FORBIDDEN),
        (Reply(200, b"<html>sign in</html>", HTML), Cause.TECHNICAL),
    ],
)
@pytest.mark.field_case(14)
async def test_a_404_that_is_not_from_the_api_does_not_prove_absence(answer, cause):
    world = World(lambda asked: answer)
    for path, name in ((VPCS, "v1"), ("/projects", "p1")):
        assert (await world.item(name, world.ago(), proof=True, path=path)).cause is cause


@pytest.mark.parametrize("proof", [True, False])
@pytest.mark.field_case(6)
async def test_a_resource_in_the_state_deleted_is_gone(proof):
    gone = row("v1") | {"status": {"state": "Deleted"}}
    world = World(lambda asked: Reply(200, gone if asked.path != VPCS else {"total": 1, "values": [gone]}))
    assert (await world.item("v1", world.ago(), proof=proof)).live is None


@pytest.mark.field_case(57)
async def test_a_resource_in_the_state_deleting_still_exists():
    world = World(routes(item=Reply(200, row("v1") | {"status": {"state": "Deleting"}})))
    assert (await world.item("v1", world.ago(), proof=True)).live.state == "Deleting"


@pytest.mark.parametrize(
    "reply", [Reply(200), Reply(204, None, {}), Reply(200, []), Reply(200, {}), EMPTY, Reply(200, row("v2"))]
)
async def test_a_response_without_the_requested_resource_is_a_failure(reply):
    world = World(routes(item=reply))
    assert (await world.item("v1", world.ago(), proof=True)).cause is Cause.TECHNICAL


async def test_failures_are_not_cached():
    world = World(lambda asked: Reply(500))
    point = world.ago()
    assert isinstance(await world.item("v1", point, proof=True), Failure)
    world.api.handler = shelf(["v1"])
    assert (await world.item("v1", point, proof=True)).live == Live(row("v1"))


async def test_a_project_is_read_from_the_list_of_projects():
    world = World(routes(projects=Reply(200, {"total": 1, "values": [row("p1")]})))
    assert (await world.item("p1", world.ago(), path="/projects")).live == Live(row("p1"))
    assert [asked.path for asked in world.api.asked] == ["/projects"]


async def test_a_reading_names_the_account() -> None:
    """A new secret of the same API key keeps it."""
    key, renewed, other = Credential("key", "one"), Credential("key", "two"), Credential("other", "one")
    assert key.account == renewed.account != other.account
