"""Faults that the campaign must find. Each takes one guard out of the operator, by replacing a function."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import timedelta
from pkgutil import resolve_name
from typing import Any, NamedTuple
from unittest.mock import patch

from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.dependents import Dependents
from hooks.aruba.engine.observe.ownership import Ownership
from hooks.aruba.model.annotations import CreateMark
from tests.properties.campaign.plan import SETS, plan_of
from tests.support.time import EPOCH


class Planted(NamedTuple):
    function: str
    """`module:name`, below the package of its operator unless it begins with `hooks.`."""
    returns: Callable[..., Any]
    """Receives the true result and the positional arguments, and returns the wrong result."""
    finding: str
    """A pattern for what the campaign must report. A mere crash is no finding."""
    likely: str
    """Words of the plans that are tried first. They only save time."""


SEARCHED = range(1, 1001)
"""More seeds than the CI's campaign has. The test runs the one that notices a fault also without that fault."""
HARM = "twins|left over|not all gone"
"""A resource exists twice, or has lost its object. In a project, it then also keeps the project from going."""
PLANTED = {
    "the fence records no attempt": Planted("model.annotations:mark_attempt", lambda *_: {}, HARM, "slow_post restart"),
    "a create is repeated within its window": Planted(
        "model.annotations:CreateAttempt.mark",
        lambda mark, *_: CreateMark.EXPIRED if mark is CreateMark.RECENT else mark,
        HARM,
        "lost_call lag",
    ),
    "a lost mark is not restored": Planted(
        "engine.decide.step:_is_mark_lost", lambda *_: False, "not all", "replace bad_answer"
    ),
    "a refusal counts before listings can disagree": Planted(
        "model.annotations:listing_delay", lambda *_: timedelta(0), HARM, "done_but_refused lag"
    ),
    "a request without a response counts as not sent": Planted(
        "cloud.errors:connection_failure", lambda failure, *_: failure._replace(sent=False), HARM, "lost_call lag"
    ),
    "the error of a gateway counts as a refusal": Planted(
        "cloud.errors:classify_response", lambda failure, *_: failure._replace(sent=False), HARM, "done_but_refused lag"
    ),
    "the client repeats any failed write": Planted(
        "cloud.errors:is_connect_error", lambda *_: True, HARM, "done_but_refused"
    ),
    "a rejected token is kept": Planted("cloud.errors:is_unauthorized", lambda *_: False, "not all", "revoked"),
    "nobody looks for the owner tag": Planted(
        "engine.observe.resource:_match_by_tag", lambda *_: None, HARM, "done_but_refused"
    ),
    "an old listing proves absence": Planted(
        "engine.observe.freshness:fresh_since_by_tag",
        lambda since, *_: since and EPOCH,
        f"{HARM}|not all Active",
        "lost_call lag project",
    ),
    "a new resource that is not shown yet counts as gone": Planted(
        "engine.decide.step:_is_absence_trusted", lambda *_: True, HARM, "lag delete"
    ),
    "every 404 is believed": Planted("engine.observe.not_found:confirm_not_found", lambda *_: None, HARM, "wrong_key"),
    "the account of a resource is forgotten": Planted(
        "engine.observe.not_found:_recorded_account", lambda *_: "", HARM, "wrong_key project"
    ),
    "the owner tag alone proves ownership": Planted(
        "engine.observe.ownership:ownership_of",
        lambda whose, ctx, live: Ownership.OURS if ctx.owner_tag in live.tags else whose,
        "a copy|not all Active",
        "copied_in_console address",
    ),
    "a resource without tags is given up": Planted(
        "engine.observe.ownership:_ownership_of_recorded",
        lambda whose, _, live: whose if live.tags else Ownership.OTHERS,
        "not all|left over",
        "tags_removed",
    ),
    "a restored cluster acts": Planted(
        "engine.decide.step:restrict_step", lambda _, step, *__: step, "a restored copy", "second_cluster"
    ),
    "a deletion does not wait for a create in flight": Planted(
        "engine.decide.step:_decide_delete",
        lambda step, s: Step.DONE if s.resource.name == "NOT_FOUND" else step,
        HARM,
        "delete lag project",
    ),
    "a write trusts the hook call": Planted(
        "engine.act.stale_calls:check_before_write", lambda *_: None, "deleted although protected", "regret project"
    ),
    "children are not deleted": Planted(
        "engine.observe.dependents:list_dependents", lambda *_: Dependents(), "not all gone", "key"
    ),
    "users do not hold a deletion": Planted(
        "engine.observe.dependents:_sort_dependents",
        lambda found, *_: found._replace(users=(), outside_users=()),
        "taken from its server",
        "deleted_in_use server",
    ),
}


def seeds_for(fault: Planted) -> list[int]:
    """Returns the seeds to try: first those with the likely words, few other faults and few objects."""

    def rank(seed: int) -> tuple[int, bool, int]:
        plan = plan_of(seed)
        missing = set(fault.likely.split()) - {plan.objects, *plan.faults, *plan.extras}
        return len(missing), SETS[plan.objects] < 50, len(set(plan.faults))

    return sorted((seed for seed in SEARCHED if plan_of(seed).objects not in ("groups", "managed", "resize")), key=rank)


@contextmanager
def planted(fault: Planted, operator: str = "aruba") -> Iterator[None]:
    """Replaces the function in all modules that have imported it. Raises an error if it no longer exists."""
    resolve_name(f"hooks.{operator}.operator")  # a module that is imported later would keep the replacement
    real = resolve_name(fault.function if fault.function.startswith("hooks.") else f"hooks.{operator}.{fault.function}")

    def wrong(*given: Any, **named: Any) -> Any:
        return fault.returns(real(*given, **named), *given)

    async def wrong_later(*given: Any, **named: Any) -> Any:
        return fault.returns(await real(*given, **named), *given)

    places = [module for name, module in sys.modules.items() if name.startswith("hooks.")]
    places.append(resolve_name(f"{real.__module__}:{real.__qualname__.rpartition('.')[0]}"))  # the class of a method
    replacement = wrong_later if inspect.iscoroutinefunction(real) else wrong
    with ExitStack() as stack:
        for place in places:
            if vars(place).get(real.__name__) is real:
                stack.enter_context(patch.object(place, real.__name__, replacement))
        yield
