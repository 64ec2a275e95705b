"""Reads the state of the operators' objects, and arranges cloud objects below their owners. No I/O."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.model.annotations import SUSPEND
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.schedules.model import SCHEDULE, named_source
from hooks.cli import remedies
from hooks.cli.objects.keys import advise_command, is_component, is_schedule
from hooks.common.advice import Advice, Message, Subject, Tool
from hooks.common.advice.details import read_message
from hooks.common.kube_types.conditions import condition_of, conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at, list_at
from hooks.common.text import one_line
from hooks.common.times import parse_time
from hooks.component.model.keys import component_key
from hooks.component.model.source_revisions import SourceRevisions, source_revisions
from hooks.component.model.status import Reason as ComponentReason
from hooks.component.model.status import State

IN_PROGRESS_REASONS = frozenset({"Creating", "Created", "Provisioning", "Updating", "Resizing", "Deleting", "Deleted"})


class ObjectView(NamedTuple):
    """One object: its state, and the objects that its spec names. Those may not exist."""

    key: Key
    phase: str
    ready: bool
    reason: str
    """The reason of the condition Ready, or Suspended. Empty until the operator has written a status."""
    message: Message
    owner: Key | None
    references: tuple[tuple[str, Key], ...]
    """Each reference with its field, the owner included."""
    raw: Raw
    failing: bool
    """Whether it has a problem of its own, rather than being ready, in progress, or waiting for another object."""

    @property
    def subject(self) -> Subject:
        return Subject.of(self.key.group, self.key.kind, self.raw["metadata"])

    def advise_resume(self, purpose: str = "To continue") -> tuple[Advice, ...]:
        """Returns how to end the object's own suspension. The operator advises on a deletion, which destroys data."""
        if not is_component(self.key) and (self.deleting or SUSPEND not in self.annotations):
            return ()
        remedy = remedies.RESUME if self.subject.applier.tool is Tool.HAND else remedies.RESUME_APPLIED
        field = "spec.suspend" if is_component(self.key) else f"the annotation {SUSPEND}"
        return (advise_command(self.key, remedy, self.subject, purpose=purpose, field=field),)

    @property
    def deleting(self) -> bool:
        return bool(self.raw["metadata"].get("deletionTimestamp"))

    @property
    def deletion_sent(self) -> bool:
        """Whether a DELETE may have reached the cloud, as far as the status tells."""
        status = dict_at(self.raw.get("status"))
        conditions = conditions_by_type(status.get("conditions"))
        sent = conditions.get(Phase.DELETING, {}).get("reason") == Reason.SYNCHRONIZING
        cloud_state = classify_state(States.SHOWN, str(status.get("cloudState") or ""))
        return sent or self.phase == Phase.DELETED or cloud_state in (StateClass.DELETING, StateClass.GONE)

    @property
    def suspended(self) -> bool:
        return self.reason == "Suspended"

    @property
    def is_outdated(self) -> bool:
        """Whether the status describes an older generation of the spec."""
        observed = dict_at(self.raw.get("status")).get("observedGeneration")
        return bool(observed != self.raw["metadata"].get("generation"))

    @property
    def is_healthy(self) -> bool:
        return self.ready and not (self.suspended or self.deleting or self.is_outdated)

    @property
    def revisions(self) -> SourceRevisions:
        """The revisions of a Component's source. They are empty for a cloud object."""
        return source_revisions(dict_at(self.raw.get("status")) if is_component(self.key) else {})

    @property
    def uid(self) -> str:
        return str(self.raw["metadata"].get("uid", ""))

    @property
    def annotations(self) -> dict[str, str]:
        return dict_at(self.raw["metadata"].get("annotations"))

    @property
    def resource_id(self) -> str:
        return str(dict_at(self.raw.get("status")).get("resourceID") or "")


class OwnerIndex:
    """Cloud objects by key and by owner. An object whose owner is absent is a root. Unknown kinds are skipped."""

    def __init__(self, catalog: Catalog, objects: Iterable[Raw]) -> None:
        found = [parse_cloud_object(kind, raw) for raw in objects if (kind := catalog.get(str(raw.get("kind"))))]
        self.by_key = {obj.key: obj for obj in sorted(found, key=lambda obj: obj.key)}
        self._children: dict[Key | None, list[ObjectView]] = defaultdict(list)
        for obj in self.by_key.values():
            self._children[obj.owner if obj.owner in self.by_key else None].append(obj)

    def children(self, key: Key | None = None) -> list[ObjectView]:
        """Returns the objects that this one owns; without a key, the roots."""
        return self._children.get(key, [])

    def owners(self, key: Key) -> Iterator[Key]:
        """Yields the owner of an object, the owner's owner, and so on."""
        while key in self.by_key and (owner := self.by_key[key].owner) is not None:
            yield (key := owner)

    def users(self, key: Key) -> list[ObjectView]:
        """Returns the objects that refer to this one, those that it owns included."""
        return [obj for obj in self.by_key.values() if any(key == target for _, target in obj.references)]


def parse_cloud_object(kind: Kind, raw: Raw) -> ObjectView:
    key, spec, status = _key_of(kind.names.kind, raw), dict_at(raw, "spec"), dict_at(raw, "status")
    references = tuple(
        (field.name, cloud_key(field.to.kind, ref.namespace, ref.name))
        for field, ref in named_references(kind, spec, key.namespace, status)
        if field.to is not None
    )
    return _aruba_view(key, raw, references, dict(references).get(kind.owner.name) if kind.owner else None)


def parse_schedule(raw: Raw) -> ObjectView:
    key, source = _key_of(SCHEDULE.kind, raw), named_source(dict_at(raw, "spec"))
    references = [(f"template.spec.{source.field}", key._replace(kind=source.kind, name=source.name))] if source else []
    return _aruba_view(key, raw, tuple(references), None)


def _key_of(kind: str, raw: Raw) -> Key:
    data = dict_at(raw, "metadata")
    return cloud_key(kind, str(data.get("namespace", "")), str(data.get("name", "")))


def _aruba_view(key: Key, raw: Raw, references: tuple[tuple[str, Key], ...], owner: Key | None) -> ObjectView:
    status = dict_at(raw, "status")
    conditions = conditions_by_type(status.get("conditions"))
    ready = conditions.get("Ready", {})
    suspended = conditions.get("Suspended", {}).get("status") == "True"
    return ObjectView(
        key=key,
        phase=str(status.get("phase") or Phase.PENDING),
        ready=ready.get("status") == "True",
        reason="Suspended" if suspended else str(ready.get("reason") or ""),
        message=message_of(raw),
        owner=owner,
        references=references,
        raw=raw,
        failing=ready.get("status") != "True" and not suspended and _is_failing(status, conditions),
    )


def _is_failing(status: Raw, conditions: Mapping[str, Raw]) -> bool:
    """Whether a cloud object that is not ready needs a person, or repeats a request that has failed."""
    reason = conditions.get("Ready", {}).get("reason")
    if reason in IN_PROGRESS_REASONS:
        return False
    needs_person = conditions.get("Stalled", {}).get("status") == "True" or reason in ("DeletionBlocked", "InUse")
    is_repeated = bool(status.get("nextAttemptTime") or status.get("readFailure"))
    return needs_person or is_repeated or status.get("phase") in (Phase.FAILED, Phase.ACTIVE)


def message_of(raw: Raw) -> Message:
    """Returns the message of an object of either operator."""
    status = dict_at(raw, "status")
    ready = condition_of(status, "Ready")
    text = status.get("message") if "phase" in status else ready.get("message") or status.get("message")
    return read_message(status, str(text or ""))


def write_times(raw: Raw, subresource: str) -> list[datetime]:
    """Returns when each field manager last wrote a subresource, or for an empty name, the object itself."""
    entries = list_at(raw, "metadata", "managedFields")
    times = (parse_time(entry.get("time")) for entry in entries if entry.get("subresource", "") == subresource)
    return [time for time in times if time]


def parse_component(raw: Raw) -> ObjectView:
    data, status = raw["metadata"], dict_at(raw, "status")
    ready = condition_of(status, "Ready")
    state = str(status.get("state") or State.PENDING)
    key, reason = component_key(data["namespace"], data["name"]), str(ready.get("reason") or "")
    failing = state == State.ERROR or reason == ComponentReason.DELETION_BLOCKED
    return ObjectView(key, state, state == State.READY, reason, message_of(raw), None, (), raw, failing)


def parse_object(catalog: Catalog, key: Key, raw: Raw) -> ObjectView:
    """Reads an object of either operator."""
    if is_schedule(key):
        return parse_schedule(raw)
    return parse_component(raw) if is_component(key) else parse_cloud_object(catalog[key.kind], raw)


def format_state(obj: ObjectView) -> str:
    """Returns for example `VPC shop/main is Pending (WaitingForReferences)`."""
    reason = "" if obj.reason == obj.phase else f" ({obj.reason or 'no status yet'})"
    return one_line(f"{obj.key} is {obj.phase}{reason}")


def format_revisions(revisions: SourceRevisions) -> str:
    """Returns sentences with the applied source of a Component, and the attempted source if that differs."""
    applied, attempted = revisions.shortened()
    if attempted:
        return f"Applied source: {applied or 'none'}. Attempted source: {attempted}."
    return f"Applied source: {applied}." if applied else ""
