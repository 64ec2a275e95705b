"""All values of the chart: path, default, schema and description.

`parts` generates values.yaml, values.schema.json and the README's table from them. The defaults come from `Settings`,
so the chart and the process always agree. The names are those of the Go operator's chart where it has the same value.
"""

from __future__ import annotations

from hooks.aruba.manifests.chart.settings import SETTINGS, UPSTREAM_ONLY
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.settings import Settings
from hooks.manifests.chart import Value
from hooks.manifests.metacontroller import METACONTROLLER
from hooks.manifests.values import (
    ACCOUNT,
    ALERTING,
    CALLERS,
    FLAG,
    KEY,
    NAME,
    NETWORK,
    TEXT,
    URL,
    image_and_names,
    one_of,
    pods,
)

_ARUBA = Settings()
_VAULT = "config.auth.multi.vault"
_RESOURCES = {"requests": {"cpu": "100m", "memory": "192Mi"}, "limits": {"memory": "512Mi"}}


def _from(path: str, what: str) -> tuple[Value, Value]:
    """Returns the two values that refer to a key in an existing Secret."""
    place = f"{path}.secretKeyRef"
    return (
        Value(f"{place}.name", "", NAME, f"existing Secret with {what}"),
        Value(f"{place}.key", "", KEY, "key in that Secret; required with `name`"),
    )


_CONFIG = (
    Value(
        "config.existingConfigMap",
        "",
        NAME,
        "existing ConfigMap with the settings; the chart then creates none and uses only the credentials below "
        "`config`",
    ),
    Value(
        "config.existingSecret",
        "",
        NAME,
        "existing Secret with `client-id` and `client-secret`, or `role-id` and `role-secret`; safer than credentials "
        "in the values",
    ),
    Value("config.gateway", _ARUBA.api_gateway, URL, "setting `api-gateway`: base URL of the Aruba Cloud API"),
    Value("config.auth.idp", _ARUBA.keycloak_url, URL, "setting `keycloak-url`: base URL of the identity provider"),
    Value("config.auth.realm", _ARUBA.realm_api, TEXT, "setting `realm-api`: realm of the identity provider"),
    Value(
        "config.auth.mode",
        "single",
        one_of("single", "multi"),
        "`single`: one API key for all tenants; `multi`: one for each tenant, from Vault",
    ),
    Value("config.auth.single.clientId", "", TEXT, "setting `client-id`; the chart stores it in a Secret"),
    Value("config.auth.single.clientSecret", "", TEXT, "setting `client-secret`; the chart stores it in a Secret"),
    Value(
        "config.auth.multi.setup",
        "manual",
        one_of("manual", "auto"),
        "must be `manual`, because this chart does not install Vault",
    ),
    Value(f"{_VAULT}.address", "", URL, "setting `vault-address`: URL of Vault; required with mode `multi`"),
    Value(
        f"{_VAULT}.auth",
        _ARUBA.vault_auth,
        one_of("approle", "kubernetes", "token"),
        "setting `vault-auth`: how the operator logs in to Vault",
    ),
    Value(f"{_VAULT}.role", "", TEXT, "setting `vault-role`: role in Vault; required with auth `kubernetes`"),
    Value(
        f"{_VAULT}.tokenFile",
        "",
        {"type": "string", "pattern": "^(/.*)?$"},
        "setting `vault-token-file`: file with a Vault token; required with auth `token`",
    ),
    Value(f"{_VAULT}.kvMount", _ARUBA.kv_mount, TEXT, "setting `kv-mount`: mount path of the KV secrets engine"),
    Value(f"{_VAULT}.kvPrefix", "", TEXT, "setting `kv-prefix`: path of the tenants' secrets below the mount path"),
    Value(f"{_VAULT}.rolePath", _ARUBA.role_path, TEXT, "setting `role-path`: mount path of the auth method"),
    Value(f"{_VAULT}.roleNamespace", "", TEXT, "setting `role-namespace`: Vault namespace"),
    Value(f"{_VAULT}.roleId", "", TEXT, "setting `role-id`; the chart stores it in a Secret"),
    Value(f"{_VAULT}.roleSecret", "", TEXT, "setting `role-secret`; the chart stores it in a Secret"),
    *_from(f"{_VAULT}.roleIdFrom", "the role_id; used instead of `roleId`"),
    *_from(f"{_VAULT}.roleSecretFrom", "the secret_id; used instead of `roleSecret`"),
    Value(
        f"{_VAULT}.ca.configMap", "", NAME, "ConfigMap with the CA of Vault's certificate, for setting `vault-ca-file`"
    ),
    Value(f"{_VAULT}.ca.secret", "", NAME, "Secret with that CA, instead of a ConfigMap"),
    Value(f"{_VAULT}.ca.key", "ca.crt", KEY, "key in that ConfigMap or Secret"),
    Value(
        "settings",
        {},
        {
            "type": "object",
            "additionalProperties": False,
            "properties": {key: {"type": ["string", "number", "boolean"], **more} for key, more in SETTINGS.items()},
        },
        "all other [settings](../../docs/reference/settings.md) by key, such as `tenant-policy: namespace`",
    ),
)

_AROUND = (
    *ACCOUNT,
    Value("rbac.aggregate", True, FLAG, "add the kinds to the cluster's default roles `view`, `edit` and `admin`"),
    Value(
        "rbac.userDataSecrets",
        {},
        {"type": "object", "additionalProperties": {"type": "array", "items": {"type": "string", "minLength": 1}}},
        "Secrets that the operator may read for `userDataFrom`, by Namespace, such as `shop: [web-init]`",
    ),
    *NETWORK,
    *ALERTING,
    Value(
        "kubeStateMetrics.enabled",
        True,
        FLAG,
        "create a ConfigMap that makes kube-state-metrics count objects by phase",
    ),
    Value(
        "admission.deletionProtection.enabled",
        True,
        FLAG,
        'the API server rejects the deletion of objects that `arubacloud.com/deletion-protection: "true"` protects',
    ),
    Value(
        "admission.inUse.enabled",
        True,
        FLAG,
        "the API server objects to the deletion of volumes and addresses that a server uses",
    ),
    Value(
        "admission.inUse.action",
        "Warn",
        one_of("Warn", "Deny"),
        "`Warn`: the deletion is accepted and waits for the server; `Deny`: it is rejected",
    ),
    Value(
        "admission.cascadeOrphan.enabled",
        True,
        FLAG,
        "the API server rejects `kubectl delete --cascade=orphan`, which would delete the dependents, too",
    ),
    Value(
        "admission.names.enabled",
        True,
        FLAG,
        "`kubectl apply` warns about names, tags and values that the cloud rejects",
    ),
    Value(
        "admission.connectionSecrets.enabled",
        True,
        FLAG,
        "with a group of kinds, the API server lets the operator write no other Secrets than connection Secrets",
    ),
    Value(
        "admission.tenants.enabled",
        False,
        FLAG,
        "the API server rejects tenants that the Namespace's annotation `arubacloud.com/tenants` does not list",
    ),
)

VALUES = (
    *image_and_names("aruba-cloud-operator"),
    Value("crds.enabled", True, FLAG, "install and upgrade the CRDs; they stay after `helm uninstall`"),
    Value(
        "kindGroups",
        [],
        {"type": "array", "items": {"enum": [*GROUPS, ""]}},
        "setting `kind-groups`: [further kinds](../../docs/how-to/install.md#groups-of-kinds), "
        f"any of {', '.join(f'`{group}`' for group in GROUPS)}. A new list replaces the old one",
    ),
    *(
        Value(
            f"enableGroups.{group}",
            False,
            FLAG,
            f"adds `{group}` to `kindGroups`, and leaves the other groups as they are",
        )
        for group in GROUPS
    ),
    *_CONFIG,
    *CALLERS,
    *METACONTROLLER,
    *pods(_RESOURCES, "they share the rate limit"),
    *_AROUND,
    *(Value(p, None, s, t, False) for p, s, t in UPSTREAM_ONLY),
)
