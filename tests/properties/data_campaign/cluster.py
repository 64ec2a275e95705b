"""One Kubernetes cluster with the operator and its faults, and the requests that the user sends to it."""

from __future__ import annotations

import asyncio
from base64 import b64decode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.lean_client import LeanClient
from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, running_harness
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.repository import PREFIX, Change, identity
from tests.properties.driver.result import Result
from tests.support.system import CLOUD, CLOUD_FOR_TESTS
from tests.support.types import MERGE_PATCH_HEADERS, Object

FAULTS = {"restart": 6, "lost_call": 4, "error_response": 1, "second_replica": 1, "kube_outage": 1, "lists_fail": 1}
"""The faults of `Chaos` that this campaign uses, with their weights."""

USERS_API = "behind.kube.test"
"""A second host name of the Kubernetes API, without outages, so that the user's requests are never delayed."""
USER_ANNOTATIONS = ("moved-from", "resource-name", "resource-id", "delete-policy", "deletion-protection")


class DataCluster:
    def __init__(self, harness: ArubaHarness) -> None:
        system = self.system = harness.system
        self.rng = harness.rng = seeded_random(system.seed + 3)  # the offset gives the faults their own random numbers
        self.log, self.replicas, self.chaos = harness.log, harness.replicas, Chaos(harness)
        system.net.hosts[USERS_API] = system.kubernetes.app
        system.kube = LeanClient(transport=system.net, base_url=f"http://{USERS_API}", timeout=30)

    @asynccontextmanager
    async def with_faults(self, seconds: float) -> AsyncIterator[None]:
        """Runs the block during `seconds` of faults. One time in five, it runs before them, with the webhooks down."""
        down = self.rng.random() < 0.2
        if down:
            self.log("the webhooks are down")
            self.replicas.kill(at_once=True)
            yield
            await asyncio.sleep(self.rng.choice((0.0, 7.0, 40.0)))
            self.log("the webhooks are back")
            self.replicas.ensure_running()
        faults = asyncio.ensure_future(self.chaos.inject_faults(seconds, self.rng.randint(0, 4)))
        try:
            if not down:
                yield
            await faults
        finally:
            faults.cancel()
        await self.chaos.end_faults()

    async def objects(self) -> dict[tuple[str, str, str], Object]:
        return {identity(item): item for item in await self.system.objects()}

    async def send(self, change: Change) -> None:
        """Sends one request of a commit. An object that its owner has already deleted is no error."""
        before, after = change
        if after is None:
            self.log(f"delete {_describe(before)}")
            response = await self.system.kube.delete(self.url(before))
        elif before is None:
            self.log(f"create {_describe(after)} {_user_annotations(after['metadata'].get('annotations', {}))}")
            response = await self.system.kube.post(self.system.path(after), json=after)
        else:
            spec = _merge_patch(before["spec"], after["spec"])
            annotations = _merge_patch(*(item["metadata"].get("annotations", {}) for item in change))
            self.log(f"edit {_describe(after)} {spec | _user_annotations(annotations)}")
            patch = {"metadata": {"annotations": annotations}, "spec": spec}
            response = await self.system.kube.patch(self.url(after), json=patch, headers=MERGE_PATCH_HEADERS)
        assert response.is_success or (before and response.status_code == 404), response.text

    async def restore(self, item: Object) -> bool:
        """Creates a saved object. Like kubectl and Velero, it skips a copy that its schedule has already recovered."""
        self.log(f"create {_describe(item)} {_user_annotations(item['metadata'].get('annotations', {}))}")
        response = await self.system.kube.post(self.system.path(item), json=item)
        is_copy = f"{PREFIX}schedule" in item["metadata"].get("labels", {})
        assert response.is_success or (is_copy and response.status_code == 409), response.text
        return response.is_success

    async def annotate(self, item: Object, annotations: dict[str, str | None]) -> None:
        self.log(f"annotate {_describe(item)} {annotations}")
        await self._annotate(self.url(item), annotations)

    async def annotate_namespace(self, name: str, annotations: dict[str, str | None]) -> None:
        if annotations:
            self.log(f"annotate the Namespace {name} {annotations}")
            await self._annotate(f"/api/v1/namespaces/{name}", annotations)

    async def patch(self, url: str, patch: Object, may_be_missing: bool = False) -> None:
        response = await self.system.kube.patch(url, json=patch, headers=MERGE_PATCH_HEADERS)
        assert response.is_success or (may_be_missing and response.status_code == 404), response.text

    async def _annotate(self, url: str, annotations: dict[str, str | None]) -> None:
        patch = {"metadata": {"annotations": {PREFIX + name: value for name, value in annotations.items()}}}
        await self.patch(url, patch, may_be_missing=True)

    async def remove_finalizers(self, item: Object) -> None:
        self.log(f"remove the finalizers of {_describe(item)}")
        await self.patch(self.url(item), {"metadata": {"finalizers": None}}, may_be_missing=True)

    async def delete_namespace(self, name: str) -> None:
        self.log(f"delete the Namespace {name}")
        response = await self.system.kube.delete(f"/api/v1/namespaces/{name}")
        assert response.is_success, response.text

    async def secrets(self, namespace: str) -> dict[str, Object]:
        items = (await self.system.kube.get(f"/api/v1/namespaces/{namespace}/secrets")).json()["items"]
        return {item["metadata"]["name"]: item for item in items}

    async def secret_data(self, namespace: str, name: str) -> dict[str, str]:
        secret = (await self.system.kube.get(f"/api/v1/namespaces/{namespace}/secrets/{name}")).json()
        return {key: b64decode(value).decode() for key, value in (secret.get("data") or {}).items()}

    def url(self, item: Object) -> str:
        return f"{self.system.path(item)}/{item['metadata']['name']}"


@asynccontextmanager
async def running_cluster(
    seed: int, cloud: Simulator, plan: Plan, result: Result, **options: Any
) -> AsyncIterator[DataCluster]:
    """Starts an empty cluster that uses this cloud. At its end, it adds its problems and its trace to the result."""
    async with running_harness(seed, plan, result, **options) as harness:
        harness.system.simulator = cloud
        harness.system.net.hosts |= {CLOUD: cloud.app, CLOUD_FOR_TESTS: cloud.app}
        try:
            yield DataCluster(harness)
        finally:
            result.digest += harness.traffic.digest


def _describe(item: Object) -> str:
    kind, name, namespace = identity(item)
    return f"{kind} {namespace}/{name}"


def _merge_patch(before: Object, after: Object) -> Object:
    return {key: after.get(key) for key in before | after if before.get(key) != after.get(key)}


def _user_annotations(annotations: Object) -> Object:
    """Leaves out the annotations that the operator has written to a saved object."""
    return {name: annotations[PREFIX + name] for name in USER_ANNOTATIONS if PREFIX + name in annotations}
