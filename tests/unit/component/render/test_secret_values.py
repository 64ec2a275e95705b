"""A render names the objects that get another text than a Secret has."""

import json

import pytest

from hooks.component.render.text_warnings import Change, describe_warnings
from tests.support.component.secret_inputs import render_with_inputs
from tests.support.rendering import chart, config_map_template

TARGET_PATH = {"valuesFrom": [{"name": "input", "key": "V", "targetPath": "word"}]}
OTHER = "{apiVersion: v1, kind: ConfigMap, metadata: {name: other, annotations: {checksum: '%s'}}}"
CHECKSUM = "{{ toJson .Values | sha256sum }}"


def holder(line: str, kind: str = "Secret", field: str = "stringData") -> str:
    return f"apiVersion: v1\nkind: {kind}\nmetadata: {{name: db}}\n{field}:\n  {line}\n"


def changes_by_path(value: str, template: str = "{{ .Values.word | toString | toJson }}", **spec) -> list[Change]:
    files = chart(a=holder(f"word: {template}"), b=OTHER % CHECKSUM)
    result = render_with_inputs(files, {"V": value}, **TARGET_PATH, **spec)
    assert not result.fault, result.fault
    assert all((item.subject, item.manifest[-1]) == ("Secret default/input, key V", "db") for item in result.warnings)
    return [warning.change for warning in result.warnings]


@pytest.mark.parametrize(
    "value", ["x9,", "{x9}", "{a,b}", r"open\sesame", "x9\\", "null", "TRUE", "+5", "\"'x9'\"", '"', '"x9,"']
)
def test_a_value_that_a_target_path_changes_is_reported(value):
    assert changes_by_path(value) == [Change.ALTERED_VALUE]


@pytest.mark.parametrize("value", ["x9", "'007'", r"a\\b\,c", r"a\b,c", "48151623", "true", "x9\n", "!x #y", ""])
def test_a_value_that_arrives_through_a_target_path_is_not_reported(value):
    assert changes_by_path(value) == []


@pytest.mark.parametrize(
    ("value", "template", "expected"),
    [
        ("{a,b}", '{{ join ";" .Values.word }}', []),
        ("{a,b}", "'{{ range .Values.word }}{{ . }}{{ end }}'", []),
        ("{a,b}", "{{ toJson .Values.word | quote }}", []),
        ("{a,b}", "'{{ range .Values.word }}{{ end }}{{ .Values.word }}'", [Change.ALTERED_VALUE]),
        ("{a,b}", "x{{ toString .Values.word | sha256sum }}", [Change.ALTERED_VALUE]),
        (r"{a\b}", '{{ join ";" .Values.word }}', [Change.ALTERED_VALUE]),
        ("x9,", "x{{ sha256sum .Values.word }}", [Change.ALTERED_VALUE]),
        ("x9,", "unused", []),
        ("x9 #7k", "{{ .Values.word }}", [Change.MISREAD_VALUE]),
        ("!x9", "{{ .Values.word }}", [Change.MISREAD_VALUE]),
        (r"x\\ty", '"url:{{ .Values.word }}"', [Change.MISREAD_VALUE]),
        ("x9<no value>", "{{ quote .Values.word }}", [Change.MISREAD_VALUE]),
        ("x9 #7k", "{{ urlquery .Values.word }}", []),
        ("x9\n#7k", "|\n    word={{ .Values.word }}", [Change.MISREAD_VALUE]),
        ("x9\n#7k", "|{{ .Values.word | nindent 4 }}", []),
    ],
)
def test_the_use_of_a_value_decides(value, template, expected):
    assert changes_by_path(value, template) == expected


@pytest.mark.parametrize("value", ["x${A}9", r"x\/9"])
def test_the_variables_and_escapes_in_a_value_of_a_target_path_are_not_meant(value):
    assert changes_by_path(value, postBuild={"substitute": {"A": "b"}}) == [Change.MISREAD_VALUE]


@pytest.mark.parametrize(
    ("value", "is_reported"), [("$$WORD", True), ("two wo$$rds", True), ("a<no value>", True), ("${A} $${B} $C", False)]
)
def test_a_value_from_a_values_file_that_loses_text_is_reported(value, is_reported):
    spec = {"valuesFrom": [{"name": "input"}], "postBuild": {"substitute": {"A": "b"}}}
    files = chart(a=holder("any: {{ quote .Values.any }}", "ConfigMap", "data"))
    warnings = render_with_inputs(files, {"values": json.dumps({"any": value})}, **spec).warnings
    assert [warning.subject for warning in warnings] == ["Secret default/input, key values"] * is_reported


def places_in_values_file(content: str, template: str) -> list[str]:
    files = chart(a=holder(f"word: {template}"), b=OTHER % CHECKSUM)
    result = render_with_inputs(files, {"values": content}, valuesFrom=[{"name": "input"}])
    assert not result.fault, result.fault
    assert all((item.change, item.manifest[-1]) == (Change.UNQUOTED_VALUE, "db") for item in result.warnings)
    return [warning.place for warning in result.warnings]


@pytest.mark.parametrize("word", ["!x9Zq", "#x9Zq", "&x9Zq", "0123456", "48151623", "1e3", "1.10 # A comment"])
@pytest.mark.parametrize("template", ["{{ quote .Values.word }}", "x{{ toString .Values.word | sha256sum }}"])
def test_an_unquoted_word_that_yaml_changes_is_reported_with_its_line(word, template):
    assert places_in_values_file(f"a: b\r\nword: {word}\r\n", template) == ["Secret default/input, key values:2"]


@pytest.mark.parametrize(
    ("content", "template"),
    [
        *((f"word: {word}", "{{ quote .Values.word }}") for word in ("'!x9'", "8080", "no", "~", "# none", "/a#b")),
        ("word: 0644", "{{ .Values.word }}"),
        ("word: 48151623", "{{ .Values.word | int | quote }}"),
        ("word: {a: b}\nunused: !x9Zq", "{{ .Values.word.a }}"),
        ("word: &shared\n  a: b\nother: *shared", "{{ .Values.other.a }}"),
        ("word: |\n  mode: 0644", "x{{ sha256sum .Values.word }}"),
    ],
)
def test_an_unquoted_word_that_arrives_or_is_meant_as_syntax_is_not_reported(content, template):
    assert places_in_values_file(content, template) == []


@pytest.mark.parametrize(
    ("line", "is_reported"),
    [
        ("password: '{{ .password }}'", True),
        ("pin: '{{ randInt 1000 9999 }}'", True),
        ("title: '{{ .Status }}'", False),
    ],
)
def test_any_unrendered_template_in_place_of_a_password_is_reported(line, is_reported):
    warnings = render_with_inputs({"a.yaml": holder(line)}, {}, skipTemplates=True).warnings
    assert [warning.change for warning in warnings] == [Change.UNRENDERED_CALL] * is_reported


def test_the_redactor_gets_the_generated_values_of_a_failed_render():
    result = render_with_inputs(chart(a="{{ fail (randAlphaNum 24) }}"), {})
    assert result.fault[-24:] in result.secrets


def render_variable(line: str, value: str, syntax: str, kind: str = "Secret", source: str = "Secret", **substitute):
    """Renders a chart, because that needs no kustomize. Any other kind than Secret has the line in its spec."""
    files = chart(a=holder(line, kind, "stringData" if kind == "Secret" else "spec"))
    post_build = {"syntax": syntax, "substituteFrom": [{"kind": source, "name": "input"}], "substitute": substitute}
    result = render_with_inputs(files, {"V": value}, postBuild=post_build)
    assert not result.fault, result.fault
    return result


@pytest.mark.parametrize(
    ("syntax", "kind", "line", "value"),
    [
        *(("Flux", "Secret", "a: ${V}", text) for text in ("!x9Zq", "#x9Zq", "x9Zq #7", "x9Zq\n7", " x9Zq", "&a x9Zq")),
        ("Flux", "Secret", "a: ${V}", "[x9Zq]"),
        ("Flux", "Secret", "a: ${V}", "x9Zq\n\n"),
        ("Flux", "Secret", "a: url:${V}@db", "x9Zq #7"),
        ("Flux", "Secret", "a: ${q}${V}${q}", r"x9Zq\t"),
        ("Flux", "Secret", "a: ${UNSET:-${V}}", "x9Zq #7"),
        ("Flux", "Secret", "${V}: a", "!x9Zq b"),
        ("Flux", "Widget", "a: ${V}", "9007199254740993"),
        *((syntax, "Widget", "a: ${V}", text) for syntax in ("SAP", "Flux") for text in ("010", "no", "~", "{x9Zq}")),
        ("SAP", "Widget", "a: ${V}", "[007]"),
    ],
)
def test_a_variable_that_does_not_arrive_is_reported_without_its_value(syntax, kind, line, value):
    [warning] = render_variable(line, value, syntax, kind, q='"').warnings
    assert (warning.change, warning.place) == (Change.ALTERED_VARIABLE, "V in Secret default/input")
    assert "x9Zq" not in str(describe_warnings([warning]))


@pytest.mark.parametrize("syntax", ["SAP", "Flux"])
@pytest.mark.parametrize(
    ("line", "value"),
    [
        *(("a: ${V}", text) for text in ("x9$$", "x9\n", "'!x9'", json.dumps("a\nb"), "8080", "true", "1.5", "")),
        ("a: ${V}", '[a, "b c", {d: 1}]'),
        ("a: ${q}${V}${q}", "007"),
        ("a: x${V}y ${V^^} ${#V}", "ab"),
        ("a: ${V:-no}", ""),
        ("a: ${W:-${V}}", "x9"),
        ("${V}: $${V}", "key"),
    ],
)
def test_a_variable_that_arrives_is_not_reported(syntax, line, value):
    assert not render_variable(line, value, syntax, "Widget", q='"', W="no").warnings


@pytest.mark.parametrize(
    ("other", "is_reported"), [("db://app:${V}@db", True), ("|\n    a: 1\n    password: ${V}", False)]
)
def test_a_url_may_not_keep_the_quotes_that_another_field_loses(other, is_reported):
    warnings = render_variable(f"a: ${{V}}\n  b: {other}", "'@x9Zq'", "Flux").warnings
    assert [warning.change for warning in warnings] == [Change.ALTERED_VARIABLE] * is_reported


def test_base64_may_lose_its_line_breaks():
    post_build = {"syntax": "Flux", "substituteFrom": [{"name": "input"}]}
    result = render_with_inputs(chart(a=holder("a: ${V}", field="data")), {"V": "YWJj\nZGVm\n"}, postBuild=post_build)
    assert (result.objects[0]["data"], result.warnings) == ({"a": "YWJjZGVm"}, ())


def test_other_values_keep_the_rules_of_flux():
    assert not render_variable("a: ${V}", "a #b", "Flux", source="ConfigMap").warnings
    assert not render_variable("a: ${V}", "x9", "Flux", V="a #b").warnings
    reference = TARGET_PATH["valuesFrom"][0] | {"kind": "ConfigMap"}
    result = render_with_inputs(chart(a=config_map_template(".Values.word")), {"V": "a,"}, valuesFrom=[reference])
    assert (result.objects[0]["data"], result.warnings) == ({"text": "a"}, ())
