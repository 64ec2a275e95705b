"""Reads objects of any kind for one command, each at most once. What cannot be read is not taken for absent."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from hooks.aruba.model.phases import API_VERSION
from hooks.cli.shared.cluster import at, meta
from hooks.cli.shared.hierarchy import Key, Member, component_key, member_of
from hooks.cli.shared.objects import Objects
from hooks.component.model.resources import COMPONENT
from hooks.kube.client import METADATA
from hooks.kube.objects import METADATA_LIST
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resources

SINGLY = 3
"""Objects of one collection that are read one by one. After that, the collection is listed."""
SCATTERED = 30
"""Requests for one kind in single namespaces. After that, the kind is listed in all, if the user may do so."""
_PRIVATE = (("", "Secret"), ("", "ConfigMap"))
"""The commands only ask whether these exist, so their content is never fetched."""

Listed = dict[Key, Raw] | KubeFailure | None
"""A collection; None if its kind is not served."""


class Survey(NamedTuple):
    """The objects of both operators in one namespace, or in all."""

    members: dict[Key, Member]
    """Components come first."""
    unread: dict[str, KubeFailure]
    """By the name of the kind."""
    installed: bool
    incomplete: bool
    """Something is unread, and not only because the user has the rights for just one of the operators."""

    @property
    def problems(self) -> list[str]:
        """One line for each cause. The server's text names the first of its kinds."""
        kinds: dict[str, list[str]] = {}
        for kind, failure in self.unread.items():
            kinds.setdefault("" if failure.permanent else failure.text, []).append(kind)
        return [f"{', '.join(some)}: {self.unread[some[0]].text}" for some in kinds.values()]


class Reader:
    def __init__(self, objects: Objects) -> None:
        self.objects = objects
        self._cluster = objects.cluster
        self._resources: Resources | KubeFailure | None = None
        self._lists: dict[Key, Listed] = {}
        self._singles: dict[Key, Raw | KubeFailure | None] = {}
        self._asked: Counter[Key] = Counter()
        self._related: dict[Key, dict[str, list[Raw]]] = {}
        self._surveys: dict[str, Survey] = {}

    async def survey(self, namespace: str) -> Survey:
        if namespace not in self._surveys:
            self._surveys[namespace] = await self._survey(namespace)
        return self._surveys[namespace]

    async def _survey(self, namespace: str) -> Survey:
        cloud = [Key(kind.names.kind, namespace, "") for kind in self.objects.catalog]
        operators = await asyncio.gather(
            self._operator([component_key(namespace, "")], COMPONENT.api_version), self._operator(cloud, API_VERSION)
        )
        listed = operators[0] | operators[1]
        found = (item for items in listed.values() if isinstance(items, dict) for item in items.items())
        members = {key: member_of(self.objects.catalog, key, raw) for key, raw in found}
        unread = {kind: items for kind, items in listed.items() if isinstance(items, KubeFailure)}
        used = [kinds for kinds in operators if any(isinstance(items, dict) for items in kinds.values())]
        incomplete = any(
            not (used and failure.permanent) or any(kind in kinds for kinds in used) for kind, failure in unread.items()
        )
        return Survey(members, unread, bool(used or unread), incomplete)

    async def _operator(self, collections: list[Key], version: str) -> dict[str, Listed]:
        """Lists the kinds of one operator. The API server refuses a list before it looks whether the kind exists."""
        found = await asyncio.gather(*map(self.listed, collections))
        if _all_refused(found) and await self._cluster.get(f"/apis/{version}") is None:
            return {}
        return {key.kind: items for key, items in zip(collections, found, strict=True)}

    async def listed(self, collection: Key) -> Listed:
        """Returns the objects of a kind in the key's namespace. The key has no name."""
        if collection not in self._lists:
            path = await self._path(collection)
            headers = {"Accept": METADATA_LIST} if _is_private(collection) else None
            self._asked[collection._replace(namespace="")] += 1
            items = await self._cluster.items(path, headers=headers, slim=True) if isinstance(path, str) else path
            self._lists[collection] = _by_key(collection, items) if isinstance(items, list) else items
        return self._lists[collection]

    async def get(self, key: Key) -> Raw | KubeFailure | None:
        """Returns an object, or None if it is certain not to exist."""
        if key in self._singles:
            return self._singles[key]
        collection, everywhere = key._replace(name=""), key._replace(namespace="", name="")
        self._asked[collection] += 1
        for whole, most in ((everywhere, SCATTERED), (collection, SINGLY)):
            # A list of Secrets would show the annotations of all, in which kubectl repeats the content.
            due = whole in self._lists or (self._asked[whole] > most and key.kind != "Secret")
            if due and not isinstance(items := await self.listed(whole), KubeFailure):
                return None if items is None else items.get(key)
        self._asked[everywhere] += bool(key.namespace)
        path, headers = await self._path(key) if key.name else None, METADATA if _is_private(key) else None
        found = await self._cluster.get(path, headers) if isinstance(path, str) else path
        self._singles[key] = found
        return found

    async def member(self, key: Key) -> Member | KubeFailure | None:
        """Returns an object of one of the two operators."""
        raw = await self.get(key)
        return member_of(self.objects.catalog, key, raw) if isinstance(raw, dict) else raw

    async def related(self, collection: Key, raw: Raw) -> list[Raw] | KubeFailure:
        """Returns the objects of a collection that this one owns, or the Events about it."""
        items = await self.listed(collection)
        if isinstance(items, KubeFailure):
            return items
        if collection not in self._related:
            index = self._related[collection] = {}
            for item in (items or {}).values():
                for other in (item.get("involvedObject"), *(meta(item).get("ownerReferences") or ())):
                    index.setdefault(at(other, "uid") or "", []).append(item)
        return self._related[collection].get(meta(raw).get("uid") or "none", [])

    async def _path(self, key: Key) -> str | KubeFailure | None:
        """Returns None if the kind is not served, or if no object can have this name."""
        if self.objects.knows(key):
            try:
                return self.objects.path(key)
            except ValueError:
                return None
        resources = self._resources = self._resources or await self._cluster.resources()
        if isinstance(resources, KubeFailure):
            return resources
        if (resource := resources.find(key.group, key.kind)) is None:
            unknown = KubeFailure(f"the API server cannot say now what {key.group} serves")
            return unknown if key.group in resources.unavailable else None
        root = f"/apis/{resource.api_version}" if key.group else "/api/v1"
        try:
            return path_of(root, resource.plural, key.namespace if resource.namespaced else "", key.name or None)
        except ValueError:
            return KubeFailure("this command cannot ask for such a name")


def _is_private(key: Key) -> bool:
    return (key.group, key.kind) in _PRIVATE


def _all_refused(found: Iterable[Listed]) -> bool:
    return all(isinstance(items, KubeFailure) and items.permanent for items in found)


def _by_key(collection: Key, items: list[Raw]) -> dict[Key, Raw]:
    names = [(str(meta(item).get("namespace", "")), str(meta(item).get("name", ""))) for item in items]
    keys = (collection._replace(namespace=namespace, name=name) for namespace, name in names)
    return dict(sorted(zip(keys, items, strict=True), key=lambda pair: pair[0]))
