"""The real controllers and the stand-in for the kubelet together behave as a cluster does."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.common.clock import SystemClock
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER  # annotation: a duration, `failed` or `never`
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import EXIT_CODE, NEEDS_CONFIG_MAP, kubelet
from tests.support.component.user import User, config_map
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time

NAMESPACE = "kubelet"


def workload(kind: str, name: str, annotations: Object, restart_policy: str = "Never", **spec: object) -> Object:
    pod = {"containers": [{"name": "main", "image": "example.org/app:1"}], "restartPolicy": restart_policy}
    spec |= {"template": {"metadata": {"labels": {"app": name}}, "spec": pod}}
    if kind != "Job":
        spec |= {"selector": {"matchLabels": {"app": name}}}
    meta = {"name": name, "namespace": NAMESPACE, "annotations": annotations}
    return {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "metadata": meta, "spec": spec}


async def test_workloads_end_as_their_annotations_say(cluster: ControlPlane) -> None:
    async with cluster.client() as kube, kubelet(cluster) as node:
        user = User(kube, SystemClock())

        async def apply_and_wait(item: Object, text: str) -> None:
            async def has_text() -> bool:
                live = await user.live(item["kind"], item["metadata"]["name"], NAMESPACE)
                return text in yaml.safe_dump(live)

            await user.apply(item)
            await until(has_text, describe=lambda: f"{item['metadata']['name']} lacks {text}")

        async def have_all_ended() -> bool:
            return all(run.end for run in node.finite_runs(NAMESPACE))  # the runs of Pods that are meant to end

        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        await until(lambda: user.get("ServiceAccount", "default", NAMESPACE))
        annotations = {"kubernetes.io/service-account.name": "default"}
        token = {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token"}
        await user.apply(workload("Job", "brief", {}, ttlSecondsAfterFinished=0))
        await asyncio.gather(
            apply_and_wait(
                token | {"metadata": {"name": "robot", "namespace": NAMESPACE, "annotations": annotations}}, "  token: "
            ),
            apply_and_wait(workload("Job", "good", {READY_AFTER: "100ms"}), "type: Complete"),
            apply_and_wait(workload("Job", "bad", {EXIT_CODE: "3"}, backoffLimit=0), "type: Failed"),
            apply_and_wait(
                workload("Job", "again", {READY_AFTER: "failed"}, "OnFailure", backoffLimit=1), "type: Failed"
            ),
            apply_and_wait(workload("Job", "endless", {READY_AFTER: "never"}), "ready: 1"),
            apply_and_wait(workload("Deployment", "web", {READY_AFTER: "100ms"}, "Always"), "availableReplicas: 1"),
            apply_and_wait(workload("StatefulSet", "db", {}, "Always"), "availableReplicas: 1"),
            apply_and_wait(workload("DaemonSet", "agent", {}, "Always"), "numberAvailable: 1"),
            user.until_gone("Job", "brief", NAMESPACE),
        )
        pod = workload("Deployment", "late", {NEEDS_CONFIG_MAP: "settings"}, "Always")
        pod |= {"apiVersion": "v1", "kind": "Pod", "spec": pod["spec"]["template"]["spec"]}
        await apply_and_wait(pod, "reason: CreateContainerConfigError")
        await user.apply(config_map("settings", NAMESPACE))
        await apply_and_wait(pod, "phase: Running")
        await user.delete("Job", "endless", NAMESPACE)
        await until(have_all_ended)
        assert sorted((run.owner, run.code, run.killed) for run in node.finite_runs(NAMESPACE)) == [
            ("Job/again", 143, True),  # 143 is the exit code after SIGTERM
            ("Job/bad", 3, False),
            ("Job/brief", 0, False),
            ("Job/endless", 143, True),
            ("Job/good", 0, False),
        ]
        await user.delete("Namespace", NAMESPACE)
