"""Other people's files, which the repository does not hold. They are in the folder `shared` beside the checkout."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

FOLDER = Path(__file__).parents[3] / "shared"
REQUIRED = "REQUIRE_SHARED"
"""The variable that `.ci/run` sets, so that no test is skipped there for a missing file."""


def shared(name: str) -> Path:
    """Returns the path of a file or folder. Skips the test if it is missing; call it in a test or a fixture."""
    path = FOLDER / name
    if not path.exists():
        reason = f"../shared/{name} is missing: see CONTRIBUTING.md for where it comes from"
        if os.environ.get(REQUIRED):
            pytest.fail(reason, pytrace=False)
        pytest.skip(reason)
    return path
