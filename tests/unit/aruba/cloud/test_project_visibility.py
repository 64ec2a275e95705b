"""The check of the project after a 404: it exists, others do, or nothing is visible (protocol §7.3, cases 14, 55)."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import Call, ProjectVisibility
from tests.unit.aruba.cloud.script import CREATE, HTML, NOT_FOUND, P1, PROBLEM, VPCS, Reply, World, row

PROJECTS = "/projects"
GONE = Reply(404, NOT_FOUND, PROBLEM)
EMPTY = Reply(200, {"total": 0, "values": []})
FORBIDDEN = Reply(403, {"title": "Forbidden"})
SIGN_IN = Reply(200, b"<html>sign in</html>", HTML)
THERE = Reply(200, row("p1"))
NOTHING = {
    "an empty list": EMPTY,
    "a list without a total": Reply(200, {"values": None}),
    "no content": Reply(204, None, {}),
    "a 404": GONE,
    "a bare 404": Reply(404, None, {}),
}
"""All responses that mean an empty list (api §5.1)."""


def listed(*names: str, total: int | None = None) -> Reply:
    return Reply(200, {"total": len(names) if total is None else total, "values": [row(name) for name in names]})


def cloud(project: Reply = GONE, projects: Reply = EMPTY, **others: Reply) -> World:
    """A cloud with these responses for the project and the list of projects; `others` by path or method."""
    answers = {P1: project, PROJECTS: projects, **others}
    return World(lambda asked: answers.get(asked.method) or answers.get(asked.path, GONE))


async def visibility(world: World, path: str = VPCS, name: str = "v1", age: float = 0.0) -> Any:
    return await world.cloud.project_visibility("t", path, name, world.ago(age), world.deadline())


def paths(world: World) -> list[str]:
    return [asked.path for asked in world.api.asked]


def comparable(answer: Any) -> Any:
    """The result as the tables below write it: a `ProjectVisibility`, or cause and text of a failure."""
    return (answer.cause, answer.text) if isinstance(answer, Failure) else answer


class Case(NamedTuple):
    """The responses for the project and the list of projects, the expected result, and the expected requests."""

    project: Reply
    projects: Reply
    expected: Any
    calls: list[str]


LISTED = (Cause.TECHNICAL, "the Aruba API lists project p1 but returns 404 for it")
UNRELIABLE = (Cause.TECHNICAL, "project p1 was not found, and the list of projects is incomplete")
NO_LIST = (Cause.TECHNICAL, "the response to a list request (HTTP 200) is not a list")
NO_RIGHT = (Cause.FORBIDDEN, "Forbidden (HTTP 403)")
IN_TROUBLE = (Cause.TECHNICAL, "Unknown API error (HTTP 500)")
LISTS = {
    "the project is listed": (listed("p1"), LISTED, 1),
    "the project is listed among others": (listed("p2", "p1"), LISTED, 1),
    "the ID is listed in upper case": (listed("P1"), LISTED, 1),
    "fewer rows than `total`": (listed("p2", total=5), UNRELIABLE, 6),
    "a forbidden list": (FORBIDDEN, NO_RIGHT, 1),
    "a list with status 500": (Reply(500), IN_TROUBLE, 1),
    "a list with status 503": (Reply(503), (Cause.TECHNICAL, "Unknown API error (HTTP 503)"), 2),
    "a login page": (SIGN_IN, NO_LIST, 1),
    "a response without a list": (Reply(200, row("p1")), NO_LIST, 1),
}
"""The response for the list of projects, the expected result if the project is missing, and the number of requests."""
CASES = {
    "the project is found": Case(THERE, FORBIDDEN, ProjectVisibility.PROJECT_EXISTS, [P1, f"{VPCS}/v1"]),
    "others are listed": Case(GONE, listed("p2"), ProjectVisibility.PROJECT_GONE, [P1, PROJECTS]),
    "a 404 without a body, others are listed": Case(
        Reply(404, None, {}), listed("p2", "p3"), ProjectVisibility.PROJECT_GONE, [P1, PROJECTS]
    ),
    "the project is in the state Deleted": Case(
        Reply(200, row("p1") | {"status": {"state": "Deleted"}}),
        listed("p2"),
        ProjectVisibility.PROJECT_GONE,
        [P1, PROJECTS],
    ),
    **{word: Case(GONE, reply, ProjectVisibility.NOTHING_VISIBLE, [P1, PROJECTS]) for word, reply in NOTHING.items()},
    **{word: Case(GONE, reply, said, [P1] + [PROJECTS] * calls) for word, (reply, said, calls) in LISTS.items()},
    "the project is forbidden": Case(FORBIDDEN, EMPTY, NO_RIGHT, [P1]),
    "the project returns status 500": Case(Reply(500), EMPTY, IN_TROUBLE, [P1]),
    "a 404 in HTML": Case(
        Reply(404, b"<html>no</html>", HTML), EMPTY, (Cause.TECHNICAL, "Unknown API error: no (HTTP 404)"), [P1]
    ),
    "another project is returned": Case(
        Reply(200, row("p2")),
        EMPTY,
        (Cause.TECHNICAL, f"the response to GET {P1} (HTTP 200) does not contain this resource"),
        [P1],
    ),
}


@pytest.mark.parametrize("word", CASES)
@pytest.mark.field_case(14)
async def test_what_is_visible_after_a_404_for_a_resource(word: str) -> None:
    case = CASES[word]
    world = cloud(case.project, case.projects)
    assert comparable(await visibility(world)) == case.expected
    assert paths(world) == case.calls


@pytest.mark.parametrize("word", LISTS)
@pytest.mark.field_case(14)
async def test_for_a_project_the_list_of_projects_must_respond(word: str) -> None:
    projects, expected, calls = LISTS[word]
    world = cloud(THERE, projects)
    assert comparable(await visibility(world, PROJECTS, "p1")) == expected
    assert paths(world) == [PROJECTS] * calls


async def test_for_a_missing_project_other_projects_are_listed() -> None:
    world = cloud(projects=listed("p2"))
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.PROJECT_EXISTS
    assert paths(world) == [PROJECTS]


@pytest.mark.parametrize("word", NOTHING)
async def test_an_empty_list_does_not_prove_that_an_unseen_project_is_gone(word: str) -> None:
    world = cloud(projects=NOTHING[word])
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    assert paths(world) == [PROJECTS]


async def _known(world: World) -> None:
    """Lets the client read the project once."""
    answers, world.api.handler = world.api.handler, lambda asked: THERE
    await _project(world)
    world.api.handler = answers


async def test_an_empty_list_proves_that_the_only_known_project_is_gone() -> None:
    world = cloud(projects=EMPTY)
    await _known(world)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def _get(world: World) -> None:
    assert (await world.item("v1", world.ago(), proof=True)).live is not None


async def _list(world: World) -> None:
    assert (await world.listing(world.ago())).rows


async def _created(world: World) -> None:
    assert not isinstance(await world.send(CREATE), Failure)


SHOWS = {
    "a resource read": (_get, {f"{VPCS}/v1": Reply(200, row("v1"))}),
    "a list with a row": (_list, {VPCS: listed("v1")}),
    "a creation": (_created, {"POST": Reply(201, row("v1"))}),
}


@pytest.mark.parametrize("proof", ["empty", "404"])
@pytest.mark.parametrize("word", SHOWS)
@pytest.mark.field_case(14)
async def test_a_project_that_was_not_empty_lately_cannot_be_gone(word: str, proof: str) -> None:
    """The API deletes only empty projects, so for 15 minutes an empty response is not accepted."""
    look, answers = SHOWS[word]
    world = cloud(projects=EMPTY if proof == "empty" else GONE, **answers)
    await look(world)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(450)
    await _known(world)
    await asyncio.sleep(450)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(2)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def test_a_project_that_was_not_empty_is_gone_if_others_are_listed() -> None:
    world = cloud(projects=listed("p2"), **{VPCS: listed("v1")})
    await _list(world)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.PROJECT_EXISTS


async def _empty(world: World) -> None:
    assert not (await world.listing(world.ago(), proof=True)).rows


async def _project(world: World) -> None:
    assert (await world.item("p1", world.ago(), proof=True, path=PROJECTS)).live is not None


async def _projects(world: World) -> None:
    assert (await world.listing(world.ago(), path=PROJECTS)).rows


async def _elsewhere(world: World) -> None:
    assert (await world.listing(world.ago(), path="/projects/p2/providers/Aruba.Network/vpcs")).rows


async def _deleted(world: World) -> None:
    assert not isinstance(await world.send(Call("DELETE", f"{VPCS}/v1")), Failure)


async def _refused(world: World) -> None:
    assert isinstance(await world.send(CREATE), Failure)


async def _new_project(world: World) -> None:
    assert not isinstance(await world.send(Call("POST", PROJECTS, {})), Failure)


async def _lost(world: World) -> None:
    assert (await world.item("v1", world.ago(), proof=True)).live is None


SHOWS_NOT = {
    "an empty list": (_empty, {VPCS: EMPTY}),
    "a list that is not found": (_empty, {VPCS: GONE}),
    "the project itself": (_project, {P1: THERE}),
    "the list of projects": (_projects, {PROJECTS: listed("p1")}),
    "another project": (_elsewhere, {"/projects/p2/providers/Aruba.Network/vpcs": listed("v1")}),
    "a deletion": (_deleted, {"DELETE": Reply(202, None, {})}),
    "a creation that was refused": (_refused, {"POST": Reply(400, {"title": "Bad Request"})}),
    "the creation of a project": (_new_project, {"POST": Reply(201, row("p1"))}),
    "a resource that is not found": (_lost, {}),
}


@pytest.mark.parametrize("word", SHOWS_NOT)
async def test_responses_that_do_not_show_that_the_project_was_in_use(word: str) -> None:
    look, answers = SHOWS_NOT[word]
    world = cloud(**answers)
    await _known(world)
    await look(world)
    world.api.handler = lambda asked: EMPTY if asked.path == PROJECTS else GONE
    await asyncio.sleep(1)
    assert await visibility(world, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def test_earlier_contents_matter_only_for_the_project_itself() -> None:
    """For a missing resource the result stays NOTHING_VISIBLE."""
    world = cloud(**{VPCS: listed("v1")})
    await _list(world)
    assert await visibility(world, VPCS, "v2") is ProjectVisibility.NOTHING_VISIBLE
    assert paths(world) == [VPCS, P1, PROJECTS]


async def test_parallel_checks_share_their_requests() -> None:
    world = cloud()
    world.net.latency = 0.2
    point = world.ago()
    asking = (world.cloud.project_visibility("t", VPCS, f"v{n}", point, world.deadline()) for n in range(20))
    assert set(await asyncio.gather(*asking)) == {ProjectVisibility.NOTHING_VISIBLE}
    assert paths(world) == [P1, PROJECTS]


async def test_a_recent_result_is_reused_if_it_is_new_enough() -> None:
    world = cloud(THERE)
    assert await visibility(world) is ProjectVisibility.PROJECT_EXISTS
    await asyncio.sleep(2)
    assert await visibility(world, name="v2", age=2) is ProjectVisibility.PROJECT_EXISTS
    assert paths(world) == [P1, f"{VPCS}/v1", f"{VPCS}/v2"]
    assert await visibility(world, name="v3", age=1) is ProjectVisibility.PROJECT_EXISTS
    assert paths(world)[3:] == [P1, f"{VPCS}/v3"]


@pytest.mark.parametrize(("name", "shown"), [("v1", {f"{VPCS}/v1": Reply(200, row("v1"))}), ("", {VPCS: listed("v1")})])
@pytest.mark.field_case(14)
async def test_a_gateway_is_repaired_after_a_wrong_404(name: str, shown: dict[str, Reply]) -> None:
    """The project answers, but by then the API shows the resource too."""
    answer = await visibility(cloud(THERE, **shown), name=name)
    text = f"the Aruba API did not show {VPCS}/v1 at first, but shows it now"
    assert comparable(answer) == (Cause.TECHNICAL, text)


async def test_an_empty_list_is_read_again_after_the_project_has_answered() -> None:
    world = cloud(THERE, **{VPCS: EMPTY})
    assert await visibility(world, name="") is ProjectVisibility.PROJECT_EXISTS
    assert paths(world) == [P1, VPCS]


async def test_a_tenant_that_is_visible_again_is_detected_by_the_next_check() -> None:
    world = cloud()
    assert await visibility(world) is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(1)
    world.api.handler = lambda asked: {P1: THERE, PROJECTS: listed("p1")}.get(asked.path, GONE)
    assert await visibility(world) is ProjectVisibility.PROJECT_EXISTS


async def test_failures_are_not_cached() -> None:
    world = cloud(Reply(500))
    point = world.ago()
    assert isinstance(await world.cloud.project_visibility("t", VPCS, "v1", point, world.deadline()), Failure)
    world.api.handler = lambda asked: THERE if asked.path == P1 else GONE
    assert (
        await world.cloud.project_visibility("t", VPCS, "v1", point, world.deadline())
        is ProjectVisibility.PROJECT_EXISTS
    )


async def test_a_caller_with_little_time_gets_a_failure() -> None:
    world = cloud(Reply(200, row("p1"), delay=5.0))
    said = await world.cloud.project_visibility("t", VPCS, "v1", world.ago(), world.deadline(2))
    assert comparable(said) == (Cause.TECHNICAL, f"the Aruba API did not answer GET {P1} within 2 s")
