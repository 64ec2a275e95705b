"""The digests of a revision's values. They tell which values differ between revisions, without storing the values."""

import json
import zlib
from base64 import b64decode
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.model.digest import digest
from hooks.component.stored.manifests import MAX_PACKED_BYTES

VALUE_DIGESTS_KEY = "value-digests"
"""An optional key in the Secret of a revision, beside the manifests."""
_MAX_VALUE_DEPTH = 10


def digest_value(value: object) -> str:
    return digest(value)[:16]


def flatten_values(values: Mapping[str, Any], path: tuple[str, ...] = ()) -> Iterator[tuple[str, Any]]:
    """Yields each value with its name, such as `image.tag`. A list counts as one value."""
    for name, value in values.items():
        if value and isinstance(value, dict) and len(path) < _MAX_VALUE_DEPTH:
            yield from flatten_values(value, (*path, name))
        else:
            yield ".".join((*path, name)), value


def pack_value_digests(digests: Mapping[str, str]) -> bytes:
    return zlib.compress(json.dumps(digests).encode())


def read_value_digests(secret: Raw) -> dict[str, str] | None:
    """Reads the digests with a size limit, because the digest in the status does not cover them."""
    with suppress(ValueError, zlib.error, RecursionError):
        packed = b64decode(secret["data"].get(VALUE_DIGESTS_KEY, ""))
        digests = json.loads(zlib.decompressobj().decompress(packed, 4 * MAX_PACKED_BYTES))
        return digests if isinstance(digests, dict) else None
    return None
