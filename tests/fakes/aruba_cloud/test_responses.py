"""The simulator's errors, lists and routing (aruba-api.md §5, §13). Its quirks.py defines each quirk used here."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    LOCATION,
    UNKNOWN_ID,
    VOLUME,  # the `properties` of a request for a 50 GB volume
    CloudClient,
    Project,
    create_project,
    empty_project,
    id_of,
    project_with_prerequisites,
    project_with_server,
)


async def project_with_volumes(cloud: CloudClient, count: int) -> Project:
    project = await create_project(cloud)
    for number in range(count):
        await cloud.create(f"{project.storage}/blockStorages", f"disk-{number}", VOLUME)  # `storage` is a path prefix
    return project


def names(body: Any) -> list[str]:
    return [value["metadata"]["name"] for value in body["values"]]


@pytest.mark.parametrize(
    ("shape", "errors"),
    [
        (None, [{"field": "Tag", "message": "length must be at least 4"}]),
        (1, [{"field": "Tag", "message": "length must be at least 4"}]),
        (2, [{"fieldName": "Tag", "errorMessage": "length must be at least 4"}]),
        (3, [{"propertyName": "Tag", "errorMessage": "length must be at least 4"}]),
        (4, {"Tag": ["length must be at least 4"]}),
    ],
)
async def test_a_quirk_selects_the_format_of_errors(cloud: CloudClient, shape: int | None, errors: Any) -> None:
    await cloud.set_quirks(errorShape=shape)  # the format of `errors`; without the quirk it is 1
    response = await cloud.call("POST", "/projects", {"metadata": {"name": "demo", "tags": ["abc"]}})  # tag too short
    body = response.json()
    assert (response.status_code, body["status"], body["instance"]) == (400, 400, "projects")
    assert body["title"] == "One or more validation errors occurred."
    assert body["errors"] == errors


@pytest.mark.parametrize(
    ("metadata", "error"),
    [
        ({"name": "disk", "tags": ["a" * 31], **LOCATION}, ("Tag", "length must be at most 30")),
        ({"name": "disk", "tags": ["a_bc"], **LOCATION}, ("Tag", "only letters, digits and hyphens are allowed")),
        ({"name": "disk", "location": {"value": "ITMI"}}, ("Name", "Location Value: ITMI not found.")),
        ({"name": "disk"}, ("Value", "value must not be empty")),
        ({"name": "abc", **LOCATION}, ("Name", "length must be at least 4")),
        ({**LOCATION}, ("Name", "name must not be empty")),
    ],
)
async def test_wrong_metadata_is_refused(metadata: Any, error: tuple[str, str]) -> None:
    cloud, project = await empty_project()
    response = await cloud.call(
        "POST", f"{project.storage}/blockStorages", {"metadata": metadata, "properties": VOLUME}
    )
    assert [(item["field"], item["message"]) for item in response.json()["errors"]] == [error]


async def test_a_list_has_pages_with_links(cloud: CloudClient) -> None:
    project = await project_with_volumes(cloud, count=5)
    path = f"{project.storage}/blockStorages"
    page = await cloud.get(path, offset=2, limit=2)
    assert (page["total"], names(page)) == (5, ["disk-2", "disk-3"])
    links = {name: page[name].removeprefix(path) for name in ("self", "prev", "next", "first", "last")}
    assert links == {
        "self": "?offset=2&limit=2",
        "prev": "?offset=0&limit=2",
        "next": "?offset=4&limit=2",
        "first": "?offset=0&limit=2",
        "last": "?offset=4&limit=2",
    }
    assert names(await cloud.get(page["next"])) == ["disk-4"]
    whole = await cloud.get(path)
    assert (len(whole["values"]), whole["prev"], whole["next"]) == (5, None, None)


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ('name:eq("disk-1")', ["disk-1"]),
        ('metadata.name:ne("disk-1");properties.sizeGb:gte(50)', ["disk-0", "disk-2"]),
        ('name:in(["disk-0","disk-2"])', ["disk-0", "disk-2"]),
        ('name:eq("disk-1"),filter=name:eq("disk-2")', []),
        ("properties.image:exists(true)", []),
        ("properties.sizeGb:between([1,49])", []),
    ],
)
async def test_a_list_can_be_filtered(cloud: CloudClient, text: str, found: list[str]) -> None:
    project = await project_with_volumes(cloud, count=3)
    response = await cloud.get(f"{project.storage}/blockStorages", filter=text)
    assert (names(response), response["total"]) == (found, len(found))


async def test_an_unreadable_filter_is_refused(cloud: CloudClient) -> None:
    for text in ("name:eq:foo", "name:like(1)", "name:eq(", "name:in(1)", "name:eq(x)"):
        assert (await cloud.call("GET", "/projects", filter=text)).status_code == 400


async def test_network_lists_ignore_filters_by_default() -> None:
    cloud, project = await project_with_prerequisites()
    assert names(await cloud.get(f"{project.network}/elasticIps", filter='name:eq("no")')) == ["public-ip"]
    await cloud.set_quirks(networkFilter=True)  # the network service applies filters
    assert names(await cloud.get(f"{project.network}/elasticIps", filter='name:eq("no")')) == []


async def test_routing_ignores_case_and_refuses_unknown_paths_and_methods(cloud: CloudClient) -> None:
    project = await project_with_volumes(cloud, count=1)
    upper = f"/PROJECTS/{id_of(project.uri)}/PROVIDERS/aruba.STORAGE/BLOCKSTORAGES"
    assert (await cloud.get(upper))["total"] == 1
    for path in ("/nothing", "/projects/", f"{project.uri}/providers/Aruba.Storage/castles", f"/projects/{UNKNOWN_ID}"):
        response = await cloud.call("GET", path)
        assert (response.status_code, response.json()["title"]) == (404, "Not Found")
    for method in ("PATCH", "DELETE"):
        assert (await cloud.call(method, f"{project.storage}/blockStorages")).status_code == 405
    wrong_kind = f"{project.storage}/blockStorages/{id_of(project.uri)}"
    assert (await cloud.call("GET", wrong_kind)).status_code == 404


async def test_names_are_unique_unless_the_quirk_is_off(cloud: CloudClient) -> None:
    await cloud.create("/projects", "taken", {}, has_location=False)
    refusal = await cloud.call("POST", "/projects", {"metadata": {"name": "taken"}, "properties": {}})
    assert refusal.json()["errors"] == [{"field": "Name", "message": "already exists"}]
    await cloud.set_quirks(uniqueNames=False)
    one, other = [await cloud.create("/projects", "same", {}, has_location=False) for _ in range(2)]
    assert one != other
    assert names(await cloud.get("/projects", filter='name:eq("same")')) == ["same", "same"]


async def test_a_resource_that_is_changing_or_failed_cannot_be_updated(cloud: CloudClient) -> None:
    project = await project_with_volumes(cloud, count=1)
    uri = (await cloud.get(f"{project.storage}/blockStorages"))["values"][0]["metadata"]["uri"]
    for state, delete_status in (("Creating", 400), ("Updating", 400), ("Failed", 202)):
        await cloud.admin("POST", f"/resources/{id_of(uri)}", {"state": state})
        put = await cloud.call("PUT", uri, {"metadata": {"name": "x"}, "properties": {}})
        assert put.json()["errors"] == [{"fieldName": "Status", "errorMessage": "Invalid status"}]
        assert (await cloud.call("DELETE", uri)).status_code == delete_status


async def test_a_new_resource_is_invisible_during_the_lag(cloud: CloudClient) -> None:
    await cloud.set_quirks(listLag=3, readLag=2)  # seconds until lists and reads show a new resource
    response = await cloud.call("POST", "/projects", {"metadata": {"name": "demo"}})
    uri = f"/projects/{response.json()['metadata']['id']}"
    for method in ("GET", "PUT", "DELETE"):
        assert (await cloud.call(method, uri, {"metadata": {"name": "demo"}})).status_code == 404
    assert (await cloud.call("GET", f"{uri}/resources")).status_code == 404
    await asyncio.sleep(2)
    assert (await cloud.call("GET", uri)).status_code == 200
    assert (await cloud.get("/projects"))["total"] == 0
    await asyncio.sleep(1)
    assert (await cloud.get("/projects"))["total"] == 1


async def test_a_referenced_resource_is_not_found_during_the_read_lag() -> None:
    cloud, project = await project_with_prerequisites()
    await asyncio.sleep(1000)  # the prerequisites are then older than the lag
    await cloud.set_quirks(readLag=1000)
    project.uris["ip"] = await cloud.create(f"{project.network}/elasticIps", "fresh", {})
    body = {"metadata": {"name": "web-1", **LOCATION}, "properties": project.server_properties()}
    response = await cloud.call("POST", f"{project.compute}/cloudServers", body, api_version="1.1")
    assert (response.status_code, response.json()["detail"]) == (400, "elasticIp not found")


@pytest.mark.parametrize(
    ("quirk", "members"), [("noUri", {"metadata", "status", "properties"}), ("noStatus", {"metadata", "properties"})]
)
async def test_the_response_to_a_create_may_be_incomplete(quirk: str, members: set[str]) -> None:
    cloud, project = await empty_project()
    await cloud.set_quirks(thinCreate=quirk)  # what the response lacks
    body = {"metadata": {"name": "disk", **LOCATION}, "properties": VOLUME}
    response = await cloud.call("POST", f"{project.storage}/blockStorages", body)
    assert (response.status_code, set(response.json())) == (201, members)
    assert ("uri" in response.json()["metadata"]) == (quirk != "noUri")


@pytest.mark.parametrize(("quirk", "status"), [("noBody", 201), ("204", 204)])
async def test_the_response_to_a_create_may_have_no_body(cloud: CloudClient, quirk: str, status: int) -> None:
    await cloud.set_quirks(thinCreate=quirk)
    response = await cloud.call("POST", "/projects", {"metadata": {"name": "demo"}})
    assert (response.status_code, response.content) == (status, b"")
    assert (await cloud.get("/projects"))["total"] == 1


@pytest.mark.parametrize(
    ("quirk", "while_deleting", "after_deletion"), [(None, 400, 404), (202, 202, 404), (400, 400, 400), (404, 404, 404)]
)
async def test_a_second_delete_follows_its_quirk(quirk: int | None, while_deleting: int, after_deletion: int) -> None:
    cloud, project = await project_with_prerequisites()
    await cloud.set_quirks(secondDelete=quirk)  # the status for a resource that is already being deleted
    assert (await cloud.call("DELETE", project["ip"])).status_code == 202  # the URI of its Elastic IP
    assert (await cloud.call("DELETE", project["ip"])).status_code == while_deleting
    await cloud.finish_transitions()  # waits until the deletion has finished
    assert (await cloud.call("DELETE", project["ip"])).status_code == after_deletion


async def test_linked_uris_may_use_another_letter_case() -> None:
    cloud, project = await project_with_server()
    await cloud.set_quirks(uriCasing=True)
    server = await cloud.get(project["server"])
    collections = [resource["uri"].split("/")[-2] for resource in server["properties"]["linkedResources"]]
    assert collections == ["securitygroups", "elasticIPs", "blockstorages"]
    assert (await cloud.get(server["properties"]["linkedResources"][1]["uri"]))["metadata"]["name"] == "public-ip"


async def test_paging_may_repeat_and_skip_items(cloud: CloudClient) -> None:
    await create_project(cloud)
    for number in range(4):
        await cloud.create("/projects", f"more-{number}", {}, has_location=False)
    await cloud.set_quirks(skipOnPaging=True, pageLimit=2)  # the last item of a page replaces the first of the next
    pages = [await cloud.get("/projects", offset=offset, limit=50) for offset in (0, 2, 4)]
    assert [page["total"] for page in pages] == [5, 5, 5]
    assert [names(page) for page in pages] == [["demo", "more-0"], ["more-0", "more-2"], ["more-2"]]


async def test_an_empty_list_may_be_404(cloud: CloudClient) -> None:
    assert (await cloud.get("/projects"))["values"] == []
    await cloud.set_quirks(emptyListIs404=True)
    assert (await cloud.call("GET", "/projects")).status_code == 404


async def test_a_kind_may_never_become_ready(cloud: CloudClient) -> None:
    await cloud.set_quirks(neverSettle="BlockStorage")  # resources of this kind never finish their creation
    project = await project_with_volumes(cloud, count=1)
    await asyncio.sleep(100)
    [disk] = (await cloud.get(f"{project.storage}/blockStorages"))["values"]
    assert disk["status"]["state"] == "InCreation"
    await cloud.set_quirks(neverSettle=None)
    assert (await cloud.get(disk["metadata"]["uri"]))["status"]["state"] == "NotUsed"


async def test_tags_and_names_may_be_refused(cloud: CloudClient) -> None:
    await cloud.set_quirks(rejectTags=True, strictNames=True)
    tagged = await cloud.call("POST", "/projects", {"metadata": {"name": "demo", "tags": ["demo-tag"]}})
    assert tagged.json()["errors"] == [{"field": "Tag", "message": "tags are not allowed"}]
    for name in ("abc", "-abcd", "abcd-", "ab.cd", "a" * 51):  # valid names have 4 to 50 characters
        assert (await cloud.call("POST", "/projects", {"metadata": {"name": name}})).status_code == 400
    for name in ("abcd", "a" * 50):
        assert (await cloud.call("POST", "/projects", {"metadata": {"name": name}})).status_code == 201


async def test_the_first_vpc_may_become_the_default_one(cloud: CloudClient) -> None:
    await cloud.set_quirks(firstVpcDefault=True)
    project = await create_project(cloud)
    vpcs = [await cloud.create(f"{project.network}/vpcs", name, {"default": False}) for name in ("vpc-x", "vpc-y")]
    assert [(await cloud.get(vpc))["properties"]["default"] for vpc in vpcs] == [True, False]


async def test_a_new_project_may_contain_a_preset_vpc(cloud: CloudClient) -> None:
    await cloud.set_quirks(projectPreset=True)
    project = await create_project(cloud)
    kinds = [row["kind"] for row in await cloud.resources()]
    assert kinds == ["Project", "VPC", "Subnet", "SecurityGroup", "SecurityRule", "SecurityRule"]
    assert (await cloud.call("DELETE", project.uri)).status_code == 400


async def test_a_deleted_security_rule_may_be_readable_for_a_while() -> None:
    cloud, project = await project_with_prerequisites()
    await cloud.set_quirks(deletedRuleLag=60)  # seconds for which a GET still returns the deleted rule
    rule = {"direction": "Egress", "protocol": "ANY", "target": {"kind": "Ip", "value": "0.0.0.0/0"}}
    uri = await cloud.create(f"{project['group']}/securityRules", "egress", rule, has_location=False)
    await cloud.call("DELETE", uri)
    await cloud.finish_transitions()
    assert (await cloud.get(uri))["status"]["state"] == "Deleted"
    assert names(await cloud.get(f"{project['group']}/securityRules")) == []
    await asyncio.sleep(60)
    assert (await cloud.call("GET", uri)).status_code == 404


@pytest.mark.parametrize(
    "body", ["{", "[1]", '"text"', '{"metadata": 1}', '{"metadata": {"name": "\\ud800"}}', "[" * 100_000]
)
async def test_a_malformed_body_is_refused(cloud: CloudClient, body: str) -> None:
    response = await cloud.client.post("/projects", content=body)
    assert response.status_code == 400
    assert response.json()["errors"]
