"""Finds what the cloud made because of this object's create, and has not deleted with the resource (protocol §9.6).

The proof of ownership is in the cloud. A part has the owner tag as its name, and a mirror names the deleted resource as
its original. A preset counts only after a refused DELETE: it is the default, has a preset's name and no tags, and
everything in it was created within `PRESET_WINDOW` of the project.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import read_object
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.failure import Cause, Failure, incomplete_list
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, in_use, last_segment
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import KubePort
from hooks.common.times import parse_time

PRESET_WINDOW = timedelta(seconds=30)
"""How long after a resource the cloud creates its presets."""


class Leftover(NamedTuple):
    """A resource without an object, with the resources that it contains."""

    kind: Kind
    collection: str
    live: Live
    contents: tuple[Leftover, ...] = ()

    def __str__(self) -> str:
        return f"{self.kind} {self.live.name!r} ({self.live.id})"

    @property
    def tree(self) -> tuple[Leftover, ...]:
        return (self, *(item for inner in self.contents for item in inner.tree))


class Leftovers(NamedTuple):
    """What remains after the deletion of a resource."""

    removable: tuple[Leftover, ...] = ()
    """Provably made for this object, without data, and not in use."""
    kept: tuple[Leftover, ...] = ()
    """In use, or only possibly made for this object. An Event names them."""
    failure: Failure | KubeFailure | None = None


class _UnreadableError(Exception):
    """Ends a search, which needs all of its reads of the cloud."""

    def __init__(self, failure: Failure) -> None:
        self.failure = failure


async def find_leftovers(ctx: Context, cloud: CloudPort, kube: KubePort) -> Leftovers:
    """Searches after the resource is gone. It needs no record, so a restart or a lost response changes nothing."""
    if not (ctx.previous.resource_id and ctx.path) or ctx.tenant_violations:
        return Leftovers()
    finder = _LeftoverFinder(ctx, ctx.now, cloud)
    try:
        own = [*await finder.find_parts(), *await finder.find_mirrors(kube)]
    except (_UnreadableError, RequestFailed) as error:
        return Leftovers(failure=error.failure)
    used = [item for item in own if finder.is_used(item)]
    removable = tuple(item for item in own if item not in used)
    return Leftovers(removable, () if removable else (*used, *await finder.find_possible()))


async def find_presets(ctx: Context, live: Live, since: datetime, cloud: CloudPort) -> tuple[Leftover, ...]:
    """Returns the presets of a resource that this object created, if nobody has added to them or uses them."""
    created = parse_time(live.meta("creationDate"))
    if created is None or ctx.origin is not Origin.CREATED or not ctx.kind.presets:
        return ()
    finder, found = _LeftoverFinder(ctx, since, cloud), list[Leftover]()

    def is_original(item: Leftover) -> bool:
        at = parse_time(item.live.meta("creationDate"))
        return at is not None and at <= created + PRESET_WINDOW and set(item.live.tags) <= {ctx.owner_tag}

    for name, pattern in ctx.kind.presets.items():
        if kind := ctx.catalog.get(name):
            path = kind.collection.at({ctx.kind.names.singular: live.id})
            try:
                found += await finder.search(kind, path, _has_name(pattern))
            except _UnreadableError:
                return ()  # they count as somebody else's
    # The owner tag replaces the flag `default`, which must be removed before the DELETE.
    marked = (item for item in found if item.live.get("default") is True or ctx.owner_tag in item.live.tags)
    return tuple(item for item in marked if all(map(is_original, item.tree)) and not finder.is_used(item))


def _has_name(pattern: str) -> Callable[[Live], bool]:
    return lambda row: bool(re.fullmatch(pattern, row.name))


def _remote_reference(kind: Kind) -> FieldSpec | None:
    """Returns the reference to the resource that shows a mirror of this one."""
    return next((f for f in kind.references if f.remote and kind.owner and f.to == kind.owner.to), None)


class _LeftoverFinder:
    def __init__(self, ctx: Context, since: datetime, cloud: CloudPort) -> None:
        self._ctx, self._since, self._cloud = ctx, since, cloud
        self._path = ctx.path or ""
        recorded = {f.target_kind.lower(): ctx.previous.text_of(f.id_field) for f in ctx.kind.references}
        self._ids = recorded | ctx.kind.collection.ids(self._path)

    async def find_parts(self) -> list[Leftover]:
        """Returns the parts, whose name is the owner tag, unless another resource with that tag may need them."""
        ctx, found = self._ctx, list[Leftover]()
        for kind in filter(None, (ctx.catalog.get(part.kind) for part in ctx.kind.parts)):
            if all(is_id(self._ids.get(name, "")) for name in kind.collection.placeholders):
                found += await self.search(kind, kind.collection.at(self._ids), lambda row: row.name == ctx.owner_tag)
        others = await self._list(self._path) if found else ()
        own_id = ctx.previous.resource_id.lower()
        twins = [await self._with_tags(self._path, row) for row in others if row.id.lower() != own_id]
        return [] if any(ctx.owner_tag in row.tags for row in twins) else found

    async def find_mirrors(self, kube: KubePort) -> list[Leftover]:
        """Returns the resources that name the deleted resource as their original."""
        own_id, path = self._ctx.previous.resource_id.lower(), await self._mirror_collection(kube)
        return await self.search(self._ctx.kind, path, lambda row: last_segment(row.mirror) == own_id) if path else []

    async def _mirror_collection(self, kube: KubePort) -> str:
        ctx, owner = self._ctx, self._ctx.catalog.get(self._ctx.kind.owner_kind)
        if owner is None:
            return ""
        if field := _remote_reference(ctx.kind):
            ids = self._ids | await self._parents_of_remote(owner, field, kube)
            ids[owner.names.singular] = ctx.previous.text_of(field.id_field)
            return ctx.kind.collection.at(ids) if is_id(ids[owner.names.singular]) else ""
        if _remote_reference(owner) is None:
            return ""
        collection, _, owner_id = self._path.rpartition("/")[0].rpartition("/")
        rows = (row for row in await self._list(collection) if row.id.lower() == owner_id.lower())
        uri = next((str(raw_at(row.body, "data.private.reversedVpcPeeringUri")) for row in rows), "")
        path = f"{uri.rstrip('/')}/{ctx.kind.collection.name}"
        return path if ctx.kind.collection.has(path) else ""

    async def _parents_of_remote(self, kind: Kind, field: FieldSpec, kube: KubePort) -> dict[str, str]:
        """Returns the ID of the project of a referenced resource, if its object still exists."""
        own, ids = self._ctx.as_object, {}
        for ref in (ref for named, ref in named_references(own.kind, own.spec, own.namespace) if named is field):
            remote = await read_object(kind, *ref, kube)
            ids = remote.parent_ids
        return {name: value for name, value in ids.items() if is_id(value)}

    async def find_possible(self) -> list[Leftover]:
        """Returns the unused resources that no object created, and that are not older than this object's resource."""
        ctx, found = self._ctx, list[Leftover]()
        began = ctx.parent.metadata.creationTimestamp if ctx.origin is Origin.CREATED else None
        for kind in filter(None, map(ctx.catalog.get, ctx.kind.may_leave)):
            path = kind.collection.at(self._ids)
            listing = await self._cloud.list_resources(ctx.tenant, path, self._since, proof=False)
            for row in () if isinstance(listing, Failure) else filter(_exists, listing.rows):
                created = parse_time(row.meta("creationDate"))
                if not (any(map(is_owner_tag, row.tags)) or in_use(row) or (began and created and created < began)):
                    found.append(Leftover(kind, path, row))
        return found

    def is_used(self, item: Leftover) -> bool:
        own_id = self._ctx.previous.resource_id.lower()
        users = (uri for inner in item.tree for uri in self._ctx.catalog.linked_users(inner.kind, inner.live))
        return any(last_segment(uri) != own_id for uri in users)

    async def search(self, kind: Kind, path: str, test: Callable[[Live], bool]) -> list[Leftover]:
        """Returns the resources of a collection that pass the test, with all their contents."""
        found = []
        for row in (row for row in await self._list(path) if test(row) and is_id(row.id)):
            contents: list[Leftover] = []
            for child in self._ctx.catalog.children(kind):
                inner = f"{path}/{row.id}/{child.collection.name}"
                contents += await self.search(child, inner, lambda row: not row.unremovable)
            found.append(Leftover(kind, path, await self._with_tags(path, row), tuple(contents)))
        return found

    async def _with_tags(self, path: str, row: Live) -> Live:
        """Reads a resource by its own URL if its list shows no tags, because a list may omit them."""
        if row.tags or not is_id(row.id):
            return row
        read = await self._cloud.get_resource(self._ctx.tenant, path, row.id, self._since, proof=True)
        if isinstance(read, Failure):
            raise _UnreadableError(read)
        return read.live or row

    async def _list(self, path: str) -> list[Live]:
        listing = await self._cloud.list_resources(self._ctx.tenant, path, self._since, proof=True)
        if isinstance(listing, Failure):
            if listing.cause is Cause.GONE:
                return []
            raise _UnreadableError(listing)
        if not listing.complete:
            raise _UnreadableError(incomplete_list(path))
        return list(filter(_exists, listing.rows))


def _exists(row: Live) -> bool:
    return classify_state(States.SHOWN, row.state) is not StateClass.GONE
