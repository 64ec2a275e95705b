"""Runs the control plane, Flux's controllers and the operator that all cases share."""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import AsyncIterator, Callable, Collection
from contextlib import AsyncExitStack, asynccontextmanager
from typing import NamedTuple

from hooks.common.http import AsyncClient
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.kube.transport import MERGE_PATCH
from tests.bench.process import running
from tests.bench.rivals.flux import HelmReleases, Kustomizations
from tests.bench.rivals.stage import Admin, definitions
from tests.bench.rivals.watched import meanwhile
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.e2e.flux import controller
from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.installing.absent import standing_in
from tests.e2e.switching.sources import PlayedSources
from tests.e2e.waiting import PATIENCE
from tests.support.artifacts import KINDS, FakeSourceController, serving_artifacts
from tests.support.types import Object

FLAGS = ("--metrics-addr=0", "--health-addr=0", "--max-retry-delay=5s", "--requeue-dependency=1s")
"""With these addresses, a controller listens on no socket."""
CONTROLLERS = {Kustomizations: ("--no-remote-bases", f"--override-manager={SAP_OPERATOR_NAME}"), HelmReleases: ()}
LASTING_ERROR = 20.0
"""Seconds after which an error counts as final."""
EVERYTHING = "*"
"""A case that reserves this runs alone."""


class Failed(Exception):
    """A step of a case has not succeeded."""


class Reservations:
    """Lets cases wait for each other if they use the same Namespace or cluster-scoped object."""

    def __init__(self) -> None:
        self._queue: list[set[object]] = []
        self._changed = asyncio.Condition()

    @asynccontextmanager
    async def holding(self, names: Collection[object]) -> AsyncIterator[None]:
        own = {*names, object()}

        def is_free() -> bool:
            earlier = self._queue[: self._queue.index(own)]
            return not any(own & other or EVERYTHING in own | other for other in earlier)

        self._queue.append(own)
        try:
            async with self._changed:
                await self._changed.wait_for(is_free)
            yield
        finally:
            self._queue.remove(own)
            async with self._changed:
                self._changed.notify_all()


class Stage(NamedTuple):
    cluster: Cluster
    kube: AsyncClient
    admin: Admin
    flux: FakeSourceController
    node: Kubelet
    reservations: Reservations

    async def patch(self, path: str, change: Object, manager: str = "kubectl-patch") -> Object:
        headers, params = {"Content-Type": MERGE_PATCH}, {"fieldManager": manager}
        answer = await self.kube.patch(path, json=change, headers=headers, params=params)
        if not answer.is_success:
            raise Failed(answer.text)
        return dict(answer.json())

    async def until(self, path: str, done: Callable[[Object], object], *, strict: bool = False) -> Object:
        """Waits for a state of an object, which is empty if the object does not exist. Raises Failed.

        With `strict`, a lasting error of a Component or of one of Flux's objects ends the wait.
        """
        clock = asyncio.get_running_loop().time
        start = healthy = clock()
        while True:
            answer = await self.kube.get(path)
            live = answer.json() if answer.is_success else {}
            if (answer.is_success or answer.status_code == 404) and done(live):
                return live
            ready = ready_condition(live)
            is_failing = live.get("status", {}).get("state") == "Error" or ready.get("reason", "").endswith("Failed")
            healthy = healthy if strict and is_failing else clock()
            if clock() > min(start + PATIENCE / 2, healthy + LASTING_ERROR):
                raise Failed(f"gave up on {path}: {ready.get('reason')}: {ready.get('message', '')[:800]}")
            await asyncio.sleep(0.5)

    async def delete(self, path: str) -> None:
        await self.kube.delete(path)
        await self.until(path, lambda live: not live)

    def audit_position(self) -> int:
        return (self.cluster.folder / "audit.log").stat().st_size

    def writes_since(self, position: int) -> list[Object]:
        """Returns the audit events of the operator's successful writes, without dry runs."""
        with (self.cluster.folder / "audit.log").open("rb") as log:
            log.seek(position)
            lines = [line for line in log if line.startswith(b'{"kind":"Event"') and line.endswith(b"\n")]
        return [
            event
            for event in map(json.loads, lines)
            if event["verb"] in ("create", "update", "patch", "delete")
            and event["responseStatus"]["code"] < 300
            and "dryRun=" not in event["requestURI"]
        ]


def path_of(obj: Object) -> str:
    """Returns the path of a Component, a Kustomization or a HelmRelease."""
    meta = obj["metadata"]
    return f"/apis/{obj['apiVersion']}/namespaces/{meta['namespace']}/{obj['kind'].lower()}s/{meta['name']}"


def ready_condition(live: Object) -> Object:
    return next((item for item in live.get("status", {}).get("conditions", ()) if item["type"] == "Ready"), {})


@asynccontextmanager
async def _sources(admin: Admin, cluster: Cluster) -> AsyncIterator[FakeSourceController]:
    crds = definitions("SOURCE_CONTROLLER_CRDS") or flux_definitions(*KINDS, "HelmRepository", "ExternalArtifact")
    async with serving_artifacts() as artifacts:
        if controller.BINARY:
            async with controller.real_flux(admin, artifacts, crds, cluster, cluster.folder) as real:
                real.interval = "5s"
                yield await real.install()
        else:
            played = PlayedSources(admin, artifacts, crds)
            await played.install()
            async with meanwhile(played.follow_charts()):
                yield played


@asynccontextmanager
async def staged(cluster: Cluster) -> AsyncIterator[Stage]:
    """Starts those of Flux's controllers that the environment names."""
    async with AsyncExitStack() as opened:
        kube = await opened.enter_async_context(cluster.client())
        kube.timeout = PATIENCE
        admin = Admin(kube)
        flux = await opened.enter_async_context(_sources(admin, cluster))
        environ = {"KUBECONFIG": str(cluster.admin), "HOME": str(cluster.folder), "TMPDIR": str(cluster.folder)}
        for side, flags in CONTROLLERS.items():
            if program := os.environ.get(side.VARIABLE):
                await admin.apply(*(definitions(f"{side.VARIABLE}_CRDS") or flux_definitions(side.KIND)))
                await admin.until_served(side.KIND)
                log = cluster.folder / f"{side.KIND.lower()}.log"
                await opened.enter_async_context(running([program, *FLAGS, *flags], log, environ=environ))
        node = await opened.enter_async_context(kubelet(cluster))
        await opened.enter_async_context(standing_in(cluster))
        await opened.enter_async_context(real_components(cluster, cluster.folder, processes=True))
        yield Stage(cluster, kube, admin, flux, node, Reservations())
