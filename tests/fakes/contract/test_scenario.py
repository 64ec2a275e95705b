"""The published OpenAPI files declare every response of the simulator to the requests in scenario.py."""

from __future__ import annotations

from collections import Counter

import pytest

from tests.fakes.aruba_cloud.harness import CloudClient
from tests.fakes.contract.exceptions import KNOWN_DIFFERENCES, known_difference
from tests.fakes.contract.openapi import Violation, find_violations, needs_pinned_files, operations
from tests.fakes.contract.scenario import run_scenario


def violations(cloud: CloudClient) -> list[Violation]:
    responses = [
        (item.request.method, item.request.url.path, item.status_code, item.content) for item in cloud.responses
    ]
    return [violation for response in responses for violation in find_violations(*response)]


@pytest.mark.sweep
@pytest.mark.core
async def test_every_response_is_declared_or_a_known_difference() -> None:
    found = violations(await run_scenario())
    assert [violation for violation in found if known_difference(violation) is None] == []


@pytest.mark.sweep
@pytest.mark.core
@needs_pinned_files
async def test_every_known_difference_occurs() -> None:
    needed = {known_difference(violation) for violation in violations(await run_scenario())}
    assert [difference for difference in KNOWN_DIFFERENCES if difference not in needed] == [], (
        "these differences no longer occur"
    )


@pytest.mark.sweep
@pytest.mark.core
async def test_the_scenario_covers_many_statuses_and_paths() -> None:
    """Protects against a scenario that no longer covers the API."""
    cloud = await run_scenario()
    statuses = Counter(response.status_code for response in cloud.responses)
    assert set(statuses) == {200, 201, 202, 204, 400, 401, 403, 404, 405, 409, 500}
    assert statuses[200] > 90  # these counts show that the whole scenario has run
    assert statuses[201] == 35
    methods_and_path_depths = {(item.request.method, item.request.url.path.count("/")) for item in cloud.responses}
    assert len(methods_and_path_depths) > 20


def test_invalid_responses_are_reported() -> None:
    bad = find_violations("GET", "/projects/1", 200, b'{"metadata": {"id": 7, "uri": "x"}}')
    assert {violation.problem for violation in bad} == {"metadata/id: type", "metadata: additionalProperties"}
    assert [violation.problem for violation in find_violations("GET", "/projects/1", 418, b"")] == ["undeclared status"]
    assert [violation.problem for violation in find_violations("PATCH", "/projects/1", 200, b"")] == ["undeclared call"]


@needs_pinned_files
def test_all_operations_are_loaded() -> None:
    assert len(operations()) == 183  # all that the implemented OpenAPI files declare
