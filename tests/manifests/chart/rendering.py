"""Renders the chart with Helm's own engine, and defines the installations that the tests cover."""

from __future__ import annotations

import copy
import json
from collections.abc import Mapping
from functools import cache, reduce
from pathlib import Path
from types import MappingProxyType
from typing import Any

import helm_python
import pytest
import yaml

from hooks.aruba.kinds import discover
from tools.charts import CHART, NAMESPACE, Object, merge_values, render_chart

HOOKS_NAME = "aruba-cloud-operator-hooks"  # of the Deployment and of most other objects
PEM = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"


def nested(path: str, value: Any) -> Object:
    """Returns `{"a": {"b": value}}` for `a.b`."""
    for part in reversed(path.split(".")):
        value = {part: value}
    return value


def merged(*values: Object) -> Object:
    """Merges values as Helm merges several values files."""
    return reduce(merge_values, values)


def minimal_values_with(path: str, value: Any) -> Object:
    return merged(MINIMAL_VALUES, nested(path, value))


IMAGE = {"image": {"repository": "registry.example/team/aruba"}}
HOOK_TOKEN = {"hookAuth": {"token": {"existingSecret": "hook-token"}}}  # Metacontroller sends it to the webhooks
API_KEY = {"config": {"existingSecret": "aruba-keys"}}  # the API key of Aruba Cloud
TLS = {"tls": {"existingSecret": "hooks-tls", "ca": PEM}}
CLIENT_CERT = {"hookAuth": {"clientCertificate": {"existingSecret": "hook-client", "ca": {"configMap": "client-ca"}}}}
MINIMAL_VALUES = merged(IMAGE, HOOK_TOKEN, API_KEY)
"""The smallest set of values that the chart accepts."""


def vault(**more: Any) -> Object:
    """Returns the values of an installation that reads its credentials from Vault."""
    settings = {"address": "https://vault.example:8200", **more}
    return merged(IMAGE, HOOK_TOKEN, {"config": {"auth": {"mode": "multi", "multi": {"vault": settings}}}})


VAULT_ROLE_FROM_SECRETS = {
    "roleIdFrom": {"secretKeyRef": {"name": "vault-role", "key": "id"}},
    "roleSecretFrom": {"secretKeyRef": {"name": "vault-secret", "key": "secret"}},
}
OPTIONS_OFF = {
    "crds": {"enabled": False},
    "compositeControllers": {"enabled": False},
    "rbac": {"create": False, "aggregate": False},
    "serviceAccount": {"create": False, "name": "mine"},
    "networkPolicy": {"enabled": False},
    "podDisruptionBudget": {"enabled": False},
    "kubeStateMetrics": {"enabled": False},
    "admission": {name: {"enabled": False} for name in ("deletionProtection", "inUse", "cascadeOrphan", "names")},
}
OPTIONS_ON = {  # turns the optional settings on
    "admission": {"inUse": {"action": "Deny"}},
    "serviceMonitor": {"enabled": True, "labels": {"release": "prometheus"}},
    "metacontroller": {"serviceAccount": "metacontroller"},
    "networkPolicy": {
        "hooksFrom": [{"podSelector": {"matchLabels": {"app": "probe"}}}],
        "metricsFrom": [{"namespaceSelector": {"matchLabels": {"team": "monitoring"}}}],
    },
    "controller": {
        "replicas": 3,
        "priorityClassName": "system-cluster-critical",
        "nodeSelector": {"disk": "fast"},
        "tolerations": [{"key": "infra", "operator": "Exists"}],
        "affinity": {"nodeAffinity": {}},
        "podAnnotations": {"vault.hashicorp.com/agent-inject": "true"},
        "podLabels": {"team": "platform"},
        "extraEnv": [{"name": "TZ", "value": "UTC"}],
        "extraVolumes": [{"name": "more", "emptyDir": {}}],
        "extraVolumeMounts": [{"name": "more", "mountPath": "/more"}],
    },
    "image": {"pullSecrets": [{"name": "registry"}], "digest": f"sha256:{'a' * 64}"},
    "serviceAccount": {"annotations": {"who": "hooks"}},
    "settings": {"rate-limit": 20, "body-limit": 67108864, "drift-policy": "report", "listing-age": "10m"},
}
GO_CHART_VALUES = """
crds: {enabled: true}
config:
  gateway: https://api.arubacloud.com
  auth:
    idp: https://login.aruba.it/auth
    realm: cmp-new-apikey
    mode: single
    single: {clientId: cmp-key, clientSecret: not-a-secret}
    multi:
      setup: manual
      vault:
        address: http://vault:8200
        kvMount: kv
        rolePath: approle
        roleIdFrom: {secretKeyRef: {name: "", key: ""}}
        roleSecretFrom: {secretKeyRef: {name: "", key: ""}}
controller:
  manager:
    containerSecurityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    image: {repository: registry.example/team/aruba, tag: "0.1.0"}
    resources: {limits: {cpu: 500m, memory: 128Mi}, requests: {cpu: 10m, memory: 64Mi}}
  nodeSelector: {}
  podSecurityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  replicas: 1
  tolerations: []
  topologySpreadConstraints: []
kubernetesClusterDomain: cluster.local
metricsService: {type: ClusterIP}
serviceAccount: {annotations: {}, automount: true, create: true, name: ""}
vault: {enabled: false}
"""
"""A values file for the Go operator's chart (go-operator.md §3.5) with this operator's image."""
GO_CHART_VAULT_VALUES = {  # "multi" is that chart's mode with Vault
    "config": {
        "auth": {
            "mode": "multi",
            "single": {"clientId": "", "clientSecret": ""},
            "multi": {"vault": {"kvPrefix": "aruba", "roleNamespace": "platform", "roleId": "r", "roleSecret": "s"}},
        }
    }
}


def _modes() -> dict[str, Object]:
    go_chart = merged(yaml.safe_load(GO_CHART_VALUES), HOOK_TOKEN)
    direct = {"config": {"auth": {"single": {"clientId": "cmp-key", "clientSecret": "not-a-secret"}}}}
    return {
        "token": MINIMAL_VALUES,
        "keys in values": merged(IMAGE, HOOK_TOKEN, direct),
        "no authentication": merged(IMAGE, API_KEY, {"hookAuth": {"mode": "none"}}),
        "approle": vault(roleId="role", roleSecret="secret"),  # this and the next four differ in the login to Vault
        "approle from secrets": vault(**VAULT_ROLE_FROM_SECRETS, kvPrefix="aruba", roleNamespace="platform"),
        "approle existing": merged(vault(), API_KEY),
        "kubernetes": vault(auth="kubernetes", role="aruba", ca={"configMap": "vault-ca"}),
        "token file": vault(auth="token", tokenFile="/vault/secrets/token", ca={"secret": "vault-ca", "key": "ca.pem"}),
        "tls": merged(MINIMAL_VALUES, TLS),
        "client certificate": merged(IMAGE, API_KEY, TLS, CLIENT_CERT),
        "token and client certificate": merged(MINIMAL_VALUES, TLS, CLIENT_CERT, {"hookAuth": {"edition": 2}}),
        "existing config": merged(MINIMAL_VALUES, {"config": {"existingConfigMap": "aruba-config"}}),
        "options off": merged(MINIMAL_VALUES, OPTIONS_OFF),
        "options on": merged(MINIMAL_VALUES, TLS, CLIENT_CERT, OPTIONS_ON),
        "go chart": go_chart,
        "go chart with vault": merged(go_chart, GO_CHART_VAULT_VALUES),
        "groups": merged(MINIMAL_VALUES, {"kindGroups": list(discover().groups)}),
        "one replica": merged(MINIMAL_VALUES, {"controller": {"replicas": 1}}),
        "stopped": merged(MINIMAL_VALUES, {"controller": {"replicas": 0}}),
    }


INSTALLATIONS: Mapping[str, Object] = MappingProxyType(_modes())
"""The values of the installations that the tests cover, by name."""
QUICK_INSTALLATIONS = ("token", "options on", "approle", "go chart")
INSTALLATION_CASES = [
    name if name in QUICK_INSTALLATIONS else pytest.param(name, marks=pytest.mark.sweep) for name in INSTALLATIONS
]
"""Their names as the cases of a test. `make test` runs the quick ones, and `make sweep` the others."""


@cache
def _render_cached(values: str, namespace: str, name: str, chart: Path) -> Mapping[str, str]:
    return MappingProxyType(render_chart(json.loads(values), namespace, name, chart))


def render_files(values: Mapping[str, Any]) -> Mapping[str, str]:
    """Returns the text of each file. The same values are rendered only once."""
    return _render_cached(json.dumps(values, sort_keys=True), NAMESPACE, "aruba", CHART)


def render(
    values: Mapping[str, Any], namespace: str = NAMESPACE, name: str = "aruba", chart: Path = CHART
) -> list[Object]:
    """Returns all objects that are applied. The CRDs are shared between calls, so a test must not change them."""
    result: list[Object] = []
    for file, text in _render_cached(json.dumps(values, sort_keys=True), namespace, name, chart).items():
        if not file.endswith("NOTES.txt"):
            result += _read(text) if file.endswith("crds.yaml") else copy.deepcopy(_read(text))
    return result


@cache
def _read(text: str) -> list[Object]:
    return [item for item in yaml.load_all(text, yaml.CSafeLoader) if item is not None]


def notes(values: Mapping[str, Any]) -> str:
    return next(text for file, text in render_files(values).items() if file.endswith("NOTES.txt"))


def of_kind(kind: str, found: list[Object], name: str = "") -> list[Object]:
    return [item for item in found if item["kind"] == kind and name in ("", item["metadata"]["name"])]


def only(kind: str, found: list[Object], name: str = "") -> Object:
    (item,) = of_kind(kind, found, name)
    return item


def pod_spec(found: list[Object]) -> Object:
    return only("Deployment", found)["spec"]["template"]["spec"]


def render_error(values: Mapping[str, Any]) -> str:
    """Returns the chart's error message, or an empty text if it renders."""
    try:
        render_files(values)
    except helm_python.HelmError as error:
        return str(error)
    return ""
