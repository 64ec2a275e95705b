"""Reads the options of write requests and passes the writes to the `Lifecycle`."""

from __future__ import annotations

from typing import Any

from hooks.local.kubernetes.http.bodies import APPLY, JSON, MERGE, STRATEGIC
from hooks.local.kubernetes.kinds.resources import Resource
from hooks.local.kubernetes.objects import Key, Object, metadata, with_metadata
from hooks.local.kubernetes.registry import errors
from hooks.local.kubernetes.registry.apply import Application
from hooks.local.kubernetes.registry.decode import strictness_of
from hooks.local.kubernetes.registry.errors import bad_request
from hooks.local.kubernetes.registry.lifecycle import Change, Lifecycle, Options, Part
from hooks.local.kubernetes.registry.patch import json_patch, merge
from hooks.local.kubernetes.registry.strategic import strategic_merge
from hooks.local.kubernetes.registry.typed import check_types
from hooks.local.kubernetes.schema import faults


def options_of(query: dict[str, str], agent: str, body: Object | None = None) -> Options:
    """Reads the options of a write from the query, and from the DeleteOptions in `body`. Raises ApiError 400 or 422."""
    dry = query.get("dryRun") or ",".join((body or {}).get("dryRun") or [])
    if dry not in ("", "All"):
        raise bad_request(f'invalid dryRun {dry!r}: supported values: "All"')
    manager = query.get("fieldManager") or agent.split("/", maxsplit=1)[0] or "unknown"
    return Options(bool(dry), manager[:128], strictness_of(query.get("fieldValidation")), [])


def replace(life: Lifecycle, resource: Resource, key: Key, body: Object, part: Part, options: Options) -> Object:
    """Handles a PUT. A custom resource must contain the resourceVersion that it replaces."""
    _check_address(resource, key, body)
    if resource.custom and not metadata(body).get("resourceVersion"):
        fault = faults.Fault(
            "metadata.resourceVersion", "FieldValueInvalid", "Invalid value: 0: must be specified for an update"
        )
        life.get(resource, key)
        raise errors.invalid(resource, key[1], [fault])
    uid = metadata(body).get("uid")
    actual = metadata(life.get(resource, key))["uid"]
    if uid and uid != actual:
        raise errors.precondition_failed(resource, key[1], "UID", uid, actual)
    return life.update(resource, key, lambda old: body, options, part)


def _check_address(resource: Resource, key: Key, body: Any) -> None:
    meta = metadata(body) if isinstance(body, dict) else {}
    name, namespace = meta.get("name", ""), meta.get("namespace", key[0])
    if name != key[1]:
        raise bad_request(f"the name of the object ({name}) does not match the name on the URL ({key[1]})")
    if namespace != key[0]:
        raise bad_request("the namespace of the object does not match the namespace on the URL")


def patch(life: Lifecycle, resource: Resource, key: Key, kind: str, body: Any, part: Part, options: Options) -> Object:
    """Handles a PATCH, except server-side apply."""
    return life.update(resource, key, _change(resource, kind, body), options, part)


def _change(resource: Resource, kind: str, body: Any) -> Change:
    if kind == JSON:
        return lambda old: json_patch(old, body)
    if not isinstance(body, dict):
        raise bad_request("error decoding patch: a merge patch is an object")
    if kind == MERGE:
        return lambda old: _merged(old, body)
    if kind == STRATEGIC and not resource.custom:
        return lambda old: _without_version(old, strategic_merge(old, body, resource), body)
    supported = (JSON, MERGE, APPLY) if resource.custom else (JSON, MERGE, APPLY, STRATEGIC)
    raise errors.unsupported_media_type(kind, supported)


def _merged(old: Object, body: Object) -> Object:
    merged: Object = merge(old, body)
    return _without_version(old, merged, body)


def _without_version(old: Object, new: Object, body: Object) -> Object:
    """A patch without a resourceVersion applies to any version."""
    if metadata(body).get("resourceVersion"):
        return new
    return with_metadata(new, resourceVersion=metadata(old).get("resourceVersion"))


def apply(
    life: Lifecycle, resource: Resource, key: Key, body: Any, part: Part, options: Options, force: bool
) -> tuple[Object, bool]:
    """Handles server-side apply; also returns whether the object was created. Raises ApiError 409 on conflicts."""
    if not isinstance(body, dict):
        raise bad_request("error decoding patch: an apply configuration is an object")
    if metadata(body).get("managedFields"):
        raise bad_request("metadata.managedFields must be nil")
    body = with_metadata(body, name=metadata(body).get("name") or key[1], namespace=key[0] or None)
    _check_address(resource, key, body)
    check_types(resource, body)
    work = Application(resource, body, options.manager, force, part, life.now())
    if life.store.get(resource.table, key) is None and not part:
        if uid := metadata(body).get("uid"):
            why = f"uid mismatch: the provided object specified uid {uid}, and no existing object was found"
            raise errors.conflict(resource, key[1], why)
        # Any resourceVersion allows a create. Clients send "1", which no existing object has, to only create.
        return life.create(resource, key[0], with_metadata(body, resourceVersion=None), options, work.record), True
    return life.update(resource, key, work.merged, options, part, work.record), False
