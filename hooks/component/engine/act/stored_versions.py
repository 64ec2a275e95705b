"""Lets a CRD drop a stored version if its kind has no objects.

The API server refuses a CRD that lacks a version from `status.storedVersions`, and never shortens that list itself.
"""

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.model.faults import fail_if_stale
from hooks.kube.interface import ClusterClient


def is_refused_for_stored_version(failure: KubeFailure) -> bool:
    return any(cause.field.startswith("status.storedVersions") for cause in failure.causes)


async def is_kind_empty(crd: Raw, client: ClusterClient) -> bool:
    """False also if that is unknown, because the kind is not served or may not be listed."""
    try:
        resources = await client.resources(fresh=True)
        kind = resources.find(crd["spec"]["group"], crd["spec"]["names"]["kind"])
        return kind is not None and not await client.list(kind, metadata_only=True, limit=1)
    except RequestFailed:
        return False


async def forget_stored_versions(manifest: Raw, resource: ApiResource, client: ClusterClient) -> Raw | None:
    """Returns the CRD after it has forgotten the versions that the manifest lacks, or None if objects may exist."""
    if not await is_kind_empty(manifest, client):
        return None
    live = await client.get(resource, "", manifest["metadata"]["name"])
    if live is None:
        return None
    # The storage version cannot be forgotten, so the manifest's versions come first, beside the old ones.
    wanted = manifest["spec"]["versions"]
    names = [version["name"] for version in wanted]
    old = [version | {"storage": False} for version in live["spec"]["versions"] if version["name"] not in names]
    fence = {"resourceVersion": live["metadata"]["resourceVersion"]}
    change = {"metadata": fence, "spec": {"versions": [*wanted, *old]}}
    try:
        both = fail_if_stale(await client.patch(resource, live, change))
        if not await is_kind_empty(manifest, client):  # an object that was created until now may have an old version
            return None
        stored = [name for name in dig(both, "status", "storedVersions") or () if name in names]
        storage = [version["name"] for version in wanted if version.get("storage")]
        status = {"storedVersions": list(dict.fromkeys((*stored, *storage)))}
        return fail_if_stale(await client.patch_status(resource, both, status))
    except RequestFailed:
        return None
