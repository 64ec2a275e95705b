"""`postBuild.substitute` with SAP's syntax: variables are replaced in the values of parsed objects."""

from __future__ import annotations

import pytest

from hooks.component.model.names import DISABLE_SUBSTITUTION
from hooks.component.render.fault import BadInput
from hooks.component.render.file_finder import FileFinder
from hooks.component.render.parser import parse
from hooks.component.render.substitution import substitute


def with_variable(obj, value):
    return substitute([obj], {"V": value}, FileFinder({}))[0]


def test_without_variables_nothing_changes():
    assert substitute([{"a": "${V} $$ ${"}], {}, FileFinder({})) == [{"a": "${V} $$ ${"}]


@pytest.mark.parametrize(("annotation", "expected"), [("true", "${V}"), ("false", "x")])
def test_an_object_can_opt_out(annotation, expected):
    assert (
        with_variable({"metadata": {"annotations": {DISABLE_SUBSTITUTION: annotation}}, "a": "${V}"}, "x")["a"]
        == expected
    )


@pytest.mark.parametrize(
    ("value", "expected"),
    [("3", 3), ("3\n", 3), ("1.5", 1.5), ("yes", True), ("", None), ("[a, 1]", ["a", 1]), ("{a: b}", {"a": "b"}),
     ('"3"', "3"), ("'3'", "3"), ("9007199254740993", 9007199254740993)],
)  # fmt: skip
def test_a_value_gets_its_yaml_type(value, expected):
    assert repr(with_variable({"data": {"value": "${V}"}}, value)) == repr({"data": {"value": expected}})


@pytest.mark.parametrize(
    "value",
    ["1\nkind: X", "[1]\rb: [2]", "a\n---\nb", "a: b", "1 # b", "*a", "&a 1", "!!int 1", "|", "-", "[a]]", " a\n",
     ".inf", "12:30", '"a', "[\x00]"],
)  # fmt: skip
def test_a_value_that_yaml_could_misread_stays_a_string_in_its_field(value):
    assert with_variable({"a": "${V}", "metadata": 1}, value) == {"a": value, "metadata": 1}


@pytest.mark.parametrize("value", ["1.10", "", "[1]", '"a"'])
@pytest.mark.parametrize(
    "text",
    [
        "metadata: {name: @, namespace: @, labels: {a: @}, annotations: {a: @}}",
        "spec: {selector: {a: @, matchLabels: {a: @}, matchExpressions: [{values: [@]}]}, nodeSelector: {a: @}}",
        "containers: [{image: @, args: [@], command: [@], env: [{value: @}], secretName: @}]",
        "{kind: Secret, data: {a: @}, stringData: {a: @}}",
        "{kind: ConfigMap, data: {a: @}, binaryData: {a: @}}",
        "@: key",
    ],
)
def test_a_value_stays_a_string_in_fields_that_take_only_strings(text, value):
    expected = parse(text.replace("@", f"'{value}'"))  # @ marks where the value goes
    assert isinstance(expected, dict)
    assert with_variable(parse(text.replace("@", "'${V}'")), value) == expected


def test_a_whole_list_or_map_of_texts_can_be_a_variable():
    assert with_variable({"args": "${V}"}, "[a]") == {"args": ["a"]}
    assert with_variable({"selector": {"matchLabels": "${V}"}}, "{a: b}") == {"selector": {"matchLabels": {"a": "b"}}}
    assert with_variable({"command": "${V}"}, "true") == {"command": "true"}


def test_a_string_that_is_not_just_one_variable_stays_a_string():
    assert with_variable({"a": ["1", "[${V}]", "${V}\n", "$$"]}, "2") == {"a": ["1", "[2]", "2\n", "$"]}


@pytest.mark.parametrize(
    ("item", "problem"), [("${V-x}", "known operator"), ({"${V}": 1, "${V,}": 2}, "keys are equal")]
)
def test_errors_name_object_and_field_but_no_value(item, problem):
    with pytest.raises(BadInput) as raised:
        with_variable({"kind": "Job", "metadata": {"name": "a-${V}"}, "spec": {"${V}": [item]}}, "hunter2")
    assert str(raised.value).startswith("spec.postBuild: Job a-${V}, spec.${V}[0]: ")
    assert problem in str(raised.value)
    assert "hunter2" not in str(raised.value)
