"""`history`: prints the revisions that a Component has kept."""

import json
from argparse import Namespace
from collections.abc import Sequence
from itertools import pairwise

from hooks.cli.components.revisions import current_revision, list_revisions, require_history
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.component_lookup import find_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import message_of
from hooks.cli.output.formatting import MAX_CELL_LENGTH, format_table, print_message, print_stderr
from hooks.common.text import one_line
from hooks.common.times import format_time
from hooks.component.model.gate import waiting_release
from hooks.component.model.status import Revision

_GAPS_NOTE = "note: some numbers are missing, because those revisions changed no object or never became ready"


def run(args: Namespace) -> int:
    return run_with_objects("history", args, print_history, only_components=True)


async def print_history(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    component = require_history(await find_component(objects.cluster, args.names, namespace))
    entries, current = list_revisions(component), current_revision(component)
    if args.output == "json":
        dumped = [entry.model_dump(mode="json", exclude_none=True) | {"inUse": entry is current} for entry in entries]
        print(json.dumps({"revisions": dumped}, indent=2))
        return 0
    rows: list[tuple[str, ...]] = [("REVISION", "READY AT", "SOURCE", "CHART", "OBJECTS", "STATE", "CHANGES")]
    for entry in entries:
        ready_at, state = format_time(entry.readyAt) if entry.readyAt else "", "in use" * (entry is current)
        changes = _describe_changes(entry)
        cells = (entry.revision, ready_at, entry.sourceRevision or "", entry.chart or "", entry.objects, state, changes)
        rows.append(tuple(one_line(str(cell), MAX_CELL_LENGTH) for cell in cells))
    print(*format_table(rows, gap=2), sep="\n", flush=True)
    if _has_gaps(entries):
        print_stderr("history", _GAPS_NOTE)
    for condition in component.status.conditions:
        if condition.status != "True" or waiting_release(component.raw):
            print()
            message = for_cluster(message_of(component.raw), args)
            print_message(message.with_cause(f"{condition.reason}: {message.cause}"))
    return 0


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
