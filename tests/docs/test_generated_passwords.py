"""The guides and the demos generate database passwords of a length that the live cloud has accepted."""

from __future__ import annotations

import re
import subprocess

import pytest

from tests.support.pages import REPO_ROOT


@pytest.mark.parametrize("page", ["cloud/database", "reference/manifests"])
def test_a_guide_generates_12_to_16_characters_of_all_four_classes(page: str) -> None:
    expressions = re.findall(r'password=("\$\(.+?\).*?")', (REPO_ROOT / f"docs/{page}.md").read_text())
    assert expressions
    for expression in expressions:
        password = subprocess.check_output(["/bin/sh", "-c", f"printf %s {expression}"], text=True)
        assert 12 <= len(password) <= 16, expression
        assert password.endswith("aA1!"), expression  # lowercase, uppercase, digit and symbol


@pytest.mark.parametrize("demo", ["platform", "wordpress"])
def test_a_demo_generates_12_to_16_characters_of_all_four_classes(demo: str) -> None:
    [length] = re.findall(
        r'password: "{{ randAlphaNum (\d+) }}aA1!"', (REPO_ROOT / f"hooks/cli/demo/{demo}.yaml").read_text()
    )
    assert 12 <= int(length) + len("aA1!") <= 16
