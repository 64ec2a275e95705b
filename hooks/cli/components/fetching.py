"""Reads what Flux's source controller has fetched, for the commands that wait for a source."""

from typing import NamedTuple

from hooks.cli import remedies
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.sources import flux
from hooks.component.sources.flux_origins import ARTIFACT_GENERATOR


class SourceState(NamedTuple):
    """The files that another controller has fetched, or else a message about the wait or the failure."""

    digest: str | None = None
    message: Message = Message()
    failed: bool = False
    revision: str = ""


def fetch_state(source: Raw) -> SourceState:
    """Returns what Flux has fetched since the last request, or why there is nothing."""
    subject = _subject_of(source)
    if dig(source, "spec", "suspend"):
        resume = remedies.RESUME_SOURCE.advise(subject)
        return SourceState(message=Message(f"{subject.key} is suspended", (resume,)), failed=True)
    request = subject.annotations.get(flux.FETCH_REQUEST)
    is_handled = request in (None, dig(source, "status", "lastHandledReconcileAt"))
    is_answered = source["kind"] != flux.EXTERNAL_ARTIFACT
    return last_result(source) if is_handled or not is_answered else _not_fetched(subject)


def last_result(source: Raw) -> SourceState:
    """Returns the result of Flux's last attempt with the present spec, even if a later request is open."""
    subject = _subject_of(source)
    ready = ready_condition(source)
    generation = source["metadata"].get("generation")
    is_current = ready.get("observedGeneration", generation) == generation
    if not is_current or ready.get("status") not in ("True", "False"):
        return _not_fetched(subject)
    if ready["status"] == "False":
        cause = f"Flux cannot fetch {subject.key}, and keeps trying: {ready.get('message')}"
        return SourceState(message=Message(cause), failed=True)
    artifact = dig(source, "status", "artifact") or {}
    return SourceState(artifact.get("digest"), revision=str(artifact.get("revision") or ""))


def _subject_of(source: Raw) -> Subject:
    group = source["apiVersion"].partition("/")[0]
    return Subject.of(group, source["kind"], source["metadata"])


def _not_fetched(subject: Subject) -> SourceState:
    if subject.key.kind in (flux.EXTERNAL_ARTIFACT, ARTIFACT_GENERATOR[1]):
        return SourceState(message=Message(f"Flux's source-watcher has not processed {subject.key} yet"))
    return SourceState(message=Message(f"Flux's source controller has not fetched {subject.key} yet"))
