"""Decides when a dropped admission rule, such as a quota or a webhook configuration, is pruned ahead of the waves.

Such a rule can refuse the writes and the Pods that the pruning waits for, also those of Helm hooks. It would then keep
its own removal waiting, and no revert could end the outage.
"""

import re
from collections.abc import Collection, Iterable, Sequence

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.applying.object_steps import ObjectPlanner
from hooks.component.engine.decide.order import WEBHOOK_KINDS
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped
from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Plan, Snapshot, Step
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.status import Item, Phase
from hooks.component.model.workloads import values_at

_GROUP = "admissionregistration.k8s.io"
_POLICY = (_GROUP, "ValidatingAdmissionPolicy")
_BINDING = (_GROUP, "ValidatingAdmissionPolicyBinding")
_LIMIT_KINDS = frozenset({("", "LimitRange"), ("", "ResourceQuota")})
RULE_KINDS = {
    *WEBHOOK_KINDS,
    *_LIMIT_KINDS,
    _POLICY,
    _BINDING,
    (_GROUP, "MutatingAdmissionPolicy"),
    (_GROUP, "MutatingAdmissionPolicyBinding"),
}
_NAME_IN_REFUSAL = re.compile(r"""(?:webhook "|ValidatingAdmissionPolicy ')([^"']+)""")


def prune_admission_rules(inventory: Sequence[Item], snapshot: Snapshot) -> tuple[Step, ...]:
    """Returns the deletions of the dropped rules that have no unwritten replacement, and guard no dropped data.

    A quota or LimitRange needs no server, so a replacement of these kinds is written ahead of its wave too.
    """
    due, limits = find_due_rules(inventory, snapshot)
    if not (due or limits):
        return ()
    records = {item.key: item for item in inventory}
    untried = (dependent for key, dependent in limits.items() if key not in snapshot.refused_ahead)
    writes = ObjectPlanner(dict(records), snapshot).plan_each(untried)
    return (*writes, *PrunePlanner(records, snapshot).plan_ahead(due))


def find_due_rules(inventory: Sequence[Item], snapshot: Snapshot) -> tuple[list[Key], dict[Key, Dependent]]:
    """Returns the dropped rules that wait for no wave, and the quotas and LimitRanges that replace dropped ones."""
    rules = [item for item in inventory if item.key[:2] in RULE_KINDS]
    if Prune.NOT_EARLY in snapshot.rules.prune or all(item.is_needed for item in rules):
        return [], {}
    dropped = find_dropped(inventory, snapshot)
    has_data = any(snapshot.has_data(item.key) for item in dropped)
    due = []
    limits: dict[Key, Dependent] = {}
    for item in dropped:
        if item.key[:2] not in RULE_KINDS or item.key in snapshot.refused_ahead:
            continue
        replacements = [other.key for other in rules if _may_replace(other, item, snapshot)]
        if item.key[:2] in _LIMIT_KINDS:
            limits |= {key: snapshot.dependents[key] for key in replacements if key[:2] in _LIMIT_KINDS}
        if not replacements and not (has_data and _may_refuse_deletions(snapshot.live[item.key], snapshot)):
            due.append(item.key)
    return due, limits


def _may_replace(other: Item, dropped: Item, snapshot: Snapshot) -> bool:
    """Says whether the other rule is still to be written, and could take the place of the dropped rule.

    A new rule may be of any kind. A changed rule counts only for its own kind, because a chart's new version changes a
    label of every object.
    """
    if other.phase is not Phase.SCHEDULED_FOR_APPLICATION:
        return False
    if other.namespace and dropped.namespace and other.namespace != dropped.namespace:
        return False
    live = snapshot.live.get(other.key)
    return live is None or (other.key[:2] == dropped.key[:2] and applied_digest(live) != other.digest)


def _may_refuse_deletions(rule: Raw, snapshot: Snapshot) -> bool:
    """Such a rule keeps its usual place in the pruning, so that it still protects data that is dropped with it."""
    if Key.of(rule)[:2] == _BINDING:
        policy = snapshot.live.get(Key(*_POLICY, "", str(dig(rule, "spec", "policyName"))))
        return policy is None or _may_refuse_deletions(policy, snapshot)
    of_webhooks = values_at(rule, "webhooks", "*", "rules", "*", "operations", "*")
    of_policy = values_at(rule, "spec", "matchConstraints", "resourceRules", "*", "operations", "*")
    return not {"DELETE", "*"}.isdisjoint((*of_webhooks, *of_policy))


def find_corrections(refusals: Iterable[str], plan: Plan, snapshot: Snapshot) -> list[Step]:
    """Returns the wave's changes of admission rules, if a rule that it changes or drops refuses another write.

    Otherwise these changes come late in the wave, because a new webhook has no server yet.
    """
    corrections = [step for step in plan.changes if step.item.key[:2] in RULE_KINDS]
    dropped = (item.key for item in plan.inventory if not item.is_needed and item.key[:2] in RULE_KINDS)
    outdated = (snapshot.live.get(key) for key in (*dropped, *(step.item.key for step in corrections)))
    names = {name for rule in outdated if rule for name in _names_of(rule)}
    is_refused = any(name in names for text in refusals for name in _NAME_IN_REFUSAL.findall(text))
    return corrections if is_refused else []


def _names_of(rule: Raw) -> Collection[str]:
    """Returns the names by which the API server refers to the rule in a refusal."""
    policy = dig(rule, "spec", "policyName") or rule["metadata"]["name"]
    return {policy, *values_at(rule, "webhooks", "*", "name")}
