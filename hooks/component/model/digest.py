"""Digests of manifests and of Components. Equal objects have equal digests, in every process and version."""

import json
import re
from collections.abc import Mapping
from hashlib import sha256

from hooks.common.kube_types.objects import Raw
from hooks.component.model.names import APPROVE, TEST_AT
from hooks.component.model.policies import ReconcilePolicy

ONCE_DIGEST = "__once__"
"""Digest of an object that is written only once, whatever its manifest says."""

_NO_REVISION = (APPROVE, TEST_AT)
"""The annotations that start no revision."""
_canonical_json = json.JSONEncoder(sort_keys=True, separators=(",", ":"), check_circular=False).encode
_WHOLE_FLOAT = re.compile(r"[:,\[]-?[0-9.]+(?:\.0|e\+)")
"""Finds whole numbers that are written as fractions, and some other text."""


def digest(value: object) -> str:
    """Returns the digest of a JSON value. The order of keys does not matter, and 1.0 is the same number as 1."""
    text = _canonical_json([value])
    if (".0" in text or "e+" in text) and _WHOLE_FLOAT.search(text):
        text = _canonical_json(json.loads(text, parse_float=_parse_number))
    return sha256(text.encode()).hexdigest()


def short_digest(*values: object) -> str:
    """Returns a digest that fits into a label or a name."""
    return digest(values)[:16]


def object_digest(body: Raw, policy: ReconcilePolicy, parent_digest: str) -> str:
    """Returns the digest of a manifest. It changes exactly when the policy asks for an update.

    `parent_digest` is the digest of the Component.
    """
    if policy is ReconcilePolicy.ONCE:
        return ONCE_DIGEST
    if policy is ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE:
        return f"{digest(body)}@{parent_digest}"
    return digest(body)


def component_digest(component: Raw, references: Mapping[str, str]) -> str:
    """Returns the digest of a live Component and of everything that it refers to.

    `references` has a digest for each reference, by any name; it is empty if the object does not exist.
    """
    meta = component["metadata"]
    annotations = {name: text for name, text in (meta.get("annotations") or {}).items() if name not in _NO_REVISION}
    identity = {"generation": meta.get("generation"), "annotations": annotations}
    return digest({**identity, "spec": component.get("spec"), "references": dict(references)})


def _parse_number(text: str) -> int | float:
    number = float(text)
    return int(number) if number.is_integer() else number
