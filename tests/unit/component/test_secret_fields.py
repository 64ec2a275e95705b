"""The decoys of secret inputs, and what a diff shows of the fields that differ from a decoy render."""

from base64 import b64decode, b64encode

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.model.component import read_component
from hooks.component.model.diff import HiddenFields, diff_lines
from hooks.component.model.redaction import Redactor
from hooks.component.model.secret_fields import SecretFields, find_secret_fields, find_unknown_texts
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave
from hooks.component.planning.hidden_fields import hide_secret_fields
from hooks.component.render.decoy import disguise, disguise_files
from hooks.component.stored import StoredRevision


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


@pytest.mark.parametrize(
    ("text", "decoy", "shown"),
    [
        ("db://sesame@one/a", "db://tftbnf@one/a", "db://(hidden)@one/a"),
        ("X sesame", "Y tftbnf", "(hidden)"),
        ("sesame X", "tftbnf Y", "(hidden)"),
        ("sesame X sesame", "tftbnf Y tftbnf", "(hidden)"),
    ],
)
def test_the_rest_of_a_line_with_a_password_is_shown_only_if_the_decoy_has_it_too(text, decoy, shown):
    redactor = Redactor()
    redactor.learn_texts(["sesame"])
    fields = find_secret_fields([widget(text)], [widget(decoy)], redactor)["Widget/a"]
    assert fields.mask("spec", text, redactor) == shown


def test_the_secret_fields_of_a_secret_have_their_live_paths_and_no_digests():
    real, decoy = (
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "stringData": {"file": f"same\n{word}"}}
        for word in "XY"
    )
    assert find_secret_fields([real], [decoy], Redactor())["Secret/a"].public_parts == {"data.file": []}


def version(text, fields=None, **more):
    return StoredRevision([widget(text), widget("old", "other")], None, "default", fields, **more)


MARKED = {"Widget/a": SecretFields({"spec": ()})}
FROM_SECRET, FROM_CONFIG_MAP = ({"valuesFrom": [{"name": "a", "kind": kind}]} for kind in ("Secret", "ConfigMap"))


@pytest.mark.parametrize(
    ("spec", "stored", "new", "line"),
    [
        (FROM_CONFIG_MAP, [], version("new", {}), "old → new"),
        (FROM_SECRET, [], version("new", {}), "(hidden) → new"),
        (FROM_SECRET, [version("old")], version("new", {}), "(hidden) → new"),
        (FROM_SECRET, [version("old", {})], version("new", {}), "old → new"),
        (FROM_SECRET, [version("old", {})], version("new"), "(hidden) → (hidden)"),
        ({}, [version("old", {})], version("new"), "old → new"),
        ({}, [version("old", {})], version("new", passwords={}), "(hidden) → (hidden)"),
        ({}, [version("old", MARKED)], version("new", {}), "(hidden) → new"),
        ({}, [version("failed", MARKED), version("old", {})], version("new", {}), "old → new"),
        ({}, [version("failed", {}), version("old", MARKED)], version("new", {}), "(hidden) → new"),
        ({}, [], version("new", MARKED), "(hidden) → (hidden)"),
    ],
)
def test_a_side_whose_secret_fields_are_unknown_is_hidden_if_there_may_be_secret_inputs(spec, stored, new, line):
    live = read_component({"metadata": {"namespace": "a", "name": "b", "uid": "c"}, "spec": {"sourceRef": {}} | spec})
    change = ObjectChange(Wave(False, 0), ChangeVerb.CHANGE, Key("", "Widget", "", "a"), widget("old"), widget("new"))
    [change] = hide_secret_fields([change], live, stored, new)
    assert list(diff_lines(change.before, change.after, Redactor(), change.hidden)) == [f"~ spec: {line}"]
