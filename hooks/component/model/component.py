"""The Component that a pass is about, as the API server has it now."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import NamedTuple

from pydantic import ValidationError

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.common.times import parse_duration, parse_time
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.advisor import Advisor
from hooks.component.model.conversion.status import convert_status
from hooks.component.model.names import PARENT_ROLLBACK, SAP_OPERATOR_NAME, TEST_AT
from hooks.component.model.policies import DeletePolicy, PrunePolicy, read_policy, to_kebab
from hooks.component.model.profiles import expand_profile, prune_policy
from hooks.component.model.redaction import Redactor
from hooks.component.model.resources import COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.spec_limits import check_spec_limits
from hooks.component.model.status import (
    ComponentStatus,
    Gate,
    Item,
    ManagedType,
    Operation,
    SourceStatus,
    State,
    selected_types,
)
from hooks.component.model.windows import window_faults

MAX_REQUEST_LENGTH = 256
"""This much of an annotation that requests something is repeated in the status."""
DEFAULT_REQUEUE = timedelta(minutes=10)
DEFAULT_HISTORY = 2
"""The running revision and the one before it. Nobody can turn a history on when the rollback is already needed."""
MIN_INTERVAL = timedelta(seconds=1)
"""Shorter intervals would let one Component keep the operator busy."""
_NO_GATE = Gate()


class Component(NamedTuple):
    """A parsed live Component. `spec` is None if it is invalid; a deletion does not need it."""

    raw: Raw
    spec: ComponentSpec | None
    status: ComponentStatus
    redactor: Redactor
    """Each step of the pass registers the secrets that it encounters here."""
    fault: str = ""
    """What is wrong with the spec. Nothing is applied then, but a deletion continues."""
    hooks: tuple[Item, ...] = ()
    """The records of Helm hooks. `status.inventory` has only the other records."""
    default_prune: str = ""
    """The installation's setting `prune`, which is empty by default."""
    is_chart: bool = False
    """The source is a Helm chart. This is known only after the render."""
    former_cluster: str = ""
    """The ID of the cluster from which the Component was restored. It may adopt the objects that it had there."""

    def with_inventory(self, inventory: tuple[Item, ...]) -> Component:
        return self._replace(status=self.status.model_copy(update={"inventory": inventory}))

    def with_operation(self, operation: Operation | None) -> Component:
        return self._replace(status=self.status.model_copy(update={"operation": operation}))

    @property
    def checked_spec(self) -> ComponentSpec:
        assert self.spec is not None, "only a deletion continues without a valid spec"
        return self.spec

    @property
    def namespace(self) -> str:
        return str(self.raw["metadata"]["namespace"])

    @property
    def name(self) -> str:
        return str(self.raw["metadata"]["name"])

    @property
    def uid(self) -> str:
        return str(self.raw["metadata"]["uid"])

    @property
    def owner_reference(self) -> Raw:
        return {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "name": self.name, "uid": self.uid}

    @property
    def created(self) -> datetime | None:
        return creation_time(self.raw)

    @property
    def annotations(self) -> dict[str, str]:
        return self.raw["metadata"].get("annotations") or {}

    @property
    def parent_is_rolled_back(self) -> bool:
        return PARENT_ROLLBACK in (self.raw["metadata"].get("labels") or {})

    @property
    def prune_policy(self) -> PrunePolicy | None:
        return effective_prune_policy(self.raw, self.default_prune)

    @property
    def confirms_deletion(self) -> bool:
        """Even a deletion by hand waits for a confirmation. Only `prune: automatic` overrides the setting."""
        is_required = self.default_prune == to_kebab(PrunePolicy.CONFIRM_DELETION)
        policy = self.prune_policy
        return policy is PrunePolicy.CONFIRM_DELETION or (is_required and policy is not PrunePolicy.AUTOMATIC)

    @property
    def is_rolled_back(self) -> bool:
        """A rollback of the Component or of its parent is in effect."""
        operation = self.status.operation
        return bool(operation and (operation.rollback or (operation.parentRollback and self.parent_is_rolled_back)))

    @property
    def gate(self) -> Gate:
        """The stored state of the gate, which is empty without one."""
        return self.status.gate or _NO_GATE

    @property
    def has_gate(self) -> bool:
        """The spec has rules for releases, or their removal is not approved yet."""
        return bool((self.spec and self.spec.release) or self.gate.rules)

    @property
    def has_only_invalid_window(self) -> bool:
        """That holds back new releases, but must not end the repair of the running one."""
        return self.spec is not None and self.fault in window_faults(self.spec.release)

    @property
    def advisor(self) -> Advisor:
        since = self.status.processingSince
        return Advisor(self.raw, since and since + self.timeout, self.is_rolled_back, self.is_chart)

    @property
    def test_request(self) -> str:
        return self.annotations.get(TEST_AT, "")[:MAX_REQUEST_LENGTH]

    @property
    def deleting(self) -> bool:
        return bool(self.raw["metadata"].get("deletionTimestamp"))

    @property
    def is_newly_deleted(self) -> bool:
        """The Component is being deleted, and no pass has stored that yet."""
        return self.deleting and self.status.state not in (State.DELETING, State.DELETION_PENDING)

    @property
    def foreign_finalizers(self) -> tuple[str, ...]:
        """The finalizers other than Metacontroller's and SAP's, both of which are removed when finalizing ends."""
        found = self.raw["metadata"].get("finalizers") or ()
        own_finalizers = (SAP_OPERATOR_NAME, finalizer_name(COMPONENT.plural, COMPONENT.group))
        return tuple(name for name in found if name not in own_finalizers)

    @property
    def requeue_interval(self) -> timedelta:
        return _parse_interval(self.spec.requeueInterval if self.spec else None, DEFAULT_REQUEUE)

    @property
    def retry_after(self) -> float:
        """Seconds between two checks of other Components, in case that their event is lost."""
        return _parse_interval(self.spec.retryInterval if self.spec else None, self.requeue_interval).total_seconds()

    @property
    def timeout(self) -> timedelta:
        """Time in which the objects should become ready."""
        return _parse_interval(self.spec.timeout if self.spec else None, self.requeue_interval)

    def sticky_source(self, now: datetime) -> SourceStatus | None:
        """Returns the version of the source that a sticky Component finishes before it takes a newer one."""
        since, source = self.status.processingSince, self.status.sourceRef
        processing = since is not None and now < since + self.timeout
        return source if processing and self.spec and self.spec.sticky else None

    @property
    def additional_types(self) -> tuple[ManagedType, ...]:
        return selected_types((self.spec.additionalManagedTypes or ()) if self.spec else ())


class UnreadableComponent(NamedTuple):
    """A Component whose status, and so its inventory, cannot be parsed. Nothing may be written or deleted."""

    raw: Raw
    text: str


def effective_prune_policy(raw: Raw, default: str) -> PrunePolicy | None:
    """Returns the policy that the Component or the installation has chosen. A misspelt policy asks before it prunes."""
    try:
        return read_policy(PrunePolicy, prune_policy(raw) or default)
    except ValueError:
        return PrunePolicy.CONFIRM_DATA


def confirms_pruning(raw: Raw, default: str) -> bool:
    """Says whether a user has chosen to be asked, even where the default accepts a consent in advance."""
    return effective_prune_policy(raw, default) not in (None, PrunePolicy.AUTOMATIC)


def history_size(raw: Raw) -> int:
    """Returns how many revisions the history has, including the running one, even if the spec is invalid."""
    size = dig(expand_profile(raw.get("spec")), "rollback", "history")
    return size if isinstance(size, int) else DEFAULT_HISTORY


def keeps_history(raw: Raw) -> bool:
    return history_size(raw) > 0


def waits_for_readiness(raw: Raw) -> bool:
    """Returns `spec.wait` with its default."""
    return (raw.get("spec") or {}).get("wait") is not False


def creation_time(raw: Raw) -> datetime | None:
    """Returns when the Component was first created. `undelete` replaces the object, but keeps this time."""
    return parse_time((raw.get("status") or {}).get("createdAt") or raw["metadata"].get("creationTimestamp"))


def read_component(raw: Raw) -> Component | UnreadableComponent:
    raw = convert_status(raw)
    try:
        status = ComponentStatus.model_validate(raw.get("status") or {})
    except ValidationError as error:
        fields = _invalid_fields(error, "status")
        text = f"the status cannot be read ({fields}): restore it from a backup, or correct it"
        return UnreadableComponent(raw, text)
    if hooks := tuple(item for item in status.inventory if item.hook):
        status = status.model_copy(update={"inventory": tuple(item for item in status.inventory if not item.hook)})
    try:
        spec = ComponentSpec.model_validate(raw.get("spec") or {})
    except ValidationError as error:
        fault = f"the spec is not valid: set or correct {_invalid_fields(error, 'spec')}"
        return Component(raw, None, status, Redactor(), fault, hooks)
    return Component(raw, spec, status, Redactor(), check_spec_limits(spec), hooks)


def _invalid_fields(error: ValidationError, root: str) -> str:
    return list_first(list(dict.fromkeys(".".join(map(str, (root, *part["loc"]))) for part in error.errors())))


def _parse_interval(text: str | None, default: timedelta) -> timedelta:
    """Reads a duration whose pattern the CRD has checked. Zero means the default."""
    try:
        return max(parse_duration(text) or default, MIN_INTERVAL) if text else default
    except ValueError:  # stored before the CRD had the pattern
        return default


def ready_reason(component: Raw) -> str:
    return str(ready_condition(component).get("reason") or "")


def allows_deletion_of_data(component: Raw, default_prune: str = "") -> bool:
    """Says whether a Component has a consent for all its objects: `prune: automatic` or `spec.deletePolicy: Delete`."""
    policy = effective_prune_policy(component, default_prune)
    says_delete = dig(component, "spec", "deletePolicy") == DeletePolicy.DELETE
    return policy is PrunePolicy.AUTOMATIC or (policy is None and says_delete)
