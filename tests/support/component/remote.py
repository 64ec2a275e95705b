"""Adds further simulated clusters, which a Component reaches through a kubeconfig."""

from __future__ import annotations

import json
from typing import Any

from hooks.common.clock import seeded_random
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.lean_client import LeanClient
from tests.support.component.running import ComponentSystem
from tests.support.component.user import User

KUBECONFIG_REF = {"secretRef": {"name": "far"}}
"""A `spec.kubeConfig` that names the Secret `far`."""


def kubeconfig(host: str = "far.test", **user: Any) -> str:
    """Returns a kubeconfig for a host of the simulated network. The keywords are the fields of its user."""
    parts = {"cluster": {"server": f"http://{host}"}, "user": user, "context": {"cluster": "x", "user": "x"}}
    return json.dumps(
        {"current-context": "x"} | {f"{name}s": [{"name": "x", name: value}] for name, value in parts.items()}
    )


def add_cluster(cluster: ComponentSystem, host: str = "far.test", seed: int = 2) -> User:
    """Serves an empty cluster under a host name, and returns its administrator. `seed` decides its UIDs."""
    cluster.net.hosts[host] = KubernetesApi(cluster.clock, seeded_random(seed)).app
    return User(LeanClient(transport=cluster.net, base_url=f"http://{host}"), cluster.clock)
