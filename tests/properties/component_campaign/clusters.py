"""The two clusters of a seed, and where and with whose permissions each Component applies its objects."""

from __future__ import annotations

from hooks.common.clock import Random, seeded_random
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from tests.properties.component_campaign.deletion_observer import DeletionObserver
from tests.properties.component_campaign.inventory_observer import InventoryObserver
from tests.properties.component_campaign.order_observer import OrderObserver
from tests.support.component.running import ComponentSystem
from tests.support.component.user import secret
from tests.support.rbac import WRITE_VERBS, binding, role, rule, username
from tests.support.types import Object

REMOTE = "far.test"
ACCOUNT = "deployer"
# As the operator, as a ServiceAccount, or in the remote cluster, whose kubeconfig is in the Secret `far`.
_ACCESS: tuple[Object, ...] = ({}, {"serviceAccountName": ACCOUNT}, {"kubeConfig": {"secretRef": {"name": "far"}}})


class Clusters:
    """`access` has the part of each Component's spec that chooses its cluster and its ServiceAccount.

    With `damages_sources`, the seed runs `CarelessUser`. With `has_upgrades`, it runs `UpgradingUser`.
    """

    def __init__(self, cluster: ComponentSystem, rng: Random, damages_sources: bool, has_upgrades: bool) -> None:
        self.damages_sources, self.has_upgrades = damages_sources, has_upgrades
        self.has_no_dependencies = damages_sources or has_upgrades or rng.random() < 0.25
        """Such a seed also has only two Components and one cluster."""
        names = ("one", "two") if self.has_no_dependencies else ("one", "two", "three")
        self.access = {name: {} if self.has_no_dependencies else rng.choice(_ACCESS) for name in names}
        if damages_sources or has_upgrades:
            self.access = {name: rng.choice(_ACCESS[:2]) for name in names}  # never the remote cluster
        self.remote_api = KubernetesApi(cluster.clock, seeded_random(2))
        self.local = InventoryObserver(cluster.api._store, cluster.api._store)
        self.remote = InventoryObserver(cluster.api._store, self.remote_api._store)
        self.intended: dict[str, list[Object]] = {}
        """The manifests that the user intends with the next write of each Blueprint."""
        self.deletion_observers = [
            DeletionObserver(cluster.api._store, api._store, observer, self.intended)
            for api, observer in ((cluster.api, self.local), (self.remote_api, self.remote))
        ]
        self.order = OrderObserver(cluster)
        self._admin = cluster.user()
        self._kubeconfig_count = 0

    def observer(self, name: str) -> InventoryObserver:
        """Returns the observer of the cluster with this Component's objects."""
        return self.remote if "kubeConfig" in self.access[name] else self.local

    def check_request(self, name: str, observer: InventoryObserver, impersonated: str, request: str) -> None:
        """Records a problem if a pass reads or writes an object in the wrong cluster, or as the wrong user."""
        live = self.local.components.get(self.local.label("default", name))
        if request == "GET /api/v1/namespaces/default" and (live is None or "deletionTimestamp" in live["metadata"]):
            return  # a deletion without permissions asks whether the Component's own Namespace is being deleted
        expected = username(ACCOUNT) if "serviceAccountName" in self.access[name] else ""
        if request.endswith("/v1/customresourcedefinitions") and request.startswith("GET") and not impersonated:
            expected = ""  # the operator reads the descriptions of kinds in its own name
        if observer is not self.observer(name) or impersonated != expected:
            observer.problems.append(f"{name} with {self.access[name]} sent {request} as {impersonated!r}")

    async def grant(self, verbs: str = WRITE_VERBS) -> None:
        # Without a Namespace: for the whole cluster.
        await self._admin.apply(role(ACCOUNT, "", rule("*", verbs, "*")), binding(ACCOUNT, "", ACCOUNT))

    async def renew_kubeconfig(self) -> None:
        self._kubeconfig_count += 1  # a comment with this number makes each kubeconfig differ
        await self._admin.apply(secret("far", value=f"# {self._kubeconfig_count}\n{kubeconfig(f'http://{REMOTE}')}"))

    async def lose_kubeconfig(self) -> None:
        await self._admin.client.delete("/api/v1/namespaces/default/secrets/far")
