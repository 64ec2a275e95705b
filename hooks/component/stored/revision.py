"""The format of a revision. `pack_revision` writes it for every Secret, and `read_revision` reads it from there.

In the release Secret, a revision is stored under its digest. A Secret of the history or of the gate has only one.
"""

import asyncio
import json
import zlib
from collections.abc import Awaitable, Callable, Container, Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.conversion.revision_secrets import read_value_digests
from hooks.component.engine.decide.rollback.history import ManifestDigests, digest_manifests
from hooks.component.engine.read.helm_hooks import SplitManifests, split_hooks
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.redaction import Redactor, is_secret
from hooks.component.model.secret_fields import EVERYTHING, FieldsByObject, SecretFields, object_id, read_secret_fields
from hooks.component.model.status import RevisionPointer
from hooks.component.stored.release import MAX_SECRET_BYTES, digest_of, read_part
from hooks.component.stored.sealing import release_owner, revision_owner, unseal

DATA_KEY = "manifests"
SEALED_DATA_KEY = "sealed-manifests"
"""Replaces `DATA_KEY` in an encrypted revision, so that an operator that does not know it finds no manifests."""
SEALED_PREFIX = b"sealed:"
"""Precedes an encrypted revision in the release Secret. Compressed data cannot begin with it."""
ReadKey = Callable[[], Awaitable[bytes | None]]


class StoredRevision(NamedTuple):
    """Everything that a release needs. A new field needs a default, which older Secrets get."""

    objects: list[Raw]
    """They include the Helm hooks, and `namespace` is their default."""
    crds: tuple[str, ...] | None
    namespace: str
    secret_fields: FieldsByObject | None = None
    """None if they are unknown."""
    passwords: Mapping[str, str] | None = None
    """The passwords that the manifests have got from Secrets of the spec, by name. None if they are unknown."""
    besides_passwords: str | None = None
    """The digest of all else that those Secrets have given. None if it is unknown."""
    has_foreign_secrets: bool = False
    """The manifests are stored only in encrypted form."""
    notes: str = ""
    """The chart's notes, if the readers of the Component's Secrets may see them."""
    source_revision: str | None = None
    chart: str | None = None
    values: Mapping[str, str] | None = None
    """The digest of each value, by its name. None if they are unknown."""
    operation: Raw | None = None
    """At the gate: the operation that applies the revision, as it begins."""

    @property
    def parts(self) -> SplitManifests:
        return split_hooks(self.objects, chart=self.crds is not None)

    def digests(self) -> ManifestDigests:
        return digest_manifests(self.parts, self.namespace)

    def with_hooks(self, hooks: list[Raw] | None) -> "StoredRevision":
        """Returns the revision with these Helm hooks in place of its own, unless they are None."""
        return self if hooks is None else self._replace(objects=[*self.parts.objects, *hooks])

    def secret_fields_of(self, obj: Raw) -> SecretFields:
        return EVERYTHING if self.secret_fields is None else self.secret_fields.get(object_id(obj), SecretFields())

    def bodies(self, cluster_scoped: Container[tuple[str, str]]) -> dict[Key, Raw]:
        """Returns the objects as they are applied, without the Helm hooks. The argument has groups and kinds."""
        parsed = (read_manifest(raw, 0) for raw in self.parts.objects)
        bodies = (
            obj.body("" if (obj.group, obj.kind) in cluster_scoped else obj.namespace or self.namespace)
            for obj in parsed
            if isinstance(obj, Manifest)
        )
        return {Key.of(body): body for body in bodies}


def pack_revision(revision: StoredRevision, redactor: Redactor) -> bytes:
    """Compresses the revision together with the secret values in it. CRDs are large, and are not searched.

    During a rollback, an API error can quote a password whose Secret has changed since, and it must still be redacted.
    """
    packed = zlib.compress(json.dumps(revision._asdict()).encode())
    searchable = [obj for obj in revision.objects if not is_secret(obj) and obj["kind"] != CRD[1]]
    # The search is skipped for manifests that are too large, because each pass would repeat it.
    if len(packed) <= MAX_SECRET_BYTES and (secrets := redactor.secrets_in(searchable)):
        return zlib.compress(json.dumps(revision._asdict() | {"secrets": secrets}).encode())
    return packed


async def read_revision(
    component: Component, pointer: RevisionPointer, secret: Raw | None, read_key: ReadKey
) -> StoredRevision:
    """Works like `open_revision`, but returns the revision. The Component's redactor learns its secrets."""
    packed = await open_revision(component, pointer, secret, read_key)
    revision = await asyncio.to_thread(_unpack, packed, component.redactor)
    return revision if revision.values is not None else revision._replace(values=read_value_digests(secret))


async def open_revision(component: Component, pointer: RevisionPointer, secret: Raw | None, read_key: ReadKey) -> bytes:
    """Returns the compressed revision from the Secret that the pointer names. Raises `FaultError` if it is unusable."""
    subject = f"revision {pointer.revision}"
    if not pointer.secret:
        raise FaultError(refused(f"{subject} was not stored: {pointer.message}"))
    name = find_revision_key(secret, pointer.digest)
    if name is None:
        raise FaultError(refused(f"the Secret {pointer.secret} of {subject} is missing or changed: restore it"))
    content = read_part(secret, name)
    if name != SEALED_DATA_KEY and not content.startswith(SEALED_PREFIX):
        return content
    owner = revision_owner(component) if name == SEALED_DATA_KEY else release_owner(component)
    packed = unseal(await read_key(), owner, content.removeprefix(SEALED_PREFIX))
    if packed is None:
        problem = f"{subject} is encrypted, and the operator's key that opens it is lost or replaced"
        raise FaultError(refused(f"{problem}: restore the key, or revert the source instead"))
    return packed


def find_revision_key(secret: Raw | None, digest: str | None) -> str | None:
    """Returns the key under which the Secret has the unchanged revision with this digest."""
    names = (digest, SEALED_DATA_KEY, DATA_KEY) if digest else ()
    return next((name for name in names if digest_of(read_part(secret, name)) == digest), None)


def _unpack(packed: bytes, redactor: Redactor) -> StoredRevision:
    content = json.loads(zlib.decompress(packed))
    redactor.learn_texts(content.get("secrets", ()))
    redactor.learn(content["objects"])
    redactor.learn_texts((content.get("passwords") or {}).values())
    if content.get("secret_fields"):
        content["secret_fields"] = read_secret_fields(content["secret_fields"])
    return StoredRevision(**{field: content[field] for field in StoredRevision._fields if field in content})
