"""Every section with commands on these pages must be used by a test."""

from __future__ import annotations

import re

import pytest

from tests.support.pages import TOP, steps

PAGES = {
    "docs/how-to/operate.md": ("test_install",),
    "docs/how-to/install.md": (
        "test_install",
        "test_upgrade",
        "test_trust",
        "test_vault",
        "../process/local/test_guides",
    ),
    "docs/how-to/kustomize.md": ("test_kustomize",),
    "docs/how-to/migrate.md": ("test_migrate",),
}
"""By the tests that follow the page."""


@pytest.mark.parametrize("page", PAGES)
def test_every_section_with_a_command_is_walked(page: str) -> None:
    code = "".join((TOP / "tests" / "e2e" / f"{name}.py").read_text() for name in PAGES[page])
    named = set(re.findall(r'"([^"\n]+)"', code))
    asked = {step.section for step in steps(page) if not step.file}
    assert asked
    assert asked <= named
