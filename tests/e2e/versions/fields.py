"""Splits objects into fields that can be compared between two installations."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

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


def fields_of(item: Object) -> Fields:
    """Leaves out the status and the deployers' own metadata. Of an address or a UID, only the presence counts."""
    found = {}
    for path, value in _leaves(item, ""):
        if _NOT_COMPARED.match(path) or (".finalizers[" in path and value.startswith(SAP_OPERATOR_NAME)):
            continue
        is_assigned = _ASSIGNED_BY_SERVER.fullmatch(path) and value != "None"
        is_token_volume = str(value).startswith("kube-api-access-")  # the API server adds it to each Pod
        found[path] = "assigned" if is_assigned or is_token_volume else value
    return found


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
