"""Finds the Components that a change reaches, and runs them in an order in which they could run in the cluster.

A Component is planned if the user has named it, if its source changes, or if another Component writes it or one of its
inputs. Parents and dependencies come first. A Component that then waits for another one, has failed, or has looked up
a written object is continued until nothing changes any more. Only then are suspensions ended, because the other
Components do not wait for that.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.text import list_first
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.model.component import Component, read_component
from hooks.component.model.dependencies import dependency_names
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.parents import has_written, parent_of
from hooks.component.model.resources import COMPONENT
from hooks.component.planning.ended_waits import EndedWaits
from hooks.component.planning.input_files import INPUT_KINDS, inputs_of
from hooks.component.planning.passes import RunContext
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.ports import NoPlanError, OperatorObjects, PlannedKube
from hooks.component.planning.rollback import ReachedRun
from hooks.component.planning.run import ComponentRun
from hooks.component.planning.shadow import ShadowWrite
from hooks.component.planning.sources import PlannedSources
from hooks.component.sources.flux_origins import FLUX_GROUPS

ProgressCallback = Callable[[str, int, int], None]
"""Is called with a label, the number of newly finished items, and their total."""


class Schedule:
    """The runs of one plan. `notes` say what it could not find out."""

    def __init__(self, ports: Ports, own: OperatorObjects, kube: PlannedKube, sources: PlannedSources) -> None:
        self.notes: list[str] = []
        self.context = RunContext(ports, own, kube, self._is_unfinished, self._holds_parent, set())
        self._own = own
        self._run_type = ComponentRun
        self._sources = sources
        self._runs: dict[Key, ComponentRun] = {}
        self._queue: dict[Key, None] = {}
        self._started: dict[Key, ComponentRun] = {}
        self._deleting_parents: dict[Key, ComponentRun] = {}
        """For each deleted child that has not run since: the parent, which waits for it."""
        self._is_resuming = False
        self._live: dict[Key, Raw] | None = None
        self._users: dict[Key, list[Key]] = defaultdict(list)

    @property
    def components(self) -> list[Raw]:
        """The planned Components, as the plan has left them."""
        return [run.raw for run in self._runs.values()]

    async def list_live(self) -> dict[Key, Raw]:
        """Returns the Components in the cluster, as far as the user may list them. Children are found in any case."""
        if self._live is None:
            try:
                found = await self._own.real.list(COMPONENT)
            except RequestFailed as error:
                found = await self._list_own_namespaces(error.failure)
            self._live = {component_key_of(raw): raw for raw in found if not is_deleting(raw)}
            for name, raw in self._live.items():
                for key in inputs_of(raw):
                    self._users[key].append(name)
        return self._live

    async def _list_own_namespaces(self, failure: KubeFailure) -> list[Raw]:
        found: list[Raw] = []
        listed = []
        for namespace in sorted(self.context.kube.namespaces) if failure.code == 403 else ():
            with suppress(RequestFailed):
                found += await self._own.real.list(COMPONENT, namespace=namespace)
                listed.append(namespace)
        cause = f"you cannot list those outside {list_first(listed)}" if listed else failure.text
        self.notes.append(f"the change may also reach Components that the plan does not show: {cause}")
        return found

    def add(self, raw: Raw, *, is_requested: bool = False) -> None:
        """Plans a Component, or continues its plan."""
        name = component_key_of(raw)
        if name in self._runs:
            self._runs[name].update(raw)
        else:
            self._runs[name] = self._run_type(raw, self.context, is_requested=is_requested)
            if self._is_resuming:
                self._runs[name].begin_resuming()
        self._queue[name] = None

    def add_stored(self, run: ReachedRun) -> None:
        """Plans a rollback or a waiting release, which applies a stored revision."""
        self._runs[run.name] = run
        self._queue[run.name] = None
        self._run_type = ReachedRun

    async def add_users(self, keys: Iterable[Key], *, is_requested: bool = False) -> None:
        """Adds the Components that get their files or values from these objects."""
        inputs = [key for key in keys if key[:2] in INPUT_KINDS or key.group in FLUX_GROUPS]
        if not inputs:
            return
        live = await self.list_live()
        for name in (name for key in inputs for name in self._users[key]):
            await self._add_by_name(name, is_requested=is_requested)
        if any(key.group in FLUX_GROUPS for key in inputs):
            for name, raw in live.items():
                if await self._has_new_source(raw, only_unknown=True):
                    await self._add_by_name(name)

    async def add_if_source_changes(self, components: Iterable[Raw]) -> None:
        for raw in components:
            if await self._has_new_source(raw):
                await self._add_by_name(component_key_of(raw))

    async def run(self, progress: ProgressCallback, applied: Collection[Key] = ()) -> list[ComponentPlan]:
        """`applied` are the objects that the user applies besides the inputs of this plan."""
        await self._run_until_stable(progress)
        while resumed := [name for name, run in self._runs.items() if await run.resume()]:
            self._is_resuming = True
            for run in self._runs.values():
                run.begin_resuming()
            self._queue |= dict.fromkeys(resumed)
            await self._run_until_stable(progress)
        ended_waits = EndedWaits([run.as_planned for run in self._started.values() if run.is_local], applied)
        return [await self._summarize(run, ended_waits) for run in self._started.values()]

    async def _summarize(self, run: ComponentRun, ended_waits: EndedWaits) -> ComponentPlan:
        applied = (self._runs[name] for name in run.children if name in self._runs)
        children = (child for child in applied if parent_of(child.raw) == run.name)  # a root is nobody's child
        holding = {Key.of(child.raw) for child in children if child.holds_removals_of_parent(ended_waits)}
        above = (self._runs[name] for name in self._ancestors(run.raw) if name in self._runs)
        run.is_below_dropped = any(is_dropped(ancestor.raw) for ancestor in above)
        plan = await run.summarize(self._runs, ended_waits if run.is_local else (), holding)
        awaited = (self._runs.get(key) for key in run.unready)
        if any(child and child.is_resumed for child in awaited):
            plan.waits_for_resume = True
        return plan

    async def _run_until_stable(self, progress: ProgressCallback) -> None:
        seen = None
        while self._queue:
            while self._queue:
                run = self._take_next()
                if not self._awaits_new_spec(run):
                    await self._advance(run, progress)
            state = [(len(run.writes), run.outcome and run.outcome.reason) for run in self._runs.values()]
            postponed = (run for name, run in self._runs.items() if name not in self._started)
            self._queue |= {run.name: None for run in postponed if not self._awaits_new_spec(run)}
            if state != seen or self._queue:
                self._queue |= dict.fromkeys(self._find_continuable())
            elif waiting := [run for run in self._runs.values() if run.is_waiting]:
                impatient = self._find_first_to_continue(waiting)
                impatient.is_patient = False
                self._queue[impatient.name] = None
            seen = state

    def _awaits_new_spec(self, run: ComponentRun) -> bool:
        """A child does not apply new files with its old spec while its parent holds the new spec back in a wave."""
        name = parent_of(run.raw)
        parent = self._runs.get(name) if name else None
        return parent is not None and parent.is_waiting and not has_written(parent.raw, run.name)

    async def _advance(self, run: ComponentRun, progress: ProgressCallback) -> None:
        writes = await run.advance()
        if run.name not in self._started:
            self._started[run.name] = run
            progress("Components planned", 1, len(self._runs))
        if parent := self._deleting_parents.pop(run.name, None):
            self._own.state.objects[run.name] = None
            self._queue[parent.name] = None
        for write in writes:
            if write.key[:2] == COMPONENT_KIND:
                self._follow_write(write, run)
        written = {write.key for write in writes}
        await self.add_users(written)
        idle = [other for name, other in self._runs.items() if written and name not in self._queue]
        self._queue |= {other.name: None for other in idle if other.follow_lookups(written)}
        for name in run.children:
            raw = None if name in self._runs else await self._read(name)
            if raw and not is_deleting(raw) and await self._is_affected(raw, written):
                self.add(raw)

    def _follow_write(self, write: ShadowWrite, parent: ComponentRun) -> None:
        if write.after:
            self.add(write.after)
        elif write.before:
            self.add(write.before)
            self._runs[component_key_of(write.before)].delete()
            self._deleting_parents[component_key_of(write.before)] = parent
            parent.is_outdated = True

    async def _is_affected(self, child: Raw, written: set[Key]) -> bool:
        return is_dropped(child) or not written.isdisjoint(inputs_of(child)) or await self._has_new_source(child)

    async def _has_new_source(self, raw: Raw, *, only_unknown: bool = False) -> bool:
        """Says whether the Component may get other files than it has."""
        component = read_component(raw)
        if not isinstance(component, Component) or component.spec is None:
            return False
        source = component.namespace, component.spec
        if not only_unknown and await self._sources.is_local(*source):
            return True
        return await self._sources.explain_unknown(*source) is not None

    async def _add_by_name(self, name: Key, *, is_requested: bool = False) -> None:
        if name in self._runs:
            self._queue[name] = None
        elif raw := await self._read(name):
            self.add(raw, is_requested=is_requested)

    async def _read(self, name: Key) -> Raw | None:
        if self._live and name in self._live:
            return self._own.state.objects.get(name, self._live[name])
        with suppress(NoPlanError):  # the parent has read it with its own account
            return await self._own.get(COMPONENT, name.namespace, name.name)
        return None

    def _take_next(self) -> ComponentRun:
        """Removes the first run from the queue, or instead a queued one that must come before it."""
        name, visited = next(iter(self._queue)), set()
        while name not in visited:
            visited.add(name)
            name = next((other for other in self._predecessors(name) if other in self._queue), name)
        del self._queue[name]
        run = self._runs[name]
        planned = self._own.state.objects.get(name)
        if planned and not run.is_deleted:  # a parent changes labels without a recorded write
            run.update(run.raw | {"metadata": run.raw["metadata"] | {"labels": dig(planned, "metadata", "labels")}})
        return run

    def _predecessors(self, name: Key) -> Iterator[Key]:
        """A dropped Component comes after those that may take over its objects.

        A parent that waits for its children is continued after them. Otherwise each level would need another round.
        """
        run = self._runs[name]
        if name not in self._started:
            yield from self._ancestors(run.raw)
        elif run.is_held_by_child:
            yield from (child for child in run.children if child in self._started)
        if not run.is_deleted:
            yield from dependency_names(run.raw)
        planned = self._own.state.objects.get(name)
        if planned and is_dropped(planned):
            yield from (other for other in self._queue if other.namespace == name.namespace and other != name)

    def _ancestors(self, raw: Raw | None) -> Iterator[Key]:
        visited = set()
        while raw and (parent := parent_of(raw)):
            if parent in visited:
                return
            visited.add(parent)
            yield parent
            raw = self._runs[parent].raw if parent in self._runs else (self._live or {}).get(parent)

    def _find_continuable(self) -> Iterator[Key]:
        if len(self._runs) == 1 and not any(run.is_waiting for run in self._runs.values()):
            return
        yield from (name for name, run in self._runs.items() if run.depends_on_others)

    def _find_first_to_continue(self, waiting: list[ComponentRun]) -> ComponentRun:
        """Returns a run that waits for no other waiting run, unless they all do."""
        names = {run.name for run in waiting}
        free = (run for run in waiting if names.isdisjoint((*run.children, *dependency_names(run.raw))))
        return next(free, waiting[0])

    def _is_unfinished(self, name: Key) -> bool:
        run = self._runs.get(name)
        return run is not None and (run.is_outdated or run.is_waiting)

    def _holds_parent(self, name: Key, is_written: bool) -> bool:
        """A child that the parent has just written gets its run only after the parent's passes."""
        run = self._runs.get(name)
        if run is None:
            return is_written
        return self._is_unfinished(name) or run.has_failed or run.is_held_by_child
