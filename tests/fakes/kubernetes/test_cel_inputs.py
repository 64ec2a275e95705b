"""After a CEL rule has passed, the fake API server evaluates it again if anything that the rule reads changes."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.fakes.kubernetes.schema.cel import RULES, check_rules, compile_rules


def count_errors(node: Any, value: Any, old: Any) -> int:
    return len(list(check_rules(node, value, old)))


@pytest.mark.parametrize(
    ("rule", "valid", "invalid"),
    [
        ("self.a.b == 1", {"a": {"b": 1}}, {"a": {"b": 2}}),
        ("!has(self.a.b)", {"a": {}}, {"a": {"b": 2}}),
        ("!has(self.a.b)", {"a": {}}, {}),
        ("size(self.a) == 1", {"a": [1]}, {"a": [1, 2]}),
        ("self.a.size () == 1", {"a": {"b": 1}}, {"a": {"b": 1, "c": 2}}),
        ("has(self.a[0].b)", {"a": [{"b": 1}]}, {"a": [{}]}),
        ("self.a__dash__b == 1", {"a-b": 1}, {"a-b": 2}),  # Kubernetes' escape for the hyphen
        ("self['a'] == 1", {"a": 1}, {"a": 2}),
    ],
)
def test_a_changed_input_is_checked_again(rule: str, valid: Any, invalid: Any) -> None:
    node = compile_rules({"properties": {"a-b": {}}, RULES: [{"rule": rule}]})  # RULES: x-kubernetes-validations
    assert [count_errors(node, value, old=None) for value in (valid, invalid, invalid, valid)] == [0, 1, 1, 0]


def test_a_changed_old_value_is_checked_again() -> None:
    node = compile_rules({RULES: [{"rule": "self.a == oldSelf.a"}]})  # without an old value, this rule does not run
    assert [count_errors(node, {"a": 1}, old) for old in (None, {"a": 1}, {"a": 2}, {})] == [0, 0, 1, 1]
