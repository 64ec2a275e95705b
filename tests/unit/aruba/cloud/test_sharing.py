"""How users of one credential share its rate, its pauses and its connections."""

import asyncio
from collections import Counter
from math import ceil

import pytest

from hooks.aruba.cloud.scheduler import MAX_QUEUED_PER_COLLECTION
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from tests.unit.aruba.cloud.script import Reply, World

LIMITED = Reply(429, {}, {"retry-after": "60"})


def post(project, collection="vpcs"):
    return Call("POST", f"/projects/{project}/providers/Aruba.Network/{collection}", {})


async def one_pass(world, namespace, project, standing=Activity.WORKING):
    world.cloud.begin_pass(Requester(namespace, post(project).path, standing))
    return await world.cloud.admit_write("t", world.deadline()) or await world.send(post(project))


async def crowd(world, projects):
    """Starts passes of one Namespace together. Returns the answers that came at once, and the other passes."""
    passes = []
    for project in projects:
        passes.append(asyncio.ensure_future(one_pass(world, "a", project)))
        await asyncio.sleep(0.0001)
    return [item.result() for item in passes if item.done()], [item for item in passes if not item.done()]


async def test_passes_without_a_turn_return_at_once_and_are_spread_at_the_rate():
    world = World(rate=10.0)
    answers, waiting = await crowd(world, ["p1"] * 60)
    assert len(waiting) == MAX_QUEUED_PER_COLLECTION
    returning = Counter(ceil(answer.retry_after) for answer in answers if isinstance(answer, Failure))
    assert all(9 <= returning[second] <= 11 for second in (1, 2, 3, 4))
    assert await one_pass(world, "b", "p1") == Live({})
    assert world.clock.monotonic() < 0.1
    assert await asyncio.gather(*waiting) == [Live({})] * len(waiting)


async def test_many_projects_give_a_namespace_no_larger_share():
    world = World(rate=10.0)
    _, waiting = await crowd(world, [f"p{at}" for at in range(30)])
    assert world.api.count() <= 11
    assert len(await asyncio.gather(*waiting)) == 3, "a third of the rate"


async def test_a_busy_project_leaves_a_turn_for_another_of_its_namespace():
    world = World(rate=20.0)
    _, waiting = await crowd(world, ["p1"] * 30)
    assert await crowd(world, ["p2"]) == ([Live({})], [])
    await asyncio.gather(*waiting)


async def test_failing_objects_of_many_namespaces_stay_within_one_share():
    world = World(rate=50.0)
    for at in range(60):
        await one_pass(world, f"n{at}", "p1", Activity.FAILING)
    assert world.api.count() == 20


@pytest.mark.field_case(91)
async def test_objects_at_rest_read_at_an_even_pace():
    world = World(lambda asked: Reply(200, {"total": 0, "values": []}), rate=10.0)
    for at in range(22):
        world.cloud.begin_pass(Requester("a", post(at).path, Activity.AT_REST))
        assert (await world.listing(world.ago(), path=post(at).path)).complete
    assert world.clock.monotonic() >= 1.99


@pytest.mark.field_case(89)
async def test_a_pause_widens_with_the_evidence():
    world = World(lambda asked: LIMITED)
    calls = post("p1"), post("p1"), post("p1", "elasticIps"), post("p1", "keyPairs"), post("p2"), post("p3")
    assert [(await world.send(call)).status for call in calls] == [429, 0, 429, 0, 429, 0]


@pytest.mark.field_case(89)
async def test_a_limit_on_the_whole_key_gets_few_requests():
    world = World(lambda asked: LIMITED)
    for at in range(59):
        assert (await world.send(post(at))).cause is Cause.THROTTLED
        await asyncio.sleep(1)
    assert world.api.count() == 5


@pytest.mark.field_case(89)
async def test_a_success_shows_that_the_key_is_not_limited():
    world = World(lambda asked: Reply(200, {}) if "/free/" in asked.path else LIMITED)
    for at in range(4):
        await world.send(post(at))
        assert await world.send(post("free")) == Live({})


@pytest.mark.field_case(52)
async def test_a_hanging_project_leaves_connections_for_others():
    world = World(lambda asked: Reply(200, {}, delay=5 if "/p1/" in asked.path else 0))
    hanging = asyncio.gather(*(world.send(post("p1")) for _ in range(60)))
    await asyncio.sleep(0.5)
    assert await world.send(post("p2")) == Live({})
    await hanging
