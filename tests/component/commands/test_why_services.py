"""`why` for Services, and for the Ready Components that own them. As in local mode, workloads have no Pods."""

from __future__ import annotations

import pytest
import yaml

from tests.support.component.app import manifest
from tests.support.component.commands import Commands

FINE = "No action is needed"
LABELS = {"app": "web"}
POD_SPEC = {
    "containers": [{"name": "main", "image": "app", "ports": [{"name": "http", "containerPort": 80}]}],
    "initContainers": [
        {"name": "setup", "image": "app", "ports": [{"name": "setup", "containerPort": 81}]},
        {"name": "proxy", "image": "app", "restartPolicy": "Always", "ports": [{"name": "tls", "containerPort": 82}]},
    ],
}


def workload(kind="Deployment", ready_after=None, **spec):
    template = {"metadata": {"labels": LABELS}, "spec": POD_SPEC}
    spec |= {"selector": {"matchLabels": LABELS}, "template": template}
    return manifest(kind, "web", "apps/v1", spec, ready_after=ready_after)


def service(target="http", ready_after=None, **spec):
    defaults = {"selector": LABELS, "ports": [{"port": 80, "targetPort": target}]}
    return manifest("Service", "web", spec=defaults | spec, ready_after=ready_after)


def with_metadata(text, **metadata):
    obj = yaml.safe_load(text)
    obj["metadata"] |= metadata
    return yaml.safe_dump(obj)


async def install(user, *manifests):
    await user.deploy(*manifests)
    await user.until_ready()
    return Commands(user)


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("Deployment", {"type": "LoadBalancer"}),
        ("DaemonSet", {}),
        ("StatefulSet", {"selector": LABELS | {"statefulset.kubernetes.io/pod-name": "web-0"}}),
    ],
)
async def test_the_service_of_a_ready_workload_is_fine_without_pods(user, kind, spec) -> None:
    kubectl = await install(user, workload(kind), service(**spec))
    assert FINE in await kubectl("component why svc/web")
    assert FINE in await kubectl("component why app")


async def test_a_workload_that_is_not_ready_is_the_cause(user) -> None:
    kubectl = await install(user, service())
    await user.apply(workload(ready_after="never"))
    assert list(await kubectl.root_causes("component why svc/web")) == ["Deployment/web"]


async def test_zero_replicas_explain_the_service_but_are_no_problem_of_the_component(user) -> None:
    kubectl = await install(user, workload(replicas=0), service())
    assert "because Deployment default/web is not ready (NoReplicas)" in await kubectl("component why svc/web")
    assert FINE in await kubectl("component why app")


@pytest.mark.parametrize(
    "backend",
    [workload(), with_metadata(manifest("Pod", "web", spec=POD_SPEC), labels=LABELS)],
    ids=["template", "pod"],
)
async def test_a_named_target_port_must_be_in_a_container_or_a_sidecar(user, backend) -> None:
    ports = [{"port": port, "targetPort": target} for port, target in enumerate(("htp", "setup", "tls", 9000), 80)]
    ports.append({"port": 53, "targetPort": "http", "protocol": "UDP"})
    kubectl = await install(user, backend, service(ports=ports))
    cause = (await kubectl.root_causes("component why svc/web"))["Service/web"]
    assert cause["message"].endswith("named htp or http (UDP) or setup. Existing port names: http, tls")


@pytest.mark.parametrize(
    ("reason", "options"),
    [
        ("NoPods", {"selector": {"app": "wbe"}}),
        ("UnknownPort", {"target": "htp"}),
        ("NoAddress", {"type": "LoadBalancer", "ready_after": "never"}),
    ],
)
async def test_a_ready_component_shows_the_fault_of_its_service(user, reason, options) -> None:
    kubectl = await install(user, workload(), service(**options))
    output = await kubectl("component why app", code=0)
    assert f"\n  but Service default/web is not ready ({reason})" in output
    assert FINE not in output


async def test_a_component_is_silent_about_what_the_user_may_not_read(user) -> None:
    kubectl = await install(user, service())
    for path in ("/services", "/pods", "/statefulsets"):
        kubectl.forbidden = (path,)
        assert "but Service" not in await kubectl("component why app")
    assert "Cannot look for its workload" in await kubectl("component why svc/web")


async def test_a_service_in_another_namespace_is_not_examined(user) -> None:
    kubectl = await install(user, with_metadata(service(), namespace="other"))
    assert FINE in await kubectl("component why app")


async def test_services_share_the_lists_of_pods_and_workloads(user) -> None:
    kubectl = await install(user, *(with_metadata(service(), name=name) for name in "abcde"))
    assert len(await kubectl.root_causes("component why app")) == 5
    assert sum("/pods" in path or "/deployments" in path for path in kubectl.requests) == 2
