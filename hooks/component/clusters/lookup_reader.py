"""Reads what templates look up, with a number of requests that does not grow with the number of objects.

Each pass repeats all lookups. If the last render had many of one kind, a list of metadata shows which of their results
are unchanged, and only the others are read again. A list of whole objects could be far larger than the results, as in a
Namespace with the Secrets of Helm releases.

The list is optional, so that an account that may only get its objects works.
"""

import json
from collections.abc import Collection, Iterable
from typing import NamedTuple

from hooks.common.json_depth import KEPT_DEPTH, is_too_deep
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.observe.live import MAX_NAMESPACE_LISTS
from hooks.kube.interface import ClusterClient

MAX_LIST_ITEMS = 2000
MAX_SINGLE_READS = 4
"""Up to this many lookups of a kind are simply repeated, because a list makes the API server scan all its objects."""
_BYTES_PER_ENTRY = 500

Found = Raw | list[Raw] | None
_Versions = frozenset[tuple[str, str]]
_Kind = tuple[str, ApiResource]
"""A kind, after the kubeconfig of its cluster as the template has given it."""
_Listing = dict[str, dict[str, Raw]]
"""The metadata of objects, by Namespace and name."""


class Lookup(NamedTuple):
    namespace: str
    name: str | None = None
    """None for a list."""
    selector: str = ""


class _Result(NamedTuple):
    versions: _Versions
    text: str
    """JSON takes far less memory than the objects do."""


LookupResults = dict[_Kind, dict[Lookup, _Result]]


def size_of(results: LookupResults) -> int:
    """Estimates the memory in bytes."""
    kept = (result for of_kind in results.values() for result in of_kind.values())
    return sum(len(result.text) + _BYTES_PER_ENTRY * (1 + len(result.versions)) for result in kept)


class LookupReader:
    """Reads for one render. `earlier` are the results of the last render of the same Component in the same cluster."""

    def __init__(self, earlier: LookupResults) -> None:
        self._earlier = earlier
        self._found: dict[_Kind, dict[Lookup, Found]] = {}
        self._listings: dict[tuple[_Kind, str], _Listing | None] = {}

    async def read(self, client: ClusterClient, kubeconfig: str, resource: ApiResource, lookup: Lookup) -> Found:
        kind = kubeconfig, resource
        earlier = self._earlier.get(kind, {}).get(lookup)
        found: Found
        if earlier and earlier.versions == await self._read_versions(client, kind, lookup):
            found = json.loads(earlier.text)
        elif lookup.name is not None:
            found = await client.get(resource, lookup.namespace, lookup.name)
        else:
            limit = MAX_LIST_ITEMS + 1
            found = await client.list(resource, selector=lookup.selector, namespace=lookup.namespace, limit=limit)
        if not client.is_preview:  # the writes of a plan have no real versions
            self._found.setdefault(kind, {})[lookup] = found
        return found

    def results(self) -> LookupResults:
        """Returns what is worth keeping for the next render, which is nothing for most templates."""
        many = {kind: of_kind for kind, of_kind in self._found.items() if len(of_kind) > MAX_SINGLE_READS}
        return {
            kind: {lookup: result for lookup, found in of_kind.items() if (result := _to_result(found))}
            for kind, of_kind in many.items()
        }

    async def _read_versions(self, client: ClusterClient, kind: _Kind, lookup: Lookup) -> _Versions | None:
        """Returns the versions of the objects that a lookup would find now, or None if no list shows them."""
        lookups = self._earlier[kind]
        is_spread = len({other.namespace for other in lookups}) > MAX_NAMESPACE_LISTS
        for scope in ("", lookup.namespace) if is_spread else (lookup.namespace,):
            if (kind, scope) not in self._listings:
                inside = [other for other in lookups if scope in ("", other.namespace)]
                self._listings[kind, scope] = await _list_metadata(client, kind[1], scope, inside)
            if (listing := self._listings[kind, scope]) is not None:
                return _select_versions(listing, lookup)
        return None


async def _list_metadata(
    client: ClusterClient, resource: ApiResource, namespace: str, lookups: Collection[Lookup]
) -> _Listing | None:
    """Lists at least the objects that these lookups can find. Returns None if that is not possible, or not worth it."""
    if len(lookups) <= MAX_SINGLE_READS:
        return None
    name, selector = _shared(lookup.name for lookup in lookups), _shared(lookup.selector for lookup in lookups)
    fields = {"metadata.name": name} if name else None
    limit = MAX_LIST_ITEMS + 1
    try:
        found = await client.list(
            resource, namespace=namespace, selector=selector, fields=fields, metadata_only=True, limit=limit
        )
    except RequestFailed:
        return None
    if len(found) > MAX_LIST_ITEMS:
        return None
    listing: _Listing = {}
    for item in found:
        listing.setdefault(item["metadata"].get("namespace", ""), {})[item["metadata"]["name"]] = item
    return listing


def _shared(texts: Iterable[str | None]) -> str:
    """Returns the text if all are the same, and else an empty one."""
    first, *others = set(texts)
    return "" if others else first or ""


def _select_versions(listing: _Listing, lookup: Lookup) -> _Versions | None:
    if lookup.name is not None:
        return _versions_of(listing.get(lookup.namespace, {}).get(lookup.name))
    in_scope = [listing.get(lookup.namespace, {})] if lookup.namespace else listing.values()
    items = (item for by_name in in_scope for item in by_name.values())
    try:
        return _versions_of([item for item in items if selector_matches(lookup.selector, item)])
    except ValueError:  # the API server knows more forms of selectors
        return None


def _versions_of(found: Found) -> _Versions | None:
    """Returns None if an object has no version, as those of some aggregated APIs."""
    objects = [found] if isinstance(found, dict) else found or []
    versions = frozenset((obj["metadata"].get("uid"), obj["metadata"].get("resourceVersion")) for obj in objects)
    return versions if all(uid and version for uid, version in versions) else None


def _to_result(found: Found) -> _Result | None:
    versions = _versions_of(found)
    if versions is None or is_too_deep(found, KEPT_DEPTH):
        return None
    return _Result(versions, json.dumps(found))
