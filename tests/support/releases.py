"""The files of released versions, from the history of the repository."""

from __future__ import annotations

import io
import subprocess
import tarfile
from pathlib import Path

import pytest

from tests.support.pages import REPO_ROOT

RELEASES = ("d35a473", "166ccbf")  # the commits of the releases


def extract_release(commit: str, folder: Path, *paths: str) -> Path:
    """Writes these paths as they were released. Skips the test in a copy without that history."""
    done = subprocess.run(["git", "archive", commit, *paths], cwd=REPO_ROOT, capture_output=True, check=False)
    if done.returncode:
        pytest.skip(f"needs the commit {commit}: use a clone with the whole history, or run git fetch --unshallow")
    with tarfile.open(fileobj=io.BytesIO(done.stdout)) as archive:
        archive.extractall(folder, filter="data")
    return folder
