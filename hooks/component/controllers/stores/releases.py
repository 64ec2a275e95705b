"""Reads and writes the Secret with a Component's release, whose format is in `hooks.component.stored.release`.

A pass reads it before its inputs, and writes it before the first object, with the resourceVersion that it has read. So
of two replicas that have rendered different things, only one applies anything.

The Secret has no owner reference, because after a restore a stale one would make Kubernetes delete it.

The status could not decide between two replicas, because Metacontroller overwrites it without comparing versions
(mc §3.4).
"""

import asyncio
from base64 import b64encode
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.component.controllers.stores.random_key import RandomKey
from hooks.component.engine.conversion.hooks_secret import HooksSecret, find_hooks_secret
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.model.component import Component
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.status import OperationStage
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.manifests import StoredManifests, unpack_manifests
from hooks.component.stored.release import (
    RECORD_KEY,
    SEALED_HOOKS_PREFIX,
    SEALED_KEY,
    SECRET_TYPE,
    VALUES_KEY,
    PrivateState,
    ReleaseRecord,
    digest_of,
    read_by_digest,
    read_part,
    read_private,
    read_record,
    release_secret_name,
    unpack_hooks,
)
from hooks.component.stored.sealing import seal, unseal
from hooks.kube.interface import ClusterClient

SEALED_PREFIX = b"sealed:"
"""Precedes manifests that are encrypted. Compressed data cannot begin with it."""


class Release(NamedTuple):
    """The stored release, as one pass has read it. It is empty if the Secret is missing, damaged or outdated."""

    secret: Raw | None = None
    record: ReleaseRecord | None = None
    private: PrivateState = PrivateState()
    is_verified: bool = True
    """`private` comes from the sealed copy, or is empty."""


class ReleaseStore(NamedTuple):
    client: ClusterClient
    key: RandomKey

    async def load(self, component: Component) -> Release:
        """A Secret that the operator may not read counts as missing. The attempt to write it then reports the cause."""
        secret = None
        with suppress(RequestRefused):
            secret = await self.get_secret(component)
        if (record := read_record(secret)) is None:
            return Release(secret)
        if secret and _is_outdated(record, component):
            return Release(secret | {"data": {}})
        plain = read_private(read_part(secret, VALUES_KEY))
        trusted = plain and _without_foreign_content(plain, component.namespace)
        if trusted and trusted == plain:
            return Release(secret, record, trusted, is_verified=False)
        verified = await self.verify(component, Release(secret, record))
        is_sealed_copy_lost = verified.private == PrivateState()
        return Release(secret, record, trusted, is_verified=False) if trusted and is_sealed_copy_lost else verified

    async def get_secret(self, component: Component) -> Raw | None:
        return await self.client.get(SECRET, component.namespace, release_secret_name(component.name))

    async def verify(self, component: Component, release: Release) -> Release:
        """Returns the release with the values of the sealed copy, or without values if that cannot be opened."""
        sealed = read_part(release.secret, SEALED_KEY)
        private = read_private(await self._unseal(component, sealed)) if sealed else None
        return release._replace(private=private or PrivateState(), is_verified=True)

    async def read_manifests(
        self, component: Component, release: Release, digest: str | None
    ) -> StoredManifests | None:
        """Returns the manifests with a digest from the status, or None if they are missing or were changed."""
        packed = read_by_digest(release.secret, digest)
        if packed and packed.startswith(SEALED_PREFIX):
            packed = await self._unseal(component, packed.removeprefix(SEALED_PREFIX))
        return await asyncio.to_thread(unpack_manifests, packed, component.redactor) if packed else None

    async def read_target(self, component: Component, release: Release) -> StoredManifests | None:
        """Returns the manifests that were applied last, also if their operation has not finished."""
        stored = component.status.release
        return await self.read_manifests(component, release, stored.target if stored else None)

    async def read_hooks(self, component: Component, release: Release, digest: str | None) -> list[Raw] | None:
        """Returns the Helm hooks with a digest from the status, or None if they are missing or were changed."""
        packed = read_by_digest(release.secret, digest)
        if sealed := read_part(release.secret, f"{SEALED_HOOKS_PREFIX}{digest}"):
            opened = await self._unseal(component, sealed)
            packed = opened if opened and digest_of(opened) == digest else packed
        packed = packed or (await self.find_missing_hooks(component, digest or "")).get(digest or "")
        hooks = unpack_hooks(packed) if packed else None
        component.redactor.learn(hooks)
        return hooks

    async def find_missing_hooks(self, component: Component, digest: str) -> dict[str, bytes]:
        """Returns packed hooks that the release lacks by their digest, if they are still to be converted."""
        packed = read_by_digest(await HooksSecret(self.client, component).read(), digest)
        return {digest: packed} if packed else {}

    async def seal(self, component: Component, content: bytes) -> bytes:
        return seal(await self.key.require(), _owner(component), content)

    async def write(self, component: Component, release: Release, parts: Mapping[str, bytes]) -> Raw:
        """Replaces the content of the Secret, unless it has changed since `release` was read. Returns the Secret."""
        secret = await self._write_parts(component, release, parts)
        is_first_write = release.record is None or component.status.release is None
        operation = component.status.operation
        if is_first_write and operation and operation.storedHooks:
            await HooksSecret(self.client, component).delete()
        return secret

    async def _write_parts(self, component: Component, release: Release, parts: Mapping[str, bytes]) -> Raw:
        name, data = release_secret_name(component.name), {key: b64encode(part).decode() for key, part in parts.items()}
        if release.secret is None:
            metadata = {"name": name, "namespace": component.namespace}
            secret = {"apiVersion": SECRET.api_version, "kind": SECRET.kind, "metadata": metadata, "type": SECRET_TYPE}
            result = await self.client.create(SECRET, secret | {"data": data})
        elif release.secret.get("type") != SECRET_TYPE:
            raise RequestFailed(KubeFailure("a Secret of another type has this name", permanent=True))
        elif release.secret.get("data") == data:
            return release.secret
        else:
            result = await self.client.replace(SECRET, release.secret | {"data": data})
        if isinstance(result, Stale):
            raise RequestFailed(KubeFailure(f"the Secret {name} was changed during this reconciliation"))
        return result

    async def delete(self, component: Component, *, keeps_values: bool) -> None:
        """With `keeps_values`, the generated values stay for the next Component of this name."""
        await self._delete_release(component, keeps_values=keeps_values)
        if find_hooks_secret(component):
            await HooksSecret(self.client, component).delete()

    async def _delete_release(self, component: Component, *, keeps_values: bool) -> None:
        secret = await self.get_secret(component)
        if secret is None or secret.get("type") != SECRET_TYPE:
            return
        record, values = read_record(secret), {key: read_part(secret, key) for key in (VALUES_KEY, SEALED_KEY)}
        if keeps_values and record and any(values.values()):
            ended = record.model_copy(update={"operation": NO_OPERATION})
            parts = {RECORD_KEY: ended.pack()} | {key: part for key, part in values.items() if part}
            await self._write_parts(component, Release(secret), parts)
        else:
            fail_if_stale(await self.client.delete(SECRET, secret))

    async def _unseal(self, component: Component, sealed: bytes) -> bytes | None:
        key = await self.key.read()
        return unseal(key, _owner(component), sealed) if key else None


def _without_foreign_content(plain: PrivateState, namespace: str) -> PrivateState:
    """Whoever can write the release can write these Secrets too, but must not fake the content of other kinds."""
    local = ((key, write) for key, write in plain.own_writes.by_key.items() if key.namespace == namespace)
    writes = {key: write for key, write in local if key[:2] == ("", SECRET.kind) or write.before is None}
    return plain._replace(own_writes=plain.own_writes._replace(by_key=writes))


def _is_outdated(record: ReleaseRecord, component: Component) -> bool:
    """Says whether the Component was upgraded or replaced without this Secret, and so may have other values."""
    status = component.status
    if record.uid != component.uid:
        return record.fingerprint is not None and status.keyFingerprint not in (None, record.fingerprint)
    if status.operation is None or (status.release and status.release.problem):
        return False
    return status.operation.stage is OperationStage.DONE and status.operation.revision > record.operation.revision


def _owner(component: Component) -> str:
    return f"{component.namespace}/{component.name}"
