"""Finds the cloud resources that a deletion would endanger, such as the snapshots and backups of a volume."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import tag_of
from hooks.aruba.model.backup_chain import ChainLink, later_increments
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Failure, incomplete_list
from hooks.aruba.model.kind import Holder
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, States, classify_state, has_no_data
from hooks.common.kube_types.objects import raw_at
from hooks.common.text import list_first
from hooks.common.times import parse_time


class Hold(NamedTuple):
    """The resources of one collection that depend on the resource that is being deleted."""

    target: OtherObject
    holder: Holder
    rows: tuple[Live, ...] = ()
    failure: Failure | None = None
    """Why there may be more: the list failed, or is incomplete."""

    @property
    def collection(self) -> str:
        return self.holder.collection.rpartition("/")[2]

    @property
    def reason(self) -> str:
        return f"{self.collection.capitalize()}Exist"

    @property
    def is_uncertain(self) -> bool:
        """Whether `allow-delete` ends the hold: the rows may outlive the resource, or belong to another one."""
        return bool(self.holder.risk) or not all(_source_of(row, self.holder.by) for row in self.rows)

    def describe(self) -> str:
        """Returns a clause that names the rows."""
        names = list_first([_describe_row(self.holder, row) for row in self.rows])
        if self.holder.risk:
            return f"the cloud lists {self.collection} that may be lost with it, because {self.holder.risk}: {names}"
        return (
            f"it still has {self.collection}: {names}{', unless these belong to other resources' * self.is_uncertain}"
        )


class HoldFinder:
    """Finds holds in listings that are not older than `since`. The resources of the `leaving` objects do not count."""

    def __init__(self, ctx: Context, since: datetime, cloud: CloudPort, leaving: Iterable[OtherObject] = ()) -> None:
        self._tenant, self._since, self._cloud = ctx.tenant, since, cloud
        # An object has no ID yet while its create is under way.
        self._leaving = {mark for other in leaving for mark in (other.id.lower(), tag_of(other.meta)) if mark}

    async def find(self, target: OtherObject, holder: Holder, uri: str) -> Hold:
        """Lists the holder's collection, and returns what depends on the target's resource at `uri`."""
        project = target.kind.collection.ids(uri.rpartition("/")[0]).get("project", "")
        path = f"/projects/{project}/providers/{holder.collection}"
        listing = await self._cloud.list_resources(self._tenant, path, self._since, proof=True)
        if isinstance(listing, Failure):
            return Hold(target, holder, failure=listing._replace(sent=False))
        rows = [row for row in listing.rows if self._leaving.isdisjoint((row.id.lower(), *row.tags))]
        if rows and holder.increments:
            rows = [row for row in _later_increments(holder, last_segment(uri), listing.rows) if row in rows]
        else:
            rows = [row for row in rows if _depends_on(row, holder, uri, target.allows_deletion)]
        failure = None if listing.complete else incomplete_list(path)
        return Hold(target, holder, tuple(rows), failure)


def _source_of(row: Live, member: str) -> str:
    """Returns the ID or name to which a property refers, in lower case; empty if the response lacks it."""
    value = row.get(member)
    return last_segment(raw_at(value, "uri") or value)


def _describe_row(holder: Holder, row: Live) -> str:
    """Names a resource that prevents a deletion, and the member that would have shown whether it really does."""
    members = (name for name in (holder.by, holder.parent) if name and not _source_of(row, name))
    paths = [f"properties.{name}{'' if '.' in name else '.uri'}" for name in members]
    unknown = f", whose source is unknown without {' and '.join(paths)}" if paths else ""
    return f"{row.name!r} ({row.id}){unknown}"


def _depends_on(row: Live, holder: Holder, uri: str, allows_deletion: bool) -> bool:
    state = classify_state(States.SHOWN, row.state)
    if not holder.risk:
        source = _source_of(row, holder.by)
        return (source == last_segment(uri) or not (source or allows_deletion)) and state is not StateClass.GONE
    expected = {holder.by: strip_id_suffix(uri.rpartition("/")[2]).lower()}
    if holder.parent:
        expected[holder.parent] = last_segment(uri.rsplit("/", 2)[0])
    # Nothing but this check protects the copy, so one that does not show its source counts too.
    may_be_own = all(_source_of(row, name) in ("", value) for name, value in expected.items())
    return may_be_own and not has_no_data(row.state)


def _later_increments(holder: Holder, own_id: str, rows: Sequence[Live]) -> list[Live]:
    assert holder.increments is not None, "only such a holder has a chain"
    member, incremental = holder.increments
    own = next((row for row in rows if row.id.lower() == own_id), None)
    if own is None or has_no_data(own.state):
        return []
    source, links = _source_of(own, holder.by), {}
    for row in rows:
        state, row_source = classify_state(States.SHOWN, row.state), _source_of(row, holder.by)
        is_increment = str(row.get(member)).lower() == incremental.lower()
        if not has_no_data(row.state) and (row_source == source or not (source and row_source)):
            complete = state is StateClass.READY and bool(source and row_source and row.get(member))
            links[ChainLink(row.id.lower(), parse_time(row.meta("creationDate")), is_increment, complete)] = row
    return [links[link] for link in later_increments(own_id, links)]
