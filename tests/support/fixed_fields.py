"""Immutable fields: for each of them, values that are rejected before creation, and other valid ones.

The fields come from the declarations of the kinds: all fields that no request changes.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from tests.aruba.kinds.data import SECOND, kind_data
from tests.support import kinds
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, references
from tests.support.system import System
from tests.support.types import Object

IGNORED_FIELD = "tenant"
"""This field selects the credentials. The tests of tenants cover it."""


def supplied_fields(kind: str) -> list[str]:
    """Returns the fields that the subject cannot have, because its references give their values."""
    return [
        reference.supplies.field
        for reference in kinds.KINDS[kind].references
        if reference.supplies and reference.name in kind_data(kind).spec
    ]


IMMUTABLE_FIELDS = [
    (kind, field.name)
    for kind in kinds.WITH_ID
    for field in kinds.KINDS[kind].fields
    if field.name not in kinds.KINDS[kind].mutable
    and field.name not in (IGNORED_FIELD, "connectionSecret.name", "resizePolicy", "rebuildPolicy")
    and field.name not in ("userDataRevision", "maxUnavailableServers")
    and not field.name.startswith("dhcp.")  # they must fit the range, and have tests of their own
    and field.name not in supplied_fields(kind)
    and not (field.supplies or field.confidential or field.variables or field.seed or field.on_delete)
    and (field.name in kind_data(kind).spec or field.name not in kind_data(kind).paired)
]
"""Every field of every kind that the cloud shows and that no request can change.

The last condition leaves out optional fields that the subject lacks and that the schema accepts only in pairs.
"""


def immutable_fields(kind: str) -> list[str]:
    return [field for of, field in IMMUTABLE_FIELDS if of == kind]


def refused_fields(kind: str) -> list[str]:
    """Returns the immutable fields whose edit is refused. Other edits replace the resource, or are only reported."""
    declared = kinds.KINDS[kind]
    followed = [declared.owner.name] if declared.replace.follows_owner else []
    return [field for field in immutable_fields(kind) if field not in (*declared.replace.fields, *followed, "tags")]


def other_value(kind: str, field: str) -> Any:
    """Returns another value that the schema accepts. References stay within the tenant."""
    invalid, valid = kind_data(kind).immutable[field]
    if valid is not None:
        return valid
    return SECOND if field in KIND_BY_REFERENCE_FIELD else invalid.value  # SECOND is a reference to the object `second`


def extra_objects(kind: str, field: str, name: str) -> list[Object]:
    """Returns the objects that a reference to `name` needs. `second` is a copy of the subject, `elsewhere` is in
    another tenant, and `plain` is a volume that is not bootable.
    """
    return _subject_copy_with_needs(KIND_BY_REFERENCE_FIELD[field], name) if field in KIND_BY_REFERENCE_FIELD else []


def _subject_copy_with_needs(kind: str, name: str) -> list[Object]:
    """Returns the objects that a copy of the subject needs, followed by that copy, which has this name."""
    item = deepcopy(kinds.subject(kind))
    item["metadata"]["name"] = name
    before: list[Object] = []
    if name == "elsewhere":
        item["spec"]["tenant"] = "ARU-000002"
        for reference, found in references(item):
            found["name"] = name
            before += [
                entry
                for entry in _subject_copy_with_needs(KIND_BY_REFERENCE_FIELD[reference], name)
                if entry not in before
            ]
    if name == "plain":
        item["spec"] = {key: value for key, value in item["spec"].items() if key not in ("bootable", "image")}
    if kind == "DBaaSDatabase":
        item["spec"]["name"] = name
    if (kind, name) == ("VPNTunnel", "second"):
        item["spec"] |= {"cidr": "10.97.0.0/24", "elasticIPReference": dict(SECOND)}
        before += _subject_copy_with_needs("ElasticIP", name)
    if kind == "Subnet":
        item["spec"]["cidr"] = "192.168.9.0/24"
    if (kind, name) == ("CloudServer", "second"):  # it cannot share its boot volume and its address
        item["spec"]["bootVolumeReference"] = dict(SECOND)
        item["spec"].pop("elasticIPReference", None)
        before += _subject_copy_with_needs("BlockStorage", name)
    return [*before, item]


async def referenced_resource_id(system: System, field: str, reference: Object) -> str:
    """Returns the ID of the referenced object's resource."""
    return str((await system.status(KIND_BY_REFERENCE_FIELD[field], reference["name"]))["resourceID"])


def subject_with(kind: str, field: str, value: Any) -> Object:
    """Returns the subject with one dotted field set to a value."""
    item = kinds.subject(kind)
    place = item["spec"]
    *steps, last = field.split(".")
    for step in steps:
        place = place[step]
    if value is not None:
        place[last] = deepcopy(value)
    return item
