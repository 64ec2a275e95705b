"""The digest that SAP's operator gives a Component. It proves that nothing has changed since that operator saw it."""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_duration, parse_duration
from hooks.component.model.gojson import GoStruct, go_digest

_FIELD_ORDER = {
    "spec": "namespace name kubeConfig serviceAccountName suspend requeueInterval retryInterval timeout adoptionPolicy "
    "updatePolicy deletePolicy missingNamespacesPolicy additionalManagedTypes reapplyInterval sourceRef digest "
    "revision sticky path values valuesFrom decryption postBuild dependencies",
    "sourceRef": "blueprint httpRepository fluxGitRepository fluxOciRepository fluxBucket fluxHelmChart",
    "httpRepository": "url digestHeader revisionHeader",
    "kubeConfig": "secretRef",
    "decryption": "provider secretRef",
    "postBuild": "substitute substituteFrom patches images",
    "substituteFrom": "name items",
    "items": "key as",
    "patches": "patch target",
    "target": "group version kind name namespace annotationSelector labelSelector",
    "images": "name newName newTag digest",
}
"""The fields of its Go types, in their order."""
_REFERENCE_FIELDS = "namespace name key"
_VERBATIM_FIELDS = ("values", "substitute", "additionalManagedTypes")
_DURATIONS = ("requeueInterval", "retryInterval", "timeout", "reapplyInterval")
_MAX_GO_DURATION = 2**63 / 1e9
"""In seconds."""
_ALWAYS_WRITTEN = ("values", "postBuild", "target", "key", "as")
"""Fields that Go also writes if they are empty."""
_REFERENCE_PATHS = {"source": "spec.sourceRef", "spec.kubeConfig": "spec.clientSpec.kubeConfig.secretRef"}


def sap_digests(component: Raw, references: Mapping[str, str]) -> set[str]:
    """Returns the digests of all versions of SAP's operator. Since 0.1.65, `substituteFrom` embeds its references."""
    embedded = {
        f"{field}.secretReference" if field.startswith("spec.postBuild.substituteFrom") else field: digest
        for field, digest in references.items()
    }
    return {sap_digest(component, references), sap_digest(component, embedded)}


def sap_digest(component: Raw, references: Mapping[str, str]) -> str:
    """Returns SAP's digest of a Component. It takes the same arguments as `component_digest`."""
    meta = component["metadata"]
    return go_digest(
        {
            "generation": meta.get("generation"),
            "annotations": meta.get("annotations") or None,
            "spec": _as_go_value("spec", component.get("spec")),
            **{_reference_key(field): digest for field, digest in references.items()},
        }
    )


def _reference_key(field: str) -> str:
    """Converts `spec.valuesFrom[0]` to `refs:["ValuesFrom","0"]`."""
    steps = re.findall(r"\w+", _REFERENCE_PATHS.get(field, field))[1:]
    return "refs:" + json.dumps([step[0].upper() + step[1:] for step in steps], separators=(",", ":"))


def _as_go_value(field: str, value: Any) -> Any:
    if field in _VERBATIM_FIELDS:
        return value
    if isinstance(value, list):
        return [_as_go_value(field, item) for item in value]
    if isinstance(value, dict):
        names = (name for name in _FIELD_ORDER.get(field, _REFERENCE_FIELDS).split() if value.get(name) is not None)
        return GoStruct({key: _as_go_value(key, value[key]) for key in names if value[key] or key in _ALWAYS_WRITTEN})
    if field in _DURATIONS:
        with suppress(ValueError):
            span = parse_duration(value, _MAX_GO_DURATION)
            return f"{span / timedelta(milliseconds=1):g}ms" if 0 < span.total_seconds() < 1 else format_duration(span)
    return value
