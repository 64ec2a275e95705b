"""Tries the takeover of a Helm release in a plan, and finds the values with which it changes nothing."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterator, Sequence
from math import inf
from typing import Any, NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.components import open_planner
from hooks.cli.previews.manifests import CannotPlan
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.model.diff import changed_fields
from hooks.component.planning.changes import ChangeVerb
from hooks.component.planning.offline import read_manifests
from hooks.component.render.job import is_large_number
from hooks.component.render.pool import Worker


class TakeoverTrial(NamedTuple):
    objects: Sequence[Raw]
    """What was planned. The Component is last."""
    obstacle: str = ""
    differences: float = 0
    """The number of fields that would change, or infinity if the plan ends early."""
    unchecked: str = ""
    """Why there is no plan."""
    is_rendered: bool = True


async def try_takeover(objects: Sequence[Raw], cluster: CommandClient, worker: Worker) -> TakeoverTrial:
    """A plan sends its writes as dry runs."""
    meta = objects[-1]["metadata"]
    try:
        async with open_planner(cluster, worker) as planner:
            plans = await planner.plan(read_manifests([(meta["name"], item) for item in objects]), meta["namespace"])
    except CannotPlan as error:
        return TakeoverTrial(objects, unchecked="; ".join(error.args))
    plan, redact = next(plan for plan in plans if plan.name.name == meta["name"]), planner.redactor.redact_message
    if not plan.possible:
        return TakeoverTrial(objects, unchecked=redact(plan.obstacles[0].cause))
    if not plan.is_complete:
        causes = redact(". ".join(message.cause for message in plan.obstacles))
        return TakeoverTrial(objects, causes, inf, is_rendered=plan.is_rendered)
    fields = sum(len(changed_fields(item.before, item.after)) for item in plan.changes if item.before and item.after)
    if plan.takeover_obstacle:
        return TakeoverTrial(objects, redact(plan.takeover_obstacle.cause), fields)
    others = [f"{change.verb} {change.key}" for change in plan.changes if change.verb is not ChangeVerb.ADOPT]
    return TakeoverTrial(objects, f"The takeover would {list_first(others)}" if others else "", fields)


async def fit_numbers(values: Raw, attempt: Callable[[Raw], Awaitable[TakeoverTrial]]) -> TakeoverTrial:
    """Returns the best trial, with the large numbers as strings where that avoids a change.

    Helm prints 20260101 from --set as it is, but from a file, as the operator does, in the form 2.0260101e+07. Its
    record does not tell the two apart.
    """
    plain, quoted = await attempt(values), set(_large_numbers(values))
    if not plain.obstacle or not quoted:
        return plain
    best = await attempt(_quote(values, quoted))
    for path in sorted(quoted):
        if not best.obstacle:
            break
        if (trial := await attempt(_quote(values, quoted - {path}))).differences < best.differences:
            best, quoted = trial, quoted - {path}
    return best if not best.obstacle or best.differences < plain.differences else plain


def _large_numbers(value: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    if is_large_number(value):
        yield path
    for key, item in value.items() if isinstance(value, dict) else enumerate(value if isinstance(value, list) else ()):
        yield from _large_numbers(item, (*path, str(key)))


def _quote(value: Any, paths: Collection[tuple[str, ...]], path: tuple[str, ...] = ()) -> Any:
    if isinstance(value, dict):
        return {key: _quote(item, paths, (*path, key)) for key, item in value.items()}
    if isinstance(value, list):
        return [_quote(item, paths, (*path, str(index))) for index, item in enumerate(value)]
    return str(value) if path in paths else value
