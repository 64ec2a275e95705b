"""Describes the difference between the running and the waiting revision, as text and as data.

The data is complete. The text leaves out only large schemas of CRDs, the content of removed objects, and the unchanged
lines of long texts. It shortens no value, and each line of a value gets a prefix, so that it cannot pass for a field.
"""

import json
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from hooks.cli.commands.confirm.field_changes import Action, FieldChange, Value
from hooks.cli.commands.confirm.object_changes import ManifestChange
from hooks.cli.output.yaml_output import as_yaml
from hooks.cli.previews.output import PlanReport, Verbatim
from hooks.common.kube_types.objects import Raw
from hooks.component.model.diff import format_replacement, quote_if_ambiguous
from hooks.component.model.kinds import CRD
from hooks.component.model.redaction import REDACTED
from hooks.component.model.secret_fields import parts_of

MAX_SCHEMA_FIELDS = 200
"""More fields of a CRD's schema would push the rest of the release out of the terminal."""
_SCHEMA_FIELD = re.compile(r"spec\.versions\[[^]]*\]\.schema\.(?!.*\.default\b)")
"""Defaults do not count, because the API server writes them into objects."""
_SIGNS = {Action.NEW: "+", Action.CHANGED: "~", Action.REMOVED: "-", Action.UNCHANGED: " "}
_FIELD_INDENT = " " * 8
_CONTEXT_LINES = 2
_MASKED = f"{REDACTED} replaces the data of Secrets, and each value that comes from a Secret or equals its data"


class Difference(NamedTuple):
    title: str
    waiting: int
    """The number of the waiting revision."""
    running: int | None = None
    """The number of the revision with which it is compared, if any."""
    changes: Sequence[ManifestChange] | None = None
    """None if the content is hidden."""
    names: Sequence[str] = ()
    """The operator's list of changes, which replaces the hidden content."""
    notes: Sequence[str] = ()
    role: Raw | None = None
    """The Role with which the user would see more."""


def report_difference(difference: Difference) -> PlanReport:
    changes = difference.changes or ()
    notes = list(difference.notes)
    if any(field.is_masked for change in changes for field in change.fields):
        notes.insert(0, _MASKED)
    lines = [difference.title, *(f"    {name}" for name in difference.names)]
    lines += _format_section("Objects", [change for change in changes if not change.events])
    lines += _format_section("Helm hooks", [change for change in changes if change.events])
    lines += ["", *(f"Note: {note}" for note in notes)]
    if difference.role:
        lines += ["", *map(Verbatim, as_yaml([difference.role]).splitlines()), ""]
    data = {
        "running": difference.running,
        "waiting": difference.waiting,
        "contentHidden": difference.changes is None,
        "objects": list(map(_change_as_json, changes)),
        "notes": notes,
        "role": difference.role,
    }
    has_changes = any(change.action is not Action.UNCHANGED for change in changes)
    return PlanReport(lines, _summarize(difference.changes), data, has_changes, succeeds=True)


def _summarize(changes: Sequence[ManifestChange] | None) -> str:
    if changes is None:
        return "The content of this release is hidden"
    counts = Counter[Action](change.action for change in changes if change.action is not Action.UNCHANGED)
    parts = [", ".join(f"{action}: {counts[action]}" for action in Action if counts[action]) or "no manifest differs"]
    if running := sum(change.runs for change in changes):
        parts.append(f"Helm hooks that run: {running}")
    if folded := sum(_has_large_schema(change) for change in changes):
        parts.append(f"CRDs whose schema only -o json shows: {folded}")
    return "; ".join(parts)


def _format_section(title: str, changes: Sequence[ManifestChange]) -> Iterator[str]:
    if changes:
        yield f"  {title}"
    for change in changes:
        remarks = list(change.remarks)
        if change.events:
            remarks[:0] = [", ".join(change.events), "runs in this release" if change.runs else "does not run now"]
        yield f"    {change.action:<9}  {change.key}" + (f"  ({'; '.join(remarks)})" if remarks else "")
        if change.events or change.action is not Action.REMOVED:
            yield from (Verbatim(_FIELD_INDENT + line) for line in _format_fields(change))


def _has_large_schema(change: ManifestChange) -> bool:
    is_shown_crd = change.key[:2] == CRD and (bool(change.events) or change.action is not Action.REMOVED)
    return is_shown_crd and sum(1 for field in change.fields if _SCHEMA_FIELD.match(field.path)) > MAX_SCHEMA_FIELDS


def _format_fields(change: ManifestChange) -> Iterator[str]:
    fields = change.fields
    if _has_large_schema(change):
        fields = [field for field in fields if not _SCHEMA_FIELD.match(field.path)]
    is_whole = any(field.action is Action.UNCHANGED for field in fields)
    for field in fields:
        yield from _format_field(field, is_whole=is_whole)
    if left_out := len(change.fields) - len(fields):
        yield f"! {left_out} fields of the schema are not shown here. To see them, pass -o json"


def _format_field(field: FieldChange, *, is_whole: bool) -> Iterator[str]:
    """With `is_whole`, a text keeps all its unchanged lines."""
    sign = _SIGNS[field.action]
    values = [value for value in (field.old, field.new) if value]
    if any(_needs_lines(value.shown) for value in values):
        yield f"{sign} {field.path}:"
        yield from _format_lines(_split(field.old), _split(field.new), is_whole=is_whole)
    elif field.action is Action.CHANGED:
        old_text, new_text = (_format_value(value.shown) for value in values)
        yield from format_replacement(field.path, old_text, new_text)
    else:
        yield f"{sign} {field.path}: {_format_value(values[-1].shown)}"


def _needs_lines(shown: Any) -> bool:
    """A list gets a line for each item if JSON would have to escape a character, as in a script among `args`."""
    if isinstance(shown, list):
        return "\\" in _format_value(shown)
    return isinstance(shown, str) and "\n" in shown


def _format_value(shown: Any) -> str:
    return quote_if_ambiguous(shown) if isinstance(shown, str) else json.dumps(shown, ensure_ascii=False)


def _split(value: Value | None) -> list[Value]:
    """Returns the lines of a value. In a list, a dash marks the first line of each item, as in YAML."""
    if value is None:
        return []
    if not isinstance(value.shown, list):
        return _split_part(value.raw, value.shown)
    lines = []
    for raw, shown in zip(value.raw, value.shown, strict=True):
        for number, line in enumerate(_split_part(raw, shown)):
            marker = "  " if number else "- "
            lines.append(Value(marker + line.raw, marker + line.shown))
    return lines


def _split_part(raw: Any, shown: Any) -> list[Value]:
    """Only a line feed ends a line, as in a shell. Other line breaks are printed as escape sequences."""
    raw_text, shown_text = parts_of([raw, shown])
    raw_lines, shown_lines = raw_text.split("\n"), shown_text.split("\n")
    if len(raw_lines) != len(shown_lines):  # a secret spans several lines
        raw_lines = [raw_text] * len(shown_lines)
    return list(map(Value, raw_lines, shown_lines))


def _format_lines(old: Sequence[Value], new: Sequence[Value], *, is_whole: bool) -> Iterator[str]:
    """Compares the raw lines, so that a hidden line is marked if it changes."""
    if all(not lines or not lines[-1].raw for lines in (old, new)):  # both end with a line feed
        old, new = old[:-1], new[:-1]
    matcher = SequenceMatcher(None, [line.raw for line in old], [line.raw for line in new])
    for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        texts = [line.shown for line in new[new_start:new_end]]
        if tag == "equal":
            yield from (f"      {text}" for text in texts) if is_whole else _format_context(texts)
        else:
            yield from (f"    - {line.shown}" for line in old[old_start:old_end])
            yield from (f"    + {text}" for text in texts)


def _format_context(texts: Sequence[str]) -> list[str]:
    lines = [f"      {text}" for text in texts]
    left_out = len(lines) - 2 * _CONTEXT_LINES
    if left_out > 1:
        lines[_CONTEXT_LINES:-_CONTEXT_LINES] = [f"    … {left_out} unchanged lines"]
    return lines


def _change_as_json(change: ManifestChange) -> Raw:
    return {
        "action": change.action,
        "group": change.key.group,
        "kind": change.key.kind,
        "namespace": change.key.namespace,
        "name": change.key.name,
        "hook": {"events": change.events, "runs": change.runs} if change.events else None,
        "remarks": change.remarks,
        "fields": list(map(_field_as_json, change.fields)),
    }


def _field_as_json(field: FieldChange) -> Raw:
    """A side that lacks the field is left out, because null is a value too."""
    data: Raw = {"path": field.path, "action": field.action, "hidden": field.is_masked}
    if field.old and field.action is not Action.UNCHANGED:
        data["old"] = field.old.shown
    if field.new:
        data["new"] = field.new.shown
    return data
