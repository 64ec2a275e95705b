"""The requests of `KubeClient` that take a path, and the meaning of their responses."""

from collections.abc import AsyncIterator, Callable, Mapping
from datetime import datetime
from typing import Any

from msgspec.json import Decoder

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, Response
from hooks.common.http.responses import MemoryAllowance
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import KubeFailure, Patched, RequestFailed, Stale
from hooks.kube.responses import is_precondition_failed, json_body, to_error, to_object, to_stale, to_write_result
from hooks.kube.transport import MERGE_PATCH, KubeTransport, Observe

PAGE = 500
METADATA_ONLY = {"Accept": "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadata,application/json"}
METADATA_LIST = "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadataList,application/json"


class RestClient:
    """Sends requests to any path. `manager` is the field manager of writes. In all methods, `resource` labels metrics.

    The methods from `get_path` on take each 404 for "there is none", although it can also mean that the kind is not
    served. That suits the commands. The operators must tell the two apart, so they use `read` and `write`.
    """

    transport_class = KubeTransport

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
        self.count_read: Callable[[int], None] = lambda _objects: None
        """Learns how many objects `get_path` and `list_items` have read."""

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

    async def get_path(self, path: str, headers: Mapping[str, str] | None = None) -> Raw | None:
        """Returns the JSON at a path, or None for a 404: the object does not exist, or its kind is not served."""
        self.count_read(1)
        response = await self.request("GET", path, headers=headers)
        return None if response.status_code == 404 else to_object(response)

    async def list_items(
        self, path: str, selector: str = "", headers: Mapping[str, str] | None = None, *, slim: bool = False
    ) -> list[Raw] | None:
        """Returns all objects of a collection, or None if the API server does not serve it.

        `slim`: their `managedFields` say only who wrote which part and when, which saves much of the memory.
        """
        found: list[Raw] = []
        query = {"limit": str(PAGE)} | ({"labelSelector": selector} if selector else {})
        try:
            async for items in self.pages(path, query, headers=headers):
                found += map(_strip_managed_fields, items) if slim else items
                self.count_read(len(items))
        except RequestFailed as error:
            if error.failure.code == 404:
                return None
            raise
        return found

    async def post(self, path: str, content: Mapping[str, Any]) -> Raw | None:
        """Sends a review and returns the response, or None if the API server does not serve such reviews."""
        response = await self.request("POST", path, content=content)
        if response.status_code == 404:
            return None
        if not response.is_success:
            raise to_error(response)
        return json_body(response)

    async def patch_path(self, path: str, change: Mapping[str, Any], manager: str) -> Patched | Stale:
        """Sends a merge patch. `change` carries uid and resourceVersion, so that it applies to no other version."""
        query = {"fieldManager": manager}
        response = await self.request("PATCH", path, query=query, content=change, media=MERGE_PATCH)
        if response.status_code == 200:
            return Patched(json_body(response))
        if response.status_code == 404 or is_precondition_failed(response):
            return to_stale(response)
        raise to_error(response)


def _strip_managed_fields(item: Raw) -> Raw:
    for manager in dict_at(item, "metadata").get("managedFields") or ():
        manager["fieldsV1"] = {part: {} for part in manager.get("fieldsV1") or ()}
    return item
