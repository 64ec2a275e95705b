"""Builds the minimal RBAC objects for Metacontroller and for the webhooks."""

from collections.abc import Iterable

from hooks.common.kube_types.objects import Raw
from hooks.manifests.names import OperatorNames

_RBAC = "rbac.authorization.k8s.io"
_READ = ["get", "list", "watch"]
TENANTS = "tenants"
"""The resource in RBAC rules whose names are the tenants in Vault. The API server has no such objects."""


def metacontroller_rbac(names: OperatorNames, watched: Iterable[tuple[str, list[str]]] = ()) -> list[Raw]:
    """Returns the ClusterRole that Metacontroller needs for these kinds. It can be bound or aggregated.

    `watched` contains the groups and plurals of further kinds whose changes trigger a pass.
    """
    group, plurals = names.group, list(names.plurals)
    rules = [
        rule(group, plurals, [*_READ, "update"]),
        rule(group, [f"{plural}/status" for plural in plurals], ["update"]),
        rule("metacontroller.k8s.io", ["decoratorcontrollers", "controllerrevisions"], _READ),
        # Metacontroller starts a controller only after it has added a finalizer to it (mc §3.7). To remove that
        # finalizer after the CRD, it checks that no APIService serves the kind.
        rule("metacontroller.k8s.io", ["compositecontrollers"], [*_READ, "patch"]),
        rule("apiregistration.k8s.io", ["apiservices"], ["get"]),
        rule("apiextensions.k8s.io", ["customresourcedefinitions"], _READ),
        rule("", ["namespaces"], _READ),
        rule("", ["events"], ["create", "patch"]),
        *(rule(other, resources, _READ) for other, resources in watched),
    ]
    return [cluster_role(names.metacontroller_role, rules, {names.aggregate_label: "true"})]


def metacontroller_secrets(names: OperatorNames) -> Raw:
    """Returns the ClusterRole for Secrets: Metacontroller watches all of them if a CompositeController names one."""
    name = f"{names.metacontroller_role}-secrets"
    return cluster_role(name, [rule("", ["secrets"], _READ)], {names.aggregate_label: "true"})


def webhooks_rbac(names: OperatorNames) -> list[Raw]:
    """Returns the webhooks' ServiceAccount, its ClusterRole and the binding.

    The webhooks read, patch and delete objects, read Namespaces, detect that a CRD is being deleted, and write Events.
    The admission policies require `adopt` and the use of tenants for their records.
    """
    group, plurals = names.group, list(names.plurals)
    crds = rule("apiextensions.k8s.io", ["customresourcedefinitions"], ["get"])
    rules = [
        rule(group, plurals, ["get", "list", "patch", "delete", "adopt"]),
        rule(group, [TENANTS], ["use"]),
        rule("", ["namespaces"], ["get"]),
        crds | {"resourceNames": [f"{plural}.{group}" for plural in plurals]},
        rule("", ["events"], ["create", "patch"]),
    ]
    if names.created:
        rules.append(rule(group, list(names.created), ["create"]))
    return account_rbac(names, rules)


def account_rbac(names: OperatorNames, rules: list[Raw]) -> list[Raw]:
    """Returns the webhooks' ServiceAccount, a ClusterRole with these rules and the binding."""
    name, namespace = names.service_account, names.namespace
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": namespace}}
    return [account, cluster_role(name, rules), _binding(name, namespace)]


def namespace_rbac(names: OperatorNames, namespace: str, name: str, rules: list[Raw]) -> list[Raw]:
    """Returns a Role with these rules, and its binding to the webhooks' ServiceAccount."""
    metadata = {"name": name, "namespace": namespace}
    role = {"apiGroup": _RBAC, "kind": "Role", "name": name}
    return [
        cluster_role(name, rules) | {"kind": "Role", "metadata": metadata},
        _binding(names.service_account, names.namespace)
        | {"kind": "RoleBinding", "metadata": metadata, "roleRef": role},
    ]


def rule(group: str, resources: list[str], verbs: list[str]) -> Raw:
    return {"apiGroups": [group], "resources": resources, "verbs": verbs}


def cluster_role(name: str, rules: list[Raw], labels: dict[str, str] | None = None) -> Raw:
    metadata: Raw = {"name": name, "labels": labels} if labels else {"name": name}
    return {"apiVersion": f"{_RBAC}/v1", "kind": "ClusterRole", "metadata": metadata, "rules": rules}


def _binding(account: str, namespace: str) -> Raw:
    return {
        "apiVersion": f"{_RBAC}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": account},
        "roleRef": {"apiGroup": _RBAC, "kind": "ClusterRole", "name": account},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": namespace}],
    }
