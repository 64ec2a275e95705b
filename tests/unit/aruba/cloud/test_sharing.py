"""How Namespaces and projects with the same API key share its rate limit, its pauses after a 429 and its connections.

`Activity` is how an object's last pass ended. It selects the share of the rate limit that the next pass uses.
"""

import asyncio
from collections import Counter
from math import ceil

import pytest

from hooks.aruba.cloud.scheduler import MAX_QUEUED_PER_COLLECTION
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from tests.unit.aruba.cloud.harness import EMPTY_LIST, CloudHarness, Reply

TOO_MANY_REQUESTS = Reply(429, {}, {"retry-after": "60"})


def post_call(project, collection="vpcs"):
    return Call("POST", f"/projects/{project}/providers/Aruba.Network/{collection}", {})


async def run_pass(harness, namespace, project, activity=Activity.WORKING):
    """Sends one create as a pass of this Namespace does, unless `admit_write` fails because its share is used up."""
    call = post_call(project)
    harness.cloud.begin_pass(Requester(namespace, call.path, activity))
    return await harness.cloud.admit_write(tenant="t") or await harness.send(call)


async def start_passes(harness, projects):
    """Starts passes of one Namespace together. Returns the immediate results, and the passes that still wait."""
    passes = []
    for project in projects:
        passes.append(asyncio.ensure_future(run_pass(harness, namespace="a", project=project)))
        await asyncio.sleep(0.0001)  # lets the pass start
    return [item.result() for item in passes if item.done()], [item for item in passes if not item.done()]


async def test_passes_beyond_the_queue_limit_return_at_once_and_their_retries_are_spread_at_the_rate():
    harness = CloudHarness(rate=10.0)  # the rate limit, in requests per second
    responses, waiting = await start_passes(harness, ["p1"] * 60)
    assert len(waiting) == MAX_QUEUED_PER_COLLECTION
    retries_by_second = Counter(ceil(response.retry_after) for response in responses if isinstance(response, Failure))
    assert all(9 <= retries_by_second[second] <= 11 for second in (1, 2, 3, 4))  # about ten retries in each second
    assert await run_pass(harness, namespace="b", project="p1") == Live({})  # the empty resource of a successful write
    assert harness.clock.monotonic() < 0.1  # the other Namespace did not wait
    assert await asyncio.gather(*waiting) == [Live({})] * len(waiting)


async def test_many_projects_give_a_namespace_no_larger_share():
    harness = CloudHarness(rate=10.0)
    _, waiting = await start_passes(harness, [f"p{number}" for number in range(30)])
    assert harness.api.count() <= 11  # about one second of the rate
    assert len(await asyncio.gather(*waiting)) == 3  # the queue of one kind holds a third of the rate


async def test_a_busy_project_leaves_a_turn_for_another_of_its_namespace():
    harness = CloudHarness(rate=20.0)
    _, waiting = await start_passes(harness, ["p1"] * 30)
    assert await start_passes(harness, ["p2"]) == ([Live({})], [])
    await asyncio.gather(*waiting)


async def test_failing_objects_of_many_namespaces_stay_within_one_share():
    harness = CloudHarness(rate=50.0)
    for number in range(60):
        await run_pass(harness, f"n{number}", "p1", Activity.FAILING)
    assert harness.api.count() == 20  # FAILING_FRACTION (0.4) of the rate


@pytest.mark.field_case(91)
async def test_objects_at_rest_read_at_an_even_pace():
    """An object is at rest if its last pass left it Ready and its resource is to be kept."""
    harness = CloudHarness(lambda request: EMPTY_LIST, rate=10.0)
    for number in range(22):
        harness.cloud.begin_pass(Requester(namespace="a", path=post_call(number).path, activity=Activity.AT_REST))
        assert (await harness.list(since=harness.ago(seconds=0), path=post_call(number).path)).complete  # not cached
    assert harness.clock.monotonic() >= 1.99  # after a burst of two, ten reads per second


@pytest.mark.field_case(89)
async def test_repeated_429s_pause_the_collection_then_the_project_then_the_whole_api_key():
    harness = CloudHarness(lambda request: TOO_MANY_REQUESTS)
    calls = [post_call("p1", collection) for collection in ("vpcs", "vpcs", "elasticIps", "keyPairs")]
    calls += [post_call("p2"), post_call("p3")]
    # Status 0 means not sent. A 429 in two collections pauses their project, and in two projects the whole API key.
    assert [(await harness.send(call)).status for call in calls] == [429, 0, 429, 0, 429, 0]


@pytest.mark.field_case(89)
async def test_a_throttled_api_key_gets_few_requests_because_its_pause_doubles():
    harness = CloudHarness(lambda request: TOO_MANY_REQUESTS)
    for number in range(59):
        assert (await harness.send(post_call(number))).cause is Cause.THROTTLED
        await asyncio.sleep(1)
    assert harness.api.count() == 5  # at 0, 1, 6, 16 and 36 s: the pause of the key doubles from 5 s


@pytest.mark.field_case(89)
async def test_a_success_between_429s_prevents_a_pause_of_the_whole_api_key():
    harness = CloudHarness(lambda request: Reply(200, {}) if "/free/" in request.path else TOO_MANY_REQUESTS)
    for number in range(4):
        await harness.send(post_call(number))
        assert await harness.send(post_call("free")) == Live({})


@pytest.mark.field_case(52)
async def test_a_hanging_project_leaves_connections_for_others():
    harness = CloudHarness(lambda request: Reply(200, {}, delay=5 if "/p1/" in request.path else 0))
    hanging = asyncio.gather(*(harness.send(post_call("p1")) for _ in range(60)))
    await asyncio.sleep(0.5)
    assert await harness.send(post_call("p2")) == Live({})
    await hanging
