"""The format of rendered manifests, in the release and in the Secrets of the history."""

import json
import zlib
from base64 import b64decode
from collections.abc import Container, Mapping
from hashlib import sha256
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.engine.read.helm_hooks import split_hooks
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.redaction import Redactor, is_secret
from hooks.component.model.secret_fields import EVERYTHING, FieldsByObject, SecretFields, object_id, read_secret_fields
from hooks.component.model.status import Revision
from hooks.component.stored.sealing import unseal

DATA_KEY = "manifests"
SEALED_DATA_KEY = "sealed-manifests"
"""Replaces `DATA_KEY` in an encrypted revision, so that an operator that does not know it finds no manifests."""
MAX_PACKED_BYTES = 1000 * 2**10


class StoredManifests(NamedTuple):
    """The rendered manifests of one revision. `namespace` is the default for objects that name none."""

    objects: list[Raw]
    crds: tuple[str, ...] | None
    namespace: str
    secret_fields: FieldsByObject | None = None
    """None if they are unknown."""
    passwords: Mapping[str, str] | None = None
    """The passwords that the manifests have got from Secrets of the spec, by name. None if they are unknown."""
    has_foreign_secrets: bool = False
    """The manifests are stored only in encrypted form."""

    def secret_fields_of(self, obj: Raw) -> SecretFields:
        return EVERYTHING if self.secret_fields is None else self.secret_fields.get(object_id(obj), SecretFields())

    def bodies(self, cluster_scoped: Container[tuple[str, str]]) -> dict[Key, Raw]:
        """Returns the objects as they are applied, without the Helm hooks. The argument has groups and kinds."""
        parsed = (read_manifest(raw, 0) for raw in split_hooks(self.objects, chart=self.crds is not None).objects)
        bodies = (
            obj.body("" if (obj.group, obj.kind) in cluster_scoped else obj.namespace or self.namespace)
            for obj in parsed
            if isinstance(obj, Manifest)
        )
        return {Key.of(body): body for body in bodies}


def verified_content(secret: Raw | None, entry: Revision) -> bytes | Fault:
    """Returns the manifests as they are stored, if the Secret still matches the digest in the status."""
    data = dict_at(secret or {}, "data")
    content = b64decode(data.get(SEALED_DATA_KEY) or data.get(DATA_KEY) or "")
    if sha256(content).hexdigest() != entry.digest:
        return refused(f"the Secret {entry.secret} of revision {entry.revision} is missing or changed: restore it")
    return content


def open_revision(secret: Raw | None, entry: Revision, owner: str, key: bytes | None) -> bytes | Fault:
    """Returns the compressed manifests. `key` is the operator's key, which only a sealed revision needs."""
    content = verified_content(secret, entry)
    if not isinstance(content, bytes) or not is_sealed(secret):
        return content
    problem = f"revision {entry.revision} is encrypted, and the operator's key that opens it is lost or replaced"
    return (key and unseal(key, owner, content)) or refused(f"{problem}: restore the key, or revert the source instead")


def is_sealed(secret: Raw | None) -> bool:
    return SEALED_DATA_KEY in dict_at(secret or {}, "data")


def revision_owner(namespace: str, name: str) -> str:
    """Differs from the owners of a release and of an index, so that none of them can pass as another."""
    return f"revision of {namespace}/{name}"


def pack_manifests(manifests: StoredManifests, redactor: Redactor) -> bytes:
    """Compresses the manifests together with the secret values in them. CRDs are large, and are not searched.

    During a rollback, an API error can quote a password whose Secret has changed since, and it must still be redacted.
    """
    packed = zlib.compress(json.dumps(manifests._asdict()).encode())
    searchable = [obj for obj in manifests.objects if not is_secret(obj) and obj["kind"] != CRD[1]]
    # The search is skipped for manifests that are too large, because each pass would repeat it.
    if len(packed) <= MAX_PACKED_BYTES and (secrets := redactor.secrets_in(searchable)):
        return zlib.compress(json.dumps(manifests._asdict() | {"secrets": secrets}).encode())
    return packed


def unpack_manifests(packed: bytes, redactor: Redactor) -> StoredManifests:
    """Decompresses the manifests, and registers the secrets in them with the redactor."""
    content = json.loads(zlib.decompress(packed))
    redactor.learn_texts(content.get("secrets", ()))
    redactor.learn(content["objects"])
    redactor.learn_texts((content.get("passwords") or {}).values())
    if content.get("secret_fields"):
        content["secret_fields"] = read_secret_fields(content["secret_fields"])
    return StoredManifests(**{field: content[field] for field in StoredManifests._fields if field in content})
