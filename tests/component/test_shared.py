"""The scenarios that also run on a real API server."""

from __future__ import annotations

import pytest

from tests.support.component import scenarios
from tests.support.component import scenarios_server as component_scenarios_server
from tests.support.component.running import running_user


@pytest.mark.component_scenario(5)
async def test_a_dependent_has_the_marks_of_its_owner() -> None:
    async with running_user() as user:
        await scenarios.one_config_map(user)


@pytest.mark.quick
@pytest.mark.component_scenario(7)
async def test_hooks_killed_between_record_and_object() -> None:
    async with running_user() as user:
        await scenarios.killed_between_record_and_object(user)


@pytest.mark.component_scenario(46)
async def test_an_instance_is_created_after_its_definition() -> None:
    async with running_user() as user:
        await scenarios.definition_and_instance(user)


@pytest.mark.component_scenario(47)
async def test_an_api_service_is_applied_late() -> None:
    async with running_user() as user:
        await scenarios.api_service_and_instance(user)


@pytest.mark.quick
@pytest.mark.component_scenario(53)
async def test_drift_is_reverted() -> None:
    async with running_user() as user:
        await scenarios.drift_is_reverted(user)


@pytest.mark.component_scenario(54)
async def test_ssa_merge_keeps_fields_of_kubectl() -> None:
    async with running_user() as user:
        await scenarios.merge_keeps_fields_of_kubectl(user)


@pytest.mark.component_scenario(55)
async def test_replace_removes_foreign_fields() -> None:
    async with running_user() as user:
        await scenarios.replace_removes_foreign_fields(user)


@pytest.mark.component_scenario(56)
async def test_recreate_makes_a_new_object() -> None:
    async with running_user() as user:
        await scenarios.recreate_makes_a_new_object(user)


@pytest.mark.parametrize("name", component_scenarios_server.SCENARIOS)
async def test_what_the_api_server_decides(name: str) -> None:
    async with running_user() as user:
        await component_scenarios_server.SCENARIOS[name](user)
