"""Chooses the rule for a failure, and the time of the next attempt (protocol §13).

The pauses stay below a minute while a replacement has a service down.
"""

from datetime import datetime
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.model.annotations import RESOURCE_ACCOUNT, recorded_value
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.failure_rules import DELETE_RULES, HOUR, KEY_CHANGED, MINUTE, WRITE_RULES, FailureRule
from hooks.common.reconcile import requeue
from hooks.common.text import capitalize

QUICK_RETRY_PERIOD = 5 * MINUTE
"""How long after its first refusal a request is repeated quickly, whatever the error says."""
QUICK_RETRY = 50.0
"""Seconds until such a retry. The rest of a minute is left for the reads before the request."""
FIRST_RETRY_IF_INVALID = 15.0


def describe_duration(seconds: float) -> str:
    """Returns a rounded duration such as `5 minutes`."""
    for unit, length in (("hour", HOUR), ("minute", MINUTE), ("second", 1.0)):
        if seconds >= length:
            count = round(seconds / length)
            return f"{count} {unit}{'s' if count != 1 else ''}"
    return "a second"


MAX_BACKOFF_BY_REASON = MappingProxyType(
    {row.reason: row.max_backoff for cause, row in WRITE_RULES.items() if cause is not Cause.NOT_VISIBLE}
)
"""The maximum backoff after a failed create or change, by the reason in the status."""


def rule_for(ctx: Context, failure: Failure, deleting: bool) -> FailureRule:
    rule = (DELETE_RULES if deleting else WRITE_RULES)[failure.cause]
    advice = failure.advice or advise_on_changed_key(ctx, failure) or rule.advice
    return rule._replace(reason=failure.reason or rule.reason, advice=advice)


def advise_on_changed_key(ctx: Context, failure: Failure) -> str:
    """Returns the advice if the API key that has failed is not the one that has worked before, else an empty string.

    The new key may be another customer's, so nobody should grant it more. A new object has only the records of the
    objects that it refers to. A key that may only read replaces the record in the status, but not that of the create.
    """
    if not failure.account:
        return ""
    accounts = {ctx.previous.account, *(other.status.get("account") for other in ctx.references.objects)}
    if failure.lacks_permission:
        accounts.add(recorded_value(ctx.parent.metadata, RESOURCE_ACCOUNT))
    if accounts <= {failure.account, "", None}:
        return ""
    return f"{capitalize(ctx.api_key_label)} {KEY_CHANGED}"


class Retry(NamedTuple):
    """When a failed request is repeated."""

    delay: float
    refused_since: datetime | None
    """When the cloud first refused the request; None if this failure is no refusal."""


def plan_retry(ctx: Context, failure: Failure, rule: FailureRule, began: datetime | None) -> Retry:
    """Returns when to repeat a request. The delay grows from the first refusal, or else from `began`.

    The cloud's errors do not tell reliably whether their cause will pass. So every refused request is repeated within
    a minute at first, and for as long as a replacement has a service down. Only `Retry-After` overrides that.
    """
    is_invalid = failure.cause is Cause.SEMANTIC and ctx.goal is Goal.KEEP
    refused_since = _refused_since(ctx, rule, is_invalid) if 400 <= failure.status < 500 else None
    elapsed = (ctx.now - (refused_since or began or ctx.now)).total_seconds()
    if is_invalid:
        delay = min(max(FIRST_RETRY_IF_INVALID, elapsed), rule.max_backoff) if refused_since else rule.max_backoff
    else:
        delay = requeue.backoff(elapsed, ctx.parent.metadata.uid, rule.max_backoff)
    if ctx.is_down or (refused_since and elapsed < QUICK_RETRY_PERIOD):
        delay = min(delay, QUICK_RETRY)
    return Retry(max(delay, failure.retry_after or 0.0), refused_since)


def _refused_since(ctx: Context, rule: FailureRule, is_invalid: bool) -> datetime:
    """Returns when the cloud first refused the request. An edit or a first validation error resets that time."""
    is_new = ctx.edited or (is_invalid and ctx.previous.condition("Ready").get("reason") != rule.reason)
    return ctx.now if is_new else min(ctx.previous.refused_since or ctx.now, ctx.now)
