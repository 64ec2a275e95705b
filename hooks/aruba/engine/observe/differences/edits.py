"""Follows the fields that only an edit changes, such as the flavor of a DBaaS (protocol §14).

Changing such a field can interrupt a service or cost money. So a value that somebody has set in the cloud is reported,
and never corrected. `status.edits` has the value from which the spec counts as edited, and what was sent since. An
adoption and an upgrade of the operator begin without that record, so they send nothing. `convert_edit` has the
one exception.
"""

from enum import Enum, auto
from typing import Any, NamedTuple

from pydantic import ValidationError

from hooks.aruba.engine.conversion.records import convert_edit
from hooks.aruba.engine.observe.differences.values import Values, as_set, desired_values, spec_digest
from hooks.aruba.engine.read.context import Context
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.schema import EditRecord


class EditState(Enum):
    NONE = auto()
    """The field needs no request, although the cloud may have another value."""
    PENDING = auto()
    IGNORED = auto()
    """The cloud has accepted the value of the spec, but shows another value."""


class Edit(NamedTuple):
    """The state of one field, with the record for the next status."""

    state: EditState
    record: EditRecord


def edit_digest(field: FieldSpec, desired: Values) -> str:
    """Returns the digest of the request that changes this field."""
    return digest({field.name: desired[field.name]})


def as_text(value: Any) -> str:
    """Returns a value in the form of the record. The cloud's names and IDs do not depend on case."""
    return "" if value is None else str(value).strip().lower()


def named_ids(record: EditRecord) -> frozenset[str]:
    """Returns the IDs that the spec has named in a reference since it was last settled."""
    return frozenset(filter(None, (record.settled, record.sent)))


def _settled_record(kind: Kind, field: FieldSpec, value: str) -> EditRecord:
    version = kind.collection.versions.update if field.in_list else None
    return EditRecord(field=field.name, settled=value, apiVersion=version)


def recorded_edits(ctx: Context) -> dict[str, EditRecord]:
    """Returns the records of the status by field. An invalid list counts as missing."""
    entries = ctx.previous.raw.get("edits")
    try:
        records = [EditRecord.model_validate(entry) for entry in entries] if isinstance(entries, list) else []
    except ValidationError:
        return {}
    return {record.field: record for record in records}


def records_for_create(ctx: Context) -> list[EditRecord]:
    """Returns the values that a create sends, so that an edit during the creation is applied afterwards."""
    desired = desired_values(ctx.kind, ctx.references)
    return [_settled_record(ctx.kind, field, as_text(desired[field.name])) for field in ctx.kind.edit_only]


def find_edits(ctx: Context, live: Live, desired: Values, actual: Values) -> tuple[Edit, ...]:
    """Returns the state of each field. A reference without an ID decides nothing, so that it removes no address."""
    recorded = recorded_edits(ctx)
    edits = []
    for field in ctx.kind.edit_only:
        record = recorded.get(field.name)
        if all(reference.id for reference in ctx.references.for_field(field.name)):
            record = record or _first_record(ctx, field, desired, actual)
            shown = shown_value(ctx.kind, field, live)
            if field.in_list:
                attached = as_set(actual[field.name])
                record = convert_edit(ctx.kind, record, as_text(desired[field.name]), attached)
                shown = shown and _own_item(record, as_text(desired[field.name]), attached)
            edits.append(_assess_edit(ctx, record, desired, shown))
        elif record is not None:
            edits.append(Edit(EditState.NONE, record))
    return tuple(edits)


def _own_item(record: EditRecord, wanted: str, attached: frozenset[str]) -> str:
    """Returns the attached ID to compare with the spec. An ID that the spec has dropped takes precedence."""
    dropped = (attached & named_ids(record)) - {wanted}
    return min(dropped or attached & {wanted}, default="")


def _first_record(ctx: Context, field: FieldSpec, desired: Values, actual: Values) -> EditRecord:
    """Settles the value of the spec, unless `appliedSpec` proves that the spec has just had other values.

    These are the cloud's values, and none for a field that a release has added.
    """
    earlier = dict(desired)
    for other in ctx.kind.edit_only:
        is_different = as_text(desired[other.name]) != as_text(actual[other.name])
        if other.added:
            earlier[other.name] = None
        elif is_different and (other.optional or actual[other.name]):
            earlier[other.name] = actual[other.name]
    was_edited = spec_digest(ctx.kind, earlier) == ctx.previous.applied_spec
    settled = as_text((earlier if was_edited else desired)[field.name])
    if ctx.previous.applied_spec:  # a release that kept no record has managed the resource
        return EditRecord(field=field.name, settled=settled)
    return _settled_record(ctx.kind, field, settled)


def shown_value(kind: Kind, field: FieldSpec, live: Live) -> str | None:
    """Returns the cloud's value, or None if it is hidden. An optional member is absent if its siblings are shown."""
    translated = kind.translated(live)
    if (value := field.read(translated)) is not None:
        return as_text(value)
    parent = field.at.path.rpartition(".")[0] if field.at and field.optional else ""
    return "" if parent and translated.get(parent) else None


def _assess_edit(ctx: Context, record: EditRecord, desired: Values, shown: str | None) -> Edit:
    field = ctx.kind.by_name[record.field]
    wanted = as_text(desired[field.name])
    settled = Edit(EditState.NONE, _settled_record(ctx.kind, field, wanted))
    keeps_cloud_value = field.to is None and desired[field.name] is None
    if wanted == shown or keeps_cloud_value:
        return settled
    may_be_our_value = record.sent is not None and (shown is None or record.sent in (shown, wanted))
    if wanted == record.settled and not may_be_our_value:  # a revert undoes only what the operator has changed
        return settled
    accepted = ctx.previous.accepted_change(edit_digest(field, desired)) if record.sent == wanted else None
    if accepted is not None and shown is None:
        return settled
    has_had_time = accepted is not None and (accepted.due is None or ctx.now >= accepted.due)
    is_ignored = has_had_time or (record.sent == wanted and record.ignored)
    if is_ignored and not ctx.reconcile_requested:
        return Edit(EditState.IGNORED, record.model_copy(update={"ignored": True}))
    return Edit(EditState.PENDING, record)
