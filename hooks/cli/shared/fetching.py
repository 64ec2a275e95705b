"""Reads what Flux's source controller has fetched, for the commands that wait for a source."""

from typing import NamedTuple

from hooks.cli.shared import remedies
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.sources import flux


class SourceState(NamedTuple):
    """The files that another controller has fetched, or else a message about the wait or the failure."""

    digest: str | None = None
    message: Message = Message()
    failed: bool = False
    revision: str = ""


def fetch_state(source: Raw) -> SourceState:
    """Returns what Flux has fetched since the last request, or why there is nothing."""
    subject = Subject.of(flux.GROUP, source["kind"], source["metadata"])
    if dig(source, "spec", "suspend"):
        resume = remedies.RESUME_SOURCE.advise(subject)
        return SourceState(message=Message(f"{subject.key} is suspended", (resume,)), failed=True)
    request, ready = subject.annotations.get(flux.FETCH_REQUEST), ready_condition(source)
    generation = source["metadata"].get("generation")
    is_handled = request in (None, dig(source, "status", "lastHandledReconcileAt"))
    is_current = ready.get("observedGeneration", generation) == generation
    if not (is_handled and is_current) or ready.get("status") not in ("True", "False"):
        return SourceState(message=Message(f"Flux's source controller has not fetched {subject.key} yet"))
    if ready["status"] == "False":
        cause = f"Flux cannot fetch {subject.key}, and keeps trying: {ready.get('message')}"
        return SourceState(message=Message(cause), failed=True)
    artifact = dig(source, "status", "artifact") or {}
    return SourceState(artifact.get("digest"), revision=str(artifact.get("revision") or ""))
