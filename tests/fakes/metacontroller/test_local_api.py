"""The local Metacontroller with the local Kubernetes API, as in local mode."""

from __future__ import annotations

import asyncio

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.fakes.metacontroller.harness import ACTIVE_RESPONSE, MetacontrollerHarness, composite
from tests.support.time import LoopClock

ROOT = "/apis/net.example.com/v1"
ANY_OBJECT = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
FINALIZER = "metacontroller.io/compositecontroller-vpcs.net.example.com"


def definition(plural, kind):
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "subresources": {"status": {}},
        "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": ANY_OBJECT, "status": ANY_OBJECT}}},
    }
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.net.example.com"},
        "spec": {
            "group": "net.example.com",
            "scope": "Namespaced",
            "names": {"plural": plural, "kind": kind, "singular": kind.lower(), "listKind": f"{kind}List"},
            "versions": [version],
        },
    }


class LocalApi:
    """A local API with two kinds and two Namespaces. Its client raises an error for failed requests."""

    def __init__(self):
        self.app = KubernetesApi(LoopClock(), seeded_random(1)).app
        self.client = AsyncClient(transport=Loopback({"kube": self.app}), base_url="http://kube")

    async def __aenter__(self):
        crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
        for plural, kind in (("vpcs", "Vpc"), ("subnets", "Subnet")):
            await self.call("POST", crds, definition(plural, kind))
        for name in ("a", "b"):
            await self.call(
                "POST", "/api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            )
        return self

    async def __aexit__(self, *failure):
        await self.client.aclose()

    async def call(self, method, path, body=None, expected=(200, 201)):
        media = "application/merge-patch+json" if method == "PATCH" else "application/json"
        response = await self.client.request(method, path, json=body, headers={"content-type": media})
        assert response.status_code in expected, response.text
        return response.json()

    async def create(self, plural, namespace, name):
        kind = {"vpcs": "Vpc", "subnets": "Subnet"}[plural]
        body = {"apiVersion": "net.example.com/v1", "kind": kind, "metadata": {"name": name}, "spec": {"size": 1}}
        return await self.call("POST", f"{ROOT}/namespaces/{namespace}/{plural}", body)


async def test_an_object_is_synced_updated_and_finalized():
    async with LocalApi() as api:
        harness = MetacontrollerHarness(composite(), kubernetes=api)

        async def hook(hook_name, body):
            return ACTIVE_RESPONSE | ({"finalized": True} if hook_name == "finalize" else {})

        harness.hook = hook
        async with harness.running():
            await api.create("vpcs", "a", "one")
            await asyncio.sleep(5)
            live = await api.call("GET", f"{ROOT}/namespaces/a/vpcs/one")
            assert live["metadata"]["finalizers"] == [FINALIZER]
            assert live["status"] == {"phase": "Active", "observedGeneration": 1}
            assert 2 <= len(harness.calls_to("sync")) <= 3  # the writes of finalizer and status may cause one each
            calls = len(harness.calls)
            await api.call("PATCH", f"{ROOT}/namespaces/a/vpcs/one", {"spec": {"size": 2}})
            await asyncio.sleep(5)
            assert len(harness.calls) == calls + 2  # the change, and the status write of the first call
            await api.call("DELETE", f"{ROOT}/namespaces/a/vpcs/one")
            await asyncio.sleep(5)
            await api.call("GET", f"{ROOT}/namespaces/a/vpcs/one", expected=(404,))
        assert [call.body["finalizing"] for call in harness.calls_to("finalize")] == [True]
        listed = await api.call("GET", "/api/v1/namespaces/a/events")
        assert listed["items"] == []


async def test_an_object_in_another_namespace_wakes_its_parent():
    async with LocalApi() as api:
        harness = MetacontrollerHarness(composite("subnets", hooks=("sync", "customize")), kubernetes=api)
        rule = {"apiVersion": "net.example.com/v1", "resource": "vpcs", "namespace": "b", "names": ["other"]}
        own = {"apiVersion": "v1", "resource": "namespaces", "names": ["a"]}

        async def hook(hook_name, body):
            return {"relatedResources": [rule, own]} if hook_name == "customize" else ACTIVE_RESPONSE

        harness.hook = hook
        async with harness.running():
            await api.create("subnets", "a", "s")
            await asyncio.sleep(5)
            assert harness.sync_requests()[-1]["related"]["Vpc.net.example.com/v1"] == {}
            assert list(harness.sync_requests()[-1]["related"]["Namespace.v1"]) == ["a"]
            calls = len(harness.calls_to("sync"))
            await api.create("vpcs", "b", "other")
            await asyncio.sleep(0.03)  # the watch event causes the call at once
            assert len(harness.calls_to("sync")) == calls + 1
            found = harness.sync_requests()[-1]["related"]["Vpc.net.example.com/v1"]
            assert found["b/other"]["kind"] == "Vpc"
        assert len(harness.calls_to("customize")) == 1


async def test_a_failing_hook_shows_as_one_counted_event():
    async with LocalApi() as api:
        harness = MetacontrollerHarness(composite(hooks=("sync",)), kubernetes=api)
        await api.create("vpcs", "a", "one")

        async def hook(hook_name, body):
            return b"<html>"

        harness.hook = hook
        async with harness.running():
            await asyncio.sleep(0.5)
        (event,) = (await api.call("GET", "/api/v1/namespaces/a/events"))["items"]
        assert event["reason"] == "SyncError"
        assert event["count"] == 7  # the attempts that the backoff allows in 0.5 s
        assert event["involvedObject"]["name"] == "one"


async def test_a_restart_of_the_engine_finds_everything_again():
    async with LocalApi() as api:
        harness = MetacontrollerHarness(composite(), kubernetes=api)
        for n in range(3):
            await api.create("vpcs", "a", f"v{n}")
        async with harness.running():
            await asyncio.sleep(5)
        before = len(harness.calls)
        async with harness.running():
            await asyncio.sleep(5)
        assert len(harness.calls) == before + 3  # one call for each VPC
