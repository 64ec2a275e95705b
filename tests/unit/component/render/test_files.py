from __future__ import annotations

import pytest

from hooks.component.render.files import manifests

FILES = {
    name: name for name in ["z.yaml", "b/c/d.yml", "b/a.yaml", "b/.hidden.yaml", "b/README.md", "bc/e.yaml", "x/y"]
}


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
    assert list(manifests(FILES, path)) == names


def test_an_empty_source_is_an_empty_set():
    assert manifests({}, "") == {}


@pytest.mark.parametrize("path", ["c", "b/a", "z.yaml", "b/cc"])
def test_a_missing_folder_is_named(path):
    assert manifests(FILES, path) == f'spec.path "{path}": no such folder in the source'


@pytest.mark.parametrize("path", ["..", "../b", "b/../../b", "/../b"])
def test_a_path_out_of_the_source_is_refused(path):
    assert manifests(FILES, path) == f'spec.path "{path}" leads out of the source; name a folder inside it'
