"""Errors of charts and templates name the user's file, and values keep their types."""

from __future__ import annotations

import json

import pytest

from tests.support.rendering import (
    build_render_job,
    chart,  # the files of a chart: `a="..."` becomes templates/a.yaml, and `meta` is added to Chart.yaml
    config_map_template,  # line 5 of this template puts the result of a pipeline into `data.text`
    in_folder,
    render_error,
    render_objects,
    run_render_job,
)

FAILING_HELPER = '\n{{ define "h" }}\n{{ .a.b }}{{ end }}'
NIL_ERROR = "nil pointer evaluating interface {}.b"
SCHEMA = json.dumps({"properties": {"db": {"properties": {"port": {"type": "integer"}}}}})
CONFIG_FILE = ".component-config.yaml"


@pytest.mark.parametrize(
    ("files", "message"),
    [
        ({"a.yaml": config_map_template("nope")}, 'app/a.yaml, line 5: function "nope" not defined'),
        ({"a.yaml": config_map_template('required "set x" .x')}, "app/a.yaml, line 5: set x"),
        ({"a.yaml": config_map_template('tpl "{{ .a.b }}" .')}, f"app/a.yaml, line 5: {NIL_ERROR}"),
        (
            {"a": config_map_template('include "h" .'), "b/c": FAILING_HELPER},
            f"app/b/c, line 3: {NIL_ERROR} (called from app/a, line 5)",
        ),
        ({"a": "{{ name\n| quote }}\n{{ fromYaml `[` }}"}, "app/a, line 3: fromYaml: the string is not valid YAML"),
        ({"a": "{{ name"}, "app/a, line 1: unclosed action"),
        ({CONFIG_FILE: "suffix: x"}, f'app/{CONFIG_FILE}: the field "suffix" is unknown'),
        ({CONFIG_FILE: "values: [1]"}, f"app/{CONFIG_FILE}: values must be an object"),
        (
            chart() | in_folder("charts/db", chart("db", a="\n{{ .a.b }}")),
            f"app/charts/db/templates/a.yaml, line 2: {NIL_ERROR}",
        ),
        (chart() | {"values.schema.json": SCHEMA, "values.yaml": "db: {port: x}"}, "at '/db/port': got string"),
        (chart(meta={"kubeVersion": "<1.20"}), "kubeVersion in Chart.yaml is <1.20, but the cluster has v1.36.3"),
        (chart(meta={"type": "library"}), "a library chart cannot be installed"),
    ],
)
def test_an_error_names_the_file_or_field_at_fault(files, message):
    assert message in render_error(in_folder("app", files), path="app")


@pytest.mark.parametrize(
    ("pipeline", "result"),
    [
        ('eq (fromYaml "---\\na: 2").a .number', "true"),
        ("eq componentRevision 1", "true"),
        ("until (randInt 2 3)", "[0 1]"),
        ('readFile "./binary" | b64enc', "AP97ew=="),
        ('readFile "../shared/a"', "shared"),
        ('listFiles "**{a,ary}"', "[../shared/a binary]"),
        ('repeat 200000 "x" | fromYaml | len', "200000"),
        (".missing | values", "[]"),
        ('printf "%s/%s" namespace name', "default/app"),
    ],
)
def test_values_keep_their_types(pipeline, result):
    config = "{values: {number: 2}, includedFiles: [../shared]}"
    files = in_folder("app", {"a.yaml": config_map_template(pipeline), "binary": b"\0\xff{{", CONFIG_FILE: config}) | {
        "shared/a": "shared"
    }
    assert render_objects(files, path="app")[0]["data"]["text"] == result


def test_only_files_with_the_suffix_are_templates():
    files = {
        CONFIG_FILE: "templateSuffix: .tpl",
        "a.yaml.tpl": config_map_template("name"),
        "b.yaml": "{apiVersion: a, kind: '{{ x }}'}",
    }
    first, second = render_objects(files)
    assert (first["data"]["text"], second["kind"]) == ("app", "{{ x }}")


@pytest.mark.sweep
@pytest.mark.core
def test_a_large_plain_file_may_stand_beside_templates():
    assert render_objects({"a.yaml": config_map_template("name"), "large.txt": "x" * 6 * 2**20})


def test_json_may_be_indented_with_tabs():
    item = {"apiVersion": "v1", "kind": "Thing", "a": [1]}
    assert render_objects({"a.yaml": json.dumps(item, indent="\t")}) == [item]


def test_an_error_about_invalid_values_names_their_source_but_not_their_content():
    job = build_render_job({})._replace(values_from=(("Secret default/a, key values", b"password: *hunter2"),))
    assert run_render_job(job).fault == "Secret default/a, key values: this is not a valid YAML object"
    assert render_error({}, values=[1]) == "spec.values must be an object with names and values"


def test_an_error_of_kustomize_does_not_show_the_object():
    files = {"a.yaml": 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: hunter2, b: "\\x7f"}'}
    fault = render_error(files, postBuild={"images": [{"name": "a", "newTag": "b"}]})
    assert fault == "spec.postBuild: …: yaml: control characters are not allowed"


@pytest.mark.sweep
@pytest.mark.core
def test_a_patch_keeps_strings_that_look_like_other_yaml_types():
    data = {"a": "on", "b": "1e3", "c": "é😀\n", "d": "012", "e": "", "f": "2026-01-01", "g": "12:30"}
    text = json.dumps(data, ensure_ascii=False)
    head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: "
    for patch in (
        {"patch": head + "{z: z}"},
        {"patch": "- {op: add, path: /data/z, value: z}", "target": {"name": "a"}},
    ):
        [patched] = render_objects({"a.yaml": head + text}, postBuild={"patches": [patch]})
        assert patched["data"] == data | {"z": "z"}


def test_select_by_returns_the_first_matching_item_unchanged():
    items = ["name", {"name": 1}, {"name": "b", "size": 2}, {"name": "b", "size": 3}]
    pipeline = 'list (eq (.items | selectBy "name" "b").size 2.0) (selectBy "name" "c" .items)'
    [shown] = render_objects({"a.yaml": config_map_template(pipeline)}, values={"items": items})
    assert shown["data"]["text"] == "[true <nil>]"


@pytest.mark.parametrize("call", ['httpGet "https://example.org"', 'httpRequest "GET" "" "" "" dict nil "https://a"'])
def test_an_http_function_is_refused_by_name_only_if_it_is_called(call):
    fault = render_error({"a.yaml": config_map_template(call)})
    assert fault.startswith(f"a.yaml, line 5: {call.split()[0]}: this function of SAP's operator is not supported")
    assert not render_error(chart(a=f"{{{{ if false }}}}{{{{ {call} }}}}{{{{ end }}}}"))


@pytest.mark.parametrize(
    ("after", "seconds", "message"),
    [("1m30s", 90, "failRetriable: wait"), ("", 0, "failRetriable: wait"), ("soon", None, "is not a duration")],
)
def test_fail_retriable_passes_on_its_delay(after, seconds, message):
    result = run_render_job(build_render_job({"a.yaml": config_map_template(f'failRetriable "{after}" "wait"')}))
    assert result.retry_after == seconds
    assert message in result.fault
