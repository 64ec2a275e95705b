"""Stores the manifests of a chart's Helm hooks in a Secret in the Component's Namespace; they can contain passwords.

Delete hooks must run even if the source is gone. Also, Helm renders only once per operation, so a Helm hook that
depends on a `lookup` must not vanish after an earlier hook has created the object that it looks for.

The Secret gets its owner reference only during the deletion, because a foreground deletion would remove it first.
"""

import json
import zlib
from base64 import b64decode, b64encode
from collections.abc import Sequence
from hashlib import sha256

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale, failure_of
from hooks.component.engine.read.component import Component
from hooks.component.model.faults import Fault, invalid
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.sources.secrets import SECRET
from hooks.kube.dynamic import ClusterClient, WriteResult

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/hooks"
MAX_PACKED_BYTES = 500 * 2**10
"""The limit for one version of the manifests. A Secret has room for two versions."""


def hooks_secret_name(component_uid: str) -> str:
    return f"component-hooks-{component_uid}"


def pack_hooks(hooks: Sequence[Raw]) -> bytes | Fault:
    packed = zlib.compress(json.dumps(hooks).encode())
    if len(packed) > MAX_PACKED_BYTES:
        return invalid(
            f"the hooks take {len(packed) >> 10} KiB when compressed, but the limit is {MAX_PACKED_BYTES >> 10} KiB: "
            "disable some hooks in the values, or set spec.skipHooks"
        )
    return packed


class HookStore:
    """Stores each version under the digest of its content. The status names the digest, so nobody can alter a hook."""

    def __init__(self, client: ClusterClient) -> None:
        self._client = client

    async def read(self, component: Component, digest: str, deadline: Deadline) -> list[Raw] | KubeFailure | None:
        """Returns the manifests with this digest, or None if they are missing or were changed."""
        found = await self._get(component, deadline)
        if not isinstance(found, dict):
            return found
        packed = b64decode((found.get("data") or {}).get(digest, ""))
        return list(json.loads(zlib.decompress(packed))) if sha256(packed).hexdigest() == digest else None

    async def write(self, component: Component, hooks: Sequence[Raw], deadline: Deadline) -> str | Fault | KubeFailure:
        """Stores the manifests; returns their digest. The previous version is kept in case the status is lost."""
        packed = pack_hooks(hooks)
        if isinstance(packed, Fault):
            return packed
        found = await self._get(component, deadline)
        if isinstance(found, KubeFailure):
            return found
        digest, last = sha256(packed).hexdigest(), component.status.operation
        old_data = (found or {}).get("data") or {}
        data = {name: text for name, text in old_data.items() if last and name == last.storedHooks}
        data[digest] = b64encode(packed).decode()
        if data == old_data:
            return digest
        result = await self._put(component, found, data, deadline)
        if isinstance(result, dict):
            return digest
        text = f"cannot store the hooks in the Secret {hooks_secret_name(component.uid)}: {result.text}"
        return KubeFailure(text) if isinstance(result, Stale) else result._replace(text=text)

    async def set_owner(self, component: Component, deadline: Deadline) -> None:
        """Tries to set the owner reference, so that the Secret is deleted even if a person removes the finalizer."""
        found = await self._get(component, deadline)
        if isinstance(found, dict) and not found["metadata"].get("ownerReferences"):
            meta = found["metadata"] | {"ownerReferences": [component.owner_reference]}
            await self._client.replace(SECRET, found | {"metadata": meta}, deadline)

    async def clear(self, component: Component, deadline: Deadline) -> KubeFailure | None:
        found = await self._get(component, deadline)
        return failure_of(await self._client.delete(SECRET, found, deadline) if isinstance(found, dict) else found)

    async def _get(self, component: Component, deadline: Deadline) -> Raw | KubeFailure | None:
        return await self._client.get(SECRET, component.namespace, hooks_secret_name(component.uid), deadline)

    async def _put(self, component: Component, found: Raw | None, data: Raw, deadline: Deadline) -> WriteResult:
        if found:
            return await self._client.replace(SECRET, found | {"data": data}, deadline)
        meta = {"name": hooks_secret_name(component.uid), "namespace": component.namespace}
        secret = {"apiVersion": SECRET.api_version, "kind": SECRET.kind, "metadata": meta}
        secret |= {"type": SECRET_TYPE, "data": data}
        return await self._client.create(SECRET, secret, deadline)
