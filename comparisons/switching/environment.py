"""Runs the control plane, Flux's controllers and the operator that all cases share."""

from __future__ import annotations

import asyncio
import json
import os
import time
from collections.abc import AsyncIterator, Callable, Collection
from contextlib import AsyncExitStack, asynccontextmanager
from typing import NamedTuple

from benchmarks.process import running
from benchmarks.rivals.cluster import Admin, definitions
from benchmarks.rivals.flux import HelmReleases, Kustomizations
from benchmarks.rivals.watches import background_tasks
from comparisons.installing.stand_ins import running_stand_ins
from comparisons.switching.sources import SimulatedSources
from hooks.common.http import AsyncClient
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.e2e.flux import controller
from tests.e2e.flux.definitions import flux_definitions
from tests.support.artifacts import KINDS, FakeSourceController, serving_artifacts
from tests.support.checks import condition
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

FLAGS = ("--metrics-addr=0", "--health-addr=0", "--max-retry-delay=5s", "--requeue-dependency=1s")
"""With these addresses, a controller listens on no socket."""
CONTROLLERS = {Kustomizations: ("--no-remote-bases", f"--override-manager={SAP_OPERATOR_NAME}"), HelmReleases: ()}
"""The flags of Flux's controllers. Each class has the KIND, and the environment VARIABLE that names the program."""
LASTING_ERROR = 20.0
"""Seconds after which an error counts as final."""
EVERYTHING = "*"
"""A case that reserves this runs alone."""


class StepFailed(Exception):
    """A step of a case has not succeeded."""


class Reservations:
    """Lets cases wait for each other if they use the same Namespace or cluster-scoped object."""

    def __init__(self) -> None:
        self._queue: list[set[object]] = []
        self._changed = asyncio.Condition()

    @asynccontextmanager
    async def holding(self, names: Collection[object]) -> AsyncIterator[None]:
        own = {*names, object()}  # the object makes this entry differ from all others in the queue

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


class TakeoverEnvironment(NamedTuple):
    cluster: ControlPlane
    kube: AsyncClient
    admin: Admin
    flux: FakeSourceController
    node: Kubelet
    reservations: Reservations

    async def patch(self, path: str, change: Object, manager: str = "kubectl-patch") -> Object:
        params = {"fieldManager": manager}
        response = await merge_patch(self.kube, path, change, params=params)
        if not response.is_success:
            raise StepFailed(response.text)
        return dict(response.json())

    async def until(self, path: str, done: Callable[[Object], object], *, strict: bool = False) -> Object:
        """Waits for a state of an object, which is empty if the object does not exist. Raises StepFailed.

        With `strict`, a lasting error of a Component or of one of Flux's objects ends the wait.
        """
        live, last_healthy = {}, time.monotonic()

        async def is_done() -> bool:
            nonlocal live, last_healthy
            response = await self.kube.get(path)
            live = response.json() if response.is_success else {}
            if (response.is_success or response.status_code == 404) and done(live):
                return True
            reason = condition(live, "Ready").get("reason", "")
            is_failing = live.get("status", {}).get("state") == "Error" or reason.endswith("Failed")
            last_healthy = last_healthy if strict and is_failing else time.monotonic()
            assert time.monotonic() < last_healthy + LASTING_ERROR
            return False

        try:
            await until(is_done, REAL_TIMEOUT / 2, every=0.5)
        except AssertionError:
            ready = condition(live, "Ready")
            raise StepFailed(f"gave up on {path}: {ready.get('reason')}: {ready.get('message', '')[:800]}") from None
        return live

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


@asynccontextmanager
async def _sources(admin: Admin, cluster: ControlPlane) -> AsyncIterator[FakeSourceController]:
    crds = definitions("SOURCE_CONTROLLER_CRDS") or flux_definitions(*KINDS, "HelmRepository", "ExternalArtifact")
    async with serving_artifacts() as artifacts:
        if controller.BINARY:
            async with controller.real_flux(admin, artifacts, crds, cluster, cluster.folder) as real:
                real.interval = "5s"
                yield await real.install()
        else:
            simulated = SimulatedSources(admin, artifacts, crds)
            await simulated.install()
            async with background_tasks(simulated.follow_charts()):
                yield simulated


@asynccontextmanager
async def takeover_environment(cluster: ControlPlane) -> AsyncIterator[TakeoverEnvironment]:
    """Starts those of Flux's controllers that the environment names."""
    async with AsyncExitStack() as stack:
        kube = await stack.enter_async_context(cluster.client())
        kube.timeout = REAL_TIMEOUT
        admin = Admin(kube)
        flux = await stack.enter_async_context(_sources(admin, cluster))
        environ = {"KUBECONFIG": str(cluster.admin), "HOME": str(cluster.folder), "TMPDIR": str(cluster.folder)}
        for reconciler, flags in CONTROLLERS.items():
            if program := os.environ.get(reconciler.VARIABLE):
                await admin.apply(*(definitions(f"{reconciler.VARIABLE}_CRDS") or flux_definitions(reconciler.KIND)))
                await admin.until_served(reconciler.KIND)
                log = cluster.folder / f"{reconciler.KIND.lower()}.log"
                await stack.enter_async_context(running([program, *FLAGS, *flags], log, environ=environ))
        node = await stack.enter_async_context(kubelet(cluster))
        await stack.enter_async_context(running_stand_ins(cluster))
        user = await stack.enter_async_context(real_components(cluster, cluster.folder, processes=True))
        await user.restart_hooks(prune="automatic")  # the tools that it is compared with delete data without asking
        yield TakeoverEnvironment(cluster, kube, admin, flux, node, Reservations())
