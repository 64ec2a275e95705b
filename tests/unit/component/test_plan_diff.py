"""The diff that `plan` prints, and the secret values that it hides."""

from __future__ import annotations

import pytest

from hooks.component.model.diff import LAST_APPLIED, diff_lines
from hooks.component.model.redaction import Redactor
from tests.support.component.user import secret

A, B = {"name": "a", "v": 1}, {"name": "b", "v": 2}  # list items, which the diff identifies by name


def redactor_with_secrets() -> Redactor:
    found = Redactor()  # hides the values of each Secret that `learn` has registered
    found.learn(secret("s", word="sesame", pin="42", long="correct-horse-battery-staple", pem="AAAA1\nBBBB2\n"))
    return found


@pytest.mark.parametrize(
    ("old", "new", "lines"),
    [
        (1, "1", ['~ spec: 1 → "1"']),
        ([A], [B, A], ["+ spec[b].v: 2"]),
        ([A, B], [B, A], ['~ spec (order): ["a", "b"] → ["b", "a"]']),
        ({}, {"emptyDir": {}}, ["+ spec.emptyDir: {}"]),
        ("a\nb\nc\nd\n", "a\nb\nc\ne\n", ["~ spec:", "      c", "    - d", "    + e"]),
        ("forgotten", "sesame", ["~ spec: (hidden) → (hidden)"]),  # what a secret replaces is hidden too
        ("x\nw=forgotten", "x\nw=sesame", ["~ spec:", "      x", "    - (hidden)", "    + w=(hidden)"]),
        (None, "  AAAA1\n  BBBB2", ["+ spec:", "    +   (hidden)", "    +   (hidden)"]),
        (None, ["c2VzYW1l", "42", "1420"], ['+ spec: ["(hidden)", "(hidden)", "1420"]']),  # sesame in base64
        (None, "db://me:42@host", ["+ spec: db://me:(hidden)@host"]),
        (None, [{"name": "sesame", "v": 1}], ["+ spec[(hidden)].v: 1"]),
    ],
)
def test_each_change_becomes_a_line_of_the_diff(old, new, lines):
    assert (
        list(diff_lines({"metadata": {}, "spec": old}, {"metadata": {}, "spec": new}, redactor_with_secrets())) == lines
    )


def test_a_secret_shows_only_its_keys():  # LAST_APPLIED is kubectl's annotation last-applied-configuration
    old = secret("s", a="1", b="2") | {"metadata": {"annotations": {LAST_APPLIED: "a copy"}}}
    lines = diff_lines(old, secret("s", a="3", c="4"), Redactor())
    assert list(lines) == ["~ data.a: (hidden)", "- data.b: (hidden)", "+ data.c: (hidden)"]


def test_a_truncated_secret_in_a_message_is_hidden_too():
    assert redactor_with_secrets().redact_message('wrong: "correct-horse-bat…"') == 'wrong: "(hidden)…"'
