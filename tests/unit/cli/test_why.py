"""Tests how `why` explains the status of a Pod. `scheduled_pod` returns only the status, not the whole Pod."""

from __future__ import annotations

import pytest

from hooks.component.model.pods import blocks_workload, find_problem
from hooks.component.model.workloads import config_sources
from tests.support.component import pod_states as states
from tests.support.component.pod_states import container, crashing, scheduled_pod, terminated, waiting

RUNNING, INITIALIZING = {"running": {}}, container(waiting("PodInitializing"))
POD_SPEC = {"nodeName": "one", "initContainers": [{"name": "proxy", "restartPolicy": "Always"}, {"name": "setup"}]}


@pytest.mark.parametrize(
    ("status", "reason", "text"),
    [
        (states.BAD_IMAGE, "ImagePullBackOff", f"cannot pull its image {states.IMAGE}"),
        (states.NO_SECRET, "CreateContainerConfigError", 'secret "absent" not found'),
        (states.CREATING, "ContainerCreating", "has not been created yet"),
        (states.unschedulable("3 Insufficient cpu"), "Unschedulable", "3 Insufficient cpu.$"),
        (
            scheduled_pod("Running", container(RUNNING, "first"), crashing(code=3)),
            "CrashLoopBackOff",
            "exit code 3. Restarts: 4",  # `crashing` sets restartCount to 4
        ),
        (scheduled_pod("Running", crashing(137, "OOMKilled")), "CrashLoopBackOff", "exit code 137 (OOMKilled)"),
        (
            scheduled_pod("Running", container(RUNNING, lastState=terminated(code=2))),
            "NotReady",
            "last run ended with exit code 2",
        ),
        (
            scheduled_pod("Pending", INITIALIZING, init=(crashing(code=1, name="setup"),)),
            "CrashLoopBackOff",
            "init container setup",
        ),
        (
            scheduled_pod("Pending", INITIALIZING, init=(container(RUNNING, "setup"),)),
            "NotReady",
            "setup has not finished yet",
        ),
        (
            scheduled_pod("Failed", container(terminated(code=7)), init=(container(terminated(code=143), "proxy"),)),
            "Error",
            "exit code 7",
        ),
        ({"phase": "Failed", "reason": "Evicted", "message": "The node was low"}, "Evicted", "The node was low"),
        ({}, "NotReady", "Its node has not reported"),
    ],
)
def test_the_problem_of_a_pod_is_named(status, reason, text):
    found = find_problem({"spec": POD_SPEC, "status": status})
    assert found.reason == reason
    assert text in f"{found.text}$"  # a "$" in `text` marks the end


def test_only_a_job_waits_for_a_pod_that_has_failed():
    pod = {"status": scheduled_pod("Failed", container(terminated(code=1)))}
    assert (blocks_workload(pod, job=True), blocks_workload(pod, job=False)) == (True, False)


def test_optional_secrets_are_not_part_of_the_required_config_of_a_pod():
    volumes = [{"secret": {"secretName": "a"}}, {"projected": {"sources": [{"configMap": {"name": "b"}}]}}]
    env = [{"value": "x"}, {"valueFrom": {"secretKeyRef": {"name": "c", "optional": True}}}]
    spec = {"volumes": volumes, "containers": [{"env": env, "envFrom": [{"secretRef": {"name": "d"}}]}]}
    sources = config_sources({"kind": "Pod", "metadata": {}, "spec": spec})
    required = [(key.kind, key.name) for key, is_optional in sources.items() if not is_optional]
    assert required == [("Secret", "a"), ("ConfigMap", "b"), ("Secret", "d")]
