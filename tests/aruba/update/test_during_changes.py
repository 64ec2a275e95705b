"""Tests edits of every mutable field at a bad moment.

The cloud is busy, the resource is being created, edits follow quickly, or the cloud rejects the change. No edit may be
lost, and none may be reported as applied too early.
"""

from __future__ import annotations

import asyncio
from datetime import datetime
from typing import Any

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import (
    ACTION_BY_REFERENCE_FIELD,
    EDITABLE_FIELDS,
    SPEC_EDITS,  # a valid change of the spec, by kind
    as_cloud_value,
    cloud_value,
    create_for_edits,
    edit,
    edit_values,
    initial_value,
    is_up_to_date,
    prepare_for_edits,
)
from tests.support.go_operator import is_create_of
from tests.support.history import History, recording
from tests.support.kinds import live_subject, was_create_sent
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

FIELDS_OF_KINDS_WITH_STATE = [(kind, field) for kind, field in EDITABLE_FIELDS if kind in kinds.WITH_STATE]


async def is_applied(system: System, kind: str, resource_id: str, field: str, value: Any) -> bool:
    """Returns whether the object is up to date. If so, the cloud must have the value (for a reference, its URI)."""
    if not await is_up_to_date(system, kind):
        return False
    assert cloud_value(system, kind, resource_id, field) == await as_cloud_value(system, field, value)
    return True


@pytest.mark.every_kind("CloudServer")
@pytest.mark.parametrize(("kind", "field"), FIELDS_OF_KINDS_WITH_STATE)
@pytest.mark.cloud_keeps_tags
async def test_an_edit_waits_while_the_cloud_is_busy(kind: str, field: str) -> None:
    """The cloud is changing the resource. The operator waits and sends the edit in one request afterwards.

    The cloud may reject an action once, since no read precedes it. Kinds without a state, like Project, are left out.
    """
    value = edit_values(kind, field)[0]  # a new value for the field, from the kind's test data
    async with running_system() as system:
        resource_id = await create_for_edits(system, kind, field)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource_id}", {"state": "Updating"})
        await edit(system, kind, field, value)
        await asyncio.sleep(25)
        attempts = [call["status"] for call in await system.writes(since)]
        is_action = field in ACTION_BY_REFERENCE_FIELD  # a server attaches and detaches with a POST, called an action
        assert attempts == [] or (is_action and attempts == [400])
        item = await live_subject(system, kind)
        assert item["status"]["phase"] == "Updating"
        assert condition(item, "Ready")["status"] == "False"
        await system.admin("POST", f"resources/{resource_id}", {"state": kinds.final_state(kind)})
        await system.until(lambda: is_applied(system, kind, resource_id, field, value), within=60)
        assert [call["status"] // 100 for call in (await system.writes(since))[len(attempts) :]] == [2]  # one 2xx


async def write_methods(system: System, kind: str, resource_id: str) -> list[str]:
    """Returns the methods of the accepted writes for the subject's resource, including its create."""
    calls = [call for call in await system.writes() if is_create_of(call, kind) or f"/{resource_id}" in call["path"]]
    assert {call["status"] // 100 for call in calls} == {2}  # the class of the HTTP status
    return [call["method"] for call in calls]


def two_new_values(kind: str, field: str) -> tuple[Any, Any]:
    """Returns two valid values for the field. The second differs from the subject's initial value."""
    first_value, second_value = edit_values(kind, field)[:2]
    return (second_value, first_value) if second_value == initial_value(kind, field) else (first_value, second_value)


@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
@pytest.mark.cloud_keeps_tags
async def test_an_edit_during_the_create_is_sent_afterwards(kind: str, field: str) -> None:
    """The first edit comes during the POST, the second while the cloud is still creating the resource.

    The resource is created with the original value and then updated once, to the last value.
    """
    first, last = two_new_values(kind, field)
    async with running_system() as system:
        item = await prepare_for_edits(system, kind, field)
        await kinds.inject_create_fault(system, kind, {"delay": 2})
        if kind != "Project":
            await system.set_quirks(neverSettle=kind)  # its operations never finish
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        await edit(system, kind, field, last if kind == "Project" else first)
        await asyncio.sleep(10)
        resource_id = (await live_subject(system, kind))["status"]["resourceID"]
        if kind != "Project":
            assert (await live_subject(system, kind))["status"]["phase"] == "Provisioning"
            await edit(system, kind, field, last)
            await asyncio.sleep(10)
            assert await write_methods(system, kind, resource_id) == ["POST"]
            await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_applied(system, kind, resource_id, field, last), within=60)
        update_method = "POST" if field in ACTION_BY_REFERENCE_FIELD else "PUT"
        updates = [] if (field, last) == ("powerState", "On") else [update_method]  # a new server is already on
        assert await write_methods(system, kind, resource_id) == ["POST", *updates]


def edit_series(kind: str, field: str) -> list[list[Any]]:
    """Returns series of values to set quickly one after the other. A size can only grow."""
    if kinds.KINDS[kind].by_name[field].grows:  # the field's value may only increase
        return [list(edit_values(kind, field)) if field == "kubernetesVersion" else [50, 55, 60, 65]]
    first_value, second_value = edit_values(kind, field)[:2]
    start = "On" if field == "powerState" else initial_value(kind, field)
    return [[first_value, start, second_value, start, first_value], [second_value, first_value, start]]


@pytest.mark.sample(1)
@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
@pytest.mark.cloud_keeps_tags
async def test_the_last_of_several_quick_edits_wins(kind: str, field: str) -> None:
    """The cloud gets the last value, with no more requests than edits."""
    async with running_system() as system:
        resource_id = await create_for_edits(system, kind, field)
        for series in edit_series(kind, field):
            since = await last_call_number(system)
            for value in series:
                await edit(system, kind, field, value)
                await asyncio.sleep(0.3)
            await system.until(lambda last=series[-1]: is_applied(system, kind, resource_id, field, last), within=60)
            count = len(await system.writes(since))
            assert count <= len(series)
            await asyncio.sleep(70)
            assert await is_applied(system, kind, resource_id, field, series[-1])
            assert len(await system.writes(since)) == count


INVALID_REQUEST = {
    "title": "Bad Request",
    "status": 400,
    "errors": [{"field": "Name", "message": "is not liked today"}],
}


def match_update_request(kind: str, field: str, resource_id: str) -> Object:
    """Returns the `match` of a fault rule for the request that changes the field."""
    if field in ACTION_BY_REFERENCE_FIELD:
        return {"method": "POST", "path": f"/{resource_id}/{ACTION_BY_REFERENCE_FIELD[field].name}$"}
    if field == "powerState":
        return {"method": "POST", "path": f"/{resource_id}/power"}
    return {"method": "PUT", "path": f"/{resource_id}$"}


def ready_times(history: History, kind: str, generation: int) -> list[datetime]:
    """Returns the times at which the object was written as Ready for a generation."""
    versions = history.of(kind, kinds.name(kind))
    ready_at = [(version.at, condition(version.object, "Ready")) for version in versions]
    return [at for at, ready in ready_at if ready["status"] == "True" and ready["observedGeneration"] >= generation]


@pytest.mark.parametrize(("kind", "field"), EDITABLE_FIELDS)
@pytest.mark.field_case(13)
@pytest.mark.cloud_keeps_tags
async def test_a_failed_change_is_reported(kind: str, field: str) -> None:
    """Ready is False with the cloud's message. It becomes True only after the request succeeded.

    A request that the cloud finds invalid is repeated with growing pauses until the spec changes.
    """
    first_value, second_value = edit_values(kind, field)[:2]
    async with running_system() as system:
        resource_id = await create_for_edits(system, kind, field)
        since = await last_call_number(system)
        before = cloud_value(system, kind, resource_id, field)
        match = match_update_request(kind, field, resource_id)
        await system.inject_faults(  # two requests get a 503, one succeeds, and nine get a 400
            {"match": match, "times": 2, "then": {"status": 503}},
            {"match": match, "after": 1, "times": 9, "then": {"status": 400, "body": INVALID_REQUEST}},
        )
        async with recording(system) as history:
            await edit(system, kind, field, first_value)
            await until_subject_has_reason(system, kind, "ApiUnreachable", within=5)
            item = await live_subject(system, kind)
            assert condition(item, "Ready")["status"] == "False"
            assert (item["status"]["phase"], "503" in item["status"]["message"]) == ("Updating", True)
            assert cloud_value(system, kind, resource_id, field) == before
            await system.until(lambda: is_applied(system, kind, resource_id, field, first_value), within=90)
        calls = await system.writes(since)
        assert [call["status"] // 100 for call in calls] == [5, 5, 2]
        assert min(ready_times(history, kind, generation=2)) > datetime.fromisoformat(calls[-1]["time"])

        await edit(system, kind, field, second_value)
        await until_subject_has_reason(system, kind, "ValidationFailed", within=5)
        item = await live_subject(system, kind)
        assert (item["status"]["phase"], condition(item, "Stalled")["status"]) == ("Active", "True")
        assert "Name: is not liked today" in item["status"]["message"]
        await asyncio.sleep(400)  # attempts are due at 0, 15, 30 and 60 s, then every 50 s; the ninth at 310 s
        calls = await system.writes(since)
        assert [call["status"] // 100 for call in calls] == [5, 5, 2, *[4] * 9]
        assert_invalid_request_backoff(times_of(calls[3:]), attempts=9)
        grows = kinds.KINDS[kind].by_name[field].grows
        if field == "kubernetesVersion":
            return  # the simulator has no third version to go up to
        for value in (70,) if grows else (first_value, second_value):  # 70: larger than both sizes
            await edit(system, kind, field, value)
            await system.until(lambda wanted=value: is_applied(system, kind, resource_id, field, wanted), within=20)
        assert [call["status"] // 100 for call in await system.writes(since)] == [5, 5, 2, *[4] * 9, 2]


@pytest.mark.sample(2)
@pytest.mark.parametrize("field", sorted(ACTION_BY_REFERENCE_FIELD))
async def test_an_attachment_that_is_undone_before_the_next_read_is_detached(field: str) -> None:
    """The operator knows that its request attached the resource, so it detaches the resource again."""
    kind = "CloudServer"
    async with running_system() as system:
        resource_id = await create_for_edits(system, kind, field)
        since, start = await last_call_number(system), initial_value(kind, field)
        await edit(system, kind, field, edit_values(kind, field)[0])
        await system.until(lambda: system.writes(since), every=0.05)
        await edit(system, kind, field, start)
        await asyncio.sleep(30)
        assert await is_applied(system, kind, resource_id, field, start)


@pytest.mark.quick
@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
async def test_a_resource_that_got_the_owner_tag_of_another_object_is_not_changed(kind: str) -> None:
    """Before a change, the operator reads again who owns the resource, since its last lookup may be minutes old."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)  # longer than the setting propagation-window (60 s)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [owner_tag("another")]}})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await asyncio.sleep(60)
        assert await system.writes(since) == []
