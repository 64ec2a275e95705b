"""Plays difficult upgrades with the real Helm and with a Component, each in a Namespace of its own.

Each case returns what a user would see. The Component must do what Helm does, or better.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from hooks.component.model.names import ROLLBACK
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import CONTROLLERS, ControlPlane, temporary_control_plane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.controlplane.processes import run_helm
from tests.e2e.install_environment import AdminShell
from tests.support.component.app import AppUser, job, manifest
from tests.support.component.commands import Commands
from tests.support.component.runs import with_helm_annotations
from tests.support.component.upgrades import (
    PVC,
    autoscaler,
    changed_database,
    claim_spec,
    database_stateful_set,
    pod_using,
    scale,
    set_phase,
    size_of,
    storage_class,
    workload,
)
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.offline import write_files
from tests.support.rendering import chart
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

pytestmark = pytest.mark.real_time

RANDOM_TEXT = "{{ randAlphaNum 8 | lower }}"
DELETES_CLAIMS = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}
SHORT_TIMEOUT = "3s"
"""Helm's timeout for objects that never become ready."""


class Release:
    """The release `app` in one Namespace, deployed by Helm if that starts with `helm-`, and else by a Component."""

    def __init__(self, user: AppUser, cluster: ControlPlane, folder: Path, namespace: str) -> None:
        self.user, self.namespace = user, namespace
        self.is_helm = namespace.startswith("helm-")
        self._cluster, self._folder = cluster, folder / namespace
        self._charts_made = 0  # each chart has other values, so that it is an upgrade
        self.component_spec: Object = {}

    async def deploy(self, *manifests: str, helm_timeout: str = "", **annotations: str) -> str:
        """Installs or upgrades a chart with these templates. Returns the error, or an empty text."""
        if not self.is_helm:
            return await self._deploy_component(await self.set_manifests(*manifests), annotations)
        folder = write_files(self._folder / str(self._charts_made), self._next_chart(manifests))
        flags = "--install", "--wait", "--wait-for-jobs", f"--timeout={helm_timeout or f'{REAL_TIMEOUT:g}s'}"
        return await self.helm("upgrade", "app", str(folder), *flags)

    async def helm(self, *arguments: str) -> str:
        """Runs Helm in the Namespace. Returns the error, or an empty text."""
        result = await run_helm(self._cluster.admin, *arguments, "-n", self.namespace)
        return result.stderr if result.returncode else ""

    def shell(self) -> AdminShell:
        return AdminShell(self._cluster, self._folder)

    def _next_chart(self, manifests: tuple[str, ...]) -> Object:
        self._charts_made += 1
        files = chart(**{f"t{number}": text for number, text in enumerate(manifests)})
        return files | {"values.yaml": f"run: {self._charts_made}\n"}

    async def set_manifests(self, *manifests: str) -> Object:
        """Writes the Blueprint, and returns it."""
        meta, files = {"name": "app", "namespace": self.namespace}, self._next_chart(manifests)
        return await self.user.apply(blueprint("app") | {"metadata": meta, "spec": {"files": files}})

    async def set_suspended(self, suspend: bool) -> None:
        async def is_reported() -> bool:
            return ((await self.get("Component", "app"))["status"]["conditions"][0]["reason"] == "Suspended") == suspend

        await self.user.patch("Component", "app", {"spec": {"suspend": suspend}}, self.namespace)
        await until(is_reported)

    async def _deploy_component(self, source: Object, annotations: Object) -> str:
        meta = {"name": "app", "namespace": self.namespace, "annotations": annotations}
        await self.user.apply(component("app", **self.component_spec) | {"metadata": meta})

        async def result() -> list[str] | None:  # a list, because `until` would keep waiting on an empty text
            status = (await self.get("Component", "app")).get("status", {})
            # The source revision of a Blueprint is its generation.
            if status.get("lastAttemptedRevision") != f"generation:{source['metadata']['generation']}":
                return None
            return {"Ready": [""], "Error": [status["conditions"][0]["message"]]}.get(status["state"])

        return (await until(result, describe=lambda: self.namespace))[0]

    async def get(self, kind: str, name: str) -> Object:
        return await self.user.live(kind, name, self.namespace)

    async def uids(self, plural: str, group: str = "/api/v1") -> set[str]:
        items = (await self.user.client.get(f"{group}/namespaces/{self.namespace}/{plural}")).json()["items"]
        return {item["metadata"]["uid"] for item in items if "deletionTimestamp" not in item["metadata"]}

    async def until_pods(self, count: int) -> None:
        async def has_pods() -> bool:
            return len(await self.uids("pods")) == count

        await until(has_pods, describe=lambda: f"{self.namespace} has not {count} Pods")


async def random_values(release: Release) -> object:
    """Returns the number of ReplicaSets after an upgrade with random values, and whether a new Job has run."""
    manifests = workload("web", pod_annotations={"rollme": RANDOM_TEXT}), job(f"migrate-{RANDOM_TEXT}")
    assert not await release.deploy(*manifests)
    jobs = await release.uids("jobs", "/apis/batch/v1")
    assert not await release.deploy(*manifests)
    has_new_job = bool(await release.uids("jobs", "/apis/batch/v1") - jobs)
    return len(await release.uids("replicasets", "/apis/apps/v1")), has_new_job


async def new_config(release: Release) -> object:
    """Returns the number of ReplicaSets after a change of a Secret and one of a ConfigMap."""
    policy = {"component-operator.cs.sap.com/restart-policy": "on-config-change"}
    web = workload("web", pod_using(config_map="conf", secret="connection"))
    for text in ("one", "two"):
        await release.user.apply(
            secret("connection", key=text) | {"metadata": {"name": "connection", "namespace": release.namespace}}
        )
        assert not await release.deploy(web, config_map("conf"), **policy)
    assert not await release.deploy(web, config_map("conf", text="new"), **policy)
    return len(await release.uids("replicasets", "/apis/apps/v1"))


async def restarted_by_hand(release: Release) -> object:
    """Returns whether upgrades of only the replicas keep the Pod template that `kubectl rollout restart` made."""
    shell = release.shell()
    assert not await release.deploy(workload("web"))
    await shell.sh(f"kubectl -n {release.namespace} rollout restart deployment/web")
    restarted = (await release.get("Deployment", "web"))["spec"]["template"]
    for replicas in (2, 1):
        assert not await release.deploy(workload("web", spec={"replicas": replicas}))
    return (await release.get("Deployment", "web"))["spec"]["template"] == restarted


async def dropped_service_account(release: Release) -> object:
    """Returns the ServiceAccount of a Deployment after an upgrade has removed it from the manifest."""
    account = manifest("ServiceAccount", "old")
    assert not await release.deploy(account, workload("web", pod_using() | {"serviceAccountName": "old"}))
    assert not await release.deploy(account, workload("web", pod_using()))
    return (await release.get("Deployment", "web"))["spec"]["template"]["spec"].get("serviceAccountName")


async def renamed_under_a_quota(release: Release) -> object:
    """Returns the errors and the number of Deployments after a rename, with a quota of one Pod."""
    quota = manifest("ResourceQuota", "one", spec={"hard": {"pods": "1"}})
    errors = [await release.deploy(quota, workload(name)) for name in ("old", "new")]
    return errors, len(await release.uids("deployments", "/apis/apps/v1"))


async def new_autoscaler(release: Release) -> object:
    """Returns the replicas after an autoscaler has replaced the manifest's fixed number."""
    assert not await release.deploy(workload("web", spec={"replicas": 3}))
    assert not await release.deploy(workload("web"), autoscaler("web"))
    return (await release.get("Deployment", "web"))["spec"]["replicas"]


async def _deploy_database(release: Release, class_name: str) -> Callable[[str], Awaitable[str]]:
    def deploy(size: str) -> Awaitable[str]:
        return release.deploy(database_stateful_set(size, class_name, **DELETES_CLAIMS), config_map("conf", text=size))

    assert not await deploy("2Gi")
    await scale(release.user, "statefulsets", "db", replicas=2, namespace=release.namespace)
    await _bind_claims(release, count=2)
    return deploy


async def larger_volumes(release: Release) -> object:
    """Returns whether each upgrade has failed, and the sizes of the PVCs."""
    deploy = await _deploy_database(release, "expands")  # a StorageClass that allows volume expansion
    before = await release.uids("pods"), await release.uids("persistentvolumeclaims")
    errors = [bool(await deploy("3Gi")), bool(await deploy("3072Mi"))]  # the same size in another unit
    assert (await release.uids("pods"), await release.uids("persistentvolumeclaims")) == before
    assert (await release.get("StatefulSet", "db"))["spec"]["replicas"] == 2
    return errors, [size_of(await release.get(PVC, name)) for name in ("data-db-0", "data-db-1")]


async def refused_volume_sizes(release: Release) -> object:
    """Returns whether each error explains the refusal, and the last size that reached the ConfigMap."""
    deploy = await _deploy_database(release, "fixed")  # a StorageClass without volume expansion
    advice = ["cannot shrink" in await deploy("1Gi"), "StorageClass fixed of" in await deploy("3Gi")]
    return advice, (await release.get("ConfigMap", "conf"))["data"]["text"]


async def claim_without_a_pod(release: Release) -> object:
    """Returns whether the installation fails. The StorageClass `late` binds a PVC only when a Pod uses it."""
    return bool(
        await release.deploy(manifest(PVC, "data", spec=claim_spec(storage_class="late")), helm_timeout=SHORT_TIMEOUT)
    )


async def rollouts_that_wait_for_a_person(release: Release) -> object:
    """Returns whether the upgrade of a paused Deployment and a DaemonSet with the strategy OnDelete fails."""

    def manifests(image: str, **paused: bool) -> list[str]:
        agent = yaml.safe_load(workload("agent", pod_using(image=image), spec={"updateStrategy": {"type": "OnDelete"}}))
        return [yaml.safe_dump(agent | {"kind": "DaemonSet"}), workload("web", pod_using(image=image), spec=paused)]

    assert not await release.deploy(*manifests("1"))
    return bool(await release.deploy(*manifests("2", paused=True), helm_timeout=SHORT_TIMEOUT))


async def chart_tests(release: Release) -> object:
    """Returns whether the chart's test passes."""
    pod = manifest("Pod", "check", spec={"containers": [{"name": "main", "image": "a"}], "restartPolicy": "Never"})
    assert not await release.deploy(config_map("conf"), with_helm_annotations(pod, hook="test"))
    if release.is_helm:
        return not await release.helm("test", "app")
    printed = await Commands(release.user)(
        f"component test app -n {release.namespace} --tail 0 --timeout {REAL_TIMEOUT:g}s"
    )
    return "All tests passed (1)" in printed


async def _bind_claims(release: Release, count: int) -> set[str]:
    await release.until_pods(count)
    for ordinal in range(count):
        await set_phase(release.user, f"data-db-{ordinal}", "Bound", release.namespace)  # the status of this PVC
    return await release.uids("persistentvolumeclaims")


async def _claims_after_replacement(release: Release, old_uid: str) -> set[str]:
    """Returns the PVCs, once the controller has processed a new StatefulSet."""

    async def is_settled() -> bool:
        live = await release.user.get("StatefulSet", "db", release.namespace)
        is_new = live and live["metadata"]["uid"] != old_uid and "observedGeneration" in live["status"]
        return bool(is_new) and live["status"]["replicas"] == live["spec"]["replicas"]

    await until(is_settled, describe=lambda: f"{release.namespace} has no new StatefulSet")
    return await release.uids("persistentvolumeclaims")


async def advised_replacement(release: Release) -> None:
    """The user deletes the StatefulSet as advised. The Component is suspended while the third replica is added."""
    user, namespace = release.user, release.namespace
    assert not await release.deploy(database_stateful_set(replicas=1, **DELETES_CLAIMS))
    assert "--cascade=orphan" in await release.deploy(
        database_stateful_set(replicas=1, serviceName="other", **DELETES_CLAIMS)
    )
    await release.set_suspended(True)
    await scale(user, "statefulsets", "db", replicas=3, namespace=namespace)
    before, old = await _bind_claims(release, count=3), await release.get("StatefulSet", "db")
    path = f"/apis/apps/v1/namespaces/{namespace}/statefulsets/db"
    (await user.client.request("DELETE", path, json={"propagationPolicy": "Orphan"})).raise_for_status()
    await release.set_suspended(False)
    claims = await _claims_after_replacement(release, old["metadata"]["uid"])
    assert (claims, (await release.get("StatefulSet", "db"))["spec"]["replicas"]) == (before, 3)


async def advised_replacement_with_pods(release: Release) -> None:
    """The user runs the advised command after an upgrade with larger volumes and a selector that no Pod matches."""
    small, large = (database_stateful_set(size, "expands", replicas=2, **DELETES_CLAIMS) for size in ("1Gi", "2Gi"))
    assert not await release.deploy(small)
    before, old = await _bind_claims(release, count=2), await release.get("StatefulSet", "db")
    message = await release.deploy(changed_database(large, {"tier": "data"}))  # adds this label to the selector
    assert "changed: spec.selector, the size of data in spec.volumeClaimTemplates;" in message
    command = message.split("`")[1]  # the first command of the message
    assert command.startswith("kubectl patch pvc"), message
    await release.shell().sh(command)
    assert await _claims_after_replacement(release, old["metadata"]["uid"]) == before
    assert size_of(await release.get(PVC, "data-db-1")) == "2Gi"


async def rollback_while_volumes_grow(release: Release) -> None:
    """A finalizer holds the old StatefulSet until the rollback is requested."""
    user, namespace = release.user, release.namespace
    release.component_spec = {"rollback": {"history": 5, "automatic": False}}
    for replicas in (2, 4):
        assert not await release.deploy(database_stateful_set("1Gi", "expands", replicas=replicas, **DELETES_CLAIMS))
    before, old = await _bind_claims(release, count=4), await release.get("StatefulSet", "db")
    first = (await release.get("Component", "app"))["status"]["history"][0]["revision"]
    await user.patch("StatefulSet", "db", {"metadata": {"finalizers": ["example.org/hold"]}}, namespace)
    await release.set_manifests(database_stateful_set("2Gi", "expands", replicas=4, **DELETES_CLAIMS))

    async def is_orphaned() -> bool:
        meta = (await release.get("StatefulSet", "db"))["metadata"]
        return "deletionTimestamp" in meta and "orphan" not in meta["finalizers"]

    await until(is_orphaned)
    await release.set_suspended(True)
    await user.patch("StatefulSet", "db", {"metadata": {"finalizers": None}}, namespace)
    await user.patch("Component", "app", {"metadata": {"annotations": {ROLLBACK: str(first)}}}, namespace)
    await release.set_suspended(False)
    claims = await _claims_after_replacement(release, old["metadata"]["uid"])
    spec = (await release.get("StatefulSet", "db"))["spec"]
    assert (claims, spec["replicas"], size_of(spec["volumeClaimTemplates"][0])) == (before, 4, "2Gi")


REPLACEMENTS = (advised_replacement, advised_replacement_with_pods, rollback_while_volumes_grow)
"""Cases that replace a StatefulSet. They run only with a Component, and make their own assertions."""


class Outcomes(NamedTuple):
    helm: object
    component: object


CASES = {
    random_values: Outcomes(helm=(2, True), component=(2, True)),
    renamed_under_a_quota: Outcomes(helm=(["", ""], 1), component=(["", ""], 1)),
    chart_tests: Outcomes(helm=True, component=True),
    restarted_by_hand: Outcomes(helm=True, component=True),
    dropped_service_account: Outcomes(helm="old", component=None),
    new_config: Outcomes(helm=1, component=3),
    new_autoscaler: Outcomes(helm=1, component=3),
    larger_volumes: Outcomes(helm=([True, True], ["2Gi", "2Gi"]), component=([False, False], ["3Gi", "3Gi"])),
    refused_volume_sizes: Outcomes(helm=([False, False], "3Gi"), component=([True, True], "2Gi")),
    claim_without_a_pod: Outcomes(helm=True, component=False),
    rollouts_that_wait_for_a_person: Outcomes(helm=True, component=False),
}
"""What each case must return. Its docstring says what the values mean."""


async def test_a_component_upgrades_as_helm_does_or_better(tmp_path: Path) -> None:
    async def run_case(case: Callable[[Release], Awaitable[object]], deployer: str) -> object:
        namespace = f"{deployer}-{case.__name__.replace('_', '-')}"
        await user.apply(manifest("Namespace", namespace))
        await until(lambda: user.get("ServiceAccount", "default", namespace))
        return await case(Release(user, cluster, tmp_path, namespace))

    async with AsyncExitStack() as stack:
        cluster = stack.enter_context(temporary_control_plane(controllers=(*CONTROLLERS, "resourcequota-controller")))
        user = await stack.enter_async_context(real_components(cluster, tmp_path))
        await stack.enter_async_context(kubelet(cluster))  # a stand-in that runs no containers
        await user.apply(
            storage_class("expands", allowVolumeExpansion=True),
            storage_class("fixed"),
            storage_class("late", volumeBindingMode="WaitForFirstConsumer"),
        )
        both = (
            asyncio.gather(run_case(case, "helm"), run_case(case, "ours"), return_exceptions=True) for case in CASES
        )
        found, *_ = await asyncio.gather(asyncio.gather(*both), *(run_case(case, "ours") for case in REPLACEMENTS))
        results = dict(zip(CASES, map(tuple, found), strict=True))
    assert {case.__name__: found for case, found in results.items() if found != CASES[case]} == {}
