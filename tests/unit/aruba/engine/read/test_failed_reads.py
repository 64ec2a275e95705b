"""A failed read changes the status only if no replica can read, and only a later reading ends the failure."""

from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.engine.act.stale_calls import is_at_rest
from hooks.aruba.engine.decide.objections import Objection, ObjectionEffect
from hooks.aruba.engine.decide.rate_class import rate_limit_identity
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.lookup.freshness import fresh_since_by_id, fresh_since_by_tag
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.failed_reads import UNREADABLE, after_failed_read, after_successful_read
from hooks.aruba.engine.report.reply import build_reply
from hooks.aruba.model.asker import Activity
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.schedules.observe import CloudCopies
from hooks.aruba.schedules.report import agree_on_status
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.results import KubeFailure
from tests.unit.aruba.engine.builders import NOW, time_ago
from tests.unit.aruba.engine.deletions import CLOUD_DOWN, assessment_of, context_of, deleted, obj

READY = {"type": "Ready", "status": "True", "reason": "Available", "observedGeneration": 1}
UNKNOWN = {**READY, "status": "Unknown"}


def unreadable(status, seconds_ago):
    return {"type": UNREADABLE, "status": status, "lastTransitionTime": time_ago(seconds_ago)}


def summary(status):
    """Returns the status of Ready, and the status and the time of CloudUnreadable."""
    found = condition_of(status, UNREADABLE)
    return condition_of(status, "Ready")["status"], found.get("status"), found.get("lastTransitionTime")


@pytest.mark.parametrize(
    ("stored", "is_urgent", "expected", "needs_confirmation"),
    [
        ([], False, ("True", "True", time_ago(0)), True),
        ([unreadable("True", 14)], False, ("True", "True", time_ago(14)), True),
        ([unreadable("True", 15)], False, ("Unknown", "True", time_ago(15)), False),
        ([unreadable("False", 14)], False, ("True", "False", time_ago(14)), False),
        ([unreadable("False", 15)], False, ("True", "True", time_ago(0)), True),
        ([unreadable("True", -3600)], False, ("Unknown", "True", time_ago(-3600)), False),  # a wrong clock
        ([unreadable("False", 1)], True, ("Unknown", "True", time_ago(0)), False),
        ([unreadable("True", 1)], True, ("Unknown", "True", time_ago(1)), False),
    ],
)
def test_a_failure_shows_once_it_is_confirmed(stored, is_urgent, expected, needs_confirmation):
    agreed = after_failed_read({"conditions": [READY, *stored]}, {"conditions": [UNKNOWN]}, NOW, is_urgent=is_urgent)
    assert (summary(agreed.status), agreed.needs_confirmation) == (expected, needs_confirmation)


@pytest.mark.parametrize("is_urgent", [False, True])
def test_a_failure_that_an_earlier_release_has_reported_causes_no_write(is_urgent):
    stored = {"conditions": [UNKNOWN]}
    assert after_failed_read(stored, stored, NOW, is_urgent=is_urgent) == (stored, False)


@pytest.mark.parametrize(
    ("stored", "expected"),
    [
        ([], ("True", None, None)),
        ([unreadable("True", 5)], ("True", "False", time_ago(0))),
        ([unreadable("False", 5)], ("True", "False", time_ago(5))),
    ],
)
def test_a_success_is_recorded_only_after_a_failure(stored, expected):
    assert summary(after_successful_read({"conditions": [READY, *stored]}, {"conditions": [READY]}, NOW)) == expected


def test_the_condition_keeps_its_position():
    stored = {"conditions": [unreadable("False", 5), READY]}
    assert after_successful_read(stored, stored, NOW) == stored


def with_conditions(raw, *conditions):
    raw["status"]["conditions"] += [READY, *conditions]
    return raw


@pytest.mark.parametrize(("fresh_since", "resource_id"), [(fresh_since_by_id, "id"), (fresh_since_by_tag, "")])
@pytest.mark.parametrize(
    ("conditions", "status", "max_age"),
    [
        ([unreadable("True", 5)], {}, 4),
        ([unreadable("True", 0)], {}, 0),
        ([unreadable("True", 50)], {"readFailure": f"{time_ago(3)} digest"}, 2),
        ([], {"readFailure": f"{time_ago(3)} digest"}, 2),  # from an earlier release
    ],
)
def test_a_reading_must_start_after_the_failure(fresh_since, resource_id, conditions, status, max_age):
    raw = obj("VPC", resourceID=resource_id, cloudState="Active", phaseStartTime=time_ago(90), **status)
    raw["metadata"]["annotations"]["arubacloud.com/create-pending"] = f"{time_ago(86400)} vpc-uid"
    assert fresh_since(context_of(with_conditions(raw, *conditions))) == NOW - timedelta(seconds=max_age)


def test_the_passes_that_confirm_a_failure_use_the_rate_of_failing_objects():
    ctx = context_of(with_conditions(obj("VPC"), unreadable("True", 1)))
    assert rate_limit_identity(ctx).activity is Activity.FAILING


@pytest.mark.parametrize(("status", "expected"), [("True", False), ("False", True)])
def test_a_pass_that_ends_a_failure_is_not_at_rest(status, expected):
    """Only a pass at rest may reply without checking that its call is not stale."""
    assessment = assessment_of(with_conditions(obj("VPC"), unreadable(status, 1)))
    assert is_at_rest(Step.DONE, assessment) is expected


def test_a_schedule_keeps_its_advice_until_the_failure_is_confirmed():
    stored = {"message": "A copy has no object", "details": {"advice": []}, "conditions": [READY]}
    facts = SimpleNamespace(cloud=CloudCopies(is_unread=True))
    agreed = agree_on_status(stored, {"message": "The cloud cannot be read", "conditions": [READY]}, facts, NOW)
    assert agreed.status["details"] == stored["details"]


def failed_pass(raw, failure=CLOUD_DOWN):
    assessment = assessment_of(raw, state=ResourceState.UNREACHABLE)
    return replace(assessment, observation=Observation(ResourceState.UNREACHABLE, failure=failure))


def shows_failure(assessment, step=Step.WAIT, outcome=Done()):  # noqa: B008 - a tuple cannot change
    status = build_reply(step, assessment, outcome, NOW).status
    return status.get("readFailure") != assessment.previous.raw.get("readFailure")


def test_a_first_failure_of_a_new_object_shows_at_once():
    assert shows_failure(failed_pass(with_conditions(obj("VPC", resourceID="", phase="Creating"))))
    recovered = with_conditions(obj("VPC", resourceID="", phase="Creating"), unreadable("False", 1))
    assert not shows_failure(failed_pass(recovered))


@pytest.mark.parametrize(("succeeded_after", "expected"), [(1, "False"), (-1, "True")])
def test_a_recorded_success_counts_until_the_next_read_is_due(succeeded_after, expected):
    raw = with_conditions(obj("VPC", cloudState="Active"))
    age = (NOW - fresh_since_by_id(context_of(raw))).total_seconds() - succeeded_after
    assert age > 15  # a newer success counts in any case
    raw["status"]["conditions"].append(unreadable("False", age))
    reply = build_reply(Step.WAIT, failed_pass(raw), Done(), NOW)
    assert summary(reply.status)[:2] == ("True", expected)


def test_a_failure_that_shows_already_is_updated_at_once():
    assert shows_failure(failed_pass(with_conditions(obj("VPC", readFailure=f"{time_ago(3)} digest"))))


def test_a_step_is_recorded_at_once_unless_kubernetes_has_refused_it():
    assessment = failed_pass(with_conditions(obj("VPC", phase="Creating")))
    assert not shows_failure(assessment)
    assert shows_failure(assessment, Step.CLAIM)
    assert not shows_failure(assessment, Step.CLAIM, KubeFailure("refused", permanent=True))


def test_a_block_of_the_deletion_is_recorded_at_once():
    assessment = failed_pass(with_conditions(deleted("VPC")))
    assert not shows_failure(assessment)
    block = Objection(effect=ObjectionEffect.BLOCK, text="it is protected", reason="DeletionBlocked")
    assert shows_failure(replace(assessment, all_objections=(block,)))


def test_the_confirmation_respects_a_throttle():
    assessment = failed_pass(with_conditions(obj("VPC")), CLOUD_DOWN._replace(retry_after=20))
    assert build_reply(Step.WAIT, assessment, Done(), NOW).resyncAfterSeconds == 20


def test_a_confirmed_failure_is_retried_at_the_usual_interval():
    assessment = failed_pass(with_conditions(obj("VPC"), unreadable("True", 20)))
    assert build_reply(Step.WAIT, assessment, Done(), NOW).resyncAfterSeconds == 15


def test_a_throttled_read_of_a_ready_object_causes_no_write():
    raw = with_conditions(obj("VPC"))
    reply = build_reply(Step.WAIT, failed_pass(raw, Failure(Cause.THROTTLED, "too many requests")), Done(), NOW)
    assert reply.status == raw["status"]


def test_a_pass_without_a_lookup_ends_no_failure():
    raw = with_conditions(obj("VPC"), unreadable("True", 5))
    reply = build_reply(Step.WAIT, assessment_of(raw, state=ResourceState.NOT_CHECKED), Done(), NOW)
    assert condition_of(reply.status, UNREADABLE)["status"] == "True"
