"""Each way of installing has the access policies. tests/e2e/test_access.py runs them on a real API server."""

from __future__ import annotations

import pytest
import yaml

from hooks.aruba.manifests import access as cloud_access
from hooks.component.manifests import access as component_access
from tests.e2e.access_table import reference_rows
from tests.manifests.chart.rendering import MINIMAL_VALUES, merged, nested, only, render
from tests.manifests.component.rendered_chart import rendered
from tests.support.pages import REPO_ROOT

VAULT = {"existingSecret": "login", "auth": {"mode": "multi", "multi": {"vault": {"address": "https://vault.example"}}}}


def without_labels(objects):
    return [item | {"metadata": {"name": item["metadata"]["name"]}} for item in objects if item]


def assert_has(objects, expected):
    found = without_labels(objects)
    assert [item["metadata"]["name"] for item in expected if item not in found] == []


@pytest.mark.parametrize(
    ("values", "arguments"),
    [
        ({}, {"has_tenants": False}),
        ({"config": VAULT}, {}),
        (nested("config.existingConfigMap", "settings"), {}),
        (nested("settings.adoption-policy", "restore"), {"has_tenants": False, "default_adoption": "restore"}),
    ],
)
def test_the_aruba_chart_has_the_policies_for_its_values(values, arguments):
    found, expected = render(merged(MINIMAL_VALUES, values)), cloud_access.access_objects(**arguments)
    assert_has(found, expected)
    has_tenants = any(item["metadata"]["name"] == cloud_access.TENANTS_POLICY for item in found)
    assert has_tenants == arguments.get("has_tenants", True)


def test_the_component_chart_has_the_policy_for_its_values():
    assert_has(rendered({}), component_access.access_objects())
    urls = ["https://files.example/a&b", "https://files.example/it's"]
    found = rendered({"options": {"defaultServiceAccount": "deployer", "httpSources": urls}})
    assert_has(found, component_access.access_objects(default_account="deployer", http_sources=urls))


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("metacontroller/access.yaml", cloud_access.access_objects()),
        ("metacontroller/overlays/direct/operator.yaml", cloud_access.access_objects(has_tenants=False)),
        ("metacontroller/overlays/vault/operator.yaml", cloud_access.access_objects()),
        ("component-operator/metacontroller/access.yaml", component_access.access_objects()),
        ("component-operator/overlay/operator.yaml", component_access.access_objects(default_account="deployer")),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_each_kustomization_has_the_policies(path, expected):
    file = REPO_ROOT / path
    assert file.name in yaml.safe_load(file.with_name("kustomization.yaml").read_text())["resources"]
    assert_has(yaml.load_all(file.read_text(), yaml.CSafeLoader), expected)


def test_the_policy_has_each_reference_of_the_crds():
    policy = only("ValidatingAdmissionPolicy", cloud_access.access_objects(), cloud_access.ACCESS_POLICY)
    (expression,) = (item["expression"] for item in policy["spec"]["variables"] if item["name"] == "references")
    by_kind = {branch.partition("'")[0]: branch for branch in expression.split("object.kind == '")}
    references = [row.title.split() for row in reference_rows()]
    assert [(kind, path) for kind, path in references if f"spec.?{path.replace('.', '.?')}" not in by_kind[kind]] == []
    assert len(references) == expression.count("'ref': ref")


def test_sharing_a_namespace_shares_no_database_and_editing_includes_no_adoption():
    roles = render(MINIMAL_VALUES)
    (shared,) = only("ClusterRole", roles, cloud_access.USE_ROLE)["rules"]
    assert "dbaases" in shared["resources"]
    assert {"dbaasdatabases", "dbaasusers", "tenants"}.isdisjoint(shared["resources"])
    rules = only("ClusterRole", roles, "aruba-cloud-operator-edit")["rules"]
    assert not [rule for rule in rules if "adopt" in rule["verbs"] or "tenants" in rule["resources"]]
