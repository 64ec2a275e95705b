"""Reads what earlier releases have stored beside the manifests in a Secret of the history."""

import json
import zlib
from base64 import b64decode
from contextlib import suppress

from hooks.common.kube_types.objects import Raw, dig

_MAX_UNPACKED_BYTES = 4 * 2**20


def read_value_digests(secret: Raw | None) -> dict[str, str] | None:
    """Reads the digests of the values with a size limit, because the digest in the status does not cover them."""
    with suppress(ValueError, zlib.error, RecursionError):
        packed = b64decode(dig(secret, "data", "value-digests") or "")
        digests = json.loads(zlib.decompressobj().decompress(packed, _MAX_UNPACKED_BYTES))
        return digests if isinstance(digests, dict) else None
    return None
