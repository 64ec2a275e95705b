"""A small part of the campaign (`make campaign OPERATOR=component`): no fault loses an object or deletes others."""

from __future__ import annotations

import re

import pytest

from tests.properties.campaign.planted import planted
from tests.properties.campaign.run import run
from tests.properties.component_campaign import trial
from tests.properties.component_campaign.planted import PLANTED, TRANSITION_FAULTS, seeds_for


@pytest.mark.parametrize("seed", range(1, 19))
@pytest.mark.sample(9)
async def test_components_survive_two_periods_with_faults(seed: int) -> None:
    result = await trial(seed)
    assert not result.problems, "\n".join([*result.story, *result.problems])


@pytest.mark.parametrize("name", PLANTED)
@pytest.mark.sample(2)
def test_a_seed_finds_a_planted_fault(name: str) -> None:
    fault = PLANTED[name]
    with planted(fault, "component"):
        results = (run("component", seed) for seed in seeds_for(fault))
        found = next(
            (result for result in results if any(re.search(fault.finding, text) for text in result.problems)), None
        )
    assert found is not None, f"no seed notices that {name}"
    assert not run("component", found.seed).problems, f"seed {found.seed} fails with the guard too"


@pytest.mark.parametrize("name", TRANSITION_FAULTS)
def test_a_story_of_transitions_fails_only_without_a_guard(name: str) -> None:
    fault = TRANSITION_FAULTS[name]
    result = run("component", int(fault.likely))
    assert not result.problems, "\n".join([*result.story, *result.problems])
    with planted(fault, "component"):
        problems = run("component", result.seed).problems
    assert re.search(fault.finding, "\n".join(problems)), f"seed {result.seed} does not notice that {name}"
