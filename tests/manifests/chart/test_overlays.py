"""The overlays for an installation without Helm match the chart, build with the real kubectl, and can be customized."""

from __future__ import annotations

import json
import re
import shutil
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from hooks.cli.commands import generate
from tests.manifests.chart.rendering import HOOKS_NAME, of_kind, only, pod_spec, render
from tests.manifests.commands import cached_generate_files, kustomize
from tests.manifests.schemas import CLUSTER_WIDE, KINDS_WITHOUT_SCHEMA, schema_errors
from tests.support.pages import steps
from tests.support.types import Object
from tools import overlays
from tools.charts import NAMESPACE, REPO_ROOT

pytestmark = pytest.mark.sweep

GUIDE = "docs/operate/install.md"
PAGES_TEXT = (REPO_ROOT / GUIDE).read_text()
PAGE_KUSTOMIZATIONS = dict(re.findall(r"```yaml\n# (\S+/kustomization\.yaml)\n(.*?)```", PAGES_TEXT, re.DOTALL))
HELM_LABELS = {"app.kubernetes.io/managed-by", "helm.sh/chart"}
FOR_EACH_OVERLAY = pytest.mark.parametrize("overlay", overlays.OVERLAYS)  # `OVERLAYS` has the chart's values by name

cached_overlay_files = cache(overlays.generate_files)


@pytest.fixture
def workspace(tmp_path: Path) -> Path:
    """Creates a folder with the overlays and the page's kustomizations, such as `aruba` and `elsewhere`."""
    shutil.copytree(REPO_ROOT / overlays.FOLDER, tmp_path / overlays.FOLDER)
    for path, text in PAGE_KUSTOMIZATIONS.items():
        (tmp_path / path).parent.mkdir()
        (tmp_path / path).write_text(text)
    return tmp_path


def by_kind_and_name(found: list[Object]) -> dict[tuple[str, str], Object]:
    return {(item["kind"], item["metadata"]["name"]): item for item in found}


def strings_in(item: Any) -> list[str]:
    if isinstance(item, dict):
        return [text for value in item.values() for text in strings_in(value)]
    if isinstance(item, list):
        return [text for value in item for text in strings_in(value)]
    return [item] if isinstance(item, str) else []


@pytest.mark.sweep
@pytest.mark.core
def test_the_committed_files_are_current():
    assert overlays.find_outdated(REPO_ROOT, cached_overlay_files()) == []


@pytest.mark.sweep
@FOR_EACH_OVERLAY
def test_the_overlays_have_the_charts_objects_without_helms_labels(overlay):
    expected = render(overlays.OVERLAYS[overlay])
    for item in expected:
        for templated in (item, item["spec"]["template"] if item["kind"] == "Deployment" else {}):
            labels = templated.get("metadata", {}).get("labels", {})
            assert not labels or labels.keys() >= HELM_LABELS
            for label in HELM_LABELS:
                labels.pop(label, None)
    assert by_kind_and_name(kustomize(REPO_ROOT / overlays.FOLDER / overlay)) == by_kind_and_name(expected)


@FOR_EACH_OVERLAY
def test_the_overlays_contain_no_crds_namespaces_or_secrets(overlay):
    found = kustomize(REPO_ROOT / overlays.FOLDER / overlay)
    assert {item["kind"] for item in found} & {"CustomResourceDefinition", "Namespace", "Secret"} == set()
    assert {item["kind"] for item in found} >= {"CompositeController", "Deployment", "Service", "ClusterRole"}


@FOR_EACH_OVERLAY
def test_all_selectors_match_the_pods(overlay):
    found = kustomize(REPO_ROOT / overlays.FOLDER / overlay)
    labels = only("Deployment", found)["spec"]["template"]["metadata"]["labels"].items()
    selectors = [service["spec"]["selector"] for service in of_kind("Service", found)]
    selectors += [
        only(kind, found)["spec"]["selector"]["matchLabels"] for kind in ("Deployment", "PodDisruptionBudget")
    ]
    selectors.append(only("NetworkPolicy", found)["spec"]["podSelector"]["matchLabels"])
    for selector in selectors:
        assert selector
        assert selector.items() <= labels


@pytest.mark.sweep
def test_the_option_write_updates_the_overlays_and_removes_stray_files(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(overlays, "generate_files", cached_overlay_files)
    assert overlays.main([], tmp_path) == 1  # without arguments, it only compares
    assert f"{overlays.FOLDER}/direct/operator.yaml: differs" in capsys.readouterr().out  # direct: without Vault
    stray = tmp_path / overlays.FOLDER / "old" / "operator.yaml"
    stray.parent.mkdir(parents=True)
    stray.write_text("kind: Old\n")
    assert overlays.main(["--write"], tmp_path) == 0
    assert not stray.exists()
    assert overlays.main([], tmp_path) == 0
    assert overlays.main(["--wrong"], tmp_path) == 2  # a usage error


@pytest.mark.sweep
def test_a_chart_template_that_the_template_order_lacks_is_an_error(monkeypatch):
    monkeypatch.setattr(
        overlays, "TEMPLATE_ORDER", tuple(name for name in overlays.TEMPLATE_ORDER if name != "networkpolicy")
    )
    with pytest.raises(ValueError, match="networkpolicy"):
        overlays.generate_files()


@pytest.mark.sweep
def test_the_command_generate_neither_deletes_nor_reports_files_in_the_overlays_folder(tmp_path):
    overlays.write_files(tmp_path, cached_overlay_files())
    marked = tmp_path / overlays.FOLDER / "direct" / "more.yaml"
    marked.write_text("# Generated by `python -m hooks generate`\n")
    files = cached_generate_files()
    generate.write_files(tmp_path, files)
    assert marked.exists()
    assert list(generate.find_outdated(tmp_path, files)) == []


@pytest.mark.sweep
@pytest.mark.parametrize("folder", [*(f"{overlays.FOLDER}/{name}" for name in overlays.OVERLAYS), "aruba", "elsewhere"])
def test_kubernetes_accepts_every_object(workspace, folder):
    found = [item for item in kustomize(workspace / folder) if item["kind"] not in KINDS_WITHOUT_SCHEMA]
    assert found
    for item in found:
        assert schema_errors(json.dumps(item, sort_keys=True)) == (), item["kind"]


def test_a_user_can_set_image_and_settings(workspace):
    found = kustomize(workspace / "aruba")
    (container,) = pod_spec(found)["containers"]
    assert container["image"] == "registry.example/team/aruba-cloud-operator:0.1.0"
    before = only("ConfigMap", kustomize(REPO_ROOT / overlays.FOLDER / "direct"), HOOKS_NAME)["data"]
    assert only("ConfigMap", found, HOOKS_NAME)["data"] == {**before, "mode": "observe"}


def test_the_image_in_the_guide_has_the_app_version_of_the_chart():
    chart = yaml.safe_load((REPO_ROOT / "helm" / "aruba-cloud-operator" / "Chart.yaml").read_text())
    (image,) = yaml.safe_load(PAGE_KUSTOMIZATIONS["aruba/kustomization.yaml"])["images"]
    assert image["name"] == overlays.IMAGE_NAME
    assert image["newTag"] == chart["appVersion"]


@pytest.mark.sweep
def test_another_namespace_gives_the_same_result_as_the_chart(workspace):
    """The old name of the Namespace appears nowhere, not even in URLs."""
    found = kustomize(workspace / "elsewhere")
    assert not [text for item in found for text in strings_in(item) if NAMESPACE in text]
    expected = render(overlays.OVERLAYS["direct"], namespace="clouds")  # as the page's kustomization has
    spec = {
        name: item["spec"] for (kind, name), item in by_kind_and_name(expected).items() if kind == "CompositeController"
    }
    assert {item["metadata"]["name"]: item["spec"] for item in of_kind("CompositeController", found)} == spec
    for item in found:
        if item["kind"] not in CLUSTER_WIDE:
            assert item["metadata"]["namespace"] == "clouds", item["kind"]
    bindings = {
        name: item["subjects"]
        for (kind, name), item in by_kind_and_name(expected).items()
        if kind == "ClusterRoleBinding"
    }
    assert {item["metadata"]["name"]: item["subjects"] for item in of_kind("ClusterRoleBinding", found)} == bindings


def secret_names(item: Any) -> set[str]:
    """Returns the names of all Secrets that an object refers to."""
    if isinstance(item, list):
        return {name for value in item for name in secret_names(value)}
    if not isinstance(item, dict):
        return set()
    names = {item[key]["name"] for key in ("secret", "secretRef", "secretKeyRef") if "name" in (item.get(key) or {})}
    names |= {item["secret"]["secretName"]} if "secretName" in (item.get("secret") or {}) else set()
    return names | {name for value in item.values() for name in secret_names(value)}


@FOR_EACH_OVERLAY
def test_the_helm_guide_creates_every_secret_that_the_overlay_refers_to(overlay):
    expected = secret_names(kustomize(REPO_ROOT / overlays.FOLDER / overlay))
    created = "".join(step.text for step in steps(GUIDE, "Install with Helm/1."))
    assert expected == set(re.findall(r"create secret generic (\S+)", created))


@pytest.mark.parametrize("name", ["client-id", "client-secret", "role-id", "role-secret"])
def test_the_installation_pages_name_every_key_of_the_credential_secrets(name):
    assert f"`{name}`" in PAGES_TEXT


def guide_commands() -> list[str]:
    return [line for step in steps(GUIDE, "Install with Kustomize") if not step.file for line in step.text.splitlines()]


def test_the_page_applies_existing_folders_in_the_right_order(workspace):
    folders = [line.split()[-1] for line in guide_commands() if line.startswith("kubectl apply -k")]
    assert folders == ["engine", "crds", "aruba", "component-operator/crds", "component"]  # engine: Metacontroller
    for folder in folders:
        assert (REPO_ROOT / folder).is_dir() or f"{folder}/kustomization.yaml" in PAGE_KUSTOMIZATIONS
    deletions = [line for line in guide_commands() if " delete " in line]
    assert [line.split()[-1] for line in deletions] == ["aruba", "component"], "the CRDs are kept"


def test_the_commands_of_the_guide_name_the_overlays_deployment_and_namespace():
    found = by_kind_and_name(kustomize(REPO_ROOT / overlays.FOLDER / "direct"))
    for line in (line for line in guide_commands() if "component" not in line):
        for kind, name in re.findall(r"(deployment)/(\S+)", line):
            assert (kind.capitalize(), name) in found
        for namespace in re.findall(r"-n (\S+)", line):
            assert namespace in (NAMESPACE, "metacontroller")
