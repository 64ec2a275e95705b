"""The errors that stop `make release`. tests/e2e/test_release.py builds a release and uses it."""

from __future__ import annotations

import shutil

import pytest

from hooks import __version__
from tests.support.pages import REPO_ROOT
from tools.release.release import build_release, release_notes


def which_with_failing_docker(folder):
    """Returns a replacement for `shutil.which`. Its docker passes the check `version`, and fails to build."""
    (folder / "docker").write_text('#!/bin/sh\ntest "$1" = version\n')
    (folder / "docker").chmod(0o755)
    return lambda name: shutil.which(name, path=folder)


def test_a_chart_whose_version_differs_from_pyproject_toml_is_refused(tmp_path, capsys):
    (tmp_path / "pyproject.toml").write_text('[project]\nversion = "9.0.0"')
    (tmp_path / "helm").symlink_to(REPO_ROOT / "helm")
    assert build_release(tmp_path, tmp_path / "dist", find=lambda _name: None) == 1
    assert "but pyproject.toml has 9.0.0" in capsys.readouterr().err


def test_a_failed_build_leaves_nothing(tmp_path):
    assert build_release(REPO_ROOT, tmp_path / "dist", find=which_with_failing_docker(tmp_path)) == 1
    assert list((tmp_path / "dist").iterdir()) == []


def test_notes_come_from_the_changelog(tmp_path):
    (tmp_path / "CHANGELOG.md").write_text("# Changelog\n## 1.1.0 (May)\n### Added\nnew\n\n## 1.0.0 (April)\nold\n")
    assert release_notes(tmp_path, "1.1.0") == "## 1.1.0 (May)\n### Added\nnew\n"


def test_the_changelog_has_the_present_version():
    assert release_notes(REPO_ROOT, __version__).startswith(f"## {__version__}")


@pytest.mark.parametrize("changelog", [None, "## 9.0.0-rc1\nnew\n", "### 9.0.0\nnew\n", "## 9.0.0\n\n## 8.0.0\nold\n"])
def test_a_version_without_notes_is_refused(tmp_path, capsys, changelog):
    (tmp_path / "pyproject.toml").write_text('[project]\nversion = "9.0.0"')
    if changelog is not None:
        (tmp_path / "CHANGELOG.md").write_text(changelog)
    assert build_release(tmp_path, tmp_path / "dist", find=which_with_failing_docker(tmp_path)) == 1
    assert "CHANGELOG.md has no notes for 9.0.0: write them below a heading `## 9.0.0`" in capsys.readouterr().err
    assert list((tmp_path / "dist").iterdir()) == []
