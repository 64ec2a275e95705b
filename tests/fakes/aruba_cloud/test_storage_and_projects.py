"""Volumes, snapshots and projects (aruba-api.md §8.1, §8.8, §13)."""

from __future__ import annotations

from typing import Any

import pytest

from tests.fakes.aruba_cloud.harness import (
    BOOT_VOLUME,
    LOCATION,
    VOLUME,
    CloudClient,
    empty_project,
    project_with_prerequisites,
    project_with_server,
)


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"sizeGb": None}, "SizeGb"),
        ({"sizeGb": 0}, "SizeGb"),
        ({"sizeGb": "50"}, "SizeGb"),
        ({"billingPeriod": "Hourly"}, "BillingPeriod"),
        ({"dataCenter": "ITBG-7"}, "DataCenter"),
        ({"type": "Floppy"}, "Type"),
        ({"bootable": True, "image": "BEOS"}, "Image"),
        ({"image": "LU24-001"}, "Image"),  # only a bootable volume has an image
    ],
)
async def test_a_volume_with_an_invalid_property_is_refused(changes: Any, field: str) -> None:
    cloud, project = await empty_project()
    body = {"metadata": {"name": "disk", **LOCATION}, "properties": VOLUME | changes}
    response = await cloud.call("POST", f"{project.storage}/blockStorages", body)  # `storage` is a path prefix
    assert response.status_code == 400
    assert [error["field"] for error in response.json()["errors"]] == [field]


async def test_an_update_can_grow_a_volume_but_not_change_its_type_zone_or_image() -> None:
    cloud, project = await project_with_prerequisites()  # what a server needs; project["data"] is a volume's URI

    async def put(**properties: Any) -> Any:
        await cloud.finish_transitions()  # waits until states such as Updating have ended
        return await cloud.call("PUT", project["data"], {"metadata": {"name": "data"}, "properties": properties})

    assert (await put(sizeGb=40)).json()["errors"] == [{"field": "Size", "message": "invalid"}]
    assert (await put(type="Performance")).json()["errors"][0]["message"] == "type cannot be modified"
    assert (await put(dataCenter="ITBG-2")).json()["errors"][0]["message"] == "dataCenter cannot be modified"
    response = await put(sizeGb=80, billingPeriod="Month", bootable=True, image="LU24-001")  # the last two are ignored
    assert (response.status_code, response.json()["status"]["state"]) == (202, "Updating")
    again = await cloud.call("PUT", project["data"], {"metadata": {"name": "data"}, "properties": {}})
    assert again.json()["errors"] == [{"fieldName": "Status", "errorMessage": "Invalid status"}]
    await cloud.finish_transitions()
    resource = await cloud.get(project["data"])
    assert resource["status"]["state"] == "NotUsed"
    wanted = {"sizeGb": 80, "billingPeriod": "Month", "dataCenter": "ITBG-1", "type": "Standard", "bootable": False}
    assert resource["properties"] == wanted | {"image": None, "linkedResources": []}


async def test_an_attached_volume_returns_to_the_state_used_after_a_resize() -> None:
    cloud, project = await project_with_server()
    await cloud.call("PUT", project["boot"], {"metadata": {"name": "boot"}, "properties": {"sizeGb": 60}})
    await cloud.finish_transitions()
    assert (await cloud.get(project["boot"]))["status"]["state"] == "Used"


async def test_a_snapshot_blocks_the_deletion_of_its_volume() -> None:
    cloud, project = await project_with_prerequisites()
    properties = {"billingPeriod": "Hour", "volume": project.ref("data")}
    snapshot = await cloud.create(f"{project.storage}/snapshots", "snap", properties)
    resource = (await cloud.get(snapshot))["properties"]
    assert (resource["sizeGb"], resource["volume"]) == (50, {"uri": project["data"], "name": "data"})
    refused = await cloud.call("DELETE", project["data"])
    assert refused.json()["detail"] == "volume can't be deleted due to the presence of snapshots"
    copy = await cloud.create(f"{project.storage}/blockStorages", "copy", BOOT_VOLUME | {"snapshot": {"uri": snapshot}})
    assert (await cloud.get(copy))["status"]["state"] == "NotUsed"
    assert (await cloud.call("DELETE", snapshot)).status_code == 202
    await cloud.finish_transitions()
    assert (await cloud.call("DELETE", project["data"])).status_code == 202


async def test_a_project_has_no_status_and_is_created_changed_and_deleted_at_once(cloud: CloudClient) -> None:
    body = {"metadata": {"name": "demo", "tags": ["demo-tag"]}, "properties": {"description": "text"}}
    response = await cloud.call("POST", "/projects", body)
    resource = response.json()
    assert response.status_code == 201
    assert set(resource) == {"metadata", "properties"}
    assert set(resource["metadata"]) == {"id", "name", "tags", "createdBy", "creationDate", "ownerId"}
    assert resource["metadata"]["creationDate"] == "2026-07-01T08:00:00.000000Z"
    folder = {"folderId": "5f0000000000000000000001"}  # the cloud chooses it
    assert resource["properties"] == {"description": "text", "default": False, "resourcesNumber": 0, **folder}
    uri = f"/projects/{resource['metadata']['id']}"
    await cloud.call("PUT", uri, {"metadata": {"name": "new"}, "properties": {"default": True}})
    changed = await cloud.get(uri)
    assert (changed["metadata"]["name"], changed["metadata"]["tags"]) == ("new", None)
    assert (changed["properties"]["default"], changed["properties"]["description"]) == (True, None)
    assert (await cloud.call("DELETE", uri)).status_code == 204
    assert (await cloud.call("GET", uri)).status_code == 404


async def test_a_project_cannot_be_deleted_while_it_has_resources() -> None:
    cloud, project = await empty_project()
    disk = await cloud.create(f"{project.storage}/blockStorages", "disk", VOLUME)
    assert (await cloud.get(project.uri))["properties"]["resourcesNumber"] == 1
    [row] = (await cloud.get(f"{project.uri}/resources"))["values"]
    assert (row["metadata"]["name"], row["status"]["state"]) == ("disk", "NotUsed")
    assert row["properties"] == {"linkedResources": [], "billingPlan": {"billingPeriod": "Hour"}}
    assert (await cloud.get("/projects/resources"))["total"] == 1
    await cloud.call("DELETE", disk)
    refused = await cloud.call("DELETE", project.uri)
    assert refused.json()["detail"] == "project can't be deleted due to the presence of resources"
    assert "errors" not in refused.json()
    await cloud.finish_transitions()
    assert (await cloud.call("DELETE", project.uri)).status_code == 204


async def test_deleted_resources_are_returned_only_with_a_query_parameter() -> None:
    cloud, project = await project_with_prerequisites()
    for name, flag in (("data", "includeDeleted"), ("ip", "ignoreDeletedStatus")):
        await cloud.call("DELETE", project[name])
        await cloud.finish_transitions()
        gone = await cloud.call("GET", project[name])
        assert (gone.status_code, gone.json()["title"]) == (404, "Not Found")
        assert len(gone.json()["traceId"]) == 55  # the length of a W3C traceparent
        assert (await cloud.get(project[name], **{flag: "true"}))["status"]["state"] == "Deleted"
