"""A source without manifests removes nothing until the user confirms it."""

from __future__ import annotations

import re

import pytest

from hooks.component.model.names import CONFIRM  # the annotation that confirms a step that loses something
from tests.support.component.app import confirm_as_advised
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.plans import plan
from tests.support.component.user import blueprint, component, config_map, crd_manifest
from tests.support.rendering import build_render_job, chart, in_folder, run_render_job

CONDITIONAL_TEMPLATE = "{{ if .Values.on }}\n" + config_map("data") + "{{ end }}\n"
"""A template that renders the ConfigMap `data` only if the value `on` is true."""
BLANK = {  # sources that have no manifest with any values
    "no files": {},
    "a README": {"README.md": "Use {{ .this }}"},
    "zero bytes": {"a.yaml": ""},
    "comments": {"a.yaml": "# kind: ConfigMap\n---\n\n"},
    "comments of templates": {"a.yaml": "{{/* kind:\nConfigMap */}}\n# {{ .a }}"},
    "only a define block": {"a.yaml": '{{ define "a" }}a{{ end }}'},
    "an empty list": {"a.yaml": "{apiVersion: v1, kind: List, items: []}"},
    "all ignored": {"a.yaml": config_map("a"), ".component-ignore": "*"},
    "a kustomization": {"kustomization.yaml": "resources: []\nnamespace: a", "a.yaml": config_map("a{{ .a }}")},
    "a kustomization of empty files": {"kustomization.yaml": "resources: [a.yaml]", "a.yaml": ""},
    "a chart": chart(),
    "a chart without manifests": chart(_a='{{ define "a" }}a{{ end }}', b="# b") | {"templates/NOTES.txt": "Hello"},
    "a chart with an empty subchart": chart() | in_folder("charts/a", chart("a")),
}
SWITCHED_OFF = {  # sources whose manifests the values have switched off
    "a chart": chart(a=CONDITIONAL_TEMPLATE),
    "a subchart": chart() | in_folder("charts/a", chart("a", a=CONDITIONAL_TEMPLATE)),
    "a template": {"a.yaml": CONDITIONAL_TEMPLATE.replace(".Values", "")},
    "a kustomization": {"kustomization.yaml": "namespace: a\nresources: [{{ if .on }}a.yaml{{ end }}]"},
}


@pytest.mark.parametrize("name", BLANK)
def test_a_source_without_manifests_is_blank(name: str) -> None:
    result = run_render_job(build_render_job(BLANK[name]))
    assert (result.fault, result.objects, result.blank) == ("", [], True)  # no error and no objects


@pytest.mark.parametrize("name", SWITCHED_OFF)
def test_templates_that_are_switched_off_are_not_blank(name: str) -> None:
    result = run_render_job(build_render_job(SWITCHED_OFF[name]))
    assert (result.fault, result.objects, result.blank) == ("", [], False)


@pytest.mark.core
async def test_an_emptied_source_needs_a_confirmation_each_time(user) -> None:
    for _ in range(2):
        await user.deploy(config_map("data"))
        await user.until_status("Ready", "(1)")  # the number of objects
        output = await plan(user, blueprint("app", ""))  # the command `plan`, for a Blueprint without manifests
        await user.set_manifests("")
        message = await user.until_status("Error", "The source has no manifest, so ConfigMap default/data would")
        assert (output.code, output.changes, output.says(message)) == (1, [], True)  # `plan` prints the message
        await user.clock.sleep(60)
        assert await user.get("ConfigMap", "data")
        assert re.search(rf"{CONFIRM}=empty:\w{{12}}`$", message)
        await confirm_as_advised(user, message)  # sets the annotation that the message names
        await user.until_status("Ready", "no objects")
        assert await user.get("ConfigMap", "data") is None


async def test_a_chart_with_only_crds_left_needs_a_confirmation(user) -> None:
    definitions = {"crds/a.yaml": crd_manifest("a.example")}
    await user.install_files(chart(a=config_map("data")) | definitions)
    await user.deploy_files(chart() | definitions)
    await user.until_status("Error", "has no manifest, so ConfigMap default/data would")


async def test_a_path_without_manifests_needs_a_confirmation(user) -> None:
    files = {"app/a.yaml": config_map("data"), "docs/contents.md": "Hello"}
    await user.install_files(files, path="app")
    await user.deploy_files(files, path="docs")
    await user.until_status("Error", 'path "docs" of the source has no manifest')


async def test_values_may_switch_a_whole_chart_off(user) -> None:
    await user.install_files(chart(a=CONDITIONAL_TEMPLATE), values={"on": True})
    await user.apply(component("app", values={"on": False}))
    await user.until_status("Ready", "no objects")


MANIFEST_AS_JSON = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}'
JSONNET = {"app/main.jsonnet": "{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'app'}}"}


@pytest.mark.core
@pytest.mark.parametrize(
    ("files", "unread"),
    [
        ({"README.md": "Hello"}, ["README.md"]),
        ({"a.cue": "a: 1", "lib/b.libsonnet": "{}", ".gitkeep": ""}, ["a.cue", "lib/b.libsonnet"]),
        ({"a.yaml.txt": config_map("a"), "b.yaml": "# later"}, ["a.yaml.txt"]),
        ({"package.json": "{}"}, ["package.json"]),
        ({".gitkeep": "", ".github/notes.md": ""}, []),
        ({"a.yaml": "# later"}, []),
        ({"README.md": "Hello", ".component-ignore": "README.md"}, []),
        ({"README.md": "Hello", "kustomization.yaml": "resources: []"}, []),
        ({"README.md": "Hello", "Kustomization": "resources: []"}, []),
        ({"a/README.md": "Hello", "a/kustomization.yaml": "resources: []\nnamespace: a"}, []),
        ({"README.md": "Hello", "a.yaml": config_map("a")}, []),
        ({"README.md": "Hello"} | SWITCHED_OFF["a template"], []),
    ],
)
@pytest.mark.parametrize("flux_syntax", [False, True])
def test_the_files_of_a_folder_without_manifests_are_named_unless_it_is_empty_on_purpose(files, unread, flux_syntax):
    result = run_render_job(build_render_job(files)._replace(flux_syntax=flux_syntax))
    assert (result.fault, list(result.unread)) == ("", unread)


@pytest.mark.quick
def test_a_json_manifest_is_unread_with_the_syntax_of_flux():
    assert run_render_job(build_render_job({"a.json": MANIFEST_AS_JSON})._replace(flux_syntax=True)).unread == (
        "a.json",
    )


@pytest.mark.quick
async def test_a_first_installation_from_a_folder_without_manifests_fails(user) -> None:
    await user.deploy_files(JSONNET, path="app", profile="recommended-v1")
    await user.until_status("Error", 'spec.path "app" of the source has no manifest, only main.jsonnet')
    await user.deploy_files(JSONNET | {"app/.component-ignore": "*"}, path="app", profile="recommended-v1")
    await user.until_status("Ready", "no objects")


@pytest.mark.quick
async def test_a_running_component_loses_nothing_to_such_a_folder_until_that_is_confirmed(user) -> None:
    await user.install_files({"app/a.yaml": config_map("data")}, path="app")
    await user.deploy_files(JSONNET, path="app")
    message = await user.until_status("Error", "only main.jsonnet, so ConfigMap default/data would be removed")
    await user.clock.sleep(60)
    assert await user.get("ConfigMap", "data")
    await confirm_as_advised(user, message)
    await user.until_gone("ConfigMap", "data")


@pytest.mark.quick
def test_check_reports_a_folder_without_manifests(run_check) -> None:
    errors, _ = run_check(JSONNET | {"app.yaml": child("app")})
    assert ["has no manifest, only main.jsonnet" in error for error in errors] == [True]


@pytest.mark.core
async def test_plan_reports_a_new_folder_without_manifests(tmp_path) -> None:
    async with git_team(tmp_path, folder("apps", config_map("a"))) as team:
        output = await team.plan(folder("apps", config_map("a"), child("app")) | JSONNET)
        assert (output.code, output.says("has no manifest, only main.jsonnet")) == (1, True)


@pytest.mark.core
async def test_a_manifest_that_the_syntax_of_flux_would_skip_stops_the_release(user) -> None:
    files = {"a.json": MANIFEST_AS_JSON, "b.yaml": config_map("other"), "package.json": "{}"}
    await user.install_files(files)
    await user.deploy_files(files, profile="recommended-v1")
    await user.until_status("Error", "reads only .yaml and .yml: a.json")
    assert [item["phase"] for item in (await user.status())["inventory"]] == ["Ready", "Ready"]
    await user.deploy_files(files | {".component-ignore": "a.json"}, profile="recommended-v1")
    await user.until_status("Ready")


@pytest.mark.core
async def test_a_running_component_with_a_skipped_manifest_is_ready_until_its_next_change(user) -> None:
    files = {"a.json": MANIFEST_AS_JSON, "b.yaml": config_map("other")}
    spec = {"postBuild": {"syntax": "Flux"}}
    await user.install_files({"b.yaml": files["b.yaml"]}, **spec)
    inputs = run_render_job(build_render_job(files, **spec)).inputs
    await user.set_status("Component", "app", operation={"digest": inputs})  # as if it had begun with both files
    await user.deploy_files(files, **spec)
    await user.until_status("Ready", "look like manifests")
    await user.deploy_files(files | {"c.yaml": config_map("new")}, **spec)
    await user.until_status("Error", "objects would be left out")
