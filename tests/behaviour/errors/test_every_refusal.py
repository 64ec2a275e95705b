"""How the operator reacts to each error response to a create, update or delete."""

from __future__ import annotations

import asyncio
from itertools import pairwise
from typing import NamedTuple

import pytest

from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import assert_no_duplicates, condition
from tests.support.stubbed_cloud import ObjectPerResponse
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")

HTML = {"text": "<html><body>Bad gateway</body></html>", "headers": {"content-type": "text/html"}}


def entries(*pairs: tuple[str, str]) -> Object:
    """Returns an error body with these field errors."""
    errors = [{"fieldName": field, "errorMessage": message} for field, message in pairs]
    return {"title": "Bad Request", "status": 400, "errors": errors}


NAME, STATE = ("Name", "is not liked"), ("Status", "is Updating")
ANSWERS: dict[str, Object] = {
    "not ready": {"status": 400, "body": {"title": "Vpc.Read.InvalidStatus", "detail": "it is InCreation"}},
    "busy": {"status": 400, "body": entries(STATE)},
    "in use": {"status": 400, "body": {"title": "Bad Request", "detail": "BootVolume in use"}},
    "html 400": {"status": 400, **HTML},
    "invalid": {"status": 400, "body": entries(NAME)},
    "invalid and busy": {"status": 400, "body": entries(STATE, NAME)},
    "401": {"status": 401, "body": {"title": "Unauthorized"}},
    "403": {"status": 403, "body": {"title": "Forbidden"}},
    "404": {"status": 404, "body": {"title": "Not Found", "status": 404}},
    "html 404": {"status": 404, **HTML},
    "405": {"status": 405, "body": {"title": "No such method"}},
    "409": {"status": 409, "body": {"title": "Must be unique"}},
    "413": {"status": 413, "body": {"title": "Too large"}},
    "422": {"status": 422, "body": {"title": "Unprocessable"}},
    "408": {"status": 408, "body": {"title": "Too slow"}},
    "500": {"status": 500, "body": {"title": "Internal Server Error"}},
    "html 502": {"status": 502, **HTML},
    "503": {"status": 503, "headers": {"retry-after": "3"}},
    "cut": {"drop": "before"},
}
"""All responses except for 429, which pauses the collection and has its own test."""
SAID = {"invalid": "Name: is not liked", "busy": "Status: is Updating", "in use": "BootVolume in use"}
UNCLEAR = ("408", "500", "html 502", "503", "cut")


class Meaning(NamedTuple):
    """How an object shows a response: the reason of Ready, and whether a person must act."""

    reason: str
    stalled: bool = False


INVALID = Meaning("ValidationFailed", stalled=True)
WRITING = {
    **dict.fromkeys(("not ready", "busy", "in use", "html 400", "404"), Meaning("DependencyNotReady")),
    **dict.fromkeys(("invalid", "invalid and busy", "405", "413", "422"), INVALID),
    "401": Meaning("CredentialsUnavailable"),
    "403": Meaning("Forbidden"),
    "409": Meaning("Conflict"),
    **dict.fromkeys(("html 404", *UNCLEAR), Meaning("ApiUnreachable")),
}
CREATING = {**WRITING, **dict.fromkeys((*UNCLEAR, "html 400", "html 404"), Meaning("CreateOutcomeUnknown"))}
DELETING = {
    **WRITING,
    **dict.fromkeys(("not ready", "busy", "in use", "html 400", "409"), Meaning("DeleteRefused")),
    **dict.fromkeys(("invalid", "invalid and busy", "405", "413", "422"), Meaning("DeleteRefused", stalled=True)),
    "404": Meaning("ApiUnreachable"),
}
WHOLE = {"creating": "Subnet", "changing": "CloudServer", "deleting": "VPC"}
"""The kind that is tested with all responses. Other kinds get one response of each class."""
ONE_OF_EACH = ("busy", "invalid", "422", "401", "403", "404", "503")
DELETED_AFTER_REJECTION = "422"
LOOK_ON = 70
"""Seconds for which each response is repeated. All retries start within this time."""


class Trial(ObjectPerResponse):
    """Checks status, retries and recovery for each response."""

    def __init__(self, system: System, kind: str, moment: str, table: dict[str, Meaning]) -> None:
        self.moment = moment
        self.meanings = table if kind == WHOLE[moment] else {answer: table[answer] for answer in ONE_OF_EACH}
        super().__init__(system, kind, {answer: ANSWERS[answer] for answer in self.meanings})

    async def shows_reason(self, kept: bool) -> None:
        """Checks that each object shows its reason while the response comes. With `kept`, it also keeps its ID."""
        ids = {answer: await self.id(answer) for answer in self.meanings}
        await self.system.until(self.all_show_reason, within=30)
        await asyncio.sleep(LOOK_ON)
        assert await self.all_show_reason(), await self.system.describe()
        for answer, meaning in self.meanings.items():
            shown = await self.shown(answer)
            stalled = condition(shown, "Stalled")["status"] == "True"
            assert (condition(shown, "Ready")["status"], stalled) == ("False", meaning.stalled), answer
            assert (shown["status"]["phase"] == "Failed") == (meaning is INVALID and not kept), answer
            assert SAID.get(answer, "") in shown["status"]["message"]
            assert await self.id(answer) == (ids[answer] if kept else ""), answer

    async def all_show_reason(self) -> bool:
        said = {answer: (await self.ready(answer)).get("reason") for answer in self.meanings}
        return said == {answer: meaning.reason for answer, meaning in self.meanings.items()}

    async def retries_are_paced(self) -> None:
        """Checks that all requests were repeated with pauses, and an invalid create or update with the longest ones.

        After a 401 the request is repeated at once with a new token, except for a create.
        """
        for answer, meaning in self.meanings.items():
            tries = await self.attempt_times(answer)
            apart = [later - earlier for earlier, later in pairwise(tries)]
            assert 1 <= len(apart) <= 14, answer
            if meaning is INVALID:
                assert len(tries) in (3, 4), answer
                assert_invalid_request_backoff(tries, attempts=len(tries))
            at_once = answer == "401" and self.moment != "creating"
            assert (apart[0] < 0.5) if at_once else (min(apart) >= 0.5), answer

    async def recovers(self, edit: str) -> None:
        """Ends the responses. One object with an invalid request is deleted, the others are edited and succeed at once.

        All remaining objects recover without an edit.
        """
        self.front.answers.clear()
        invalid = [answer for answer, meaning in self.meanings.items() if meaning is INVALID]
        for answer in invalid:
            await (self.delete(answer) if answer == DELETED_AFTER_REJECTION else self.edit(answer, edit))
        await self.system.until(lambda: self.settled(invalid), within=15)
        await self.system.until(lambda: self.settled([*self.meanings]), within=200, every=2)
        await assert_no_duplicates(self.system)

    async def settled(self, answers: list[str]) -> bool:
        return all([await self._settled(answer) for answer in answers])

    async def _settled(self, answer: str) -> bool:
        shown, ready = await self.shown(answer), await self.ready(answer)
        if answer == DELETED_AFTER_REJECTION:
            return shown == {}
        return (ready.get("status"), ready.get("observedGeneration")) == ("True", shown["metadata"]["generation"])

    async def gone(self) -> bool:
        return not any([await self.shown(answer) for answer in self.meanings])


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.usual_bodies
@pytest.mark.field_case(7)
async def test_error_responses_to_a_create(kind: str) -> None:
    """All requests are retried, an invalid one at once after an edit. No error blocks the deletion.

    If the result is unknown, the operator searches for the resource before it retries (protocol §6).
    """
    async with running_system() as system:
        crowd = Trial(system, kind, "creating", CREATING)
        await crowd.start_responding(by_id=False)
        await crowd.apply()
        await crowd.shows_reason(kept=False)
        await crowd.retries_are_paced()
        first, second = (await crowd.attempt_times("503"))[:2]
        assert second - first >= 60
        await crowd.recovers("first")
        assert await kinds.deleted_paths(system) == []


@pytest.mark.parametrize("kind", [kind for kind in kinds.ALL if kinds.KINDS[kind].mutable])
@pytest.mark.without_consent
@pytest.mark.usual_bodies
@pytest.mark.field_case(7)
async def test_error_responses_to_an_update(kind: str) -> None:
    """The same rules apply to PUTs and to a server's actions, but no object fails. Key pairs have no updates."""
    async with running_system() as system:
        crowd = Trial(system, kind, "changing", WRITING)
        await crowd.apply()
        await system.until(system.all_active)
        await crowd.start_responding(by_id=True)
        for answer in crowd.names:
            await crowd.edit(answer)
        await crowd.shows_reason(kept=True)
        await crowd.retries_are_paced()
        gone = await crowd.id(DELETED_AFTER_REJECTION)
        await crowd.recovers("second")
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [gone]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.field_case(7)
async def test_error_responses_to_a_delete(kind: str) -> None:
    """The operator always retries. A resource that the API still shows contradicts a 404, and the object says so."""
    async with running_system() as system:
        crowd = Trial(system, kind, "deleting", DELETING)
        await crowd.apply()
        await system.until(system.all_active)
        await asyncio.sleep(LOOK_ON)  # a 404 for a new resource says that it is not known everywhere yet
        await crowd.start_responding(by_id=True)
        for answer in crowd.names:
            await crowd.delete(answer)
        await crowd.shows_reason(kept=True)
        await crowd.retries_are_paced()
        ids = [await crowd.id(answer) for answer in crowd.meanings]
        crowd.front.answers.clear()
        await system.until(crowd.gone, within=400, every=2)
        assert sorted(path.rpartition("/")[2] for path in await kinds.deleted_paths(system, kind)) == sorted(ids)
