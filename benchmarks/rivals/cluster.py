"""The control plane that all compared tools (sides) use in turn, with its audit log and Flux's sources."""

from __future__ import annotations

import asyncio
import json
import os
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml

from benchmarks.process import cpu_seconds
from benchmarks.rivals.loads import NAMESPACE, Load
from benchmarks.rivals.watches import background_tasks, watching
from benchmarks.rivals.workloads import GROUPS, report_ready
from benchmarks.shipped import workers
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.api_resources import ApiResource
from hooks.component.names import ACCOUNT
from hooks.component.names import NAMESPACE as OPERATOR_NAMESPACE
from tests.e2e.components import install_components
from tests.e2e.controlplane.cluster import WITHOUT_WEBHOOKS, ControlPlane
from tests.e2e.flux import controller
from tests.support.artifacts import GROUP, KINDS, FakeSourceController, serving_artifacts
from tests.support.component.app import AppUser
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

CHART = "component-operator"
WORKERS = workers(CHART)
"""The number of parallel workers that each compared tool gets."""
CONTROLLERS = ("garbage-collector-controller", "clusterrole-aggregation-controller")  # of kube-controller-manager
AUDIT = """
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived, ResponseStarted]
rules: [{level: Metadata, userGroups: ["system:serviceaccounts"]}]
"""
"""Logs the requests of ServiceAccounts, which only the compared tools use."""
QUIET_SECONDS = 0.4
"""Seconds without a request after which a side has sent its queued Events."""
LONGEST_WAIT = 60
"""Seconds to wait for that. Thousands of Components are never quiet, because each is checked every ten minutes."""


class Admin(AppUser):
    """The cluster's administrator, who sends as few requests as possible."""

    def __init__(self, client: AsyncClient) -> None:
        super().__init__(client, SystemClock(), read_log=str, restart_hooks=None)
        self._known: dict[str, ApiResource] = {}

    async def _find(self, kind: str) -> ApiResource | None:
        """Remembers all kinds permanently. A new discovery would add to the cost of a phase."""
        if kind not in self._known:
            found = await self._objects.resources(fresh=True)
            self._known = {item.kind: item for item in reversed(list(found))}  # the first group with a kind wins
        return self._known.get(kind)

    async def every(self, kind: str) -> list[Object]:
        """Returns the objects of a kind in all Namespaces."""
        resource = await self._find(kind)
        return await self._objects.list(resource) if resource else []

    async def remove(self, item: Object) -> None:
        """Deletes an object with one request."""
        resource, meta = await self._resource(item["kind"]), item["metadata"]
        place = f"namespaces/{meta.get('namespace', NAMESPACE)}/" if resource.namespaced else ""
        root = "apis" if "/" in item["apiVersion"] else "api"
        response = await self.client.delete(f"/{root}/{item['apiVersion']}/{place}{resource.plural}/{meta['name']}")
        assert response.is_success, response.text


class BenchCluster:
    """The control plane and Flux's sources for one scenario."""

    def __init__(self, cluster: ControlPlane, admin: Admin, flux: FakeSourceController) -> None:
        self.cluster, self.admin, self.flux = cluster, admin, flux
        self.folder = cluster.folder
        self._audit = cluster.folder / "audit.log"
        self._read = 0  # how many bytes of the audit log have been counted

    async def account_kubeconfig(self, name: str) -> Path:
        """Returns a kubeconfig with all permissions. The audit log shows its requests under this name."""
        account = {"kind": "ServiceAccount", "name": name, "namespace": "default"}
        binding = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding"}
        binding |= {"subjects": [account], "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"}}
        await self.admin.apply(
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}},
            binding | {"metadata": {"name": f"bench-{name}"}},
        )
        return await self.cluster.account_kubeconfig("default", name)

    async def release(self, load: Load) -> None:
        """Puts the versions of a load on the server of its source."""
        for version, archive in load.releases().items():
            await self.flux.release(load.source, version, archive)

    @asynccontextmanager
    async def publishing(self, load: Load, version: str) -> AsyncIterator[str]:
        """Yields the revision as soon as the source shows it. So the source controller's time counts for no side."""
        source = load.source

        def has_revision(item: Object | None) -> bool:
            artifact = (item or {}).get("status", {}).get("artifact")
            return bool(artifact) and artifact["revision"] == self.flux.revision(source, version)

        path = f"/apis/{GROUP}/v1/namespaces/{NAMESPACE}/{KINDS[source.kind][1]}"  # the kind's plural
        async with watching(self.admin.client, path) as sources, asyncio.TaskGroup() as group:
            group.create_task(self.flux.select(source, version))
            await asyncio.sleep(0)  # the revision depends on the tag that the task selects
            await sources.until([source.name], has_revision)
            yield self.flux.revision(source, version)

    def cpu(self) -> float:
        return sum(map(cpu_seconds, self.cluster.pids))

    async def requests(self) -> Counter[tuple[str, str, str]]:
        """Waits until the sides are quiet. Returns their requests since the last call, by user, verb and resource."""
        sizes = [-1]  # of the audit log

        def is_quiet() -> bool:
            sizes.append(self._audit.stat().st_size)
            return sizes[-1] == sizes[-2]

        with suppress(AssertionError):
            await until(is_quiet, within=LONGEST_WAIT, every=QUIET_SECONDS)
        with self._audit.open("rb") as log:
            log.seek(self._read)
            text = log.read().rpartition(b"\n")[0]
        self._read += len(text) + bool(text)  # and the last line break
        return Counter(_request(json.loads(line)) for line in text.splitlines())


def _request(event: Object) -> tuple[str, str, str]:
    user, target = event["user"]["username"], event.get("objectRef", {"resource": "discovery"})
    user = "hooks" if user.endswith(f":{OPERATOR_NAMESPACE}:{ACCOUNT}") else user.rpartition(":")[2]
    verb = "dry-run" if "dryRun=" in event["requestURI"] else event["verb"]
    return user, verb, "/".join(filter(None, (target.get("resource"), target.get("subresource"))))


def definitions(variable: str) -> list[str]:
    """Returns the CRDs in the file that an environment variable names."""
    text = Path(os.environ[variable]).read_text() if os.environ.get(variable) else ""
    return [json.dumps(item) for item in yaml.load_all(text, yaml.CSafeLoader) if item]


@asynccontextmanager
async def bench_cluster(start_time: float = 0) -> AsyncIterator[BenchCluster]:
    """Starts the control plane. Each workload needs `start_time` seconds to become ready."""
    async with AsyncExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="bench-")))
        (folder / "everybody.yaml").write_text(AUDIT)
        audit = f"--audit-policy-file={folder / 'everybody.yaml'}", "--audit-log-maxsize=100000"
        cluster = stack.enter_context(ControlPlane(folder, *audit, WITHOUT_WEBHOOKS, controllers=CONTROLLERS))
        kube = await stack.enter_async_context(cluster.client())
        kube.timeout = REAL_TIMEOUT  # the sides keep the API server busy
        await install_components(kube)
        admin = Admin(kube)
        await admin.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        await stack.enter_async_context(
            background_tasks(*(report_ready(kube, plural, start_time) for plural in GROUPS))
        )
        flux_arguments = (
            admin,
            await stack.enter_async_context(serving_artifacts()),
            definitions("SOURCE_CONTROLLER_CRDS"),
        )
        real = controller.real_flux(*flux_arguments, cluster, folder)
        flux = await stack.enter_async_context(real) if controller.BINARY else FakeSourceController(*flux_arguments)
        flux.interval = "1h"  # a poll would disturb the measurement
        await flux.install()
        yield BenchCluster(cluster, admin, flux)
