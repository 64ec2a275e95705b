"""What the tests know about each kind, one file a kind.

The values are written by hand from the API's documentation (api §8), so that a wrong declaration fails.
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
"""The subject of the referenced kind."""
SECOND, ELSEWHERE = ref("second"), ref("elsewhere")
"""Copies of that subject, which tests create when a value names them. `elsewhere` belongs to another tenant."""
IN_PROJECT = {"tenant": "ARU-000001", "region": "ITBG-Bergamo", "projectReference": SHOP}
TAGS = (["blue-tag", "green-tag"], ["green-tag"])
LOWER_CASE_REGION = {"metadata": {"location": {"value": "itbg-bergamo"}}}
CONSOLE_TAGS = {"metadata": {"tags": ["console"]}}


class InvalidValue(NamedTuple):
    """A value that is rejected before creation: with which reason of the phase, and with which text in the message."""

    value: Any
    reason: str
    message: str


def rejected_by_rule(value: Any, rule: str) -> InvalidValue:
    return InvalidValue(value, "IntentionValidationFailed", f"[{rule}]")


def rejected_by_cloud(value: Any, message: str) -> InvalidValue:
    return InvalidValue(value, "ValidationFailed", message)


class ImmutableValues(NamedTuple):
    """Other values of an immutable field. `good` is None if no other valid value fits the references."""

    wrong: InvalidValue | None = None
    good: Any = None


UNKNOWN_REGION = ImmutableValues(rejected_by_cloud("ITBG-Other", "Location Value: ITBG-Other not found"))
OTHER_TENANT = rejected_by_rule(ELSEWHERE, "TenantMustMatchProject")


@dataclass(frozen=True)
class KindData:
    plural: str
    spec: Object
    """Of the subject: the object of this kind that tests use."""
    fixed: Mapping[str, ImmutableValues]
    """Every immutable field. Those that the cloud does not show have no values."""
    edits: Mapping[str, tuple[Any, ...]]
    """Every mutable field, with at least two new values, each unlike the one before. Empty if it has only one."""
    spelled: Object
    """A change in the cloud that only spells the subject's values in another way."""
    drift: tuple[Object, str]
    """A real change in the cloud, and the reaction: `PUT`, or the field that the message names."""
    recreated: bool
    """Whether a lost resource is created again by default. Never for one that holds data or an address."""
    put: Callable[[Object], Object] | None = None
    """Returns the properties that a PUT must have for a spec, after `console`. None if the API has no PUT."""
    put_has_region: bool = False
    put_repeats: tuple[str, ...] = ()
    """Further properties of a PUT, which must be as in the create."""
    console: Object = field(default_factory=dict)
    """Properties that somebody may set in the console, and that a PUT must keep."""
    unset: Mapping[str, Object] = field(default_factory=dict)
    """For each optional field but tags, region and references: a change in the cloud away from its default."""
    paired: tuple[str, ...] = ()
    """Optional fields that the schema lets nobody add or remove alone."""
    never_hidden: tuple[str, ...] = ()
    """Properties without which the operator sends no PUT, or one with other members."""
    parts: int = 0
    """How many resources the cloud makes with this one."""
    shown: tuple[str, ...] = ()
    """For a kind without PUT: the properties that the operator reads."""
    flags: tuple[str, ...] = ()
    """Flags of the create that the spec sets. The operator must send all others as false."""
    rest: str | None = "Active"
    """The final state of an unused resource. None if the API shows no state."""
    in_path: tuple[str, ...] = ("projectReference",)
    """The references that are part of the resource's URL."""
    columns: tuple[tuple[str, str, int], ...] = ()
    """The kind's own columns of `kubectl get`: name, path and priority."""
    name: str = "shop"
    own: Mapping[str, Object] = field(default_factory=dict)
    """By reference: it names a copy of the subject, with these changes of the spec. None removes a field."""
    beside: tuple[Object, ...] = ()
    """Objects that the subject needs although it does not refer to them."""


@cache
def kind_data(kind: str) -> KindData:
    module = f"{__name__}.{kind.lower()}"
    try:
        return import_module(module).DATA
    except ModuleNotFoundError as error:
        if error.name != module:
            raise
        raise LookupError(
            f"{kind} has no test data: copy the nearest file to tests/kinds/data/{kind.lower()}.py"
        ) from None
