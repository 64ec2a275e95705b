"""Infers what is attached to a server whose response does not show it.

The attached resources are checked first: they may link to the server, and the state of a volume or an address shows
whether it is in use. Anything still unknown is assumed from the requests that the operator sent.

The annotation `attachments` records those requests. Without it, the status counts, or else the first spec. Nothing is
then sent, and the message says so.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.observe.differences.diff import managed_ids
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Ids, Live, in_use, users
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.sent import read_attachments
from hooks.aruba.model.states import StateClass


class AttachedIds(NamedTuple):
    """The IDs of one field; `assumed` if the cloud did not confirm them."""

    ids: Ids
    assumed: bool = True


async def observe_attachments(ctx: Context, observed: Observation, cloud: CloudPort) -> Observation:
    """Adds to the resource the attachments that its response does not show."""
    live = observed.live
    if live is None or not ctx.kind.attachments:
        return observed
    hidden = [field for field in ctx.kind.attachments if field.read(live) is None]
    found = {field.name: AttachedIds(_recorded_ids(ctx, field, live)) for field in hidden}
    for field in hidden if observed.state is ResourceState.READY and ctx.goal is Goal.KEEP else ():
        attached = await _find_attached(ctx, field, live, cloud)
        if isinstance(attached, Failure):
            return Observation(ResourceState.UNREACHABLE, failure=attached)
        found[field.name] = attached
    ids = {name: item.ids for name, item in found.items()}
    assumed = frozenset(name for name, item in found.items() if item.assumed)
    return observed._replace(live=live._replace(known={**live.known, **ids}, assumed=assumed))


def collection_of(ctx: Context, field: FieldSpec) -> str:
    """Returns the path of the collection that has the resources of a field. Raises ValueError for an unknown parent."""
    parents = {
        parent.target_kind.lower(): ctx.previous.text_of(parent.id_field)
        or next(iter(as_set(ctx.references.ids(parent))), "")
        for parent in ctx.kind.references
        if not parent.many
    }
    return ctx.catalog[field.target_kind].collection.at(parents)


def _recorded_ids(ctx: Context, field: FieldSpec, live: Live) -> Ids:
    """Returns the IDs to assume while the resource is not ready: those in the status, if it has any."""
    recorded = ctx.previous.ids_of(field.id_field)
    return recorded if recorded or (field.optional and ctx.previous.confirmed) else _requested_ids(ctx, field, live)


def _requested_ids(ctx: Context, field: FieldSpec, live: Live) -> Ids:
    """Returns the IDs that follow from the operator's requests.

    A request with an unknown result counts as lost while the spec still asks for it, so that it is repeated. Without a
    record of requests, the status is used, and then the spec.
    """
    sent, wanted = read_attachments(ctx.parent.metadata).get(field.name), as_set(ctx.references.ids(field))
    if sent is not None:
        return sent.after if wanted != sent.after and sent.may_have_run(live) else sent.before
    return ctx.previous.ids_of(field.id_field) or (frozenset() if field.optional else wanted)


async def _find_attached(ctx: Context, field: FieldSpec, live: Live, cloud: CloudPort) -> AttachedIds | Failure:
    """Infers the attached IDs from the other resources. A cached reading suffices if it shows nothing to change."""
    previous = ctx.previous
    wanted, recorded = as_set(ctx.references.ids(field)), previous.ids_of(field.id_field)
    managed, sent = wanted | managed_ids(ctx, field), read_attachments(ctx.parent.metadata).get(field.name)
    unsure = sent is not None and sent.unsure
    settled = wanted == (recorded or _requested_ids(ctx, field, live)) and not unsure and not ctx.reconcile_requested
    settled = settled and (sent is None or sent.after <= wanted or not ctx.edited) and not previous.attaching - recorded
    infer = _infer_from_gets if field.exclusive else _infer_from_listing
    age = ctx.settings.listing_age if previous.was_active else MaxAge.TO_CONFIRM  # an older one lacks a new server
    try:
        found = await infer(ctx, field, live, ctx.now - age, cloud) if settled else None
        if found is None or (isinstance(found, AttachedIds) and found.ids & managed != wanted):
            found = await infer(ctx, field, live, ctx.now, cloud)
    except ValueError:  # no path is known, so no action can be sent either
        return AttachedIds(_requested_ids(ctx, field, live))
    if isinstance(found, Failure) and (settled or found.cause is Cause.FORBIDDEN):
        return AttachedIds(wanted if settled else _requested_ids(ctx, field, live))
    return found


async def _infer_from_listing(
    ctx: Context, field: FieldSpec, live: Live, since: datetime, cloud: CloudPort
) -> AttachedIds | Failure:
    """Infers subnets or groups from their links. A server has at least one of each, so no link means hidden links."""
    listing = await cloud.list_resources(ctx.tenant, collection_of(ctx, field), since, proof=False)
    if isinstance(listing, Failure):
        return listing
    sent, linked = _requested_ids(ctx, field, live), ids_linked_to(live, listing.rows)
    listed = {row.id.lower() for row in listing.rows if row.state.lower() != "deleted"}
    if linked:
        unlisted = (sent - listed) & as_set(ctx.references.ids(field))  # a list may lag behind a new resource
        return AttachedIds(linked | unlisted, assumed=False)
    deleted = sent - listed - as_set(ctx.references.ids(field)) if listing.complete and listed else frozenset()
    return AttachedIds(sent - deleted)


def ids_linked_to(user: Live, rows: Iterable[Live]) -> Ids:
    """Returns the IDs of the resources that link to `user`."""
    return frozenset(row.id.lower() for row in rows if user.id.lower() in users(row))


async def _infer_from_gets(
    ctx: Context, field: FieldSpec, live: Live, since: datetime, cloud: CloudPort
) -> AttachedIds | Failure:
    """Reads each volume or address that the spec names or that the operator attached."""
    wanted, managed = as_set(ctx.references.ids(field)), managed_ids(ctx, field)
    just_adopted = ctx.origin is not Origin.CREATED and not ctx.previous.was_active
    attached, assumed = set(), False
    for item_id in sorted(filter(is_id, wanted | managed)):
        path = collection_of(ctx, field)
        result = await cloud.get_resource(ctx.tenant, path, item_id, since, proof=False)
        if not isinstance(result, Failure) and result.live is None:
            result = await cloud.get_resource(ctx.tenant, path, item_id, since, proof=True)
        if isinstance(result, Failure):
            return result
        if result.live is None:
            continue
        if user_ids := users(result.live):
            is_attached = live.id.lower() in user_ids
        elif state_of(ctx, result.live) is StateClass.FAILED:
            is_attached = False  # nothing confirms it, so the server waits for the attachment
        elif (used := in_use(result.live)) is None:
            is_attached, assumed = item_id in _requested_ids(ctx, field, live), True
        else:
            is_attached = used and (item_id in managed or just_adopted)
        attached |= {item_id} if is_attached else set()
    return AttachedIds(frozenset(attached), assumed)
