"""Maintains `metadata.managedFields`, which records the manager of each field."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata, with_metadata
from hooks.fakes.kubernetes.registry.fieldsets import FieldPath, decode, encode, leaf_values, ownable_fields, schema_of


@dataclass(frozen=True, slots=True)
class FieldManager:
    """One entry of `managedFields`."""

    manager: str
    operation: str
    api_version: str
    subresource: str
    time: str
    fields: frozenset[FieldPath]

    @property
    def key(self) -> tuple[str, str, str, str]:
        return self.operation, self.manager, self.api_version, self.subresource

    def without(self, paths: set[FieldPath]) -> FieldManager:
        return replace(self, fields=self.fields - paths) if self.fields & paths else self

    def to_entry(self) -> Object:
        entry: Object = {"manager": self.manager, "operation": self.operation, "apiVersion": self.api_version}
        entry |= {"time": self.time, "fieldsType": "FieldsV1", "fieldsV1": encode(self.fields)}
        return {**entry, "subresource": self.subresource} if self.subresource else entry

    def describe(self) -> str:
        """Returns the description of the manager in conflict errors."""
        text = f'"{self.manager}"' + (f' with subresource "{self.subresource}"' if self.subresource else "")
        return f"{text} using {self.api_version} at {self.time}" if self.operation == "Update" else text


def managers_of(obj: Object | None) -> list[FieldManager]:
    entries = metadata(obj).get("managedFields") or [] if obj else []
    return [_parse_entry(entry) for entry in entries if entry.get("fieldsV1") is not None]


def _parse_entry(entry: Object) -> FieldManager:
    return FieldManager(
        manager=entry.get("manager", "unknown"),
        operation=entry.get("operation", "Update"),
        api_version=entry.get("apiVersion", ""),
        subresource=entry.get("subresource", ""),
        time=entry.get("time", ""),
        fields=frozenset(decode(entry["fieldsV1"])),
    )


def find_removed_version(resource: Resource, obj: Object) -> str | None:
    """Returns the version of an entry that the CRD has lost. Each write converts the object to all these versions."""
    versions = (owner.api_version for owner in managers_of(obj)) if resource.defined_versions else ()
    return next((version for version in versions if version not in resource.defined_versions), None)


def with_managers(obj: Object, owners: list[FieldManager]) -> Object:
    nonempty = sorted((owner for owner in owners if owner.fields), key=lambda owner: (owner.operation, owner.time))
    return with_metadata(obj, managedFields=[owner.to_entry() for owner in nonempty] or None)


def record_update(
    resource: Resource, new: Object, old: Object | None, manager: str, subresource: str, now: str
) -> Object:
    """Returns the new object with all changed fields assigned to `manager`."""
    schema = schema_of(resource)
    after = leaf_values(ownable_fields(resource, new, subresource), schema)
    before = leaf_values(ownable_fields(resource, old, subresource), schema) if old else {}
    if old and "managedFields" not in metadata(new):
        new = with_metadata(new, managedFields=metadata(old).get("managedFields"))
    if find_removed_version(resource, new):  # the API server only logs its error, and stores the object without them
        return with_metadata(new, managedFields=None)
    changed = {path for path, value in after.items() if path not in before or differs(before[path], value)}
    removed = {path for path in before if path not in after}
    if not changed and not removed:
        return new if _has_valid_entries(new) else with_managers(new, managers_of(new))
    own = FieldManager(manager, "Update", resource.api_version, subresource, now, frozenset())
    owners = {owner.key: owner.without(changed | removed) for owner in managers_of(new)}
    existing = owners.get(own.key, own)
    owners[own.key] = replace(existing, fields=existing.fields | changed, time=now)
    return with_managers(new, list(owners.values()))


def _has_valid_entries(obj: Object) -> bool:
    """Whether all entries are readable. Clients reset `managedFields` by sending an empty entry."""
    return len(managers_of(obj)) == len(metadata(obj).get("managedFields") or [])


def differs(left: Any, right: Any) -> bool:
    return bool(left != right or type(left) is not type(right))
