"""Classifies a pass as at rest, working or failing, which selects its share of the rate limit.

`cloud.scheduler` uses the result, and explains why the rate is shared.

An object works while it is new, edited or being deleted. An object at rest needs no turn, because one listing serves
many objects.
"""

from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.failed_reads import has_failed_read
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.failure_rules import DELETE_RULES, WRITE_RULES
from hooks.aruba.model.phases import Phase

_FAILURE_RULES = (*WRITE_RULES.values(), *DELETE_RULES.values())
_FAILURE_REASONS = frozenset({"CreateOutcomeUnknown", *(rule.reason for rule in _FAILURE_RULES)})
_WAITING_REASONS = frozenset({"DependencyNotReady", "DependencyInUse", "InUse"})
"""Reasons that mean a failure only together with a backoff. Otherwise the object waits for another object."""


def rate_limit_identity(ctx: Context) -> Requester:
    return Requester(ctx.parent.metadata.namespace or "", ctx.path or "", _classify_last_pass(ctx))


def _classify_last_pass(ctx: Context) -> Activity:
    """Classifies the object by its status. An object that was just edited counts as working, even if it was failing."""
    if ctx.edited or ctx.reconcile_requested:
        return Activity.WORKING
    if has_failed_read(ctx.previous.raw):
        return Activity.FAILING
    ready = ctx.previous.condition("Ready")
    reason = str(ready.get("reason"))
    waits = reason in _WAITING_REASONS and ctx.previous.next_attempt is None
    if ctx.previous.phase == Phase.FAILED or (reason in _FAILURE_REASONS and not waits):
        return Activity.FAILING
    return Activity.AT_REST if ready.get("status") == "True" and ctx.goal is Goal.KEEP else Activity.WORKING
