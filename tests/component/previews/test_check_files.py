"""`check` takes single files, knows Flux's sources and field names, and reports one mistake once."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from hooks.__main__ import main
from tests.support.component.user import crd_manifest

PROJECT = "apiVersion: arubacloud.com/v1alpha1\nkind: Project\nmetadata: {name: shop}\nspec: {}\n"
VPC = "{apiVersion: arubacloud.com/v1alpha1, kind: VPC, metadata: {name: main}, spec: {projectReference: {name: shop}}}"
SOURCE = """apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: all}
spec:
  interval: 1m
  url: https://git.example/shop.git
  ref: {branch: main}
"""


def component(name: str, path: str, **spec) -> str:
    spec = {"sourceRef": {"fluxGitRepository": {"name": "all"}}, "path": path} | spec
    head = {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Component", "metadata": {"name": name}}
    return json.dumps(head | {"spec": spec})


def config_map(name: str, field: str = "data") -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n{field}: {{}}\n"


def files_of(errors: list[str]) -> list[str]:
    return sorted(error.partition(":")[0] for error in errors)


REPOSITORY = {
    "cluster.yaml": f"{SOURCE}---\n{component('root', 'apps')}",
    "apps/chart.yaml": component("chart", "chart", valuesFiles=["/values/prod.yaml"]),
    "apps/overlay.yaml": component("overlay", "overlay"),
    "apps/right.yaml": config_map("right"),
    "apps/wrong.yaml": config_map("wrong", "date"),
    "chart/Chart.yaml": "{apiVersion: v2, name: chart, version: 1.0.0}",
    "chart/values.yaml": "name: a",
    "chart/templates/_helpers.tpl": "",
    "chart/templates/map.yaml": config_map("{{ .Values.name }}", "date"),
    "values/prod.yaml": "name: prod",
    "overlay/kustomization.yaml": "resources: [../base]",
    "base/kustomization.yaml": "resources: [map.yaml]",
    "base/map.yaml": config_map("base", "date"),
    "README.md": "",
}
"""It has three mistakes: in a chart, in a kustomize base and in a plain manifest."""
TEMPLATE = ["chart/templates/map.yaml"]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("apps/right.yaml", []),
        ("apps/wrong.yaml", ["apps/wrong.yaml"]),
        ("apps/chart.yaml", TEMPLATE),
        ("chart/values.yaml", TEMPLATE),
        ("chart/templates/_helpers.tpl", TEMPLATE),
        ("values/prod.yaml", TEMPLATE),
        ("base/kustomization.yaml", ["base/map.yaml"]),
        ("cluster.yaml", ["apps/wrong.yaml", "base/map.yaml", *TEMPLATE]),
        ("chart/values.yaml chart/templates/map.yaml apps/right.yaml README.md", TEMPLATE),
        (". apps/wrong.yaml", ["apps/wrong.yaml", "base/map.yaml", *TEMPLATE]),
    ],
)
def test_only_the_errors_that_concern_the_named_files_are_reported(run_check, arguments, expected):
    errors, _ = run_check(REPOSITORY, *arguments.split())
    assert files_of(errors) == expected


def test_a_file_is_checked_with_its_repository_from_any_working_directory(run_check, monkeypatch):
    run_check({f"deploy/{name}": text for name, text in REPOSITORY.items()} | {".git/HEAD": ""}, "deploy")
    monkeypatch.chdir("deploy/chart")
    assert files_of(run_check({}, "values.yaml")[0]) == ["templates/map.yaml"]


def test_a_file_that_was_not_checked_is_named(run_check):
    errors, (note,) = run_check(REPOSITORY, "README.md")
    assert (errors, note) == ([], "README.md:1: it is not read as a manifest, and no Component that was found uses it")


def test_a_render_that_fails_concerns_each_of_its_files(run_check):
    errors, _ = run_check(REPOSITORY | {"chart/templates/map.yaml": "{{ .Values.a.b }}"}, "chart/values.yaml")
    assert files_of(errors) == TEMPLATE


def test_a_values_object_concerns_the_component_that_reads_it(run_check):
    files = REPOSITORY | {
        "apps/chart.yaml": component("chart", "chart", valuesFrom=[{"kind": "ConfigMap", "name": "v"}])
    }
    files["apps/values.yaml"] = config_map("v").replace("{}\n", "{values: 'name: b'}\n")
    assert files_of(run_check(files, "apps/values.yaml")[0]) == TEMPLATE


@pytest.mark.parametrize("file", ["a.yaml", "b.yaml"])
def test_a_duplicate_concerns_both_files(run_check, file):
    (error,), _ = run_check({"a.yaml": PROJECT, "b.yaml": PROJECT}, file)
    assert error.endswith("(see also a.yaml:3)")


def test_folders_name_the_clusters_for_the_files_in_them(run_check):
    files = {"eu/project.yaml": PROJECT, "us/project.yaml": PROJECT}
    assert run_check(files, "eu", "us", "us/project.yaml") == ([], [])


def test_a_file_outside_the_top_folder_is_refused(run_check, capsys):
    run_check({"a/project.yaml": PROJECT, "b/notes.txt": ""})
    assert main(["check", "a/project.yaml", "--files", "b"]) == 2
    assert "is not inside b: correct --files" in capsys.readouterr().err


def test_a_suffix_in_capitals_is_read_unless_the_operator_skips_it(run_check):
    (error,), _ = run_check({"PROJECT.YAML": PROJECT.replace("spec", "spek")})
    assert error.startswith("PROJECT.YAML:4: ")
    files = {"PROJECT.YAML": SOURCE, "a.yaml": component("a", "a", postBuild={"syntax": "Flux"})}
    (error,), notes = run_check(files | {"a/map.YAML": config_map("a", "date"), "a/b.yaml": config_map("b")})
    assert notes == []
    assert error.startswith("a/map.YAML:1: Component default/a: Nothing is applied, because objects would be left out")


def test_links_are_named_and_not_followed(run_check):
    for link, target in {"broken.yaml": "nothing", "loop": ".", "self.yaml": "self.yaml", "LICENSE": "p.yaml"}.items():
        Path(link).symlink_to(target)
    errors, notes = run_check({"p.yaml": PROJECT})
    assert (errors, files_of(notes)) == ([], ["broken.yaml", "loop", "self.yaml"])
    assert files_of(run_check({}, "self.yaml")[1]) == ["self.yaml"]


@pytest.mark.parametrize(
    ("old", "new", "line", "text"),
    [
        ("branch:", "brnach:", 7, "did you mean branch? If your Flux is newer than 2.10, pass its CRDs with -f"),
        ("1m", "60", 5, "must be of type string"),
        ("1m", "1d", 5, "should match"),
        ("https://git.example/", "git@git.example:", 6, "should match"),
        ("  interval: 1m\n", "", 4, "spec.interval: Required value"),
        ("GitRepository", "GitRepositry", 2, "did you mean GitRepository?"),
    ],
)
def test_a_mistake_in_a_flux_source_is_found(run_check, old, new, line, text):
    (error,), _ = run_check({"p.yaml": PROJECT, "s.yaml": SOURCE.replace(old, new)})
    assert error.startswith(f"s.yaml:{line}: "), error
    assert text in error


def test_other_versions_of_flux_are_no_errors(run_check):
    files = {"repo/p.yaml": PROJECT, "repo/s.yaml": f"{SOURCE}  newField: true\n"}
    files["repo/old.yaml"] = SOURCE.replace("/v1", "/v1beta2").replace("all", "old")
    crd = crd_manifest("source.toolkit.fluxcd.io", "GitRepository")
    errors, (note,) = run_check(files | {"crds.yaml": crd}, "repo", "-f", "crds.yaml")
    assert errors == []
    assert note.startswith("repo/old.yaml:2: GitRepository default/old: there is no usable schema")


def test_a_mistyped_repository_of_a_helm_chart_is_found(run_check):
    head = "{apiVersion: source.toolkit.fluxcd.io/v1, metadata: {name: vendor}, kind: "
    repository = head + "HelmRepository, spec: {url: 'oci://registry.example'}}"
    chart = head + "HelmChart, spec: {chart: a, interval: 1h, sourceRef: {kind: HelmRepository, name: vendro}}}"
    (error,), _ = run_check({"p.yaml": PROJECT, "r.yaml": repository, "c.yaml": chart})
    assert "HelmRepository default/vendro is not in the files: did you mean vendor?" in error


@pytest.mark.parametrize(
    ("spec", "text"),
    [
        ({"prune": True}, '"spec.prune": it is a field of Flux. A Component prunes by default'),
        ({"interval": "1m"}, "For a HelmRelease, use spec.requeueInterval"),
        ({"dependsOn": []}, "Use spec.dependencies"),
        ({"targetNamespace": "a"}, "For a Kustomization, use spec.postBuild.targetNamespace"),
        ({"sourceRef": {"kind": "GitRepository", "name": "all"}}, "such as spec.sourceRef.fluxGitRepository.name"),
        ({"healthChecks": []}, "A Component waits for all its own objects by default, so remove the field"),
        ({"patches": []}, "Use spec.postBuild.patches"),
        ({"chart": {"spec": {}}}, "Name a HelmChart in spec.sourceRef.fluxHelmChart"),
        ({"install": {}}, "Some of its parts correspond to spec.skipCrds"),
        ({"namePrefix": "a"}, "it is a field of Flux. Move it into kustomization.yaml"),
        ({"valuesFrom": [{"name": "a", "valuesKey": "b"}]}, "An entry has kind, name, key and targetPath"),
        ({"dependencys": []}, "did you mean dependencies?"),
    ],
)
def test_a_field_of_flux_in_a_component_gets_its_equivalent(run_check, spec, text):
    (error,), _ = run_check({"a.yaml": component("a", "a", **spec), "s.yaml": SOURCE})
    assert text in error


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("spec: {}", "spec: ["),
        ("spec: {}", "spec: 5"),
        ("Project", "Projekt"),
        ("{name: shop}", ""),
        ("v1alpha1", "v1"),
    ],
)
def test_a_broken_project_causes_no_error_in_what_refers_to_it(run_check, old, new):
    errors, _ = run_check({"project.yaml": PROJECT.replace(old, new), "vpc.yaml": VPC})
    assert files_of(errors) == ["project.yaml"]


def test_a_component_that_cannot_be_rendered_causes_no_error_in_what_needs_its_objects(run_check):
    files = {"a.yaml": component("a", "a", timeout=5), "a/project.yaml": PROJECT, "vpc.yaml": VPC, "s.yaml": SOURCE}
    errors, (note,) = run_check(files)
    assert files_of(errors) == ["a.yaml"]
    assert "may be in a file with an error" in note
