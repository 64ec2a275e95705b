"""Gives the commands files with which new users had trouble, while a local cluster and a simulated cloud run."""

from __future__ import annotations

import os
import re
import subprocess
import sys

import pytest

from hooks.__main__ import main
from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT

INPUTS = REPO_ROOT / "tests/inputs/saved-files"
PROJECT_TEMPLATE = (
    "apiVersion: arubacloud.com/v1alpha1\nkind: Project\nmetadata: {{name: {}}}\nspec: {{description: {}}}\n"
)


@pytest.fixture
def run(local, monkeypatch, capsys):
    """A function that runs a command in this process, checks its exit code, and returns its output as one line."""
    for name in ("HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy"):
        monkeypatch.delenv(name, raising=False)
    for name, value in re.findall(  # local mode's variables; its state folder is beside its --ready-file
        r"(?m)^export (\w+)='?(.*?)'?$", local.ready.with_name("state").joinpath("env").read_text()
    ):
        monkeypatch.setenv(name, value)

    def command(arguments, code=0):
        exit_code, output = main(arguments.split()), capsys.readouterr()
        assert exit_code == code, output
        return " ".join((output.out + output.err).split())

    return command


@pytest.fixture
def in_inputs_folder(monkeypatch):
    monkeypatch.chdir(INPUTS)


@pytest.mark.usefixtures("in_inputs_folder")
@pytest.mark.parametrize(
    ("arguments", "code", "output"),
    [
        ("plan -f plan-utf16.yaml", 0, r"description: Web shop of the team .* 2 to add"),
        ("plan -f plan-tabs.json", 0, r"\+ Project default/jsonp"),
        ("plan -f plan-kustomization", 0, r"kustomization.yaml is left out.*: use -k plan-kustomization "),
        ("plan -k plan-kustomization", 0, r"\+ Project default/prod-shop"),
        ("import --list --secret-dir api-key-bom", 0, r""),  # only the exit code matters
        ("render -f values-two-documents.yaml --files chart", 0, r"text: ciao"),
        ("render -f values-utf16.yaml --files chart", 0, r"text: ciao"),
        ("render -f component.yaml --files utf16-source", 0, r"name: plain .* name: utf16"),
        ("render -f component.yaml --files bom-in-second-document", 0, r"name: one .* name: two"),
        ("render -f component.yaml --files skipped-files", 0, r"name: upper .* name: plain .* name: json"),
        ("render -f component.yaml --files repo-root", 0, r"name: plain"),
        ("render -f component.yaml --files chart-one-level-down", 1, r"app has a Chart.yaml: set spec.path to app"),
        ("render -f lost-separator.yaml", 0, r"name: database .* name: logs"),
    ],
)
def test_each_file_gives_the_expected_output_or_an_error_with_its_cause(run, arguments, code, output):
    assert re.search(output, run(arguments, code))


def test_a_missing_yaml_document_separator_is_reported_as_a_repeated_key(run, tmp_path):
    text = (INPUTS / "lost-separator.yaml").read_text()
    write_files(tmp_path, {"inner.yaml": text.replace("      ---\n", ""), "outer.yaml": text.replace("\n---\n", "\n")})
    assert "disks.yaml, document 1, near line 5: the key apiVersion is" in run(
        f"render -f {tmp_path}/inner.yaml", code=1
    )
    assert "the key apiVersion is repeated" in run(f"plan -f {tmp_path}/outer.yaml", code=1)


@pytest.mark.usefixtures("in_inputs_folder")
def test_plan_notes_an_unknown_image_and_fails_once_the_applied_volume_is_stalled(run, local):
    local.kubectl("apply", "-f", "-", text=PROJECT_TEMPLATE.format("blog", "a"))
    local.kubectl("wait", "--for=condition=Ready", "project/blog", "--timeout=100s")
    assert "spec.image 'ubuntu-24.04' is not in the catalog" in run("plan -f plan-refused-image.yaml")
    local.kubectl("apply", "-f", "plan-refused-image.yaml")
    local.kubectl("wait", "--for=condition=Stalled", "blockstorage/boot", "--timeout=100s")
    assert "! BlockStorage default/boot would be Failed" in run("plan -f plan-refused-image.yaml", code=1)


def test_kubectl_gets_a_warning_for_a_volume_that_lacks_a_needed_image(local):
    volume = (INPUTS / "plan-refused-image.yaml").read_text().replace(", image: ubuntu-24.04", "")
    arguments = "create", "--dry-run=server", "--warnings-as-errors", "-f", "-"
    assert "spec.image is needed" in local.kubectl(*arguments, text=volume.replace("boot}", "other}"), fails=True)


def test_no_file_in_a_folder_is_skipped_silently(run, tmp_path, monkeypatch):
    files = {"one.yaml": "aaaa", "TWO.YAML": "bbbb", "inner/deep/three.yml": "cccc"}
    monkeypatch.chdir(
        write_files(tmp_path, {path: PROJECT_TEMPLATE.format(name, "12:30") for path, name in files.items()})
    )
    output = run("plan -f .")
    assert re.search(r"12:30 .*left out: inner. Pass them with -f, or add -R.*left out: TWO.YAML.* 1 to add", output)
    assert "2 to add" in run("plan -R -f .")
    assert "folders are left out: inner/deep" in run("plan -f inner", code=1)
    assert "unable to find one of 'kustomization.yaml'" in run("plan -k inner", code=1)
    assert "with -f or -k" in run("plan", code=1)
    write_files(tmp_path, {"a.yaml": "a:\n\tb: 1", "b.json": "{"})
    assert re.search(r"a.yaml.* line 2: .* a tab.*b.json", run("plan -f .", code=1))


@pytest.mark.usefixtures("run")
def test_accents_work_in_an_ascii_locale(tmp_path):
    write_files(tmp_path, {"città/a.yaml": PROJECT_TEMPLATE.format("accent", "caffè"), "città/però/a.yaml": ""})
    ascii_only = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0", "PYTHONIOENCODING": "ascii"}
    arguments = [sys.executable, "-m", "hooks", "plan", "-f", str(tmp_path / "città")]
    output = subprocess.run(arguments, env=os.environ | ascii_only, capture_output=True, check=True).stdout.decode()
    assert re.search(r"(?s)description: caffè.*città/però", output)
