"""Replaces the values of Secrets by placeholders, for the objects that `check` prints.

The values are replaced before a render reads them. A search in its result would miss every value that a template has
transformed.
"""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Collection
from typing import Any

from hooks.cli.commands.check.encrypted import PLACEHOLDER
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.parsing.documents import read_values
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.model.diff import LAST_APPLIED
from hooks.component.model.redaction import is_secret
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.secrets import VALUES_KEYS

_SWITCHES = (b"", b"true", b"false")
"""These values are kept, because they decide which objects are rendered."""
_ENCRYPTED = (PLACEHOLDER.encode(), b64decode(PLACEHOLDER))
"""What remains of an encrypted value in `stringData` and in `data`."""
_NUMBER = re.compile(rb"[0-9]+")


def mask_input(raw: Raw, reader: ComponentSpec | None = None) -> Raw:
    """Returns a Secret with placeholders of the same types as its values. Other objects are returned as they are.

    A key that `reader` uses as a values file keeps its structure.
    """
    if not is_secret(raw):
        return raw
    documents = _values_keys(reader, raw["metadata"]["name"]) if reader else ()
    data = {}
    for key, content in _read_data(raw).items():
        data[key] = _mask_document(content) if key in documents else _mask_text(content)
    return _with_data(raw, {key: b64encode(content).decode() for key, content in data.items()})


def mask_output(raw: Raw) -> Raw:
    """Returns a Secret with the same placeholder for each key. Other objects are returned as they are."""
    return _with_data(raw, dict.fromkeys(_read_data(raw), PLACEHOLDER)) if is_secret(raw) else raw


def has_encrypted_values(raw: Raw, reader: ComponentSpec) -> bool:
    """Says whether SOPS has encrypted a whole values file that `reader` takes from this Secret."""
    if not is_secret(raw):
        return False
    data = _read_data(raw)
    return any(data.get(key) in _ENCRYPTED for key in _values_keys(reader, raw["metadata"]["name"]))


def _values_keys(spec: ComponentSpec, secret_name: str) -> Collection[str]:
    refs = (ref for ref in spec.valuesFrom or () if (ref.kind, ref.name) == ("Secret", secret_name))
    return {key for ref in refs if not ref.targetPath for key in ((ref.key,) if ref.key else VALUES_KEYS)}


def _read_data(secret: Raw) -> dict[str, bytes]:
    data = {key: _decode(text) for key, text in dict_at(secret, "data").items()}
    return data | {key: str(text or "").encode(errors="replace") for key, text in dict_at(secret, "stringData").items()}


def _decode(text: object) -> bytes:
    try:
        return b64decode(str(text or ""))
    except ValueError:
        return PLACEHOLDER.encode()


def _with_data(secret: Raw, data: dict[str, str]) -> Raw:
    """Keeps only the fields that cannot contain a value. A misspelt `stringData` can, and so can kubectl's copy."""
    metadata = dict(secret["metadata"])
    if LAST_APPLIED in dict_at(metadata, "annotations"):
        metadata["annotations"] = metadata["annotations"] | {LAST_APPLIED: PLACEHOLDER}
    head = {name: secret[name] for name in ("apiVersion", "kind", "metadata", "type", "immutable") if name in secret}
    return head | {"metadata": metadata, "data": data}


def _mask_text(content: bytes) -> bytes:
    if content in _SWITCHES:
        return content
    return b"1" if _NUMBER.fullmatch(content) else PLACEHOLDER.encode()


def _mask_document(content: bytes) -> bytes:
    if content in _ENCRYPTED:
        return b"{}"
    try:
        values = read_values({"": content}, secret=True)
    except InvalidFileError:
        return PLACEHOLDER.encode()
    return json.dumps(_mask_value(values)).encode()


def _mask_value(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _mask_value(item) for name, item in value.items()}
    if isinstance(value, list):
        return [_mask_value(item) for item in value]
    if value is None or value == "" or isinstance(value, bool):
        return value
    return 1 if isinstance(value, int | float) else PLACEHOLDER
