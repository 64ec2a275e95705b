"""Decides which dropped objects wait for the objects that have not been ready with their manifest (`past_readiness`).

All of them wait, because a wrong wait costs a delay, and a wrong deletion an outage. These are the exceptions:

- An admission rule (`admission_rules`).
- An object that has no external resource yet, with its backup schedule.
- An object that is in the way of its successor (`early_pruning`).
- A firewall rule whose group stays, unless its removal is part of a replacement.

A child that the commit has not changed counts as having been ready, so a broken application does not keep its parent
from retiring another one. A child that waits at a gate holds back only what it may need (`waiting_needs`).

With `spec.wait: false`, only data waits once everything is written. `PrunePlanner` deletes the rest, with its guards.
"""

from collections.abc import Sequence
from math import inf

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import is_deleting
from hooks.component.engine.decide.applying.past_readiness import has_been_ready, is_unready
from hooks.component.engine.decide.pruning.early_pruning import find_in_the_way
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.engine.observe.relations import Relations
from hooks.component.engine.read.described import has_handed_over, lacks_resource
from hooks.component.model.component import Component, waits_for_readiness
from hooks.component.model.health_checks import rules_of
from hooks.component.model.kinds import COMPONENT_KIND, FIREWALL_RULE, SERVING_KINDS
from hooks.component.model.status import Item, Phase, Readiness, State


def find_awaited(plan: Plan, starting: Sequence[Item], snapshot: Snapshot, holds_all: bool = False) -> dict[Key, Key]:
    """Returns the dropped objects that wait, each with the `starting` object for which it waits."""
    unneeded = [item for item in plan.inventory if not item.is_needed]
    existing = [item for item in unneeded if item.key in snapshot.live and not is_deleting(snapshot.live[item.key])]
    withdrawn = _find_withdrawn({item.key for item in existing}, snapshot)
    remaining = [item for item in existing if item.key not in withdrawn]
    early = find_in_the_way(plan, find_dropped(unneeded, snapshot), snapshot)
    if not holds_all:
        early |= _find_closing_rules(remaining, starting, plan, snapshot)
    first_wave = min((item.deleteOrder for item in remaining if item.key not in early), default=inf)
    waiting = (item.key for item in remaining if item.key not in early or item.deleteOrder > first_wave)
    return {key: starting[0].key for key in waiting if not plan.all_written or snapshot.has_data(key)}


def find_awaited_child(component: Component, snapshot: Snapshot) -> dict[Key, Key]:
    """Returns the dropped objects that the next pass would hold back for a child, although the status is Ready.

    A child does not wake its parent, so the parent's status can lack that the child was rolled back.
    """
    status, operation = component.status, component.status.operation
    has_own_check = COMPONENT_KIND in rules_of(component.spec)
    if component.deleting or status.state is not State.READY or operation is None or has_own_check:
        return {}
    snapshot = snapshot._replace(operation=operation.revision, source_digest=status.lastAttemptedDigest)
    starting = []
    for item in (item for item in status.inventory if item.is_needed and item.key[:2] == COMPONENT_KIND):
        live = snapshot.live.get(item.key)
        if live and not snapshot.policies.is_itself_or_above(live) and is_unready(live, snapshot):
            unready = item.model_copy(update={"status": Readiness.IN_PROGRESS})
            if not has_been_ready(unready, snapshot):
                starting.append(unready)
    plan = Plan(status.inventory, all_written=not waits_for_readiness(component.raw))
    return find_awaited(plan, starting, snapshot) if starting else {}


def _find_withdrawn(dropped: set[Key], snapshot: Snapshot) -> set[Key]:
    """Returns the objects without an external resource, and what exists only for them, such as a backup schedule."""
    kinds = snapshot.policies.kinds
    uncreated = {key for key in dropped if _is_uncreated(key, snapshot)}
    if not uncreated:
        return uncreated
    relations = Relations(snapshot.live, snapshot.dependents, kinds)
    internal = (key for key in dropped if not (kinds[key[:2]].external or kinds[key[:2]].data))
    needs = {key: relations.needed_by(key) for key in internal}
    return uncreated | {key for key, needed in needs.items() if needed and needed <= uncreated}


def _is_uncreated(key: Key, snapshot: Snapshot) -> bool:
    """The old object of a rename has no resource either, but its successor may still need it to take over."""
    live, kinds = snapshot.live[key], snapshot.policies.kinds
    is_renamed = key in snapshot.policies.renamed or has_handed_over(key, live, kinds)
    return lacks_resource(key, live, kinds) and not is_renamed


def _find_closing_rules(dropped: Sequence[Item], starting: Sequence[Item], plan: Plan, snapshot: Snapshot) -> set[Key]:
    """Returns the dropped firewall rules that do not wait, so that a port closes while a server waits for a quota."""
    rules = [item for item in dropped if item.key[:2] == FIREWALL_RULE and item.key not in snapshot.policies.renamed]
    needed_rules = [item for item in plan.inventory if item.is_needed and item.key[:2] == FIREWALL_RULE]
    if not rules or any(item in starting or item.status not in (None, Readiness.CURRENT) for item in needed_rules):
        return set()
    kinds = snapshot.policies.kinds
    relations = Relations(snapshot.live, snapshot.dependents, kinds)
    dropped_keys = {item.key for item in dropped}

    def is_part_of_replacement(rule: Item) -> bool:
        """Old Pods or an old server may still serve on the port, if the same change has touched them or the rules."""
        unready = [item for item in starting if _has_changed_with(rule, item)]
        has_new_rule = any(_has_changed_with(rule, item) for item in needed_rules)
        if any(has_new_rule or item.key[:2] not in kinds.related for item in unready):
            return True
        leaving = (item.key for item in dropped if item.key[:2] != FIREWALL_RULE and _has_changed_with(rule, item))
        return any(key[:2] in SERVING_KINDS or relations.used[key] & relations.parents[rule.key] for key in leaving)

    in_staying_group = (rule for rule in rules if dropped_keys.isdisjoint(relations.parents[rule.key]))
    return {rule.key for rule in in_staying_group if not is_part_of_replacement(rule)}


def _has_changed_with(dropped: Item, other: Item) -> bool:
    """Says whether the other object has changed when this one was dropped, or later. A child's files count too."""
    if other.phase is Phase.SCHEDULED_FOR_APPLICATION or (other.is_needed and other.key[:2] == COMPONENT_KIND):
        return True
    changed_at = other.since or other.lastAppliedAt
    return changed_at is None or dropped.since is None or changed_at >= dropped.since
