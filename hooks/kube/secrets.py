"""Reads and writes single Secrets. Each write applies only to the version that the caller has seen."""

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import Stale
from hooks.kube.client import KubeClient
from hooks.kube.responses import SLIM_DECODER, to_write_result
from hooks.kube.transport import MERGE_PATCH, path_of


class Secrets:
    """The Secrets of a `KubeClient`, as connection Secrets need them."""

    def __init__(self, client: KubeClient) -> None:
        self._client = client

    async def get(self, namespace: str, name: str) -> Raw | None:
        path = path_of("/api/v1", "secrets", namespace, name)
        return await self._client.read(path, SLIM_DECODER, resource="secrets")

    async def create(self, secret: Raw) -> Raw | Stale:
        path = path_of("/api/v1", "secrets", secret["metadata"]["namespace"])
        return await self._client.write("POST", path, "secrets", content=secret)

    async def set_data(self, live: Raw, data: Raw) -> Raw | Stale:
        """Replaces all keys."""
        patch = {"metadata": _preconditions(live), "data": dict.fromkeys(live.get("data") or ()) | data}
        return await self._client.write("PATCH", _path(live), "secrets", content=patch, media=MERGE_PATCH)

    async def set_owners(self, live: Raw, owners: list[Raw]) -> Raw | Stale:
        """Replaces the owner references."""
        patch = {"metadata": _preconditions(live) | {"ownerReferences": owners}}
        return await self._client.write("PATCH", _path(live), "secrets", content=patch, media=MERGE_PATCH)

    async def delete(self, live: Raw) -> Raw | Stale:
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": _preconditions(live)}
        response = await self._client.request("DELETE", _path(live), resource="secrets", content=options)
        return to_write_result(response, "secrets")


def _path(secret: Raw) -> str:
    return path_of("/api/v1", "secrets", secret["metadata"]["namespace"], secret["metadata"]["name"])


def _preconditions(secret: Raw) -> Raw:
    return {name: secret["metadata"][name] for name in ("uid", "resourceVersion")}
