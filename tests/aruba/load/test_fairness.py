"""Namespaces and projects that share an API key cannot starve each other, even when they exceed its rate limit."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.checks import assert_no_duplicates
from tests.support.noisy_neighbor import NOISY_NAMESPACE, OTHER_NAMESPACE, NoisyNeighbor
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("ElasticIP")

LOW_RATE = {"ARUBA_RATE_LIMIT": "30"}  # requests per second


@pytest.mark.parametrize(
    ("failing", "noisy_projects", "namespace", "project"),  # the last two locate the ElasticIP that is timed
    [
        pytest.param(True, 1, OTHER_NAMESPACE, "prj-0", id="two Namespaces in one project"),
        pytest.param(True, 20, OTHER_NAMESPACE, "prj-other", id="a Namespace with many projects"),
        pytest.param(False, 1, NOISY_NAMESPACE, "prj-other", id="two projects of one Namespace"),
    ],
)
async def test_many_objects_in_one_namespace_or_project_do_not_delay_another(
    failing: bool, noisy_projects: int, namespace: str, project: str
) -> None:
    async with running_system(environ=LOW_RATE) as system:
        neighbor = NoisyNeighbor(system, failing=failing)  # failing: the creates of NOISY_NAMESPACE get a 503
        undisturbed_seconds = await neighbor.prepare(noisy_projects)  # creates prj-other, prj-0, prj-1, …
        await neighbor.apply_elastic_ips(number=70)  # in NOISY_NAMESPACE, spread over its projects
        for _ in range(2):
            assert await neighbor.time_to_active(namespace, project) <= 2 * undisturbed_seconds
            await asyncio.sleep(1)


async def test_failing_objects_use_at_most_half_of_the_rate_limit_and_recover() -> None:
    async with running_system(environ={"ARUBA_RATE_LIMIT": "2"}) as system:  # requests per second
        neighbor = NoisyNeighbor(system)
        await neighbor.prepare(projects=12)
        await neighbor.apply_elastic_ips(number=24)
        await asyncio.sleep(40)
        before = neighbor.requests  # counts the requests of all Namespaces to the cloud
        await asyncio.sleep(60)
        assert 10 <= neighbor.requests - before <= 60  # half of two requests a second, for a minute
        neighbor.failing = False
        await system.until(system.all_active, within=300)
        await assert_no_duplicates(system)


@pytest.mark.parametrize("hanging", ["reads", "creates"])
@pytest.mark.field_case(52)
async def test_a_hanging_project_does_not_keep_delaying_other_projects(hanging: str) -> None:
    async with running_system() as system:
        neighbor = NoisyNeighbor(system, delay=8)  # each of its creates fails after 8 s
        undisturbed_seconds = await neighbor.prepare()
        if hanging == "reads":
            stuck = (await system.status("Project", "prj-0"))["resourceID"]
            await system.inject_faults({"match": {"path": stuck}, "then": {"delay": 1e6}})  # never responds
        await neighbor.apply_elastic_ips(20)
        await asyncio.sleep(10 if hanging == "reads" else 16)
        for _ in range(6):
            assert await neighbor.time_to_active() <= 2 * undisturbed_seconds
            await asyncio.sleep(5)


@pytest.mark.field_case(89)
async def test_a_throttled_project_does_not_pause_another() -> None:
    async with running_system() as system:
        neighbor = NoisyNeighbor(system, failing=False)
        undisturbed_seconds = await neighbor.prepare()
        limited = (await system.status("Project", "prj-0"))["resourceID"]
        then = {"status": 429, "body": {}, "headers": {"Retry-After": "60"}}
        await system.inject_faults({"match": {"path": limited}, "then": then})
        await neighbor.apply_elastic_ips(2)
        await asyncio.sleep(1)
        assert await neighbor.time_to_active() <= 2 * undisturbed_seconds
        await asyncio.sleep(50)
        assert [row["status"] for row in await system.calls(path=f"{limited}/")] == [429]
