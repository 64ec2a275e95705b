"""Adds to a manifest all that a write must keep from the live object, or from a StatefulSet's predecessor."""

from collections.abc import Iterator
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.applying.restarts import with_restart_marks
from hooks.component.engine.decide.fields.autoscaling import with_scaled_replicas
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.decide.rollback.irreversible import keep_irreversible
from hooks.component.engine.decide.rules import Guard
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.decide.volumes.stateful_sets import (
    WHEN_SCALED,
    find_protected_fields,
    reconstruct_predecessor,
    record_stateful_set,
)
from hooks.component.engine.decide.volumes.volume_growth import SizeChange, size_changes
from hooks.component.engine.observe.remains import UNKNOWN_REMAINS
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.annotations import applied_digest
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.kinds import STATEFUL_SET
from hooks.component.model.messages import explain
from hooks.component.model.names import WANTED_REPLICAS
from hooks.component.model.status import Item
from hooks.component.model.workloads import FIRST_ORDINAL, REPLICAS, ordinals_of, with_pod_annotations


class KeptManifest(NamedTuple):
    dependent: Dependent
    remarks: tuple[Message, ...] = ()
    """Tell the user about changes that are not made."""


def with_kept_fields(dependent: Dependent, item: Item | None, snapshot: Snapshot) -> KeptManifest:
    """Keeps ignored fields, the marks of restarts, replicas that an autoscaler decides, and what protects volumes."""
    key = dependent.key
    never_shrinks = Guard.IRREVERSIBLE in snapshot.rules.guard
    before = live = snapshot.live.get(key)
    manifest = with_restart_marks(dependent, live, snapshot.related.config)
    is_stateful_set = key[:2] == STATEFUL_SET and isinstance(manifest.body.get("spec"), dict)
    if before is None:
        if not is_stateful_set:
            return KeptManifest(manifest)
        remains = snapshot.related.remains.get(key, UNKNOWN_REMAINS)
        before = reconstruct_predecessor(manifest.body, item, remains, never_shrinks)
        manifest = _as_replacement(manifest, item, before)
    wanted = with_live_values(with_scaled_replicas(manifest, before, snapshot.related.scale_targets), before)
    is_unchanged = live is None or applied_digest(live) == manifest.digest
    kept = _with_grown_fields(wanted, before, snapshot) if is_unchanged else wanted
    if not is_stateful_set:
        return KeptManifest(kept)
    record = record_stateful_set(item.statefulSet if item else None, manifest, live, never_shrinks)
    protected = find_protected_fields(manifest.body, before, record, never_shrinks)
    fields, sizes = {*protected} - {*wanted.ignored}, size_changes(wanted.body, kept.body)
    remarks = _describe_kept(wanted, before, fields, sizes, snapshot.advisor)
    return KeptManifest(_with_protected(kept, manifest, before, protected), tuple(remarks))


def _with_grown_fields(unchanged: Dependent, before: Raw, snapshot: Snapshot) -> Dependent:
    """Keeps the sizes and versions that a rollback or a person has left higher, so that a reapply does not fail."""
    ignoring = keep_irreversible(unchanged, before, snapshot.policies.kinds, snapshot.now, only_growing=True)
    return unchanged if ignoring is unchanged else with_live_values(ignoring, before)


def _with_protected(kept: Dependent, manifest: Dependent, before: Raw, fields: tuple[Pointer, ...]) -> Dependent:
    if REPLICAS in fields:
        kept = kept.with_annotations({WANTED_REPLICAS: str(len(ordinals_of(manifest.body)))})
    with_defaults = before | {"spec": before["spec"] | {"ordinals": {"start": ordinals_of(before).start}}}
    return kept._replace(body=with_live_values(kept._replace(ignored=fields), with_defaults).body)


def _as_replacement(manifest: Dependent, item: Item | None, before: Raw) -> Dependent:
    """Keeps what an update would have kept, because the manifest does not set it."""
    carried = item.carried if item else None
    is_scaled = dig(manifest.body, *REPLICAS) is None and len(ordinals_of(before)) > 1
    ignored = (REPLICAS,) if is_scaled or (carried and carried.replicas is not None) else ()
    body = with_pod_annotations(manifest.body, (carried and carried.podAnnotations) or {})
    return manifest._replace(body=body, ignored=(*manifest.ignored, *ignored))


def _describe_kept(
    wanted: Dependent, before: Raw, fields: set[Pointer], sizes: list[SizeChange], advisor: Advisor
) -> Iterator[Message]:
    key, ordinals = wanted.key, ordinals_of(before)
    if not fields and not sizes:
        return
    keep = advisor.for_dependent(remedies.KEEP_LIVE_VALUE, key)
    if REPLICAS in fields and dig(wanted.body, *REPLICAS) is not None:
        yield explain(
            f"{key} keeps its {len(ordinals)} replicas, because Kubernetes would delete the "
            "PersistentVolumeClaims of the others",
            keep,
            advisor.for_dependent(remedies.SCALE_DOWN, key, {"spec": {"replicas": len(ordinals_of(wanted.body))}}),
        )
    if FIRST_ORDINAL in fields:
        cause = "because Kubernetes would otherwise delete PersistentVolumeClaims"
        yield explain(f"{key} keeps {ordinals.start} in spec.ordinals.start, {cause}", keep)
    if WHEN_SCALED in fields:
        cause = "because it may have more Pods than replicas"
        yield Message(f"{key} keeps whenScaled: Retain until its next update, {cause}")
    for size in sizes:
        yield explain(f"{key} keeps the size {size.old} of {size.template} in spec.volumeClaimTemplates", keep)
