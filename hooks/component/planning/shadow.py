"""A cluster as it would be: writes are dry runs, and later reads see their results."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple
from uuid import UUID

from hooks.component.engine.act.dry_run import try_removing_reclaimed
from hooks.component.engine.decide.alternatives import displaced
from hooks.component.engine.decide.managed_fields import REMOVED_VERSION
from hooks.component.model.hiding import Hider
from hooks.component.model.kinds import CRD
from hooks.component.model.status import Key
from hooks.component.planning.offline_cluster import VERBS, selects
from hooks.kube.objects import ABSENT, TAKEN, Objects, Written
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.meta.resources import Resource, Resources

Send = Callable[[Resource, Raw, Deadline], Awaitable[Written]]
_ABSENT = re.compile(r'"([^"]+)" not found|with name (\S+) was found')


class Write(NamedTuple):
    """`before` is None for a new object, and `after` for a deleted one."""

    key: Key
    before: Raw | None
    after: Raw | None


class _Stored(dict[Key, Raw | None]):
    """Objects that can be found by group and kind. None stands for a deleted one."""

    def __init__(self) -> None:
        super().__init__()
        self.of_kind: dict[tuple[str, str], dict[Key, Raw | None]] = defaultdict(dict)

    def __setitem__(self, key: Key, obj: Raw | None) -> None:
        super().__setitem__(key, obj)
        self.of_kind[key.group, key.kind][key] = obj


@dataclass
class Memory:
    """What the plan has done to one cluster so far."""

    objects: _Stored = field(default_factory=_Stored)
    deleted: set[Key] = field(default_factory=set)
    writes: list[Write] = field(default_factory=list)
    managers: dict[Key, Sequence[Raw]] = field(default_factory=dict)
    """The `managedFields` with which an apply of an object would start."""
    unchecked: dict[Key, str] = field(default_factory=dict)
    """Why the API server could not judge an object."""

    def kinds(self) -> Iterator[Resource]:
        """Yields the kinds of the definitions that were written."""
        for obj in self.objects.of_kind[CRD].values():
            if obj:
                spec, names = obj["spec"], obj["spec"]["names"]
                for version in (one["name"] for one in spec["versions"] if one.get("served")):
                    namespaced = spec["scope"] == "Namespaced"
                    yield Resource(spec["group"], version, names["kind"], names["plural"], namespaced, VERBS)


class Shadow(Objects):
    """The client of `real` must turn writes into dry runs. Deleted objects are gone at once."""

    def __init__(self, real: Objects, memory: Memory, hider: Hider) -> None:
        vars(self).update(vars(real))
        self.memory = memory
        self.real = real
        self.hider = hider

    async def resources(self, deadline: Deadline, fresh: bool = False) -> Resources | KubeFailure:
        served = await self.real.resources(deadline, fresh)
        if isinstance(served, KubeFailure):
            return served
        new = [one for one in self.memory.kinds() if not served.find(one.group, one.kind, one.version)]
        return Resources([*served.all_versions(), *new], served.unavailable)

    async def get(self, resource: Resource, namespace: str, name: str, deadline: Deadline) -> Raw | KubeFailure | None:
        key = Key(resource.group, resource.kind, namespace, name)
        return self.memory.objects[key] if key in self.memory.objects else await self._stored(resource, key, deadline)

    async def list(
        self,
        resource: Resource,
        deadline: Deadline,
        *,
        selector: str = "",
        namespace: str = "",
        name: str = "",
        metadata_only: bool = False,
        most: int | None = None,
        summary: Callable[[Raw], Raw] | None = None,
    ) -> list[Raw] | KubeFailure:
        known = self.memory.objects.of_kind[resource.group, resource.kind]
        found: list[Raw] | KubeFailure = []
        if served := await self._served(resource, deadline):
            most = most and most + len(known)
            found = await self.real.list(
                served,
                deadline,
                selector=selector,
                namespace=namespace,
                name=name,
                metadata_only=metadata_only,
                most=most,
            )
        if isinstance(found, KubeFailure):
            return found
        self.hider.learn(found)
        near = (
            obj for key, obj in known.items() if obj and namespace in ("", key.namespace) and name in ("", key.name)
        )
        written = [obj for obj in near if selects(selector, obj["metadata"].get("labels") or {})]
        found = sorted([*(one for one in found if Key.of(one) not in known), *written], key=Key.of)
        return [summary(one) for one in found] if summary else found

    async def apply(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        return await self._put(self._apply, resource, obj, deadline)

    async def create(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        return await self._put(self.real.create, resource, _with(obj, resourceVersion=ABSENT), deadline)

    async def try_create(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        result = await self.real.try_create(resource, obj, deadline)
        return (
            obj if isinstance(result, KubeFailure) and await self._excuse(resource, result.text, deadline) else result
        )

    async def replace(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        return await self._put(self.real.replace, resource, obj, deadline)

    async def patch(self, resource: Resource, obj: Raw, change: Raw | Sequence[Raw], deadline: Deadline) -> Written:
        """Knows the two patches of the engine: that of `managedFields` before an apply, and that of metadata."""
        key = Key.of(obj)
        if not isinstance(change, dict):
            self.memory.managers[key] = next(one["value"] for one in change if one["path"] == "/metadata/managedFields")
            return obj
        planned = self.memory.objects.get(key)
        if planned and "finalizers" in change["metadata"] and "labels" not in change["metadata"]:
            result: Written = _with(planned, finalizers=change["metadata"]["finalizers"])  # the server may not have it
        else:
            result = await self.real.patch(resource, obj, change, deadline)
        if isinstance(result, dict):
            self.memory.objects[key] = None if result["metadata"].get("deletionTimestamp") else result
        return result

    async def delete(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written | None:
        key = Key.of(obj)
        before = await self.get(resource, key.namespace, key.name, deadline)
        if not isinstance(before, dict):
            return before
        if key not in self.memory.objects:
            result = await self.real.delete(await self._served(resource, deadline) or resource, obj, deadline)
            if isinstance(result, Stale | KubeFailure):
                return result
        self.memory.deleted.add(key)
        self._remember(Write(key, before, None))
        return None

    async def _served(self, resource: Resource, deadline: Deadline) -> Resource | None:
        """Returns the kind in a version that the API server already has, if possible in this one."""
        served = await self.real.resources(deadline)
        if isinstance(served, KubeFailure):
            return resource
        group, version, kind = resource[:3]
        return resource if served.find(group, kind, version) else served.find(group, kind)

    async def _stored(self, resource: Resource, key: Key, deadline: Deadline) -> Raw | KubeFailure | None:
        served = await self._served(resource, deadline)
        found = await self.real.get(served, key.namespace, key.name, deadline) if served else None
        self.hider.learn(found)
        return found

    async def _put(self, send: Send, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        key, new = Key.of(obj), obj["metadata"].get("resourceVersion") == ABSENT
        stored = await self._stored(resource, key, deadline)
        if isinstance(stored, KubeFailure) and not new:
            return stored
        stored = stored if isinstance(stored, dict) else None
        before, body = self.memory.objects.get(key, stored), _with(obj, resourceVersion=None)
        if new and before:
            return Stale(f"{key} exists")
        if stored is None:
            result = await (send if new else self.real.create)(resource, body, deadline)
        elif key in self.memory.deleted:
            result = await self._create_again(resource, body, stored, deadline)
        else:
            result = await send(resource, _with(obj, resourceVersion=stored["metadata"]["resourceVersion"]), deadline)
        if not isinstance(result, dict):
            if not (excuse := await self._excuse(resource, result.text, deadline)):
                return result
            self.memory.unchecked[key], result = excuse, body
        result = _with(result, resourceVersion="planned", uid=result["metadata"].get("uid") or str(UUID(int=0)))
        self._remember(Write(key, before, result))
        return result

    async def _apply(self, resource: Resource, obj: Raw, deadline: Deadline) -> Written:
        result = await self.real.apply(resource, obj, deadline)
        remaining = self.memory.managers.get(Key.of(obj))
        if remaining is not None and isinstance(result, KubeFailure):
            stored = await self._stored(resource, Key.of(obj), deadline)
            if REMOVED_VERSION in result.text or (isinstance(stored, dict) and displaced(obj, stored)):
                self.memory.unchecked[Key.of(obj)] = "its managedFields must change first, so a replacement was tried"
                return await self.real.replace(resource, obj, deadline)
        if remaining is None or not isinstance(result, dict):
            return result
        return await try_removing_reclaimed(result, remaining, resource, self.real, deadline)

    async def _create_again(self, resource: Resource, obj: Raw, stored: Raw, deadline: Deadline) -> Written:
        """Tries to create an object that still exists. The API server says so only after all its other checks.

        A dry run under another name then shows the defaults, which would otherwise look like removed fields.
        """
        result = await self.real.create(resource, obj, deadline)
        if not isinstance(result, Stale):
            return result
        name = obj["metadata"]["name"]
        other = f"{name[:40].rstrip('.-')}-dry-run"
        result = await self.real.create(resource, _with(obj, name=other), deadline)
        if not isinstance(result, dict):
            self.memory.unchecked[Key.of(obj)] = f"the old {resource.kind} still exists"
            return obj
        text = json.dumps(result).replace(other, name)  # a Job has its name and UID in its selector and labels
        return dict(json.loads(text.replace(result["metadata"]["uid"], stored["metadata"]["uid"])))

    async def _excuse(self, resource: Resource, refusal: str, deadline: Deadline) -> str:
        """Says why a refusal means nothing, because the API server does not know the earlier writes."""
        names = {found[1] or found[2] for found in _ABSENT.finditer(refusal)}
        for key, obj in self.memory.objects.items():
            if obj and key.name in names and key.kind.lower().removeprefix("cluster") in refusal.lower():
                return f"{key} does not exist yet"
        if any(words in refusal for words in TAKEN):
            same = any(key.kind == resource.kind for key in self.memory.deleted)
            return f"the old {resource.kind} still exists" if same else ""
        if "answered 403" in refusal:
            return ""
        if await self._served(resource, deadline) != resource:
            return "its kind does not exist yet"
        definition = Key(*CRD, "", f"{resource.plural}.{resource.group}")
        written = ((one.before or {}, one.after or {}) for one in self.memory.writes if one.key == definition)
        changes = any(old.get("spec") != new.get("spec") for old, new in written)
        return "only the present definition of its kind was tried, and refuses it" if changes else ""

    def _remember(self, write: Write) -> None:
        self.hider.learn(write.after)
        self.memory.objects[write.key] = write.after
        self.memory.writes.append(write)


def _with(obj: Raw, **metadata: str | None) -> Raw:
    merged = obj["metadata"] | metadata
    return {**obj, "metadata": {name: value for name, value in merged.items() if value is not None}}
