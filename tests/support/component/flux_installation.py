"""The parts of a default installation of Flux that decide who can download artifacts.

tests/e2e/test_flux_policies.py uses what `flux install` writes.
"""

from __future__ import annotations

from tests.support.types import Object

ANY_NAMESPACE = {"namespaceSelector": {}}


def network_policy(name: str, namespace: str, *rules: Object, **spec) -> Object:
    """Returns a policy for all Pods of a Namespace, unless `spec` says otherwise."""
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"podSelector": {}, "ingress": list(rules), **spec},
    }


def flux_policies(namespace: str) -> list[Object]:
    """Flux admits its own Namespace, and other Namespaces only to the metrics and to the notification controller."""
    receiver = {"matchLabels": {"app": "notification-controller"}}
    return [
        network_policy("neighbours", namespace, {"from": [{"podSelector": {}}]}),
        network_policy("metrics", namespace, {"from": [ANY_NAMESPACE], "ports": [{"port": 8080, "protocol": "TCP"}]}),
        network_policy("webhooks", namespace, {"from": [ANY_NAMESPACE]}, podSelector=receiver),
    ]


def source_controller(namespace: str, app: str = "source-controller", port_name: str = "http") -> Object:
    labels = {"app": app, "app.kubernetes.io/component": "source-controller"}
    ports = [{"name": "http-prom", "containerPort": 8080}, {"name": port_name, "containerPort": 9090}]
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "a", "image": "a", "ports": ports}]}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": app, "namespace": namespace},
        "spec": {"selector": {"matchLabels": {"app": app}}, "template": pod},
    }
