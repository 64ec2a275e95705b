"""Reads and creates the operator's random key. The seeds of random functions follow from it, and it seals releases."""

from base64 import b64decode, b64encode
from contextlib import suppress
from secrets import token_bytes
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.resources import NAMESPACES
from hooks.component.names import KEY_SECRET
from hooks.component.sources.secrets import SECRET
from hooks.kube.interface import ClusterClient

KEY_BYTES = 32


class RandomKey(NamedTuple):
    client: ClusterClient
    namespace: str

    def __str__(self) -> str:
        return f"{self.namespace}/{KEY_SECRET}"

    async def read(self) -> bytes | None:
        """Returns None if the Secret does not exist. The key of a damaged Secret may be too short."""
        secret = await self.client.get(SECRET, self.namespace, KEY_SECRET)
        return None if secret is None else _key_of(secret)

    async def read_or_create(self) -> bytes:
        key = await self.read()
        return await self.create() if key is None else key

    async def require(self) -> bytes:
        """Returns a key that can seal data. Raises `RequestFailed` if its Secret is damaged."""
        key = await self.read_or_create()
        if len(key) < KEY_BYTES:
            text = f"the Secret {self} needs {KEY_BYTES} random bytes in its key `key`"
            raise RequestFailed(KubeFailure(text, permanent=True))
        return key

    async def create(self) -> bytes:
        """Creates the key. The first replica that needs it wins."""
        content = {"immutable": True, "data": {"key": b64encode(token_bytes(KEY_BYTES)).decode()}}
        secret = _manifest(SECRET, name=KEY_SECRET, namespace=self.namespace) | content
        try:
            result = await self.client.create(SECRET, secret)
        except RequestFailed:  # webhooks outside the cluster have no Namespace yet
            with suppress(RequestFailed):
                await self.client.create(NAMESPACES, _manifest(NAMESPACES, name=self.namespace))
            result = await self.client.create(SECRET, secret)
        if isinstance(result, Stale) and (key := await self.read()) is not None:
            return key
        return _key_of(fail_if_stale(result))


def _key_of(secret: Raw) -> bytes:
    return b64decode((secret.get("data") or {}).get("key", ""))


def _manifest(resource: ApiResource, **metadata: str) -> Raw:
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata}
