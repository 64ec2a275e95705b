"""Tests failures of the Kubernetes API for the webhooks and Metacontroller.

Each failure happens while a server with its network is created, while it is deleted, and while it is idle. The operator
must not write to the cloud without a verified view, must not duplicate or lose a resource, and must limit its requests.
Afterwards everything must finish with a correct status.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from itertools import pairwise, product
from statistics import median
from types import MappingProxyType
from typing import Any

import pytest

from hooks.kube import lists
from tests.support import faults
from tests.support import system as system_module
from tests.support.apply_and_delete import all_active_and_ready, apply_all, seeded_rng, until_all_deleted
from tests.support.checks import assert_no_duplicates, condition, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.faults import READS, WRITES, Fault, FaultyKubernetes, respond_with_status
from tests.support.manifests import cloud_object, name_of, project, ref
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

ETCD_FULL = "etcdserver: mvcc: database space exceeded"
OUTAGES: Mapping[str, Fault] = MappingProxyType(
    {
        "connection dropped": faults.drop_connection,
        "no response": faults.never_respond,
        "response lost": faults.lose_response,
        "performed after the timeout": faults.delay_request(40.0),
        "every write a conflict": respond_with_status(409, "Conflict", WRITES),
        "too many requests": respond_with_status(429, "TooManyRequests", retry_after="3"),
        "errors": respond_with_status(500, "InternalError"),
        "a proxy's errors": respond_with_status(503, "ServiceUnavailable", text="<html>503</html>"),
        "writes refused": respond_with_status(500, "InternalError", WRITES, message=ETCD_FULL),
        "reads refused": respond_with_status(500, "InternalError", READS),
    }
)
"""During these failures, the operator cannot verify its objects, so it must not write to the cloud."""
SLOWDOWNS: Mapping[str, Fault] = MappingProxyType(
    {
        "slow": faults.delay_request(4.0),
        "writes performed with 504": respond_with_status(504, "Timeout", WRITES, is_performed=True),
        "every version too old": faults.expire_versions,  # 410 for each watch and each later page of a list
        "watches that end at once": faults.end_watches,
        "watches without events": faults.stall_watches,
    }
)
"""The operator can continue during these failures, but slowly. It reads objects again before it deletes."""
FAILURES = {**OUTAGES, **SLOWDOWNS}
MOMENTS = ("create", "delete", "idle")
FAILURE_SECONDS = 120.0
IN_FLIGHT_SECONDS = 25.0
"""Seconds in which the operator may still send what it verified before."""
SECONDS_UNTIL_IDLE = 330.0
"""Seconds until every object was read once after it became Active."""
CACHES = 10  # the number of Metacontroller's caches, which list and watch again after a failure
REQUESTS_PER_OBJECT, REQUESTS_PER_CACHE = 50, 12
"""Limits for the first minute: fourteen retries per object and six per cache, with a few requests each."""


def request_limit(objects: int) -> int:
    return objects * REQUESTS_PER_OBJECT + CACHES * REQUESTS_PER_CACHE


async def run_until_moment(system: System, moment: str, items: list[Object]) -> None:
    """Creates the objects, and returns during their creation, during their deletion, or when they are idle."""
    if moment == "create":
        await system.apply(*items)
        await asyncio.sleep(3.0)
        return
    await apply_all(system, items, seeded_rng(1))
    await asyncio.sleep(SECONDS_UNTIL_IDLE)
    if moment == "delete":
        for item in await system.objects():
            await system.delete(item["kind"], name_of(item))
        await asyncio.sleep(2.5)


async def assert_objects_match_resources(system: System) -> None:
    """Checks that each object has exactly one resource, which its status names."""
    rows = await system.resources(include_deleted=True)
    items = await system.objects()
    assert all(is_active_and_ready(item) for item in items)
    assert sorted(item["status"]["resourceID"] for item in items) == sorted(row["id"] for row in rows)
    assert [row for row in rows if row["deletedAt"]] == []


async def assert_finishes(system: System, moment: str) -> None:
    """Checks that the creation or deletion finishes as it would without the failure."""
    if moment == "delete":
        await until_all_deleted(system, within=400)
        return
    await system.until(lambda: all_active_and_ready(system), within=400)
    await assert_no_duplicates(system)
    await assert_objects_match_resources(system)


HARDEST_CASES = [("errors", "create"), ("writes refused", "create"), ("reads refused", "delete")]
"""`make sweep` runs these cases, and a sample of the others."""
OTHER_CASES = [case for case in product(FAILURES, MOMENTS) if case not in HARDEST_CASES]


@pytest.mark.parametrize(
    ("failure", "moment"), [*HARDEST_CASES, *(pytest.param(*case, marks=pytest.mark.sample(2)) for case in OTHER_CASES)]
)
async def test_the_operator_survives_a_failure_of_the_kubernetes_api(failure: str, moment: str) -> None:
    async with running_system() as system:
        api, items = FaultyKubernetes(system), stack_of("full")  # a server with its network and two volumes
        await run_until_moment(system, moment, items)
        before = await system.objects()
        api.begin(FAILURES[failure])
        began = system.clock.monotonic()
        await asyncio.sleep(IN_FLIGHT_SECONDS)
        since = await last_call_number(system)
        await asyncio.sleep(FAILURE_SECONDS - IN_FLIGHT_SECONDS)
        if failure in OUTAGES:
            assert await system.writes(since) == []
        if moment == "idle":
            assert {row["method"] for row in await system.writes()} == {"POST"}  # only those that created the stack
            assert [item["status"] for item in await system.objects()] == [item["status"] for item in before]
        assert api.peak_requests(began) <= request_limit(len(items))  # in any minute
        api.end()
        await assert_finishes(system, moment)


@pytest.mark.sample(1)
@pytest.mark.parametrize("moment", ["create", "delete"])
async def test_the_operator_survives_repeated_failures_of_the_kubernetes_api(moment: str) -> None:
    """Short failures follow each other, so that different requests succeed in between."""
    async with running_system() as system:
        api = FaultyKubernetes(system)
        await run_until_moment(system, moment, stack_of("full"))
        for turn in range(40):
            api.begin([faults.drop_connection, faults.lose_response][turn % 2])
            await asyncio.sleep(0.7)
            api.end()
            await asyncio.sleep(0.9)
        await assert_finishes(system, moment)


# only the webhooks are disconnected; Metacontroller reads and writes as usual


@pytest.fixture
def isolate_webhooks(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Gives the webhooks their own host name for the API, so that only they see a failure."""

    def isolate(system: System) -> FaultyKubernetes:
        monkeypatch.setattr(system_module, "KUBE", faults.KUBE_FOR_HOOKS)
        system.operator = system.start_hooks()
        monkeypatch.undo()
        return FaultyKubernetes(system, faults.KUBE_FOR_HOOKS)

    return isolate


@pytest.mark.sample(2)
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("failure", ["connection dropped", "too many requests", "errors"])
async def test_nothing_is_written_while_only_the_webhooks_cannot_reach_the_kubernetes_api(
    failure: str, moment: str, isolate_webhooks: Any
) -> None:
    """A network policy can cause this. Nothing is written to the cloud, and the status claims nothing new."""
    async with running_system() as system:
        api, items = isolate_webhooks(system), stack_of("full")
        await run_until_moment(system, moment, items)
        api.begin(FAILURES[failure])
        began = system.clock.monotonic()
        await asyncio.sleep(IN_FLIGHT_SECONDS)
        since = await last_call_number(system)
        await asyncio.sleep(FAILURE_SECONDS - IN_FLIGHT_SECONDS)
        assert await system.writes(since) == []
        assert api.peak_requests(began) <= len(items) * 40  # requests in a minute
        if failure == "too many requests":
            assert _usual_wait(api, began + IN_FLIGHT_SECONDS) >= 3  # the seconds of Retry-After
        status_ids = [item["status"].get("resourceID") for item in await system.objects() if "status" in item]
        existing = {row["id"] for row in await system.resources(include_deleted=True)}
        assert {status_id for status_id in status_ids if status_id} <= existing
        api.end()
        if moment == "delete":
            await until_all_deleted(system, within=400)
        else:
            await system.until(lambda: all_active_and_ready(system), within=400)
        await assert_no_duplicates(system)


def _usual_wait(api: FaultyKubernetes, since: float) -> float:
    """Returns the usual time between two equal requests, for the object that is asked for most often, without Events.

    A single pass may come earlier, because Metacontroller also calls when a related object changes.
    """
    times: dict[str, list[float]] = {}
    for request in api.requests:
        if request.at >= since and "/events" not in request.path and "arubacloud" in request.path and request.name:
            times.setdefault(f"{request.method} {request.path}", []).append(request.at)
    waits = [median(later - earlier for earlier, later in pairwise(found)) for found in times.values() if found[1:]]
    return min(waits, default=3.0)  # without a repetition, the wait of Retry-After was kept


# lists that end early


@pytest.mark.parametrize("failure", ["expired continue token", "later pages fail"])
async def test_an_incomplete_list_of_children_blocks_a_deletion(failure: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nothing is deleted while the last page is missing. Afterwards a protected child on it blocks the deletion."""
    monkeypatch.setattr(lists, "PAGE", 2)  # objects on a page of a Kubernetes list
    async with running_system() as system:
        api = FaultyKubernetes(system)
        names = [f"ip-{n}" for n in range(5)]
        spec = {"tenant": "t-100", "projectReference": ref("prj-a")}
        await system.apply_until_active(project(), *(cloud_object("ElasticIP", name, spec) for name in names))
        await system.annotate("ElasticIP", names[-1], deletion_protection="true")
        await asyncio.sleep(5)
        since = await last_call_number(system)
        api.begin(faults.expire_versions if failure == "expired continue token" else faults.fail_later_pages)
        await system.delete("Project", "prj-a")
        await asyncio.sleep(120)
        assert await system.writes(since) == []
        assert len(await system.list("ElasticIP")) == 5
        assert not [item for item in await system.list("ElasticIP") if "deletionTimestamp" in item["metadata"]]
        assert [request for request in api.requests if request.is_later_page], "no listing had a second page"
        api.end()
        await system.until(lambda: is_blocked_by(system, names[-1]), within=60)
        assert await system.writes(since) == []
        await system.annotate("ElasticIP", names[-1], deletion_protection=None)
        await until_all_deleted(system, within=120)


async def is_blocked_by(system: System, name: str) -> bool:
    """Whether the Project's message names this child, and its condition Stalled says that waiting will not help."""
    found = await system.get("Project", "prj-a") or {}
    return name in found["status"].get("message", "") and condition(found, "Stalled").get("status") == "True"
