"""After a 404, the client checks if it sees the project, only other projects, or nothing. "t" is the tenant.

A read must have started at or after `since`. With `proof`, it must be able to show that a resource does not exist.
PROJECT_EXISTS means that the 404 is trusted, also if it was for a project. NOTHING_VISIBLE means that it is not.
"""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import Call, ProjectVisibility
from tests.support.time import within
from tests.unit.aruba.cloud.harness import (
    CREATE,  # the POST that creates a VPC in the project p1
    EMPTY_LIST,
    HTML_HEADERS,
    NOT_FOUND_REPLY,
    PROJECT_PATH,
    VPCS,
    CloudHarness,
    Reply,  # a scripted response: status, body and headers
    resource_json,
)

PROJECTS = "/projects"
INVENTORY = f"{PROJECT_PATH}/resources"  # lists all resources of the project
FORBIDDEN = Reply(403, {"title": "Forbidden"})
LOGIN_PAGE = Reply(200, b"<html>sign in</html>", HTML_HEADERS)
PROJECT_FOUND = Reply(200, resource_json("p1"))
EMPTY_LIST_REPLIES = {
    "an empty list": EMPTY_LIST,
    "a list without a total": Reply(200, {"values": None}),
    "no content": Reply(204, None, {}),
    "a 404": NOT_FOUND_REPLY,
    "a bare 404": Reply(404, None, {}),
}
"""All responses that mean an empty list (aruba-api.md §5.1)."""


def list_reply(*names: str, total: int | None = None) -> Reply:
    return Reply(
        200, {"total": len(names) if total is None else total, "values": [resource_json(name) for name in names]}
    )


def harness_with(project: Reply = NOT_FOUND_REPLY, projects: Reply = EMPTY_LIST, **others: Reply) -> CloudHarness:
    """A cloud with these responses for the project and the list of projects; `others` by path or method."""
    responses = {PROJECT_PATH: project, PROJECTS: projects, **others}
    return CloudHarness(lambda request: responses.get(request.method) or responses.get(request.path, NOT_FOUND_REPLY))


async def visibility(harness: CloudHarness, path: str = VPCS, name: str = "v1", age: float = 0.0) -> Any:
    """Checks the project after a 404 for the resource `name`. A cached result may be `age` seconds old."""
    return await harness.cloud.project_visibility("t", path, name, harness.ago(age))


def requested_paths(harness: CloudHarness) -> list[str]:
    return [request.path for request in harness.api.requests]


def comparable(response: Any) -> Any:
    """Returns a `ProjectVisibility` unchanged, and a failure as its cause and text, as the tables below write it."""
    return (response.cause, response.text) if isinstance(response, Failure) else response


class Case(NamedTuple):
    """The responses for the project and the list of projects, the expected result, and the expected requests."""

    project: Reply
    projects: Reply
    expected: Any
    calls: list[str]


LISTED_BUT_404 = (Cause.TECHNICAL, "the Aruba API lists project p1 but returns 404 for it")
INCOMPLETE_LIST = (Cause.TECHNICAL, "project p1 was not found, and the list of projects is incomplete")
NOT_A_LIST = (Cause.TECHNICAL, "the response to a list request (HTTP 200) is not a list")
NO_PERMISSION = (Cause.FORBIDDEN, "Forbidden (HTTP 403)")
SERVER_ERROR = (Cause.TECHNICAL, "Unknown API error (HTTP 500)")
UNUSABLE_LISTS = {
    "the project is listed": (list_reply("p1"), LISTED_BUT_404, 1),
    "the project is listed among others": (list_reply("p2", "p1"), LISTED_BUT_404, 1),
    "the ID is listed in upper case": (list_reply("P1"), LISTED_BUT_404, 1),
    "fewer rows than `total`": (list_reply("p2", total=5), INCOMPLETE_LIST, 6),  # three reads of two pages
    "a forbidden list": (FORBIDDEN, NO_PERMISSION, 1),
    "a list with status 500": (Reply(500), SERVER_ERROR, 1),
    "a list with status 503": (Reply(503), (Cause.TECHNICAL, "Unknown API error (HTTP 503)"), 2),  # one retry
    "a login page": (LOGIN_PAGE, NOT_A_LIST, 1),
    "a response without a list": (Reply(200, resource_json("p1")), NOT_A_LIST, 1),
}
"""The response for the list of projects, the expected result if the project is missing, and the number of requests."""
CASES = {
    "the project is found": Case(
        PROJECT_FOUND, FORBIDDEN, ProjectVisibility.PROJECT_EXISTS, [PROJECT_PATH, VPCS, INVENTORY, f"{VPCS}/v1"]
    ),
    "others are listed": Case(
        NOT_FOUND_REPLY, list_reply("p2"), ProjectVisibility.PROJECT_GONE, [PROJECT_PATH, PROJECTS]
    ),
    "a 404 without a body, others are listed": Case(
        Reply(404, None, {}), list_reply("p2", "p3"), ProjectVisibility.PROJECT_GONE, [PROJECT_PATH, PROJECTS]
    ),
    "the project is in the state Deleted": Case(
        Reply(200, resource_json("p1") | {"status": {"state": "Deleted"}}),
        list_reply("p2"),
        ProjectVisibility.PROJECT_GONE,
        [PROJECT_PATH, PROJECTS],
    ),
    **{
        case_name: Case(NOT_FOUND_REPLY, reply, ProjectVisibility.NOTHING_VISIBLE, [PROJECT_PATH, PROJECTS])
        for case_name, reply in EMPTY_LIST_REPLIES.items()
    },
    **{
        case_name: Case(NOT_FOUND_REPLY, reply, result, [PROJECT_PATH] + [PROJECTS] * calls)
        for case_name, (reply, result, calls) in UNUSABLE_LISTS.items()
    },
    "the project is forbidden": Case(FORBIDDEN, EMPTY_LIST, NO_PERMISSION, [PROJECT_PATH]),
    "the project returns status 500": Case(Reply(500), EMPTY_LIST, SERVER_ERROR, [PROJECT_PATH]),
    "a 404 in HTML": Case(
        Reply(404, b"<html>no</html>", HTML_HEADERS),
        EMPTY_LIST,
        (Cause.TECHNICAL, "Unknown API error: no (HTTP 404)"),
        [PROJECT_PATH],
    ),
    "another project is returned": Case(
        Reply(200, resource_json("p2")),
        EMPTY_LIST,
        (Cause.TECHNICAL, f"the response to GET {PROJECT_PATH} (HTTP 200) does not contain this resource"),
        [PROJECT_PATH],
    ),
}


@pytest.mark.parametrize("case_name", CASES)
@pytest.mark.field_case(14)
async def test_what_is_visible_after_a_404_for_a_resource(case_name: str) -> None:
    case = CASES[case_name]
    harness = harness_with(case.project, case.projects)
    assert comparable(await visibility(harness)) == case.expected
    assert requested_paths(harness) == case.calls


@pytest.mark.parametrize("case_name", UNUSABLE_LISTS)
@pytest.mark.field_case(14)
async def test_a_404_for_a_project_is_a_failure_if_the_project_list_does_not_confirm_it(case_name: str) -> None:
    projects, expected, calls = UNUSABLE_LISTS[case_name]
    harness = harness_with(PROJECT_FOUND, projects)
    assert comparable(await visibility(harness, PROJECTS, "p1")) == expected
    assert requested_paths(harness) == [PROJECTS] * calls


async def test_a_404_for_a_project_is_trusted_if_other_projects_are_listed() -> None:
    harness = harness_with(projects=list_reply("p2"))
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.PROJECT_EXISTS
    assert requested_paths(harness) == [PROJECTS]


@pytest.mark.parametrize("case_name", EMPTY_LIST_REPLIES)
async def test_an_empty_list_does_not_prove_that_an_unseen_project_is_gone(case_name: str) -> None:
    harness = harness_with(projects=EMPTY_LIST_REPLIES[case_name])
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    assert requested_paths(harness) == [PROJECTS]


async def _let_client_see_project(harness: CloudHarness) -> None:
    responses, harness.api.handler = harness.api.handler, lambda request: PROJECT_FOUND
    await _get_project(harness)
    harness.api.handler = responses


async def test_an_empty_list_proves_that_the_only_known_project_is_gone() -> None:
    harness = harness_with(projects=EMPTY_LIST)
    await _let_client_see_project(harness)
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def _get_resource(harness: CloudHarness) -> None:
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).live is not None


async def _list_resources(harness: CloudHarness) -> None:
    assert (await harness.list(since=harness.ago(seconds=0))).rows


async def _create_resource(harness: CloudHarness) -> None:
    assert not isinstance(await harness.send(CREATE), Failure)


SIGNS_OF_USE = {
    "a resource read": (_get_resource, {f"{VPCS}/v1": Reply(200, resource_json("v1"))}),
    "a list with a row": (_list_resources, {VPCS: list_reply("v1")}),
    "a creation": (_create_resource, {"POST": Reply(201, resource_json("v1"))}),
}
"""Requests that show that the project contains something, with the replies for them."""


@pytest.mark.parametrize("project_list", ["empty", "404"])
@pytest.mark.parametrize("case_name", SIGNS_OF_USE)
@pytest.mark.field_case(14)
async def test_a_project_that_was_not_empty_lately_cannot_be_gone(case_name: str, project_list: str) -> None:
    """The API deletes only empty projects, so an empty list proves nothing for 15 minutes after a resource was seen."""
    make_request, responses = SIGNS_OF_USE[case_name]
    harness = harness_with(projects=EMPTY_LIST if project_list == "empty" else NOT_FOUND_REPLY, **responses)
    await make_request(harness)
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(450)
    await _let_client_see_project(harness)
    await asyncio.sleep(450)
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(2)  # now more than 15 minutes after the request
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def test_a_project_that_was_not_empty_is_gone_if_others_are_listed() -> None:
    harness = harness_with(projects=list_reply("p2"), **{VPCS: list_reply("v1")})
    await _list_resources(harness)
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.PROJECT_EXISTS


async def _list_empty_collection(harness: CloudHarness) -> None:
    assert not (await harness.list(since=harness.ago(seconds=0), proof=True)).rows


async def _get_project(harness: CloudHarness) -> None:
    assert (await harness.get("p1", since=harness.ago(seconds=0), proof=True, path=PROJECTS)).live is not None


async def _list_projects(harness: CloudHarness) -> None:
    assert (await harness.list(since=harness.ago(seconds=0), path=PROJECTS)).rows


async def _list_in_other_project(harness: CloudHarness) -> None:
    assert (await harness.list(since=harness.ago(seconds=0), path="/projects/p2/providers/Aruba.Network/vpcs")).rows


async def _delete_resource(harness: CloudHarness) -> None:
    assert not isinstance(await harness.send(Call("DELETE", f"{VPCS}/v1")), Failure)


async def _send_rejected_create(harness: CloudHarness) -> None:
    assert isinstance(await harness.send(CREATE), Failure)


async def _create_project(harness: CloudHarness) -> None:
    assert not isinstance(await harness.send(Call("POST", PROJECTS, {})), Failure)


async def _get_missing_resource(harness: CloudHarness) -> None:
    assert (await harness.get("v1", since=harness.ago(seconds=0), proof=True)).live is None


NO_SIGNS_OF_USE = {
    "an empty list": (_list_empty_collection, {VPCS: EMPTY_LIST}),
    "a list that is not found": (_list_empty_collection, {VPCS: NOT_FOUND_REPLY}),
    "the project itself": (_get_project, {PROJECT_PATH: PROJECT_FOUND}),
    "the list of projects": (_list_projects, {PROJECTS: list_reply("p1")}),
    "another project": (_list_in_other_project, {"/projects/p2/providers/Aruba.Network/vpcs": list_reply("v1")}),
    "a deletion": (_delete_resource, {"DELETE": Reply(202, None, {})}),
    "a creation that was refused": (_send_rejected_create, {"POST": Reply(400, {"title": "Bad Request"})}),
    "the creation of a project": (_create_project, {"POST": Reply(201, resource_json("p1"))}),
    "a resource that is not found": (_get_missing_resource, {}),
}
"""Requests that do not show that the project contains something, with the replies for them."""


@pytest.mark.parametrize("case_name", NO_SIGNS_OF_USE)
async def test_the_only_project_counts_as_gone_if_no_request_has_shown_contents(case_name: str) -> None:
    make_request, responses = NO_SIGNS_OF_USE[case_name]
    harness = harness_with(**responses)
    await _let_client_see_project(harness)
    await make_request(harness)
    harness.api.handler = lambda request: EMPTY_LIST if request.path == PROJECTS else NOT_FOUND_REPLY
    await asyncio.sleep(1)
    assert await visibility(harness, PROJECTS, "p1") is ProjectVisibility.LAST_PROJECT_GONE


async def test_earlier_contents_of_the_project_do_not_matter_after_a_404_for_a_resource() -> None:
    harness = harness_with(**{VPCS: list_reply("v1")})
    await _list_resources(harness)
    assert await visibility(harness, VPCS, "v2") is ProjectVisibility.NOTHING_VISIBLE
    assert requested_paths(harness) == [VPCS, PROJECT_PATH, PROJECTS]


async def test_parallel_checks_share_their_requests() -> None:
    harness = harness_with()
    harness.net.latency = 0.2
    since = harness.ago(seconds=0)
    checks = (harness.cloud.project_visibility("t", VPCS, f"v{n}", since) for n in range(20))
    assert set(await asyncio.gather(*checks)) == {ProjectVisibility.NOTHING_VISIBLE}
    assert requested_paths(harness) == [PROJECT_PATH, PROJECTS]


async def test_a_recent_result_is_reused_if_it_is_new_enough() -> None:
    harness = harness_with(PROJECT_FOUND, **{VPCS: EMPTY_LIST})
    assert await visibility(harness) is ProjectVisibility.PROJECT_EXISTS
    await asyncio.sleep(2)
    assert await visibility(harness, name="v2", age=2) is ProjectVisibility.PROJECT_EXISTS
    assert requested_paths(harness) == [PROJECT_PATH, VPCS, f"{VPCS}/v1", f"{VPCS}/v2"]
    assert await visibility(harness, name="v3", age=1) is ProjectVisibility.PROJECT_EXISTS
    assert requested_paths(harness)[4:] == [PROJECT_PATH, VPCS, f"{VPCS}/v3"]


@pytest.mark.parametrize(
    ("vpcs", "inventory", "is_404_trusted"),
    [
        pytest.param(NOT_FOUND_REPLY, list_reply("v1"), False, id="even the list of VPCs returns 404"),
        pytest.param(EMPTY_LIST, list_reply("v1"), True, id="the inventory lags"),
        pytest.param(NOT_FOUND_REPLY, list_reply("other"), True, id="an empty collection returns 404"),
    ],
)
async def test_a_404_is_believed_unless_the_projects_inventory_contradicts_it(vpcs, inventory, is_404_trusted) -> None:
    harness = harness_with(PROJECT_FOUND, **{VPCS: vpcs, INVENTORY: inventory})
    assert (await visibility(harness, f"{VPCS}/v1/subnets", "s1") is ProjectVisibility.PROJECT_EXISTS) is is_404_trusted


@pytest.mark.parametrize(
    ("name", "replies"), [("v1", {f"{VPCS}/v1": Reply(200, resource_json("v1"))}), ("", {VPCS: list_reply("v1")})]
)
@pytest.mark.field_case(14)
async def test_a_404_is_a_failure_if_the_resource_appears_again(name: str, replies: dict[str, Reply]) -> None:
    """The check finds the project, and then the resource too. An empty `name` means a 404 for the collection."""
    response = await visibility(harness_with(PROJECT_FOUND, **replies), name=name)
    text = f"the Aruba API did not show {VPCS}/v1 at first, but shows it now"
    assert comparable(response) == (Cause.TECHNICAL, text)


async def test_an_empty_list_is_read_again_after_the_project_has_answered() -> None:
    harness = harness_with(PROJECT_FOUND, **{VPCS: EMPTY_LIST})
    assert await visibility(harness, name="") is ProjectVisibility.PROJECT_EXISTS  # a 404 for the collection
    assert requested_paths(harness) == [PROJECT_PATH, VPCS]


async def test_a_tenant_that_is_visible_again_is_detected_by_the_next_check() -> None:
    harness = harness_with()
    assert await visibility(harness) is ProjectVisibility.NOTHING_VISIBLE
    await asyncio.sleep(1)
    responses = {PROJECT_PATH: PROJECT_FOUND, PROJECTS: list_reply("p1")}
    harness.api.handler = lambda request: responses.get(request.path, NOT_FOUND_REPLY)
    assert await visibility(harness) is ProjectVisibility.PROJECT_EXISTS


async def test_failures_are_not_cached() -> None:
    harness = harness_with(Reply(500))
    since = harness.ago(seconds=0)
    assert isinstance(await harness.cloud.project_visibility("t", VPCS, "v1", since), Failure)
    harness.api.handler = lambda request: PROJECT_FOUND if request.path == PROJECT_PATH else NOT_FOUND_REPLY
    result = await harness.cloud.project_visibility("t", VPCS, "v1", since)
    assert result is ProjectVisibility.PROJECT_EXISTS


async def test_the_check_fails_if_the_api_does_not_answer_before_the_deadline() -> None:
    harness = harness_with(Reply(200, resource_json("p1"), delay=5.0))
    result = await within(2, harness.cloud.project_visibility("t", VPCS, "v1", harness.ago(0)))
    assert comparable(result) == (Cause.TECHNICAL, f"the Aruba API did not answer GET {PROJECT_PATH} within 2 s")
