"""Every field of every kind: an edit sends exactly one request with the right body, or the API server rejects it."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.aruba.kinds.data import kind_data, update_advice
from tests.aruba.kinds.update_requests import NAME_FROM_CONSOLE, check_request
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import (
    EDITABLE_FIELDS,
    as_cloud_value,  # converts a value of the spec to the form of `cloud_value`
    cloud_value,  # a field's value as the simulated cloud stores it
    create_for_edits,
    edit,
    edit_values,  # the values to which tests set a field, from tests/aruba/kinds/data
    initial_value,
    is_up_to_date,
    nest_value,
    try_patch,
)
from tests.support.fixed_fields import other_value, refused_fields
from tests.support.history import phase_sequence, recording
from tests.support.kinds import live_subject
from tests.support.system import System, running_system

FAST_POLLING = {"ARUBA_LISTING_AGE": "10s"}  # the longest time between two checks of an idle object


async def change_in_console(system: System, kind: str, resource_id: str) -> None:
    """Sets the name and the `console_properties`, which a PUT must keep, long after the operator's last read."""
    if kind_data(kind).put is None:  # the API has no PUT for this kind
        return
    await asyncio.sleep(400)  # longer than the default listing-age of 300 s
    change = {"metadata": {"name": NAME_FROM_CONSOLE}, "properties": kind_data(kind).console_properties}
    await system.admin("POST", f"resources/{resource_id}", change)


@pytest.mark.quick
def test_the_test_data_has_every_mutable_field() -> None:
    for kind in kinds.WITH_ID:
        assert set(kind_data(kind).edits) == kinds.KINDS[kind].mutable, update_advice(kind, "edits")
    for kind, field in EDITABLE_FIELDS:
        assert len(edit_values(kind, field)) >= 2, f"{update_advice(kind, 'edits')}: {field} needs two values"


@pytest.mark.core
@pytest.mark.parametrize("kind", sorted({kind for kind, _ in EDITABLE_FIELDS}))
async def test_an_edit_sends_one_request_with_the_right_body(kind: str, subtests: pytest.Subtests) -> None:
    for field in (field for field_kind, field in EDITABLE_FIELDS if field_kind == kind):
        with subtests.test(field):
            await check_edit(kind, field)


async def check_edit(kind: str, field: str) -> None:
    """A PUT keeps the values that somebody set in the console. A POST for a list sends only the difference."""
    async with running_system() as system:
        await system.set_quirks(dropsTags={})  # the cloud shows the tags of all kinds
        resource_id = await create_for_edits(system, kind, field)
        await change_in_console(system, kind, resource_id)
        await asyncio.sleep(1)
        before = initial_value(kind, field)
        for value in edit_values(kind, field):
            since = await last_call_number(system)
            async with recording(system) as history:
                await edit(system, kind, field, value)
                await system.until(lambda: is_up_to_date(system, kind), within=20)
            assert phase_sequence(history.of(kind, kinds.name(kind)))[-2:] == ["Updating", "Active"]
            assert cloud_value(system, kind, resource_id, field) == await as_cloud_value(system, field, value)
            await asyncio.sleep(30)  # time for a wrong second request
            [call] = await system.writes(since)
            await check_request(system, kind, field, before, call)
            assert await is_up_to_date(system, kind)
            before = value


LIST_FIELDS = [(kind, field) for kind, field in EDITABLE_FIELDS if isinstance(edit_values(kind, field)[0], list)]


@pytest.mark.every_kind
@pytest.mark.parametrize(("kind", "field"), LIST_FIELDS)
async def test_another_order_of_a_list_sends_nothing(kind: str, field: str) -> None:
    async with running_system() as system:
        await create_for_edits(system, kind, field)
        members = edit_values(kind, field)[0]
        await edit(system, kind, field, members)
        await system.until(lambda: is_up_to_date(system, kind), within=20)
        since = await last_call_number(system)
        async with recording(system) as history:
            await edit(system, kind, field, list(reversed(members)))
            await system.until(lambda: is_up_to_date(system, kind), within=5)
            await asyncio.sleep(60)  # time for a wrong request
        assert phase_sequence(history.of(kind, kinds.name(kind))) == ["Active"]
        assert (await system.status(kind, kinds.name(kind)))["observedGeneration"] == 3  # the creation and two edits
        assert await system.writes(since) == []


async def _is_stalled(system: System) -> bool:
    return condition(await system.get("BlockStorage", "shop") or {}, "Stalled")["status"] == "True"


@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_ID if kind_data(kind).put is None])
async def test_kinds_without_put_never_send_one(kind: str) -> None:
    fields = sorted(field for field in kinds.KINDS[kind].mutable if edit_values(kind, field))
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await create_for_edits(system, kind, *fields)
        for field in fields:
            await edit(system, kind, field, edit_values(kind, field)[0])
        await system.admin(
            "POST", f"resources/{resource_id}", {"metadata": {"tags": ["from-console"], "name": NAME_FROM_CONSOLE}}
        )
        await asyncio.sleep(25)  # two reads of the cloud
        assert await system.calls(method="PUT") == []
        for field in fields:
            wanted = await as_cloud_value(system, field, edit_values(kind, field)[0])
            assert cloud_value(system, kind, resource_id, field) == wanted


def refused_by_schema(kind: str, name: str, value: Any) -> bool:
    """Returns whether the CRD rejects this edit. For a reference, it rejects only an addition or a removal."""
    field = kinds.KINDS[kind].by_name[name]
    if field.to is None:  # `to` is the kind that a reference names
        return True
    # An `inherited` reference may be omitted, because the operator then takes it from another referenced object.
    return field.inherited is None and None in (value, initial_value(kind, name))


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(69)
async def test_the_api_server_rejects_an_edit_of_an_immutable_field(kind: str) -> None:
    """It answers 422 with the field's name, also if the value is removed. Nothing is sent to the cloud."""
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites(kind), kinds.subject(kind))
        before, since = await live_subject(system, kind), await last_call_number(system)
        edits = [(field, other_value(kind, field)) for field in refused_fields(kind)]  # others cause a replacement
        edits += [
            (f, None) for f, _ in edits if kinds.KINDS[kind].by_name[f].optional and initial_value(kind, f) is not None
        ]
        edits = [(f, value) for f, value in edits if refused_by_schema(kind, f, value)]
        # A Project cannot change its tenant, and a volume cannot shrink from the subject's 40 GB.
        edits += {"Project": [("tenant", "ARU-000002")], "BlockStorage": [("sizeGB", 39)]}.get(kind, [])
        for field, value in edits:
            if value is None and initial_value(kind, field) == kinds.KINDS[kind].by_name[field].default:
                continue  # the schema's default is the subject's value
            response = await try_patch(system, kind, nest_value(field, value))
            assert response.status_code == 422, (field, value)
            assert f"spec.{field}" in response.json()["message"]
        await asyncio.sleep(60)
        assert await live_subject(system, kind) == before
        assert await system.writes(since) == []
