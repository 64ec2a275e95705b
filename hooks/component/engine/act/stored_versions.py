"""Lets a CRD drop a stored version if its kind has no objects.

The API server refuses a CRD that lacks a version from `status.storedVersions`, and never shortens that list itself.
"""

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, checked
from hooks.kube.interface import ClusterClient


def is_refused_for_stored_version(result: object) -> bool:
    causes = result.causes if isinstance(result, KubeFailure) else ()
    return any(cause.field.startswith("status.storedVersions") for cause in causes)


async def is_kind_empty(crd: Raw, client: ClusterClient) -> bool:
    """False also if that is unknown, because the kind is not served or may not be listed."""
    resources = await client.resources(fresh=True)
    kind = None if isinstance(resources, KubeFailure) else resources.find(crd["spec"]["group"], _kind_of(crd))
    return kind is not None and await client.list(kind, metadata_only=True, limit=1) == []


async def forget_stored_versions(manifest: Raw, resource: ApiResource, client: ClusterClient) -> Raw | None:
    """Returns the CRD after it has forgotten the versions that the manifest lacks, or None if objects may exist."""
    if not await is_kind_empty(manifest, client):
        return None
    live = checked(await client.get(resource, "", manifest["metadata"]["name"]))
    if live is None:
        return None
    # The storage version cannot be forgotten, so the manifest's versions come first, beside the old ones.
    wanted = manifest["spec"]["versions"]
    names = [version["name"] for version in wanted]
    old = [version | {"storage": False} for version in live["spec"]["versions"] if version["name"] not in names]
    fence = {"resourceVersion": live["metadata"]["resourceVersion"]}
    change = {"metadata": fence, "spec": {"versions": [*wanted, *old]}}
    both = await client.patch(resource, live, change)
    # An object that was created until now may be stored in an old version.
    if not isinstance(both, dict) or not await is_kind_empty(manifest, client):
        return None
    stored = [name for name in dig(both, "status", "storedVersions") or () if name in names]
    storage = [version["name"] for version in wanted if version.get("storage")]
    status = {"storedVersions": list(dict.fromkeys((*stored, *storage)))}
    result = await client.patch_status(resource, both, status)
    return result if isinstance(result, dict) else None


def _kind_of(crd: Raw) -> str:
    return str(crd["spec"]["names"]["kind"])
