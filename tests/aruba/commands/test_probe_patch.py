"""`probe --billable` reports what a PATCH does to the tags and the flavor of a server, and leaves nothing behind."""

from __future__ import annotations

import json

import pytest

from hooks.common.http import Response
from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.support.probing import ProbedCloud, cloud_with_quirks


def finding(cloud: ProbedCloud, key: str) -> tuple[str, str, list[str]]:
    entry = json.loads(cloud.report.read_text())["assumptions"][key]
    return entry["verdict"], entry["seen"], entry["notes"]


@pytest.mark.parametrize(
    ("quirks", "exit_code", "expected"),
    [
        ({}, 0, ("confirmed", "", ["the API cannot show a restart, or the memory that the server sees"])),
        ({"serverResize": "ignored"}, 1, ("contradicted", "the request was ignored", [])),
        ({"serverResize": "refused"}, 1, ("contradicted", "refused with HTTP 400", [])),
        ({"trialAccount": True}, 0, ("not tried", "", ["this account may not use CSO1A4"])),
    ],
    ids=["resized", "ignored", "refused", "trial-account"],
)
async def test_the_outcome_of_a_resize_in_place_is_reported(tmp_path, quirks, exit_code, expected):
    cloud = await cloud_with_quirks(tmp_path, quirks)
    assert await cloud.probe("--billable") == exit_code
    assert finding(cloud, "patch-resize") == expected
    assert finding(cloud, "patch-tags") == ("confirmed", "", [])
    assert cloud.assumptions_with("contradicted").keys() <= {"patch-resize"}
    assert await cloud.resources() == []

    retag, resize = (write for write in cloud.writes if write.method == "PATCH")
    assert json.loads(retag.content).keys() == {"metadata"}
    assert json.loads(retag.content)["metadata"]["location"] == {"value": "ITBG-Bergamo"}
    assert json.loads(resize.content)["properties"] == {"variant": "CSO1A4"}
    next_write = cloud.writes[cloud.writes.index(resize) + 1]
    assert (next_write.method, next_write.url.path) == ("DELETE", resize.url.path)


@pytest.mark.parametrize(("status", "seen"), [(202, "the request was ignored"), (403, "HTTP 403")])
async def test_a_patch_without_effect_on_the_tags_is_reported(tmp_path, status, seen):
    class CloudWithoutPatch(ProbedCloud):
        async def handle_async_request(self, request):
            if request.method == "PATCH":
                return Response(status, request=request)
            return await super().handle_async_request(request)

    cloud = CloudWithoutPatch(tmp_path)
    assert await cloud.probe("--billable") == 1
    assert finding(cloud, "patch-tags") == ("contradicted", seen, [])
    assert await cloud.resources() == []


async def test_a_server_that_fails_in_the_resize_is_deleted_and_the_checks_for_data_loss_are_reported(tmp_path):
    class CloudWithFailingResize(ProbedCloud):
        async def handle_async_request(self, request):
            if request.method != "PATCH" or b"variant" not in request.content:
                return await super().handle_async_request(request)
            server_id = request.url.path.rpartition("/")[2]
            await self.http.post(f"{ADMIN_PATH}/resources/{server_id}", json={"state": "Failed"})
            return Response(202, request=request)

    cloud = CloudWithFailingResize(tmp_path)
    assert await cloud.probe("--billable") == 2
    assert cloud.assumptions_with("contradicted") == {"patch-resize": "the server failed or disappeared"}
    assert {"volumes-stay", "boot-reuse", "backup-stays"} <= cloud.assumptions_with("confirmed").keys()
    assert await cloud.resources() == []
