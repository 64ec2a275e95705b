"""Runs the scenarios that tests/e2e also runs on a real API server."""

from __future__ import annotations

import pytest

from tests.support.component import scenarios, scenarios_server


@pytest.mark.component_scenario(5)
async def test_a_dependent_has_the_label_and_annotations_of_its_owner(user) -> None:
    await scenarios.one_config_map(user)


@pytest.mark.quick
@pytest.mark.component_scenario(7)
async def test_a_restart_between_the_inventory_write_and_the_create_loses_no_object(user) -> None:
    await scenarios.killed_between_record_and_object(user)


@pytest.mark.component_scenario(46)
async def test_a_custom_resource_is_created_after_its_crd(user) -> None:
    await scenarios.definition_and_instance(user)


@pytest.mark.component_scenario(47)
async def test_an_api_service_is_applied_after_the_regular_objects_of_its_wave_are_ready(user) -> None:
    await scenarios.api_service_and_instance(user)


@pytest.mark.quick
@pytest.mark.component_scenario(53)
async def test_drift_is_reverted(user) -> None:
    await scenarios.drift_is_reverted(user)


@pytest.mark.component_scenario(54)
async def test_ssa_merge_keeps_fields_of_kubectl(user) -> None:
    await scenarios.merge_keeps_fields_of_kubectl(user)


@pytest.mark.component_scenario(55)
async def test_replace_removes_foreign_fields(user) -> None:
    await scenarios.replace_removes_foreign_fields(user)


@pytest.mark.component_scenario(56)
async def test_recreate_makes_a_new_object(user) -> None:
    await scenarios.recreate_makes_a_new_object(user)


@pytest.mark.parametrize("name", scenarios_server.SCENARIOS)
async def test_the_shared_scenario_for_decisions_of_the_api_server_succeeds(user, name) -> None:
    await scenarios_server.SCENARIOS[name](user)  # what the API server adds to objects, and what it refuses
