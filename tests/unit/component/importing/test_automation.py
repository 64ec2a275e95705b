"""`import --flux` keeps the markers of Flux's image automation and of Renovate, and names what it leaves behind."""

from __future__ import annotations

import io
from textwrap import indent

import pytest
import yaml

from hooks.__main__ import main
from tests.support.component.flux_objects import flux_object

TAG = '# {"$imagepolicy": "default:web:tag"}'
IMAGE = '# {"$imagepolicy": "default:web"}'
RENOVATE = "# renovate: datasource=docker depName=web"
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: default, labels: {team: shop}}
spec:
  chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: charts}}}
"""
"""The spec continues in line 6."""
APPS = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: default}
spec:
  sourceRef: {kind: GitRepository, name: apps}
  path: apps
  prune: true
"""
"""The spec continues in line 8."""


def release(values: str) -> str:
    """The values begin in line 7."""
    return f"{RELEASE}  values:\n{indent(values, '    ')}\n"


def other_object(group: str, kind: str, **spec) -> dict:
    metadata = {"name": "other", "namespace": "default"}
    return {"apiVersion": f"{group}.toolkit.fluxcd.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    """A function that writes a checkout and imports it. It returns the output without comment lines, and stderr."""

    def run(files: dict, *options: str, path: str = "cluster") -> tuple[str, str]:
        for name, content in ({".git/HEAD": ""} | files).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content), "utf-8")
        monkeypatch.chdir(tmp_path)
        assert main(["import", "--flux", "-f", path, *options]) == 0, capsys.readouterr().err
        out, err = capsys.readouterr()
        return "".join(line for line in out.splitlines(True) if not line.startswith("#")), " ".join(err.split())

    return run


def marked_lines(output: str) -> list[str]:
    return [line.strip() for line in output.splitlines() if "$imagepolicy" in line]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("values", "line"),
    [
        (f"image: registry.example/web:1.0.0 {IMAGE}", f"image: registry.example/web:1.0.0 {IMAGE}"),
        (f"first: 1.0.0\ntag: 1.0.0 {TAG}\nlast: 1.0.0", f"tag: 1.0.0 {TAG}"),
        (f"tag: '1.10'\t{TAG}  ", f'tag: "1.10" {TAG}'),
        (f"tag: 7 {TAG}", f"tag: 7 {TAG}"),
        (f"text: 'größer # 😀'\ntag: 'a # b' {TAG}", f'tag: "a # b" {TAG}'),
        ('name: web #{"$imagepolicy":"default:web:name"}', 'name: web #{"$imagepolicy":"default:web:name"}'),
        ('sum: sha256:ab # {"$imagepolicy": "a:b:digest"}', 'sum: sha256:ab # {"$imagepolicy": "a:b:digest"}'),
        (f"images:\n- web:1\n- web:1 {IMAGE}", f"- web:1 {IMAGE}"),
        (f"images:\n- a:1\n{IMAGE}\n- web:1", f"- web:1 {IMAGE}"),
        (f"pods:\n- name: a\n  image: web:1 {IMAGE}", f"- image: web:1 {IMAGE}"),
        (f"image: {{\n  tag: v1, {TAG}\n  name: web}}", f"tag: v1 {TAG}"),
        (f"image: >- {IMAGE}\n  web:1\nnext: 1", f'image: "web:1" {IMAGE}'),
        (f"text: |\n  tag: v1 {TAG}", f"tag: v1 {TAG}"),
    ],
)
def test_a_marker_is_kept_on_its_value_and_changes_no_value(run, values, line):
    output, messages = run({"cluster/web.yaml": release(values)})
    assert marked_lines(output) == [line]
    _, component = yaml.safe_load_all(output)
    assert component["spec"]["values"] == yaml.safe_load(values.replace("\t", " ") + "\n")
    assert "marker" not in messages


@pytest.mark.sweep
@pytest.mark.core
def test_each_alias_of_a_marked_value_gets_the_marker(run):
    output, _ = run({"cluster/web.yaml": release(f"app: &tag v1 {TAG}\njob: *tag")})
    assert marked_lines(output) == [f"app: v1 {TAG}", f"job: v1 {TAG}"]


def test_a_line_that_is_commented_out_has_no_marker(run):
    output, messages = run({"cluster/web.yaml": release(f"# tag: v0 {TAG}\ntag: v1")})
    assert (marked_lines(output), "marker" in messages) == ([], False)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("path", ["cluster", "cluster/web.yaml", "-"])
def test_the_markers_of_a_chart_version_and_a_post_renderer_are_kept(run, monkeypatch, path):
    spec = f"""\
  chart:
    spec:
      chart: web
      {RENOVATE}
      version: 1.2.3 {TAG}
      sourceRef: {{kind: HelmRepository, name: charts}}
  postRenderers:
    - kustomize:
        images:
          - name: web
            newTag: v2 {TAG}
"""
    text = (RELEASE.partition("  chart:")[0] + spec).replace("\n", "\r\n")
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(text.encode())))
    output, _ = run({"cluster/web.yaml": text}, path=path)
    chart, component = output.split("kind: Component")
    assert f"\n  {RENOVATE}\n  version: 1.2.3 {TAG}\n" in chart
    assert marked_lines(component) == [f"newTag: v2 {TAG}"]


def test_the_markers_of_a_kustomization_are_kept_and_follow_its_variables(run):
    spec = f"""\
  images:
    - name: web
      newTag: v1 {TAG}
  patches:
    - target: {{kind: Deployment}}
      patch: |
        - op: add
          path: /spec/template/spec/containers/0/image
          value: web:v2 {IMAGE}
  postBuild:
    substitute:
      TAG: v3 {TAG}
"""
    output, messages = run({"cluster/apps.yaml": APPS + spec, "apps/web.yaml": release("tag: ${TAG}")})
    expected = [f"newTag: v1 {TAG}", f"value: web:v2 {IMAGE}", f"TAG: v3 {TAG}", f"tag: v3 {TAG}"]
    assert sorted(marked_lines(output)) == sorted(expected)
    assert "marker" not in messages


@pytest.mark.sweep
@pytest.mark.core
def test_only_the_marker_of_the_overlay_that_sets_the_value_is_kept(run):
    overlay = {"resources": ["../base/web.yaml"], "patches": [{"path": "web.yaml"}]}
    files = {
        "base/web.yaml": release(f"tag: v1 {IMAGE}\npinned: v1 {IMAGE}\nother: v1 {IMAGE}"),
        "cluster/kustomization.yaml": overlay | {"namePrefix": "prod-"},
        "cluster/web.yaml": release(f"tag: v1 {TAG}\npinned: v1"),
        "staging/web.yaml": release(f"pinned: v1 {TAG}"),
    }
    output, messages = run(files)
    assert marked_lines(output) == [f"other: v1 {IMAGE}", f"tag: v1 {TAG}"]
    assert "prod-web: the entry of patches in cluster/kustomization.yaml, line 3, selects it" in messages


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("values", "place", "cause"),
    [
        ("image: web:${TAG}", "cluster/apps.yaml, line 10", "only as a part of a field"),
        ("tag: ${TAG#v}", "cluster/apps.yaml, line 10", "or in another form"),
        (f"a: 1\nimage: {{tag: v1}} {TAG}", "apps/web.yaml, line 8", "does not directly follow a value"),
        (f"{TAG}\ntag: v1", "apps/web.yaml, line 7", "does not directly follow a value"),
        (f"{RENOVATE}\nimage:\n  tag: v1", "apps/web.yaml, line 7", "does not directly follow a value"),
    ],
)
def test_a_marker_that_cannot_be_kept_is_named_with_its_file_and_line(run, values, place, cause):
    apps = f"{APPS}  postBuild:\n    substitute:\n      TAG: v3 {TAG}\n"
    output, messages = run({"cluster/apps.yaml": apps, "apps/web.yaml": release(values)})
    assert marked_lines(output) == [f"TAG: v3 {TAG}"]
    assert f"HelmRelease default/web: the marker in {place} is not kept" in messages
    assert cause in messages


@pytest.mark.sweep
@pytest.mark.core
def test_a_marker_that_flux_ignores_in_an_inline_patch_is_named_but_not_activated(run):
    patches = f"resources: [web.yaml]\npatches:\n- patch: |\n{indent(release(f'tag: v2 {TAG}'), '    ')}"
    output, messages = run({"cluster/web.yaml": release("tag: v1"), "cluster/kustomization.yaml": patches})
    assert marked_lines(output) == []
    assert "the marker in cluster/kustomization.yaml, line 10 is not kept" in messages


@pytest.mark.sweep
@pytest.mark.core
def test_markers_that_cannot_be_traced_are_named(run):
    apps = APPS.replace("path: apps", f"path: apps {TAG}")
    _, messages = run({"cluster/apps.yaml": apps, "apps/web.yaml": release(f"tag: v1 {TAG}")})
    assert "default/web: its markers cannot be traced: copy those that it needs from apps/web.yaml" in messages


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("path", "options", "is_named"),
    [
        ("./cluster", (), True),
        ("./cluster", ("--output", "cluster-new"), True),
        ("./cluster", ("--output", "cluster/new"), False),
        ("./", (), False),
        (None, (), False),
    ],
)
def test_an_automation_that_may_not_cover_the_output_is_named(run, path, options, is_named):
    automation = other_object("image", "ImageUpdateAutomation", update={"path": path})
    _, messages = run({"cluster/web.yaml": release(f"tag: v1 {TAG}"), "cluster/other.yaml": automation}, *options)
    assert ("ImageUpdateAutomation default/other updates only the folder cluster" in messages) == is_named


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("kind", "field"), [("Alert", "eventSources"), ("Receiver", "resources")])
@pytest.mark.parametrize(
    ("reference", "is_named"),
    [
        ({}, True),
        ({"name": "*"}, True),
        ({"name": "*", "matchLabels": {"team": "shop"}}, True),
        ({"name": "*", "matchLabels": {"team": "blog"}}, False),
        ({"name": "blog"}, False),
        ({"namespace": "blog"}, False),
        ({"kind": "Kustomization"}, False),
    ],
)
def test_an_alert_or_a_receiver_that_selects_the_object_is_named(run, kind, field, reference, is_named):
    other = other_object("notification", kind, **{field: [{"kind": "HelmRelease", "name": "web"} | reference]})
    _, messages = run({"cluster/web.yaml": RELEASE, "cluster/other.yaml": other})
    assert (f"HelmRelease default/web: {kind} default/other selects it" in messages) == is_named


def test_an_alert_that_also_selects_the_component_is_not_named(run):
    sources = [{"kind": kind, "name": "*"} for kind in ("HelmRelease", "Component")]
    alert = other_object("notification", "Alert", eventSources=sources)
    assert "Alert" not in run({"cluster/web.yaml": RELEASE, "cluster/other.yaml": alert})[1]


@pytest.mark.sweep
@pytest.mark.core
def test_the_health_check_and_the_dependency_of_an_object_that_stays_are_named(run):
    files = {
        "cluster/apps.yaml": f"{APPS}  healthChecks: [{{kind: HelmRelease, name: web}}]",
        "apps/web.yaml": RELEASE,
        "cluster/job.yaml": RELEASE.replace("name: web", "name: job") + "  suspend: true\n  dependsOn: [{name: web}]",
    }
    _, messages = run(files, "--resource", "web")
    assert "Kustomization default/apps has it in spec.healthChecks" in messages
    assert "the suspended HelmRelease default/job has it in spec.dependsOn" in messages
    assert "has it in spec.healthChecks" not in run(files)[1]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("target", "is_named"),
    [
        ({"kind": "HelmRelease"}, True),
        ({"group": "helm.toolkit.fluxcd.io", "name": "w.*", "labelSelector": "team in (shop)"}, True),
        ({"kind": "HelmRelease", "name": "we"}, False),
        ({"kind": "HelmRelease", "labelSelector": "team=blog"}, False),
        ({"kind": "Deployment"}, False),
        ({"name": "web"}, False),
    ],
)
def test_a_patch_that_will_not_select_the_component_is_named(run, target, is_named):
    patches = [{"target": target, "patch": "- {op: add, path: /spec/timeout, value: 1m}"}]
    files = {
        "cluster/apps.yaml": flux_object("Kustomization", "apps", path="apps", patches=patches),
        "apps/kustomization.yaml": {"resources": ["web.yaml"], "patches": patches},
        "apps/web.yaml": RELEASE,
    }
    _, messages = run(files)
    assert ("spec.patches[0] of Kustomization default/apps selects it" in messages) == is_named
    assert ("patches in apps/kustomization.yaml, line 2, selects it" in messages) == is_named


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("name", ["renovate.json", ".github/renovate.json5", ".renovaterc"])
def test_a_renovate_configuration_is_named_until_it_reads_components(run, name):
    assert "Renovate" not in run({"cluster/web.yaml": release("tag: v1")})[1]
    assert f"extend {name}: see docs/apps/from-flux.md#keep-versions-up-to-date" in run({name: "{}"})[1]
    assert "Renovate" not in run({"cluster/web.yaml": RELEASE})[1]
    assert "Renovate" not in run({"cluster/web.yaml": release("tag: v1"), name: '["spec.postBuild.images"]'})[1]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("metadata", "is_named"),
    [({"name": "charts"}, True), ({"name": "charts", "namespace": "default"}, False), ({"name": "unused"}, False)],
)
def test_a_helm_repository_that_renovate_cannot_relate_to_the_new_chart_is_named(run, metadata, is_named):
    repository = other_object("source", "HelmRepository") | {"metadata": metadata}
    assert "Renovate" not in run({"cluster/web.yaml": RELEASE, "cluster/charts.yaml": repository})[1]
    assert ("add metadata.namespace in cluster/charts.yaml" in run({"renovate.json": "{}"})[1]) == is_named


def test_a_file_that_only_kubernetes_can_scan_is_named(run):
    _, messages = run({"web.yaml": release(f'title: "it\\\'s"\ntag: v1 {TAG}')}, path="web.yaml")
    assert "the markers in web.yaml cannot be read" in messages
