from __future__ import annotations

import asyncio

import pytest
from starlette.responses import JSONResponse, Response

from hooks.common.kube_types.objects import FencedObject
from hooks.common.kube_types.results import KubeFailure, Patched, Stale, StatusCause
from tests.unit.kube.server import PATH, PREFIX, World, status, vpc


async def annotate(world, annotations=None, labels=None, uid="u-1", version="41", **more):
    target = FencedObject("vpcs", "team-blue", "net-a", uid, version)
    return await world.kube.patch_metadata(
        target, annotations or {}, labels or {}, more.get("deadline") or world.deadline()
    )


async def test_a_patch_sends_uid_and_version_and_returns_the_live_object():
    world = World()
    world.api.put(PATH, {**vpc(annotations={"a": "old", "b": "x"}), "spec": {"tenant": "fresh"}})
    answer = await annotate(world, {"a": "new", "b": None}, {"owner": "o"})
    assert isinstance(answer, Patched)
    assert answer.raw["spec"] == {"tenant": "fresh"}
    assert answer.raw["metadata"]["annotations"] == {"a": "new"}
    method, path, query, body, media = world.api.requests[0]
    assert (method, path, media) == ("PATCH", PATH, "application/merge-patch+json")
    assert query == {"fieldManager": "aruba-cloud-operator"}
    assert body == {
        "metadata": {
            "uid": "u-1",
            "resourceVersion": "41",
            "annotations": {"a": "new", "b": None},
            "labels": {"owner": "o"},
        }
    }


async def replace_finalizers(world, finalizers, version="41"):
    target = FencedObject("vpcs", "team-blue", "net-a", "u-1", version)
    return await world.kube.set_finalizers(target, finalizers, world.deadline())


async def test_finalizers_are_replaced_with_the_same_preconditions():
    world = World()
    world.api.put(PATH, vpc())
    assert isinstance(await replace_finalizers(world, ["metacontroller.io/x"]), Patched)
    assert world.api.requests[0][3] == {
        "metadata": {"uid": "u-1", "resourceVersion": "41", "finalizers": ["metacontroller.io/x"]}
    }
    assert isinstance(await replace_finalizers(world, [], version="40"), Stale)


async def test_a_namespace_is_read_from_the_core_group():
    world = World()
    raw = {"kind": "Namespace", "metadata": {"name": "team-blue", "annotations": {"a": "b"}}}
    world.api.put("/api/v1/namespaces/team-blue", raw)
    assert await world.kube.get_namespace("team-blue", world.deadline()) == raw
    assert await world.kube.get_namespace("team-red", world.deadline()) is None
    asked = len(world.api.requests)
    for impossible in ("../secrets", "a" * 254):
        assert await world.kube.get_namespace(impossible, world.deadline()) is None
    assert len(world.api.requests) == asked
    assert [request[1] for request in world.api.requests] == [
        "/api/v1/namespaces/team-blue",
        "/api/v1/namespaces/team-red",
    ]


@pytest.mark.parametrize(
    ("metadata", "expected"), [({}, False), ({"deletionTimestamp": "2026-07-01T08:00:00Z"}, True), (None, True)]
)
async def test_a_crd_that_is_deleted_or_missing_counts_as_deleting(metadata, expected):
    world = World()
    path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/vpcs.arubacloud.com"
    if metadata is not None:
        world.api.put(path, {"metadata": {"name": "vpcs.arubacloud.com", **metadata}})
    assert await world.kube.is_crd_deleting("vpcs", world.deadline()) is expected


async def test_without_a_selector_all_objects_are_listed():
    world = World()
    world.api.answers = [JSONResponse({"kind": "List", "metadata": {}, "items": [vpc()]})]
    assert await world.kube.list_objects("vpcs", "", world.deadline()) == [vpc()]
    assert world.api.requests[0][2] == {"limit": "100"}


async def test_a_patch_contains_only_the_given_fields():
    world = World()
    world.api.put(PATH, vpc())
    await annotate(world, {"a": "1"})
    assert set(world.api.requests[0][3]["metadata"]) == {"uid", "resourceVersion", "annotations"}


@pytest.mark.parametrize("change", [{"version": "40"}, {"uid": "u-0"}])
async def test_a_patch_based_on_an_old_version_is_stale(change):
    world = World()
    world.api.put(PATH, vpc())
    assert isinstance(await annotate(world, {"a": "1"}, **change), Stale)
    assert "annotations" not in world.api.objects[PATH]["metadata"]


async def test_a_patch_of_a_missing_object_is_stale():
    assert isinstance(await annotate(World(), {"a": "1"}), Stale)


async def test_another_422_is_a_failure_with_the_servers_message():
    world = World()
    causes = [{"field": "metadata.annotations", "message": "Too long"}]
    world.api.answers = [status(422, "Invalid", "metadata.annotations: Too long", causes=causes)]
    answer = await annotate(world, {"a": "1"})
    expected = failure(422, "metadata.annotations: Too long", "Invalid", permanent=True)
    assert answer == expected._replace(causes=(StatusCause("", "metadata.annotations", "Too long"),))


def failure(code, text, reason="", **fields):
    """Without a `reason`, the response is no Status, and so has no message."""
    whole = f"the Kubernetes API answered {code}: {text}"
    return KubeFailure(whole, code=code, reason=reason, server_message=text if reason else "", **fields)


REFUSALS = [
    (lambda: status(403, "Forbidden", "no vpcs"), failure(403, "no vpcs", "Forbidden", permanent=True)),
    (lambda: status(401, "Unauthorized", "Unauthorized"), failure(401, "Unauthorized", "Unauthorized")),
    (lambda: Response("slow", 429, headers={"Retry-After": "7"}), failure(429, "Too Many Requests", retry_after=7.0)),
    (lambda: Response("<html>", 503, headers={"Retry-After": "soon"}), failure(503, "Service Unavailable")),
    (lambda: status(404, "NotFound", "no such kind"), failure(404, "no such kind", "NotFound")),
    (lambda: Response("404 page not found", 404), failure(404, "Not Found")),
    (lambda: JSONResponse([1], 500), failure(500, "Internal Server Error")),
]


@pytest.mark.parametrize(("answer", "expected"), REFUSALS)
async def test_every_other_error_response_is_a_failure(answer, expected):
    world = World()
    calls = (
        lambda: annotate(world, {"a": "1"}),
        lambda: world.kube.get_object("vpcs", "team-blue", "net-a", world.deadline()),
        lambda: world.kube.list_objects("vpcs", "a=b", world.deadline()),
        lambda: world.kube.delete("vpcs", "team-blue", "net-a", "u-1", world.deadline()),
        lambda: world.kube.get_namespace("team-blue", world.deadline()),
        lambda: world.kube.is_crd_deleting("vpcs", world.deadline()),
        lambda: replace_finalizers(world, []),
    )
    for ask in calls:
        world.api.answers = [answer()]
        assert await ask() == expected


async def test_a_200_without_an_object_is_a_failure():
    world = World()
    world.api.answers = [Response("", 200), Response("hello", 200), JSONResponse({"kind": "List"})]
    assert isinstance(await annotate(world, {"a": "1"}), KubeFailure)
    assert isinstance(await world.kube.get_object("vpcs", "team-blue", "net-a", world.deadline()), KubeFailure)
    assert isinstance(await world.kube.list_objects("vpcs", "a=b", world.deadline()), KubeFailure)


async def test_the_servers_message_becomes_one_line_of_limited_length():
    world = World()
    world.api.answers = [status(400, "BadRequest", "a\n\x1b[31mfake\x00" + "é" * 5000)]
    answer = await annotate(world, {"a": "1"})
    assert answer.text.startswith("the Kubernetes API answered 400: a fake é")
    assert len(answer.text.encode()) <= 1024
    assert answer.text.endswith("...")


async def test_get_returns_the_object_or_none():
    world = World()
    world.api.put(PATH, vpc())
    assert await world.kube.get_object("vpcs", "team-blue", "net-a", world.deadline()) == vpc()
    assert await world.kube.get_object("vpcs", "team-blue", "other", world.deadline()) is None


async def test_a_list_reads_all_pages_of_all_namespaces():
    world = World()
    world.api.page = 2
    for n in range(5):
        world.api.put(f"{PREFIX}/namespaces/n/vpcs/{n}", vpc(name=str(n)))
    found = await world.kube.list_objects("vpcs", "arubacloud.com/uses-u-1", world.deadline())
    assert [item["metadata"]["name"] for item in found] == list("01234")
    assert [path for _, path, *_ in world.api.requests] == [f"{PREFIX}/vpcs"] * 3
    queries = [query for _, _, query, *_ in world.api.requests]
    assert {query["labelSelector"] for query in queries} == {"arubacloud.com/uses-u-1"}
    assert [query.get("continue") for query in queries] == [None, "2", "4"]


async def test_a_list_that_fails_on_a_later_page_is_a_failure():
    world = World()
    first = JSONResponse({"items": [vpc()], "metadata": {"continue": "t"}})
    world.api.answers = [first, status(410, "Expired", "the list is too old")]
    answer = await world.kube.list_objects("vpcs", "a=b", world.deadline())
    assert answer == failure(410, "the list is too old", "Expired")


async def test_the_wait_for_a_small_page_ends_at_the_deadline():
    world = World()

    async def silence():
        await asyncio.sleep(3600)

    large = {"items": [vpc(annotations={"a": "x" * 10**5})], "metadata": {"continue": "t"}}
    world.api.answers = [JSONResponse(large), silence, JSONResponse(large)]
    slow = asyncio.ensure_future(world.kube.list_objects("vpcs", "", world.deadline(20)))
    await asyncio.sleep(1)
    assert isinstance(await world.kube.list_objects("vpcs", "a=b", world.deadline(0.2)), KubeFailure)
    assert (len(world.api.requests), slow.done()) == (3, False)
    await slow


async def test_delete_sends_the_uid_as_a_precondition():
    world = World()
    world.api.put(PATH, vpc())
    assert isinstance(await world.kube.delete("vpcs", "team-blue", "net-a", "u-0", world.deadline()), Stale)
    assert PATH in world.api.objects
    assert await world.kube.delete("vpcs", "team-blue", "net-a", "u-1", world.deadline()) is None
    assert PATH not in world.api.objects
    assert await world.kube.delete("vpcs", "team-blue", "net-a", "u-1", world.deadline()) is None


async def test_a_missing_response_is_a_failure_at_the_deadline():
    world = World()

    async def silence():
        await asyncio.sleep(3600)

    world.api.answers = [silence]
    answer = await annotate(world, {"a": "1"}, deadline=world.deadline(3))
    assert answer == KubeFailure("the Kubernetes API did not answer within 3 s")
    assert world.clock.monotonic() == pytest.approx(3, abs=0.1)


async def test_nothing_is_sent_after_the_deadline():
    world = World()
    assert isinstance(await annotate(world, {"a": "1"}, deadline=world.deadline(-1)), KubeFailure)
    assert not world.api.requests


async def test_an_unreachable_server_is_a_failure():
    world = World()
    world.net.cut("kube")
    failure = KubeFailure("the Kubernetes API could not be reached: nobody listens at kube")
    assert await annotate(world, {"a": "1"}) == failure


@pytest.mark.parametrize("name", ["..", "a/../../secrets", "a%2Fb", "a?x=1", "a#", "", "A B"])
async def test_an_invalid_name_cannot_lead_to_another_path(name):
    world = World()
    world.api.put(PATH, vpc())
    assert isinstance(await world.kube.get_object("vpcs", "team-blue", name, world.deadline()), KubeFailure)
    assert not name or isinstance(await world.kube.get_object("vpcs", name, "net-a", world.deadline()), KubeFailure)
    assert isinstance(await world.kube.delete("vpcs", "team-blue", name, "u-1", world.deadline()), KubeFailure)
    assert not world.api.requests


async def test_calls_are_reported_to_the_observer():
    world = World()
    world.api.put(PATH, vpc())
    await annotate(world, {"a": "1"})
    world.net.cut("kube")
    await world.kube.get_object("vpcs", "team-blue", "net-a", world.deadline())
    assert [item[:3] for item in world.seen] == [("PATCH", "vpcs", 200), ("GET", "vpcs", 0)]
