"""Finds the cloud resource of the object, by ID or by owner tag (protocol §7, §8).

A lookup uses a shared reading if it is recent enough for its purpose, and does nothing while no lookup is due.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from hooks.aruba.engine.observe.adoption import (
    find_named,
    find_namesake,
    judge_namesakes,
    may_adopt_instead,
    missing_in_restore,
)
from hooks.aruba.engine.observe.adoption_scope import within_scope
from hooks.aruba.engine.observe.freshness import TOGETHER, fresh_since_by_id, fresh_since_by_tag, may_predate_active
from hooks.aruba.engine.observe.not_found import confirm_not_found, deletion_accepted
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.observe.predecessor import find_offered, missing_predecessor
from hooks.aruba.engine.observe.preflight import check_neighbours
from hooks.aruba.engine.observe.resource_owner import Whose, from_lost_request, is_namesake, of_another_source, whose
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.status import History, Origin
from hooks.aruba.model.annotations import (
    CREATED_ID,
    RESOURCE_TENANT,
    CreateMark,
    is_copy,
    is_owner_tag,
    owner_tag,
    recorded_value,
)
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.failure import CONCERNS_ALL, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Listing, Reading
from hooks.meta.deadline import Deadline
from hooks.meta.times import parse_time

DELETE_VISIBLE_AFTER = timedelta(seconds=60)
"""How long a resource may look unchanged after the cloud accepted its DELETE. Then the DELETE is sent again."""
STATES = {
    StateClass.IN_PROGRESS: ResourceState.IN_PROGRESS,
    StateClass.READY: ResourceState.READY,
    StateClass.FAILED: ResourceState.FAILED,
    StateClass.DELETING: ResourceState.DELETING,
    StateClass.GONE: ResourceState.GONE,
    StateClass.UNKNOWN: ResourceState.UNKNOWN,
}
NOT_SENT = (CreateMark.MISSING, CreateMark.INTENT)


async def observe(ctx: Context, cloud: CloudPort, deadline: Deadline) -> Observation:
    """Returns what the cloud shows of the resource, as far as the object may see it."""
    if may_adopt_instead(ctx) and ctx.path is not None:
        return within_scope(ctx, await find_namesake(ctx, ctx.path, cloud, deadline))
    return within_scope(ctx, await _look_up(ctx, cloud, deadline))


async def _look_up(ctx: Context, cloud: CloudPort, deadline: Deadline) -> Observation:
    """Looks the resource up by its recorded ID, else by the ID to adopt if no create was sent, else by owner tag."""
    if _must_wait(ctx):
        return Observation(ResourceState.NOT_CHECKED)
    if ctx.tenant_violations:  # only a deletion gets here
        return Observation(ResourceState.NOT_CHECKED if _may_exist(ctx) else ResourceState.GONE)
    if ctx.move.predecessor is not None and ctx.move.predecessor.id:
        return await find_offered(ctx, cloud, deadline)
    never_sent = ctx.mark in NOT_SENT and ctx.history in (History.NEW, History.INTENT_RECORDED)
    if ctx.adopts_id and ctx.path is not None and never_sent and (ctx.goal is Goal.KEEP or _left_by_go_operator(ctx)):
        return await find_named(ctx, ctx.path, ctx.adopts_id, cloud, deadline)
    if ctx.history is History.NEW and ctx.mark in NOT_SENT:
        # Before a creation the intent comes first. A deletion has nothing to look for.
        return Observation(ResourceState.GONE if ctx.goal is Goal.DELETE else ResourceState.NOT_CHECKED)
    if ctx.path is None:
        return Observation(ResourceState.GONE if ctx.mark is CreateMark.INTENT else ResourceState.NOT_CHECKED)
    found = await (_by_id if ctx.previous.resource_id else _by_tag)(ctx, ctx.path, cloud, deadline)
    missing = ctx.goal is Goal.KEEP and found.state is ResourceState.GONE
    named = ctx.named_id.lower() not in ("", ctx.previous.resource_id.lower())
    taken = ctx.goal is Goal.KEEP and found.state is ResourceState.NOT_OURS and not ctx.previous.resource_id
    if named and (missing or taken or found.state is ResourceState.AMBIGUOUS):
        return await find_named(ctx, ctx.path, ctx.named_id, cloud, deadline)  # a person said which one it is
    return found


async def _absent_by_tag(ctx: Context, path: str, cloud: CloudPort, deadline: Deadline) -> Observation:
    """The recorded resource is gone unexpectedly: checks that nothing else may be this object's resource."""
    listing = await cloud.list_resources(ctx.tenant, path, ctx.now - MaxAge.TO_CONFIRM, deadline, proof=True)
    if isinstance(listing, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=listing)
    rows = [row for row in listing.rows if state_of(ctx, row) is not StateClass.GONE]
    unproven = [row for row in rows if whose(ctx, row) is Whose.UNPROVEN]
    if unproven:
        return _undecided(unproven)
    return Observation(ResourceState.GONE if listing.complete else ResourceState.NOT_FOUND)


def _must_wait(ctx: Context) -> bool:
    """Whether no lookup is needed, or it must wait for a valid spec or for the end of a backoff.

    An existing resource is looked up also while its spec is invalid, so that the status shows its true state. This
    needs the recorded tenant, because the one in the spec may be wrong.
    """
    if ctx.goal in (Goal.RELEASE, Goal.ORPHAN) or ctx.policies.suspended or ctx.history is History.DELETED:
        return True
    if ctx.move.handed_over:
        return True
    if ctx.goal is not Goal.KEEP or ctx.mark is CreateMark.REFUSED:
        return False
    never_sent = not ctx.previous.resource_id and ctx.mark in NOT_SENT
    known = ctx.previous.resource_id and recorded_value(ctx.parent.metadata, RESOURCE_TENANT) is not None
    if ctx.tenant_violations or (ctx.violations and not known):
        return True
    if (ctx.create_violations and never_sent) or (ctx.history is History.INVALID and ctx.mark is CreateMark.INTENT):
        return True
    return not ctx.retry_due and not ctx.previous.resource_id and ctx.mark is CreateMark.INTENT


def _left_by_go_operator(ctx: Context) -> bool:
    """Whether the Go operator may have created a resource without recording its ID."""
    return ctx.origin is Origin.GO_OPERATOR and ctx.previous.intent_recorded


def _may_exist(ctx: Context) -> bool:
    """Whether any attempt to create the resource was ever made."""
    lost = ctx.mark is CreateMark.MISSING and ctx.history is not History.NEW
    return bool(ctx.previous.resource_id) or ctx.mark not in NOT_SENT or lost or _left_by_go_operator(ctx)


async def _by_id(ctx: Context, path: str, cloud: CloudPort, deadline: Deadline) -> Observation:
    """Looks up the recorded ID. Only a GET by ID proves that the resource is gone, so a second reading may follow."""
    since = fresh_since_by_id(ctx)
    if since is None:
        return Observation(ResourceState.NOT_CHECKED)
    resource_id, deleting = ctx.previous.resource_id, ctx.previous.delete_accepted
    if not deleting:
        shown = await _shown(ctx, path, since, cloud, deadline)
        if isinstance(shown, Failure):
            return Observation(ResourceState.UNREACHABLE, failure=shown)
        if shown.live is not None:
            namesakes = _namesakes(ctx, shown.namesakes)
            return _classify(ctx, shown.live)._replace(namesakes=namesakes, account=shown.account)
    # An unexpected 404 needs a recent lookup, as recent as that of the project which confirms it.
    since = since if deletion_accepted(ctx) else max(since, ctx.now - MaxAge.TO_CONFIRM)
    proven = await cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=True)
    if isinstance(proven, Failure) and proven.status in (400, 403) and deleting:
        proven = await _unlisted(ctx, path, since, cloud, deadline) or proven
    if isinstance(proven, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=proven)
    if proven.live is None:
        doubt = await confirm_not_found(ctx, cloud, resource_id, proven.started, deadline)
        if doubt is not None:
            return Observation(ResourceState.UNREACHABLE, failure=doubt)
        expected = deletion_accepted(ctx)
        return Observation(ResourceState.GONE) if expected else await _absent_by_tag(ctx, path, cloud, deadline)
    found = _classify(ctx, proven.live)._replace(account=proven.account)
    return found._replace(state=ResourceState.DELETING) if deleting and _not_visible_yet(ctx, found) else found


async def _unlisted(ctx: Context, path: str, since: datetime, cloud: CloudPort, deadline: Deadline) -> Reading | None:
    """After an accepted DELETE, a complete list counts in place of a GET that the cloud refuses (api §7.2)."""
    listing = await cloud.list_resources(ctx.tenant, path, since, deadline, proof=True)
    if isinstance(listing, Failure) or not listing.complete:
        return None
    rows = (row for row in listing.rows if ctx.previous.resource_id.lower() in (row.id.lower(), unstamped(row.id)))
    return None if any(state_of(ctx, row) is not StateClass.GONE for row in rows) else Reading(None, listing.started)


async def _shown(ctx: Context, path: str, since: datetime, cloud: CloudPort, deadline: Deadline) -> Reading | Failure:
    """Finds the resource in any recent reading. One that it does not find may still exist."""
    resource_id = ctx.previous.resource_id
    shown = await cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=False)
    if isinstance(shown, Reading) and may_predate_active(ctx, shown):
        shown = await cloud.get_resource(ctx.tenant, path, resource_id, ctx.now, deadline, proof=False)
    if isinstance(shown, Reading) and _shows_past_user(ctx, shown.live):
        shown = await cloud.get_resource(ctx.tenant, path, resource_id, ctx.now - TOGETHER, deadline, proof=False)
    if isinstance(shown, Reading) and _may_be_abridged(ctx, shown):
        shown = await cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=True)
    if isinstance(shown, Failure) or shown.live is None or ctx.goal is not Goal.DELETE or ctx.kind.collection.by_name:
        return shown
    live = await _in_inventory(ctx, path, shown.live, cloud, deadline)
    return live if isinstance(live, Failure) else shown._replace(live=live)


def _may_be_abridged(ctx: Context, shown: Reading) -> bool:
    """Whether the row of a list lacks what a GET may show: tags that it should have, or all of a server's network."""
    live = shown.live
    if live is None or shown.namesakes is None or ctx.goal is not Goal.KEEP or ctx.kind.collection.by_name:
        return False
    if not live.tags and (ctx.origin is Origin.CREATED or ctx.parent.spec.get("tags")):
        return True
    changed = ctx.previous.phase != Phase.ACTIVE and state_of(ctx, live) is StateClass.READY
    return changed and bool(ctx.kind.attachments) and all(field.read(live) is None for field in ctx.kind.attachments)


async def _with_tags(
    ctx: Context, path: str, listing: Listing | Failure, cloud: CloudPort, deadline: Deadline
) -> Listing | Failure:
    """Reads the namesakes that have no tags in the list, which may just not show them."""
    if isinstance(listing, Failure) or ctx.mark is CreateMark.INTENT:
        return listing
    for row in _near(ctx, listing):
        if is_namesake(ctx, row) and not row.tags and is_id(row.id) and state_of(ctx, row) is not StateClass.GONE:
            read = await cloud.get_resource(ctx.tenant, path, unstamped(row.id), listing.started, deadline, proof=True)
            if isinstance(read, Failure):
                return read
            rows = tuple((read.live or row) if one is row else one for one in listing.rows)
            listing = listing._replace(rows=rows, finder=None)
    return listing


async def _in_inventory(
    ctx: Context, path: str, live: Live, cloud: CloudPort, deadline: Deadline
) -> Live | Failure | None:
    """Reads again who owns the resource, because `live` may be minutes old. None if only a GET can tell.

    One inventory of the project serves all deletions that were requested before it began.
    """
    since = max(ctx.parent.metadata.deletionTimestamp or ctx.now, ctx.now - MaxAge.OF_OWNER)
    project = ctx.kind.collection.ids(path).get("project")
    inventory = f"/projects/{project}/resources" if project else path
    listing = await cloud.list_resources(ctx.tenant, inventory, since, deadline, proof=False)
    if isinstance(listing, Failure) and listing.cause in CONCERNS_ALL:
        return listing
    rows = () if isinstance(listing, Failure) else listing.about(live.id.lower())
    newer = next((row for row in rows if row.id.lower() == live.id.lower()), None)
    if newer is None or whose(ctx, newer) is Whose.OTHERS:
        return newer
    return live if whose(ctx, newer) is whose(ctx, live) is Whose.OURS else None  # a list may omit the tags


def _shows_past_user(ctx: Context, live: Live | None) -> bool:
    """Whether a reading may be too old, because it shows a user that neither the objects nor the status know."""
    if ctx.goal is not Goal.KEEP or ctx.kind.used_by is None or ctx.users or live is None:
        return False
    field, mark = ctx.kind.used_by
    return mark.read(live) not in (None, ctx.previous.raw.get(field))


def _namesakes(ctx: Context, rows: tuple[Live, ...] | None) -> tuple[Live, ...] | None:
    """Keeps the namesakes that other objects created and that are not being deleted."""
    if rows is None:
        return None
    created = (row for row in rows if any(map(is_owner_tag, row.tags)) and not ctx.previous.is_replaced(row.id))
    return tuple(row for row in created if state_of(ctx, row) not in (StateClass.DELETING, StateClass.GONE))


def _not_visible_yet(ctx: Context, found: Observation) -> bool:
    """Whether the cloud may still show the state from before the DELETE that it accepted."""
    start = ctx.previous.phase_start
    if start is None or ctx.now - start >= DELETE_VISIBLE_AFTER:
        return False
    had_failed = found.live is not None and found.live.state == ctx.previous.cloud_state
    return found.state in (ResourceState.READY, ResourceState.UNKNOWN) or (
        found.state is ResourceState.FAILED and had_failed
    )


async def _by_tag(ctx: Context, path: str, cloud: CloudPort, deadline: Deadline) -> Observation:
    """Looks for the owner tag in the collection, after an attempt whose result is unknown and before the first one."""
    since = fresh_since_by_tag(ctx)
    if since is None:
        return Observation(ResourceState.NOT_CHECKED)
    # Nothing is sent before the backoff ends, so until then any listing is enough: it may show what a refused request
    # created.
    only_looks = ctx.mark is CreateMark.REFUSED and ctx.goal is Goal.KEEP and not ctx.retry_due
    proof = ctx.mark in (CreateMark.INTENT, CreateMark.EXPIRED, CreateMark.REFUSED)
    tried = ctx.mark in (CreateMark.EXPIRED, CreateMark.REFUSED) and not only_looks
    listing = await cloud.list_resources(ctx.tenant, path, since, deadline, proof=proof)
    if isinstance(listing, Listing) and not listing.rows and tried:
        since = max(since, ctx.now - MaxAge.TO_CONFIRM)
        listing = await cloud.list_resources(ctx.tenant, path, since, deadline, proof=proof)
    listing = await _with_tags(ctx, path, listing, cloud, deadline)
    if isinstance(listing, Failure) and only_looks:
        return Observation(ResourceState.NOT_CHECKED)
    if isinstance(listing, Failure):
        never_sent = ctx.goal is Goal.DELETE and ctx.mark is CreateMark.INTENT
        return Observation(ResourceState.GONE) if never_sent else Observation(ResourceState.UNREACHABLE, None, listing)
    rows = [row for row in _near(ctx, listing) if state_of(ctx, row) is not StateClass.GONE]
    found = _from_tagged(ctx, rows) or _from_namesakes(ctx, rows)
    if found is not None:
        return found._replace(account=listing.account)
    if only_looks:
        return Observation(ResourceState.NOT_CHECKED)
    if not proof or not listing.complete:
        return Observation(ResourceState.NOT_FOUND)
    if tried and not (listing.rows and ctx.kind.collection.placeholders):
        doubt = await confirm_not_found(ctx, cloud, "", listing.started, deadline)
        if doubt is not None:
            return Observation(ResourceState.UNREACHABLE, failure=doubt)
    obstacle = (missing_predecessor(ctx) or missing_in_restore(ctx)) if ctx.may_create else None
    obstacle = obstacle or await check_neighbours(ctx, path, listing.rows, cloud, deadline)
    return obstacle or Observation(ResourceState.GONE)


def _near(ctx: Context, listing: Listing) -> Sequence[Live]:
    """Returns the rows that `whose` may count as this object's."""
    words = ctx.previous.resource_id.lower(), *ctx.names, ctx.owner_tag
    return listing.rows if ctx.kind.collection.cloud_names else listing.about(*words)


def _from_namesakes(ctx: Context, rows: list[Live]) -> Observation | None:
    """Considers resources of the same name: before the first attempt, or if the Go operator may have created one."""
    named = (row for row in rows if row.name in ctx.names or _of_earlier_object(ctx, row))
    namesakes = [row for row in named if not ctx.previous.is_replaced(row.id)] or _of_lost_cluster(ctx, rows)
    if namesakes and from_lost_request(ctx, namesakes[0]):  # the adoption checks that no other object has it
        return Observation(ResourceState.ADOPTABLE, namesakes[0])
    if namesakes and ctx.kind.collection.by_name and ctx.goal is Goal.KEEP:
        return judge_namesakes(ctx, namesakes)
    if _left_by_go_operator(ctx):
        untagged = [row for row in namesakes if not any(map(is_owner_tag, row.tags))]
        return judge_namesakes(ctx, untagged, by_go_operator=True) if untagged else None
    if ctx.may_create and namesakes:
        return judge_namesakes(ctx, namesakes)
    return None


def _of_earlier_object(ctx: Context, row: Live) -> bool:
    """Where the cloud chooses the names, a restored manifest knows its resource by the ID or the tag."""
    made = ctx.parent.metadata.annotations.get(CREATED_ID, "").partition(" ")[0]
    return ctx.kind.collection.cloud_names and (made == row.id != "" or owner_tag(ctx.earlier_uid) in row.tags)


def _of_lost_cluster(ctx: Context, rows: list[Live]) -> list[Live]:
    """Where the cloud chooses the names, a manifest from Git has only its source to find its copy by.

    In a restore, it considers the copies that are older than the object of the source.
    """
    sources = ctx.references.of(ctx.kind.source.name) if ctx.kind.source and ctx.kind.collection.cloud_names else ()
    since = parse_time(sources[0].metadata.get("creationTimestamp")) if sources else None
    if since is None or ctx.policies.adoption != "always" or is_copy(ctx.parent.metadata) or ctx.earlier_uid:
        return []
    older = (row for row in rows if (parse_time(row.meta("creationDate")) or since) < since)
    return [row for row in older if not of_another_source(ctx, row)]


def _from_tagged(ctx: Context, rows: list[Live]) -> Observation | None:
    """Considers the resources that a request of this object created, or may have created."""
    owners = [(row, whose(ctx, row)) for row in rows]
    ours = [row for row, owner in owners if owner is Whose.OURS]
    unproven = [row for row, owner in owners if owner is Whose.UNPROVEN and not _left_by_go_operator(ctx)]
    staying = [row for row in ours if state_of(ctx, row) is not StateClass.DELETING]
    if len(staying) > 1:
        return _undecided(staying)
    if ours:
        return _classify(ctx, (staying or ours)[0])
    return _undecided(unproven) if unproven else None


def _undecided(rows: list[Live]) -> Observation:
    """A person must say whether one of these is the object's resource."""
    return Observation(ResourceState.AMBIGUOUS, rows[0], candidates=tuple(row.id for row in rows))


def _classify(ctx: Context, live: Live) -> Observation:
    """Returns the state of the resource, unless it is another object's or a person must decide."""
    owner = whose(ctx, live)
    if owner is Whose.OTHERS:
        return Observation(ResourceState.NOT_OURS, live)
    if owner is Whose.UNPROVEN:
        return _undecided([live])
    return Observation(STATES[state_of(ctx, live)], live)
