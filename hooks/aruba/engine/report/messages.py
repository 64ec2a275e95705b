"""Formats the parts of messages that several reports share."""

from collections.abc import Iterator
from typing import Any

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.differences.diff import PendingChange, compared_values
from hooks.aruba.engine.observe.differences.values import value_pairs
from hooks.aruba.model.kind import Action, Rotate
from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import raw_at
from hooks.common.text import one_line

EXPIRED_NOTE = (
    "its scheduled time has passed, so it no longer runs: set a later time in the spec, or delete this object"
)
ORPHANED_PREFIX = "The resource is kept in the cloud, because "


def format_value(value: Any) -> str:
    """Returns a value of a spec or of the cloud for a message."""
    if isinstance(value, frozenset) and value:
        return one_line("[" + ", ".join(sorted(map(str, value))) + "]", 400)
    if isinstance(value, bool):
        return str(value).lower()
    return "none" if value in (None, frozenset()) else one_line(str(value), 200)


def describe_change(assessment: Assessment, change: PendingChange, live: Live) -> str:
    """Returns what a request does, such as `change spec.sizeGB 50 → 80` or `attach BlockStorage default/data`."""
    if isinstance(change.change, Action):
        return " and ".join(_describe_attachments(assessment, change))
    rotations = [pending.change for pending in assessment.diff.changes if isinstance(pending.change, Rotate)]
    if isinstance(change.change, Rotate):
        return f"set the current value of spec.{change.change.field}"
    desired, actual = compared_values(assessment, live)
    fields = assessment.kind.by_name
    pairs = (pair for name in change.fields for pair in value_pairs(fields[name], actual[name], desired[name]))
    sent = (pair for pair in pairs if pair[0] not in change.postponed)
    values = (f"spec.{name} {format_value(old)} → {format_value(new)}" for name, old, new in sent)
    suffix = "".join(
        f" and set the current value of spec.{rotation.field}" for rotation in rotations if not rotation.name
    )
    return f"change {', '.join(values)}{suffix}"


def _describe_attachments(assessment: Assessment, change: PendingChange) -> Iterator[str]:
    kind = assessment.kind.by_name[change.fields[0]].target_kind
    names = {obj.id.lower(): str(obj) for obj in (*change.detached, *assessment.references.objects)}
    for verb, ids in (("attach", change.add), ("detach", change.remove)):
        if ids:
            yield f"{verb} {', '.join(sorted(names.get(item, f'{kind} {item}') for item in ids))}"


def cloud_reason(assessment: Assessment) -> str:
    """Returns the reason that the cloud gives for a failure of the resource, if any."""
    live, spec = assessment.observation.live, assessment.parent.spec
    has_secret = any(raw_at(spec, field.name) for field in assessment.kind.fields if field.confidential)
    return live.failure_reason(may_quote_secret=has_secret) if live else ""
