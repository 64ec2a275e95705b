"""A copy of the cluster's objects in memory, which behaves like the Kubernetes API."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from typing import NamedTuple

from hooks.aruba.engine.customize import related_rules
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.resize import RESIZING_REASON, WAITING_FOR_TURN
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, RESOURCE_NAME, SCHEDULED_FOR
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.failure_rules import WRITE_RULES
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.published import repeats_refused_value
from hooks.aruba.planning.secret_keys import followed_keys, written_keys
from hooks.aruba.planning.suspension import infer_defaults, resume
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Changes, FencedObject, Raw, raw_at, with_annotations
from hooks.common.kube_types.results import Stale
from hooks.common.kube_types.secrets import SecretValue, secret_value_of
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.replies import RelatedRule
from hooks.common.webhook_api.requests import Parent, Related

SecretName = tuple[str, str]
"""Namespace and name."""
Followers = dict[Key, set[str]]
"""The objects that follow a Secret, each with the keys that it uses."""
_IndexKey = tuple[str, ...]
"""What a rule of `customize` selects by: plural, namespace and name; or plural and `label` or `label=value`."""
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_PLANNED_VERSION = "planned"
_REFUSAL_CAUSES = (Cause.SEMANTIC, Cause.NOT_READY, Cause.TRANSIENT, Cause.CONFLICT, Cause.ACCOUNT, Cause.FORBIDDEN)
_REFUSAL_REASONS = frozenset(WRITE_RULES[cause].reason for cause in _REFUSAL_CAUSES)
_IDENTITY_ANNOTATIONS = (RESOURCE_ID, RESOURCE_NAME, ADOPTION_POLICY)
"""With another value in one of these annotations, the operator sends another request."""


class _CachedRules(NamedTuple):
    """What `customize` has selected for one generation of an object. Metacontroller caches that too (mc §4.1)."""

    version: tuple[str, int | None, bool]
    namespaces: list[str]
    entries: list[_IndexKey]


class ShadowObjects(KubePort):
    """The `KubePort` of the simulated engine, with the tasks of Metacontroller. `events` collects the Events."""

    def __init__(self, catalog: Catalog, objects: Iterable[Raw], namespaces: Mapping[str, Raw]) -> None:
        self._catalog = catalog
        self._kinds = {kind.names.plural: kind.names.kind for kind in catalog}
        self._items: dict[Key, Raw] = {}
        self._index: dict[_IndexKey, dict[Key, None]] = defaultdict(dict)
        self._watchers: dict[_IndexKey, dict[Key, None]] = defaultdict(dict)
        self._rules: dict[Key, _CachedRules] = {}
        self._changed: set[_IndexKey] = set()
        self._new_deletions: list[Key] = []
        self.names: dict[str, str] = {}
        """`namespace/name` by the ID of the resource."""
        self._namespaces = dict(namespaces)
        self._secrets: dict[SecretName, Raw] = {}
        self._expected_keys: dict[SecretName, set[str]] = {}
        self._writes = 0
        self.events: list[str] = []
        """The reasons of the Events."""
        self.deleted: dict[Key, None] = {}
        """The objects whose deletion this plan asks for, in that order."""
        self.refused: dict[Key, int] = {}
        """The generation that the cloud has refused."""
        for item in objects:
            self._put(self.key(item), item)
            status = item.get("status") or {}
            ready = condition_of(status, "Ready")
            if ready.get("reason") in _REFUSAL_REASONS and status.get("nextAttemptTime"):
                self.refused[self.key(item)] = int(ready.get("observedGeneration") or 0)
        self._reported_defaults = infer_defaults(self._items.values())

    def key(self, item: Raw) -> Key:
        meta = item["metadata"]
        return cloud_key(item["kind"], str(meta.get("namespace") or "default"), str(meta["name"]))

    def key_of(self, kind: str, path: str) -> Key:
        """Returns the key for a kind and `namespace/name`."""
        namespace, _, name = path.partition("/")
        return cloud_key(kind, namespace, name)

    def plural_of(self, key: Key) -> str:
        return self._catalog[key.kind].names.plural

    def _key_by_plural(self, plural: str, namespace: str, name: str) -> Key:
        return cloud_key(self._kinds.get(plural, ""), namespace, name)

    def get(self, key: Key) -> Raw | None:
        return self._items.get(key)

    def is_new(self, key: Key) -> bool:
        """Whether the object exists, and has had no pass."""
        return key in self._items and not self._items[key].get("status")

    def find(self, kind: str, path: str) -> Raw | None:
        """Returns the object of a cloud kind with this `namespace/name`."""
        return self._items.get(self.key_of(kind, path))

    def remaining(self) -> list[Raw]:
        """Returns the objects that are not being deleted."""
        return [item for item in self._items.values() if not item["metadata"].get("deletionTimestamp")]

    def apply(self, manifest: Raw, now: str, replaces: bool = False) -> Key:
        """Creates or changes an object like `kubectl apply`; `now` is used as the creationTimestamp.

        With `replaces`, it also removes the fields that other managers have set and the manifest does not have.
        """
        key = self.key(manifest)
        applied = deepcopy(manifest["metadata"])
        old = self._items.get(key)
        if old is None:
            meta = applied | {"namespace": key.namespace, "uid": f"planned-{len(self._items)}", "generation": 1}
            self._write(key, {**deepcopy(manifest), "status": None}, meta | {"creationTimestamp": now})
        else:
            meta, before = dict(old["metadata"]), old if replaces else last_applied(old)
            for part in ("annotations", "labels"):
                earlier = (before.get("metadata") or {}).get(part)
                meta[part] = merge_applied(meta.get(part), applied.get(part) or {}, earlier)
            spec = merge_applied(old.get("spec"), deepcopy(manifest.get("spec") or {}), before.get("spec"))
            if self._is_same_spec(manifest["kind"], spec, old.get("spec")):
                spec = old.get("spec") or {}
            else:
                meta["generation"] = int(meta.get("generation") or 1) + 1
                if key in self.refused and repeats_refused_value(
                    spec, old.get("spec") or {}, str(old["status"].get("lastError") or "")
                ):
                    self.refused[key] = meta["generation"]
            old_annotations = old["metadata"].get("annotations") or {}
            if any(meta["annotations"].get(name) != old_annotations.get(name) for name in _IDENTITY_ANNOTATIONS):
                self.refused.pop(key, None)
            self._write(key, {**old, "spec": spec}, meta)
        return key

    def as_resumed(self, item: Raw, defaults: Mapping[str, str]) -> tuple[Raw, bool]:
        """Returns an object without its suspension, and whether it has one. `defaults` are those of the settings."""
        namespace = str(item["metadata"].get("namespace"))
        reported = self._reported_defaults.get(namespace, {})
        return resume(item, self._namespaces.get(namespace), {**defaults, **reported})

    def resume_all(self, defaults: Mapping[str, str]) -> list[Raw]:
        """Ends all suspensions. Returns the objects that were suspended."""
        suspended = []
        for key, item in list(self._items.items()):
            self._items[key], is_suspended = self.as_resumed(item, defaults)
            if is_suspended:
                suspended.append(item)
        return suspended

    def _is_same_spec(self, kind: str, spec: Raw, stored: Raw | None) -> bool:
        """Whether two specs are equal after defaulting: the API server restores defaults that a manifest drops."""
        model = self._catalog[kind].spec
        try:
            return spec == stored or model.model_validate(spec) == model.model_validate(stored)
        except ValueError:
            return False

    def followed_secrets(self, keys: Iterable[Key] | None = None) -> dict[SecretName, Followers]:
        """Returns the Secrets that these objects follow, or all objects."""
        secrets: dict[SecretName, Followers] = defaultdict(dict)
        for key in self._items if keys is None else keys:
            item = self._items[key]
            for name, members in followed_keys(self._catalog[item["kind"]], item.get("spec") or {}).items():
                secrets[key.namespace, name][key] = members
        return secrets

    def written_secrets(self, keys: Iterable[Key] | None = None) -> dict[SecretName, set[str]]:
        """Returns the Secrets that the operator writes for these objects, or for all, each with its expected keys."""
        secrets: dict[SecretName, set[str]] = {}
        for key in self._items if keys is None else keys:
            item = self._items[key]
            for name, members in written_keys(self._catalog[item["kind"]], item.get("spec") or {}).items():
                secrets[key.namespace, name] = members
        return secrets

    def can_compare(self, followers: Followers, manifest: Raw) -> bool:
        """Whether a manifest alone tells what these objects send. That needs the digest in their status."""
        records = (Fingerprint.from_status(self._items[key].get("status") or {}) for key in followers)
        comparable = all(record.digest or not record.version for record in records)
        return comparable and set().union(*followers.values()) <= set(manifest["data"])

    def add_secret(self, name: SecretName, secret: Raw, followers: Followers) -> None:
        """Adds a Secret to the plan. The cloud may accept its value even if it has refused an earlier one."""
        self._secrets[name] = secret
        for key, members in followers.items():
            item = self._items[key]
            if self._catalog[item["kind"]].rotation is None:
                is_new = secret["metadata"].get("resourceVersion") == _PLANNED_VERSION
            else:
                [member] = members
                found = secret_value_of(secret, member, (secret.get("type", ""),))
                seen = (item.get("status") or {}).get("seenSecret")
                is_new = found is not None and seen != f"{found.version}/{member}"
            if is_new:
                self.refused.pop(key, None)

    def expect_secret(self, name: SecretName, members: set[str]) -> None:
        """Adds a Secret that the operator is going to write. Its keys are known, but not their values."""
        self._expected_keys[name] = members

    def with_replacements(self, keys: list[Key]) -> list[Key]:
        """Adds the servers of the same projects that are being replaced or wait for it, because they go first."""
        servers = {key: item for key, item in self._items.items() if self._catalog[item["kind"]].resize}
        projects = {raw_at(servers[key], "status.projectID") for key in keys if key in servers}
        siblings = (key for key, item in servers.items() if raw_at(item, "status.projectID") in projects)
        return list(dict.fromkeys((*keys, *(key for key in siblings if _is_replacing(servers[key])))))

    def annotate(self, item: Raw, annotations: Mapping[str, str]) -> None:
        self._write(self.key(item), with_annotations(item, annotations), {})

    def retry(self, item: Raw, annotations: Mapping[str, str]) -> Key:
        """Annotates an object so that it repeats a refused request, or continues its deletion."""
        key = self.key(item)
        self.annotate(item, annotations)
        self.refused.pop(key, None)
        if item["metadata"].get("deletionTimestamp"):
            self.deleted[key] = None
        return key

    def stays_refused(self, key: Key) -> bool:
        """Whether the object would repeat a request that the real cloud refused. The shadow cloud would accept it."""
        meta = self._items[key]["metadata"]
        return key in self.refused and key not in self.deleted and self.refused[key] == meta.get("generation")

    def prune_candidates(self, manifests: Sequence[Raw], selector: str = "") -> list[Raw]:
        """Returns the other objects in the Namespaces of these manifests, which a prune with this selector deletes.

        The copies of a schedule are left out: tools prune only what they have applied.
        """
        keys = {self.key(item) for item in manifests if self._catalog.get(item["kind"])}
        namespaces = {item["metadata"]["namespace"] for item in manifests}
        others = (item for key, item in self._items.items() if key not in keys and key.namespace in namespaces)
        applied = (item for item in others if SCHEDULED_FOR not in (item["metadata"].get("annotations") or {}))
        return [item for item in applied if selector_matches(selector, item)]

    def delete_all(self, manifests: Iterable[Raw], namespaces: Collection[str]) -> list[Key]:
        """Asks for deletions like `kubectl delete`. Dependents that are being deleted already take part."""
        keys = dict.fromkeys(key for key in map(self.key, manifests) if key in self._items)
        keys |= dict.fromkeys(key for key in self._items if key.namespace in namespaces)
        for key in self.with_referrers(keys):
            if key in keys or self._items[key]["metadata"].get("deletionTimestamp"):
                self._request_deletion(key)
        return list(self.deleted)

    def _request_deletion(self, key: Key) -> None:
        if key not in self.deleted:
            self.deleted[key] = None
            self._new_deletions.append(key)

    def set_deletion_timestamps(self, now: str) -> list[Key]:
        """Sets the deletionTimestamps that were asked for. Returns the objects that got one."""
        keys, self._new_deletions = self._new_deletions, []
        existing = (key for key in keys if key in self._items)
        marked = [key for key in existing if "deletionTimestamp" not in self._items[key]["metadata"]]
        for key in marked:
            self._write(key, self._items[key], {"deletionTimestamp": now})
        return marked

    def terminating(self) -> list[Raw]:
        """Returns the objects whose deletion has begun and not ended, whether or not this plan has asked for it."""
        return [item for item in self._items.values() if item["metadata"].get("deletionTimestamp")]

    def remove(self, key: Key) -> None:
        item = self._items.pop(key)
        self.names.pop(_resource_id(item), None)
        for entry in _index_keys(self.plural_of(key), key, item):
            del self._index[entry][key]
            self._changed.add(entry)

    def with_referrers(self, applied: Iterable[Key]) -> list[Key]:
        """Returns the applied objects and all objects that refer to them, directly or indirectly."""
        found = dict.fromkeys(applied)
        references = {key: set(self._referenced_keys(key)) for key in self._items if key not in found}
        while more := [
            key for key, refs in references.items() if key not in found and not found.keys().isdisjoint(refs)
        ]:
            found.update(dict.fromkeys(more))
        return list(found)

    def _referenced_keys(self, key: Key) -> Iterator[Key]:
        item = self._items[key]
        kind = self._catalog[item["kind"]]
        for field, ref in named_references(kind, item.get("spec") or {}, key.namespace, item.get("status")):
            yield cloud_key(field.target_kind, ref.namespace, ref.name)

    def watch_related(self, key: Key, parent: Parent) -> Related:
        """Returns the related objects that Metacontroller would send with this one, and watches them for it."""
        meta = parent.metadata
        version = meta.uid, meta.generation, meta.deleting
        if key not in self._rules or self._rules[key].version != version:
            rules = related_rules(self._catalog[self._items[key]["kind"]], self._catalog, parent)
            entries = [entry for rule in rules if rule.resource != "namespaces" for entry in _rule_index_keys(rule)]
            namespaces = [name for rule in rules if rule.resource == "namespaces" for name in rule.names or ()]
            self._rules[key] = _CachedRules(version, namespaces, entries)
        self.watch_again(key)
        _, namespaces, entries = self._rules[key]
        groups: Related = {}
        if namespaces:
            groups["Namespace.v1"] = {name: self._namespaces[name] for name in namespaces if name in self._namespaces}
        for entry in entries:
            for other in self._index.get(entry, ()):
                item = self._items[other]
                groups.setdefault(f"{item['kind']}.{API_VERSION}", {})[other.path] = item
        return groups

    def watch_again(self, key: Key) -> None:
        """Watches the related objects of the last pass."""
        for entry in self._rules[key].entries:
            self._watchers[entry][key] = None

    def pop_triggered(self) -> set[Key]:
        """Returns and forgets the objects whose related objects have changed since their last pass."""
        changed, self._changed = self._changed, set()
        return {key for entry in changed for key in self._watchers.pop(entry, ())}

    def write_status(self, key: Key, status: Raw) -> bool:
        """Writes the status. Returns whether it has changed."""
        item = self._items[key]
        if item.get("status") == status:
            return False
        self._write(key, {**item, "status": status}, {})
        return True

    def _write(self, key: Key, item: Raw, metadata: Raw) -> None:
        self._writes += 1
        version = {"resourceVersion": f"planned-{self._writes}"}
        self._put(key, {**item, "metadata": item["metadata"] | metadata | version})

    def _put(self, key: Key, item: Raw) -> None:
        """Stores an object, which nobody may change afterwards."""
        plural = self.plural_of(key)
        before, entries = self._items.get(key), _index_keys(plural, key, item)
        for entry in _index_keys(plural, key, before) - entries if before else ():
            del self._index[entry][key]
            self._changed.add(entry)
        for entry in entries:
            self._index[entry][key] = None
        self._changed |= entries
        self._items[key] = item
        self.names.pop(_resource_id(before or {}), None)
        if resource_id := _resource_id(item):
            self.names[resource_id] = key.path

    def _without_label(self, plural: str, label: str) -> list[Key]:
        everything, labelled = self._index[plural, ""], self._index[plural, label]
        return [] if len(everything) == len(labelled) else [key for key in everything if key not in labelled]

    # The methods of `KubePort`

    async def patch_metadata(self, target: FencedObject, annotations: Changes, labels: Changes) -> Raw | Stale:
        target_key = self._key_by_plural(*target[:3])
        item = self._items.get(target_key)
        if item is None or item["metadata"].get("resourceVersion") != target.resource_version:
            return Stale("the object has changed since")
        meta = dict(item["metadata"])
        for part, changes in (("annotations", annotations), ("labels", labels)):
            merged = {**(meta.get(part) or {}), **changes}
            meta[part] = {key: value for key, value in merged.items() if value is not None}
        self._write(target_key, item, meta)
        return self._items[target_key]

    async def set_finalizers(self, target: FencedObject, finalizers: list[str]) -> Raw | Stale:
        return self._items[self._key_by_plural(*target[:3])]

    async def get_object(self, plural: str, namespace: str, name: str) -> Raw | None:
        return self._items.get(self._key_by_plural(plural, namespace, name))

    async def get_namespace(self, name: str) -> Raw | None:
        return self._namespaces.get(name)

    async def secret_value(
        self, namespace: str, name: str, key: str, secret_types: tuple[str, ...]
    ) -> SecretValue | None:
        secret = self._secrets.get((namespace, name))
        if secret is not None:
            return secret_value_of(secret, key, secret_types)
        return SecretValue(b"unknown", "") if key in self._expected_keys.get((namespace, name), {key}) else None

    async def create_secret(self, secret: Raw) -> Raw | Stale:
        self.expect_secret((secret["metadata"]["namespace"], secret["metadata"]["name"]), set(secret["data"]))
        return secret

    async def cluster_id(self) -> str:
        return ""

    async def is_crd_deleting(self, plural: str) -> bool:
        return False

    async def list_objects(self, plural: str, selector: str) -> list[Raw]:
        if selector.startswith("!"):
            return [self._items[key] for key in self._without_label(plural, selector[1:])]
        label, is_set, values = selector.partition(" in (")
        labels = [f"{label}={value}" for value in values.removesuffix(")").split(",")] if is_set else [selector]
        return [self._items[key] for term in dict.fromkeys(labels) for key in self._index.get((plural, term), ())]

    async def delete(self, plural: str, namespace: str, name: str, uid: str) -> Stale | None:
        self._request_deletion(self._key_by_plural(plural, namespace, name))
        return None

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        self.events.append(reason)


def last_applied(item: Raw) -> Raw:
    """Returns the manifest of the last `kubectl apply`, or an empty one if it is missing or invalid."""
    try:
        found = json.loads((item["metadata"].get("annotations") or {}).get(LAST_APPLIED, ""))
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}


def applied_secret(live: Raw | None, manifest: Raw) -> Raw:
    """Returns a Secret after `kubectl apply`. It keeps its version unless its data or annotations change."""
    old = live or {"metadata": {"uid": "planned"}}
    data = merge_applied(old.get("data"), manifest["data"], last_applied(old).get("data"))
    before = old["metadata"].get("annotations") or {}
    applied = manifest["metadata"].get("annotations") or {}
    annotations = {**before, **{name: str(text) for name, text in applied.items()}}
    if live and (data, annotations) == (live.get("data"), before):
        return live
    metadata = {**old["metadata"], "annotations": annotations, "resourceVersion": _PLANNED_VERSION}
    return {"metadata": metadata, "type": old.get("type") or manifest.get("type"), "data": data}


def _is_replacing(server: Raw) -> bool:
    reason = condition_of(server.get("status"), "Ready").get("reason")
    return bool(raw_at(server, "status.resize")) or reason in (RESIZING_REASON, WAITING_FOR_TURN)


def _resource_id(item: Raw) -> str:
    return str((item.get("status") or {}).get("resourceID") or "").lower()


def _index_keys(plural: str, key: Key, item: Raw) -> set[_IndexKey]:
    """Returns the index keys of an object. They include the empty label, because the empty selector selects all."""
    labels = item["metadata"].get("labels") or {}
    terms = ("", *labels, *(f"{label}={value}" for label, value in labels.items()))
    return {(plural, key.namespace, key.name), *((plural, term) for term in terms)}


def _rule_index_keys(rule: RelatedRule) -> list[_IndexKey]:
    """Returns the index keys that a rule selects. A rule of the engine has names or one label."""
    if rule.names is not None:
        return [(rule.resource, rule.namespace or "", name) for name in rule.names]
    ((label, value),) = (rule.labelSelector or {})["matchLabels"].items()
    return [(rule.resource, f"{label}={value}")]
