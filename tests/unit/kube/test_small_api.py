"""Tests `OwnKinds` against the fake Kubernetes API. Both were written independently, from the same documentation."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest
import yaml

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import FencedObject
from hooks.common.kube_types.results import Stale
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from hooks.kube import KubeClient
from hooks.kube.lists import OBJECTS_PER_REQUEST
from hooks.kube.own_kinds import OwnKinds
from tests.support.conditional_patch import check_conditional_patch
from tests.support.failures import raised_failure
from tests.support.time import LoopClock

CRD = Path(__file__).parents[3] / "crds" / "vpcs.yaml"
VPCS_PATH = "/apis/arubacloud.com/v1alpha1/namespaces/team-blue/vpcs"


def manifest(name):
    spec = {"tenant": "t-100", "region": "ITBG-Bergamo", "projectReference": {"name": "p", "namespace": "team-blue"}}
    return {"apiVersion": "arubacloud.com/v1alpha1", "kind": "VPC", "metadata": {"name": name}, "spec": spec}


async def _start_api():
    clock = LoopClock()
    api = KubernetesApi(clock, seeded_random(1))
    client = AsyncClient(transport=Loopback({"kube": api.app}), base_url="http://kube")
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team-blue"}}
    crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    for path, body in (("/api/v1/namespaces", namespace), (crds, yaml.load(CRD.read_text("utf-8"), yaml.CSafeLoader))):
        assert (await client.post(path, json=body)).status_code == 201
    await asyncio.sleep(1)  # until the kind is served
    kube = OwnKinds(KubeClient(client, clock, "aruba-cloud-operator"), "arubacloud.com", "v1alpha1")
    return kube, client


async def _create(client, name, **metadata):
    body = manifest(name)
    body["metadata"] |= metadata
    result = await client.post(VPCS_PATH, json=body)
    assert result.status_code == 201, result.text
    return result.json()


async def test_patch_get_list_and_delete():
    kube, client = await _start_api()
    created = await _create(client, "net-a", labels={"side": "left"})
    await _create(client, "net-b", labels={"side": "right"})
    meta = created["metadata"]
    target = FencedObject("vpcs", "team-blue", "net-a", meta["uid"], meta["resourceVersion"])
    patched = await kube.patch_metadata(target, {"arubacloud.com/x": "1"}, {})
    assert isinstance(patched, dict)
    assert patched["metadata"]["annotations"] == {"arubacloud.com/x": "1"}
    second_patch = await kube.patch_metadata(target, {"arubacloud.com/x": "2"}, {})
    assert isinstance(second_patch, Stale)
    assert await kube.get_object("vpcs", "team-blue", "net-a") == patched
    assert await kube.get_object("vpcs", "team-blue", "net-z") is None
    found = await kube.list_objects("vpcs", "side=left")
    assert [item["metadata"]["name"] for item in found] == ["net-a"]
    assert isinstance(await kube.delete("vpcs", "team-blue", "net-a", "another"), Stale)  # a wrong UID
    assert await kube.delete("vpcs", "team-blue", "net-a", meta["uid"]) is None
    assert await kube.get_object("vpcs", "team-blue", "net-a") is None


async def test_a_patch_with_another_uid_is_stale_even_with_the_right_version():
    kube, client = await _start_api()
    meta = (await _create(client, "net-a"))["metadata"]
    target = FencedObject("vpcs", "team-blue", "net-a", "another", meta["resourceVersion"])
    result = await kube.patch_metadata(target, {"a": "1"}, {})
    assert isinstance(result, Stale)


async def test_reading_a_kind_that_is_not_served_returns_a_failure_and_not_a_missing_object():
    kube, _ = await _start_api()
    await raised_failure(kube.get_object("subnets", "team-blue", "net-a"))


async def test_equal_events_are_counted():
    kube, client = await _start_api()
    created = await _create(client, "net-a")
    kube.record_event(created, "VPC", warning=False, reason="Created", message="VPC 123 was created")
    await asyncio.sleep(700)  # an equal Event within ten minutes would be dropped
    kube.record_event(created, "VPC", warning=False, reason="Created", message="VPC 123 was created")
    await kube.drain()  # sends the queued Events
    (event,) = (await client.get("/api/v1/namespaces/team-blue/events")).json()["items"]
    assert (event["reason"], event["count"]) == ("Created", 2)
    assert event["involvedObject"]["uid"] == created["metadata"]["uid"]


def _record_requests(client, get_delay=0.0):
    """Returns the list of all later requests, and delays the response to each GET by `get_delay` seconds."""
    urls = []

    async def seen(response):
        urls.append(str(response.request.url))
        await asyncio.sleep(get_delay if response.request.method == "GET" else 0)

    client.event_hooks["response"].append(seen)
    return urls


async def test_concurrent_reads_of_an_object_share_a_request_but_never_one_that_was_already_sent():
    kube, client = await _start_api()
    urls = _record_requests(client, get_delay=2)
    early = asyncio.gather(*(kube.get_shared("vpcs", "team-blue", "net-a") for _ in range(5)))
    await asyncio.sleep(1)
    assert len(urls) == 1
    created = await _create(client, "net-a")
    managers = created["metadata"]["managedFields"]
    created["metadata"]["managedFields"] = [
        {"manager": entry["manager"], "operation": "Update", "fieldsV1": {"f:spec": {}}} for entry in managers
    ]
    assert await kube.get_shared("vpcs", "team-blue", "net-a") == created
    assert await early == [None] * 5


@pytest.mark.parametrize(("unselected", "requests"), [(1, 2), (2 * OBJECTS_PER_REQUEST, 5)])
async def test_label_selectors_share_one_list_request_only_while_the_kind_has_few_objects(unselected, requests):
    """With few objects, each round needs one list. With many, one list finds that out, then each selector needs one."""
    kube, client = await _start_api()
    for number in range(unselected):  # OBJECTS_PER_REQUEST further objects in a list cost as much as a request
        await _create(client, f"a-{number}")
    for side in ("left", "right"):
        await _create(client, side, labels={"side": side})
    urls = _record_requests(client)
    for _ in range(2):
        found = await kube.gather(kube.list_objects("vpcs", by) for by in ("side=left", "side in (left,right)"))
        assert [[item["metadata"]["name"] for item in items] for items in found] == [["left"], ["left", "right"]]
    assert len(urls) == requests


async def test_readers_that_arrive_during_a_request_share_the_next_one():
    kube, client = await _start_api()
    urls = _record_requests(client, get_delay=2)

    async def read(after):
        await asyncio.sleep(after)
        await kube.get_shared("vpcs", "team-blue", "net-a")

    await asyncio.gather(*map(read, (0, 0.1, 0.2, 0.3, 1)))
    assert len(urls) == 3  # the second reader waits MAX_EXTRA_WAIT (0.25 s), and the next two join it


async def test_a_patch_based_on_a_forged_object_fails():
    _, client = await _start_api()
    await check_conditional_patch(client, LoopClock())  # the assertions, which tests/e2e shares
