"""Observes a kind with an `Invocation`, whose request leaves nothing in the cloud to look up (protocol §18).

The object's own records take the place of the resource: an ID means that the cloud has accepted the request. The work
counts as running while a referenced resource is not ready.

The copy's source in the cloud must be the object that has consented. The request has no target, so it would otherwise
overwrite another database.
"""

from collections.abc import Iterator
from datetime import datetime

from hooks.aruba.engine.observe.lookup.freshness import SHARE_WINDOW
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, read_uri
from hooks.aruba.engine.observe.ownership.predecessor import refuse_empty_move
from hooks.aruba.engine.observe.preflight.overwrite_consent import (
    check_consent,
    may_have_run_violation,
    overwrite_target,
)
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.annotations import CREATED_ID, CreateMark, listing_delay, owner_tag, tag_of
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.remedies import DOWNLOAD_BACKUP, advise_step
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.needs import missing_members
from hooks.common.kube_types.objects import raw_at

ACCEPTED = "accepted-"
"""The prefix of the ID that records an accepted request."""
RUNNING = "The cloud has accepted the request and may still be working on it"


def accepted_resource(ctx: Context, state: str = "", reason: str = "") -> Live:
    """Returns a resource with the state of an accepted request, for which the cloud keeps no record."""
    resource_id = ctx.previous.resource_id or f"{ACCEPTED}{ctx.parent.metadata.uid}"
    metadata = {"id": resource_id, "name": ctx.name, "tags": [ctx.owner_tag]}
    return Live({"metadata": metadata, "status": {"state": state, "failureReason": reason}})


async def observe_invocation(ctx: Context, cloud: CloudPort) -> Observation:
    """Returns the state of the request. During a deletion, nothing is ever shown that could get a DELETE."""
    if ctx.goal is Goal.KEEP:
        return await (_observe_work if ctx.previous.resource_id else _observe_unaccepted)(ctx, cloud)
    if not ctx.previous.resource_id or ctx.overdue:
        return Observation(ResourceState.GONE)
    found = await _observe_work(ctx, cloud)
    ended = found.state in (ResourceState.READY, ResourceState.FAILED)
    return Observation(ResourceState.GONE) if ended else found


async def _observe_unaccepted(ctx: Context, cloud: CloudPort) -> Observation:
    """Returns GONE only if no request can have reached the cloud, and nothing forbids the first one."""
    if (old := ctx.move.predecessor) is not None and ctx.move.offered_id:
        metadata = {"id": old.id, "name": ctx.name, "tags": [tag_of(old.meta)]}
        return Observation(ResourceState.ADOPTABLE, Live({"metadata": metadata}))
    if ctx.policies.restoring and (earlier := _earlier_acceptance(ctx)):
        return Observation(ResourceState.ADOPTABLE, earlier)
    if ctx.history is History.NEW and ctx.create_mark in (CreateMark.MISSING, CreateMark.INTENT):
        return Observation(ResourceState.NOT_CHECKED)  # the intent comes first
    if ctx.create_mark in (CreateMark.RECENT, CreateMark.MISSING):
        return Observation(ResourceState.NOT_FOUND)
    # The status also counts, because a saved manifest can bring back an earlier mark.
    if ctx.create_mark is CreateMark.EXPIRED or ctx.previous.remembered.may_have_run:
        return Observation(ResourceState.NOT_OURS, violation=may_have_run_violation(ctx))
    target = overwrite_target(ctx)
    if ctx.references.waits or ctx.violations or target is None:
        return Observation(ResourceState.NOT_CHECKED)
    refusal = await _check_source(ctx, cloud) or check_consent(ctx, target)
    if isinstance(refusal, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=refusal)
    obstacle = Observation(ResourceState.NOT_OURS, violation=refusal) if refusal else refuse_empty_move(ctx)
    return obstacle or Observation(ResourceState.GONE)


def _earlier_acceptance(ctx: Context) -> Live | None:
    """Returns the record of a restored object whose request was accepted before its backup was made."""
    meta = ctx.parent.metadata
    resource_id, _, uid = meta.annotations.get(CREATED_ID, "").partition(" ")
    if uid == meta.uid or not (resource_id.startswith(ACCEPTED) and is_id(resource_id)):
        return None
    return Live({"metadata": {"id": resource_id, "name": ctx.name, "tags": [owner_tag(uid)]}})


async def _check_source(ctx: Context, cloud: CloudPort) -> Violation | Failure | None:
    """Checks that the spec names the source of the copy. The request has no target: it overwrites that source."""
    assert ctx.kind.invocation is not None, "only such kinds are observed here"
    [copy] = ctx.references.for_field(ctx.kind.invocation.reference)
    live = await _read_reference(ctx, copy, ctx.now - MaxAge.TO_ADOPT, cloud)
    if isinstance(live, Failure):
        return live
    for field in (field for field in copy.kind.references if field.source and field.at):
        value = live.get(field.at.path) if field.at else None
        actual = str((value if isinstance(value, str) else raw_at(value, "uri")) or "").rstrip("/").rpartition("/")[2]
        named = next(iter(ctx.references.for_field(field.name)), None)
        if named is None or not _has_id(named, actual):
            missing = ", ".join(missing_members(copy.kind, live))
            shown = repr(actual[:64]) if actual else f"unknown ({missing} missing)"
            text = (
                f"{copy} can be restored only into its own {field.target_kind}, which is {shown} in "
                f"the cloud, but spec.{field.name} names {named}"
            )
            correct = advise_step(f"Correct spec.{field.name} or spec.{copy.field}")
            return Violation("TargetMustBeSource", text, advice=(correct, DOWNLOAD_BACKUP.advise(copy.subject)))
    return None


def _has_id(reference: OtherObject, actual: str) -> bool:
    """Whether this is the API's ID of the resource. Two databases may differ only in the case of their names."""
    if reference.kind.collection.by_name:
        return actual == strip_id_suffix(reference.id)
    return actual.lower() == reference.id.lower()


async def check_references_ready(ctx: Context, cloud: CloudPort) -> Failure | None:
    """Checks right before the request that the cloud has no reason to refuse it, because it is not repeated.

    For every kind, a reference that the request gives only by name is checked too. If a database was dropped and
    created again, the request would otherwise copy the new one, or grant access to it, in the name of the old one.
    """
    checked = (other for other in ctx.references.objects if ctx.kind.invocation or other.kind.collection.by_name)
    for reference in checked:
        live = await _read_reference(ctx, reference, ctx.now, cloud)
        if isinstance(live, Failure):
            return live
        if classify_state(reference.kind.states, live.state) is not StateClass.READY:
            return Failure(Cause.NOT_READY, f"{reference} is not ready in the cloud", sent=False)
    return None


async def _read_reference(ctx: Context, reference: OtherObject, since: datetime, cloud: CloudPort) -> Live | Failure:
    live = await read_uri(ctx, reference_uri(reference), since, cloud, proof=False)
    if isinstance(live, Failure):
        return live._replace(sent=False)
    return live or Failure(Cause.NOT_READY, f"the cloud does not show the resource of {reference}", sent=False)


async def _observe_work(ctx: Context, cloud: CloudPort) -> Observation:
    """Returns whether the cloud may still work on the accepted request. Once it has ended, nothing is read."""
    done = Observation(ResourceState.READY, accepted_resource(ctx, "Active"))
    if ctx.previous.was_active:
        return done
    if ctx.tenant_violations:
        return Observation(ResourceState.NOT_CHECKED)
    for name, states, path, resource_id in _resources_with_state(ctx):
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, ctx.now - SHARE_WINDOW, proof=False)
        if isinstance(reading, Failure) and reading.cause is not Cause.GONE:
            return Observation(ResourceState.UNREACHABLE, failure=reading)
        live = None if isinstance(reading, Failure) else reading.live
        state = classify_state(states, live.state) if live else StateClass.GONE
        if live and state is StateClass.FAILED:
            reason = f"this is the state of the {name}, so check the data"
            return Observation(ResourceState.FAILED, accepted_resource(ctx, live.state, reason))
        if live and state not in (StateClass.READY, StateClass.GONE):
            return Observation(ResourceState.IN_PROGRESS, accepted_resource(ctx, live.state))
    # The cloud may show the start of its work late, or never.
    at, has_shown_work = ctx.attempt.at, bool(ctx.previous.cloud_state)
    too_early = at is not None and not has_shown_work and ctx.now < at + listing_delay(ctx.settings.create_window)
    return Observation(ResourceState.IN_PROGRESS, accepted_resource(ctx)) if too_early else done


def _resources_with_state(ctx: Context) -> Iterator[tuple[str, States, str, str]]:
    """Yields kind, states, collection and ID. The status comes first, because a deletion has no referenced objects."""
    parents = ctx.kind.collection.ids(ctx.path or "")
    for field in ctx.kind.references if parents else ():
        kind = ctx.catalog[field.target_kind]
        resource_id = ctx.previous.text_of(field.id_field) or ctx.references.ids(field)
        if kind.states is not States.EXISTS and isinstance(resource_id, str):
            yield str(kind), kind.states, kind.collection.at(parents), resource_id
