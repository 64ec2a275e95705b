"""Deletes the probe's project with all that is in it, each resource before those that it needs."""

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from hooks.aruba.engine.act.requests import delete_request, flag_request
from hooks.aruba.importing import FoundResource, read_project
from hooks.aruba.model.catalog import refers
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.model.wire import Listing
from hooks.cli.probe.account import POLL_INTERVAL, AccountReader, with_id
from hooks.cli.probe.journal import ProbeJournal
from hooks.common.text import one_line

STALL_LIMIT = timedelta(minutes=1)
"""How long the cleanup continues without progress, if a resource that it cannot address may block the others."""


class _Remains(NamedTuple):
    resources: list[FoundResource]
    without_id: list[FoundResource]
    """These are deleted only together with their owner."""
    is_complete: bool


async def clean_up(account: AccountReader, journal: ProbeJournal, window: timedelta, timeout: timedelta) -> list[str]:
    """Deletes the project, and returns what is left after `timeout`. First waits until lists show the last create."""
    clock = account.clock
    await clock.sleep(max(0.0, min(window, journal.last_create + window - clock.now()).total_seconds()))
    deadline = clock.now() + timeout
    last_progress, last_count = clock.now(), 0
    refusals: dict[str, str] = {}
    while project := await _find_project(account, journal):
        remains = await _find_remains(account, project) if project.live.id else _Remains([], [project], True)
        if isinstance(remains, Failure):
            refusals[project.item_path], remains = remains.text, _Remains([project], [], False)
        if len(remains.resources) != last_count or any(map(_is_changing, remains.resources)):
            last_progress, last_count = clock.now(), len(remains.resources)
        if clock.now() >= deadline or (remains.without_id and clock.now() - last_progress >= STALL_LIMIT):
            left = [f"{item} {refusals.get(item.item_path, '')}".strip() for item in remains.resources]
            return left + list(map(_describe_without_id, remains.without_id))
        for found in _find_deletable(remains.resources):
            # An incomplete list may lack the snapshot of a volume, or anything else in the project.
            if remains.is_complete or not (found.kind.held_by or found.kind.inventory):
                refusals[found.item_path] = await _delete(account, found)
        await clock.sleep(POLL_INTERVAL)
    return []


async def _find_project(account: AccountReader, journal: ProbeJournal) -> FoundResource | None:
    """Finds the project by its name. The journal's ID stands in for a name or an ID that the list lacks."""
    for project in await account.list_projects():
        if project.live.name == journal.project:
            return project._replace(live=with_id(project.live, journal.project_id))
        if not project.live.name and project.live.id and project.live.id == journal.project_id:
            return project
    return None


async def _find_remains(account: AccountReader, project: FoundResource) -> _Remains | Failure:
    without_id: list[FoundResource] = []

    async def list_addressable(path: str) -> Listing | Failure:
        listing, kind = await account.list_resources(path), account.kind_at(path)
        if isinstance(listing, Failure) or kind is None:
            return listing
        without_id.extend(FoundResource(kind, path, row) for row in listing.rows if not row.id)
        return listing._replace(rows=tuple(row for row in listing.rows if row.id))

    survey = await read_project(account.catalog, project, list_addressable, account.get_resource)
    if isinstance(survey, Failure):
        return survey
    resources = [found for found in survey.found if _blocks_cleanup(found)]
    unaddressed = [found for found in without_id if found.live.state.lower() != "deleted"]
    if any(found.kind.collection.by_name for found in unaddressed):  # a grant would block its database for ever
        resources = [found for found in resources if not found.kind.collection.by_name]
    return _Remains(resources, unaddressed, not survey.warnings)


def _is_changing(found: FoundResource) -> bool:
    state = classify_state(found.kind.states, found.live.state)
    return bool(found.live.state) and state in (StateClass.IN_PROGRESS, StateClass.DELETING)


def _describe_without_id(found: FoundResource) -> str:
    reason = f"the cloud lists it without {found.kind.collection.id_member}, so delete it in the console"
    return f"{found.kind} {one_line(found.live.name, 100) or 'without a name'}: {reason}"


def _blocks_cleanup(found: FoundResource) -> bool:
    """Whether cleanup waits for a resource. A job may show `Deleting` for ever, and must not keep its billed server."""
    ended = found.kind.states is States.SWITCHED and found.live.state.lower() == "deleting"
    return not (found.live.unremovable or ended)


def _find_deletable(remaining: Sequence[FoundResource]) -> list[FoundResource]:
    return [
        item
        for item in remaining
        if item.live.state.lower() != "deleting"
        and not any(other.kind is not item.kind and refers(other.kind, str(item.kind)) for other in remaining)
    ]


async def _delete(account: AccountReader, found: FoundResource) -> str:
    """Deletes a resource and returns the error, if any.

    If the cloud refuses to delete a default, the flag is cleared for the next attempt, as the operator does. The
    refusal decides, because a response may lack the flag.
    """
    kind = found.kind
    result = await account.cloud.write(delete_request(kind, found.item_path))
    if not isinstance(result, Failure):
        return ""
    put = kind.default_change
    if put and kind.owner and "default" in result.text.lower() and found.live.get("default") is not False:
        await account.cloud.write(flag_request(kind, found.item_path, put, found.live, "default", value=False))
    return result.text
