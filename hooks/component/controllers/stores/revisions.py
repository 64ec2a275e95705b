"""Stores the manifests of the last ready revisions, each in a Secret in the Component's Namespace.

The status has the digest of each Secret, so nobody else can change what a rollback applies. A Secret is written before
the status names it, and takes the first free number. If that status is lost, the next revision overwrites the Secret.

A revision with the Secrets of other Namespaces is sealed with the operator's key.

A restored Component has no status. So each Secret also has an index: the entries of the history when it was written,
with their digests, sealed with the operator's key. The Secrets have no owner reference, because after a restore a stale
one would make Kubernetes delete them.

A Component with a gate has two further Secrets of this format, without an index: the running release and the next one.
"""

import asyncio
import json
import zlib
from base64 import b64encode
from collections.abc import Iterable, Sequence
from contextlib import suppress
from hashlib import sha256
from itertools import count, islice

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.stores.random_key import KEY_BYTES, RandomKey
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, fail_if_stale, refused
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import Revision
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.manifests import (
    DATA_KEY,
    MAX_PACKED_BYTES,
    SEALED_DATA_KEY,
    StoredManifests,
    is_sealed,
    open_revision,
    pack_manifests,
    revision_owner,
    unpack_manifests,
)
from hooks.component.stored.release import gate_secret_names, pack_json, read_part
from hooks.component.stored.sealing import seal, unseal
from hooks.component.stored.value_digests import VALUE_DIGESTS_KEY, pack_value_digests, read_value_digests
from hooks.kube.interface import ClusterClient

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/revision"
_NUMBERS = range(1, 21)
"""A history has at most ten Secrets and a few surplus ones, each with the first number that was free."""
_INDEX_KEY = "sealed-index"


class HistoryStore:
    def __init__(self, client: ClusterClient, key: RandomKey) -> None:
        self._client = client
        self._key = key

    async def read(self, component: Component, entry: Revision) -> StoredManifests:
        packed = await self.read_packed(component, entry)
        return unpack_manifests(packed, component.redactor)

    async def read_with_values(
        self, component: Component, entry: Revision
    ) -> tuple[StoredManifests, dict[str, str] | None] | None:
        """Returns the manifests and the digests of the values, as far as they can be read."""
        try:
            found = await self._client.get(SECRET, component.namespace, entry.secret) if entry.secret else None
            if found is None:
                return None
            packed = await self._open(component, found, entry)
        except (FaultError, RequestFailed):
            return None
        return await asyncio.to_thread(unpack_manifests, packed, component.redactor), read_value_digests(found)

    async def read_packed(self, component: Component, entry: Revision) -> bytes:
        """Returns the compressed manifests, if the Secret still matches the digest in the status."""
        if not entry.secret:
            raise FaultError(refused(f"revision {entry.revision} was not stored: {entry.message}"))
        found = await self._client.get(SECRET, component.namespace, entry.secret)
        return await self._open(component, found, entry)

    async def _open(self, component: Component, secret: Raw | None, entry: Revision) -> bytes:
        key = await self._key.read() if is_sealed(secret) else None
        packed = open_revision(secret, entry, revision_owner(component.namespace, component.name), key)
        if not isinstance(packed, bytes):
            raise FaultError(packed)
        return packed

    async def write(
        self, component: Component, manifests: StoredManifests, values: dict[str, str], entry: Revision
    ) -> tuple[str, str]:
        """Stores the manifests of a new entry. Returns the name of the Secret and the digest of its content."""
        name = next_secret_name(component)
        data, digest = await self._pack(component, manifests, values)
        entries = (*component.status.history, entry.model_copy(update={"secret": name, "digest": digest}))
        if index := await self._seal_index(component, entries):
            data[_INDEX_KEY] = b64encode(index).decode()
        await self._write_secret(component, name, data)
        return name, digest

    async def write_gated(
        self, component: Component, manifests: StoredManifests, values: dict[str, str]
    ) -> tuple[str, str]:
        """Stores a release that has reached the gate, beside the running one. Returns the same as `write`."""
        gate = component.status.gate
        in_use = gate.running.secret if gate and gate.running else None
        name = next(name for name in gate_secret_names(component.name) if name != in_use)
        data, digest = await self._pack(component, manifests, values)
        await self._write_secret(component, name, data)
        return name, digest

    async def _pack(
        self, component: Component, manifests: StoredManifests, values: dict[str, str]
    ) -> tuple[dict[str, str], str]:
        """Returns the data of a Secret, and the digest of the manifests in it."""
        packed = await asyncio.to_thread(pack_manifests, manifests, component.redactor)
        if len(packed) > MAX_PACKED_BYTES:
            text = (
                f"its manifests take {len(packed) >> 10} KiB when compressed, but the limit is "
                f"{MAX_PACKED_BYTES >> 10} KiB: divide them among several Components"
            )
            raise FaultError(refused(text))
        if manifests.has_foreign_secrets:
            packed = seal(await self._key.require(), revision_owner(component.namespace, component.name), packed)
        data = {SEALED_DATA_KEY if manifests.has_foreign_secrets else DATA_KEY: b64encode(packed).decode()}
        packed_values = pack_value_digests(values)
        if len(packed) + len(packed_values) <= MAX_PACKED_BYTES:
            data[VALUE_DIGESTS_KEY] = b64encode(packed_values).decode()
        return data, sha256(packed).hexdigest()

    async def _write_secret(self, component: Component, name: str, data: dict[str, str]) -> None:
        meta = {"name": name, "namespace": component.namespace}
        secret: Raw = {"apiVersion": SECRET.api_version, "kind": SECRET.kind, "metadata": meta}
        secret |= {"type": SECRET_TYPE, "data": data}
        found = await self._client.get(SECRET, component.namespace, name)
        if found and found.get("type") != SECRET_TYPE:
            raise FaultError(refused(f"a Secret of another type has the name {name}: rename that Secret"))
        if found:
            result = await self._client.replace(SECRET, found | {"data": data})
        else:
            result = await self._client.create(SECRET, secret)
        fail_if_stale(result)

    async def _seal_index(self, component: Component, entries: Sequence[Revision]) -> bytes | None:
        """Returns None without a usable key. A rollback needs no index, so the revision is stored all the same."""
        key = b""
        with suppress(RequestRefused):
            key = await self._key.read_or_create()
        if len(key) < KEY_BYTES:
            return None
        packed = pack_json([entry.model_dump(mode="json", exclude_defaults=True) for entry in entries])
        return seal(key, _index_owner(component), packed)

    async def find_secrets(self, component: Component, uid: str, names: Iterable[str]) -> dict[str, Raw]:
        """Returns the history's Secrets of an earlier Component by name: those named after its UID, and `names`."""
        candidates = sorted({*_possible_names(uid), *islice(names, len(_NUMBERS))})
        found = await run_concurrently(self._get_secret(component, name) for name in candidates)
        return {name: secret for name, secret in zip(candidates, found, strict=True) if secret}

    async def read_index(self, component: Component, secrets: Iterable[Raw]) -> list[Revision]:
        """Returns the newest index that the operator has sealed for a Component with this name. It may be empty."""
        key = await self._key.read()
        if not key:
            return []
        opened = (unseal(key, _index_owner(component), read_part(secret, _INDEX_KEY)) for secret in secrets)
        indexes = (json.loads(zlib.decompress(packed)) for packed in opened if packed)
        newest: list[Raw] = max(indexes, key=lambda index: index[-1]["revision"], default=[])
        return [Revision.model_validate(entry) for entry in newest]

    async def _get_secret(self, component: Component, name: str) -> Raw | None:
        found = await self._client.get(SECRET, component.namespace, name)
        return found if found and found.get("type") == SECRET_TYPE else None

    async def remove(self, component: Component, name: str) -> None:
        """Deletes a revision's Secret. A Secret of another type is kept, even if the status names it."""
        if found := await self._get_secret(component, name):
            fail_if_stale(await self._client.delete(SECRET, found))

    async def clear(self, component: Component) -> None:
        """Deletes all Secrets, including those that a lost status would have named."""
        if component.has_gate:
            await self.clear_gate(component)
        history = component.status.history
        if not history and not (component.spec and component.spec.rollback):
            return
        names = sorted({*(entry.secret for entry in history if entry.secret), *_possible_names(component.uid)})
        await run_concurrently(self.remove(component, name) for name in names)

    async def clear_gate(self, component: Component) -> None:
        await run_concurrently(self.remove(component, name) for name in gate_secret_names(component.name))


def _index_owner(component: Component) -> str:
    """Differs from the owner of a release, so that no sealed part of a release can pass as an index."""
    return f"history of {component.namespace}/{component.name}"


def _possible_names(component_uid: str) -> list[str]:
    return [history_secret_name(component_uid, number) for number in _NUMBERS]


def next_secret_name(component: Component) -> str:
    used = {entry.secret for entry in component.status.history}
    return next(name for number in count(1) if (name := history_secret_name(component.uid, number)) not in used)


def history_secret_name(component_uid: str, number: int) -> str:
    return f"component-history-{component_uid}-{number}"
