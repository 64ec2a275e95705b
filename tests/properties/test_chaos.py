"""A small part of the campaign (`make campaign`): with any fault, nothing is created twice, lost or left behind."""

from __future__ import annotations

import pytest

from tests.properties.campaign.plan import EXTRAS, FAULTS, Plan
from tests.properties.campaign.trial import trial

SMALL = ("Test2", "Test12_00", "Test4", "Test5")


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.sweep) for seed in (2, 3, 4))])
async def test_a_small_set_survives_two_periods_with_faults(seed: int) -> None:
    result = await trial(seed, Plan(SMALL[seed - 1], tuple(FAULTS), tuple(EXTRAS)))
    assert not result.problems, "\n".join([*result.story, *result.problems])


@pytest.mark.slow
@pytest.mark.parametrize("seed", [5, pytest.param(6, marks=pytest.mark.sweep)])
async def test_a_server_with_its_dependencies_survives_two_periods_with_faults(seed: int) -> None:
    result = await trial(seed, Plan("Test10", tuple(FAULTS), ("lag", "replace", "delete", "deleted_in_use")))
    assert not result.problems, "\n".join([*result.story, *result.problems])
