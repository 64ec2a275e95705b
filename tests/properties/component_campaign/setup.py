"""The two clusters of a trial, and where and with whose rights each Component applies its objects."""

from __future__ import annotations

from hooks.common.clock import Random, seeded_random
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from tests.properties.component_campaign.losses import Losses
from tests.properties.component_campaign.observer import Observer
from tests.support.component.running import ComponentSystem
from tests.support.component.user import secret
from tests.support.rbac import WRITE, binding, role, rule, username
from tests.support.types import Object

FAR = "far.test"
ACCOUNT = "deployer"
_ACCESS: tuple[Object, ...] = ({}, {"serviceAccountName": ACCOUNT}, {"kubeConfig": {"secretRef": {"name": "far"}}})


class Setup:
    """`access` has a part of each Component's spec. A `plain` trial has one cluster and no dependencies."""

    def __init__(self, cluster: ComponentSystem, chance: Random, keeper: bool, upgrader: bool) -> None:
        self.keeper, self.upgrader = keeper, upgrader
        self.plain = keeper or upgrader or chance.random() < 0.25
        names = ("one", "two") if self.plain else ("one", "two", "three")
        self.access = {name: {} if self.plain else chance.choice(_ACCESS) for name in names}
        if keeper or upgrader:
            self.access = {name: chance.choice(_ACCESS[:2]) for name in names}
        self.far = KubernetesApi(cluster.clock, seeded_random(2))
        self.here = Observer(cluster.api._store, cluster.api._store)
        self.there = Observer(cluster.api._store, self.far._store)
        self.meant: dict[str, list[Object]] = {}
        """The manifests that the user means with the next write of each Blueprint."""
        self.losses = [
            Losses(cluster.api._store, api._store, observer, self.meant)
            for api, observer in ((cluster.api, self.here), (self.far, self.there))
        ]
        self._admin = cluster.user()
        self._tokens = 0

    def observer(self, name: str) -> Observer:
        """Returns the observer of the cluster with this Component's objects."""
        return self.there if "kubeConfig" in self.access[name] else self.here

    def check_request(self, name: str, observer: Observer, impersonated: str, request: str) -> None:
        """Records a problem if a pass reads or writes a dependent in the wrong cluster, or as the wrong user."""
        live = self.here.components.get(self.here.label("default", name))
        if request == "GET /api/v1/namespaces/default" and (live is None or "deletionTimestamp" in live["metadata"]):
            return  # a deletion without rights asks whether the Component's own Namespace is being deleted
        expected = username(ACCOUNT) if "serviceAccountName" in self.access[name] else ""
        if request.endswith("/v1/customresourcedefinitions") and request.startswith("GET") and not impersonated:
            expected = ""  # the operator reads the descriptions of kinds in its own name
        if observer is not self.observer(name) or impersonated != expected:
            observer.problems.append(f"{name} with {self.access[name]} sent {request} as {impersonated!r}")

    async def grant(self, verbs: str = WRITE) -> None:
        await self._admin.apply(role(ACCOUNT, "", rule("*", verbs, "*")), binding(ACCOUNT, "", ACCOUNT))

    async def renew_kubeconfig(self) -> None:
        self._tokens += 1
        await self._admin.apply(secret("far", value=f"# {self._tokens}\n{kubeconfig(f'http://{FAR}')}"))

    async def lose_kubeconfig(self) -> None:
        await self._admin.client.delete("/api/v1/namespaces/default/secrets/far")
