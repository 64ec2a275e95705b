"""Reads and writes single Secrets. Each write applies only to the version that the caller has seen."""

from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.kube.responses import is_not_found, is_precondition_failed, json_body, to_failure, to_object, to_stale
from hooks.kube.transport import JSON, MERGE_PATCH, KubeTransport, path_of


class SecretClient:
    """Reads and writes Secrets. `manager` is the field manager."""

    def __init__(self, transport: KubeTransport, manager: str) -> None:
        self._transport = transport
        self._query = {"fieldManager": manager}

    async def get(self, namespace: str, name: str) -> Raw | KubeFailure | None:
        path = path_of("/api/v1", "secrets", namespace, name)
        return to_object(await self._transport.request("GET", path, resource="secrets"))

    async def create(self, secret: Raw) -> Raw | Stale | KubeFailure:
        path = path_of("/api/v1", "secrets", secret["metadata"]["namespace"])
        return await self._write("POST", path, query=self._query, content=secret, media=JSON)

    async def set_data(self, live: Raw, data: Raw) -> Raw | Stale | KubeFailure:
        """Replaces all keys."""
        patch = {"metadata": _preconditions(live), "data": dict.fromkeys(live.get("data") or ()) | data}
        return await self._write("PATCH", _path(live), query=self._query, content=patch, media=MERGE_PATCH)

    async def set_owners(self, live: Raw, owners: list[Raw]) -> Raw | Stale | KubeFailure:
        """Replaces the owner references."""
        patch = {"metadata": _preconditions(live) | {"ownerReferences": owners}}
        return await self._write("PATCH", _path(live), query=self._query, content=patch, media=MERGE_PATCH)

    async def delete(self, live: Raw) -> Raw | Stale | KubeFailure:
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": _preconditions(live)}
        return await self._write("DELETE", _path(live), content=options)

    async def _write(self, method: str, path: str, **request: Any) -> Raw | Stale | KubeFailure:
        response = await self._transport.request(method, path, resource="secrets", **request)
        if isinstance(response, KubeFailure):
            return response
        if response.is_success:
            return json_body(response)
        is_stale = is_not_found(response) or is_precondition_failed(response)
        return to_stale(response) if is_stale else to_failure(response)


def _path(secret: Raw) -> str:
    return path_of("/api/v1", "secrets", secret["metadata"]["namespace"], secret["metadata"]["name"])


def _preconditions(secret: Raw) -> Raw:
    return {name: secret["metadata"][name] for name in ("uid", "resourceVersion")}
