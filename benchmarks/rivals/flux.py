"""Runs Flux's kustomize and helm controllers for the comparison, tuned for speed. Both wait for ready objects."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import TemporaryDirectory

from benchmarks.process import running
from benchmarks.rivals.cluster import WORKERS, BenchCluster, definitions
from benchmarks.rivals.loads import NAMESPACE, Chart, Load, Manifests
from benchmarks.rivals.sides import Operator, Side, Start, resource_manifest
from benchmarks.rivals.watches import watching
from tests.support.types import Object

INTERVAL = "10m"
"""The same interval as a Component has by default."""
RETRY_INTERVAL = "1s"
"""Under load, single reconciliations of Flux fail. By default, it would repeat them only after `INTERVAL`."""
IN_MEMORY = "/dev/shm"  # noqa: S108 - it gets a private folder with a random name
"""Flux unpacks the whole source for each reconciliation, which is faster in memory."""
REQUEUE_OF_CHAIN, REQUEUE_OF_WAVES = "--requeue-dependency=100ms", "--requeue-dependency=250ms"
"""Flux polls a dependency, by default every 30 seconds. Each poll costs CPU time, so longer steps get fewer polls."""


class Kustomizations(Operator):
    VARIABLE, API, KIND = "KUSTOMIZE_CONTROLLER", "kustomize.toolkit.fluxcd.io/v1", "Kustomization"
    FLAGS = (f"--concurrent-ssa={WORKERS}",)

    def manifests(self, load: Manifests, _version: str) -> list[Object]:
        spec = {"sourceRef": {"kind": "GitRepository", "name": load.name}, "interval": INTERVAL}
        spec |= {"prune": True, "wait": True, "retryInterval": RETRY_INTERVAL}
        return [
            resource_manifest(
                self.API, self.KIND, name, path=f"apps/{name}", dependsOn=[{"name": after}] * bool(after), **spec
            )
            for name, _objects, after, _own_source in load.folders
        ]


class HelmReleases(Operator):
    VARIABLE, API, KIND = "HELM_CONTROLLER", "helm.toolkit.fluxcd.io/v2", "HelmRelease"
    FLAGS = ()

    def manifests(self, load: Chart, version: str) -> list[Object]:
        spec = {"chartRef": {"kind": "HelmChart", "name": load.name}, "interval": INTERVAL}
        return [resource_manifest(self.API, self.KIND, load.name, values=load.values(version), **spec)]

    def has_revision(self, _status: Object, _revision: str) -> bool:
        """The chart stays the same and only the values change, so `observedGeneration` is enough."""
        return True


def flux_for(load: Load, *flags: str) -> dict[str, Start]:
    """Returns the function that starts Flux, under the key `flux`, if a variable names the controller for this load."""
    side = HelmReleases if isinstance(load, Chart) else Kustomizations
    program = os.environ.get(side.VARIABLE)

    @asynccontextmanager
    async def start(bench: BenchCluster) -> AsyncIterator[Side]:
        crds = definitions(f"{side.VARIABLE}_CRDS")
        assert crds, f"{side.VARIABLE}_CRDS is not set: name the file with the CRDs of {side.VARIABLE}"
        await bench.admin.apply(*crds)
        await bench.admin.until_served(side.KIND)
        variables = {"KUBECONFIG": str(await bench.account_kubeconfig("flux")), "HOME": str(bench.folder)}
        command = [program, "--metrics-addr=0", "--health-addr=0", f"--concurrent={WORKERS}", *side.FLAGS, *flags]
        with TemporaryDirectory(prefix="bench-", dir=IN_MEMORY) as scratch:
            async with (
                running(command, bench.folder / "flux.log", environ=variables | {"TMPDIR": scratch}) as process,
                watching(
                    bench.admin.client, f"/apis/{side.API}/namespaces/{NAMESPACE}/{side.KIND.lower()}s"
                ) as watched,
            ):
                yield side(bench, watched, {"flux": [process.child.pid]})

    return {"flux": start} if program else {}
