"""One Kubernetes cluster with the operator and its faults, and the requests that the user sends to it."""

from __future__ import annotations

import asyncio
from base64 import b64decode
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.lean_client import LeanClient
from tests.properties.campaign.chaos import Chaos, Lagging
from tests.properties.campaign.plan import Plan
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import Traffic
from tests.properties.campaign.trial import hooks_were_well
from tests.properties.data_campaign.repository import PREFIX, Change, identity
from tests.support.system import CLOUD, DIRECT_CLOUD, System, running_system
from tests.support.types import Object

USERS_API = "behind.kube.test"
"""A second host name of the Kubernetes API. An outage must not stretch the user's commit."""
OF_USERS = ("moved-from", "resource-name", "resource-id", "delete-policy", "deletion-protection")
MERGE = {"Content-Type": "application/merge-patch+json"}


class Cluster:
    def __init__(self, system: System, delivery: Lagging, plan: Plan, note: Callable[[str], None]) -> None:
        self.system = system
        self.note = note
        self.chance = seeded_random(system.seed + 3)
        self.replicas = Replicas(system, seeded_random(system.seed + 2))
        self.traffic = Traffic(system.net)
        self.chaos = Chaos(
            system, self.replicas, delivery, self.chance, plan=plan, traffic=self.traffic, prey=frozenset(), note=note
        )
        system.net.hosts[USERS_API] = system.kubernetes.app
        system.kube = LeanClient(transport=system.net, base_url=f"http://{USERS_API}", timeout=30)

    @asynccontextmanager
    async def disturbed(self, seconds: float) -> AsyncIterator[None]:
        """Causes faults for about this time. In one case of five, the webhooks are also down during the block."""
        down = self.chance.random() < 0.2
        if down:
            self.note("the webhooks are down")
            self.replicas.kill(at_once=True)
            yield
            await asyncio.sleep(self.chance.choice((0.0, 7.0, 40.0)))
            self.note("the webhooks are back")
            self.replicas.ensure()
        storm = asyncio.ensure_future(self.chaos.storm(seconds, self.chance.randint(0, 4)))
        try:
            if not down:
                yield
            await storm
        finally:
            storm.cancel()
        await self.chaos.calm()

    async def objects(self) -> dict[tuple[str, str, str], Object]:
        return {identity(item): item for item in await self.system.objects()}

    async def send(self, change: Change) -> None:
        """Sends one request of a commit. An object that its owner has already deleted is no error."""
        before, after = change
        if after is None:
            self.note(f"delete {_described(before)}")
            response = await self.system.kube.delete(self.url(before))
        elif before is None:
            self.note(f"create {_described(after)} {_short(after['metadata'].get('annotations', {}))}")
            response = await self.system.kube.post(self.system.path(after), json=after)
        else:
            spec = _merge_patch(before["spec"], after["spec"])
            annotations = _merge_patch(*(item["metadata"].get("annotations", {}) for item in change))
            self.note(f"edit {_described(after)} {spec | _short(annotations)}")
            patch = {"metadata": {"annotations": annotations}, "spec": spec}
            response = await self.system.kube.patch(self.url(after), json=patch, headers=MERGE)
        assert response.is_success or (before and response.status_code == 404), response.text

    async def restore(self, item: Object) -> bool:
        """Creates a saved object. Like kubectl and Velero, it skips a copy that its schedule has already recovered."""
        self.note(f"create {_described(item)} {_short(item['metadata'].get('annotations', {}))}")
        response = await self.system.kube.post(self.system.path(item), json=item)
        is_copy = f"{PREFIX}schedule" in item["metadata"].get("labels", {})
        assert response.is_success or (is_copy and response.status_code == 409), response.text
        return response.is_success

    async def annotate(self, item: Object, annotations: dict[str, str | None]) -> None:
        self.note(f"annotate {_described(item)} {annotations}")
        await self._annotate(self.url(item), annotations)

    async def annotate_namespace(self, name: str, annotations: dict[str, str | None]) -> None:
        if annotations:
            self.note(f"annotate the Namespace {name} {annotations}")
            await self._annotate(f"/api/v1/namespaces/{name}", annotations)

    async def _annotate(self, url: str, annotations: dict[str, str | None]) -> None:
        patch = {"metadata": {"annotations": {PREFIX + name: value for name, value in annotations.items()}}}
        response = await self.system.kube.patch(url, json=patch, headers=MERGE)
        assert response.status_code in (200, 404), response.text

    async def remove_finalizers(self, item: Object) -> None:
        self.note(f"remove the finalizers of {_described(item)}")
        await self.system.kube.patch(self.url(item), json={"metadata": {"finalizers": None}}, headers=MERGE)

    async def delete_namespace(self, name: str) -> None:
        self.note(f"delete the Namespace {name}")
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
    seed: int, cloud: Simulator, plan: Plan, result: Result, note: Callable[[str], None], **options: Any
) -> AsyncIterator[Cluster]:
    """Starts an empty cluster that uses this cloud. At its end, it adds its problems and its trace to the result."""
    delivery = Lagging(seeded_random(seed + 1))
    async with running_system(seed=seed, delivery=delivery, **options) as system:
        system.simulator = cloud
        system.net.hosts |= {CLOUD: cloud.app, DIRECT_CLOUD: cloud.app}
        cluster = Cluster(system, delivery, plan, note)
        try:
            yield cluster
        finally:
            cluster.replicas.end()
            hooks_were_well(system, cluster.replicas, result)
            result.digest += cluster.traffic.digest


def _described(item: Object) -> str:
    kind, name, namespace = identity(item)
    return f"{kind} {namespace}/{name}"


def _merge_patch(before: Object, after: Object) -> Object:
    return {key: after.get(key) for key in before | after if before.get(key) != after.get(key)}


def _short(annotations: Object) -> Object:
    """Leaves out the annotations that the operator has written to a saved object."""
    return {name: annotations[PREFIX + name] for name in OF_USERS if PREFIX + name in annotations}
