"""Describes the plan for Aruba Cloud: one entry for each object and action, then the problems and the totals."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from types import MappingProxyType
from typing import Any

from hooks.aruba.planning import Outcome, Planned
from hooks.aruba.planning.play import Verb
from hooks.cli.plan.output import Report
from hooks.meta.objects import Raw

SIGNS = MappingProxyType({Verb.ADD: "+", Verb.CHANGE: "~", Verb.DESTROY: "-"})
"""The other verbs leave the cloud as it is."""
LONGEST = 90
"""Characters of a new resource's value in the text."""


def report(planned: Sequence[Planned], outcomes: Sequence[Outcome], notes: Sequence[str] = ()) -> Report:
    entries, stuck = _entries(planned), [one for one in outcomes if not one.done]
    counts = Counter(entry["action"] for entry in entries)
    lines = [line for entry in entries for line in _lines(entry)]
    for one in stuck:
        lines += [f"! {one.kind} {one.path} would be {one.phase or 'Pending'}, not {one.goal}", f"    {one.message}"]
    lines += [f"Note: {note}" for note in notes]
    totals = ", ".join(f"{counts[verb]} to {verb}" for verb in Verb if counts[verb] or verb in SIGNS)
    summary = f"Plan: {totals}." if entries else "No changes."
    if outcomes:
        goals = " or ".join(sorted({outcome.goal for outcome in outcomes}))
        summary += f" {len(outcomes) - len(stuck)} of {len(outcomes)} objects would be {goals}."
    data = {
        "changes": entries,
        "problems": [{**_identity(one), "phase": one.phase, "message": one.message} for one in stuck],
        "notes": list(notes),
        "summary": {verb: counts[verb] for verb in Verb},
    }
    return Report([*lines, ""] if lines else [], summary, data, bool(entries), not stuck)


def _identity(one: Planned | Outcome) -> Raw:
    namespace, _, name = one.path.partition("/")
    return {"kind": one.kind, "namespace": namespace, "name": name}


def _entries(planned: Sequence[Planned]) -> list[Raw]:
    """Joins the steps of an object. The changes that complete a new resource are part of its creation."""
    entries: dict[tuple[str, str, Verb], Raw] = {}
    for one in planned:
        entry = entries.get((one.kind, one.path, Verb.ADD))
        if entry is None:
            empty = {"action": one.verb, **_identity(one), "remark": one.remark, "fields": {}, "calls": []}
            entry = entries.setdefault((one.kind, one.path, one.verb), empty)
            for field in one.fields:
                entry["fields"].setdefault(field.name, {"old": field.old})["new"] = field.new
        if one.irreversible:
            entry["irreversible"] = True
        if one.call is not None:
            entry["calls"].append(one.call.target)  # without the body, which may contain secrets
    return list(entries.values())


def _lines(entry: Raw) -> Iterator[str]:
    remark = f"  ({entry['remark']})" if entry["remark"] else ""
    yield f"{SIGNS.get(entry['action'], '=')} {entry['kind']} {entry['namespace']}/{entry['name']}{remark}"
    if entry.get("irreversible"):
        yield "    this cannot be undone"
    for name, values in entry["fields"].items():
        new = _shown(values["new"])
        if entry["action"] is Verb.ADD:
            yield f"    {name}: {new[:LONGEST]}{'…' if new[LONGEST:] else ''}"
        else:
            yield f"    {name}: {_shown(values['old'])} → {new}"


def _shown(value: Any) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_shown, value))}]"
    return "(none)" if value is None else value if value and isinstance(value, str) else json.dumps(value)
