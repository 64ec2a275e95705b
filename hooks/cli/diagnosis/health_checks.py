"""Applies the bundled health checks to the objects of a Component, whether or not the Component itself uses them."""

from collections.abc import Mapping
from typing import NamedTuple

from hooks.cli.diagnosis import remedies
from hooks.cli.diagnosis.diagnosis import NOT_READY, Candidate, Diagnosis, SearchContext
from hooks.cli.objects.inventory import inventory_of, local_entries
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import capitalize, list_first
from hooks.component.engine.observe.kstatus import ReadinessResult, in_progress
from hooks.component.engine.observe.readiness import assess_with_check, check_input, check_result
from hooks.component.model.component import Component, read_component
from hooks.component.model.health_checks import Rule, bundled_rules, own_rules
from hooks.component.model.spec import ComponentSpec

_PATCH = '{"spec":{"bundledHealthChecks":true}}'


class _Findings(NamedTuple):
    problems: dict[Key, Diagnosis]
    unread: list[str]


async def with_checked_objects(context: SearchContext, obj: ObjectView, diagnosis: Diagnosis) -> Diagnosis:
    """Adds the objects that fail their checks, also those of the healthy Components below this one."""
    findings = _Findings({}, [])
    todo, visited = [obj], {obj.key}
    while todo:
        component = todo.pop()
        await _check_objects(context, component, findings)
        for key in (entry.key for entry in inventory_of(component) if is_component(entry.key)):
            if key not in visited and obj.is_healthy:
                visited.add(key)
                child = await if_readable(context.reader.get_view(key))
                if child and child.is_healthy:
                    todo.append(child)
    problems = findings.problems
    if diagnosis.causes:
        others = (cause for cause in diagnosis.causes if cause.key not in problems)
        return diagnosis._replace(causes=(*others, *problems.values()))
    if findings.unread and diagnosis.is_fine and not problems:
        remark = f"Problems below it are unknown, because you cannot read {list_first(findings.unread)}."
        return diagnosis._replace(steps=Message(remark), is_fine=False)
    return diagnosis.with_problems_below(list(problems.values()))


async def _check_objects(context: SearchContext, obj: ObjectView, findings: _Findings) -> None:
    rules = _rules_for(obj)
    for key, entry in local_entries(obj):
        rule = rules.get((key.group, key.kind))
        if rule is None or entry.is_dropped or entry.reason == "Hook" or not entry.started:
            continue
        try:
            raw = await context.reader.get(key)
        except RequestFailed:
            if not _waits_for_checks(obj):
                findings.unread.append(str(key))
            continue
        if raw is None or is_deleting(raw):
            continue
        found = _assess(context, key, raw, rule)
        if not found.ready:
            phase = "Failed" if found.has_failed_check else NOT_READY
            steps = _next_steps(obj, Candidate(key, raw), found, counts_as_ready=entry.ready)
            findings.problems[key] = Diagnosis(key, phase, message=Message(capitalize(found.text)), steps=steps)


def spec_of(obj: ObjectView) -> ComponentSpec | None:
    component = read_component(obj.raw)
    return component.spec if isinstance(component, Component) else None


def _rules_for(obj: ObjectView) -> Mapping[tuple[str, str], Rule]:
    """Leaves out the kinds with the Component's own expressions. Only the operator has a sandbox for those."""
    own = own_rules(spec_of(obj))
    return {kind: rule for kind, rule in bundled_rules().items() if kind not in own}


def _waits_for_checks(obj: ObjectView) -> bool:
    spec = spec_of(obj)
    return bool(spec and spec.bundledHealthChecks)


def _reports_failures(obj: ObjectView) -> bool:
    spec = spec_of(obj)
    return spec is None or spec.bundledHealthChecks is not False


def _assess(context: SearchContext, key: Key, raw: Raw, rule: Rule) -> ReadinessResult:
    from hooks.component.render.health_checks import evaluate  # noqa: PLC0415 - slow to import

    live = {"apiVersion": f"{key.group}/v1", "kind": key.kind, **raw}  # the items of a list may lack their kind
    [reply] = evaluate(([rule], [(0, check_input(live))]))
    found = assess_with_check(live, rule, check_result(reply), context.reader.objects.cluster.now())
    return found if isinstance(found, ReadinessResult) else in_progress(found.text)


def _next_steps(component: ObjectView, obj: Candidate, found: ReadinessResult, *, counts_as_ready: bool) -> Message:
    describe = remedies.DESCRIBE.advise(obj.subject)
    if not (_waits_for_checks(component) or (found.has_failed_check and _reports_failures(component))):
        return Message("", (describe, remedies.USE_HEALTH_CHECKS.advise(component.subject, patch=_PATCH)))
    if counts_as_ready and component.is_healthy:
        return Message(f"{component.key} shows this after its next reconciliation.", (describe,))
    return Message("", (describe,))
