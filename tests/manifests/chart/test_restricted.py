"""The Pods of every installation comply with the Pod Security level `restricted`."""

from __future__ import annotations

import pytest

from hooks.server.lifecycle import SHUTDOWN_TIMEOUT
from tests.manifests.chart.pod_security import pod_security_violations
from tests.manifests.chart.rendering import (
    INSTALLATION_CASES,
    INSTALLATIONS,
    MINIMAL_VALUES,
    merged,
    only,
    pod_spec,
    render,
)


def rendered_pod(values) -> dict:
    return pod_spec(render(values))


@pytest.mark.parametrize("mode", INSTALLATION_CASES)
def test_the_pods_comply(mode):
    assert pod_security_violations(rendered_pod(INSTALLATIONS[mode])) == []


@pytest.mark.parametrize("mode", INSTALLATION_CASES)
def test_the_pods_use_the_images_user_and_a_read_only_file_system(mode):
    spec = rendered_pod(INSTALLATIONS[mode])
    assert spec["securityContext"]["runAsUser"] == 65532  # the USER of the Containerfile
    assert spec["containers"][0]["securityContext"]["readOnlyRootFilesystem"] is True


@pytest.mark.parametrize(
    ("values", "rule"),
    [
        ({"manager": {"containerSecurityContext": {"allowPrivilegeEscalation": True}}}, "privilege escalation"),
        ({"manager": {"containerSecurityContext": {"capabilities": {"drop": []}}}}, "capabilities"),
        ({"podSecurityContext": {"seccompProfile": {"type": "Unconfined"}}}, "seccomp"),
        ({"podSecurityContext": {"runAsUser": 0}}, "runAsUser"),
        ({"extraVolumes": [{"name": "host", "hostPath": {"path": "/"}}]}, "volume host"),
    ],
)
@pytest.mark.sweep
def test_the_check_finds_violations(values, rule):
    assert pod_security_violations(rendered_pod(merged(MINIMAL_VALUES, {"controller": values}))) == [rule]


@pytest.mark.sweep
@pytest.mark.core
def test_user_and_group_can_be_removed():
    values = {"controller": {"podSecurityContext": {"runAsUser": None, "runAsGroup": None, "fsGroup": None}}}
    spec = rendered_pod(merged(MINIMAL_VALUES, values))
    assert spec["securityContext"].keys() == {"runAsNonRoot", "seccompProfile"}
    assert pod_security_violations(spec) == []


def test_only_the_owner_and_the_group_can_read_mounted_secrets():
    volumes = {v["name"]: v for v in rendered_pod(INSTALLATIONS["token and client certificate"])["volumes"]}
    assert volumes["secret"]["projected"]["defaultMode"] == 0o440
    assert volumes["tls"]["secret"]["defaultMode"] == 0o440


def test_probes_and_metrics_need_no_token():
    container = rendered_pod(INSTALLATIONS["token and client certificate"])["containers"][0]
    ports = {port["name"]: port["containerPort"] for port in container["ports"]}
    assert ports == {"hooks": 8443, "metrics": 8081}
    for probe, path in (("readinessProbe", "/readyz"), ("livenessProbe", "/healthz")):
        assert container[probe]["httpGet"] == {"path": path, "port": "metrics"}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("kind", "section"), [("Deployment", "controller"), ("StatefulSet", "metacontroller")])
def test_the_startup_probe_allows_ten_minutes_and_values_can_override_the_other_probes(kind, section):
    values = merged(MINIMAL_VALUES, {"metacontroller": {"enabled": True}})
    changed = merged(
        values, {section: {"livenessProbe": {"periodSeconds": 77}, "readinessProbe": {"exec": {"command": ["true"]}}}}
    )
    [container] = only(kind, render(changed))["spec"]["template"]["spec"]["containers"]
    assert container["startupProbe"]["failureThreshold"] * container["startupProbe"]["periodSeconds"] == 600  # seconds
    assert container["livenessProbe"]["periodSeconds"] == 77
    assert container["livenessProbe"]["httpGet"]["path"] == "/healthz"  # the rest of the default stays
    assert "httpGet" not in container["readinessProbe"]
    assert container["terminationMessagePolicy"] == "FallbackToLogsOnError"
    assert "memory" in container["resources"]["limits"]


@pytest.mark.sweep
@pytest.mark.core
def test_the_default_memory_limit_is_dropped_if_the_values_request_more():
    values = {"metacontroller": {"enabled": True, "resources": {"requests": {"memory": "4Gi"}}}}
    [container] = only("StatefulSet", render(merged(MINIMAL_VALUES, values)))["spec"]["template"]["spec"]["containers"]
    assert "limits" not in container["resources"]


def test_the_grace_period_covers_the_pre_stop_sleep_and_the_shutdown():
    spec = rendered_pod(MINIMAL_VALUES)
    pause = spec["containers"][0]["lifecycle"]["preStop"]["sleep"]["seconds"]
    assert pause > 0
    assert spec["terminationGracePeriodSeconds"] >= pause + SHUTDOWN_TIMEOUT * 2  # twice the server's time to stop
