"""The error for an unreadable YAML or JSON file names the file, the line and the cause."""

from __future__ import annotations

import pytest

from hooks.common.parsing import parser as command_parser
from hooks.common.parsing.documents import read_json, read_map, read_objects, read_values
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_files
from hooks.component.render import parser as worker_parser
from hooks.component.render.fault import BadInput
from hooks.component.render.pipeline import combine_values  # merges spec.valuesFiles, spec.valuesFrom and spec.values
from tests.support.rendering import build_render_job
from tests.support.yaml_forms import VALID_OBJECT

ALIAS_BOMB = "a0: &a0 [x, x]\n" + "".join(f"a{n}: &a{n} [*a{n - 1}, *a{n - 1}]\n" for n in range(1, 40))


def read_errors(files, *args, **options):  # returns the messages of the error that `read_objects` raises
    with pytest.raises(InvalidFileError) as raised:
        read_objects(files, *args, **options)
    return raised.value.args


@pytest.mark.parametrize("parse", [command_parser.parse, worker_parser.parse], ids=["CLI", "render worker"])
@pytest.mark.parametrize(
    ("body", "message"),
    [
        (b"a:\n\tb: 1\n", "line 11: the line is indented with a tab"),
        (b"a:\n  b: 1\n  \tc: 1\n", "line 12: the line is indented with a tab"),
        (b"a: |\n  x\n\tz\n", "line 12: the line is indented with a tab"),
        (b"<<<<<<< HEAD\na: 1\n=======\n", "this is a merge conflict marker"),
        ("a:\xa01\nb: 2\n".encode(), "line 10: the line has a no-break space"),
        ("# è\na: caffè\n".encode("latin-1"), "line 11: the file is not encoded in UTF-8"),
        ("a: 1\n".encode("utf-16"), "line 10: the file contains a NUL character, so it is binary or partly UTF-16"),
        (b"a: 1\n```\n", "line 11: this is a Markdown code fence"),
        (b'---\n// note\n{"a": 1}\n', "line 11: a comment cannot begin with //"),
        (b'---\n{\n\t"a": 1\n\t"b": "2"\n}\n', "line 13: this is not valid JSON: Expecting ',' delimiter"),
        (b"a: |\n  x\n  \tz\nb: c: d\n", "line 13: mapping values are not allowed"),
        (b"a: b: c\n", "line 10: mapping values are not allowed"),
        (b"a: \x1b[0m\n", "control characters are not allowed"),
        (b"a: *hidden\n", "an alias has no anchor"),
        (b"a: &hidden [*hidden]\n", "an alias is inside the value that it refers to"),
        (b"a: &hidden 1\nb: &hidden [*hidden]\n", "an alias is inside the value that it refers to"),
        (b"a: {{ .Values.a }}\n", "a key is not a string"),
        (b"~: 1\n", "a key is not a string"),
        (b"a: .nan\n", "infinity and NaN need quotes"),
        (b"<<: 1\n", "map merge requires map"),
        (b"a: !!int x\n", "!!int"),
        (b"a: !!binary '?'\n", "base64"),
        (b"a: " + b"[" * 300 + b"]" * 300, "more than 200 levels"),
        (ALIAS_BOMB.encode(), "excessive aliasing"),
        (VALID_OBJECT.encode(), "line 10: the key apiVersion is repeated"),
    ],
)
def test_the_error_names_the_cause_of_invalid_yaml(body, message, parse):  # line 10 follows two objects of four lines
    (fault,) = read_errors({"a.yaml": f"{VALID_OBJECT}---\n{VALID_OBJECT}".encode() + body}, parse=parse)
    assert fault.startswith("a.yaml, ")
    assert message in fault
    assert "hidden" not in fault  # no text of the file is quoted


def test_all_faults_of_all_files_are_named_at_once(tmp_path):
    files = {
        "a": "a: [\n---\n- 1\n",
        "b": VALID_OBJECT,
        **read_files([tmp_path / "none", tmp_path]),
        "c": " a: 1\nb: 2\n",
    }
    assert read_errors(files) == (
        "a, document 1, near line 2: did not find expected node content",
        "a, document 2, near line 3: this is a list, but an object is needed",
        f"cannot read {tmp_path}/none: No such file or directory",
        f"cannot read {tmp_path}: Is a directory",
        "c, document 1, near line 2: this line is indented less than the first one of the document",
    )
    with pytest.raises(InvalidFileError) as raised:
        read_values(files)
    assert len(raised.value.args) == 5  # one for each fault above


def test_with_a_note_callback_documents_that_are_not_manifests_are_skipped_with_a_note():
    notes = []
    files = {"values": "a: 1", "patch": "- op: add", "Chart": "apiVersion: v2", "joined": VALID_OBJECT * 2}
    assert [name for name, _ in read_objects(files, notes.append)] == ["joined"]
    assert [note.partition(",")[0] for note in notes] == list(files)
    assert "kind must be set" in read_errors({"a": "apiVersion: example.com/v1"}, notes.append)[0]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-be"])
def test_every_unicode_encoding_is_read(encoding):
    content = '{\r\n\t"a": "è😀"\r\n}\r\n'.encode(encoding)
    assert read_map("a", content) == read_json("a", content) == read_values({"a": content}) == {"a": "è😀"}


def test_all_invalid_values_files_are_named_and_a_repeated_entry_applies_at_its_last_position():
    def job(*entries):  # each entry of spec.valuesFrom is a pair of its origin and its content
        return build_render_job({})._replace(values_from=entries)

    assert combine_values(job(("a", b"x: 1"), ("b", b"x: 2"), ("a", b"x: 1")), ()) == {"x": 1}
    with pytest.raises(BadInput, match=r"^file, near line 2: .* a tab, .*; secret: this is not a valid YAML object$"):
        combine_values(job(("secret", b"x: !!int hidden")), [("file", b"x:\n\ty: 1")])
