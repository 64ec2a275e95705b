"""`why` and `reconcile` with the real controllers for workloads. The test writes what kubelet and scheduler would."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane, merge_patch
from tests.support.component import pod_states as states
from tests.support.component.app import AppUser, manifest
from tests.support.component.commands import Commands
from tests.support.component.user import config_map
from tests.support.rbac import bare_object
from tests.support.types import Object

pytestmark = pytest.mark.real_time

PODS = "/api/v1/namespaces/why/pods"
PVC_SPEC = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "storageClassName": "none"}
ON_MISSING_NODE = {"nodeName": "far", "terminationGracePeriodSeconds": 0}
"""No kubelet serves this node, so a deletion must not wait for its confirmation."""
POD_STATUSES = {  # by the name of the workload
    "image": states.BAD_IMAGE,
    "crash": states.scheduled_pod("Running", states.crashing(137, "OOMKilled")),  # 137: after SIGKILL
    "mount": states.CREATING,
    "disk": states.UNBOUND,  # unschedulable, because its PVC is not bound
    "run": states.scheduled_pod("Failed", states.container(states.terminated(3))),
}


def workload(kind: str, name: str, spec: Object | None = None, **pod: object) -> str:
    labels, containers = {"app": name}, [{"name": "main", "image": states.IMAGE}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers, **ON_MISSING_NODE, **pod}}
    selector = {} if kind == "Job" else {"selector": {"matchLabels": labels}}
    version = "batch/v1" if kind == "Job" else "apps/v1"
    return manifest(kind, name, version, {"template": template, **selector, **(spec or {})})


async def write_pod_statuses(user: AppUser) -> None:
    """Gives each Pod its status, and an Event to those that cannot get their image."""
    for pod in (await user.client.get(PODS)).json()["items"]:
        meta, app = pod["metadata"], pod["metadata"]["labels"]["app"]
        path = f"{PODS}/{meta['name']}/status"
        (await merge_patch(user.client, path, {"status": POD_STATUSES[app]})).raise_for_status()
        if app == "image":
            about = {"kind": "Pod", "namespace": "why", "name": meta["name"], "uid": meta["uid"]}
            event = {"type": "Warning", "reason": "Failed", "message": f"Failed to pull image: {states.NO_IMAGE}"}
            await user.apply(bare_object("Event", meta["name"], "why") | event | {"involvedObject": about})


async def test_why_reaches_each_root_cause(cluster: ControlPlane, tmp_path: Path) -> None:
    disk = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    manifests = (
        workload("Deployment", "image", {"replicas": 3}),
        workload("StatefulSet", "crash"),
        workload("Deployment", "mount", volumes=[{"name": "key", "secret": {"secretName": "absent"}}]),
        workload("Deployment", "disk", volumes=disk, nodeName=""),  # without a node, so it can be unschedulable
        workload("Deployment", "refused", serviceAccountName="absent"),
        workload("StatefulSet", "refused", serviceAccountName="absent"),
        workload("Job", "run", {"backoffLimit": 0}, restartPolicy="Never"),
        manifest("Service", "image", spec={"selector": {"app": "image"}, "ports": [{"port": 80}]}),
        config_map("text"),
    )
    wanted = {  # for each root cause, without the suffix of a generated name: texts that `why` must show
        "Pod/image": (states.NO_IMAGE, "2 more Pods are in this state"),
        "Pod/crash": ("exit code 137 (OOMKilled)", "kubectl logs pod/crash-0 -n why -c main --previous"),
        "Secret/absent": ("NotFound",),
        "PersistentVolumeClaim/data": ("No volume is bound",),
        "ReplicaSet/refused": ('serviceaccount "absent" not found',),
        "StatefulSet/refused": ('serviceaccount "absent" not found',),
        "Pod/run": ("exit code 3",),
    }
    async with real_components(cluster, tmp_path) as user:
        kubectl = Commands(user)
        claim = yaml.safe_load(manifest("PersistentVolumeClaim", "data", spec=PVC_SPEC))
        await user.apply(bare_object("Namespace", "why"), claim | bare_object("PersistentVolumeClaim", "data", "why"))
        await user.deploy(*manifests, namespace="why")

        async def has_all_pods() -> bool:
            # Three of `image`, and one of each other workload that is not refused.
            return len((await user.client.get(PODS)).json()["items"]) == 7

        async def is_explained() -> bool:
            found = await kubectl.root_causes("component why app")
            roots = {name.partition("-")[0]: " ".join(map(str, cause.values())) for name, cause in found.items()}
            return roots.keys() == wanted.keys() and all(text in roots[name] for name in roots for text in wanted[name])

        await user.until(has_all_pods)
        await write_pod_statuses(user)
        await user.until(is_explained)
        (cause,) = (await kubectl.root_causes("component why service/image -n why")).values()
        assert states.NO_IMAGE in cause["message"]

        await user.patch("ConfigMap", "text", {"data": {"text": "edited"}}, "why")  # `reconcile` must revert this
        assert "is Processing" in await kubectl("component reconcile app")
        assert (await user.live("ConfigMap", "text", "why"))["data"] == {"text": "hello"}
        assert "(Suspended)" in await kubectl("component suspend app")
        assert "is Processing" in await kubectl("component resume app")
        await user.remove()  # deletes the Component and its Blueprint
        await user.delete("Namespace", "why")
