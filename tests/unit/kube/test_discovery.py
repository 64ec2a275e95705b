"""Discovery of the served kinds, with the Kubernetes API of local mode. Each discovery reads /api and then /apis."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import JSONResponse

from tests.fakes.kubernetes.widgets import CRDS, GROUP, crd
from tests.support.failures import raised_failure
from tests.support.time import within
from tests.unit.kube.dynamic_harness import DynamicClientHarness


async def test_kinds_are_found_with_their_scope_and_preferred_version():
    harness = DynamicClientHarness()
    found = await harness.objects.resources()  # `objects` is the KubeClient
    configmap = found.find("", "ConfigMap")
    assert (configmap.api_version, configmap.plural, configmap.namespaced) == ("v1", "configmaps", True)
    assert {"list", "patch", "delete"} <= configmap.verbs
    assert not found.find("", "Namespace").namespaced
    assert found.find("events.k8s.io", "Event").api_version == "events.k8s.io/v1"
    assert found.find("", "ConfigMap", "v2") is None
    assert found.find("", "Nothing") is None
    assert [kind.plural for kind in found].count("configmaps") == 1


async def test_discovery_is_repeated_when_its_cache_expires_or_a_fresh_result_is_requested():
    harness = DynamicClientHarness()
    await harness.objects.resources()
    await harness.client.post(CRDS, json=crd())
    assert (await harness.objects.resources()).find(GROUP, "Widget") is None
    assert (await harness.objects.resources(fresh=True)).find(GROUP, "Widget").plural == "widgets"
    await harness.client.delete(f"{CRDS}/widgets.{GROUP}")
    await asyncio.sleep(31)  # the list is cached for 30 s
    assert (await harness.objects.resources()).find(GROUP, "Widget") is None


async def test_an_unchanged_list_is_not_sent_again():
    harness = DynamicClientHarness()
    first = await harness.objects.resources()
    again = await harness.objects.resources(fresh=True)
    assert [kind.plural for kind in again] == [kind.plural for kind in first]
    # `observed` has the verb, resource, status and duration of each request.
    assert [status for _, what, status, _ in harness.observed if what == "discovery"] == [200, 200, 304, 304]


async def test_a_change_that_a_partly_failed_discovery_has_read_is_not_lost():
    harness = DynamicClientHarness()

    def discovery_body(plural):
        resource = {"resource": plural, "responseKind": {"kind": plural.title()}, "scope": "Cluster", "verbs": ["get"]}
        return {"items": [{"metadata": {}, "versions": [{"version": "v1", "resources": [resource]}]}]}

    one, two = discovery_body("one"), {"items": []}
    harness.script(JSONResponse(one, headers={"ETag": "a"}), JSONResponse(two, headers={"ETag": "b"}))  # next responses
    await harness.objects.resources()
    changed = JSONResponse(discovery_body("two"), headers={"ETag": "c"})
    harness.script(changed, JSONResponse({}, 503), JSONResponse(None, 304), JSONResponse(None, 304))
    await raised_failure(harness.objects.resources(fresh=True))
    assert (await harness.objects.resources(fresh=True)).find("", "Two") is not None


async def test_groups_that_are_unavailable_are_named():
    harness = DynamicClientHarness()
    versions = [{"version": "v1", "freshness": "Stale"}]  # how Kubernetes marks a group whose discovery has failed
    items = [{"metadata": {"name": "metrics.k8s.io"}, "versions": versions}, {"metadata": {"name": "apps"}}]
    harness.script(JSONResponse({"items": []}), JSONResponse({"items": items}))
    assert (await harness.objects.resources()).unavailable == {"metrics.k8s.io"}


@pytest.mark.parametrize(
    ("result", "text"),
    [
        (JSONResponse({"message": "sorry"}, 503), "answered 503: sorry"),
        (JSONResponse({"kind": "APIVersions", "versions": ["v1"]}), "answered 200"),
    ],
)
async def test_a_response_without_a_list_of_kinds_is_a_failure(result, text):
    harness = DynamicClientHarness()
    harness.script(result)  # the response to /api
    failure = await raised_failure(harness.objects.resources())
    assert text in failure.text


async def test_no_request_is_sent_after_the_deadline():
    harness = DynamicClientHarness()
    await raised_failure(within(0, harness.objects.resources()))
    assert harness.observed == []
