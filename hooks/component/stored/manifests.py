"""The format of rendered manifests, in the release and in the Secrets of the history."""

import json
import zlib
from base64 import b64decode
from collections.abc import Container
from hashlib import sha256
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.helm_hooks import split_hooks
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.faults import Fault, refused
from hooks.component.model.kinds import CRD
from hooks.component.model.redaction import Redactor, is_secret
from hooks.component.model.status import Key, Revision

DATA_KEY = "manifests"
MAX_PACKED_BYTES = 1000 * 2**10


class StoredManifests(NamedTuple):
    """The rendered manifests of one revision. `namespace` is the default for objects that name none."""

    objects: list[Raw]
    crds: tuple[str, ...] | None
    namespace: str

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
    """Returns the compressed manifests, if the Secret still matches the digest in the status."""
    packed = b64decode(((secret or {}).get("data") or {}).get(DATA_KEY) or "")
    if sha256(packed).hexdigest() != entry.digest:
        return refused(f"the Secret {entry.secret} of revision {entry.revision} is missing or changed: restore it")
    return packed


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
    return StoredManifests(*(content[field] for field in StoredManifests._fields))
