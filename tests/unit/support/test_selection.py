"""Which tests and cases each stage runs."""

from __future__ import annotations

import pytest

from tests.selection import CORE, OPERATOR_TESTS, choose_kinds, concerns_other_operator
from tests.support.kinds import WITH_ID
from tests.support.pages import REPO_ROOT
from tests.support.system import SERVER_KINDS, System


def test_the_marker_every_kind_chooses_two_fixed_kinds_and_one_more_kind_of_a_server():
    chosen = [choose_kinds(f"test_{number}", WITH_ID) for number in range(100)]
    assert {tuple(kinds[:2]) for kinds in chosen} == {CORE}  # BlockStorage and Project
    assert {kind for _, _, kind in chosen} == set(SERVER_KINDS) - set(CORE)  # the kinds of a server and its network


def test_a_new_kind_does_not_change_the_kinds_that_are_chosen_for_a_test():
    assert all(
        choose_kinds(f"test_{n}", [*WITH_ID, "Registry"]) == choose_kinds(f"test_{n}", WITH_ID) for n in range(100)
    )


def test_preferred_kinds_come_first_and_only_offered_ones_are_taken():
    assert choose_kinds("test", WITH_ID, preferred=["Snapshot"]) == ["Snapshot", *CORE]
    assert choose_kinds("test", ["VPC", "Snapshot"], preferred=["Subnet"]) == ["VPC", "Snapshot"]


@pytest.mark.parametrize("kind", ["Subnet"])
async def test_a_system_starts_only_what_the_test_needs(kind):
    assert set(System().plurals) == {"Project", "VPC", "Subnet"}


def test_selecting_one_operator_leaves_out_only_the_tests_of_the_other():
    assert [
        path for paths in OPERATOR_TESTS.values() for path in paths if not (REPO_ROOT / "tests" / path).exists()
    ] == []
    files = [REPO_ROOT / "tests/unit" / name / "test_any.py" for name in ("aruba", "component", "cli")]
    assert [concerns_other_operator(file, "aruba") for file in files] == [False, True, False]
