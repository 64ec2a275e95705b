"""The core runs in every turn, and the turns together reach every other test and seed."""

import json
import os
import subprocess
import sys

import pytest

from tests import rotation
from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT

EXAMPLE_TESTS = """
import pytest

@pytest.mark.quick
def test_quick(): ...

@pytest.mark.core
def test_core(): ...

@pytest.mark.parametrize("number", range(20))
def test_ordinary(number): ...

@pytest.mark.sample(2)
@pytest.mark.parametrize("number", range(4))
def test_sampled(number): ...

@pytest.mark.sample(0)
def test_huge(): ...

@pytest.mark.every_kind
@pytest.mark.parametrize("kind", ["BlockStorage", "Project", "VPC", "Snapshot"])
def test_kinds(kind): ...
"""
EXAMPLE_E2E_TESTS = """
import pytest

@pytest.mark.parametrize("release", ["older", pytest.param("latest", marks=pytest.mark.core)])
def test_upgrade(release): ...
"""
COLLECT_TURNS = """
import json, sys, pytest

class Printer:
    def pytest_collection_finish(self, session):
        print(json.dumps([item.name for item in session.items]), file=sys.stderr)

for turn in sys.argv[1:]:
    pytest.main(["-ptests.conftest", "--collect-only", "--assert=plain", f"--turn={turn}"], plugins=[Printer()])
"""


def collect_turns(folder, *turns):
    """Returns the names of the tests that each turn selects. One process collects them all, since its start is slow."""
    environ = {"PATH": os.environ["PATH"], "PYTHONPATH": str(REPO_ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-c", COLLECT_TURNS, *map(str, turns)]
    done = subprocess.run(command, cwd=folder, env=environ, capture_output=True, text=True, check=True)
    return [set(json.loads(line)) for line in done.stderr.splitlines()]


@pytest.mark.sweep
@pytest.mark.core
def test_every_turn_has_the_core_and_the_turns_share_the_other_tests(tmp_path):
    write_files(tmp_path, {"tests/aruba/test_a.py": EXAMPLE_TESTS, "tests/e2e/test_b.py": EXAMPLE_E2E_TESTS})
    count = max(2 * rotation.SWEEP_PARTS, rotation.E2E_PARTS)  # test_sampled needs two cycles
    everything, *turns = collect_turns(tmp_path, rotation.ALL, *range(count))

    assert set.intersection(*turns) == {"test_quick", "test_core", "test_upgrade[latest]"}
    assert everything - set.union(*turns) == {"test_huge", "test_kinds[Snapshot]"}
    first_cycle = [name.partition("[")[0] for names in turns[: rotation.SWEEP_PARTS] for name in names]
    assert first_cycle.count("test_ordinary") == 20
    assert first_cycle.count("test_sampled") == 2


@pytest.mark.parametrize("first_cycle", [0, 1001])
def test_successive_samples_reach_every_case(first_cycle):
    samples = [rotation.choose_sample("abcdefg", 3, first_cycle + cycle) for cycle in range(3)]
    assert [len(sample) for sample in samples] == [3, 3, 3]
    assert set.union(*samples) == set("abcdefg")


def test_a_cycle_runs_each_seed_once():
    seeds = range(1, 31)
    turns = range(1001, 1001 + rotation.CAMPAIGN_PARTS)
    assert sorted(seed for turn in turns for seed in rotation.choose_seeds(seeds, turn)) == list(seeds)
    assert rotation.choose_seeds(seeds, rotation.ALL) == seeds
