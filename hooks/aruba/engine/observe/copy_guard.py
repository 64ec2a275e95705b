"""Before a Project deletes snapshots and backups: checks in the cloud that their originals can go too.

A deletion that stops at a volume or a database must not have destroyed its copies.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, last_segment, linked
from hooks.aruba.model.ports import CloudPort
from hooks.meta.deadline import Deadline
from hooks.meta.text import NAMED


async def why_sources_stay(
    ctx: Context, children: Sequence[OtherObject], cloud: CloudPort, deadline: Deadline
) -> tuple[str, ...]:
    """Names what holds such an original in the cloud and has no object. A list that cannot be read holds it too."""
    copies = [(one, f) for one in children for f in one.kind.references if f.source and one.id and not one.deleting]
    copied = {source_id for one, field in copies for source_id in one.recorded_ids(field)}
    sources = [one for one in children if one.id.lower() in copied and one.kind in ctx.catalog.children(ctx.kind)]
    managed, found = {one.id.lower() for one in children}, list[str]()
    for kind in {str(one.kind): one.kind for one in sources}.values():
        own = kind.collection.at({"project": ctx.previous.resource_id})
        paths = [own, *(f"/projects/{ctx.previous.resource_id}/providers/{one.collection}" for one in kind.held_by)]
        inside = {f"{own}/{one.id}/{word}": one for one in sources if one.kind is kind for word in _data_in(ctx, one)}
        lists = []
        for path in (*paths, *inside):
            listing = await cloud.list_resources(ctx.tenant, path, ctx.now, deadline, proof=True)
            if isinstance(listing, Failure) or not listing.complete:
                why = listing.text if isinstance(listing, Failure) else f"the list at {path} is incomplete"
                return (f"it is unknown whether the originals of its copies can go: {why}. The operator checks again",)
            lists.append(listing.rows)
        for source in (one for one in sources if one.kind is kind):
            holders = [*_holders(ctx, kind, source.id.lower(), lists[: len(paths)])]
            for (path, owner), rows in zip(inside.items(), lists[len(paths) :], strict=True):
                holders += [f"{last_segment(path)}/{row.id}" for row in rows if owner is source]
            strangers = (unstamped(one) for one in holders if last_segment(one) not in managed)
            found += [
                f"{source} cannot go while the cloud has {one} without an object: delete that first"
                for one in strangers
            ]
    return tuple(found[:NAMED])


def _data_in(ctx: Context, source: OtherObject) -> list[str]:
    """Returns the collections in which a resource without an object will stop the deletion of the original."""
    kept = [child for child in ctx.catalog.children(source.kind) if child.collection.by_name and not child.recreate]
    return [] if source.annotation(DELETE_POLICY) == "delete" else [child.collection.name for child in kept]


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
