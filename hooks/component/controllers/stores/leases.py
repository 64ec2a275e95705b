"""Reads and creates the Leases of a Component: its own (see `cascade`), and those that watch its workloads.

All have the label `stored-for`. So the one request with which a pass checks its own Lease also shows the others.
"""

from contextlib import suppress

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component
from hooks.component.model.digest import short_digest
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.names import LOCAL, STORED_FOR
from hooks.component.model.resources import LEASES, WORKLOAD_KINDS
from hooks.kube.interface import ClusterClient


def _label_value(component: Component) -> str:
    """It depends on neither the UID nor the Namespace, because a restore can change both."""
    return short_digest(component.name)


class LeaseStore:
    """The Leases of one Component during one pass. Each Namespace is listed at most once."""

    def __init__(self, component: Component, client: ClusterClient) -> None:
        self.component = component
        self.client = client
        inventory = component.status.inventory if component.status.cluster in (None, LOCAL) else ()
        workloads = (item for item in inventory if item.key[:2] in WORKLOAD_KINDS)
        self._namespaces = {item.namespace for item in workloads if not item.is_unwritten}
        self._listed: dict[str, dict[str, Raw]] = {}

    async def list_near_workloads(self) -> list[Raw]:
        """Returns the labelled Leases in the Namespaces of the applied workloads, as far as they can be listed."""
        listings = await run_concurrently(self._list(namespace) for namespace in sorted(self._namespaces))
        return [lease for listing in listings for lease in listing.values()]

    async def ensure(self, manifest: Raw, *, is_new: bool = False) -> Raw:
        """Returns the Lease, which is created if it is missing. `is_new` saves the read if it is unlikely to exist."""
        label = {STORED_FOR: _label_value(self.component)}
        meta = manifest["metadata"] | {"labels": manifest["metadata"].get("labels", {}) | label}
        found = None if is_new else await self._find(meta["namespace"], meta["name"])
        result = found or await self.client.create(LEASES, manifest | {"metadata": meta})
        if is_new and isinstance(result, Stale):  # an earlier pass has created it, but its status was not stored
            return await self.ensure(manifest)
        lease = fail_if_stale(result)
        if STORED_FOR not in (lease["metadata"].get("labels") or {}):
            with suppress(RequestFailed):
                await self.client.patch(LEASES, lease, {"metadata": {"labels": label}})
        return lease

    async def _find(self, namespace: str, name: str) -> Raw | None:
        """A listing proves no absence: it can be refused or outdated, and a Lease can lack the label."""
        listed = await self._list(namespace) if namespace in self._namespaces else {}
        return listed.get(name) or await self.client.get(LEASES, namespace, name)

    async def _list(self, namespace: str) -> dict[str, Raw]:
        """Returns the labelled Leases of a Namespace by name, or none if they cannot be listed."""
        if namespace not in self._listed:
            selector = f"{STORED_FOR}={_label_value(self.component)}"
            found = []
            with suppress(RequestFailed):
                found = await self.client.search(LEASES, namespace=namespace, selector=selector)
            self._listed[namespace] = {lease["metadata"]["name"]: lease for lease in found}
        return self._listed[namespace]


def describe_refusal(effect: str, namespace: str, refusal: KubeFailure) -> str:
    """Returns the message of the Event `NoLease`. Only the API server's text tells its reasons for a 403 apart."""
    if "exceeded quota" in refusal.server_message:
        cause = "a ResourceQuota allows no further Lease"
        advice = "Raise count/leases.coordination.k8s.io by one for each Component and each workload"
    elif 'resource "leases"' in refusal.server_message:
        cause = "the operator has no permission for Leases"
        advice = "Allow it to get, list, create, patch and delete Leases there, as the chart's rbac.namespaces does"
    else:
        cause, advice = "a Lease was refused", "Exempt the operator's Leases from the rule that refuses them"
    return f"{effect}, because {cause} in Namespace {namespace}. {advice}: {refusal.text}"
