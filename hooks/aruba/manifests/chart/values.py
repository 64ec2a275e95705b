"""All values of the chart: path, default, schema and description.

`files` generates values.yaml, values.schema.json and the README's table from them. The defaults come from `Settings`,
so the chart and the process always agree. The names are those of the Go operator's chart where it has the same value.
"""

from hooks.aruba.manifests.chart.settings import GO_CHART_VALUES, SETTINGS
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.settings import Settings
from hooks.manifests.chart_values import (
    ACCOUNT_VALUES,
    ALERTING_VALUES,
    AUTH_VALUES,
    KEY,
    NETWORK_VALUES,
    STRING,
    URL,
    flag_value,
    image_and_name_values,
    name_value,
    one_of,
    pod_values,
    text_value,
)
from hooks.manifests.chart_values_files import ChartValue
from hooks.manifests.metacontroller import METACONTROLLER_VALUES

_DEFAULTS = Settings()
_VAULT = "config.auth.multi.vault"
_RESOURCES = {"requests": {"cpu": "25m", "memory": "128Mi"}, "limits": {"memory": "512Mi"}}


def _secret_key_ref(path: str, content: str) -> tuple[ChartValue, ChartValue]:
    """Returns the two values that refer to a key in an existing Secret."""
    prefix = f"{path}.secretKeyRef"
    return (
        name_value(f"{prefix}.name", f"existing Secret with {content}"),
        ChartValue(f"{prefix}.key", "", KEY, "key in that Secret; required with `name`"),
    )


_CONFIG = (
    name_value(
        "config.existingConfigMap",
        "existing ConfigMap with the settings. The chart then creates no ConfigMap, and ignores all values "
        "below `config` except the credentials",
    ),
    name_value(
        "config.existingSecret",
        "existing Secret with `client-id` and `client-secret`, or `role-id` and `role-secret`; safer than credentials "
        "in the values",
    ),
    ChartValue("config.gateway", _DEFAULTS.api_gateway, URL, "setting `api-gateway`: base URL of the Aruba Cloud API"),
    ChartValue(
        "config.auth.idp", _DEFAULTS.keycloak_url, URL, "setting `keycloak-url`: base URL of the identity provider"
    ),
    ChartValue("config.auth.realm", _DEFAULTS.realm_api, STRING, "setting `realm-api`: realm of the identity provider"),
    ChartValue(
        "config.auth.mode",
        "single",
        one_of("single", "multi"),
        "`single`: one API key for all tenants; `multi`: each tenant has its own API key, which is read from Vault",
    ),
    text_value("config.auth.single.clientId", "setting `client-id`; the chart stores it in a Secret"),
    text_value("config.auth.single.clientSecret", "setting `client-secret`; the chart stores it in a Secret"),
    ChartValue(
        "config.auth.multi.setup",
        "manual",
        one_of("manual", "auto"),
        "must be `manual`, because this chart does not install Vault",
    ),
    ChartValue(f"{_VAULT}.address", "", URL, "setting `vault-address`: URL of Vault; required with mode `multi`"),
    ChartValue(
        f"{_VAULT}.auth",
        _DEFAULTS.vault_auth,
        one_of("approle", "kubernetes", "token"),
        "setting `vault-auth`: how the operator logs in to Vault",
    ),
    text_value(f"{_VAULT}.role", "setting `vault-role`: role in Vault; required with auth `kubernetes`"),
    ChartValue(
        f"{_VAULT}.tokenFile",
        "",
        {"type": "string", "pattern": "^(/.*)?$"},
        "setting `vault-token-file`: file with a Vault token; required with auth `token`",
    ),
    ChartValue(
        f"{_VAULT}.kvMount", _DEFAULTS.kv_mount, STRING, "setting `kv-mount`: mount path of the KV secrets engine"
    ),
    text_value(f"{_VAULT}.kvPrefix", "setting `kv-prefix`: path of the tenants' secrets below the mount path"),
    ChartValue(f"{_VAULT}.rolePath", _DEFAULTS.role_path, STRING, "setting `role-path`: mount path of the auth method"),
    text_value(f"{_VAULT}.roleNamespace", "setting `role-namespace`: Vault namespace"),
    text_value(f"{_VAULT}.roleId", "setting `role-id`; the chart stores it in a Secret"),
    text_value(f"{_VAULT}.roleSecret", "setting `role-secret`; the chart stores it in a Secret"),
    *_secret_key_ref(f"{_VAULT}.roleIdFrom", "the role_id; used instead of `roleId`"),
    *_secret_key_ref(f"{_VAULT}.roleSecretFrom", "the secret_id; used instead of `roleSecret`"),
    name_value(f"{_VAULT}.ca.configMap", "ConfigMap with the CA of Vault's certificate, for setting `vault-ca-file`"),
    name_value(f"{_VAULT}.ca.secret", "Secret with the CA of Vault's certificate, instead of a ConfigMap"),
    ChartValue(f"{_VAULT}.ca.key", "ca.crt", KEY, "key of the CA in its ConfigMap or Secret"),
    ChartValue(
        "settings",
        {},
        {
            "type": "object",
            "additionalProperties": False,
            "properties": {key: {"type": ["string", "number", "boolean"], **more} for key, more in SETTINGS.items()},
        },
        "all other [settings](../../docs/reference/settings.md) by key, such as `drift-policy: report`",
    ),
)

_CLUSTER_INTEGRATION = (
    *ACCOUNT_VALUES,
    flag_value(
        "rbac.aggregate",
        True,
        "add the kinds to the cluster's default role `view`, and create the ClusterRole `aruba-cloud-operator-edit`, "
        "which users need to write them",
    ),
    ChartValue(
        "rbac.userDataSecrets",
        {},
        {"type": "object", "additionalProperties": {"type": "array", "items": {"type": "string", "minLength": 1}}},
        "Secrets that the operator may read for `userDataFrom`, by Namespace, such as `shop: [web-init]`",
    ),
    *NETWORK_VALUES,
    *ALERTING_VALUES,
    flag_value(
        "kubeStateMetrics.enabled", True, "create a ConfigMap that makes kube-state-metrics count objects by phase"
    ),
    flag_value(
        "admission.deletionProtection.enabled",
        True,
        'the API server rejects the deletion of objects that `arubacloud.com/deletion-protection: "true"` protects',
    ),
    flag_value(
        "admission.inUse.enabled",
        True,
        "the API server warns about or rejects the deletion of volumes and addresses that a server uses, and warns "
        "that a deletion waits for a confirmation",
    ),
    # The default only warns. After a refusal, `kubectl delete -f` of a server with its volumes would delete the server,
    # and leave the volumes billed.
    ChartValue(
        "admission.inUse.action",
        "Warn",
        one_of("Warn", "Deny"),
        "`Warn`: the deletion is accepted and waits for the server; `Deny`: it is rejected",
    ),
    # The operator cannot honour `--cascade=orphan`, because the garbage collector often removes the finalizer `orphan`
    # before a pass sees it.
    flag_value(
        "admission.cascadeOrphan.enabled",
        True,
        "the API server rejects `kubectl delete --cascade=orphan`, because the operator would delete the "
        "object's children despite that flag",
    ),
    flag_value(
        "admission.names.enabled", True, "`kubectl apply` warns about names, tags and values that the cloud rejects"
    ),
    flag_value(
        "admission.connectionSecrets.enabled",
        True,
        "the API server prevents the operator from writing Secrets other than connection Secrets; applies "
        "only if additional kinds are enabled",
    ),
)

VALUES = (
    *image_and_name_values("aruba-cloud-operator"),
    flag_value("crds.enabled", True, "install and upgrade the CRDs; they are kept after `helm uninstall`"),
    ChartValue(
        "kindGroups",
        [],
        {"type": "array", "items": {"enum": [*GROUPS, ""]}},
        "setting `kind-groups`: [additional kinds](../../docs/operate/install.md#enable-more-kinds), any of "
        f"{', '.join(f'`{group}`' for group in GROUPS)}. A new list replaces the old one",
    ),
    *(
        flag_value(
            f"enableGroups.{group}", False, f"adds `{group}` to `kindGroups`, and leaves the other groups as they are"
        )
        for group in GROUPS
    ),
    *_CONFIG,
    *AUTH_VALUES,
    *METACONTROLLER_VALUES,
    *pod_values(_RESOURCES, "the replicas share the rate limit"),
    *_CLUSTER_INTEGRATION,
    *(ChartValue(p, None, s, t, False) for p, s, t in GO_CHART_VALUES),
)
