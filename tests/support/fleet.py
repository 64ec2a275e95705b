"""Several equal servers in one project, and an observer of how many of them are down."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from hooks.aruba.model.marks import USER_DATA
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import OLD_FLAVOR, boot_volume, servers
from tests.support.stacks import stack_of
from tests.support.system import System
from tests.support.types import Object


def node(name: str, **spec: Any) -> Object:
    network = {"vpcReference": ref("shop"), "subnetReferences": [ref("shop")], "securityGroupReferences": [ref("shop")]}
    own = {"flavorName": OLD_FLAVOR, "bootVolumeReference": ref(name), **network}
    return cloud_object("CloudServer", name, own | spec)


def fleet(count: int, limit: int | None = None, **spec: Any) -> list[Object]:
    """Returns a network, and the servers `node-1` and so on with their volumes. The servers come last."""
    items = [item for item in stack_of("network") if item["kind"] != "SecurityRule"]
    if limit:
        items[0]["spec"]["maxUnavailableServers"] = limit
    names = node_names(count)
    return [*items, *map(boot_volume, names), *(node(name, **spec) for name in names)]


def node_names(count: int) -> list[str]:
    return [f"node-{number}" for number in range(1, count + 1)]


def secret(name: str, secret_type: str = USER_DATA, **values: str) -> Object:
    data = {key: b64encode(text.encode()).decode() for key, text in values.items()}
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": secret_type, "data": data}


async def store_secret(system: System, manifest: Object) -> None:
    path = f"/api/v1/namespaces/{manifest['metadata']['namespace']}/secrets"
    await system.kube.delete(f"{path}/{manifest['metadata']['name']}")
    assert (await system.kube.post(path, json=manifest)).is_success


def variable(name: str, key: str, **more: str) -> Object:
    return {"secretKeyRef": {"name": name, "key": key}, **more}


def running_servers(system: System) -> dict[str, Any]:
    system.simulator.world.settle()
    return {server.name: server for server in servers(system) if server.state == "Active"}


class Downtime:
    """What the cloud has shown of the servers with these names."""

    def __init__(self, system: System, names: list[str]) -> None:
        self._system, self._names = system, names
        self.most_down: set[str] = set()
        self.order: list[str] = []
        """The names, in the order in which the servers first went down."""

    async def watch(self) -> None:
        while True:
            down = set(self._names) - set(running_servers(self._system))
            self.most_down = max(self.most_down, down, key=len)
            self.order += sorted(down - set(self.order))
            await asyncio.sleep(0.2)


@asynccontextmanager
async def watching_downtime(system: System, names: list[str]) -> AsyncIterator[Downtime]:
    downtime = Downtime(system, names)
    task = asyncio.create_task(downtime.watch())
    try:
        yield downtime
    finally:
        task.cancel()
