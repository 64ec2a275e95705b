"""The table of failures has a rule for every class, for creation and change and for deletion (protocol §13)."""

from __future__ import annotations

import pytest

from hooks.aruba.engine.decide.failures import DELETE_RULES, WRITE_RULES, backoff, rule_for
from hooks.aruba.model.failure import Cause, Failure

ROWS = {
    Cause.SEMANTIC: (("ValidationFailed", True, 3600.0), ("DeleteRefused", True, 300.0)),
    Cause.NOT_READY: (("DependencyNotReady", False, 300.0), ("DeleteRefused", False, 300.0)),
    Cause.GONE: (("DependencyNotReady", False, 300.0), ("DependencyNotReady", False, 300.0)),
    Cause.CONFLICT: (("Conflict", False, 300.0), ("DeleteRefused", False, 300.0)),
    Cause.TRANSIENT: (("CloudRefused", False, 300.0), ("DeleteRefused", False, 300.0)),
    Cause.ACCOUNT: (("AccountOrBilling", False, 300.0), ("AccountOrBilling", False, 300.0)),
    Cause.IN_USE: (("DependencyInUse", False, 30.0), ("InUse", True, 300.0)),
    Cause.NOT_VISIBLE: (("TenantUnreadable", False, 60.0), ("TenantUnreadable", False, 60.0)),
    Cause.THROTTLED: (("Throttled", False, 60.0), ("Throttled", False, 60.0)),
    Cause.CREDENTIALS: (("CredentialsUnavailable", False, 120.0), ("CredentialsUnavailable", False, 120.0)),
    Cause.FORBIDDEN: (("Forbidden", False, 300.0), ("Forbidden", False, 300.0)),
    Cause.TECHNICAL: (("ApiUnreachable", False, 25.0), ("ApiUnreachable", False, 25.0)),
    Cause.BUSY: (("Throttled", False, 10.0), ("Throttled", False, 10.0)),
}


def test_both_tables_have_a_rule_for_every_class() -> None:
    assert set(ROWS) == set(Cause) == set(WRITE_RULES) == set(DELETE_RULES)


@pytest.mark.parametrize("deleting", [False, True])
@pytest.mark.parametrize("cause", Cause)
def test_a_rule_has_reason_stalled_flag_and_maximum_backoff(cause: Cause, deleting: bool) -> None:
    row = rule_for(Failure(cause, "text"), deleting)
    assert (row.reason, row.stalled, row.max_backoff) == ROWS[cause][deleting]


def test_the_advice_follows_the_text_of_the_failure() -> None:
    assert WRITE_RULES[Cause.SEMANTIC].append_advice("Create failed") == "Create failed. Correct the spec"
    assert WRITE_RULES[Cause.CONFLICT].append_advice("Create failed") == "Create failed"


def test_a_failure_can_override_the_reason_of_its_rule() -> None:
    held = rule_for(Failure(Cause.IN_USE, "text", reason="SnapshotsExist"), deleting=True)
    assert held == DELETE_RULES[Cause.IN_USE]._replace(reason="SnapshotsExist")


@pytest.mark.parametrize("cause", Cause)
def test_the_backoff_grows_with_the_elapsed_time_up_to_its_maximum(cause: Cause) -> None:
    failure = Failure(cause, "text")
    row = rule_for(failure, deleting=True)
    waits = [backoff(failure, row, elapsed, "uid", max_if_invalid=False) for elapsed in (0.0, 10.0, 100_000.0)]
    assert 1.6 <= waits[0] < 2.4
    assert min(5.0, row.max_backoff) * 0.8 <= waits[1] <= min(5.0, row.max_backoff) * 1.2
    assert row.max_backoff * 0.8 <= waits[2] <= row.max_backoff * 1.2


def test_an_invalid_spec_is_retried_only_at_the_maximum_backoff() -> None:
    failure = Failure(Cause.SEMANTIC, "text")
    assert backoff(failure, rule_for(failure, deleting=False), 0.0, "uid", max_if_invalid=True) == 3600.0
    other = Failure(Cause.NOT_READY, "text")
    assert backoff(other, rule_for(other, deleting=False), 0.0, "uid", max_if_invalid=True) < 2.4


@pytest.mark.parametrize(("asked", "least", "most"), [(50.0, 50.0, 50.0), (0.5, 1.6, 2.4), (0.0, 1.6, 2.4)])
def test_retry_after_can_lengthen_the_backoff_but_not_shorten_it(asked: float, least: float, most: float) -> None:
    failure = Failure(Cause.THROTTLED, "text", retry_after=asked)
    assert least <= backoff(failure, rule_for(failure, deleting=False), 0.0, "uid", max_if_invalid=False) <= most
