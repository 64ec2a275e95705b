"""`history`: prints the revisions that a Component has kept, and its approvals."""

import json
from argparse import Namespace
from collections.abc import Iterator, Sequence
from itertools import pairwise

from hooks.cli.components.approval_history import (
    approvals_of,
    approvals_without_entry,
    describe_approvals,
    printable_approval,
)
from hooks.cli.components.revisions import current_revision, list_revisions, require_history
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import find_component, require_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import message_of
from hooks.cli.output.formatting import MAX_CELL_LENGTH, format_table, print_message, print_stderr
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import one_line
from hooks.common.times import format_time
from hooks.component.model.component import Component
from hooks.component.model.gate import waiting_release
from hooks.component.model.status import ApprovalRecord, ApprovalResult, Revision

_GAPS_NOTE = "note: some numbers are missing, because those revisions changed no object or never became ready"
_RELEASED = "released, but the revision has not become ready or has left the history"
_OTHER_RESULTS = {
    ApprovalResult.LOOSENED: "loosened spec.release",
    ApprovalResult.WAITING: "not used yet",
    ApprovalResult.ENDED_BY_SECRET: "not used, because a Secret changed",
    ApprovalResult.ENDED_BY_ROLLBACK: "not used, because of a rollback",
    ApprovalResult.ENDED_BY_CHANGE: "not used, because the release changed",
}


def run(args: Namespace) -> int:
    return run_with_objects("history", args, print_history, only_components=True)


async def print_history(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    raw = await find_component(objects.cluster, args.names, namespace)
    component = require_component(raw) if dig(raw, "status", "approvals") else require_history(raw)
    if args.output == "json":
        print(json.dumps(_as_json(component), indent=2))
        return 0
    entries, other_approvals = list_revisions(component), approvals_without_entry(component)
    if entries or not other_approvals:
        print(*_format_revisions(component), sep="\n", flush=True)
    if entries and other_approvals:
        print("\nOther approvals:")
    if other_approvals:
        print(*_format_approvals(other_approvals), sep="\n", flush=True)
    if _has_gaps(entries):
        print_stderr("history", _GAPS_NOTE)
    for condition in component.status.conditions:
        if condition.status != "True" or waiting_release(component.raw):
            print()
            message = for_cluster(message_of(component.raw), args)
            print_message(message.with_cause(f"{condition.reason}: {message.cause}"))
    return 0


def _as_json(component: Component) -> Raw:
    """Only a Component that has approvals gets the fields `approvals`."""
    current, approvals = current_revision(component), component.status.approvals
    revisions = []
    for entry in list_revisions(component):
        item = entry.model_dump(mode="json", exclude_none=True) | {"inUse": entry is current}
        if approvals:
            item["approvals"] = _dump_approvals(approvals_of(component, entry))
        revisions.append(item)
    if approvals:
        return {"revisions": revisions, "approvals": _dump_approvals(approvals)}
    return {"revisions": revisions}


def _dump_approvals(records: Sequence[ApprovalRecord]) -> list[Raw]:
    return [record.model_dump(mode="json", exclude_none=True) for record in records]


def _format_revisions(component: Component) -> Iterator[str]:
    """The column APPROVAL exists only if a revision has one, and is never cut."""
    entries, current = list_revisions(component), current_revision(component)
    rows = [["REVISION", "READY AT", "SOURCE", "CHART", "OBJECTS", "STATE", "CHANGES"]]
    for entry in entries:
        ready_at, state = format_time(entry.readyAt) if entry.readyAt else "", "in use" * (entry is current)
        changes = _describe_changes(entry)
        cells = (entry.revision, ready_at, entry.sourceRevision or "", entry.chart or "", entry.objects, state, changes)
        rows.append([one_line(str(cell), MAX_CELL_LENGTH) for cell in cells])
    approvals = [describe_approvals(component, entry) for entry in entries]
    if not any(approvals):
        return format_table(rows, gap=2)
    for row, cell in zip(rows, ["APPROVAL", *approvals], strict=True):
        row.insert(-1, cell)
    return format_table(rows, gap=2, movable=2)


def _format_approvals(records: Sequence[ApprovalRecord]) -> Iterator[str]:
    rows = [("REVISION", "SOURCE", "APPROVAL", "RESULT")]
    for record in records:
        source = one_line(record.sourceRevision or "", MAX_CELL_LENGTH)
        result = _OTHER_RESULTS.get(record.result, _RELEASED)
        rows.append((str(record.revision or "-"), source, printable_approval(record), result))
    return format_table(rows, gap=2, movable=2)


def _has_gaps(entries: Sequence[Revision]) -> bool:
    numbers = sorted(entry.revision for entry in entries)
    return any(later - earlier > 1 for earlier, later in pairwise(numbers))


def _describe_changes(entry: Revision) -> str:
    parts = [entry.changes] if entry.changes else []
    if entry.sameAs:
        parts.append(f"same objects since revision {entry.sameAs[0]}")
    if not entry.secret:
        parts.append(f"not stored: {entry.message}")
    return "; ".join(parts)
