"""The campaign itself: it repeats exactly, and it notices each guard that is taken out of the operator."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.properties.campaign import groups, managed
from tests.properties.campaign.plan import EXTRAS, FAULTS, SETS, plan_of
from tests.properties.campaign.planted import PLANTED, SEARCHED, planted, seeds_for
from tests.properties.campaign.run import IN_CI, run
from tests.support.databases import DBAAS_CHILD_KINDS
from tests.support.kinds import KINDS
from tests.support.system import SERVER_KINDS

ROOT = Path(__file__).parents[2]
DIGESTS = """
import sys
from tests.properties.campaign.run import run
for seed in sys.argv[1:]:
    print(seed, run("aruba", int(seed)).digest)
"""


def test_the_seeds_of_the_ci_contain_every_usual_set_and_every_fault() -> None:
    assert f"make campaign SEEDS={len(IN_CI)}\n" in (ROOT / ".ci/run").read_text()
    words = {word for plan in map(plan_of, IN_CI) for word in (plan.objects, *plan.faults, *plan.extras)}
    assert words >= {*(name for name, share in SETS.items() if share * len(IN_CI) >= 1000), *FAULTS, *EXTRAS}


@pytest.mark.quick
def test_a_thousand_seeds_contain_every_kind() -> None:
    plans = [groups.plan_of(seed) for seed in SEARCHED if plan_of(seed).objects == "groups"]
    others = {managed.plan_of(seed).objects for seed in SEARCHED if plan_of(seed).objects == "managed"}
    assert others == {"cluster", "databases"}
    assert {kind for plan in plans for kind in plan.objects.split("+")} == KINDS.keys() - {
        *SERVER_KINDS,
        *DBAAS_CHILD_KINDS,
        "DBaaS",
        "KaaS",
    }


@pytest.mark.quick
@pytest.mark.parametrize("name", PLANTED)
def test_a_planted_fault_names_what_exists(name: str) -> None:
    with planted(PLANTED[name]):
        assert set(PLANTED[name].likely.split()) <= {*SETS, *FAULTS, *EXTRAS}


@pytest.mark.parametrize("name", PLANTED)
@pytest.mark.sample(4)
def test_a_seed_finds_a_planted_fault(name: str) -> None:
    fault = PLANTED[name]
    with planted(fault):
        results = (run("aruba", seed) for seed in seeds_for(fault))
        found = next(
            (result for result in results if any(re.match(fault.finding, text) for text in result.problems)), None
        )
    assert found is not None, f"no seed notices that {name}"
    assert not run("aruba", found.seed).problems, f"seed {found.seed} fails with the guard too"


def test_a_seed_has_the_same_trace_in_any_process_and_after_any_other_seed() -> None:
    """Cut connections and the many references of a server are where the order of a set would show."""
    seeds = [
        next(seed for seed in IN_CI if plan_of(seed).objects == "full"),
        next(seed for seed in SEARCHED if set(plan_of(seed).faults) == {"kube_outage", "restart"}),
    ]
    first = _digests(seeds, hash_seed="1")
    assert first == _digests(seeds[::-1], hash_seed="2")
    assert len(set(first.values())) == len(seeds)


def _digests(seeds: list[int], hash_seed: str) -> dict[str, str]:
    command, environ = [sys.executable, "-c", DIGESTS, *map(str, seeds)], os.environ | {"PYTHONHASHSEED": hash_seed}
    return dict(
        line.split() for line in subprocess.check_output(command, cwd=ROOT, env=environ, text=True).splitlines()
    )


def test_another_api_key_proves_no_absence_after_reply_and_annotations_were_lost() -> None:
    plan = plan_of(36377)
    assert {"wrong_key", "replace", "delete"} <= {*plan.faults, *plan.extras}, "the seed has another plan now"
    assert not run("aruba", 36377).problems
