"""Which program builds kustomizations, and the results in which kustomize and kubectl could differ.

tests/e2e/test_standalone_kustomize.py runs this file again with the program of the image.
"""

import sys

import pytest

from hooks.cli.checkout.inputs import run_kustomize
from hooks.common.kustomize_program import STANDALONE_PATH, kubectl_path, kustomize_command, read_error
from tests.support.pages import REPO_ROOT
from tests.support.rendering import render_error, render_objects
from tools.go.kustomize import MODULE
from tools.release.go_binaries import read_kustomize_modules

GENERATOR = "configMapGenerator: [{name: a}]\n"


def write_program(path):
    path.parent.mkdir(parents=True)
    path.write_text('#!/bin/sh\necho "standalone $1" >&2\nexit 1\n')
    path.chmod(0o755)


def test_the_operator_and_the_commands_use_the_program_of_the_image(tmp_path, monkeypatch):
    write_program(tmp_path / STANDALONE_PATH)
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    assert render_error({"kustomization.yaml": GENERATOR}) == "kustomization.yaml: standalone build"
    assert [str(error) for error in run_kustomize("app").values()] == ["-k app: standalone build"]
    assert f" /opt/aruba-hooks/{STANDALONE_PATH};" in (REPO_ROOT / "Containerfile").read_text()


def test_a_kustomize_on_the_path_or_beside_python_is_ignored(tmp_path, monkeypatch):
    expected = [kubectl_path(), "kustomize"]
    write_program(tmp_path / "bin/kustomize")
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    assert kustomize_command() == expected


@pytest.mark.parametrize(
    "stderr",
    [
        "# Warning: old\n2026/01/02 16:23:43 unused\nError: wrong\n  field\n\n",
        "# Warning: old\nI0102 16:23:43.624147   10695 log.go:244] unused\nerror: wrong\n  field\n",
    ],
    ids=["kustomize", "kubectl"],
)
def test_both_programs_give_the_same_message(stderr):
    assert read_error(stderr) == "unused wrong field"


@pytest.mark.sweep
@pytest.mark.core
def test_an_error_has_neither_a_prefix_nor_the_time(tmp_path):
    text = GENERATOR + "vars: [{name: V, objref: {apiVersion: v1, kind: ConfigMap, name: a}}]\nsortOptions: {order: x}"
    cause = "well-defined vars that were never replaced: V the field 'sortOptions.order' must be one of [fifo, legacy]"
    assert render_error({"kustomization.yaml": text}) == f"kustomization.yaml: {cause}"
    (tmp_path / "kustomization.yaml").write_text(text)
    (error,) = run_kustomize(str(tmp_path)).values()
    assert str(error) == f"-k {tmp_path}: {cause}"


def test_the_managed_by_label_has_the_pinned_version():
    (obj,) = render_objects({"kustomization.yaml": GENERATOR + "buildMetadata: [managedByLabel]"})
    version = dict(read_kustomize_modules(REPO_ROOT))[MODULE]
    assert obj["metadata"]["labels"] == {"app.kubernetes.io/managed-by": f"kustomize-{version}"}


def test_the_program_itself_refuses_plugins(tmp_path):
    write_program(tmp_path / "bin/plugin")
    annotations = "{config.kubernetes.io/function: 'exec: {path: ./bin/plugin}'}"
    (tmp_path / "p").write_text(f"apiVersion: a/v1\nkind: Run\nmetadata: {{name: a, annotations: {annotations}}}")
    (tmp_path / "kustomization.yaml").write_text("generators: [p]")
    (error,) = run_kustomize(str(tmp_path)).values()
    assert "external plugins disabled" in str(error)
