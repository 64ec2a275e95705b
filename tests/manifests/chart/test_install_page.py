"""The values and commands of the guides about installing the Aruba operator work."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from hooks.__main__ import main
from tests.manifests.chart.rendering import HOOKS_NAME, INSTALLATIONS, merged, nested, notes, only, render, render_error
from tests.support.pages import steps
from tools.charts import CHART, REPO_ROOT

GUIDES = [f"docs/operate/{name}.md" for name in ("install", "vault", "rotate", "uninstall")]
GUIDES_TEXT = "".join((REPO_ROOT / guide).read_text() for guide in GUIDES)
VALUES_FILES = {
    step.file: yaml.safe_load(step.text)
    for guide in GUIDES[:3]  # the guides with files of values
    for step in steps(guide)
    if "kind:" not in step.text and step.file
}


@pytest.mark.parametrize("file", ["aruba-values.yaml", "vault.yaml", "tls.yaml"])
@pytest.mark.sweep
def test_the_values_of_the_page_render(file):
    values = merged(VALUES_FILES["aruba-values.yaml"], VALUES_FILES[file])
    assert render_error(values) == ""
    assert only("Deployment", render(values))["metadata"]["name"] == HOOKS_NAME  # aruba-cloud-operator-hooks


def paths_of_set_flags(text: str) -> list[str]:
    return [word.strip("'") for word in re.findall(r"--set(?:-file)?[ =]'?([\w.]+)=", text)]


@pytest.mark.parametrize(
    "page", ["docs/operate/install.md", "docs/operate/rotate.md", "helm/aruba-cloud-operator/README.md"]
)
def test_commands_set_only_existing_values(page):
    schema = json.loads((CHART / "values.schema.json").read_text())
    words = set(paths_of_set_flags((REPO_ROOT / page).read_text())) - {"commandArgs"}  # of Metacontroller's chart
    assert words
    for word in words:
        node = schema
        for part in word.split("."):
            node = node["properties"][part]


@pytest.mark.sweep
@pytest.mark.core
def test_the_command_of_the_readme_renders():
    text = (CHART / "README.md").read_text()
    values: dict = {}
    for path, value in re.findall(r"--set ([\w.]+)=(\S+)", text.partition("## Values")[0]):
        values = merged(values, nested(path, value))  # `nested` turns a dotted path into nested dicts
    assert render_error(values) == ""


def test_the_pages_use_the_charts_names():
    monitor_page = (REPO_ROOT / "docs" / "operate" / "monitor.md").read_text()
    found = render(INSTALLATIONS["token"])  # the minimal values, with a token for the webhooks
    for name in (f"{HOOKS_NAME}-kube-state-metrics", "aruba-cloud-operator-view", HOOKS_NAME):
        assert name in monitor_page + GUIDES_TEXT
        assert [item for item in found if item["metadata"]["name"] == name]
    assert f"deployment/{HOOKS_NAME}" in GUIDES_TEXT


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("command", ["doctor", "finalizers", "controllers"])
def test_the_commands_in_the_guides_and_in_notes_txt_exist(command, capsys):
    texts = GUIDES_TEXT + notes(INSTALLATIONS["token"]) + notes(INSTALLATIONS["options off"])
    assert f"aruba-hooks {command}" in texts or f"kubectl aruba {command}" in texts
    with pytest.raises(SystemExit) as exited:
        main([command, "--help"])
    assert exited.value.code == 0


@pytest.mark.field_case(107)
def test_the_guide_for_migrating_from_the_go_operator_protects_the_crds_first():
    """Helm keeps an annotated CRD when an upgrade drops it. The release may be uninstalled only after that."""
    page = (REPO_ROOT / "docs" / "cloud" / "from-go-operator.md").read_text()
    order = ["helm.sh/resource-policy=keep\n", "--set crds.enabled=false\n", "$ helm uninstall arubacloud-operator"]
    positions = [page.index(command) for command in order]
    assert positions == sorted(positions)
