"""Every section with commands on these pages must be used by a test."""

from __future__ import annotations

import re

import pytest

from tests.support.pages import REPO_ROOT, steps

MODULES_BY_PAGE = {
    "docs/operate/install.md": (
        "test_install",
        "helm_installation",
        "test_install_command",
        "test_component_install",
        "test_databases",
        "component_installation",
        "test_kustomize",
    ),
    "docs/operate/uninstall.md": ("test_install", "helm_installation", "test_component_install", "test_upgrade"),
    "docs/operate/upgrade.md": ("test_install", "helm_installation", "test_install_command"),
    "docs/cloud/from-go-operator.md": ("test_migrate",),
}
"""For each page, the modules of tests/e2e that run its commands."""
NOT_RUN = {
    "1. Build the images",  # pushes to the reader's registry. test_release builds and pushes the same images
    "Run behind a proxy, or trust a custom CA",  # tests/manifests renders its values
    "OpenShift",  # tests/process/local runs its commands
    "Take over existing CRDs",  # test_migrate runs the same command from the migration guide
}


@pytest.mark.parametrize("page", MODULES_BY_PAGE)
def test_every_section_with_a_command_is_run_by_a_test(page: str) -> None:
    code = "".join((REPO_ROOT / "tests" / "e2e" / f"{name}.py").read_text() for name in MODULES_BY_PAGE[page])
    string_literals = set(re.findall(r'"([^"\n]+)"', code))
    commands = [step for step in steps(page) if not step.file]
    assert commands
    covered = string_literals | NOT_RUN
    assert [step for step in commands if covered.isdisjoint({step.section, f"{step.section}/{step.subsection}"})] == []
