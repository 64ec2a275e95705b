"""Protects the PVCs of a StatefulSet, whether it is created, updated, applied again or rolled back.

With `whenScaled: Delete`, Kubernetes deletes each Pod outside the ordinals of the StatefulSet together with its PVCs,
also a Pod that it has just adopted. So a manifest is always compared with a predecessor. That is the live object or, if
there is none, a reconstruction from the inventory and from the Pods and PVCs that remain.
"""

import json
from collections.abc import Collection, Iterator
from typing import Any

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.observe.remains import Remains
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.kinds import STATEFUL_SET, deletes_pvcs
from hooks.component.model.status import Item, StatefulSetRecord
from hooks.component.model.workloads import (
    CLAIM_SIZES,
    FIRST_ORDINAL,
    REPLICAS,
    claim_sizes,
    ordinals_of,
    quantity_or_zero,
    requested_size,
    values_at,
)

WHEN_SCALED = ("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
MAX_GAP = 10
"""The largest distance between the ordinals of two PVCs that count as those of one StatefulSet."""


def record_stateful_set(
    last: StatefulSetRecord | None, dependent: Dependent, live: Raw | None, never_shrinks: bool
) -> StatefulSetRecord | None:
    """Returns the new record. After a rollback, neither its manifest nor the one before counts as a scale-down."""
    if live is None or dependent.key[:2] != STATEFUL_SET:
        return last
    replicas, start = (last.manifestReplicas, last.manifestStart) if last else (None, None)
    if applied_digest(live) == dependent.digest:
        wanted = ordinals_of(dependent.body)
        replicas = min(replicas or 0, len(wanted)) if never_shrinks else len(wanted)
        start = None if never_shrinks and start != wanted.start else wanted.start
    current, sizes = ordinals_of(live), {name: str(size) for name, size in claim_sizes(live).items()}
    return StatefulSetRecord(
        replicas=len(current), start=current.start, sizes=sizes or None, manifestReplicas=replicas, manifestStart=start
    )


def reconstruct_predecessor(manifest: Raw, item: Item | None, remains: Remains, never_shrinks: bool) -> Raw:
    """Returns the manifest with the ordinals and sizes that a StatefulSet which does not exist has left in use.

    If neither its Pods nor its PVCs could be listed, there may be more Pods than the record says. The predecessor then
    retains its PVCs, which the new StatefulSet continues to do until those Pods are gone.
    """
    before: Raw = json.loads(json.dumps(manifest))  # unlike `deepcopy`, this separates what YAML aliases share
    wanted, ordinals = ordinals_of(manifest), _ordinals_in_use(manifest, item, remains)
    spec = before["spec"]
    if len(ordinals) != len(wanted):
        spec["replicas"] = len(ordinals)
    if ordinals.start != wanted.start:
        spec["ordinals"] = {"start": ordinals.start}
    if remains.pods is None and remains.claims is None and deletes_pvcs(manifest, "whenScaled"):
        dig(before, *WHEN_SCALED[:-1])["whenScaled"] = "Retain"
    for template in values_at(before, *CLAIM_SIZES[:3]):
        if size := requested_size(template):
            others = _sizes_in_use(str(dig(template, "metadata", "name")), item, remains, never_shrinks)
            dig(template, *CLAIM_SIZES[3:-1])["storage"] = max((size, *others), key=quantity_or_zero)
    return before


def _ordinals_in_use(manifest: Raw, item: Item | None, remains: Remains) -> range:
    """What remains counts more than the record, because somebody may have scaled the StatefulSet since the last pass.

    A PVC without a Pod is from an earlier scale-down if the record is known to be current: the Pods agree with it, or
    the operator itself has deleted the StatefulSet.
    """
    record, carried = (item.statefulSet, item.carried) if item else (None, None)
    recorded, pods = ordinals_of(manifest), remains.pods or frozenset()
    if record:
        recorded = range(record.start, record.start + record.replicas)
    elif carried and carried.replicas is not None:
        recorded = range(recorded.start, recorded.start + carried.replicas)
    if record and remains.pods is not None and (carried or (pods and _span(pods) == recorded)):
        return _span({*pods, *recorded[:1], *recorded[-1:]}) or recorded
    claims = remains.claims if deletes_pvcs(manifest, "whenScaled") else None
    found = _span(pods | _without_strays(claims or (), {*pods, recorded.start, recorded.stop})) or recorded
    return range(recorded.start, found.stop) if found.start in recorded else found  # the first replica may be lost


def _without_strays(claims: Collection[int], known: Collection[int]) -> set[int]:
    """Leaves out the numbers that are far from all others. A copy named data-db-2024 must not add 2024 replicas."""
    lowest, highest = min(known), max(known)
    for ordinal in sorted(claims):
        highest = ordinal if highest < ordinal <= highest + MAX_GAP else highest
    for ordinal in sorted(claims, reverse=True):
        lowest = ordinal if lowest - MAX_GAP <= ordinal < lowest else lowest
    return {ordinal for ordinal in claims if lowest <= ordinal <= highest}


def _sizes_in_use(template: str, item: Item | None, remains: Remains, never_shrinks: bool) -> Iterator[Any]:
    """A template keeps its size while it has PVCs. A rollback also keeps that of a growth which it has interrupted."""
    if item and item.statefulSet and (remains.claims is None or template in remains.sizes):
        yield (item.statefulSet.sizes or {}).get(template)
    if never_shrinks:
        yield remains.sizes.get(template)


def find_protected_fields(
    manifest: Raw, before: Raw, record: StatefulSetRecord | None, never_shrinks: bool
) -> tuple[Pointer, ...]:
    """Returns the fields that must keep the predecessor's values, because Kubernetes would otherwise delete PVCs.

    The user asks for their deletion by lowering the replicas in the manifest, or by changing its first ordinal. A
    rollback, a reapply or another edit does not count, nor does an edit of a StatefulSet that is larger than recorded.
    """
    if not any(deletes_pvcs(source, "whenScaled") for source in (before, manifest)):
        return ()
    wanted, current = ordinals_of(manifest), ordinals_of(before)
    fields: list[Pointer] = [WHEN_SCALED] if _may_retain_surplus_pods(before) else []
    if not current or (wanted.start <= current.start and current.stop <= wanted.stop):
        return tuple(fields)
    is_lowered = is_moved = False
    if record and not never_shrinks and len(current) <= record.replicas:
        is_lowered = dig(manifest, *REPLICAS) is not None and len(wanted) < (record.manifestReplicas or 0)
        is_moved = record.manifestStart not in (None, wanted.start)
    fields += [FIRST_ORDINAL] if wanted.start != current.start and not is_moved else []
    fields += [REPLICAS] if len(wanted) < len(current) and not is_lowered else []
    return tuple(fields)


def _may_retain_surplus_pods(before: Raw) -> bool:
    """Says whether Pods may still have to be removed under `Retain`. A switch to `Delete` would take their PVCs."""
    status = before.get("status") or {}
    has_surplus = "observedGeneration" not in status or status.get("replicas", 0) > len(ordinals_of(before))
    return bool(has_surplus and dig(before, *WHEN_SCALED) == "Retain")


def _span(ordinals: Collection[int]) -> range:
    return range(min(ordinals), max(ordinals) + 1) if ordinals else range(0)
