"""Runs one Pod: volumes, process, readiness, and its end in the order of a kubelet.

It supports only what the operator needs: one container, HTTP readiness, `preStop.sleep`, SIGTERM and the grace period.
"""

from __future__ import annotations

import asyncio
import os
import signal
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from hooks.common.http import AsyncClient, HTTPError
from tests.e2e.controlplane import pod_status
from tests.e2e.controlplane.cluster import merge_patch
from tests.e2e.controlplane.kubelet import bind_pod, remove_pod
from tests.e2e.controlplane.processes import die_with_parent
from tests.e2e.machine import files
from tests.e2e.machine.images import Container, Process, process
from tests.support.pages import REPO_ROOT
from tests.support.types import Object

if TYPE_CHECKING:
    from tests.e2e.machine.node import Node

CHECK_INTERVAL, CHECK_INTERVAL_WHEN_READY = 0.3, 2.0
"""Seconds between two checks of a Pod. Each check reads the Pod's volumes and probes it, which costs CPU time."""


class Address(NamedTuple):
    """The address in the cluster and the one on this machine."""

    ip: str
    loopback: str


class Pod:
    """The machine updates `item`, and then sets `changed`. The Pod ends when it has a deletionTimestamp."""

    def __init__(self, machine: Node, item: Object, address: Address) -> None:
        self.item = item
        self.address = address
        self._machine = machine
        meta = item["metadata"]
        self._path = f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}"
        self._container = item["spec"]["containers"][0]
        self._folder = machine.folder / meta["namespace"] / meta["name"]
        self._running: asyncio.subprocess.Process | None = None
        self._starts = 0
        self.changed = asyncio.Event()
        self._last_status: Object = {}

    @property
    def log(self) -> Path:
        return self._folder / "log"

    async def run(self) -> None:
        """Returns when the Pod is gone from the API server."""
        self._folder.mkdir(parents=True, exist_ok=True)
        if not self.item["spec"].get("nodeName"):
            await bind_pod(self._machine.kube, self.item, self._machine.name)
        while not self._is_deleting:
            try:
                await self._mount()
                await self._run_or_probe()
            except files.MissingSource as error:
                await self._write_status(ready=False, waiting=("ContainerCreating", str(error)))
            except HTTPError:
                pass  # the API server is down; the process keeps running, as with a kubelet
            is_ready = self._last_status.get("containerStatuses", [{}])[0].get("ready")
            with suppress(TimeoutError):
                await asyncio.wait_for(self.changed.wait(), CHECK_INTERVAL_WHEN_READY if is_ready else CHECK_INTERVAL)
            self.changed.clear()
        await self._end()

    @property
    def _is_deleting(self) -> bool:
        return bool(self.item["metadata"].get("deletionTimestamp"))

    async def _mount(self) -> None:
        for volume in self.item["spec"].get("volumes") or ():
            if volume["name"].startswith("kube-api-access-"):
                continue  # a kubeconfig replaces it
            found = await files.contents(self._machine.kube, self.item["metadata"]["namespace"], volume)
            target = self._folder / "volumes" / volume["name"]
            target.mkdir(parents=True, exist_ok=True)
            if found is not None:
                files.replace_files(target, found)

    async def _run_or_probe(self) -> None:
        """Starts the process if it does not run. Otherwise checks its readiness."""
        code = self._running.returncode if self._running else None
        if code is not None and self.item["spec"]["restartPolicy"] == "Never":
            await self._write_status(ready=False, code=code)
            return
        if (self._running is None or code is not None) and not await self._start():
            return
        await self._write_status(ready=await self._ready())

    async def _start(self) -> bool:
        inputs = await self._container_inputs()
        spec = process(self._container["image"], inputs)
        if spec is None:
            await self._write_status(ready=False, waiting=("ImagePullBackOff", f"unknown: {self._container['image']}"))
            return False
        self._starts += 1
        self._running = await self._spawn(spec)
        return True

    async def _container_inputs(self) -> Container:
        arguments = [*self._container.get("command", ()), *self._container.get("args", ())]
        return Container(
            # Without the programs of the images.
            [self._local_path(word) for word in arguments if word not in ("/manager", "/usr/bin/metacontroller")],
            self.address.loopback,
            await self._machine.kubeconfig(self.item),
            self._machine.proxy,
        )

    @property
    def pid(self) -> int:
        assert self._running is not None, "the Pod has not started"
        return self._running.pid

    def _local_path(self, word: str) -> str:
        """Replaces the path of a mount with its path on this machine. The folder of a released version stays."""
        if Path(word, "hooks", "__main__.py").exists():
            return word
        for mount in self._container.get("volumeMounts") or ():
            if mount["mountPath"] in word:
                return word.replace(mount["mountPath"], str(self._folder / "volumes" / mount["name"]))
        return word

    async def _spawn(self, spec: Process) -> asyncio.subprocess.Process:
        inherited = {name: text for name, text in os.environ.items() if not name.startswith("ARUBA_")}
        variables = {
            item["name"]: self._local_path(item["value"])
            for item in self._container.get("env") or ()
            if "value" in item
        }
        with self.log.open("ab") as log:
            return await asyncio.create_subprocess_exec(
                *spec.command,
                env={**inherited, **variables, **spec.environ},
                cwd=REPO_ROOT,
                stdout=log,
                stderr=log,
                preexec_fn=die_with_parent,
            )

    async def _ready(self) -> bool:
        """Ignores the probe's period, which would only slow the tests down."""
        probe = (self._container.get("readinessProbe") or {}).get("httpGet")
        if probe is None:
            return True
        ports = {port.get("name"): port["containerPort"] for port in self._container.get("ports") or ()}
        port = ports.get(probe["port"], probe["port"])
        try:
            async with AsyncClient(timeout=30, verify=False) as client:  # plain HTTP; loading the CAs takes 35 ms
                return (await client.get(f"http://{self.address.loopback}:{port}{probe['path']}")).status_code == 200
        except HTTPError:
            return False

    async def _write_status(
        self, *, ready: bool, waiting: tuple[str, str] | None = None, code: int | None = None
    ) -> None:
        """Writes the status if it has changed. `code` is the exit code of a process that does not start again."""
        since, restarts = self.item["metadata"]["creationTimestamp"], max(0, self._starts - 1)
        if waiting is not None:
            status = pod_status.waiting(self.item, since, *waiting)
        elif code is not None:
            status = pod_status.ended(self.item, since, since, code, restarts)
        else:
            status = pod_status.running(self.item, since, ready=ready, restarts=restarts)
        status |= {"podIP": self.address.ip, "podIPs": [{"ip": self.address.ip}]}
        if status != self._last_status:
            response = await merge_patch(self._machine.kube, f"{self._path}/status", {"status": status})
            if response.status_code == 200:
                self._last_status = status

    async def _end(self) -> None:
        """Waits for `preStop`, sends SIGTERM, kills the process after the grace period, and removes the Pod."""
        grace = float(self.item["metadata"].get("deletionGracePeriodSeconds") or 0)
        pause = ((self._container.get("lifecycle") or {}).get("preStop") or {}).get("sleep") or {}
        began = asyncio.get_running_loop().time()
        if self._running is not None and self._running.returncode is None:
            await asyncio.sleep(min(float(pause.get("seconds", 0)), grace))
            await self.kill(max(1.0, began + grace - asyncio.get_running_loop().time()))
        with suppress(HTTPError):
            await remove_pod(self._machine.kube, self.item)

    async def kill(self, grace: float) -> None:
        """Sends SIGTERM, and SIGKILL after the grace period."""
        if self._running is None or self._running.returncode is not None:
            return
        self._running.send_signal(signal.SIGTERM)
        try:
            await asyncio.wait_for(self._running.wait(), grace)
        except TimeoutError:
            self._running.kill()
            await self._running.wait()
