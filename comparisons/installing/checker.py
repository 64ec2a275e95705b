"""Installs, upgrades and deletes one chart, and checks the hook runs and the objects of each operation."""

from __future__ import annotations

import re
import time
from pathlib import Path

from comparisons.installing.stand_ins import running_stand_ins
from tests.e2e.components import real_components
from tests.e2e.controlplane import expected
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.support.artifacts import ArtifactServer, digest_of, pack, serving_artifacts
from tests.support.component.user import User, component
from tests.support.types import Object
from tests.support.waiting import until

LASTING_ERROR = 30.0
"""Seconds after which the state Error counts as final."""


async def check_chart(cluster: ControlPlane, chart: Path) -> dict[str, list[str]]:
    """Returns the hook runs of each operation. Raises AssertionError if something is not as the chart calls for."""
    async with (
        serving_artifacts() as artifacts,
        real_components(cluster, cluster.folder, processes=True) as user,
        kubelet(cluster) as node,
        running_stand_ins(cluster),
    ):
        checker = ChartChecker(cluster, user, node, artifacts, chart)
        return {
            "install": await checker.install(),
            "upgrade": await checker.upgrade(),
            "delete": await checker.delete(),
        }


class ChartChecker:
    """Each operation returns its hook runs. Component and Namespace have the name of the chart's folder."""

    def __init__(
        self, cluster: ControlPlane, user: User, node: Kubelet, artifacts: ArtifactServer, chart: Path
    ) -> None:
        self._cluster = cluster
        self._user = user
        self._node = node
        self._artifacts = artifacts
        self._name = re.sub("[^a-z0-9]+", "-", chart.name.lower()).strip("-")
        found = (file for file in chart.rglob("*") if file.is_file())
        self._files = {f"chart/{file.relative_to(chart)}": file.read_bytes() for file in found}
        self._objects: list[Object] = []
        self._created: dict[str, Object] = {}
        self._counted = 0  # how many of the kubelet's runs belong to earlier operations

    async def install(self) -> list[str]:
        await self._user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self._name}})
        await self._roll_out("install", *await expected.capabilities(self._user.client))
        return self._runs("install")

    async def upgrade(self) -> list[str]:
        """The chart gets its next version."""

        def next_version(found: re.Match[bytes]) -> bytes:
            return b"%s%d" % (found[1], int(found[2]) + 1)

        text = self._files["chart/Chart.yaml"]
        self._files["chart/Chart.yaml"] = re.sub(rb"(?m)^(version:\D*(?:\d+\.)*)(\d+)", next_version, text)
        await self._roll_out("upgrade", "--is-upgrade", "--dry-run=server", "--disable-openapi-validation")
        return self._runs("upgrade")

    async def delete(self) -> list[str]:
        await self._user.delete("Component", self._name, self._name)
        await self._until("delete", state="")
        # By UID, because Kubernetes can create an aggregated ClusterRole again while its parts are deleted.
        remaining = [item for uid, item in (await self._existing()).items() if uid in self._created]
        leftovers = [expected.key(item) for item in remaining if not expected.is_kept(item)]
        assert not leftovers, f"delete: leaves {', '.join(leftovers)}"
        return self._runs("delete")

    async def _roll_out(self, operation: str, *flags: str) -> None:
        # The notes make no object. In some charts, they fail each upgrade that is not given the passwords.
        files = {path: data for path, data in self._files.items() if not path.endswith("NOTES.txt")}
        self._objects = await expected.render_with_helm(self._cluster, files, self._name, *flags)
        data = pack(self._files)
        url = self._artifacts.put(f"/{operation}.tgz", data, ETag=digest_of(data))
        manifest = component(self._name, sourceRef={"httpRepository": {"url": url}}, path="chart")
        await self._user.apply(manifest | {"metadata": {"name": self._name, "namespace": self._name}})
        await self._until(operation, "Ready")
        self._created = await self._existing()
        missing = [expected.key(item) for item in self._ordinary if item not in self._created.values()]
        assert not missing, f"{operation}: lacks {', '.join(missing)}"

    async def _until(self, operation: str, state: str) -> None:
        """Waits until the Component has this state or is deleted."""
        status, last_healthy = {}, time.monotonic()

        def describe() -> str:
            messages = " ".join(condition["message"] for condition in status.get("conditions", ()))
            return f"{operation}: {status.get('state')}: {messages}"

        async def has_state() -> bool:
            nonlocal status, last_healthy
            if not (live := await self._user.get("Component", self._name, self._name)):
                return True
            status = live.get("status", {})
            last_healthy = last_healthy if status.get("state") == "Error" else time.monotonic()
            assert time.monotonic() < last_healthy + LASTING_ERROR, describe()
            return (status.get("state"), status.get("observedGeneration")) == (state, live["metadata"]["generation"])

        await until(has_state, every=0.5, describe=describe)

    @property
    def _ordinary(self) -> list[Object]:
        """A plain Job may be gone because of its time to live."""
        return [item for item in self._objects if not expected.events(item) and item["kind"] != "Job"]

    async def _existing(self) -> dict[str, Object]:
        """Returns the manifests of the ordinary objects that exist, by their UID."""
        kube, found, paths = self._user.client, {}, {}
        for version in {item["apiVersion"] for item in self._ordinary}:
            root = f"/apis/{version}" if "/" in version else f"/api/{version}"
            response = await kube.get(root)
            for entry in response.json()["resources"] if response.status_code != 404 else ():
                template = (
                    f"{root}/namespaces/{{}}/{entry['name']}" if entry["namespaced"] else f"{root}/{entry['name']}"
                )
                paths.setdefault((version, entry["kind"]), template)  # a resource comes before its subresources
        for item in self._ordinary:
            meta, template = item["metadata"], paths.get((item["apiVersion"], item["kind"]))
            path = template and f"{template.format(meta.get('namespace') or self._name)}/{meta['name']}"
            if path and (response := await kube.get(path)).is_success:
                found[response.json()["metadata"]["uid"]] = item
        return found

    def _runs(self, operation: str) -> list[str]:
        new, self._counted = self._node.runs[self._counted :], len(self._node.runs)
        plain = {expected.key(item) for item in self._objects if not expected.events(item)}
        ran = [run.owner + " (killed)" * run.killed for run in new if run.is_finite and run.owner not in plain]
        wanted = expected.runs(self._objects, operation)
        assert ran == wanted, f"{operation}: runs {ran}, but the chart calls for {wanted}"
        return ran
