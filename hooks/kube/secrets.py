"""Reads and writes single Secrets. Each write applies only to the version that the caller has seen."""

from __future__ import annotations

from typing import Any

from hooks.kube.answers import body, found_nothing, object_in, refused_precondition, stale, trouble
from hooks.kube.wire import JSON, MERGE_PATCH, Wire, path_of
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale


class Secrets:
    """`manager` is the field manager."""

    def __init__(self, wire: Wire, manager: str) -> None:
        self._wire = wire
        self._query = {"fieldManager": manager}

    async def get(self, namespace: str, name: str, deadline: Deadline) -> Raw | KubeFailure | None:
        answer = await self._wire.ask("GET", path_of("/api/v1", "secrets", namespace, name), deadline, what="secrets")
        return answer if isinstance(answer, KubeFailure) else object_in(answer)

    async def create(self, secret: Raw, deadline: Deadline) -> Raw | Stale | KubeFailure:
        path = path_of("/api/v1", "secrets", secret["metadata"]["namespace"])
        return await self._write("POST", path, deadline, query=self._query, content=secret, media=JSON)

    async def set_data(self, seen: Raw, data: Raw, deadline: Deadline) -> Raw | Stale | KubeFailure:
        """Replaces all keys."""
        patch = {"metadata": _fence(seen), "data": dict.fromkeys(seen.get("data") or ()) | data}
        return await self._write("PATCH", _path(seen), deadline, query=self._query, content=patch, media=MERGE_PATCH)

    async def set_owners(self, seen: Raw, owners: list[Raw], deadline: Deadline) -> Raw | Stale | KubeFailure:
        """Replaces the owner references."""
        patch = {"metadata": _fence(seen) | {"ownerReferences": owners}}
        return await self._write("PATCH", _path(seen), deadline, query=self._query, content=patch, media=MERGE_PATCH)

    async def delete(self, seen: Raw, deadline: Deadline) -> Raw | Stale | KubeFailure:
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": _fence(seen)}
        return await self._write("DELETE", _path(seen), deadline, content=options)

    async def _write(self, method: str, path: str, deadline: Deadline, **request: Any) -> Raw | Stale | KubeFailure:
        answer = await self._wire.ask(method, path, deadline, what="secrets", **request)
        if isinstance(answer, KubeFailure):
            return answer
        if answer.is_success:
            return body(answer)
        return stale(answer) if found_nothing(answer) or refused_precondition(answer) else trouble(answer)


def _path(secret: Raw) -> str:
    return path_of("/api/v1", "secrets", secret["metadata"]["namespace"], secret["metadata"]["name"])


def _fence(secret: Raw) -> Raw:
    return {name: secret["metadata"][name] for name in ("uid", "resourceVersion")}
