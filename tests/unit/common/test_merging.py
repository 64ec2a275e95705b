"""The merge of `kubectl apply`, label selectors and quantities, which both operators and the commands share."""

from decimal import Decimal

import pytest

from hooks.common.kube_types.labels import parse_selector, requirements_of
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.quantities import parse_quantity


@pytest.mark.parametrize(
    ("live", "wanted", "previous", "merged"),
    [
        ({"a": 1, "b": 2}, {"a": 3}, None, {"a": 3, "b": 2}),
        ({"a": 1, "b": 2}, {"a": 3}, {"b": 2}, {"a": 3}),
        ({"a": 1, "b": 2}, {"a": None}, None, {"b": 2}),
        ({"a": 1}, {"a": {"b": None, "c": 1}}, None, {"a": {"c": 1}}),
        ({"a": {"b": 1, "c": 2}}, {"a": {}}, {"a": {"b": 1}}, {"a": {"c": 2}}),
        ({"a": [{"b": 1, "c": 2}]}, {"a": [{"b": 3}]}, None, {"a": [{"b": 3}]}),
    ],
)
def test_a_custom_resource_is_merged_as_by_kubectl_apply(live, wanted, previous, merged):
    assert merge_applied(live, wanted, previous) == merged


def test_the_items_of_a_built_in_kind_keep_their_defaults():
    live = {"ports": [{"port": 80, "protocol": "TCP", "name": "old"}]}
    previous = {"ports": [{"port": 80, "name": "old"}]}
    merged = merge_applied(live, {"ports": [{"port": 80}]}, previous, merges_lists=True)
    assert merged == {"ports": [{"port": 80, "protocol": "TCP"}]}


@pytest.mark.parametrize(
    ("text", "operator", "values", "matches"),
    [
        ("a=1", "In", ["1"], [True, False, False]),
        ("a in (1, 2)", "In", ["1", "2"], [True, True, False]),
        ("a!=1", "NotIn", ["1"], [False, True, True]),
        ("a notin (1,2)", "NotIn", ["1", "2"], [False, False, True]),
        ("a", "Exists", [], [True, True, False]),
        ("!a", "DoesNotExist", [], [False, False, True]),
    ],
)
def test_both_forms_of_a_selector_mean_the_same(text, operator, values, matches):
    [requirement] = parse_selector(text)
    assert requirements_of({"matchExpressions": [{"key": "a", "operator": operator, "values": values}]}) == [
        requirement
    ]
    assert [requirement.is_met(labels) for labels in ({"a": "1"}, {"a": "2"}, {})] == matches


@pytest.mark.parametrize(
    ("text", "number"),
    [("100u", "0.0001"), ("5n", "5e-9"), ("500m", "0.5"), ("1.5Gi", 1610612736), ("2k", 2000), ("-1e3", -1000)],
)
def test_a_quantity_is_a_number(text, number):
    assert parse_quantity(text) == Decimal(number)


@pytest.mark.parametrize("text", ["", "Gi", "1GB", "1K", "1.2.3", None])
def test_other_text_is_no_quantity(text):
    assert parse_quantity(text) is None
