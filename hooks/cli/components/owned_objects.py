"""Reads the metadata of the objects that Components own, with their `managedFields`, in few requests."""

from collections import Counter
from collections.abc import Mapping
from functools import partial

from hooks.cli.connection.cluster import CommandClient, meta, path_if_served
from hooks.cli.objects.cached_reader import MAX_NAMESPACED_REQUESTS
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.model.names import OWNER_ID
from hooks.kube.answers import Answers
from hooks.kube.client import METADATA_LIST, METADATA_ONLY

MAX_GETS_WITHOUT_LIST = 10
"""Objects of one kind that are read one by one, if the user may not list the kind."""


class OwnedObjectReader:
    """Lists each kind once for each Namespace, by the owner label. Its results are not renewed."""

    def __init__(self, cluster: CommandClient) -> None:
        self._cluster = cluster
        self._resources: Answers[ApiResources] = Answers()
        self._lists: Answers[dict[tuple[str, str], Raw]] = Answers()
        self._list_counts: Counter[tuple[str, str]] = Counter()
        self._get_counts: Counter[tuple[str, str]] = Counter()

    async def read_metadata(self, key: Key, version: str) -> Raw | None:
        """Returns an object that has at least its metadata, or None if it is certain not to exist."""
        kind = key.group, key.kind
        is_frequent = self._list_counts[kind] >= MAX_NAMESPACED_REQUESTS
        listed = await if_readable(self._list(key, version, "")) if is_frequent else None
        try:
            if listed is None:
                listed = await self._list(key, version, key.namespace)
        except RequestFailed as error:
            self._get_counts[kind] += 1
            if not error.failure.permanent or self._get_counts[kind] > MAX_GETS_WITHOUT_LIST:
                raise
        if listed and (found := listed.get((key.namespace, key.name))):
            return found
        return await self.read(key, version, METADATA_ONLY)  # the object may only have lost the label

    async def read(self, key: Key, version: str, headers: Mapping[str, str] | None = None) -> Raw | None:
        """Returns the object, by default as a whole."""
        path = await self._path(key, version, key.namespace, key.name)
        return await self._cluster.get_path(path, headers) if path else None

    async def list_kind(self, kind: tuple[str, str], namespace: str) -> list[Raw] | None:
        """Returns the whole objects of a group and kind, with any owner, or None if they cannot be read."""
        path = await if_readable(self._path(Key(*kind, namespace, ""), "", namespace))
        found = await if_readable(self._cluster.list_items(path)) if path else None
        typed = {"apiVersion": f"{kind[0]}/v1".lstrip("/"), "kind": kind[1]}
        return None if found is None else [typed | raw for raw in found]

    async def served_kinds(self) -> list[ApiResource]:
        """Returns the kinds of the cluster, or none if discovery fails."""
        return list(await if_readable(self._discover()) or ())

    async def _discover(self) -> ApiResources:
        return await self._resources.get("kinds", partial(self._cluster.resources, fresh=True))

    async def _list(self, key: Key, version: str, namespace: str) -> dict[tuple[str, str], Raw]:
        path = await self._path(key, version, namespace)
        return await self._lists.get(path, partial(self._list_path, key, path)) if path else {}

    async def _list_path(self, key: Key, path: str) -> dict[tuple[str, str], Raw]:
        self._list_counts[key.group, key.kind] += 1
        found = await self._cluster.list_items(path, OWNER_ID, {"Accept": METADATA_LIST})
        return {(meta(raw).get("namespace", ""), meta(raw)["name"]): raw for raw in found or ()}

    async def _path(self, key: Key, version: str, namespace: str, name: str | None = None) -> str | None:
        """Returns None if the kind is not served."""
        resources = await self._discover()
        resource = resources.find_any_version(key.group, key.kind, version)
        return path_if_served(resources, key.group, resource, namespace, name)
