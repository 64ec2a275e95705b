"""Workloads become ready: at once, after a time, or never. `ready_after` sets an annotation that chooses which."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.fakes.kubernetes.manifests import POD_TEMPLATE, WORKLOAD_SPEC, apply, manifest, path
from tests.fakes.kubernetes.widgets import merge_patch, watching
from tests.support.time import LoopClock

PVC_SPEC = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


async def status_of(client, kind):
    return (await client.get(path(kind, "web"))).json().get("status")


def conditions(status):
    return {condition["type"]: (condition["status"], condition["reason"]) for condition in status["conditions"]}


async def test_a_deployment_is_ready_at_once(client):
    await apply(client, manifest("Deployment", {**WORKLOAD_SPEC, "replicas": 3}))
    status = await status_of(client, "Deployment")
    assert conditions(status) == {
        "Available": ("True", "MinimumReplicasAvailable"),
        "Progressing": ("True", "NewReplicaSetAvailable"),
    }
    assert {name: count for name, count in status.items() if name != "conditions"} == {
        "observedGeneration": 1,
        "replicas": 3,
        "updatedReplicas": 3,
        "readyReplicas": 3,
        "availableReplicas": 3,
    }


async def test_a_deployment_is_ready_after_a_while_and_again_after_each_change(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="1m30s"))
    for generation in (1, 2):
        status = await status_of(client, "Deployment")
        assert (status["observedGeneration"], status["unavailableReplicas"]) == (generation, 1)
        assert conditions(status)["Available"] == ("False", "MinimumReplicasUnavailable")
        assert "readyReplicas" not in status
        await asyncio.sleep(89)
        assert "readyReplicas" not in await status_of(client, "Deployment")
        await asyncio.sleep(2)
        status = await status_of(client, "Deployment")
        assert (status["observedGeneration"], status["readyReplicas"]) == (generation, 1)
        await merge_patch(client, path("Deployment", "web"), {"spec": {"minReadySeconds": 5}})  # generation 2


async def test_a_change_of_the_spec_restarts_the_readiness_timer(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="10s"))
    await asyncio.sleep(9)
    await merge_patch(client, path("Deployment", "web"), {"spec": {"replicas": 2}})
    await asyncio.sleep(9)
    assert "readyReplicas" not in await status_of(client, "Deployment")
    await asyncio.sleep(2)
    assert (await status_of(client, "Deployment"))["readyReplicas"] == 2


async def test_a_new_label_keeps_the_status_and_scaling_keeps_the_times_of_the_conditions(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC))
    before = await status_of(client, "Deployment")
    await asyncio.sleep(60)
    await merge_patch(client, path("Deployment", "web"), {"metadata": {"labels": {"a": "b"}}})
    assert await status_of(client, "Deployment") == before
    await merge_patch(client, path("Deployment", "web"), {"spec": {"replicas": 2}})
    assert (await status_of(client, "Deployment"))["conditions"] == before["conditions"]


async def test_a_deployment_that_is_never_ready_becomes_ready_without_the_annotation(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="never"))
    await asyncio.sleep(100_000)
    assert "readyReplicas" not in await status_of(client, "Deployment")
    await apply(client, manifest("Deployment", WORKLOAD_SPEC))
    assert (await status_of(client, "Deployment"))["readyReplicas"] == 1


@pytest.mark.parametrize(
    ("kind", "spec", "waiting", "ready", "failed"),  # the last three are fields of the status in each state
    [
        (
            "StatefulSet",
            WORKLOAD_SPEC,
            {"replicas": 1, "updatedReplicas": 1},
            {"readyReplicas": 1},
            {"availableReplicas": 0},
        ),
        (
            "DaemonSet",
            WORKLOAD_SPEC,
            {"numberReady": 0},
            {"numberReady": 1, "numberAvailable": 1},
            {"numberUnavailable": 1},
        ),
        (
            "ReplicaSet",
            WORKLOAD_SPEC,
            {"replicas": 1},
            {"readyReplicas": 1, "fullyLabeledReplicas": 1},
            {"replicas": 1},
        ),
        ("Job", {"template": POD_TEMPLATE}, {"active": 1}, {"succeeded": 1}, {"failed": 7}),  # default backoffLimit + 1
        ("Pod", POD_TEMPLATE["spec"], {"phase": "Pending"}, {"phase": "Running"}, {"phase": "Running"}),
        ("PersistentVolumeClaim", PVC_SPEC, {"phase": "Pending"}, {"phase": "Bound"}, {"phase": "Pending"}),
    ],
)
async def test_each_kind_waits_is_ready_or_fails(client, kind, spec, waiting, ready, failed):
    await apply(client, manifest(kind, spec, ready_after="2s"))
    assert waiting.items() <= (await status_of(client, kind)).items()
    await asyncio.sleep(3)
    assert ready.items() <= (await status_of(client, kind)).items()
    await client.delete(path(kind, "web"))
    await apply(client, manifest(kind, spec, ready_after="failed"))
    assert failed.items() <= (await status_of(client, kind)).items()


async def test_a_failed_deployment_and_a_failed_job_say_so(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="failed"))
    await apply(client, manifest("Job", {"template": POD_TEMPLATE}, ready_after="failed"))
    assert conditions(await status_of(client, "Deployment"))["Progressing"] == ("False", "ProgressDeadlineExceeded")
    assert conditions(await status_of(client, "Job"))["Failed"] == ("True", "BackoffLimitExceeded")


async def test_a_job_runs_from_start_to_end_unless_it_is_suspended(client):
    await apply(client, manifest("Job", {"template": POD_TEMPLATE, "suspend": True}, ready_after="30s"))
    assert conditions(await status_of(client, "Job")) == {"Suspended": ("True", "JobSuspended")}
    await merge_patch(client, path("Job", "web"), {"spec": {"suspend": False}})
    assert (await status_of(client, "Job"))["startTime"] == "2026-07-01T08:00:00Z"  # when virtual time begins
    await asyncio.sleep(30.5)  # just after the Job has ended
    status = await status_of(client, "Job")
    assert (status["startTime"], status["completionTime"]) == ("2026-07-01T08:00:00Z", "2026-07-01T08:00:30Z")
    assert conditions(status)["Complete"] == ("True", "CompletionsReached")


async def test_an_api_service_becomes_available(client):
    body = {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": "v1.x.io"}}
    collection = "/apis/apiregistration.k8s.io/v1/apiservices"
    await client.post(collection, json={**body, "spec": {"group": "x.io", "version": "v1"}})
    assert conditions((await client.get(f"{collection}/v1.x.io")).json()["status"]) == {"Available": ("True", "Passed")}


async def test_an_invalid_ready_after_annotation_is_refused(client):
    refused = await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="soon"))
    assert refused.status_code == 422
    assert 'Invalid value: "soon": use a duration such as 2s, never or failed' in refused.json()["message"]


async def test_a_recreated_workload_waits_its_full_time(client):
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="10s"))
    await client.delete(path("Deployment", "web"))
    await asyncio.sleep(5)
    await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="10s"))
    await asyncio.sleep(6)  # the timer of the deleted Deployment would have ended by now
    assert "readyReplicas" not in await status_of(client, "Deployment")


async def test_watches_see_the_workload_before_it_is_ready(client):
    async with watching(client, path("Deployment")) as watcher:
        await apply(client, manifest("Deployment", WORKLOAD_SPEC))
        first, second = await watcher.next(), await watcher.next()
        assert (first["type"], "status" in first["object"]) == ("ADDED", False)
        assert (second["type"], second["object"]["status"]["readyReplicas"]) == ("MODIFIED", 1)


async def test_closing_the_api_cancels_the_readiness_timers():
    api = KubernetesApi(LoopClock(), seeded_random(1))
    async with AsyncClient(transport=Loopback({"k8s": api.app}), base_url="http://k8s") as client:
        before = asyncio.all_tasks()
        await apply(client, manifest("Deployment", WORKLOAD_SPEC, ready_after="1h"))
        assert len(asyncio.all_tasks() - before) == 1  # the timer
        await api.aclose()
        assert asyncio.all_tasks() == before
