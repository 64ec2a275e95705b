"""YAML files are read as Kubernetes reads them. A "fault" is the message about a mistake in a file."""

from __future__ import annotations

import json

import pytest

from hooks.common.json_depth import MAX_DEPTH
from hooks.component.render.documents import find_objects

HEAD = "apiVersion: v1\nkind: Thing\n"


def thing(**fields):
    return {"apiVersion": "v1", "kind": "Thing", **fields}


def parse_objects(text):
    found, faults = find_objects({"a.yaml": text})
    assert not faults
    return found


def only_fault(text):
    found, faults = find_objects({"a.yaml": text})
    assert not found
    (only,) = faults
    return only


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("12:30", "12:30"),  # PyYAML: 750
        ("1e-05", 1e-05),  # PyYAML: a string
        ("2026-07-01", "2026-07-01"),  # PyYAML: a date
        ("2026-07-01T08:00:00Z", "2026-07-01T08:00:00Z"),
        ("on", True),
        ("y", True),
        ("'on'", "on"),
        ("0644", 420),  # octal
        ("0x10", 16),
        ("1.0", 1),
        ("1.5", 1.5),
        ("~", None),
        ("<b> & é", "<b> & é"),
        ("!!binary aGk=", "hi"),
        ("!mine 5", "5"),
    ],
)
def test_scalars_get_the_types_that_kubernetes_gives_them(text, value):
    (found,) = parse_objects(f"{HEAD}a: {text}\n")
    assert found == thing(a=value)
    assert type(found["a"]) is type(value)


def test_mapping_keys_become_strings():
    assert parse_objects(f"{HEAD}data: {{8080: a, on: b}}") == [thing(data={"8080": "a", "true": "b"})]


@pytest.mark.parametrize("number", [2**53 + 1, -(2**53) - 1, 2**63 - 1, -(2**63)])
@pytest.mark.parametrize("form", ["a: {}", "a: {} # at most", "a: [{}]", "a:\n- {}", '{{"b":{}}}', "a: {}\r"])
def test_long_integers_keep_their_digits(number, form):
    text = form.format(number)
    text = f'{{"apiVersion": "v1", "kind": "Thing", "a": {text}}}' if text[0] == "{" else HEAD + text
    (found,) = parse_objects(text)
    assert found["a"] in (number, [number], {"b": number})


@pytest.mark.parametrize(
    "text",
    [
        "id: 9007199254740993",
        "uid-9007199254740993",
        "9007199254740993",
        "- 9007199254740993\n  9007199254740993, 9007199254740993",
    ],
)
def test_digits_in_texts_stay_text(text):
    assert parse_objects(f"{HEAD}a: |-\n  {text}\nb: {json.dumps(text)}") == [
        thing(a=text.replace("\n  ", "\n"), b=text),
    ]


def test_a_file_is_split_at_yaml_document_markers():
    text = f"""%YAML 1.1
---# cert-manager writes its comments like this
{HEAD}a: |
  ---
  last line
--- # nothing
---

---
{HEAD}a: |+
  kept

...
{HEAD}a: 3
--- {{apiVersion: v1, kind: Thing, a: 4}}
---
null
---"""
    assert parse_objects(text) == [thing(a="---\nlast line\n"), thing(a="kept\n\n"), thing(a=3), thing(a=4)]


def test_a_dashed_line_inside_a_string_is_no_document_marker():
    assert parse_objects(f'{HEAD}a: "\n-----BEGIN X\n"') == [thing(a=" -----BEGIN X ")]


def test_windows_line_ends_and_byte_order_mark():
    text = f"\ufeff---\n{HEAD}a: |\n  x\n---\n{HEAD}".replace("\n", "\r\n")
    assert parse_objects(text) == [thing(a="x\n"), thing()]


@pytest.mark.parametrize("text", ["", "\n\n", "# only a comment", "---\n---\n", "null", "{}"])
def test_empty_documents_are_skipped(text):
    assert parse_objects(text) == []


def test_list_objects_are_replaced_by_their_items():
    nested = {
        "apiVersion": "v1",
        "kind": "List",
        "items": [
            thing(a=1),
            {"apiVersion": "v1", "kind": "List", "items": [thing(a=2)]},
            {"apiVersion": "v1", "kind": "List", "items": None},
            {"apiVersion": "v1", "kind": "ThingList", "items": [{"a": 3}, thing(a=4)]},
            {"apiVersion": "v1", "kind": "AllowList", "spec": {}},
        ],
    }
    assert parse_objects(json.dumps(nested)) == [
        *(thing(a=number) for number in (1, 2, 3, 4)),
        {"apiVersion": "v1", "kind": "AllowList", "spec": {}},
    ]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (f"{HEAD}a: b: c", "a.yaml, document 1, near line 3: mapping values are not allowed in this context"),
        ("- a", "a.yaml, document 1: this is a list, but an object is needed"),
        ("hello", "a.yaml, document 1: this is a single value, but an object is needed"),
        ("a: {{ .Values.a }}", "a.yaml, document 1: a key is not a string; a value that begins with { needs quotes"),
        ("a: 1", "a.yaml, document 1: apiVersion and kind must be set, as in every Kubernetes object"),
        ("apiVersion: v1\nkind: 5", "a.yaml, document 1: kind must be set, as in every Kubernetes object"),
        (f"{HEAD}items: 5".replace("Thing", "List"), "a.yaml, document 1: items of the List must be a list"),
        (f"{HEAD}items: [5]".replace("Thing", "List"), "a.yaml, document 1: an item of the list is not an object"),
        (
            "{apiVersion: v1, kind: Thing}\na: 1",
            "a.yaml, document 1: unexpected text after the closing brace; begin a new document with ---",
        ),
        (
            f"{HEAD}a: \0",
            "a.yaml, line 3: the file contains a NUL character, so it is binary or partly UTF-16: save it as UTF-8",
        ),
        (f"{HEAD}a: \udcff", "a.yaml, document 1, near line 3: the file is not encoded in UTF-8: save it as UTF-8"),
        (f"{HEAD}a: .inf", "a.yaml, document 1: infinity and NaN need quotes, since JSON has no such numbers"),
    ],
)
def test_errors_name_the_file_and_the_line(text, message):
    assert only_fault(text) == message


def test_lines_count_from_the_start_of_the_file():
    text = f"---\n---\n{HEAD}---\n\n{HEAD}a: [1\nb: 2"
    message = "a.yaml, document 2, near line 9: did not find expected ',' or ']'"
    assert find_objects({"a.yaml": text}) == ([thing()], [message])


def nested_lists(levels):
    return f"{HEAD}a: {'[' * levels}{']' * levels}"


@pytest.mark.parametrize("levels", [MAX_DEPTH, 5_000])
def test_deep_objects_are_refused(levels):
    assert only_fault(nested_lists(levels)) == f"a.yaml, document 1: the object has more than {MAX_DEPTH} levels"


def test_the_yaml_parser_refuses_nesting_beyond_its_own_limit():
    assert only_fault(nested_lists(50_000)) == "a.yaml, document 1, near line 3: exceeded max depth of 10000"


def test_an_object_at_the_depth_limit_is_accepted():
    assert len(parse_objects(nested_lists(MAX_DEPTH - 1))) == 1


def test_aliases_cannot_fill_the_memory():
    rows = ["a: &a [x, x, x, x, x, x, x, x, x]"]
    rows += [f"{new}: &{new} [{', '.join([f'*{old}'] * 9)}]" for old, new in zip("abcdefgh", "bcdefghi", strict=True)]
    assert only_fault(HEAD + "\n".join(rows)) == "a.yaml, document 1: document contains excessive aliasing"


def test_faults_of_all_files_are_reported():
    found, faults = find_objects({"a.yaml": "a: [", "b.yaml": HEAD, "c.yaml": "- 1"})
    assert found == [thing()]
    assert [text.partition(",")[0] for text in faults] == ["a.yaml", "c.yaml"]
