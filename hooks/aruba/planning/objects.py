"""A copy of the cluster's objects in memory, which behaves like the Kubernetes API."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from copy import deepcopy

from hooks.aruba.engine.customize import related
from hooks.aruba.engine.decide.failures import CREATING
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.published import repeats
from hooks.contract.replies import RelatedRule
from hooks.contract.requests import Parent, Related
from hooks.meta.conditions import by_type
from hooks.meta.deadline import Deadline
from hooks.meta.labels import selects
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched, Stale
from hooks.runtime.ports import KubePort

Key = tuple[str, str, str]
"""Plural, namespace, name."""
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_CAUSES = (Cause.SEMANTIC, Cause.NOT_READY, Cause.TRANSIENT, Cause.CONFLICT, Cause.ACCOUNT, Cause.FORBIDDEN)
_REFUSALS = frozenset(CREATING[cause].reason for cause in _CAUSES)
_IDENTITY = (RESOURCE_ID, RESOURCE_NAME, ADOPTION_POLICY)
"""With another value in one of these annotations, the operator sends another request."""


class Objects(KubePort):
    """The `KubePort` of the simulated engine, with the tasks of Metacontroller. `events` collects the Events."""

    def __init__(self, catalog: Catalog, found: Iterable[Raw], spaces: Mapping[str, Raw]) -> None:
        self._catalog = catalog
        self._plurals = {kind.names.kind: kind.names.plural for kind in catalog}
        self._items: dict[Key, Raw] = {}
        self._spaces = dict(spaces)
        self._writes = 0
        self.events: list[tuple[str, str]] = []
        self.deleted: list[Key] = []
        """The objects whose deletion this plan asks for, in that order."""
        self.refused: dict[Key, int] = {}
        """The generation that the cloud has refused."""
        for item in found:
            self._items[self.key(item)] = deepcopy(item)
            status = item.get("status") or {}
            ready = by_type(status.get("conditions")).get("Ready", {})
            if ready.get("reason") in _REFUSALS and status.get("nextAttemptTime"):
                self.refused[self.key(item)] = int(ready.get("observedGeneration") or 0)

    def key(self, item: Raw) -> Key:
        meta = item["metadata"]
        return self._plurals[item["kind"]], str(meta.get("namespace") or "default"), str(meta["name"])

    def get(self, key: Key) -> Raw | None:
        return self._items.get(key)

    def apply(self, manifest: Raw, now: str) -> Key:
        """Creates or changes an object like `kubectl apply`; `now` is used as the creationTimestamp."""
        key = self.key(manifest)
        given = deepcopy(manifest["metadata"])
        old = self._items.get(key)
        if old is None:
            meta = given | {"namespace": key[1], "uid": f"planned-{len(self._items)}", "generation": 1}
            self._items[key] = {**deepcopy(manifest), "metadata": {**meta, "creationTimestamp": now}, "status": None}
        else:
            meta, before = dict(old["metadata"]), applied_before(old)
            for part in ("annotations", "labels"):
                meta[part] = _merge(meta.get(part), given.get(part), (before.get("metadata") or {}).get(part))
            spec = _merge(old.get("spec"), deepcopy(manifest.get("spec")), before.get("spec"))
            if self._is_same(manifest["kind"], spec, old.get("spec")):
                spec = old.get("spec") or {}
            else:
                meta["generation"] = int(meta.get("generation") or 1) + 1
                if key in self.refused and repeats(spec, old.get("spec") or {}, str(old["status"].get("message"))):
                    self.refused[key] = meta["generation"]
            if any(
                meta["annotations"].get(one) != (old["metadata"].get("annotations") or {}).get(one) for one in _IDENTITY
            ):
                self.refused.pop(key, None)
            self._items[key] = {**old, "metadata": meta, "spec": spec}
        self._touch(key)
        return key

    def _is_same(self, kind: str, spec: Raw, stored: Raw | None) -> bool:
        """The API server fills in a default again that a manifest has dropped."""
        model = self._catalog[kind].spec
        try:
            return spec == stored or model.model_validate(spec) == model.model_validate(stored)
        except ValueError:
            return False

    def stays_refused(self, key: Key) -> bool:
        """Whether the object would repeat a request that the real cloud has refused. Its copy would accept it."""
        meta = self._items[key]["metadata"]
        return key in self.refused and key not in self.deleted and self.refused[key] == meta.get("generation")

    def delete_all(self, manifests: Iterable[Raw], namespaces: Collection[str]) -> list[Key]:
        """Asks for deletions like `kubectl delete`. Dependents that are being deleted already take part."""
        keys = [key for key in map(self.key, manifests) if key in self._items]
        keys += [key for key in self._items if key[1] in namespaces]
        self.deleted = [
            key for key in self.concerned(keys) if key in keys or self._items[key]["metadata"].get("deletionTimestamp")
        ]
        return list(self.deleted)

    def stamp_deletions(self, now: str) -> list[Key]:
        """Sets the deletionTimestamps that were asked for. Returns the objects that got one."""
        fresh = [k for k in self.deleted if k in self._items and "deletionTimestamp" not in self._items[k]["metadata"]]
        for key in fresh:
            self._touch(key)
            self._items[key]["metadata"]["deletionTimestamp"] = now
        return fresh

    def remove(self, key: Key) -> None:
        del self._items[key]

    def names(self) -> dict[str, str]:
        """Returns `namespace/name` by the ID of the resource."""
        ids = {key: (item.get("status") or {}).get("resourceID") for key, item in self._items.items()}
        return {one.lower(): f"{key[1]}/{key[2]}" for key, one in ids.items() if one}

    def concerned(self, applied: Iterable[Key]) -> list[Key]:
        """Returns the applied objects and all that refer to one of them, directly or indirectly."""
        found = dict.fromkeys(applied)
        for _ in range(len(self._items)):
            more = [key for key in self._items if key not in found and any(k in found for k in self._refers(key))]
            if not more:
                break
            found.update(dict.fromkeys(more))
        return list(found)

    def _refers(self, key: Key) -> Iterator[Key]:
        item = self._items[key]
        kind = self._catalog[item["kind"]]
        for field, ref in named_references(kind, item.get("spec") or {}, key[1], item.get("status")):
            if field.to is not None:
                yield self._plurals[field.to.kind], ref.namespace, ref.name

    def related(self, kind: Kind, parent: Parent) -> Related:
        """Returns the related objects that Metacontroller would send with this one."""
        groups: Related = {}
        for rule in related(kind, self._catalog, parent):
            if rule.resource == "namespaces":
                groups["Namespace.v1"] = {name: self._spaces[name] for name in rule.names or () if name in self._spaces}
                continue
            for key, item in self._items.items():
                group = groups.setdefault(f"{item['kind']}.{API_VERSION}", {}) if key[0] == rule.resource else None
                if group is not None and _is_selected(rule, key, item):
                    group[f"{key[1]}/{key[2]}"] = item
        return groups

    def write_status(self, key: Key, status: Raw) -> bool:
        """Writes the status. Returns whether it has changed."""
        item = self._items[key]
        if item.get("status") == status:
            return False
        self._items[key] = {**item, "status": status}
        self._touch(key)
        return True

    def _touch(self, key: Key) -> None:
        self._writes += 1
        item = self._items[key]
        self._items[key] = {**item, "metadata": {**item["metadata"], "resourceVersion": f"planned-{self._writes}"}}

    # The methods of `KubePort`

    async def patch_metadata(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        annotations: Mapping[str, str | None],
        labels: Mapping[str, str | None],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        item = self._items.get((plural, namespace, name))
        if item is None or item["metadata"].get("resourceVersion") != resource_version:
            return Stale("the object has changed since")
        meta = dict(item["metadata"])
        for part, changes in (("annotations", annotations), ("labels", labels)):
            kept = {**(meta.get(part) or {}), **changes}
            meta[part] = {key: value for key, value in kept.items() if value is not None}
        self._items[plural, namespace, name] = {**item, "metadata": meta}
        self._touch((plural, namespace, name))
        return Patched(self._items[plural, namespace, name])

    async def set_finalizers(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        finalizers: list[str],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        return Patched(self._items[plural, namespace, name])

    async def get_object(self, plural: str, namespace: str, name: str, deadline: Deadline) -> Raw | KubeFailure | None:
        return self._items.get((plural, namespace, name))

    async def get_namespace(self, name: str, deadline: Deadline, version: str = "") -> Raw | KubeFailure | None:
        return self._spaces.get(name)

    async def secret_value(
        self, namespace: str, name: str, key: str, secret_type: str, deadline: Deadline
    ) -> tuple[bytes, str] | KubeFailure | None:
        return b"unknown", ""  # a plan reads no Secrets

    async def cluster_id(self, deadline: Deadline) -> str | KubeFailure:
        return ""

    async def crd_deleting(self, plural: str, deadline: Deadline) -> bool | KubeFailure:
        return False

    async def list_objects(self, plural: str, selector: str, deadline: Deadline) -> list[Raw] | KubeFailure:
        return [item for key, item in self._items.items() if key[0] == plural and selects(selector, item)]

    async def delete(
        self, plural: str, namespace: str, name: str, uid: str, deadline: Deadline
    ) -> Stale | KubeFailure | None:
        self.deleted += [] if (plural, namespace, name) in self.deleted else [(plural, namespace, name)]
        return None

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str) -> None:
        self.events.append((reason, message))


def applied_before(item: Raw) -> Raw:
    """Returns the manifest of the last `kubectl apply`, or an empty one if it is missing or invalid."""
    try:
        found = json.loads((item["metadata"].get("annotations") or {}).get(LAST_APPLIED, ""))
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}


def _merge(old: Raw | None, new: Raw | None, before: Raw | None) -> Raw:
    """Merges the new values into the old ones at all levels. Removes those that only the last manifest had."""
    kept = {name: value for name, value in (old or {}).items() if name not in (before or {}) or name in (new or {})}
    merged = {**kept, **(new or {})}
    for name, value in (new or {}).items():
        if value is None:
            del merged[name]
        elif isinstance(value, dict) and isinstance(kept.get(name), dict):
            earlier = (before or {}).get(name)
            merged[name] = _merge(kept[name], value, earlier if isinstance(earlier, dict) else None)
    return merged


def _is_selected(rule: RelatedRule, key: Key, item: Raw) -> bool:
    labels = item["metadata"].get("labels") or {}
    expected = (rule.labelSelector or {}).get("matchLabels") or {}
    named = rule.names is None or (key[2] in rule.names and rule.namespace in (None, key[1]))
    return named and all(labels.get(label) == value for label, value in expected.items())
