"""Finds the edits that ask for a rebuild, by comparing the spec with what the resource was built from (protocol §16.1).

The cloud cannot tell: it never shows user data, and a reference may lead to another ID without any edit. So
`status.builtFrom` records the values. The fence of the create writes them to the annotation `requested` first, because
the status of that pass may be lost. A resource without either record is taken to be built from its first spec.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from hooks.aruba.engine.read.bindings import recorded_bindings
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import REQUESTED, recorded_value
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec, plain, value_at
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import StateClass, classify_state


class BuildValue(NamedTuple):
    """The value of one field: the name and ID of a referenced object, or a digest without an ID."""

    name: str
    id: str = ""


OMITTED = BuildValue("none")
SENT_USER_DATA = "sentUserData"
"""The entry with the digest of user data that depends on Secrets. It is no field, so it never asks for a rebuild."""


def spec_values(ctx: Context) -> dict[str, BuildValue]:
    """Returns the values from which a create would build the resource now."""
    return {field.name: _spec_value(ctx, field) for field in ctx.kind.rebuild_fields}


def _spec_value(ctx: Context, field: FieldSpec) -> BuildValue:
    if field.to is not None:
        for other in ctx.references.for_field(field.name):
            return BuildValue(f"{other.namespace}/{other.name}", other.id.lower())
        return OMITTED
    value = value_at(ctx.references.spec, field.name) if ctx.references.spec is not None else None
    return BuildValue(digest(plain(value))) if value else OMITTED


def built_values(ctx: Context) -> dict[str, BuildValue]:
    """Returns the values from which the present resource was built."""
    recorded = _recorded_values(ctx)
    return {name: recorded.get(name, value) for name, value in spec_values(ctx).items()}


def sent_user_data_digest(ctx: Context) -> str:
    """Returns the digest of the user data that the server booted with; empty if none is recorded."""
    return _recorded_values(ctx).get(SENT_USER_DATA, BuildValue("")).name


def _recorded_values(ctx: Context) -> dict[str, BuildValue]:
    bindings = recorded_bindings(ctx.previous).values()
    bound = {binding.field: BuildValue(binding.name, binding.id) for binding in bindings}
    in_status = parse_values(ctx.previous.texts_of("builtFrom"))
    annotation = recorded_value(ctx.parent.metadata, REQUESTED) if ctx.origin is Origin.CREATED else None
    requested = parse_values((annotation or "").split(";"))
    status_knows_resource = bool(ctx.previous.text_of("resourceID"))
    return bound | requested | in_status if status_knows_resource else in_status | requested


def edited_fields(ctx: Context, live: Live) -> tuple[str, ...]:
    """Returns the fields whose edit only a new resource can apply."""
    if not ctx.kind.rebuild_fields or ctx.references.spec is None:
        return ()
    built, wanted = built_values(ctx), spec_values(ctx)
    edited = (f for f in ctx.kind.rebuild_fields if _is_edit(ctx, f, built[f.name], wanted[f.name], live))
    return tuple(field.name for field in edited)


def _is_edit(ctx: Context, field: FieldSpec, built: BuildValue, wanted: BuildValue, live: Live) -> bool:
    """A reference is not edited if its object was renamed or has a new resource, or if the spec follows the cloud.

    Without the consent, a removed reference only means that the spec no longer says which resource it is. A
    removed revision asks for nothing, so that its commit can be reverted, but the revert does replace a failed server.
    """
    if wanted.name == built.name:
        return False
    if field.ignored and wanted == OMITTED:
        return classify_state(ctx.kind.states, live.state) is StateClass.FAILED
    if field.to is None:
        return True
    if wanted == OMITTED:
        return has_consent(ctx)
    return wanted.id not in ("", built.id, field.read(live))


def has_consent(ctx: Context) -> bool:
    resize = ctx.kind.resize
    return bool(resize and resize.rebuild and ctx.parent.spec.get(resize.rebuild.policy) == "Replace")


def undecided_fields(ctx: Context) -> tuple[str, ...]:
    """Returns the references whose new object has no resource yet, so that it may be a rename or an edit."""
    if not ctx.kind.rebuild_fields or ctx.references.spec is None:
        return ()
    built, wanted = built_values(ctx), spec_values(ctx)
    references = (field.name for field in ctx.kind.rebuild_fields if field.to is not None)
    renamed = (name for name in references if wanted[name].name not in (built[name].name, OMITTED.name))
    return tuple(name for name in renamed if not wanted[name].id)


def next_built_values(ctx: Context, live: Live) -> dict[str, BuildValue]:
    """Returns the record for the next status. It follows the spec, except in the fields that are or may be edited."""
    built, wanted = built_values(ctx), spec_values(ctx)
    kept = {*edited_fields(ctx, live), *undecided_fields(ctx)}
    kept |= {name for name, value in wanted.items() if value == BuildValue(built[name].name)}  # its ID is unknown now
    values = {name: built[name] if name in kept else value for name, value in wanted.items()}
    if user_data_digest := sent_user_data_digest(ctx):
        values[SENT_USER_DATA] = BuildValue(user_data_digest)
    return values


def format_values(values: Mapping[str, BuildValue]) -> list[str]:
    return [f"{field} {value.name} {value.id}".strip() for field, value in sorted(values.items())]


def parse_values(entries: Iterable[object]) -> dict[str, BuildValue]:
    rows = (str(entry).split() for entry in entries)
    return {row[0]: BuildValue(*row[1:]) for row in rows if len(row) in (2, 3)}
