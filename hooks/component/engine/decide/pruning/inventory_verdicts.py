"""Decides what a pruning, or the deletion of a Component, does to each object. The engine and all previews use this.

It starts from the decision for each single object (`keep_or_delete`), applies the relations between the objects
(`related_objects`), and adds what each deletion waits for. Only then is it known which data is lost, so the last step
compares that with the list to which a confirmation is limited.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from functools import reduce
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.engine.decide.handover.offers import OFFER_TIME, PATIENCE
from hooks.component.engine.decide.pruning.child_needs import find_needs
from hooks.component.engine.decide.pruning.data_loss import RESOURCE_IS_KEPT, find_loss, identify_lost
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeleteReason,
    Deletion,
    Verdict,
    Wait,
    await_consent,
    consent_token,
    decide_deletion,
    find_unlisted,
)
from hooks.component.engine.decide.pruning.related_objects import Removal, plan_removal
from hooks.component.engine.decide.rules import Ask, Take
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.read.described import lacks_resource
from hooks.component.model.kinds import (
    COMPONENT_KIND,
    CONFIG_MAP,
    CRD,
    JOB,
    NAMESPACE,
    PROJECT,
    PVC,
    SECRET,
    SERVING_KINDS,
    covers_kind,
)
from hooks.component.model.owners import is_owned_by
from hooks.component.model.status import Item
from hooks.component.model.workloads import claim_names

_STAYING = (Verdict.AFTER_CONSENT, Verdict.LATER)
_REPLACED_IN_EACH_RELEASE = (CONFIG_MAP, JOB)
"""Their names often contain a hash or a version, so an offer of them would delay every release."""


class Deletions(NamedTuple):
    """What happens to the objects that a Component owns and no longer needs."""

    objects: Mapping[Key, Deletion] = MappingProxyType({})
    parts: Mapping[Key, Deletion] = MappingProxyType({})
    """The objects outside the inventory that are deleted with their parent or their Component."""
    removal: Removal = Removal()
    """With an obstacle in it, nothing is deleted."""
    harmless: frozenset[Key] = frozenset()
    """The objects that need no confirmation only because their deletion has turned out to destroy nothing."""
    needing_children: Mapping[Key, Key] = MappingProxyType({})
    """For each object that a removed child Component or Namespace may need until it is gone: that one."""

    @property
    def with_loss(self) -> list[Key]:
        """The objects with which data is or may be lost, now or after a wait."""
        found = {**self.objects, **self.parts}
        return [key for key, deletion in found.items() if deletion.loses_data]


def decide_deletions(records: Mapping[Key, Item], snapshot: Snapshot) -> Deletions:
    """Returns the verdict, the loss of data and the wait for each owned object whose record is marked as unneeded."""
    unneeded = [item for item in records.values() if item.since]
    alone = _decide_each(unneeded, snapshot)
    if harmless := _find_harmless(alone, records, snapshot):
        alone = _decide_each(unneeded, snapshot._replace(policies=snapshot.policies._replace(harmless=harmless)))
    deletions = _DeletionDecider(alone, records, snapshot).decide()
    if unconfirmed := _find_unconfirmed(deletions, snapshot):
        deletions = _DeletionDecider(alone | unconfirmed, records, snapshot).decide()
    return deletions._replace(harmless=harmless)


def _find_harmless(alone: Mapping[Key, Deletion], records: Mapping[Key, Item], snapshot: Snapshot) -> frozenset[Key]:
    """Returns the objects that would ask for a confirmation, although a confirmation would destroy nothing of them.

    A container without data of its own, such as an adopted one, may still have parts or users with data. So it asks
    together with any resource that is destroyed, and gets the same consent.
    """
    kinds = snapshot.policies.kinds
    verdicts = {key: found.verdict for key, found in alone.items() if not is_deleting(snapshot.live[key])}
    asking = [key for key, verdict in verdicts.items() if verdict is Verdict.AFTER_CONSENT]
    if not asking or Ask.HARMLESS in snapshot.rules.ask:
        return frozenset()
    removal = plan_removal(verdicts | dict.fromkeys(asking, Verdict.YES), records, snapshot)
    uncreated = {key for key in asking if lacks_resource(key, snapshot.live[key], kinds)}
    empty = {key for key in asking if _has_no_data_of_its_own(key, snapshot)}
    parts = (part for part in removal.parts if removal.deleted_with.get(part) not in snapshot.related.cleared)
    destroyed = {*asking, *parts} - removal.orphaned - removal.kept.keys() - uncreated - empty
    loses_resource = any(kinds[key[:2]].data and kinds[key[:2]].external for key in destroyed)
    may_lose_parts = loses_resource or bool(removal.obstacles)
    with_parts = {root for part, root in removal.deleted_with.items() if part[:2] in kinds.related}
    harmless = set()
    for key in asking:
        keeps_resource = key in removal.orphaned | uncreated | empty or alone[key].loss == RESOURCE_IS_KEPT
        is_container = key[:2] in kinds.data_containers or (key[:2] == COMPONENT_KIND and key in with_parts)
        loses_other_data = bool(snapshot.pvcs_of(key).items) or (may_lose_parts and is_container)
        if keeps_resource and not loses_other_data:
            harmless.add(key)
    return frozenset(harmless)


def _has_no_data_of_its_own(key: Key, snapshot: Snapshot) -> bool:
    """Says whether the object is only a container. The operator deletes no CRD that has objects.

    A rollback asks about every container but a Namespace, because it also keeps external resources that hold no data.
    """
    keeps_resources = Ask.RESOURCES in snapshot.rules.ask and key[:2] != NAMESPACE
    if keeps_resources or consent_token(snapshot.live[key]) in snapshot.policies.asked:
        return False
    return key[:2] in (CRD, PROJECT) or key in snapshot.related.cleared


def list_allowed_data(deletions: Deletions, snapshot: Snapshot) -> ConfirmedData:
    """Returns the data that is deleted without a confirmation. A harmless object may destroy no other data."""
    allowed = (key for key, found in deletions.objects.items() if found.verdict is Verdict.YES and found.loses_data)
    own = (Identity.of(snapshot.live[key]).entry for key in allowed if key not in deletions.harmless)
    return reduce(ConfirmedData.union, snapshot.related.cleared.values(), ConfirmedData(frozenset(own)))


def _find_unconfirmed(deletions: Deletions, snapshot: Snapshot) -> dict[Key, Deletion]:
    """Returns a new decision for each object whose deletion would destroy more than its confirmation lists."""
    policies, removal = snapshot.policies, deletions.removal
    if policies.token_limit is None and policies.deletion_limit is None:
        return {}
    lost_parts: dict[Key, list[Identity]] = defaultdict(list)
    for part, deletion in deletions.parts.items():
        if part in removal.deleted_with and part not in removal.hidden:  # the operator of a hidden part asks itself
            lost = identify_lost(snapshot.find(part), deletion.loss, snapshot.pvcs_of(part))
            lost_parts[removal.deleted_with[part]] += lost
    unconfirmed = {}
    for key, deletion in deletions.objects.items():
        live = snapshot.live[key]
        if deletion.verdict is Verdict.YES and not is_deleting(live):
            lost = identify_lost(live, deletion.loss, snapshot.pvcs_of(key))
            if unlisted := find_unlisted(live, (*lost, *lost_parts[key]), policies):
                unconfirmed[key] = await_consent(deletion.loss, unlisted)
    return unconfirmed


def find_verdicts(unneeded: Iterable[Item], snapshot: Snapshot) -> dict[Key, Verdict]:
    """Returns the verdicts before the relations apply, without the objects that are being deleted already."""
    alone = _decide_each(unneeded, snapshot)
    return {key: deletion.verdict for key, deletion in alone.items() if not is_deleting(snapshot.live[key])}


def find_dropped(inventory: Iterable[Item], snapshot: Snapshot) -> list[Item]:
    """Returns the records of the existing objects that pruning would delete, now or after a confirmation."""
    unneeded = {item.key: item for item in inventory if not item.is_needed}
    alone = _decide_each(unneeded.values(), snapshot)
    return [unneeded[key] for key, deletion in alone.items() if deletion.verdict is not Verdict.NO]


def is_container_of(container: Item, item: Item) -> bool:
    """Says whether `container` is the Namespace or the CRD of the object, so that deleting it deletes the object."""
    defines = covers_kind(container.managedTypes, item.group, item.version, item.kind)
    return defines or container.key == (*NAMESPACE, "", item.namespace)


def find_mounting(key: Key, snapshot: Snapshot) -> Key | None:
    """Returns a workload in the manifests whose Pods mount this PVC.

    Kubernetes would delay the deletion until the next restart of the Pods, and no revert could cancel it meanwhile.
    """
    if key[:2] != PVC:
        return None
    for other, dependent in snapshot.dependents.items():
        is_running = other[:2] in SERVING_KINDS and dig(dependent.body, "spec", "replicas") != 0
        if is_running and other.namespace == key.namespace and key.name in claim_names(dependent.body):
            return other
    return None


def find_tenant_namespaces(inventory: Iterable[Item], snapshot: Snapshot) -> set[Key]:
    """Returns the Namespaces that are pruned together with a child, or whose question is open.

    A tenant may have put data there that no Component has applied. No consent in advance covers that data. The deletion
    of a parent asks about it before it begins (`controllers.deletion.confirmation`).
    """
    if snapshot.deleting:
        return set()
    dropped = [item for item in inventory if item.since]
    child_times = {item.since for item in dropped if item.key[:2] == COMPONENT_KIND}
    found = set()
    for item in dropped:
        live = snapshot.live.get(item.key)
        if live is None or item.key[:2] != NAMESPACE or is_deleting(live):
            continue
        if item.since in child_times or consent_token(live) in snapshot.policies.asked:
            found.add(item.key)
    return found


def _decide_each(unneeded: Iterable[Item], snapshot: Snapshot) -> dict[Key, Deletion]:
    reason = DeleteReason.DELETE if snapshot.deleting else DeleteReason.PRUNE
    unneeded = list(unneeded)
    tenants = find_tenant_namespaces(unneeded, snapshot)
    found = ((item, snapshot.live.get(item.key)) for item in unneeded)
    return {
        item.key: _decide_alone(reason, item, live, snapshot, item.key in tenants)
        for item, live in found
        if live and is_owned_by(live, snapshot.owner)
    }


def _decide_alone(reason: DeleteReason, item: Item, live: Raw, snapshot: Snapshot, is_tenant: bool) -> Deletion:
    deletion = decide_deletion(reason, item, live, snapshot.policies, pvcs=snapshot.pvcs_of(item.key))
    if deletion.is_kept:
        return deletion
    has_foreign_data = is_tenant and any(key != item.key for key in deletion.loss.objects)
    if has_foreign_data and consent_token(live) not in snapshot.policies.tokens:
        deletion = await_consent(deletion.loss)
    if awaited := snapshot.awaited.get(item.key):
        return Deletion(Verdict.LATER, deletion.loss, Wait.READINESS, f"it is deleted when {awaited} is ready")
    if claim := snapshot.takers.claims.get(item.key):
        return Deletion(Verdict.LATER, deletion.loss, Wait.TAKER, claim)
    if reason_to_keep := _find_undecided_taker(deletion, item, live, snapshot):
        return Deletion(Verdict.LATER, deletion.loss, Wait.TAKER, reason_to_keep)
    return deletion


def _find_undecided_taker(deletion: Deletion, item: Item, live: Raw, snapshot: Snapshot) -> str:
    """Says for whom an object is kept after the usual wait for a taker, unless a person has confirmed its deletion."""
    takers = snapshot.takers
    is_irreplaceable = bool(deletion.loss) or item.key in takers.passwords
    reason = takers.for_late or (takers.possible.get(item.key, "") if is_irreplaceable else "")
    if not reason or deletion.verdict is not Verdict.YES or consent_token(live) in snapshot.policies.answered:
        return ""
    if awaits_reader(item.since, snapshot) or lacks_resource(item.key, live, snapshot.policies.kinds):
        return ""
    return reason


def awaits_reader(dropped_at: datetime | None, snapshot: Snapshot) -> bool:
    """The wait begins again with each commit, because that may be the first that the other Component can render."""
    start = max(filter(None, (dropped_at or snapshot.now, snapshot.upgraded_at)))
    return bool(snapshot.takers.reading) and snapshot.now < start + PATIENCE


class _DeletionDecider:
    def __init__(self, alone: Mapping[Key, Deletion], records: Mapping[Key, Item], snapshot: Snapshot) -> None:
        self._records = records
        self._snapshot = snapshot
        self._alone = alone
        not_started = (key for key in self._alone if not is_deleting(snapshot.live[key]))
        self._verdicts = {key: self._alone[key].verdict for key in not_started}
        self._removal = plan_removal(self._verdicts, records, snapshot)
        self._kept_containers = self._find_kept_containers()
        self._staying = {key for key, verdict in self._verdicts.items() if verdict in _STAYING} - self._kept_containers
        self._password_times = self._find_times_of_waiting_data()
        self._offer_times = self._find_times_of_possible_moves()
        self._needing_children = self._find_held_by_questions() | self._find_needing_children()

    def decide(self) -> Deletions:
        objects = {key: self._decide_object(key, alone) for key, alone in self._alone.items()}
        parts = {key: self._decide_part(key) for key in sorted(self._removal.parts)}
        return Deletions(objects, parts, self._removal, needing_children=self._needing_children)

    def _decide_object(self, key: Key, deletion: Deletion) -> Deletion:
        removal = self._removal
        if deletion.verdict is Verdict.NO:
            return deletion
        if key in removal.kept:
            return Deletion(Verdict.NO, deletion.loss, remark=f"for {removal.describe(removal.kept[key])}")
        if key in self._kept_containers:
            return Deletion(Verdict.NO, deletion.loss, remark="a kept object needs it")
        if key in removal.orphaned and not self._snapshot.pvcs_of(key).items:
            deletion = deletion._replace(loss=RESOURCE_IS_KEPT)
        if key not in self._verdicts and not deletion.is_kept:
            return Deletion(Verdict.YES, deletion.loss)  # Kubernetes cannot cancel a deletion
        if deletion.is_kept or deletion.verdict in _STAYING:
            return deletion
        found = self._find_wait(self._records[key], deletion)
        return deletion._replace(wait=found[0], remark=found[1]) if found else deletion

    def _decide_part(self, key: Key) -> Deletion:
        snapshot = self._snapshot
        loss = find_loss(snapshot.find(key), snapshot.policies.kinds, snapshot.pvcs_of(key))
        remark = "it is a part of a deleted object"
        return Deletion(Verdict.YES, RESOURCE_IS_KEPT if key in self._removal.orphaned else loss, remark=remark)

    def _find_wait(self, item: Item, deletion: Deletion) -> tuple[Wait, str] | None:
        """Returns the first reason why an allowed deletion does not start yet."""
        key, removal = item.key, self._removal
        if self._staying and key[:2] in (NAMESPACE, CRD):
            return Wait.HELD, "it may contain an object that waits for a confirmation"
        if deletion.verdict is Verdict.AFTER_UPGRADE:
            return None
        if key in removal.held:
            return Wait.HELD, "an object that is kept needs it"
        if child := self._needing_children.get(key):
            is_postponed = self._alone[child].is_postponed and child in self._verdicts
            return Wait.HELD if is_postponed else Wait.CHILD, f"{child} needs it"
        if key[:2] == SECRET and item.since in self._password_times:
            return Wait.PASSWORD, "it may have the password of the kept data, and is deleted with it"
        if self._is_offered(item):
            return Wait.OFFER, "unless another Component takes it over"
        remark = self._describe_awaited_object(key)
        return (Wait.OTHER_OBJECT, remark) if remark else None

    def _is_offered(self, item: Item) -> bool:
        """Says whether a Component may still turn out to take the object. A new resource is not worth a long wait."""
        snapshot = self._snapshot
        age = snapshot.now - (item.since or snapshot.now)
        if awaits_reader(item.since, snapshot):
            return True
        has_resource = not lacks_resource(item.key, snapshot.live[item.key], snapshot.policies.kinds)
        return item.since in self._offer_times and age < OFFER_TIME and has_resource

    def _describe_awaited_object(self, key: Key) -> str:
        """Returns the rest of a sentence that says when the object is deleted, or an empty text."""
        removal = self._removal
        if workload := find_mounting(key, self._snapshot):
            return f"when {workload} no longer mounts it"
        if user := removal.awaited.get(key):
            name = removal.describe(user) if user in removal.hidden else f"{user} of another Component"
            return f"after {name}"
        if key[:2] == NAMESPACE and (earlier := next(self._find_deleted_before(key), None)):
            return f"after {earlier}"
        return ""

    def _find_kept_containers(self) -> set[Key]:
        """Returns the Namespaces and the CRDs of the kept objects."""
        records = [self._records[key] for key in self._alone]
        containers = [item for item in records if item.managedTypes or item.key[:2] == NAMESPACE]
        kept = [item for item in records if self._alone[item.key].verdict is Verdict.NO]
        kept += (self._records[key] for key in self._removal.kept)
        return {container.key for container in containers if any(is_container_of(container, item) for item in kept)}

    def _find_needing_children(self) -> dict[Key, Key]:
        """Returns for each object a removed child that needs it, and if possible one whose deletion is postponed."""
        live = self._snapshot.live
        needing: dict[Key, Key] = {}
        children = (key for key, deletion in self._alone.items() if key[:2] == COMPONENT_KIND and not deletion.is_kept)
        for child in sorted(children, key=lambda key: self._alone[key].is_postponed):
            if child not in self._removal.kept:
                since = self._records[child].since
                removed_with_it = {key for key in self._alone if self._records[key].since == since}
                needing |= dict.fromkeys(find_needs(live[child], live, removed_with_it), child)
        return needing

    def _find_held_by_questions(self) -> dict[Key, Key]:
        """Returns what was removed together with a child or a Namespace that waits for an answer, each with that one.

        Its applications keep running, and nothing shows which of these objects serve them, as a NetworkPolicy does. A
        Namespace also waits for the answer about an object in it.
        """
        namespaces = {key.name for key in self._verdicts if key[:2] == NAMESPACE}
        asking = (key for key, verdict in self._verdicts.items() if verdict is Verdict.AFTER_CONSENT)
        holding = (key for key in asking if key[:2] in (COMPONENT_KIND, NAMESPACE) or key.namespace in namespaces)
        by_time = {self._records[key].since: key for key in holding if key not in self._removal.kept}
        if not by_time:
            return {}
        live, tokens = self._snapshot.live, self._snapshot.policies.tokens
        together = (key for key in self._verdicts if self._records[key].since in by_time)
        confirmed = {key for key in self._verdicts if consent_token(live[key]) in tokens}
        answered = confirmed | {key for key in self._verdicts if Key(*NAMESPACE, "", key.namespace) in confirmed}
        unanswered = (key for key in together if key not in self._staying and key not in answered)
        return {key: by_time[self._records[key].since] for key in unanswered}

    def _find_times_of_waiting_data(self) -> set[datetime | None]:
        """Returns when data was dropped that waits, unless a rollback would bring its Secrets back.

        The Secrets that were dropped with it wait too, because the data may be useless without their passwords.
        """
        if self._snapshot.deleting:
            return set()
        waiting = (key for key, verdict in self._verdicts.items() if verdict is Verdict.AFTER_CONSENT)
        postponed = (key for key in self._staying if self._alone[key].loss)
        return {self._records[key].since for key in (*waiting, *postponed)}

    def _find_times_of_possible_moves(self) -> set[datetime | None]:
        """Returns when objects were dropped that must not be deleted if a Component with another source takes them."""
        snapshot = self._snapshot
        policies = snapshot.policies
        if snapshot.deleting:
            return set()
        times = set()
        for key, verdict in self._verdicts.items():
            item, loss = self._records[key], self._alone[key].loss
            if verdict is Verdict.AFTER_CONSENT:
                may_move = policies.confirms_pruning or policies.has_default_prune or item.received
            else:
                has_data = bool(loss) or key in snapshot.takers.passwords or (item.received and key[:2] == SECRET)
                is_offered = has_data or policies.confirms_pruning or snapshot.takers.has_other_sources
                may_be_taken = self._alone[key].wait is Wait.TAKER and key not in snapshot.takers.claims
                is_allowed = verdict in (Verdict.YES, Verdict.AFTER_UPGRADE) or may_be_taken
                is_due = is_allowed and Take.OFFER_PRUNED in snapshot.rules.take
                may_move = is_offered and is_due and key[:2] not in _REPLACED_IN_EACH_RELEASE
            if may_move and not lacks_resource(key, snapshot.live[key], policies.kinds):
                times.add(item.since)
        return times

    def _find_deleted_before(self, namespace: Key) -> Iterator[Key]:
        """Yields the remaining objects in a Namespace, and the children that may still have objects there."""
        record = self._records[namespace]
        for key, deletion in self._alone.items():
            is_leaving_child = key[:2] == COMPONENT_KIND and not deletion.is_kept and key not in self._removal.kept
            other = self._records[key]
            is_removed_with_it = other.since == record.since and other.deleteOrder <= record.deleteOrder
            if key.namespace == namespace.name or (is_leaving_child and is_removed_with_it):
                yield key
