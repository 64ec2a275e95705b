"""The real controllers and the stand-in for the kubelet together behave as a cluster does."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.common.clock import SystemClock
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import EXIT_CODE, READY_AFTER, kubelet
from tests.e2e.waiting import until
from tests.support.component.user import User
from tests.support.types import Object

pytestmark = pytest.mark.real_time

HERE = "kubelet"


def workload(kind: str, name: str, notes: Object, policy: str = "Never", **spec: object) -> Object:
    pod = {"containers": [{"name": "main", "image": "example.org/app:1"}], "restartPolicy": policy}
    spec |= {"template": {"metadata": {"labels": {"app": name}}, "spec": pod}}
    if kind != "Job":
        spec |= {"selector": {"matchLabels": {"app": name}}}
    meta = {"name": name, "namespace": HERE, "annotations": notes}
    return {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "metadata": meta, "spec": spec}


async def test_workloads_end_as_their_annotations_say(cluster: Cluster) -> None:
    async with cluster.client() as kube, kubelet(cluster) as node:
        user = User(kube, SystemClock())

        async def reaches(item: Object, part: str) -> None:
            async def shown() -> bool:
                live = await user.live(item["kind"], item["metadata"]["name"], HERE)
                return part in yaml.safe_dump(live)

            await user.apply(item)
            await until(shown, lambda: f"{item['metadata']['name']} lacks {part}")

        async def ended() -> bool:
            return all(run.end for run in node.ran(HERE))

        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": HERE}})
        await until(lambda: user.get("ServiceAccount", "default", HERE))
        notes = {"kubernetes.io/service-account.name": "default"}
        token = {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token"}
        await user.apply(workload("Job", "brief", {}, ttlSecondsAfterFinished=0))
        await asyncio.gather(
            reaches(token | {"metadata": {"name": "robot", "namespace": HERE, "annotations": notes}}, "  token: "),
            reaches(workload("Job", "good", {READY_AFTER: "100ms"}), "type: Complete"),
            reaches(workload("Job", "bad", {EXIT_CODE: "3"}, backoffLimit=0), "type: Failed"),
            reaches(workload("Job", "again", {READY_AFTER: "failed"}, "OnFailure", backoffLimit=1), "type: Failed"),
            reaches(workload("Job", "endless", {READY_AFTER: "never"}), "ready: 1"),
            reaches(workload("Deployment", "web", {READY_AFTER: "100ms"}, "Always"), "availableReplicas: 1"),
            reaches(workload("StatefulSet", "db", {}, "Always"), "availableReplicas: 1"),
            reaches(workload("DaemonSet", "agent", {}, "Always"), "numberAvailable: 1"),
            user.until_gone("Job", "brief", HERE),
        )
        await user.delete("Job", "endless", HERE)
        await until(ended)
        assert sorted((run.owner, run.code, run.killed) for run in node.ran(HERE)) == [
            ("Job/again", 143, True),
            ("Job/bad", 3, False),
            ("Job/brief", 0, False),
            ("Job/endless", 143, True),
            ("Job/good", 0, False),
        ]
        await user.delete("Namespace", HERE)
