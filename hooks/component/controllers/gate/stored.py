"""Keeps the waiting revision, and the one that has passed last, in the two Secrets of a gate."""

from contextlib import suppress

from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestRefused
from hooks.common.text import one_line
from hooks.component.controllers.desired.origin import MAX_TEXT_LENGTH
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.stores.revision_secrets import free_gate_secret_name
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.status import Gate, GatedRevision
from hooks.component.stored.revision import StoredRevision

Place = dict[str, object]
"""The fields of a pointer that say where its revision is, or why it is nowhere."""


def place_of(revision: GatedRevision) -> Place:
    return revision.model_dump(include={"secret", "digest", "message"})


async def store_revision(context: PassContext, desired: Desired) -> Place:
    """A revision that cannot be stored still waits and passes, with a shorter plan."""
    component, name = context.component, free_gate_secret_name(context.component)
    operation = desired.operation.model_dump(mode="json", exclude_defaults=True)
    revision = (await desired.prepare_stored())._replace(operation=operation)
    try:
        digest = await context.ports.revisions.write(component, name, revision, is_sealed=revision.has_foreign_secrets)
    except (FaultError, RequestRefused) as error:
        return {"message": one_line(str(error), MAX_TEXT_LENGTH)}
    return {"secret": name, "digest": digest}


async def store_waiting(context: PassContext, desired: Desired, token: str) -> tuple[Place, StoredRevision]:
    """Returns the place and the content of the waiting revision. Stores it, unless an earlier pass has tried that.

    A pass whose status was lost may have overwritten the Secret, and a converted revision lacks its operation. Without
    rules, the status must show the wait first, because nothing else says that there is a Secret to delete.
    """
    component, result = context.component, desired.operation.result
    assert result is not None, "each render records its result"
    last = component.gate.waiting
    earlier = last.next if last and last.token == token else None
    stored = await context.ports.releases.find(component, context.release, earlier)
    if earlier and stored and dig(stored.operation, "result") == result.model_dump():
        return place_of(earlier), stored
    place: Place = {}
    if earlier and earlier.message:
        place = place_of(earlier)
    elif component.has_gate or component.status.gate:
        place = await store_revision(context, desired)
    return place, await desired.prepare_stored()


async def clear_ended_gate(component: Component, outcome: Outcome, ports: Ports) -> None:
    """Deletes the Secrets before the status forgets the gate."""
    if component.status.gate and outcome.changes.gate == Gate():
        with suppress(RequestRefused):
            await ports.revisions.clear_gate(component)
