"""Deletes the probe's project with all that is in it, each resource before those that it needs."""

from collections.abc import Sequence
from datetime import timedelta

from hooks.aruba.engine.act.requests import delete_request, flag_request
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.catalog import refers
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.states import States
from hooks.cli.probe.account import POLL_INTERVAL, AccountReader
from hooks.cli.probe.journal import ProbeJournal


async def clean_up(account: AccountReader, journal: ProbeJournal, window: timedelta, timeout: timedelta) -> list[str]:
    """Deletes the project, and returns what is left after `timeout`. First waits until lists show the last create."""
    clock = account.clock
    await clock.sleep(max(0.0, min(window, journal.last_create + window - clock.now()).total_seconds()))
    deadline = clock.now() + timeout
    refusals: dict[str, str] = {}
    while projects := [item for item in await account.list_projects() if item.live.name == journal.project]:
        survey = await account.survey_project(projects[0])
        remaining = projects if isinstance(survey, Failure) else [obj for obj in survey.found if _blocks_cleanup(obj)]
        if clock.now() >= deadline:
            return [f"{item} {refusals.get(item.item_path, '')}".strip() for item in remaining]
        if isinstance(survey, Failure):
            refusals[projects[0].item_path] = survey.text
        elif not survey.warnings:  # a list that lacks a snapshot would have its volume deleted first
            for found in _find_deletable(remaining):
                refusals[found.item_path] = await _delete(account, found)
        await clock.sleep(POLL_INTERVAL)
    return []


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
    """Deletes a resource and returns the error, if any. Clears its default flag first, or the cloud would keep it."""
    kind = found.kind
    put = next((item for item in kind.changes if isinstance(item, Put) and "default" in item.body), None)
    if put is not None and kind.owner is not None and found.live.get("default") is True:
        await account.cloud.write(flag_request(kind, found.item_path, put, found.live, "default", value=False))
    result = await account.cloud.write(delete_request(kind, found.item_path))
    return result.text if isinstance(result, Failure) else ""
