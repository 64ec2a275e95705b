"""`check` fails where `helm template` fails. tests/e2e/test_check.py shows that Helm refuses the same charts."""

from __future__ import annotations

import json

import pytest

from tests.support.component.broken_charts import COMPONENT, LOOKUP_FILES, MISTAKES, chart_with, settings
from tests.support.sops import age_key, encrypted

DECRYPTING = COMPONENT.replace("path: chart", "path: chart, decryption: {secretRef: {name: keys}}")


@pytest.mark.parametrize("lookup_file", LOOKUP_FILES)
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_broken_chart_is_an_error_although_it_calls_lookup(run_check, mistake, lookup_file):
    errors, _ = run_check(chart_with(MISTAKES[mistake], lookup_file))
    assert len(errors) == 1


@pytest.mark.quick
def test_the_error_is_at_the_line_of_the_mistake_and_not_at_the_lookup(run_check):
    assert run_check(chart_with({}, LOOKUP_FILES[1]))[0] == []
    (error,), _ = run_check(chart_with(MISTAKES["nil pointer"], LOOKUP_FILES[1]))
    assert error.startswith("chart/templates/m.yaml:5: ")


@pytest.mark.core
@pytest.mark.parametrize(
    ("expression", "needed", "stand_in"),
    [
        (
            '(lookup "v1" "Secret" "default" "db").data.level | b64dec',
            "Secret default/db",
            "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {level: info}}",
        ),
        (
            '(first (lookup "v1" "Node" "" "").items).metadata.name | required "no Node"',
            "any Node",
            "{apiVersion: v1, kind: Node, metadata: {name: a}}",
        ),
        (
            '(lookup "core.cs.sap.com/v1alpha1" "Component" "default" "db").status.state',
            "Component default/db",
            "{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, metadata: {name: db}, status: {state: Ready}}",
        ),
        (
            '(lookup "example.com/v1" "Menu" "shop" "a").spec.level',
            "Menu shop/a",
            "{apiVersion: example.com/v1, kind: Menu, metadata: {name: a, namespace: shop}, spec: {level: info}}",
        ),
    ],
)
def test_a_chart_that_needs_an_object_of_the_cluster_gets_it_from_the_option_f(run_check, expression, needed, stand_in):
    (error,), _ = run_check(chart_with({"templates/m.yaml": settings("{{ " + expression + " }}")}))
    assert error.endswith(f"If the templates need {needed} from the cluster, pass a stand-in with -f")
    assert run_check({"stand-in.txt": stand_in}, "-f", "stand-in.txt")[0] == []


@pytest.mark.core
def test_a_lookup_in_an_unknown_api_finds_nothing_unless_kubernetes_has_removed_that_api(run_check):
    def looking_up(api_version):
        return chart_with({"templates/m.yaml": '{{ $_ := lookup "' + api_version + '" "Menu" "a" "b" }}'})

    errors, not_checked = run_check(looking_up("example.com/v1"))
    assert errors == []
    assert "add --api-versions example.com/v1/Menu" in str(not_checked)
    assert "--api-versions" not in str(run_check({}, "--api-versions", "example.com/v1/Menu"))
    (error,), _ = run_check(looking_up("policy/v1beta1"))
    assert "is not known" in error


def encrypted_values() -> dict[str, str]:
    values = json.dumps({"level": "info", "token": "example"})
    return {"values.yaml": encrypted("values.yaml", values, age_key(), "--encrypted-regex=^token$").decode()}


def test_encrypted_values_without_spec_decryption_are_an_error(run_check):
    (error,), _ = run_check(chart_with(encrypted_values() | {"templates/m.yaml": settings("{{ .Values.token }}")}))
    assert "spec.decryption" in error


@pytest.mark.parametrize(("level_type", "count"), [("string", 0), ("integer", 1)])
def test_an_encrypted_value_hides_no_other_violation_of_the_schema(run_check, level_type, count):
    schema = {"properties": {"token": {"pattern": "^ex"}, "level": {"type": level_type}}}
    files = chart_with(encrypted_values() | {"values.schema.json": json.dumps(schema)})
    errors, not_checked = run_check(files | {"component.yaml": DECRYPTING})
    assert ["/level" in error for error in errors] == [True] * count
    assert "/token" in str(not_checked)


def test_alternatives_of_a_schema_are_no_error_if_the_real_value_may_fit_one(run_check):
    schema = {"properties": {"token": {"anyOf": [{"pattern": "^ex"}, {"type": "null"}]}}}
    files = chart_with(encrypted_values() | {"values.schema.json": json.dumps(schema)})
    errors, not_checked = run_check(files | {"component.yaml": DECRYPTING})
    assert errors == []
    assert "/token" in str(not_checked)


@pytest.mark.parametrize("level", ["{{ .Values.token }}: a: b", "{{ .Values.token.a }}", "[{{ .Values.token }}"])
def test_a_mistake_beside_an_encrypted_value_is_an_error(run_check, level):
    files = chart_with(encrypted_values() | {"templates/m.yaml": settings(level)})
    errors, _ = run_check(files | {"component.yaml": DECRYPTING})
    assert len(errors) == 1
