"""The test data of each kind, in one file per kind.

The values are written from the API's documentation (aruba-api.md §8), not derived, so that a wrong declaration fails.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from typing import Any, NamedTuple

from tests.support.manifests import ref
from tests.support.types import Object

SHOP = ref("shop")
"""A reference to the subject of another kind, which has this name unless its `KindData.name` differs."""
SECOND, ELSEWHERE = ref("second"), ref("elsewhere")
"""References to copies of that subject, which tests create on demand. `elsewhere` belongs to another tenant."""
IN_PROJECT = {"tenant": "ARU-000001", "region": "ITBG-Bergamo", "projectReference": SHOP}
TAGS = (["blue-tag", "green-tag"], ["green-tag"])  # two new values for an edit of the tags
LOWER_CASE_REGION = {"metadata": {"location": {"value": "itbg-bergamo"}}}  # a change in the cloud
CONSOLE_TAGS = {"metadata": {"tags": ["console"]}}  # a change in the cloud


class InvalidValue(NamedTuple):
    """A value that is rejected before creation, with the reason of the failure and a part of its message."""

    value: Any
    reason: str
    message: str


def rejected_by_rule(value: Any, rule: str) -> InvalidValue:
    return InvalidValue(value, "IntentionValidationFailed", f"[{rule}]")


def rejected_by_cloud(value: Any, message: str) -> InvalidValue:
    return InvalidValue(value, "ValidationFailed", message)


class ImmutableValues(NamedTuple):
    """Other values of an immutable field. `valid` is None if no other valid value fits the references."""

    invalid: InvalidValue | None = None
    valid: Any = None


UNKNOWN_REGION = ImmutableValues(rejected_by_cloud("ITBG-Other", "Location Value: ITBG-Other not found"))
OTHER_TENANT = rejected_by_rule(ELSEWHERE, "TenantMustMatchProject")  # for a projectReference


@dataclass(frozen=True)
class KindData:
    plural: str
    spec: Object
    """The spec of the subject, which is the object of this kind that tests use."""
    immutable: Mapping[str, ImmutableValues]
    """Every immutable field. Those that the cloud does not show have no values."""
    recreated: bool
    """Whether a lost resource is created again by default. Never for one that holds data or an address."""
    edits: Mapping[str, tuple[Any, ...]] = field(default_factory=dict)
    """Every mutable field, with at least two new values, each unlike the one before. Empty if it has its own tests."""
    other_spelling: Object = field(default_factory=dict)
    """A change in the cloud that only spells the subject's values in another way."""
    drift: tuple[Object, str] = ({}, "")
    """A real change in the cloud, and the reaction: `PUT`, or the field that the message names."""
    put: Callable[[Object], Object] | None = None
    """Returns the properties of the PUT for a spec, including `console_properties`. None if the API has no PUT."""
    put_has_region: bool = False
    put_copies_from_create: tuple[str, ...] = ()
    """Further properties of a PUT, which must be as in the create."""
    console_properties: Object = field(default_factory=dict)
    """Properties that somebody may set in the console, and that a PUT must keep."""
    non_default_values: Mapping[str, Object] = field(default_factory=dict)
    """For each optional field but tags, region and references: a change in the cloud away from its default."""
    paired: tuple[str, ...] = ()
    """Optional fields that the schema allows to be added or removed only together with another field."""
    required_for_put: tuple[str, ...] = ()
    """Properties that the cloud must show. Without them, the operator sends no PUT, or a PUT with other members."""
    extra_resources: int = 0
    """How many resources the cloud makes with this one."""
    read_properties: tuple[str, ...] = ()
    """For a kind without PUT: the properties that the operator reads."""
    flags_from_spec: tuple[str, ...] = ()
    """Flags of the create that the spec sets. The operator must send all others as false."""
    ready_state: str | None = "Active"
    """The final state of an unused resource. None if the API shows no state."""
    in_path: tuple[str, ...] = ("projectReference",)
    """The references that are part of the resource's URL."""
    columns: tuple[tuple[str, str, int], ...] = ()
    """The kind's own columns of `kubectl get`: name, JSONPath and priority. Priority 1 needs `-o wide`."""
    name: str = "shop"  # of the subject
    separate_objects: Mapping[str, Object] = field(default_factory=dict)
    """References that name a separate test object, with the changes of its spec. None removes a field."""
    unreferenced_needs: tuple[Object, ...] = ()
    """Objects that the subject needs although it does not refer to them."""


def update_advice(kind: str, member: str) -> str:
    """Returns the message for a test that finds a member of `KindData` incomplete."""
    return f"Update `{member}` in tests/aruba/kinds/data/{kind.lower()}.py"


@cache
def kind_data(kind: str) -> KindData:
    module = f"{__name__}.{kind.lower()}"
    try:
        return import_module(module).DATA
    except ModuleNotFoundError as error:
        if error.name != module:
            raise
        raise LookupError(
            f"{kind} has no test data: copy the nearest file to tests/aruba/kinds/data/{kind.lower()}.py"
        ) from None
