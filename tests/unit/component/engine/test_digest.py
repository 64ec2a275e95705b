"""An object is written when its digest changes, so a needless change would rewrite all objects in all clusters."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from hooks.component.model.digest import component_digest, digest, object_digest
from hooks.component.model.policies import ReconcilePolicy

BODY = {"kind": "ConfigMap", "data": {"a": "ü", "b": "1.0"}, "n": [1, 2.5, True, None]}
JSON_VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.text(),
    lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
    max_leaves=10,
)


def test_a_new_version_of_the_operator_keeps_the_digests():
    assert digest(BODY) == "809b2e888e41773a7946a3a740ad83ef1acde502275d4fb669bfbfe6cfa77830"


def _written_differently(value):
    """Returns an equal value with the keys in reverse order, and with floats in place of integers."""
    if isinstance(value, dict):
        return {key: _written_differently(value[key]) for key in reversed(value)}
    if isinstance(value, list):
        return [_written_differently(item) for item in value]
    small = isinstance(value, int) and not isinstance(value, bool) and abs(value) < 2**53
    return float(value) if small else value


@pytest.mark.sweep
@given(JSON_VALUES)
def test_equal_values_have_equal_digests(value):
    assert digest(_written_differently(value)) == digest(value)


@pytest.mark.parametrize(
    ("one", "other"), [(1e16, 10**16), (-0.0, 0), ([1.5e300], [int(1.5e300)]), ({"a": 1.0}, {"a": 1})]
)
def test_an_integer_and_the_equal_float_have_the_same_digest(one, other):
    assert digest(one) == digest(other)


@pytest.mark.parametrize(
    ("one", "other"), [(1, True), (1, "1"), ("1.0", "1"), (None, ""), ([], {}), (1.05, 1.5), ([1, 2], [2, 1])]
)
def test_different_values_have_different_digests(one, other):
    assert digest(one) != digest(other)


@pytest.mark.component_scenario(59)
def test_an_object_that_is_written_once_has_one_digest():
    for body, digest_of_component in ((BODY, "c1"), ({}, "c2")):
        assert object_digest(body, ReconcilePolicy.ONCE, digest_of_component) == "__once__"


@pytest.mark.component_scenario(60)
def test_the_digest_of_an_object_includes_the_component_only_if_the_reconcile_policy_says_so():
    on_object, on_both = ReconcilePolicy.ON_OBJECT_CHANGE, ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE
    assert object_digest(BODY, on_object, "c1") == object_digest(BODY, on_object, "c2") == digest(BODY)
    assert object_digest(BODY, on_both, "c1") == f"{digest(BODY)}@c1"  # c1 is the Component's digest


def component(**fields):
    meta = {"generation": 1, "annotations": {"a": "b"}, "labels": {}, "resourceVersion": "7"}
    return {"metadata": meta | fields, "spec": {"path": "x"}, "status": {}}


def test_the_digest_of_a_component_covers_generation_annotations_spec_and_source_but_not_labels_or_status():
    before = component_digest(component(), {"source": "s1"})  # s1 is the digest of the referenced source
    assert before == component_digest(component(labels={"a": "b"}, resourceVersion="8"), {"source": "s1"})
    assert before == component_digest(component() | {"status": {"revision": 2}}, {"source": "s1"})
    others = [
        component_digest(component(generation=2), {"source": "s1"}),
        component_digest(component(annotations={"a": "c"}), {"source": "s1"}),
        component_digest(component() | {"spec": {}}, {"source": "s1"}),
        component_digest(component(), {"source": "s2"}),
        component_digest(component(), {"source": ""}),
    ]
    assert len({before, *others}) == 6


def test_no_annotations_are_the_same_as_empty_ones():
    assert component_digest(component(annotations=None), {}) == component_digest(component(annotations={}), {})
