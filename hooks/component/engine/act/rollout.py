"""Brings the dependents and hooks of a Component as far as possible in one pass."""

from __future__ import annotations

from collections import Counter
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from hooks.component.engine.act.apply import Applied, ApplyListener, Writer
from hooks.component.engine.decide.hook_steps import Event, is_settled, plan_hooks
from hooks.component.engine.decide.protection import Purpose, Verdict, loses_data, may_delete, wishes_of
from hooks.component.engine.decide.sharing import is_user
from hooks.component.engine.decide.steps import Action, Plan, View
from hooks.component.engine.decide.waves import plan
from hooks.component.engine.observe.live import find_instance, observe
from hooks.component.engine.observe.owned_claims import ClaimFinder
from hooks.component.engine.observe.ownership import NO_CLAIMS, OwnerId, is_foreign, is_ours, owner_id, owner_of
from hooks.component.engine.observe.readiness import Assess, assess
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.faults import Fault
from hooks.component.model.kinds import RUNS, STATEFUL_SET, WITH_DATA, may_hold_data
from hooks.component.model.names import GROUP, OBJECT_NAME, OWNER_ID
from hooks.component.model.policies import MissingNamespacesPolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Item, Key
from hooks.kube import Kube
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resources

WRITES = 5
"""How often one pass makes the same write to an object."""
UNDONE = "is changed after each write: exclude it from the webhook or controller that does this"

Judges = Callable[[Mapping[Key, Raw]], Awaitable[Assess | Fault | KubeFailure]]
"""Returns what assesses these live objects."""


class Existing(NamedTuple):
    """The dependents that are new to the inventory, and those of them that exist already."""

    new: Mapping[Key, Dependent]
    live: Mapping[Key, Raw]
    owner: OwnerId
    resources: Resources


class Rollout(NamedTuple):
    """Plans and writes in turn, until all is done or something must be waited for. Each method returns the last plan.

    So waves and hooks that are ready at once need no further call. `version` is the digest of the Component.
    """

    objects: Objects
    kube: Kube
    deadline: Deadline
    version: str
    listener: ApplyListener | None = None
    readiness: Assess = assess
    """For hooks, and for the other objects unless there is `judges`."""
    judges: Judges | None = None
    absent: set[Key] | None = None
    """The objects that the pass before has recorded, and did not find. It saves lists, and is used up at once."""

    async def advance(
        self, component: Component, dependents: Mapping[Key, Dependent], until: int | None = None
    ) -> Plan | KubeFailure:
        """Applies the waves and prunes. `dependents` is empty in a deletion."""
        moved = frozenset(key for key, one in dependents.items() if one.moved)
        dependents = {key: one for key, one in dependents.items() if not one.moved}

        def planner(inventory: Sequence[Item], view: View) -> Plan:
            return plan(inventory, view._replace(moved=moved, until=until))

        return await self._repeat(component, component.status.inventory, dependents, planner, self.judges)

    async def run_hooks(self, component: Component, event: Event) -> Plan | KubeFailure:
        """Runs the hooks of an event. The plan's inventory has the records of hooks."""
        hooks = {hook.key: hook for hook in event.hooks}
        # The others are not read: the rights for them may have gone with an earlier Namespace.
        needed = [item for item in component.hooks if item.key in hooks or not is_settled(item)]
        if not hooks and not needed:
            return Plan(component.hooks)
        last = await self._repeat(component, needed, hooks, lambda records, view: plan_hooks(records, event, view))
        if isinstance(last, KubeFailure):
            return last
        return last._replace(inventory=tuple({one.key: one for one in (*component.hooks, *last.inventory)}.values()))

    async def _repeat(
        self,
        component: Component,
        inventory: Sequence[Item],
        dependents: Mapping[Key, Dependent],
        planner: Callable[[Sequence[Item], View], Plan],
        judges: Judges | None = None,
    ) -> Plan | KubeFailure:
        objects, kube, deadline = self.objects, self.kube, self.deadline
        cluster = await _cluster(component, objects, kube, deadline)
        if isinstance(cluster, KubeFailure):
            return cluster
        owner, resources = cluster
        now = kube.now()  # before the objects are read: one that is missing may exist when they have been read
        judged = [rule.judges for rule in (component.spec and component.spec.healthCheckExprs) or ()]
        memory = set() if self.absent is None else self.absent
        absent = frozenset(memory)
        memory.clear()  # if the reply is lost, the next pass must see what this one has created
        live = await observe(inventory, dependents, owner, resources, objects, deadline, judged=judged, absent=absent)
        if isinstance(live, KubeFailure):
            return live
        if self.listener:
            self.listener.read(len(live))
        create_namespaces = component.spec is not None and (
            component.spec.missingNamespacesPolicy is not MissingNamespacesPolicy.DO_NOT_CREATE
        )
        writer = Writer(objects, resources, owner, create_namespaces, kube, deadline)
        claims = ClaimFinder(owner, dependents, resources, objects, deadline)
        written: Counter[tuple[Key, Action]] = Counter()
        view = View(dependents, live, owner, component.deleting, component.additional_types, now)
        view = view._replace(wishes=wishes_of(component), version=self.version)
        while True:
            planned = await self._plan(partial(planner, inventory), view, judges, claims)
            if not isinstance(planned, Plan):
                return Plan(tuple(inventory), faults=(planned.text,)) if isinstance(planned, Fault) else planned
            if planned.faults:
                found = (view.live[key] for key in dependents if key in view.live)
                foreign = (one for one in found if is_foreign(one, owner) and not is_user(one, owner))
                return planned._replace(faults=(*await _gone_owner(foreign, owner, kube, deadline), *planned.faults))
            if not planned.steps:
                memory.update(dependents.keys() - view.live.keys() - {item.key for item in inventory})
                return planned
            applied = await writer.apply(planned.steps, self.listener)
            inventory = [applied.items.get(item.key, item) for item in planned.inventory]
            view = view._replace(live=_updated(view.live, applied))
            written.update((step.item.key, step.action) for step in planned.steps)
            faults = (*applied.faults, *(f"{key} {UNDONE}" for (key, _), count in written.items() if count > WRITES))
            if faults or applied.waits:
                waits, throttled = (*planned.waits, *applied.waits), writer.throttled
                return Plan(tuple(inventory), waits=waits, faults=faults, throttled=throttled, applied=planned.applied)

    async def _plan(
        self, planner: Callable[[View], Plan], view: View, judges: Judges | None, claims: ClaimFinder
    ) -> Plan | Fault | KubeFailure:
        """Returns the next plan. It deletes no object whose PVCs are still unknown."""
        readiness = await judges(view.live) if judges else self.readiness
        if isinstance(readiness, Fault | KubeFailure):
            return readiness
        view = view._replace(readiness=readiness, owned=claims.found)
        while owners := _unchecked_owners(planned := planner(view), view):
            if failure := await claims.find(owners):
                return failure
        return planned

    async def find_existing(self, component: Component, new: Mapping[Key, Dependent]) -> Existing | KubeFailure:
        """Reads the dependents that are new to the inventory. The next plan does not look again for missing ones."""
        cluster = await _cluster(component, self.objects, self.kube, self.deadline)
        if isinstance(cluster, KubeFailure):
            return cluster
        live = await observe((), new, *cluster, self.objects, self.deadline)
        if isinstance(live, KubeFailure):
            return live
        if self.absent is not None:
            self.absent.difference_update(live)
            self.absent.update(new.keys() - live.keys())
        return Existing(new, live, *cluster)

    async def find_data(self, component: Component) -> list[Key] | KubeFailure:
        """Returns the objects that hold data, and that the deletion of the Component would delete."""
        cluster = await _cluster(component, self.objects, self.kube, self.deadline)
        if isinstance(cluster, KubeFailure):
            return cluster
        (owner, resources), wishes = cluster, wishes_of(component)
        items = [item for item in component.status.inventory if may_hold_data(item.key)]
        live = await observe(items, {}, owner, resources, self.objects, self.deadline)
        if isinstance(live, KubeFailure):
            return live
        ours = [(item, live[item.key]) for item in items if item.key in live and is_ours(live[item.key], owner)]
        deleted = [found for item, found in ours if may_delete(Purpose.DELETE, item, found, wishes) is not Verdict.NO]
        claims = ClaimFinder(owner, (), resources, self.objects, self.deadline)
        failure = await claims.find(found for found in deleted if not loses_data(found))
        return failure or [
            key for key in map(Key.of, deleted) if loses_data(live[key], claims.found.get(key, NO_CLAIMS))
        ]


def _unchecked_owners(planned: Plan, view: View) -> list[Raw]:
    """Returns the objects that the plan would delete without knowing whether they own PVCs.

    The deletion of a Component looks only at the kinds that usually do, which saves most deletions a request.
    """
    deletions = (step for step in planned.steps if step.action is Action.DELETE and step.item.key not in view.owned)
    return [
        step.live
        for step in deletions
        if step.live
        and (key := step.item.key)[:2] not in (WITH_DATA | RUNS) - {STATEFUL_SET}
        and (may_hold_data(key) or (key.namespace and not view.deleting))
    ]


async def _gone_owner(foreign: Iterator[Raw], owner: OwnerId, kube: Kube, deadline: Deadline) -> tuple[str, ...]:
    """Says so if the first object in conflict has an owner that can no longer give it up."""
    live = next(foreign, None)
    parts = owner_of(live).split("/") if live else []
    if len(parts) != 3 or parts[0] != owner.text.split("/")[0] or not all(map(OBJECT_NAME.fullmatch, parts[1:])):
        return ()
    if await kube.get_shared(COMPONENT.plural, parts[1], parts[2], deadline) is not None:
        return ()
    return (f"Component {parts[1]}/{parts[2]} no longer exists, but has left objects behind",)


async def find_foreign(
    component: Component, objects: Objects, kube: Kube, deadline: Deadline
) -> str | KubeFailure | None:
    """Finds an object of somebody else whose kind would go with the Component."""
    cluster = await _cluster(component, objects, kube, deadline)
    if isinstance(cluster, KubeFailure):
        return cluster
    owner, resources = cluster
    inventory = component.status.inventory
    definitions = [item for item in inventory if item.managedTypes]
    live = await observe(definitions, {}, owner, resources, objects, deadline)
    if isinstance(live, KubeFailure):
        return live
    ours, wishes = (
        (item for item in definitions if item.key in live and is_ours(live[item.key], owner)),
        wishes_of(component),
    )
    deleted = [item for item in ours if may_delete(Purpose.DELETE, item, live[item.key], wishes) is Verdict.YES]
    for item in deleted:
        unknown = any(one.group in resources.unavailable for one in item.managedTypes)
        if unknown and not live[item.key]["metadata"].get("deletionTimestamp"):
            return f"the server behind {item.key} does not say which objects it has: repair it, or delete {item.key}"
    types = [one for item in deleted for one in item.managedTypes]
    others = Resources(one for one in resources if one.group != GROUP)  # a wildcard does not mean the Component itself
    for some, served, text in (
        (types, resources, "its kind would go with this Component: delete that object, if you do not need its data"),
        (
            component.additional_types,
            others,
            "spec.additionalManagedTypes selects it: delete it with its data, or change the spec",
        ),
    ):
        found = await find_instance(some, served, objects, deadline, f"{OWNER_ID}!={owner.label}")
        if found is not None:
            return found if isinstance(found, KubeFailure) else f"{found} belongs to somebody else, and {text}"
    return None


async def _cluster(
    component: Component, objects: Objects, kube: Kube, deadline: Deadline
) -> tuple[OwnerId, Resources] | KubeFailure:
    """Returns the Component's owner ID, which contains that of the cluster, and the served kinds."""
    cluster = await kube.cluster_id(deadline)
    if isinstance(cluster, KubeFailure):
        return cluster
    resources = await _served(component, objects, deadline)
    if isinstance(resources, KubeFailure):
        return resources
    return owner_id(cluster, component.namespace, component.name), resources


async def _served(component: Component, objects: Objects, deadline: Deadline) -> Resources | KubeFailure:
    """Returns the served kinds. Only a fresh list proves that there are no objects of a kind.

    Kinds come and go with the definitions of a Component, so then the list must always be fresh.
    """
    inventory = (*component.status.inventory, *component.hooks)
    defines = bool(component.additional_types) or any(item.managedTypes for item in inventory)
    resources = await objects.resources(deadline, fresh=defines)
    if defines or isinstance(resources, KubeFailure) or all(resources.find(*item.key[:2]) for item in inventory):
        return resources
    return await objects.resources(deadline, fresh=True)


def _updated(live: Mapping[Key, Raw], applied: Applied) -> dict[Key, Raw]:
    merged = {**live, **applied.live}
    return {key: obj for key, obj in merged.items() if obj is not None}
