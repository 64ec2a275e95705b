"""Edits of every mutable field at a bad moment: the cloud is busy, the resource is being created, edits follow quickly,
or the cloud rejects the change.

No edit may be lost, and none may be reported as applied too early.
"""

from __future__ import annotations

import asyncio
from datetime import datetime
from typing import Any

import pytest

from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import (
    ACTIONS,
    EDITABLE_FIELDS,
    as_cloud_value,
    cloud_value,
    create_for_edits,
    edit,
    edit_values,
    initial_value,
    is_up_to_date,
    prepare_for_edits,
)
from tests.support.go_operator import is_create_of, match_create
from tests.support.history import History, recording
from tests.support.kinds import live_subject, was_create_sent
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

STATEFUL = [(kind, field) for kind, field in EDITABLE_FIELDS if kind in kinds.STATEFUL]


async def fulfilled(system: System, kind: str, made: str, field: str, value: Any) -> bool:
    """Checks that the object is up to date, and that the cloud has the value."""
    if not await is_up_to_date(system, kind):
        return False
    assert cloud_value(system, kind, made, field) == await as_cloud_value(system, field, value)
    return True


@pytest.mark.parametrize(("kind", "field"), STATEFUL)
async def test_edited_while_the_cloud_is_busy(kind: str, field: str) -> None:
    """The platform is changing the resource. The operator waits and sends the edit in one request afterwards.

    An action may be rejected once, since there is no read before it. A Project shows no state.
    """
    value = edit_values(kind, field)[0]
    async with running_system() as system:
        made = await create_for_edits(system, kind, field)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{made}", {"state": "Updating"})
        await edit(system, kind, field, value)
        await asyncio.sleep(25)
        tried = [call["status"] for call in await system.writes(since)]
        assert tried == [] or (field in ACTIONS and tried == [400])
        item = await live_subject(system, kind)
        assert item["status"]["phase"] == "Updating"
        assert condition(item, "Ready")["status"] == "False"
        await system.admin("POST", f"resources/{made}", {"state": kinds.final_state(kind)})
        await system.until(lambda: fulfilled(system, kind, made, field, value), within=60)
        assert [call["status"] // 100 for call in (await system.writes(since))[len(tried) :]] == [2]


async def writes_about(system: System, kind: str, made: str) -> list[str]:
    """Returns the methods of the accepted writes for the subject's resource, including its create."""
    calls = [call for call in await system.writes() if is_create_of(call, kind) or f"/{made}" in call["path"]]
    assert {call["status"] // 100 for call in calls} == {2}
    return [call["method"] for call in calls]


def in_order(kind: str, field: str) -> tuple[Any, Any]:
    """Returns two values. The second differs from the subject's."""
    one, other = edit_values(kind, field)[:2]
    return (other, one) if other == initial_value(kind, field) else (one, other)


@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
async def test_edited_during_the_create(kind: str, field: str) -> None:
    """The first edit comes during the POST, the second while the platform is still creating the resource.

    The resource is created with the original value and then updated once, to the last value.
    """
    first, last = in_order(kind, field)
    async with running_system() as system:
        item = await prepare_for_edits(system, kind, field)
        await system.inject_faults({"match": match_create(kind), "then": {"delay": 2}})
        if kind != "Project":
            await system.set_quirks(neverSettle=kind)
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        await edit(system, kind, field, last if kind == "Project" else first)
        await asyncio.sleep(10)
        made = (await live_subject(system, kind))["status"]["resourceID"]
        if kind != "Project":
            assert (await live_subject(system, kind))["status"]["phase"] == "Provisioning"
            await edit(system, kind, field, last)
            await asyncio.sleep(10)
            assert await writes_about(system, kind, made) == ["POST"]
            await system.set_quirks(neverSettle=None)
        await system.until(lambda: fulfilled(system, kind, made, field, last), within=60)
        assert await writes_about(system, kind, made) == ["POST", "POST" if field in ACTIONS else "PUT"]


def journeys(kind: str, field: str) -> list[list[Any]]:
    """Returns series of values to set quickly one after the other. A size can only grow."""
    if kinds.KINDS[kind].by_name[field].grows:
        return [list(edit_values(kind, field)) if field == "kubernetesVersion" else [50, 55, 60, 65]]
    one, two, start = *edit_values(kind, field)[:2], "On" if field == "powerState" else initial_value(kind, field)
    return [[one, start, two, start, one], [two, one, start]]


@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
async def test_edited_several_times_in_a_row(kind: str, field: str) -> None:
    """The cloud gets the last value, with no more requests than edits."""
    async with running_system() as system:
        made = await create_for_edits(system, kind, field)
        for journey in journeys(kind, field):
            since = await last_call_number(system)
            for value in journey:
                await edit(system, kind, field, value)
                await asyncio.sleep(0.3)
            await system.until(lambda last=journey[-1]: fulfilled(system, kind, made, field, last), within=60)
            count = len(await system.writes(since))
            assert count <= len(journey)
            await asyncio.sleep(70)
            assert await fulfilled(system, kind, made, field, journey[-1])
            assert len(await system.writes(since)) == count


WRONG = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked today"}]}


def change_of(kind: str, field: str, made: str) -> Object:
    """Matches the request that changes a field, for faults."""
    if field in ACTIONS:
        return {"method": "POST", "path": f"/{made}/{ACTIONS[field].name}$"}
    if field == "powerState":
        return {"method": "POST", "path": f"/{made}/power"}
    return {"method": "PUT", "path": f"/{made}$"}


async def ready_reason(system: System, kind: str, wanted: str) -> bool:
    return condition(await live_subject(system, kind), "Ready")["reason"] == wanted


def told_true(history: History, kind: str, generation: int) -> list[datetime]:
    """Returns the times at which the object was written as Ready for a generation."""
    frames = history.of(kind, kinds.name(kind))
    ready_at = [(frame.at, condition(frame.object, "Ready")) for frame in frames]
    return [at for at, one in ready_at if one["status"] == "True" and one["observedGeneration"] >= generation]


@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
@pytest.mark.field_case(13)
async def test_a_failed_change_is_reported(kind: str, field: str) -> None:
    """Ready is False with the cloud's message. It becomes True only after the request succeeded.

    A request that the cloud finds invalid is repeated with growing pauses until the spec changes.
    """
    one, other = edit_values(kind, field)[:2]
    async with running_system() as system:
        made = await create_for_edits(system, kind, field)
        since = await last_call_number(system)
        before = cloud_value(system, kind, made, field)
        await system.inject_faults(
            {"match": change_of(kind, field, made), "times": 2, "then": {"status": 503}},
            {"match": change_of(kind, field, made), "after": 1, "times": 9, "then": {"status": 400, "body": WRONG}},
        )
        async with recording(system) as history:
            await edit(system, kind, field, one)
            await system.until(lambda: ready_reason(system, kind, "ApiUnreachable"), within=5)
            item = await live_subject(system, kind)
            assert condition(item, "Ready")["status"] == "False"
            assert (item["status"]["phase"], "503" in item["status"]["message"]) == ("Updating", True)
            assert cloud_value(system, kind, made, field) == before
            await system.until(lambda: fulfilled(system, kind, made, field, one), within=90)
        calls = await system.writes(since)
        assert [call["status"] // 100 for call in calls] == [5, 5, 2]
        assert min(told_true(history, kind, 2)) > datetime.fromisoformat(calls[-1]["time"])

        await edit(system, kind, field, other)
        await system.until(lambda: ready_reason(system, kind, "ValidationFailed"), within=5)
        item = await live_subject(system, kind)
        assert (item["status"]["phase"], condition(item, "Stalled")["status"]) == ("Active", "True")
        assert "Name: is not liked today" in item["status"]["message"]
        await asyncio.sleep(400)
        calls = await system.writes(since)
        assert [call["status"] // 100 for call in calls] == [5, 5, 2, *[4] * 9]
        assert_invalid_request_backoff(times_of(calls[3:]), attempts=9)
        grows = kinds.KINDS[kind].by_name[field].grows
        if field == "kubernetesVersion":
            return  # the simulator has no third version to go up to
        for value in (70,) if grows else (one, other):
            await edit(system, kind, field, value)
            await system.until(lambda wanted=value: fulfilled(system, kind, made, field, wanted), within=20)
        assert [call["status"] // 100 for call in await system.writes(since)] == [5, 5, 2, *[4] * 9, 2]


@pytest.mark.parametrize("field", sorted(ACTIONS))
async def test_an_edit_is_undone_before_the_first_lookup(field: str) -> None:
    """What the request attached is the operator's own, so it is detached again."""
    kind = "CloudServer"
    async with running_system() as system:
        made = await create_for_edits(system, kind, field)
        since, start = await last_call_number(system), initial_value(kind, field)
        await edit(system, kind, field, edit_values(kind, field)[0])
        await system.until(lambda: system.writes(since), every=0.05)
        await edit(system, kind, field, start)
        await asyncio.sleep(30)
        assert await fulfilled(system, kind, made, field, start)
