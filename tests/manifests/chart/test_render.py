"""Kubernetes accepts the objects of every installation, and the chart always renders the same ones."""

from __future__ import annotations

import json

import helm_python
import kubernetes_validate
import pytest
import yaml

from tests.manifests.chart.rendering import (
    INSTALLATION_CASES,
    INSTALLATIONS,  # the chart's values for each tested installation, by name
    MINIMAL_VALUES,  # the smallest set of values that the chart accepts
    OPTIONS_OFF,  # values that disable the optional parts
    PEM,  # a dummy certificate
    merged,
    minimal_values_with,
    of_kind,
    only,
    pod_spec,
    render,
)
from tests.manifests.schemas import CLUSTER_WIDE, KINDS_WITHOUT_SCHEMA, VERSIONS, schema_errors
from tests.support import kinds
from tools.charts import CHART, NAMESPACE, load_chart, render_chart


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("installation", INSTALLATION_CASES)
def test_kubernetes_accepts_every_object(installation):
    found = [
        item
        for item in render(INSTALLATIONS[installation])
        if item["kind"] not in KINDS_WITHOUT_SCHEMA | {"CustomResourceDefinition"}
    ]
    assert found
    for item in found:
        assert schema_errors(json.dumps(item, sort_keys=True)) == (), item["kind"]


def test_the_validation_finds_a_misspelt_field():
    item = only("Deployment", render(MINIMAL_VALUES))
    item["spec"]["template"]["spec"]["containers"][0]["readynessProbe"] = {}
    assert len(schema_errors(json.dumps(item))) == len(VERSIONS)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("version", VERSIONS)
def test_kubernetes_accepts_the_crds(version):
    found = of_kind("CustomResourceDefinition", render(MINIMAL_VALUES))
    assert len(found) == len(kinds.CORE_KINDS)
    for item in found:
        kubernetes_validate.validate(item, version, strict=True)


@pytest.mark.sweep
@pytest.mark.parametrize("installation", INSTALLATION_CASES)
def test_rendering_is_reproducible(installation):
    assert render_chart(INSTALLATIONS[installation]) == render_chart(INSTALLATIONS[installation])


@pytest.mark.parametrize("installation", INSTALLATION_CASES)
def test_every_object_is_unique_and_in_the_right_namespace(installation):
    found = render(INSTALLATIONS[installation])
    keys = [(item["kind"], item["metadata"]["name"]) for item in found]
    assert len(keys) == len(set(keys))
    for item in found:
        expected = None if item["kind"] in CLUSTER_WIDE else NAMESPACE
        assert item["metadata"].get("namespace") == expected, item["metadata"]


def test_templates_use_no_random_values_and_no_lookups():
    """They would differ between `helm template`, a GitOps tool and the cluster. The lookups only reject values."""
    words = ("rand", "genCA", "genSelfSigned", "genPrivateKey", "uuidv4", "now", "lookup", "htpasswd", "bcrypt")
    for template in load_chart().templates:
        calls = [part.partition("}}")[0].split() for part in template["data"].split("{{")[1:]]
        found = [word for call in calls for word in call if word.strip("(").startswith(words)]
        allowed = {"templates/_groups.tpl": ["(lookup"], "templates/shared/_helpers.tpl": ["lookup"]}
        assert found == allowed.get(template["name"], []), template["name"]


def test_with_all_optional_parts_disabled_only_the_webhook_server_and_the_access_policy_are_rendered():
    kinds = sorted(item["kind"] for item in render(merged(MINIMAL_VALUES, OPTIONS_OFF)))
    server, policy = ["ConfigMap", "Deployment", "Service", "Service"], "ValidatingAdmissionPolicy"
    assert kinds == ["ClusterRole", "ClusterRole", *server, policy, f"{policy}Binding"]


def test_the_default_values_render_the_policies_and_controllers_but_no_secret_or_monitor():
    kinds = {item["kind"] for item in render(MINIMAL_VALUES)}
    assert not {"ServiceMonitor", "Secret"} & kinds
    assert [p["metadata"]["name"] for p in of_kind("ValidatingAdmissionPolicy", render(MINIMAL_VALUES))] == [
        "access.arubacloud.com",
        "deletion-protection.arubacloud.com",
        "in-use.arubacloud.com",
        "cascade-orphan.arubacloud.com",
        "confirm-deletion.arubacloud.com",
        "names.arubacloud.com",
    ]
    assert {"NetworkPolicy", "PodDisruptionBudget", "CustomResourceDefinition", "CompositeController"} <= kinds


@pytest.mark.sweep
@pytest.mark.core
def test_bindings_and_webhooks_follow_the_namespace_of_the_release():
    found = render(MINIMAL_VALUES, namespace="elsewhere", name="second")
    assert only("ClusterRoleBinding", found)["subjects"][0]["namespace"] == "elsewhere"
    hook = of_kind("CompositeController", found)[0]["spec"]["hooks"]["sync"]["webhook"]
    assert hook["url"].startswith("http://aruba-cloud-operator-hooks.elsewhere.svc:8080/v2/")
    assert hook["authorization"]["secretRef"]["namespace"] == "elsewhere"


def test_all_selectors_match():
    found = render(INSTALLATIONS["options on"])
    labels = only("Deployment", found)["spec"]["template"]["metadata"]["labels"]
    for service in of_kind("Service", found):
        assert service["spec"]["selector"].items() <= labels.items()
    expected = only("ServiceMonitor", found)["spec"]["selector"]["matchLabels"]
    matching = [
        s["metadata"]["name"] for s in of_kind("Service", found) if expected.items() <= s["metadata"]["labels"].items()
    ]
    assert matching == ["aruba-cloud-operator-hooks-metrics"]
    for policy in (*of_kind("NetworkPolicy", found), *of_kind("PodDisruptionBudget", found)):
        spec = policy["spec"]
        assert (spec.get("podSelector") or spec["selector"])["matchLabels"].items() <= labels.items()


def test_additional_pod_labels_cannot_break_the_selector():
    values = merged(MINIMAL_VALUES, {"controller": {"podLabels": {"app.kubernetes.io/name": "other", "team": "a"}}})
    spec = only("Deployment", render(values))["spec"]
    assert spec["selector"]["matchLabels"].items() <= spec["template"]["metadata"]["labels"].items()
    assert spec["template"]["metadata"]["labels"]["team"] == "a"


def test_the_network_policy_allows_metacontroller_and_only_named_readers_of_metrics():
    (first,) = only("NetworkPolicy", render(MINIMAL_VALUES))["spec"]["ingress"]
    assert first["from"] == [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "metacontroller"}}}]
    assert first["ports"] == [{"port": "hooks", "protocol": "TCP"}]
    peers = [{"podSelector": {}}]
    _, second = only("NetworkPolicy", render(minimal_values_with("networkPolicy.metricsFrom", peers)))["spec"][
        "ingress"
    ]
    assert second == {"from": peers, "ports": [{"port": "metrics", "protocol": "TCP"}]}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("replicas", [1, 2])
def test_the_disruption_budget_never_blocks_a_drain(replicas):
    budget = only("PodDisruptionBudget", render(minimal_values_with("controller.replicas", replicas)))
    assert budget["spec"]["maxUnavailable"] == 1
    assert "minAvailable" not in budget["spec"]


@pytest.mark.sweep
@pytest.mark.core
def test_the_image_follows_the_charts_version_by_default():
    def image(values):
        return pod_spec(render(values))["containers"][0]["image"]

    chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
    assert image(MINIMAL_VALUES) == f"registry.example/team/aruba:{chart['appVersion']}"
    assert image(minimal_values_with("image.tag", "9")) == "registry.example/team/aruba:9"
    digest = f"sha256:{'b' * 64}"
    assert image(minimal_values_with("image.digest", digest)) == f"registry.example/team/aruba@{digest}"
    go_operator_values = {"controller": {"manager": {"image": {"repository": "theirs", "tag": "7"}}}}
    assert image(merged(MINIMAL_VALUES, go_operator_values)) == f"registry.example/team/aruba:{chart['appVersion']}"


@pytest.mark.sweep
@pytest.mark.core
def test_helm_lint_reports_nothing():
    report = helm_python.lint(
        str(CHART), merged(MINIMAL_VALUES, {"tls": {"existingSecret": "t", "ca": PEM}}), strict=True
    )
    assert report["errors"] == []
    assert [m for m in report["messages"] if m["severity"] > 1] == []  # 1 is info, 2 a warning, 3 an error
