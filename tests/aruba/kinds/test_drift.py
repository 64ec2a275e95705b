"""Tests differences between spec and cloud that are no drift. `kind_data` returns a kind's tests/aruba/kinds/data."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.kinds.data import kind_data
from tests.aruba.kinds.null_values import nulls_in
from tests.aruba.kinds.samples import sample_with_dependencies
from tests.support import kinds
from tests.support.checks import OWNER_TAG, condition, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.manual_calls import HookCaller, manual_calls
from tests.support.system import running_system
from tests.support.types import Object

FAST_POLLING = {"ARUBA_LISTING_AGE": "10s"}  # the longest time between two checks of an idle object
KINDS_WITH_PUT = [kind for kind in kinds.WITH_ID if kind_data(kind).put is not None]  # the API can update these
SYNC_COUNT = 100  # passes, each with a read of the cloud


async def resource_id_of(caller: HookCaller) -> str:
    return str((await caller.live_object())["status"]["resourceID"])


async def reversed_tags(caller: HookCaller) -> Object:
    system, resource_id = caller.system, await resource_id_of(caller)
    [row] = [row for row in await system.resources(caller.kind) if row["id"] == resource_id]
    return {"tags": list(reversed(row["tags"]))}


async def sync_repeatedly(caller: HookCaller, times: int) -> Object:
    """Reconciles several times, each with a new read of the cloud. Returns the last status."""
    status: Object = {}
    for _ in range(times):
        await asyncio.sleep(1.1)  # longer than ARUBA_LISTING_AGE, so the pass reads the cloud
        response = await caller.sync()
        assert response.code == 200
        if response.status != (await caller.live_object()).get("status"):
            await caller.write_status(response.status)
        status = response.status
    return status


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(6)
@pytest.mark.field_case(15)
async def test_another_spelling_of_a_value_in_the_cloud_is_no_drift(kind: str) -> None:
    """After 100 reads the operator has written nothing and the spec is unchanged. A real difference is still found."""
    async with manual_calls(kind, settled=True, environ={"ARUBA_LISTING_AGE": "1s"}) as caller:  # settled: Active
        system, resource_id, spec = caller.system, await resource_id_of(caller), (await caller.live_object())["spec"]
        await system.set_quirks(uriCasing=True)  # the cloud spells URIs with other capitals
        spelled = {"properties": {}, "metadata": {}, **kind_data(kind).other_spelling}
        spelled["metadata"] = {**spelled["metadata"], **await reversed_tags(caller)}
        await system.admin("POST", f"resources/{resource_id}", spelled)
        since = await last_call_number(system)
        status = await sync_repeatedly(caller, SYNC_COUNT)
        assert len(await system.calls(since)) >= SYNC_COUNT / 2  # the passes have really read the cloud
        assert await system.writes(since) == []
        assert is_active_and_ready({"status": status})
        assert (await caller.live_object())["spec"] == spec

        change, reaction = kind_data(kind).drift  # the reaction is "PUT", or the field that the message names
        await system.admin("POST", f"resources/{resource_id}", change)
        status = await sync_repeatedly(caller, times=3)
        writes = [call["method"] for call in await system.writes(since)]
        if reaction == "PUT":
            assert writes == ["PUT"]
        else:
            assert writes == []
            assert condition({"status": status}, "Ready")["status"] == "False"
            assert reaction in status["message"]


NULLABLE = ("description", "folderId", "dataCenter")
"""Null means that there is no description, that the project is in no folder, or that the volume has no zone."""


def changes_hiding_fields(kind: str) -> list[Object]:
    """Returns one change in the cloud for each member of the kind's requests. It sets that member to null."""
    requested = {field.at.path.split(".")[0] for field in kinds.KINDS[kind].fields if field.at is not None}
    # `put(spec)` returns a PUT's properties. The operator needs those in `required_for_put` to build that PUT.
    members = sorted({*requested, *kind_data(kind).put({})} - {*NULLABLE, *kind_data(kind).required_for_put})
    metadata = ["name", "location"] if kind_data(kind).put_has_region else ["name"]
    return [{"properties": {name: None}} for name in members] + [{"metadata": {name: None}} for name in metadata]


@pytest.mark.parametrize("kind", KINDS_WITH_PUT)
@pytest.mark.sample(5)
@pytest.mark.field_case(16)
async def test_a_field_that_the_cloud_does_not_show_is_no_drift(kind: str, subtests: pytest.Subtests) -> None:
    for change in changes_hiding_fields(kind):
        with subtests.test(str(change)):
            await check_hidden_field(kind, change)


async def check_hidden_field(kind: str, change: Object) -> None:
    """A missing field is no drift. A later PUT takes its value from the spec and contains no null.

    Tags and descriptions are not tested, since null means that there are none.
    """
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource_id}", change)
        await asyncio.sleep(35)  # about three reads of the cloud
        assert await system.writes(since) == []
        assert is_active_and_ready(await system.get(kind, kinds.name(kind)) or {})
        await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"status": 202, "body": {}}})
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["new-tag"]}})
        await asyncio.sleep(3)  # the operator sends the PUT, which the fault accepts without applying it
        [put] = await system.writes(since)
        body = put["requestBody"]
        assert nulls_in(body) == []
        # `put_copies_from_create` names the further properties that a PUT must repeat from the create.
        assert set(body.get("properties", {})) == {*kind_data(kind).put({}), *kind_data(kind).put_copies_from_create}
        assert body["metadata"]["name"] == kinds.name(kind)
        assert ("location" in body["metadata"]) == kind_data(kind).put_has_region
        assert [tag for tag in body["metadata"]["tags"] if not OWNER_TAG.fullmatch(tag)] == ["new-tag"]
        assert body.get("properties", {}).get("default") in (None, False)  # a PUT never makes it the default


@pytest.mark.parametrize("kind", sorted(set(kinds.WITH_ID) - set(KINDS_WITH_PUT)))
@pytest.mark.field_case(16)
async def test_a_field_that_the_cloud_does_not_show_is_no_drift_for_kinds_without_put(kind: str) -> None:
    """The operator sends nothing, and the status keeps all IDs."""
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await kinds.create_subject(system, kind)
        before = await system.status(kind, kinds.name(kind))
        since = await last_call_number(system)
        for name in kind_data(kind).read_properties:  # the properties that the operator reads
            await system.admin("POST", f"resources/{resource_id}", {"properties": {name: None}})
            await asyncio.sleep(12)  # the next read of the cloud
            assert await system.writes(since) == []
            item = await system.get(kind, kinds.name(kind)) or {}
            assert is_active_and_ready(item)
            ids = {key: value for key, value in before.items() if key.endswith(("ID", "IDs"))}
            assert {key: item["status"].get(key) for key in ids} == ids


CLOUD_DEFAULTS: dict[str, Object] = {
    "Project": {"folderId": "5f0000000000000000000001"},
    "Subnet": {"dhcp": {"enabled": True, "range": {"start": "10.20.1.9", "count": 9, "last": "10.20.1.17"}, "dns": []}},
    "BlockStorage": {"type": "Performance", "bootable": False, "image": "LU24-001"},
}
"""Values that the cloud chooses if the spec does not set them."""


@pytest.mark.every_kind("Project", "Subnet", "BlockStorage")
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(63)
async def test_defaults_that_the_cloud_chose_are_no_drift(kind: str) -> None:
    """The operator neither copies these values into the spec nor changes them in the cloud."""
    async with running_system(environ=FAST_POLLING) as system:
        items = sample_with_dependencies(kind)  # an object named "sample", and all that it refers to
        await system.apply_until_active(*items)
        item = await system.get(kind, "sample") or {}
        since = await last_call_number(system)
        chosen = CLOUD_DEFAULTS.get(kind, {})
        await system.admin("POST", f"resources/{item['status']['resourceID']}", {"properties": chosen})
        await asyncio.sleep(25)  # two reads of the cloud
        assert await system.writes(since) == []
        again = await system.get(kind, "sample") or {}
        assert is_active_and_ready(again)
        assert (again["spec"], again["metadata"]["generation"]) == (item["spec"], 1)
        assert not set(item["spec"]) & set(chosen) - {"dhcp"}  # the sample leaves these fields to the cloud


@pytest.mark.field_case(65)
async def test_power_state_is_no_drift() -> None:
    """A server is stopped or started in the console. It stays Ready, and status.cloudState shows the new state."""
    async with running_system(environ=FAST_POLLING) as system:
        resource_id = await kinds.create_subject(system, "CloudServer")
        since = await last_call_number(system)
        for state in ("Stopped", "Running", "PoweredOff", "Shutdown", "stopped"):
            await system.admin("POST", f"resources/{resource_id}", {"state": state})
            await asyncio.sleep(12)  # the next read of the cloud
            item = await system.get("CloudServer", "shop") or {}
            assert is_active_and_ready(item)
            assert item["status"]["cloudState"] == state
        assert await system.writes(since) == []
