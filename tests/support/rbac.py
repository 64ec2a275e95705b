"""Roles and bindings for tests, and a check that the small Kubernetes API authorizes as a real API server does."""

from __future__ import annotations

import json

from tests.support.component.user import User
from tests.support.types import Object

GROUP = "rbac.authorization.k8s.io"
WRITE_VERBS = "get list create patch update delete"  # the verbs that the operator needs for an object


def bare_object(kind: str, name: str, namespace: str = "", api_version: str = "v1") -> Object:
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata}


def rule(resources: str, verbs: str = WRITE_VERBS, group: str = "") -> Object:
    return {"apiGroups": [group], "resources": resources.split(), "verbs": verbs.split()}


def role(name: str, namespace: str, *rules: Object) -> Object:
    """Returns a Role or, without a Namespace, a ClusterRole."""
    return bare_object("Role" if namespace else "ClusterRole", name, namespace, f"{GROUP}/v1") | {"rules": list(rules)}


def binding(account: str, namespace: str, cluster_role: str = "", kind: str = "ServiceAccount") -> Object:
    """Binds an account of the Namespace `default` to a ClusterRole, or else to the Role with the account's name."""
    return bare_object("RoleBinding" if namespace else "ClusterRoleBinding", account, namespace, f"{GROUP}/v1") | {
        "roleRef": {
            "apiGroup": GROUP,
            "kind": "ClusterRole" if cluster_role else "Role",
            "name": cluster_role or account,
        },
        "subjects": [{"kind": kind, "name": account, **({"namespace": "default"} if kind == "ServiceAccount" else {})}],
    }


def username(account: str, namespace: str = "default") -> str:
    return f"system:serviceaccount:{namespace}:{account}"


async def check_rbac_responses(user: User) -> None:
    """Compares the responses to a ServiceAccount's dry runs with those of Kubernetes. The Namespace `rbac` remains."""
    me, core, roles = username("probe"), "/api/v1/namespaces/rbac", f"/apis/{GROUP}/v1/namespaces/rbac"

    async def ask(method: str, path: str, body: Object | None = None) -> str:
        """Sends a dry run as the ServiceAccount. Returns the error, or an empty text if it is allowed."""
        media = "application/apply-patch+yaml" if method == "PATCH" else "application/json"
        headers, query = {"Impersonate-User": me, "Content-Type": media}, {"dryRun": "All", "fieldManager": "probe"}
        response = await user.client.request(
            method, path, content=body and json.dumps(body), headers=headers, params=query
        )
        return "" if response.is_success else f"{response.status_code} {response.json()['message']}"

    def refusal(subject: str, verb: str, resource: str, group: str = "", scope: str = 'in the namespace "rbac"') -> str:
        why = f'User "{me}" cannot {verb} resource "{resource}" in API group "{group}" {scope}'
        return f"403 {subject} is forbidden: {why}"

    async def granted() -> bool:
        return not await ask("GET", f"{core}/secrets/one") and not await ask("GET", f"{core}/services")

    rules = rule("configmaps", "patch"), rule("secrets", "get") | {"resourceNames": ["one"]}, rule("*", "create", GROUP)
    viewers = binding("system:serviceaccounts:default", "rbac", cluster_role="view", kind="Group")
    await user.apply(
        bare_object("Namespace", "rbac"), bare_object("ConfigMap", "one", "rbac"), bare_object("Secret", "one", "rbac")
    )
    await user.apply(role("probe", "rbac", *rules), binding("probe", "rbac"), viewers)
    await user.until(granted)

    assert not await ask("GET", "/apis")
    assert not await ask("GET", core)
    assert not await ask("PATCH", f"{core}/configmaps/one", bare_object("ConfigMap", "one"))
    assert not await ask("POST", f"{roles}/roles", role("less", "rbac", rules[0]))
    assert not await ask("POST", f"{roles}/rolebindings", binding("friend", "rbac", cluster_role="view"))
    everywhere = "at the cluster scope"
    answers = [
        await ask("GET", f"{core}/secrets/two"),
        await ask("GET", f"{core}/secrets"),
        await ask("GET", "/api/v1/configmaps"),
        await ask("GET", "/api/v1/namespaces/default"),
        await ask("GET", "/apis/no.example/v1/things"),
        await ask("DELETE", f"{core}/configmaps"),
        await ask("PUT", "/apis/apps/v1/namespaces/rbac/deployments/a/status"),
        await ask("PATCH", f"{core}/configmaps/two", bare_object("ConfigMap", "two")),
        await ask("POST", f"{roles}/rolebindings", binding("me", "rbac", cluster_role="missing")),
        await ask("POST", f"{roles}/roles", role("more", "rbac", rule("secrets configmaps", "get list"))),
    ]
    expected = [
        refusal('secrets "two"', "get", "secrets"),
        refusal("secrets", "list", "secrets"),
        refusal("configmaps", "list", "configmaps", scope=everywhere),
        refusal('namespaces "default"', "get", "namespaces", scope='in the namespace "default"'),
        refusal("things.no.example", "list", "things", "no.example", everywhere),
        refusal("configmaps", "deletecollection", "configmaps"),
        refusal('deployments.apps "a"', "update", "deployments/status", "apps"),
        refusal('configmaps "two"', "create", "configmaps"),
        f'404 rolebindings.{GROUP} "missing" not found',
        (
            f'403 roles.{GROUP} "more" is forbidden: user "{me}" (groups=["system:serviceaccounts" '
            '"system:serviceaccounts:default" "system:authenticated"]) is attempting to grant RBAC permissions not '
            'currently held:\n{APIGroups:[""], Resources:["secrets"], Verbs:["get" "list"]}'
        ),
    ]
    assert answers == expected, [response for response in answers if response not in expected]
    assert "not currently held" in await ask("POST", f"{roles}/rolebindings", binding("me", "rbac", "cluster-admin"))
