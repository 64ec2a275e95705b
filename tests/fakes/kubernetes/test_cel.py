"""Tests the CEL rules of CRDs in the fake Kubernetes API: the values that they receive, and when they run."""

from __future__ import annotations

import pytest

from hooks.fakes.kubernetes.schema.schema import Schema


def schema_with_rule(rule, **field):
    return Schema(
        {
            "type": "object",
            "properties": {"f": {**field, "x-kubernetes-validations": [{"rule": rule, "message": "no"}]}},
        }
    )


def validation_errors(schema, new, old=None):
    """Returns the errors for a change of the field `f` from `old` to `new`, or for a new object."""
    return [str(error) for error in schema.validate({"f": new}, {"f": old} if old is not None else None)]


@pytest.mark.parametrize(
    ("rule", "field", "good", "bad"),
    [
        ("self > 1", {"type": "integer"}, 2, 1),
        ("self % 2 == 0", {"type": "integer"}, 2.0, 1),
        ("self * 2.0 > 3.0", {"type": "number"}, 2, 1),
        ("self.startsWith('a')", {"type": "string"}, "ab", "b"),
        ("self.matches('^a+$')", {"type": "string"}, "aa", "ab"),
        ("self.all(x, x > 0)", {"type": "array", "items": {"type": "integer"}}, [1, 2], [0]),
        ("self.exists_one(x, x == 'a')", {"type": "array", "items": {"type": "string"}}, ["a", "b"], ["a", "a"]),
        ("isIP(self)", {"type": "string"}, "10.0.0.1", "10.0.0"),
        ("isCIDR(self)", {"type": "string"}, "10.0.0.0/8", "x"),
        ("self.split(',').size() == 2", {"type": "string"}, "a,b", "a"),
        ("self.lowerAscii() == 'a'", {"type": "string"}, "A", "B"),
        (
            "self > timestamp('2026-01-01T00:00:00Z')",
            {"type": "string", "format": "date-time"},
            "2026-02-01T00:00:00Z",
            "2025-02-01T00:00:00Z",
        ),
        (
            "has(self.a__dash__b) && self.__in__ == 1",  # Kubernetes' escapes for a hyphen and a reserved word
            {"type": "object", "properties": {"a-b": {"type": "string"}, "in": {"type": "integer"}}},
            {"a-b": "x", "in": 1},
            {"in": 1},
        ),
        (
            "self['a-b'] == 'x'",
            {"type": "object", "additionalProperties": {"type": "string"}},
            {"a-b": "x"},
            {"a-b": "y"},
        ),
    ],
)
def test_a_rule_accepts_or_rejects_a_value(rule, field, good, bad):
    schema = schema_with_rule(rule, **field)
    assert validation_errors(schema, good) == []
    assert validation_errors(schema, bad) == [f'f: Invalid value: "{field["type"]}": no']


def test_a_transition_rule_needs_an_old_value():
    schema = schema_with_rule("self == oldSelf", type="string")
    assert validation_errors(schema, "a") == []
    assert validation_errors(schema, "a", "a") == []
    assert validation_errors(schema, "a", "b") == ['f: Invalid value: "string": no']


def test_a_transition_rule_with_optional_old_self_also_runs_for_a_new_object():
    rule = {"rule": "oldSelf.hasValue() ? oldSelf.value() == self : self == 'new'", "optionalOldSelf": True}
    schema = Schema({"type": "object", "properties": {"f": {"type": "string", "x-kubernetes-validations": [rule]}}})
    assert validation_errors(schema, "new") == []
    assert len(validation_errors(schema, "old")) == 1
    assert validation_errors(schema, "old", "old") == []
    assert len(validation_errors(schema, "other", "old")) == 1


def test_items_of_a_keyed_list_have_their_own_old_self():
    item = {
        "type": "object",
        "properties": {"name": {"type": "string"}, "n": {"type": "integer"}},
        "x-kubernetes-validations": [{"rule": "self.n >= oldSelf.n", "message": "no"}],
    }
    keyed = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    schema = Schema({"type": "object", "properties": {"f": {"type": "array", "items": item, **keyed}}})
    old = [{"name": "a", "n": 5}, {"name": "b", "n": 1}]
    assert validation_errors(schema, [{"name": "b", "n": 2}, {"name": "c", "n": 0}, {"name": "a", "n": 5}], old) == []
    assert validation_errors(schema, [{"name": "b", "n": 0}], old) == ['f[0]: Invalid value: "object": no']


def test_the_error_of_a_rule_without_a_message_quotes_the_rule():
    schema = Schema(
        {"type": "object", "properties": {"f": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1"}]}}}
    )
    assert validation_errors(schema, 0) == ['f: Invalid value: "integer": failed rule: self > 1']


def test_ratcheting_lets_an_update_keep_a_value_that_violates_a_rule():
    schema = Schema(
        {
            "type": "object",
            "properties": {
                "f": {"type": "integer", "x-kubernetes-validations": [{"rule": "self > 1"}]},
                "g": {"type": "integer"},
            },
        }
    )
    assert schema.validate({"f": 0, "g": 2}, {"f": 0, "g": 1}) == []
    assert len(schema.validate({"f": -1, "g": 2}, {"f": 0, "g": 1})) == 1
