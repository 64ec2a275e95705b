"""The invariant that a Component which is Ready stays Ready when it is applied again without a change."""

from __future__ import annotations

from hooks.component.model.names import RECONCILE_AT
from tests.support.component.running import ComponentSystem

COMPONENTS = "components.core.cs.sap.com"
PATIENCE = 900.0
"""An injected fault may show as an error until the next attempt, which follows within 300 seconds."""


async def check_reapply(cluster: ComponentSystem, namespace: str, name: str) -> list[str]:
    """Asks a Ready Component for a reapply. Returns a problem unless all objects have had it and are Ready again."""
    request = f"invariant at {cluster.clock.monotonic()}"
    await cluster.user().patch("Component", name, {"metadata": {"annotations": {RECONCILE_AT: request}}}, namespace)
    began = cluster.clock.monotonic()
    while True:
        status = cluster.api._store.get(COMPONENTS, (namespace, name))["status"]
        is_due = any(item.get("due") for item in status.get("inventory", ()))
        if status.get("lastHandledReconcileAt") == request and status["state"] == "Ready" and not is_due:
            return []
        waited = cluster.clock.monotonic() - began
        if waited > PATIENCE:
            return [f"{name} was Ready, but is {status['state']} after a reapply: {status['conditions'][0]['message']}"]
        await cluster.clock.sleep(max(0.5, waited / 10))
