"""What passes the gate without an approval, and which templates a later rotation may use. Each case lacks one thing."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.gate.inputs import digest_templates
from hooks.component.controllers.gate.stored import store_waiting
from hooks.component.engine.decide.gate.approvals import is_approved
from hooks.component.engine.decide.gate.passing import has_approved_loosening, release_token, with_current_rules
from hooks.component.engine.decide.handover.gated_givers import GatedGivers, find_gated_givers
from hooks.component.engine.decide.handover.offers import Giver, Offers
from hooks.component.model.gate import Approval
from hooks.component.model.keys import component_key, entry_of
from hooks.component.model.names import DIGEST, PARENT_ROLLBACK, TEST_AT
from hooks.component.model.spec import ReleaseRules
from hooks.component.model.status import ApprovalRecord, ApprovalResult, Operation
from tests.support.component.gate_pass import APPROVAL, CLOSED, FIRST, NOW, OPEN, GatePass, approved

OTHER = component_key("default", "other")
CHANGED = FIRST.next(templates="new", text="2")
ROTATED = FIRST.next(password="second")
DORMANT = FIRST.next(templates="dormant")
"""A commit that renders the same for now."""
ROLLED_BACK = FIRST.operation(rollback={"to": 1})
BY_PARENT = {"labels": {PARENT_ROLLBACK: "1"}}
RESTARTING = ROTATED.next(revision=2, trigger="random")
REVERT = {"operation": CHANGED.operation(), "gate": {"passed": CHANGED.passed}, "running": CHANGED}
"""The cluster has `FIRST` again if `applied` says so."""
REVERTED = FIRST.next(revision=3)
RETURN = REVERT | {"metadata": BY_PARENT, "gate": REVERT["gate"] | {"earlier": [FIRST.released]}}

PASSING = {
    "the same manifests": (GatePass(), DORMANT),
    "a rotation": (GatePass(), ROTATED),
    "a rotation that restarts Pods": (GatePass(continued=ROTATED), RESTARTING),
    "a rotation beside a test that does not run": (GatePass(), replace(ROTATED, test="2")),
    "what has passed already": (GatePass(gate={"passed": CHANGED.passed}), CHANGED),
    "what the cluster has": (GatePass(**REVERT, applied=FIRST), REVERTED),
    "the rollback of a parent": (GatePass(**RETURN), REVERTED),
    "an open window": (GatePass(OPEN), CHANGED),
}
WAITING = {
    "a change": (GatePass(), CHANGED),
    "a closed window": (GatePass(CLOSED), CHANGED),
    "the urgency of another release": (GatePass(CLOSED, metadata=approved("release:other,now")), CHANGED),
    "a change that a lookup causes": (GatePass(), replace(FIRST, text="2")),
    "an unapproved takeover": (GatePass(givers=GatedGivers(OTHER)), DORMANT),
    "an awaited takeover": (GatePass(givers=GatedGivers(awaited=OTHER)), DORMANT),
    "a rotation with new templates": (GatePass(), replace(ROTATED, templates="new")),
    "a rotation with another change": (GatePass(), replace(ROTATED, text="2")),
    "a rotation into another Namespace": (GatePass(), replace(ROTATED, namespace="other")),
    "a rotation during a rollback": (GatePass(operation=ROLLED_BACK), ROTATED),
    "a rotation without stored manifests": (GatePass(running=None), ROTATED),
    "a rotation behind a parent": (GatePass(None, holder=OTHER), ROTATED),
    "a rotation beside a test that runs": (GatePass(spec={"runTests": True}), replace(ROTATED, test="2")),
    "a rotation that selects an annotation": (GatePass(), RESTARTING),
    "a restart beside another change": (GatePass(continued=ROTATED), replace(RESTARTING, text="2")),
    "a restart with unreviewed templates": (
        GatePass(operation=DORMANT.operation(), continued=DORMANT),
        DORMANT.next(trigger="random"),
    ),
    "a new test on request": (
        GatePass(operation=DORMANT.operation(), metadata={"annotations": {TEST_AT: "now"}}),
        DORMANT.next(test="2"),
    ),
    "a commit that changes only a test": (GatePass(), DORMANT.next(test="2")),
    "another release than has passed": (GatePass(gate={"passed": CHANGED.passed}), CHANGED.next(text="3")),
    "the running release after another has passed": (GatePass(gate={"passed": CHANGED.passed}, running=CHANGED), FIRST),
    "the end of a rollback": (GatePass(operation=ROLLED_BACK), DORMANT),
    "what passed before the running release": (GatePass(operation=CHANGED.operation(), running=CHANGED), REVERTED),
    "a revert that changes objects": (GatePass(**REVERT, applied=FIRST, inventory_differs=True), REVERTED),
    "a revert without stored manifests": (GatePass(**REVERT), REVERTED),
    "a revert to other manifests": (GatePass(**REVERT, applied=CHANGED), REVERTED),
    "a revert of an unfinished release": (
        GatePass(**REVERT | {"operation": CHANGED.operation(stage="PreHooks")}, applied=FIRST),
        REVERTED,
    ),
    "a revert after another release has passed": (
        GatePass(**REVERT | {"gate": {"passed": CHANGED.next(text="3").passed}}, applied=FIRST),
        REVERTED,
    ),
    "an earlier release without a rollback": (GatePass(**RETURN | {"metadata": {}}), REVERTED),
    "a parent's rollback to something new": (GatePass(**RETURN), REVERTED.next(templates="other")),
    "a lookup during a parent's rollback": (
        GatePass(metadata=BY_PARENT, gate={"earlier": [FIRST.released]}),
        replace(FIRST, text="2"),
    ),
}


@pytest.mark.parametrize(("gate", "version"), PASSING.values(), ids=PASSING)
async def test_it_passes(gate, version):
    assert (await gate.run(version)).passes


@pytest.mark.parametrize(("gate", "version"), WAITING.values(), ids=WAITING)
async def test_it_waits(gate, version):
    assert not (await gate.run(version)).passes


RESTORED = {"passed": None}
NEW_GATE = {"passed": None, "rules": None}
TEMPLATES = {
    "no approval": (GatePass(), DORMANT, "reviewed"),
    "a closed window": (GatePass(CLOSED), DORMANT, "reviewed"),
    "an open window": (GatePass(OPEN), DORMANT, "dormant"),
    "a new gate": (GatePass(gate=NEW_GATE), DORMANT, "dormant"),
    "a restore": (GatePass(gate=RESTORED), FIRST, "reviewed"),
    "a commit after a restore": (GatePass(gate=RESTORED), DORMANT, ""),
    "a revert with new templates": (GatePass(**REVERT, applied=FIRST), REVERTED.next(templates="dormant"), "new"),
}


@pytest.mark.parametrize(("gate", "version", "expected"), TEMPLATES.values(), ids=TEMPLATES)
async def test_a_render_without_changes_gets_its_templates_accepted_only_by_a_review_or_an_open_gate(
    gate, version, expected
):
    decision = await gate.run(version)
    assert (decision.passes, decision.templates) == (True, expected)
    assert version.released not in decision.gate.earlier or expected == version.templates


async def test_a_new_gate_does_not_accept_the_templates_of_a_new_release():
    assert not (await GatePass(gate=NEW_GATE).run(replace(ROTATED, templates="new"))).passes


async def test_an_approval_in_an_open_window_is_still_needed_for_new_templates():
    gate = GatePass(APPROVAL | OPEN)
    gate.metadata = approved(gate.token(DORMANT))
    assert (await gate.run(DORMANT)).templates == "reviewed"


async def test_a_release_that_has_passed_is_stored_in_a_place_of_its_own():
    assert (await GatePass(OPEN).run(CHANGED)).gate.passed.digest == "new"


async def test_the_approval_of_another_release_is_no_consent_to_delete_data():
    gate = GatePass(OPEN, metadata=approved("release:other,PersistentVolumeClaim/default/data@1"))
    assert (await gate.run(CHANGED)).gate.consent == ()


def approved_for_window(**fields) -> GatePass:
    """`CHANGED` has its approval, and waits for the window."""
    gate = GatePass(APPROVAL | CLOSED, **{"stored": {2: CHANGED}} | fields)
    token = gate.token(CHANGED)
    gate.gate = {"waiting": {"processingDigest": "", "token": token, "next": {"revision": 2, "inputs": "new"}}}
    gate.metadata = approved(token)
    return gate


async def test_an_approval_does_not_extend_to_the_templates_of_a_later_commit():
    decision = await approved_for_window().run(replace(CHANGED, templates="dormant"))
    assert (decision.passes, decision.templates) == (False, "new")


@pytest.mark.parametrize(("found", "is_stored_again"), [(CHANGED, False), (CHANGED.next(text="3"), True)])
async def test_the_approver_never_sees_manifests_that_a_lost_pass_has_stored(found, is_stored_again):
    gate = approved_for_window()
    ports = Mock(releases=Mock(find=AsyncMock(return_value=found.stored._replace(operation=found.operation()))))
    ports.revisions.write = AsyncMock(return_value="digest")
    operation = Operation.model_validate(CHANGED.operation())
    desired = Mock(operation=operation, prepare_stored=AsyncMock(return_value=CHANGED.stored))
    _, shown = await store_waiting(Mock(component=gate.component, ports=ports), desired, gate.token(CHANGED))
    assert (shown.objects, ports.revisions.write.called) == (CHANGED.stored.objects, is_stored_again)


def test_the_same_manifests_get_another_token_in_each_later_revision():
    component, operation = GatePass().component, Operation.model_validate(FIRST.operation())
    statuses = [{}, {"revision": 5}, {"operation": operation.model_copy(update={"revision": 2})}]
    later = (component._replace(status=component.status.model_copy(update=status)) for status in statuses)
    assert len({release_token(each, operation) for each in later}) == len(statuses)


@pytest.mark.parametrize("result", ApprovalResult)
def test_only_an_approval_that_was_used_lets_a_revision_take_objects(result):
    component, record = GatePass().component, ApprovalRecord(revision=2, at=NOW, result=result)
    assert not is_approved(component, 2)
    component = component._replace(status=component.status.model_copy(update={"approvals": (record,)}))
    assert is_approved(component, 2) == (not result.name.startswith(("WAITING", "ENDED")))
    assert not is_approved(component, 3)


def digest_of(values=b"1", variable="1", annotation="1", path="1", timeout="1m", queries=()):
    gate = GatePass(metadata={"annotations": {"team": annotation}}, spec={"path": path, "timeout": timeout})
    secrets = Mock(values=[("map", values)], secret_origins=(), variables={"a": variable}, secret_variables=())
    inputs = Mock(secrets=secrets, source=Mock(status=Mock(artifact=None)))
    return digest_templates(gate.component, inputs, Mock(files="1", queries=queries))[0]


@pytest.mark.parametrize("change", [{"values": b"2"}, {"variable": "2"}, {"path": "2"}])
def test_inputs_that_come_from_no_secret_count_as_templates(change):
    assert digest_of(**change) != digest_of()


@pytest.mark.parametrize("change", [{"annotation": "2"}, {"timeout": "2m"}])
def test_the_rest_of_the_component_counts_as_templates_if_they_read_it(change):
    assert digest_of(**change) == digest_of()
    assert digest_of(**change, queries=[("component",)]) != digest_of(queries=[("component",)])


@pytest.mark.parametrize(
    ("changes", "fields", "remains"),
    [
        ({}, {}, True),
        ({"text": "3"}, {}, False),
        ({"templates": "dormant"}, {}, False),
        ({"revision": 3}, {}, False),
        ({}, {"stored": {}}, False),
    ],
)
async def test_an_approval_outlasts_only_a_rotation(changes, fields, remains):
    gate = approved_for_window(**fields)
    decision = await gate.run(replace(CHANGED, password="second", **changes))
    assert (decision.token == gate.token(CHANGED)) == remains


@pytest.mark.parametrize("rules", [None, APPROVAL])
@pytest.mark.parametrize("windows", [OPEN, CLOSED])
async def test_a_taker_without_windows_waits_for_those_of_the_giver(rules, windows):
    gate = GatePass(rules, givers=GatedGivers(OTHER, rules=ReleaseRules.model_validate(windows)))
    gate.metadata = approved(gate.token(CHANGED))
    assert (await gate.run(CHANGED)).passes == (windows is OPEN)


@pytest.mark.parametrize("is_dropped", [True, False])
def test_a_giver_that_waits_for_its_taker_has_released_only_what_it_drops(is_dropped):
    key = Key("", "ConfigMap", "default", "a")
    giver = GatePass().component
    giver = giver._replace(status=giver.status.model_copy(update={"operation": None}))
    owner = Giver(giver, waiting_drops=[entry_of(key)] if is_dropped else [], waits_for_taker=True)
    live = {key: {"metadata": {"annotations": {DIGEST: "same"}}}}
    found = find_gated_givers({key: SimpleNamespace(digest="same")}, {key: owner}, live, Offers({key: "giver"}))
    assert (found.needing_approval is None) == is_dropped


@pytest.mark.parametrize(
    ("before", "wanted", "expected"),
    [
        (APPROVAL, None, APPROVAL),
        (CLOSED, None, CLOSED),
        (CLOSED, OPEN, CLOSED),
        (CLOSED, APPROVAL, APPROVAL | CLOSED),
        (CLOSED, {"windows": [{"schedule": "never", "duration": "1h"}]}, CLOSED),
        (None, {"windows": [{"schedule": "never", "duration": "1h"}]}, None),
        (CLOSED, APPROVAL | CLOSED, APPROVAL | CLOSED),
    ],
)
def test_stricter_rules_take_effect_at_once_and_looser_ones_do_not(before, wanted, expected):
    component = GatePass(wanted, gate={"rules": before}).component
    assert with_current_rules(component, Approval()).rules == (expected and ReleaseRules.model_validate(expected))
    assert not has_approved_loosening(component, Approval())
