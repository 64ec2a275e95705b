"""All values of the chart: path, default, schema and description.

`parts` generates values.yaml, values.schema.json and the README's table from them. The defaults come from `Settings`,
so the chart and the process always agree. The names are those of the Go operator's chart where it has the same value.
"""

from __future__ import annotations

from hooks.aruba.manifests.chart.settings import SETTINGS, UPSTREAM_ONLY
from hooks.aruba.settings import Settings
from hooks.manifests import RESYNC_PERIOD
from hooks.manifests.chart import Value
from hooks.manifests.schema import Schema

_ARUBA = Settings()
_TEXT: Schema = {"type": "string"}
_NAME: Schema = {"type": "string", "pattern": r"^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?)?$"}
_KEY: Schema = {"type": "string", "pattern": r"^[-._a-zA-Z0-9]*$"}
_URL: Schema = {"type": "string", "pattern": r"^(https?://[^\s]+)?$"}
_FLAG: Schema = {"type": "boolean"}
_MAP: Schema = {"type": "object"}
_WORDS: Schema = {"type": "object", "additionalProperties": {"type": "string"}}
_LIST: Schema = {"type": "array", "items": {"type": "object"}}
_VAULT = "config.auth.multi.vault"
_POD = {
    "runAsNonRoot": True,
    "runAsUser": 65532,
    "runAsGroup": 65532,
    "fsGroup": 65532,
    "seccompProfile": {"type": "RuntimeDefault"},
}
_CONTAINER = {
    "allowPrivilegeEscalation": False,
    "readOnlyRootFilesystem": True,
    "runAsNonRoot": True,
    "capabilities": {"drop": ["ALL"]},
}
_RESOURCES = {"requests": {"cpu": "100m", "memory": "192Mi"}, "limits": {"memory": "512Mi"}}
_EVERYWHERE = "0.0.0.0"  # noqa: S104 - inside a Pod
_SAMPLE = "registry.example/team/aruba-cloud-operator"


def _whole(least: int, most: int) -> Schema:
    return {"type": "integer", "minimum": least, "maximum": most}


def _one_of(*words: str) -> Schema:
    return {"type": "string", "enum": list(words)}


def _from(path: str, what: str) -> tuple[Value, Value]:
    """Returns the two values that refer to a key in an existing Secret."""
    place = f"{path}.secretKeyRef"
    return (
        Value(f"{place}.name", "", _NAME, f"existing Secret with {what}"),
        Value(f"{place}.key", "", _KEY, "key in that Secret; required with `name`"),
    )


_IMAGE = (
    Value("image.repository", "", _TEXT, f"**Required.** Image that you built with `make image`, such as `{_SAMPLE}`"),
    Value("image.tag", "", _TEXT, "tag of the image; default: the chart's appVersion"),
    Value(
        "image.digest",
        "",
        {"type": "string", "pattern": "^(sha256:[0-9a-f]{64})?$"},
        "digest of the image, `sha256:…`; used instead of the tag",
    ),
    Value("image.pullPolicy", "IfNotPresent", _one_of("Always", "IfNotPresent", "Never"), "pull policy of the image"),
    Value("image.pullSecrets", [], _LIST, "Secrets for pulling the image, each as `{name: …}`"),
    Value("crds.enabled", True, _FLAG, "install and upgrade the nine CRDs; they stay after `helm uninstall`"),
    Value("nameOverride", "", _NAME, "name of the chart's objects; default: `aruba-cloud-operator-hooks`"),
    Value(
        "kubernetesClusterDomain",
        "",
        {"type": "string", "pattern": r"^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$"},
        "cluster domain, such as `cluster.local`, for the URL that Metacontroller calls; usually not needed",
    ),
)

_CONFIG = (
    Value(
        "config.existingConfigMap",
        "",
        _NAME,
        "existing ConfigMap with the settings; the chart then creates none and uses only the credentials below "
        "`config`",
    ),
    Value(
        "config.existingSecret",
        "",
        _NAME,
        "existing Secret with `client-id` and `client-secret`, or `role-id` and `role-secret`; safer than credentials "
        "in the values",
    ),
    Value("config.gateway", _ARUBA.api_gateway, _URL, "setting `api-gateway`: base URL of the Aruba Cloud API"),
    Value("config.auth.idp", _ARUBA.keycloak_url, _URL, "setting `keycloak-url`: base URL of the identity provider"),
    Value("config.auth.realm", _ARUBA.realm_api, _TEXT, "setting `realm-api`: realm of the identity provider"),
    Value(
        "config.auth.mode",
        "single",
        _one_of("single", "multi"),
        "`single`: one API key for all tenants; `multi`: one for each tenant, from Vault",
    ),
    Value("config.auth.single.clientId", "", _TEXT, "setting `client-id`; the chart stores it in a Secret"),
    Value("config.auth.single.clientSecret", "", _TEXT, "setting `client-secret`; the chart stores it in a Secret"),
    Value(
        "config.auth.multi.setup",
        "manual",
        _one_of("manual", "auto"),
        "must be `manual`, because this chart does not install Vault",
    ),
    Value(f"{_VAULT}.address", "", _URL, "setting `vault-address`: URL of Vault; required with mode `multi`"),
    Value(
        f"{_VAULT}.auth",
        _ARUBA.vault_auth,
        _one_of("approle", "kubernetes", "token"),
        "setting `vault-auth`: how the operator logs in to Vault",
    ),
    Value(f"{_VAULT}.role", "", _TEXT, "setting `vault-role`: role in Vault; required with auth `kubernetes`"),
    Value(
        f"{_VAULT}.tokenFile",
        "",
        {"type": "string", "pattern": "^(/.*)?$"},
        "setting `vault-token-file`: file with a Vault token; required with auth `token`",
    ),
    Value(f"{_VAULT}.kvMount", _ARUBA.kv_mount, _TEXT, "setting `kv-mount`: mount path of the KV secrets engine"),
    Value(f"{_VAULT}.kvPrefix", "", _TEXT, "setting `kv-prefix`: path of the tenants' secrets below the mount path"),
    Value(f"{_VAULT}.rolePath", _ARUBA.role_path, _TEXT, "setting `role-path`: mount path of the auth method"),
    Value(f"{_VAULT}.roleNamespace", "", _TEXT, "setting `role-namespace`: Vault namespace"),
    Value(f"{_VAULT}.roleId", "", _TEXT, "setting `role-id`; the chart stores it in a Secret"),
    Value(f"{_VAULT}.roleSecret", "", _TEXT, "setting `role-secret`; the chart stores it in a Secret"),
    *_from(f"{_VAULT}.roleIdFrom", "the role_id; used instead of `roleId`"),
    *_from(f"{_VAULT}.roleSecretFrom", "the secret_id; used instead of `roleSecret`"),
    Value(
        f"{_VAULT}.ca.configMap", "", _NAME, "ConfigMap with the CA of Vault's certificate, for setting `vault-ca-file`"
    ),
    Value(f"{_VAULT}.ca.secret", "", _NAME, "Secret with that CA, instead of a ConfigMap"),
    Value(f"{_VAULT}.ca.key", "ca.crt", _KEY, "key in that ConfigMap or Secret"),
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

_CALLERS = (
    Value(
        "hookAuth.mode",
        "",
        _one_of("", "none"),
        "`none`: the webhooks accept calls without authentication. If empty, a token or client certificates are "
        "**required**",
    ),
    Value(
        "hookAuth.token.existingSecret",
        "",
        _NAME,
        "Secret in the release's namespace with the bearer token that Metacontroller sends",
    ),
    Value("hookAuth.token.key", "token", {**_KEY, "minLength": 1}, "key in that Secret; it holds a single token"),
    Value(
        "hookAuth.token.acceptedKey",
        "",
        _KEY,
        "key in that Secret with all tokens that the webhooks accept, one per line; needed to replace a token",
    ),
    Value(
        "hookAuth.clientCertificate.existingSecret",
        "",
        _NAME,
        "Secret with Metacontroller's client certificate, `tls.crt` and `tls.key`; requires `tls.existingSecret`",
    ),
    Value("hookAuth.clientCertificate.ca.configMap", "", _NAME, "ConfigMap with the CA of the client certificate"),
    Value("hookAuth.clientCertificate.ca.secret", "", _NAME, "Secret with that CA, instead of a ConfigMap"),
    Value("hookAuth.clientCertificate.ca.key", "ca.crt", {**_KEY, "minLength": 1}, "key in that ConfigMap or Secret"),
    Value(
        "hookAuth.edition",
        "",
        {"type": ["string", "integer"], "pattern": r"^[-._a-zA-Z0-9]*$"},
        "any text; change it after you replace a token or certificate, so that Metacontroller reads the new one",
    ),
    Value(
        "tls.existingSecret",
        "",
        _NAME,
        "Secret with the webhooks' certificate, `tls.crt` and `tls.key`; enables TLS on port 8443",
    ),
    Value(
        "tls.ca", "", _TEXT, "CA of that certificate, in PEM, for Metacontroller; if empty, it trusts only public CAs"
    ),
    Value("metacontroller.namespace", "metacontroller", {**_NAME, "minLength": 1}, "Namespace of Metacontroller"),
    Value(
        "metacontroller.serviceAccount",
        "",
        _NAME,
        "ServiceAccount of Metacontroller, if the chart must grant it the necessary rights; usually it has them",
    ),
    Value(
        "compositeControllers.enabled",
        True,
        _FLAG,
        "create a CompositeController for each kind, so that Metacontroller calls the webhooks",
    ),
    Value(
        "compositeControllers.resyncPeriodSeconds",
        RESYNC_PERIOD,
        _whole(1, 1799),
        "seconds after which Metacontroller syncs an object again if nothing else triggered a sync",
    ),
)

_PODS = (
    Value("controller.replicas", 2, _whole(0, 1000), "number of Pods; they share the rate limit"),
    Value(
        "controller.host",
        _EVERYWHERE,
        {**_TEXT, "minLength": 1},
        "address that the webhooks listen on; `::` if the Pods have only IPv6",
    ),
    Value("controller.manager.resources", _RESOURCES, _MAP, "resource requests and limits of the container"),
    Value(
        "controller.manager.containerSecurityContext",
        _CONTAINER,
        _MAP,
        "security context of the container; the default satisfies Pod Security `restricted`",
    ),
    Value(
        "controller.podSecurityContext",
        _POD,
        _MAP,
        "security context of the Pods; the default satisfies Pod Security `restricted`",
    ),
    Value("controller.nodeSelector", {}, _WORDS, "node selector of the Pods"),
    Value("controller.tolerations", [], _LIST, "tolerations of the Pods"),
    Value("controller.affinity", {}, _MAP, "affinity of the Pods"),
    Value(
        "controller.topologySpreadConstraints",
        [],
        _LIST,
        "topology spread constraints of the Pods; default: on different nodes if possible",
    ),
    Value("controller.priorityClassName", "", _NAME, "priority class of the Pods"),
    Value("controller.podAnnotations", {}, _WORDS, "annotations of the Pods, for example for a Vault agent"),
    Value("controller.podLabels", {}, _WORDS, "additional labels of the Pods"),
    Value(
        "controller.extraEnv",
        [],
        _LIST,
        "additional environment variables; settings in the ConfigMap and Secrets override them",
    ),
    Value("controller.extraVolumes", [], _LIST, "additional volumes of the Pods"),
    Value("controller.extraVolumeMounts", [], _LIST, "additional volume mounts of the container"),
    Value(
        "podDisruptionBudget.enabled",
        True,
        _FLAG,
        "create a PodDisruptionBudget, so that only one Pod is evicted at a time",
    ),
)

_AROUND = (
    Value("serviceAccount.create", True, _FLAG, "create the operator's ServiceAccount"),
    Value(
        "serviceAccount.name",
        "",
        _NAME,
        "name of the ServiceAccount; default: the name of the chart's objects, or `default` if `create` is false",
    ),
    Value("serviceAccount.annotations", {}, _WORDS, "annotations of the ServiceAccount"),
    Value(
        "serviceAccount.automount",
        True,
        _FLAG,
        "mount the ServiceAccount's token; the operator needs it to call the Kubernetes API",
    ),
    Value(
        "rbac.create",
        True,
        _FLAG,
        "create the ClusterRoles of the operator and of Metacontroller, and bind the operator's",
    ),
    Value("rbac.aggregate", True, _FLAG, "add the kinds to the cluster's default roles `view`, `edit` and `admin`"),
    Value(
        "networkPolicy.enabled",
        True,
        _FLAG,
        "create a NetworkPolicy that allows webhook calls only from Metacontroller's Namespace",
    ),
    Value("networkPolicy.hooksFrom", [], _LIST, "additional NetworkPolicy peers that may call the webhooks"),
    Value(
        "networkPolicy.metricsFrom",
        [],
        _LIST,
        "NetworkPolicy peers that may read metrics and health; if empty, only the kubelet's probes get through",
    ),
    Value(
        "metricsService.type",
        "ClusterIP",
        _one_of("ClusterIP", "NodePort", "LoadBalancer"),
        "type of the Service for metrics",
    ),
    Value("serviceMonitor.enabled", False, _FLAG, "create a ServiceMonitor for the Prometheus operator"),
    Value("serviceMonitor.interval", "30s", _TEXT, "scrape interval"),
    Value(
        "serviceMonitor.labels",
        {},
        _WORDS,
        "additional labels of the ServiceMonitor, if your Prometheus selects by label",
    ),
    Value(
        "kubeStateMetrics.enabled",
        True,
        _FLAG,
        "create a ConfigMap that makes kube-state-metrics count objects by phase",
    ),
    Value(
        "admission.deletionProtection.enabled",
        True,
        _FLAG,
        'the API server rejects the deletion of objects that `arubacloud.com/deletion-protection: "true"` protects',
    ),
    Value(
        "admission.inUse.enabled",
        True,
        _FLAG,
        "the API server rejects the deletion of volumes and addresses that a server uses",
    ),
    Value(
        "admission.cascadeOrphan.enabled",
        True,
        _FLAG,
        "the API server rejects `kubectl delete --cascade=orphan`, which would delete the dependents, too",
    ),
    Value(
        "admission.tenants.enabled",
        False,
        _FLAG,
        "the API server rejects tenants that the Namespace's annotation `arubacloud.com/tenants` does not list",
    ),
)

VALUES = (*_IMAGE, *_CONFIG, *_CALLERS, *_PODS, *_AROUND, *(Value(p, None, s, t, False) for p, s, t in UPSTREAM_ONLY))
