"""Manifests with fields of wrong types. Rendered objects can be any JSON."""

from __future__ import annotations

import copy
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from hooks.component.engine.read.validation import check_pruning, read_dependents
from hooks.component.model.faults import FaultError
from hooks.component.model.names import PREFIX
from tests.unit.component.engine.manifests import (
    SERVED_KINDS,  # the API resources that the cluster serves
    api_service,
    component_defaults,  # the defaults that a Component in the Namespace `home` gives its dependents
    config_map,
    crd,
    manifest,
    validation_fault,  # validates manifests, and returns the Fault that they must cause
)


def config_map_with_metadata(**meta):
    found = config_map()
    found["metadata"] |= meta
    return found


@pytest.mark.parametrize(
    ("rendered", "text"),
    [
        ("x", 'the object at position 1 is "x": write an object with apiVersion, kind and metadata'),
        ({**config_map(), "apiVersion": 1}, "ConfigMap a: apiVersion is 1: write a version such as v1 or apps/v1"),
        ({**config_map(), "kind": None}, "object a: kind is null: write a kind such as ConfigMap"),
        ({**config_map(), "metadata": []}, "ConfigMap at position 1: metadata is a list: write an object with a name"),
        (
            config_map_with_metadata(name=12),
            "ConfigMap at position 1: metadata.name is 12: write a string without / and %, in quotes if it is a number",
        ),
        (
            config_map_with_metadata(generateName="a-"),
            (
                "ConfigMap a: metadata.generateName is set: write only metadata.name, because the name must be "
                "the same in every reconciliation"
            ),
        ),
        (
            config_map_with_metadata(namespace=12),
            (
                "ConfigMap a: metadata.namespace is 12: write up to 63 lower-case letters, digits and hyphens, "
                "in quotes if it is a number"
            ),
        ),
        (
            config_map_with_metadata(namespace="n", labels={"on": True}),
            'ConfigMap n/a: metadata.labels has true for "on": write the value in quotes',
        ),
        (
            config_map_with_metadata(annotations={f"{PREFIX}apply-order": 1}),
            f'ConfigMap a: metadata.annotations has 1 for "{PREFIX}apply-order": write the value in quotes',
        ),
        (config_map_with_metadata(labels="x"), 'ConfigMap a: metadata.labels is "x": write a map of strings'),
        (
            config_map(data={"port": 80}),
            'ConfigMap a: data has a non-string value for "port": write the value in quotes',
        ),
    ],
)
def test_a_field_of_a_wrong_type_is_reported_with_its_correction(rendered, text):
    assert validation_fault(rendered).details == (text,)


@pytest.mark.parametrize("name", ["", ".", "..", "a/b", "a%b", "a\nb", "\ud800", "a" * 254, None, {}])
def test_invalid_names(name):
    assert "metadata.name is" in str(validation_fault(config_map_with_metadata(name=name)))


def test_unusual_names_that_kubernetes_accepts():
    role = manifest("ClusterRole", "system:a b_C", "rbac.authorization.k8s.io/v1")
    assert read_dependents([role], component_defaults(), SERVED_KINDS)


@pytest.mark.parametrize("namespace", ["A", "a.b", "-a", "a/b", "a" * 64, [], False])
def test_invalid_namespaces(namespace):
    assert "metadata.namespace is" in str(validation_fault(config_map_with_metadata(namespace=namespace)))


@pytest.mark.parametrize("field", ["data", "stringData"])
def test_messages_do_not_contain_secrets(field):
    for value in (12345, {"password": 12345}, {"password": {"a": 12345}}, [12345]):
        text = str(validation_fault(manifest("Secret", "s", **{field: value})))
        assert field in text
        assert "12345" not in text


def test_an_object_that_is_nested_too_deeply_is_refused():
    deep: list[object] = []
    for _ in range(100_000):
        deep = [deep]
    assert "nested too deeply" in str(validation_fault(config_map(nested=deep)))


TEXTS = st.sampled_from(["", "v1", "x.io/v1", "Widget", "Secret", "a", "*", "\ud800", "9" * 30, "Cluster"]) | st.text(
    max_size=3
)
JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | TEXTS,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXTS, inner, max_size=3),
    max_leaves=5,
)
FIELD_PATHS = [
    (),
    *((field,) for field in ("apiVersion", "kind", "metadata", "spec", "data", "stringData", "status")),
    *(("metadata", field) for field in ("name", "namespace", "generateName", "labels", "annotations", "uid")),
    *(("metadata", "annotations", PREFIX + name) for name in ("apply-order", "purge-order", "reapply-interval")),
    *(("metadata", "annotations", PREFIX + name) for name in ("adoption-policy", "reconcile-policy", "status-hint")),
    *(("spec", field) for field in ("group", "version", "names", "scope", "versions")),
    ("spec", "names", "kind"),
    ("spec", "versions", 0),
    ("spec", "versions", 0, "name"),
]
OBJECTS = [
    crd(apply_order="0"),  # keywords with an underscore become annotations
    api_service(apply_order="0"),
    config_map(apply_order="0"),
    manifest("Secret", "s", stringData={}, apply_order="0"),
    manifest("Namespace", "a", apply_order="0"),
]


ODD_VALUES = [
    None,
    True,
    0,
    -1.5,
    float("nan"),
    "",
    "x",
    "\ud800",
    "\x1b[31m",
    "9" * 30,
    "*",
    [],
    [1],
    {},
    {"a": 1},
    {"": [{}]},
]


def with_value(rendered, path, value):
    """Returns a copy with another value at the path, or without a change if the object has no such part."""
    root = [copy.deepcopy(rendered)]
    at, key = root, 0
    with suppress(KeyError):
        for step in path:
            at, key = at[key], step
        at[key] = value
    return root[0]


def assert_read_or_refused(objects):
    before = repr(objects)
    found, text = (), ""
    try:
        found = read_dependents(objects, component_defaults(), SERVED_KINDS)
    except FaultError as error:
        text = error.fault.text
    assert text.isprintable()
    check_pruning([], found)  # must not raise either
    assert repr(objects) == before


def test_wrong_values_in_any_field_give_dependents_or_faults():
    for rendered in OBJECTS:
        for path in FIELD_PATHS:
            for value in ODD_VALUES:
                assert_read_or_refused([with_value(rendered, path, value)])


@given(st.lists(st.tuples(st.sampled_from(OBJECTS), st.sampled_from(FIELD_PATHS), JSON), min_size=1, max_size=3))
def test_any_json_gives_dependents_or_faults(changes):
    assert_read_or_refused([with_value(*change) for change in changes])
