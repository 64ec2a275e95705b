"""The digest that SAP's operator gives a Component. It proves that nothing has changed since that operator saw it."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from hooks.component.model.gojson import Struct, sha256
from hooks.meta.objects import Raw
from hooks.meta.times import format_duration, parse_duration

_ORDER = {
    "spec": "namespace name kubeConfig serviceAccountName suspend requeueInterval retryInterval timeout adoptionPolicy "
    "updatePolicy deletePolicy missingNamespacesPolicy additionalManagedTypes reapplyInterval sourceRef digest "
    "revision sticky path values valuesFrom decryption postBuild dependencies",
    "sourceRef": "blueprint httpRepository fluxGitRepository fluxOciRepository fluxBucket fluxHelmChart",
    "httpRepository": "url digestHeader revisionHeader",
    "kubeConfig": "secretRef",
    "decryption": "provider secretRef",
    "postBuild": "substitute substituteFrom patches images",
    "patches": "patch target",
    "target": "group version kind name namespace annotationSelector labelSelector",
    "images": "name newName newTag digest",
}
"""The fields of its Go types, in their order."""
_REFERENCE = "namespace name key"
_AS_GIVEN = ("values", "substitute", "additionalManagedTypes")
_DURATIONS = ("requeueInterval", "retryInterval", "timeout", "reapplyInterval")
_POINTERS = ("values", "postBuild", "target")
"""Fields that Go also writes if they are empty."""
_PATHS = {"source": "spec.sourceRef", "spec.kubeConfig": "spec.clientSpec.kubeConfig.secretRef"}


def sap_digest(component: Raw, references: Mapping[str, str]) -> str:
    """Takes the arguments of `component_digest`."""
    meta = component["metadata"]
    return sha256(
        {
            "generation": meta.get("generation"),
            "annotations": meta.get("annotations") or None,
            "spec": _typed("spec", component.get("spec")),
            **{_reference(field): digest for field, digest in references.items()},
        }
    )


def _reference(field: str) -> str:
    """Converts `spec.valuesFrom[0]` to `refs:["ValuesFrom","0"]`."""
    steps = re.findall(r"\w+", _PATHS.get(field, field))[1:]
    return "refs:" + json.dumps([step[0].upper() + step[1:] for step in steps], separators=(",", ":"))


def _typed(field: str, value: Any) -> Any:
    if field in _AS_GIVEN:
        return value
    if isinstance(value, list):
        return [_typed(field, one) for one in value]
    if isinstance(value, dict):
        given = (name for name in _ORDER.get(field, _REFERENCE).split() if value.get(name) is not None)
        return Struct({name: _typed(name, value[name]) for name in given if value[name] or name in _POINTERS})
    if field in _DURATIONS:
        with suppress(ValueError):
            span = parse_duration(value)
            return f"{span / timedelta(milliseconds=1):g}ms" if 0 < span.total_seconds() < 1 else format_duration(span)
    return value
