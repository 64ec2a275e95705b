"""Tests the scenarios of scenarios.md about edits and cascading deletion.

On that page, an ID such as W14 names a fault of Aruba's Go operator, which this operator does not copy.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import owner_tags
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date, try_patch
from tests.support.history import phase_sequence, recording
from tests.support.kinds import live_subject
from tests.support.manifests import name_of, spread_over_namespaces
from tests.support.stacks import stack_of
from tests.support.system import running_system

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1)]


@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
@pytest.mark.go_scenario(16)  # the scenario's number in scenarios.md
@pytest.mark.cloud_keeps_tags
async def test_an_edit_of_the_tags_is_sent(kind: str) -> None:
    """One PUT sends the new tags, also of a SecurityRule (W14) and if the last tag is removed (W19)."""
    async with running_system() as system:
        resource_id = await kinds.create_subject(system, kind)
        for tags in (["other-tag", "more-tags"], []):
            since = await last_call_number(system)
            async with recording(system) as history:
                await system.patch(kind, kinds.name(kind), {"spec": {"tags": tags}})
                await system.until(lambda: is_up_to_date(system, kind), within=20)
            assert phase_sequence(history.of(kind, kinds.name(kind)))[-2:] == ["Updating", "Active"]
            [put] = await system.writes(since)
            assert (put["method"], put["path"].rsplit("/", 1)[1]) == ("PUT", resource_id)
            [row] = [row for row in await system.resources(kind) if row["id"] == resource_id]
            assert set(row["tags"]) - owner_tags(row) == set(tags)
            assert len(owner_tags(row)) == 1


IMMUTABLE_EDITS = [
    ("KeyPair", "value", "ssh-ed25519 AAAAC3other ops"),
    *((kind, "region", "ITBG-Other") for kind in kinds.IN_A_PROJECT),
]
"""Scenario 17 also edits a SecurityRule, which this operator replaces: see ../update/test_replaced_rules.py."""


@pytest.mark.sample(4)
@pytest.mark.every_kind("KeyPair")
@pytest.mark.parametrize(("kind", "field", "value"), IMMUTABLE_EDITS)
@pytest.mark.needs_tags_or_region  # leaves out the kinds whose API has no region
@pytest.mark.go_scenario(17, 18)
async def test_the_api_server_rejects_the_edit_of_an_immutable_field(kind: str, field: str, value: str) -> None:
    """The Go operator rolls the spec back instead (W14), or silently ignores the edit (W2)."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        before, since = await live_subject(system, kind), await last_call_number(system)
        response = await try_patch(system, kind, {field: value})
        assert response.status_code == 422
        assert f"spec.{field}" in response.json()["message"]
        await asyncio.sleep(60)
        assert await live_subject(system, kind) == before
        assert await system.writes(since) == []


@pytest.mark.go_scenario(19)
async def test_a_volume_can_grow_and_not_shrink() -> None:
    """One PUT changes 40 GB to 80. The API server rejects the change back to 40 and names the field (W2)."""
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        since = await last_call_number(system)
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": 80}})
        await system.until(lambda: is_up_to_date(system, "BlockStorage"), within=20)
        [put] = await system.writes(since)
        assert (put["method"], put["requestBody"]["properties"]["sizeGb"]) == ("PUT", 80)
        response = await try_patch(system, "BlockStorage", {"sizeGB": 40})
        assert response.status_code == 422
        assert "spec.sizeGB" in response.json()["message"]
        await asyncio.sleep(60)
        assert await is_up_to_date(system, "BlockStorage")
        assert len(await system.writes(since)) == 1


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.go_scenario(20)
async def test_a_new_generation_without_a_difference_sends_nothing(kind: str) -> None:
    """The edit only writes down a value that already applies. Only observedGeneration changes; no PUT is sent."""
    added = {"description": ""} if kind == "Project" else {"tenant": "ARU-000001"}
    [field] = added
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        del item["spec"][field]
        await system.apply_until_active(item)
        since = await last_call_number(system)
        async with recording(system) as history:
            await system.patch(kind, kinds.name(kind), {"spec": added})
            await system.until(lambda: is_up_to_date(system, kind), within=5)
            await asyncio.sleep(30)
        assert (await live_subject(system, kind))["status"]["observedGeneration"] == 2  # after the edit
        assert phase_sequence(history.of(kind, kinds.name(kind))) == ["Active"]
        assert await system.writes(since) == []


@pytest.mark.go_scenario(21)
async def test_a_project_with_children_in_two_namespaces_is_deleted() -> None:
    """The operator deletes all children before their parent, in an order in which the cloud rejects nothing."""
    items = spread_over_namespaces(stack_of("full"), ["team-blue", "team-green"])
    async with running_system(timings=REALISTIC) as system:
        await system.apply(*items)
        await system.until(lambda: all_active_and_ready(system), within=300)
        project = next(item for item in items if item["kind"] == "Project")
        async with recording(system) as history:
            await system.delete("Project", name_of(project), project["metadata"]["namespace"])
            await until_all_deleted(system)
    deletes = history.sent("DELETE")
    assert {call["status"] for call in deletes} <= {202, 204}
    assert len(deletes) == len(items)
    deleted_at = {row["id"]: row["deletedAt"] for row in history.resources}
    requested_at = {call["path"].rsplit("/", 1)[1]: call["time"] for call in deletes}
    for call in deletes:
        inside = [row["id"] for row in history.resources if row["uri"].startswith(f"{call['path']}/")]
        assert all(deleted_at[item] <= requested_at[call["path"].rsplit("/", 1)[1]] for item in inside), call["path"]
    assert deletes[0]["path"].split("/")[-2] == "cloudServers"
    assert deletes[-1]["path"].split("/")[-2] == "projects"
