"""Server-side apply: merges a configuration into an object and checks who owns the fields.

It follows the Kubernetes page "Server-Side Apply" and `merge.Updater` of structured-merge-diff.
"""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata, with_metadata
from hooks.fakes.kubernetes.registry.errors import ApiError
from hooks.fakes.kubernetes.registry.fieldsets import (
    FieldPath,
    format_path,
    is_granular,
    item_step,
    leaf_values,
    ownable_fields,
    schema_of,
)
from hooks.fakes.kubernetes.registry.managed_fields import (
    FieldManager,
    differs,
    find_removed_version,
    managers_of,
    with_managers,
)
from hooks.fakes.kubernetes.schema.structural import field_schema


@dataclass(frozen=True)
class ApplyOperation:
    """A configuration that a field manager applies to an object."""

    resource: Resource
    config: Object
    manager: str
    force: bool
    subresource: str
    now: str

    @cached_property
    def _schema(self) -> Object:
        return schema_of(self.resource)

    @cached_property
    def _applied_fields(self) -> frozenset[FieldPath]:
        return frozenset(leaf_values(ownable_fields(self.resource, self.config, self.subresource), self._schema))

    def merge_into(self, live: Object) -> Object:
        """Returns the new object. Raises ApiError 409 if a field belongs to another manager and `force` is not set."""
        if version := find_removed_version(self.resource, live):
            raise ApiError(500, "", f"request to convert CR to an invalid group/version: {version}")
        previous, others = self._split_managers(live)
        owned = self._applied_fields.union(*(owner.fields for owner in others))
        kept = {path[:end] for path in owned for end in range(1, len(path) + 1)}  # each field with its ancestors
        dropped = _with_declared_parents(previous.fields if previous else frozenset(), self._schema) - kept
        combined = merge_config(live, self.config, self._schema)
        if not self.force:
            self._raise_on_conflicts(combined, live, others)
        pruned: Object = remove_paths(combined, self._schema, dropped, kept)
        return with_metadata(pruned, managedFields=metadata(live).get("managedFields"))

    def _split_managers(self, live: Object | None) -> tuple[FieldManager | None, list[FieldManager]]:
        owners = managers_of(live)
        identity = ("Apply", self.manager, self.subresource)
        own = [owner for owner in owners if (owner.operation, owner.manager, owner.subresource) == identity]
        return own[0] if own else None, [owner for owner in owners if owner not in own]

    def _changed_paths(self, new: Object, live: Object) -> set[FieldPath]:
        before = leaf_values(ownable_fields(self.resource, live, self.subresource), self._schema)
        after = leaf_values(ownable_fields(self.resource, new, self.subresource), self._schema)
        return {path for path, value in after.items() if path not in before or differs(before[path], value)}

    def _raise_on_conflicts(self, new: Object, live: Object, others: list[FieldManager]) -> None:
        contested = self._changed_paths(new, live) & self._applied_fields
        clashes = [(owner, path) for owner in others for path in sorted(owner.fields & contested)]
        if clashes:
            raise conflict_error(clashes)

    def record_ownership(self, new: Object, old: Object | None) -> Object:
        """Returns the object with updated `managedFields`."""
        applied = self._applied_fields
        previous, others = self._split_managers(old)
        changed = self._changed_paths(new, old) if old else set()
        own = FieldManager(self.manager, "Apply", self.resource.api_version, self.subresource, self.now, applied)
        if previous and previous.fields == own.fields and previous.api_version == own.api_version and not changed:
            own = replace(own, time=previous.time)
        taken_over = changed & applied
        bare = with_metadata(new, managedFields=None)
        return with_managers(bare, [own, *(owner.without(taken_over) for owner in others)])


def _with_declared_parents(paths: frozenset[FieldPath], schema: Object) -> frozenset[FieldPath]:
    """Adds the declared objects that contain the paths, except the metadata.

    If no manager has a field in such an object any more, the whole object is removed, including its defaults.
    """
    parents = set()
    for path in paths:
        node: Any = schema
        for depth, step in enumerate(path[:-1], start=1):
            node = (node.get("properties") or {}).get(step.removeprefix("f:"))
            if node is None or step == "f:metadata":
                break
            parents.add(path[:depth])
    return paths | parents


def conflict_error(clashes: list[tuple[FieldManager, FieldPath]]) -> ApiError:
    """Returns the error for fields that belong to other managers, in the API server's words."""
    causes = [
        {"reason": "FieldManagerConflict", "message": f"conflict with {owner.describe()}", "field": format_path(path)}
        for owner, path in clashes
    ]
    return ApiError(409, "Conflict", _conflict_text(clashes), {"causes": causes})


def _conflict_text(clashes: list[tuple[FieldManager, FieldPath]]) -> str:
    if len(clashes) == 1:
        owner, path = clashes[0]
        return f"Apply failed with 1 conflict: conflict with {owner.describe()}: {format_path(path)}"
    by_owner: dict[str, list[str]] = {}
    for owner, path in clashes:
        by_owner.setdefault(owner.describe(), []).append(f"- {format_path(path)}")
    parts = [f"conflicts with {name}:\n" + "\n".join(paths) for name, paths in sorted(by_owner.items())]
    return f"Apply failed with {len(clashes)} conflicts: " + "\n".join(parts)


def merge_config(live: Any, config: Any, schema: Object) -> Any:
    """Merges `config` into `live`: maps and keyed lists are merged, other values replaced."""
    if isinstance(config, dict) and isinstance(live, dict) and schema.get("x-kubernetes-map-type") != "atomic":
        new = {key: merge_config(live.get(key), item, field_schema(schema, key) or {}) for key, item in config.items()}
        return {**live, **new}
    if isinstance(config, list) and isinstance(live, list) and is_granular(schema):
        return _merge_list(live, config, schema)
    return config


def _merge_list(live: list[Any], config: list[Any], schema: Object) -> list[Any]:
    items = {item_step(item, schema): item for item in live}
    for item in config:
        step = item_step(item, schema)
        items[step] = merge_config(items.get(step), item, schema.get("items") or {})
    return list(items.values())


def remove_paths(
    value: Any, schema: Object, dropped: frozenset[FieldPath], kept: set[FieldPath], path: FieldPath = ()
) -> Any:
    """Returns a copy without the `dropped` paths. An emptied object is removed too, or is null if it is in `kept`.

    That null is what the API server makes of an applied map that loses its last entry.
    """
    if not dropped:
        return value
    if isinstance(value, dict) and schema.get("x-kubernetes-map-type") != "atomic":
        remaining = {}
        for name, item in value.items():
            child_path = (*path, f"f:{name}")
            rest = remove_paths(item, field_schema(schema, name) or {}, dropped, kept, child_path)
            if child_path not in dropped and (rest or not item or rest == item):
                remaining[name] = rest
            elif child_path in kept:
                remaining[name] = None
        return remaining
    if isinstance(value, list) and is_granular(schema):
        pairs = [(item, (*path, item_step(item, schema))) for item in value]
        item_schema = schema.get("items") or {}
        kept_items = ((item, child_path) for item, child_path in pairs if child_path not in dropped)
        return [remove_paths(item, item_schema, dropped, kept, child_path) for item, child_path in kept_items]
    return value
