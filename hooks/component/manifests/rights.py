"""The RBAC objects of the Component operator."""

from __future__ import annotations

from hooks.component.sources import flux
from hooks.manifests import OperatorNames, metacontroller_rbac
from hooks.manifests.rbac import account_rbac
from hooks.meta.objects import Raw

_WATCHED = (("apps", ["deployments", "statefulsets", "daemonsets"]), ("batch", ["jobs"]))
"""Workloads of a Component. Their changes trigger a pass, so that it notices at once when they are ready."""
_REASON = "A Component can contain objects of any kind, and the webhooks read, write and delete them."


def hooks_rights(names: OperatorNames) -> list[Raw]:
    """Returns the webhooks' ServiceAccount with all rights, because the objects of a Component are of any kind."""
    everything = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
    account, role, binding = account_rbac(names, [everything])
    explained = {**role["metadata"], "annotations": {"kubernetes.io/description": _REASON}}
    return [account, {**role, "metadata": explained}, binding]


def metacontroller_rights(names: OperatorNames) -> list[Raw]:
    return metacontroller_rbac(names, (*_WATCHED, (flux.GROUP, [kind.plural for kind in flux.KINDS])))
