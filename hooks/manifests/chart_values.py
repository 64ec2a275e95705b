"""The values that the charts of all operators have. The shared templates read them."""

from collections.abc import Callable

from hooks.common.kube_types.objects import Raw
from hooks.manifests.chart_values_files import ChartValue
from hooks.manifests.controllers import RESYNC_PERIOD
from hooks.manifests.schema import Schema

STRING: Schema = {"type": "string"}
NAME: Schema = {"type": "string", "pattern": r"^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?)?$"}
KEY: Schema = {"type": "string", "pattern": r"^[-._a-zA-Z0-9]*$"}
URL: Schema = {"type": "string", "pattern": r"^(https?://[^\s]+)?$"}
BOOLEAN: Schema = {"type": "boolean"}
_MAP: Schema = {"type": "object"}
STRING_MAP: Schema = {"type": "object", "additionalProperties": {"type": "string"}}
_LIST: Schema = {"type": "array", "items": {"type": "object"}}
_POD_SECURITY = {
    "runAsNonRoot": True,
    "runAsUser": 65532,
    "runAsGroup": 65532,
    "fsGroup": 65532,
    "seccompProfile": {"type": "RuntimeDefault"},
}
_CONTAINER_SECURITY = {
    "allowPrivilegeEscalation": False,
    "readOnlyRootFilesystem": True,
    "runAsNonRoot": True,
    "capabilities": {"drop": ["ALL"]},
}
_ALL_INTERFACES = "0.0.0.0"  # noqa: S104 - inside a Pod


def integer(minimum: int, maximum: int) -> Schema:
    return {"type": "integer", "minimum": minimum, "maximum": maximum}


def one_of(*choices: str) -> Schema:
    return {"type": "string", "enum": list(choices)}


def flag_value(path: str, default: bool, description: str) -> ChartValue:
    return ChartValue(path, default, BOOLEAN, description)


def _empty_value(schema: Schema, empty: Callable[[], object]) -> Callable[[str, str], ChartValue]:
    """Returns a function that declares a value which is empty by default, from its path and its description."""
    return lambda path, description: ChartValue(path, empty(), schema, description)


name_value, text_value = _empty_value(NAME, str), _empty_value(STRING, str)
list_value, text_map_value = _empty_value(_LIST, list), _empty_value(STRING_MAP, dict)


def probe_values(section: str, subject: str) -> tuple[ChartValue, ...]:
    """The defaults are in the templates, so that `helm upgrade --reuse-values` from an older chart gets them too."""
    return tuple(
        ChartValue(f"{section}.{kind}Probe", {}, _MAP, f"fields that override {subject} {kind} probe{note}")
        for kind, note in (
            ("startup", ", such as `{failureThreshold: 240}`; the default probe allows ten minutes"),
            ("liveness", ""),
            ("readiness", ""),
        )
    )


def image_and_name_values(chart: str) -> tuple[ChartValue, ...]:
    sample = f"registry.example/team/{chart}"
    return (
        flag_value(
            "enabled",
            True,
            "has no effect in this chart; a parent chart can use it as the `condition` of its dependency",
        ),
        text_value(
            "image.registry",
            "registry of the image, if `repository` does not name one. For a released chart, set it to pull the "
            "image from a mirror. `global.imageRegistry` overrides this value",
        ),
        text_value(
            "image.repository",
            f"image that you built with `make image`, such as `{sample}`. **Required**, unless the chart is from a "
            "release. A released chart defaults to the image in the annotation `image` of its Chart.yaml",
        ),
        text_value(
            "image.tag",
            "tag of the image; default: the chart's appVersion. If `repository` is empty too, a released chart "
            "uses the digest of its own image",
        ),
        ChartValue(
            "image.digest",
            "",
            {"type": "string", "pattern": "^(sha256:[0-9a-f]{64})?$"},
            "digest of the image, `sha256:…`; used instead of the tag. If `repository` is empty, the digest or "
            "the tag selects a version in the repository of the released image",
        ),
        ChartValue(
            "image.pullPolicy", "IfNotPresent", one_of("Always", "IfNotPresent", "Never"), "pull policy of the image"
        ),
        list_value(
            "image.pullSecrets", "Secrets for pulling the image, each as `{name: …}`; adds to `global.imagePullSecrets`"
        ),
        name_value("nameOverride", f"name of the chart's objects; default: `{chart}-hooks`"),
        name_value("fullnameOverride", "name of the chart's objects; takes precedence over `nameOverride`"),
        text_map_value("commonLabels", "additional labels of all objects, except CRDs and `extraObjects`"),
        ChartValue(
            "extraObjects",
            [],
            {"type": "array", "items": {"type": ["object", "string"]}},
            "additional manifests, as objects or strings; they may contain templates",
        ),
        ChartValue(
            "kubernetesClusterDomain",
            "",
            {"type": "string", "pattern": r"^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$"},
            "cluster domain, such as `cluster.local`, for the URL that Metacontroller calls; usually not needed",
        ),
    )


AUTH_VALUES = (
    ChartValue(
        "hookAuth.mode",
        "",
        one_of("", "none"),
        "`none`: the webhooks accept calls without authentication. If empty, a token or client certificates are "
        "**required**",
    ),
    name_value(
        "hookAuth.token.existingSecret",
        "Secret in the release's namespace with the bearer token that Metacontroller sends",
    ),
    ChartValue(
        "hookAuth.token.key",
        "token",
        {**KEY, "minLength": 1},
        "key in `existingSecret` that holds the single token that Metacontroller sends",
    ),
    ChartValue(
        "hookAuth.token.acceptedKey",
        "",
        KEY,
        "key in `existingSecret` with all tokens that the webhooks accept, one per line; needed to replace a token",
    ),
    name_value(
        "hookAuth.clientCertificate.existingSecret",
        "Secret with Metacontroller's client certificate, `tls.crt` and `tls.key`; requires `tls.existingSecret`",
    ),
    name_value("hookAuth.clientCertificate.ca.configMap", "ConfigMap with the CA of the client certificate"),
    name_value(
        "hookAuth.clientCertificate.ca.secret", "Secret with the CA of the client certificate, instead of a ConfigMap"
    ),
    ChartValue(
        "hookAuth.clientCertificate.ca.key",
        "ca.crt",
        {**KEY, "minLength": 1},
        "key of the CA in its ConfigMap or Secret",
    ),
    ChartValue(
        "hookAuth.edition",
        "",
        {"type": ["string", "integer"], "pattern": r"^[-._a-zA-Z0-9]*$"},
        "any string; change it after you replace a token or certificate, so that Metacontroller reads the Secret again",
    ),
    name_value(
        "tls.existingSecret", "Secret with the webhooks' certificate, `tls.crt` and `tls.key`; enables TLS on port 8443"
    ),
    text_value("tls.ca", "CA of the webhooks' certificate, in PEM; if empty, Metacontroller trusts only public CAs"),
    flag_value("tls.certManager.enabled", False, "get the webhooks' certificate from cert-manager; requires `tls.ca`"),
    name_value("tls.certManager.issuerRef.name", "name of the issuer that signs the webhooks' certificate"),
    ChartValue("tls.certManager.issuerRef.kind", "Issuer", STRING, "kind of the issuer, such as `ClusterIssuer`"),
    ChartValue("tls.certManager.issuerRef.group", "cert-manager.io", STRING, "API group of the issuer"),
    flag_value(
        "compositeControllers.enabled",
        True,
        "create a CompositeController for each kind, so that Metacontroller calls the webhooks",
    ),
    ChartValue(
        "compositeControllers.resyncPeriodSeconds",
        RESYNC_PERIOD,
        integer(1, 1799),
        "seconds between periodic syncs of an object; does not apply to kinds with an interval in their spec",
    ),
)


def pod_values(resources: Raw, replicas_note: str) -> tuple[ChartValue, ...]:
    return (
        ChartValue("controller.replicas", 2, integer(0, 1000), f"number of Pods; {replicas_note}"),
        ChartValue(
            "controller.host",
            _ALL_INTERFACES,
            {**STRING, "minLength": 1},
            "address that the webhooks listen on; `::` if the Pods have only IPv6",
        ),
        ChartValue("controller.manager.resources", resources, _MAP, "resource requests and limits of the container"),
        ChartValue(
            "controller.manager.containerSecurityContext",
            _CONTAINER_SECURITY,
            _MAP,
            "security context of the container; the default satisfies Pod Security `restricted`",
        ),
        ChartValue(
            "controller.podSecurityContext",
            _POD_SECURITY,
            _MAP,
            "security context of the Pods; the default satisfies Pod Security `restricted`",
        ),
        *probe_values("controller", "the container's"),
        text_map_value("controller.nodeSelector", "node selector of the Pods"),
        list_value("controller.tolerations", "tolerations of the Pods"),
        ChartValue("controller.affinity", {}, _MAP, "affinity of the Pods"),
        list_value(
            "controller.topologySpreadConstraints",
            "topology spread constraints of the Pods; default: on different nodes if possible",
        ),
        name_value("controller.priorityClassName", "priority class of the Pods"),
        name_value("controller.runtimeClassName", "runtime class of the Pods"),
        ChartValue("controller.dnsPolicy", "", one_of("", "ClusterFirst", "Default", "None"), "DNS policy of the Pods"),
        ChartValue("controller.dnsConfig", {}, _MAP, "DNS configuration of the Pods"),
        list_value("controller.hostAliases", "additional entries in /etc/hosts of the Pods"),
        ChartValue("controller.revisionHistoryLimit", 10, integer(0, 1000), "number of old ReplicaSets to retain"),
        text_map_value("controller.deploymentAnnotations", "annotations of the Deployment"),
        text_map_value("controller.podAnnotations", "annotations of the Pods, for example for a Vault agent"),
        text_map_value("controller.podLabels", "additional labels of the Pods"),
        list_value(
            "controller.extraEnv",
            "additional environment variables; settings in the ConfigMap and Secrets override them",
        ),
        list_value("controller.extraVolumes", "additional volumes of the Pods"),
        list_value("controller.extraVolumeMounts", "additional volume mounts of the container"),
        flag_value(
            "podDisruptionBudget.enabled",
            True,
            "create a PodDisruptionBudget, so that only one Pod is evicted at a time",
        ),
    )


ACCOUNT_VALUES = (
    flag_value("serviceAccount.create", True, "create the operator's ServiceAccount"),
    name_value(
        "serviceAccount.name",
        "name of the ServiceAccount; default: the name of the chart's objects, or `default` if `create` is false",
    ),
    text_map_value("serviceAccount.annotations", "annotations of the ServiceAccount"),
    flag_value(
        "serviceAccount.automount",
        True,
        "mount the ServiceAccount's token; the operator needs it to call the Kubernetes API",
    ),
    flag_value(
        "rbac.create",
        True,
        "create the ClusterRoles for the operator and for Metacontroller, and bind the operator's ClusterRole "
        "to its ServiceAccount",
    ),
)

NETWORK_VALUES = (
    flag_value(
        "networkPolicy.enabled",
        True,
        "create a NetworkPolicy that allows webhook calls only from Metacontroller's Namespace",
    ),
    list_value("networkPolicy.hooksFrom", "additional NetworkPolicy peers that may call the webhooks"),
    list_value(
        "networkPolicy.metricsFrom",
        "NetworkPolicy peers that may read metrics and health; if empty, only the kubelet's probes get through",
    ),
    ChartValue(
        "metricsService.type",
        "ClusterIP",
        one_of("ClusterIP", "NodePort", "LoadBalancer"),
        "type of the Service for metrics",
    ),
    flag_value("serviceMonitor.enabled", False, "create a ServiceMonitor for the Prometheus operator"),
    ChartValue("serviceMonitor.interval", "30s", STRING, "scrape interval"),
    text_map_value(
        "serviceMonitor.labels", "additional labels of the ServiceMonitor, if your Prometheus selects by label"
    ),
)

ALERTING_VALUES = (
    flag_value("prometheusRule.enabled", False, "create a PrometheusRule with the alerts"),
    text_map_value("prometheusRule.labels", "additional labels of the PrometheusRule"),
    ChartValue(
        "prometheusRule.docsURL",
        "",
        URL,
        "URL at which you publish this project's `docs` folder; the `runbook_url` of each alert then links there",
    ),
    flag_value("dashboard.enabled", False, "create a ConfigMap with the dashboard for Grafana"),
    ChartValue(
        "dashboard.labels", {"grafana_dashboard": "1"}, STRING_MAP, "labels by which Grafana finds that ConfigMap"
    ),
)
