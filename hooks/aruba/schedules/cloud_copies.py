"""Finds the copies that the cloud has, but that no object manages, as after the loss of a cluster."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from hooks.aruba.engine.conversion.copies import load_record
from hooks.aruba.engine.observe.observation import MaxAge
from hooks.aruba.engine.read.context import Context, build_context
from hooks.aruba.engine.read.failed_reads import not_before_failure
from hooks.aruba.engine.read.live_state import read_live_state
from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.annotations import RESOURCE_PATH, is_owner_tag, owner_tag
from hooks.aruba.model.asker import Activity, Requester
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.copy_record import CopyRecord
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, creation_time
from hooks.aruba.model.phases import API_VERSION, Phase
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.schedules.decide import ScheduleRun, build_copy
from hooks.aruba.schedules.observe import CloudCopies, CloudCopy, CopyState, ScheduleFacts, awaited_id
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.deadline import time_limit
from hooks.common.log_fields import add_log_fields
from hooks.common.times import parse_time
from hooks.common.webhook_api.requests import Parent, SyncCall

READ_TIMEOUT = 10.0
"""Seconds for the requests to the cloud. A run must not depend on them."""
BATCH_SIZE = 10
"""How many copies without an object one pass reads. Their new objects start the pass for the next ones."""


async def with_cloud_copies(
    schedule: Schedule, facts: ScheduleFacts, catalog: Catalog, settings: EngineSettings, ports: Ports
) -> ScheduleFacts:
    """Adds what the cloud lists in the project of the source."""
    ctx = await _context_of_new_copy(schedule, facts, catalog, settings, ports)
    add_log_fields(tenant=ctx.tenant or None)
    if ctx.path is None or ctx.tenant_violations:
        return facts
    search = _CloudSearch(schedule, facts, ctx, ports)
    ports.cloud.begin_pass(Requester(schedule.namespace, ctx.path, Activity.AT_REST))
    is_urgent = facts.policies.restoring or bool(facts.awaiting_adoption)
    since = ctx.now - (MaxAge.TO_CONFIRM if is_urgent else settings.listing_age)
    with time_limit(ports.clock, READ_TIMEOUT):
        found = await search.find(not_before_failure(schedule.status, since, ctx.now), proof=is_urgent)
    return facts._replace(cloud=CloudCopies(is_unread=True)) if isinstance(found, Failure) else found


async def _context_of_new_copy(
    schedule: Schedule, facts: ScheduleFacts, catalog: Catalog, settings: EngineSettings, ports: Ports
) -> Context:
    """Lets the engine determine the tenant and the collection, as it does for a new copy."""
    now, source = ports.clock.now(), facts.source
    manifest = build_copy(schedule, facts, ScheduleRun(schedule.meta.name, now))
    manifest["metadata"] |= {"uid": schedule.meta.uid}
    manifest["status"] = {"phase": Phase.PENDING}  # in its first pass, an object follows no renamed reference
    related = {f"{source.kind}.{API_VERSION}": {str(source.key): source.raw} if source.raw else {}}
    call = SyncCall(parent=Parent.model_validate(manifest), related=related)
    live = await read_live_state(schedule.kind, catalog, call, settings, ports.kube)
    return build_context(schedule.kind, catalog, call, settings, now, live)


class _CloudSearch:
    def __init__(self, schedule: Schedule, facts: ScheduleFacts, ctx: Context, ports: Ports) -> None:
        self._schedule, self._facts, self._ctx, self._ports = schedule, facts, ctx, ports
        self._path = ctx.path or ""
        self._parents = schedule.kind.collection.ids(self._path)
        self._names = tuple(filter(None, (schedule.meta.name, facts.rename.old_name)))

    async def find(self, since: datetime, *, proof: bool) -> ScheduleFacts | Failure:
        """Returns the facts with what listings show that began after this time."""
        kind, facts = self._schedule.kind, self._facts
        listing = await self._ports.cloud.list_resources(self._ctx.tenant, self._path, since, proof=proof)
        if isinstance(listing, Failure):
            return listing
        rows = [row for row in listing.rows if _exists(row)]
        unclaimed = await self._without_object(kind, [row for row in rows if self._is_related(row)])
        if isinstance(unclaimed, Failure):
            return unclaimed
        of_other_kinds = await self._find_other_kinds(since)
        if isinstance(of_other_kinds, Failure):
            return of_other_kinds
        missing = tuple(CloudCopy(row, record.time) for row in unclaimed if (record := self._own_record(row)))
        times = {copy.object.id.lower() or awaited_id(copy.object): copy.time for copy in facts.copies}
        managed = tuple(CloudCopy(row, times[row.id.lower()]) for row in rows if row.id.lower() in times)
        others = [row for row in unclaimed if not (self._own_record(row) or self._is_new(row))]
        found = CloudCopies(managed + missing, missing, (*others, *of_other_kinds), self._parents["project"])
        return (self._with_gone(facts, rows) if listing.complete else facts)._replace(cloud=found)

    async def _find_other_kinds(self, since: datetime) -> list[Live] | Failure:
        """Returns its copies from before a change of `template.kind` that have no object."""
        found: list[Live] = []
        for kind in self._ctx.catalog.users(self._facts.source.kind):
            if kind.source is None or kind is self._schedule.kind:
                continue
            path = kind.collection.at(self._parents)
            listing = await self._ports.cloud.list_resources(self._ctx.tenant, path, since, proof=False)
            if isinstance(listing, Failure):
                return listing
            unclaimed = await self._without_object(kind, [row for row in listing.rows if self._own_record(row)])
            if isinstance(unclaimed, Failure):
                return unclaimed
            found += unclaimed
        return found

    async def _without_object(self, kind: Kind, rows: Sequence[Live]) -> list[Live] | Failure:
        """Returns the first of the copies that no object has: its own, and then the newest.

        Each is read again, because a listing may omit the tags, or show a copy that retention has just deleted.
        """
        rows = _unclaimed(rows, self._facts.neighbours, trusted=True)
        listed = await list_kind(kind, self._ports.kube) if rows else []
        rows = _unclaimed(rows, listed, trusted=False)
        rows.sort(key=lambda row: (bool(self._own_record(row)), creation_time(row) or "", row.id), reverse=True)
        ctx, path, confirmed = self._ctx, kind.collection.at(self._parents), []
        for row in rows[:BATCH_SIZE]:
            reading = await self._ports.cloud.get_resource(ctx.tenant, path, row.id, ctx.now, proof=True)
            if isinstance(reading, Failure):
                return reading
            confirmed += [reading.live] if reading.live is not None and _exists(reading.live) else []
        return confirmed

    def _own_record(self, row: Live) -> CopyRecord | None:
        """Returns the record of a copy that this schedule has made. Another Namespace may have the same names."""
        record = load_record(row)
        if record is None or not any(map(record.is_named, self._names)):
            return None
        return record if record.is_in(self._schedule.namespace) or self._has_same_source(row) else None

    def _is_related(self, row: Live) -> bool:
        """Whether the copy may come from a schedule of this Namespace, or from one with this name or this source."""
        record = load_record(row)
        if record and (record.is_in(self._schedule.namespace) or self._has_same_source(row)):
            return True
        if record:
            return any(map(record.is_named, self._names))
        may_be_scheduled = not row.tags or (
            self._schedule.kind.collection.cloud_names and any(map(is_owner_tag, row.tags))
        )
        return may_be_scheduled and (self._has_same_source(row) or self._has_source_name(row))

    def _has_same_source(self, row: Live) -> bool:
        """Whether the cloud shows the source's ID or, for a database, its name and server."""
        sources = (field for field in self._schedule.kind.references if field.source)
        return all(field.read(row) == strip_id_suffix(str(self._ctx.references.ids(field))) for field in sources)

    def _has_source_name(self, row: Live) -> bool:
        """Whether the copy is of a database with the source's name, which is all that is left of a lost server."""
        field, by_name = self._schedule.kind.source, self._facts.source.kind.collection.by_name
        return bool(field and by_name and field.read(row) == self._facts.source.spec.get(by_name.field))

    def _is_new(self, row: Live) -> bool:
        """Whether the object that has requested the copy may not have recorded its ID yet."""
        created = parse_time(creation_time(row))
        is_waiting = any(not copy.object.id for copy in self._facts.copies)
        return is_waiting and created is not None and self._ctx.now - created < self._ctx.settings.create_window

    def _with_gone(self, facts: ScheduleFacts, rows: Sequence[Live]) -> ScheduleFacts:
        """Marks the restored objects whose copies have been deleted since they were saved."""
        existing = {row.id.lower() for row in rows}

        def is_gone(copy: OtherObject) -> bool:
            is_here = copy.annotation(RESOURCE_PATH).partition(" ")[0] in ("", self._path)
            return is_here and not copy.id and awaited_id(copy) not in ("", *existing)

        marked = (copy._replace(state=CopyState.GONE) if is_gone(copy.object) else copy for copy in facts.copies)
        return facts._replace(copies=tuple(marked))


def _exists(row: Live) -> bool:
    return bool(row.id) and classify_state(States.SHOWN, row.state) not in (StateClass.DELETING, StateClass.GONE)


def _unclaimed(rows: Sequence[Live], objects: Iterable[OtherObject], *, trusted: bool) -> list[Live]:
    """Returns the copies that none of the objects has or asks for. Only `trusted` objects can do so by annotation."""
    claims: set[str] = set()
    for other in objects:
        claims |= {other.id.lower(), owner_tag(other.uid)}
        if trusted and not other.id:
            claims |= {awaited_id(other), owner_tag(other.annotation(RESOURCE_PATH).rpartition(" ")[2])}
    return [row for row in rows if claims.isdisjoint((row.id.lower(), *row.tags))]
