"""Defines the order in which the objects of a wave are applied and deleted."""

from collections.abc import Sequence
from enum import IntEnum
from typing import NamedTuple

from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import API_SERVICE, BINDING_KINDS, CRD, NAMESPACE, RBAC_GROUP, covers_kind
from hooks.component.model.status import Item, ManagedType

_VALIDATING = ("admissionregistration.k8s.io", "ValidatingWebhookConfiguration")
_MUTATING = ("admissionregistration.k8s.io", "MutatingWebhookConfiguration")
WEBHOOK_KINDS = frozenset({_VALIDATING, _MUTATING})
_CLASS_KINDS = (
    ("networking.k8s.io", "IngressClass"),
    ("node.k8s.io", "RuntimeClass"),
    ("scheduling.k8s.io", "PriorityClass"),
    ("storage.k8s.io", "CSIDriver"),
    ("storage.k8s.io", "StorageClass"),
)
_ROLE_KINDS = ((RBAC_GROUP, "ClusterRole"), (RBAC_GROUP, "Role"))
_BEFORE_PODS = (
    *(("", kind) for kind in ("ServiceAccount", "ResourceQuota", "LimitRange")),
    ("networking.k8s.io", "NetworkPolicy"),
    ("policy", "PodDisruptionBudget"),
)

# As with Helm. Kubernetes deletes a token whose account is missing, and a new webhook has no server yet.
_APPLY_PRIORITY = {
    NAMESPACE: -4,
    **dict.fromkeys((CRD, *_CLASS_KINDS, *_BEFORE_PODS, *_ROLE_KINDS), -3),
    **dict.fromkeys((("", "ConfigMap"), ("", "Secret"), *BINDING_KINDS), -2),
    **dict.fromkeys((("", "PersistentVolume"), ("", "PersistentVolumeClaim"), ("", "Service")), -1),
    **dict.fromkeys(WEBHOOK_KINDS, 1),
}
_DELETE_PRIORITY = {
    **dict.fromkeys((CRD, API_SERVICE), -1),
    **dict.fromkeys(WEBHOOK_KINDS, 1),
    **dict.fromkeys((("", "Service"), ("", "ConfigMap"), ("", "Secret")), 2),
    **dict.fromkeys((("", "ServiceAccount"), *_ROLE_KINDS, *BINDING_KINDS), 2),
    NAMESPACE: 3,
    **dict.fromkeys(_CLASS_KINDS, 4),
}


class WaveStage(IntEnum):
    """The parts of a wave. A stage starts when all objects of the earlier ones are ready."""

    REGULAR = 0
    API_SERVICES = 1
    """APIServices: their servers are regular objects."""
    INSTANCE = 2
    """Objects whose kind is defined by another object of the Component."""


class ApplyKey(NamedTuple):
    """Sorts objects for applying."""

    order: int
    stage: WaveStage
    priority: int


class DeleteKey(NamedTuple):
    """Sorts objects for deletion."""

    order: int
    regular: bool
    """False for instances of managed types, which are deleted first in their wave."""
    priority: int


def apply_key(dependent: Dependent, managed_types: Sequence[ManagedType]) -> ApplyKey:
    """Returns the sort key for applying. Objects with equal keys keep the order of the manifests."""
    group, kind, _, _ = dependent.key
    if covers_kind(managed_types, group, dependent.version, kind):
        stage = WaveStage.INSTANCE
    else:
        stage = WaveStage.API_SERVICES if (group, kind) == API_SERVICE else WaveStage.REGULAR
    return ApplyKey(dependent.apply_order, stage, _APPLY_PRIORITY.get((group, kind), 0))


def is_within_waves(dependent: Dependent, until: int | None) -> bool:
    """Says whether the object is in a wave up to `until`. As with Helm, CRDs from `crds` come before any Helm hook.

    So do Namespaces. If a Helm hook created its Namespace, the Component would not own it, and never delete it.
    """
    is_early = dependent.is_chart_crd or dependent.key[:2] == NAMESPACE
    return until is None or dependent.apply_order <= until or (is_early and dependent.apply_order <= 0)


def delete_key(item: Item, managed_types: Sequence[ManagedType]) -> DeleteKey:
    """Returns the sort key for deleting. Objects with equal keys keep their order."""
    instance = covers_kind(managed_types, item.group, item.version, item.kind)
    return DeleteKey(item.deleteOrder, not instance, _DELETE_PRIORITY.get((item.group, item.kind), 0))
