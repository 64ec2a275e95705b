"""Splits objects into fields that can be compared between two installations."""

from __future__ import annotations

import json
import re
from base64 import b64decode
from collections.abc import Iterator
from typing import Any, NamedTuple

from comparisons.switching.snapshots import Key, Snapshot
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.support.types import Object

Fields = dict[str, Any]
"""The values of an object that have no parts, by their path."""

_NOT_COMPARED = re.compile(
    r"\.(apiVersion|kind|status)\b"
    r"|\.metadata\.(uid|resourceVersion|generation|creationTimestamp|managedFields)\b"
    rf"|\.metadata\.(labels|annotations)\.(meta\.helm\.sh|[\w.-]*{re.escape(SAP_OPERATOR_NAME)})/"
    r"|\.metadata\.labels\.app\.kubernetes\.io/managed-by$"
    # These count the rollouts, which the Pod starts show.
    r"|\.metadata\.annotations\.(deployment\.kubernetes\.io/revision|deprecated\.daemonset\.template\.generation)$"
)
_ASSIGNED_BY_SERVER = re.compile(r".*\.(clusterIP|clusterIPs\[\d+\]|nodePort|healthCheckNodePort|uid|.*controller-uid)")


class Mismatch(NamedTuple):
    """A difference between two snapshots. None stands for a missing object or field."""

    key: Key
    path: str
    """Empty if the whole object is missing on one side."""
    wanted: Any
    actual: Any

    def __str__(self) -> str:
        if not self.path:
            return f"{self.key} {'exists only' if self.actual else 'is missing'} with the Component"
        return f"{self.key} has {self.path[1:]} {self.wanted!r:.60}, but {self.actual!r:.60} with the Component"


def mismatches(wanted: Snapshot, actual: Snapshot) -> Iterator[Mismatch]:
    for key in sorted(wanted.keys() | actual.keys()):
        if key not in actual:
            yield Mismatch(key, "", "exists", None)
        elif key not in wanted:
            yield Mismatch(key, "", None, "exists")
        elif wanted[key] != actual[key]:
            fields = fields_of(key, wanted[key])
            others = fields_of(key, actual[key])
            for path in sorted(fields.keys() | others.keys()):
                if fields.get(path) != others.get(path):
                    yield Mismatch(key, path, fields.get(path), others.get(path))


def fields_of(key: Key, item: Object) -> Fields:
    """Leaves out the status and the deployers' own metadata. Of an address or a UID, only the presence counts."""
    if (key.group, key.kind) == ("", "Secret"):
        item = _with_decoded_data(item)
    found = {}
    for path, value in _leaves(item, ""):
        if _NOT_COMPARED.match(path) or (".finalizers[" in path and value.startswith(SAP_OPERATOR_NAME)):
            continue
        is_assigned = _ASSIGNED_BY_SERVER.fullmatch(path) and value not in ("None", "", None)
        is_token_volume = str(value).startswith("kube-api-access-")  # the API server adds it to each Pod
        found[path] = "assigned" if is_assigned or is_token_volume else value
    return found


def _with_decoded_data(secret: Object) -> Object:
    """Base64 hides small differences in length. Latin-1 gives one character for each byte."""
    data = {name: _decode(str(value or "")) for name, value in (secret.get("data") or {}).items()}
    data |= {name: str(value or "").encode() for name, value in (secret.get("stringData") or {}).items()}
    return secret | {"stringData": None, "data": {name: value.decode("latin-1") for name, value in data.items()}}


def _decode(text: str) -> bytes:
    try:
        return b64decode(text)
    except ValueError:  # `helm template` also prints Secrets that the API server refuses
        return text.encode()


def _leaves(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    if path.endswith(".openAPIV3Schema"):  # as one field, because it can have 100,000
        yield path, json.dumps(value, sort_keys=True)
    elif isinstance(value, dict) and value:
        for name, part in value.items():
            yield from _leaves(part, f"{path}.{name}")
    elif isinstance(value, list) and value:
        for index, part in enumerate(value):
            yield from _leaves(part, f"{path}[{index}]")
    else:
        yield path, value
