"""Which tests and cases each stage runs. In particular, a new kind adds few cases to the CI."""

from __future__ import annotations

import re
import subprocess
import sys
from functools import cache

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


@cache
def collected(*options):
    """Returns the IDs of the tests that pytest selects with these options."""
    words = [sys.executable, "-m", "pytest", "--collect-only", "--verbosity=-1", *options]
    return {line for line in subprocess.check_output(words, cwd=REPO_ROOT, text=True).split("\n") if "::" in line}


@pytest.mark.sweep
def test_a_kind_outside_server_kinds_adds_fewer_than_30_cases_and_make_all_kinds_runs_the_rest():
    """The tests of renames are not counted: they list their kinds, so a new kind adds no case to them."""
    cases = [case for case in collected() if not case.startswith("tests/behaviour/rename/test_moved_from.py")]
    for kind in set(WITH_ID) - set(SERVER_KINDS):
        own = [case for case in cases if re.search(rf"\[{kind}\b|kinds/{kind.lower()}\.md", case)]
        assert 5 < len(own) < 30, "\n".join(own)  # the lower bound shows that the pattern still matches
    for_all_kinds = collected("--kind=all", "tests/behaviour/delete/test_deletion.py")
    assert sum("the_object_stays_until_its_resource_is_gone" in case for case in for_all_kinds - collected()) > 3


@pytest.mark.sweep
def test_the_sweep_runs_a_sample_of_many_slow_cases_and_exhaustive_has_the_rest():
    test = "tests/properties/test_campaigns.py::test_a_rare_episode_loses_no_data"
    some = {case for case in collected() if case.startswith(test)}
    assert len(some) == 2  # the size of its sample
    assert some < collected("--exhaustive", test)
