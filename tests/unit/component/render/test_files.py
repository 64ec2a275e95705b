"""Which files of a source are rendered, depending on `spec.path`."""

from __future__ import annotations

import pytest

from hooks.component.render import files
from hooks.component.render.fault import BadInput
from tests.support.rendering import build_render_job, render_error, render_objects

NAMES = ["z.yaml", "b/c/d.yml", "b/a.yaml", "b/.hidden.yaml", "b/README.md", "bc/e.yaml", "x/y"]
FILES = {name: f"{{apiVersion: v1, kind: {name}}}" for name in NAMES}  # an object's kind names its file


@pytest.mark.parametrize(
    ("path", "names"),
    [
        ("", ["b/a.yaml", "b/c/d.yml", "bc/e.yaml", "z.yaml"]),
        (".", ["b/a.yaml", "b/c/d.yml", "bc/e.yaml", "z.yaml"]),
        ("b", ["b/a.yaml", "b/c/d.yml"]),
        ("./b/", ["b/a.yaml", "b/c/d.yml"]),
        ("/b/c", ["b/c/d.yml"]),
        ("x/../b/c", ["b/c/d.yml"]),
        ("x", []),
    ],
)
def test_yaml_files_below_the_path(path, names):
    assert [item["kind"] for item in render_objects(FILES, path=path)] == names


def test_an_empty_source_renders_no_objects():
    assert render_objects({}) == []


@pytest.mark.parametrize("path", ["c", "b/a", "z.yaml", "b/cc"])
def test_the_error_names_a_missing_folder(path):
    with pytest.raises(BadInput, match=f'spec.path "{path}": no such folder in the source'):
        build_render_job(FILES, path=path)


@pytest.mark.parametrize("path", ["..", "../b", "b/../../b", "/../b"])
def test_a_path_out_of_the_source_is_refused(path):
    with pytest.raises(BadInput, match="is outside the source: specify a folder inside it"):
        build_render_job(FILES, path=path)


def test_a_folder_that_is_too_large_is_refused(monkeypatch):
    monkeypatch.setattr(files, "MAX_FOLDER_BYTES", 50)
    assert build_render_job(FILES, path="x")
    with pytest.raises(BadInput, match="a smaller folder"):
        build_render_job(FILES)


def test_a_manifest_must_be_utf_8():
    assert (
        render_error({"a.yaml": b"a: \xff"})
        == "a.yaml, document 1, near line 1: the file is not encoded in UTF-8: save it as UTF-8"
    )
