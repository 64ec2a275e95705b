"""Failures of the Kubernetes API for webhooks and Metacontroller.

Each failure happens while a set is created, while it is deleted, and while it is idle. The operator must not write to
the cloud without a verified view, must not duplicate or lose a resource, and must limit its requests. Afterwards
everything must finish with a correct status.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from itertools import pairwise
from types import MappingProxyType
from typing import Any

import pytest

from hooks.kube import lists
from tests.support import faults as trouble
from tests.support import system as world_system
from tests.support.apply_and_delete import all_settled, apply_all, seeded_rng, until_all_deleted
from tests.support.checks import assert_no_duplicates, condition, is_settled
from tests.support.console import last_call_number
from tests.support.faults import READS, WRITES, Fault, FaultyKubernetes, respond_with_status
from tests.support.manifests import cloud_object, name_of, project, ref
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

FULL = "etcdserver: mvcc: database space exceeded"
BLINDING: Mapping[str, Fault] = MappingProxyType(
    {
        "away": trouble.drop_connection,
        "silent": trouble.never_respond,
        "done, and the answer lost": trouble.lose_response,
        "done when nobody waits any more": trouble.delay_request(40.0),
        "every write a conflict": respond_with_status(409, "Conflict", WRITES),
        "too many requests": respond_with_status(429, "TooManyRequests", retry_after="3"),
        "errors": respond_with_status(500, "InternalError"),
        "a proxy's errors": respond_with_status(503, "ServiceUnavailable", text="<html>503</html>"),
        "writes refused": respond_with_status(500, "InternalError", WRITES, message=FULL),
        "reads refused": respond_with_status(500, "InternalError", READS),
    }
)
"""Nothing can be verified during these failures."""
LAMING: Mapping[str, Fault] = MappingProxyType(
    {
        "slow": trouble.delay_request(4.0),
        "writes done, and told as timed out": respond_with_status(504, "Timeout", WRITES, is_performed=True),
        "every version too old": trouble.expire_versions,
        "watches that end at once": trouble.end_watches,
        "watches that say nothing": trouble.stall_watches,
    }
)
"""The operator can continue during these failures, but slowly. It reads objects again before it deletes."""
ALL = {**BLINDING, **LAMING}
MOMENTS = ("create", "delete", "rest")
LASTING = 120.0
UNDER_WAY = 25.0
"""Seconds in which the operator may still send what it verified before."""
REST = 330.0
"""Seconds until every object was read once after it became Active."""
CACHES = 10
PER_OBJECT, PER_CACHE = 50, 12
"""Limits for the first minute: fourteen retries per object and six per cache, with a few requests each."""


def most(objects: int) -> int:
    return objects * PER_OBJECT + CACHES * PER_CACHE


async def bring_to(system: System, moment: str, items: list[Object]) -> None:
    """Brings the set to the moment of the failure."""
    if moment == "create":
        await system.apply(*items)
        await asyncio.sleep(3.0)
        return
    await apply_all(system, items, seeded_rng(1))
    await asyncio.sleep(REST)
    if moment == "delete":
        for item in await system.objects():
            await system.delete(item["kind"], name_of(item))
        await asyncio.sleep(2.5)


async def matches_the_cloud(system: System) -> None:
    """Checks that each object has exactly one resource, which its status names."""
    rows = await system.resources(everything=True)
    items = await system.objects()
    assert all(is_settled(item) for item in items)
    assert sorted(item["status"]["resourceID"] for item in items) == sorted(row["id"] for row in rows)
    assert [row for row in rows if row["deletedAt"]] == []


async def finishes(system: System, moment: str) -> None:
    """Checks that everything finishes as without the failure."""
    if moment == "delete":
        await until_all_deleted(system, 400)
        return
    await system.until(lambda: all_settled(system), 400)
    await assert_no_duplicates(system)
    await matches_the_cloud(system)


@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("kind", ALL)
@pytest.mark.sample(15)
async def test_the_kubernetes_api_fails(kind: str, moment: str) -> None:
    """During the failure nothing unverified is written. Afterwards everything finishes."""
    async with running_system() as system:
        front, items = FaultyKubernetes(system), stack_of("full")
        await bring_to(system, moment, items)
        before = await system.objects()
        front.begin(ALL[kind])
        began = system.clock.monotonic()
        await asyncio.sleep(UNDER_WAY)
        since = await last_call_number(system)
        await asyncio.sleep(LASTING - UNDER_WAY)
        if kind in BLINDING:
            assert await system.writes(since) == []
        if moment == "rest":
            assert await system.writes() == [row for row in await system.writes() if row["method"] == "POST"]
            assert [item["status"] for item in await system.objects()] == [item["status"] for item in before]
        assert front.peak_requests(began) <= most(len(items))
        front.end()
        await finishes(system, moment)


@pytest.mark.parametrize("moment", ["create", "delete"])
async def test_the_kubernetes_api_fails_repeatedly(moment: str) -> None:
    """Short failures follow each other, so that different requests succeed in between."""
    async with running_system() as system:
        front = FaultyKubernetes(system)
        await bring_to(system, moment, stack_of("full"))
        for turn in range(40):
            front.begin([trouble.drop_connection, trouble.lose_response][turn % 2])
            await asyncio.sleep(0.7)
            front.end()
            await asyncio.sleep(0.9)
        await finishes(system, moment)


# only the webhooks are disconnected; Metacontroller reads and writes as usual


@pytest.fixture
def apart(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Gives the webhooks their own host name for the API, so that only they see a failure."""

    def separate(system: System) -> FaultyKubernetes:
        monkeypatch.setattr(world_system, "KUBE", trouble.KUBE_FOR_HOOKS)
        system.operator = system.start_hooks()
        monkeypatch.undo()
        return FaultyKubernetes(system, trouble.KUBE_FOR_HOOKS)

    return separate


@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("kind", ["away", "too many requests", "errors"])
async def test_only_the_webhooks_cannot_reach_the_kubernetes_api(kind: str, moment: str, apart: Any) -> None:
    """A network policy can cause this. Nothing is written to the cloud, and the status claims nothing new."""
    async with running_system() as system:
        front, items = apart(system), stack_of("full")
        await bring_to(system, moment, items)
        front.begin(ALL[kind])
        began = system.clock.monotonic()
        await asyncio.sleep(UNDER_WAY)
        since = await last_call_number(system)
        await asyncio.sleep(LASTING - UNDER_WAY)
        assert await system.writes(since) == []
        assert front.peak_requests(began) <= len(items) * 40
        if kind == "too many requests":
            assert _shortest_wait(front, began + UNDER_WAY) >= 3
        claimed = [item["status"].get("resourceID") for item in await system.objects() if "status" in item]
        there = {row["id"] for row in await system.resources(everything=True)}
        assert {claim for claim in claimed if claim} <= there
        front.end()
        await (until_all_deleted(system, 400) if moment == "delete" else system.until(lambda: all_settled(system), 400))
        await assert_no_duplicates(system)


def _shortest_wait(front: FaultyKubernetes, since: float) -> float:
    """Returns the shortest time between two equal requests for an object, without Events."""
    times: dict[str, list[float]] = {}
    for asked in front.requests:
        if asked.at >= since and "/events" not in asked.path and "arubacloud" in asked.path and asked.name:
            times.setdefault(f"{asked.method} {asked.path}", []).append(asked.at)
    gaps = [later - earlier for found in times.values() for earlier, later in pairwise(found)]
    return min(gaps, default=3.0)


# lists that end early


@pytest.mark.quick
@pytest.mark.parametrize("how", ["expired", "errors"])
async def test_an_incomplete_list_of_children_blocks_a_deletion(how: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """The last page has a protected child. While the page is missing, nothing is deleted.

    Afterwards the protection blocks the deletion, and its message names the child.
    """
    monkeypatch.setattr(lists, "PAGE", 2)
    async with running_system() as system:
        front = FaultyKubernetes(system)
        names = [f"ip-{n}" for n in range(5)]
        spec = {"tenant": "t-100", "projectReference": ref("prj-a")}
        await system.apply(project(), *(cloud_object("ElasticIP", name, spec) for name in names))
        await system.until(system.all_active)
        protection = "arubacloud.com/deletion-protection"
        await system.patch("ElasticIP", names[-1], {"metadata": {"annotations": {protection: "true"}}})
        await asyncio.sleep(5)
        since = await last_call_number(system)
        front.begin(trouble.expire_versions if how == "expired" else trouble.fail_later_pages)
        await system.delete("Project", "prj-a")
        await asyncio.sleep(300)
        assert await system.writes(since) == []
        assert len(await system.list("ElasticIP")) == 5
        assert not [item for item in await system.list("ElasticIP") if "deletionTimestamp" in item["metadata"]]
        assert [asked for asked in front.requests if asked.is_later_page], "no listing had a second page"
        front.end()
        await system.until(lambda: _names(system, names[-1]), 60)
        assert await system.writes(since) == []
        await system.patch("ElasticIP", names[-1], {"metadata": {"annotations": {protection: None}}})
        await until_all_deleted(system, 120)


async def _names(system: System, name: str) -> bool:
    found = await system.get("Project", "prj-a") or {}
    return name in found["status"].get("message", "") and condition(found, "Stalled").get("status") == "True"
