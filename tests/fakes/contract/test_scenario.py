"""The published OpenAPI files declare every response of the simulator to the requests in scenario.py."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from tests.fakes.aruba_cloud.harness import CloudClient
from tests.fakes.contract.exceptions import KNOWN_DIFFERENCES, known_difference
from tests.fakes.contract.openapi import (
    FILES,
    Violation,
    find_violations,
    needs_pinned_files,
    openapi_folder,
    operations,
    unknown_files,
)
from tests.fakes.contract.scenario import run_scenario


def violations(cloud: CloudClient) -> list[Violation]:
    found = []
    for response in cloud.responses:
        method, url = response.request.method, response.request.url
        version = url.params.get("api-version")
        found += find_violations(method, url.path, response.status_code, response.content, version)
    return found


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
    assert statuses[201] == 37
    methods_and_path_depths = {(item.request.method, item.request.url.path.count("/")) for item in cloud.responses}
    assert len(methods_and_path_depths) > 20


@pytest.mark.sweep
@pytest.mark.core
def test_invalid_responses_are_reported() -> None:
    bad = find_violations("GET", "/projects/1", 200, b'{"metadata": {"id": 7, "uri": "x"}}')
    assert {violation.problem for violation in bad} == {"metadata/id: type", "metadata: additionalProperties"}
    assert [violation.problem for violation in find_violations("GET", "/projects/1", 418, b"")] == ["undeclared status"]
    assert [violation.problem for violation in find_violations("PATCH", "/projects/1", 200, b"")] == ["undeclared call"]


def test_a_response_is_checked_against_the_version_of_its_request() -> None:
    path, body = "/projects/1/providers/Aruba.Database/dbaas/1", b'{"properties": {"nodes": []}}'
    assert find_violations("GET", path, 200, body, "1.1") == []
    assert [violation.problem for violation in find_violations("GET", path, 200, body)] == [
        "properties: additionalProperties"
    ]


def test_aruba_has_no_further_file_for_a_provider_that_we_use() -> None:
    """A new version can mean that the live cloud no longer applies a member of the old one."""
    assert unknown_files(openapi_folder()) == [], "tests/fakes/contract/__init__.py says what to do with a new file"


def test_only_new_files_of_our_providers_are_reported(tmp_path: Path) -> None:
    new = ["Storage-v2.yml", "database-provider_v1.2.json", "project_v1.1.json"]
    for name in (*FILES, *new, "baremetal-provider.json", "profile.json"):
        (tmp_path / name).touch()
    assert unknown_files(tmp_path) == new


@needs_pinned_files
def test_all_operations_are_loaded() -> None:
    assert len(operations()) == 204  # all that the implemented OpenAPI files declare
