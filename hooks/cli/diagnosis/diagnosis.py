"""What `why` finds out about one object."""

from __future__ import annotations

from collections.abc import Sequence
from difflib import get_close_matches
from typing import NamedTuple

from hooks.cli import remedies
from hooks.cli.components.live_edits import LiveEdits
from hooks.cli.diagnosis.below import FailureFinder
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.keys import AnyKey, advise_command, is_component
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Advice, Message, Subject, Tool
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.model.source_revisions import SourceRevisions

NOT_FOUND, NOT_READY, UNREADABLE = "NotFound", "NotReady", "Unreadable"
OUTDATED = "Outdated"
"""The phase of a workload that counts as ready, but still has old Pods."""
MAX_SUGGESTIONS = 10
"""Missing objects for which a similar name is searched. Each search compares all names of the kind."""


class Candidate(NamedTuple):
    """An object that is still to be examined."""

    key: Key
    raw: Raw

    @property
    def subject(self) -> Subject:
        return Subject.of(self.key.group, self.key.kind, self.raw["metadata"])


class Diagnosis(NamedTuple):
    key: AnyKey
    phase: str
    reason: str = ""
    message: Message = Message()
    """What the status says."""
    steps: Message = Message()
    """What `why` adds: a remark, and its own advice."""
    causes: tuple[Cause, ...] = ()
    ready: bool = False
    live_edits: LiveEdits | None = None
    """Set for the Components that the user has asked about."""
    summary: str = ""
    """The part of the message that the causes do not repeat."""
    is_fine: bool = False
    """Nobody has to do anything, for this object or for one below it."""
    despite_causes: bool = False
    """The causes are problems below the object, which its own state does not show."""
    revisions: SourceRevisions | None = None
    """Set for a Component."""
    failing: bool = False
    """An object of the operators has a problem of its own."""

    @property
    def remark(self) -> str:
        return "No action is needed." if self.is_fine else self.steps.cause

    @property
    def advice(self) -> tuple[Advice, ...]:
        """The operator's advice and our own, with each command once."""
        known = {advice.command for advice in self.message.advice} - {()}
        return self.message.with_advice(*(item for item in self.steps.advice if item.command not in known)).advice

    def with_problems_below(self, problems: Sequence[Cause]) -> Diagnosis:
        """Adds causes that the object's own state does not show."""
        causes = (*self.causes, *problems)
        if not causes:
            return self
        summary = self.summary or self.message.cause
        return self._replace(causes=causes, summary=summary, is_fine=False, despite_causes=True)


Cause = Diagnosis | Candidate


def diagnosis_of(obj: ObjectView, steps: Message, causes: list[Cause]) -> Diagnosis:
    diagnosis = Diagnosis(obj.key, obj.phase, obj.reason, obj.message, steps, tuple(causes), obj.is_healthy)
    diagnosis = diagnosis._replace(failing=obj.failing)
    return diagnosis._replace(revisions=obj.revisions) if is_component(obj.key) else diagnosis


def not_processed(obj: ObjectView) -> Message:
    return Message(
        "The operator has not processed the latest change yet.", (advise_command(obj.key, remedies.CHECK_OPERATOR),)
    )


def unreadable_diagnosis(key: Key, failure: KubeFailure, message: str = "") -> Diagnosis:
    """Returns the diagnosis of an object that cannot be read. `message` is what other objects report about it."""
    return Diagnosis(key, UNREADABLE, message=Message(f"{message} ({failure.text})" if message else failure.text))


class SearchContext:
    """What the examinations of one command share."""

    def __init__(self, reader: CachedReader) -> None:
        self.reader = reader
        self._suggestions: dict[Key, str] = {}
        self._failures = FailureFinder(reader)

    async def with_failures_below(self, obj: ObjectView, diagnosis: Diagnosis) -> Diagnosis:
        """Continues the search below an object that is ready or in progress."""
        failing, unread = await self._failures.find(obj)
        if unread and not (diagnosis.causes or failing):
            remark = f"Problems below it are unknown, because you cannot read {list_first(unread)}."
            steps = diagnosis.steps.with_cause(f"{diagnosis.steps.cause} {remark}".lstrip())
            return diagnosis._replace(steps=steps, is_fine=False)
        return diagnosis.with_problems_below([Candidate(other.key, other.raw) for other in failing])

    async def diagnose_missing(self, key: Key, field: str, user: Subject) -> Diagnosis:
        """Returns the diagnosis of an object that does not exist, although a field of `user` names it."""
        if key not in self._suggestions and len(self._suggestions) < MAX_SUGGESTIONS:
            self._suggestions[key] = await self._suggest_name(key)
        place = "" if user.applier.tool is Tool.HAND else f" in {user.applier.manifests}"
        remark = f"Create it, or correct {field} of {user.key}{place}.{self._suggestions.get(key, '')}"
        return Diagnosis(key, NOT_FOUND, steps=Message(remark))

    async def _suggest_name(self, key: Key) -> str:
        try:
            listing = await self.reader.list_collection(key._replace(namespace="", name=""))
        except RequestFailed:  # few people may list all namespaces
            listing = await if_readable(self.reader.list_collection(key._replace(name="")))
        keys = sorted(listing or (), key=lambda item: item.namespace == key.namespace)
        names = {other.name: other for other in keys}
        return "".join(f" Did you mean {names[name]}?" for name in get_close_matches(key.name, names, 1))
