"""Sends the Kubernetes API requests of a pass. Objects are plain JSON.

The client is also a `Clock` that follows the API server's time. Failures are returned, not raised (protocol §2).
"""

from __future__ import annotations

import asyncio
from base64 import b64decode
from collections.abc import Awaitable, Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any, NotRequired, TypedDict, TypeVar

import msgspec
from cachetools import TTLCache
from msgspec.json import Decoder

from hooks.clock import Clock
from hooks.http import AsyncClient, Response
from hooks.kube.answers import SLIM, body, found_nothing, object_in, patched, refused_precondition, stale, trouble
from hooks.kube.events import Events
from hooks.kube.shared import SharedReads
from hooks.kube.wire import JSON_PATCH, MERGE_PATCH, Observe, Wire, path_of
from hooks.meta.deadline import Deadline
from hooks.meta.labels import selects
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched, Stale
from hooks.meta.slim import trim

PAGE = 100
"""Objects in one response. Anybody who may create objects can make each half a megabyte large."""
PER_SELECTOR = 20
"""How many more objects in a list cost as much as one more request."""
REMEMBERED = 30.0
"""Seconds for which the client remembers a Namespace, and that a kind has many objects."""
METADATA = {"Accept": "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadata,application/json"}
DEFINITIONS = "/apis/apiextensions.k8s.io/v1"

UNEQUAL = (400, 404, 409, 413, 415, 422)
"""Responses to a JSON patch after which a read and a merge patch may succeed, or say better what is wrong."""

Listed = list[Raw] | KubeFailure
Result = TypeVar("Result")


class _Page(TypedDict):
    metadata: NotRequired[Any]
    items: list[msgspec.Raw]
    """Each is parsed and trimmed on its own, so that the annotations of a whole page are never in memory."""


_PAGE = Decoder(_Page)


class Kube:
    """Reads and writes objects of one API group. `component` is the source of Events and the field manager."""

    def __init__(
        self,
        client: AsyncClient,
        clock: Clock,
        group: str,
        version: str,
        component: str,
        observe: Observe | None = None,
    ) -> None:
        self._wire = Wire(client, clock, observe)
        self._clock = clock
        self._group = group
        self._prefix = f"/apis/{group}/{version}"
        self._component = component
        self._events = Events(self._wire, component)
        self._cluster_id: str | None = None
        self._gets: SharedReads[Raw | KubeFailure | None] = SharedReads(clock)
        self._lists: SharedReads[dict[str, Listed]] = SharedReads(clock)
        self._namespaces: TTLCache[str, Raw] = TTLCache(1000, REMEMBERED, clock.monotonic)
        self._more_than: TTLCache[str, int] = TTLCache(100, REMEMBERED, clock.monotonic)

    def now(self) -> datetime:
        """Returns the API server's time."""
        return self._wire.time.now()

    def monotonic(self) -> float:
        """Returns seconds that never decrease."""
        return self._clock.monotonic()

    async def sleep(self, seconds: float) -> None:
        await self._wire.time.sleep(seconds)

    async def patch_metadata(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        annotations: Mapping[str, str | None],
        labels: Mapping[str, str | None],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        """Merges annotations and labels (None removes), if the object still has this uid and resourceVersion."""
        parts = (("annotations", annotations), ("labels", labels))
        changes = {key: dict(changed) for key, changed in parts if changed}
        return await self._patch((plural, namespace, name), uid, resource_version, changes, deadline)

    async def patch_if_equal(
        self, plural: str, shown: Raw, metadata: Raw, deadline: Deadline
    ) -> Patched | KubeFailure | None:
        """Sets fields of the metadata with a JSON patch, whose tests compare the object in the same transaction."""
        meta = shown["metadata"]
        expected = {f"/metadata/{name}": value for name, value in meta.items()}
        expected |= {f"/{name}": value for name, value in shown.items() if name != "metadata"}
        operations = [{"op": "test", "path": path, "value": value} for path, value in expected.items()]
        operations += [{"op": "add", "path": f"/metadata/{name}", "value": value} for name, value in metadata.items()]
        where, query = (plural, meta["namespace"] or "", meta["name"]), {"fieldManager": self._component}
        answer = await self._ask("PATCH", where, deadline, query=query, content=operations, media=JSON_PATCH)
        if isinstance(answer, KubeFailure):
            return answer
        if answer.status_code == 200:
            return patched(answer)
        return None if answer.status_code in UNEQUAL else trouble(answer)

    async def set_finalizers(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        finalizers: list[str],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        """Replaces the finalizers, if the object still has this uid and resourceVersion."""
        return await self._patch((plural, namespace, name), uid, resource_version, {"finalizers": finalizers}, deadline)

    async def _patch(
        self, where: tuple[str, str, str], uid: str, version: str, changes: Mapping[str, Any], deadline: Deadline
    ) -> Patched | Stale | KubeFailure:
        """Merges into the metadata. The API server checks uid and resourceVersion (protocol §4.3)."""
        answer = await self._ask(
            "PATCH",
            where,
            deadline,
            query={"fieldManager": self._component},
            content={"metadata": {"uid": uid, "resourceVersion": version, **changes}},
            media=MERGE_PATCH,
        )
        if isinstance(answer, KubeFailure):
            return answer
        if answer.status_code == 200:
            return patched(answer)
        return stale(answer) if found_nothing(answer) or refused_precondition(answer) else trouble(answer)

    async def get_object(self, plural: str, namespace: str, name: str, deadline: Deadline) -> Raw | KubeFailure | None:
        """Returns the live object, or None if it does not exist."""
        answer = await self._ask("GET", (plural, namespace, name), deadline)
        return answer if isinstance(answer, KubeFailure) else object_in(answer)

    async def get_shared(self, plural: str, namespace: str, name: str, deadline: Deadline) -> Raw | KubeFailure | None:
        """Returns the live object, with one request for all passes that ask at about the same time."""
        return await self._get(self._prefix, (plural, namespace, name), deadline)

    async def together(self, calls: Iterable[Awaitable[Result]]) -> list[Result]:
        """Makes the calls side by side."""
        return list(await asyncio.gather(*calls))

    async def list_objects(self, plural: str, selector: str, deadline: Deadline) -> Listed:
        """Returns all objects of a kind in all namespaces that match the label selector, if there is one."""
        found = await self._lists.join((plural, not selector), partial(self._list_for, plural), deadline, selector)
        return found if isinstance(found, KubeFailure) else found[selector]

    async def _list_for(self, plural: str, selectors: Sequence[str], deadline: Deadline) -> dict[str, Listed]:
        """Answers several selectors from one list of the whole kind, unless the kind has too many objects."""
        limit = min(PER_SELECTOR * len(selectors), PAGE)
        if len(selectors) > 1 and limit > self._more_than.get(plural, 0):
            page = await self._page(plural, {"limit": str(limit)}, deadline)
            if isinstance(page, KubeFailure):
                return dict.fromkeys(selectors, page)
            items, more = page
            if not more:
                return {selector: [item for item in items if selects(selector, item)] for selector in selectors}
            self._more_than[plural] = limit
        found = await self.together(self._list(plural, selector, deadline) for selector in selectors)
        return dict(zip(selectors, found, strict=True))

    async def _list(self, plural: str, selector: str, deadline: Deadline) -> Listed:
        found: list[Raw] = []
        query = {"limit": str(PAGE), **({"labelSelector": selector} if selector else {})}
        while True:
            page = await self._page(plural, query, deadline)
            if isinstance(page, KubeFailure):
                return page
            items, query["continue"] = page
            found += items
            if not query["continue"]:
                return found

    async def _page(
        self, plural: str, query: Mapping[str, str], deadline: Deadline
    ) -> tuple[list[Raw], str] | KubeFailure:
        """Returns the objects of one page, and the token for the next one."""
        answer = await self._ask("GET", (plural, "", None), deadline, query=query)
        if isinstance(answer, KubeFailure):
            return answer
        page = body(answer, _PAGE)
        if answer.status_code != 200 or not page:
            return trouble(answer)
        try:
            items = [trim(SLIM.decode(item), self._group, ("annotations",)) for item in page["items"]]
        except ValueError:
            return KubeFailure("the Kubernetes API answered 200 with a list of something other than objects")
        return items, str((page.get("metadata") or {}).get("continue") or "")

    async def delete(
        self, plural: str, namespace: str, name: str, uid: str, deadline: Deadline
    ) -> Stale | KubeFailure | None:
        """Deletes one object, if it still has this uid. Returns None also if it no longer exists."""
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": {"uid": uid}}
        answer = await self._ask("DELETE", (plural, namespace, name), deadline, content=options)
        if isinstance(answer, KubeFailure):
            return answer
        if answer.status_code in {200, 202} or found_nothing(answer):
            return None
        return stale(answer) if refused_precondition(answer) else trouble(answer)

    async def get_namespace(self, name: str, deadline: Deadline, version: str = "") -> Raw | KubeFailure | None:
        """Returns the live Namespace, None if it does not exist. A recent read of this `version` needs no request."""
        known = self._namespaces.get(name)
        if known is not None and version and known["metadata"].get("resourceVersion") == version:
            return known
        found = await self._get("/api/v1", ("namespaces", "", name), deadline)
        self._namespaces.pop(name, None)
        if isinstance(found, dict) and found.get("metadata"):
            self._namespaces[name] = found
        return found

    async def secret_value(
        self, namespace: str, name: str, key: str, secret_type: str, deadline: Deadline
    ) -> bytes | KubeFailure | None:
        """Returns one value of a Secret; None unless the Secret exists and has this type and key."""
        found = await self._get("/api/v1", ("secrets", namespace, name), deadline)
        if not isinstance(found, dict):
            return found
        value = (found.get("data") or {}).get(key)
        return b64decode(value) if value is not None and found.get("type") == secret_type else None

    async def cluster_id(self, deadline: Deadline) -> str | KubeFailure:
        """Returns the UID of the Namespace kube-system, the usual ID of a cluster; empty if it may not be read."""
        if self._cluster_id is None:
            found = await self.get_namespace("kube-system", deadline)
            if isinstance(found, KubeFailure) and not found.permanent:
                return found
            meta = found.get("metadata") if isinstance(found, dict) else None
            self._cluster_id = str((meta or {}).get("uid") or "")
        return self._cluster_id

    async def crd_deleting(self, plural: str, deadline: Deadline) -> bool | KubeFailure:
        """Returns whether the CustomResourceDefinition is deleted or being deleted, and its objects with it."""
        found = await self._get(
            DEFINITIONS, ("customresourcedefinitions", "", f"{plural}.{self._group}"), deadline, METADATA
        )
        if isinstance(found, KubeFailure):
            return found
        return found is None or bool((found.get("metadata") or {}).get("deletionTimestamp"))

    async def _get(
        self, prefix: str, where: tuple[str, str, str], deadline: Deadline, headers: Mapping[str, str] | None = None
    ) -> Raw | KubeFailure | None:
        try:
            path = path_of(prefix, *where)
        except ValueError as fault:
            return KubeFailure(str(fault))

        async def read(_questions: Sequence[str], until: Deadline) -> Raw | KubeFailure | None:
            answer = await self._wire.ask("GET", path, until, what=where[0], headers=headers)
            return answer if isinstance(answer, KubeFailure) else object_in(answer)

        return await self._gets.join(path, read, deadline)

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str) -> None:
        """Records an Event in the background, so that it never delays or fails a pass."""
        self._events.record(raw, kind, warning, reason, message)

    async def drain(self, deadline: Deadline) -> None:
        """Sends the queued Events until the deadline and drops the rest."""
        await self._events.drain(deadline)

    async def _ask(
        self, method: str, where: tuple[str, str, str | None], deadline: Deadline, **request: Any
    ) -> Response | KubeFailure:
        plural, namespace, name = where
        try:
            path = path_of(self._prefix, plural, namespace, name)
        except ValueError as fault:
            return KubeFailure(str(fault))
        return await self._wire.ask(method, path, deadline, what=plural, **request)
