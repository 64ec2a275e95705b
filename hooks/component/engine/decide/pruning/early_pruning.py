"""Finds the dropped objects that are in the way of their successors, and so cannot wait for them.

Usually a renamed workload serves until its successor is ready. But the successor may need its volume, its host port or
its share of a quota. Helm never waits in that case, because it always prunes first. That would make every rename an
outage. Likewise, a new server may need the volume or the address of a dropped one.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from itertools import islice, product
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.engine.decide.order import WEBHOOK_KINDS
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.engine.observe.relations import Relations
from hooks.component.engine.read.described import find_switch, resource_id
from hooks.component.model import remedies
from hooks.component.model.kinds import DEPLOYMENT, HPA, SERVING_KINDS, is_custom
from hooks.component.model.messages import about, sentences
from hooks.component.model.status import Item, Readiness
from hooks.component.model.workloads import claim_names, pod_spec, values_at

_CLOCK_SKEW = timedelta(minutes=1)


def find_in_the_way(plan: Plan, dropped: Sequence[Item], snapshot: Snapshot) -> set[Key]:
    """Returns the dropped objects without data whose deletion may end the wait of the plan."""
    kinds = {HPA}  # it would scale the workload again
    is_blocked = any(_may_be_blocked(live, snapshot) for live in find_successors(plan, snapshot))
    if is_blocked and not _may_need_controller(dropped, snapshot):
        kinds |= SERVING_KINDS | WEBHOOK_KINDS  # a webhook without its server would refuse all Pods
    found = {item.key for item in dropped if item.key[:2] in kinds}
    found |= {rival.old for rival in _find_rivals(plan, dropped, snapshot) if _holds_volume(rival, snapshot)}
    return {key for key in found if not snapshot.has_data(key)}


def describe_in_the_way(plan: Plan, dropped: Sequence[Item], snapshot: Snapshot) -> Message:
    """Says how to make room, for the dropped objects that may be in the way although the operator keeps them."""
    rival = islice(_describe_rivals(_find_rivals(plan, dropped, snapshot), snapshot), 1)
    names = list_first([str(item.key) for item in dropped if item.key[:2] in SERVING_KINDS])
    advice = f"If the new Pods cannot start beside the old ones, scale {names} to 0"
    return sentences(*rival, advice if find_successors(plan, snapshot) else "")


class _Rivals(NamedTuple):
    """A dropped object, an unready object of the same kind, and the objects with data that both use."""

    old: Key
    new: Item
    shared: list[Key]


def _find_rivals(plan: Plan, dropped: Sequence[Item], snapshot: Snapshot) -> Iterator[_Rivals]:
    kinds = snapshot.policies.kinds
    old_keys = [item.key for item in dropped if kinds[item.key[:2]].uses or kinds[item.key[:2]].external]
    used = Relations(snapshot.live, snapshot.dependents, kinds).used if old_keys else {}
    unready = [item for item in plan.inventory if item.is_needed and item.status not in (None, Readiness.CURRENT)]
    for old, new in product(old_keys, unready):
        if old[:2] == new.key[:2]:
            yield _Rivals(old, new, [key for key in used[old] & used[new.key] if kinds[key[:2]].data])


def _holds_volume(rival: _Rivals, snapshot: Snapshot) -> bool:
    """Says whether deleting the dropped object frees a volume or an address for which the other one waits.

    That object must have an external resource of its own. Otherwise it may be the new name of the dropped object.
    """
    (old, new, shared), kinds = rival, snapshot.policies.kinds
    new_id = resource_id(new.key, snapshot.live.get(new.key) or {}, kinds)
    has_own_resource = new_id not in ("", resource_id(old, snapshot.live[old], kinds))
    is_freed = kinds[old[:2]].external and not find_switch(kinds[old[:2]].orphanedBy, snapshot.live[old])
    return bool(shared) and has_own_resource and is_freed and Prune.KEEP_USED not in snapshot.rules.prune


def _describe_rivals(rivals: Iterable[_Rivals], snapshot: Snapshot) -> Iterator[Message]:
    """Names a dropped object for which an unready one of its kind may be waiting.

    That is likely if both use the same object with data, or if the new one has failed, as overlapping subnets do.
    """
    kinds, advisor = snapshot.policies.kinds, snapshot.advisor
    for old, new, shared in rivals:
        kind = kinds[old[:2]]
        may_go = kind.external and not kind.data
        delete = advisor.for_dependent(remedies.DELETE_PREDECESSOR, old, new=new.key) if may_go else Message()
        if shared:
            values = {"new": new.key, "old": old, "annotation": f"{kind.rename and kind.rename.source}={old.name}"}
            rename = advisor.for_component(remedies.NAME_PREDECESSOR, **values) if kind.rename else Message()
            yield about(old, f"{new.key} needs {min(shared)}, which {old} still uses", rename, delete)
        elif may_go and new.status is Readiness.FAILED:
            yield about(old, f"{old} may be in the way of {new.key}", delete)


def find_successors(plan: Plan, snapshot: Snapshot) -> list[Raw]:
    """Returns the unready workloads that were created after a workload in their Namespace was dropped."""
    dropped = [item for item in find_dropped(plan.inventory, snapshot) if item.key[:2] in SERVING_KINDS]
    unready = (item for item in plan.inventory if item.is_needed and item.status not in (None, Readiness.CURRENT))
    workloads = (snapshot.live.get(item.key) for item in unready if item.key[:2] in SERVING_KINDS) if dropped else ()
    return [live for live in workloads if live and any(_succeeds(live, item, snapshot) for item in dropped)]


def _succeeds(live: Raw, dropped: Item, snapshot: Snapshot) -> bool:
    """A rollback can also find its workload still there, because the failed upgrade has not pruned it."""
    created = parse_time(live["metadata"].get("creationTimestamp"))
    is_new = bool(created and dropped.since and created >= dropped.since - _CLOCK_SKEW)
    return Key.of(live).namespace == dropped.namespace and (is_new or Prune.OLD_SUCCESSORS in snapshot.rules.prune)


def _may_need_controller(dropped: Sequence[Item], snapshot: Snapshot) -> bool:
    """Says whether the deletion of another dropped object may need a dropped workload, as a finalizer would."""
    finalized = (item for item in dropped if snapshot.live[item.key]["metadata"].get("finalizers"))
    return any(is_custom(item.key) for item in finalized) or any(item.managedTypes for item in dropped)


def _may_be_blocked(live: Raw, snapshot: Snapshot) -> bool:
    """Says whether the workload's Pods lack room, or are not made to run beside another copy of themselves."""
    key, pod = Key.of(live), pod_spec(live)
    conditions = conditions_by_type(dig(live, "status", "conditions"))
    if key in snapshot.related.unschedulable or conditions.get("ReplicaFailure", {}).get("status") == "True":
        return True
    strategy = dig(live, "spec", "strategy")
    no_surge = dig(strategy, "type") == "Recreate" or dig(strategy, "rollingUpdate", "maxSurge") in (0, "0%")
    host_ports = values_at(pod, "containers", "*", "ports", "*", "hostPort")
    is_exclusive = claim_names(live) or dig(pod, "hostNetwork") or any(host_ports)
    return bool(key[:2] != DEPLOYMENT or no_surge or is_exclusive)
