"""Reads the history and the live edits of one Component, while the page shows it. Neither has the value of a field."""

from hooks.cli.dashboard.board import Board
from hooks.cli.dashboard.rows import advice_for_page
from hooks.cli.shared.components import component_path
from hooks.cli.shared.live_edits import LiveEdits, find_live_edits
from hooks.cli.shared.object_client import CommandError
from hooks.cli.shared.revisions import current_revision, list_revisions, require_history
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.times import format_time

GONE = "Unknown, because the Component was not found."


async def read_details(board: Board, component: str) -> Raw:
    """Returns the JSON of both sections. `component` is `NAMESPACE/NAME`, and must be on the board."""
    is_shown = component and any(row.component == component for row in board.rows())
    raw = await board.cluster.get(component_path(*component.split("/"))) if is_shown else None
    if raw is None or isinstance(raw, KubeFailure):
        unknown = _section([], f"Unknown: {raw.text}" if raw else GONE)
        return {"edits": unknown, "history": unknown}
    return {"edits": _edits_section(await find_live_edits(board.cluster, raw)), "history": _history_section(raw)}


def _edits_section(found: LiveEdits) -> Raw:
    items = [
        {"object": str(edit.key), "change": edit.summary or "deleted", "fate": edit.fate.text, "drift": edit.is_drift}
        for edit in found.edits
    ]
    notes = found.doubts if items or found.doubts else ["No edits were found."]
    return _section(items, *notes) | {"advice": advice_for_page(found.advice)}


def _history_section(raw: Raw) -> Raw:
    try:
        component = require_history(raw)
    except CommandError as error:
        return _section([], str(error))
    current = current_revision(component)
    items = [
        {
            "revision": entry.revision,
            "readyAt": entry.readyAt and format_time(entry.readyAt),
            "inUse": entry is current,
            "description": "; ".join(filter(None, (entry.sourceRevision, entry.chart, entry.changes))),
        }
        for entry in reversed(list_revisions(component))
    ]
    return _section(items, *([] if items else ["No revision has been ready yet."]))


def _section(items: list[Raw], *notes: str) -> Raw:
    return {"items": items, "note": "\n".join(notes)}
