"""Reads what a workload's Pods use, and the sizes of its volumes. A manifest can be any JSON."""

from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.quantities import parse_quantity
from hooks.component.model.kinds import CONFIG_MAP, SECRET

CLAIM_SIZES = ("spec", "volumeClaimTemplates", "*", "spec", "resources", "requests", "storage")
REPLICAS = ("spec", "replicas")
FIRST_ORDINAL = ("spec", "ordinals", "start")
POD_ANNOTATIONS = ("spec", "template", "metadata", "annotations")
_CONFIG_REFERENCES = (
    (CONFIG_MAP, ("volumes", "*", "configMap"), "name"),
    (SECRET, ("volumes", "*", "secret"), "secretName"),
    (CONFIG_MAP, ("volumes", "*", "projected", "sources", "*", "configMap"), "name"),
    (SECRET, ("volumes", "*", "projected", "sources", "*", "secret"), "name"),
    *(
        (kind, (containers, "*", *path), "name")
        for containers in ("containers", "initContainers")
        for kind, path in (
            (CONFIG_MAP, ("envFrom", "*", "configMapRef")),
            (SECRET, ("envFrom", "*", "secretRef")),
            (CONFIG_MAP, ("env", "*", "valueFrom", "configMapKeyRef")),
            (SECRET, ("env", "*", "valueFrom", "secretKeyRef")),
        )
    ),
)
"""The kind, the path in a Pod's spec, and the field with the name."""


def values_at(value: Any, *path: str) -> Iterator[Any]:
    """Yields the values at a path, in which `*` stands for each item of a list."""
    if not path:
        if value is not None:
            yield value
    elif path[0] == "*":
        for item in value if isinstance(value, list) else ():
            yield from values_at(item, *path[1:])
    elif isinstance(value, dict):
        yield from values_at(value.get(path[0]), *path[1:])


def value_at(value: Any, *path: str) -> Any:
    """Like `dig`, for a path that may contain `*`. Returns the first value."""
    return next(values_at(value, *path), None)


def with_value(obj: Raw, pointer: tuple[str, ...], value: Any) -> Raw:
    """Returns a copy with this value. None removes the field."""
    step, rest = pointer[0], pointer[1:]
    if not rest:
        return {name: old for name, old in obj.items() if name != step} if value is None else obj | {step: value}
    inner = obj.get(step)
    if not isinstance(inner, dict) and value is None:
        return obj
    return obj | {step: with_value(inner if isinstance(inner, dict) else {}, rest, value)}


def pod_spec(obj: Raw) -> Any:
    """Returns the spec of the object's Pods, or None."""
    return obj.get("spec") if obj.get("kind") == "Pod" else dig(obj, "spec", "template", "spec")


def pod_annotations(workload: Raw) -> Raw:
    return dict_at(workload, *POD_ANNOTATIONS)


def with_pod_annotations(workload: Raw, annotations: Raw) -> Raw:
    """Returns a copy with additional annotations in its Pod template. A workload without a template is unchanged."""
    template = dig(workload, "spec", "template")
    if not annotations or not isinstance(template, dict) or not isinstance(template.get("metadata"), dict):
        return workload
    metadata = template["metadata"] | {"annotations": pod_annotations(workload) | annotations}
    return workload | {"spec": workload["spec"] | {"template": template | {"metadata": metadata}}}


def config_sources(workload: Raw) -> dict[Key, bool]:
    """Returns the ConfigMaps and Secrets that the Pods use, and for each whether the Pods can start without it."""
    sources: dict[Key, bool] = {}
    for kind, path, field in _CONFIG_REFERENCES:
        for reference in values_at(pod_spec(workload), *path):
            if isinstance(name := dig(reference, field), str) and name:
                key = Key(*kind, workload["metadata"].get("namespace", ""), name)
                sources[key] = sources.get(key, True) and reference.get("optional") is True
    return sources


def claim_names(workload: Raw) -> set[str]:
    """Returns the names of the PVCs that the Pods mount, apart from those of `volumeClaimTemplates`."""
    return set(map(str, values_at(pod_spec(workload), "volumes", "*", "persistentVolumeClaim", "claimName")))


def claim_sizes(stateful_set: Raw) -> dict[str, Any]:
    """Returns the requested size of each entry of `volumeClaimTemplates`, by its name."""
    templates = values_at(stateful_set, *CLAIM_SIZES[:3])
    return {str(dig(entry, "metadata", "name")): requested_size(entry) for entry in templates}


def requested_size(claim: Any) -> Any:
    return dig(claim, *CLAIM_SIZES[3:])


def ordinals_of(stateful_set: Raw) -> range:
    """Returns the ordinals of the Pods. A number that is missing or invalid counts as its default."""
    start, replicas = (dig(stateful_set, *path) for path in (FIRST_ORDINAL, REPLICAS))
    start = int(start) if _is_count(start) else 0
    return range(start, start + (int(replicas) if _is_count(replicas) else 1))


def _is_count(value: Any) -> bool:
    return isinstance(value, int | float) and 0 <= value < 2**31


def quantity_or_zero(quantity: object) -> Decimal:
    """Returns 0 for an invalid or negative size, which the API server refuses."""
    return max(parse_quantity(quantity) or Decimal(0), Decimal(0))
