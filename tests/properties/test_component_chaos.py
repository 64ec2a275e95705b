"""A small part of the campaign (`make campaign OPERATOR=component`): no fault loses an object or deletes others."""

from __future__ import annotations

import pytest

from tests.properties.component_campaign import trial


@pytest.mark.parametrize("seed", [1, *range(4, 25)])
async def test_components_survive_two_periods_with_faults(seed: int) -> None:
    result = await trial(seed)
    assert not result.problems, "\n".join([*result.story, *result.problems])
