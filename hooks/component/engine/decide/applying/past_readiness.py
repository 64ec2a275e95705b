"""Tells an object that a change has not made ready yet from one that has been ready with its manifest, and fails now.

Pruning comes last, so that the old objects serve until their successors are ready. But an object that has already been
ready with its current manifest needs no predecessor. If it held back the pruning, a revert could not remove the policy
that has broken it, and one crashing workload would keep all removed objects in the cluster.

Simpler rules fail. If only the changes of the current revision counted, or if the timeout ended the wait, a rename with
a bad image would lose its old Pods.
"""

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.times import parse_time
from hooks.component.engine.decide.applying.restarts import has_new_config, with_restart_marks
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model.annotations import applied_digest
from hooks.component.model.dependencies import has_failed
from hooks.component.model.gate import waits_at_gate
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.status import Item, Phase, Readiness

_DIGEST_LENGTH = 8
"""Each changed record stores such a digest during an upgrade, and the size of the status is limited."""


def last_ready_digest(item: Item) -> str | None:
    """Returns the short digest of the last manifest with which the object was ready, if that is known."""
    return item.digest[:_DIGEST_LENGTH] if item.phase in (Phase.READY, Phase.COMPLETED) else item.readyWith


def has_been_ready(item: Item, snapshot: Snapshot) -> bool:
    """Says whether a needed object has its current manifest, and has been ready with it.

    A child Component must become ready again when its files change. A workload with a restart policy must become ready
    again when its ConfigMaps or Secrets change.
    """
    if item.key[:2] == COMPONENT_KIND:
        return _was_last_seen_ready(item) or _is_unchanged_child(item, snapshot)
    live = snapshot.live.get(item.key)
    if awaits_write(item, snapshot) or (live is not None and _awaits_restart(item, live, snapshot)):
        return False
    if last_ready_digest(item) == item.digest[:_DIGEST_LENGTH]:
        return True
    return live is not None and not is_unready(live, snapshot)  # the waves may not have reached its record


def awaits_write(item: Item, snapshot: Snapshot) -> bool:
    """Says whether the object lacks its current manifest. After a revert, a scheduled object may still have it."""
    live = snapshot.live.get(item.key)
    return item.phase is Phase.SCHEDULED_FOR_APPLICATION and (live is None or applied_digest(live) != item.digest)


def as_after_success(item: Item) -> Item:
    """Returns a record as of the end of the last operation, which has finished, so that all its objects were ready.

    The record may have forgotten that since: after a restart for a rotated Secret, a restore, or an operator's upgrade.
    """
    if item.phase in (Phase.CREATING, Phase.UPDATING) and item.readyWith is None:
        return item.model_copy(update={"readyWith": item.digest[:_DIGEST_LENGTH]})
    return item


def with_older_fault_noted(item: Item, snapshot: Snapshot) -> Item:
    """Records whether the object is ready. The caller knows that the upgrade has not written anything yet."""
    live = snapshot.live.get(item.key)
    if live is None or str(applied_digest(live))[:_DIGEST_LENGTH] != last_ready_digest(item):
        return item
    unready = is_unready(live, snapshot)
    return item if unready == item.wasUnready else item.model_copy(update={"wasUnready": unready})


def has_older_fault(item: Item, snapshot: Snapshot) -> bool:
    """Says whether the object was not ready before the upgrade, which leaves it unchanged. A rollback cannot help it.

    An unchanged object that was ready before does count against the upgrade, because a new policy may have broken it.
    """
    return item.wasUnready and has_been_ready(item, snapshot)


def is_child_at_gate(item: Item, snapshot: Snapshot) -> bool:
    """Says whether a child is only unready until an approval or a window. An upgrade may also have broken it."""
    live = snapshot.live.get(item.key)
    if item.key[:2] != COMPONENT_KIND or live is None or awaits_write(item, snapshot) or not waits_at_gate(live):
        return False
    if not has_failed(live) or snapshot.upgraded_at is None or snapshot.policies.finished:
        return True
    failed_at = parse_time(ready_condition(live).get("lastTransitionTime"))
    return failed_at is not None and failed_at < snapshot.upgraded_at


def is_unready(live: Raw, snapshot: Snapshot) -> bool:
    found = snapshot.readiness(live, snapshot.now)
    return isinstance(found, HintFault) or not found.ready


def _was_last_seen_ready(item: Item) -> bool:
    """An object of a later wave is not assessed while an earlier wave is not ready."""
    return item.phase in (Phase.READY, Phase.COMPLETED) and item.status in (None, Readiness.CURRENT)


def _awaits_restart(item: Item, live: Raw, snapshot: Snapshot) -> bool:
    dependent = snapshot.dependents[item.key]
    return dependent.restarts and has_new_config(with_restart_marks(dependent, live, snapshot.related.config), live)


def _is_unchanged_child(item: Item, snapshot: Snapshot) -> bool:
    """Says whether the child's manifest and its own files are the same as before the current change.

    A parent often applies independent applications, so even a child that has never been ready counts.
    """
    live = snapshot.live.get(item.key)
    if live is None or item.changedIn == snapshot.operation or item.phase is Phase.SCHEDULED_FOR_APPLICATION:
        return False
    if dig(live, "spec", "suspend"):
        return True
    since_ready = dig(live, "status", "sinceReady")
    return since_ready is not None and since_ready.get("source") != snapshot.source_digest
