"""Finds the object's cloud resource, by ID or by owner tag (protocol §7, §8).

A lookup uses a cached reading if that is recent enough, and does nothing until it is due. A read with `proof=False` may
use a row of a cached listing, so a miss proves nothing. With `proof=True` it is a GET of the resource's own URL, or a
verified complete listing, so a miss proves absence.
"""

from datetime import datetime

from hooks.aruba.engine.conversion.copies import load_record
from hooks.aruba.engine.observe.lookup.freshness import (
    SHARE_WINDOW,
    fresh_since_by_id,
    fresh_since_by_tag,
    may_predate_active,
)
from hooks.aruba.engine.observe.lookup.invocation import observe_invocation
from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found, is_deletion_accepted
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.observe.ownership.adoption import (
    candidate_rows,
    find_adoptable_by_name,
    find_annotated_id,
    may_only_adopt,
    named_rows,
    refuse_empty_restore,
    resolve_name_conflicts,
)
from hooks.aruba.engine.observe.ownership.owners import (
    Ownership,
    has_matching_name,
    has_other_source,
    has_reappeared,
    is_from_lost_request,
    is_recreated_by_restore,
    ownership_of,
)
from hooks.aruba.engine.observe.ownership.predecessor import find_predecessor_resource, refuse_empty_move
from hooks.aruba.engine.observe.preflight.refusals import check_before_create
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.status import History, Origin
from hooks.aruba.model.annotations import RESOURCE_TENANT, CreateMark, is_copy, is_owner_tag, recorded_value
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import AFFECT_ALL_REQUESTS, Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.replaced import DELETE_VISIBLE_AFTER
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Listing, Reading
from hooks.common.times import parse_time

STATE_BY_CLASS = {
    StateClass.IN_PROGRESS: ResourceState.IN_PROGRESS,
    StateClass.READY: ResourceState.READY,
    StateClass.FAILED: ResourceState.FAILED,
    StateClass.DELETING: ResourceState.DELETING,
    StateClass.GONE: ResourceState.GONE,
    StateClass.UNKNOWN: ResourceState.UNKNOWN,
}
UNSENT_MARKS = (CreateMark.MISSING, CreateMark.INTENT)


async def observe(ctx: Context, cloud: CloudPort) -> Observation:
    """Returns what the cloud shows of the resource."""
    if ctx.kind.invocation:
        skip = _should_skip_lookup(ctx)
        return Observation(ResourceState.NOT_CHECKED) if skip else await observe_invocation(ctx, cloud)
    if may_only_adopt(ctx) and ctx.path is not None:
        return await find_adoptable_by_name(ctx, ctx.path, cloud)
    return await _look_up(ctx, cloud)


async def _look_up(ctx: Context, cloud: CloudPort) -> Observation:
    """Looks the resource up by its recorded ID, else by the ID to adopt if no create was sent, else by owner tag."""
    if _should_skip_lookup(ctx):
        return Observation(ResourceState.NOT_CHECKED)
    if ctx.tenant_violations:  # only a deletion gets here
        return Observation(ResourceState.NOT_CHECKED if _may_exist(ctx) else ResourceState.GONE)
    if ctx.move.predecessor is not None and ctx.move.predecessor.movable_id:
        return await find_predecessor_resource(ctx, cloud)
    never_sent = ctx.create_mark in UNSENT_MARKS and ctx.history in (History.NEW, History.INTENT_RECORDED)
    can_adopt = never_sent and (ctx.goal is Goal.KEEP or _has_go_create_pending(ctx))
    if ctx.id_to_adopt and ctx.path is not None and can_adopt:
        return await find_annotated_id(ctx, ctx.path, ctx.id_to_adopt, cloud)
    if ctx.history is History.NEW and ctx.create_mark in UNSENT_MARKS:
        # Before a creation the intent comes first. A deletion has nothing to look for.
        return Observation(ResourceState.GONE if ctx.goal is Goal.DELETE else ResourceState.NOT_CHECKED)
    if ctx.path is None:
        return Observation(ResourceState.GONE if ctx.create_mark is CreateMark.INTENT else ResourceState.NOT_CHECKED)
    found = await (_look_up_by_id if ctx.previous.resource_id else _look_up_by_tag)(ctx, ctx.path, cloud)
    if _prefers_annotated_id(ctx, found.state):
        return await find_annotated_id(ctx, ctx.path, ctx.annotated_id, cloud)
    return found


def _prefers_annotated_id(ctx: Context, state: ResourceState) -> bool:
    """Whether a person has said which resource it is, after the lookup has found none or several."""
    missing = ctx.goal is Goal.KEEP and state is ResourceState.GONE
    taken = ctx.goal is Goal.KEEP and state is ResourceState.NOT_OURS and not ctx.previous.resource_id
    names_other_id = ctx.annotated_id.lower() not in ("", ctx.previous.resource_id.lower())
    return names_other_id and (missing or taken or state is ResourceState.AMBIGUOUS)


async def _confirm_absent_by_tag(ctx: Context, path: str, cloud: CloudPort) -> Observation:
    """Checks that no other resource may be this object's, after the recorded resource has disappeared unexpectedly."""
    listing = await cloud.list_resources(ctx.tenant, path, ctx.now - MaxAge.TO_CONFIRM, proof=True)
    if isinstance(listing, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=listing)
    rows = [row for row in listing.rows if state_of(ctx, row) is not StateClass.GONE]
    unproven = [row for row in rows if ownership_of(ctx, row) is Ownership.UNPROVEN]
    if unproven and is_recreated_by_restore(ctx, unproven[0]):
        return Observation(ResourceState.ADOPTABLE, unproven[0])
    if unproven:
        return _ambiguous_observation(unproven)
    return Observation(ResourceState.GONE if listing.complete else ResourceState.NOT_FOUND)


def _should_skip_lookup(ctx: Context) -> bool:
    """Whether no lookup is needed, or it must wait for a valid spec or for the end of a backoff.

    An existing resource is looked up also while its spec is invalid, so that the status shows its true state. This
    needs the recorded tenant, because the one in the spec may be wrong.
    """
    is_released = ctx.goal in (Goal.RELEASE, Goal.ORPHAN) and not ctx.may_leave_access
    if is_released or ctx.policies.suspended or ctx.history is History.DELETED:
        return True
    if ctx.move.handed_over:
        return True
    if ctx.goal is not Goal.KEEP or ctx.create_mark is CreateMark.REFUSED:
        return False
    never_sent = not ctx.previous.resource_id and ctx.create_mark in UNSENT_MARKS
    tenant_recorded = ctx.previous.resource_id and recorded_value(ctx.parent.metadata, RESOURCE_TENANT) is not None
    if ctx.tenant_violations or (ctx.violations and not tenant_recorded):
        return True
    invalid_before_create = ctx.history is History.INVALID and ctx.create_mark is CreateMark.INTENT
    if (ctx.create_violations and never_sent) or invalid_before_create:
        return True
    return not ctx.retry_due and not ctx.previous.resource_id and ctx.create_mark is CreateMark.INTENT


def _has_go_create_pending(ctx: Context) -> bool:
    """Whether the Go operator may have created a resource without recording its ID."""
    return ctx.origin is Origin.GO_OPERATOR and ctx.previous.intent_recorded


def _may_exist(ctx: Context) -> bool:
    """Whether any attempt to create the resource was ever made."""
    mark_lost = ctx.create_mark is CreateMark.MISSING and ctx.history is not History.NEW
    mark_sent = ctx.create_mark not in UNSENT_MARKS
    return bool(ctx.previous.resource_id) or mark_sent or mark_lost or _has_go_create_pending(ctx)


async def _look_up_by_id(ctx: Context, path: str, cloud: CloudPort) -> Observation:
    """Looks up the recorded ID. Only a GET by ID proves that the resource is gone, so a second reading may follow."""
    since = fresh_since_by_id(ctx)
    if since is None:
        return Observation(ResourceState.NOT_CHECKED)
    resource_id, delete_accepted = ctx.previous.resource_id, ctx.previous.delete_accepted or ctx.deletes_for_resize
    if not delete_accepted:
        reading = await _read_recent(ctx, path, since, cloud)
        if isinstance(reading, Failure):
            return Observation(ResourceState.UNREACHABLE, failure=reading)
        if reading.live is not None:
            conflicts = _foreign_name_conflicts(ctx, reading.name_conflicts)
            return _classify_resource(ctx, reading.live)._replace(name_conflicts=conflicts, account=reading.account)
    # An unexpected 404 needs a recent lookup, as recent as that of the project which confirms it.
    since = since if is_deletion_accepted(ctx) else max(since, ctx.now - MaxAge.TO_CONFIRM)
    result = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=True)
    refusal = result.status if isinstance(result, Failure) and result.status in (400, 403) else None
    if refusal and delete_accepted:
        result = await _confirm_absent_by_listing(ctx, path, since, cloud) or result
    if isinstance(result, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=result)
    if result.live is None:
        failure = await confirm_not_found(ctx, cloud, resource_id, result.started)
        if failure is not None and not (ctx.deletes_for_resize and failure.status == refusal):  # it repeats the GET
            return Observation(ResourceState.UNREACHABLE, failure=failure)
        expected = is_deletion_accepted(ctx)
        return Observation(ResourceState.GONE) if expected else await _confirm_absent_by_tag(ctx, path, cloud)
    found = _classify_resource(ctx, result.live)._replace(account=result.account)
    is_deleting = delete_accepted and _may_predate_delete(ctx, found)
    return found._replace(state=ResourceState.DELETING) if is_deleting else found


async def _confirm_absent_by_listing(ctx: Context, path: str, since: datetime, cloud: CloudPort) -> Reading | None:
    """Proves the absence with a complete listing, if the cloud refuses the GET after an accepted DELETE (api §7.2)."""
    listing = await cloud.list_resources(ctx.tenant, path, since, proof=True)
    if isinstance(listing, Failure) or not listing.complete:
        return None
    rows = (
        row for row in listing.rows if ctx.previous.resource_id.lower() in (row.id.lower(), strip_id_suffix(row.id))
    )
    return None if any(state_of(ctx, row) is not StateClass.GONE for row in rows) else Reading(None, listing.started)


async def _read_recent(ctx: Context, path: str, since: datetime, cloud: CloudPort) -> Reading | Failure:
    """Reads the resource from the cache, and again if that reading may mislead. A miss does not prove absence.

    A reading from before the last change, or with a former user, is replaced by a newer reading. A row of a listing
    that lacks tags or attachments is replaced by a GET of the resource, which `proof=True` forces.
    """
    resource_id = ctx.previous.resource_id
    reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=False)
    if isinstance(reading, Reading) and may_predate_active(ctx, reading):
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, ctx.now, proof=False)
    if isinstance(reading, Reading) and _shows_stale_user(ctx, reading.live):
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, ctx.now - SHARE_WINDOW, proof=False)
    if isinstance(reading, Reading) and _may_be_incomplete(ctx, reading):
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=True)
    needs_recheck = ctx.goal is Goal.DELETE and not ctx.kind.collection.by_name
    if isinstance(reading, Failure) or reading.live is None or not needs_recheck:
        return reading
    live = await _recheck_ownership(ctx, path, reading.live, cloud)
    return live if isinstance(live, Failure) else reading._replace(live=live)


def _may_be_incomplete(ctx: Context, reading: Reading) -> bool:
    """Whether the row of a list lacks what a GET may show: the state, its tags, or all of a server's network."""
    live = reading.live
    if live is None or reading.name_conflicts is None or ctx.kind.collection.by_name:
        return False
    if not live.state and state_of(ctx, live) is StateClass.IN_PROGRESS:
        return True
    if ctx.goal is not Goal.KEEP:
        return False
    expects_tags = ctx.origin in (Origin.CREATED, Origin.UNPROVEN) or ctx.parent.spec.get("tags")
    if expects_tags and not (live.tags or ctx.tags_hidden):
        return True
    changed = ctx.previous.phase != Phase.ACTIVE and state_of(ctx, live) is StateClass.READY
    return changed and bool(ctx.kind.attachments) and all(field.read(live) is None for field in ctx.kind.attachments)


async def _fetch_missing_tags(
    ctx: Context, path: str, listing: Listing | Failure, cloud: CloudPort
) -> Listing | Failure:
    """Completes untagged rows with a matching name by a GET, because a listing may omit the tags."""
    if isinstance(listing, Failure) or ctx.create_mark is CreateMark.INTENT:
        return listing
    for row in candidate_rows(ctx, listing):
        if has_matching_name(ctx, row) and not row.tags and is_id(row.id) and state_of(ctx, row) is not StateClass.GONE:
            read = await cloud.get_resource(ctx.tenant, path, strip_id_suffix(row.id), listing.started, proof=True)
            if isinstance(read, Failure):
                return read
            rows = tuple((read.live or row) if item is row else item for item in listing.rows)
            listing = listing._replace(rows=rows, finder=None)
    return listing


async def _recheck_ownership(ctx: Context, path: str, live: Live, cloud: CloudPort) -> Live | Failure | None:
    """Checks the ownership again before a deletion, because `live` may be minutes old. None if only a GET can tell.

    One inventory of the project serves all deletions that were requested before it began.
    """
    since = max(ctx.parent.metadata.deletionTimestamp or ctx.now, ctx.now - MaxAge.OF_OWNER)
    project = ctx.kind.collection.ids(path).get("project")
    inventory = f"/projects/{project}/resources" if project else path
    listing = await cloud.list_resources(ctx.tenant, inventory, since, proof=False)
    if isinstance(listing, Failure) and listing.cause in AFFECT_ALL_REQUESTS:
        return listing
    rows = () if isinstance(listing, Failure) else listing.matching(live.id.lower())
    newer = next((row for row in rows if row.id.lower() == live.id.lower()), None)
    if newer is None or ownership_of(ctx, newer) is Ownership.OTHERS:
        return newer
    # A list may omit the tags.
    return live if ownership_of(ctx, newer) is ownership_of(ctx, live) is Ownership.OURS else None


def _shows_stale_user(ctx: Context, live: Live | None) -> bool:
    """Whether a reading may be too old, because it shows a user that neither the objects nor the status know."""
    if ctx.goal is not Goal.KEEP or ctx.kind.used_by is None or ctx.users or live is None:
        return False
    field, used_by = ctx.kind.used_by
    return used_by.read(live) not in (None, ctx.previous.raw.get(field))


def _foreign_name_conflicts(ctx: Context, rows: tuple[Live, ...] | None) -> tuple[Live, ...] | None:
    """Returns the resources with the same name that other objects created and that are not being deleted."""
    if rows is None:
        return None
    tagged = (row for row in rows if any(map(is_owner_tag, row.tags)) and not ctx.previous.is_replaced(row.id))
    return tuple(row for row in tagged if state_of(ctx, row) not in (StateClass.DELETING, StateClass.GONE))


def _may_predate_delete(ctx: Context, found: Observation) -> bool:
    """Whether the cloud may still show the state from before the DELETE that it accepted."""
    start = ctx.previous.phase_start if ctx.previous.delete_accepted else ctx.resize_sent_at
    if start is None or abs(ctx.now - start) >= DELETE_VISIBLE_AFTER:
        return False
    had_failed = found.live is not None and found.live.state == ctx.previous.cloud_state
    still_failed = found.state is ResourceState.FAILED and had_failed
    return found.state in (ResourceState.READY, ResourceState.UNKNOWN) or still_failed


async def _look_up_by_tag(ctx: Context, path: str, cloud: CloudPort) -> Observation:
    """Looks for the owner tag in the collection, after an attempt whose result is unknown and before the first one."""
    since = fresh_since_by_tag(ctx)
    if since is None:
        return Observation(ResourceState.NOT_CHECKED)
    # Nothing is sent before the backoff ends, so until then any listing is enough: it may show what a refused request
    # created.
    in_backoff = ctx.create_mark is CreateMark.REFUSED and ctx.goal is Goal.KEEP and not ctx.retry_due
    proof = ctx.create_mark in (CreateMark.INTENT, CreateMark.EXPIRED, CreateMark.REFUSED)
    tried = ctx.create_mark in (CreateMark.EXPIRED, CreateMark.REFUSED) and not in_backoff
    listing = await cloud.list_resources(ctx.tenant, path, since, proof=proof)
    if isinstance(listing, Listing) and not listing.rows and tried:
        since = max(since, ctx.now - MaxAge.TO_CONFIRM)
        listing = await cloud.list_resources(ctx.tenant, path, since, proof=proof)
    listing = await _fetch_missing_tags(ctx, path, listing, cloud)
    if isinstance(listing, Failure):
        return Observation(ResourceState.NOT_CHECKED) if in_backoff else _observe_failed_listing(ctx, listing)
    rows = [row for row in candidate_rows(ctx, listing) if state_of(ctx, row) is not StateClass.GONE]
    found = _check_identified(ctx, path, rows) or _match_by_tag(ctx, rows) or _match_by_name(ctx, rows)
    if found is not None:
        return found._replace(account=listing.account)
    if in_backoff or not (proof and listing.complete):
        return Observation(ResourceState.NOT_CHECKED if in_backoff else ResourceState.NOT_FOUND)
    return await _confirm_absence(ctx, path, listing, tried, cloud)


def _observe_failed_listing(ctx: Context, failure: Failure) -> Observation:
    never_sent = ctx.goal is Goal.DELETE and ctx.create_mark is CreateMark.INTENT
    return Observation(ResourceState.GONE) if never_sent else Observation(ResourceState.UNREACHABLE, None, failure)


async def _confirm_absence(ctx: Context, path: str, listing: Listing, tried: bool, cloud: CloudPort) -> Observation:
    """Returns `GONE` for a complete listing without the resource, unless it proves nothing or a create must wait."""
    if tried and not (listing.rows and ctx.kind.collection.placeholders):
        failure = await confirm_not_found(ctx, cloud, "", listing.started)
        if failure is not None:
            return Observation(ResourceState.UNREACHABLE, failure=failure)
    obstacle = (refuse_empty_move(ctx) or refuse_empty_restore(ctx)) if ctx.may_create else None
    obstacle = obstacle or await check_before_create(ctx, path, listing.rows, cloud)
    return obstacle or Observation(ResourceState.GONE)


def _check_identified(ctx: Context, path: str, rows: list[Live]) -> Observation | None:
    """Stops the lookup if a row that may be this object's has no ID, because a create could then double it."""
    if not any(not row.id and (has_matching_name(ctx, row) or ctx.owner_tag in row.tags) for row in rows):
        return None
    text = f"an item of the list at {path} lacks {ctx.kind.collection.id_member}"
    return Observation(ResourceState.UNREACHABLE, failure=Failure(Cause.TECHNICAL, text))


def _match_by_name(ctx: Context, rows: list[Live]) -> Observation | None:
    """Looks for a resource with the same name: before the first attempt, or if the Go operator may have created it."""
    conflicts = named_rows(ctx, rows) or _adoptable_copies(ctx, rows)
    if conflicts and ctx.kind.collection.by_name and ctx.goal is Goal.KEEP:
        return resolve_name_conflicts(ctx, conflicts)
    if _has_go_create_pending(ctx):
        untagged = [row for row in conflicts if not any(map(is_owner_tag, row.tags))]
        return resolve_name_conflicts(ctx, untagged, by_go_operator=True) if untagged else None
    if ctx.may_create and conflicts:
        return resolve_name_conflicts(ctx, conflicts)
    return None


def _adoptable_copies(ctx: Context, rows: list[Live]) -> list[Live]:
    """Returns the copies that a restore may adopt: those of the same source that are older than the source's object.

    If the cloud chooses the names, a manifest from Git can identify its copy only by the source. A schedule finds its
    own copies, so those are left out.
    """
    kind = ctx.kind
    sources = ctx.references.for_field(kind.source.name) if kind.source and kind.collection.cloud_names else ()
    since = parse_time(sources[0].metadata.get("creationTimestamp")) if sources else None
    if since is None or ctx.policies.adoption != "always" or is_copy(ctx.parent.metadata) or ctx.earlier_uid:
        return []
    older = (row for row in rows if (parse_time(row.meta("creationDate")) or since) < since)
    return [row for row in older if not (has_other_source(ctx, row) or load_record(row))]


def _match_by_tag(ctx: Context, rows: list[Live]) -> Observation | None:
    """Looks for the resource that a request of this object created, or may have created."""
    reappeared = [row for row in rows if has_reappeared(ctx, row) and state_of(ctx, row) is not StateClass.DELETING]
    if reappeared:
        return Observation(ResourceState.ADOPTABLE, reappeared[0])
    owners = [(row, ownership_of(ctx, row)) for row in rows]
    ours = [row for row, ownership in owners if ownership is Ownership.OURS]
    unproven = [row for row, ownership in owners if ownership is Ownership.UNPROVEN and not _has_go_create_pending(ctx)]
    active = [row for row in ours if state_of(ctx, row) is not StateClass.DELETING]
    if len(active) > 1:
        return _ambiguous_observation(active)
    if ours:
        return _classify_resource(ctx, (active or ours)[0])
    untagged = [row for row in rows if is_from_lost_request(ctx, row)]
    if len(untagged) == 1:  # the adoption checks that no other object has it
        return Observation(ResourceState.ADOPTABLE, untagged[0])
    unproven = untagged or unproven
    return _ambiguous_observation(unproven) if unproven else None


def _ambiguous_observation(rows: list[Live]) -> Observation:
    """Returns the observation that a person must say which of these resources, if any, belongs to the object."""
    return Observation(ResourceState.AMBIGUOUS, rows[0], candidates=tuple(row.id for row in rows))


def _classify_resource(ctx: Context, live: Live) -> Observation:
    """Returns the state of the resource, unless it is another object's or a person must decide."""
    ownership = ownership_of(ctx, live)
    if ownership is Ownership.OTHERS:
        return Observation(ResourceState.NOT_OURS, live)
    if ownership is Ownership.UNPROVEN:
        return _ambiguous_observation([live])
    return Observation(STATE_BY_CLASS[state_of(ctx, live)], live)
