"""Decides how the volumes of a StatefulSet grow, although Kubernetes cannot change `volumeClaimTemplates`.

The PVCs are expanded, the StatefulSet is deleted without its Pods and PVCs, and a new one adopts them. What only the
old StatefulSet has is stored in its record first, because the new one would delete Pods if it had other replicas or
Pod annotations.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import reduce
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.decide.fields.managed_fields import merge_fields, without_path
from hooks.component.engine.observe.remains import numbered
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.gitops_annotations import is_paused
from hooks.component.model.names import RESTARTED_FOR, SAP_OPERATOR_NAME
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import CarriedFields
from hooks.component.model.workloads import (
    POD_ANNOTATIONS,
    REPLICAS,
    claim_sizes,
    ordinals_of,
    pod_annotations,
    quantity_or_zero,
    requested_size,
)

CARRYING_MANAGER = "before-replacement"
"""The manager of the carried fields. If only the operator had them, its next update would remove them."""


class SizeChange(NamedTuple):
    template: str
    old: Any
    new: Any

    @property
    def grows(self) -> bool:
        return quantity_or_zero(self.new) > quantity_or_zero(self.old)


class VolumeGrowth(NamedTuple):
    """The result of the checks before a StatefulSet is replaced."""

    refusal: str = ""
    carried: CarriedFields | None = None
    claims: tuple[tuple[Key, Any], ...] = ()
    """The PVCs that are too small, each with its new size."""


def size_changes(manifest: Raw, live: Raw) -> list[SizeChange]:
    """Returns the entries of `volumeClaimTemplates` whose size the manifest changes."""
    current = claim_sizes(live)
    sizes = (SizeChange(name, current.get(name), size) for name, size in claim_sizes(manifest).items())
    return [
        size for size in sizes if (old := quantity_or_zero(size.old)) and quantity_or_zero(size.new) not in (0, old)
    ]


def needs_growth_check(dependent: Dependent, live: Raw) -> bool:
    """Says whether the next update of a StatefulSet changes a size. With the policy Recreate, it is simply deleted."""
    is_updated = applied_digest(live) != dependent.digest and not (dependent.create_only or is_paused(live))
    if not is_updated or is_deleting(live) or dependent.update is UpdatePolicy.RECREATE:
        return False
    return bool(size_changes(with_live_values(dependent, live).body, live))


def describe_shrinking(key: Key, changes: Iterable[SizeChange]) -> str:
    """Returns the refusal if a volume would become smaller, or else an empty text."""
    change = next((change for change in changes if not change.grows), None)
    if change is None:
        return ""
    return (
        f"{key}: the size of {change.template} in spec.volumeClaimTemplates is {change.new}, but its volumes have "
        f"{change.old} and cannot shrink: set it to at least {change.old}"
    )


def holds_back_pods(wanted: Raw, live: Raw) -> bool:
    """Says whether a partition keeps Pods at an earlier revision. Only the status records which revision that is."""
    is_rolling_out = dig(live, "status", "currentRevision") != dig(live, "status", "updateRevision")
    partition = dig(wanted, "spec", "updateStrategy", "rollingUpdate", "partition")
    return bool(partition) and (is_rolling_out or dig(wanted, "spec", "template") != dig(live, "spec", "template"))


def claims_to_expand(live: Raw, changes: Iterable[SizeChange], pvcs: Sequence[Raw]) -> Iterator[tuple[Raw, Any]]:
    """Yields the PVCs that are too small, with their new size. Those of removed replicas count: they are used again."""
    for change in changes:
        for _, pvc in numbered(pvcs, f"{change.template}-{live['metadata']['name']}"):
            if quantity_or_zero(requested_size(pvc)) < quantity_or_zero(change.new):
                yield pvc, change.new


def carried_fields(manifest: Raw, updated: Raw) -> CarriedFields:
    """Returns what an update in place would keep, but the manifest lacks. `updated` is the result of that update."""
    own, replicas = pod_annotations(manifest), len(ordinals_of(updated))
    annotations = {name: text for name, text in pod_annotations(updated).items() if own.get(name) != text}
    is_wanted = replicas == len(ordinals_of(manifest))
    return CarriedFields(replicas=None if is_wanted else replicas, podAnnotations=annotations or None)


def handover_patch(live: Raw, carried: CarriedFields) -> Raw | None:
    """Returns the metadata patch that moves the carried fields to a manager of their own, or None if that is done."""
    entries = live["metadata"].get("managedFields") or []
    paths: list[tuple[str, ...]] = [
        (*POD_ANNOTATIONS, name) for name in carried.podAnnotations or () if name != RESTARTED_FOR
    ]
    paths += [] if carried.replicas is None else [REPLICAS]
    if not paths or not entries or any(entry.get("manager") == CARRYING_MANAGER for entry in entries):
        return None
    fields: Raw = {}
    for path in (tuple(f"f:{step}" for step in path) for path in paths):
        fields = merge_fields(fields, reduce(lambda below, step: {step: below}, reversed(path), Raw()))
        entries = [
            entry | {"fieldsV1": without_path(entry["fieldsV1"], path)} if _is_of_operator(entry) else entry
            for entry in entries
        ]
    entry = {"manager": CARRYING_MANAGER, "operation": "Update", "apiVersion": live["apiVersion"]}
    return {"managedFields": [*entries, entry | {"fieldsType": "FieldsV1", "fieldsV1": fields}]}


def _is_of_operator(entry: Raw) -> bool:
    return entry.get("manager") == SAP_OPERATOR_NAME
