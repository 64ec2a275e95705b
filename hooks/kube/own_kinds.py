"""The objects of an operator's own API group, by plural. Passes share their reads, which leave out unused fields."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import Any, TypeVar, cast

from hooks.common.kube_types.objects import Changes, FencedObject, Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.common.kube_types.secrets import SecretValue, secret_value_of
from hooks.kube.client import METADATA_ONLY, KubeClient
from hooks.kube.coalescing import ReadCoalescer
from hooks.kube.events import EventSender
from hooks.kube.lists import KindLister
from hooks.kube.responses import (
    SLIM_DECODER,
    is_not_found,
    is_precondition_failed,
    json_body,
    to_body,
    to_error,
    to_stale,
)
from hooks.kube.secrets import Secrets
from hooks.kube.transport import JSON_PATCH, MERGE_PATCH, path_of

CRD_API = "/apis/apiextensions.k8s.io/v1"

PATCH_TEST_FAILURES = (400, 404, 409, 413, 415, 422)
"""Responses to a JSON patch after which a read and a merge patch may succeed, or say better what is wrong."""

Result = TypeVar("Result")


class OwnKinds:
    """One API group of a `KubeClient`, whose field manager is the source of Events. Its time is the API server's.

    `summarize` gets a plural and a listed object, and returns the parts of it that the operator reads.
    """

    def __init__(
        self,
        client: KubeClient,
        group: str,
        version: str,
        summarize: Callable[[str, Raw], Raw] = lambda _plural, raw: raw,
    ) -> None:
        self._client = client
        self._group = group
        self._prefix = f"/apis/{group}/{version}"
        self._events = EventSender(client.transport, client.manager)
        self.secrets = Secrets(client)
        self._cluster_id: str | None = None
        self._coalescer: ReadCoalescer[Raw | None] = ReadCoalescer(client.clock)
        self._summarize = summarize
        self._listers: dict[str, KindLister] = {}

    def now(self) -> datetime:
        """Returns the API server's time."""
        return self._client.now()

    def monotonic(self) -> float:
        """Returns seconds that never decrease."""
        return self._client.clock.monotonic()

    async def sleep(self, seconds: float) -> None:
        await self._client.clock.sleep(seconds)

    async def patch_metadata(self, target: FencedObject, annotations: Changes, labels: Changes) -> Raw | Stale:
        """Merges annotations and labels (None removes), if the object still has this uid and resourceVersion."""
        parts = (("annotations", annotations), ("labels", labels))
        changes = {key: dict(changed) for key, changed in parts if changed}
        return await self._patch(target, changes)

    async def patch_if_equal(self, plural: str, expected_object: Raw, metadata: Raw) -> Raw | None:
        """Sets fields of the metadata with a JSON patch, whose tests compare the object in the same transaction."""
        meta = expected_object["metadata"]
        expected = {f"/metadata/{name}": value for name, value in meta.items()}
        expected |= {f"/{name}": value for name, value in expected_object.items() if name != "metadata"}
        operations = [{"op": "test", "path": path, "value": value} for path, value in expected.items()]
        operations += [{"op": "add", "path": f"/metadata/{name}", "value": value} for name, value in metadata.items()]
        path, query = self._path(plural, meta["namespace"] or "", meta["name"]), {"fieldManager": self._client.manager}
        try:
            response = await self._client.send(
                "PATCH", path, resource=plural, query=query, content=operations, media=JSON_PATCH
            )
        except RequestFailed as error:
            if error.failure.code in PATCH_TEST_FAILURES:
                return None
            raise
        return to_body(response, SLIM_DECODER)

    async def set_finalizers(self, target: FencedObject, finalizers: list[str]) -> Raw | Stale:
        """Replaces the finalizers, if the object still has this uid and resourceVersion."""
        return await self._patch(target, {"finalizers": finalizers})

    async def _patch(self, target: FencedObject, changes: Mapping[str, Any]) -> Raw | Stale:
        """Merges into the metadata. The API server checks uid and resourceVersion (protocol §4.3)."""
        content = {"metadata": {"uid": target.uid, "resourceVersion": target.resource_version, **changes}}
        path = self._path(*target[:3])
        return await self._client.write("PATCH", path, target.plural, SLIM_DECODER, content=content, media=MERGE_PATCH)

    async def get_object(self, plural: str, namespace: str, name: str) -> Raw | None:
        """Returns the live object, or None if it does not exist."""
        return await self._client.read(self._path(plural, namespace, name), SLIM_DECODER, resource=plural)

    async def get_shared(self, plural: str, namespace: str, name: str) -> Raw | None:
        """Returns the live object, with one request for all passes that ask at about the same time."""
        return await self._get(self._prefix, (plural, namespace, name))

    async def gather(self, calls: Iterable[Awaitable[Result]]) -> list[Result]:
        """Makes the calls concurrently. When all have ended, it raises the failure of the first one that has failed."""
        results = await asyncio.gather(*calls, return_exceptions=True)
        for result in results:
            if isinstance(result, BaseException):
                raise result
        return cast(list[Result], results)

    async def list_objects(self, plural: str, selector: str) -> list[Raw]:
        """Returns all objects of a kind in all namespaces that match the label selector, if there is one."""
        if plural not in self._listers:
            self._listers[plural] = self._new_lister(plural, "")
        return await self._listers[plural].read(selector)

    async def list_in_namespace(self, plural: str, namespace: str, selector: str) -> list[Raw]:
        """Like `list_objects`, for one namespace."""
        return await self._new_lister(plural, namespace).read(selector)

    def _new_lister(self, plural: str, namespace: str) -> KindLister:
        path = path_of(self._prefix, plural, namespace)
        return KindLister(self._client.transport, self._client.clock, path, plural, partial(self._summarize, plural))

    async def create(self, plural: str, obj: Raw) -> Stale | None:
        """Creates an object. Returns `Stale` if its name is taken."""
        created = await self._client.write(
            "POST", self._path(plural, obj["metadata"]["namespace"]), plural, content=obj
        )
        return created if isinstance(created, Stale) else None

    async def delete(self, plural: str, namespace: str, name: str, uid: str) -> Stale | None:
        """Deletes one object, if it still has this uid. Returns None also if it no longer exists."""
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": {"uid": uid}}
        response = await self._client.request(
            "DELETE", self._path(plural, namespace, name), resource=plural, content=options
        )
        if response.status_code in {200, 202} or is_not_found(response):
            return None
        if is_precondition_failed(response):
            return to_stale(response)
        raise to_error(response)

    async def get_namespace(self, name: str) -> Raw | None:
        """Returns the live Namespace, None if it does not exist."""
        return await self._get("/api/v1", ("namespaces", "", name))

    async def secret_value(
        self, namespace: str, name: str, key: str, secret_types: tuple[str, ...]
    ) -> SecretValue | None:
        """Returns one value of a Secret, with UID and version; None unless it has this key and one of the types."""
        found = await self._get("/api/v1", ("secrets", namespace, name))
        return None if found is None else secret_value_of(found, key, secret_types)

    async def create_secret(self, secret: Raw) -> Raw | Stale:
        return await self.secrets.create(secret)

    async def cluster_id(self) -> str:
        """Returns the UID of the Namespace kube-system, the usual ID of a cluster; empty if it may not be read."""
        if self._cluster_id is None:
            found = None
            with suppress(RequestRefused):
                found = await self.get_namespace("kube-system")
            self._cluster_id = str(dig(found, "metadata", "uid") or "")
        return self._cluster_id

    async def plurals(self) -> frozenset[str]:
        """Returns the kinds of the group that the API server is known to serve. This needs no permission."""
        try:
            found = json_body(await self._client.request("GET", self._prefix, resource="discovery"))
        except RequestFailed:
            return frozenset()
        return frozenset(resource["name"] for resource in found.get("resources") or ())

    async def is_crd_deleting(self, plural: str) -> bool:
        """Returns whether the CustomResourceDefinition is deleted or being deleted, and its objects with it."""
        crd_name = f"{plural}.{self._group}"
        found = await self._get(CRD_API, ("customresourcedefinitions", "", crd_name), METADATA_ONLY)
        return found is None or bool((found.get("metadata") or {}).get("deletionTimestamp"))

    async def _get(
        self, prefix: str, target: tuple[str, str, str], headers: Mapping[str, str] | None = None
    ) -> Raw | None:
        try:
            path = path_of(prefix, *target)
        except ValueError:
            return None  # no object can have this name

        async def read(_queries: Sequence[str]) -> Raw | None:
            return await self._client.read(path, SLIM_DECODER, resource=target[0], headers=headers)

        return await self._coalescer.join(path, read)

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        """Records an Event in the background, so that it never delays or fails a pass."""
        self._events.record(raw, kind, warning, reason, message, occasion)

    async def drain(self) -> None:
        """Sends the queued Events until the deadline and drops the rest."""
        await self._events.drain()

    def _path(self, plural: str, namespace: str, name: str | None = None) -> str:
        try:
            return path_of(self._prefix, plural, namespace, name)
        except ValueError as error:
            raise RequestFailed(KubeFailure(str(error))) from None
