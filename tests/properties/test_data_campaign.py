"""The campaign of what people do with data: some seeds pass, it repeats exactly, and it notices each missing rule."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from itertools import filterfalse
from pathlib import Path

import pytest

from hooks.aruba.engine.decide.deletion_guards import GUARDS
from tests.properties.campaign.run import has_schedules, run
from tests.properties.data_campaign.components import plan as together
from tests.properties.data_campaign.components import planted
from tests.properties.data_campaign.copies import planted as schedules
from tests.properties.data_campaign.plan import EPISODES, IN_CI, plan_of
from tests.properties.data_campaign.planted import WITNESSES, without
from tests.properties.data_campaign.repository import DATA
from tests.properties.data_campaign.stacks import ROLES, STACKS
from tests.support.kinds import KINDS

ROOT = Path(__file__).parents[2]
STORIES = [
    ("move", "grant"),
    ("move", "registry"),
    ("move_namespace", "kmip"),
    ("mistype_annotation", "volume"),
    ("restore", "grant"),
    ("restore", "cluster"),
    ("restore_old_backup", "key"),
]


def first_seed(episode, stack):
    seeds = filterfalse(has_schedules, range(1, 10_000))
    return next(seed for seed in seeds if (plan_of(seed).objects, plan_of(seed).extras) == (stack, (episode,)))


@pytest.mark.quick
def test_the_stacks_contain_every_kind_that_holds_data():
    subjects = {ROLES[role].kind for stack in STACKS for role in stack.split("+")}
    assert (
        set(DATA)
        == {name for name, kind in KINDS.items() if kind.holds_data}
        == subjects - {"DBaaSGrant"} | {"DBaaS", "KMS"}
    )


@pytest.mark.quick
def test_the_seeds_of_the_ci_contain_the_usual_episodes():
    assert f"make campaign OPERATOR=data SEEDS={len(IN_CI)}\n" in (ROOT / ".ci/run").read_text()
    played = {episode for seed in filterfalse(has_schedules, IN_CI) for episode in plan_of(seed).extras}
    played |= dict(STORIES).keys()
    assert played >= {name for name, weight in EPISODES.items() if weight > 5}


@pytest.mark.quick
def test_the_seeds_of_the_ci_contain_the_usual_episodes_inside_components():
    assert f"make campaign OPERATOR=together SEEDS={len(together.IN_CI)}\n" in (ROOT / ".ci/run").read_text()
    played = {episode for seed in together.IN_CI for episode in together.plan_of(seed).extras}
    assert played >= {name for name, weight in together.EPISODES.items() if weight > 5}


@pytest.mark.quick
def test_every_rule_has_a_seed():
    assert WITNESSES.keys() == {rule.__name__ for rule in GUARDS}


@pytest.mark.parametrize(("episode", "stack"), STORIES)
def test_a_seed_loses_no_data(episode, stack):
    result = run("data", first_seed(episode, stack))
    assert not result.problems, "\n".join([*result.story, *result.problems])


@pytest.mark.parametrize("rule", WITNESSES)
def test_a_seed_fails_without_a_rule(rule):
    seed, finding = WITNESSES[rule]
    with without(rule):
        result = run("data", seed)
    assert any(re.match(finding, problem) for problem in result.problems), f"without {rule}: {result}"
    assert not run("data", seed).problems, f"seed {seed} fails with the rule too"


@pytest.mark.parametrize("rule", planted.FAULTS)
def test_a_seed_fails_without_a_rule_of_components(rule):
    seed, finding = planted.WITNESSES[rule]
    with planted.without(rule):
        result = run("together", seed)
    assert any(re.match(finding, problem) for problem in result.problems), f"without {rule}: {result}"
    assert seed in together.IN_CI or not run("together", seed).problems, f"seed {seed} fails with the rule too"


@pytest.mark.parametrize("rule", schedules.FAULTS)
def test_a_seed_fails_without_a_rule_of_schedules(rule):
    seed, finding = schedules.WITNESSES[rule]
    with schedules.without(rule):
        result = run("copies", seed)
    assert any(re.match(finding, problem) for problem in result.problems), f"without {rule}: {result}"
    assert not run("copies", seed).problems, f"seed {seed} fails with the rule too"


def test_a_seed_has_the_same_trace_in_another_process():
    seed = first_seed("restore", "key")
    command = [sys.executable, "-m", "tests.properties.campaign", "--operator", "data", "--seed", str(seed)]
    story = subprocess.check_output(command, cwd=ROOT, env=os.environ | {"PYTHONHASHSEED": "1"}, text=True)
    assert story.splitlines()[-1] == str(run("data", seed))
