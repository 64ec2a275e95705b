"""The operator renders what `helm template` and `kubectl kustomize` render. No control plane is needed.

`HELM` is the path of another Helm 4 than that of `make e2e`. `CHARTS` has test charts by name, with their values.
"""

from __future__ import annotations

import json
import os
import subprocess
import tarfile
from base64 import b64decode
from collections.abc import Iterator
from pathlib import Path
from textwrap import indent
from typing import Any

import pytest

from comparisons.rendering.charts import CHARTS, hook
from comparisons.rendering.compare import (
    BOTH_REFUSE,
    DIFFERENT,
    EQUAL,
    EQUAL_BUT_RANDOM,  # equal except for fields that also differ between two runs of Helm
    WorkerRenderer,
    compare,
    running_renderer,
)
from comparisons.rendering.trees import TREES
from hooks.cli.bundles.packing import pack_files
from hooks.common.kustomize_program import kubectl_path
from hooks.common.parsing import parser as command_parser
from hooks.common.parsing.documents import read_values
from hooks.component.archive import unpack
from hooks.component.render import parser as worker_parser
from hooks.component.render.documents import read_objects
from hooks.component.render.helm.charts import chart_files, render_chart
from hooks.component.render.helm.engine import HelmEngine
from hooks.component.render.job import RenderContext
from tests.e2e.programs import binary
from tests.support.artifacts import pack, tar_entry
from tests.support.offline import write_files
from tests.support.rendering import build_render_job, chart, config_map_template, engine, in_folder
from tests.support.yaml_forms import BODIES


@pytest.fixture(scope="module")
def operator() -> Iterator[WorkerRenderer]:  # only the operator's renderer, with its workers
    with running_renderer() as running:
        yield running


@pytest.fixture
def helm() -> Path:
    return Path(os.environ.get("HELM") or binary("helm"))


@pytest.mark.parametrize("name", CHARTS)
def test_a_chart_has_the_objects_of_helm_template(name, operator, helm, tmp_path):
    files, object_count, values, revision = CHARTS[name]
    assert compare(operator, helm, write_files(tmp_path, files), dict(values), revision) == (EQUAL, "")
    assert len(operator.render(files, values=values, revision=revision).objects) == object_count


@pytest.mark.parametrize(
    ("template", "verdict"),
    [
        (config_map_template("randAlphaNum 32"), EQUAL_BUT_RANDOM),
        # No cluster serves this version any more.
        (config_map_template('.Capabilities.APIVersions.Has "extensions/v1beta1"'), DIFFERENT),
        (config_map_template('fail "no"'), BOTH_REFUSE),
        (hook("job", "pre-delete"), EQUAL),  # a Job named `job` that is this Helm hook
        (hook("job", "post-delete"), EQUAL),
    ],
    ids=["random", "removed API", "invalid", "pre-delete", "post-delete"],
)
def test_the_comparison_with_helm_gives_the_right_verdict(template, verdict, operator, helm, tmp_path):
    assert compare(operator, helm, write_files(tmp_path, chart(a=template)), {})[0] == verdict


class ComparingEngine(HelmEngine):
    """Renders a chart twice: as the operator has rewritten it (`rewritten`), and from its original files (`plain`)."""

    def __init__(self, original: dict[str, bytes]) -> None:
        self._original = original

    def render(self, files: Any, *arguments: Any, **named: Any) -> dict[str, str]:
        self.plain = engine().render(self._original, *arguments, **named)
        self.rewritten = engine().render(files, *arguments, **named)
        return self.rewritten


@pytest.mark.parametrize("trace", [False, True], ids=["usual", "traced"])
@pytest.mark.parametrize("name", CHARTS)
def test_rewritten_templates_render_the_same_bytes(name, trace, tmp_path, monkeypatch):
    """The operator rewrites the calls of some template functions, because Helm's engine cannot be given functions.

    With a trace, all templates are rewritten; without, only those that mention such a function.
    """
    monkeypatch.chdir(tmp_path)
    case = CHARTS[name]
    job = build_render_job(case.files)._replace(trace=trace, revision=case.revision)
    both = ComparingEngine(chart_files(job))
    render_chart(job, chart_files(job), dict(case.values), RenderContext(job.answers), both)
    assert both.plain
    for texts in (both.plain, both.rewritten):
        texts.pop("templates/NOTES.txt", None)  # the rewritten notes have one more line, and nobody reads them
    assert {path: text for path, text in both.rewritten.items() if text or path in both.plain} == both.plain


FILES_TO_MATCH = ("a.txt", "b.txt", "d/a.txt", "d/e/a.txt", "e/d", "[a]", "#a")
LISTS_ALL_FILES = config_map_template('.Files.Glob "**" | toJson', "top")
WITH_FILES = chart(a=LISTS_ALL_FILES) | dict.fromkeys(FILES_TO_MATCH, "")
WITH_FILES |= in_folder(
    "charts/db", chart("db", secrets=config_map_template("1", "db"), own=config_map_template("2", "own"))
)
WITH_FILES["charts/db/.helmignore"] = "own.yaml"


@pytest.mark.parametrize(
    "rules",
    [
        *("a.txt", "/a.txt", "d/a.txt", "*/a.txt", "d", "d/", "/e/", "d/*/", "./a.txt", "?.txt\r\n#a", "\ufeffa.txt"),
        *("[^a].txt", "[!a].txt", "[a-b].*", r"\[a]", "secrets.yaml", "templates/secrets.yaml", "charts/*/templates"),
        "![^b]*",
    ],
)
def test_helmignore_leaves_out_what_helm_leaves_out(rules, operator, helm, tmp_path):
    assert compare(operator, helm, write_files(tmp_path, WITH_FILES | {".helmignore": rules}), {}) == (EQUAL, "")


def package_chart(helm: Path, folder: Path, to: Path) -> Path:
    subprocess.run([helm, "package", folder, "--destination", to], capture_output=True, check=True)
    return next(to.glob("*.tgz"))


def check_archive(operator: WorkerRenderer, helm: Path, archive: Path, path: str, count: int) -> None:
    """Compares the objects with Helm's, for the archive as a download and as the argument of `deploy`."""
    output = subprocess.run([helm, "template", archive], capture_output=True, check=True).stdout.decode()
    theirs = sorted(read_objects({"helm": output}), key=str)
    source = {"httpRepository": {"url": "https://example.com/shop-1.0.0.tgz"}}
    downloaded = operator.render(unpack(archive.read_bytes()), path=path, sourceRef=source)
    for ours in (downloaded, operator.render(pack_files(archive, None).files)):
        assert (ours.fault, sorted(ours.objects, key=str), len(theirs)) == ("", theirs, count)  # "" is no error


def test_a_packaged_chart_has_the_objects_of_helm_template(operator, helm, tmp_path):
    """`helm package` unpacks the archive of a subchart, whose files the parent's `.helmignore` has never seen."""
    shop = write_files(tmp_path / "shop", chart(a=config_map_template("1")) | {".helmignore": "secrets.yaml"})
    subchart = write_files(tmp_path / "db", chart("db", secrets=config_map_template("2", "db")))
    package_chart(helm, subchart, to=shop / "charts")
    check_archive(operator, helm, package_chart(helm, shop, tmp_path), "shop", count=2)


@pytest.mark.parametrize("is_edited", [False, True], ids=["identical", "edited after the update"])
def test_an_archive_that_has_a_subchart_twice_renders_as_with_helm(is_edited, operator, helm, tmp_path):
    def subchart(number: int) -> dict[str, str]:
        rendered = config_map_template(f'list {number} .Values.a .Chart.Version (.Files.Get "file")', "db")
        files = chart("my.db", {"version": f"1.0.{number}"}, a=rendered)
        return in_folder("charts/my.db", files | {"values.yaml": f"a: {number}", "file": str(number)})

    meta = {"dependencies": [{"name": "my.db", "version": "1.x", "repository": "file://charts/my.db"}]}
    shop = write_files(tmp_path / "shop", chart("My.shop", meta, a=config_map_template("1")) | subchart(1))
    subprocess.run(["env", f"HOME={tmp_path}", helm, "dependency", "update", shop], capture_output=True, check=True)
    archive = package_chart(helm, write_files(shop, subchart(1 + is_edited)), tmp_path)
    with tarfile.open(archive) as entries:
        assert entries.getnames().count("My.shop/charts/my.db/values.yaml") == 2
    check_archive(operator, helm, archive, "My.shop", count=2)


CHART = chart(a=config_map_template('.Files.Glob "**" | toJson')) | {"d/file": "1"}
SUBCHART = chart("db", a=config_map_template("2", "db"))
WITH_BOM = {name: f"\ufeff{text}" for name, text in (CHART | {"values.yaml": "a: 1"}).items()}
ARCHIVES_OF_OTHER_TOOLS = {  # each archive, with the path of its chart and the number of its objects
    "from inside the folder": (pack(in_folder(".", CHART | {"charts/db.tgz": pack(in_folder(".", SUBCHART))})), "", 2),
    "backslashes": (pack({name.replace("/", "\\"): text for name, text in in_folder("a", CHART).items()}), "a", 1),
    "byte order marks": (
        pack(in_folder("a", WITH_BOM | {"templates/b.yaml": "\ufeff" + config_map_template("len (randAlpha 3)", "b")})),
        "a",
        2,
    ),
    "links": (pack(in_folder("a", CHART), tar_entry("a/LICENSE", type=tarfile.SYMTYPE, linkname="../LICENSE")), "a", 1),
    "global header": (pack(in_folder("a", CHART), tar_entry("pax_global_header", type=tarfile.XGLTYPE)), "a", 1),
    "contiguous file": (pack(in_folder("a", CHART), tar_entry("a/b", type=tarfile.CONTTYPE)), "a", 1),
    "bytes behind the gzip": (pack(in_folder("a", CHART)) + b"\n", "a", 1),
}


@pytest.mark.parametrize("name", ARCHIVES_OF_OTHER_TOOLS)
def test_an_archive_of_another_tool_has_the_objects_of_helm_template(name, operator, helm, tmp_path):
    data, path, count = ARCHIVES_OF_OTHER_TOOLS[name]
    (archive := tmp_path / "chart.tgz").write_bytes(data)
    check_archive(operator, helm, archive, path, count)


@pytest.mark.parametrize("name", TREES)  # file trees with a kustomization in the folder `app`
def test_a_tree_has_the_objects_of_kubectl_kustomize(name, operator, tmp_path):
    folder = write_files(tmp_path, TREES[name]) / "app"
    theirs = subprocess.run([kubectl_path(), "kustomize", folder], capture_output=True, check=True).stdout.decode()
    ours = operator.render(TREES[name], path="app")
    assert len(ours.objects) >= 2, ours.fault
    assert ours.objects == read_objects({"kubectl": theirs})


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize("parse", [command_parser.parse, worker_parser.parse], ids=["CLI", "render worker"])
def test_values_files_are_read_and_merged_as_by_helm(encoding, parse, helm, tmp_path):
    texts = {name: f"'{name}':\n" + indent(body, "  ") for name, body in BODIES.items()}  # many ways to write YAML
    texts["first"] = "m: {a: 1, b: [1], c: {d: 1}}\nz: {a: 1}\n"
    texts["JSON"] = json.dumps({"m": {"c": {"e": "è"}}}, indent="\t")
    texts["documents"] = "m: {b: [2]}\nz: 1\n---\n# empty\n---\nm: {f: 2}\nz: {b: 2}\n"
    files = {str(tmp_path / f"{name}.yaml"): text.encode(encoding) for name, text in texts.items()}
    for path, content in files.items():
        Path(path).write_bytes(content)
    folder = write_files(tmp_path / "chart", chart(a=config_map_template(".Values | toJson | b64enc")))
    arguments = [helm, "template", folder, *(f"--values={path}" for path in files)]
    (rendered,) = read_objects({"helm": subprocess.run(arguments, capture_output=True, check=True).stdout})
    (by_helm,) = rendered["data"].values()
    ours = json.dumps(read_values(files, parse))
    assert json.loads(ours, parse_int=float) == json.loads(b64decode(by_helm), parse_int=float)  # Helm has only floats
