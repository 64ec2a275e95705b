"""The chart of the Component operator. tests/manifests/chart covers the details of the shared templates."""

from __future__ import annotations

import json
from dataclasses import replace

import helm_python
import pytest
import yaml
from pydantic.alias_generators import to_camel

from hooks.component.manifests.rbac import operator_rbac
from hooks.component.manifests.values import VALUES  # the declarations of the chart's values
from hooks.component.names import ACCOUNT, METACONTROLLER_ROLE, operator_names  # ACCOUNT: our ServiceAccount
from hooks.component.settings import Settings
from hooks.manifests import all_controllers
from tests.manifests.chart.pod_security import pod_security_violations
from tests.manifests.chart.rendering import IMAGE, nested, of_kind, only, pod_spec, render
from tests.manifests.component.rendered_chart import (
    CHART,
    REQUIRED_VALUES,
    RESTRICTED,
    VALUES_WITH_ALL_FEATURES,
    controller_specs,
    rendered,
)
from tests.manifests.schemas import KINDS_WITHOUT_SCHEMA, schema_errors
from tools.charts import COMPONENT_RELEASE, REPO_ROOT, render_chart

NON_DEFAULTS = {  # a value for each setting
    "mode": "observe",
    "default_service_account": "deployer",
    "remote_clusters": False,
    "prune": "confirm-data",
    "watched": ("configmaps", "ingresses.networking.k8s.io"),
    "events": "all",
    "events_address": "http://notification-controller.flux-system.svc/",
    "cross_namespace_dependencies": False,
    "artifact_servers": ("http://flux.example",),
    "http_sources": ("https://charts.example/team", "http://files.example:8080"),
    "render_workers": 5,
    "render_timeout": 15,
    "namespace": "keys",
    "body_limit": 2**30,
    "in_flight": 7,
    "log_level": "debug",
}


def settings(found):
    loaded = Settings.load({}, {}, {item["name"]: item["value"] for item in pod_spec(found)["containers"][0]["env"]})
    assert loaded.faults == loaded.warnings == ()
    return loaded.settings


@pytest.mark.sweep
@pytest.mark.core
def test_kubernetes_and_helm_lint_accept_everything():
    found = rendered(VALUES_WITH_ALL_FEATURES)
    for item in found:
        if item["kind"] not in KINDS_WITHOUT_SCHEMA | {"PrometheusRule", "CustomResourceDefinition"}:
            assert schema_errors(json.dumps(item, sort_keys=True)) == (), item["kind"]
    assert pod_security_violations(pod_spec(found)) == pod_security_violations(only("Pod", found)["spec"]) == []
    assert helm_python.lint(str(CHART), VALUES_WITH_ALL_FEATURES, strict=True)["errors"] == []


def test_the_chart_keeps_the_default_settings_except_for_the_namespace_of_the_release():
    assert settings(render(REQUIRED_VALUES, "elsewhere", "other", CHART)) == Settings(namespace="elsewhere")


@pytest.mark.sweep
@pytest.mark.core
def test_values_reach_every_setting():
    assert {spec.name for spec in Settings.all_fields()} == {*NON_DEFAULTS, "hook_auth", "hook_token"}
    values = {"options": {to_camel(name): value for name, value in NON_DEFAULTS.items()}, "hookAuth": {"mode": "none"}}
    assert settings(render(IMAGE | values, *COMPONENT_RELEASE)) == replace(Settings(hook_auth="none"), **NON_DEFAULTS)


def test_the_settings_page_names_the_chart_value_of_every_setting():
    lines = (REPO_ROOT / "docs/reference/component-operator/settings.md").read_text().splitlines()
    values = [line.split("|")[-2].strip(" `") for line in lines if line.startswith("| `")]  # the last column
    for spec, value in zip(Settings.all_fields(), values, strict=True):
        assert value in {item.path for item in VALUES}
        assert value.startswith("hookAuth." if spec.name.startswith("hook_") else f"options.{to_camel(spec.name)}")


def test_the_controllers_are_the_generated_ones():
    found = render(IMAGE | nested("hookAuth.mode", "none"), *COMPONENT_RELEASE)
    assert controller_specs(found) == controller_specs(all_controllers(operator_names()))


def test_only_tmp_is_writable():
    spec = pod_spec(rendered({}))
    (container,) = spec["containers"]
    assert container["securityContext"]["readOnlyRootFilesystem"]
    assert [mount for mount in container["volumeMounts"] if not mount.get("readOnly")] == [
        {"name": "scratch", "mountPath": "/tmp"}  # noqa: S108 - inside a Pod
    ]
    assert {"name": "scratch", "emptyDir": {"sizeLimit": "1Gi"}} in spec["volumes"]


def test_no_helm_release_can_replace_the_random_key_or_delete_the_crds():
    """The operator itself creates the Secret with the key from which templates derive their random values."""
    assert render_chart(VALUES_WITH_ALL_FEATURES, *COMPONENT_RELEASE) == render_chart(
        VALUES_WITH_ALL_FEATURES, *COMPONENT_RELEASE
    )
    assert of_kind("Secret", rendered(VALUES_WITH_ALL_FEATURES)) == []
    crds = of_kind("CustomResourceDefinition", rendered({}))  # Component, Blueprint and BlueprintVersion
    assert [crd["metadata"]["annotations"]["helm.sh/resource-policy"] for crd in crds] == ["keep"] * 3
    assert of_kind("CustomResourceDefinition", rendered(nested("crds.install", False))) == []


@pytest.mark.parametrize("namespaces", [[], ["shop", "123", "component-system"]])
def test_the_roles_of_the_webhooks_are_the_generated_ones(namespaces):
    def rights(found):
        return {
            (item["kind"], item["metadata"].get("namespace"), item["metadata"]["name"]): item | {"metadata": None}
            for item in found
            if "Role" in item["kind"] and item["metadata"]["name"].startswith(ACCOUNT)
        }

    found = rights(rendered(RESTRICTED | nested("rbac.namespaces", namespaces)))
    assert found == rights(operator_rbac(operator_names(), namespaces))
    wildcards = [rule for item in found.values() for rule in item.get("rules", ()) if "*" in str(rule)]
    assert [(rule["apiGroups"], rule["verbs"]) for rule in wildcards] == [
        (["arubacloud.com"], ["get", "list"]) if namespaces else (["*"], ["*"])
    ]


def test_metacontroller_may_watch_the_watched_resources():
    role = only("ClusterRole", rendered(nested("options.watched", NON_DEFAULTS["watched"])), METACONTROLLER_ROLE)
    assert role["rules"][-2:] == [
        {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get", "list", "watch"]},
        {"apiGroups": ["networking.k8s.io"], "resources": ["ingresses"], "verbs": ["get", "list", "watch"]},
    ]


def test_no_service_selects_the_pod_that_checks_an_uninstallation():
    found = rendered({})
    for service in of_kind("Service", found):
        assert not service["spec"]["selector"].items() <= only("Pod", found)["metadata"]["labels"].items()


def test_monitoring_is_optional_and_embeds_the_alerts_and_the_dashboard_unchanged():
    assert not {"ServiceMonitor", "PrometheusRule", "ConfigMap"} & {item["kind"] for item in rendered({})}
    found = rendered(VALUES_WITH_ALL_FEATURES)
    assert only("PrometheusRule", found)["spec"] == yaml.safe_load((CHART / "monitoring/alerts.yaml").read_text())
    assert list(only("ConfigMap", found)["data"].values()) == [(CHART / "monitoring/dashboard.json").read_text()]
    assert only("ServiceMonitor", found)["spec"]["endpoints"][0]["honorLabels"], "the alerts name the Namespace"


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        ("image.repository", "", "make image OPERATOR=component"),
        ("image.repository", "registry.example/sap/component-operator", "the image of SAP's operator"),
        ("hookAuth.token.existingSecret", "", "no authentication is set"),
        ("rbac.namespaces", ["shop"], "could read the Secrets"),
        ("rbac", {"create": False, "namespaces": ["shop"]}, "has no effect"),
        ("rbac.namespace", ["shop"], "'namespace' not allowed"),
        ("serviceAccount.create", False, "every Pod in the Namespace"),
        ("options.watched", ["*"], "/options/watched"),
        ("options.eventsAddress", "http://user@host/", "/options/eventsAddress"),
    ],
)
def test_values_that_cannot_work_or_are_not_safe_are_refused(path, value, message):
    with pytest.raises(helm_python.HelmError, match=message):
        rendered(nested(path, value))
