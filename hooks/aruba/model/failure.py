"""`Failure`, the result of a request that did not succeed (protocol §13). It is returned, not raised."""

from enum import Enum
from typing import NamedTuple

from hooks.common.advice import Advice


class Cause(Enum):
    """Classes of failures. `cloud/errors.py` assigns them; `engine/decide/failures.py` defines their consequences."""

    SEMANTIC = "semantic"
    NOT_READY = "not-ready"
    THROTTLED = "throttled"
    CREDENTIALS = "credentials"
    FORBIDDEN = "forbidden"
    GONE = "gone"
    CONFLICT = "conflict"
    TRANSIENT = "transient"
    TECHNICAL = "technical"
    ACCOUNT = "account"
    """The billing service refused the order, although the request may be valid (api §5.5)."""
    IN_USE = "held"
    """Another resource holds something that the request needs, so it was not sent."""
    NOT_VISIBLE = "blind"
    """The project or the whole tenant looks empty, so a missing resource proves nothing."""
    BUSY = "busy"
    """The operator's own limits, such as the deadline of the pass or the rate limit. The request was not sent."""


AFFECT_ALL_REQUESTS = frozenset({Cause.THROTTLED, Cause.CREDENTIALS, Cause.BUSY})
"""Failures of a listing after which a GET would fail too."""

CATEGORY = {Cause.SEMANTIC: "semantic", Cause.TECHNICAL: "technical", Cause.BUSY: "technical"}
"""The Go operator's categories for the message of a condition (go §2.1). The default is `transient`."""


class Failure(NamedTuple):
    """One failed request.

    `text` is the message for users, in one line. `sent` is False if the request never left, or if the API itself says
    that it refused it. Even then a create may have had an effect, so a later lookup must agree. `unexplained`: the API
    refused it without naming a faulty field, as gateways do when they repeat a request that succeeded, or the operator
    has repeated it with a new token. `retry_after` is in seconds.
    """

    cause: Cause
    text: str
    status: int = 0
    title: str = ""
    detail: str = ""
    trace: str = ""
    retry_after: float | None = None
    sent: bool = True
    unexplained: bool = False
    reason: str = ""
    """Replaces the default `Ready.reason` of the class."""
    advice: str = ""
    """Replaces the default advice of the class."""
    fields: tuple[str, ...] = ()
    """The fields of the request that the API names as faulty."""
    remedies: tuple[Advice, ...] = ()
    """The advice that names a command or an annotation."""
    account: str = ""
    """The digest of the API key, if the key was refused or lacks a permission."""

    @property
    def category(self) -> str:
        return CATEGORY.get(self.cause, "transient")

    @property
    def lacks_permission(self) -> bool:
        """Whether this is a 403 without another known cause, such as a quota. That cause would have its own advice."""
        return self.cause is Cause.FORBIDDEN and not self.advice


def incomplete_list(path: str) -> Failure:
    """Returns the failure for a listing that cannot prove what a collection contains."""
    text = f"the list at {path} is incomplete: the number of its `values` differs from its `total`, or is changing"
    advice = "Wait for the next attempt. If the list stays incomplete, the command `probe` shows its response"
    return Failure(Cause.TECHNICAL, text, sent=False, advice=advice)
