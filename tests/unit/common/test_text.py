"""Tests the capitalization of messages."""

from __future__ import annotations

import pytest

from hooks.common.text import capitalize


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("the file is empty", "The file is empty"),
        ("spec.path is wrong", "spec.path is wrong"),
        ("shop/web.yaml, document 1: no kind", "shop/web.yaml, document 1: no kind"),
    ],
)
def test_a_sentence_begins_with_a_capital_letter_or_a_name(text, expected):
    assert capitalize(text) == expected
