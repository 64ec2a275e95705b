"""The annotations with which one object hands its resource over to another (protocol §20)."""

import re
from hashlib import sha256

from hooks.aruba.model.annotations import MOVED_FROM
from hooks.aruba.model.long_form import ReferencedName
from hooks.common.kube_types.object_meta import ObjectMeta

MOVE_LABEL = MOVED_FROM
"""Repeats the annotation as a digest, so that a reference to the old name can find the new object with a selector."""
MOVED = "Moved"
"""The reason of the condition Ready of an object that has handed its resource over."""
_NAMED = re.compile(r"(?:([a-z0-9][-a-z0-9]{0,62})/)?([a-z0-9][-a-z0-9.]{0,252})")


def parse_name(value: str, namespace: str) -> ReferencedName | None:
    """Reads `name` or `namespace/name`. Returns None for any other text."""
    found = _NAMED.fullmatch(value.strip())
    return ReferencedName(found[1] or namespace, found[2]) if found else None


def moved_from(meta: ObjectMeta) -> ReferencedName | None:
    """Returns the earlier object that the annotation names, or None if the annotation is missing or invalid."""
    named = parse_name(meta.annotations.get(MOVED_FROM, ""), meta.namespace or "")
    return None if named == (meta.namespace, meta.name) else named


def move_digest(named: ReferencedName) -> str:
    """Returns the value of the label. A name may be too long for a label."""
    return sha256(str(named).encode()).hexdigest()[:32]
