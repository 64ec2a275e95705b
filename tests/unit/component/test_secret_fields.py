"""The decoys of secret inputs, and what a diff shows of the fields that differ from a decoy render."""

from base64 import b64decode, b64encode

import pytest

from hooks.component.engine.report.diff import HiddenFields, diff_lines
from hooks.component.model.redaction import Redactor
from hooks.component.model.secret_fields import SecretFields, find_secret_fields, find_unknown_texts
from hooks.component.render.decoy import disguise, disguise_files


def widget(spec, name="a"):
    return {"kind": "Widget", "metadata": {"name": name}, "spec": spec}


def fields_of(spec, decoy):
    return find_secret_fields([widget(spec)], [widget(decoy)], Redactor()).get("Widget/a", SecretFields())


def diff(before, after, **hidden):
    return list(diff_lines(widget(before), widget(after), Redactor(), HiddenFields(**hidden)))


@pytest.mark.parametrize(
    ("value", "decoy"),
    [
        ("f9z-Z0:é", "a1g-G1:x"),
        ("!?", "xx"),
        (1990, 2111),
        ({"a": ["b", True, "", "true"]}, {"a": ["c", True, "", "true"]}),
    ],
)
def test_a_decoy_has_the_form_of_its_value(value, decoy):
    assert disguise(value) == decoy


def test_base64_and_the_names_in_an_env_file_remain_usable():
    assert b64decode(disguise(b64encode(b"a:b").decode())) == b"b:c"
    files = {".env": b"A=a\n", "key": b"A=a", "public": b"a"}
    assert disguise_files(files, [".env", "key"]) == {".env": b"A=b\n", "key": b"B=b", "public": b"a"}


@pytest.mark.parametrize(
    ("old", "new", "decoy", "lines"),
    [
        (
            {"pin": 1, "size": 1},
            {"pin": 7, "size": 2},
            {"pin": 8, "size": 2},
            ["pin: (hidden) → (hidden)", "size: 1 → 2"],
        ),
        ({}, {"args": ["-v", "X"]}, {"args": ["-v", "Y"]}, ['args: ["-v", "(hidden)"]']),
        ({}, {"users": {"X": {"a": 1}}}, {"users": {"Y": {"a": 1}}}, ["users.(hidden): (hidden)"]),
        ({"a": "text"}, {"a": {"b": "X"}}, {"a": {"b": "Y"}}, ["a: (hidden) → (hidden)"]),
    ],
    ids=["number", "list", "name", "type"],
)
def test_what_differs_from_the_decoy_is_hidden(old, new, decoy, lines):
    assert [line[len("+ spec.") :] for line in diff(old, new, new=fields_of(new, decoy))] == lines


def test_the_order_of_secret_names_is_hidden():
    first, second, decoy = ({"name": name} for name in "XAY")
    hidden = fields_of([first, second], [decoy, second])
    assert diff([second, first], [first, second], new=hidden) == ["~ spec (order): (hidden) → (hidden)"]


def test_an_object_with_a_secret_name_is_compared_and_one_without_a_decoy_is_hidden():
    found = find_secret_fields([widget(1, "x"), widget(1, "b")], [widget(1, "y")], Redactor())
    assert (list(found["Widget/x"].public_parts), found["Widget/b"].hides_all) == (["metadata.name"], True)


def test_an_old_text_that_no_manifest_has_is_hidden():
    live = {"edited": "X", "known": "a", "size": 1}
    hidden = find_unknown_texts(widget(live), widget({"edited": "b", "known": "a"}))
    assert diff(live, {}, old=hidden) == ["- spec.edited: (hidden)", "- spec.known: a", "- spec.size: 1"]
