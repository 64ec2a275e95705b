"""Carries out the steps of a plan, each with the version of the object that the plan has seen."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import NamedTuple, Protocol

from hooks.component.engine.act.advice import DUPLICATE, advised
from hooks.component.engine.act.containers import Blocked, Kept, check_definition, check_namespace
from hooks.component.engine.act.dry_run import as_replacement, send_without_refused_nulls
from hooks.component.engine.decide.alternatives import without_displaced
from hooks.component.engine.decide.managed_fields import REMOVED_VERSION, prepared
from hooks.component.engine.decide.steps import Action, Step
from hooks.component.engine.observe.ownership import OwnerId
from hooks.component.engine.observe.requests import side_by_side
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import NAMESPACE
from hooks.component.model.names import DIGEST, FINALIZERS, NAME, OWNER_ID, RESULT, UPDATE_POLICY
from hooks.component.model.policies import DeletePolicy, UpdatePolicy
from hooks.component.model.resources import NAMESPACES
from hooks.component.model.status import Item, Key
from hooks.kube.objects import ABSENT, TAKEN, Objects, Written
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.meta.resources import Resource, Resources
from hooks.runtime.ports import Clock


@dataclass
class Applied:
    """What came of the steps."""

    items: dict[Key, Item] = field(default_factory=dict)
    """The records of the objects that were written."""
    live: dict[Key, Raw | None] = field(default_factory=dict)
    """The objects as the API server answered; None for those that do not exist any more."""
    waits: list[str] = field(default_factory=list)
    """What must happen before a step can be made."""
    faults: list[str] = field(default_factory=list)
    """What the API server refused."""


class Changed(NamedTuple):
    """The step was not made, because the object is not the one that the plan has seen. The next plan judges it."""

    live: Raw | None


Result = Raw | None | Blocked | Kept | Changed | KubeFailure
OUT_OF_TIME = Blocked("the pass had no time left for all objects; the next one continues at once")
THROTTLED = Blocked("the Kubernetes API has too many requests (429): waiting as long as it asks")
RESERVE = 3.0
"""Seconds of a pass in which nothing is written any more, so that the status is stored in time."""


class ApplyListener(Protocol):
    """Learns what a pass does to dependents."""

    def read(self, count: int) -> None: ...

    def wrote(self, step: Step, result: Raw | KubeFailure | None) -> None: ...

    def kept(self, step: Step, why: str) -> None: ...


class Writer:
    """Writes the dependents of one Component during one pass."""

    def __init__(
        self,
        objects: Objects,
        resources: Resources,
        owner: OwnerId,
        create_namespaces: bool,
        clock: Clock,
        deadline: Deadline,
    ) -> None:
        self._objects = objects
        self._clock = clock
        self._resources = resources
        self._owner = owner
        self._create_namespaces = create_namespaces
        self._deadline = deadline
        self.throttled: KubeFailure | None = None
        """The 429 after which the pass makes no further step."""

    async def apply(self, steps: Sequence[Step], listener: ApplyListener | None = None) -> Applied:
        """Makes the steps, those with the same priority at the same time. Stops if one cannot be made."""
        applied = Applied()
        for _, group in groupby(steps, key=lambda step: step.priority):
            some = list(group)
            results = await side_by_side(map(self._unless_throttled, some))
            for step, result in zip(some, results, strict=True):
                _note(applied, step, result)
                if listener and isinstance(result, Kept):
                    listener.kept(step, result.text)
                elif listener and not isinstance(result, Blocked | Kept | Changed):
                    listener.wrote(step, result)
            if applied.faults or applied.waits:
                break
        return applied

    async def _unless_throttled(self, step: Step) -> Result:
        result = self.throttled or await self._make(step)
        if not isinstance(result, KubeFailure) or not result.throttled:
            return result
        self.throttled = max(self.throttled or result, result, key=lambda one: one.retry_after or 0)
        return THROTTLED

    async def _make(self, step: Step) -> Result:
        if self._deadline.remaining(self._clock.monotonic()) < RESERVE:
            return OUT_OF_TIME
        key = step.item.key
        resource = self._resources.find(key.group, key.kind, step.item.version) or await self._served(step.item)
        if not isinstance(resource, Resource):
            return resource
        result = await self._write(step, resource)
        if isinstance(result, KubeFailure) and step.action in (Action.CREATE, Action.UPDATE):
            return await advised(result, step, resource, self._owner, self._objects, self._deadline)
        if not isinstance(result, Stale):
            return result
        found = await self._objects.get(resource, key.namespace, key.name, self._deadline)
        return found if isinstance(found, KubeFailure) else Changed(found)

    async def _served(self, item: Item) -> Resource | Blocked | KubeFailure:
        """Asks the API server again for a kind that it did not serve a moment ago."""
        resources = await self._objects.resources(self._deadline, fresh=True)
        if isinstance(resources, KubeFailure):
            return resources
        self._resources = resources
        found = resources.find(item.group, item.kind, item.version)
        return found or Blocked(f"{item.key}: the API server does not serve {item.kind} in {item.api_version} yet")

    async def _write(self, step: Step, resource: Resource) -> Result | Stale:
        if step.action is Action.CREATE:
            assert step.dependent is not None
            return await self._create(step.dependent, resource)
        assert step.live is not None
        if step.action is Action.UPDATE:
            assert step.dependent is not None
            result = await self._update(step.dependent, step.live, resource)
            if (
                step.item.updatePolicy is UpdatePolicy.REPLACE
                and isinstance(result, KubeFailure)
                and DUPLICATE in result.text
            ):
                # Drift is corrected with an apply, which such a manifest does not pass.
                return await self._update(step.dependent._replace(update=UpdatePolicy.REPLACE), step.live, resource)
            return result
        return await self._remove(step, step.live, resource)

    async def _create(self, dependent: Dependent, resource: Resource) -> Written:
        result, namespace = await self._create_once(dependent, resource), dependent.key.namespace
        if not isinstance(result, KubeFailure) or result.throttled or not namespace:
            return result
        if await self._objects.get(NAMESPACES, "", namespace, self._deadline) is not None:
            return result
        if not self._create_namespaces:
            text = f"Namespace {namespace} does not exist: create it, or set spec.missingNamespacesPolicy to Create"
            return KubeFailure(text)
        body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}  # without owner, so it stays
        made = await self._objects.create(NAMESPACES, body, self._deadline)
        return made if isinstance(made, KubeFailure) else await self._create_once(dependent, resource)

    async def _create_once(self, dependent: Dependent, resource: Resource) -> Written:
        body = self._marked(dependent)
        if dependent.update in (UpdatePolicy.REPLACE, UpdatePolicy.RECREATE):
            return await self._objects.create(resource, body, self._deadline)
        return await send_without_refused_nulls(self._objects.apply, resource, _versioned(body, ABSENT), self._deadline)

    async def _update(self, dependent: Dependent, live: Raw, resource: Resource) -> Written:
        body = self._marked(dependent)
        if dependent.update is UpdatePolicy.REPLACE:
            return await self._objects.replace(resource, as_replacement(body, live), self._deadline)
        result = await self._apply(body, live, dependent.update, resource)
        if not isinstance(result, KubeFailure) or REMOVED_VERSION not in result.text:
            return result
        served = await self._objects.resources(self._deadline, fresh=True)
        if isinstance(served, KubeFailure):
            return served
        return await self._apply(body, live, dependent.update, resource, served)

    async def _apply(
        self, body: Raw, live: Raw, policy: UpdatePolicy, resource: Resource, served: Resources | None = None
    ) -> Written:
        """Applies the manifest, after correcting who owns the live fields."""
        entries, version = prepared(live, body, policy, served), live["metadata"]["resourceVersion"]
        if entries is not None:
            change = [
                {"op": "replace", "path": "/metadata/managedFields", "value": entries},
                {"op": "replace", "path": "/metadata/resourceVersion", "value": version},
            ]
            changed = await self._objects.patch(resource, live, change, self._deadline)
            if not isinstance(changed, dict):
                return changed
            version = changed["metadata"]["resourceVersion"]
        body = _versioned(without_displaced(body, live), version)
        return await send_without_refused_nulls(self._objects.apply, resource, body, self._deadline)

    async def _remove(self, step: Step, live: Raw, resource: Resource) -> Result | Stale:
        """Deletes the object, removes the operator's finalizer, or changes its marks."""
        meta = live["metadata"]
        goes = step.action is Action.DELETE or (step.action is Action.RELEASE and meta.get("deletionTimestamp"))
        if goes and (obstacle := await self._obstacle(step, live, resource)):
            return obstacle
        if step.action is Action.DELETE:
            return await self._objects.delete(resource, live, self._deadline)
        change = dict(step.marks or {})
        if step.action is Action.RELEASE:
            change = {"finalizers": [name for name in meta["finalizers"] if name not in FINALIZERS] or None}
        change["resourceVersion"] = meta["resourceVersion"]
        return await self._objects.patch(resource, live, {"metadata": change}, self._deadline)

    async def _obstacle(self, step: Step, live: Raw, resource: Resource) -> Blocked | Kept | KubeFailure | None:
        """Checks that the object's successor can be created, and that nothing in the object must stay."""
        item = step.item
        if step.dependent is not None:
            tried = await self._objects.try_create(resource, self._marked(step.dependent), self._deadline)
            if isinstance(tried, KubeFailure) and not any(words in tried.text for words in TAKEN):
                return tried._replace(text=f"it stays, because its new manifest does not pass a dry run: {tried.text}")
        if item.managedTypes:
            return await check_definition(item, live, self._resources, self._objects, self._deadline)
        if item.key[:2] != NAMESPACE:
            return None
        found = await check_namespace(item.key, self._owner, self._objects, self._deadline)
        if isinstance(found, Kept) and step.dependent is not None:
            return KubeFailure(f"{found.text}. Remove its annotation {UPDATE_POLICY}", permanent=True)
        return found

    def _marked(self, dependent: Dependent) -> Raw:
        """Returns the manifest with the marks of its owner. A definition or a held Job gets a finalizer too."""
        meta = dependent.body["metadata"]
        marks = {OWNER_ID: self._owner.text, DIGEST: dependent.digest}
        marked = {
            **meta,
            "labels": {**(meta.get("labels") or {}), OWNER_ID: self._owner.label},
            "annotations": {**(meta.get("annotations") or {}), **marks},
        }
        if dependent.managed_types or dependent.held:
            marked["finalizers"] = [*(meta.get("finalizers") or ()), RESULT if dependent.held else NAME]
        return {**dependent.body, "metadata": marked}


def _versioned(body: Raw, version: str) -> Raw:
    return {**body, "metadata": {**body["metadata"], "resourceVersion": version}}


def _note(applied: Applied, step: Step, result: Result) -> None:
    key = step.item.key
    if isinstance(result, Blocked):
        applied.waits.append(result.text)
    elif isinstance(result, KubeFailure):
        applied.faults.append(f"cannot {step.action.value} {key}: {result.text.rstrip('.')}")
    elif isinstance(result, Kept):
        applied.items[key] = step.item.model_copy(update={"deletePolicy": DeletePolicy.ORPHAN})
    elif isinstance(result, Changed):
        applied.live[key] = result.live
    else:
        applied.live[key] = result
        applied.items[key] = step.item
