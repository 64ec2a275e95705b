"""Deletes the probe's project with all that is in it, each resource before those that it needs."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from hooks.aruba.engine.act.requests import delete_request, flag_request
from hooks.aruba.importing import Found
from hooks.aruba.model.catalog import refers
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.states import States
from hooks.cli.probe.account import POLL, Account
from hooks.cli.probe.journal import Journal


async def clean_up(account: Account, journal: Journal, window: timedelta, within: timedelta) -> list[str]:
    """Returns what is left after `within`. It first waits until lists must show the last create."""
    clock = account.clock
    await clock.sleep(max(0.0, min(window, journal.last_create + window - clock.now()).total_seconds()))
    end = clock.now() + within
    refusals: dict[str, str] = {}
    while projects := [one for one in await account.projects() if one.live.name == journal.project]:
        survey = await account.contents(projects[0])
        there = projects if isinstance(survey, Failure) else [one for one in survey.found if _holds(one)]
        if clock.now() >= end:
            return [f"{one} {refusals.get(one.item, '')}".strip() for one in there]
        if isinstance(survey, Failure):
            refusals[projects[0].item] = survey.text
        elif not survey.doubts:  # a list that lacks a snapshot would let its volume go first
            for found in _unneeded(there):
                refusals[found.item] = await _delete(account, found)
        await clock.sleep(POLL)
    return []


def _holds(found: Found) -> bool:
    """A deleted job may show `Deleting` for ever, and must not keep its billed server."""
    ended = found.kind.states is States.SWITCHED and found.live.state.lower() == "deleting"
    return not (found.live.unremovable or ended)


def _unneeded(there: Sequence[Found]) -> list[Found]:
    return [
        one
        for one in there
        if one.live.state.lower() != "deleting"
        and not any(other.kind is not one.kind and refers(other.kind, str(one.kind)) for other in there)
    ]


async def _delete(account: Account, found: Found) -> str:
    """Returns the refusal, if any. The cloud keeps a default resource, so that first loses its flag."""
    kind = found.kind
    put = next((one for one in kind.changes if isinstance(one, Put) and "default" in one.body), None)
    if put is not None and kind.owner is not None and found.live.get("default") is True:
        await account.cloud.write(flag_request(kind, found.item, put, found.live, "default", value=False))
    answer = await account.cloud.write(delete_request(kind, found.item))
    return answer.text if isinstance(answer, Failure) else ""
