"""Finds the resources without an object inside a resource that reports them, such as the rules of a security group.

At rest, this shares the cached listing of the children's own passes. A new finding is confirmed by a new listing,
because the cached one may show a resource that was deleted together with its object.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from hooks.aruba.engine.observe.observation import Observation
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import named_resource_id, resource_name
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import ReportedContents
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.text import one_line

SETTLING_TIME = timedelta(minutes=1)
"""How long the children get to find a new object, as after a rename or a restore, before they count as missing."""
MAX_ENTRIES = 50
"""The most resources that the status lists."""
SHARED_AGE_FACTOR = 1.2
"""A listing may be this much older than the children allow, so that their passes renew it first."""


async def observe_contents(ctx: Context, observed: Observation, cloud: CloudPort) -> Observation:
    """Adds the contents without an object. If they cannot be listed now, the status keeps the last finding."""
    declared, child, live = ctx.kind.reported_contents, ctx.catalog.reported_child(ctx.kind), observed.ready
    if declared is None or child is None or live is None or ctx.goal is not Goal.KEEP or not is_id(live.id):
        return observed
    if ctx.only_observes:  # the contents are those of the resource's manager
        return observed
    is_settled = ctx.now >= (ctx.parent.metadata.creationTimestamp or ctx.now) + SETTLING_TIME
    if ctx.settings.lets_children_settle and not (is_settled or ctx.reconcile_requested):
        return observed
    path = f"{ctx.path}/{live.id}/{child.collection.name}"
    since = ctx.now if ctx.reconcile_requested else ctx.now - ctx.settings.listing_age * SHARED_AGE_FACTOR
    found = await _list_unmanaged(ctx, declared, path, since, cloud)
    if found and since < ctx.now and not set(found) <= set(ctx.previous.texts_of(declared.field)):
        found = await _list_unmanaged(ctx, declared, path, ctx.now, cloud)
    return observed._replace(contents=found)


async def _list_unmanaged(
    ctx: Context, declared: ReportedContents, path: str, since: datetime, cloud: CloudPort
) -> tuple[str, ...] | None:
    listing = await cloud.list_resources(ctx.tenant, path, since, proof=False)
    if isinstance(listing, Failure) or not listing.complete:
        return None
    ids, names = _claims_of(ctx.contents)
    rows = (row for row in listing.rows if _is_in_effect(row) and row.id.lower() not in ids and row.name not in names)
    entries = sorted(one_line(f"{row.name} ({declared.describe(row)}, ID {row.id})", 200) for row in rows)
    return tuple(entries[:MAX_ENTRIES])


def _claims_of(children: Iterable[OtherObject]) -> tuple[set[str], set[str]]:
    """Returns the IDs of the children's resources, and the names of those that are being created or adopted."""
    ids: set[str] = set()
    names: set[str] = set()
    for child in children:
        ids.update(map(last_segment, child.replaced_paths))
        ids.add((child.id or named_resource_id(child.meta)).lower())
        if not child.id:
            names.add(resource_name(child.meta))
    return ids, names


def _is_in_effect(row: Live) -> bool:
    """Whether a person could and should act. Nobody can delete the presets that the cloud marks as unremovable."""
    is_leaving = classify_state(States.SHOWN, row.state) in (StateClass.DELETING, StateClass.GONE)
    return not (is_leaving or row.unremovable)
