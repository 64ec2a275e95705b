"""Reads and writes the Secret with a Component's release (`hooks.component.stored.release`), and reads all revisions.

The Secret has no owner reference, because after a restore a stale one would make Kubernetes delete it.

The status could not decide between two replicas, because Metacontroller overwrites it without comparing versions
(mc §3.4).
"""

import hmac
from base64 import b64encode
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.component.controllers.stores.conversion import read_separate_hooks
from hooks.component.controllers.stores.random_key import KEY_BYTES, RandomKey
from hooks.component.engine.conversion.hooks_secret import HooksSecret, find_hooks_secret
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, fail_if_stale
from hooks.component.model.status import OperationStage, RevisionPointer, StoredRelease
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.release import (
    OBJECTS_KEY,
    RECORD_KEY,
    SEALED_KEY,
    SECRET_TYPE,
    SIGNATURE_KEY,
    VALUES_KEY,
    PrivateState,
    ReleaseRecord,
    read_part,
    read_private,
    read_record,
    release_secret_name,
)
from hooks.component.stored.revision import StoredRevision, open_revision, read_revision
from hooks.component.stored.sealing import release_owner, seal, sign, unseal
from hooks.kube.interface import ClusterClient


class Release(NamedTuple):
    """The stored release, as one pass has read it. It is empty if the Secret is missing, damaged or outdated."""

    secret: Raw | None = None
    record: ReleaseRecord | None = None
    private: PrivateState = PrivateState()
    is_verified: bool = True
    """`private` comes from the sealed copy, or is empty."""


@dataclass(frozen=True)
class ReleaseStore:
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
        private = read_private(unseal(await self.key.read(), release_owner(component), sealed)) if sealed else None
        return release._replace(private=private or PrivateState(), is_verified=True)

    async def read(self, component: Component, release: Release, pointer: RevisionPointer) -> StoredRevision:
        """Returns the revision at which the status points. Raises `FaultError` if it is unusable."""
        return await read_revision(
            component, pointer, await self._get_holder(component, release, pointer), self.key.read
        )

    async def check(self, component: Component, release: Release, pointer: RevisionPointer) -> None:
        """Works like `read`, but unpacks nothing."""
        await open_revision(component, pointer, await self._get_holder(component, release, pointer), self.key.read)

    async def find(
        self, component: Component, release: Release, *pointers: RevisionPointer | None
    ) -> StoredRevision | None:
        """Returns the first of these revisions that is usable."""
        for pointer in filter(None, pointers):
            with suppress(FaultError):
                return await self.read(component, release, pointer)
        return None

    async def read_target(self, component: Component, release: Release) -> StoredRevision | None:
        """Returns the manifests that were applied last, also if their operation has not finished."""
        return await self.find(component, release, point_at(component, _stored(component).target))

    async def read_finished(self, component: Component, release: Release) -> StoredRevision | None:
        """Returns the revision before an unfinished operation. A large one has room only in the history."""
        applied = point_at(component, _stored(component).applied)
        return await self.find(component, release, applied, *component.status.history[-1:])

    async def read_hooks(self, component: Component, release: Release) -> StoredRevision | None:
        """Returns a revision with the Helm hooks of the last operation. It may lack the other objects."""
        operation, stored = component.status.operation, _stored(component)
        if operation and operation.storedHooks:
            hooks = await read_separate_hooks(component, release.secret, operation.storedHooks, self.key)
            if hooks is not None:
                return StoredRevision(hooks, (), component.namespace)
            # The reply of the pass that has converted them may be lost.
            record = read_record(release.secret) if await self.is_signed(component, release) else None
            stored = (record and record.release) or StoredRelease()
        digest = (stored.hooks or stored.target) if stored.revision else None
        return await self.find(component, release, point_at(component, digest))

    async def _get_holder(self, component: Component, release: Release, pointer: RevisionPointer) -> Raw | None:
        if pointer.secret is None or pointer.secret == release_secret_name(component.name):
            return release.secret
        return await self.client.get(SECRET, component.namespace, pointer.secret)

    async def seal(self, component: Component, content: bytes) -> bytes:
        return seal(await self.key.require(), release_owner(component), content)

    async def sign(self, component: Component, parts: Mapping[str, bytes]) -> bytes | None:
        """Returns None without a usable key. A new key must not be in the way of the one that made the passwords."""
        if self.client.is_preview:
            return b"planned"
        key = None
        with suppress(RequestRefused):
            key = await (self.key.read() if component.status.keyFingerprint else self.key.read_or_create())
        if key is None or len(key) < KEY_BYTES:
            return None
        return sign(key, release_owner(component), parts[RECORD_KEY], parts[OBJECTS_KEY])

    async def is_signed(self, component: Component, release: Release) -> bool:
        key = b""
        with suppress(RequestRefused):
            key = await self.key.read() or b""
        signature, *signed = (read_part(release.secret, name) for name in (SIGNATURE_KEY, RECORD_KEY, OBJECTS_KEY))
        return len(key) >= KEY_BYTES and hmac.compare_digest(signature, sign(key, release_owner(component), *signed))

    async def write(self, component: Component, release: Release, parts: Mapping[str, bytes]) -> Raw:
        """Replaces the content of the Secret, unless it has changed since `release` was read. Returns the Secret."""
        secret = await self._write_parts(component, release, parts)
        is_first_write = release.record is None or component.status.release is None
        operation = component.status.operation
        if is_first_write and operation and operation.storedHooks:
            await HooksSecret(self.client, component).delete()
        return secret

    async def _write_parts(self, component: Component, release: Release, parts: Mapping[str, bytes]) -> Raw:
        name = release_secret_name(component.name)
        if release.secret is not None and release.secret.get("type") != SECRET_TYPE:
            raise RequestFailed(KubeFailure("a Secret of another type has this name", permanent=True))
        result = await write_secret(self.client, component.namespace, name, SECRET_TYPE, parts, release.secret)
        if isinstance(result, Stale):
            raise RequestFailed(KubeFailure(f"the Secret {name} was changed during this reconciliation"))
        return result

    async def delete(self, component: Component, secret: Raw | None, *, keeps_values: bool) -> None:
        """With `keeps_values`, the generated values stay for the next Component of this name."""
        await self._delete_release(component, secret, keeps_values=keeps_values)
        if find_hooks_secret(component):
            await HooksSecret(self.client, component).delete()

    async def _delete_release(self, component: Component, secret: Raw | None, *, keeps_values: bool) -> None:
        if secret is None or secret.get("type") != SECRET_TYPE:
            return
        record, values = read_record(secret), {key: read_part(secret, key) for key in (VALUES_KEY, SEALED_KEY)}
        if keeps_values and record and any(values.values()):
            forgotten = {"release": None, "revisions": (), "rules": None, "approvals": (), "begun": None}
            ended = record.model_copy(update=forgotten | {"operation": NO_OPERATION})
            parts = {RECORD_KEY: ended.pack()} | {key: part for key, part in values.items() if part}
            await self._write_parts(component, Release(secret), parts)
        else:
            fail_if_stale(await self.client.delete(SECRET, secret))


async def write_secret(
    client: ClusterClient, namespace: str, name: str, secret_type: str, parts: Mapping[str, bytes], found: Raw | None
) -> Raw | Stale:
    """Creates the Secret, or replaces the data of the one that was `found`, if they differ."""
    data = {key: b64encode(part).decode() for key, part in parts.items()}
    if found is None:
        metadata = {"name": name, "namespace": namespace}
        secret = {"apiVersion": SECRET.api_version, "kind": SECRET.kind, "metadata": metadata, "type": secret_type}
        return await client.create(SECRET, secret | {"data": data})
    return found if found.get("data") == data else await client.replace(SECRET, found | {"data": data})


def point_at(component: Component, digest: str | None) -> RevisionPointer | None:
    """Returns the pointer to the revision that the release Secret has under this digest."""
    number, name = _stored(component).revision or 0, release_secret_name(component.name)
    return RevisionPointer(revision=number, secret=name, digest=digest) if digest else None


def _stored(component: Component) -> StoredRelease:
    return component.status.release or StoredRelease()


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
