"""The JSON Schemas work with the real kubeconform and yaml-language-server, as the guide sets them up."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from hooks.__main__ import main
from tests.e2e.language_server import open_editor
from tests.e2e.programs import binary
from tests.support.pages import REPO_ROOT
from tests.support.schema_cases import ACCEPTED, REFUSED, samples

GUIDE = (REPO_ROOT / "docs/operate/gitops.md").read_text()
MANIFESTS = """\
apiVersion: v1
kind: ConfigMap
data: {valueFiles: none}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
spec:
  sourceRef:
    blueprint: {name: shop}
  values: {any: thing}
  valuesFiles: [prod.yaml]
"""
LAST_LINE = MANIFESTS.count("\n") - 1


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    assert main(["manifests", "schemas", "--to", str(tmp_path)]) == 0
    return tmp_path


def run_kubeconform(repository: Path, text: str) -> list[dict]:
    """Returns the result for each object. The only location is a local one, so kubeconform downloads nothing."""
    location = re.search(r"-schema-location '(schemas/[^']+)'", GUIDE)[1]
    words = [binary("kubeconform"), "-strict", "-verbose", "-output=json", "-schema-location", location]
    done = subprocess.run(words, cwd=repository, input=text, capture_output=True, text=True, check=False)
    return json.loads(done.stdout)["resources"]


def test_kubeconform_accepts_the_samples_and_all_that_the_api_server_accepts(repository):
    objects = [*samples(), *ACCEPTED.values()]
    results = run_kubeconform(repository, yaml.safe_dump_all(objects))
    assert [result for result in results if result["status"] != "statusValid"] == []
    assert len(results) == len(objects)


def test_kubeconform_names_the_field_of_each_mistake(repository):
    for field, obj in REFUSED.items():
        (result,) = run_kubeconform(repository, yaml.safe_dump(obj))
        assert result["status"] == "statusInvalid"
        assert field in json.dumps(result["validationErrors"])


def test_kubeconform_reads_the_objects_that_check_prints(repository, capsys):
    capsys.readouterr()
    assert main(["check", str(REPO_ROOT / "examples/shop"), "-o", "yaml"]) == 0
    printed = capsys.readouterr().out
    results = run_kubeconform(repository, printed)
    assert len(results) == printed.count("# Source: ")
    own = [result for result in results if result["version"].startswith(("arubacloud.com/", "core.cs.sap.com/"))]
    assert {result["status"] for result in own} == {"statusValid"}
    assert {"Component", "DBaaS"} <= {result["kind"] for result in own}


@pytest.fixture
def editor(repository):
    settings = json.loads(re.search(r"```json\n(.*?)```", GUIDE, re.DOTALL)[1])
    with open_editor(repository, {"schemas": settings["yaml.schemas"]}) as editor:
        yield editor


def test_an_editor_marks_an_unknown_field_and_leaves_other_kinds_alone(editor):
    ((line, message),) = editor.open("envs/prod/wrong.yaml", MANIFESTS.replace("valuesFiles", "valueFiles"))
    assert (line, message) == (LAST_LINE, "Property valueFiles is not allowed.")
    assert editor.open("envs/prod/right.yaml", MANIFESTS) == []
    assert editor.open("envs/all.yaml", yaml.safe_dump_all([*samples(), *ACCEPTED.values()])) == []
    for field, obj in REFUSED.items():
        assert editor.open(f"envs/{field}.yaml", yaml.safe_dump(obj)), field


def test_an_editor_completes_and_describes_the_fields_of_the_kind(editor):
    editor.open("envs/shop.yaml", MANIFESTS + "  \n")
    offered = editor.complete("envs/shop.yaml", LAST_LINE + 1, 2)
    assert {"valuesFrom", "postBuild", "path"} <= offered
    assert "projectReference" not in offered
    assert "Values files in the source." in editor.hover("envs/shop.yaml", LAST_LINE, 4)
    editor.open("envs/new.yaml", "apiVersion: arubacloud.com/v1alpha1\nkind: \n")
    assert {"CloudServer", "BackupSchedule"} <= editor.complete("envs/new.yaml", 1, 6)


def test_a_comment_selects_the_schema_without_any_setting(repository):
    comment = re.search(r"# yaml-language-server: .*\n", GUIDE)[0]
    text = MANIFESTS.partition("---\n")[2].replace("valuesFiles", "valueFiles")
    with open_editor(repository, {}) as editor:
        ((_, message),) = editor.open("envs/prod/shop.yaml", comment + text)
    assert "valueFiles" in message
