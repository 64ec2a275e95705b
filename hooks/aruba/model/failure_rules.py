"""What each class of failure means: the reason to report, whether a person must act, and the backoff (protocol §13).

`Stalled` is set if the API finds the request invalid, and if something else must be deleted first.
"""

from typing import NamedTuple

from hooks.aruba.model.failure import Cause

MINUTE, HOUR = 60.0, 3600.0
KEY_CHANGED = (
    "has changed. Restore the previous key, or store another key of the same account with the same permissions"
)
PERMISSION_ADVICE = "If the API key is meant to allow this, grant it the missing permission"


class FailureRule(NamedTuple):
    """How the operator reacts to a class of failure."""

    reason: str
    """The reason of the condition Ready."""
    max_backoff: float
    """Seconds after which the request is repeated at the latest."""
    advice: str = ""
    """What a person can do, as a sentence without a full stop."""
    stalled: bool = False
    """Whether a person must act."""

    def append_advice(self, text: str) -> str:
        return f"{text}. {self.advice}" if self.advice else text


WRITE_RULES = {
    Cause.SEMANTIC: FailureRule("ValidationFailed", HOUR, "Correct the spec", stalled=True),
    Cause.NOT_READY: FailureRule("DependencyNotReady", 5 * MINUTE),
    Cause.GONE: FailureRule("DependencyNotReady", 5 * MINUTE),
    Cause.CONFLICT: FailureRule("Conflict", 5 * MINUTE),
    Cause.TRANSIENT: FailureRule("CloudRefused", 5 * MINUTE),
    Cause.ACCOUNT: FailureRule("AccountOrBilling", 5 * MINUTE, "Check the account and its billing"),
    Cause.IN_USE: FailureRule(
        "DependencyInUse", 30.0, "Detach it from that resource, or refer to another object in the spec"
    ),
    Cause.NOT_VISIBLE: FailureRule("TenantUnreadable", MINUTE, "Check the credentials and the API's address"),
    Cause.THROTTLED: FailureRule("Throttled", MINUTE),
    Cause.CREDENTIALS: FailureRule("CredentialsUnavailable", 2 * MINUTE),
    Cause.FORBIDDEN: FailureRule("Forbidden", 5 * MINUTE, PERMISSION_ADVICE),
    Cause.TECHNICAL: FailureRule("ApiUnreachable", 25.0),
    Cause.BUSY: FailureRule("Throttled", 10.0),
}


DELETE_RULES = {
    **WRITE_RULES,
    Cause.SEMANTIC: FailureRule("DeleteRefused", 5 * MINUTE, stalled=True),
    Cause.NOT_READY: FailureRule("DeleteRefused", 5 * MINUTE),
    Cause.CONFLICT: FailureRule("DeleteRefused", 5 * MINUTE),
    Cause.TRANSIENT: FailureRule("DeleteRefused", 5 * MINUTE),
    Cause.IN_USE: FailureRule("InUse", 5 * MINUTE, "Delete the listed resources first", stalled=True),
}
