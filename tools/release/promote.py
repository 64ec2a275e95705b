"""The last step of the release workflow: gives the version's names to what a commit has built, and publishes the page.

Until the page is published, another commit can replace the names and the draft. Afterwards nothing can.
"""

import json
from pathlib import Path

from tools.release import registry
from tools.release.publish import DIGEST_FILE, commit_tag, require_commit
from tools.release.registry import run_program
from tools.release.release import CHECKSUM_FILE, OPERATORS, ReleaseError

FINAL_SUFFIX = "-final"
"""This tag of the first image records that a version is published, because a page can be deleted. GitHub also turns a
page back into a draft when its Git tag is deleted."""
MAX_RELEASES = 1000


def check_unpublished(tag: str) -> None:
    if False in _read_drafts(tag):
        raise _already_published(tag)


def promote(root: Path, version: str, location: str, folder: Path) -> None:
    """Publishes the files that `publish_charts` has written to `folder`, and the images and charts that they name."""
    tag, revision = f"v{version}", require_commit(root)
    digests = _read_digests(folder, revision)
    image = f"{location}/{OPERATORS[0][1]}:{version}"
    is_final, drafts = registry.read_manifest(image + FINAL_SUFFIX) is not None, _read_drafts(tag)
    is_published = False in drafts
    if not is_published:
        if is_final:
            raise _already_published(tag)
        _check_tag_target(tag, revision)
        for _ in drafts:  # the draft of another commit can have other files
            _gh("release", "delete", tag, "--yes")
        notes, files = f"--notes-file={folder / 'NOTES.md'}", sorted(folder.iterdir())
        _gh("release", "create", tag, "--draft", "--verify-tag", f"--title={tag}", notes, *files)
        for repository, digest in digests.items():
            registry.add_tag(f"{repository}@{digest}", f"{repository}:{version}")
        _gh("release", "edit", tag, "--draft=false")
    if not is_final:
        registry.add_tag(image, image + FINAL_SUFFIX)
    if is_published and _download_checksums(tag) != (folder / CHECKSUM_FILE).read_bytes():
        raise _already_published(tag)
    print(f"{'kept' if is_published else 'published'} the release {tag}")


def _read_digests(folder: Path, revision: str) -> dict[str, str]:
    """Returns the digest for each repository, if the registry has it for this commit."""
    if not (folder / DIGEST_FILE).is_file():
        raise ReleaseError(f"{folder / DIGEST_FILE} is missing: run `make release-charts` first")
    lines = (line.split() for line in (folder / DIGEST_FILE).read_text("utf-8").splitlines())
    digests = {repository: f"sha256:{checksum}" for checksum, repository in lines}
    for repository, digest in digests.items():
        if registry.digest_of(registry.read_manifest(f"{repository}:{commit_tag(revision)}") or b"") != digest:
            raise ReleaseError(f"{folder} is not the last build of commit {revision}: run `make release-charts` again")
    return digests


def _check_tag_target(tag: str, revision: str) -> None:
    """A run of the workflow can be repeated after its tag has been moved to a fix."""
    target = _gh("api", f"repos/{{owner}}/{{repo}}/commits/tags/{tag}", "--jq=.sha").decode().strip()
    if target != revision:
        raise ReleaseError(f"the tag {tag} is at commit {target}, not at {revision}: release the tag's commit")


def _read_drafts(tag: str) -> list[bool]:
    """Returns whether each page with this tag is a draft. `gh release view` could not tell a failure from no page."""
    pages = json.loads(_gh("release", "list", f"--limit={MAX_RELEASES}", "--json=tagName,isDraft"))
    return [page["isDraft"] for page in pages if page["tagName"] == tag]


def _download_checksums(tag: str) -> bytes:
    return _gh("release", "download", tag, f"--pattern={CHECKSUM_FILE}", "--output=-")


def _gh(*arguments: str | Path) -> bytes:
    return run_program("gh", *arguments)


def _already_published(tag: str) -> ReleaseError:
    return ReleaseError(f"the release {tag} is already published: release a new version")
