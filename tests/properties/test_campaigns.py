"""The campaigns notice each planted fault, repeat exactly, and pass with seeds that the CI's `make campaign` lacks.

A *seed* is one random run, and a *variant* is a value of `make campaign OPERATOR=`. The *plan* of a seed has its
*stack* (a named set of objects), its kinds of faults, and its *extras* (optional actions, such as `kubectl replace`).
In `data` and `together`, the extras are *episodes*: tasks of the user, such as a rename. A planted fault removes a
check from an operator, and its *finding* matches the problem that the seed must report. A *trace* hashes all requests.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
from itertools import filterfalse
from pathlib import Path

import pytest

from hooks.aruba.engine.decide.deletion_guards import GUARDS
from tests.properties.campaign import groups, managed  # the variants of these names
from tests.properties.campaign.plan import EXTRAS, FAULTS, STACKS, Plan, draw_plan
from tests.properties.campaign.schedules import LONG_SEED_INTERVAL
from tests.properties.data_campaign import seeds as data
from tests.properties.data_campaign import stacks as data_stacks
from tests.properties.data_campaign.components import seeds as together
from tests.properties.data_campaign.repository import DATA_KINDS
from tests.properties.driver.planted import plant
from tests.properties.driver.run import VARIANTS, command_line, run
from tests.properties.exploration import only_exhaustive  # a case that only `make exhaustive` runs
from tests.properties.preview_campaign.seeds import SEEDS_FOR_A_REAL_CLUSTER
from tests.support.databases import DBAAS_CHILD_KINDS
from tests.support.kinds import KINDS
from tests.support.system import SERVER_KINDS  # the kinds of a server and its network

ROOT = Path(__file__).parents[2]
PLANTED = {(variant, name): fault for variant in VARIANTS for name, fault in VARIANTS[variant].planted_faults().items()}
RARE_DATA_EPISODES = [  # an episode of the data campaign, and its stack
    ("move", "grant"),
    ("move", "registry"),
    ("move_namespace", "kmip"),
    ("mistype_annotation", "volume"),
    ("restore", "grant"),
    ("restore", "cluster"),
    ("restore_old_backup", "key"),
]


def assert_passes(variant, seed, **options):
    result = run(variant, seed, **options)
    assert not result.problems, result.report() + ("" if options else f"\nagain: {command_line(variant)} --seed {seed}")


def first_data_seed(episode, stack):
    plans = ((seed, data.draw_plan(seed)) for seed in filterfalse(data.other_variant, range(1, 10_000)))
    return next(seed for seed, plan in plans if (plan.objects, plan.extras) == (stack, (episode,)))


@pytest.mark.core
@pytest.mark.parametrize(("variant", "name"), PLANTED)
def test_a_seed_notices_a_planted_fault(variant, name):
    fault = PLANTED[variant, name]
    with plant(fault.target, fault.replace):  # replaces the function `target` within the block
        result = run(variant, fault.seed)
    search = command_line(variant, f'--plant "{name}" --seeds 1000')
    assert any(re.search(fault.finding, text) for text in result.problems), f"{result}\nfind another seed: {search}"


@pytest.mark.sample(2)
@pytest.mark.parametrize(("variant", "seed"), sorted({(key[0], fault.seed) for key, fault in PLANTED.items()}))
def test_the_seed_of_a_planted_fault_passes_without_the_fault(variant, seed):
    assert_passes(variant, seed)


@pytest.mark.quick
def test_every_planted_fault_targets_existing_code_and_every_deletion_guard_has_a_planted_fault():
    for fault in PLANTED.values():
        with plant(fault.target, fault.replace):
            pass  # `plant` raises if the target is missing
    unplanted = {guard.__name__ for guard in GUARDS} - VARIANTS["data"].planted_faults().keys()
    assert unplanted == {"check_tenant"}  # the schema refuses its case, which tests/aruba/tenancy stores directly


@pytest.mark.core
@pytest.mark.parametrize("seed", SEEDS_FOR_A_REAL_CLUSTER)
def test_a_seed_for_the_real_cluster_destroys_data(seed):
    """A change of the generator changes the histories, and `make e2e` runs only some of them in a turn."""
    assert run("previews", seed).counts["steps that destroyed data"], "choose another seed"


@pytest.mark.sample(4)
@pytest.mark.parametrize("seed", [*range(1, 19), 21, 24, 30, 31, 223])  # from 21 on: the other variants
def test_components_survive_faults(seed):
    assert_passes("component", seed)


@pytest.mark.parametrize("seed", [2, only_exhaustive(LONG_SEED_INTERVAL)])  # a short seed, and one with 60 nights
def test_a_nightly_schedule_survives_faults(seed):
    assert_passes("schedules", seed)


@pytest.mark.sample(2)
@pytest.mark.parametrize(("episode", "stack"), RARE_DATA_EPISODES)
def test_a_rare_episode_loses_no_data(episode, stack):
    assert_passes("data", first_data_seed(episode, stack))


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("variant", "objects", "seed", "left_out"),  # the stack is `objects`; `left_out` has extras, see `EXTRAS`
    [
        *(("aruba", stack, seed, "") for seed, stack in enumerate(("vpc", "subnet", "rules", "network"), 1)),
        *(("aruba", "full", seed, "second_cluster late_protection edit_rule edit_server") for seed in (5, 6)),
        *(("managed", objects, 1, "cold_start") for objects in ("databases", "cluster")),
        *(("managed", objects, 2, "") for objects in ("databases", "cluster")),
        *(("groups", objects, 1, "cold_start no_consent") for objects in (*groups.RESTORES, "VPCPeering+KMIP")),
        ("groups", "ScheduledJob+DBaaSBackup", 1, "cold_start no_consent"),
    ],
)
def test_objects_survive_all_kinds_of_faults_at_once(variant, objects, seed, left_out):
    """`cold_start` also creates the prerequisites during the faults. `no_consent` sets allow-restore only if asked."""
    module = {"groups": groups, "managed": managed}.get(variant)
    faults, extras = (module.FAULTS, module.EXTRAS) if module else (FAULTS, EXTRAS)
    plan = Plan(objects, tuple(faults), tuple(name for name in extras if name not in left_out.split()))
    assert_passes(variant, seed, plan=plan)


def test_the_key_of_another_account_proves_no_resource_absent_after_reply_and_annotations_were_lost():
    plan = draw_plan(36377)  # in this seed, the API key belongs to another account for up to a minute
    assert {"wrong_key", "replace", "delete"} <= {*plan.faults, *plan.extras}, "the seed has another plan now"
    assert_passes("aruba", seed=36377)


@pytest.mark.parametrize(
    ("variant", "seed"),
    [
        ("aruba", next(seed for seed in range(1, 1001) if set(draw_plan(seed).faults) == {"kube_outage", "restart"})),
        only_exhaustive("aruba", next(seed for seed in range(1, 1001) if draw_plan(seed).objects == "full")),
        only_exhaustive("data", first_data_seed("restore", "key")),
    ],
)
def test_a_seed_has_the_same_trace_in_another_process_and_after_other_seeds(variant, seed):
    """These seeds have cut connections or many references, where iterating over a Python set could reorder calls."""
    arguments = [sys.executable, "-m", "tests.properties.campaign", "--operator", variant, "--seed", str(seed)]
    output = subprocess.check_output(arguments, cwd=ROOT, env=os.environ | {"PYTHONHASHSEED": "1"}, text=True)
    assert run(variant, 5).digest not in output  # the trace of any other seed, which runs first in this process
    assert output.splitlines()[-1] == str(run(variant, seed))


def test_the_command_runs_seeds_in_worker_processes():
    arguments = [sys.executable, "-m", "tests.properties.campaign", "--first=5", "--seeds=1", "--jobs=1"]
    assert "0 failed" in subprocess.check_output(arguments, cwd=ROOT, text=True)


@pytest.mark.quick
def test_the_seeds_of_the_ci_contain_every_fault_and_all_frequent_stacks_and_episodes():
    in_ci = {name: variant.seeds_in_ci for name, variant in VARIANTS.items() if variant.seeds_in_ci}
    for name in in_ci:
        assert f"make campaign OPERATOR={name} " in (ROOT / ".ci/run").read_text()
    drawn = {name for plan in map(draw_plan, in_ci["aruba"]) for name in (plan.objects, *plan.faults, *plan.extras)}
    # The shares are per 1,000 seeds, so these stacks are expected at least once.
    assert drawn >= {*(name for name, share in STACKS.items() if share * len(in_ci["aruba"]) >= 1000), *FAULTS, *EXTRAS}
    data_seeds = filterfalse(data.other_variant, in_ci["data"])
    episodes = {name for seed in data_seeds for name in data.draw_plan(seed).extras}
    # An episode with a weight above 5 counts as frequent.
    assert episodes | dict(RARE_DATA_EPISODES).keys() >= {name for name, weight in data.EPISODES.items() if weight > 5}
    episodes = {name for seed in in_ci["together"] for name in together.draw_plan(seed).extras}
    assert episodes >= {name for name, weight in together.EPISODES.items() if weight > 5}


@pytest.mark.quick
def test_a_thousand_seeds_contain_every_kind():
    objects = {seed: draw_plan(seed).objects for seed in range(1, 1001)}  # a stack, or a variant such as "managed"
    services = {managed.draw_plan(seed).objects for seed in objects if objects[seed] == "managed"}
    assert services == {"cluster", "databases"}
    plans = [groups.draw_plan(seed) for seed in objects if objects[seed] == "groups"]
    in_other_variants = {*SERVER_KINDS, *DBAAS_CHILD_KINDS, "DBaaS", "KaaS"}
    assert {kind for plan in plans for kind in plan.objects.split("+")} == KINDS.keys() - in_other_variants


@pytest.mark.quick
def test_the_stacks_of_the_data_campaign_contain_every_kind_that_holds_data():
    subjects = {data_stacks.ROLES[role].kind for stack in data_stacks.STACKS for role in stack.split("+")}
    assert set(DATA_KINDS) == {name for name, kind in KINDS.items() if kind.holds_data}
    # A role is a short name for an object of a stack. A grant holds no data; DBaaS and KMS are in the stacks as owners.
    assert set(DATA_KINDS) == subjects - {"DBaaSGrant"} | {"DBaaS", "KMS"}
