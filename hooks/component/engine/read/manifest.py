"""One rendered object: checks that its common fields have the right types, and prepares it for applying.

Rendered objects can be any JSON. They are shared between passes, so nothing here changes them.
"""

import re
from base64 import b64encode
from collections.abc import Iterator
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.faults import format_value
from hooks.component.model.names import DIGEST, OWNER_ID

_SECRET = ("", "Secret")
_STRING_MAPS = {("", "ConfigMap"): ("data",), _SECRET: ("data", "stringData")}
"""The fields with string values in the kinds where people most often forget the quotes."""
_API_VERSION = re.compile(r"(?:([a-z0-9][-.a-z0-9]{0,252})/)?([a-z0-9][-a-z0-9]{0,62})")
_KIND = re.compile(r"[A-Za-z][-A-Za-z0-9]{0,62}")
_NAMESPACE = re.compile(r"[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?")
_SERVER_METADATA = frozenset(
    ("creationTimestamp", "deletionTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid")
)
"""Metadata that only the API server sets. Manifests have it if somebody exported them from a cluster."""
_OWN_METADATA = frozenset((OWNER_ID, DIGEST))


class Manifest(NamedTuple):
    """A rendered object whose common fields are valid."""

    raw: Raw
    group: str
    version: str
    kind: str
    namespace: str
    """As the manifest has it; empty if it has none."""
    name: str
    annotations: dict[str, str]

    def __str__(self) -> str:
        return str(Key(self.group, self.kind, self.namespace, self.name))

    def body(self, namespace: str) -> Raw:
        """Returns the object to apply: in this Namespace, and without metadata of the operator or the API server.

        Its labels and annotations are always objects. A Secret has all its values in `data`: keys that the manifest
        drops from `stringData` would stay in the live object.
        """
        metadata = {key: value for key, value in self.raw["metadata"].items() if key not in _SERVER_METADATA}
        metadata["labels"] = _without_own_keys(metadata.get("labels"))
        metadata["annotations"] = self.annotations
        metadata.pop("namespace", None)
        if namespace:
            metadata["namespace"] = namespace
        body = {**self.raw, "metadata": metadata}
        if (self.group, self.kind) == _SECRET and "stringData" in body:
            plain = _string_map(body.pop("stringData"))
            encoded = {key: b64encode(text.encode(errors="replace")).decode() for key, text in plain.items()}
            body["data"] = {**(body.get("data") or {}), **encoded}
        return body


def read_manifest(raw: object, position: int) -> Manifest | list[str]:
    """Returns the manifest, or its faults. `position` is its number in the set, for objects without a name."""
    if not isinstance(raw, dict):
        text = format_value(raw)
        return [f"the object at position {position} is {text}: write an object with apiVersion, kind and metadata"]
    api_version, kind, meta = raw.get("apiVersion"), raw.get("kind"), raw.get("metadata")
    parts = _API_VERSION.fullmatch(api_version) if isinstance(api_version, str) else None
    group = "" if parts is None else parts[1] or ""
    faults = [*_type_faults(api_version, parts is not None, kind), *_metadata_faults(meta)]
    for field in _STRING_MAPS.get((group, str(kind)), ()):
        faults += _string_map_faults(field, raw.get(field), secret=True)
    if faults or parts is None or not isinstance(meta, dict):
        return [f"{_describe_object(kind, meta, position)}: {fault}" for fault in faults]
    namespace, annotations = meta.get("namespace") or "", _without_own_keys(meta.get("annotations"))
    return Manifest(raw, group, parts[2], str(kind), namespace, meta["name"], annotations)


def _type_faults(api_version: object, valid: bool, kind: object) -> Iterator[str]:
    if not valid:
        yield f"apiVersion is {format_value(api_version)}: write a version such as v1 or apps/v1"
    if not _matches(_KIND, kind):
        yield f"kind is {format_value(kind)}: write a kind such as ConfigMap"


def _metadata_faults(meta: object) -> Iterator[str]:
    if not isinstance(meta, dict):
        yield f"metadata is {format_value(meta)}: write an object with a name"
        return
    if meta.get("generateName"):
        yield (
            "metadata.generateName is set: write only metadata.name, because the name must be the same in every "
            "reconciliation"
        )
    elif not _is_name(meta.get("name")):
        name = format_value(meta.get("name"))
        yield f"metadata.name is {name}: write a string without / and %, in quotes if it is a number"
    if meta.get("namespace") not in (None, "") and not _has_namespace(meta):
        advice = "write up to 63 lower-case letters, digits and hyphens, in quotes if it is a number"
        yield f"metadata.namespace is {format_value(meta['namespace'])}: {advice}"
    for field in ("labels", "annotations"):
        yield from _string_map_faults(f"metadata.{field}", meta.get(field))


def _string_map_faults(field: str, value: object, secret: bool = False) -> Iterator[str]:
    """Yields a fault for each value that is not a string. With `secret`, the messages do not quote the values."""
    if value is None:
        return
    if not isinstance(value, dict):
        yield f"{field} is {'not an object' if secret else format_value(value)}: write a map of strings"
        return
    for key, item in value.items():
        if not isinstance(item, str) and item is not None:
            content = "a non-string value" if secret else format_value(item)
            yield f"{field} has {content} for {format_value(key)}: write the value in quotes"


def _string_map(value: dict[str, str | None] | None) -> dict[str, str]:
    """Returns a map of strings with null replaced by the empty string, as Kubernetes reads it."""
    return {key: text or "" for key, text in (value or {}).items()}


def _without_own_keys(value: dict[str, str | None] | None) -> dict[str, str]:
    return {key: text for key, text in _string_map(value).items() if key not in _OWN_METADATA}


def _is_name(value: object) -> bool:
    if not isinstance(value, str) or value in ("", ".", "..") or len(value) > 253:
        return False
    return value.isprintable() and "/" not in value and "%" not in value


def _matches(pattern: re.Pattern[str], value: object) -> bool:
    return isinstance(value, str) and pattern.fullmatch(value) is not None


def _describe_object(kind: object, meta: object, position: int) -> str:
    """Names an object that has faults, as far as its fields allow it."""
    label = str(kind) if _matches(_KIND, kind) else "object"
    meta = meta if isinstance(meta, dict) else {}
    if not _is_name(meta.get("name")):
        return f"{label} at position {position}"
    return str(Key("", label, meta["namespace"] if _has_namespace(meta) else "", meta["name"]))


def _has_namespace(meta: Raw) -> bool:
    return _matches(_NAMESPACE, meta.get("namespace"))
