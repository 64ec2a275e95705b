"""The size of a Component in etcd, and its limit."""

import json
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.archive import MIB

ETCD_MAX_BYTES = 3 * MIB // 2
"""The default size limit of one object in etcd."""
RESERVED_BYTES = 32 * 2**10
"""Bytes for the rest of the status, with its longest message, and for etcd's own needs."""
MAX_COMPONENT_BYTES = ETCD_MAX_BYTES - RESERVED_BYTES


def has_room_for(component: Raw, size: int) -> bool:
    """Says whether etcd would store the Component with this many more bytes."""
    stored = {**component, "metadata": {**component["metadata"], "managedFields": None}}
    return json_size(stored) + size <= MAX_COMPONENT_BYTES


def json_size(value: Any) -> int:
    """Returns the length in Go's JSON, which writes three characters as escapes."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    return len(text.encode(errors="replace")) + 5 * sum(map(text.count, "<>&"))
