"""Before a Project deletes snapshots and backups: checks in the cloud that their volumes can go too.

A deletion that stops at a volume must not have destroyed its copies.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, last_segment, linked
from hooks.aruba.model.ports import CloudPort
from hooks.meta.deadline import Deadline
from hooks.meta.text import NAMED


async def why_sources_stay(
    ctx: Context, children: Sequence[OtherObject], cloud: CloudPort, deadline: Deadline
) -> tuple[str, ...]:
    """Names what holds such a volume in the cloud and has no object. A list that cannot be read holds it too."""
    copies = [(one, one.kind.source) for one in children if one.kind.source and one.id and not one.deleting]
    copied = {source_id for one, field in copies for source_id in one.recorded_ids(field)}
    sources = [one for one in children if one.id.lower() in copied]
    managed, found = {one.id.lower() for one in children}, list[str]()
    for kind in {str(one.kind): one.kind for one in sources}.values():
        own = kind.collection.at({"project": ctx.previous.resource_id})
        paths = [own, *(f"/projects/{ctx.previous.resource_id}/providers/{one.collection}" for one in kind.held_by)]
        lists = []
        for path in paths:
            listing = await cloud.list_resources(ctx.tenant, path, ctx.now, deadline, proof=True)
            if isinstance(listing, Failure) or not listing.complete:
                why = listing.text if isinstance(listing, Failure) else f"the list at {path} is incomplete"
                return (f"it is unknown whether the volumes of its copies can go: {why}. The operator checks again",)
            lists.append(listing.rows)
        for source in (one for one in sources if one.kind is kind):
            strangers = (
                one for one in _holders(ctx, kind, source.id.lower(), lists) if last_segment(one) not in managed
            )
            found += [
                f"{source} cannot go while the cloud has {one} without an object: delete that first"
                for one in strangers
            ]
    return tuple(found[:NAMED])


def _holders(ctx: Context, kind: Kind, source: str, lists: Sequence[Sequence[Live]]) -> Iterator[str]:
    """Yields collection and ID of each server and snapshot that needs the volume."""
    exclusive = (user for user in ctx.catalog.users(kind) if any(field.exclusive for field in user.uses(str(kind))))
    users = {user.collection.name.lower() for user in exclusive}
    for uri in (uri for row in lists[0] if row.id.lower() == source for uri in linked(row)):
        *_, collection, resource_id = ["", *uri.rstrip("/").split("/")]
        if collection.lower() in users:
            yield f"{collection}/{resource_id}"
    for holder, rows in zip(kind.held_by, lists[1:], strict=True):
        for row in rows:
            if last_segment(row.get(f"{holder.by}.uri")) == source and row.state.lower() not in ("deleting", "deleted"):
                yield f"{holder.collection.rpartition('/')[2]}/{row.id}"
