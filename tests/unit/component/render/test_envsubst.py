"""The documented grammar of `${VARIABLE}`. tests/e2e/test_envsubst.py compares the rest with the Go library."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from hooks.component.render.envsubst import expand
from hooks.component.render.fault import BadInput

DOCS = Path(__file__).parents[4] / "docs"
PAGE = DOCS / "reference/component-operator/spec.md"
VARIABLES = {"v": "web.eu.web", "U": "ABC", "utf8": "größe", "with_syntax": "${v}$$\\\\"}


def test_the_examples_of_the_reference_page():
    section = PAGE.read_text("utf-8").partition("### Expressions in variables")[2].partition("\n### ")[0]
    rows = dict(re.findall(r"(?m)^\| `([^`]+)` \| `([^`]+)` \|", section))
    assert len(rows) > 20  # the pattern still finds the table
    assert {text: expand(text, VARIABLES) for text in rows} == rows


def test_lengths_and_offsets_count_characters_instead_of_bytes():
    assert expand("${#utf8} ${utf8:2:1} ${utf8^^}", VARIABLES) == "5 ö GRÖßE"


def test_a_value_is_not_expanded_again():
    assert expand("${e:-${with_syntax}}", VARIABLES) == VARIABLES["with_syntax"]  # `e` is not set


@pytest.mark.parametrize("pattern", ["[", "[]", "[z-a]", "w\\", "("])
def test_a_malformed_pattern_removes_nothing(pattern):
    assert expand(f"${{v#{pattern}}}", VARIABLES) == VARIABLES["v"]


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("${}", "has no variable name"),
        ("${v-x}", "has neither } nor a known operator after the name"),
        ("${v^x}", "has no closing }"),
        ("${v:-x", "is incomplete"),
        ("${v/x}", "has no / before the replacement"),
        ("${v:0:-1}", "has a negative length"),
        pytest.param("${v:-" * 1000, "has more than 50 levels", id="deeply nested"),
    ],
)
def test_errors_name_the_line(text, problem):
    with pytest.raises(BadInput) as raised:
        expand(f"${{v}}\n{text}", VARIABLES)
    assert str(raised.value) == f"the ${{...}} in line 2 of the text {problem}"
