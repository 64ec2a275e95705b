"""The values of Secrets: as the API server stores them, and with the version that tells them from earlier ones."""

from base64 import b64decode, b64encode
from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw, dict_at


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


def unwrap_base64(text: str) -> str:
    """Removes the line breaks that the API server ignores. Kustomize's generators write them from 52 bytes on."""
    return text.replace("\r", "").replace("\n", "")


def with_stored_data(manifest: Raw) -> Raw:
    """Returns a Secret or a ConfigMap with its data as the API server stores it. Other objects are unchanged."""
    field = {"Secret": "data", "ConfigMap": "binaryData"}.get(manifest["kind"])
    if field is None:
        return manifest
    values = {name: unwrap_base64(str(text or "")) for name, text in dict_at(manifest, field).items()}
    stored = dict(manifest)
    if manifest["kind"] == "Secret":
        for name, text in dict_at(manifest, "stringData").items():
            values[name] = b64encode(str(text).encode(errors="replace")).decode()
        stored.pop("stringData", None)
    return stored | {field: values} if values else stored
