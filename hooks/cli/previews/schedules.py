"""Plans BackupSchedules: how they change, and which copies their retention would delete at once."""

from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import datetime

from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.engine.act.outcome import patch_other
from hooks.aruba.model.annotations import MODE
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import missing_group_hint
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.phases import API_VERSION, Phase
from hooks.aruba.planning import FinalStatus, PlannedAction, ShadowObjects
from hooks.aruba.planning.shadow_cluster import last_applied
from hooks.aruba.planning.simulation import PlanVerb
from hooks.aruba.planning.values import FieldChange, created_values
from hooks.aruba.schedules.decide import reason_to_keep, release_annotations, surplus_copies
from hooks.aruba.schedules.model import SCHEDULE, SCHEDULE_GROUP, SourceName, has_schedules, named_source
from hooks.aruba.schedules.observe import find_user, observe_schedule
from hooks.aruba.schedules.report import describe_short_retention
from hooks.aruba.schedules.schedule import Schedule, read_schedule
from hooks.aruba.settings import Settings
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, path_name
from hooks.cli.previews.manifests import CannotPlan
from hooks.common.advice import Message
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent
from hooks.kube.transport import path_of


def split_schedules(manifests: Sequence[Raw]) -> tuple[list[Raw], list[Raw]]:
    """Returns the schedules, and the cloud objects."""
    schedules = [item for item in manifests if item["kind"] == SCHEDULE.kind]
    return schedules, [item for item in manifests if item["kind"] != SCHEDULE.kind]


class SchedulePlanner:
    """Collects the plan. `objects` are the cloud objects as they would be after the apply."""

    def __init__(self, catalog: Catalog, cluster: CommandClient, objects: ShadowObjects, settings: Settings) -> None:
        self._catalog, self._cluster, self._objects, self._settings = catalog, cluster, objects, settings
        self.actions: list[PlannedAction] = []
        self.outcomes: list[FinalStatus] = []
        self.notes: list[str] = []
        self.surplus: list[Raw] = []
        """The copies that the schedules would delete."""
        self.suspended: list[Raw] = []
        """The schedules that are planned as if they were resumed."""
        self._delayed_by: dict[tuple[str, str], set[tuple[str, str]]] = {}
        self._applied: dict[str, Schedule] = {}

    def find_delayed(self, suspended: Container[tuple[str, str]]) -> list[tuple[str, str]]:
        """Returns the surplus copies that are kept while their schedule or its source is suspended."""
        return [copy for copy, causes in self._delayed_by.items() if any(name in suspended for name in causes)]

    async def delete(self, manifests: Sequence[Raw]) -> None:
        live = await self._list(manifests)
        self.actions.extend(_release(path) for path in map(path_name, manifests) if path in live)

    async def prune(self, in_files: Sequence[Raw], selector: str) -> None:
        """Plans the deletion of the other schedules in the Namespaces of these manifests."""
        kept = {path_name(item) for item in in_files if item["kind"] == SCHEDULE.kind}
        others = ((path, raw) for path, raw in (await self._list(in_files)).items() if path not in kept)
        self.actions.extend(_release(path) for path, raw in others if selector_matches(selector, raw))

    async def apply(self, manifests: Sequence[Raw]) -> None:
        if manifests and not await self._are_served():
            self.notes.append(f"the cluster has no kind {SCHEDULE.kind}: {missing_group_hint(SCHEDULE_GROUP)}")
        live, now = await self._list(manifests), self._cluster.now()
        for manifest in manifests:
            path = path_name(manifest)
            applied = _as_applied(manifest, live.get(path))
            resumed, is_suspended = self._objects.as_resumed(applied, self._settings.policies)
            if is_suspended:
                self.suspended.append(applied)
            schedule = read_schedule(Parent.model_validate(resumed), self._catalog)
            if isinstance(schedule, str):
                refusal = FinalStatus(SCHEDULE.kind, path, Phase.FAILED, False, Message(schedule), is_invalid=True)
                self.outcomes.append(refusal)
                continue
            self.actions.extend(_describe_change(schedule, live.get(path), now))
            await self._plan_retention(schedule, now)
            self._applied[path] = schedule

    async def check_sources(self, ignored: Iterable[Raw]) -> None:
        """Reports the remaining schedules whose sources the plan has deleted. Call it after the simulation.

        The `ignored` objects are deleted by Components, which check themselves what still needs an object.
        """
        deleted = self._objects.deleted.keys() - set(map(self._objects.key, ignored))

        def find_deleted_source(namespace: str, source: SourceName | None) -> str:
            kind = self._catalog.get(source.kind) if source else None
            if source and kind and cloud_key(source.kind, namespace, source.name) in deleted:
                return f"{source.kind} {namespace}/{source.name}"
            return ""

        for index, outcome in enumerate(self.outcomes):
            schedule = self._applied.get(outcome.path)
            if source := schedule and find_deleted_source(schedule.namespace, schedule.source):
                message = Message(f"It creates no more copies, because its source {source} is deleted")
                self.outcomes[index] = outcome._replace(phase=Phase.PENDING, done=False, message=message)
        planned = {item.path for item in self.actions} | {item.path for item in self.outcomes}
        for path, raw in (await self._list_in({key.namespace for key in deleted})).items():
            source = find_deleted_source(raw["metadata"]["namespace"], named_source(raw["spec"]))
            if source and path not in planned:
                self.notes.append(f"{SCHEDULE.kind} {path} creates no more copies, because {source} is deleted")

    async def _plan_retention(self, schedule: Schedule, now: datetime) -> None:
        catalog, objects = self._catalog, self._objects
        facts = await observe_schedule(schedule, catalog, engine_settings(self._settings), objects)
        # A source that the same files create has no resource yet.
        missing = facts.source_problem if facts.source.raw is None or facts.source.deleting else ""
        problem, phase = missing or describe_short_retention(schedule), Phase.PENDING if missing else Phase.ACTIVE
        self.outcomes.append(FinalStatus(SCHEDULE.kind, schedule.meta.path, phase, not problem, Message(problem)))
        if facts.policies.observing:
            effect = f"creates and deletes no copies while {MODE} is observe"
            self.notes.append(f"{SCHEDULE.kind} {schedule.meta.path} {effect}")
        source = schedule.source.kind, f"{schedule.namespace}/{schedule.source.name}"
        for copy in surplus_copies(schedule, facts, now):
            if not (reason_to_keep(copy, facts) or await find_user(copy, facts, catalog, objects)):
                await patch_other(copy.object, release_annotations(copy), {}, objects)
                self.surplus.append(copy.object.raw or {})
                name = schedule.kind.names.kind, copy.object.meta.path
                self._delayed_by[name] = {(SCHEDULE.kind, schedule.meta.path), source}

    async def _are_served(self) -> bool:
        return has_schedules(await self._cluster.served_kinds(self._catalog))

    async def _list(self, manifests: Sequence[Raw]) -> dict[str, Raw]:
        """Returns the live schedules in the Namespaces of these manifests, by `namespace/name`."""
        return await self._list_in({item["metadata"]["namespace"] for item in manifests})

    async def _list_in(self, namespaces: set[str]) -> dict[str, Raw]:
        found: dict[str, Raw] = {}
        for namespace in sorted(namespaces) if namespaces and await self._are_served() else ():
            try:
                listed = await self._cluster.list_items(path_of(ARUBA_API, SCHEDULE.plural, namespace))
            except RequestFailed as error:
                raise CannotPlan(f"{SCHEDULE.kind}: {error}") from None
            found |= {path_name(raw): raw for raw in listed or ()}
        return found


def _as_applied(manifest: Raw, live: Raw | None) -> Raw:
    """Returns the schedule after `kubectl apply`, which keeps the annotations that no manifest has set."""
    old = (live or {}).get("metadata", {})
    applied_before = (last_applied(live or {"metadata": {}}).get("metadata") or {}).get("annotations") or {}
    others = {key: value for key, value in (old.get("annotations") or {}).items() if key not in applied_before}
    annotations = others | (manifest["metadata"].get("annotations") or {})
    names = {part: manifest["metadata"][part] for part in ("name", "namespace")}
    metadata = {"uid": "planned", **old, **names, "annotations": annotations}
    parts = {"metadata": metadata, "spec": manifest["spec"], "status": (live or {}).get("status")}
    return {"apiVersion": API_VERSION, "kind": SCHEDULE.kind, **parts}


def _describe_change(schedule: Schedule, live: Raw | None, now: datetime) -> Iterator[PlannedAction]:
    new = _by_field(schedule.spec.model_dump(mode="json", exclude_none=True))
    old = _by_field(live["spec"]) if live else {}
    changes = tuple(
        FieldChange(name, old.get(name), new.get(name)) for name in new | old if old.get(name) != new.get(name)
    )
    if changes:
        remark = f"next run at {format_time(schedule.timetable.next_after(now))}"
        verb = PlanVerb.CHANGE if live else PlanVerb.ADD
        yield PlannedAction(SCHEDULE.kind, schedule.meta.path, None, verb, changes, remark)


def _by_field(spec: Raw) -> Raw:
    return {change.name: change.new for change in created_values(spec)}


def _release(path: str) -> PlannedAction:
    return PlannedAction(SCHEDULE.kind, path, None, PlanVerb.RELEASE, remark="this deletes no copy")
