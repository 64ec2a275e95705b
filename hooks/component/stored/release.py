"""The format of the Secret with a Component's release. It is named without a UID, so it outlasts a restore.

| Key | Content |
|---|---|
| `release` | `ReleaseRecord` |
| `objects` | the records of the objects, for a restore |
| `values`, `sealed-values` | `PrivateState`. The plain copy exists only if all objects are in this Namespace |
| `notes` | the chart's notes, compressed |
| a digest | a revision (`revision`) at which the status points |
| `signature` | proves that the operator has written `release` and `objects` |

Anybody who can write Secrets can change all of this. So a revision counts only if the status or a signed record has its
digest, and plain values only for objects in the Secret's own Namespace. Such a writer can remove revisions from a
backup, or substitute an older backup of the same Component, but cannot add other manifests.

A revision also records which fields depend on secret inputs, which costs one more render for each change of such a
Component.

If the Secret is deleted or damaged, the operator writes it again, and records the Warning `ReleaseLost`. If it cannot
write the Secret, for example because of a quota or its size, the Component's message says so. Neither problem causes an
object to be pruned, or an existing password to change without a confirmation.
"""

import json
import zlib
from base64 import b64decode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from typing import Any, NamedTuple

from pydantic import BaseModel

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.faults import FaultError, invalid
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.spec import ReleaseRules
from hooks.component.model.status import ApprovalRecord, Item, Operation, Revision, SourceStatus, StoredRelease
from hooks.component.render.generated.calls import NO_CALLS, CallTable, plain_table, read_table
from hooks.component.stored.own_writes import OwnWrites, read_own_writes

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/release"
RECORD_KEY, OBJECTS_KEY, VALUES_KEY, SEALED_KEY = "release", "objects", "values", "sealed-values"
NOTES_KEY, SIGNATURE_KEY = "notes", "signature"
MAX_SECRET_BYTES = 1000 * 2**10
MAX_HOOK_BYTES = 500 * 2**10
MAX_UNPACKED_BYTES = 16 * 2**20
"""Limits the parts that no digest in the status covers."""
_MAX_NAME_LENGTH = 253


class BegunOperation(BaseModel):
    """What the reply of the pass that has begun an operation says, in case that this reply is lost."""

    operation: Operation
    source: SourceStatus
    location: ClusterLocation


class ReleaseRecord(BaseModel):
    """What a Component without a status needs to continue the release."""

    uid: str
    cluster: str
    """The ID of the cluster that has the Component."""
    former_cluster: str = ""
    """That of the cluster from which it was restored."""
    revision: int = 1
    created: datetime | None = None
    service: str | None = None
    """`status.releaseService`."""
    fingerprint: str | None = None
    """`status.keyFingerprint`."""
    operation: Operation
    withholds_notes: bool = False
    """The chart has notes, but the Secret's readers must not see them."""
    looks_up_secrets: bool | None = None
    """The templates look up one of their own Secrets, and so may keep its values. None means that this is unknown."""
    release: StoredRelease | None = None
    """`status.release`. This field and the following ones count only with a valid signature."""
    revisions: tuple[Revision, ...] = ()
    """`status.history`."""
    rules: ReleaseRules | None = None
    """The rules of the gate that are in effect. The restored spec may have looser ones, which nobody has approved."""
    approvals: tuple[ApprovalRecord, ...] = ()
    begun: BegunOperation | None = None

    def pack(self) -> bytes:
        return self.model_dump_json(exclude_defaults=True).encode()


class PrivateState(NamedTuple):
    """What renders need besides their inputs. It is as secret as the rendered objects."""

    calls: CallTable = NO_CALLS
    own_writes: OwnWrites = OwnWrites()

    def pack(self) -> bytes:
        return pack_json({"calls": plain_table(self.calls), "writes": self.own_writes.plain()})


def release_secret_name(component_name: str) -> str:
    return _fit_name(f"component-release-{component_name}")


def gate_secret_names(component_name: str) -> tuple[str, str]:
    return _fit_name(f"component-gate-{component_name}-1"), _fit_name(f"component-gate-{component_name}-2")


def _fit_name(name: str) -> str:
    if len(name) <= _MAX_NAME_LENGTH:
        return name
    return f"{name[: _MAX_NAME_LENGTH - 17].rstrip('.-')}-{sha256(name.encode()).hexdigest()[:16]}"


def read_part(secret: Raw | None, key: str) -> bytes:
    return b64decode(dict_at(secret or {}, "data").get(key) or "")


def read_record(secret: Raw | None) -> ReleaseRecord | None:
    """Returns None if the Secret is missing, is not a release, or is damaged."""
    if secret is not None and secret.get("type") == SECRET_TYPE:
        with suppress(ValueError):
            return ReleaseRecord.model_validate_json(read_part(secret, RECORD_KEY))
    return None


def read_items(secret: Raw | None) -> list[Item]:
    with suppress(ValueError, TypeError):
        return [Item.model_validate(item) for item in _unpack_json(read_part(secret, OBJECTS_KEY))]
    return []


def read_stored_notes(secret: Raw | None) -> str:
    with suppress(ValueError, TypeError, LookupError):
        return str(_unpack_json(read_part(secret, NOTES_KEY))[0])
    return ""


def read_private(packed: bytes | None) -> PrivateState | None:
    with suppress(ValueError, TypeError, KeyError, AttributeError):
        plain = _unpack_json(packed or b"")
        return PrivateState(read_table(plain["calls"]), read_own_writes(plain["writes"]))
    return None


def read_by_digest(secret: Raw | None, digest: str | None) -> bytes | None:
    """Returns the part with this digest, or None if it is missing or was changed."""
    part = read_part(secret, digest) if digest else b""
    return part if part and digest_of(part) == digest else None


def digest_of(part: bytes) -> str:
    return sha256(part).hexdigest()


def check_hook_size(hooks: Sequence[Raw]) -> None:
    """Raises `FaultError` unless these Helm hooks fit into the Secret, even if the other manifests do not."""
    packed = pack_json(hooks)
    if len(packed) > MAX_HOOK_BYTES:
        text = (
            f"the hooks take {len(packed) >> 10} KiB when compressed, but the limit is {MAX_HOOK_BYTES >> 10} KiB: "
            "disable some hooks in the values, or set spec.skipHooks"
        )
        raise FaultError(invalid(text))


def pack_json(value: Mapping[str, Any] | Sequence[Any]) -> bytes:
    return zlib.compress(json.dumps(value, sort_keys=True).encode())


def _unpack_json(packed: bytes) -> Any:
    try:
        return json.loads(zlib.decompressobj().decompress(packed, MAX_UNPACKED_BYTES))
    except (zlib.error, RecursionError) as error:
        raise ValueError("the data is damaged") from error
