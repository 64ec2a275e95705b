"""Policies in annotations: the object overrides its Namespace. An invalid value counts as the safest one."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import pytest

from hooks.aruba.engine.read.policies import (
    ALLOWED_VALUES,
    Policies,
    keeps_resource,
    namespace_annotations,
    read_policies,
)
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    DELETE_POLICY,
    DRIFT_POLICY,
    MODE,
    ON_EXTERNAL_DELETE,
    PROTECTION,
    SUSPEND,
    TIMEOUT,
)
from hooks.common.kube_types.object_meta import ObjectMeta

POLICY_FIELDS = {
    ADOPTION_POLICY: "adoption",
    DELETE_POLICY: "deletion",
    ON_EXTERNAL_DELETE: "external_delete",
    DRIFT_POLICY: "drift",
    MODE: "observing",
    SUSPEND: "suspended",
    PROTECTION: "protected",
}
"""The attribute of `Policies` for each annotation."""
TRUE_VALUES = {MODE: "observe", SUSPEND: "true", PROTECTION: "true"}
"""The policies that are booleans, with the value of the annotation that means true."""


def read(
    on_object: Mapping[str, str], on_namespace: Mapping[str, str] = {}, defaults: Mapping[str, str] = {}
) -> Policies:
    return read_policies(ObjectMeta(name="thing-a", uid="uid", annotations=dict(on_object)), on_namespace, defaults)


def value_of(annotation: str, found: Policies) -> Any:
    return getattr(found, POLICY_FIELDS[annotation])


def policy_value(annotation: str, value: str) -> Any:
    return value == TRUE_VALUES[annotation] if annotation in TRUE_VALUES else value


def test_the_table_of_policy_fields_covers_every_policy() -> None:
    assert set(POLICY_FIELDS) == set(ALLOWED_VALUES)


@pytest.mark.parametrize("annotation", ALLOWED_VALUES)
def test_the_object_overrides_its_namespace_and_the_defaults(annotation: str) -> None:
    *_, permissive, safest = ALLOWED_VALUES[annotation]  # the last allowed value is the safest
    for winner, loser in ((permissive, safest), (safest, permissive)):
        winning, losing, expected = {annotation: winner}, {annotation: loser}, policy_value(annotation, winner)
        assert value_of(annotation, read(on_object=winning, on_namespace=losing, defaults=losing)) == expected
        assert value_of(annotation, read({}, on_namespace=winning, defaults=losing)) == expected
        assert value_of(annotation, read({}, defaults=winning)) == expected
        assert read(winning).invalid == ()  # `invalid` has an annotation and a message for each invalid value
    assert value_of(annotation, read({})) == (False if annotation in TRUE_VALUES else "")  # not set anywhere


@pytest.mark.parametrize("value", ["", "Delete", "CORRECT", "recreate ", "yes", "True"])
@pytest.mark.parametrize("annotation", ALLOWED_VALUES)
def test_an_invalid_value_counts_as_the_safest_one_and_is_reported(annotation: str, value: str) -> None:
    allowed = ALLOWED_VALUES[annotation]
    message_end = f"{annotation} has the invalid value {value!r}, so {allowed[-1]} applies: set {' or '.join(allowed)}"
    on_object = read({annotation: value}, {annotation: allowed[0]})
    assert value_of(annotation, on_object) == policy_value(annotation, allowed[-1])
    assert on_object.invalid == ((annotation, f"the annotation {message_end}"),)
    on_namespace = read({}, {annotation: value}, {annotation: allowed[0]})
    assert value_of(annotation, on_namespace) == policy_value(annotation, allowed[-1])
    assert on_namespace.invalid == ((annotation, f"the annotation of the Namespace, {message_end}"),)


def test_a_value_of_another_policy_is_invalid() -> None:
    assert read({DELETE_POLICY: "report"}).deletion == "orphan"
    assert read({DRIFT_POLICY: "delete"}).drift == "report"


@pytest.mark.parametrize(
    ("value", "expected"),
    [("30m", timedelta(minutes=30)), ("1h30m", timedelta(minutes=90)), ("", None), ("soon", None), ("-5m", None)],
)
def test_an_invalid_timeout_is_replaced_by_the_default_and_reported(value: str, expected: Any) -> None:
    found = read({TIMEOUT: value})
    text = (
        f"the annotation arubacloud.com/timeout has the invalid value {value!r}, so the default applies: set a "
        "duration such as 30m"
    )
    assert found.timeout == expected
    assert found.invalid == ((("arubacloud.com/timeout", text),) if expected is None else ())
    assert read({}, {TIMEOUT: "5m"}).timeout == timedelta(minutes=5)


def test_an_adopted_resource_is_deleted_only_if_the_object_itself_says_so() -> None:
    delete = {DELETE_POLICY: "delete"}
    assert not keeps_resource(read(delete), Origin.ADOPTED)  # whether the resource is kept when its object is deleted
    assert keeps_resource(read({}, delete, delete), Origin.ADOPTED)
    assert keeps_resource(read({}), Origin.ADOPTED)
    assert not keeps_resource(read({}), Origin.CREATED)
    assert keeps_resource(read({}, {DELETE_POLICY: "orphan"}), Origin.CREATED)


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (None, {}),
        ({}, {}),
        ({"metadata": {}}, {}),
        ({"metadata": {"annotations": None}}, {}),
        ({"metadata": {"annotations": {"a": "b", "c": 1}}}, {"a": "b"}),
    ],
)
def test_missing_or_non_string_annotations_of_a_namespace_are_ignored(raw: Any, expected: dict[str, str]) -> None:
    assert dict(namespace_annotations(raw)) == expected
