"""The table of failures has two rules for every `Cause`: one for a create or a change, and one for a deletion."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import pytest

from hooks.aruba.engine.decide.failures import plan_retry, rule_for
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.failure_rules import DELETE_RULES, WRITE_RULES
from tests.support.time import EPOCH

EXPECTED_RULES = {
    Cause.SEMANTIC: (("ValidationFailed", True, 3600.0), ("DeleteRefused", True, 300.0)),  # an error in the spec
    Cause.NOT_READY: (("DependencyNotReady", False, 300.0), ("DeleteRefused", False, 300.0)),
    Cause.GONE: (("DependencyNotReady", False, 300.0), ("DependencyNotReady", False, 300.0)),
    Cause.CONFLICT: (("Conflict", False, 300.0), ("DeleteRefused", False, 300.0)),
    Cause.TRANSIENT: (("CloudRefused", False, 300.0), ("DeleteRefused", False, 300.0)),  # any other 4xx
    Cause.ACCOUNT: (("AccountOrBilling", False, 300.0), ("AccountOrBilling", False, 300.0)),
    Cause.IN_USE: (("DependencyInUse", False, 30.0), ("InUse", True, 300.0)),  # held by another resource
    Cause.NOT_VISIBLE: (("TenantUnreadable", False, 60.0), ("TenantUnreadable", False, 60.0)),  # the tenant looks empty
    Cause.THROTTLED: (("Throttled", False, 60.0), ("Throttled", False, 60.0)),
    Cause.CREDENTIALS: (("CredentialsUnavailable", False, 120.0), ("CredentialsUnavailable", False, 120.0)),
    Cause.FORBIDDEN: (("Forbidden", False, 300.0), ("Forbidden", False, 300.0)),
    Cause.TECHNICAL: (("ApiUnreachable", False, 25.0), ("ApiUnreachable", False, 25.0)),
    Cause.BUSY: (("Throttled", False, 10.0), ("Throttled", False, 10.0)),  # a limit of the operator itself
}
"""For each cause: the reason, the condition Stalled and the longest backoff of a write, and those of a deletion."""


def test_every_cause_has_a_rule_for_writes_and_a_rule_for_deletions() -> None:
    assert set(EXPECTED_RULES) == set(Cause) == set(WRITE_RULES) == set(DELETE_RULES)


@pytest.mark.parametrize("deleting", [False, True])
@pytest.mark.parametrize("cause", Cause)
def test_a_rule_has_reason_stalled_flag_and_maximum_backoff(cause: Cause, deleting: bool) -> None:
    rule = rule_for(None, Failure(cause, "text"), deleting)
    assert (rule.reason, rule.stalled, rule.max_backoff) == EXPECTED_RULES[cause][deleting]


def test_the_advice_follows_the_text_of_the_failure() -> None:
    assert WRITE_RULES[Cause.SEMANTIC].append_advice("Create failed") == "Create failed. Correct the spec"
    assert WRITE_RULES[Cause.CONFLICT].append_advice("Create failed") == "Create failed"


def test_a_failure_can_override_the_reason_of_its_rule() -> None:
    rule = rule_for(None, Failure(Cause.IN_USE, "text", reason="SnapshotsExist"), deleting=True)
    assert rule == DELETE_RULES[Cause.IN_USE]._replace(reason="SnapshotsExist")


def delay(
    failure: Failure, elapsed: float, goal: Goal = Goal.KEEP, is_down: bool = False, edited: bool = False
) -> float:
    """Returns the delay after a failure that has lasted for `elapsed` seconds. The goal KEEP means no deletion.

    `is_down` means that a replacement which deletes the old resource first is under way; `edited`, a changed spec.
    """
    rule, began = rule_for(None, failure, goal is Goal.DELETE), EPOCH - timedelta(seconds=elapsed)
    previous = SimpleNamespace(refused_since=began, condition=lambda _: {"reason": rule.reason})
    parent = SimpleNamespace(metadata=SimpleNamespace(uid="uid"))
    ctx = SimpleNamespace(now=EPOCH, goal=goal, edited=edited, previous=previous, parent=parent, is_down=is_down)
    return plan_retry(ctx, failure, rule, began).delay  # `parent` is the object; `previous`, its last status


@pytest.mark.parametrize("cause", Cause)
def test_the_backoff_grows_with_the_elapsed_time_up_to_its_maximum(cause: Cause) -> None:
    failure = Failure(cause, "text")
    rule = rule_for(None, failure, deleting=True)
    waits = [delay(failure, elapsed, Goal.DELETE) for elapsed in (0.0, 10.0, 100_000.0)]
    assert 1.6 <= waits[0] < 2.4  # two seconds, with 20% of jitter
    # Half of the elapsed ten seconds, with 20% of jitter.
    assert min(5.0, rule.max_backoff) * 0.8 <= waits[1] <= min(5.0, rule.max_backoff) * 1.2
    assert rule.max_backoff * 0.8 <= waits[2] <= rule.max_backoff * 1.2


@pytest.mark.parametrize("goal", [Goal.KEEP, Goal.DELETE])
@pytest.mark.parametrize("cause", Cause)
def test_every_refusal_is_retried_within_a_minute_at_first(cause: Cause, goal: Goal) -> None:
    assert all(delay(Failure(cause, "text", status=400), elapsed, goal) < 60 for elapsed in range(0, 300, 20))


@pytest.mark.parametrize("cause", Cause)
def test_every_failure_is_retried_within_a_minute_during_a_replacement_that_deletes_first(cause: Cause) -> None:
    assert delay(Failure(cause, "text", status=400), elapsed=100_000, is_down=True) < 60


def test_the_delay_after_a_validation_error_doubles_up_to_an_hour_and_starts_again_after_an_edit() -> None:
    failure = Failure(Cause.SEMANTIC, "text", status=400)
    # The delay is the elapsed time, but at least 15 s, and at most 50 s (QUICK_RETRY) in the first five minutes.
    assert [delay(failure, elapsed) for elapsed in (0, 30, 299, 310, 1240, 9000)] == [15, 30, 50, 310, 1240, 3600]
    assert delay(failure, 9000, edited=True) == 15


@pytest.mark.parametrize(("retry_after", "least", "most"), [(90.0, 90.0, 90.0), (0.5, 1.6, 2.4), (0.0, 1.6, 2.4)])
def test_retry_after_can_lengthen_the_backoff_but_not_shorten_it(retry_after: float, least: float, most: float) -> None:
    assert least <= delay(Failure(Cause.THROTTLED, "text", 429, retry_after=retry_after), 0.0) <= most
