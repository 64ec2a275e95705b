"""Decides whether the writes of a wave can change the schema against which the API server validates an object.

Many operators install their own CRDs when they start, so a commit may bring a new field together with its first use.
"""

from collections.abc import Iterable

from hooks.common.kube_types.keys import Key
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.built_in_kinds import BUILT_IN_GROUPS
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import API_SERVICE, CONFIG_MAP, CRD, POD, RBAC_GROUP, SECRET, covers_kind, is_custom
from hooks.component.model.status import Item, Phase

_INSTALLER_GROUPS = frozenset({"apps", "batch", RBAC_GROUP})
"""The workloads that may install a CRD, and the permissions that they need for it."""
_INSTALLER_KINDS = frozenset({CRD, API_SERVICE, POD, CONFIG_MAP, SECRET})


def find_ready_crds(inventory: Iterable[Item]) -> list[Item]:
    """Returns the CRDs of the Component that are not being changed."""
    return [item for item in inventory if item.key[:2] == CRD and item.phase is Phase.READY]


def is_defined_by(dependent: Dependent, crds: Iterable[Item]) -> bool:
    group, kind = dependent.key[:2]
    return any(covers_kind(crd.managedTypes, group, dependent.version, kind) for crd in crds)


def has_final_schema(dependent: Dependent, ready_crds: Iterable[Item]) -> bool:
    """Says whether no write of the wave can change the object's schema."""
    return _is_built_in(dependent.key) or is_defined_by(dependent, ready_crds)


def may_change_schemas(key: Key, kinds: Kinds) -> bool:
    """Says whether a write of this object may lead to a new version of some CRD.

    A custom object may install anything, as a child Component does, unless it only describes an external resource.
    """
    if _is_built_in(key):
        return key.group in _INSTALLER_GROUPS or key[:2] in _INSTALLER_KINDS
    return not kinds[key[:2]].external


def _is_built_in(key: Key) -> bool:
    """Some groups below k8s.io come from CRDs, such as that of the Gateway API."""
    return key.group in BUILT_IN_GROUPS and not is_custom(key)
