"""A render names the files whose text it has changed, unless the change was evidently intended."""

from __future__ import annotations

import json

import pytest

from hooks.component.model.names import DISABLE_SUBSTITUTION
from hooks.component.render import templates
from hooks.component.render.substitution import substitute
from hooks.component.render.templates import CONFIG_FILE
from hooks.component.render.text_warnings import Change, TextWarning, describe_warnings
from tests.support.rendering import build_render_job, chart, in_folder, run_render_job

VALUES = {"set": "x", "map": {"inner": "y"}}
VARIABLES = {"substitute": {"V": "x"}}
MISSING = TextWarning(Change.MISSING_VALUE, "a.yaml", 6)
FOREIGN = TextWarning(Change.FOREIGN_TEMPLATE, "a.yaml")


def manifest(text, name="a", api_version="v1"):  # the text is in line 6
    return f"apiVersion: {api_version}\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  text: |-\n    [{text}]\n"


def render(files, **spec):
    result = run_render_job(build_render_job(files, **spec), files)
    assert not result.fault, result.fault
    return result


def render_text(text, **spec):
    """Returns what becomes of the text, and the warnings."""
    result = render({"a.yaml": manifest(text)}, **spec)
    return result.objects[0]["data"]["text"][1:-1], result.warnings


@pytest.mark.parametrize(
    ("text", "result"),
    [
        ("postgres://{{ .username }}@db", "postgres://@db"),
        ("a {{- .map.x -}} b", "ab"),
        ("{{ (.x).y }}", ""),
        ('{{ index . "x" }}', ""),
        ("{{ .x | quote }}", ""),
        ("{{ $x := .x }}{{ $x | toString | upper }}", "<NIL>"),
        ('{{ upper (printf "%s:%v" .set $.x) }}', "X:<NIL>"),
        ("{{ if .set }}{{ range 3 }}{{ $.x }}{{ end }}{{ end }}", ""),
        ('{{ define "h" }}{{ .x }}{{ end }}{{ include "h" . | len }}{{ .set }}', "10x"),
    ],
)
def test_a_printed_missing_value_is_reported_with_its_line(text, result):
    assert render_text(text, values=VALUES) == (result, (MISSING,))


def test_a_missing_value_in_tpl_is_reported_with_the_calling_file():
    assert render_text('{{ tpl "\\n{{ .x }}" . | trim }}', values=VALUES) == ("", (MISSING._replace(line=0),))


def test_tpl_keeps_bytes_that_are_not_utf8():
    files = {"a.yaml": manifest('{{ tpl (readFile "b") . | b64enc }}'), "b": b"\0\xff{{ 1 }}"}
    assert render(files).objects[0]["data"]["text"] == "[AP8x]"


@pytest.mark.parametrize(
    ("text", "result"),
    [
        ('{{ .x | default "" }}{{ .x | quote | default "d" }}{{ or .x "o" }}{{ and .x (quote .x) }}', "do"),
        ("{{ if .x }}{{ .x }}{{ else if .y }}{{ else }}{{ with .x }}{{ . }}{{ end }}{{ end }}", ""),
        ("{{ range .x }}{{ . }}{{ end }}{{ range 2 }}{{ break }}{{ end }}{{/* .x */}}", ""),
        ('{{ toYaml .x }} {{ dict "a" .x | len | quote }} {{ .map | len | print }}', 'null "1" 1'),
        ('{{ $t := toDate "2006" "2020" }}{{ "06" | $t.Format | quote }}{{ print (.map).inner }}', '"20"y'),
        ('{{ print ($a := 1) $a }}{{ define "e" }}{{ end }}{{ block "b" . }}{{ .set }}{{ end }}{{ .set }}', "1 1xx"),
        ('{{ "{{ range .Alerts }}" }}{{ if eq .set "<no value>" }}{{ end }}', "{{ range .Alerts }}"),
        ("{{ add 1 2 }}", "3"),
    ],
)
def test_a_template_that_provides_for_missing_values_gets_no_warning(text, result):
    assert render_text(text, values=VALUES) == (result, ())


def test_a_loop_reports_only_its_first_missing_value():
    assert render_text("{{ range 50000 }}{{ $.x }}{{ end }}") == ("", (MISSING,))  # each report takes a millisecond


def test_an_empty_definition_does_not_replace_another():
    empty = '{{ define "h" }}{{ end }}'
    files = {"0.tpl": empty, "a.yaml": manifest('{{ define "h" }}x{{ end }}{{ include "h" . }}'), "z.tpl": empty}
    assert render(files).objects[0]["data"]["text"] == "[x]"


def test_the_checks_never_make_a_file_too_large(monkeypatch):
    monkeypatch.setattr(templates, "MAX_TEMPLATE_BYTES", 200)
    assert render_text("{{ .x }}", values=VALUES) == ("", ())


@pytest.mark.parametrize(
    "text",
    [
        '{{ if eq .Status "firing" }}fire{{ end }}',
        "{{ with .CommonLabels }}{{ .alertname }}{{ end }}",
        "{{ range .items }}{{ .name }}{{ end }}",
        "{{ .password | toJson }}",
        '{{ "name" | upper }}',
    ],
)
def test_a_file_without_a_sign_of_our_templates_is_reported_unless_the_folder_expects_templates(text):
    assert render_text(text)[1] == (FOREIGN,)
    assert not render_text(text, values=VALUES)[1]
    assert not render({"a.yaml": manifest(text), CONFIG_FILE: ""}).warnings


@pytest.mark.parametrize(
    "text",
    [
        '{"legendFormat": "pods in {{namespace}}"}',
        r"\"legendFormat\":\"{{ name }}\"",
        "{{ range .Alerts }}{{ .Labels.job }}{{ end }}",
        "{{ name }} <no value>",
    ],
)
def test_known_phrases_of_other_programs_are_reported_even_with_values(text):
    assert render_text(text, values=VALUES)[1] == (FOREIGN,)


@pytest.mark.parametrize(
    "text", ["db.{{ namespace }}", "{{ randAlpha 3 }}", '{{ .x | default "" }}', "{{ if .x }}a{{ end }}", '{{"{{"}}']
)
def test_a_sign_of_our_templates_counts_except_in_the_objects_of_other_template_engines(text):
    assert not render_text(text)[1]
    assert render({"a.yaml": manifest(text, api_version="external-secrets.io/v1")}).warnings == (FOREIGN,)


def test_a_file_that_is_yaml_only_after_rendering_is_meant_as_a_template():
    assert not render({"a.yaml": manifest("", name="{{ add 1 2 }}a")}).warnings


def test_other_delimiters_leave_the_usual_ones_to_other_programs():
    config = "{leftTemplateDelimiter: '<%', rightTemplateDelimiter: '%>', templateSuffix: .tpl}"
    files = {"a.yaml.tpl": manifest("<% .x %>"), "b.yaml.tpl": manifest("<% 1 %>{{ range .Alerts }}", "b")}
    assert render(files | {CONFIG_FILE: config}).warnings == (MISSING._replace(subject="a.yaml.tpl"),)


def test_charts_and_skipped_templates_get_no_warning():
    assert not render(chart(a=manifest('{{ .Values.x }}{{ tpl "{{ .Values.x }}" . }}'))).warnings
    assert render_text("{{ .x }}", skipTemplates=True) == ("{{ .x }}", ())


def test_only_text_that_reaches_the_objects_counts():
    files = {
        "a.yaml": manifest('{{ include "h" . }}{{ include "part.txt" . }}'),
        "b.yaml": "# {{ .x }}\n" + manifest("", "b"),
        "helpers.tpl": '{{ define "h" }}{{ .x }}{{ end }}',
        "part.txt": "{{ .x }}",
        "README.md": "{{ .x }}",
    }
    warnings = render(in_folder("app", files), path="app").warnings
    assert [warning.place for warning in warnings] == ["app/helpers.tpl:1", "app/part.txt:1"]


@pytest.mark.parametrize("syntax", ["SAP", pytest.param("Flux", marks=pytest.mark.sweep)])
def test_a_kustomization_decides_which_files_count(syntax):
    files = {
        "kustomization.yaml": "resources: [a.yaml]\nnamePrefix: a{{.x}}\nconfigMapGenerator: [{name: g, files: [g]}]",
        "a.yaml": manifest("{{ .x }}"),
        "g": "a: 1 # {{ .x }}",
        "unused.yaml": manifest("{{ .x }}"),
    }
    warnings = render(files, postBuild={"syntax": syntax}).warnings
    assert [warning.place for warning in warnings] == ["a.yaml:6", "g:1", "kustomization.yaml:2"]


def test_trial_renders_do_not_decide_the_warnings():
    word = "{{ $word := randAlpha 20 }}{{ sha256sum $word }}"
    real = render_text(word)[0]
    assert not render_text(word + '{{ if ne (sha256sum $word) "' + real + '" }}{{ .x }}{{ end }}')[1]


@pytest.mark.parametrize(
    ("text", "result", "changes"),
    [
        (r"sed 's/\/old/\/new/'", "sed 's//old//new/'", [Change.BACKSLASH]),
        (r"${V} a\\.b pa$$word", r"x a\.b pa$word", [Change.BACKSLASH, Change.DOUBLE_DOLLAR]),
        (r"$V \d $${V} ${V/x/\/} $", r"$V \d ${V} / $", []),
    ],
)
def test_substitution_reports_changes_outside_of_expressions(text, result, changes):
    assert render_text(text, postBuild=VARIABLES) == (result, tuple(TextWarning(item, "a.yaml") for item in changes))
    assert render_text(text) == (text, ())


@pytest.mark.parametrize(
    ("text", "variables", "subjects"),
    [("pa$$word", {"V": "x"}, ["a.yaml"]), ("pa$$word", {}, []), (r"$${V} $V a\\b", {"V": "x"}, [])],
)
def test_the_syntax_of_flux_reports_only_double_dollars(text, variables, subjects):
    _, warnings = render_text(text, postBuild={"syntax": "Flux", "substitute": variables})
    assert warnings == tuple(TextWarning(Change.DOUBLE_DOLLAR, subject) for subject in subjects)


def test_substitution_finds_the_file_however_it_quotes_the_text():
    def as_json(name, text, **annotations):
        meta = {"name": name, "annotations": annotations}
        return json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"text": text}})

    text = 'é\tgrep "a\\\\b"\nexit'
    files = {
        "changed.json": as_json("first", text),
        "excluded.json": as_json("second", text, **{DISABLE_SUBSTITUTION: "true"}),
        "other.json": as_json("first-2", "\\d"),
    }
    assert render(files, postBuild=VARIABLES).warnings == (TextWarning(Change.BACKSLASH, "changed.json"),)


def test_text_that_is_in_no_file_is_reported_with_its_object():
    warnings = set()
    substitute([{"kind": "Secret", "metadata": {"name": "db"}, "a": "pa$$word"}], {"V": "x"}, {}, warnings)
    assert warnings == {TextWarning(Change.DOUBLE_DOLLAR, "Secret db")}


def test_the_message_is_short_and_independent_of_the_order():
    warnings = [TextWarning(Change.MISSING_VALUE, f"{'folder/' * 100}{number}.yaml", 3) for number in range(100)]
    message = describe_warnings(warnings)
    assert message == describe_warnings(reversed(warnings))
    assert "folder/0.yaml:3, " in message.cause
    assert "spec.skipTemplates" in message.cause
    assert len(message.cause) < 1000
