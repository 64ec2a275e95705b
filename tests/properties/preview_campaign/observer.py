"""Says what has happened. It knows only the changes in the API server and in the simulated cloud."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from hooks.common.clock import Clock
from hooks.common.kube_types.conditions import ready_condition
from hooks.component.model.names import OWNER_ID
from tests.properties.preview_campaign.repository import CLOUD_DATA_KINDS, CLOUD_KINDS, KINDS, PVC, key_of, name_of
from tests.support.types import Object


@dataclass
class Effects:
    """What has happened in some time, by the keys of the objects. A cloud resource has the key of its last object."""

    created: set[str] = field(default_factory=set)
    changed: set[str] = field(default_factory=set)
    deleted: set[str] = field(default_factory=set)
    """Includes the objects whose deletion has only begun."""
    written_in_cloud: set[str] = field(default_factory=set)
    destroyed: set[str] = field(default_factory=set)
    """The PVCs and the cloud resources with data that no longer exist."""

    @property
    def subjects(self) -> set[str]:
        return self.created | self.changed | self.deleted | self.written_in_cloud | self.destroyed

    def __str__(self) -> str:
        parts = (f"{name}: {', '.join(sorted(keys))}" for name, keys in vars(self).items() if keys)
        return "; ".join(parts) or "nothing"


class Observer:
    """Pass each change of an object to `record`. `system` reads the simulated cloud, if the seed has one."""

    def __init__(self, clock: Clock, system: Any) -> None:
        self.live: dict[str, Object] = {}
        self.last_change = 0.0
        self._clock = clock
        self._system = system
        self._effects = Effects()
        self._objects_by_resource: dict[tuple[str, str], list[str]] = defaultdict(list)
        self._resources: dict[tuple[str, str, str], Object] = {}
        self._last_call = 0

    def record(self, verb: str, obj: Object) -> None:
        name = obj["metadata"]["name"]
        is_foreign = obj["kind"] == "ConfigMap" and not name.startswith(("configmap", "base-"))
        if obj["kind"] not in KINDS or is_foreign:
            return
        key = key_of(obj["kind"], name)
        old = self.live.get(key)
        self.live[key] = obj
        self._note_resource(key, obj)
        if verb == "DELETED":
            del self.live[key]
            self._effects.deleted.add(key)
            if obj["kind"] == PVC:
                self._effects.destroyed.add(key)
        elif old is None:
            if obj["kind"] != PVC or _owner(obj):  # Kubernetes creates the PVCs of a StatefulSet
                self._effects.created.add(key)
        elif _is_deleting(obj) and not _is_deleting(old):
            self._effects.deleted.add(key)
        elif _content(obj) != _content(old):
            self._effects.changed.add(key)
        elif _progress(obj) == _progress(old):
            return
        self.last_change = self._clock.monotonic()

    async def take_effects(self) -> Effects:
        """Returns what has happened since the last call."""
        if self._system:
            await self._read_cloud()
        effects = self._effects
        self._effects = Effects()
        return effects

    def existing_data(self) -> set[str]:
        """Returns the data that exists. For the cloud, that is as of the last `take_effects`."""
        rows = (row for row in self._resources.values() if row["kind"] in CLOUD_DATA_KINDS and not row["deletedAt"])
        claims = {key for key, obj in self.live.items() if obj["kind"] == PVC}
        return claims | set(map(self._key_of_resource, rows))

    def other_names(self, key: str) -> set[str]:
        """Returns the key with those of the objects that had the same resource before or after a rename."""
        return {key}.union(*(keys for keys in self._objects_by_resource.values() if key in keys))

    def unready(self) -> dict[str, str]:
        """Returns the reason of each Component and cloud object that is not Ready for its spec."""
        objects = {key: obj for key, obj in self.live.items() if obj["kind"] in ("Component", *CLOUD_KINDS)}
        return {key: str(ready_condition(obj).get("reason")) for key, obj in objects.items() if not _is_ready(obj)}

    def questions(self) -> list[str]:
        """Returns the objects that wait for a confirmation."""
        return [key for key, obj in self.live.items() if _asks(obj)]

    def suspended(self) -> list[str]:
        return [key for key, obj in self.live.items() if _is_suspended(obj)]

    def is_waiting(self) -> bool:
        """Whether anything waits, so that a part of a prediction may still come true."""
        return bool(self.unready() or self.questions() or self.suspended())

    def with_owners(self, keys: Iterable[str]) -> set[str]:
        """Returns the objects with the Components that have applied them, up to the root."""
        found = set(keys)
        annotations = (self.live[key]["metadata"].get("annotations") or {} for key in found if key in self.live)
        owners = {key_of("Component", name_of(each[OWNER_ID])) for each in annotations if OWNER_ID in each}
        return found if owners <= found else self.with_owners(found | owners)

    def message(self, key: str) -> str:
        return str(ready_condition(self.live.get(key, {})).get("message"))

    def _note_resource(self, key: str, obj: Object) -> None:
        if resource_id := _status(obj).get("resourceID"):
            keys = self._objects_by_resource[obj["kind"], resource_id]
            if key not in keys:
                keys.append(key)

    async def _read_cloud(self) -> None:
        rows = await self._system.resources(include_deleted=True)
        calls = await self._system.calls(self._last_call)
        self._last_call = max((call["n"] for call in calls), default=self._last_call)
        writes = [call for call in calls if call["method"] in ("PUT", "POST") and (call["status"] or 500) < 300]
        updated = {call["path"] for call in writes if call["method"] == "PUT"}
        actions = {call["path"].rpartition("/")[0] for call in writes if call["method"] == "POST"}
        for row in rows:
            identity = row["kind"], row["id"], row["createdAt"]  # the ID of a database is its name
            old = self._resources.get(identity)
            self._resources[identity] = row
            is_deleted = row["deletedAt"] and not (old and old["deletedAt"])
            is_updated = row["uri"] in updated or (row["kind"] == "CloudServer" and row["uri"] in actions)
            if old is None or is_deleted or is_updated:
                self._effects.written_in_cloud.add(self._key_of_resource(row))
            if is_deleted and row["kind"] in CLOUD_DATA_KINDS:
                self._effects.destroyed.add(self._key_of_resource(row))

    def _key_of_resource(self, row: Object) -> str:
        keys = self._objects_by_resource.get((row["kind"], row["id"]))
        keys = keys or self._objects_by_resource.get((row["kind"], row["name"]))
        return keys[-1] if keys else key_of(row["kind"], row["name"])


def _status(obj: Object) -> Object:
    return obj.get("status") or {}


def _content(obj: Object) -> tuple[object, ...]:
    spec = {name: value for name, value in obj.get("spec", {}).items() if name != "suspend"}
    return spec, obj.get("data"), _owner(obj)


def _owner(obj: Object) -> str | None:
    return (obj["metadata"].get("labels") or {}).get(OWNER_ID)


def _progress(obj: Object) -> tuple[object, ...]:
    return _is_ready(obj), ready_condition(obj).get("reason"), _status(obj).get("phase"), _asks(obj)


def _is_deleting(obj: Object) -> bool:
    return "deletionTimestamp" in obj["metadata"]


def _is_ready(obj: Object) -> bool:
    is_current = _status(obj).get("observedGeneration") == obj["metadata"].get("generation")
    return is_current and ready_condition(obj).get("status") == "True" and not _is_deleting(obj)


def _asks(obj: Object) -> bool:
    return bool(_status(obj).get("unconfirmed")) or ready_condition(obj).get("reason") == "ConfirmationRequired"


def _is_suspended(obj: Object) -> bool:
    annotations = obj["metadata"].get("annotations") or {}
    return bool(obj.get("spec", {}).get("suspend")) or annotations.get("arubacloud.com/suspend") == "true"
