"""Creates, updates and deletes objects. Only this module writes to the store.

It follows the generic registry of the Kubernetes API server: which fields a write can change, when the generation
grows, when versions conflict, and when an update is a no-op.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Literal
from uuid import UUID

from hooks.common.clock import Clock, Random
from hooks.common.times import format_time
from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Key, Object, finalizers, is_terminating, metadata, with_metadata
from hooks.fakes.kubernetes.registry import errors
from hooks.fakes.kubernetes.registry.decode import Strictness, decode
from hooks.fakes.kubernetes.registry.managed_fields import record_update
from hooks.fakes.kubernetes.registry.object_meta import (
    validate_metadata,
    validate_metadata_update,
    validate_object_name,
)
from hooks.fakes.kubernetes.registry.store import Store
from hooks.fakes.kubernetes.schema import field_errors

FOREGROUND = "foregroundDeletion"
ORPHAN = "orphan"


Subresource = Literal["", "status", "scale"]
_NAME_ALPHABET = "bcdfghjklmnpqrstvwxz2456789"


@dataclass(frozen=True, slots=True)
class WriteOptions:
    """The options of a write; `warnings` collects messages for the client."""

    dry_run: bool = False
    manager: str = "unknown"
    strictness: Strictness = "Ignore"
    warnings: list[str] = field(default_factory=list)
    admit: Callable[[Resource, Object], None] | None = None
    """Receives the object before it is stored, and raises ApiError to refuse it."""


Mutation = Callable[[Object], Object]
"""Returns the new object for the current one."""
OwnershipRecorder = Callable[[Object, Object | None], Object]
"""Adds `managedFields` to the new object; receives the new and the old one."""
WarningPolicy = Callable[[Object, Object | None], Iterable[str]]
"""Returns warnings for the client, as an admission policy does; receives the new and the old object."""


class Lifecycle:
    """Performs all writes of one API."""

    def __init__(self, store: Store, clock: Clock, rng: Random, warn: WarningPolicy | None = None) -> None:
        self._warn: WarningPolicy = warn or (lambda new, old: ())
        self.store = store
        self._clock = clock
        self._rng = rng

    def now(self) -> str:
        return format_time(self._clock.now())

    def get(self, resource: Resource, key: Key) -> Object:
        """Returns the stored object. Raises ApiError 404."""
        found = self.store.get(resource.table, key)
        if found is None:
            raise errors.not_found(resource, key[1])
        return found

    # creating

    def create(
        self,
        resource: Resource,
        namespace: str,
        body: Object,
        options: WriteOptions,
        record: OwnershipRecorder | None = None,
    ) -> Object:
        """Stores a new object. Raises ApiError 400, 403 or 404 (Namespace terminating or missing), 409, 422."""
        if resource.status:
            body = {name: value for name, value in body.items() if name != "status"}
        new = decode(resource, body, options.strictness, options.warnings, record is not None)
        new = self._with_server_fields(resource, namespace, new)
        new = resource.prepare(new) if resource.prepare else new
        name = metadata(new).get("name", "")
        if namespace:
            self._check_namespace(resource, namespace, name)
        name_problems = validate_object_name(resource.group, resource.kind, name)
        if problems := [*name_problems, *validate_metadata(new), *self._validate(resource, new)]:
            raise errors.invalid(resource, name, problems)
        if self.store.get(resource.table, (namespace, name)) is not None:
            raise errors.already_exists(resource, name)
        options.warnings.extend(self._warn(new, None))
        new = record(new, None) if record else record_update(resource, new, None, options.manager, "", self.now())
        return self._write(resource, new, options)

    def _with_server_fields(self, resource: Resource, namespace: str, new: Object) -> Object:
        meta = metadata(new)
        if meta.get("resourceVersion"):
            raise errors.bad_request("resourceVersion should not be set on objects to be created")
        if meta.get("namespace", namespace) != namespace:
            raise errors.bad_request("the namespace of the object does not match the namespace on the URL")
        prefix = meta.get("generateName")
        name = meta.get("name") or (prefix and prefix[:58] + "".join(self._rng.choices(_NAME_ALPHABET, k=5)))
        return with_metadata(
            new,
            name=name or None,
            namespace=namespace or None,
            uid=str(UUID(int=self._rng.getrandbits(128), version=4)),
            creationTimestamp=self.now(),
            generation=1 if resource.generations else None,
            deletionTimestamp=None,
            deletionGracePeriodSeconds=None,
        )

    def _check_namespace(self, resource: Resource, namespace: str, name: str) -> None:
        found = self.store.get("namespaces", ("", namespace))
        if found is None:
            raise errors.missing_namespace(namespace)
        if is_terminating(found):
            raise errors.terminating(resource, name, namespace)

    # changing

    def update(
        self,
        resource: Resource,
        key: Key,
        change: Mutation,
        options: WriteOptions,
        subresource: Subresource = "",
        record: OwnershipRecorder | None = None,
    ) -> Object:
        """Stores the result of `change`. Raises ApiError 400, 404, 409 or 422."""
        old = self.get(resource, key)
        changed = change(resource.from_storage(old))
        new = decode(resource, changed, options.strictness, options.warnings, record is not None)
        if metadata(new).get("resourceVersion") not in (None, metadata(old)["resourceVersion"]):
            raise errors.modified(resource, key[1])
        old = resource.from_storage(old)
        new = _limit_to_subresource(resource, _restore_server_fields(new, old), old, subresource)
        problems = [*validate_metadata_update(new, old), *validate_metadata(new), *self._validate(resource, new, old)]
        if problems:
            raise errors.invalid(resource, key[1], problems)
        options.warnings.extend(self._warn(new, old))
        manager = options.manager
        new = record(new, old) if record else record_update(resource, new, old, manager, subresource, self.now())
        return self._replace(resource, new, old, options)

    def _validate(self, resource: Resource, new: Object, old: Object | None = None) -> list[field_errors.FieldError]:
        errors = [
            error for error in resource.schema.validate(new, old) if resource.custom or not _repeats_variable(error)
        ]
        return errors or list(resource.check(new, old) if resource.check else ())

    def _replace(self, resource: Resource, new: Object, old: Object, options: WriteOptions) -> Object:
        if is_terminating(new) and not has_finalizers(new):
            return self._remove(resource, resource.write(new) if resource.write else new, options)
        return old if new == old else self._write(resource, new, options)

    def _write(self, resource: Resource, new: Object, options: WriteOptions) -> Object:
        if options.admit:
            options.admit(resource, new)
        if options.dry_run:
            return new
        stored = self.store.put(resource.table, resource.write(new) if resource.write else new)
        return resource.from_storage(stored)

    # deleting

    def delete(
        self, resource: Resource, key: Key, options: WriteOptions, preconditions: Object, finalizer: str = ""
    ) -> tuple[Object, bool]:
        """Deletes an object, or marks it if it has finalizers. Returns the object and whether it is gone.

        `finalizer` is added for the garbage collector. Raises ApiError 404 or 409.
        """
        old = self.get(resource, key)
        if key[1] in resource.protected:
            raise errors.forbidden(resource, key[1], f"this {resource.singular} may not be deleted")
        self._check_preconditions(resource, old, preconditions)
        added = [name for name in (resource.cleanup_finalizer, finalizer) if name and not is_terminating(old)]
        updated = with_metadata(old, finalizers=list(dict.fromkeys([*finalizers(old), *added])) or None)
        if not has_finalizers(updated):
            return self._remove(resource, old, options), True
        result = resource.from_storage(old) if is_terminating(old) else self._mark_deleted(resource, updated, options)
        return result, False

    def _mark_deleted(self, resource: Resource, obj: Object, options: WriteOptions) -> Object:
        generation = metadata(obj).get("generation")
        incremented = generation + 1 if generation else None
        marked = with_metadata(obj, deletionTimestamp=self.now(), deletionGracePeriodSeconds=0, generation=incremented)
        return resource.from_storage(marked if options.dry_run else self.store.put(resource.table, marked))

    def _check_preconditions(self, resource: Resource, old: Object, expected: Object) -> None:
        meta = metadata(old)
        for name, label in (("uid", "UID"), ("resourceVersion", "ResourceVersion")):
            if expected.get(name) not in (None, meta[name]):
                raise errors.precondition_failed(resource, meta["name"], label, expected[name], meta[name])

    def _remove(self, resource: Resource, obj: Object, options: WriteOptions) -> Object:
        return resource.from_storage(obj if options.dry_run else self.store.remove(resource.table, obj))


def has_finalizers(obj: Object) -> bool:
    """Whether the object has finalizers. Namespaces also have some in their spec."""
    if finalizers(obj):
        return True
    return obj.get("kind") == "Namespace" and bool((obj.get("spec") or {}).get("finalizers"))


def _restore_server_fields(new: Object, old: Object) -> Object:
    """Restores the metadata that only the server sets, and identifying fields that the client omitted."""
    before, after = metadata(old), metadata(new)
    identity = {name: after.get(name) or before.get(name) for name in ("name", "namespace", "uid")}
    deletion_fields = ("deletionTimestamp", "deletionGracePeriodSeconds")
    server_set = ("resourceVersion", "generation", "creationTimestamp", *deletion_fields)
    return with_metadata(new, **identity, **{name: before.get(name) for name in server_set})


def _limit_to_subresource(resource: Resource, new: Object, old: Object, subresource: Subresource) -> Object:
    """Keeps only the changes that this write may make, and updates the generation."""
    if subresource == "status":
        result = {name: value for name, value in old.items() if name != "status"}
        if "status" in new:
            result["status"] = new["status"]
        return with_metadata(result, managedFields=metadata(new).get("managedFields"))
    if resource.status:
        new = {name: value for name, value in new.items() if name != "status"}
        if "status" in old:
            new["status"] = old["status"]
    if old.get("kind") == "Namespace":  # its spec has only the finalizer that waits for its contents
        new = {**new, "spec": old["spec"]}
    if resource.generations and _starts_generation(resource, new, old):
        new = with_metadata(new, generation=metadata(old).get("generation", 0) + 1)
    return new


def _starts_generation(resource: Resource, new: Object, old: Object) -> bool:
    """A default that the CRD has gained is no change, because the API server adds defaults when it reads an object."""
    fields = _generation_fields(resource, new)
    if fields == _generation_fields(resource, old):
        return False
    return fields != _generation_fields(resource, resource.schema.apply_defaults(old, applied=False))


def _generation_fields(resource: Resource, obj: Object) -> Object:
    """Returns the fields whose changes raise the generation."""
    uncounted = {"apiVersion", "kind", "metadata", *(["status"] if resource.status else [])}
    return {name: value for name, value in obj.items() if name not in uncounted}


def _repeats_variable(error: field_errors.FieldError) -> bool:
    """A container may have two environment variables with the same name. Only server-side apply refuses that."""
    return error.reason == "FieldValueDuplicate" and error.field.rpartition("[")[0].endswith(".env")
