"""The user's requests to the cluster. Each request is recorded for the observer before it is sent.

A *volume* is a PVC, or a StatefulSet or Database whose controller creates PVCs. A *version* is one state of the source.
"""

from __future__ import annotations

from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import API_VERSION, CONFIRM
from tests.properties.component_campaign.system import COMPONENTS_TABLE
from tests.properties.component_campaign.transitions.observer import Request, VolumeObserver
from tests.properties.component_campaign.transitions.source import (
    NAMESPACE,
    PVC,
    Logins,
    Version,
    Volume,
    draw_volume,
    is_kept,
)
from tests.properties.driver.result import Log, until_no_problem
from tests.support.component.app import advised_confirmation
from tests.support.component.running import ComponentSystem
from tests.support.component.user import User, blueprint, component
from tests.support.types import Object


class TransitionHarness:
    """One application in the Component `app`. Only the user reads its status, to decide what to do next."""

    def __init__(self, cluster: ComponentSystem, rng: Random, log: Log) -> None:
        self.cluster = cluster
        self.rng = rng
        self.log = log
        self.kubectl = cluster.user()
        self.observer = VolumeObserver(cluster, log)
        self.known: dict[str, Volume] = {}
        """The last state of each volume that the source has ever had."""
        self.unmanaged: set[str] = set()
        """Volumes that the Component cannot know, because a lookup has hidden them from its first render."""
        self.is_chart = rng.random() < 0.6
        self.spec: Object = {"values": {"level": "info"}, "timeout": "20s"}
        if rng.random() < 0.65:
            self.spec["rollback"] = {"history": 3}
        if rng.random() < 0.4:
            self.spec["updatePolicy"] = "Recreate"
        volumes = {volume.name: volume for volume in (self.new_volume() for _ in range(rng.randint(2, 3)))}
        self.observer.record(
            Request(Version(number=1, volumes=volumes, is_chart=self.is_chart), "rollback" in self.spec)
        )
        log(f"a {'chart' if self.is_chart else 'folder'} with {self.spec}")

    @property
    def version(self) -> Version:
        return self.observer.request.version

    def new_volume(self) -> Volume:
        volume = draw_volume(f"p{len(self.known)}", self.is_chart, self.rng)
        self.known[volume.name] = volume
        self.log(f"new: {volume}")
        return volume

    async def apply(self, manifest: Object, manager: str = "") -> None:
        user = User(self.cluster.client, self.cluster.clock, manager=manager) if manager else self.kubectl
        await user.apply(manifest | {"metadata": manifest["metadata"] | {"namespace": NAMESPACE}})

    async def publish(self, volumes: dict[str, Volume], broken: bool = False, logins: Logins | None = None) -> None:
        """Writes the next version of the source."""
        before = self.observer.request
        version = Version(self.version.number + 1, volumes, self.is_chart, broken, logins)
        edited = {name for name, volume in volumes.items() if volume.replicas != self.known[name].replicas}
        added = volumes.keys() - before.version.volumes.keys()
        self.known |= volumes
        self.log(f"version {version.number}{', which is broken,' * broken} has {', '.join(volumes)}")
        self.observer.amend_request(version=version, rolls_back=False, scaled=before.scaled | edited | added)
        await self.write_source()

    async def write_source(self) -> None:
        await self.apply(blueprint("app") | {"spec": {"files": self.version.files()}})

    async def write_spec(self) -> None:
        self.observer.amend_request(rolls_back=False)
        await self.apply(component("app", **self.spec))

    async def annotate(self, name: str, value: str | None) -> None:
        self.log(f"the Component gets {name}={value}")
        await self.kubectl.patch("Component", "app", {"metadata": {"annotations": {name: value}}}, NAMESPACE)

    async def confirm(self) -> None:
        """Sets the annotation that the status advises, if it does."""
        if value := advised_confirmation((self.component() or {}).get("status", {})):
            self.observer.confirmed |= set(value.split(","))
            await self.annotate(CONFIRM, value)

    async def delete(self, propagation: str) -> None:
        self.log(f"deletion: {propagation}")
        self.observer.amend_request(deletion=propagation)
        path, options = f"/api/v1/namespaces/{NAMESPACE}", {}
        if propagation != "Namespace":
            path = f"/apis/{API_VERSION}/namespaces/{NAMESPACE}/components/app"
            options = {"propagationPolicy": propagation}
        response = await self.cluster.client.request("DELETE", path, json=options)
        assert response.is_success, response.text

    async def lose_lease(self) -> None:  # the Lease by which the operator detects `--cascade=orphan`
        self.log("the Lease is lost")
        name = f"component-{self.component()['metadata']['uid']}"
        await self.cluster.client.delete(f"/apis/coordination.k8s.io/v1/namespaces/{NAMESPACE}/leases/{name}")

    def component(self, name: str = "app") -> Object:
        return self.cluster.api._store.get(COMPONENTS_TABLE, (NAMESPACE, name)) or {}

    def condition(self, name: str = "app") -> Object:
        return next(iter(self.component(name).get("status", {}).get("conditions", ())), {})

    def is_ready(self) -> bool:
        """Says whether the Component is Ready with the last version of the source and of its spec."""
        live, settings = self.component(), self.observer.objects.get(("ConfigMap", "settings"), {})
        current = live.get("status", {}).get("observedGeneration") == live["metadata"]["generation"]
        applied = settings.get("data") == self.version.settings(self.spec["values"]["level"])["data"]
        return current and applied and self.condition().get("reason") == "Ready"

    def leftovers(self, names: set[str], deleting: bool) -> list[str]:
        """Returns those of the volumes that still exist, although nothing keeps them."""
        present = (name for name in names - self.unmanaged if (self.known[name].kind, name) in self.observer.objects)
        return sorted(name for name in present if not self._is_kept(self.known[name], deleting))

    def _is_kept(self, volume: Volume, deleting: bool) -> bool:
        """A volume that was kept when it left the source no longer belongs to the Component."""
        cases = {deleting, deleting and volume.name in self.version.volumes}
        claims = self.observer.claims(volume.name)
        bound = (claim for claim in claims if volume.kind == PVC or claim["metadata"].get("ownerReferences"))
        return volume.moved or any(is_kept(claim, case) for claim in bound for case in cases)

    async def expect(self, condition: Callable[[], object], expected: str) -> None:
        """Waits for a condition. `expected` describes it for the violation."""

        def find_problem() -> str | None:
            ready = self.condition()
            actual = f"{ready.get('reason')}: {ready.get('message')}"
            return None if condition() else f"expected that {expected}, but {actual}"

        await until_no_problem(find_problem)
