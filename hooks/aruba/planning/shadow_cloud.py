"""A copy of the cloud's resources in memory, to which writes are applied at once.

It reads each collection or resource from the real cloud when the engine first needs it.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from copy import deepcopy
from datetime import datetime
from types import MappingProxyType
from typing import Any, Protocol

from hooks.aruba.model.asker import Requester
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import AFFECT_ALL_REQUESTS, Cause, Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, in_use, last_segment, users
from hooks.aruba.model.states import States
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from hooks.common.kube_types.objects import Raw
from hooks.common.reconcile.ports import PassClock

_CollectionKey = tuple[str, str]
"""Tenant and path, because each account has its own list of projects."""
PROJECTS = "/projects"
_PLATFORM_VALUES: Mapping[str, Raw] = MappingProxyType(
    {"subnets": {"network": {"address": "172.31.255.248/29"}}, "elasticIps": {"address": "192.0.2.1"}}
)
"""Stands for values that the platform chooses, so that a rule or route that needs one does not wait for ever."""


class CloudReader(Protocol):
    """Reads the real cloud."""

    async def list_resources(self, path: str) -> Listing | Failure: ...

    async def get_resource(self, path: str, resource_id: str) -> Reading | Failure: ...


class _IndexedRows(dict[str, Live]):
    """The resources of a collection by ID in lower case. `put` also indexes them by name and tag."""

    def __init__(self) -> None:
        super().__init__()
        self._index: dict[str, set[str]] = defaultdict(set)
        self._positions: dict[str, int] = {}

    def put(self, live: Live) -> Live:
        self[key := live.id.lower()] = live
        self._positions.setdefault(key, len(self._positions))
        for term in live.identifiers:
            self._index[term].add(key)
        return live

    def find(self, terms: set[str]) -> list[Live]:
        keys = {key for term in terms for key in self._index.get(term, ()) if key in self}
        return [self[key] for key in sorted(keys, key=self._positions.__getitem__)]


class ShadowCloud:
    """The `CloudPort` of the simulated engine; `reader` returns the reader of a tenant. `sent` collects the writes."""

    def __init__(self, catalog: Catalog, reader: Callable[[str], CloudReader], clock: PassClock) -> None:
        self._kinds = {kind.collection.name: kind for kind in catalog if not kind.invocation}
        self._catalog = catalog
        self._deleted: set[str] = set()
        self._released: set[str] = set()
        self._reader = reader
        self._clock = clock
        self._rows: dict[_CollectionKey, _IndexedRows] = {}
        self._listed_in: dict[str, list[_CollectionKey]] = defaultdict(list)
        """The collections that list an ID."""
        self._linked_from: dict[str, list[tuple[_CollectionKey, str]]] = defaultdict(list)
        """The listed resources that have a link to an ID."""
        self._failed: dict[_CollectionKey, Failure] = {}
        self._items: dict[tuple[str, str, str], Live | Failure | None] = {}
        self._created_count = 0
        self.sent: list[Call] = []
        self.last_change: tuple[Live, Live] | None = None
        """The resource before and after the last write, if that changed one."""

    def read_failures(self) -> list[Failure]:
        """Returns the failed reads that say nothing about an object, so that no plan is possible."""
        causes = {*AFFECT_ALL_REQUESTS, Cause.TECHNICAL, Cause.TRANSIENT}
        results = (*self._failed.values(), *self._items.values())
        return [result for result in results if isinstance(result, Failure) and result.cause in causes]

    def collections_read(self) -> list[_CollectionKey]:
        """Returns the tenant and path of each collection that the engine has asked for, also if the read failed."""
        return [*self._rows, *self._failed]

    def release(self, resource_id: str) -> None:
        """Shows a volume or an address as unused, because it is detached or its server is deleted."""
        self._released.add(resource_id)
        for key in self._listed_in.get(resource_id, ()):
            if live := self._rows[key].get(resource_id):
                self._rows[key].put(_as_unused(live))

    def occupy(self, call: Call) -> None:
        """Gives the unused volumes and addresses that a request names the state of a planned resource."""
        for resource_id in map(last_segment, _texts_in(call.body)):
            for key in self._listed_in.get(resource_id, ()):
                live = self._rows[key].get(resource_id)
                if live is not None and in_use(live) is False:
                    self._rows[key].put(live.with_state("Active"))

    def begin_pass(self, requester: Requester) -> None:
        """Does nothing: passes do not compete here."""

    async def admit_write(self, tenant: str) -> Failure | None:
        return None

    async def reserve(self, tenant: str) -> Failure | None:
        return None

    async def account(self, tenant: str) -> str | Failure:
        return ""

    async def list_resources(self, tenant: str, path: str, since: datetime, *, proof: bool) -> Listing | Failure:
        rows = await self._load_collection(tenant, path)
        if isinstance(rows, Failure):
            return rows
        return Listing(tuple(rows.values()), True, self._clock.now(), finder=rows.find)

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, *, proof: bool
    ) -> Reading | Failure:
        rows = await self._load_collection(tenant, path)
        if isinstance(rows, Failure):
            return rows
        live = rows.get(resource_id.lower())
        if live is None and (kind := self._kinds.get(path.rpartition("/")[2])) and kind.collection.by_name:
            matches = (row for row in rows.find({resource_id}) if row.name == resource_id)
            return Reading(next(matches, None), self._clock.now())
        if live is None and not _is_planned(path) and not _is_planned(resource_id):
            found = await self._load_item(tenant, path, resource_id)
            if isinstance(found, Failure):
                return found
            live = found
        elif live is not None and self._may_lack_tags(tenant, path, live):
            found = await self._load_item(tenant, path, live.id)
            if isinstance(found, Failure):
                return found
            if found is not None and found.tags and rows.get(live.id.lower()) is live:
                live = rows.put(Live({**live.body, "metadata": found.body["metadata"]}))
        return Reading(live, self._clock.now())

    def _may_lack_tags(self, tenant: str, path: str, row: Live) -> bool:
        """Whether a row that the plan has not changed has no tags, although its own URL may show some."""
        kind = self._kinds.get(path.rpartition("/")[2])
        if row.tags or kind is None or kind.collection.flat or kind.collection.drops_tags or _is_planned(row.id):
            return False
        return not any(call.path.lower() == f"{path}/{row.id}".lower() for call in self.sent)

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime
    ) -> ProjectVisibility | Failure:
        projects = await self._load_collection(tenant, PROJECTS)
        if isinstance(projects, Failure):
            return projects
        project_id = path.split("/")[2].lower() if path.startswith(f"{PROJECTS}/") else ""
        if project_id in projects:
            return ProjectVisibility.PROJECT_EXISTS
        if all(project == resource_id.lower() for project in projects):
            return ProjectVisibility.NOTHING_VISIBLE
        return ProjectVisibility.PROJECT_GONE if project_id else ProjectVisibility.PROJECT_EXISTS

    async def write(self, tenant: str, call: Call, leave_by: float | None = None) -> Live | Failure:
        self.sent.append(call)
        self.last_change = None
        if call.method == "POST" and call.path.rpartition("/")[2] in self._kinds:
            return await self._create(tenant, call)
        path, _, name = call.path.rpartition("/")
        if call.method == "POST" or call.effect:
            path, _, name = path.rpartition("/")
        rows = await self._load_collection(tenant, path)
        if isinstance(rows, Failure) or name.lower() not in rows:
            return Failure(Cause.GONE, f"{call.path} does not exist", 404)
        if call.method == "POST" and not call.effect:  # an invocation changes nothing that the API shows
            return Live({})
        if call.method == "DELETE":
            return await self._delete(tenant, self._kinds[path.rpartition("/")[2]], path, name.lower())
        self.last_change = _apply_change(rows[name.lower()], call)
        return rows.put(self.last_change[1])

    async def _delete(self, tenant: str, kind: Kind, path: str, resource_id: str) -> Live | Failure:
        """Deletes a resource, but refuses as the cloud does while it contains others."""
        children = [child.collection.name for child in self._catalog.children(kind)]
        for name in [kind.inventory] if kind.inventory else children:
            contents = await self._load_collection(tenant, f"{path}/{self._rows[tenant, path][resource_id].id}/{name}")
            rows = () if isinstance(contents, Failure) else contents.values()
            if any(not row.unremovable and row.state.lower() not in ("deleting", "deleted") for row in rows):
                self.sent.pop()
                return Failure(Cause.SEMANTIC, "the cloud would refuse, because it is not empty", 400, sent=False)
        self._items[tenant, path, resource_id] = None
        gone = self._rows[tenant, path][resource_id]
        for deleted_id in (resource_id, *kind.part_ids(gone)):
            self._deleted.add(deleted_id)
            for key in (*self._listed_in.pop(deleted_id, ()), (tenant, path)):  # an inventory has it too
                self._rows[key].pop(deleted_id, None)
            for key, linking_id in self._linked_from.pop(deleted_id, ()):
                if live := self._rows[key].get(linking_id):
                    self._rows[key].put(self._without_deleted_links(live))
        return gone

    def _without_deleted_links(self, live: Live) -> Live:
        if self._deleted.isdisjoint(users(live)):
            return live
        links = (link for link in live.get("linkedResources") if _has_uri(link))
        remaining = [link for link in links if last_segment(link["uri"]) not in self._deleted]
        return live._replace(body={**live.body, "properties": live.body["properties"] | {"linkedResources": remaining}})

    async def _create(self, tenant: str, call: Call) -> Live | Failure:
        rows = await self._load_collection(tenant, call.path)
        if isinstance(rows, Failure):
            return rows
        kind = self._kinds[call.path.rpartition("/")[2]]
        if kind.collection.by_name:
            live = kind.collection.by_name.live(call.path, call.body or {})
            return rows.get(live.id.lower()) or rows.put(live)
        self._created_count += 1
        new_id = f"new-{kind.names.singular}-{self._created_count}"
        if shape := kind.collection.tag_in_name:
            return rows.put(shape.live(call.path, {**(call.body or {}), shape.id: new_id, "status": "Active"}))
        metadata = {**(call.body or {}).get("metadata", {}), "id": new_id}
        if call.path.startswith(f"{PROJECTS}/"):
            metadata["project"] = {"id": call.path.split("/")[2]}
        state = {} if kind.states is States.EXISTS else {"state": "Active"}
        sent = (call.body or {}).get("properties", {})
        properties = {**_PLATFORM_VALUES.get(kind.collection.name, {}), **_to_response(sent)}
        return rows.put(Live({"metadata": metadata, "status": state, "properties": properties}))

    async def _load_collection(self, tenant: str, path: str) -> _IndexedRows | Failure:
        """Returns the resources of a collection. A collection inside a planned resource is empty at first."""
        key = (tenant, path)
        if key not in self._rows and key not in self._failed:
            empty = Listing((), True, self._clock.now())
            found = empty if _is_planned(path) else await self._reader(tenant).list_resources(path)
            if isinstance(found, Failure):
                self._failed[key] = found
            else:
                self._rows[key] = _IndexedRows()
                for row in (row for row in found.rows if row.id.lower() not in self._deleted):
                    is_released = row.id.lower() in self._released
                    self._rows[key].put(_as_unused(row) if is_released else self._without_deleted_links(row))
                    for linked_id in users(row):
                        self._linked_from[linked_id].append((key, row.id.lower()))
                    self._listed_in[row.id.lower()].append(key)
        return self._failed.get(key) or self._rows[key]

    async def _load_item(self, tenant: str, path: str, resource_id: str) -> Live | Failure | None:
        key = (tenant, path, resource_id.lower())
        if key not in self._items:
            found = await self._reader(tenant).get_resource(path, resource_id)
            self._items[key] = found if isinstance(found, Failure) else found.live
        item = self._items[key]
        return self._without_deleted_links(item) if isinstance(item, Live) else item


def _as_unused(live: Live) -> Live:
    properties = {**(live.body.get("properties") or {}), "linkedResources": []}
    return Live({**live.body, "status": {"state": "NotUsed"}, "properties": properties})


def _texts_in(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, list | dict):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _texts_in(item)


def _is_planned(text: str) -> bool:
    return "/new-" in f"/{text}"


def _to_response(sent: Raw) -> Raw:
    """Converts the properties of a request to those of a response, which has links (api §4.4, §8.9)."""
    links = [link for item in sent.values() for link in (item if isinstance(item, list) else [item]) if _has_uri(link)]
    nics = [{"subnet": link["uri"]} for link in links if "/subnets/" in link["uri"].lower()]
    more = {"networkInterfaces": nics} if nics else {}
    return {**deepcopy(sent), "linkedResources": deepcopy(links), **more}


def _has_uri(link: Any) -> bool:
    return isinstance(link, dict) and isinstance(link.get("uri"), str)


def _apply_change(live: Live, call: Call) -> tuple[Live, Live]:
    """Returns the resource before and after a PUT or an action."""
    if call.effect is not None:
        name, old, new = call.effect
        return live._replace(known={**live.known, name: old}), live._replace(known={**live.known, name: new})
    body = call.body or {}
    properties = {**(live.body.get("properties") or {}), **body.get("properties", {})}
    metadata = {**(live.body.get("metadata") or {}), **body.get("metadata", {})}
    return live, Live({**live.body, "metadata": metadata, "properties": properties})
