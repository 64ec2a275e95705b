"""Server-side apply: merges a configuration into an object and checks who owns the fields.

It follows the Kubernetes page "Server-Side Apply" and `merge.Updater` of structured-merge-diff.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from hooks.local.kubernetes.kinds.resources import Resource
from hooks.local.kubernetes.objects import Object, metadata, with_metadata
from hooks.local.kubernetes.registry.errors import ApiError
from hooks.local.kubernetes.registry.fieldsets import (
    FieldPath,
    granular,
    item_step,
    leaves,
    ownable,
    readable,
    schema_of,
)
from hooks.local.kubernetes.registry.managed import Owner, differs, owners_of, with_owners
from hooks.local.kubernetes.schema.structural import member


@dataclass(frozen=True)
class Application:
    """A configuration that a field manager applies to an object."""

    resource: Resource
    config: Object
    manager: str
    force: bool
    part: str
    now: str

    @cached_property
    def _schema(self) -> Object:
        return schema_of(self.resource)

    @cached_property
    def _applied_fields(self) -> set[FieldPath]:
        return set(leaves(ownable(self.resource, self.config, self.part), self._schema))

    def _own_entry(self, applied: set[FieldPath]) -> Owner:
        version = self.resource.api_version
        return Owner(self.manager, "Apply", version, self.part, self.now, frozenset(applied))

    def merged(self, live: Object) -> Object:
        """Returns the new object. Raises ApiError 409 if a field belongs to another manager and `force` is not set."""
        applied = self._applied_fields
        previous, others = self._split(live)
        owned = applied.union(*(owner.fields for owner in others))
        kept = {
            path[:end] for path in owned for end in range(1, len(path) + 1)
        }  # each field with those that contain it
        gone = (previous.fields if previous else frozenset()) - kept
        combined = merge_config(live, self.config, self._schema)
        if not self.force:
            self._raise_on_conflicts(combined, live, applied, others)
        rest: Object = without(combined, self._schema, gone, kept)
        return with_metadata(rest, managedFields=metadata(live).get("managedFields"))

    def _split(self, live: Object | None) -> tuple[Owner | None, list[Owner]]:
        entry = self._own_entry(set())
        owners = owners_of(live)
        own = [owner for owner in owners if (owner.key[:2], owner.part) == (entry.key[:2], entry.part)]
        return own[0] if own else None, [owner for owner in owners if owner not in own]

    def _changed(self, new: Object, live: Object) -> set[FieldPath]:
        before = leaves(ownable(self.resource, live, self.part), self._schema)
        after = leaves(ownable(self.resource, new, self.part), self._schema)
        return {path for path, value in after.items() if path not in before or differs(before[path], value)}

    def _raise_on_conflicts(self, combined: Object, live: Object, applied: set[FieldPath], others: list[Owner]) -> None:
        contested = self._changed(combined, live) & applied
        found = [(owner, path) for owner in others for path in sorted(owner.fields & contested)]
        if found:
            raise conflicts(found)

    def record(self, new: Object, old: Object | None) -> Object:
        """Returns the object with updated `managedFields`."""
        applied = self._applied_fields
        previous, others = self._split(old)
        changed = self._changed(new, old) if old else set()
        own = self._own_entry(applied)
        if previous and previous.fields == own.fields and previous.api_version == own.api_version and not changed:
            own = replace(own, time=previous.time)
        taken = changed & applied
        bare = with_metadata(new, managedFields=None)
        return with_owners(bare, [own, *(owner.without(taken) for owner in others)])


def conflicts(found: list[tuple[Owner, FieldPath]]) -> ApiError:
    """Returns the error for fields that belong to other managers, in the API server's words."""
    causes = [
        {
            "reason": "FieldManagerConflict",
            "message": f"conflict with {owner.described()}",
            "field": readable(path),
        }
        for owner, path in found
    ]
    return ApiError(409, "Conflict", _conflict_text(found), {"causes": causes})


def _conflict_text(found: list[tuple[Owner, FieldPath]]) -> str:
    if len(found) == 1:
        owner, path = found[0]
        return f"Apply failed with 1 conflict: conflict with {owner.described()}: {readable(path)}"
    by_owner: dict[str, list[str]] = {}
    for owner, path in found:
        by_owner.setdefault(owner.described(), []).append(f"- {readable(path)}")
    parts = [f"conflicts with {name}:\n" + "\n".join(paths) for name, paths in sorted(by_owner.items())]
    return f"Apply failed with {len(found)} conflicts: " + "\n".join(parts)


def merge_config(live: Any, config: Any, schema: Object) -> Any:
    """Merges `config` into `live`: maps and keyed lists are merged, other values replaced."""
    if isinstance(config, dict) and isinstance(live, dict) and schema.get("x-kubernetes-map-type") != "atomic":
        combined = {
            name: merge_config(live.get(name), value, member(schema, name) or {}) for name, value in config.items()
        }
        return {**live, **combined}
    if isinstance(config, list) and isinstance(live, list) and granular(schema):
        return _merge_list(live, config, schema)
    return config


def _merge_list(live: list[Any], config: list[Any], schema: Object) -> list[Any]:
    items = {item_step(item, schema): item for item in live}
    for item in config:
        step = item_step(item, schema)
        items[step] = merge_config(items.get(step), item, schema.get("items") or {})
    return list(items.values())


def without(value: Any, schema: Object, gone: frozenset[FieldPath], kept: set[FieldPath], path: FieldPath = ()) -> Any:
    """Returns a copy without the paths in `gone`. Objects that become empty go too, or are null if they are in `kept`.

    That null is what the API server makes of an applied map that loses its last entry.
    """
    if not gone:
        return value
    if isinstance(value, dict) and schema.get("x-kubernetes-map-type") != "atomic":
        left = {}
        for name, item in value.items():
            here = (*path, f"f:{name}")
            rest = without(item, member(schema, name) or {}, gone, kept, here)
            if here not in gone and (rest or not item or rest == item):
                left[name] = rest
            elif here in kept:
                left[name] = None
        return left
    if isinstance(value, list) and granular(schema):
        pairs = [(item, (*path, item_step(item, schema))) for item in value]
        return [without(item, schema.get("items") or {}, gone, kept, here) for item, here in pairs if here not in gone]
    return value
