"""Finds the fields that the cloud accepts but does not show, so that they count as unknown (protocol §14).

Most members that a response lacks are read as None, and are never compared. Tags and a description are read as empty
instead, because a person may have removed them. `status.hiddenFields` records that such a field was empty even after
the operator had sent a value: after the create, or a minute after a PUT.

Any other list that a response shows as empty contradicts the spec. Only tags are known to be dropped by the live cloud.
"""

from hooks.aruba.engine.observe.differences.values import Values, actual_values, desired_values
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import REQUESTED, recorded_value
from hooks.aruba.model.live import Live


def find_hidden_fields(ctx: Context, live: Live, desired: Values, actual: Values) -> tuple[str, ...]:
    """Returns the hidden fields of a resource that is ready. A field that shows a value again is no longer hidden."""
    previous = ctx.previous
    just_created = ctx.origin is Origin.CREATED and not previous.applied_spec
    just_changed = previous.change_accepted and ctx.backoff_over
    hidden = []
    for name in (field.name for field in ctx.kind.fields if field.compared and field.to is None):
        is_empty = not live.tags if name == "tags" else actual[name] in ("", frozenset())
        was_sent = bool(desired[name]) or (name == "tags" and just_created)  # every create has the owner tag
        may_be_dropped = was_sent and (name == "tags" or actual[name] == "")
        is_known = ctx.tags_hidden if name == "tags" else name in previous.hidden_fields
        if is_empty and (is_known or (may_be_dropped and (just_created or just_changed))):
            hidden.append(name)
    return tuple(hidden)


def find_uneditable_fields(ctx: Context, live: Live) -> list[str]:
    """Returns the fields whose edit needs a new resource, but goes unnoticed because the cloud does not show them.

    The record of the operator's own create is enough for a replacement. A resize needs the value that the cloud has.
    """
    kind = ctx.kind
    has_record = ctx.origin is Origin.CREATED and recorded_value(ctx.parent.metadata, REQUESTED) is not None
    names = [*(() if has_record else kind.replace.fields), *([kind.resize.field] if kind.resize else ())]
    if not names or ctx.references.spec is None:
        return []
    desired, actual = desired_values(kind, ctx.references), actual_values(kind, live)
    return [name for name in names if desired.get(name) and actual.get(name) is None]
