"""The list of releases, and their files from the history of the repository."""

from __future__ import annotations

import io
import os
import subprocess
import tarfile
from pathlib import Path

import pytest

from tests.support.pages import REPO_ROOT

RELEASES = (
    # Development versions from before 0.1.0. They have no tags, but count as released.
    "d35a473",  # only the Aruba operator
    "166ccbf",  # adds the Component operator
    "dc96a66",  # adds connection Secrets, and the operations and history of Components
    "1a334da",  # adds schedules, renames, resizing and watch Leases
    "caff5dd",  # adds facts as conditions, and advice in the status
    "145470f",  # adds rebuilds and release Secrets
    "0aaf1e3a",  # adds the command confirm, and the confirmation of deletions
    "ff77afbb",  # adds consent that names its data, and the preview of rollbacks
    "9e2089c4",  # adds the release gate, access policies, and servers that take turns
)
"""The commits of all releases, oldest first. After a release, append its commit, and run `make freeze`."""
LATEST_RELEASE = RELEASES[-1]

# For tests of the CRDs and chart values that a cluster has stored. `BEFORE_` names a release without a feature.
BEFORE_ATOMIC_STATUS = RELEASES[1]
BEFORE_KIND_GROUPS = RELEASES[1]
BEFORE_SPEC_DEFAULT = RELEASES[5]


def extract_release(commit: str, folder: Path, *paths: str) -> Path:
    """Writes these paths as they were released, or all files if there are no paths.

    In a clone without the commit, the test is skipped. It fails instead if the variable REQUIRE_HISTORY is set.
    """
    if _git("cat-file", "-e", f"{commit}^{{commit}}").returncode:
        reason = f"needs the commit {commit}: use a clone with the whole history, or run git fetch --unshallow"
        if os.environ.get("REQUIRE_HISTORY"):
            pytest.fail(reason)
        pytest.skip(reason)
    result = _git("archive", commit, *paths)
    assert result.returncode == 0, result.stderr.decode()
    with tarfile.open(fileobj=io.BytesIO(result.stdout)) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)  # Python has it since 3.11.4
        archive.extractall(folder)  # noqa: S202 - the archive is a commit of this repository
    return folder


def _git(*arguments: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", *arguments], cwd=REPO_ROOT, capture_output=True, check=False)
