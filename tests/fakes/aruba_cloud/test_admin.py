"""The simulator's admin API. Other tools rely on its paths and JSON fields."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH, token_path
from tests.fakes.aruba_cloud.harness import (
    LOCATION,
    VOLUME,  # the properties of a BlockStorage
    CloudClient,
    empty_project,
    id_of,
    logged_in_client,
    project_with_prerequisites,  # all that a server needs; `project["vpc"]` is the URI of a resource
    project_with_server,
)


async def test_get_state_lists_deleted_resources_only_with_the_parameter_all(cloud: CloudClient) -> None:
    uri = await cloud.create("/projects", "demo", {}, has_location=False)
    row = {
        "kind": "Project",
        "id": id_of(uri),
        "projectId": id_of(uri),
        "name": "demo",
        "tags": ["demo-tag"],  # `create` sets this tag
        "state": "Active",
        "uri": uri,
        "createdAt": "2026-07-01T08:00:00.000000Z",  # the start of the virtual clock; `create` then waits for 1 s
        "deletedAt": None,
    }
    assert await cloud.admin("GET", "/state") == {"now": "2026-07-01T08:00:01.000000Z", "resources": [row]}
    await cloud.call("DELETE", uri)
    assert await cloud.resources() == []
    deleted_row = row | {"state": "Deleted", "deletedAt": "2026-07-01T08:00:01.000000Z"}
    assert (await cloud.admin("GET", "/state?all=1"))["resources"] == [deleted_row]


async def test_calls_are_logged_without_secrets(cloud: CloudClient) -> None:
    body = {"metadata": {"name": "web-1"}, "properties": {"userData": "x", "deep": [{"password": "y"}]}}
    await cloud.call("POST", "/Projects/x", body, api_version="1.1")
    calls = await cloud.admin("GET", "/calls")
    assert [call["n"] for call in calls] == [1, 2]  # the numbers of the login and of the POST
    form = {"grant_type": "client_credentials", "client_id": "one", "client_secret": "***"}
    assert calls[0] == {
        "n": 1,
        "time": "2026-07-01T08:00:00.000000Z",
        "method": "POST",
        "path": token_path(),
        "query": {},
        "status": 200,
        "ms": 0.0,
        "clientId": "one",  # the ID with which the test has logged in
        "requestBody": form,
    }
    assert (calls[1]["path"], calls[1]["query"]) == ("/Projects/x", {"api-version": "1.1"})
    assert (calls[1]["status"], calls[1]["clientId"]) == (405, "one")
    assert calls[1]["requestBody"]["properties"] == {"userData": "***", "deep": [{"password": "***"}]}
    assert await cloud.admin("GET", "/calls?since=1") == calls[1:]
    assert await cloud.admin("GET", "/calls?since=2") == []


async def test_secrets_in_a_query_or_an_unparsed_body_are_redacted(cloud: CloudClient) -> None:
    await cloud.client.post(f"{token_path()}?client_secret=s", content="client_id=one&client_secret=s")
    [call] = await cloud.admin("GET", "/calls?since=1")  # call 1 is the login
    assert (call["query"], call["requestBody"]) == ({"client_secret": "***"}, "***")


async def test_a_reset_restores_the_initial_state() -> None:
    cloud = await logged_in_client(seed=5)
    first = await cloud.create("/projects", "demo", {}, has_location=False)
    await cloud.set_quirks(listLag=100)  # any quirk; its default is 0
    await cloud.admin("POST", "/faults", [{"then": {"status": 500}}])
    await cloud.admin("POST", "/tokens", {"clients": {"late": "x"}})  # adds a client ID with its secret
    await cloud.admin("POST", "/reset", {"seed": 5})
    assert await cloud.admin("GET", "/state?all=1") == {"now": "2026-07-01T08:00:01.000000Z", "resources": []}
    assert await cloud.admin("GET", "/calls") == []
    assert await cloud.admin("GET", "/faults") == []
    assert (await cloud.admin("GET", "/quirks"))["listLag"] == 0
    assert (await cloud.client.get("/projects")).status_code == 401  # the token is forgotten too
    await cloud.admin("POST", "/reset", {"seed": 5})
    await cloud.login("one", "secret-1")
    assert await cloud.create("/projects", "demo", {}, has_location=False) == first, "ids follow from the seed"


async def test_the_admin_api_changes_the_state_and_the_fields_of_a_resource() -> None:
    cloud, project = await project_with_prerequisites()
    body = {
        "state": "Failed",
        "failureReason": "Operator",
        "properties": {"sizeGb": None, "linkedResources": None},
        "metadata": {"tags": None, "name": "by-hand", "location": None},
    }
    row = await cloud.admin("POST", f"/resources/{id_of(project['data'])}", body)  # the project's data volume
    assert (row["state"], row["name"], row["tags"]) == ("Failed", "by-hand", [])
    resource = await cloud.get(project["data"])
    assert (resource["status"]["state"], resource["status"]["failureReason"]) == ("Failed", "Operator")
    assert (resource["properties"]["sizeGb"], resource["properties"]["linkedResources"]) == (None, None)
    assert [resource["metadata"][name] for name in ("tags", "name", "location")] == [None, "by-hand", None]


async def test_a_state_set_through_the_admin_api_cancels_a_running_deletion() -> None:
    cloud, project = await project_with_prerequisites()
    await cloud.call("DELETE", project["ip"])
    await cloud.admin("POST", f"/resources/{id_of(project['ip'])}", {"properties": {"address": "192.0.2.9"}})
    await cloud.admin("POST", f"/resources/{id_of(project['ip'])}", {"state": "Disabled", "reasons": ["NoCredit"]})
    await asyncio.sleep(10)  # the deletion would have ended long ago
    resource = await cloud.get(project["ip"])
    assert (resource["status"]["state"], resource["properties"]["address"]) == ("Disabled", "192.0.2.9")
    disabled = resource["status"]["disableStatusInfo"]
    assert (disabled["isDisabled"], disabled["reasons"]) == (True, ["NoCredit"])
    assert disabled["previousStatus"]["state"] == "Deleting"


async def test_the_admin_api_deletes_a_resource_as_the_console_does() -> None:
    cloud, project = await project_with_server()
    row = await cloud.admin("DELETE", f"/resources/{id_of(project['server'])}")
    assert (row["state"], row["deletedAt"] is not None) == ("Deleted", True)
    assert (await cloud.call("GET", project["server"])).status_code == 404
    assert (await cloud.get(project["boot"]))["status"]["state"] == "NotUsed"  # the boot volume is detached
    await cloud.admin("DELETE", f"/resources/{id_of(project['vpc'])}")
    assert (await cloud.call("GET", project["subnet"])).status_code == 404
    kinds = {row["kind"] for row in await cloud.resources()}
    assert kinds == {"Project", "ElasticIP", "KeyPair", "BlockStorage"}


async def test_the_admin_api_creates_foreign_resources() -> None:
    cloud, project = await empty_project()

    async def create_by_admin(kind: str, **properties: Any) -> Any:
        body = {"kind": kind, "projectId": id_of(project.uri), "name": "theirs", "tags": ["their-tag"]}
        return await cloud.admin("POST", "/resources", body | {"properties": properties})

    vpc = await create_by_admin("VPC")
    disk = await create_by_admin("BlockStorage", sizeGb=7, bootable=True, image="LU24-001", dataCenter="ITBG-1")
    subnet, group = await create_by_admin("Subnet", vpc={"uri": vpc["uri"]}), await create_by_admin("SecurityGroup")
    rows = [
        vpc,
        disk,
        subnet,
        group,
        await create_by_admin("SecurityRule"),
        await create_by_admin("KeyPair"),
        await create_by_admin("ElasticIP"),
    ]
    states = [row["state"] for row in rows]
    assert states == ["Active", "NotUsed", "Active", "Active", "Active", "Active", "NotUsed"]
    resource = await cloud.get(disk["uri"])
    assert (resource["properties"]["sizeGb"], resource["metadata"]["tags"]) == (7, ["their-tag"])
    refs = {"vpc": {"uri": vpc["uri"]}, "bootVolume": {"uri": disk["uri"]}}
    server = await create_by_admin(
        "CloudServer", subnets=[{"uri": subnet["uri"]}], securityGroups=[{"uri": group["uri"]}], **refs
    )
    assert server["state"] == "Active"


@pytest.mark.parametrize(
    ("method", "path", "body", "status", "expected_text"),
    [
        ("POST", "/resources", {"kind": "Castle", "name": "x"}, 404, "Castle"),
        ("POST", "/resources", {"kind": "VPC", "name": "x", "projectId": "none"}, 404, "none"),
        ("POST", "/resources", {"kind": "Project", "name": "x", "tags": ["a"]}, 400, "Tag"),  # the tag is too short
        ("POST", "/resources/none", {"state": "Failed"}, 404, "none"),
        ("DELETE", "/resources/none", None, 404, "none"),
        ("POST", "/quirks", {"listLagg": 1}, 400, "listLagg"),
        ("POST", "/quirks", {"errorShape": 5}, 400, "errorShape"),
        ("POST", "/clock", {"mode": "lunar"}, 400, "mode"),
        ("POST", "/clock", {"advance": -1}, 400, "advance"),
        ("POST", "/reset", "now", 400, ""),
        ("GET", "/calls?since=x", None, 400, "x"),
    ],
)
async def test_an_invalid_admin_request_gets_an_error_that_names_the_cause(
    cloud: CloudClient, method: str, path: str, body: Any, status: int, expected_text: str
) -> None:
    response = await cloud.client.request(method, ADMIN_PATH + path, json=body)
    assert response.status_code == status
    assert expected_text in response.json()["error"]


async def test_a_resource_from_the_admin_api_behaves_like_any_other() -> None:
    cloud, project = await project_with_prerequisites()
    row = await cloud.admin(
        "POST",
        "/resources",
        {"kind": "BlockStorage", "projectId": id_of(project.uri), "name": "x", "properties": VOLUME},
    )
    assert (await cloud.call("DELETE", row["uri"])).status_code == 202
    assert LOCATION["location"]["value"] == (await cloud.get(row["uri"]))["metadata"]["location"]["value"]
