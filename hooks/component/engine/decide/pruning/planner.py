"""Plans the steps that carry out the verdicts about unneeded objects (inventory §1)."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import accumulate, groupby, starmap

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.text import list_first
from hooks.component.engine.decide.applying.shared_crds import handover_patch, is_shared_with, leave_patch
from hooks.component.engine.decide.handover.offers import MIN_POLL_DELAY, OFFER_TIME, POLL_DELAY
from hooks.component.engine.decide.order import delete_key
from hooks.component.engine.decide.plan_builder import PlanBuilder
from hooks.component.engine.decide.pruning.consent import (
    Annotations,
    annotate_after_deletion,
    annotate_as_orphan,
    annotate_before_deletion,
    describe_unlisted,
    unlisted_tokens,
)
from hooks.component.engine.decide.pruning.data_loss import describe_pvcs
from hooks.component.engine.decide.pruning.inventory_verdicts import (
    Deletions,
    awaits_reader,
    decide_deletions,
    find_dropped,
    find_verdicts,
    is_container_of,
    list_allowed_data,
)
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeletePolicies,
    Verdict,
    Wait,
    consent_token,
    keeping_token,
)
from hooks.component.engine.decide.pruning.late_creates import SETTLE_TIME
from hooks.component.engine.decide.pruning.obstacle_messages import describe_obstacles
from hooks.component.engine.decide.pruning.similar_objects import describe_similar
from hooks.component.engine.decide.rollback.left_resources import record_left_resources
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction, annotation_step
from hooks.component.engine.observe.ownership import describe_deletion, has_own_finalizer
from hooks.component.model import remedies
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, CRD, NAMESPACE, PVC, SECRET
from hooks.component.model.messages import about, explain
from hooks.component.model.names import DELETE_POLICY, OWNER_ID
from hooks.component.model.owners import is_foreign, is_owned_by
from hooks.component.model.policies import DeletePolicy, to_kebab
from hooks.component.model.status import Item, Phase, Readiness

_MAX_CLAIM_POLL_DELAY = timedelta(seconds=60)
_MAX_TOKENS_LENGTH = 900
"""Characters of the tokens in one message. Two of the longest names fit."""
_MAX_QUESTION_LENGTH = 180_000
"""Characters of the tokens in the status. The answer repeats them, and all annotations together may have 256 KiB."""


class PrunePlanner(PlanBuilder):
    def __init__(self, records: dict[Key, Item], snapshot: Snapshot) -> None:
        super().__init__(records, snapshot)
        self._settled_at: datetime | None = None
        self._unconfirmed: dict[Key, str] = {}
        self._offered: dict[Key, datetime] = {}
        """The objects that may be moving to another Component, each with the time when it was dropped."""
        self._postponed = False
        self._deletions = Deletions()
        unneeded = (item for item in records.values() if item.since)
        self._containers = [item for item in unneeded if item.managedTypes or item.key[:2] == NAMESPACE]

    def plan_pruning(self) -> Plan:
        """Plans the first wave of unneeded objects that still exist, and drops the records of those that are gone."""
        self._deletions = decide_deletions(self._records, self._snapshot)
        plan = self._plan_first_wave()
        claims = {key: self._deletions.objects[key].remark for key in self._waiting_for(Wait.TAKER)}
        staying = {*self._offered, *claims}
        if self._unconfirmed:  # the request for the confirmation explains why these wait
            containers = (item.key for item in self._containers)
            staying |= {*self._waiting_for(Wait.PASSWORD, Wait.HELD), *self._deletions.removal.held, *containers}
        allowed = (Verdict.YES, Verdict.AFTER_UPGRADE, Verdict.LATER)
        doomed = (key for key, deletion in self._deletions.objects.items() if deletion.verdict in allowed)
        removals = (key for key in doomed if key not in staying and not is_deleting(self._snapshot.live[key]))
        if claims:
            plan = plan._replace(claims_poll=self._poll_delay_of(claims))
        return plan._replace(prunes=True, removals=tuple(sorted(removals)), claims=claims)

    def _poll_delay_of(self, claimed: Iterable[Key]) -> float:
        """A Component that takes nothing does not wake this one. Most have decided within seconds."""
        now = self._snapshot.now
        age = now - max(self._records[key].since or now for key in claimed)
        return min(max(age, POLL_DELAY), _MAX_CLAIM_POLL_DELAY).total_seconds()

    def plan_ahead(self, keys: Collection[Key]) -> tuple[Step, ...]:
        """Returns the deletions of those of these objects that are in the first delete wave, and wait for nothing."""
        if not keys:
            return ()
        self._deletions = decide_deletions(self._records, self._snapshot)
        first_wave = min(item.deleteOrder for item in find_dropped(self._records.values(), self._snapshot))
        for item in sorted((self._records[key] for key in keys), key=lambda item: delete_key(item, ()).priority):
            live = self._snapshot.live[item.key]
            if item.deleteOrder == first_wave and self._verdict(item) is Verdict.YES and not is_deleting(live):
                self._delete_when_due(item, live)
        return tuple(self._steps)

    def _plan_first_wave(self) -> Plan:
        removal, unneeded = self._deletions.removal, [item for item in self._records.values() if item.since]
        if answers := tuple(self._answer_steps(unneeded)):
            return self.build()._replace(steps=answers)
        if removal.obstacles:
            obstacles = describe_obstacles(removal, self._snapshot)
            cause = obstacles.cause if self._snapshot.deleting else f"nothing is pruned, because {obstacles.cause}"
            self._faults.append(obstacles.with_cause(cause))
            return self.build()._replace(blocked=True)
        if removal.kept:
            return self.build()._replace(steps=tuple(starmap(self._keep_step, removal.kept.items())))
        if not self._snapshot.deleting:
            left = record_left_resources(find_verdicts(unneeded, self._snapshot), removal.orphaned, self._snapshot)
            if left != self._snapshot.policies.left_resources:
                return self.build(store=True)._replace(left_resources=left)
        self._note_unconfirmed([self._records[key] for key in self._waiting_for(Wait.CONFIRMATION)])
        ordered = sorted(unneeded, key=lambda item: delete_key(item, self._managed_types))
        for _, batch in groupby(ordered, key=lambda item: delete_key(item, self._managed_types)[:2]):
            for item in batch:
                self._plan_item(self._records[item.key])  # an earlier one may have changed the record
            if self._has_work:
                break
        plan = self.build(store=self._postponed)  # the next pass finds the success of the upgrade in the status
        plan = plan._replace(settled_at=self._settled_at, steps=tuple(self._limit_steps(plan.steps)) or plan.steps)
        if self._offered and not self._has_work:
            plan = self._with_offer(plan)
        return self._with_consent_request(plan) if self._unconfirmed else plan

    def _answer_steps(self, unneeded: Iterable[Item]) -> Iterator[Step]:
        """Yields the steps that write a person's answer on the objects: to keep one, or that its deletion is confirmed.

        The second kind follows the deletion. It keeps a child Component or another operator from asking again.
        """
        policies = self._snapshot.policies
        for key in sorted(self._snapshot.related.leaving_with_parent):
            live = self._snapshot.live[key]
            if annotations := annotate_as_orphan(live, policies):
                yield annotation_step(self._records[key], live, annotations)
        if not (policies.tokens or policies.is_deletion_confirmed):
            return
        for item in (item for item in unneeded if item.key in self._deletions.objects):
            live = self._snapshot.live[item.key]
            annotations = annotate_after_deletion(live, policies) if is_deleting(live) else _keep(live, policies)
            if annotations:
                yield annotation_step(item, live, annotations)

    def _limit_steps(self, steps: Iterable[Step]) -> Iterator[Step]:
        """Yields the steps that pass on the list of a confirmation. They must succeed before these steps may run."""
        harmless = self._deletions.harmless
        allowed = list_allowed_data(self._deletions, self._snapshot) if harmless else None
        for step in steps:
            if step.action is WriteAction.DELETE and step.live:
                key, policies = step.item.key, self._snapshot.policies
                annotations = annotate_before_deletion(step.live, policies, allowed if key in harmless else None)
                if annotations:
                    yield annotation_step(self._records[key], step.live, annotations)

    def _waiting_for(self, *waits: Wait) -> list[Key]:
        return [key for key, deletion in self._deletions.objects.items() if deletion.wait in waits]

    def _note_unconfirmed(self, waiting: list[Item]) -> None:
        snapshot = self._snapshot
        if not snapshot.deleting:
            self.remarks += describe_similar(waiting, self._records, snapshot)
        for item in waiting:
            live = snapshot.live[item.key]
            self._unconfirmed[item.key] = consent_token(live)
            self.remarks += map(Message, self._consent_remarks(item, live))

    def _with_offer(self, plan: Plan) -> Plan:
        """Returns a plan that waits until it is known whether another Component takes the dropped objects."""
        names, since = list_first(list(map(str, self._offered))), max(self._offered.values())
        reading, now = self._snapshot.takers.reading, self._snapshot.now
        if awaits_reader(since, self._snapshot):
            others = list_first([str(name) for name in reading])
            wait = Message(f"waiting for {others} to read this source before pruning {names}, which may be moving")
            return plan._replace(waits=(wait,), retry_at=now + min(max(now - since, MIN_POLL_DELAY), POLL_DELAY))
        seconds = OFFER_TIME.total_seconds()
        wait = Message(f"waiting {seconds:g} s before pruning {names}, in case another Component takes over")
        return plan._replace(waits=(wait,), retry_at=since + OFFER_TIME)

    def _keep_step(self, key: Key, cause: Key) -> Step:
        removal = self._deletions.removal
        item = self._records[key].model_copy(update={"keptFor": removal.describe(cause)})
        patch = {"labels": {OWNER_ID: None}, "annotations": {OWNER_ID: None}} if key in removal.released else None
        return Step(WriteAction.KEEP, item, live=self._snapshot.live[key], metadata_patch=patch)

    def _with_consent_request(self, plan: Plan) -> Plan:
        """Asks for the confirmation. The message names as many objects as it has room for, and the status has all."""
        advisor, keys = self._snapshot.advisor, self._first_unconfirmed(_MAX_TOKENS_LENGTH)
        tokens, verb = tuple(self._unconfirmed[key] for key in keys), "deleted" if self._snapshot.deleting else "pruned"
        more = f" and {count} more" if (count := len(self._unconfirmed) - len(keys)) else ""
        # A confirmed object still needs its token while it waits for these objects.
        held = self._deletions.removal.held
        waiting = (key for key in self._records if key[:2] in (NAMESPACE, CRD) or key in held)
        live = map(self._snapshot.live.get, waiting)
        kinds = self._snapshot.policies.kinds
        has_external = any(kinds[key[:2]].external and not kinds[key[:2]].data for key in keys)
        what = "Objects with data or an external resource" if has_external else "Objects with data"
        if all(key[:2] == COMPONENT_KIND for key in keys):
            what = "Child Components"
        given = sorted(self._snapshot.policies.tokens.intersection(map(consent_token, filter(None, live))))
        unlisted = unlisted_tokens(identity for key in keys for identity in self._deletions.objects[key].unlisted)
        consent = explain(
            f"{what} need your confirmation before they are {verb}: {', '.join(map(str, keys))}{more}",
            advisor.review(),
            self._advise_keeping(keys, given),
            advisor.confirm(
                remedies.CONFIRM_DELETION,
                (*given, *tokens, *unlisted),
                objects="these objects" if keys[1:] else keys[0],
            ),
        )
        question = tuple(self._unconfirmed[key] for key in self._first_unconfirmed(_MAX_QUESTION_LENGTH))
        return plan._replace(unconfirmed=question, consent=consent)

    def _first_unconfirmed(self, max_length: int) -> list[Key]:
        lengths = accumulate(map(len, self._unconfirmed.values()))
        return [key for key, length in zip(self._unconfirmed, lengths, strict=True) if length <= max_length]

    def _advise_keeping(self, data: Sequence[Key], given: Sequence[str]) -> Message:
        """Returns how to keep the data. Otherwise its Secrets, and what a child needs, would be pruned afterwards."""
        waiting, children = self._waiting_for(Wait.PASSWORD, Wait.HELD, Wait.TAKER), self._deletions.needing_children
        needed = [key for key in waiting if key[:2] == SECRET or children.get(key) in data]
        tokens = (*given, *(keeping_token(self._snapshot.live[key]) for key in (*needed, *data)))
        objects = "these objects" if data[1:] else str(data[0])
        if needed:
            are_secrets = all(key[:2] == SECRET for key in needed)
            objects += " with the Secrets" if are_secrets else " with the removed objects that are still needed"
        pronoun = "them" if needed or data[1:] else "it"
        return self._snapshot.advisor.confirm(remedies.KEEP_DATA, tokens, objects=objects, pronoun=pronoun)

    def _consent_remarks(self, item: Item, live: Raw) -> Iterator[str]:
        """Says what the user must know to confirm the deletion."""
        if item.vanished and not self._snapshot.deleting:
            yield (
                f"{item.key} disappeared from the manifests although no values or files changed: check the lookups in "
                "the templates"
            )
        if item.rolledBack and Prune.REVERTIBLE in self._snapshot.rules.prune:
            yield f"{item.key} is not in the source, but may have received data before or during a rollback"
        if unlisted := self._deletions.objects[item.key].unlisted:
            yield describe_unlisted(unlisted)
        if text := describe_pvcs(live, self._snapshot.pvcs_of(item.key)):
            yield text

    def _plan_item(self, item: Item) -> None:
        live, owner = self._snapshot.live.get(item.key), self._snapshot.owner
        if item.key in self._snapshot.awaited:
            return
        if live is not None and (patch := self._unshare_patch(item, live)):
            self._patch_metadata(item, live, patch)
            return
        if live is None or is_foreign(live, owner):
            self._drop_record(item)
            return
        if is_owned_by(live, owner) and self._verdict(item) is Verdict.NO:
            self._keep_containers(item)
        if has_own_finalizer(live) and (self._is_left_alone(item, live) or is_deleting(live)):
            self._remove_finalizer(item, live)
        elif self._is_released(item, live) and is_owned_by(live, owner):
            self._patch_metadata(item, live, {"labels": {OWNER_ID: None}})
        elif self._is_newly_kept_namespace(item):
            self._update_record(item.key, changedIn=self._snapshot.operation)
            text = f"{item.key} is no longer managed, but is kept because it contains {item.keptFor}"
            self.remarks.append(about(item.key, text))
        elif self._is_left_alone(item, live):
            self._drop_record(item)
        elif is_deleting(live):
            self._update_record(item.key, status=Readiness.TERMINATING)
            self._waits.append(describe_deletion(live))
        else:
            self._delete_when_due(item, live)

    def _is_released(self, item: Item, live: Raw) -> bool:
        """Says whether another Component may adopt the object later. A root outlasts the owner of its manifest."""
        return item.key in self._snapshot.unmanaged or self._snapshot.policies.is_itself_or_above(live)

    def _is_newly_kept_namespace(self, item: Item) -> bool:
        """Its record stays until the next upgrade, so that the status names it."""
        snapshot = self._snapshot
        is_upgrade = snapshot.upgraded_at is not None and not snapshot.deleting
        is_kept_namespace = item.key[:2] == NAMESPACE and bool(item.keptFor)
        return is_upgrade and is_kept_namespace and item.changedIn in (None, snapshot.operation)

    def _delete_when_due(self, item: Item, live: Raw) -> None:
        deletion = self._deletions.objects[item.key]
        if deletion.wait is Wait.UPGRADE:
            self._postponed = True
        elif deletion.wait is Wait.PASSWORD:
            until = "you confirm" if self._unconfirmed else "the data is pruned"
            text = f"{item.key} is kept too until {until}, because the data may need its password"
            self.remarks.append(about(item.key, text))
        elif deletion.wait is Wait.TAKER:
            self.remarks.append(about(item.key, f"{item.key} is kept {deletion.remark}"))
        elif deletion.wait is Wait.OFFER and item.since:
            self._offered[item.key] = item.since
        elif deletion.wait is Wait.OTHER_OBJECT:
            self._waits.append(about(item.key, f"{item.key} is deleted {deletion.remark}", self._advise_restore(item)))
        elif deletion.wait is None:
            self._delete(item, Phase.DELETING, live)
            # A CRD with objects must not stop a rollback, or an upgrade in which Helm would leave it too.
            is_kept_if_used = item.key[:2] == CRD and Prune.KEEP_USED in self._snapshot.rules.prune
            if (item.chartCrd or is_kept_if_used) and not self._snapshot.deleting:
                self._steps[-1] = self._steps[-1]._replace(may_keep=True)

    def _advise_restore(self, item: Item) -> Message:
        """A PVC that is removed while it is in use was probably dropped by mistake."""
        is_pruned_claim = item.key[:2] == PVC and not self._snapshot.deleting
        return self._snapshot.advisor.for_component(remedies.RESTORE_CLAIM) if is_pruned_claim else Message()

    def _unshare_patch(self, item: Item, live: Raw) -> Raw | None:
        """Returns the metadata patch that leaves a shared CRD to the other Components that use it."""
        if not is_owned_by(live, self._snapshot.owner):
            return leave_patch(self._snapshot.owner) if is_shared_with(live, self._snapshot.owner) else None
        is_shared = self._verdict(item) is Verdict.SHARED
        return handover_patch(live) if is_shared and not is_deleting(live) else None

    def _is_left_alone(self, item: Item, live: Raw) -> bool:
        """Says whether the object is left as it is. The Component's own Namespace must outlast the Component."""
        snapshot = self._snapshot
        if snapshot.deleting and is_deleting(live) and item.key == (*NAMESPACE, "", snapshot.owner.namespace):
            return True
        return self._verdict(item) is Verdict.NO

    def _verdict(self, item: Item) -> Verdict:
        """An object of another owner is not deleted."""
        deletion = self._deletions.objects.get(item.key)
        return deletion.verdict if deletion else Verdict.NO

    def _keep_containers(self, item: Item) -> None:
        """Orphans the Namespace and the CRD of a kept object."""
        for container in self._containers:
            if is_container_of(container, item):
                self._update_record(container.key, deletePolicy=DeletePolicy.ORPHAN)

    def _drop_record(self, item: Item) -> None:
        assert item.since is not None, "only records of unneeded objects are dropped"
        drop_at = item.since + SETTLE_TIME
        if item.settled or self._snapshot.now >= drop_at:
            del self._records[item.key]
        else:
            self._settled_at = max(drop_at, self._settled_at or drop_at)


def _keep(live: Raw, policies: DeletePolicies) -> Annotations:
    """Returns the annotation to set if a person has answered that the object is kept."""
    policy = to_kebab(DeletePolicy.ORPHAN)
    is_due = keeping_token(live) in policies.tokens and annotations_of(live).get(DELETE_POLICY) != policy
    return {DELETE_POLICY: policy} if is_due else {}
