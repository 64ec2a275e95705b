"""Finds reasons why the cloud would refuse a request, before the request is sent.

The API refuses it too, but often without saying which resource is in the way.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import timedelta

from hooks.aruba.engine.observe.consent import target_of, why_not
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.annotations import ON_EXTERNAL_DELETE, CreateMark, is_copy
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Holder, Pointer, rule
from hooks.aruba.model.live import Live, in_use, last_segment, linked
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.aruba.model.states import StateClass, classify_state
from hooks.meta.deadline import Deadline
from hooks.meta.text import some_of

LOST_COPY = (
    "The annotations of this manifest show an earlier resource, which the cloud no longer has. The operator does not "
    f"create a new one, because it would not have the same data: set the annotation {ON_EXTERNAL_DELETE}: recreate, or "
    "delete the object"
)


async def check_neighbours(
    ctx: Context, path: str, rows: Sequence[Live], cloud: CloudPort, deadline: Deadline
) -> Observation | None:
    """Before the first create: checks the other resources of the collection, and resources that the spec names."""
    target = target_of(ctx) if ctx.goal is Goal.KEEP else None
    if target and (target.ready or ctx.mark is CreateMark.EXPIRED) and (refusal := why_not(ctx, target)):
        return Observation(ResourceState.NOT_OURS, violation=refusal)
    if not ctx.may_create or ctx.references.spec is None:
        return None
    if ctx.kind.needs_own_consent and (is_copy(ctx.parent.metadata) or ctx.earlier_uid) and not ctx.recreates_lost:
        return Observation(ResourceState.NOT_OURS, violation=Violation("CopyMustExist", LOST_COPY, "ExternallyDeleted"))
    for sibling in ctx.kind.siblings:
        for row in (row for row in rows if state_of(ctx, row) not in (StateClass.DELETING, StateClass.GONE)):
            if text := sibling.test(ctx.references.spec, row):
                return Observation(ResourceState.NOT_OURS, row, violation=Violation(rule(sibling.test), text))
    for pointer in ctx.kind.pointers:
        found = await _check_pointer(ctx, pointer, path, cloud, deadline)
        if found is not None:
            return found
    return None


async def _check_pointer(
    ctx: Context, pointer: Pointer, path: str, cloud: CloudPort, deadline: Deadline
) -> Observation | None:
    """Checks that a resource exists that the spec names by its cloud path."""
    uri = pointer.path(ctx.references.spec)
    if uri is None:
        return None
    name = f"{pointer.field.split('.')[0].capitalize()}MustExist"
    within = pointer.within.format_map(ctx.kind.collection.ids(path))
    collection, _, resource_id = uri.rstrip("/").rpartition("/")
    if collection.lower() != within.lower() or not resource_id:
        text = f"spec.{pointer.field} {uri!r} is not of the form {within}/<id>"
        return Observation(ResourceState.NOT_OURS, violation=Violation(name, text))
    since = ctx.now - MaxAge.OF_NAMED_RESOURCE
    seen = await cloud.get_resource(ctx.tenant, within, resource_id, since, deadline, proof=True)
    if isinstance(seen, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=seen)
    if seen.live is None:
        text = f"spec.{pointer.field} {uri!r} does not exist in the cloud"
        return Observation(ResourceState.NOT_OURS, violation=Violation(name, text))
    return None


async def held_by_other(ctx: Context, ids: Iterable[str], ports: Ports, deadline: Deadline) -> Failure | None:
    """Checks whether another resource uses one of these, which serve only one user at a time."""
    needed = frozenset(ids)
    exclusive = {field.name for field in ctx.kind.references if field.exclusive}
    for reference in ctx.references.objects:
        if reference.field in exclusive and reference.id.lower() in needed:
            failure = await _check_holder(ctx, reference, ports, deadline)
            if failure is not None:
                return failure
    return None


async def missing_prerequisites(ctx: Context, ports: Ports, deadline: Deadline) -> Failure | None:
    """Before a create: checks that the referenced resources contain what the kind declares as prerequisites.

    It reads the cloud rather than the objects, because a resource that was made in the console counts too.
    """
    missing: dict[str, list[str]] = {}
    since = ports.clock.now() - MaxAge.OF_HOLDERS_AFTER_REFUSAL
    for needed in ctx.kind.prerequisites:
        kind = ctx.catalog[needed.kind]
        for reference in ctx.references.of(needed.reference):
            path = f"{reference_uri(reference)}/{kind.collection.name}"
            listing = await ports.cloud.list_resources(ctx.tenant, path, since, deadline, proof=True)
            if isinstance(listing, Failure):
                return listing._replace(sent=False)
            ready = (row for row in listing.rows if classify_state(kind.states, row.state) is StateClass.READY)
            if not any(map(needed.test, ready)):
                missing.setdefault(f"{reference} of spec.{needed.reference}", []).append(f"no {kind} {needed.text}")
    if not missing:
        return None
    text = "; ".join(f"in the cloud, {place} has {' and '.join(texts)}" for place, texts in missing.items())
    advice = "Add what is missing; the operator sends the create only when it is ready"
    return Failure(
        Cause.HELD, text, title="Not ready", detail=text, sent=False, reason="DependencyNotReady", advice=advice
    )


async def _check_holder(ctx: Context, reference: OtherObject, ports: Ports, deadline: Deadline) -> Failure | None:
    path, _, resource_id = reference_uri(reference).rpartition("/")
    age = MaxAge.OF_HOLDERS if ctx.previous.next_attempt is None else MaxAge.OF_HOLDERS_AFTER_REFUSAL
    once = ctx.kind.by_name[reference.field].overwrites  # an unclear refusal would end all attempts
    since = ports.clock.now() - (timedelta() if once else age)
    seen = await ports.cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=once)
    if once and isinstance(seen, Failure):
        return seen._replace(sent=False)
    if isinstance(seen, Failure) or (seen.live is None and not once):
        return None  # the request itself will show what is wrong
    if seen.live is None or (once and classify_state(reference.kind.states, seen.live.state) is not StateClass.READY):
        return Failure(Cause.NOT_READY, f"{reference} is not ready in the cloud", sent=False)
    for holder in linked(seen.live):
        if last_segment(holder) != ctx.previous.resource_id.lower():
            text = f"{reference} is in use by {await _describe_holder(ctx, holder, ports, deadline)}"
            return Failure(Cause.HELD, text, title="In use", detail=text, sent=False)
    if in_use(seen.live) and not linked(seen.live):
        text = f"{reference} is in use by a resource that the cloud does not name"
        return Failure(Cause.HELD, text, title="In use", detail=text, sent=False)
    return None


async def _describe_holder(ctx: Context, holder: str, ports: Ports, deadline: Deadline) -> str:
    """Returns the collection, name and ID of a resource, without the name if the resource cannot be read."""
    path, _, resource_id = holder.rstrip("/").rpartition("/")
    since = ports.clock.now() - MaxAge.OF_NAMED_RESOURCE
    seen = await ports.cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=False)
    name = "" if isinstance(seen, Failure) or seen.live is None else f"{seen.live.name!r} "
    return f"{path.rpartition('/')[2]} {name}({last_segment(holder)})"


async def blocked_by(ctx: Context, item: str, ports: Ports, deadline: Deadline) -> Failure | None:
    """Before a DELETE: checks for resources that need the one at `item`, such as snapshots of a volume."""
    for holder in ctx.kind.held_by:
        project = ctx.kind.collection.ids(ctx.path or "").get("project", "")
        path = f"/projects/{project}/providers/{holder.collection}"
        since = ports.clock.now() - MaxAge.OF_HOLDERS
        listing = await ports.cloud.list_resources(ctx.tenant, path, since, deadline, proof=True)
        if isinstance(listing, Failure):
            return listing._replace(sent=False)
        needing = [row for row in listing.rows if _needs(row, holder, item)]
        if needing:
            return _still_needed(needing, holder)
        if not listing.complete:
            return Failure(
                Cause.TECHNICAL, f"the list at {path} is incomplete, so the operator deletes nothing", sent=False
            )
    return None


def _needs(row: Live, holder: Holder, item: str) -> bool:
    return last_segment(row.get(f"{holder.by}.uri")) == last_segment(item) and row.state.lower() != "deleted"


def _still_needed(needing: list[Live], holder: Holder) -> Failure:
    word = holder.collection.rpartition("/")[2]
    text = f"it still has {word}: {some_of([f'{row.name!r} ({row.id})' for row in needing])}"
    return Failure(Cause.HELD, text, title="Still needed", detail=text, sent=False, reason=f"{word.capitalize()}Exist")
