"""Describes the plan for Aruba Cloud: one entry for each object and action, then the problems and the totals."""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from types import MappingProxyType
from typing import Any

from hooks.aruba.planning import FinalStatus, PlannedAction
from hooks.aruba.planning.simulation import PlanVerb
from hooks.cli.connection.cluster import meta, path_name
from hooks.cli.previews.manifests import RefusedManifest
from hooks.cli.previews.output import Highlight, PlanReport, Risk, prefixed, remedies_of
from hooks.cli.previews.warnings import ObjectWarning, format_warnings
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw

SIGNS = MappingProxyType({PlanVerb.ADD: "+", PlanVerb.CHANGE: "~", PlanVerb.DESTROY: "-"})
"""The prefix of a line, for the verbs that change the cloud."""
MAX_VALUE_LENGTH = 90
"""Characters of a new resource's value in the text."""


def build_report(
    planned: Sequence[PlannedAction],
    outcomes: Sequence[FinalStatus],
    notes: Sequence[Message | str] = (),
    refusals: Sequence[RefusedManifest] = (),
    warnings: Sequence[ObjectWarning] = (),
) -> PlanReport:
    entries, stuck = _build_entries(planned), [result for result in outcomes if not result.done]
    counts = Counter(entry["action"] for entry in entries)
    lines: list[Message | str] = [line for entry in entries for line in _format_entry(entry)]
    for result in stuck:
        headline = f"! {result.kind} {result.path} would be {result.phase or 'Pending'}, not {result.goal}"
        lines += [headline, prefixed("    ", result.message)]
    problems = [
        {
            **_identity(result),
            "phase": result.phase,
            "message": str(result.message),
            "remedies": remedies_of(result.message),
        }
        for result in stuck
    ]
    for manifest, message in refusals:
        lines += [f"! {manifest['kind']} {path_name(manifest)} would be refused by the API server", f"    {message}"]
        identity = {"kind": manifest["kind"], "namespace": meta(manifest)["namespace"], "name": meta(manifest)["name"]}
        problems.append({**identity, "phase": "Refused", "message": message, "remedies": []})
    lines += format_warnings(warnings)
    lines += [prefixed("Note: ", note) for note in notes]
    totals = ", ".join(f"{counts[verb]} to {verb}" for verb in PlanVerb if counts[verb] or verb in SIGNS)
    observed = sum(outcome.is_observed for outcome in stuck)
    unmanaged = sum(len(warning.unmanaged) for warning in warnings)
    has_changes = bool(entries or observed or unmanaged)
    summary = f"Plan: {totals}." if has_changes else "No changes."
    unconfirmed = sum(outcome.after_confirmation and outcome.done for outcome in outcomes)
    if outcomes:
        goals = " or ".join(sorted({outcome.goal for outcome in outcomes}))
        summary += f" {len(outcomes) - len(stuck) - unconfirmed} of {len(outcomes)} objects would be {goals}"
        summary += f", and {unconfirmed} only after a confirmation." if unconfirmed else "."
    suspended = [_identity(outcome) for outcome in outcomes if outcome.is_suspended]
    delayed = sum("afterResume" in entry for entry in entries)
    if suspended:
        summary += f" Suspended objects: {len(suspended)}."
    if observed:
        summary += f" Objects whose changes the mode observe prevents: {observed}."
    if unmanaged:
        summary += f" Cloud resources that no manifest declares: {unmanaged}."
    if warnings:
        summary += f" Objects with a warning: {len(warnings)}."
    if delayed:
        summary += f" Changes that happen only after a resume: {delayed}."
    summary += f" {len(refusals)} would be refused." * bool(refusals)
    data = {
        "changes": entries,
        "problems": problems,
        "warnings": [warning.as_json() for warning in warnings],
        "suspended": suspended,
        "notes": list(map(str, notes)),
        "remedies": remedies_of(*notes),
        "summary": {verb: counts[verb] for verb in PlanVerb},
    }
    lines = [*lines, ""] if lines else []
    highlights = tuple(_find_highlights(planned))
    report = PlanReport(lines, summary, data, has_changes, not problems, highlights, scope="In Aruba Cloud")
    return report._replace(waits_for_resume=bool(delayed), asks=any(outcome.asks for outcome in outcomes))


def _find_highlights(planned: Sequence[PlannedAction]) -> Iterator[Highlight]:
    added = {(step.kind, step.path) for step in planned if step.verb is PlanVerb.ADD}
    for step in planned:
        subject = f"{step.item} of {step.kind} {step.path}" if step.item else f"{step.kind} {step.path}"
        if step.irreversible:
            yield Highlight(Risk.HOLDS_DATA if step.after_confirmation else Risk.DELETES_DATA, subject)
        elif step.item:
            if _adds_item(planned, step):
                yield Highlight(Risk.REPLACES, subject)
        elif step.verb is PlanVerb.DESTROY and (step.warnings or (step.kind, step.path) in added):
            yield Highlight(Risk.REPLACES, subject)
        elif step.irreversible_fields and (step.kind, step.path) not in added:
            yield Highlight(Risk.IRREVERSIBLE, subject)


def _adds_item(planned: Sequence[PlannedAction], removal: PlannedAction) -> bool:
    """Says whether the list that loses an item gets a new item too, as when a node pool is renamed."""
    prefix = removal.item.partition("[")[0] + "["
    own = (step for step in planned if (step.kind, step.path) == (removal.kind, removal.path))
    items = (field for step in own for field in step.fields if field.name.startswith(prefix))
    return any(field.name.endswith("]") and field.old is None for field in items)


def _identity(item: PlannedAction | FinalStatus) -> Raw:
    namespace, _, name = item.path.partition("/")
    return {"kind": item.kind, "namespace": namespace, "name": name}


def _build_entries(planned: Sequence[PlannedAction]) -> list[Raw]:
    """Joins the steps of an object. The changes that complete a new resource are part of its creation."""
    entries: dict[tuple[str, str, PlanVerb, int], Raw] = {}
    for position, step in enumerate(planned):
        destroys = step.verb is PlanVerb.DESTROY  # each destruction has an entry of its own, so that it is counted
        entry = None if destroys else entries.get((step.kind, step.path, PlanVerb.ADD, 0))
        if entry is None:
            empty = {"action": step.verb, **_identity(step), "remark": step.remark, "fields": {}, "calls": []}
            entry = entries.setdefault((step.kind, step.path, step.verb, position if destroys else 0), empty)
            for field in step.fields:
                entry["fields"].setdefault(field.name, {"old": field.old})["new"] = field.new
        flags = {
            "irreversible": step.irreversible,
            "afterResume": step.after_resume,
            "afterConfirmation": step.after_confirmation,
        }
        entry |= {name: True for name, is_set in flags.items() if is_set}
        if step.irreversible_fields and entry["action"] is not PlanVerb.ADD:
            entry["irreversibleFields"] = [*entry.get("irreversibleFields", ()), *step.irreversible_fields]
        if step.warnings:
            entry["warnings"] = list(dict.fromkeys((*entry.get("warnings", ()), *step.warnings)))
        if step.item:
            entry["item"] = step.item
        if step.call is not None:
            entry["calls"].append(step.call.target)  # without the body, which may contain secrets
    return list(entries.values())


def _format_entry(entry: Raw) -> Iterator[str]:
    remark = f"  ({entry['remark']})" if entry["remark"] else ""
    part = f"{entry['item']} of " if "item" in entry else ""
    yield f"{SIGNS.get(entry['action'], '=')} {part}{entry['kind']} {entry['namespace']}/{entry['name']}{remark}"
    if entry.get("afterResume"):
        yield "    this happens only after a resume"
    if entry.get("afterConfirmation"):
        yield "    this happens only after a confirmation"
    if entry.get("irreversible"):
        yield "    this cannot be undone"
    yield from (f"    {warning}" for warning in entry.get("warnings", ()))
    for name, values in entry["fields"].items():
        new = _format_value(values["new"])
        if entry["action"] is PlanVerb.ADD:
            yield f"    {name}: {new[:MAX_VALUE_LENGTH]}{'…' if new[MAX_VALUE_LENGTH:] else ''}"
        else:
            yield f"    {name}: {_format_value(values['old'])} → {new}"
    yield from (f"    the change of {name} cannot be undone" for name in entry.get("irreversibleFields", ()))


def _format_value(value: Any) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_format_value, value))}]"
    return "(none)" if value is None else value if value and isinstance(value, str) else json.dumps(value)
