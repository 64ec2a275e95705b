"""Sends the Kubernetes API requests of a pass. Objects are plain JSON.

The client is also a `Clock` that follows the API server's time. Failures are returned, not raised.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any, TypeVar

from cachetools import TTLCache

from hooks.clock import Clock
from hooks.http import AsyncClient, Response
from hooks.kube.answers import body, found_nothing, object_in, patched, refused_precondition, stale, trouble
from hooks.kube.events import Events
from hooks.kube.lists import Listed, Lists
from hooks.kube.secrets import Secrets
from hooks.kube.shared import SharedReads
from hooks.kube.wire import JSON_PATCH, MERGE_PATCH, Observe, Wire, path_of
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched, Stale
from hooks.meta.secrets import SecretValue, value_of

REMEMBERED = 30.0
"""Seconds for which the client remembers a Namespace."""
METADATA = {"Accept": "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadata,application/json"}
DEFINITIONS = "/apis/apiextensions.k8s.io/v1"

UNEQUAL = (400, 404, 409, 413, 415, 422)
"""Responses to a JSON patch after which a read and a merge patch may succeed, or say better what is wrong."""

Result = TypeVar("Result")


class Kube:
    """Reads and writes objects of one API group. `component` is the source of Events and the field manager.

    `summary` gets a plural and a listed object, and returns the parts of it that the operator reads.
    """

    def __init__(
        self,
        client: AsyncClient,
        clock: Clock,
        group: str,
        version: str,
        component: str,
        observe: Observe | None = None,
        summary: Callable[[str, Raw], Raw] = lambda _plural, raw: raw,
    ) -> None:
        self._wire = Wire(client, clock, observe)
        self._clock = clock
        self._group = group
        self._prefix = f"/apis/{group}/{version}"
        self._component = component
        self._events = Events(self._wire, component)
        self.secrets = Secrets(self._wire, component)
        self._cluster_id: str | None = None
        self._gets: SharedReads[Raw | KubeFailure | None] = SharedReads(clock)
        self._summary = summary
        self._lists: dict[str, Lists] = {}
        self._namespaces: TTLCache[str, Raw] = TTLCache(1000, REMEMBERED, clock.monotonic)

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
        if plural not in self._lists:
            path = path_of(self._prefix, plural, "")
            self._lists[plural] = Lists(self._wire, self._clock, path, plural, partial(self._summary, plural))
        return await self._lists[plural].read(selector, deadline)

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
    ) -> SecretValue | KubeFailure | None:
        """Returns one value of a Secret, with UID and version; None unless a Secret has this type and key."""
        found = await self._get("/api/v1", ("secrets", namespace, name), deadline)
        return value_of(found, key, secret_type) if isinstance(found, dict) else found

    async def cluster_id(self, deadline: Deadline) -> str | KubeFailure:
        """Returns the UID of the Namespace kube-system, the usual ID of a cluster; empty if it may not be read."""
        if self._cluster_id is None:
            found = await self.get_namespace("kube-system", deadline)
            if isinstance(found, KubeFailure) and not found.permanent:
                return found
            meta = found.get("metadata") if isinstance(found, dict) else None
            self._cluster_id = str((meta or {}).get("uid") or "")
        return self._cluster_id

    async def plurals(self, deadline: Deadline) -> frozenset[str]:
        """Returns the kinds of the group that the API server is known to serve. Asking needs no right."""
        answer = await self._wire.ask("GET", self._prefix, deadline, what="discovery")
        found = {} if isinstance(answer, KubeFailure) else body(answer)
        return frozenset(resource["name"] for resource in found.get("resources") or ())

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
        except ValueError:
            return None  # no object can have this name

        async def read(_questions: Sequence[str], until: Deadline) -> Raw | KubeFailure | None:
            answer = await self._wire.ask("GET", path, until, what=where[0], headers=headers)
            return answer if isinstance(answer, KubeFailure) else object_in(answer)

        return await self._gets.join(path, read, deadline)

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        """Records an Event in the background, so that it never delays or fails a pass."""
        self._events.record(raw, kind, warning, reason, message, occasion)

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
