"""Runs the passes of a rollback in a plan: those of the Component itself, and of the Components that it reaches."""

from collections.abc import Container
from contextlib import suppress
from functools import partial

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, with_annotations
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import list_first
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import load_secrets
from hooks.component.controllers.desired.revision import validate_revision
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rollback.messages import describe_unusable_source
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model import remedies
from hooks.component.model.component import Component, read_component
from hooks.component.model.faults import Fault, FaultCause, FaultError, missing
from hooks.component.model.kinds import COMPONENT_KIND, RUN_KINDS
from hooks.component.model.messages import describe_rolling_back
from hooks.component.model.names import ROLLBACK
from hooks.component.model.status import Item, Reason, State
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.passes import RunContext, read_no_dependencies
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.ports import NoPlanError
from hooks.component.planning.run import OWN_LOGIN, ComponentRun
from hooks.component.planning.suspension import resume_component
from hooks.component.planning.user_shadow import UserShadow
from hooks.component.stored.release import PrivateState
from hooks.component.stored.revision import StoredRevision

_SOURCE_NOT_READ = missing("the plan of a rollback does not read the source")
_INVALID_CODES = (400, 422, 500)
"""The API server reports an unknown field in a server-side apply with the code 500."""


class ReachedRun(ComponentRun):
    """The run of a Component that a rollback reaches. If the user cannot act as it, the user's own login is used."""

    def __init__(self, raw: Raw, context: RunContext, *, is_requested: bool = False) -> None:
        super().__init__(raw, context, is_requested=is_requested)
        self._target: TargetCluster | None = None
        self._unread: set[Key] | None = None

    @property
    def _uses_own_login(self) -> bool:
        return isinstance(self._observed.target, UserShadow)

    async def _run_pass(self, component: Component, ports: Ports) -> Outcome:
        steps = ports.steps._replace(resolve_cluster=self._resolve_cluster)
        return await super()._run_pass(component, ports._replace(steps=steps))

    async def _resolve_cluster(self, component: Component) -> TargetCluster:
        own = self._context.own
        target = await self._find_target_for_own_login(component)
        if target is None:
            self._target = await self._context.ports.steps.resolve_cluster(component)
        else:
            shadow = UserShadow(own.real, own.state, own.redactor, self._unread)
            self._observed.target = shadow
            self._target = target._replace(client=shadow, local_client=shadow)
        return self._target

    async def _find_target_for_own_login(self, component: Component) -> TargetCluster | None:
        """Returns None if the Component has a kubeconfig, or a ServiceAccount that the user may impersonate."""
        if component.raw["spec"].get("kubeConfig"):
            return None
        target = await self._context.ports.clusters.resolve(component)
        if target.client is self._context.own:
            return target
        try:
            await target.client.version()
        except RequestFailed as error:
            return target if error.failure.code == 403 else None
        return None

    def _report_stops(self, planned: ComponentPlan, outcome: Outcome) -> None:
        if self._uses_own_login and outcome.error_code == 403:  # the operator may have that permission
            planned.unknown = outcome.message
        else:
            super()._report_stops(planned, outcome)

    def _describe_identity(self) -> str:
        return OWN_LOGIN if self._uses_own_login else super()._describe_identity()


class RollbackRun(ReachedRun):
    """The run of the Component that is rolled back. `stored` has the manifests of the revision.

    It reads neither the source nor the dependencies, because they decide only when the rollback ends.
    """

    def __init__(self, raw: Raw, context: RunContext, revision: int, stored: StoredRevision) -> None:
        requested = with_annotations(resume_component(raw), {ROLLBACK: f"{revision}@plan"})
        super().__init__(requested, context, is_requested=True)
        self._revision = revision
        self._stored = stored
        self._versions = {(obj["kind"], obj["metadata"].get("name")): obj["apiVersion"] for obj in stored.objects}
        self._unread = set()

    async def _run_pass(self, component: Component, ports: Ports) -> Outcome:
        skip_source = partial(self._skip_source, component)
        steps = ports.steps._replace(read_dependencies=read_no_dependencies, resolve_source=skip_source)
        return await super()._run_pass(component, ports._replace(steps=steps))

    async def _skip_source(self, component: Component, *_: object) -> Fault:
        """Lets the redactor learn the Secrets of the spec, because the live objects can contain their values."""
        with suppress(NoPlanError, FaultError):
            await load_secrets(component, self._context.ports)
        return _SOURCE_NOT_READ

    async def _run_passes(self) -> Outcome:
        """A finished rollback is Pending in the cluster. For the plan, it has reached its goal."""
        outcome = await super()._run_passes()
        outcome = outcome._replace(message=self._without_progress(outcome.message))
        # Nothing can be undone or confirmed before the rollback has run, and the status then has that advice.
        outcome = outcome.without_advice(remedies.UNDO_ROLLBACK)
        outcome = outcome._replace(kept_data=Message(outcome.kept_data.cause))
        if outcome.reason is Reason.ROLLED_BACK:
            return outcome._replace(state=State.READY)
        return outcome

    async def resume(self) -> bool:
        """A rollback is urgent, so a suspended object that keeps it from finishing remains an obstacle."""
        return False

    def _without_progress(self, message: Message) -> Message:
        """Removes the sentences that the rollback has begun, and that the source was not read."""
        progress = describe_rolling_back(self._revision, is_requested=True)
        about_source = describe_unusable_source(_SOURCE_NOT_READ.message).cause
        cause = message.cause.removeprefix(f"{progress}. ")
        return message.with_cause(cause.replace(f". {about_source}", ""))

    async def summarize(
        self, explained: Container[Key], ended_waits: Container[Key], holding_children: Container[Key]
    ) -> ComponentPlan:
        planned = await super().summarize(explained, ended_waits, holding_children)
        planned.is_rollback = True
        planned.changes = [self._with_remarks(change) for change in planned.changes]
        planned.refusal = await self._find_refusal()
        self._report_unread(planned)
        return planned

    def _without_result(self, planned: ComponentPlan) -> ComponentPlan:
        planned.possible = False
        planned.unknown = Message(str(self._error))
        return planned

    def _report_waits(self, planned: ComponentPlan, unready: dict[Key, str]) -> None:
        """A rollback finishes although an object that it leaves unchanged is not ready, unless that was dropped.

        It may also wait for a child, whose files can have changed with the rejected commit.
        """
        was_needed = {item.key for item in self._first_inventory if item.is_needed}
        for key, text in unready.items():
            if key in was_needed and key[:2] != COMPONENT_KIND:
                planned.notes.append(f"{key} is not ready, and the rollback does not change it: {text}")
            else:
                super()._report_waits(planned, {key: text})

    def _report_unread(self, planned: ComponentPlan) -> None:
        """Replaces the changes of the objects that the user may not read, because the passes took them for missing."""
        unread = self._unread or set()
        planned.changes = [change for change in planned.changes if change.key not in unread]
        digests = {item.key: item.digest for item in self._first_inventory if item.lastAppliedAt}
        records = (item for key, item in self._items.items() if key in unread)
        kept = {item.key for item in self.outcome.changes.inventory or ()} if self.outcome else set()
        affected = [item.key for item in records if item.key not in kept or item.digest != digests.get(item.key)]
        if affected and not planned.unknown:
            names = list_first(sorted(map(str, affected)))
            planned.unknown = Message(f"the rollback may also change or delete objects that you cannot read: {names}")

    def _with_remarks(self, change: ObjectChange) -> ObjectChange:
        item = self._items.get(change.key)
        if item is None or change.after is None:
            return change
        remarks = []
        if item.hook:
            remarks.append(f"runs as a {item.hook.event} hook")
        elif change.key[:2] in RUN_KINDS and change.verb in (ChangeVerb.CREATE, ChangeVerb.RECREATE):
            remarks.append("runs again")
        if removed := self._find_removed_version(item):
            remarks.append(f"{removed} is no longer served, so the same fields are sent as {item.api_version}")
        return change._replace(remarks=(*remarks, *change.remarks))

    def _find_removed_version(self, item: Item) -> str:
        """Returns the API version of the object's stored manifest, if the operator has to send another version."""
        stored = self._versions.get((item.kind, item.name), item.api_version)
        return "" if stored == item.api_version else str(stored)

    async def _find_refusal(self) -> Message | None:
        """Says why the revision does not fit the kinds and API versions that the cluster serves now."""
        component = read_component(self.raw)
        outcome = self.outcome
        if not (outcome and self.has_failed and self._target and isinstance(component, Component)):
            return None
        named = (item for item in self._items.values() if item.key in outcome.message.objects)
        if outcome.error_code in _INVALID_CODES and any(map(self._find_removed_version, named)):
            return outcome.message
        operation = component.status.operation
        if operation is None or operation.rollback is None:
            return None
        try:
            with suppress(RequestFailed):
                await validate_revision(component, operation, self._stored, PrivateState(), self._target)
        except FaultError as error:
            if error.fault.cause is FaultCause.REFUSED:
                return error.fault.message
        return None
