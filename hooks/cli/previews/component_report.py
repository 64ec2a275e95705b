"""Describes the plans of Components: the changes of each by wave, and what a reviewer must not overlook."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from types import MappingProxyType

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import MOVED_FROM
from hooks.aruba.model.phases import GROUP
from hooks.cli.components.live_edits import LiveEdits
from hooks.cli.objects.views import parse_component
from hooks.cli.previews.output import Highlight, PlanReport, Risk, prefixed, remedies_of
from hooks.cli.previews.remedies import GUARD_BEFORE_MOVE
from hooks.cli.previews.renames import rename_warning
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.pruning.data_loss import DataLoss
from hooks.component.model.diff import NOTHING_KNOWN, KnownChanges, diff_lines
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.redaction import Redactor
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.plan import ComponentPlan

_DIFF_INDENT = " " * 8


def build_report(
    plans: Sequence[ComponentPlan],
    notes: Sequence[str],
    redactor: Redactor,
    edits: Mapping[Key, LiveEdits],
    direct_changes: Sequence[ObjectChange] = (),
    *,
    known: Mapping[Key, KnownChanges] = MappingProxyType({}),
) -> PlanReport:
    """Describes the objects that the user applies and each Component, then the notes and the totals.

    The text leaves out the `known` changes of each object, which another report shows. The data has them.
    """
    remarks: list[Message | str] = [*notes, *(warning for plan in plans for warning in _warn_of_renames(plan))]
    remarks += _warn_of_moves(plans)
    with_edits = [(plan, edits.get(plan.name, LiveEdits())) for plan in plans]
    lines: list[Message | str] = [*_format_direct_changes(direct_changes, redactor)]
    for plan, found in with_edits:
        if plan.is_requested or _has_news(plan, found):
            lines += _format_component(plan, found, redactor, known)
    lines += [prefixed("Note: ", note) for note in remarks]
    changes = [*direct_changes, *(change for plan in plans for change in plan.changes)]
    counts = Counter(change.verb for change in changes)
    unknown = sum(plan.unknown is not None for plan in plans)
    edited = len({edit.key for found in edits.values() for edit in found.edits if edit.is_drift})
    data = {
        "components": [_to_json(plan, redactor) | {"liveEdits": found.as_json()} for plan, found in with_edits],
        "objects": [_change_to_json(change, redactor) for change in direct_changes],
        "notes": list(map(str, remarks)),
        "remedies": remedies_of(*remarks),
        "summary": {verb: counts[verb] for verb in ChangeVerb} | {"unknown": unknown},
    }
    summary = _summarize(plans, counts, unknown, edited)
    succeeds = not any(plan.obstacles for plan in plans)
    highlights = [highlight for plan in plans for highlight in _find_highlights(plan)]
    highlights += (highlight for change in direct_changes for highlight in _highlight_change(change))
    has_changes = bool(counts or unknown or edited)
    return PlanReport(lines, summary, data, has_changes, succeeds, highlights, is_long=True)


def _summarize(plans: Sequence[ComponentPlan], counts: Counter[ChangeVerb], unknown: int, edited: int) -> str:
    totals = [f"{verb}: {counts[verb]}" for verb in ChangeVerb if counts[verb]]
    if unknown:
        totals.append(f"unknown: {unknown}")
    has_stopped = any(plan.obstacles and not plan.is_complete for plan in plans)
    parts = [", ".join(totals) or ("nothing is applied" if has_stopped else "no changes")]
    if edited:
        parts.append(f"edited in the cluster: {edited}")
    parts.append(_describe_result(plans))
    return "; ".join(parts)


def _describe_result(plans: Sequence[ComponentPlan]) -> str:
    if not any(plan.is_rollback for plan in plans):
        staying = [plan for plan in plans if not plan.is_leaving]
        text = f"{sum(plan.would_be_ready for plan in staying)} of {len(staying)} Components would be Ready"
        waiting = sum(plan.waits_for_resume and not (plan.obstacles or plan.unknown) for plan in staying)
        return f"{text}, and {waiting} only after a resume" if waiting else text
    if any(plan.obstacles for plan in plans):
        return "the rollback would not finish"
    if any(plan.unknown for plan in plans):
        return "the rollback cannot be fully predicted"
    if any(plan.waits_for_resume for plan in plans):
        return "the rollback would finish after a resume"
    return "the rollback would finish"


def _has_news(plan: ComponentPlan, edits: LiveEdits) -> bool:
    """Says whether a Component that the user has not named is worth a section."""
    has_message = plan.is_suspended or any(isinstance(note, Message) for note in plan.notes)
    return bool(plan.changes or plan.obstacles or plan.unknown or edits.edits or has_message)


def _find_highlights(plan: ComponentPlan) -> Iterator[Highlight]:
    for change in plan.changes:
        yield from _highlight_change(change)
    for key, loss in plan.data_held.items():
        yield from _highlight_loss(Risk.HOLDS_DATA, key, loss)
    for key, loss in plan.data_pruned_later.items():
        yield from _highlight_loss(Risk.DELETES_DATA_LATER, key, loss)
    for key in plan.returns_without_data:
        yield Highlight(Risk.RETURNS_WITHOUT_DATA, str(key))
    if plan.unknown:
        yield Highlight(Risk.UNKNOWN, str(plan.name))


def _highlight_change(change: ObjectChange) -> Iterator[Highlight]:
    if change.loses_data:
        risk = Risk.DELETES_DATA if change.loss.objects else Risk.MAY_DELETE_DATA
        yield from _highlight_loss(risk, change.key, change.loss)
    elif change.verb is ChangeVerb.RECREATE and change.key[:2] not in RUN_KINDS:
        yield Highlight(Risk.REPLACES, str(change.key))
    elif change.endangers_data:
        risk = Risk.DELETES_DATA_LATER if change.is_claimed else Risk.HOLDS_DATA
        yield from _highlight_loss(risk, change.key, change.loss)
    if change.irreversible:
        yield Highlight(Risk.IRREVERSIBLE, str(change.key))


def _highlight_loss(risk: Risk, key: Key, loss: DataLoss) -> Iterator[Highlight]:
    return (Highlight(risk, str(lost)) for lost in loss.objects or (key,))


def _warn_of_renames(plan: ComponentPlan) -> Iterator[Message]:
    """Warns if a Component deletes a cloud object with data, and creates one of that kind that does not take over."""
    for kind in sorted(str(kind) for kind in discover() if kind.may_contain_data):
        changes = [change for change in plan.changes if change.key[:2] == (GROUP, kind)]
        created = [change for change in changes if change.verb is ChangeVerb.CREATE]
        new = [change for change in created if MOVED_FROM not in (dig(change.after, "metadata", "annotations") or {})]
        old = [change for change in changes if change.verb is ChangeVerb.DELETE]
        if new and len(old) > len(created) - len(new):
            names = ([change.key.path for change in group] for group in (old, new))
            yield rename_warning(kind, next(names), next(names), "this plan deletes")


def _warn_of_moves(plans: Sequence[ComponentPlan]) -> Iterator[Message]:
    """Warns if one Component deletes an object with data, and another one creates it again."""
    changes = [(plan.name, change) for plan in plans if plan.is_local for change in plan.changes]
    creators = {change.key: name for name, change in changes if change.verb is ChangeVerb.CREATE}
    for name, change in changes:
        if change.verb is ChangeVerb.DELETE and change.loses_data and change.key in creators:
            creator = creators[change.key]
            text = f"{name} deletes {change.key}, and {creator} creates it again WITHOUT ITS DATA"
            can_pass = name.namespace == creator.namespace
            yield Message(text, (GUARD_BEFORE_MOVE.advise(giver=name.path),) if can_pass else ())


def _to_json(plan: ComponentPlan, redactor: Redactor) -> Raw:
    problems = [_redact(message, redactor) for message in plan.obstacles]
    notes = [*_note_suspension(plan), *plan.notes]
    return {
        "name": plan.name.path,
        "planned": plan.possible,
        "suspended": plan.is_suspended,
        "waitsForResume": plan.waits_for_resume,
        "unknown": plan.unknown and _redact(plan.unknown, redactor).cause,
        "changes": [_change_to_json(change, redactor) for change in plan.changes],
        "problems": list(map(str, problems)),
        "notes": list(map(str, notes)),
        "remedies": remedies_of(*problems, *notes),
    }


def _note_suspension(plan: ComponentPlan) -> Iterator[Message]:
    if plan.suspended_object:
        resume = parse_component(plan.suspended_object).advise_resume("To resume it")
        yield Message("it is suspended, so the plan shows what happens only after it is resumed", resume)


def _change_to_json(change: ObjectChange, redactor: Redactor) -> Raw:
    return {
        "action": change.verb,
        "kind": change.key.kind,
        "namespace": change.key.namespace,
        "name": change.key.name,
        "wave": change.wave.order,
        "remarks": change.remarks,
        "afterResume": change.after_resume,
        "dataLoss": {"objects": list(map(str, change.loss.objects)), "unknown": change.loss.unknown},
        "irreversibleFields": change.irreversible,
        "diff": _diff(change, redactor),
    }


def _diff(change: ObjectChange, redactor: Redactor, known: KnownChanges = NOTHING_KNOWN) -> list[str]:
    if not (change.before and change.after):
        return []
    return list(diff_lines(change.before, change.after, redactor, change.hidden, known))


def _redact(message: Message, redactor: Redactor) -> Message:
    """Omits advice with a secret, because a redacted command is another command."""
    advice = tuple(item for item in message.advice if redactor.redact_message(str(item)) == str(item))
    return Message(redactor.redact_message(message.cause), advice)


def _format_direct_changes(changes: Sequence[ObjectChange], redactor: Redactor) -> Iterator[str]:
    if changes:
        yield "Outside of Components (these change when you or your tool applies them)"
        for change in changes:
            yield from _format_change(change, redactor)
        yield ""


def _format_component(
    plan: ComponentPlan, edits: LiveEdits, redactor: Redactor, known: Mapping[Key, KnownChanges]
) -> Iterator[Message | str]:
    yield f"{plan.name}{plan.acting_as and ', '}{plan.acting_as}"
    yield from (prefixed("  Note: ", note) for note in _note_suspension(plan))
    ordered = sorted(plan.changes, key=lambda item: (item.wave, item.key.namespace, item.key.kind, item.key.name))
    for wave, changes in groupby(ordered, key=lambda item: item.wave):
        yield f"  {'Delete wave' if wave.deletes else 'Wave'} {wave.order}"
        for change in changes:
            yield from _format_change(change, redactor, known.get(change.key, NOTHING_KNOWN))
    if plan.unknown:
        yield prefixed("  Unknown: ", _redact(plan.unknown, redactor))
    elif not (ordered or plan.obstacles or plan.is_suspended or plan.is_leaving):
        yield "  No changes in the manifests" if edits.edits else "  No changes"
    if edits.edits:
        yield "  Live edits"
        *first, last = (f"    {paragraph}" for paragraph in edits.describe())
        yield from first
        yield Message(last, edits.advice)
    yield from (f"  Note: {text}" for text in edits.doubts)
    yield from (prefixed("  Note: ", note) for note in plan.notes)
    yield from (prefixed("  ", _redact(message, redactor)) for message in plan.obstacles)
    yield ""


def _format_change(change: ObjectChange, redactor: Redactor, known: KnownChanges = NOTHING_KNOWN) -> Iterator[str]:
    texts = [*change.remarks, "only after a resume"] if change.after_resume else change.remarks
    remarks = f"  ({'; '.join(texts)})" if texts else ""
    yield f"    {change.verb:<9}  {change.key}{remarks}"
    yield from (_DIFF_INDENT + line for line in _diff(change, redactor, known))
