"""Reads more about the object that the page has opened: its facts and its `why`, and a Component's history and edits.

Apart from the facts, nothing here has the value of a field.
"""

from hooks.cli.components.approval_history import describe_approvals
from hooks.cli.components.live_edits import LiveEdits
from hooks.cli.components.revisions import current_revision, list_revisions, require_history
from hooks.cli.diagnosis.diagnosis import Diagnosis
from hooks.cli.diagnosis.output import WithFlags, as_paragraphs
from hooks.cli.diagnosis.search import diagnose_objects
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.rows import BoardRow, advice_for_page
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.facts import Fact
from hooks.cli.objects.keys import AnyKey, without_cluster
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time

GONE = "Unknown, because the object was not found."
LOST = "Unknown, because the cluster is lost."


async def read_details(board: Board, component: str, object_id: str = "") -> Raw:
    """Returns the JSON of all sections, for the row with this ID or else for the Component `NAMESPACE/NAME`.

    Only an object on the board is read, whatever the request names.
    """
    row = _find_row(board, component, object_id)
    if row is None:
        return _unknown(GONE) | {"title": _title_of(object_id)}
    about = {"title": str(row.key), "facts": [_fact_as_json(fact) for fact in row.facts.facts]}
    if board.mirror.is_lost:
        return _unknown(LOST) | about
    reader = CachedReader(ObjectClient(board.mirror.cluster, board.mirror.served_kinds, timeout=0))
    # `why` takes only the operators' objects. It reaches the others through their Component, which also knows
    # why an object will be deleted.
    dropped_by = row.dropped_by if object_id else None
    try:
        obj = await reader.get_view(row.listed_by or dropped_by or without_cluster(row.key))
    except RequestFailed as error:
        return _unknown(f"Unknown: {error}") | about
    if obj is None:
        return _unknown(GONE) | about
    diagnoses = await diagnose_objects(reader, [obj])
    details = _unknown("") | about
    if row.component and not object_id:
        diagnosis = diagnoses[obj.key]
        details["edits"] = _edits_section(diagnosis.live_edits or LiveEdits(), board.with_flags)
        details["history"] = _history_section(obj.raw)
        diagnoses[obj.key] = diagnosis._replace(live_edits=None)  # they have their own section
    subject = row.key if row.key in diagnoses and not dropped_by else obj.key
    return details | {"why": _why_section(subject, diagnoses, board.with_flags)}


def _find_row(board: Board, component: str, object_id: str) -> BoardRow | None:
    if object_id:
        return next((row for row in board.rows() if row.id == object_id), None)
    return next((row for row in board.rows() if component and row.component == component), None)


def _title_of(object_id: str) -> str:
    """Returns the usual name for the ID of a row."""
    kind, _, name = object_id.partition("/")
    return f"{kind.partition('.')[0]} {name}".strip()


def _unknown(note: str) -> Raw:
    section = _section([], note)
    return {"title": "", "facts": [], "why": section, "edits": section, "history": section}


def _fact_as_json(fact: Fact) -> Raw:
    value = fact.value
    if isinstance(value, bool):
        value = "yes" if value else "no"
    return {"label": fact.label, "value": f"{value} GB" if fact.field == "sizeGB" else str(value)}


def _why_section(key: AnyKey, diagnoses: dict[AnyKey, Diagnosis], with_flags: WithFlags) -> Raw:
    items = [
        {
            "text": paragraph.message.fitted().cause,
            "advice": advice_for_page(paragraph.message.advice),
            "depth": paragraph.depth,
            "headline": paragraph.is_headline,
        }
        for paragraph in as_paragraphs([key], diagnoses, with_flags)
        if paragraph.message.cause or paragraph.message.advice
    ]
    return _section(items)


def _edits_section(found: LiveEdits, with_flags: WithFlags) -> Raw:
    items = [
        {"object": str(edit.key), "change": edit.summary or "deleted", "fate": edit.fate.text, "drift": edit.is_drift}
        for edit in found.edits
    ]
    notes = found.doubts if items or found.doubts else ["No edits were found."]
    return _section(items, *notes) | {"advice": advice_for_page(map(with_flags, found.advice))}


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
            "description": "; ".join(
                filter(None, (entry.sourceRevision, entry.chart, describe_approvals(component, entry), entry.changes))
            ),
        }
        for entry in reversed(list_revisions(component))
    ]
    return _section(items, *([] if items else ["No revision has been ready yet."]))


def _section(items: list[Raw], *notes: str) -> Raw:
    return {"items": items, "note": "\n".join(notes)}
