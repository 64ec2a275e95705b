"""The guards of the release workflow, with a fake pip. tests/e2e/test_release.py uses a real registry."""

import subprocess

import pytest

from tests.support.pages import REPO_ROOT
from tools.release import publish
from tools.release.architectures import find_missing_wheel
from tools.release.release import ReleaseError


def test_a_release_tag_that_differs_from_the_version_of_the_project_is_refused():
    with pytest.raises(ReleaseError, match="but the project's version is"):
        publish.check_tag(REPO_ROOT, "v99.0.0")


@pytest.mark.parametrize("text", ["", "team/project", "https://registry.example/team", "registry.example/team:1"])
def test_a_registry_needs_a_host_and_a_path(text):
    with pytest.raises(ReleaseError, match="give a host and a path"):
        publish.parse_registry(text)


def test_an_outage_of_the_package_index_does_not_drop_an_architecture(monkeypatch):
    failed = subprocess.CompletedProcess([], 1, "Could not fetch URL x", "No matching distribution found for a==1")
    monkeypatch.setattr(subprocess, "run", lambda *_, **__: failed)
    with pytest.raises(ReleaseError, match="try again: Could not fetch URL"):
        find_missing_wheel(REPO_ROOT, extra="", architecture="arm64")  # no extra: the pins of runtime.txt
