"""The simulated cloud's fault rules: which requests they affect, and whether the request is still processed."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.common.http import ReadError
from hooks.fakes.aruba_cloud import ADMIN_PATH, token_path
from tests.fakes.aruba_cloud.harness import CloudClient

PROJECT = {"metadata": {"name": "demo"}}


async def add_project_fault(cloud: CloudClient, then: Any, **others: Any) -> None:
    """Adds a fault to the creation of projects. `then` is its effect, and `others` are further fields of its rule."""
    await cloud.admin("POST", "/faults", [{"match": {"method": "POST", "path": "^/projects$"}, "then": then, **others}])


async def test_a_fault_returns_its_response_and_the_request_is_not_processed(cloud: CloudClient) -> None:
    then = {"status": 429, "body": {"slow": "down"}, "headers": {"Retry-After": "7"}}
    await add_project_fault(cloud, then, times=1, after=1)  # only the second request
    assert (await cloud.call("POST", "/projects", PROJECT)).status_code == 201
    response = await cloud.call("POST", "/projects", PROJECT)
    assert (response.status_code, response.json(), response.headers["retry-after"]) == (429, {"slow": "down"}, "7")
    assert len(await cloud.resources()) == 1
    assert (await cloud.call("POST", "/projects", PROJECT | {"metadata": {"name": "other"}})).status_code == 201
    assert (await cloud.admin("GET", "/faults"))[0]["struck"] == 1  # how often the fault has fired


async def test_a_fault_can_let_the_request_be_processed(cloud: CloudClient) -> None:
    await add_project_fault(cloud, {"status": 502, "text": "<html>", "work": True})
    response = await cloud.call("POST", "/projects", PROJECT)
    assert (response.status_code, response.text) == (502, "<html>")
    assert response.headers["content-type"] == "text/html; charset=utf-8"
    assert len(await cloud.resources()) == 1


async def test_a_fault_with_only_a_status_returns_an_empty_body(cloud: CloudClient) -> None:
    await add_project_fault(cloud, {"status": 503})
    response = await cloud.call("POST", "/projects", PROJECT)
    assert (response.status_code, response.content) == (503, b"")


@pytest.mark.parametrize(("drop", "project_count"), [("before", 0), ("after", 1)])
async def test_a_connection_is_dropped_before_or_after_processing(
    cloud: CloudClient, drop: str, project_count: int
) -> None:
    await add_project_fault(cloud, {"drop": drop}, times=1)
    with pytest.raises(ReadError):
        await cloud.call("POST", "/projects", PROJECT)
    assert len(await cloud.resources()) == project_count
    [*_, call] = (await cloud.client.get(f"{ADMIN_PATH}/calls")).json()
    assert (call["method"], call["status"], call["ms"]) == ("POST", None, 0.0)  # `ms`: the duration of the call


async def test_a_delay_postpones_the_processing(cloud: CloudClient) -> None:
    await add_project_fault(cloud, {"delay": 2.5})
    task = asyncio.create_task(cloud.call("POST", "/projects", PROJECT))
    await asyncio.sleep(2.4)
    assert len(await cloud.resources()) == 0, "the request is processed after the delay"
    assert (await cloud.client.get(f"{ADMIN_PATH}/calls?since=1")).json()[0]["status"] is None  # call 1: login
    assert (await task).status_code == 201
    [call] = (await cloud.client.get(f"{ADMIN_PATH}/calls?since=1")).json()
    assert (call["status"], call["ms"]) == (201, 2500.0)


async def test_a_delay_follows_the_simulated_clock(cloud: CloudClient) -> None:
    await add_project_fault(cloud, {"delay": 2})
    await cloud.admin("POST", "/clock", {"mode": "manual"})
    task = asyncio.create_task(cloud.call("POST", "/projects", PROJECT))
    await asyncio.sleep(4)
    assert not task.done()
    await cloud.admin("POST", "/clock", {"advance": 2})
    assert (await task).status_code == 201


async def test_the_first_matching_fault_applies_until_it_is_used_up_and_then_the_next(cloud: CloudClient) -> None:
    await add_project_fault(cloud, {"status": 500}, times=1)
    await cloud.admin("POST", "/faults", [{"then": {"status": 501}}])  # without `match`, it affects every request
    statuses = [(await cloud.call("POST", "/projects", PROJECT)).status_code for _ in range(3)]
    assert statuses == [500, 501, 501]
    await cloud.admin("DELETE", "/faults")
    assert (await cloud.call("POST", "/projects", PROJECT)).status_code == 201


async def test_faults_affect_the_token_endpoint_but_not_the_admin_api(cloud: CloudClient) -> None:
    token_or_admin = {"path": "realms|_simulator"}  # parts of the paths of the token endpoint and the admin API
    await cloud.admin("POST", "/faults", [{"match": token_or_admin, "then": {"status": 503}}])
    assert (await cloud.client.post(token_path(), data={})).status_code == 503
    assert len(await cloud.resources()) == 0


@pytest.mark.parametrize(
    ("body", "expected_text"),
    [
        ([{"match": {"path": "("}, "then": {}}], "no regular expression"),
        ([{"then": {"drop": "later"}}], "0.then.drop"),
        ([{"than": {}}], "0.than"),
        ({"then": {}}, "valid array"),
    ],
)
async def test_the_error_for_an_invalid_fault_names_the_field(
    cloud: CloudClient, body: Any, expected_text: str
) -> None:
    response = await cloud.client.post(f"{ADMIN_PATH}/faults", json=body)
    assert response.status_code == 400
    assert expected_text in response.json()["error"]
