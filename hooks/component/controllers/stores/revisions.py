"""Stores the manifests of the last ready revisions, each in a Secret in the Component's Namespace.

The status has the digest of each Secret, so nobody else can change what a rollback applies. A Secret is written before
the status names it, and takes the first free number. If that status is lost, the next revision overwrites the Secret.
"""

import asyncio
import json
import zlib
from base64 import b64decode, b64encode
from contextlib import suppress
from hashlib import sha256
from itertools import count

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import checked, failure_of
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.read.component import Component
from hooks.component.model.faults import Fault, refused
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import Revision
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.manifests import (
    DATA_KEY,
    MAX_PACKED_BYTES,
    StoredManifests,
    pack_manifests,
    unpack_manifests,
    verified_content,
)
from hooks.kube.dynamic import ClusterClient

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/revision"
_NUMBERS = range(1, 21)
"""A history has at most ten Secrets and a few surplus ones, each with the first number that was free."""
_VALUES_KEY = "value-digests"
"""Tells which values the next revision changes. It is a separate key, which older operators ignore."""


class HistoryStore:
    def __init__(self, client: ClusterClient) -> None:
        self._client = client

    async def read(self, component: Component, entry: Revision, deadline: Deadline) -> StoredManifests | Fault:
        packed = await self.read_packed(component, entry, deadline)
        return unpack_manifests(packed, component.redactor) if isinstance(packed, bytes) else packed

    async def read_with_values(
        self, component: Component, entry: Revision, deadline: Deadline
    ) -> tuple[StoredManifests, dict[str, str] | None] | None:
        """Returns the manifests and the digests of the values, as far as they can be read."""
        found = await self._client.get(SECRET, component.namespace, entry.secret, deadline) if entry.secret else None
        if not isinstance(found, dict) or not isinstance(packed := verified_content(found, entry), bytes):
            return None
        return await asyncio.to_thread(unpack_manifests, packed, component.redactor), _unpack_values(found)

    async def read_packed(self, component: Component, entry: Revision, deadline: Deadline) -> bytes | Fault:
        """Returns the compressed manifests, if the Secret still matches the digest in the status."""
        if not entry.secret:
            return refused(f"revision {entry.revision} was not stored: {entry.message}")
        found = checked(await self._client.get(SECRET, component.namespace, entry.secret, deadline))
        return verified_content(found, entry)

    async def write(
        self, component: Component, manifests: StoredManifests, values: dict[str, str], deadline: Deadline
    ) -> tuple[str, str] | Fault:
        """Stores the manifests. Returns the name of the Secret and the digest of its content."""
        packed = await asyncio.to_thread(pack_manifests, manifests, component.redactor)
        if len(packed) > MAX_PACKED_BYTES:
            return refused(
                f"its manifests take {len(packed) >> 10} KiB when compressed, but the limit is "
                f"{MAX_PACKED_BYTES >> 10} KiB: divide them among several Components"
            )
        name, data = next_secret_name(component), {DATA_KEY: b64encode(packed).decode()}
        packed_values = zlib.compress(json.dumps(values).encode())
        if len(packed) + len(packed_values) <= MAX_PACKED_BYTES:
            data[_VALUES_KEY] = b64encode(packed_values).decode()
        meta = {"name": name, "namespace": component.namespace, "ownerReferences": [component.owner_reference]}
        secret: Raw = {"apiVersion": SECRET.api_version, "kind": SECRET.kind, "metadata": meta}
        secret |= {"type": SECRET_TYPE, "data": data}
        found = checked(await self._client.get(SECRET, component.namespace, name, deadline))
        if found:
            result = await self._client.replace(SECRET, found | {"data": data}, deadline)
        else:
            result = await self._client.create(SECRET, secret, deadline)
        checked(failure_of(result))
        return name, sha256(packed).hexdigest()

    async def remove(self, component: Component, name: str, deadline: Deadline) -> None:
        """Deletes a revision's Secret. A Secret of another type is kept, even if the status names it."""
        found = checked(await self._client.get(SECRET, component.namespace, name, deadline))
        if found and found.get("type") == SECRET_TYPE:
            checked(failure_of(await self._client.delete(SECRET, found, deadline)))

    async def clear(self, component: Component, deadline: Deadline) -> None:
        """Deletes all Secrets. After `--cascade=orphan`, no garbage collector would."""
        history = component.status.history
        if not history and not (component.spec and component.spec.rollback):
            return
        for name in (*(entry.secret for entry in history if entry.secret), next_secret_name(component)):
            await self.remove(component, name, deadline)

    async def delete_earlier(self, component: Component, uid: str, deadline: Deadline) -> None:
        """Deletes the history of the Component that this one was before a restore. No status vouches for it."""
        if component.spec and component.spec.rollback:
            names = (history_secret_name(uid, number) for number in _NUMBERS)
            await gather_or_fail(self.remove(component, name, deadline) for name in names)


def _unpack_values(secret: Raw) -> dict[str, str] | None:
    """Reads the digests of the values with a size limit, because the digest in the status does not cover them."""
    with suppress(ValueError, zlib.error, RecursionError):
        packed = b64decode(secret["data"].get(_VALUES_KEY, ""))
        values = json.loads(zlib.decompressobj().decompress(packed, 4 * MAX_PACKED_BYTES))
        return values if isinstance(values, dict) else None
    return None


def next_secret_name(component: Component) -> str:
    used = {entry.secret for entry in component.status.history}
    return next(name for number in count(1) if (name := history_secret_name(component.uid, number)) not in used)


def history_secret_name(component_uid: str, number: int) -> str:
    return f"component-history-{component_uid}-{number}"
