"""Finds cloud resources without an object inside the resources that a deletion is about to delete (protocol §9.4).

The cloud refuses to delete most resources that contain others. It deletes a database server with its databases.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.observe.deletion.deleted_together import is_in_cascade
from hooks.aruba.engine.observe.other_policies import as_parent
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.status import read_status
from hooks.aruba.model.annotations import REQUESTED, tag_of
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure, incomplete_list
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.kube_types.objects import raw_at

_CHILD_PATH_DEPTH = "/projects/ID/providers/Aruba.Network/vpcs/ID".count("/")


class UnmanagedContents(NamedTuple):
    """The resources without an object in one collection inside the resource of `container`."""

    container: OtherObject
    kind: Kind | None
    """The kind of the collection; None for the inventory of a project, which has all kinds."""
    rows: tuple[Live, ...] = ()
    failure: Failure | None = None
    """Why the collection is unknown. An incomplete list is unknown too."""
    users: tuple[str, ...] = ()
    """The URIs of resources without an object that use the resource of `container`."""


async def find_unmanaged(
    ctx: Context, tree: Sequence[OtherObject], since: datetime, cloud: CloudPort, leaving: Collection[str] = ()
) -> tuple[UnmanagedContents, ...]:
    """Lists the contents of each resource of the tree, which has the object itself first and then its descendants.

    `leaving` has the IDs of other resources that are deleted too, such as users and presets.
    """
    finder = _UnmanagedFinder(ctx, tree, since, cloud)
    finder.ids.update(leaving)
    kinds = {other.kind.names.kind: other.kind for other in tree if other.kind.parts}.values()
    found = [failed for kind in kinds for failed in await finder.register_parts(kind)]
    for container in (other for other in tree if other.id):
        found += await finder.find_inside(container)
    # The users of anything in a project are among its contents.
    if tree[1:] and not (ctx.kind.inventory or is_in_cascade(ctx)):
        found += await finder.find_users()
    return tuple(item for item in found if item.rows or item.failure or item.users)


class _UnmanagedFinder:
    def __init__(self, ctx: Context, tree: Sequence[OtherObject], since: datetime, cloud: CloudPort) -> None:
        self._ctx, self._tree, self._since, self._cloud = ctx, tree, since, cloud
        self.ids = {other.id.lower() for other in tree if other.id and not other.only_observes}
        """The resources that the deletion removes."""
        self._listed: dict[str, Live] = {}
        # An object has no ID yet while its create is under way, and a replaced resource keeps the tag.
        self._tags = {tag_of(other.meta) for other in tree}
        self._requested = {other.recorded_value(REQUESTED) for other in tree if strip_id_suffix(other.id) == other.id}
        self._deletes_addresses = any(raw_at(o.spec, f.name) for o in tree for f in o.kind.fields if f.on_delete)

    async def register_parts(self, kind: Kind) -> list[UnmanagedContents]:
        """Marks the parts that the cloud created for resources of this kind as managed, such as a cluster's subnet."""
        if kind is self._ctx.kind:
            return []
        path = f"{_path_of(self._ctx, self._tree[0])}/{_path_in_project(kind)}"
        listed = await self._list(self._tree[0], kind, path)
        for row in listed.rows:
            if self._is_managed(row, kind):
                self.ids |= kind.part_ids(row)
        return [listed._replace(rows=())]

    async def find_inside(self, container: OtherObject) -> list[UnmanagedContents]:
        path, kinds = _path_of(self._ctx, container), self._ctx.catalog.children(container.kind)
        if not path:
            return []
        found = []
        if container.kind.inventory:
            inventory = await self._list(container, None, f"{path}/{container.kind.inventory}")
            if inventory.failure is None:
                # The deletion of a volume depends on the list of snapshots itself, whatever the inventory shows.
                holders = {holder.collection for other in self._tree for holder in other.kind.held_by}
                kinds = tuple(kind for kind in kinds if _path_in_project(kind).removeprefix("providers/") in holders)
                rows = self._direct_contents(inventory.rows, skipped={_path_in_project(kind).lower() for kind in kinds})
                found.append(self._without_managed(inventory._replace(rows=tuple(rows))))
            elif (
                inventory.failure.cause not in (Cause.FORBIDDEN, Cause.GONE)
                and read_status(as_parent(container)).remembered.blocked
            ):
                found.append(inventory)  # the cause may be of a kind that only the inventory shows
        for kind in filter(_needs_listing, kinds):
            suffix = _path_in_project(kind) if container.kind.inventory else kind.collection.name
            found.append(self._without_managed(await self._list(container, kind, f"{path}/{suffix}")))
        return found

    async def find_users(self) -> list[UnmanagedContents]:
        """Returns the users of the object's resource, and of the descendants that `find_inside` has listed."""
        ctx, root = self._ctx, self._tree[0]
        if ctx.catalog.linking_users(ctx.kind) and ctx.path and is_id(root.id):
            read = await self._cloud.get_resource(ctx.tenant, ctx.path, root.id, self._since, proof=False)
            if isinstance(read, Failure):
                return [UnmanagedContents(root, None, failure=read)]
            self._listed[root.id.lower()] = read.live or Live({})
        found = []
        for other in self._tree:
            users = ctx.catalog.linked_users(other.kind, self._listed.get(other.id.lower(), Live({})))
            remaining = tuple(uri for uri in users if last_segment(uri) not in self.ids)
            found.append(UnmanagedContents(other, None, users=remaining))
        return found

    def _direct_contents(self, rows: Sequence[Live], skipped: set[str]) -> Iterator[Live]:
        """Yields the direct contents of a project. Deeper ones are found with the resource that contains them."""
        if self._deletes_addresses:  # a cluster deletes the addresses of its load balancers
            skipped = {*skipped, "/elasticips"}
        for row in rows:
            uri = str(row.meta("uri") or "").rstrip("/")
            if uri.count("/") <= _CHILD_PATH_DEPTH and not uri.rpartition("/")[0].lower().endswith(tuple(skipped)):
                yield row

    async def _list(self, container: OtherObject, kind: Kind | None, path: str) -> UnmanagedContents:
        listing = await self._cloud.list_resources(self._ctx.tenant, path, self._since, proof=True)
        if isinstance(listing, Failure):
            # A descendant that is gone has no contents. For the object's own resource, its lookup decides that.
            gone = listing.cause is Cause.GONE and container is not self._tree[0]
            return UnmanagedContents(container, kind, failure=None if gone else listing)
        self._listed |= {row.id.lower(): row for row in listing.rows if row.id}
        return UnmanagedContents(container, kind, listing.rows, None if listing.complete else incomplete_list(path))

    def _without_managed(self, found: UnmanagedContents) -> UnmanagedContents:
        remaining = (row for row in found.rows if _will_remain(row, found.kind))
        return found._replace(rows=tuple(row for row in remaining if not self._is_managed(row, found.kind)))

    def _is_managed(self, row: Live, kind: Kind | None) -> bool:
        by_name = kind is not None and kind.collection.by_name is not None and row.name in self._requested
        # A mirror is deleted with its original. If the cloud does not name the original, nothing can be predicted.
        mirrored = row.is_mirror and last_segment(row.mirror) in ("", *self.ids)
        return by_name or mirrored or row.id.lower() in self.ids or not self._tags.isdisjoint((row.name, *row.tags))


def _needs_listing(kind: Kind) -> bool:
    """Whether this kind must be listed. The cloud deletes users, grants and restore records with their parent."""
    return kind.holds_data or not (kind.collection.by_name or kind.overwrites)


def _will_remain(row: Live, kind: Kind | None) -> bool:
    """Whether the resource will still be there. A key that is being deleted is not gone yet, and may come back."""
    state = classify_state(States.SHOWN, row.state)
    deleting = state is StateClass.DELETING and not (kind is not None and kind.collection.flat)
    return not (state is StateClass.GONE or deleting or row.unremovable)


def _path_of(ctx: Context, other: OtherObject) -> str:
    """Returns the cloud path of the resource; empty if the status lacks the ID of a parent."""
    if other.uid == ctx.parent.metadata.uid:
        return f"{ctx.path}/{other.id}" if is_id(other.id) else ""
    with suppress(ValueError):
        return reference_uri(other)
    return ""


def _path_in_project(kind: Kind) -> str:
    return kind.collection.path.removeprefix("/projects/{project}/")
