"""The chart applies the same CRDs, controllers and rights as the installation without Helm."""

from __future__ import annotations

import tomllib

import pytest
import yaml

from hooks.aruba.manifests.chart.files import kube_state_metrics
from hooks.aruba.names import operator_names
from hooks.manifests import composite_controllers, metacontroller_rbac, metacontroller_secrets, webhooks_rbac
from hooks.manifests.chart_templates import KEEP_ANNOTATION
from hooks.manifests.controllers import SecretLocation, WebhookAuth
from tests.manifests.chart.rendering import (
    HOOKS_NAME,
    INSTALLATION_CASES,
    INSTALLATIONS,
    MINIMAL_VALUES,
    PEM,
    minimal_values_with,
    of_kind,
    only,
    render,
)
from tools.charts import NAMESPACE, REPO_ROOT

BEARER = SecretLocation(NAMESPACE, "hook-token", "token")
CLIENT_SECRET = SecretLocation(NAMESPACE, "hook-client")
HTTP, HTTPS = (f"{scheme}://{HOOKS_NAME}.{NAMESPACE}.svc:{port}" for scheme, port in (("http", 8080), ("https", 8443)))


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(  # `edition` is a text in the URLs that makes Metacontroller read its Secrets again
    ("installation_name", "base_url", "auth"),
    [
        ("token", HTTP, WebhookAuth(bearer=BEARER)),
        ("no authentication", HTTP, WebhookAuth()),
        ("tls", HTTPS, WebhookAuth(ca=PEM, bearer=BEARER)),
        ("client certificate", HTTPS, WebhookAuth(ca=PEM, client=CLIENT_SECRET)),
        ("token and client certificate", HTTPS, WebhookAuth(ca=PEM, bearer=BEARER, client=CLIENT_SECRET, edition="2")),
        # The values of an installation of the Go operator's chart.
        ("go chart", f"http://{HOOKS_NAME}.{NAMESPACE}.svc.cluster.local:8080", WebhookAuth(bearer=BEARER)),
    ],
)
def test_the_controllers_are_the_generated_ones(catalog, installation_name, base_url, auth):
    found = of_kind("CompositeController", render(INSTALLATIONS[installation_name]))  # named sets of values
    expected = composite_controllers(operator_names(catalog, base_url), auth=auth)
    for item in found:
        assert item["metadata"].pop("labels")["app.kubernetes.io/managed-by"] == "Helm"
        assert item["metadata"].pop("annotations") == {"helm.sh/resource-policy": "keep"}
    assert found == expected


@pytest.mark.sweep
@pytest.mark.core
def test_the_resync_period_can_be_set(catalog):
    found = of_kind("CompositeController", render(minimal_values_with("compositeControllers.resyncPeriodSeconds", 600)))
    assert [item["spec"]["resyncPeriodSeconds"] for item in found] == [600] * len(list(catalog))


@pytest.mark.sweep
def test_the_crds_are_the_generated_ones(catalog):
    found = of_kind("CustomResourceDefinition", render(MINIMAL_VALUES))
    for kind in catalog:
        committed = yaml.safe_load((REPO_ROOT / "crds" / f"{kind.names.plural}.yaml").read_text())
        item = only("CustomResourceDefinition", found, committed["metadata"]["name"])
        item["metadata"]["annotations"].pop("arubacloud.com/restrictions", None)
        annotations = committed["metadata"]["annotations"] | KEEP_ANNOTATION  # helm.sh/resource-policy: keep
        assert item == {**committed, "metadata": {**committed["metadata"], "annotations": annotations}}
    assert len(found) == len(list(catalog))


def roles(found):
    return {item["metadata"]["name"]: item["rules"] for item in of_kind("ClusterRole", found)}


def test_the_roles_are_the_generated_ones(catalog):
    found = roles(render(MINIMAL_VALUES))
    account, webhooks_role, binding = webhooks_rbac(operator_names(catalog))
    (metacontroller_role,) = metacontroller_rbac(operator_names(catalog))
    for expected in (webhooks_role, metacontroller_role, metacontroller_secrets(operator_names(catalog))):
        assert found[expected["metadata"]["name"]] == expected["rules"]
    created = only("ClusterRoleBinding", render(MINIMAL_VALUES))
    assert created["roleRef"] == binding["roleRef"]
    assert created["subjects"] == binding["subjects"]
    assert only("ServiceAccount", render(MINIMAL_VALUES))["metadata"]["name"] == account["metadata"]["name"]


def test_metacontroller_reads_secrets_only_if_a_composite_controller_names_a_secret():
    assert "aruba-cloud-operator-metacontroller-secrets" not in roles(render(INSTALLATIONS["no authentication"]))
    assert "aruba-cloud-operator-metacontroller-secrets" in roles(render(INSTALLATIONS["client certificate"]))


@pytest.mark.parametrize("installation_name", INSTALLATION_CASES)
def test_no_role_has_wildcards_and_the_webhooks_cannot_read_secrets(installation_name):
    for item in of_kind("ClusterRole", render(INSTALLATIONS[installation_name])):
        words = {word for rule in item["rules"] for words in rule.values() for word in words}
        assert "*" not in words
        if not item["metadata"]["name"].endswith("-secrets"):
            assert not words & {"secrets", "configmaps"}, item["metadata"]["name"]


def test_only_the_role_view_includes_the_operators_kinds(catalog):
    found = {item["metadata"]["name"]: item for item in of_kind("ClusterRole", render(MINIMAL_VALUES))}
    plurals = {kind.names.plural for kind in catalog}
    for role, labels in (("view", {"view"}), ("edit", set())):
        item = found[f"aruba-cloud-operator-{role}"]
        aggregated = {key.rpartition("-to-")[2] for key in item["metadata"]["labels"] if "aggregate-to" in key}
        assert aggregated == labels
        permissions = {(name, verb) for rule in item["rules"] for name in rule["resources"] for verb in rule["verbs"]}
        assert {name for name, verb in permissions if verb == "list" and "/" not in name} == plurals
        assert {name for name, verb in permissions if verb == "delete"} == (plurals if role == "edit" else set())
        assert not [name for name, verb in permissions if "/status" in name and verb not in ("get", "list", "watch")]


def test_metacontrollers_account_gets_its_roles(catalog):
    found = render(INSTALLATIONS["options on"])  # these values set metacontroller.serviceAccount
    bindings = {item["metadata"]["name"]: item for item in of_kind("ClusterRoleBinding", found)}
    for name in ("aruba-cloud-operator-metacontroller", "aruba-cloud-operator-metacontroller-secrets"):
        assert bindings[name]["roleRef"]["name"] == name
        assert bindings[name]["subjects"] == [
            {"kind": "ServiceAccount", "name": "metacontroller", "namespace": "metacontroller"}
        ]


@pytest.mark.sweep
@pytest.mark.core
def test_the_configuration_of_kube_state_metrics_is_the_generated_one_and_covers_all_kinds(catalog):
    text = only("ConfigMap", render(MINIMAL_VALUES), f"{HOOKS_NAME}-kube-state-metrics")["data"]["config.yaml"]
    assert yaml.safe_load(text) == kube_state_metrics(catalog)
    kinds = {item["groupVersionKind"]["kind"] for item in yaml.safe_load(text)["spec"]["resources"]}
    assert kinds == {str(kind) for kind in catalog}


def test_the_chart_has_the_version_in_pyproject_toml():
    chart = yaml.safe_load((REPO_ROOT / "helm" / "aruba-cloud-operator" / "Chart.yaml").read_text())
    version = tomllib.loads((REPO_ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert chart["version"] == chart["appVersion"] == version
    assert chart["kubeVersion"] == ">=1.30.0-0"
