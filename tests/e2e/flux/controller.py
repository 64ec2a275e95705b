"""Runs the binary that SOURCE_CONTROLLER names, in place of the simulated source controller."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator, Iterable
from contextlib import ExitStack, asynccontextmanager
from pathlib import Path

from hooks.common.kube_types.conditions import conditions_by_type
from tests.e2e.controlplane.cluster import HOST, ControlPlane, free_ports
from tests.e2e.controlplane.processes import background_process
from tests.e2e.flux.servers import RepositoryServers
from tests.e2e.metacontroller import serving
from tests.support.artifacts import ArtifactServer, FakeSourceController, Meanwhile, Repository
from tests.support.component.app import AppUser
from tests.support.types import Object
from tests.support.waiting import until

BINARY = os.environ.get("SOURCE_CONTROLLER", "")
REAL_FLUX_LABEL = "real-flux"
"""The controller leaves sources without this label to the simulated controller. Their URLs are not on this machine."""
FLAGS = ("--metrics-addr=0", "--health-addr=0", "--max-retry-delay=1s", f"--watch-label-selector={REAL_FLUX_LABEL}")


class RealFlux(FakeSourceController):
    """Publishes releases on real servers, and waits until the real source controller has fetched them."""

    interval = "1s"

    def __init__(
        self, user: AppUser, artifacts: ArtifactServer, definitions: Iterable[str], cluster: ControlPlane, folder: Path
    ) -> None:
        super().__init__(user, artifacts, definitions)
        self.servers = RepositoryServers(folder, self.down)
        self.stack = ExitStack()
        self._kubeconfig, self._folder = cluster.admin, folder
        self._digests: dict[tuple[Repository, str], str] = {}

    async def install(self) -> FakeSourceController:
        await super().install()
        storage, address = self._folder / "artifacts", f"{HOST}:{free_ports(1)[0]}"
        storage.mkdir()
        flags = (*FLAGS, f"--storage-path={storage}", f"--storage-addr={address}", f"--storage-adv-addr={address}")
        env = {"KUBECONFIG": str(self._kubeconfig), "HOME": str(self._folder), "TMPDIR": str(self._folder)}
        log = self._folder / "source-controller.log"
        self.process = self.stack.enter_context(background_process([BINARY, *flags], log, env=env))
        return self

    async def release(self, source: Repository, tag: str, data: bytes) -> None:
        await super().release(source, tag, data)
        self._digests[source, tag] = await self.servers.release(source, tag, data)

    def revision(self, source: Repository, tag: str) -> str:
        newest = {"GitRepository": "main", "OCIRepository": "latest"}.get(source.kind)
        digest = self._digests[source, tag]
        return f"{self._tags[source] or newest}@{digest}" if newest else digest

    async def select(self, source: Repository, tag: str | None = None, meanwhile: Meanwhile = None) -> None:
        if source.kind == "HelmChart":
            spec = {"interval": self.interval, **self.servers.spec(source)}
            await self.user.apply(self._manifest(source, {}) | {"kind": "HelmRepository", "spec": spec})
        await super().select(source, tag)

    async def fetch(self, source: Repository, meanwhile: Meanwhile = None) -> None:
        """Waits for the result. The real controller cannot pause between its writes, so `meanwhile` never runs."""
        tag = self._available(source)  # empty if the fetch must fail

        async def is_fetched() -> bool:
            live = await self.user.live(source.kind, source.name, source.namespace)
            status, generation = live.get("status", {}), live["metadata"]["generation"]
            conditions = conditions_by_type(status.get("conditions"))
            ready = conditions.get("Ready", {})
            if (ready.get("status"), ready.get("observedGeneration")) != (str(bool(tag)), generation):
                return False
            if tag and status.get("artifact", {}).get("revision") != self.revision(source, tag):
                return False
            # Flux does not update observedGeneration while it retries a failed fetch.
            return status["observedGeneration"] == generation or not (tag or "Stalled" in conditions)

        await until(is_fetched, describe=lambda: self.user.live(source.kind, source.name, source.namespace))

    def _manifest(self, source: Repository, spec: Object) -> Object:
        chart = {"chart": source.name, "sourceRef": {"kind": "HelmRepository", "name": source.name}}
        found = chart if source.kind == "HelmChart" else self.servers.spec(source)
        manifest = super()._manifest(source, {**spec, **found})
        manifest["metadata"]["labels"] = {REAL_FLUX_LABEL: "true"}
        return manifest


@asynccontextmanager
async def real_flux(
    user: AppUser, artifacts: ArtifactServer, definitions: Iterable[str], cluster: ControlPlane, folder: Path
) -> AsyncIterator[FakeSourceController]:
    """Starts the servers. The controller starts with `install`, and `folder` gets its log."""
    flux = RealFlux(user, artifacts, definitions, cluster, folder)
    async with serving(flux.servers) as server:
        flux.servers.host = server.url.removeprefix("http://")
        with flux.stack:
            yield flux
