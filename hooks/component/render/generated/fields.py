"""Flattens an object into texts by path, so that two versions of it can be compared field by field."""

import json
import re
from base64 import b64decode
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.render.text_warnings import manifest_name

FieldPath = tuple[str, ...]

_ITEM_NAMES = ("name", "username", "user", "key")
"""The members that identify an item of a list, so that its path does not depend on the order."""
_WORD = re.compile(r"[A-Za-z0-9]+")
GENERATED_SUFFIX = re.compile(r"-[bcdfghkmt2456789]{10}$")
"""The hash that kustomize appends to the name of a generated Secret or ConfigMap."""
MAX_JSON_LENGTH = 32 * 2**10
"""A longer JSON text, such as a dashboard, counts as one field."""


def field_texts(obj: Raw) -> dict[str, str]:
    """Returns the text of each field. A Secret's data is decoded, and a JSON text counts as its members."""
    if obj.get("kind") == "Secret":
        texts = {name: str(text) for name, text in dict_at(obj, "stringData").items()}
        obj = obj | {"data": decode_field(obj, "data") | texts, "stringData": {}}
    return dict(_walk(obj, ""))


def decoded_fields(obj: Raw) -> dict[FieldPath, Any]:
    """Returns each scalar as it is. Data in base64 is decoded, and a Secret's `stringData` counts as its `data`."""
    if obj.get("kind") == "Secret":
        obj = obj | {"data": decode_field(obj, "data") | dict_at(obj, "stringData"), "stringData": {}}
    elif obj.get("kind") == "ConfigMap":
        obj = obj | {"data": decode_field(obj, "binaryData") | dict_at(obj, "data"), "binaryData": {}}
    return dict(_scalars(obj, ()))


def _scalars(value: Any, path: FieldPath) -> Iterator[tuple[FieldPath, Any]]:
    if isinstance(value, list):
        value = dict(zip(_item_names(value), value, strict=True))
    if not isinstance(value, dict):
        yield path, value
        return
    for name, member in value.items():
        yield from _scalars(member, (*path, name))


def holder_name(obj: Raw) -> tuple[str, str, str]:
    """Returns the kind, Namespace and name of a manifest, as a `Place` has them."""
    key = manifest_name(obj)
    return key.kind, key.namespace, GENERATED_SUFFIX.sub("", key.name)


def words_of(text: str) -> set[str]:
    return set(_WORD.findall(text.lower()))


def decode_field(obj: Raw, field: str) -> dict[str, str]:
    """Returns the texts of a field whose values are in base64, by their keys."""
    data = {}
    for name, encoded in dict_at(obj, field).items():
        with suppress(ValueError):  # the API server will name the value that is not base64
            data[name] = b64decode(str(encoded or "")).decode(errors="backslashreplace")
    return data


def _walk(value: Any, path: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, str) and value.startswith(("{", "[")) and len(value) <= MAX_JSON_LENGTH:
        with suppress(ValueError, RecursionError):
            value = json.loads(value) or value
    if isinstance(value, list):
        value = dict(zip(_item_names(value), value, strict=True))
    if not isinstance(value, dict):
        yield path, str(value)
        return
    for name, member in value.items():
        yield from _walk(member, f"{path}/{name}")


def _item_names(items: list[Any]) -> list[str]:
    names = [_item_name(item) for item in items]
    counts = Counter(names)
    return [name if name and counts[name] == 1 else str(index) for index, name in enumerate(names)]


def _item_name(item: Any) -> str:
    found = (item.get(member) for member in _ITEM_NAMES) if isinstance(item, dict) else ()
    return next((name for name in found if isinstance(name, str)), "")
