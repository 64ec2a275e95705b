"""Searches exhaustively for faults in how objects find resources by name: with all rules, and without each in turn.

Databases and their users have no tags, so an object finds its resource by name. A `Scenario` runs with up to `depth`
disturbances, such as a kill, or a *person* who takes the name in the console. The *fence* is the patch before a POST.
"""

from __future__ import annotations

from unittest.mock import AsyncMock

import pytest

from hooks.aruba.engine.act import adopt, create, delete
from hooks.aruba.engine.observe.ownership import owners
from hooks.aruba.engine.observe.preflight import name_checks
from hooks.aruba.model.by_name import ByName  # its method `live` derives an ID for a resource that has none
from tests.properties.exploration import only_exhaustive  # marks a case that only `make exhaustive` runs
from tests.properties.name_protocol import Scenario, search

DATABASE, USER = Scenario(), Scenario("DBaaSUser")  # the default kind is DBaaSDatabase
NO_CHECK = AsyncMock(return_value=None)  # replaces a check, which then never objects
# Two objects with the same name in the cloud. `services` has the DBaaS of each.
SAME_SERVICE, TWO_SERVICES = Scenario(services=("one", "one"), depth=1), Scenario(services=("one", "two"), depth=1)
SCENARIOS = [DATABASE, USER, SAME_SERVICE, SAME_SERVICE._replace(kind="DBaaSUser"), TWO_SERVICES]
AT_ANY_DISTANCE = [DATABASE._replace(max_distance=None), USER._replace(max_distance=None)]  # between two disturbances


@pytest.mark.parametrize("scenario", [*SCENARIOS, *map(only_exhaustive, AT_ANY_DISTANCE)], ids=str)
async def test_no_resource_from_the_console_is_changed_and_no_own_resource_is_left_behind(scenario: Scenario) -> None:
    runs, violation = await search(scenario)
    assert violation is None
    assert runs > 50  # the search did not end early


def live_with_id_ignoring(part: str):
    """Returns `ByName.live` with an ID that does not depend on the path, or on the creation date."""
    real_live = ByName.live

    def live(shape, path, body):
        found = real_live(shape, path, body)
        same = real_live(shape, "", body) if part == "path" else real_live(shape, path, body | {"creationDate": None})
        return found._replace(body={**found.body, "metadata": found.body["metadata"] | {"id": same.id}})

    return live


RULES = {
    "the path is part of the ID": (TWO_SERVICES, ByName, "live", live_with_id_ignoring("path")),
    "the creation date is part of the ID": (DATABASE, ByName, "live", live_with_id_ignoring("date")),
    "the older object has priority": (SAME_SERVICE, name_checks, "_has_priority", lambda *_: False),
    "the name is free just before the fence": (USER, create, "check_name_free", NO_CHECK),
    "the resource is the same just before the DELETE": (DATABASE, delete, "check_name_not_reused", NO_CHECK),
    "adopted data does not count as created": (DATABASE, adopt, "creation_tag", lambda ctx, _live: ctx.owner_tag),
    "an own resource was created near the time of the POST": (USER, owners, "fits_attempt_time", lambda *_: True),
}
"""For each rule: a scenario that needs it, and the arguments of `monkeypatch.setattr` that remove it."""


@pytest.mark.core
@pytest.mark.parametrize("rule", RULES)
async def test_without_a_rule_the_search_finds_a_violation(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
    scenario, *patch = RULES[rule]
    monkeypatch.setattr(*patch)
    _, violation = await search(scenario)
    assert violation is not None
