"""`OwnKinds` writes only to the version that was read, and never takes a failure for a success or for absence."""

import asyncio

import pytest
from starlette.responses import JSONResponse

from hooks.common.http import Response
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale
from hooks.kube.responses import is_not_found, is_precondition_failed, to_failure
from tests.support.failures import raised_failure
from tests.unit.kube.server import KubeClientHarness, never_respond, status, vpc

SECRET = {"metadata": {"name": "a", "namespace": "b", "uid": "u-1", "resourceVersion": "7"}, "data": {"old": "eA=="}}


def responding(*responses):
    """Returns a harness with prepared responses. A number is an error, a dict is a body, and None is no response."""
    harness = KubeClientHarness()
    for response in responses:
        if response is None:
            harness.api.responses.append(never_respond)
        elif isinstance(response, int):
            harness.api.responses.append(status(response, "Failure", "injected failure", name="a", kind="secrets"))
        else:
            harness.api.responses.append(JSONResponse(response))
    return harness


async def test_a_failed_shared_list_fails_for_each_selector():
    harness = responding(503)
    calls = [raised_failure(harness.kube.list_objects("vpcs", selector)) for selector in ("a=1", "a=2")]
    assert [failure.code for failure in await asyncio.gather(*calls)] == [503, 503]


async def test_every_page_of_a_list_has_the_namespace_and_the_selector():
    harness = responding({"items": [], "metadata": {"continue": "next"}}, {"items": []})
    await harness.kube.list_in_namespace("vpcs", "team", "a=1")
    assert [request.query.get("labelSelector") for request in harness.api.requests] == ["a=1", "a=1"]
    assert all("/namespaces/team/" in request.path for request in harness.api.requests)


@pytest.mark.parametrize(("response", "expected"), [(vpc(), type(None)), (409, Stale)])
async def test_a_create_tells_a_taken_name_from_a_success(response, expected):
    harness = responding(response)
    assert isinstance(await harness.kube.create("vpcs", vpc()), expected)


@pytest.mark.parametrize("response", [403, 503, None])
async def test_a_failed_request_is_neither_a_mismatch_nor_a_missing_secret(response):
    harness = responding(*[response] * 5)
    await raised_failure(harness.kube.create("vpcs", vpc()))
    await raised_failure(harness.kube.secrets.set_data(SECRET, {}))
    await raised_failure(harness.kube.patch_if_equal("vpcs", vpc(), {}))
    await raised_failure(harness.kube.secret_value("b", "a", "key", ("Opaque",)))
    await raised_failure(harness.kube.secrets.get("b", "a"))


async def test_concurrent_reads_of_secrets_respect_the_namespace_and_the_type():
    harness = KubeClientHarness()
    harness.api.put("/api/v1/namespaces/b/secrets/a", SECRET | {"type": "ours"})
    found, in_other_namespace, of_other_type = await asyncio.gather(
        harness.kube.secret_value("b", "a", "old", ("ours",)),
        harness.kube.secret_value("other", "a", "old", ("ours",)),
        harness.kube.secret_value("b", "a", "old", ("other",)),
    )
    assert (found.value, in_other_namespace, of_other_type) == (b"x", None, None)


@pytest.mark.parametrize(("response", "cluster_id"), [({"metadata": {"uid": "here"}}, "here"), (403, "")])
async def test_the_cluster_id_is_remembered_but_not_after_a_temporary_failure(response, cluster_id):
    harness = responding(503, response, 503)
    await raised_failure(harness.kube.cluster_id())
    assert await harness.kube.cluster_id() == cluster_id
    assert await harness.kube.cluster_id() == cluster_id


async def test_each_change_of_a_secret_names_the_version_that_was_read():
    harness = responding(SECRET, SECRET, SECRET)
    await harness.kube.secrets.set_data(SECRET, {"new": "eQ=="})
    await harness.kube.secrets.set_owners(SECRET, [])
    await harness.kube.secrets.delete(SECRET)
    data, owners, deletion = (request.body for request in harness.api.requests)
    version = {"uid": "u-1", "resourceVersion": "7"}
    assert data == {"metadata": version, "data": {"old": None, "new": "eQ=="}}
    assert owners == {"metadata": version | {"ownerReferences": []}}
    assert deletion["preconditions"] == version


@pytest.mark.parametrize(("response", "expected"), [(SECRET, dict), (404, Stale), (409, Stale)])
async def test_a_write_of_a_missing_or_changed_secret_is_stale(response, expected):
    harness = responding(response)
    assert isinstance(await harness.kube.secrets.set_data(SECRET, {}), expected)


async def test_a_closed_client_raises():
    harness = KubeClientHarness()
    await harness.client.aclose()
    await raised_failure(harness.kube.get_object("vpcs", "b", "a"))


@pytest.mark.parametrize(("code", "kind", "name"), [(404, "Other", "a"), (404, "Status", ""), (403, "Status", "a")])
def test_only_a_404_status_that_names_the_object_proves_its_absence(code, kind, name):
    assert not is_not_found(Response(code, json={"kind": kind, "details": {"name": name}}))


@pytest.mark.parametrize(
    "body",
    [{"message": "metadata.uid: immutable"}, {"details": {"causes": [{"field": "spec"}, {"field": "metadata.uid"}]}}],
)
def test_another_uid_is_recognized_in_the_message_or_in_any_cause(body):
    assert is_precondition_failed(Response(422, json=body))


def test_only_a_refusal_that_would_be_repeated_is_permanent():
    codes = (302, 400, 401, 403, 404, 408, 409, 410, 422, 429, 500, 503)
    assert [code for code in codes if to_failure(Response(code)).permanent] == [400, 403, 422]


@pytest.mark.parametrize("code", [403, 503])
async def test_an_error_with_items_is_not_an_empty_list(code):
    harness = KubeClientHarness()
    harness.api.responses.append(JSONResponse({"items": []}, code))
    await raised_failure(harness.kube.list_objects("vpcs", ""))


def test_a_terminating_namespace_among_several_causes_makes_a_refusal_temporary():
    causes = ["odd", {"reason": "Other"}, {"reason": "NamespaceTerminating"}]
    assert not to_failure(Response(403, json={"details": {"causes": causes}})).permanent


async def test_a_conditional_patch_tests_every_expected_field():
    harness = responding(vpc())
    expected = {"metadata": {"namespace": "b", "name": "a", "uid": "u-1"}, "spec": {"size": 1}, "status": {}}
    await harness.kube.patch_if_equal("vpcs", expected, {"labels": {}, "annotations": {}})
    [request] = harness.api.requests
    assert request.body == [
        {"op": "test", "path": "/metadata/namespace", "value": "b"},
        {"op": "test", "path": "/metadata/name", "value": "a"},
        {"op": "test", "path": "/metadata/uid", "value": "u-1"},
        {"op": "test", "path": "/spec", "value": {"size": 1}},
        {"op": "test", "path": "/status", "value": {}},
        {"op": "add", "path": "/metadata/labels", "value": {}},
        {"op": "add", "path": "/metadata/annotations", "value": {}},
    ]


async def test_a_shared_list_gives_an_object_to_each_selector_that_matches_it():
    item = vpc()
    item["metadata"]["labels"] = {"a": "1", "b": "1"}
    harness = responding({"items": [item]})
    calls = [harness.kube.list_objects("vpcs", selector) for selector in ("a=1", "a=2", "b=1")]
    assert [len(found) for found in await asyncio.gather(*calls)] == [1, 0, 1]


async def test_concurrent_calls_all_end_before_the_failure_of_the_first_is_raised():
    ended = []

    async def fail(name, seconds):
        await asyncio.sleep(seconds)
        ended.append(name)
        raise RequestFailed(KubeFailure(name))

    failure = await raised_failure(responding().kube.gather([fail("a", 2), fail("b", 1), fail("c", 3)]))
    assert (failure.text, ended) == ("a", ["b", "a", "c"])


@pytest.mark.parametrize(("code", "expected"), [(403, RequestRefused), (429, RequestFailed), (503, RequestFailed)])
async def test_only_a_permanent_failure_is_a_refusal(code, expected):
    with pytest.raises(RequestFailed) as raised:
        await responding(code).kube.get_shared("vpcs", "b", "a")
    assert type(raised.value) is expected
