"""One value of a Secret, with the version that distinguishes it from earlier values."""

from base64 import b64decode
from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw


class SecretValue(NamedTuple):
    value: bytes
    version: str
    """UID and resourceVersion of the Secret."""
    annotations: Mapping[str, str] = MappingProxyType({})


def secret_value_of(secret: Raw, key: str, secret_types: tuple[str, ...]) -> SecretValue | None:
    """Returns the value of the key, or None unless the Secret has this key and one of these types."""
    encoded, meta = (secret.get("data") or {}).get(key), secret["metadata"]
    if encoded is None or secret.get("type") not in secret_types:
        return None
    version = "/".join(meta.get(part, "") for part in ("uid", "resourceVersion"))
    return SecretValue(b64decode(encoded), version, meta.get("annotations") or {})
