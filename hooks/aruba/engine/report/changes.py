"""Reports on a resource that is ready: changes, drift, and what else a person should know about it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.diff import ImmutableField, compared_values
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.rotation import secret_fault
from hooks.aruba.engine.observe.values import value_pairs
from hooks.aruba.engine.read.bindings import lost_references
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.users import objections
from hooks.aruba.engine.report.progress import Progress, next_poll
from hooks.aruba.engine.report.wording import ENDED, show_value
from hooks.aruba.model.annotations import DELETE_POLICY, DRIFT_POLICY, RESOURCE_ID, RESOURCE_NAME, CreateMark
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.sent import read_sent
from hooks.meta.text import one_line, sentence
from hooks.runtime import requeue

ORPHAN = f"you set {DELETE_POLICY}: orphan"


def updating(ctx: Assessment, outcome: Outcome) -> Progress:
    """The cloud accepted a change. It is sent again only after it had time to become visible."""
    fields = ", ".join(f"spec.{name}" for name in ctx.diff.changes[0].fields)
    elapsed = (ctx.now - (ctx.previous.phase_start or ctx.now)).total_seconds() if ctx.resending else 0.0
    phase = Phase.UPDATING if ctx.previous.was_active else Phase.WAITING
    return Progress(
        phase,
        Reason.SYNCHRONIZING,
        f"Waiting until the cloud has applied {fields}",
        str(phase),
        restart_clock=not ctx.resending,
        requeue_after=requeue.USUAL_FIRST_POLL,
        backoff=max(requeue.CHANGE_VISIBLE_AFTER, min(elapsed / 2, 5 * requeue.CHANGE_VISIBLE_AFTER)),
    )


def retiring(ctx: Assessment, outcome: Outcome) -> Progress:
    """The new resource is ready, but the old one still has its effect."""
    text = f"Waiting until the cloud has deleted the replaced resource {ctx.left_over[0].id}"
    begins = ctx.previous.phase not in (Phase.UPDATING, Phase.FAILED)
    sent = isinstance(outcome, Done) and outcome.live is not None
    after = requeue.USUAL_FIRST_POLL if begins or sent else next_poll(ctx)
    return Progress(Phase.UPDATING, Reason.SYNCHRONIZING, text, "Updating", restart_clock=begins, requeue_after=after)


def missing_with_reference(ctx: Assessment) -> Progress | None:
    """Ends Ready before the absence of the resource is proven, if a referenced resource is lost too."""
    lost = lost_references(ctx.kind, ctx.references, ctx.previous)
    missing = ctx.situation.resource in (ResourceState.GONE, ResourceState.NOT_FOUND)
    if not (missing and ctx.previous.phase == Phase.ACTIVE and lost) or ctx.kind.overwrites or ctx.ended:
        return None
    text = (
        f"The cloud no longer shows the resource {ctx.previous.resource_id}, and {lost[0]} has lost its resource too. "
        "The operator checks again before it treats the resource as deleted"
    )
    return Progress(Phase.ACTIVE, Reason.SYNCHRONIZED, text, "ResourceMissing", requeue_after=next_poll(ctx))


def up_to_date(ctx: Assessment, outcome: Outcome) -> Progress:
    """Nothing is left to send. Differences that no request can settle are reported."""
    if ctx.diff.immutable or ctx.diff.protected or ctx.diff.drift:
        parts = [_immutable(ctx)] if ctx.diff.immutable else []
        parts += ctx.diff.protected
        parts += [_drift(ctx)] if ctx.diff.drift else []
        kept = "DetachBlocked" if ctx.diff.protected else "Drifted"
        refused = bool(ctx.diff.immutable)
        stalled = refused or bool(ctx.diff.protected)
        return _active(ctx, ". ".join(parts), "ChangeRefused" if refused else kept, "False", stalled)
    if fault := secret_fault(ctx):
        return _active(ctx, f"The cloud keeps the last value, because {fault}", "SecretUnavailable", "False", True)
    if ctx.waits_to_attach:
        text = ctx.references.waiting_for(ctx.waits_to_attach)
        if ctx.previous.was_active:
            return _active(ctx, text, "WaitingForReferences", "False")
        return Progress(Phase.WAITING, Reason.SYNCHRONIZING, text, "WaitingForReferences")
    notes = [
        *_of_kind(ctx),
        *_found(ctx),
        *_defaulted(ctx),
        *_unmanaged(ctx),
        *_assumed(ctx),
        *_misnamed(ctx),
        *_outdated_names(ctx),
        *_namesakes(ctx),
    ]
    return _active(ctx, sentence("; ".join(notes)), "Available", "True")


def _immutable(ctx: Assessment) -> str:
    values = _values((field.field, _named(ctx, field), field.actual) for field in ctx.diff.immutable)
    return f"The cloud cannot change this: {values}. {_way_out(ctx)}"


def _way_out(ctx: Assessment) -> str:
    """Returns a step that keeps the resource. The difference usually comes from the cloud, as the CRD refuses edits."""
    fields = [ctx.kind.by_name[field.field] for field in ctx.diff.immutable]
    if ctx.diff.irreplaceable:
        return f"{ctx.diff.irreplaceable}, or restore the old value"
    if all(field.to is not None for field in fields):
        removable = all(field.optional and not (field.inherited or field.supplies) for field in fields)
        return (
            f"This {ctx.kind} keeps the resource that it has. Refer to the object of that resource"
            f"{', or remove the reference' if removable else ''}. To use the other resource, create another {ctx.kind}"
        )
    text = "Set the cloud's value in the spec, which sends nothing to the cloud"
    if ctx.origin is Origin.ADOPTED and not keeps_resource(ctx.policies, ctx.origin):
        return f"{text}. Deleting this object deletes the resource, unless {ORPHAN}"
    if all(field.name in ctx.kind.replace.fields for field in fields):
        return f"{text}, or change it back in the console. A third value in the spec replaces the resource"
    return text if ctx.origin is Origin.ADOPTED else f"{text}, or change it back in the console if that is possible"


def _named(ctx: Assessment, field: ImmutableField) -> Any:
    """Returns the wanted value. The ID of a referenced object, which may have been created again, gets its name."""
    named = ", ".join(map(str, ctx.references.of(field.field)))
    return f"{show_value(field.wanted)} ({named})" if named else field.wanted


def _drift(ctx: Assessment) -> str:
    values = _differences(ctx, [name for change in ctx.diff.drift for name in change.fields])
    if ctx.origin is Origin.GO_OPERATOR and not ctx.policies.drift:
        why = "The operator does not correct resources of the Go operator by default"
    else:
        why = f"The operator does not correct this, because {DRIFT_POLICY} is report"
    return f"Drift: {values}. {why}. Change the spec, or set {DRIFT_POLICY}: correct"


def _differences(ctx: Assessment, names: Iterable[str]) -> str:
    live = ctx.observation.live
    assert live is not None, "only a resource that was seen can differ"
    desired, actual = compared_values(ctx, live)
    return _values(pair for name in names for pair in value_pairs(ctx.kind.by_name[name], desired[name], actual[name]))


def _values(fields: Iterable[tuple[str, Any, Any]]) -> str:
    return "; ".join(
        f"spec.{name} is {show_value(wanted)}, the cloud has {show_value(has)}" for name, wanted, has in fields
    )


def _of_kind(ctx: Assessment) -> Iterator[str]:
    spec, live = ctx.references.spec, ctx.observation.live
    if spec is not None and live is not None:
        yield from filter(None, (note(spec, live) for note in ctx.kind.notes))
    for check in (one for one in ctx.kind.reference_checks if one.lasting and not ctx.ended):
        yield from (f"{one} {text}" for one in ctx.references.of(check.reference) if (text := check.test(one.spec)))
    for user in ctx.objecting_users:
        yield from (
            f"{user} is affected: this {ctx.kind} {text}" for text in objections(user.kind, ctx.kind, ctx.parent.spec)
        )
    yield from (ENDED for _ in ctx.ended)


def _found(ctx: Assessment) -> Iterator[str]:
    if (
        ctx.kind.collection.by_name
        and ctx.origin is Origin.ADOPTED
        and ctx.mark in (CreateMark.RECENT, CreateMark.EXPIRED)
        and ctx.attempt.at
    ):
        yield (
            "the answer to the create request was lost, and somebody else may have made this resource just then. So it "
            f"stays when only this object is deleted, unless you set {DELETE_POLICY}: delete"
        )


def _defaulted(ctx: Assessment) -> Iterator[str]:
    """Reports values of an adopted resource that differ from a default which nobody wrote."""
    if ctx.diff.defaulted:
        yield (
            f"the adopted resource keeps values for which the spec only has the schema's default: "
            f"{_differences(ctx, ctx.diff.defaulted)}"
        )


def _unmanaged(ctx: Assessment) -> Iterator[str]:
    """Reports what somebody else attached. It is left alone, but not hidden."""
    for link in ctx.diff.unmanaged:
        ids = ", ".join(sorted(link.ids))
        add, remove = ("make", "delete") if ctx.kind.by_name[link.field].keyed else ("attach", "detach")
        yield (
            f"the cloud also has {ids} at spec.{link.field}, which the operator did not {add}: "
            f"add it to the spec, or {remove} it in the cloud"
        )


def _assumed(ctx: Assessment) -> Iterator[str]:
    """Reports attachments that neither the cloud nor a request of the operator confirms."""
    live, sent = ctx.observation.live, read_sent(ctx.parent.metadata)
    names = [f.name for f in ctx.kind.attachments if not f.optional and live is not None and f.name in live.assumed]
    if unproven := [f"spec.{name}" for name in names if name not in sent]:
        yield f"the cloud does not show {' and '.join(unproven)}: check in the console that the spec is right"


def _misnamed(ctx: Assessment) -> Iterator[str]:
    """Reports annotations that name another resource, or another name, than the resource has."""
    meta, resource_id, live = ctx.parent.metadata, ctx.previous.resource_id, ctx.observation.live
    named, name = ctx.named_id, meta.annotations.get(RESOURCE_NAME, "")
    if named and named.lower() not in (resource_id.lower(), unstamped(resource_id).lower()):
        yield f"the annotation {RESOURCE_ID} is {named[:64]}, but the resource is {resource_id}: correct or remove it"
    if name and live is not None and live.name and name != live.name:
        yield f"the annotation {RESOURCE_NAME} is {name[:64]!r}, but a name cannot change: it stays {live.name!r}"


def _outdated_names(ctx: Assessment) -> Iterator[str]:
    """Reports references that follow a rename only as long as the new object has the annotation moved-from."""
    references = named_references(ctx.kind, ctx.parent.spec, ctx.parent.metadata.namespace)
    written = {(field.name, named) for field, named in references}
    for other in (other for other in ctx.references.objects if other.moved_from is not None):
        if (other.field, other.moved_from) in written and (other.field, other.named) not in written:
            yield f"spec.{other.field} has the old name of {other}: set it to {other.name}"


def _namesakes(ctx: Assessment) -> Iterator[str]:
    """Reports resources of the same name. Two objects that start at the same time may each create one."""
    if ctx.namesakes:
        named = one_line(", ".join(ctx.namesakes), 400)
        yield f"the cloud also has {named} with the same name: delete the object that is not needed"


def _active(ctx: Assessment, text: str, ready_reason: str, ready: str, stalled: bool = False) -> Progress:
    age, uid = ctx.settings.listing_age, ctx.parent.metadata.uid
    after = (requeue.resync_times(age, ctx.path or "", uid, ctx.now)[1] - ctx.now).total_seconds() + 0.1
    if ctx.diff.protected:
        after = min(after, requeue.MAX_WAIT)  # no event tells when the protection ends
    return Progress(Phase.ACTIVE, Reason.SYNCHRONIZED, text, ready_reason, ready, stalled=stalled, requeue_after=after)
