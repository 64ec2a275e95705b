"""Turns the passes of one Component into its `ComponentPlan`."""

from collections.abc import Container, Iterable, Iterator, Mapping

from hooks.common.advice import Message
from hooks.common.deadline import own_deadline
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.controllers.desired.own_objects import lookups_of
from hooks.component.controllers.stores.releases import ReleaseStore
from hooks.component.engine.act.deletion_preview import preview_snapshot
from hooks.component.engine.act.forecast import RemovalForecast
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.pruning.data_loss import NO_LOSS, DataLoss
from hooks.component.engine.decide.pruning.inventory_verdicts import find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion, Verdict, consent_token, delete_policies
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import DELETED, Outcome
from hooks.component.model.component import Component, read_component, waits_for_readiness
from hooks.component.model.descriptions import Kinds
from hooks.component.model.messages import describe_end_of_rollback
from hooks.component.model.status import Item, Reason, State
from hooks.component.names import KEY_SECRET
from hooks.component.planning.changes import ChangeVerb, ObjectChange, hold_change, summarize_writes
from hooks.component.planning.hidden_fields import find_secret_texts, hide_secret_fields, read_versions
from hooks.component.planning.passes import PASS_TIMEOUT, ComponentPasses, orphan_change
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.ports import NoPlanError, ReleaseSecrets, needed_for_plan
from hooks.component.planning.shadow import ShadowCluster
from hooks.component.planning.waiting_removals import mark_waiting_removals
from hooks.component.render.process import RenderResult
from hooks.component.render.text_warnings import describe_warnings
from hooks.component.stored.revision import StoredRevision

OWN_LOGIN = "previewed with your login (the operator may have other permissions)"


class ComponentRun(ComponentPasses):
    """Describes what the passes have written, what they leave for later, and why they have stopped."""

    async def summarize(
        self, explained: Container[Key], ended_waits: Container[Key], holding_children: Container[Key]
    ) -> ComponentPlan:
        """`explained` are the children whose own plans show if they become ready, so that no wait is reported.

        `ended_waits` are the unready objects that get what they wait for. Removals wait for `holding_children`.
        """
        planned = ComponentPlan(self.name, is_requested=self.is_requested, is_local=self.is_local)
        planned.is_leaving = self.is_deleted or self.is_below_dropped or is_dropped(self.raw)
        planned.suspended_object = self.raw if self.is_resumed else None
        planned.waits_for_resume = not self._is_ready_before_resume
        outcome, observed = self.outcome, self._observed
        keys = (*self._items, *(item.key for item in self._first_inventory))
        self._context.own.redactor.allow((self.name.namespace, self.name.name, *(name for key in keys for name in key)))
        if outcome is None:
            return self._without_result(planned)
        planned.takeover_obstacle = self._takeover_obstacle
        planned.is_rendered = observed.rendered is not None and not observed.rendered.fault
        planned.notes += map(Message, dict.fromkeys(observed.gate_notes))
        self._report_stops(planned, outcome)
        if observed.target is None:
            return planned
        kinds = await self._read_kinds(observed.target)
        remaining = await self._read_dropped(observed.target)
        snapshot = await self._read_snapshot(remaining, kinds)
        asking = _find_asking(snapshot, self._items.values(), remaining) if snapshot else set()
        forecast = await self._forecast_removal(snapshot, remaining, asking, observed.target) if snapshot else None
        deletions = forecast.deletions.objects if forecast else {}
        planned.changes += self._left_behind
        unchecked = observed.target.state.unchecked
        planned.changes += summarize_writes(self.writes, self._records, unchecked, deletions, kinds)
        if outcome.state is State.READY or outcome is DELETED:
            planned.changes += self._describe_remaining(outcome, remaining, asking, deletions)
            planned.data_held = _find_held_data(outcome, deletions, planned.changes)
        planned.changes = await self._hide_secret_fields(self._mark_delayed(planned.changes))
        unready = {key: text for key, text in observed.unready.items() if key not in ended_waits}
        unchanged = _without_changed(unready, planned.changes)
        if forecast and not self.is_deleted:
            planned.changes = self._mark_waiting(planned.changes, unchanged, holding_children, forecast.snapshot)
        self._report_progress(planned, outcome, deletions)
        self._report_waits(planned, {key: text for key, text in unchanged.items() if key not in explained})
        planned.acting_as = self._describe_identity()
        planned.notes += self._random_value_notes(planned.changes) if observed.uses_random else ()
        return planned

    async def _hide_secret_fields(self, changes: list[ObjectChange]) -> list[ObjectChange]:
        """A plan without a write or an error shows no value, and so needs no decoy render."""
        live, context, prepare = read_component(self._first), self._context, self._observed.prepare_stored
        shows_values = self.has_failed or any(change.after for change in changes)
        if not shows_values or not isinstance(live, Component):
            return changes
        with own_deadline(context.kube, PASS_TIMEOUT):
            new = await prepare() if prepare else None
        context.own.redactor.learn_texts(find_secret_texts(new) if new else ())
        unplanned = ReleaseStore(ReleaseSecrets(context.own), context.ports.releases.key)
        return hide_secret_fields(changes, live, await read_versions(live, unplanned), new)

    def _report_progress(self, planned: ComponentPlan, outcome: Outcome, deletions: Mapping[Key, Deletion]) -> None:
        """Says how far the operation gets, and what it leaves for later."""
        observed = self._observed
        planned.notes += self._rollback_notes(planned, outcome)
        if self.is_deleted:
            planned.unchanged = {}
        elif outcome.state is State.READY and observed.rendered and outcome.reason is not Reason.ROLLED_BACK:
            planned.unchanged = self._unchanged_manifests(observed.rendered)
        elif outcome.state is not State.READY and (pruned := self._pruned_later(outcome)):
            names = list_first([str(item.key) for item in pruned])
            planned.notes.append(f"the manifests no longer have {names}; pruning comes last")
            later = {item.key: deletions[item.key] for item in pruned if item.key in deletions}
            planned.data_pruned_later = {key: found.loss for key, found in later.items() if found.loses_data}
        planned.notes += filter(None, [outcome.kept_data])
        if outcome.state is State.READY and observed.rendered:  # otherwise the message of the outcome has it
            planned.notes += filter(None, [describe_warnings(observed.rendered.warnings)])

    def _mark_waiting(
        self, changes: list[ObjectChange], unready: Container[Key], children: Container[Key], after: Snapshot
    ) -> list[ObjectChange]:
        needed = (item for item in self._first_inventory if item.is_needed)
        stuck = [item for item in needed if item.key in unready or item.key in children]
        snapshot = after.with_live({**self._observed.unready_objects, **after.live})
        return mark_waiting_removals(changes, self._records, stuck, children, snapshot) if stuck else changes

    def _mark_delayed(self, changes: list[ObjectChange]) -> list[ObjectChange]:
        """Marks the changes that happen only after a suspension has ended."""
        if self._writes_before_resume is None:
            return changes
        delayed = {write.key for write in self.writes[self._writes_before_resume :]} | self._resumed_dependents
        return [change._replace(after_resume=self.is_resumed or change.key in delayed) for change in changes]

    def _without_result(self, planned: ComponentPlan) -> ComponentPlan:
        planned.possible = False
        if self.is_requested and isinstance(self._error, NoPlanError):
            planned.obstacles.append(Message(f"No plan: {self._error}"))
        else:
            planned.unknown = Message(str(self._error))
        return planned

    def _report_stops(self, planned: ComponentPlan, outcome: Outcome) -> None:
        """A Component that the user has not named may only lack what another operator will create for it."""
        stops = [(effect, message) for effect, message in self._skipped if message != outcome.message]
        if outcome.state is not State.READY and outcome is not DELETED:
            stops.append((f"Would stop in the state {outcome.state}", outcome.message))
        messages = [message.with_cause(f"{effect}: {message.cause}") for effect, message in stops]
        if self.is_requested or not messages:
            planned.obstacles += messages
        elif planned.is_leaving and not self.is_deleted:
            planned.notes.append(Message(self._context.own.redactor.redact_message(outcome.message.cause)))
        elif outcome.reason is Reason.RETRYING or (self.has_failed and self._may_fail_for_now()):
            planned.unknown = outcome.message
        else:
            planned.obstacles += messages

    def _report_waits(self, planned: ComponentPlan, unready: dict[Key, str]) -> None:
        for key, text in unready.items():
            planned.obstacles.append(Message(f"Would wait for {key}, which does not change: {text}"))

    def _rollback_notes(self, planned: ComponentPlan, outcome: Outcome) -> Iterator[str]:
        """Says what becomes of a rollback that is in effect. Its end can bring a bad version back."""
        before = dig(self._first, "status", "operation", "rollback")
        after = dig(self.raw, "status", "operation", "rollback")
        is_rolled_back = outcome.reason in (Reason.ROLLING_BACK, Reason.ROLLED_BACK)
        if not before or self.is_deleted:
            return
        if not after:
            yield describe_end_of_rollback(before["to"], has_changes=bool(planned.changes))
        elif after["to"] == before["to"] and planned.is_rendered and is_rolled_back:
            yield f"the rollback to revision {before['to']} holds, because the source still renders what was rejected"

    def _may_fail_for_now(self) -> bool:
        """A template may fail on purpose until its lookup finds something."""
        rendered = self._observed.rendered
        looks_up = rendered is not None and lookups_of(rendered)
        return bool(rendered and rendered.fault and looks_up and self._first["status"].get("state") != State.READY)

    async def _read_snapshot(self, remaining: Mapping[Key, Raw], kinds: Kinds) -> Snapshot | None:
        """Returns the state after the plan's writes, but before its deletions. None if nothing is dropped."""
        live, component = {**remaining, **self._deleted}, read_component(self.raw)
        if not live or not isinstance(component, Component):
            return None
        written = {write.key: write.after for write in self.writes if write.after}  # a rename is among them
        needed = (item for key, item in self._records.items() if not item.since and key not in live)
        dependents = {item.key: Dependent.of_record(item, written.get(item.key)) for item in needed}
        with needed_for_plan():
            owner = await read_owner(component, self._context.kube)
        component = component._replace(default_prune=self._context.ports.options().prune)
        snapshot = Snapshot(dependents, written | live, owner, self.is_deleted, (), self._context.kube.now())
        return snapshot._replace(policies=delete_policies(component, kinds), waits=waits_for_readiness(self.raw))

    @property
    def _deleted(self) -> dict[Key, Raw]:
        return {write.key: write.before for write in self.writes if write.before and not write.after}

    async def _forecast_removal(
        self, snapshot: Snapshot, remaining: Mapping[Key, Raw], asking: Iterable[Key], target: ShadowCluster
    ) -> RemovalForecast:
        """Asks the engine about the objects that the plan has deleted, and about the dropped objects that remain."""
        keys = {*remaining, *self._deleted}
        records = [item for key, item in self._items.items() if key in keys]
        with needed_for_plan():
            access = ApiAccess(await target.resources(), target)
            snapshot = _as_if_confirmed(snapshot, asking)
            preview = await preview_snapshot(records, snapshot, access, kept=self._context.kept)
        return preview.forecast

    def _describe_remaining(
        self, outcome: Outcome, remaining: Mapping[Key, Raw], asking: Container[Key], deletions: Mapping[Key, Deletion]
    ) -> Iterator[ObjectChange]:
        """Yields the dropped objects that a finished operation has kept for good, or until a confirmation."""
        recorded = {item.key for item in outcome.changes.inventory or ()}
        was_needed = {item.key for item in self._first_inventory if item.is_needed}
        for item in (item for key, item in self._records.items() if key in remaining):
            if item.key not in recorded or (item.keptFor and item.key in was_needed):
                yield orphan_change(item, *([f"is kept for {item.keptFor}"] if item.keptFor else []))
            elif item.key in was_needed:
                loss = deletions[item.key].loss if item.key in deletions else NO_LOSS
                yield self._describe_hold(item, loss, outcome.claims.get(item.key), asks=item.key in asking)

    def _describe_hold(self, item: Item, loss: DataLoss, claim: str | None, *, asks: bool) -> ObjectChange:
        """`asks` says whether its deletion needs a confirmation."""
        return hold_change(item, loss, claim)

    def _pruned_later(self, outcome: Outcome) -> list[Item]:
        if outcome.progress.is_pruning_blocked:  # the obstacle names them
            return []
        written = {write.key for write in self.writes}
        return [item for item in outcome.changes.inventory or () if item.since and item.key not in written]

    def _unchanged_manifests(self, rendered: RenderResult) -> dict[Key, Raw]:
        """Returns the manifests that the plan neither changes nor writes. A paused object changes without a write."""
        planned = self._items
        stored = (item for item in self._first_inventory if item.key in planned)
        same = {item.key for item in stored if planned[item.key].digest == item.digest}
        same -= {write.key for write in self.writes}
        namespace = self.raw["spec"].get("namespace") or self.name.namespace
        manifests = StoredRevision(rendered.objects, rendered.crds, namespace)
        bodies = manifests.bodies({key[:2] for key in planned if not key.namespace})
        return {key: body for key, body in bodies.items() if key in same}

    def _describe_identity(self) -> str:
        if not self.is_local:
            return f"in cluster {self._observed.server}"
        account = self.raw["spec"].get("serviceAccountName") or self._context.ports.options().default_service_account
        if account:
            return f"as ServiceAccount {account}"
        return OWN_LOGIN

    def _random_value_notes(self, changes: list[ObjectChange]) -> Iterator[str]:
        only_adopts = all(change.verb is ChangeVerb.ADOPT for change in changes)  # a takeover keeps the passwords
        if not self._first["status"] and not only_adopts:
            yield "the Component is new, so its generated passwords, keys and names will differ from those shown"
        elif self._context.own.has_fake_key:
            secret = f"Secret {self._context.ports.releases.key.namespace}/{KEY_SECRET}"
            yield f"you have no permission to read {secret}, so generated values may wrongly appear as changed"


def _find_held_data(
    outcome: Outcome, deletions: Mapping[Key, Deletion], changes: Iterable[ObjectChange]
) -> dict[Key, DataLoss]:
    """Returns the data that was already waiting. It is no change, but a reviewer must not overlook it."""
    waiting = {item.key for item in outcome.changes.inventory or () if item.since} - {change.key for change in changes}
    return {key: found.loss for key, found in deletions.items() if key in waiting and found.loses_data}


def _find_asking(snapshot: Snapshot, records: Iterable[Item], remaining: Container[Key]) -> set[Key]:
    """Returns the remaining objects whose deletion needs a confirmation."""
    verdicts = find_verdicts((item for item in records if item.key in remaining), snapshot)
    return {key for key, verdict in verdicts.items() if verdict is Verdict.AFTER_CONSENT}


def _as_if_confirmed(snapshot: Snapshot, asking: Iterable[Key]) -> Snapshot:
    """Confirms the deletions that would wait, so that the plan names all data that a confirmation destroys."""
    tokens = snapshot.policies.tokens | {consent_token(snapshot.live[key]) for key in asking}
    return snapshot._replace(policies=snapshot.policies._replace(tokens=tokens))


def _without_changed(unready: dict[Key, str], changes: list[ObjectChange]) -> dict[Key, str]:
    changed = {change.key for change in changes if change.verb is not ChangeVerb.ADOPT or change.differs}
    return {key: text for key, text in unready.items() if key not in changed}
