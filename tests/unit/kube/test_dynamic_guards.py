"""`KubeClient`: dry runs, impersonation, and reads that must be complete and current or else fail."""

import asyncio
import json

import pytest

from hooks.common.http import AsyncBaseTransport, AsyncClient, ConnectError, Response
from hooks.common.http.responses import MemoryAllowance
from hooks.common.kube_types.api_resources import ApiResource
from hooks.kube import KubeClient
from hooks.kube.discovery import CACHE_TTL
from tests.support.failures import raised_failure
from tests.support.time import LoopClock

PODS = ApiResource("", "v1", "Pod", "pods", True)


class ScriptedServer(AsyncBaseTransport):
    """Gives these responses to `kube`. A number is an error, a dict is a body, and None is a failed connection."""

    def __init__(self, *responses):
        self.responses = list(responses)
        self.requests = []
        self.kube = KubeClient(AsyncClient(transport=self, base_url="http://kube.test"), LoopClock(), "test")

    async def handle_async_request(self, request):
        self.requests.append(request)
        response = self.responses.pop(0)
        if response is None:
            raise ConnectError("no connection")
        if isinstance(response, int):
            return Response(response, json={"message": "injected failure", "items": []})
        return Response(200, json=response)

    def sent(self, parameter):
        """Returns the value of a query parameter in each request."""
        return [request.url.params.get(parameter) for request in self.requests]


def item(name="a", **metadata):
    return {"metadata": {"name": name, "uid": name, "resourceVersion": "1", **metadata}}


def page(*items, token=""):
    return {"items": items, "metadata": {"continue": token}}


@pytest.mark.parametrize("method", ["try_apply", "try_create", "try_replace", "try_set", "try_patch"])
async def test_a_trial_write_is_a_dry_run(method):
    server = ScriptedServer(item())
    change = [{"spec": {}}] if method == "try_patch" else []
    await getattr(server.kube, method)(PODS, item(), *change)
    assert server.sent("dryRun") == ["All"]


async def test_a_deletion_can_be_a_dry_run_or_keep_the_dependents():
    server = ScriptedServer({}, {}, {})
    await server.kube.try_delete(PODS, item())
    await server.kube.delete(PODS, item(), orphan=True)
    await server.kube.delete(PODS, item())
    trial, orphaning, default = (json.loads(request.content) for request in server.requests)
    assert trial["dryRun"] == ["All"]
    assert orphaning["propagationPolicy"] == "Orphan"
    assert default["propagationPolicy"] == "Background"


@pytest.mark.parametrize("method", ["create", "replace", "try_replace"])
async def test_a_write_refuses_unknown_fields_and_a_response_without_an_object(method):
    server = ScriptedServer({})
    await raised_failure(getattr(server.kube, method)(PODS, item()))
    assert server.sent("fieldValidation") == ["Strict"]


@pytest.mark.parametrize("name", ["", ".", "..", "a/status"])
async def test_a_deletion_with_an_invalid_name_is_not_sent(name):
    server = ScriptedServer()
    await raised_failure(server.kube.delete(PODS, item(name)))


async def test_impersonation_applies_to_one_client_only_and_not_to_crds():
    server = ScriptedServer(*[page()] * 5)
    blue = server.kube.impersonating("blue")
    red = server.kube.impersonating("red")
    for client in (blue, red, blue.as_itself(), server.kube):
        await client.search(PODS)
    await blue.crd_annotations("data")
    assert [request.headers.get("Impersonate-User") for request in server.requests] == ["blue", "red", None, None, None]


async def test_only_a_cached_read_may_be_outdated():
    server = ScriptedServer(item(), page(), item(), page())
    await server.kube.get(PODS, "team", "a")
    await server.kube.list(PODS)
    await server.kube.get_cached(PODS, "team", "a")
    await server.kube.search(PODS, since="7")
    assert server.sent("resourceVersion") == [None, None, "0", "7"]


@pytest.mark.parametrize("response", [504, {}, None])
async def test_a_failed_search_is_repeated_as_a_list_with_the_same_query_on_every_page(response):
    server = ScriptedServer(response, page(item("a"), token="next"), page(item("b")))
    fields = {"metadata.name": "a", "spec.role": "needs,escapes"}
    assert len(await server.kube.search(PODS, selector="a=1", namespace="team", fields=fields)) == 2
    assert set(server.sent("labelSelector")) == {"a=1"}
    assert set(server.sent("fieldSelector")) == {"metadata.name=a"}
    assert {request.url.path for request in server.requests} == {"/api/v1/namespaces/team/pods"}


async def test_a_throttled_search_is_not_repeated():
    assert (await raised_failure(ScriptedServer(429).kube.search(PODS))).code == 429


async def test_a_summary_is_made_from_the_whole_object():
    server = ScriptedServer(504, page(item()))
    [found] = await server.kube.search(PODS, summary=lambda raw: raw["metadata"])
    assert found["name"] == "a"
    assert {request.headers["Accept"] for request in server.requests} == {"application/json"}


async def test_a_refused_field_selector_is_dropped_but_not_the_label_selector():
    server = ScriptedServer(400, 400)
    assert (await raised_failure(server.kube.list(PODS, selector="a=1", fields={"b": "2"}))).code == 400
    assert server.sent("labelSelector") == ["a=1", "a=1"]
    assert server.sent("fieldSelector") == ["b=2", None]


@pytest.mark.parametrize("response", [404, 503, {}, None])
async def test_a_response_that_is_not_a_list_or_a_version_is_a_failure(response):
    server = ScriptedServer(response, response)
    await raised_failure(server.kube.list(PODS, fields={"b": "2"}))
    await raised_failure(server.kube.version())


async def test_an_empty_first_page_does_not_mean_that_there_are_no_objects():
    server = ScriptedServer(page(token="next"), page(item(), token="more"))
    assert len(await server.kube.list(PODS, limit=1)) == 1


@pytest.mark.parametrize("change", [{"resourceVersion": "2"}, {"uid": "new"}])
async def test_a_remembered_status_is_used_only_for_the_same_version_of_the_object(change):
    async def list_statuses(*responses):
        server.responses = list(responses)
        found = await server.kube.list_with_status(PODS, "a=1")
        return [obj["status"] for obj in found]

    server = ScriptedServer()
    old = {"status": "old"}
    changed = item("b", **change)
    assert (await raised_failure(list_statuses(503))).code == 503
    assert await list_statuses(page(item("a") | old, item("b") | old)) == ["old", "old"]
    assert await list_statuses(page(item("a"), item("b"))) == ["old", "old"]
    assert (await raised_failure(list_statuses(503))).code == 503
    whole = page(item("a") | old, changed | {"status": "new"})
    assert await list_statuses(page(item("a"), changed), whole) == ["old", "new"]
    assert set(server.sent("labelSelector")) == {"a=1"}


async def test_the_annotations_of_crds_are_read_again_on_request_and_when_they_expire():
    server = ScriptedServer(*(page(item(annotations={"data": value}), item("plain")) for value in "123"))
    assert await server.kube.crd_annotations("data") == {"a": "1"}
    await asyncio.sleep(1)
    assert await server.kube.crd_annotations("data") == {"a": "1"}
    assert await server.kube.crd_annotations("data", fresh=True) == {"a": "2"}
    await asyncio.sleep(CACHE_TTL + 1)
    assert await server.kube.crd_annotations("data") == {"a": "3"}


async def test_unreadable_crds_are_a_failure_that_is_remembered_only_if_it_is_permanent():
    server = ScriptedServer(429, 403, 403)  # a refused search is repeated as a list
    for code in (429, 403, 403):
        assert (await raised_failure(server.kube.crd_annotations("data"))).code == code


async def test_one_stale_version_makes_its_group_unavailable():
    versions = [{"version": "v1", "freshness": "Current"}, {"version": "v2", "freshness": "Stale"}]
    server = ScriptedServer(page(), page({"metadata": {"name": "example.org"}, "versions": versions}))
    assert (await server.kube.resources()).unavailable == {"example.org"}


async def test_the_memory_allowance_reaches_the_transport_of_the_http_library():
    server = ScriptedServer({})
    allowance = MemoryAllowance(100)
    await server.kube.transport.with_allowance(allowance).request("GET", "/version", resource="")
    assert server.requests[0].extensions["allowance"] is allowance


async def test_a_failed_discovery_is_not_an_empty_list_of_kinds():
    await raised_failure(ScriptedServer(503, 503).kube.resources())


async def test_the_annotations_of_all_crds_are_returned():
    server = ScriptedServer(page(item("a", annotations={"data": "1"}), item("b", annotations={"data": "2"})))
    assert await server.kube.crd_annotations("data") == {"a": "1", "b": "2"}


async def test_discovery_reads_every_version_of_every_group():
    widgets = {"resource": "widgets", "responseKind": {"kind": "Widget"}}
    served = {
        "metadata": {"name": "a.test"},
        "versions": [{"version": "v2"}, {"version": "v1", "resources": [widgets]}],
    }
    stale = {"metadata": {"name": "b.test"}, "versions": [{"version": "v1", "freshness": "Stale"}]}
    resources = await ScriptedServer(page(), page(served, stale)).kube.resources()
    assert resources.find("a.test", "Widget")
    assert resources.unavailable == {"b.test"}


async def test_a_list_selects_by_all_given_fields():
    server = ScriptedServer(page())
    await server.kube.list(PODS, fields={"a": "1", "b": "2"})
    assert server.sent("fieldSelector") == ["a=1,b=2"]
