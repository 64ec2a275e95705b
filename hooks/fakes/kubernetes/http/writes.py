"""Reads the options of write requests and passes the writes to the `Lifecycle`."""

from typing import Any

from hooks.fakes.kubernetes.http.bodies import APPLY_PATCH, JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH
from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Key, Object, metadata, with_metadata
from hooks.fakes.kubernetes.registry import errors
from hooks.fakes.kubernetes.registry.apply import ApplyOperation
from hooks.fakes.kubernetes.registry.decode import parse_strictness
from hooks.fakes.kubernetes.registry.errors import bad_request
from hooks.fakes.kubernetes.registry.lifecycle import Lifecycle, Mutation, Subresource, WriteOptions
from hooks.fakes.kubernetes.registry.patch import json_patch, merge_patch
from hooks.fakes.kubernetes.registry.strategic import strategic_merge
from hooks.fakes.kubernetes.registry.type_check import check_types
from hooks.fakes.kubernetes.schema import field_errors


def parse_options(query: dict[str, str], agent: str, body: Object | None = None) -> WriteOptions:
    """Reads the options of a write from the query, and from the DeleteOptions in `body`. Raises ApiError 400 or 422."""
    dry = query.get("dryRun") or ",".join((body or {}).get("dryRun") or [])
    if dry not in ("", "All"):
        raise bad_request(f'invalid dryRun {dry!r}: supported values: "All"')
    manager = query.get("fieldManager") or agent.split("/", maxsplit=1)[0] or "unknown"
    return WriteOptions(bool(dry), manager[:128], parse_strictness(query.get("fieldValidation")), [])


def replace(
    lifecycle: Lifecycle, resource: Resource, key: Key, body: Object, subresource: Subresource, options: WriteOptions
) -> Object:
    """Handles a PUT. A custom resource must contain the resourceVersion that it replaces."""
    _check_address(resource, key, body)
    if resource.custom and not metadata(body).get("resourceVersion"):
        error = field_errors.FieldError(
            "metadata.resourceVersion", "FieldValueInvalid", "Invalid value: 0: must be specified for an update"
        )
        lifecycle.get(resource, key)
        raise errors.invalid(resource, key[1], [error])
    uid = metadata(body).get("uid")
    actual = metadata(lifecycle.get(resource, key))["uid"]
    if uid and uid != actual:
        raise errors.precondition_failed(resource, key[1], "UID", uid, actual)
    return lifecycle.update(resource, key, lambda old: body, options, subresource)


def _check_address(resource: Resource, key: Key, body: Any) -> None:
    meta = metadata(body) if isinstance(body, dict) else {}
    name, namespace = meta.get("name", ""), meta.get("namespace", key[0])
    if name != key[1]:
        raise bad_request(f"the name of the object ({name}) does not match the name on the URL ({key[1]})")
    if namespace != key[0]:
        raise bad_request("the namespace of the object does not match the namespace on the URL")


def patch_function(resource: Resource, media_type: str, body: Any) -> Mutation:
    """Returns the change that a PATCH makes, except for server-side apply."""
    if media_type == JSON_PATCH:
        return lambda old: json_patch(old, body)
    if not isinstance(body, dict):
        raise bad_request("error decoding patch: a merge patch is an object")
    if media_type == MERGE_PATCH:
        return lambda old: merge_patch(old, body)
    if media_type == STRATEGIC_PATCH and not resource.custom:
        return lambda old: strategic_merge(old, body, resource)
    for_all_kinds = (JSON_PATCH, MERGE_PATCH, APPLY_PATCH)
    supported = for_all_kinds if resource.custom else (*for_all_kinds, STRATEGIC_PATCH)
    raise errors.unsupported_media_type(media_type, supported)


def apply(
    lifecycle: Lifecycle,
    resource: Resource,
    key: Key,
    body: Any,
    subresource: Subresource,
    options: WriteOptions,
    force: bool,
) -> tuple[Object, bool]:
    """Handles server-side apply; also returns whether the object was created. Raises ApiError 409 on conflicts."""
    if not isinstance(body, dict):
        raise bad_request("error decoding patch: an apply configuration is an object")
    if metadata(body).get("managedFields"):
        raise bad_request("metadata.managedFields must be nil")
    body = with_metadata(body, name=metadata(body).get("name") or key[1], namespace=key[0] or None)
    _check_address(resource, key, body)
    check_types(resource, body)
    applier = ApplyOperation(resource, body, options.manager, force, subresource, lifecycle.now())
    if lifecycle.store.get(resource.table, key) is None and not subresource:
        if uid := metadata(body).get("uid"):
            reason = f"uid mismatch: the provided object specified uid {uid}, and no existing object was found"
            raise errors.conflict(resource, key[1], reason)
        # Any resourceVersion allows a create. Clients send "1", which no existing object has, to only create.
        return lifecycle.create(
            resource, key[0], with_metadata(body, resourceVersion=None), options, applier.record_ownership
        ), True
    return lifecycle.update(resource, key, applier.merge_into, options, subresource, applier.record_ownership), False
