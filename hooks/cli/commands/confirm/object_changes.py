"""Compares the objects and Helm hooks of two stored revisions. It needs no live object."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from hooks.cli.commands.confirm.field_changes import Action, FieldChange, action_of, compare_fields
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.secrets import with_stored_data
from hooks.component.model.annotations import AnnotationReader
from hooks.component.model.component import Component
from hooks.component.model.diff import HiddenFields
from hooks.component.model.gitops_annotations import is_create_only
from hooks.component.model.helm import TEST_EVENTS, annotation_values, annotations_of
from hooks.component.model.kinds import CRD, RUN_KINDS, SECRET
from hooks.component.model.names import ARGO_HOOK, HOOK, RECONCILE_POLICY
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.redaction import COMMON_WORDS
from hooks.component.model.secret_fields import SecretFields
from hooks.component.model.status import Operation, OperationStage, OperationType
from hooks.component.stored import StoredRevision

GroupKinds = Collection[tuple[str, str]]
_ALL_HIDDEN = "all values are hidden, because the operator could not tell which of them come from Secrets"
_NOT_UPDATED = "its annotations or labels keep the operator from updating an existing object"
_UPDATED_AGAIN = "the operator has not updated it so far, and now applies the whole manifest"
_SHARED_NAME = "another hook has the same name; of those for the same event, only the last one runs"


class ManifestChange(NamedTuple):
    """An object or a Helm hook that differs, or that the release runs."""

    key: Key
    action: Action
    fields: Sequence[FieldChange] = ()
    events: Sequence[str] = ()
    """The events of a Helm hook. Other objects have none."""
    runs: bool = False
    remarks: Sequence[str] = ()


class _Manifest(NamedTuple):
    raw: Raw
    content: Raw
    """Everything that its key does not say."""
    secret_fields: SecretFields


class RevisionComparison:
    """`cluster_scoped` are the kinds without a Namespace, apart from those that the revisions define."""

    def __init__(self, component: Component, waiting: StoredRevision, cluster_scoped: GroupKinds) -> None:
        self._component = component
        self._waiting = waiting
        self._cluster_scoped = cluster_scoped
        self._running_events = _find_running_events(component, waiting)
        component.redactor.allow((*COMMON_WORDS, component.namespace, component.name))

    def compare(self, running: StoredRevision | None) -> list[ManifestChange]:
        """Returns the objects, then the Helm hooks. Without `running`, everything is new."""
        objects = self._compare_group(running, are_hooks=False)
        hooks = self._compare_group(running, are_hooks=True)
        return [*objects, *(self._find_dropped() if running is None else ()), *hooks]

    def _compare_group(self, running: StoredRevision | None, *, are_hooks: bool) -> Iterator[ManifestChange]:
        before = self._by_key(running, are_hooks=are_hooks) if running else {}
        after = self._by_key(self._waiting, are_hooks=are_hooks)
        for key in sorted(before.keys() | after.keys(), key=lambda key: (key.kind, key.namespace, key.name, key.group)):
            namesakes = after.get(key, [])
            for old, new in _pair(before.get(key, []), namesakes):
                change = self._compare_hook(key, old, new) if are_hooks else self._compare_object(key, old, new)
                if change and len(namesakes) > 1:
                    yield change._replace(remarks=(*change.remarks, _SHARED_NAME))
                elif change:
                    yield change

    def _find_dropped(self) -> Iterator[ManifestChange]:
        """Without the running revision, the inventory still has the names of its objects."""
        kept = self._by_key(self._waiting, are_hooks=False)
        needed = (item.key for item in self._component.status.inventory if item.is_needed)
        return (ManifestChange(key, Action.REMOVED) for key in sorted(needed) if key not in kept)

    def _compare_hook(self, key: Key, old: _Manifest | None, new: _Manifest | None) -> ManifestChange | None:
        manifest = new or old
        assert manifest is not None
        events = annotation_values(manifest.raw, HOOK)
        runs = new is not None and not events.isdisjoint(self._running_events)
        change = self._describe(key, old, new, is_whole=runs)
        return change and change._replace(events=sorted(events), runs=runs)

    def _compare_object(self, key: Key, old: _Manifest | None, new: _Manifest | None) -> ManifestChange | None:
        if old is None or new is None:
            return self._describe(key, old, new, is_whole=True)
        if _is_left_alone(new.raw):
            return self._describe(key, old, new, _NOT_UPDATED, is_whole=False)
        if _is_left_alone(old.raw):
            return self._describe(key, old, new, _UPDATED_AGAIN, is_whole=True)
        is_changed = action_of(old.content, new.content) is Action.CHANGED
        if key[:2] in RUN_KINDS and (is_changed or self._runs_in_each_release(new.raw)):
            return self._describe(key, old, new, "may run again", is_whole=True)
        return self._describe(key, old, new, is_whole=False)

    def _runs_in_each_release(self, manifest: Raw) -> bool:
        spec = self._component.spec
        is_argo_hook = bool(spec and spec.argoOrder and annotation_values(manifest, ARGO_HOOK))
        return is_argo_hook or _reconcile_policy(manifest) is ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE

    def _describe(
        self, key: Key, old: _Manifest | None, new: _Manifest | None, *remarks: str, is_whole: bool
    ) -> ManifestChange | None:
        """With `is_whole`, the result also has the unchanged fields. Otherwise it is None if there are no others."""
        before, after = (manifest.content if manifest else None for manifest in (old, new))
        action = action_of(before, after)
        if action is Action.UNCHANGED and not is_whole:
            return None
        hidden = HiddenFields(*(manifest.secret_fields if manifest else SecretFields() for manifest in (old, new)))
        redactor = self._component.redactor
        fields = list(compare_fields(before, after, hidden, redactor, is_secret=key.kind == SECRET[1]))
        if not is_whole:
            fields = [field for field in fields if field.action is not Action.UNCHANGED]
        if hidden.new.hides_all:
            remarks = (*remarks, _ALL_HIDDEN)
        if any(side.covers("metadata.name") for side in hidden):
            key = key._replace(name=redactor.redact_value(key.name))
        return ManifestChange(key, action, fields, remarks=remarks)

    def _by_key(self, revision: StoredRevision, *, are_hooks: bool) -> dict[Key, list[_Manifest]]:
        """Several Helm hooks can have the same key. Those that do not run are not validated, and may be malformed."""
        cluster_scoped = {*self._cluster_scoped, *_find_defined_cluster_kinds(revision)}
        found = defaultdict(list)
        for raw in revision.parts.hooks if are_hooks else revision.parts.objects:
            metadata = dict_at(raw, "metadata")
            group_kind = str(raw.get("apiVersion")).rpartition("/")[0], raw["kind"]
            namespace = "" if group_kind in cluster_scoped else metadata.get("namespace") or revision.namespace
            key = Key(*group_kind, str(namespace), str(metadata.get("name")))
            found[key].append(_Manifest(raw, _content_of(raw, key), revision.secret_fields_of(raw)))
        return found


def _content_of(raw: Raw, key: Key) -> Raw:
    """A Secret has all its values in `data`, as in the cluster."""
    content = with_stored_data(raw) if key[:2] == SECRET else dict(raw)
    in_key = (("name", key.name), ("namespace", key.namespace))
    content["metadata"] = dict(item for item in dict_at(raw, "metadata").items() if item not in in_key)
    if not content["metadata"]:
        del content["metadata"]
    del content["kind"]
    return content


def _pair(before: Sequence[_Manifest], after: Sequence[_Manifest]) -> list[tuple[_Manifest | None, _Manifest | None]]:
    """Pairs the manifests of one key, in the order of the new ones. Each gets its equal, or else the next free one."""
    free = [old for old in before if old not in after]
    pairs: list[tuple[_Manifest | None, _Manifest | None]] = []
    for new in after:
        if new in before:
            pairs.append((before[before.index(new)], new))
        else:
            pairs.append((free.pop(0) if free else None, new))
    return [*pairs, *((old, None) for old in free)]


def _find_defined_cluster_kinds(revision: StoredRevision) -> Iterator[tuple[str, str]]:
    for raw in revision.objects:
        if raw["kind"] == CRD[1] and dig(raw, "spec", "scope") == "Cluster":
            yield str(dig(raw, "spec", "group")), str(dig(raw, "spec", "names", "kind"))


def _find_running_events(component: Component, waiting: StoredRevision) -> set[str]:
    """Returns the events whose Helm hooks the release runs. The stored revision may lack its operation."""
    spec = component.spec
    operation = Operation.model_validate(waiting.operation) if waiting.operation else None
    if (spec and spec.skipHooks) or (operation and operation.stage is OperationStage.DONE):
        return set()
    types = [operation.type] if operation else [OperationType.INSTALL, OperationType.UPGRADE]
    events = {f"{moment}-{name.lower()}" for name in types for moment in ("pre", "post")}
    return events | TEST_EVENTS if spec and spec.runTests else events


def _is_left_alone(manifest: Raw) -> bool:
    is_unmanaged = _read_annotations(manifest).is_unmanaged(manifest)
    return is_unmanaged or is_create_only(manifest) or _reconcile_policy(manifest) is ReconcilePolicy.ONCE


def _reconcile_policy(manifest: Raw) -> ReconcilePolicy:
    return _read_annotations(manifest).policy(RECONCILE_POLICY, ReconcilePolicy.ON_OBJECT_CHANGE)


def _read_annotations(manifest: Raw) -> AnnotationReader:
    return AnnotationReader({name: text or "" for name, text in annotations_of(manifest).items()})
