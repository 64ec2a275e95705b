"""Reads the source and the copies of a schedule live, because a cache may not show a new copy or a new protection."""

from collections.abc import Sequence
from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple

from hooks.aruba.engine.read.moves import follow_rename
from hooks.aruba.engine.read.other_object import OtherObject, read_object, wrap_object
from hooks.aruba.engine.read.policies import EngineSettings, Policies, namespace_annotations, read_policies
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.model.annotations import CREATED_ID, RESOURCE_ID, SCHEDULED_FOR, is_copy
from hooks.aruba.model.backup_chain import ChainLink, later_increments
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.states import StateClass, States, classify_state, has_no_data
from hooks.aruba.schedules.rename import ScheduleRename, read_rename, read_schedule_meta
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.kube_types.conditions import condition_of
from hooks.common.reconcile.ports import KubePort
from hooks.common.times import parse_time


class CopyState(Enum):
    """What the status of a copy says about its data."""

    COMPLETE = auto()
    NOT_STARTED = auto()
    """The cloud has no resource for it yet. If it got one later, it would have newer data than its name says."""
    FAILED = auto()
    """The cloud has failed to make it."""
    GONE = auto()
    """The cloud has deleted it."""
    UNKNOWN = auto()
    """It is in progress, or it may have data although it is not Active, for example during a restore."""


class ScheduledCopy(NamedTuple):
    """An object that a schedule has created."""

    object: OtherObject
    time: datetime
    """The scheduled time of its run."""
    state: CopyState
    policies: Policies
    of_source: bool | None
    """Whether it is a copy of the resource that the schedule's source has now; None if that is unknown."""

    @property
    def expiry(self) -> datetime | None:
        return parse_time(self.object.status.get("expiryTime"))

    @property
    def without_data_since(self) -> datetime:
        """For a copy without data: the time of its run, or the time at which it disappeared from the cloud."""
        lost = condition_of(self.object.status, Phase.FAILED) if self.state is CopyState.GONE else {}
        return parse_time(lost.get("lastTransitionTime")) or self.time


class CloudCopy(NamedTuple):
    """A copy in the cloud that the schedule has made."""

    row: Live
    time: datetime


class CloudCopies(NamedTuple):
    """What the cloud lists. It is empty while the project of the source is unknown."""

    own: tuple[CloudCopy, ...] = ()
    missing: tuple[CloudCopy, ...] = ()
    """Those of its own copies that have no object."""
    others: tuple[Live, ...] = ()
    """The copies without an object that it, or another schedule of its Namespace, may have made."""
    project: str = ""
    is_unread: bool = False


class ScheduleFacts(NamedTuple):
    """What a pass decides on."""

    policies: Policies
    source: OtherObject
    region: str
    """The region of the source; empty if it is unknown."""
    copies: tuple[ScheduledCopy, ...]
    """The newest comes first. Those that are being deleted are included."""
    rename: ScheduleRename
    neighbours: tuple[OtherObject, ...]
    """All copies in the Namespace."""
    unmanaged: tuple[OtherObject, ...]
    """The objects with its label that it never deletes: they have no scheduled time, or are of another kind."""
    abandoned: tuple[OtherObject, ...]
    """The copies of its source whose schedule no longer exists."""
    cloud: CloudCopies = CloudCopies()

    @property
    def awaiting_adoption(self) -> list[OtherObject]:
        """The restored objects that do not have their copies yet."""
        objects = (*(copy.object for copy in self.copies if copy.state is not CopyState.GONE), *self.unmanaged)
        return [copy for copy in objects if awaited_id(copy) and not (copy.id or copy.deleting)]

    @property
    def source_problem(self) -> str:
        """Why the source cannot be copied, in a clause; empty if it can. It may be in the middle of an update."""
        source = self.source
        if source.raw is None or source.deleting or source.handed_over:
            return source.problem
        return f"{source} has no resource in the cloud" if source.lost else ""


async def observe_schedule(
    schedule: Schedule, catalog: Catalog, settings: EngineSettings, kube: KubePort
) -> ScheduleFacts:
    namespace = await kube.get_namespace(schedule.namespace)
    source = await _read_object(catalog[schedule.source.kind], schedule.namespace, schedule.source.name, kube)
    region = await _read_region(source, catalog, kube)
    annotations, defaults = namespace_annotations(namespace), settings.default_policies
    policies = read_policies(schedule.meta, annotations, defaults)
    listed = await _list_copies(schedule, catalog, kube)
    rename = await read_rename(schedule, listed, policies.restoring, kube)
    names = {schedule.meta.name, *[rename.old_name] * rename.takes_copies}
    abandoned = await _find_abandoned([copy for copy in listed if copy.schedule not in names], source, kube)
    copies, unmanaged = [], []
    for copy in (copy for copy in listed if copy.schedule in names):
        if copy.kind is schedule.kind and (time := parse_time(copy.annotation(SCHEDULED_FOR))):
            own_policies = read_policies(copy.meta, annotations, defaults)
            copies.append(ScheduledCopy(copy, time, _state_of(copy), own_policies, copy.is_copy_of(source)))
        else:
            unmanaged.append(copy)
    return ScheduleFacts(
        policies,
        source,
        region,
        copies=tuple(sorted(copies, key=lambda copy: (copy.time, copy.object.name), reverse=True)),
        rename=rename,
        neighbours=tuple(listed),
        unmanaged=tuple(unmanaged),
        abandoned=abandoned,
    )


async def _list_copies(schedule: Schedule, catalog: Catalog, kube: KubePort) -> list[OtherObject]:
    """Lists the copies of all kinds in the Namespace, because `template.kind` may have been another one."""
    kinds, found = [kind for kind in catalog if kind.source], []
    calls = (kube.list_in_namespace(kind.names.plural, schedule.namespace, "") for kind in kinds)
    for kind, listed in zip(kinds, await kube.gather(calls), strict=True):
        found += [copy for raw in listed if not (copy := wrap_object(kind, raw)).handed_over]
    return found


async def _find_abandoned(
    copies: Sequence[OtherObject], source: OtherObject, kube: KubePort
) -> tuple[OtherObject, ...]:
    def is_related(copy: OtherObject) -> bool:
        fields = copy.kind.uses(str(source.kind))
        return any(copy.refers_to(field.name, *source.key) or copy.is_copy_of(source) for field in fields)

    related, gone = [copy for copy in copies if copy.schedule and not copy.deleting and is_related(copy)], set()
    for name in sorted({copy.schedule for copy in related}):
        if await read_schedule_meta(source.namespace, name, kube) is None:
            gone.add(name)
    return tuple(copy for copy in related if copy.schedule in gone)


def awaited_id(copy: OtherObject) -> str:
    """Returns the ID of the existing copy that a restored or recovered object asks for; empty for other objects."""
    saved = copy.annotation(CREATED_ID).partition(" ")[0] if is_copy(copy.meta) else ""
    return (saved or copy.annotation(RESOURCE_ID).strip()).lower()


async def find_user(copy: ScheduledCopy, facts: ScheduleFacts, catalog: Catalog, kube: KubePort) -> OtherObject | None:
    """Returns an object that needs the copy."""
    user = await _find_reference(copy.object, catalog, kube)
    return user or await _find_increment(copy, facts, kube)


async def _find_reference(copy: OtherObject, catalog: Catalog, kube: KubePort) -> OtherObject | None:
    """Returns a restore or a new volume that uses the copy, or that waits for it in the same Namespace."""
    search = RelativeSearch(kube)
    user_kinds, child_kinds = catalog.users(copy.kind), catalog.children(copy.kind)
    if found := await search.users(copy, user_kinds) or await search.children([copy], child_kinds, only_blocking=True):
        return found[0]
    for kind in (*user_kinds, *child_kinds):
        for raw in await kube.list_in_namespace(kind.names.plural, copy.namespace, ""):
            other = wrap_object(kind, raw)
            if not other.id and other.has_reference_to(copy):
                return other
    return None


async def _find_increment(copy: ScheduledCopy, facts: ScheduleFacts, kube: KubePort) -> OtherObject | None:
    """Returns a later incremental backup that may need the copy.

    If such a backup has no object, the copy's own deletion finds it in the cloud, and waits.
    """
    kind, source = copy.object.kind, facts.source
    increments = next((holder.increments for holder in kind.held_by if holder.increments), None)
    if increments is None or copy.state not in (CopyState.COMPLETE, CopyState.UNKNOWN):
        return None
    listed = await RelativeSearch(kube).users(source, [kind]) if source.id else []
    (field, incremental), links = increments, {}
    for other in listed:
        if other.id and _state_of(other) not in (CopyState.FAILED, CopyState.GONE):
            created = other.created_in_cloud or parse_time(other.metadata.get("creationTimestamp"))
            links[ChainLink(other.uid, created, other.spec.get(field) == incremental, other.ready)] = other
    return next((links[link] for link in later_increments(copy.object.uid, links)), None)


async def _read_object(kind: Kind, namespace: str, name: str, kube: KubePort) -> OtherObject:
    """Reads the object of this name or, after a rename, its successor in the same Namespace."""
    named = await read_object(kind, namespace, name, kube)
    found = await follow_rename(named, (), kube)
    return found if found.namespace == namespace else named


async def _read_region(source: OtherObject, catalog: Catalog, kube: KubePort) -> str:
    """A database has the region of its server."""
    server = source.spec.get("dbaasReference") or {}
    if not server.get("name"):
        return str(source.spec.get("region") or "")
    namespace = server.get("namespace") or source.namespace
    found = await _read_object(catalog["DBaaS"], namespace, server["name"], kube)
    return str(found.spec.get("region") or "")


def _state_of(copy: OtherObject) -> CopyState:
    if copy.phase == Phase.ACTIVE and copy.id and not is_copy(copy.meta):  # a restored status is not verified yet
        return CopyState.COMPLETE
    if condition_of(copy.status, "Ready").get("reason") == "ExternallyDeleted":
        return CopyState.GONE
    if condition_of(copy.status, Phase.ACTIVE) or is_copy(copy.meta):
        return CopyState.UNKNOWN
    state = str(copy.status.get("cloudState") or "")
    if classify_state(States.SHOWN, state) is StateClass.FAILED and has_no_data(state):
        return CopyState.FAILED
    has_resource = copy.id or copy.annotation(CREATED_ID) or copy.annotation(RESOURCE_ID)
    return CopyState.UNKNOWN if has_resource else CopyState.NOT_STARTED
