"""A render names the objects whose text it has damaged, unless the change was evidently intended."""

from __future__ import annotations

import json
from base64 import b64encode

import pytest

from hooks.component.model.names import DISABLE_SUBSTITUTION
from hooks.component.render import templates
from hooks.component.render.files import CONFIG_FILE
from hooks.component.render.text_warnings import Change, TextWarning, describe_warnings
from tests.support.rendering import build_render_job, chart, in_folder, render_error, run_render_job

VALUES = {"set": "x", "map": {"inner": "y"}}
VARIABLES = {"substitute": {"V": "x"}}
MISSING = TextWarning(Change.MISSING_VALUE, "a.yaml", 6, manifest=("", "ConfigMap", "", "a"))
FOREIGN = MISSING._replace(change=Change.FOREIGN_TEMPLATE)
SYNTAXES = ["SAP", pytest.param("Flux", marks=pytest.mark.sweep)]  # Flux always runs kustomize


def manifest(text, name="a", api_version="v1"):  # the text is in line 6
    return f"apiVersion: {api_version}\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  text: |-\n    [{text}]\n"


def render(files, **spec):
    result = run_render_job(build_render_job(files, **spec), files)
    assert not result.fault, result.fault
    return result


def secret(text, field="stringData", key="word"):  # the text is in line 5
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{name: db}}\n{field}:\n  {key}: {json.dumps(text)}\n"


def places(files, **spec):
    """Returns the name of the object and the place of each warning."""
    return sorted((warning.manifest[-1], warning.place) for warning in render(files, **spec).warnings)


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
        ("{{ .x | default .y }}", ""),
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
    assert render_text(text + "{{ if .set }}{{ end }}", values=VALUES) == (result, ())


@pytest.mark.sweep
@pytest.mark.core
def test_a_loop_reports_its_missing_value_once():
    assert render_text("{{ range 50000 }}{{ $.x }}{{ end }}") == ("", (MISSING,))  # each report takes a millisecond


def test_an_empty_definition_does_not_replace_another():
    empty = '{{ define "h" }}{{ end }}'
    files = {"0.tpl": empty, "a.yaml": manifest('{{ define "h" }}x{{ end }}{{ include "h" . }}'), "z.tpl": empty}
    assert render(files).objects[0]["data"]["text"] == "[x]"


def test_the_checks_never_make_a_file_too_large(monkeypatch):
    monkeypatch.setattr(templates, "MAX_TEMPLATE_BYTES", 200)
    assert render_text("{{ .x }}{{ .set }}", values=VALUES) == ("x", ())


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    "text",
    [
        '{{ if eq .Status "firing" }}fire{{ end }}',
        "{{ with .CommonLabels }}{{ .alertname }}{{ end }}",
        "{{ range .items }}{{ .name }}{{ end }}",
        "{{ .password | toJson }}",
        '{{ index . "name" | toJson }}',
        "{{ range .items }}{{ if .metadata.deletionTimestamp }}{{ .set }}{{ end }}{{ end }}",
        "{{ if .tenant }}{{ .tenant }}{{ else }}shared{{ end }}",
        '{{ .level | default "info" }} in {{ namespace }}',
        '{{ define "title" }}{{ .Status }}{{ end }}',
    ],
)
def test_a_file_that_reads_only_values_that_the_component_lacks_is_reported_unless_the_folder_has_a_configuration(text):
    assert render_text(text)[1] == (FOREIGN,)
    assert render_text(text, values=VALUES)[1] == (FOREIGN,)
    assert not render({"a.yaml": manifest(text), CONFIG_FILE: ""}).warnings


@pytest.mark.parametrize(
    "text",
    [
        '{{ .x | default "" }}{{ .set }}',
        "{{ range 2 }}{{ $.set }}{{ end }}{{ if .x }}{{ end }}",
        "{{ with .x }}{{ else }}{{ .set }}{{ end }}",
        "{{ with . }}{{ .set }}{{ end }}{{ if .x }}{{ end }}",
        '{{ index . "set" }}{{ if .x }}{{ end }}',
        "{{ len . }}{{ if .x }}{{ end }}",
        '{{ define "h" }}{{ .set }}{{ end }}{{ include "h" . }}{{ if .x }}{{ end }}',
    ],
)
def test_one_value_that_the_component_has_shows_that_a_file_is_ours(text):
    assert not render_text(text, values=VALUES)[1]


def test_a_helper_in_another_file_may_read_its_own_argument():
    files = {"h.yaml": '{{ define "h" }}{{ .inner }}{{ end }}', "a.yaml": manifest('{{ include "h" .map }}')}
    assert not places(files, values=VALUES)


def test_a_password_that_is_a_constant_action_is_reported():
    assert render_text("x9{{1}}Zq")[1] == (FOREIGN,)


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


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    "text",
    [
        "{{ add 1 2 }}",
        "db.{{ namespace }}",
        "{{ randAlpha 3 }}",
        '{{ (lookup "v1" "Secret" "a" "b").data | default "" }}{{ component.Name }}',
        '{{ range list (dict "a" 1) }}{{ .a }}{{ end }}{{ $d := dict "b" 2 }}{{ $d.b }}{{/* .x */}}',
        '{{ define "h" }}{{ .a }}{{ end }}{{ include "h" (dict "a" ".x") }}',
        '{{"{{"}}',
    ],
)
def test_a_sign_of_our_templates_counts_except_in_the_objects_of_other_template_engines(text):
    assert not render_text(text)[1]
    assert places({"a.yaml": manifest(text, api_version="external-secrets.io/v1")}) == [("a", "a.yaml:6")]


def test_a_file_that_is_yaml_only_after_rendering_is_meant_as_a_template():
    assert not render({"a.yaml": manifest("", name="{{ 1 }}a")}).warnings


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


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("syntax", SYNTAXES)
def test_a_kustomization_decides_which_files_count(syntax):
    files = {
        "kustomization.yaml": "resources: [a.yaml]\nnamePrefix: a{{.x}}\nconfigMapGenerator: [{name: g, files: [g]}]",
        "a.yaml": manifest("{{ .x }}"),
        "g": "a: 1 # {{ .x }}",
        "unused.yaml": manifest("{{ .x }}"),
    }
    found = [(name[:2], place) for name, place in places(files, postBuild={"syntax": syntax})]
    assert found == [("aa", "a.yaml:6"), ("aa", "kustomization.yaml:2"), ("ag", "g:1"), ("ag", "kustomization.yaml:2")]


@pytest.mark.parametrize("text", ["{{ .x }}", '{"legendFormat": "{{namespace}}"}'])
def test_only_the_damaged_objects_of_a_file_are_named(text):
    documents = [manifest(text), manifest("{{ .set }}", "b"), "# {{ .x }}\n" + manifest("", "c"), manifest(text, "d")]
    assert places({"a.yaml": "---\n".join(documents)}, values=VALUES) == [("a", "a.yaml:6"), ("d", "a.yaml:28")]


def test_a_loop_names_only_the_object_whose_value_is_missing():
    loop = "{{ range .users }}---\n" + manifest("{{ .word }}", "{{ .name }}") + "{{ end }}"
    users = [{"name": "ann", "word": "x"}, {"name": "bob"}, {"name": "eve", "word": ""}]
    assert places({"a.yaml": loop}, values={"users": users}) == [("bob", "a.yaml:7")]


@pytest.mark.sweep
@pytest.mark.core
def test_a_patch_and_a_generator_pass_the_text_on_but_a_hash_does_not():
    user = "{apiVersion: v1, kind: Pod, metadata: {name: user}, spec: {volumes: [{secret: {secretName: db}}]}}"
    checksum = 'checksum: {{ include "db.env" . | sha256sum }}'
    files = {
        "kustomization.yaml": json.dumps(
            {
                "resources": ["a.yaml", "b.yaml", "user.yaml"],
                "patches": [{"path": "patch.yaml"}],
                "secretGenerator": [{"name": "db", "envs": ["db.env"]}],
            }
        ),
        "a.yaml": manifest(""),
        "b.yaml": manifest("", "b").replace("name: b", f"name: b, annotations: {{ {checksum} }}"),
        "user.yaml": user,
        "patch.yaml": manifest("{{ .x }}"),
        "db.env": "user=shop\nword={{ .x }}",
    }
    assert [(name[:3], place) for name, place in places(files)] == [("a", "patch.yaml:6"), ("db-", "db.env:2")]


def test_encoded_text_is_found_beside_plain_text():
    helper = '{{ define "h" }}a{{ .x }}{{ end }}'
    files = {"h.tpl": helper, "a.yaml": manifest('{{ include "h" . | b64enc }}'), "b.yaml": manifest("{{ .y }}", "b")}
    assert places(files | {"c.yaml": manifest("", "c")}) == [("a", "h.tpl:1"), ("b", "b.yaml:6")]


def test_a_missing_block_concerns_only_its_object():
    files = {"a.yaml": manifest("") + "{{ .moreFields }}\n---\n" + manifest("", "b")}
    assert places(files, values=VALUES) == [("a", "a.yaml:7")]


def test_all_objects_are_named_if_the_text_cannot_be_followed():
    files = {"kustomization.yaml": "resources:\n- a{{ .x }}.yaml", "a.yaml": manifest("")}
    assert places(files) == [("a", "kustomization.yaml:2")]


def test_generated_values_do_not_look_like_damage():
    files = {"a.yaml": manifest("{{ .x }}"), "b.yaml": manifest("{{ randAlpha 9 }}", "b")}
    assert places(files) == [("a", "a.yaml:6")]


def test_trial_renders_do_not_decide_the_warnings():
    word = "{{ $word := randAlpha 20 }}{{ sha256sum $word }}{{ if .set }}{{ end }}"
    real = render_text(word, values=VALUES)[0]
    assert not render_text(word + '{{ if ne (sha256sum $word) "' + real + '" }}{{ .x }}{{ end }}', values=VALUES)[1]


@pytest.mark.parametrize(
    ("text", "result", "changes"),
    [
        (r"sed 's/\/old/\/new/'", "sed 's//old//new/'", [Change.BACKSLASH]),
        (r"${V} a\\.b password=pa$$word", r"x a\.b password=pa$word", [Change.BACKSLASH, Change.DOUBLE_DOLLAR]),
        (r"$V \d $${V} ${V/x/\/} $ $$HOME", r"$V \d ${V} / $ $HOME", []),
    ],
)
def test_substitution_reports_changes_outside_of_expressions(text, result, changes):
    assert render_text(text, postBuild=VARIABLES) == (result, tuple(MISSING._replace(change=item) for item in changes))
    assert render_text(text) == (text, ())


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("${A} ${B^^} ${A}", ["A", "B"]),
        ("${V} ${EMPTY} ${A:=} ${A:-} $${B} $C ${V:?is missing}", []),
        ("${A} ${V:-${B}} ${C:-${D}} ${V:-${E:?}}", ["A", "D"]),
        ("${A:?is missing} ${EMPTY:?is missing}", ["A", "EMPTY"]),
        ("${DEBUG:+-v} ${V:+-q} $${B:+-x}", ["DEBUG", "V"]),
    ],
)
def test_the_variables_without_a_value_and_a_default_are_reported(text, expected):
    found = places({"a.yaml": manifest(text)}, postBuild={"substitute": {"V": "x", "EMPTY": ""}})
    assert found == [("a", f"{name} in a.yaml:6") for name in expected]


def test_a_variable_in_a_secret_is_not_named():
    assert places({"a.yaml": secret("pa${ssw}ord")}, postBuild=VARIABLES) == [("db", "a variable in a.yaml:5")]


@pytest.mark.parametrize(
    ("text", "changes"),
    [
        ("password=pa$$word", [Change.DOUBLE_DOLLAR]),
        ("${A:?is missing}", [Change.REQUIRED_VARIABLE]),
        (r"$${A} $A a\\b $$1", []),
    ],
)
def test_the_syntax_of_flux_reports_passwords_and_required_variables_also_in_a_chart(text, changes):
    warnings = render(chart(a=manifest(text)), postBuild={"syntax": "Flux", **VARIABLES}).warnings
    assert [(item.change, item.subject, item.line) for item in warnings] == [
        (change, "templates/a.yaml", 6) for change in changes
    ]


@pytest.mark.parametrize(("syntax", "text"), [("Flux", "${A}"), ("Flux", "${A?unset}"), ("SAP", "${A?unset}")])
def test_an_expression_that_fails_is_reported_with_its_line(syntax, text):
    error = render_error(chart(a=manifest(text)), postBuild={"syntax": syntax, **VARIABLES})
    assert error.startswith("templates/a.yaml, line 6: spec.postBuild: ConfigMap a")


def test_the_line_of_a_variable_is_that_in_the_source_and_in_its_own_object():
    text = "{{ range 9 }}\n{{ end }}" + manifest("${A}") + "---\n" + manifest("${A}", "b")
    assert places({"a.yaml": text}, values=VALUES, postBuild=VARIABLES) == [
        ("a", "A in a.yaml:7"),
        ("b", "A in a.yaml:14"),
    ]


def test_a_warning_follows_an_object_that_a_variable_and_a_patch_rename():
    rename = {"target": {"name": "ax"}, "patch": "- {op: replace, path: /metadata/name, value: new}"}
    files = {"a.yaml": manifest("${A}", "'a${V}'"), "b.yaml": manifest("", "b")}
    assert places(files, postBuild=VARIABLES) == [("ax", "A in a.yaml:6")]
    assert places(files, postBuild=VARIABLES | {"patches": [rename]}) == [("new", "A in a.yaml:6")]


@pytest.mark.parametrize(
    ("files", "place"),
    [
        ({"a.yaml": secret("{{ randAlphaNum 24 }}")}, "a.yaml:5"),
        ({"a.yaml": secret("{{ randAlphaNum 24 | b64enc }}", "data")}, "a.yaml:5"),
        ({"a.yaml": secret("[db]\npassword = {{ .word | default (uuidv4) }}\n")}, "a.yaml:5"),
        ({"kustomization.yaml": "secretGenerator: [{name: db, envs: [e]}]", "e": "a=b\nc={{ randAlpha 9 }}"}, "e:2"),
    ],
)
def test_a_random_function_that_would_become_a_password_is_reported(files, place):
    (warning,) = render(files, skipTemplates=True).warnings
    assert (warning.change, warning.place) == (Change.UNRENDERED_CALL, place)


@pytest.mark.parametrize(
    "text",
    [
        secret('{{ define "title" }}{{ range .Alerts }}{{ .Labels.job }}{{ end }}{{ end }}'),
        secret("password: {{ .password }}\nhash: {{ htpasswd .user .password }}\n"),
        secret("podAnnotations:\n  rollme: {{ randAlphaNum 5 }}\n"),
        secret(b64encode(b"{{ randAlphaNum 24 }}").decode(), "data"),
        manifest("password={{ randAlphaNum 24 }}"),
    ],
)
def test_the_templates_of_other_programs_may_be_in_a_secret(text):
    assert not places({"a.yaml": text}, skipTemplates=True)


def test_a_random_function_is_reported_if_a_suffix_excludes_its_file_but_not_if_it_is_escaped():
    assert places({"a.yaml": secret("{{ uuidv4 }}"), CONFIG_FILE: "templateSuffix: .tpl"}) == [("db", "a.yaml:5")]
    assert not places({"a.yaml": secret("{{ `{{ uuidv4 }}` }}"), CONFIG_FILE: ""})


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
    assert places(files, postBuild=VARIABLES) == [("first", "changed.json:1")]


def test_text_that_is_in_no_file_is_reported_with_its_object():
    files = {"a.yaml": secret("{{ .word }}"), "b.yaml": manifest("$$HOME", "b")}
    assert places(files, values={"word": "pa$$word"}, postBuild=VARIABLES) == [("db", "Secret db")]


def test_the_message_is_short_and_independent_of_the_order():
    warnings = [TextWarning(Change.MISSING_VALUE, f"{'folder/' * 100}{number}.yaml", 3) for number in range(100)]
    message = describe_warnings(warnings)
    assert message == describe_warnings(reversed(warnings))
    assert "folder/0.yaml:3, " in message.cause
    assert "spec.skipTemplates" in message.cause
    assert len(message.cause) < 1000
