"""Reads objects of any kind for one command, each at most once. A failed read raises again, and is not repeated."""

import asyncio
from collections import Counter
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.cli.connection.cluster import is_absent, meta, path_if_served
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView, parse_object
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.model.keys import component_key
from hooks.component.model.resources import COMPONENT
from hooks.kube.answers import Answers
from hooks.kube.client import METADATA_LIST, METADATA_ONLY

MAX_SINGLE_GETS = 3
"""Objects of one collection that are read one by one. After that, the collection is listed."""
MAX_NAMESPACED_REQUESTS = 30
"""Requests for one kind in single namespaces. After that, the kind is listed in all, if the user may do so."""
_METADATA_ONLY_KINDS = (("", "Secret"), ("", "ConfigMap"))
"""The commands only ask whether these exist, so their content is never fetched."""

ListResult = dict[Key, Raw] | KubeFailure | None
"""A collection; None if its kind is not served."""


class ObjectListing(NamedTuple):
    """The objects of both operators in one namespace, or in all."""

    by_key: dict[Key, ObjectView]
    """Components come first."""
    failures: dict[str, KubeFailure]
    """The failed lists, by the name of the kind."""
    installed: bool
    incomplete: bool
    """Whether a list failed, other than because the user has permission for only one of the operators."""

    @property
    def problems(self) -> list[str]:
        """One line for each cause. The server's text names the first of its kinds."""
        kinds: dict[str, list[str]] = {}
        for kind, failure in self.failures.items():
            kinds.setdefault("" if failure.permanent else failure.text, []).append(kind)
        return [f"{', '.join(names)}: {self.failures[names[0]].text}" for names in kinds.values()]


class CachedReader:
    def __init__(self, objects: ObjectClient) -> None:
        self.objects = objects
        self._cluster = objects.cluster
        self._resources: Answers[ApiResources] = Answers()
        self._lists: Answers[dict[Key, Raw] | None] = Answers()
        self._gets: Answers[Raw | None] = Answers()
        self._request_counts: Counter[Key] = Counter()
        self._related: dict[Key, dict[str, list[Raw]]] = {}
        self._listings: dict[str, ObjectListing] = {}

    async def list_all(self, namespace: str) -> ObjectListing:
        if namespace in self._listings:
            return self._listings[namespace]
        cloud = [cloud_key(kind.names.kind, namespace, "") for kind in self.objects.catalog]
        if has_schedules(self.objects.catalog):
            cloud.append(cloud_key(SCHEDULE.kind, namespace, ""))
        components = self._list_operator([component_key(namespace, "")], COMPONENT.api_version)
        operators = await asyncio.gather(components, self._list_operator(cloud, API_VERSION))
        listed = operators[0] | operators[1]
        found = (item for items in listed.values() if isinstance(items, dict) for item in items.items())
        views = {key: parse_object(self.objects.catalog, key, raw) for key, raw in found}
        failures = {kind: items for kind, items in listed.items() if isinstance(items, KubeFailure)}
        readable = [kinds for kinds in operators if any(isinstance(items, dict) for items in kinds.values())]
        incomplete = any(
            not (readable and failure.permanent) or any(kind in kinds for kinds in readable)
            for kind, failure in failures.items()
        )
        self._listings[namespace] = ObjectListing(views, failures, bool(readable or failures), incomplete)
        return self._listings[namespace]

    async def _list_operator(self, collections: list[Key], version: str) -> dict[str, ListResult]:
        """Lists the kinds of one operator. Checks a 403 against discovery, because it can mean that no CRD exists."""
        found = await asyncio.gather(*map(self._list_kind, collections))
        is_forbidden = all(isinstance(items, KubeFailure) and items.permanent for items in found)
        if is_forbidden and await is_absent(self._cluster.get_path(f"/apis/{version}")):
            return {}
        return {key.kind: items for key, items in zip(collections, found, strict=True)}

    async def _list_kind(self, collection: Key) -> ListResult:
        try:
            return await self.list_collection(collection)
        except RequestFailed as error:
            return error.failure

    async def list_collection(self, collection: Key) -> dict[Key, Raw] | None:
        """Returns the objects of a kind in the key's namespace, or None if it is not served. The key has no name."""
        return await self._lists.get(collection, partial(self._list, collection))

    async def _list(self, collection: Key) -> dict[Key, Raw] | None:
        self._request_counts[collection._replace(namespace="")] += 1
        path = await self._resolve_path(collection)
        headers = {"Accept": METADATA_LIST} if _is_metadata_only(collection) else None
        items = await self._cluster.list_items(path, headers=headers, slim=True) if path else None
        return None if items is None else _by_key(collection, items)

    async def get(self, key: Key) -> Raw | None:
        """Returns an object, or None if it is certain not to exist."""
        return await self._gets.get(key, partial(self._get, key))

    async def _get(self, key: Key) -> Raw | None:
        collection, everywhere = key._replace(name=""), key._replace(namespace="", name="")
        self._request_counts[collection] += 1
        for scope, limit in ((everywhere, MAX_NAMESPACED_REQUESTS), (collection, MAX_SINGLE_GETS)):
            # A list of Secrets would show the annotations of all, in which kubectl repeats the content.
            if scope in self._lists or (self._request_counts[scope] > limit and key.kind != "Secret"):
                with suppress(RequestFailed):
                    return (await self.list_collection(scope) or {}).get(key)
        self._request_counts[everywhere] += bool(key.namespace)
        path = await self._resolve_path(key) if key.name else None
        headers = METADATA_ONLY if _is_metadata_only(key) else None
        return await self._cluster.get_path(path, headers) if path else None

    async def get_view(self, key: Key) -> ObjectView | None:
        """Returns an object of one of the two operators."""
        raw = await self.get(key)
        return None if raw is None else parse_object(self.objects.catalog, key, raw)

    async def list_related(self, collection: Key, raw: Raw) -> list[Raw]:
        """Returns the objects of a collection that this one owns, or the Events about it."""
        items = await self.list_collection(collection)
        if collection not in self._related:
            index = self._related[collection] = {}
            for item in (items or {}).values():
                for other in (item.get("involvedObject"), *(meta(item).get("ownerReferences") or ())):
                    index.setdefault(dig(other, "uid") or "", []).append(item)
        return self._related[collection].get(meta(raw).get("uid") or "none", [])

    async def _resolve_path(self, key: Key) -> str | None:
        """Returns None if the kind is not served, or if no object can have this name."""
        if self.objects.supports(key):
            try:
                return self.objects.path(key)
            except ValueError:
                return None
        resources = await self._resources.get("kinds", partial(self._cluster.resources, fresh=True))
        resource = resources.find(key.group, key.kind)
        namespace = key.namespace if resource and resource.namespaced else ""
        return path_if_served(resources, key.group, resource, namespace, key.name or None)


def _is_metadata_only(key: Key) -> bool:
    return (key.group, key.kind) in _METADATA_ONLY_KINDS


def _by_key(collection: Key, items: list[Raw]) -> dict[Key, Raw]:
    names = [(str(meta(item).get("namespace", "")), str(meta(item).get("name", ""))) for item in items]
    keys = (collection._replace(namespace=namespace, name=name) for namespace, name in names)
    return dict(sorted(zip(keys, items, strict=True), key=lambda pair: pair[0]))
