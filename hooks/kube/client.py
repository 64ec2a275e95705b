"""Reads and writes objects of any kind.

Writes return `Stale` if the live object is not the one that the caller has read, and nothing was changed then.
A request that fails raises `RequestFailed`.
"""

from __future__ import annotations

import asyncio
import builtins
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import suppress
from copy import copy
from datetime import datetime
from functools import lru_cache, partial
from typing import Any, Unpack
from urllib.parse import quote

from cachetools import LRUCache
from msgspec.json import Decoder

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, Response
from hooks.common.http.responses import MemoryAllowance
from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.kube.discovery import CACHE_TTL, Discovery
from hooks.kube.interface import ListQuery, Patch, SearchQuery, WriteResult
from hooks.kube.responses import is_not_found, json_body, to_body, to_error, to_object, to_write_result
from hooks.kube.transport import JSON, JSON_PATCH, MERGE_PATCH, KubeTransport, Observe, api_root, path_parts

PAGE = 500
SMALL_PAGE = 100
METADATA_ONLY = {"Accept": "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadata,application/json"}
METADATA_LIST = "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadataList,application/json"
APPLY_PATCH = "application/apply-patch+yaml"

SEARCH_BYTES = 16 * 2**20
"""Memory for the result of `search`. The cache has no pages, so a larger result is listed in the ordinary way."""
STATUS_BYTES = 2**21
"""Memory for the statuses that `list_with_status` keeps."""

_quote_segment = lru_cache(1024)(partial(quote, safe=":"))
_CRDS = ApiResource("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", False)

Interceptor = Callable[[ApiResource, str, str, Raw | None], Awaitable[Raw | None]]
"""Takes the kind, Namespace and name of a `get` and its result, and returns the result for the caller."""


class KubeClient:
    """Reads and writes objects of any kind. `manager` is the field manager of all writes.

    In the methods that take a path, `resource` labels the metrics.
    """

    transport_class = KubeTransport
    is_preview = False
    """It predicts what an operator would do, with the permissions of a user, who may see less than that operator."""

    def __init__(
        self,
        client: AsyncClient,
        clock: Clock,
        manager: str,
        observe: Observe | None = None,
        allowance: MemoryAllowance | None = None,
    ) -> None:
        self.transport = self.transport_class(client, clock, observe, allowance)
        self.clock = clock
        self.manager = manager
        self._own_transport = self.transport
        self._discovery = Discovery()
        self._crd_annotations: dict[str, tuple[float, dict[str, str] | KubeFailure]] = {}
        self._crd_lock = asyncio.Lock()
        self._interceptor: Interceptor | None = None
        self._statuses: LRUCache[tuple[str, str], Raw] = LRUCache(STATUS_BYTES, lambda status: len(repr(status)))

    def impersonating(self, user: str) -> KubeClient:
        """Returns a client with the permissions of this user. It shares the discovery cache with this client."""
        other = copy(self)
        other.transport = self.transport.impersonating(user)
        return other

    def as_itself(self) -> KubeClient:
        """Returns this client without impersonation."""
        other = copy(self)
        other.transport = self._own_transport
        return other

    def as_manager(self, manager: str) -> KubeClient:
        """Returns a client that writes as another field manager."""
        other = copy(self)
        other.manager = manager
        return other

    def intercepting(self, interceptor: Interceptor) -> KubeClient:
        """Returns a client that passes the result of each successful `get` through this function."""
        other = copy(self)
        other._interceptor = interceptor  # noqa: SLF001 - the same class
        return other

    def now(self) -> datetime:
        """Returns the API server's time."""
        return self.transport.time.now()

    async def request(self, method: str, path: str, **options: Any) -> Response:
        """Sends a request and returns the response with any status."""
        return await self.transport.request(method, path, **options)

    async def send(self, method: str, path: str, **options: Any) -> Response:
        """Like `request`, but a response without success is a failure too, whose `code` is the HTTP status."""
        response = await self.request(method, path, **options)
        if not response.is_success:
            raise to_error(response)
        return response

    async def read(self, path: str, parser: Decoder[Any] | None = None, **options: Any) -> Raw | None:
        """Returns the object, or None if the API server says that it does not exist. A `parser` selects its fields."""
        return to_object(await self.request("GET", path, **options), parser)

    async def write(
        self, method: str, path: str, resource: str, parser: Decoder[Any] | None = None, **options: Any
    ) -> Raw | Stale:
        """Returns the written object, or `Stale` if it is not the expected one. `resource` is its plural."""
        query = {"fieldManager": self.manager, **options.pop("query", {})}
        return to_write_result(
            await self.request(method, path, resource=resource, query=query, **options), resource, parser
        )

    async def pages(self, path: str, query: Mapping[str, str], **options: Any) -> AsyncIterator[list[Raw]]:
        """Yields the items of each page of a collection."""
        while True:
            page = json_body(await self.send("GET", path, query=query, **options))
            if "items" not in page:
                raise RequestFailed(KubeFailure("the Kubernetes API answered 200 without a list"))
            yield [item for item in page["items"] or () if isinstance(item, dict)]  # empty lists of metadata have null
            if not (token := dig(page, "metadata", "continue")):
                return
            query = {**query, "continue": str(token)}

    async def crd_annotations(self, name: str, fresh: bool = False) -> dict[str, str]:
        """Returns the values of one annotation by the names of the CRDs. They are cached as long as the served kinds.

        It does not impersonate, because few users may read CRDs. Concurrent callers share one request.
        """
        oldest = self.transport.time.monotonic() - (0 if fresh else CACHE_TTL)
        async with self._crd_lock:
            if name not in self._crd_annotations or self._crd_annotations[name][0] < oldest:
                began = self.transport.time.monotonic()
                self._crd_annotations[name] = began, await self._read_crd_annotations(name)
            found = self._crd_annotations[name][1]
        if isinstance(found, KubeFailure):
            raise RequestFailed(found)
        return found

    async def _read_crd_annotations(self, name: str) -> dict[str, str] | KubeFailure:
        """A refusal is a result too, so that it is cached."""
        try:
            crds = await self.as_itself().search(_CRDS)
        except RequestRefused as error:
            return error.failure
        values = {crd["metadata"]["name"]: (crd["metadata"].get("annotations") or {}).get(name) for crd in crds}
        return {crd: value for crd, value in values.items() if value is not None}

    async def resources(self, fresh: bool = False) -> ApiResources:
        """Returns the kinds that the API server serves. `fresh` asks it in any case."""
        return await self._discovery.resources(self.transport, fresh)

    async def version(self) -> Raw:
        """Returns the version of the API server."""
        return to_body(await self.send("GET", "/version", resource="discovery"))

    async def get(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        """Returns the live object, or None if it does not exist."""
        found = await self.read(_path(resource, namespace, name), resource=resource.plural)
        return await self._interceptor(resource, namespace, name, found) if self._interceptor else found

    async def get_cached(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        """Returns the object from the API server's cache, which is cheaper than `get`, but may be outdated."""
        path = _path(resource, namespace, name)
        return await self.read(path, resource=resource.plural, query={"resourceVersion": "0"})

    async def list(self, resource: ApiResource, **query: Unpack[ListQuery]) -> builtins.list[Raw]:
        """Returns the objects that match the query."""
        found: list[Raw] = []
        path, summary, limit = _path(resource, query.get("namespace", "")), query.get("summary"), query.get("limit")
        size = SMALL_PAGE if summary else PAGE
        params = {"limit": str(min(size, limit or size)), **_selector_params(query)}
        headers = {"Accept": METADATA_LIST} if query.get("metadata_only") else {}
        try:
            async for items in self.pages(path, params, resource=resource.plural, headers=headers):
                found += _with_kind(items, resource, summary)
                if limit is not None and len(found) >= limit:
                    break
        except RequestFailed as error:
            if error.failure.code != 400 or "fieldSelector" not in params:
                raise
            del query["fields"]  # Kubernetes 1.30 cannot select by this field
            return await self.list(resource, **query)
        return found

    async def search(self, resource: ApiResource, since: str = "0", **query: Unpack[SearchQuery]) -> builtins.list[Raw]:
        """Is like `list`, but reads the API server's cache. Without `summary`, it returns only the metadata.

        The result may be outdated, but not older than the resourceVersion `since` of an object of this kind. For an
        ordinary list, some API servers read and decode all objects from etcd, however few of them match.
        """
        path, summary = _path(resource, query.get("namespace", "")), query.get("summary")
        params = {"resourceVersion": since, "resourceVersionMatch": "NotOlderThan", **_selector_params(query)}
        limited, headers = copy(self), {} if summary else {"Accept": METADATA_LIST}
        limited.transport = self.transport.with_allowance(MemoryAllowance(SEARCH_BYTES))
        try:
            pages = limited.pages(path, params, resource=resource.plural, headers=headers)
            return [item async for items in pages for item in _with_kind(items, resource, summary)]
        except RequestFailed as error:
            if error.failure.throttled:
                raise
        return await self.list(resource, metadata_only=not summary, **query)

    async def list_with_status(self, resource: ApiResource, selector: str) -> builtins.list[Raw]:
        """Lists large objects that rarely change, with at least their metadata and status.

        They are only read whole if one has a new resourceVersion.
        """
        if self._statuses:
            found = await self.list(resource, selector=selector, metadata_only=True)
            if all(_version_key(item) in self._statuses for item in found):
                return [{"status": self._statuses[_version_key(item)], **item} for item in found]
        found = await self.list(resource, selector=selector)
        for item in found:
            with suppress(ValueError):  # it is too large to keep
                self._statuses[_version_key(item)] = item.get("status") or {}
        return found

    async def apply(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Applies the object server-side and takes over fields of other managers.

        `metadata.resourceVersion` fences the write; `ABSENT_VERSION` creates the object or gives `Stale`.
        """
        return await self._write(APPLY_PATCH, resource, obj, obj, force="true")

    async def try_apply(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Returns what `apply` would make of the object, and changes nothing."""
        return await self._write(APPLY_PATCH, resource, obj, obj, force="true", dryRun="All")

    async def create(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Creates the object. `Stale` means that it already exists. An unknown field is refused, as by `apply`."""
        return await self._post(resource, obj)

    async def try_create(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Creates the object as a dry run. The API server reports an existing object only after its other checks."""
        return await self._post(resource, obj, dryRun="All")

    async def _post(self, resource: ApiResource, obj: Raw, **extra: str) -> WriteResult:
        path = _path(resource, obj["metadata"].get("namespace", ""))
        return await self.write(
            "POST", path, resource.plural, query={"fieldValidation": "Strict", **extra}, content=obj
        )

    async def replace(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Replaces the live object, if it still has the given `metadata.resourceVersion`."""
        return await self._write(JSON, resource, obj, obj, fieldValidation="Strict")

    async def try_replace(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Returns what `replace` would make of the object, and changes nothing."""
        return await self._write(JSON, resource, obj, obj, fieldValidation="Strict", dryRun="All")

    async def try_set(self, resource: ApiResource, obj: Raw) -> WriteResult:
        """Returns the live object with the top-level fields of `obj`, after defaulting and admission. Changes nothing.

        Unlike `try_replace`, it needs only the permission to patch.
        """
        change = [{"op": "add", "path": f"/{name}", "value": value} for name, value in obj.items()]
        return await self._write(JSON_PATCH, resource, obj, change, dryRun="All")

    async def patch(self, resource: ApiResource, obj: Raw, change: Patch) -> WriteResult:
        """Changes the live object that `obj` names: by a merge patch, or by a list of JSON patch operations.

        `metadata.resourceVersion` in the merge patch, or a test of it in the JSON patch, fences the write.
        """
        media = MERGE_PATCH if isinstance(change, dict) else JSON_PATCH
        return await self._write(media, resource, obj, change)

    async def patch_status(self, resource: ApiResource, obj: Raw, status: Raw) -> WriteResult:
        """Merges these fields into the status of the live object that `obj` names."""
        return await self._write(MERGE_PATCH, resource, obj, {"status": status}, suffix="/status")

    async def try_patch(self, resource: ApiResource, obj: Raw, change: Raw) -> WriteResult:
        """Returns what a merge patch would make of the object, and changes nothing."""
        return await self._write(MERGE_PATCH, resource, obj, change, dryRun="All")

    async def try_delete(self, resource: ApiResource, obj: Raw) -> WriteResult | None:
        """Deletes the object as a dry run."""
        return await self._delete(resource, obj, dryRun=["All"])

    async def delete(self, resource: ApiResource, obj: Raw, orphan: bool = False) -> WriteResult | None:
        """Deletes exactly the object that was read: with its uid and resourceVersion.

        Returns None if it is gone, or the object if it waits for finalizers. Its dependents are deleted later, unless
        `orphan` is set.
        """
        return await self._delete(resource, obj, propagationPolicy="Orphan" if orphan else "Background")

    async def _delete(self, resource: ApiResource, obj: Raw, **extra: Any) -> WriteResult | None:
        meta = obj["metadata"]
        options = {
            "apiVersion": "v1",
            "kind": "DeleteOptions",
            "preconditions": {"uid": meta["uid"], "resourceVersion": meta["resourceVersion"]},
            **extra,
        }
        path = _path(resource, meta.get("namespace", ""), meta["name"])
        response = await self.request("DELETE", path, resource=resource.plural, content=options)
        # For some kinds, such as ServiceAccount, the response is the object although it is gone.
        is_deleted = response.is_success and "deletionTimestamp" not in json_body(response).get("metadata", {})
        if is_not_found(response) or is_deleted:
            return None
        return to_write_result(response, resource.plural)

    async def _write(
        self, media: str, resource: ApiResource, obj: Raw, content: Patch, suffix: str = "", **params: str
    ) -> WriteResult:
        """Sends a PUT if the media type is plain JSON, and else a PATCH, to the object that `obj` names."""
        method, meta = "PUT" if media == JSON else "PATCH", obj["metadata"]
        path = _path(resource, meta.get("namespace", ""), meta["name"]) + suffix
        return await self.write(method, path, resource.plural, query=params, content=content, media=media)


def _path(resource: ApiResource, namespace: str, name: str | None = None) -> str:
    """Returns the path of an object or a collection. Unlike `path_of`, it also takes the name of a Role."""
    parts = path_parts(resource.plural, namespace, name)
    if any(part in ("", ".", "..") or "/" in part for part in parts):  # such a part would lead to another path
        raise RequestFailed(KubeFailure(f"{name!r} in {namespace!r} is not a valid object name", permanent=True))
    return "/".join([api_root(resource.api_version), *map(_quote_segment, parts)])


def _selector_params(query: SearchQuery) -> dict[str, str]:
    """Leaves out the fields whose value would need escapes, such as the names of some Roles."""
    fields = query.get("fields") or {}
    tests = (f"{path}={value}" for path, value in fields.items() if set(value).isdisjoint("\\,="))
    params = {"labelSelector": query.get("selector", ""), "fieldSelector": ",".join(tests)}
    return {name: text for name, text in params.items() if text}


def _with_kind(items: list[Raw], resource: ApiResource, summary: Callable[[Raw], Raw] | None) -> list[Raw]:
    """The items of a list have neither kind nor apiVersion."""
    kind = {"apiVersion": resource.api_version, "kind": resource.kind}
    return [(summary(item) if summary else item) | kind for item in items]


def _version_key(obj: Raw) -> tuple[str, str]:
    return obj["metadata"].get("uid", ""), obj["metadata"].get("resourceVersion", "")
