"""Prunes although a child Component is not ready, if the current change has nothing to do with that child.

Pruning usually comes last, so that the old objects serve until the new ones are ready. But a parent often applies
independent applications. One that is suspended or broken must not keep the others from being removed.
"""

from hooks.common.kube_types.objects import dig
from hooks.component.engine.decide.pruning import PrunePlanner
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.status import Item, Phase, Readiness


def prune_beside_children(waiting: Plan, snapshot: Snapshot) -> Plan | None:
    """Adds the pruning to a plan that only waits. Returns None if an object that is not ready must come first."""
    needed = [item for item in waiting.inventory if item.is_needed]
    if len(needed) == len(waiting.inventory):
        return None
    if not all(_is_ready(item) or _is_unchanged_child(item, snapshot) for item in needed):
        return None
    pruning = PrunePlanner({item.key: item for item in waiting.inventory}, snapshot).plan_pruning()
    if pruning.steps or pruning.faults or pruning.left_resources is not None:
        return pruning
    # Data that a rollback would need still waits for the end of the upgrade, so `must_store` does not apply.
    is_over = not (pruning.waits or pruning.settled_at)
    return pruning._replace(
        waits=(*waiting.waits, *pruning.waits),
        remarks=(*waiting.remarks, *pruning.remarks),
        unready=waiting.unready if is_over else (),
        must_store=False,
        retry_at=None,
    )


def _is_ready(item: Item) -> bool:
    """For an object of a later wave, this is the state in which it was last seen."""
    return item.phase in (Phase.READY, Phase.COMPLETED) and item.status in (None, Readiness.CURRENT)


def _is_unchanged_child(item: Item, snapshot: Snapshot) -> bool:
    """Says whether this is a child whose manifest and whose own files are the same as before the current change."""
    live = snapshot.live.get(item.key)
    if item.key[:2] != COMPONENT_KIND or live is None:
        return False
    if item.changedIn == snapshot.operation or item.phase is Phase.SCHEDULED_FOR_APPLICATION:
        return False
    if dig(live, "spec", "suspend"):
        return True
    since_ready = dig(live, "status", "sinceReady")
    return since_ready is not None and since_ready.get("source") != snapshot.source_digest
