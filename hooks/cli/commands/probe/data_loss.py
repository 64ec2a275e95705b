"""The check that the trials share for assumptions that would destroy data: does a resource outlive a request?"""

from hooks.aruba.importing import FoundResource
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.states import StateClass, classify_state
from hooks.cli.commands.probe.session import CreatedResource, ProbeSession

CASCADE_DELAY = 30.0
"""Seconds that the cloud gets to delete other resources, after a request has had its own effect."""
_LOST_STATES = (StateClass.DELETING, StateClass.GONE, StateClass.FAILED)


async def find_lost(session: ProbeSession, *resources: FoundResource) -> list[FoundResource]:
    """Returns the resources that are deleted or have failed. A database with a new creation date counts as deleted."""
    await session.begin_wait().pause(f"{CASCADE_DELAY:.0f} s to see if the cloud deletes more", CASCADE_DELAY)
    rows = [(found, await session.account.find_in_list(found)) for found in resources]
    return [found for found, row in rows if row is None or classify_state(found.kind.states, row.state) in _LOST_STATES]


async def check_kept(session: ProbeSession, key: str, cause: str, *resources: FoundResource) -> bool:
    """Records whether all resources have outlived `cause`, and returns that."""
    lost = ", ".join(sorted({str(found.kind) for found in await find_lost(session, *resources)}))
    session.findings.record(key, f"lost after {cause}: {lost}" if lost else "")
    return not lost


async def check_deletion(session: ProbeSession, key: str, deleted: CreatedResource, kept: FoundResource) -> bool:
    """Deletes one resource, and records and returns whether the other one is kept.

    A refusal loses no data. It counts as a failure, because the operator could not complete that deletion either.
    """
    kind = deleted.found.kind
    if isinstance(refusal := await session.try_delete(deleted), Failure):
        session.findings.note(key, f"the deletion of a {kind} is refused with {session.record_refusal(refusal)}")
    return await check_kept(session, key, f"the deletion of a {kind}", kept)
