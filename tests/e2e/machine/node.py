"""The only Node of a test cluster. It takes every unscheduled Pod and runs it."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from pathlib import Path

import yaml

from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import register_node
from tests.e2e.controlplane.watching import changes
from tests.e2e.machine.images import token_of
from tests.e2e.machine.logs import serve_logs
from tests.e2e.machine.network import HOST, Network
from tests.e2e.machine.pod import Address, Pod
from tests.support.types import Object


class Node:
    """`pods` are the running ones, by UID."""

    name = "machine"

    def __init__(self, cluster: ControlPlane, kube: AsyncClient, folder: Path) -> None:
        self.kube = kube
        self.folder = folder
        self.pods: dict[str, Pod] = {}
        self.faults: list[BaseException] = []
        """Errors of this machine itself. They fail the test."""
        self.addresses: dict[str, str] = {self.name: HOST}
        self.network = Network(kube, self.addresses)
        self._cluster = cluster
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._address_count = 0

    @property
    def proxy(self) -> str:
        return self.network.proxy

    async def kubeconfig(self, item: Object) -> Path:
        """Returns a kubeconfig for the Pod's service account, and writes its token to a separate file."""
        file = await self._cluster.account_kubeconfig(item["metadata"]["namespace"], item["spec"]["serviceAccountName"])
        token_of(file).write_text(yaml.safe_load(file.read_text())["users"][0]["user"]["token"])
        return file

    async def run(self) -> None:
        """Runs until it is cancelled."""
        with closing(await serve_logs(self.folder)) as logs:
            endpoints = {"kubeletEndpoint": {"Port": logs.sockets[0].getsockname()[1]}}
            addresses = [{"type": "Hostname", "address": self.name}]
            await register_node(self.kube, self.name, addresses=addresses, daemonEndpoints=endpoints)
            async for change, item in changes(self.kube, "/api/v1/pods"):
                if change == "ADDED":
                    self._start_pod(item["metadata"]["uid"], item)
                elif pod := self.pods.get(item["metadata"]["uid"]):
                    pod.item = item
                    pod.changed.set()

    async def end(self) -> None:
        """Ends all processes, even if the API server does not answer."""
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)
        await asyncio.gather(*(pod.kill(grace=5) for pod in self.pods.values()))

    def logs(self, name: str) -> str:
        """Returns the output of all Pods whose name starts like this."""
        return "".join(file.read_text() for file in sorted(self.folder.glob(f"*/{name}*/log")))

    def _start_pod(self, uid: str, item: Object) -> None:
        pod = self.pods[uid] = Pod(self, item, self._address())
        task = self._tasks[uid] = asyncio.ensure_future(pod.run())
        task.add_done_callback(lambda _done: self._forget(uid))

    def _forget(self, uid: str) -> None:
        task = self._tasks.pop(uid)
        if task.cancelled():
            return
        if (fault := task.exception()) is not None:
            self.faults.append(fault)
        self.addresses.pop(self.pods.pop(uid).address.ip)

    def _address(self) -> Address:
        """Returns a loopback address that only this test process uses."""
        self._address_count += 1
        count, pid = self._address_count, os.getpid()  # the process ID keeps parallel test processes apart
        loopback = f"127.{pid // 250 % 250 + 1}.{pid % 250 + 1}.{count % 250 + 2}"  # each part stays below 255
        address = Address(f"10.244.{count // 200}.{count % 200 + 2}", loopback)
        self.addresses[address.ip] = address.loopback
        return address


@asynccontextmanager
async def running_node(cluster: ControlPlane, folder: Path) -> AsyncIterator[Node]:
    """Runs a Node and its network, and ends all its processes afterwards."""
    async with cluster.client() as kube:
        node = Node(cluster, kube, folder)
        await node.network.start(str(cluster.egress))
        task = asyncio.ensure_future(node.run())
        try:
            yield node
        finally:
            task.cancel()
            (ended,) = await asyncio.gather(task, return_exceptions=True)
            if ended is not None and not isinstance(ended, asyncio.CancelledError):
                node.faults.append(ended)
            await node.end()
            await node.network.stop()
        assert node.faults == []
