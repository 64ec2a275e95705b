"""The RBAC objects of the Component operator."""

from collections.abc import Sequence

from hooks.common.kube_types.objects import Raw
from hooks.component.model.flux import APPLIED_KINDS
from hooks.component.model.resources import BLUEPRINT_VERSION, LEASES
from hooks.component.names import KEY_SECRET
from hooks.component.sources import flux
from hooks.manifests import OperatorNames, metacontroller_rbac
from hooks.manifests.rbac import account_rbac, namespace_rbac, rule

_WATCHED = (
    ("apps", ["deployments", "statefulsets", "daemonsets"]),
    ("batch", ["jobs"]),
    (LEASES.group, [LEASES.plural]),
)
"""The workloads of Components, and the Leases that show when one is deleted."""
_WILDCARD_REASON = "A Component can contain objects of any kind, and the webhooks read, write and delete them."


def operator_rbac(names: OperatorNames, namespaces: Sequence[str] = ()) -> list[Raw]:
    """Returns the webhooks' ServiceAccount with all permissions, because the objects of a Component are of any kind.

    With `namespaces`, it can reach such objects only as one of the ServiceAccounts in these Namespaces.
    """
    if namespaces:
        rules = narrow_rules(names)
        scopes = [(names.namespace, "key"), *((namespace, "components") for namespace in namespaces)]
        roles = (namespace_rbac(names, scope, f"{names.service_account}-{role}", rules[role]) for scope, role in scopes)
        return [*account_rbac(names, rules["cluster"]), *(item for pair in roles for item in pair)]
    everything = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
    account, role, binding = account_rbac(names, [everything])
    annotated = {**role["metadata"], "annotations": {"kubernetes.io/description": _WILDCARD_REASON}}
    return [account, {**role, "metadata": annotated}, binding]


def narrow_rules(names: OperatorNames) -> dict[str, list[Raw]]:
    """Returns the rules for the whole `cluster`, for the Namespace of the `key`, and for those with `components`."""
    return {
        "cluster": [
            # For the labels that wake a Component, and for the finalizers, which the takeover from SAP replaces.
            rule(names.group, list(names.plurals), ["get", "list", "patch"]),
            rule(names.group, [BLUEPRINT_VERSION.plural], ["get", "list", "create", "patch", "delete"]),
            rule(flux.GROUP, [kind.plural for kind in flux.KINDS], ["get"]),
            rule("", ["namespaces"], ["get"]),  # for the ID of the cluster, and to see that one is being deleted
            rule("apiextensions.k8s.io", ["customresourcedefinitions"], ["list"]),  # for the descriptions of kinds
            rule("arubacloud.com", ["*"], ["get", "list"]),  # to find what still needs a cloud object that is deleted
            rule("", ["events"], ["create", "patch"]),
        ],
        "key": [rule("", ["secrets"], ["get"]) | {"resourceNames": [KEY_SECRET]}, rule("", ["secrets"], ["create"])],
        "components": [
            rule("", ["serviceaccounts"], ["impersonate"]),
            # It writes only those with hooks and revisions.
            rule("", ["secrets"], ["get", "create", "update", "delete"]),
            rule("", ["configmaps"], ["get"]),
            # A takeover compares the Component with the Kustomization or HelmRelease that it replaces.
            *(rule(kind.group, [kind.plural], ["get", "list"]) for kind in APPLIED_KINDS.values()),
            # For the finalizer of a hook, when the deletion of the Namespace has removed the account's permissions.
            rule("batch", ["jobs"], ["get", "patch"]),
            rule("", ["pods"], ["get", "patch"]),
            rule(LEASES.group, [LEASES.plural], ["get", "list", "create", "patch", "delete"]),
        ],
    }


def metacontroller_watch_rbac(names: OperatorNames) -> list[Raw]:
    return metacontroller_rbac(names, (*_WATCHED, (flux.GROUP, [kind.plural for kind in flux.KINDS])))
