"""Folders that were written for kustomize or kubectl work as they are.

Further keywords of `render_objects` and `render_error`, such as `path`, are fields of the Component's spec.
"""

from __future__ import annotations

import json

import pytest

from hooks.component.render import kustomize
from hooks.component.render.files import CONFIG_FILE, IGNORE_FILE  # .component-config.yaml, .component-ignore
from hooks.component.render.job import IN_KUSTOMIZE, TRACE_FILE
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import TOO_SLOW, WorkerStopped
from tests.support.rendering import (
    build_render_job,
    chart,
    config_map_template,
    in_folder,
    render_error,
    render_objects,
    run_render_job,
)

KUSTOMIZATION = "kustomization.yaml"
TEXT_WITH_BRACES = "{{ .instance }} is down"
WORKFLOW = "on: push\njobs:\n  a:\n    name: ${{ github.ref }}\n"
PREFIX_TRANSFORMER = (
    "{apiVersion: builtin, kind: PrefixTransformer, metadata: {name: p}, "
    "prefix: x-, fieldSpecs: [{path: metadata/name}]}"
)


def config_map(name="a", text="plain"):
    return json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"text": text}})


def rendered_texts(files, **spec):  # the text of each rendered ConfigMap, by its name
    return {obj["metadata"]["name"]: obj["data"]["text"] for obj in render_objects(files, **spec)}


BASE = {
    f"base/{KUSTOMIZATION}": "resources: [a.yaml]",
    "base/a.yaml": config_map(text=TEXT_WITH_BRACES),
    "base/README.md": "{{",
}
GENERATOR = "generatorOptions: {disableNameSuffixHash: true}\nconfigMapGenerator: "  # the tests append its list


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("kustomization", "more_files", "expected"),
    [
        ("resources: [../base/]", {}, {"a": TEXT_WITH_BRACES}),
        ("resources: [../base/a.yaml]", {}, {"a": TEXT_WITH_BRACES}),
        ("bases: [../b]", {"b/Kustomization": "resources: [../base]\nnameSuffix: b"}, {"ab": TEXT_WITH_BRACES}),
        ("resources: [../base]\npatches: [{path: ../p}]", {"p": config_map(text="new")}, {"a": "new"}),
        (
            "resources: [../base]\ncomponents: [../c]",
            {f"c/{KUSTOMIZATION}": "kind: Component\nnamePrefix: c"},
            {"ca": TEXT_WITH_BRACES},
        ),
        (
            GENERATOR + "[{name: a, files: [text=../t]}, {name: b, envs: [../t]}]",
            {"t": "text=1"},
            {"a": "text=1", "b": "1"},
        ),
        (
            "resources: [../base]\ntransformers: [../t]",
            {f"t/{KUSTOMIZATION}": "resources: [../p]", "p": PREFIX_TRANSFORMER},
            {"x-a": TEXT_WITH_BRACES},
        ),
        (f"resources: [../base]\ntransformers: ['{PREFIX_TRANSFORMER}']", {}, {"x-a": TEXT_WITH_BRACES}),
        (
            "resources: ['system:a', b@c]",
            {"app/system:a": config_map(), "app/b@c": config_map("b")},
            {"a": "plain", "b": "plain"},
        ),
    ],
)
def test_a_kustomization_may_refer_to_any_file_of_the_source(kustomization, more_files, expected):
    assert rendered_texts({f"app/{KUSTOMIZATION}": kustomization, **BASE, **more_files}, path="app") == expected


def test_a_subfolder_with_a_kustomization_is_built_as_a_base():
    web = {
        KUSTOMIZATION: "resources: [c.yaml, ../../base]\nnamePrefix: web-",
        "c.yaml": config_map("c"),
        "x.yaml": config_map("x"),
    }
    files = {
        "top.yaml": config_map("top"),
        **in_folder("web", web),
        f"web/inner/{KUSTOMIZATION}": "resources: [../x.yaml]",
    }
    assert rendered_texts(in_folder("app", files) | BASE, path="app").keys() == {"top", "web-c", "web-a"}


@pytest.mark.parametrize(("name", "text"), [("Kustomization", "namePrefix: web-"), (KUSTOMIZATION, "# empty")])
def test_an_empty_or_unrecognized_kustomization_file_in_a_subfolder_is_ignored(name, text):
    assert rendered_texts({f"web/{name}": text, "web/a.yaml": config_map()}) == {"a": "plain"}


@pytest.mark.sweep
def test_only_files_that_a_kustomization_refers_to_change_the_digest_of_the_inputs():
    def inputs(changed):
        return run_render_job(build_render_job(files | changed, path="base/prod"), files | changed).inputs  # the digest

    files = BASE | {
        f"base/prod/{KUSTOMIZATION}": "resources: [../a.yaml, ../../b]",
        f"b/{KUSTOMIZATION}": "resources: [a]",
        "b/a": config_map("b"),
    }
    assert inputs({}) == inputs({"base/README.md": "new", "b/other": ""}) != ""
    assert len({inputs({}), inputs({"base/a.yaml": config_map()}), inputs({"b/a": config_map("c")})}) == 3


def test_a_kustomization_cannot_use_a_file_that_the_ignore_file_excludes():
    files = {KUSTOMIZATION: "resources: [a.yaml]", "a.yaml": config_map(), IGNORE_FILE: "a.yaml"}
    assert f"or {IGNORE_FILE} leaves it out" in render_error(files)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("path", "other", "entry"), [("a", "a/b", "b"), ("a/b", "a", "..")])
def test_an_included_kustomization_may_be_in_a_subfolder_or_in_the_parent_folder(path, other, entry):
    files = {
        f"{path}/{CONFIG_FILE}": f"{{includedKustomizations: [{entry}], values: {{who: own}}}}",
        f"{path}/{KUSTOMIZATION}": f"resources: [own.yaml, {entry}/other.yaml]",
        f"{path}/own.yaml": config_map_template(".who", "own"),
        f"{other}/{CONFIG_FILE}": "values: {who: other}",
        f"{other}/other.yaml": config_map_template(".who", "other"),
    }
    assert rendered_texts(files, path=path) == {"own": "own", "other": "other"}


def test_templates_can_be_switched_off():
    files = {
        "a.yaml": config_map(text=TEXT_WITH_BRACES),
        "b.yaml": config_map("b", "{{ $labels.pod }}"),
        "c.yaml": "5",
        IGNORE_FILE: "c.*",
    }
    assert rendered_texts(files, skipTemplates=True) == {"a": TEXT_WITH_BRACES, "b": "{{ $labels.pod }}"}
    assert render_error(in_folder("app", files), path="app") == (
        'app/b.yaml, line 1: undefined variable "$labels". If this is not meant as a template, '
        f"set spec.skipTemplates to true, or leave the file out with app/{IGNORE_FILE}"
    )
    assert rendered_texts(chart(a=config_map_template("1")), skipTemplates=True) == {"shown": "1"}


def test_a_yaml_error_in_a_later_document_of_a_kustomization_names_the_line_of_the_file():
    first = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
    second = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: b\n labels: {}\n"
    message = render_error({"kustomization.yaml": "resources: [a.yaml]", "a.yaml": f"{first}---\n{second}"})
    assert message.startswith("a.yaml, document 2, near line 8: ")


@pytest.mark.parametrize("pipeline", ['fail "no"', 'mustLookup "v1" "Secret" "a" "b"'])
def test_a_deliberate_template_failure_gets_no_advice_to_skip_templates(pipeline):
    message = render_error({"checks.tpl": f"{{{{ {pipeline} }}}}", "README.md": "{{ .a }}"})
    assert message.startswith("checks.tpl, line 1: ")
    assert "skipTemplates" not in message


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("name", ["README.md", "docs/a.MD", ".github/workflows/ci.yml", ".gitlab-ci.yml"])
def test_markdown_and_ci_files_do_not_change_the_rendered_objects(name):
    files = {"a.yaml": config_map_template("randAlpha 9"), ".hidden/b.yaml": config_map_template("name", "b")}
    assert rendered_texts(files | {name: WORKFLOW}) == rendered_texts(files)
    assert rendered_texts(files)["b"] == "app"


def test_a_markdown_file_that_a_kustomization_uses_is_rendered_as_a_template():
    files = {KUSTOMIZATION: GENERATOR + "[{name: a, files: [text=a.md]}]", "a.md": "{{ name }}", "README.md": WORKFLOW}
    assert rendered_texts(files) == {"a": "app"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("files", "message"),
    [
        (
            in_folder("app", chart(a=config_map_template(".Values.a")) | in_folder("charts/db", chart())),
            "top/app has a Chart.yaml: set spec.path to top/app",
        ),
        (in_folder("a/b", chart()), "top/a/b has a Chart.yaml: set spec.path to top/a/b"),
        (
            {f"a/{KUSTOMIZATION}": "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization}"},
            f"top/a has a {KUSTOMIZATION}: set spec.path to top/a",
        ),
        (
            BASE | {f"envs/prod/{KUSTOMIZATION}": "resources: [../../base]"},
            "there are charts or kustomizations in top/base, top/envs/prod: set spec.path",
        ),
    ],
)
def test_the_error_suggests_spec_path_if_the_chart_or_kustomization_is_in_a_subfolder(files, message):
    assert render_error(in_folder("top", files), path="top").startswith(message)


def test_other_errors_do_not_suggest_spec_path():
    assert "spec.path" not in render_error(BASE | {KUSTOMIZATION: "resources: [missing]"}, skipTemplates=True)
    assert "spec.path" not in render_error(BASE | {IGNORE_FILE: "base", "a.yaml": "5"})


def pod(name):
    spec = {"containers": [{"name": "a", "image": "old"}], "volumes": [{"name": "a", "configMap": {"name": "a"}}]}
    return json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})


RENAME = {"target": {"kind": "ConfigMap"}, "patch": "- {op: replace, path: /metadata/name, value: z}"}
DELETE = {"patch": "{apiVersion: v1, kind: Pod, metadata: {name: c}, $patch: delete}"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("patches", "sizes"),
    [([{"patch": config_map(text="new")}, DELETE], [2, 1, 3]), ([RENAME, {"patch": config_map("z")}], [3, 6])],
    ids=["in batches", "a rename falls back to one run"],
)
def test_patching_in_batches_gives_the_same_objects_as_patching_at_once(monkeypatch, patches, sizes):
    def patch_and_count(objects, changes):
        seen.append(len(objects))
        return patch_objects(objects, changes)

    files = {"a.yaml": "\n---\n".join([config_map(), *map(pod, "edcba")])}
    changes = {"patches": patches, "images": [{"name": "old", "newName": "new"}]}
    whole, patch_objects, seen = render_objects(files, postBuild=changes), kustomize._patch_objects, []
    monkeypatch.setattr(kustomize, "BATCH_SIZE", 2)
    monkeypatch.setattr(kustomize, "_patch_objects", patch_and_count)
    assert render_objects(files, postBuild=changes) == whole
    assert seen == sizes  # the objects in each call of kustomize


@pytest.mark.sweep
@pytest.mark.core
def test_a_patch_changes_both_an_object_and_a_helm_hook_with_the_same_name():
    hook = json.loads(config_map(text="hook"))
    hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-install"}
    files = chart(a=config_map(), hook=json.dumps(hook), b=config_map("b"))
    patches = [{"patch": config_map(name, text="patched")} for name in "ab"]
    rendered = render_objects(files, postBuild={"patches": patches})
    assert sorted((obj["metadata"]["name"], obj["data"]["text"]) for obj in rendered) == [(n, "patched") for n in "aab"]


async def test_a_timeout_in_kustomize_says_how_many_objects_kustomize_can_handle(monkeypatch, tmp_path):
    class TimingOutWorker:
        running = True

        async def wait_until_ready(self):
            pass

        async def send(self, request, seconds):
            return WorkerStopped(TOO_SLOW, last_step)  # no reply in time, and where the job last was

    monkeypatch.chdir(tmp_path)
    run_render_job(build_render_job(BASE, path="base", skipTemplates=True)._replace(trace=True))  # writes TRACE_FILE
    last_step = (tmp_path / TRACE_FILE).read_text()
    assert last_step == IN_KUSTOMIZE  # the job writes this while kustomize runs
    result = await WorkerPool([TimingOutWorker()]).run(build_render_job({}))
    assert "kustomize, which handles about 1,200 objects" in result.fault  # `fault` is the error message


@pytest.mark.parametrize(
    ("files", "advice"),
    [
        ({"docker-compose.yml": "services: {}"}, "List the files of other tools in .component-ignore"),
        ({"Chart.yml": "name: a", "templates/a.yaml": "{{ .Values.a.b }}"}, "rename it to Chart.yaml"),
        ({"Kustomization.yaml": "resources: []"}, "rename it to kustomization.yaml"),
    ],
)
def test_a_file_that_is_no_manifest_is_named_with_advice(files, advice):
    assert advice in render_error(files)
