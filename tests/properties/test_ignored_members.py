"""The cloud may accept a request and ignore any member. The object then corrects it, reports it, or cannot know.

The simulator's quirk `ignored` does that. `ignored_members` runs it for each member of each kind, in a create and in a
change. The members come from the operator's requests, so a new field needs at most a value in `ignored_values`.
"""

from __future__ import annotations

import pytest

from tests.properties.ignored_members import KINDS_WITH_BODY, Outcome, Scenario, field_of, prepared_trials, run_kind
from tests.properties.ignored_values import IMPLIED_FIELDS
from tests.support.kinds import KINDS


def carrying_field(kind: str, name: str) -> str:
    """Returns the field that `field_of` names for this field's member. The sources of user data share one member."""
    field = KINDS[kind].by_name[name]
    mark = field.confidential or field.variables
    return field_of(kind, f"properties.{mark.path}") or name if mark else name


@pytest.mark.every_kind("CloudServer", "DBaaS", "Subnet")
@pytest.mark.parametrize("kind", KINDS_WITH_BODY)
async def test_an_ignored_member_is_corrected_or_reported_unless_the_reference_lists_it(kind: str) -> None:
    declared, cases = KINDS[kind], await run_kind(kind)
    assert [case for case in cases if case.problem] == []
    unknown = {case.field for case in cases if case.outcome is Outcome.UNKNOWN}
    assert unknown == {carrying_field(kind, name) for name in declared.unconfirmable}, "correct `may_be_absent`"
    effective = [case for case in cases if case.outcome is not Outcome.NO_EFFECT]
    sent = {carrying_field(kind, f.name) for f in declared.fields if f.at or f.confidential}  # there is one region
    sent -= IMPLIED_FIELDS.get(kind, set())
    assert sent <= {case.field for case in effective}, "add a value to tests/properties/ignored_values.py"
    assert declared.mutable <= {case.field for case in effective if case.request_type == "change"}


@pytest.mark.core
@pytest.mark.parametrize(
    ("scenario", "member", "outcome"),
    [
        (Scenario("Subnet", {"dhcp": {"dns": ["192.0.2.53"]}}), "properties.dhcp.dns", Outcome.REPORTED),
        (Scenario("Snapshot", {}), "properties.volume", Outcome.REPORTED),
        (Scenario("SecurityRule", {}), "metadata.name", Outcome.REPORTED),
    ],
    ids=["empty-list", "source", "name"],
)
async def test_an_ignored_member(scenario: Scenario, member: str, outcome: Outcome) -> None:
    async with prepared_trials(scenario.kind, scenario) as trials:
        case = await trials.run_case(scenario, member, await trials.run_reference(scenario))
    assert (case.outcome, case.problem) == (outcome, "")
