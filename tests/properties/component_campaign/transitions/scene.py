"""The user's requests to the cluster. Each request is recorded for the observer before it is sent."""

from __future__ import annotations

from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import API_VERSION, CONFIRM
from tests.properties.component_campaign.reapply import COMPONENTS
from tests.properties.component_campaign.transitions.observer import Observer, Request
from tests.properties.component_campaign.transitions.source import NAMESPACE, PVC, Part, Version, draw_part, is_kept
from tests.support.component.app import advised_confirmation
from tests.support.component.running import ComponentSystem
from tests.support.component.user import User, blueprint, component
from tests.support.types import Object

PATIENCE = 900.0


class NotSettled(Exception):
    """What the user has asked for did not happen."""


class Scene:
    """One application in the Component `app`. Only the user reads its status, to decide what to do next."""

    def __init__(self, cluster: ComponentSystem, chance: Random, note: Callable[[str], None]) -> None:
        self.cluster = cluster
        self.chance = chance
        self.note = note
        self.kubectl = cluster.user()
        self.observer = Observer(cluster, note)
        self.known: dict[str, Part] = {}
        """The last state of each part that the source has ever had."""
        self.unmanaged: set[str] = set()
        """Parts that the Component cannot know, because a lookup has hidden them from its first render."""
        self.is_chart = chance.random() < 0.6
        self.spec: Object = {"values": {"level": "info"}, "timeout": "20s"}
        if chance.random() < 0.65:
            self.spec["rollback"] = {"history": 3}
        if chance.random() < 0.4:
            self.spec["updatePolicy"] = "Recreate"
        parts = {part.name: part for part in (self.new_part() for _ in range(chance.randint(2, 3)))}
        self.observer.record(Request(Version(1, parts, self.is_chart), "rollback" in self.spec))
        note(f"a {'chart' if self.is_chart else 'folder'} with {self.spec}")

    @property
    def version(self) -> Version:
        return self.observer.request.version

    def new_part(self) -> Part:
        part = draw_part(f"p{len(self.known)}", self.is_chart, self.chance)
        self.known[part.name] = part
        self.note(f"new: {part}")
        return part

    async def apply(self, manifest: Object, manager: str = "") -> None:
        user = User(self.cluster.client, self.cluster.clock, manager=manager) if manager else self.kubectl
        await user.apply(manifest | {"metadata": manifest["metadata"] | {"namespace": NAMESPACE}})

    async def publish(self, parts: dict[str, Part], broken: bool = False) -> None:
        """Writes the next version of the source."""
        before, version = self.observer.request, Version(self.version.number + 1, parts, self.is_chart, broken)
        edited = {name for name, part in parts.items() if part.replicas != self.known[name].replicas}
        added = parts.keys() - before.version.parts.keys()
        self.known |= parts
        self.note(f"version {version.number}{', which is broken,' * broken} has {', '.join(parts)}")
        self.observer.amend(version=version, rolls_back=False, scaled=before.scaled | edited | added)
        await self.write_source()

    async def write_source(self) -> None:
        await self.apply(blueprint("app") | {"spec": {"files": self.version.files()}})

    async def write_spec(self) -> None:
        self.observer.amend(rolls_back=False)
        await self.apply(component("app", **self.spec))

    async def annotate(self, name: str, value: str | None) -> None:
        self.note(f"the Component gets {name}={value}")
        await self.kubectl.patch("Component", "app", {"metadata": {"annotations": {name: value}}}, NAMESPACE)

    async def confirm(self) -> None:
        """Sets the annotation that the status advises, if it does."""
        if value := advised_confirmation((self.component() or {}).get("status", {})):
            self.observer.confirmed |= set(value.split(","))
            await self.annotate(CONFIRM, value)

    async def delete(self, propagation: str) -> None:
        self.note(f"deletion: {propagation}")
        self.observer.amend(deletion=propagation)
        path, options = f"/api/v1/namespaces/{NAMESPACE}", {}
        if propagation != "Namespace":
            path = f"/apis/{API_VERSION}/namespaces/{NAMESPACE}/components/app"
            options = {"propagationPolicy": propagation}
        answer = await self.cluster.client.request("DELETE", path, json=options)
        assert answer.is_success, answer.text

    async def lose_lease(self) -> None:
        self.note("the Lease is lost")
        name = f"component-{self.component()['metadata']['uid']}"
        await self.cluster.client.delete(f"/apis/coordination.k8s.io/v1/namespaces/{NAMESPACE}/leases/{name}")

    def component(self, name: str = "app") -> Object:
        return self.cluster.api._store.get(COMPONENTS, (NAMESPACE, name)) or {}

    def condition(self, name: str = "app") -> Object:
        return next(iter(self.component(name).get("status", {}).get("conditions", ())), {})

    def is_ready(self) -> bool:
        """Says whether the Component is Ready with the last version of the source and of its spec."""
        live, settings = self.component(), self.observer.objects.get(("ConfigMap", "settings"), {})
        current = live.get("status", {}).get("observedGeneration") == live["metadata"]["generation"]
        applied = settings.get("data") == self.version.settings(self.spec["values"]["level"])["data"]
        return current and applied and self.condition().get("reason") == "Ready"

    def leftovers(self, names: set[str], deleting: bool) -> list[str]:
        """Returns those of the parts that still exist, although nothing keeps them."""
        present = (name for name in names - self.unmanaged if (self.known[name].kind, name) in self.observer.objects)
        return sorted(name for name in present if not self._is_kept(self.known[name], deleting))

    def _is_kept(self, part: Part, deleting: bool) -> bool:
        """A part that was kept when it left the source no longer belongs to the Component."""
        purposes = {deleting, deleting and part.name in self.version.parts}
        claims = self.observer.claims(part.name)
        bound = (claim for claim in claims if part.kind == PVC or claim["metadata"].get("ownerReferences"))
        return part.moved or any(is_kept(claim, purpose) for claim in bound for purpose in purposes)

    async def until(self, condition: Callable[[], object], expected: str) -> None:
        began = self.cluster.clock.monotonic()
        while not condition():
            waited = self.cluster.clock.monotonic() - began
            if waited > PATIENCE:
                shown = self.condition()
                raise NotSettled(f"expected that {expected}, but {shown.get('reason')}: {shown.get('message')}")
            await self.cluster.clock.sleep(max(0.5, waited / 10))
