"""Tests a release that fails at any step, and the release of a fix after it. skopeo and gh are in-memory fakes.

To *promote* is to give the version's tags to a commit's images and charts, and to publish the release page on GitHub.
tests/e2e/test_release.py runs the same steps with skopeo and a real registry.
"""

import json
import platform
from contextlib import suppress
from itertools import count
from pathlib import Path

import pytest

from tests.support.fake_gh import run_gh
from tools.release import promote, publish, registry
from tools.release.architectures import MACHINES
from tools.release.release import OPERATORS, ReleaseError

REGISTRY_PATH, VERSION, TAG = "registry.example/team", "1.0.0", "v1.0.0"
ALREADY_PUBLISHED_ERROR = "already published: release a new version"


class FakeRelease:
    """A fake registry and GitHub. Call number `fails_at` fails, after taking effect if `only_response_lost`."""

    def __init__(self, root, monkeypatch):
        self.root, self.manifests, self.github = root, {}, {"tags": {}, "pages": []}
        self.commit = self.machine = ""
        self.calls, self.fails_at, self.only_response_lost = 0, None, False
        (root / "CHANGELOG.md").write_text(f"## {VERSION}\nNotes")
        for module in (publish, promote, registry):
            monkeypatch.setattr(module, "run_program", self.run_program)
        monkeypatch.setattr(platform, "machine", lambda: self.machine)
        monkeypatch.setattr(publish, "read_revision", lambda _: self.commit)
        monkeypatch.setattr(publish, "find_missing_wheel", lambda *_: None)
        monkeypatch.setattr(publish, "_write_packages_with_images", self.write_packages)

    def release(self, commit):
        """Moves the tag, and runs the jobs of the workflow."""
        self.commit = self.github["tags"][TAG] = commit
        promote.check_unpublished(TAG)
        self.build()
        self.promote()

    def build(self):
        for architecture, self.machine in MACHINES.items():  # such as "amd64" and "x86_64"
            image = {"architecture": architecture, "config": {"Labels": {registry.REVISION_LABEL: self.commit}}}
            for _, name, _ in OPERATORS:  # the name of an operator's chart and image
                (self.root / f"{name}-{VERSION}.image.oci.tar").write_text(json.dumps(image))
            publish.push_images(self.root, VERSION, REGISTRY_PATH, base=None, find=None, archives=self.root)
        publish.publish_charts(self.root, VERSION, REGISTRY_PATH, self.root / "publish")

    def promote(self):
        promote.promote(self.root, VERSION, REGISTRY_PATH, self.root / "publish")

    def write_packages(self, _root, folder, _version, images):
        (folder / f"{self.commit}.whl").touch()
        for name, image in images.items():
            (folder / f"{name}-{VERSION}.chart.oci.tar").write_text(image)

    def run_program(self, program, *words):
        self.calls += 1
        if self.calls == self.fails_at and not self.only_response_lost:
            raise ReleaseError("outage")
        words = list(map(str, words))
        try:
            if program == "skopeo":
                return self.run_skopeo(*(word for word in words if not word.startswith("--")))
            return run_gh(self.github, *words).encode() if program == "gh" else b""
        finally:
            if self.calls == self.fails_at:
                raise ReleaseError("outage")

    def run_skopeo(self, _command, source, target=""):
        """One JSON document is both the manifest and the configuration of an image."""
        transport, _, name = source.replace("://", ":").partition(":")
        if transport != "docker":
            content = (Path(name, "manifest.json") if transport == "dir" else Path(name)).read_bytes()
        elif (content := self.manifests.get(name)) is None:
            has_package = any(known.startswith(f"{name.partition(':')[0]}:") for known in self.manifests)
            raise ReleaseError("manifest unknown" if has_package else "403 Forbidden")  # as GHCR can answer
        if reference := target.removeprefix("docker://"):
            self.manifests[reference] = content
            self.manifests[f"{reference.partition(':')[0]}@{registry.digest_of(content)}"] = content
        return content

    def visible(self):
        """Returns what users can find by the version: the registry's tags, and GitHub's release pages as JSON."""
        tags = {name: content for name, content in self.manifests.items() if f":{VERSION}" in name}
        return tags, json.dumps(self.github["pages"])

    def is_published(self):
        return any(not page["isDraft"] for page in self.github["pages"])


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("only_response_lost", [False, True], ids=["request lost", "response lost"])
def test_after_a_failure_at_any_call_one_commit_is_published_completely(tmp_path, monkeypatch, only_response_lost):
    expected = {}
    for commit in ("first", "fix"):
        (release := FakeRelease(tmp_path, monkeypatch)).release(commit)
        expected[commit] = release.visible()
    assert len(expected["fix"][0]) == 5  # tags: two images, two charts, and the final tag that marks the release
    failures_after_publishing = 0  # that is, after the release page on GitHub was published
    for call in count(1):
        release = FakeRelease(tmp_path, monkeypatch)
        release.fails_at, release.only_response_lost = call, only_response_lost
        with suppress(ReleaseError):
            release.release("first")
            break
        if release.is_published():
            failures_after_publishing += 1
            release.promote()  # the failed job runs again
            with pytest.raises(ReleaseError, match=ALREADY_PUBLISHED_ERROR):
                release.release("fix")
            assert release.visible() == expected["first"], call
        else:
            release.release("fix")
            assert release.visible() == expected["fix"], call
    assert call > release.calls  # the loop has ended because every call has had its failure
    # Two calls for the final tag follow the call that publishes the page, which counts if only its response is lost.
    assert failures_after_publishing == 2 + only_response_lost


@pytest.mark.parametrize("page", ["published", "a draft, because the tag was deleted", "deleted"])
def test_a_published_version_is_never_overwritten(tmp_path, monkeypatch, page):
    (release := FakeRelease(tmp_path, monkeypatch)).release("first")
    release.github["pages"][0]["isDraft"] = page != "published"
    if page == "deleted":
        release.github["pages"].clear()
    before = release.visible()
    release.commit = release.github["tags"][TAG] = "fix"
    release.build()
    with pytest.raises(ReleaseError, match=ALREADY_PUBLISHED_ERROR):
        release.promote()
    assert release.visible() == before


def test_only_the_files_of_the_tagged_commit_are_published(tmp_path, monkeypatch):
    release = FakeRelease(tmp_path, monkeypatch)
    release.commit, release.github["tags"][TAG] = "first", "fix"
    release.build()
    with pytest.raises(ReleaseError, match="is at commit fix, not at first"):
        release.promote()
    release.commit = "fix"
    with pytest.raises(ReleaseError, match="is not the last build of commit fix"):
        release.promote()
    assert release.visible() == ({}, "[]")
