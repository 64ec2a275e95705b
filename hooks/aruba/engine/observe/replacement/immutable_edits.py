"""Decides whether an edit of immutable fields replaces the resource (protocol §16).

The fence records a digest of the sent values in the annotation `requested`. Only other values replace the resource, so
a cloud that shows something else than it was sent causes no loop. If the spec has followed a change in the cloud, a
return to the sent value replaces the resource too.
"""

from hooks.aruba.engine.observe.differences.diff import Diff, compute_diff
from hooks.aruba.engine.observe.differences.values import actual_values, desired_values, differs, spec_digest
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.bindings import redirected_references
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import REQUESTED, recorded_value
from hooks.aruba.model.live import Live
from hooks.common.advice import Message


def create_only_digest(ctx: Context) -> str:
    """Returns the digest of the values that only a create can send."""
    desired = desired_values(ctx.kind, ctx.references)
    return spec_digest(ctx.kind, {name: desired[name] for name in ctx.kind.replace.fields if name in desired})


def has_requested_values(ctx: Context, live: Live) -> bool:
    """Whether the resource has the values that the last create sent, even if the spec has changed since."""
    requested = recorded_value(ctx.parent.metadata, REQUESTED)
    return bool(ctx.kind.replace.fields) and shown_values_digest(ctx, live) == requested


def shown_values_digest(ctx: Context, live: Live) -> str:
    """Returns the `create_only_digest` of a spec that asks for the values of this resource."""
    kind, actual = ctx.kind, actual_values(ctx.kind, live)
    desired = desired_values(kind, ctx.references) if ctx.references.spec is not None else actual
    values = {name: actual[name] for name in kind.replace.fields if name in actual}
    for name, value in values.items():  # the digest has the spelling of the spec
        if None not in (value, desired[name]) and not differs(kind, kind.by_name[name], desired[name], value):
            values[name] = desired[name]
    return spec_digest(kind, values)


def diff_with_replacement(ctx: Context, observation: Observation) -> Diff:
    """Compares the spec with the resource. A failed resource cannot be changed, but an edit can replace it."""
    if observation.state is ResourceState.FAILED and ctx.kind.replace.fields:
        diff = _with_replacement(ctx, compute_diff(ctx, observation.live), observation.live)
        return Diff(replaced=diff.replaced)
    return _with_replacement(ctx, compute_diff(ctx, observation.ready), observation.ready)


def _with_replacement(ctx: Context, diff: Diff, live: Live | None) -> Diff:
    """Converts differences in replaceable fields to a replacement, if they come from an edit."""
    fields = ctx.kind.replace.fields
    if not fields or live is None or ctx.references.spec is None:
        return diff
    moved = _edited_owner(ctx)
    unfixable = tuple(item for item in diff.immutable if item.field not in (*fields, *moved))
    references, edited = ctx.references, (*_edited_fields(ctx, diff, live), *moved)
    if references.update_waits or (edited and references.waits):
        return diff._replace(immutable=unfixable, waits=(*diff.waits, *references.waits))
    if not edited or unfixable:
        return diff
    if live.unremovable:
        text = "The cloud marks this preset as not deletable: add another object, or restore the old value"
        return diff._replace(irreplaceable=Message(text))
    if keeps_resource(ctx.policies, ctx.origin):
        undo = remedies.advise_step("To keep it as it is, restore the old value")
        advice = (undo, remedies.ALLOW_REPLACEMENT.advise(ctx.subject))
        return diff._replace(irreplaceable=Message("The operator may not delete it", advice))
    return diff._replace(immutable=(), replaced=edited)


def _edited_owner(ctx: Context) -> tuple[str, ...]:
    """Returns the reference to the owner, if it was edited to lead to another resource and the kind follows it."""
    if not ctx.kind.replace.follows_owner:
        return ()
    redirected = redirected_references(ctx.kind, ctx.references, ctx.previous)
    return tuple(other.field for other in redirected if ctx.kind.by_name[other.field] is ctx.kind.owner)


def _edited_fields(ctx: Context, diff: Diff, live: Live) -> tuple[str, ...]:
    """Returns the edited fields that need a new resource.

    Values that the cloud altered at the create do not count, because it would alter them again. Differences that
    predate the last edit, or that the Go operator left, are only reported.
    """
    fields = ctx.kind.replace.fields
    differing = tuple(item.field for item in diff.immutable if item.field in fields)
    sent_digest = recorded_value(ctx.parent.metadata, REQUESTED) if ctx.origin is Origin.CREATED else None
    if sent_digest is None:
        applied = ctx.previous.applied_spec
        return () if (applied == diff.digest if applied else ctx.origin is Origin.GO_OPERATOR) else differing
    if sent_digest == create_only_digest(ctx):  # the spec may have followed a change in the cloud, and now be reverted
        reported = ctx.previous.texts_of("differingFields")
        edited = ctx.previous.applied_spec not in ("", diff.digest)
        return tuple(name for name in differing if edited and name not in reported)
    desired, actual = desired_values(ctx.kind, ctx.references), actual_values(ctx.kind, live)
    return differing or tuple(name for name in fields if desired.get(name) is not None and actual.get(name) is None)
