"""The client for the Kubernetes API: JSON over HTTP."""

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from typing import Any, TypeAlias

import msgspec
from pydantic_core import to_json

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError, Response, Timeout
from hooks.fakes.metacontroller.errors import ApiError

Object: TypeAlias = dict[str, Any]

_HEADERS = {"Accept": "application/json", "User-Agent": "metacontroller"}  # the agent becomes the field manager

# client-go's DefaultBackoff: four attempts with these pauses (mc §3.4)
CONFLICT_DELAYS = (0.01, 0.05, 0.25)
"""Seconds between the four attempts of a write that meets conflicts, as in Metacontroller."""
WATCH_SECONDS = 300


def key_of(item: Object) -> str:
    """Returns `namespace/name`, or `name` for a cluster-scoped object."""
    meta = item["metadata"]
    return f"{meta['namespace']}/{meta['name']}" if meta.get("namespace") else str(meta["name"])


def finalizers_of(item: Object) -> list[str]:
    return item["metadata"].get("finalizers") or []


def remove_finalizer(finalizer: str, live: Object) -> bool:
    """Removes the finalizer from the object, and returns whether it had it."""
    if finalizer not in finalizers_of(live):
        return False
    live["metadata"]["finalizers"] = [name for name in finalizers_of(live) if name != finalizer]
    return True


@dataclass(frozen=True)
class Resource:
    """A resource as the API server describes it."""

    api_version: str
    plural: str
    kind: str
    namespaced: bool

    @property
    def group_key(self) -> str:
        """Returns the outer key in `related`: `<kind>.<apiVersion>` (mc §2.2)."""
        return f"{self.kind}.{self.api_version}"

    def path(self, item: Object | None = None) -> str:
        """Returns the path of one object, or of the collection in all Namespaces."""
        base = _api_root(self.api_version)
        if item is None:
            return f"{base}/{self.plural}"
        meta = item["metadata"]
        scope = f"/namespaces/{meta['namespace']}" if self.namespaced else ""
        return f"{base}{scope}/{self.plural}/{meta['name']}"


def _api_root(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"


class KubeApi:
    """Calls one API server. Failures raise `ApiError`, except in `watch`, which raises the HTTP library's errors."""

    def __init__(self, client: AsyncClient, clock: Clock) -> None:
        self._client = client
        self._clock = clock

    async def discover(self, api_version: str, plural: str) -> Resource:
        """Returns the resource with this plural. Raises `ApiError` 404 if it is not served."""
        served = await self._request("GET", _api_root(api_version))
        for entry in served.get("resources", ()):
            if entry["name"] == plural:
                return Resource(api_version, plural, entry["kind"], entry["namespaced"])
        raise ApiError(404, f"discovery: can't find resource {plural} in apiVersion {api_version}")

    async def get_crd(self, name: str) -> Object:
        return await self._request("GET", f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{name}")

    async def list(self, resource: Resource) -> Object:
        return await self._request("GET", resource.path())

    def watch(self, resource: Resource, version: str) -> AbstractAsyncContextManager[Response]:
        """Opens a watch. The read timeout is off, because events can be minutes apart."""
        query = {"watch": "true", "resourceVersion": version, "allowWatchBookmarks": "true"}
        query["timeoutSeconds"] = str(WATCH_SECONDS)
        return self._client.stream("GET", resource.path(), params=query, timeout=Timeout(30, read=None))

    async def create(self, path: str, item: Object) -> Object:
        return await self._request("POST", path, item)

    async def merge_patch(self, path: str, patch: Object) -> Object:
        return await self._request("PATCH", path, patch, "application/merge-patch+json")

    async def update(
        self, resource: Resource, item: Object, change: Callable[[Object], bool], *, status: bool = False
    ) -> Object:
        """Reads the live object and writes it if `change` returns True. Retries after a conflict (mc §3.4).

        The live object must have the UID of `item`. Versions may differ, so a stale view can overwrite newer data.
        """
        path = resource.path(item)
        for delay in (*CONFLICT_DELAYS, None):
            live = await self._request("GET", path)
            if live["metadata"]["uid"] != item["metadata"]["uid"]:
                raise ApiError(404, f"{resource.plural} {key_of(item)} was replaced by an object of the same name")
            if not change(live):
                return live
            try:
                return await self._request("PUT", f"{path}/status" if status else path, live)
            except ApiError as error:
                if error.code != 409 or delay is None:
                    raise
            await self._clock.sleep(delay)
        raise AssertionError("the last attempt returns or raises")

    async def _request(
        self, method: str, path: str, body: Object | None = None, media: str = "application/json"
    ) -> Object:
        headers = _HEADERS | ({"Content-Type": media} if body is not None else {})
        try:
            content = None if body is None else to_json(body)
            response = await self._client.request(method, path, content=content, headers=headers)
            if 200 <= response.status_code < 300:
                decoded: Object = msgspec.json.decode(response.content)  # pydantic reads only 200 levels
                return decoded
        except (HTTPError, ValueError) as error:  # ValueError: the request or the response is not valid JSON
            raise ApiError(503, f"{method} {path}: {error!r}") from error
        raise ApiError(response.status_code, f"{method} {path}: {response.status_code} {response.text[:500]}")
