"""`status.beforeDeletion`: the inventory and the operation as they were when a deletion began, for `undelete`.

A deletion overwrites both, and neither follows from the live objects: a Job that has run may be gone, for example.
"""

import json
import zlib
from base64 import b64decode, b64encode

from hooks.common.kube_types.objects import Raw
from hooks.component.model.component import Component
from hooks.component.model.sizes import has_room_for
from hooks.component.model.status import OperationType

SAVED_FIELDS = ("inventory", "operation")


def pack_records(component: Component) -> str | None:
    """Returns the value for the first pass of a deletion. It is omitted if the Component would be too large."""
    status, operation = component.raw.get("status") or {}, component.status.operation
    if not component.is_newly_deleted or (operation and operation.type is OperationType.DELETE):
        return None
    records = {name: status[name] for name in SAVED_FIELDS if name in status}
    packed = b64encode(zlib.compress(json.dumps(records, sort_keys=True).encode())).decode()
    return packed if has_room_for(component.raw, len(packed)) else None


def unpack_records(packed: str | None) -> Raw | None:
    """Returns the saved fields of the status, or None if there are none that can be read."""
    try:
        return dict(json.loads(zlib.decompress(b64decode(packed or ""))))
    except (ValueError, TypeError, zlib.error):
        return None
