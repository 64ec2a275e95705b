"""Divides what a source has rendered into the objects that are kept in line, and the hooks of each event."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from hooks.component.engine.read.annotations import Annotations
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.digest import digest
from hooks.component.engine.read.validation import Defaults, read_dependents
from hooks.component.model import names
from hooks.component.model.faults import Fault
from hooks.component.model.helm import annotations_of, words
from hooks.component.model.kinds import CRD, RUNS
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Key
from hooks.meta.objects import Raw
from hooks.meta.resources import Resources

HOOK_WAVE = 101
"""Hooks without a weight come after the waves below -101, and before those above 101, as in SAP's operator."""
DELETE_EVENTS = ("pre-delete", "post-delete")
_KINDS = """PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget ServiceAccount Secret
ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleBinding
Role RoleBinding Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet
Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration"""
_RANK = {kind: rank for rank, kind in enumerate(_KINDS.split())}
"""Helm's order for hooks with the same weight and name. Other kinds follow by their name."""

Hooks = Mapping[str, tuple[Dependent, ...]]
"""The hooks of each event, in the order in which they run."""


class Divided(NamedTuple):
    objects: list[Raw]
    hooks: list[Raw]


def divided(objects: Sequence[Raw], chart: bool) -> Divided:
    """Only a chart has hooks. In other sources, the annotation means nothing."""
    parts = Divided([], [])
    for one in objects:
        hook = chart and words(one, names.HOOK) and names.MOVED not in annotations_of(one)
        (parts.hooks if hook else parts.objects).append(one)
    return parts


def events_of(hook: Raw) -> frozenset[str]:
    """An apply order, which only a patch can add, moves a hook before or behind the other objects."""
    events, order = words(hook, names.HOOK), _patched_order(hook)
    if order is None:
        return events
    moment = "pre" if order <= 0 else "post"
    return frozenset(one if one in DELETE_EVENTS else f"{moment}-{one.partition('-')[2]}" for one in events)


def weight_of(hook: Raw) -> int:
    """Helm takes a weight that is no whole number for 0."""
    if (order := _patched_order(hook)) is not None:
        return order + (HOOK_WAVE if order <= 0 else -HOOK_WAVE)
    text = str(annotations_of(hook).get(names.HOOK_WEIGHT, ""))
    return int(text) if re.fullmatch(r"[+-]?[0-9]{1,18}", text) else 0


def _patched_order(hook: Raw) -> int | None:
    return Annotations({name: str(text) for name, text in annotations_of(hook).items()}).order(names.APPLY_ORDER)


def read_hooks(parts: Divided, events: Iterable[str], defaults: Defaults, resources: Resources) -> Hooks | Fault:
    """Validates the hooks of these events. Each event is a set of its own, so two can use the same name."""
    found = {}
    for event in events:
        # Of two hooks with the same name, Helm replaces the first by the second.
        some = {_identity(one): one for one in parts.hooks if event in events_of(one)}
        if not some:
            continue
        read = read_dependents(list(some.values()), defaults, resources, [*parts.objects, *parts.hooks])
        if isinstance(read, Fault):
            return read
        found[event] = tuple(sorted(map(_as_step, read), key=_place))
    return found


def read_objects(
    parts: Divided, crds: Sequence[str], skip_crds: bool, defaults: Defaults, resources: Resources
) -> tuple[Dependent, ...] | Fault:
    """Validates the other objects. A skipped definition is given up like one that has moved, so that it stays."""
    read = read_dependents(parts.objects, defaults, resources, parts.hooks)
    if isinstance(read, Fault) or not crds:
        return read
    shared = {Key(*CRD, "", name) for name in crds}
    return tuple(one._replace(shared=True, moved=one.moved or skip_crds) if one.key in shared else one for one in read)


def _identity(hook: Raw) -> str:
    meta = hook["metadata"]
    return digest([hook.get("apiVersion"), hook.get("kind"), meta.get("namespace") or None, meta.get("name")])


def _as_step(hook: Dependent) -> Dependent:
    """A definition that is a hook is never deleted, so it needs no finalizer. A create accepts more than an apply."""
    return hook._replace(managed_types=(), held=hook.key[:2] in RUNS, update=UpdatePolicy.RECREATE)


def _place(hook: Dependent) -> tuple[int, str, int, str]:
    key = hook.key
    return weight_of(hook.body), key.name, _RANK.get(key.kind, len(_RANK)), key.kind
