"""The comparisons of schemas and CRDs notice each sort of break, and accept additions. These tests need no release."""

import pytest

from tests.compat.schema_breaks import find_crd_breaks, find_schema_breaks

SIZE = {"properties": {"size": {"type": "integer"}}}
SIZE_RULE = {"x-kubernetes-validations": [{"rule": "self.size > 1"}]}


@pytest.mark.parametrize(
    ("wide", "narrow", "problem"),
    [
        (SIZE, {}, "size: removed"),
        (SIZE, SIZE | {"required": ["size"]}, "size: now required"),
        (SIZE, SIZE | SIZE_RULE, "new rule self.size > 1"),
        ({"properties": {"size": {"type": "number"}}}, SIZE, "size > type: lost 'number'"),
        ({"items": SIZE}, {"items": {}}, "items > size: removed"),
        ({}, {"type": "string"}, "type: now accepts only ['string']"),
        ({"enum": ["a", "b"]}, {"enum": ["a"]}, "enum: lost 'b'"),
        ({"minimum": 1}, {"minimum": 2}, "minimum: was 1, is 2"),
        ({"maxItems": 2}, {"maxItems": 1}, "maxItems: was 2, is 1"),
        ({}, {"maxLength": 9}, "maxLength: was None, is 9"),
        ({}, {"pattern": "^a"}, "pattern: was None, is '^a'"),
        ({"nullable": True}, {}, "nullable: was True, is None"),
        ({}, {"x-kubernetes-list-type": "set"}, "list-type: was None, is 'set'"),
        ({}, {"additionalProperties": False}, "additionalProperties: no longer accepted"),
    ],
)
def test_a_narrower_schema_is_a_break_and_a_wider_schema_is_not(wide, narrow, problem):
    (line,) = find_schema_breaks("spec", wide, narrow)
    assert line.endswith(problem)
    assert list(find_schema_breaks("spec", narrow, wide)) == []


def test_another_default_is_a_break():
    assert list(find_schema_breaks("size", {"default": 1}, {"default": 2})) == ["size > default: was 1, is 2"]


def test_a_new_field_may_have_a_rule_and_may_be_required_if_it_has_a_default():
    new = {"properties": {"size": {"default": 2}}, "required": ["size"]} | SIZE_RULE
    assert list(find_schema_breaks("spec", {}, new)) == []


def crds(scope="Namespaced", short_names=("w",), columns=("Ready", "Age"), **changes):
    version = {
        "name": "v1",
        "served": True,
        "subresources": {"status": {}},
        "additionalPrinterColumns": [{"name": name} for name in columns],
        "schema": {"openAPIV3Schema": SIZE},
    }
    spec = {"scope": scope, "names": {"shortNames": list(short_names)}, "versions": [version | changes]}
    return [{"metadata": {"name": "widgets"}, "spec": spec}]


@pytest.mark.parametrize(
    ("new", "problem"),
    [
        ([], "widgets: removed"),
        (crds(scope="Cluster"), "scope: was"),
        (crds(short_names=()), "shortNames: lost 'w'"),
        (crds(served=False), "v1: no longer served"),
        (crds(subresources={}), "status: removed"),
        (crds(columns=("Ready", "Size", "Age")), "columns: was"),
        (crds(schema={"openAPIV3Schema": {}}), "size: removed"),
    ],
)
def test_a_crd_must_keep_its_names_versions_columns_and_fields(new, problem):
    (line,) = set(find_crd_breaks(crds(), new))
    assert problem in line


def test_a_crd_may_gain_short_names_and_columns_at_the_end():
    assert list(find_crd_breaks(crds(), crds(short_names=("wg", "w"), columns=("Ready", "Age", "Size")))) == []
