"""Computes the result of an update with dry runs on the API server."""

from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.decide.managed_fields import foreign_metadata, prepare_managed_fields, without_reclaimed
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.policies import UpdatePolicy
from hooks.kube.dynamic import DynamicClient, WriteResult

_NULL_ERROR = 'Invalid value: "null"'
"""Part of the API server's error for a null that the schema of a custom object does not allow."""


async def try_update(
    dependent: Dependent, live: Raw, resource: ApiResource, client: DynamicClient, deadline: Deadline
) -> WriteResult:
    """Returns the object as the operator's update would leave it, apart from its owner ID and digest."""
    if dependent.update is UpdatePolicy.REPLACE:
        return await client.try_replace(resource, build_replacement(dependent, live), deadline)
    applied = await apply_with_null_retry(client.try_apply, resource, dependent.body, deadline)
    entries = prepare_managed_fields(live, dependent)
    if entries is None or not isinstance(applied, dict):
        return applied
    return await try_removing_reclaimed(applied, entries, resource, client, deadline)


async def try_removing_reclaimed(
    applied: Raw, entries: Sequence[Raw], resource: ApiResource, client: DynamicClient, deadline: Deadline
) -> WriteResult:
    """Returns the result of an apply as it would be if the object had had these `managedFields` before."""
    pruned = without_reclaimed(applied, entries)
    if pruned == applied:
        return applied
    # The API server sets its defaults again, and checks what is left.
    checked = await client.try_set(resource, {name: pruned.get(name) for name in applied}, deadline)
    return {name: checked[name] for name in applied if name in checked} if isinstance(checked, dict) else checked


def build_replacement(dependent: Dependent, live: Raw) -> Raw:
    """Returns the manifest for a PUT of this version. It keeps finalizers, and others' protections and instructions."""
    body, meta = dependent.body, dependent.body["metadata"]
    live_meta = {
        "resourceVersion": live["metadata"]["resourceVersion"],
        "uid": live["metadata"]["uid"],  # otherwise a PUT creates some kinds, such as Role, if the object is gone
        "finalizers": sorted({*(live["metadata"].get("finalizers") or ()), *(meta.get("finalizers") or ())}),
        **{
            part: foreign_metadata(live, part, dependent.instructions) | meta[part]
            for part in ("labels", "annotations")
        },
    }
    return {**body, "metadata": meta | live_meta}


async def apply_with_null_retry(
    apply: Callable[[ApiResource, Raw, Deadline], Awaitable[WriteResult]],
    resource: ApiResource,
    body: Raw,
    deadline: Deadline,
) -> WriteResult:
    """Applies the manifest, and if the API server refuses a null in it, applies it again without null fields.

    A create drops such nulls, but server-side apply does not. Many charts render them for empty values.
    """
    result = await apply(resource, body, deadline)
    refuses_null = isinstance(result, KubeFailure) and _NULL_ERROR in result.server_message
    if refuses_null and (cleaned := _without_nulls(body)) != body:
        return await apply(resource, cleaned, deadline)
    return result


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(member) for name, member in value.items() if member is not None}
    return [_without_nulls(member) for member in value] if isinstance(value, list) else value
