"""Compares the spec with the cloud resource: what a request can change, what none can, and what only drifted.

A value that the cloud does not return is sent after an edit (protocol §14).

Differences that the Go operator has left are only reported, so that the change to this operator sends nothing to the
cloud. A field that the spec leaves unset keeps the cloud's value. Otherwise an adoption would remove tags that nobody
has mentioned. Attachments are the exception: the operator detaches what it has attached itself when the spec drops it,
because `elasticIPReference` has no empty value.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from typing import Any, NamedTuple

from hooks.aruba.engine.conversion.records import convert_digest
from hooks.aruba.engine.observe.differences.edits import Edit, EditState, edit_digest, find_edits, named_ids
from hooks.aruba.engine.observe.differences.hidden_fields import find_hidden_fields
from hooks.aruba.engine.observe.differences.owned_items import owned_keys
from hooks.aruba.engine.observe.differences.shared_tags import managed_tags
from hooks.aruba.engine.observe.differences.values import (
    Values,
    actual_values,
    as_set,
    desired_values,
    differs,
    spec_digest,
)
from hooks.aruba.engine.observe.replacement.rebuild import built_values, edited_fields, undecided_fields
from hooks.aruba.engine.read.bindings import recorded_bindings, redirected_references
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.resize import TurnWait
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import keyed
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Action, Change, Kind, Put
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.sent import read_attachments
from hooks.common.advice import Message
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.requeue import CHANGE_VISIBLE_AFTER


class ImmutableField(NamedTuple):
    """A difference that no request can resolve."""

    field: str
    wanted: Any
    actual: Any


class UnmanagedLink(NamedTuple):
    """IDs that are attached in the cloud, or keys of a list, that come neither from the spec nor from the operator."""

    field: str
    ids: frozenset[str]


class PendingChange(NamedTuple):
    """One request that resolves the differences in `fields`; for a reference, `add` and `remove` are IDs."""

    change: Change
    fields: tuple[str, ...]
    digest: str
    add: frozenset[str] = frozenset()
    remove: frozenset[str] = frozenset()
    detached: tuple[OtherObject, ...] = ()
    """The objects of the IDs in `remove`, as far as they were looked up."""
    postponed: frozenset[str] = frozenset()
    """Dropped items of keyed lists, such as `nodePools[old]`, that only a later request removes."""


class Diff(NamedTuple):
    """All differences between spec and cloud resource."""

    changes: tuple[PendingChange, ...] = ()
    """Requests to send, in the order of the kind's declaration. A pass sends only the first."""
    drift: tuple[PendingChange, ...] = ()
    """Changes that the drift policy does not allow: they are only reported."""
    drifted: bool = False
    """The difference comes from a change in the cloud, not from an edit of the spec."""
    immutable: tuple[ImmutableField, ...] = ()
    defaulted: tuple[str, ...] = ()
    """Fields in which an adopted resource differs only from the schema's default."""
    unmanaged: tuple[UnmanagedLink, ...] = ()
    wrong_parents: tuple[Violation, ...] = ()
    """Parents that the cloud shows and that differ from those the resource was created in."""
    waits: tuple[str, ...] = ()
    """Why referenced objects cannot be attached yet, one clause each."""
    awaited_rules: tuple[OtherObject, ...] = ()
    """The rules that must be in effect before the server switches to their security group."""
    digest: str = ""
    """Digest of the desired values; empty while the ID of a reference is unknown."""
    protected: tuple[Message, ...] = ()
    """Why resources that the spec has dropped remain attached, one clause each."""
    failure: KubeFailure | None = None
    """The failure to read which resources are protected. If it is set, no change may be sent."""
    replaced: tuple[str, ...] = ()
    """The edited fields that require a replacement of the resource."""
    irreplaceable: Message | None = None
    """Why the resource is not replaced, although its kind supports replacement."""
    hidden: tuple[str, ...] = ()
    """The fields that the cloud has accepted but does not show."""
    rebuilt: tuple[str, ...] = ()
    """The fields in `immutable` whose edit a rebuild can apply."""
    turn_wait: TurnWait | None = None
    """Why a resize or a rebuild, if the spec asks for one, must wait for other servers."""
    user_data_changed: bool | None = None
    """Whether the Secrets give other user data than the server booted with; None if this pass cannot tell."""
    user_data_error: str = ""
    """Why the Secrets give no user data at all."""
    edits: tuple[Edit, ...] = ()
    """The state of the fields that only an edit changes. A difference that gets no request is in `immutable`."""

    @property
    def unresolved_fields(self) -> list[str]:
        """The fields that differ until a person acts."""
        reported = (name for change in self.drift for name in change.fields)
        return sorted({*(field.field for field in self.immutable), *reported, *self.defaulted})


def compute_diff(ctx: Context, live: Live | None) -> Diff:
    """Compares the spec with a resource that is ready. Without a resource or a valid spec there is no difference."""
    if live is None or ctx.references.spec is None:
        return Diff()
    desired, actual = compared_values(ctx, live)
    hidden = find_hidden_fields(ctx, live, desired, actual)
    unknown = dict.fromkeys(name for name in hidden if desired[name] is not None)
    diff = _compare_values(ctx, live, desired, {**actual, **unknown})
    diff = _refuse_redirected(ctx, diff._replace(hidden=hidden), live)
    if ctx.kind.edit_only:
        diff = _with_edits(ctx, diff, live, desired, actual)
    return _with_rebuild(ctx, diff, live) if ctx.kind.rebuild_fields else diff


def _with_edits(ctx: Context, diff: Diff, live: Live, desired: Values, actual: Values) -> Diff:
    """Adds a request for each edit of a field that only an edit changes, so that a refusal blocks no other change."""
    edits = find_edits(ctx, live, desired, actual)
    unsettled = {edit.record.field: edit for edit in edits if edit.state is not EditState.NONE}
    immutable = [item for item in diff.immutable if item.field not in unsettled]
    changes, waits = list(diff.changes), list(diff.waits)
    for name, edit in unsettled.items():
        if edit.state is EditState.IGNORED:
            immutable.append(ImmutableField(name, desired[name], actual[name]))
        elif problems := [other.problem for other in ctx.references.for_field(name) if other.problem]:
            waits += problems
        else:
            changes.append(_plan_edit(ctx.kind, edit, desired, actual))
    return diff._replace(changes=tuple(changes), immutable=tuple(immutable), waits=tuple(waits), edits=edits)


def _plan_edit(kind: Kind, edit: Edit, desired: Values, actual: Values) -> PendingChange:
    field = kind.by_name[edit.record.field]
    put = next(change for change in kind.changes if field.name in change.fields)
    pending = PendingChange(put, put.fields, edit_digest(field, desired))
    if field.to is None:
        return pending
    wanted, attached = as_set(desired[field.name]), as_set(actual[field.name])
    replaced = attached & named_ids(edit.record) if field.in_list else attached
    return pending._replace(add=wanted, remove=replaced - wanted)


def _with_rebuild(ctx: Context, diff: Diff, live: Live) -> Diff:
    """Adds the edits that only a rebuild can apply, whether or not the cloud shows their fields."""
    waits = [other.problem for name in undecided_fields(ctx) for other in ctx.references.for_field(name)]
    edited = edited_fields(ctx, live)
    if not (edited or waits):
        return diff
    reported = {item.field for item in diff.immutable}
    immutable = [ImmutableField(name, None, None) for name in edited if name not in reported]
    # The old boot volume may become a data volume, which only the new server can attach.
    in_use = {value.id for value in built_values(ctx).values()}
    changes = tuple(filter(None, (_without_additions(change, in_use) for change in diff.changes)))
    return diff._replace(
        changes=changes, immutable=(*diff.immutable, *immutable), waits=(*diff.waits, *waits), rebuilt=edited
    )


def _without_additions(change: PendingChange, ids: set[str]) -> PendingChange | None:
    if change.add.isdisjoint(ids):
        return change
    return change._replace(add=change.add - ids) if change.add - ids or change.remove else None


def _refuse_redirected(ctx: Context, diff: Diff, live: Live) -> Diff:
    """Marks references that were edited to lead to another resource as immutable, even if the cloud hides the value."""
    references = redirected_references(ctx.kind, ctx.references, ctx.previous)
    if not references:
        return diff
    recorded, reported = recorded_bindings(ctx.previous), {field.field for field in diff.immutable}
    actual = actual_values(ctx.kind, live)
    immutable = (
        ImmutableField(reference.field, reference.id, recorded[reference.field].id)
        for reference in references
        if reference.id and reference.field not in reported and reference.id.lower() != actual.get(reference.field)
    )
    waits = (reference.problem for reference in references if not reference.id)
    return diff._replace(immutable=(*diff.immutable, *immutable), waits=(*diff.waits, *waits))


def _compare_values(ctx: Context, live: Live, desired: Values, actual: Values) -> Diff:
    kind, references = ctx.kind, ctx.references
    needed = (reference for reference in references.objects if not kind.by_name[reference.field].only_for_create)
    ids_known = all(reference.id for reference in needed) and not references.update_waits
    desired_digest = convert_digest(ctx.previous.applied_spec, desired, partial(spec_digest, kind)) if ids_known else ""
    differing = _find_differing(ctx, desired, actual, desired_digest)
    at_default = ctx.defaulted_fields
    defaulted = tuple(f.name for f in differing if f.name in at_default)
    differing = [f for f in differing if f.name not in defaulted]
    changes = tuple(
        item for change in kind.changes for item in _plan_change(ctx, change, differing, (desired, actual), live)
    )
    may_be_drift = _may_be_drift(ctx, changes, desired_digest)
    report_only = may_be_drift and not ctx.corrects_drift
    return Diff(
        changes=() if report_only else changes,
        drift=changes if report_only else (),
        drifted=may_be_drift and bool(desired_digest or report_only),
        immutable=(*_moved_references(ctx), *_find_immutable(kind, differing, desired, actual)),
        defaulted=defaulted,
        unmanaged=(*_find_unmanaged(ctx, differing, desired, actual), *_foreign_items(kind, live, actual)),
        wrong_parents=tuple(_wrong_parents(ctx, live)),
        waits=tuple(_attach_blockers(ctx, differing, actual)),
        digest=desired_digest,
    )


def _find_differing(ctx: Context, desired: Values, actual: Values, desired_digest: str) -> list[FieldSpec]:
    compared = (f for f in ctx.kind.fields if f.compared and (not f.source or _is_requested_source(ctx, f)))
    if ctx.kind.has_fixed_tags:
        compared = (f for f in compared if f.name != "tags")  # the status names missing ones
    differing = [f for f in compared if differs(ctx.kind, f, desired[f.name], actual[f.name])]
    differing += _unconfirmed_fields(ctx, desired, actual, desired_digest)
    return [f for f in differing if f.name in ctx.kind.ends or not ctx.expiry_violations]


def _is_requested_source(ctx: Context, field: FieldSpec) -> bool:
    """Whether the source of a copy still has the resource that the create request named.

    Only then is another source a contradiction. Otherwise a copy is valid whatever resource its source has now.
    """
    source, requested_at = next(iter(ctx.references.for_field(field.name)), None), ctx.attempt.at
    if source is None or not source.id or requested_at is None or ctx.origin is not Origin.CREATED:
        return False
    if ctx.previous.applied_spec or ctx.parent.metadata.generation > 1:
        return field.name in ctx.previous.texts_of("differingFields")
    return source.active_since is not None and source.active_since <= requested_at


def compared_values(ctx: Context, live: Live) -> tuple[Values, Values]:
    """Returns the desired and the actual values. The actual values omit what somebody else has added."""
    desired, actual = desired_values(ctx.kind, ctx.references), dict(actual_values(ctx.kind, live))
    for field in ctx.kind.keyed:
        if (items := actual[field.name]) is not None:
            managed = {*desired[field.name], *owned_keys(ctx, field, live)}
            actual[field.name] = {key: item for key, item in items.items() if key in managed}
    if ctx.kind.keeps_other_tags:
        actual["tags"] &= managed_tags(ctx, live)
    return desired, actual


def _foreign_items(kind: Kind, live: Live, actual: Values) -> Iterator[UnmanagedLink]:
    for field in kind.keyed:
        if keys := frozenset(keyed.rows(field, kind.translated(live)) or ()) - set(actual[field.name] or ()):
            yield UnmanagedLink(field.name, keys)


def _unconfirmed_fields(ctx: Context, desired: Values, actual: Values, desired_digest: str) -> Iterator[FieldSpec]:
    """Finds the values that the cloud does not show and that may have been edited since they were last sent."""
    previous = ctx.previous
    if previous.applied_spec:
        # The edit may only be the new name of a reference. The digest tells once that object has its resource.
        may_be_edited = ctx.edited and not redirected_references(ctx.kind, ctx.references, previous)
        edited = desired_digest != previous.applied_spec if desired_digest else may_be_edited
    else:
        edited = ctx.origin is Origin.CREATED and ctx.parent.metadata.generation > 1
    for put in ctx.kind.changes if edited or previous.last_change else ():
        if not isinstance(put, Put) or put.edit_only:
            continue
        if not (previous.change_accepted and previous.last_change == _digest_of(put, desired)):
            names = [name for name in put.fields if actual[name] is None and desired[name] is not None]
            is_dropped = ctx.kind.collection.drops_tags and not previous.applied_spec  # a new resource needs no PUT
            yield from (ctx.kind.by_name[name] for name in names if not (name == "tags" and is_dropped))


def _digest_of(change: Change, desired: Values) -> str:
    """Returns the digest of a request that sets values."""
    return digest({name: desired[name] for name in change.fields})


def _may_be_drift(ctx: Context, changes: tuple[PendingChange, ...], desired_digest: str) -> bool:
    """Whether the changes may be due to drift, not to an edit, because the spec is still the last applied spec.

    While the ID of a reference is unknown, nothing shows an edit. After a takeover from the Go operator or a restore,
    all differences count as drift until the spec is edited.
    """
    applied = ctx.previous.applied_spec
    if not changes:
        return False
    return desired_digest in ("", applied) if applied else ctx.starts_with_drift and not ctx.previous.resize


def _find_immutable(kind: Kind, fields: list[FieldSpec], desired: Values, actual: Values) -> Iterator[ImmutableField]:
    for field in fields:
        if not _is_changeable(kind, field, desired, actual):
            yield ImmutableField(field.name, desired[field.name], actual[field.name])


def _moved_references(ctx: Context) -> Iterator[ImmutableField]:
    """Yields the references that now name another parent. A resource cannot be moved."""
    for name, created_in in ctx.kind.collection.ids(ctx.path or "").items():
        field = ctx.kind.parent_field(name)
        desired = ctx.references.ids(field)
        if isinstance(desired, str) and strip_id_suffix(desired) != strip_id_suffix(created_in).lower():
            yield ImmutableField(field.name, desired, created_in)
    by_name, wanted = ctx.kind.collection.by_name, ctx.references.resource_name(ctx.kind)
    if by_name and not ctx.kind.by_name[by_name.field].compared and wanted not in ("", ctx.name):
        yield ImmutableField(by_name.field, wanted, ctx.name)


def _wrong_parents(ctx: Context, live: Live) -> Iterator[Violation]:
    """Compares the parents that the cloud shows with those the resource was created in (EN-26).

    A parent that the cloud does not show is no contradiction.
    """
    for name, created_in in ctx.kind.collection.ids(ctx.path or "").items():
        actual = live.meta("project.id") if name == "project" else last_segment(live.get(f"{name}.uri"))
        if isinstance(actual, str) and actual and actual.lower() != created_in.lower():
            field = ctx.kind.parent_field(name)
            parent = field.to.kind if field.to is not None else name
            text = f"the cloud shows it in {parent} {actual}, but spec.{field.name} refers to {created_in}"
            yield Violation(f"{parent}MustMatchCloud", text)


def _is_changeable(kind: Kind, field: FieldSpec, desired: Values, actual: Values) -> bool:
    """Whether a request resolves the difference in this field, whatever has caused it."""
    if field.name not in kind.mutable or field in kind.edit_only:
        return False
    return not (field.grows and field.exceeds(actual[field.name] or 0, desired[field.name]))


def _plan_change(
    ctx: Context, change: Change, differing: list[FieldSpec], values: tuple[Values, Values], live: Live
) -> Iterator[PendingChange]:
    """Yields the request for this change, if one is needed.

    A keyed list loses items only when the cloud shows all that the spec has. An action removes only what the operator
    attached, and only while the ID of every reference in the list is known: an object that is briefly missing
    must not detach anything.
    """
    desired, actual = values
    fields = [f for f in differing if f.name in change.fields and _is_changeable(ctx.kind, f, desired, actual)]
    if not fields:
        return
    names = tuple(f.name for f in fields)
    if not isinstance(change, Action):
        lists = ((f, desired[f.name], actual[f.name] or {}) for f in fields if f.keyed is not None)
        postponed = frozenset(
            name for item in lists for name in keyed.postponed_removals(*item, ctx.kind.translated(live))
        )
        whole = _digest_of(change, desired)
        yield PendingChange(change, names, digest([whole, postponed]) if postponed else whole, postponed=postponed)
        return
    field = fields[0]
    references = ctx.references.for_field(field.name)
    wanted, attached = as_set(desired[field.name]), as_set(actual[field.name])
    ids_known = all(reference.id for reference in references)
    managed = managed_ids(ctx, field) if ids_known else frozenset()
    ready = frozenset(reference.id.lower() for reference in references if reference.ready)
    add, remove = (wanted - attached) & ready, (attached & managed) - wanted
    if not (field.many and field.exclusive) and not wanted <= attached | add:
        remove = frozenset()  # the server keeps its address, subnet or group until the new one is ready
    if add or remove:
        yield PendingChange(change, names, digest([change.name, add, remove]), add, remove)


def managed_ids(ctx: Context, field: FieldSpec) -> frozenset[str]:
    """Returns the IDs that the operator attached for this field, or may have."""
    sent = read_attachments(ctx.parent.metadata).get(field.name)
    ids = ctx.previous.ids_of(field.id_field)
    return ids | (ctx.previous.attaching if sent is None else sent.before | sent.after)


def _attach_blockers(ctx: Context, differing: list[FieldSpec], actual: Values) -> Iterator[str]:
    """Yields why a reference with a known ID cannot be attached, for example because its resource is lost."""
    for field in differing:
        if field.name in ctx.kind.mutable and field.to is not None:
            attached = as_set(actual[field.name])
            references = [r for r in ctx.references.for_field(field.name) if r.id and r.id.lower() not in attached]
            yield from (reference.problem for reference in references if reference.problem)


def _find_unmanaged(ctx: Context, fields: list[FieldSpec], desired: Values, actual: Values) -> Iterator[UnmanagedLink]:
    """Finds what somebody else attached: it is reported and left alone."""
    for field in fields:
        if field in ctx.kind.attachments:
            managed = as_set(desired[field.name]) | managed_ids(ctx, field)
            if extra := as_set(actual[field.name]) - managed:
                yield UnmanagedLink(field.name, extra)


def prioritize_changes(ctx: Context, diff: Diff) -> Diff:
    """Puts untried changes first, then those whose backoff is over, then the change that was sent last.

    A change that never succeeds thus blocks no other. An accepted change remains first until it can be visible.
    """
    previous = ctx.previous
    recent = ctx.now - (previous.phase_start or ctx.now) < timedelta(seconds=CHANGE_VISIBLE_AFTER)
    waiting = previous.waiting_changes

    def rank(change: PendingChange) -> tuple[int, float]:
        if change.digest == previous.last_change:
            return (0 if previous.change_accepted and recent else 3), 0.0
        if change.digest not in waiting:
            return 1, 0.0
        remaining = ((waiting[change.digest].due or ctx.now) - ctx.now).total_seconds()
        return (2 if remaining <= 0 else 4), remaining

    return diff._replace(changes=tuple(sorted(diff.changes, key=rank))) if len(diff.changes) > 1 else diff
