"""Splits a render into regular objects and the Helm hooks of each event, and validates both."""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.argo_order import with_argo_order
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.validation import DependentDefaults, read_dependents
from hooks.component.model import names
from hooks.component.model.annotations import AnnotationReader
from hooks.component.model.digest import digest
from hooks.component.model.helm import DELETE_EVENTS, TEST, TEST_EVENTS, annotation_values, annotations_of
from hooks.component.model.kinds import CRD, RUN_KINDS
from hooks.component.model.policies import DeletePolicy, UpdatePolicy
from hooks.component.model.workloads import values_at

HOOK_WAVE = 101
"""Hooks without a weight come after the waves below -101, and before those above 101, as in SAP's operator."""
_HELM_KIND_ORDER = """PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget ServiceAccount
Secret ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole
ClusterRoleBinding Role RoleBinding Service DaemonSet Pod ReplicationController ReplicaSet Deployment
HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration
ValidatingWebhookConfiguration"""
_KIND_RANK = {kind: rank for rank, kind in enumerate(_HELM_KIND_ORDER.split())}
"""Helm's order for hooks with the same weight and name. Other kinds follow by their name."""

HooksByEvent = Mapping[str, tuple[Dependent, ...]]
"""The hooks of each event, in the order in which they run."""


class SplitManifests(NamedTuple):
    objects: list[Raw]
    hooks: list[Raw]


def split_hooks(objects: Sequence[Raw], chart: bool) -> SplitManifests:
    """Separates the Helm hooks from the other objects. Outside a chart, the hook annotation has no meaning."""
    parts = SplitManifests([], [])
    for obj in objects:
        is_hook = chart and annotation_values(obj, names.HOOK) and names.MOVED not in annotations_of(obj)
        (parts.hooks if is_hook else parts.objects).append(obj)
    return parts


def events_of(hook: Raw) -> frozenset[str]:
    """Returns the events of a Helm hook. An apply order, which only a patch can add, makes it a pre or post hook."""
    events, order = annotation_values(hook, names.HOOK), _patched_order(hook)
    events = frozenset(TEST if event in TEST_EVENTS else event for event in events)
    if order is None:
        return events
    moment = "pre" if order <= 0 else "post"
    fixed = (*DELETE_EVENTS, TEST)
    return frozenset(event if event in fixed else f"{moment}-{event.partition('-')[2]}" for event in events)


def weight_of(hook: Raw) -> int:
    """Returns the weight of a Helm hook. As in Helm, a weight that is not an integer counts as 0."""
    if (order := _patched_order(hook)) is not None:
        return order + (HOOK_WAVE if order <= 0 else -HOOK_WAVE)
    text = str(annotations_of(hook).get(names.HOOK_WEIGHT, ""))
    return int(text) if re.fullmatch(r"[+-]?[0-9]{1,18}", text) else 0


def _patched_order(hook: Raw) -> int | None:
    return AnnotationReader({name: str(text) for name, text in annotations_of(hook).items()}).order(names.APPLY_ORDER)


def read_hooks(
    parts: SplitManifests, events: Iterable[str], defaults: DependentDefaults, resources: ApiResources
) -> HooksByEvent:
    """Validates the hooks of these events. Each event is a set of its own, so two can use the same name."""
    by_event = {}
    for event in events:
        # Of two hooks with the same name, Helm replaces the first by the second.
        unique = {_identity(hook): hook for hook in parts.hooks if event in events_of(hook)}
        if not unique:
            continue
        validated = read_dependents(list(unique.values()), defaults, resources, [*parts.objects, *parts.hooks])
        by_event[event] = tuple(sorted(map(_as_hook, validated), key=_sort_key))
    return by_event


def read_objects(
    parts: SplitManifests, crds: Sequence[str], skip_crds: bool, defaults: DependentDefaults, resources: ApiResources
) -> tuple[Dependent, ...]:
    """Validates the regular objects. A skipped CRD is treated as moved, so that it is kept if it exists."""
    valid = read_dependents(parts.objects, defaults, resources, parts.hooks)
    if defaults.argo_order:
        valid = with_argo_order(valid)
    crd_keys = {Key(*CRD, "", name) for name in crds}
    return tuple(_as_chart_crd(obj, skip_crds) if obj.key in crd_keys else obj for obj in valid)


def _as_chart_crd(crd: Dependent, is_skipped: bool) -> Dependent:
    """Marks a CRD from the folder `crds`.

    A chart retires a kind by serving none of its versions. Nobody can check whether such a CRD has objects, so its
    deletion would wait forever. It is kept instead, as with Helm.
    """
    if not any(values_at(crd.body, "spec", "versions", "*", "served")):
        crd = crd._replace(delete=DeletePolicy.ORPHAN)
    return crd._replace(is_chart_crd=True, unmanaged=crd.unmanaged or is_skipped)


def _identity(hook: Raw) -> str:
    meta = hook["metadata"]
    return digest([hook.get("apiVersion"), hook.get("kind"), meta.get("namespace") or None, meta.get("name")])


def _as_hook(hook: Dependent) -> Dependent:
    """Sets the policies of a Helm hook. It is written with a create, which accepts more manifests than an apply.

    A CRD that is a Helm hook is never deleted, so it needs no finalizer.
    """
    return hook._replace(managed_types=(), tracks_result=hook.key[:2] in RUN_KINDS, update=UpdatePolicy.RECREATE)


def _sort_key(hook: Dependent) -> tuple[int, str, int, str]:
    key = hook.key
    return weight_of(hook.body), key.name, _KIND_RANK.get(key.kind, len(_KIND_RANK)), key.kind
