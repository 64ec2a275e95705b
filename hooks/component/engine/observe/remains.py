"""Finds the Pods and PVCs that a deleted StatefulSet has left, and that a new one with its name would adopt."""

import re
from collections.abc import Iterable, Iterator, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.model.kinds import POD, STATEFUL_SET
from hooks.component.model.workloads import claim_sizes, quantity_or_zero, requested_size


class Remains(NamedTuple):
    """The ordinals of the Pods and of the PVCs. None means that they could not be listed."""

    pods: frozenset[int] | None = None
    claims: frozenset[int] | None = None
    sizes: Mapping[str, Any] = MappingProxyType({})
    """The size of the smallest PVC of each template that has PVCs."""


UNKNOWN_REMAINS = Remains()


def find_remains(manifest: Raw, pods: Iterable[Raw] | None, pvcs: Iterable[Raw] | None) -> Remains:
    """`pods` and `pvcs` are those of the Namespace. What Kubernetes is about to delete does not count."""
    name = manifest["metadata"]["name"]
    adopted = (pod for pod in pods or () if _survives(pod) and _is_selected(pod, manifest))
    ordinals = None if pods is None else frozenset(ordinal for ordinal, _ in numbered(adopted, name))
    if pvcs is None:
        return Remains(ordinals)
    pvcs = list(filter(_survives, pvcs))
    found = {template: dict(numbered(pvcs, f"{template}-{name}")) for template in claim_sizes(manifest)}
    sizes = {
        template: min(map(requested_size, claims.values()), key=quantity_or_zero)
        for template, claims in found.items()
        if claims
    }
    return Remains(ordinals, frozenset(ordinal for claims in found.values() for ordinal in claims), sizes)


def numbered(objects: Iterable[Raw], prefix: str) -> Iterator[tuple[int, Raw]]:
    """Yields the objects that are named `PREFIX-ORDINAL`, each after its ordinal."""
    pattern = re.compile(re.escape(prefix) + "-(0|[1-9][0-9]{0,8})")
    return ((int(found[1]), obj) for obj in objects if (found := pattern.fullmatch(obj["metadata"]["name"])))


def _is_selected(pod: Raw, manifest: Raw) -> bool:
    wanted = dig(manifest, "spec", "selector", "matchLabels")
    return not isinstance(wanted, dict) or wanted.items() <= (pod["metadata"].get("labels") or {}).items()


def _survives(obj: Raw) -> bool:
    """An object that the old StatefulSet still owns is deleted with it, and a PVC that a Pod owns with that Pod."""
    owners = {reference["kind"] for reference in obj["metadata"].get("ownerReferences") or ()}
    return not is_deleting(obj) and owners.isdisjoint((STATEFUL_SET[1], POD[1]))
