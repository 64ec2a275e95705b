"""Waits for the question about a deletion or a release that has just begun. The operator asks after a short delay."""

from collections.abc import Sequence

from hooks.aruba.model.reasons import DELAYED
from hooks.cli.objects.consents import is_waiting
from hooks.cli.objects.object_client import POLL_INTERVAL, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_stderr
from hooks.common.kube_types.objects import dig
from hooks.common.text import list_first
from hooks.component.model.status import Reason

MAX_WAIT = 45.0
"""Seconds. With the default settings, the longest delay of a deletion is 30 seconds."""


def may_ask_soon(obj: ObjectView) -> bool:
    """Whether the operator has not yet seen the deletion of the object, or delays it, or examines a release."""
    if dig(obj.raw, "status", "gate", "rules") and not (obj.deleting or obj.suspended):
        return obj.is_outdated or obj.reason == Reason.RESTARTING
    is_undecided = obj.is_outdated or obj.reason == DELAYED
    return obj.deleting and is_undecided and not (obj.suspended or is_waiting(obj))


async def wait_for_questions(objects: ObjectClient, undecided: Sequence[ObjectView]) -> None:
    """Returns when the operator has decided about each object, or after `MAX_WAIT`."""
    names = list_first([str(obj.key) for obj in undecided])
    subject = "deletion" if all(obj.deleting for obj in undecided) else "last change"
    print_stderr("confirm", f"waiting up to {MAX_WAIT:g}s for the operator to check the {subject} of {names}")
    clock = objects.cluster.clock
    deadline = clock.monotonic() + MAX_WAIT
    for obj in undecided:
        while clock.monotonic() < deadline and (live := await objects.get(obj.key)) and may_ask_soon(live):
            await clock.sleep(POLL_INTERVAL)
