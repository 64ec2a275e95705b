"""Finds reasons why the cloud would refuse a request, before the request is sent.

The API refuses it too, but often without saying which resource is in the way, as for overlapping subnets or a path that
leads to no resource.

The readings may be as old as `MaxAge` allows. If two requests compete, the cloud decides.
"""

from collections.abc import Iterable, Sequence
from datetime import timedelta

from hooks.aruba.engine.observe.deletion.holders import HoldFinder
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, read_uri, state_of
from hooks.aruba.engine.observe.preflight.overwrite_consent import NO_CONSENT, check_consent, overwrite_target
from hooks.aruba.engine.observe.shared_advice import advise_deletion
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import CreateMark, is_copy
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Pointer, rule
from hooks.aruba.model.live import Live, in_use, last_segment, linked
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.aruba.model.states import StateClass, classify_state

LOST_COPY = (
    "The annotations of this manifest refer to a resource that no longer exists in the cloud. The operator does not "
    "create a new one, because it would not have the same data"
)


async def check_before_create(ctx: Context, path: str, rows: Sequence[Live], cloud: CloudPort) -> Observation | None:
    """Checks the other resources of the collection, and the resources that the spec names, before the first create."""
    target = overwrite_target(ctx) if ctx.goal is Goal.KEEP else None
    if target and (target.ready or ctx.create_mark is CreateMark.EXPIRED) and (refusal := check_consent(ctx, target)):
        lacks_reference = any(reference.raw is None for reference in ctx.references.objects)
        if not (lacks_reference and refusal.reason == NO_CONSENT):  # a missing backup is reported before the consent
            return Observation(ResourceState.NOT_OURS, violation=refusal)
    if not ctx.may_create or ctx.references.spec is None:
        return None
    if ctx.kind.needs_own_consent and (is_copy(ctx.parent.metadata) or ctx.earlier_uid) and not ctx.recreates_lost:
        lost = Violation("CopyMustExist", LOST_COPY, "ExternallyDeleted", (remedies.RECREATE.advise(ctx.subject),))
        return Observation(ResourceState.NOT_OURS, violation=lost)
    for sibling in ctx.kind.siblings:
        for row in (row for row in rows if state_of(ctx, row) not in (StateClass.DELETING, StateClass.GONE)):
            if text := sibling.test(ctx.references.spec, row):
                advice = () if ctx.move.predecessor else (remedies.NAME_OLD_OBJECT.advise(),)
                violation = Violation(rule(sibling.test), text, advice=advice)
                return Observation(ResourceState.NOT_OURS, row, violation=violation)
    for pointer in ctx.kind.pointers:
        found = await _check_pointer(ctx, pointer, path, cloud)
        if found is not None:
            return found
    return None


async def _check_pointer(ctx: Context, pointer: Pointer, path: str, cloud: CloudPort) -> Observation | None:
    """Checks that a resource exists that the spec names by its cloud path."""
    uri = pointer.path(ctx.references.spec)
    if uri is None:
        return None
    rule_name = f"{pointer.field.split('.')[0].capitalize()}MustExist"
    expected = pointer.within.format_map(ctx.kind.collection.ids(path))
    collection, _, resource_id = uri.rstrip("/").rpartition("/")
    if collection.lower() != expected.lower() or not resource_id:
        text = f"spec.{pointer.field} {uri!r} is not of the form {expected}/<id>"
        return Observation(ResourceState.NOT_OURS, violation=Violation(rule_name, text))
    since = ctx.now - MaxAge.OF_NAMED_RESOURCE
    reading = await cloud.get_resource(ctx.tenant, expected, resource_id, since, proof=True)
    if isinstance(reading, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=reading)
    if reading.live is None:
        text = f"spec.{pointer.field} {uri!r} does not exist in the cloud"
        text += f". That field takes an ID or a path; the name of an object belongs in spec.{pointer.reference}"
        return Observation(ResourceState.NOT_OURS, violation=Violation(rule_name, text))
    return None


async def check_exclusive_use(ctx: Context, ids: Iterable[str], ports: Ports) -> Failure | None:
    """Checks that no other resource uses one of these IDs, if they serve only one user at a time."""
    needed = frozenset(ids)
    exclusive = {field.name for field in ctx.kind.references if field.exclusive}
    for reference in ctx.references.objects:
        if reference.field in exclusive and reference.id.lower() in needed:
            failure = await _check_holder(ctx, reference, ports)
            if failure is not None:
                return failure
    return None


async def check_prerequisites(ctx: Context, ports: Ports) -> Failure | None:
    """Checks before a create that the referenced resources contain what the kind declares as prerequisites.

    It reads the cloud rather than the objects, because a resource that was made in the console counts too.
    """
    missing: dict[str, list[str]] = {}
    since = ports.clock.now() - MaxAge.OF_HOLDERS_AFTER_REFUSAL
    for prerequisite in ctx.kind.prerequisites:
        kind = ctx.catalog[prerequisite.kind]
        for reference in ctx.references.for_field(prerequisite.reference):
            path = f"{reference_uri(reference)}/{kind.collection.name}"
            listing = await ports.cloud.list_resources(ctx.tenant, path, since, proof=True)
            if isinstance(listing, Failure):
                return listing._replace(sent=False)
            ready = (row for row in listing.rows if classify_state(kind.states, row.state) is StateClass.READY)
            if not any(map(prerequisite.test, ready)):
                location = f"{reference} of spec.{prerequisite.reference}"
                missing.setdefault(location, []).append(f"no {kind} {prerequisite.text}")
    if not missing:
        return None
    text = "; ".join(f"in the cloud, {place} has {' and '.join(texts)}" for place, texts in missing.items())
    advice = "Add what is missing; the operator creates the resource only when that is ready"
    reason = "DependencyNotReady"
    return Failure(Cause.IN_USE, text, title="Not ready", detail=text, sent=False, reason=reason, advice=advice)


async def _check_holder(ctx: Context, reference: OtherObject, ports: Ports) -> Failure | None:
    is_retry = ctx.previous.next_attempt or ctx.previous.resize
    age = MaxAge.OF_HOLDERS_AFTER_REFUSAL if is_retry else MaxAge.OF_HOLDERS
    overwrites = ctx.kind.by_name[reference.field].overwrites  # an unclear refusal would end all attempts
    since = ports.clock.now() - (timedelta() if overwrites else age)
    live = await read_uri(ctx, reference_uri(reference), since, ports.cloud, proof=overwrites)
    if not (overwrites or isinstance(live, Live)):
        return None  # the request itself will show what is wrong
    if isinstance(live, Failure):
        return live._replace(sent=False)
    if live is None or (overwrites and classify_state(reference.kind.states, live.state) is not StateClass.READY):
        return Failure(Cause.NOT_READY, f"{reference} is not ready in the cloud", sent=False)
    for holder in linked(live):
        if ctx.previous.is_replaced(last_segment(holder)):
            return Failure(
                Cause.NOT_READY, f"the cloud has not yet released {reference} from the old server", sent=False
            )
        if last_segment(holder) != ctx.previous.resource_id.lower():
            text = f"{reference} is in use by {await _describe_holder(ctx, holder, ports)}"
            return Failure(Cause.IN_USE, text, title="In use", detail=text, sent=False)
    if in_use(live) and not linked(live):
        text = f"{reference} is in use by a resource that the cloud does not identify"
        return Failure(Cause.IN_USE, text, title="In use", detail=text, sent=False)
    return None


async def _describe_holder(ctx: Context, holder: str, ports: Ports) -> str:
    """Returns the collection, name and ID of a resource, without the name if the resource cannot be read."""
    path, _, resource_id = holder.rstrip("/").rpartition("/")
    since = ports.clock.now() - MaxAge.OF_NAMED_RESOURCE
    reading = await ports.cloud.get_resource(ctx.tenant, path, resource_id, since, proof=False)
    name = "" if isinstance(reading, Failure) or reading.live is None else f"{reading.live.name!r} "
    return f"{path.rpartition('/')[2]} {name}({last_segment(holder)})"


async def check_delete_blockers(ctx: Context, uri: str, ports: Ports) -> Failure | None:
    """Checks before a DELETE for resources that depend on the resource at `uri`, such as snapshots of a volume."""
    finder = HoldFinder(ctx, ports.clock.now() - MaxAge.OF_HOLDERS, ports.cloud)
    for holder in (holder for holder in ctx.kind.held_by if not holder.risk):
        hold = await finder.find(ctx.as_object, holder, uri)
        if hold.rows:
            text = hold.describe()
            failure = Failure(Cause.IN_USE, text, title="Still needed", detail=text, sent=False, reason=hold.reason)
            keep, delete = remedies.KEEP_RESOURCE.advise(ctx.subject), advise_deletion(ctx, ctx.as_object)
            return failure._replace(remedies=(keep, delete) if hold.is_uncertain else (keep,))
        if hold.failure is not None:
            return hold.failure
    return None
