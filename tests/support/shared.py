"""Other people's files, which the repository does not hold.

They are in the folder `shared` beside the checkout, if there is one. `make openapi` downloads some into `.downloads`.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest

from tests.support.pages import REPO_ROOT

SHARED, DOWNLOADS = REPO_ROOT.parent / "shared", REPO_ROOT / ".downloads"
REQUIRED = "REQUIRE_SHARED"
"""The variable that `.ci/run` sets if ../shared exists, so that no test is skipped there for a missing file."""
SKIP_REASONS = {
    "openapi": "needs Aruba's OpenAPI files: run make openapi",
    "samples": "needs ../shared/samples, a selection of the Go operator's samples with a list of their sets: "
    "no public repository has it in this form, so the maintainers run this test",
}


def shared(name: str) -> Path:
    """Returns the path of a file or folder. Skips the test if it is missing; call it in a test or a fixture."""
    if (SHARED / name).exists():
        return SHARED / name
    if os.environ.get(REQUIRED):
        pytest.fail(f"../shared/{name} is missing, and {REQUIRED} forbids skipping the test", pytrace=False)
    if not (DOWNLOADS / name).exists():
        pytest.skip(SKIP_REASONS[re.split("[/-]", name)[0]])
    return DOWNLOADS / name
