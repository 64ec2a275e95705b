"""Fenced patches of the object that a pass is about, and the check that the webhook call shows its live version."""

from typing import NamedTuple

from hooks.common.kube_types.objects import Changes, Raw
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.requests import Parent


class SchemaChanged(NamedTuple):
    """The webhook call shows the live version, but read under an older schema of the CRD. Nothing was done.

    A changed schema prunes or defaults fields without a new resourceVersion, so no watch reports it.
    """

    raw: Raw
    """The object as it is now."""


async def patch_metadata(
    kube: KubePort,
    plural: str,
    parent: Parent,
    annotations: Changes,
    labels: Changes,
    resource_version: str | None = None,
) -> Raw | Stale:
    """Merges annotations and labels, fenced by the UID and the version in the webhook call or a later response."""
    version = resource_version or parent.metadata.resourceVersion
    if not version:
        return Stale("the webhook call has no resourceVersion, so the object cannot be written safely")
    target = parent.metadata.fenced(plural)._replace(resource_version=version)
    return await kube.patch_metadata(target, annotations, labels)


async def patch_if_fresh(
    kube: KubePort, plural: str, parent: Parent, annotations: Changes, labels: Changes
) -> Raw | Stale | SchemaChanged:
    """Combines `check_fresh` with `compare_content` and `patch_metadata`, usually in one request."""
    meta = {name: value or None for name, value in parent.metadata.model_dump(mode="json").items()}
    expected = {"metadata": meta, "spec": parent.spec, "status": parent.status}
    merged = {
        name: {key: value for key, value in {**(meta[name] or {}), **changes}.items() if value is not None}
        for name, changes in (("annotations", annotations), ("labels", labels))
        if changes
    }
    return (
        await kube.patch_if_equal(plural, expected, merged)
        or await check_fresh(kube, plural, parent, compare_content=True)
        or await patch_metadata(kube, plural, parent, annotations, labels)
    )


async def check_fresh(
    kube: KubePort, plural: str, parent: Parent, compare_content: bool = False
) -> Stale | SchemaChanged | None:
    """Reads the live object and rejects the webhook call if it shows another version.

    `compare_content`: also compares the content, so that a forged call cannot cause a write.
    """
    meta = parent.metadata
    raw = await kube.get_object(plural, meta.namespace or "", meta.name)
    live = (raw or {}).get("metadata", {})
    if live.get("uid") != meta.uid or bool(live.get("deletionTimestamp")) != meta.deleting:
        return Stale("the object was replaced, or its deletion has just started")
    if live.get("resourceVersion") != meta.resourceVersion:
        return Stale("the object has changed since the webhook call")
    return _compare(raw or {}, parent) if compare_content else None


def _compare(raw: Raw, parent: Parent) -> Stale | SchemaChanged | None:
    """Compares two objects of the same version. If all common fields are equal, only the schema changed."""
    live = Parent.model_validate(raw)
    if live.metadata.model_dump() == parent.metadata.model_dump():  # without managedFields, which a call abridges
        current, received = (live.spec, live.status or {}), (parent.spec, parent.status or {})
        if current == received:
            return None
        if _agree_on_common_fields(current, received):
            return SchemaChanged(raw)
    return Stale("the live object differs from the object in the webhook call")


def _agree_on_common_fields(left: object, right: object) -> bool:
    """Whether both have the same values in all fields that both have."""
    if isinstance(left, dict) and isinstance(right, dict):
        return all(_agree_on_common_fields(left[name], right[name]) for name in left.keys() & right.keys())
    if isinstance(left, (list, tuple)) and isinstance(right, (list, tuple)):
        return len(left) == len(right) and all(map(_agree_on_common_fields, left, right))
    return left == right
