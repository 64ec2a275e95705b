"""Reads the metadata of the objects that Components own, with their `managedFields`, in few requests."""

from collections import Counter

from hooks.cli.connection.cluster import CommandClient, meta, path_if_served
from hooks.cli.objects.cached_reader import MAX_NAMESPACED_REQUESTS
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.model.names import OWNER_ID
from hooks.kube.rest import METADATA_LIST, METADATA_ONLY

MAX_GETS_WITHOUT_LIST = 10
"""Objects of one kind that are read one by one, if the user may not list the kind."""


class OwnedObjectReader:
    """Lists each kind once for each Namespace, by the owner label. Its results are not renewed."""

    def __init__(self, cluster: CommandClient) -> None:
        self._cluster = cluster
        self._resources: ApiResources | KubeFailure | None = None
        self._lists: dict[str, dict[tuple[str, str], Raw] | KubeFailure] = {}
        self._list_counts: Counter[tuple[str, str]] = Counter()
        self._get_counts: Counter[tuple[str, str]] = Counter()

    async def read_metadata(self, key: Key, version: str) -> Raw | KubeFailure | None:
        """Returns an object that has at least its metadata, or None if it is certain not to exist."""
        kind = key.group, key.kind
        listed = await self._list(key, version, "") if self._list_counts[kind] >= MAX_NAMESPACED_REQUESTS else None
        if not isinstance(listed, dict):
            listed = await self._list(key, version, key.namespace)
        if isinstance(listed, KubeFailure):
            self._get_counts[kind] += 1
            if not listed.permanent or self._get_counts[kind] > MAX_GETS_WITHOUT_LIST:
                return listed
        elif found := listed.get((key.namespace, key.name)):
            return found
        path = await self._path(key, version, key.namespace, key.name)  # the object may only have lost the label
        return await self._cluster.get_path(path, METADATA_ONLY) if isinstance(path, str) else path

    async def read(self, key: Key, version: str) -> Raw | KubeFailure | None:
        """Returns the whole object."""
        path = await self._path(key, version, key.namespace, key.name)
        return await self._cluster.get_path(path) if isinstance(path, str) else path

    async def list_kind(self, kind: tuple[str, str], namespace: str) -> list[Raw] | None:
        """Returns the whole objects of a group and kind, with any owner, or None if they cannot be read."""
        path = await self._path(Key(*kind, namespace, ""), "", namespace)
        found = await self._cluster.list_items(path) if isinstance(path, str) else None
        typed = {"apiVersion": f"{kind[0]}/v1".lstrip("/"), "kind": kind[1]}
        return [typed | raw for raw in found] if isinstance(found, list) else None

    async def served_kinds(self) -> list[ApiResource]:
        """Returns the kinds of the cluster, or none if discovery fails."""
        resources = await self._discover()
        return [] if isinstance(resources, KubeFailure) else list(resources)

    async def _discover(self) -> ApiResources | KubeFailure:
        self._resources = self._resources or await self._cluster.resources(fresh=True)
        return self._resources

    async def _list(self, key: Key, version: str, namespace: str) -> dict[tuple[str, str], Raw] | KubeFailure:
        path = await self._path(key, version, namespace)
        if not isinstance(path, str):
            return path or {}
        if path not in self._lists:
            self._list_counts[key.group, key.kind] += 1
            found = await self._cluster.list_items(path, OWNER_ID, {"Accept": METADATA_LIST})
            if isinstance(found, KubeFailure):
                self._lists[path] = found
            else:
                self._lists[path] = {(meta(raw).get("namespace", ""), meta(raw)["name"]): raw for raw in found or ()}
        return self._lists[path]

    async def _path(self, key: Key, version: str, namespace: str, name: str | None = None) -> str | KubeFailure | None:
        """Returns None if the kind is not served."""
        resources = await self._discover()
        if isinstance(resources, KubeFailure):
            return resources
        resource = resources.find_any_version(key.group, key.kind, version)
        return path_if_served(resources, key.group, resource, namespace, name)
