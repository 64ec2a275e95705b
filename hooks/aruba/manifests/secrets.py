"""The permissions for passwords and connection Secrets. They apply only in a Namespace that binds the ClusterRole."""

from hooks.aruba.model.marks import CONNECTION, PASSWORD, SECRETS_ROLE
from hooks.aruba.model.phases import GROUP
from hooks.common.kube_types.objects import Raw
from hooks.manifests.access import policy_with_binding
from hooks.manifests.rbac import cluster_role, rule

POLICY = f"connection-secrets.{GROUP}"


def secrets_role() -> Raw:
    return cluster_role(SECRETS_ROLE, [rule("", ["secrets"], ["get", "create", "patch", "delete"])])


def secrets_policy(is_operator: str) -> list[Raw]:
    """Returns the admission policy and its binding. `is_operator` is a CEL condition on the request.

    RBAC cannot limit a permission to one type, and with `create` the webhooks could get any ServiceAccount's token.
    """
    writes = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE", "DELETE"]}
    spec = {
        "failurePolicy": "Fail",
        "matchConstraints": {"resourceRules": [writes | {"resources": ["secrets"]}]},
        "matchConditions": [{"name": "by-the-hooks", "expression": is_operator}],
        "validations": [
            {
                "expression": f"{secret} == null || (has({secret}.type) && {secret}.type in {types})",
                "reason": "Forbidden",
                "message": f"the Aruba operator may write only Secrets of the type {CONNECTION}, and create passwords",
            }
            for secret, types in (("object", [CONNECTION, PASSWORD]), ("oldObject", [CONNECTION]))
        ],
    }
    return policy_with_binding(POLICY, spec)
