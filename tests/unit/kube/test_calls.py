"""The client for the operator's own kinds: its requests, their preconditions, and how it reports failures."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import JSONResponse, Response

from hooks.common.kube_types.objects import FencedObject
from hooks.common.kube_types.results import KubeFailure, Stale, StatusCause
from tests.support.failures import raised_failure
from tests.support.time import within
from tests.unit.kube.server import PREFIX, VPC_PATH, KubeClientHarness, never_respond, status, vpc


async def annotate(harness, annotations=None, labels=None, uid="u-1", version="41"):
    target = FencedObject("vpcs", "team-blue", "net-a", uid, version)  # UID and version are preconditions
    return await harness.kube.patch_metadata(target, annotations or {}, labels or {})


@pytest.fixture
def harness():  # `harness.kube` is the client under test, and `harness.api` its fake server
    return KubeClientHarness()


async def test_a_patch_sends_uid_and_version_and_returns_the_live_object(harness):
    harness.api.put(VPC_PATH, {**vpc(annotations={"a": "old", "b": "x"}), "spec": {"tenant": "fresh"}})
    result = await annotate(harness, {"a": "new", "b": None}, {"owner": "o"})
    assert isinstance(result, dict)
    assert result["spec"] == {"tenant": "fresh"}
    assert result["metadata"]["annotations"] == {"a": "new"}
    method, path, query, body, content_type = harness.api.requests[0]
    assert (method, path, content_type) == ("PATCH", VPC_PATH, "application/merge-patch+json")
    assert query == {"fieldManager": "aruba-cloud-operator"}
    assert body == {
        "metadata": {
            "uid": "u-1",
            "resourceVersion": "41",
            "annotations": {"a": "new", "b": None},
            "labels": {"owner": "o"},
        }
    }


async def replace_finalizers(harness, finalizers, version="41"):
    target = FencedObject("vpcs", "team-blue", "net-a", "u-1", version)
    return await harness.kube.set_finalizers(target, finalizers)


async def test_finalizers_are_replaced_with_uid_and_version_as_preconditions(harness):
    harness.api.put(VPC_PATH, vpc())
    assert isinstance(await replace_finalizers(harness, ["metacontroller.io/x"]), dict)
    assert harness.api.requests[0].body == {
        "metadata": {"uid": "u-1", "resourceVersion": "41", "finalizers": ["metacontroller.io/x"]}
    }
    assert isinstance(await replace_finalizers(harness, [], version="40"), Stale)  # the object has version 41


async def test_a_namespace_is_read_from_the_core_group(harness):
    raw = {"kind": "Namespace", "metadata": {"name": "team-blue", "annotations": {"a": "b"}}}
    harness.api.put("/api/v1/namespaces/team-blue", raw)
    assert await harness.kube.get_namespace("team-blue") == raw
    assert await harness.kube.get_namespace("team-red") is None
    requests_before = len(harness.api.requests)
    for invalid_name in ("../secrets", "a" * 254):
        assert await harness.kube.get_namespace(invalid_name) is None
    assert len(harness.api.requests) == requests_before
    assert [request.path for request in harness.api.requests] == [
        "/api/v1/namespaces/team-blue",
        "/api/v1/namespaces/team-red",
    ]


@pytest.mark.parametrize(
    ("metadata", "expected"), [({}, False), ({"deletionTimestamp": "2026-07-01T08:00:00Z"}, True), (None, True)]
)
async def test_a_crd_that_is_deleted_or_missing_counts_as_deleting(harness, metadata, expected):
    path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/vpcs.arubacloud.com"
    if metadata is not None:
        harness.api.put(path, {"metadata": {"name": "vpcs.arubacloud.com", **metadata}})
    assert await harness.kube.is_crd_deleting("vpcs") is expected


async def test_without_a_selector_all_objects_are_listed(harness):
    harness.api.responses = [JSONResponse({"kind": "List", "metadata": {}, "items": [vpc()]})]  # the next response
    assert await harness.kube.list_objects("vpcs", "") == [vpc()]
    assert harness.api.requests[0].query == {"limit": "100"}


async def test_a_patch_contains_only_the_given_fields(harness):
    harness.api.put(VPC_PATH, vpc())
    await annotate(harness, {"a": "1"})
    assert set(harness.api.requests[0].body["metadata"]) == {"uid", "resourceVersion", "annotations"}


@pytest.mark.parametrize("change", [{"version": "40"}, {"uid": "u-0"}])
async def test_a_patch_based_on_an_old_version_is_stale(harness, change):
    harness.api.put(VPC_PATH, vpc())
    assert isinstance(await annotate(harness, {"a": "1"}, **change), Stale)
    assert "annotations" not in harness.api.objects[VPC_PATH]["metadata"]


async def test_a_patch_of_a_missing_object_is_stale():
    assert isinstance(await annotate(KubeClientHarness(), {"a": "1"}), Stale)


async def test_a_422_that_is_not_about_the_uid_is_a_failure_with_the_servers_message(harness):
    causes = [{"field": "metadata.annotations", "message": "Too long"}]
    harness.api.responses = [status(422, "Invalid", "metadata.annotations: Too long", causes=causes)]
    result = await raised_failure(annotate(harness, {"a": "1"}))
    expected = failure(422, "metadata.annotations: Too long", "Invalid", permanent=True)
    assert result == expected._replace(causes=(StatusCause("", "metadata.annotations", "Too long"),))


def failure(code, text, reason="", **fields):
    """Returns the expected failure. Without a `reason`, the response was no Status object and had no message."""
    whole = f"the Kubernetes API answered {code}: {text}"
    return KubeFailure(whole, code=code, reason=reason, server_message=text if reason else "", **fields)


REFUSALS = [  # `permanent` means that the server will refuse the same call again
    (lambda: status(403, "Forbidden", "no vpcs"), failure(403, "no vpcs", "Forbidden", permanent=True)),
    (lambda: status(401, "Unauthorized", "Unauthorized"), failure(401, "Unauthorized", "Unauthorized")),
    (lambda: Response("slow", 429, headers={"Retry-After": "7"}), failure(429, "Too Many Requests", retry_after=7.0)),
    (lambda: Response("<html>", 503, headers={"Retry-After": "soon"}), failure(503, "Service Unavailable")),
    (lambda: status(404, "NotFound", "no such kind"), failure(404, "no such kind", "NotFound")),
    (lambda: Response("404 page not found", 404), failure(404, "Not Found")),
    (lambda: JSONResponse([1], 500), failure(500, "Internal Server Error")),
]


@pytest.mark.parametrize(("make_response", "expected"), REFUSALS)
async def test_an_error_is_a_failure_unless_the_object_is_stale_or_missing(harness, make_response, expected):
    calls = (
        lambda: annotate(harness, {"a": "1"}),
        lambda: harness.kube.get_object("vpcs", "team-blue", "net-a"),
        lambda: harness.kube.list_objects("vpcs", "a=b"),
        lambda: harness.kube.delete("vpcs", "team-blue", "net-a", "u-1"),
        lambda: harness.kube.get_namespace("team-blue"),
        lambda: harness.kube.is_crd_deleting("vpcs"),
        lambda: replace_finalizers(harness, []),
    )
    for call in calls:
        harness.api.responses = [make_response()]
        assert await raised_failure(call()) == expected


async def test_a_200_without_an_object_is_a_failure(harness):
    harness.api.responses = [Response("", 200), Response("hello", 200), JSONResponse({"kind": "List"})]
    await raised_failure(annotate(harness, {"a": "1"}))
    await raised_failure(harness.kube.get_object("vpcs", "team-blue", "net-a"))
    await raised_failure(harness.kube.list_objects("vpcs", "a=b"))


async def test_the_servers_message_becomes_one_line_of_limited_length(harness):
    harness.api.responses = [status(400, "BadRequest", "a\n\x1b[31mfake\x00" + "é" * 5000)]
    result = await raised_failure(annotate(harness, {"a": "1"}))
    assert result.text.startswith("the Kubernetes API answered 400: a fake é")
    assert len(result.text.encode()) <= 1024
    assert result.text.endswith("...")


async def test_a_list_reads_all_pages_of_all_namespaces(harness):
    harness.api.page = 2  # objects in each page
    for n in range(5):
        harness.api.put(f"{PREFIX}/namespaces/n/vpcs/{n}", vpc(name=str(n)))
    found = await harness.kube.list_objects("vpcs", "arubacloud.com/uses-u-1")
    assert [item["metadata"]["name"] for item in found] == list("01234")
    assert [request.path for request in harness.api.requests] == [f"{PREFIX}/vpcs"] * 3
    queries = [request.query for request in harness.api.requests]
    assert {query["labelSelector"] for query in queries} == {"arubacloud.com/uses-u-1"}
    assert [query.get("continue") for query in queries] == [None, "2", "4"]


async def test_a_list_that_fails_on_a_later_page_is_a_failure(harness):
    first = JSONResponse({"items": [vpc()], "metadata": {"continue": "t"}})
    harness.api.responses = [first, status(410, "Expired", "the list is too old")]
    result = await raised_failure(harness.kube.list_objects("vpcs", "a=b"))
    assert result == failure(410, "the list is too old", "Expired")


async def test_the_wait_for_a_small_page_ends_at_the_deadline(harness):
    # A page that is too large is read again in small pages, and only one such request runs at a time.
    large = {"items": [vpc(annotations={"a": "x" * 10**5})], "metadata": {"continue": "t"}}
    harness.api.responses = [JSONResponse(large), never_respond, JSONResponse(large)]
    slow = asyncio.ensure_future(raised_failure(within(20, harness.kube.list_objects("vpcs", ""))))
    await asyncio.sleep(1)
    await raised_failure(within(0.2, harness.kube.list_objects("vpcs", "a=b")))
    assert (len(harness.api.requests), slow.done()) == (3, False)
    await slow


async def test_delete_sends_the_uid_as_a_precondition(harness):
    harness.api.put(VPC_PATH, vpc())
    assert isinstance(await harness.kube.delete("vpcs", "team-blue", "net-a", "u-0"), Stale)
    assert VPC_PATH in harness.api.objects
    assert await harness.kube.delete("vpcs", "team-blue", "net-a", "u-1") is None
    assert VPC_PATH not in harness.api.objects
    assert await harness.kube.delete("vpcs", "team-blue", "net-a", "u-1") is None


async def test_a_missing_response_is_a_failure_at_the_deadline(harness):
    harness.api.responses = [never_respond]
    result = await raised_failure(within(3, annotate(harness, {"a": "1"})))
    assert result == KubeFailure("the Kubernetes API did not answer within 3 s")
    assert harness.clock.monotonic() == pytest.approx(3, abs=0.1)


async def test_nothing_is_sent_after_the_deadline(harness):
    await raised_failure(within(-1, annotate(harness, {"a": "1"})))
    assert not harness.api.requests


async def test_an_unreachable_server_is_a_failure(harness):
    harness.net.cut("kube")  # the host refuses all requests from now on
    failure = KubeFailure("the Kubernetes API could not be reached: nobody listens at kube")
    assert await raised_failure(annotate(harness, {"a": "1"})) == failure


@pytest.mark.parametrize("name", ["..", "a/../../secrets", "a%2Fb", "a?x=1", "a#", "", "A B"])
async def test_an_invalid_name_cannot_lead_to_another_path(harness, name):
    harness.api.put(VPC_PATH, vpc())
    await raised_failure(harness.kube.get_object("vpcs", "team-blue", name))
    if name:
        await raised_failure(harness.kube.get_object("vpcs", name, "net-a"))
    await raised_failure(harness.kube.delete("vpcs", "team-blue", name, "u-1"))
    assert not harness.api.requests


async def test_verb_resource_and_status_of_each_request_are_reported_to_a_callback(harness):
    harness.api.put(VPC_PATH, vpc())
    await annotate(harness, {"a": "1"})
    harness.net.cut("kube")
    await raised_failure(harness.kube.get_object("vpcs", "team-blue", "net-a"))
    observed = [(verb, resource, code) for verb, resource, code, _seconds in harness.observed]
    assert observed == [("PATCH", "vpcs", 200), ("GET", "vpcs", 0)]  # 0 means no response
