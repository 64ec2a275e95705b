"""Details in which charts must behave as with Helm, and kustomizations as with SAP's operator."""

from __future__ import annotations

import pytest

from tests.support.artifacts import pack
from tests.support.rendering import (
    Files,
    build_render_job,
    chart,
    config_map_template,
    in_folder,
    render_error,
    render_objects,
    run_render_job,
)

CONFIG_FILE = ".component-config.yaml"  # a folder's template settings and default values
CONFIG_MAP_HEADER = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n"
OVERLAY = {f"app/{CONFIG_FILE}": "includedKustomizations: [../base]", "app/kustomization.yaml": "resources: [../base]"}


def texts(files: Files, **spec: object) -> list[str]:
    """Returns `data.text` of each rendered object. In a `config_map_template`, it is the result of the pipeline."""
    return [obj["data"]["text"] for obj in render_objects(files, **spec)]


@pytest.mark.parametrize("start", ["\n  ", "  ---\n", "---", "------\n", "# a\n---\n  "])
def test_a_document_of_a_chart_may_begin_with_stray_blanks_or_dashes(start):
    assert texts(chart(a=start + config_map_template("1"))) == ["1"]  # `a` is templates/a.yaml


def test_helmignore_ignores_blanks_around_a_pattern():
    assert texts(
        chart(a=config_map_template('.Files.Get "a.txt"')) | {".helmignore": "  a.txt\t\n", "a.txt": "secret"}
    ) == [""]


PACKAGED_CHART_YAML = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
HTTP_SOURCE = {"httpRepository": {"url": "https://example.com/shop.tgz"}}


@pytest.mark.parametrize(
    ("source", "more_files", "is_packaged"),
    [
        ({"fluxHelmChart": {"name": "a"}}, {}, True),
        ({"fluxOciRepository": {"name": "a"}}, {"shop/Chart.yaml": PACKAGED_CHART_YAML}, True),
        (HTTP_SOURCE, {"shop/Chart.yaml": PACKAGED_CHART_YAML}, True),
        (HTTP_SOURCE, {"shop/Chart.yaml": PACKAGED_CHART_YAML, "README.md": ""}, False),
        (HTTP_SOURCE, {"shop/Chart.yaml": PACKAGED_CHART_YAML + "description: later"}, False),
        (HTTP_SOURCE, {"shop/Chart.yaml": "# The shop\n" + PACKAGED_CHART_YAML}, False),
        ({"fluxGitRepository": {"name": "a"}}, {"shop/Chart.yaml": PACKAGED_CHART_YAML}, False),
    ],
)
def test_helmignore_does_not_apply_to_a_packaged_chart(source, more_files, is_packaged):
    """`helm package` is recognized by its output: one top folder, and a sorted Chart.yaml without comments."""
    files = (
        chart()
        | {".helmignore": "secrets.yaml"}
        | in_folder("charts/db", chart("db", secrets=config_map_template("1")))
    )
    assert texts(in_folder("shop", files) | more_files, path="shop", sourceRef=source) == ["1"] * is_packaged


@pytest.mark.parametrize("rules", ["**/a.yaml", "templates/*\n!templates/b.yaml"])
def test_a_helmignore_that_helm_cannot_use_is_read_as_git_reads_it(rules):
    assert texts(chart(a=config_map_template("1"), b=config_map_template("2")) | {".helmignore": rules}) == ["2"]


def test_the_template_function_values_returns_the_entries_and_not_copies():
    change = '{{ $d := dict "a" dict }}{{ range $i, $one := values $d }}{{ $_ := set $one "n" $i }}{{ end }}'
    files = chart(
        a=change + config_map_template("$d"),
        b=config_map_template('values (dict "b" (values (dict "c" 2)) "a" 10000000)'),
    )
    assert texts(files) == ["map[a:map[n:0]]", "[10000000 [2]]"]


def test_an_included_kustomization_keeps_its_own_defaults():
    files = OVERLAY | in_folder(
        "base", {CONFIG_FILE: "values: {a: base, b: base}", "a.yaml": config_map_template("list .a .b")}
    )
    files[f"app/{CONFIG_FILE}"] += "\nvalues: {a: app, b: app}"
    assert texts(files, path="app", values={"b": "given"}) == ["[base given]"]


def test_an_included_kustomization_may_be_empty():
    assert texts(OVERLAY | {"base/README": "nothing"}, path="app") == []


def test_the_config_file_of_a_subfolder_is_not_rendered_as_a_template():
    assert texts({f"inner/{CONFIG_FILE}": "leftTemplateDelimiter: '{{%'"}) == []


def test_the_version_of_kubernetes_is_printed_as_text():
    text = CONFIG_MAP_HEADER + "  text: {{ kubernetesVersion }} {{ with kubernetesVersion }}{{ .Minor }}{{ end }}"
    assert texts({"a.yaml": text}) == ["v1.36.3 36"]


def test_a_fail_in_notes_txt_refuses_bad_values_but_does_not_stop_an_upgrade():
    """SAP's operator does not read NOTES.txt. Helm renders a.yaml before NOTES.txt, and B.yaml after it."""
    notes = '{{ if or .Release.IsUpgrade .Values.bad }}{{ fail "give the password" }}{{ end -}}'
    files = chart(a=config_map_template(".Release.IsUpgrade"), B=config_map_template(".Release.IsUpgrade", "b")) | {
        "templates/NOTES.txt": notes
    }
    upgrade = build_render_job(files)._replace(release=2)  # `release` is the value of .Release.Revision
    assert [obj["data"]["text"] for obj in run_render_job(upgrade).objects] == ["true", "true"]
    assert "NOTES.txt, line 1: give the password" in render_error(files, values={"bad": True})


def test_packed_subcharts_count_towards_the_size_limit_of_a_chart():
    subchart = pack(in_folder("db", chart("db") | {"big": bytes(33 << 20)}))
    fault = render_error(in_folder("shop", chart() | {"charts/a.tgz": subchart, "charts/b.tgz": subchart}), path="shop")
    assert fault.startswith("shop/charts/b.tgz: together with its packed subcharts, the chart has more than 64 MiB")
