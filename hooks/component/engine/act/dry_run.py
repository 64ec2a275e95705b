"""Computes the result of an update with dry runs on the API server."""

from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.parsing.documents import merge_values
from hooks.component.engine.decide.fields.managed_fields import (
    REMOVED_VERSION_ERROR,
    foreign_metadata,
    is_own_entry,
    prepare_managed_fields,
    without_reclaimed,
)
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.policies import UpdatePolicy
from hooks.kube.interface import ClusterClient, WriteResult

_NULL_ERROR = 'Invalid value: "null"'
"""Part of the API server's error for a null that the schema of a custom object does not allow."""


async def try_update(dependent: Dependent, live: Raw, resource: ApiResource, client: ClusterClient) -> WriteResult:
    """Returns the object as the operator's update would leave it, apart from its owner ID and digest."""
    if dependent.update is UpdatePolicy.REPLACE:
        return await client.try_replace(resource, build_replacement(dependent, live))
    entries = prepare_managed_fields(live, dependent)
    try:
        applied = await apply_with_null_retry(client.try_apply, resource, dependent.body)
    except RequestFailed as error:
        if not has_removed_version(error.failure):
            raise
        return await _try_merging(dependent, live, entries or live["metadata"]["managedFields"], resource, client)
    if entries is None or not isinstance(applied, dict):
        return applied
    return await try_removing_reclaimed(applied, entries, resource, client)


async def _try_merging(
    dependent: Dependent, live: Raw, entries: Sequence[Raw], resource: ApiResource, client: ClusterClient
) -> WriteResult:
    """Predicts an apply that the API server refuses until a write has corrected the versions in `managedFields`.

    It has checked the manifest's fields by then. Lists are replaced here, so what others have added to a list of the
    manifest shows as a change, although the apply would keep it.
    """
    of_others = without_reclaimed(live, [entry for entry in entries if not is_own_entry(entry)])
    merged = merge_values(of_others, _without_nulls(dependent.body))
    return await client.try_set(resource, dict.fromkeys(live) | merged)


def has_removed_version(failure: KubeFailure) -> bool:
    """Says whether an apply has failed because `managedFields` names a version that the CRD no longer has."""
    return REMOVED_VERSION_ERROR in failure.server_message


async def try_removing_reclaimed(
    applied: Raw, entries: Sequence[Raw], resource: ApiResource, client: ClusterClient
) -> WriteResult:
    """Returns the result of an apply as it would be if the object had had these `managedFields` before."""
    pruned = without_reclaimed(applied, entries)
    if pruned == applied:
        return applied
    # The API server sets its defaults again, and checks what is left.
    checked = await client.try_set(resource, {name: pruned.get(name) for name in applied})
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
    apply: Callable[[ApiResource, Raw], Awaitable[WriteResult]], resource: ApiResource, body: Raw
) -> WriteResult:
    """Applies the manifest, and if the API server refuses a null in it, applies it again without null fields.

    A create drops such nulls, but server-side apply does not. Many charts render them for empty values.
    """
    try:
        return await apply(resource, body)
    except RequestFailed as error:
        if _NULL_ERROR in error.failure.server_message and (cleaned := _without_nulls(body)) != body:
            return await apply(resource, cleaned)
        raise


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(member) for name, member in value.items() if member is not None}
    return [_without_nulls(member) for member in value] if isinstance(value, list) else value
