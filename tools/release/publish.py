"""The steps of the release workflow that build. They push only under the commit's name, so they can be repeated.

A push never asks first whether its package exists, because GHCR can answer that with the error for a wrong login.
"""

import platform
import re
import shutil
import tempfile
from pathlib import Path

from tools.release import registry
from tools.release.architectures import MACHINES, find_missing_wheel
from tools.release.chart_archive import copy_with_image
from tools.release.image import FindProgram, find_engine, read_revision
from tools.release.registry import run_program
from tools.release.release import (
    OPERATORS,
    ReleaseError,
    build_image_archive,
    read_version,
    release_notes,
    write_checksums,
    write_packages,
)

DIGEST_FILE = "OCI-DIGESTS"
"""Lists the images and charts in the format of checksums. The attestation and `promote` read it."""


def check_tag(root: Path, tag: str) -> str:
    """Returns the version, if the tag names it and the changelog describes it."""
    version = read_version(root)
    if tag != f"v{version}":
        raise ReleaseError(f"the tag is {tag!r}, but the project's version is {version}: use TAG=v{version}")
    release_notes(root, version)
    return version


def parse_registry(text: str) -> str:
    """Returns HOST/PATH in lower case. GitHub allows capitals in a repository's name, but registries do not."""
    if not re.fullmatch(r"(localhost(:\d+)?|[-a-z0-9]+(\.[-a-z0-9]+)+(:\d+)?)(/[a-z0-9][-._a-z0-9]*)+", text.lower()):
        raise ReleaseError(f"REGISTRY is {text!r}: give a host and a path, such as registry.example/team")
    return text.lower()


def require_commit(root: Path) -> str:
    revision = read_revision(root)
    if revision == "unknown" or run_program("git", "-C", root, "status", "--porcelain"):
        raise ReleaseError("only a commit can be published: use a git checkout without changed or untracked files")
    return revision


def commit_tag(revision: str) -> str:
    """Returns a tag that is no version, so that Helm never takes it for the newest chart."""
    return f"commit-{revision}"


def _is_left_out(root: Path, name: str, extra: str, architecture: str) -> bool:
    if pin := find_missing_wheel(root, extra, architecture):
        print(f"left out {name} for {architecture}: {pin} has no wheel for it", flush=True)
    return pin is not None


def push_images(
    root: Path, version: str, location: str, base: str | None, find: FindProgram, archives: Path | None
) -> None:
    """Pushes the images for this machine. `archives` is a folder of `make release` with built images."""
    revision = require_commit(root)
    architecture = {machine: name for name, machine in MACHINES.items()}.get(platform.machine())
    if architecture is None:
        raise ReleaseError(f"this machine is {platform.machine()}: use Linux on {' or '.join(MACHINES)}")
    for operator, name, extra in OPERATORS:
        reference = f"{location}/{name}:{commit_tag(revision)}-{architecture}"
        if not _is_left_out(root, name, extra, architecture):
            with tempfile.TemporaryDirectory() as folder:
                archive = (archives or Path(folder)) / f"{name}-{version}.image.oci.tar"
                if archives is None:
                    engine, reason = find_engine(find)
                    if engine is None:
                        raise ReleaseError(reason)
                    build_image_archive(root, archive, operator, engine, base)
                if registry.read_origin_of_archive(archive) != (architecture, revision):
                    raise ReleaseError(f"{archive} is not built for {architecture} from {revision}: run `make release`")
                registry.push_image(archive, reference)
            print(f"pushed {reference}", flush=True)


def _join_images(root: Path, repository: str, extra: str, revision: str) -> str:
    manifests = {}
    for architecture in MACHINES:
        reference = f"{repository}:{commit_tag(revision)}-{architecture}"
        if manifest := registry.read_manifest(reference):
            manifests[architecture] = manifest
        elif not _is_left_out(root, repository, extra, architecture):
            raise ReleaseError(f"{reference} is missing: run `make release-images` on an {architecture} machine")
    return registry.push_index(manifests, f"{repository}:{commit_tag(revision)}")


def publish_charts(root: Path, version: str, location: str, folder: Path) -> None:
    """Pushes the indexes and the charts that name them, and writes the files of the release page to `folder`."""
    revision = require_commit(root)
    digests = {
        f"{location}/{name}": _join_images(root, f"{location}/{name}", extra, revision) for _, name, extra in OPERATORS
    }
    images = {name: f"{location}/{name}@{digests[f'{location}/{name}']}" for _, name, _ in OPERATORS}
    with tempfile.TemporaryDirectory() as temporary:
        (draft := Path(temporary, "draft")).mkdir()
        _write_packages_with_images(root, draft, version, images)
        for name in images:
            archive, chart = draft / f"{name}-{version}.chart.oci.tar", f"{location}/charts/{name}"
            digests[chart] = registry.push_unchanged(f"oci-archive:{archive}", f"{chart}:{commit_tag(revision)}")
            archive.unlink()
        lines = [f"{digest.removeprefix('sha256:')}  {name}\n" for name, digest in digests.items()]
        (draft / DIGEST_FILE).write_text("".join(lines), "utf-8")
        (draft / "NOTES.md").write_text(release_notes(root, version), "utf-8")
        write_checksums(draft)
        shutil.rmtree(folder, ignore_errors=True)
        shutil.copytree(draft, folder)


def _write_packages_with_images(root: Path, folder: Path, version: str, images: dict[str, str]) -> None:
    """Builds from a copy of the commit, in which each chart names its image."""
    with tempfile.TemporaryDirectory() as sources:
        run_program("git", "-C", root, "checkout-index", "--all", f"--prefix={sources}/")
        for name, image in images.items():
            shutil.rmtree(chart := Path(sources, "helm", name))
            copy_with_image(root / "helm" / name, chart, image)
        write_packages(Path(sources), folder, version)
