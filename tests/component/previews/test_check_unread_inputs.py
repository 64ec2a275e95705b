"""`check` does not fail because of a file that is no manifest, or a value that it cannot read."""

import json
from base64 import b64encode
from pathlib import Path

import pytest

from hooks.__main__ import main
from tests.support.component.app import deployment
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, config_map_template, in_folder
from tests.support.sops import age_key, encrypted

ONLY_DATA = "--encrypted-regex=^(data|stringData)$"
VARIABLES = {"postBuild": {"substituteFrom": [{"name": "vars"}]}}


def component_file(name, **fields):
    spec = {"sourceRef": {"fluxGitRepository": {"name": "repo"}}, "path": name, "profile": "recommended-v1", **fields}
    head = {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Component", "metadata": {"name": name}}
    return {f"cluster/{name}.yaml": json.dumps(head | {"spec": spec})}


def encrypted_variables(field="stringData", value="3"):
    text = f'apiVersion: v1\nkind: Secret\nmetadata: {{name: vars}}\n{field}: {{REPLICAS: "{value}"}}\n'
    return encrypted("vars.yaml", text, age_key(), ONLY_DATA).decode()


def web_files(replicas="replicas"):
    manifest = deployment("web").replace("replicas: 1", f"{replicas}: ${{REPLICAS}}")
    return component_file("web", **VARIABLES) | {"web/web.yaml": manifest}


def with_config(secret):
    return component_file("config", decryption={"secretRef": {"name": "keys"}}) | {"config/vars.yaml": secret}


@pytest.mark.core
def test_the_schemas_for_editors_can_be_committed(run_check, capsys):
    assert main(["manifests", "schemas", "--to", "."]) == 0
    capsys.readouterr()
    assert run_check(component_file("web") | {"web/a.yaml": config_map("a")}, ".")[0] == []
    [error], _ = run_check({"cluster/b.json": '{"apiVersion": "core.cs.sap.com/v1alpha1", "Kind": "Component"}'}, ".")
    assert error.startswith("cluster/b.json")


@pytest.mark.core
@pytest.mark.parametrize("secret", [("stringData", "3"), ("data", b64encode(b"3").decode())])
def test_a_number_from_an_encrypted_variable_is_not_checked(run_check, secret):
    errors, unchecked = run_check(with_config(encrypted_variables(*secret)) | web_files(), ".")
    assert errors == []
    assert any("the value of spec.replicas is encrypted" in note for note in unchecked)


@pytest.mark.core
def test_a_misspelt_field_is_an_error_also_if_its_value_is_encrypted(run_check):
    [error], _ = run_check(with_config(encrypted_variables()) | web_files("replica"), ".")
    assert "spec.replica" in error


@pytest.mark.quick
def test_an_encrypted_secret_that_no_component_decrypts_is_not_called_missing(run_check):
    _, unchecked = run_check({"cluster/vars.yaml": encrypted_variables()} | web_files(), ".")
    assert any("Secret default/vars is encrypted, so it is not rendered" in note for note in unchecked)


@pytest.mark.quick
def test_a_whole_encrypted_file_in_a_secret_can_have_the_values_of_another_component(run_check):
    values = encrypted("values.yaml", "word: example", age_key()).decode()
    files = with_config(json.dumps(secret("values", **{"values.yaml": values})))
    files |= component_file("web", valuesFrom=[{"name": "values"}])
    files |= in_folder("web", chart(a=config_map_template("sha256sum .Values.word")))
    assert run_check(files, ".")[0] == []


@pytest.mark.quick
def test_a_chart_gets_the_way_to_render_it(tmp_path: Path, capsys):
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: web, version: 1.0.0}")
    assert main(["check", str(tmp_path)]) == 2
    assert "`deploy -o yaml` to `render -f -`" in capsys.readouterr().err
