"""The user of a seed, who edits and deletes Components that depend on each other."""

from __future__ import annotations

from hooks.common.clock import Random
from hooks.component.model.resources import COMPONENT
from tests.properties.component_campaign.chaos import ComponentChaos
from tests.properties.component_campaign.clusters import Clusters
from tests.properties.component_campaign.inventory_observer import owner_of
from tests.properties.component_campaign.manifests import as_file, draw_manifests, is_purged, key_of, without_shared
from tests.properties.driver.result import Log
from tests.support.component.running import ComponentSystem
from tests.support.component.user import component
from tests.support.types import Object


class User:
    """Edits the Components and their Blueprints, and knows what must exist in the end."""

    def __init__(
        self, cluster: ComponentSystem, clusters: Clusters, rng: Random, log: Log, chaos: ComponentChaos
    ) -> None:
        self._cluster, self._clusters, self._rng, self._log = cluster, clusters, rng, log
        self._chaos, self._pause = chaos, chaos.pause
        self._names, self._observer, self._kubectl = list(clusters.access), clusters.local, cluster.user()
        self._wanted: dict[str, list[Object]] = {}
        """The manifests of each Component that the user has not deleted."""

    async def begin(self) -> None:
        """Prepares the cluster before the first fault."""

    async def edit(self, seconds: float) -> None:
        """Creates the Components and changes their manifests at random times."""
        count = self._rng.randint(2, 8)
        for _ in range(count):
            await self._write_manifests(self._rng.choice(self._names))
            await self._pause(self._rng.uniform(0.0, 2 * seconds / count))

    async def finish(self) -> None:
        """Leaves the shared object to the first Component, and ends all cycles."""
        for name in self._wanted:
            await self._write_manifests(name, final=True)

    async def delete(self, seconds: float) -> None:
        """Deletes the Components, perhaps in the middle of a change, or as a cycle."""
        names, as_cycle = list(self._wanted), not self._clusters.has_no_dependencies and self._rng.random() < 0.25
        if as_cycle:
            self._log("all Components form a cycle")
            for index, name in enumerate(names):
                await self._apply_component(name, [names[index - 1]])
        for name in names:
            if not as_cycle and self._rng.random() < 0.7:
                await self._write_manifests(name)
                await self._pause(self._rng.uniform(0.0, 3.0))
            self._log(f"Component {name} deleted")
            del self._wanted[name]
            await self._cluster.delete(COMPONENT, name)
            await self._pause(self._rng.uniform(0.0, seconds / 2))

    async def all_ready(self) -> bool:
        return not self.differences()

    def ready_names(self) -> list[str]:
        components = self._observer.components.values()
        return sorted(item["metadata"]["name"] for item in components if item.get("status", {}).get("state") == "Ready")

    async def all_gone(self) -> bool:
        return not self._observer.components

    def differences(self) -> list[str]:
        """Returns what differs from the manifests: Components that are not ready, and objects."""
        found = [
            f"Component {item['metadata']['name']} is {item.get('status', {}).get('state')}"
            for item in self._observer.components.values()
            if item.get("status", {}).get("state") != "Ready"
        ]
        return found + [
            difference for name, manifests in self._wanted.items() for difference in self._differences(name, manifests)
        ]

    def _differences(self, name: str, manifests: list[Object]) -> list[str]:
        found, label = [], self._observer.label("default", name)
        for manifest in manifests:
            live = self._clusters.observer(name).objects.get(key_of(manifest))
            if is_purged(manifest) is not (live is None):
                found.append(f"{key_of(manifest)} {'does not exist' if live is None else 'is not purged'}")
            elif live is not None and not _matches(live, manifest, label):
                found.append(f"{key_of(manifest)} is not as in the manifest")
        return found

    async def _write_manifests(self, name: str, final: bool = False) -> None:
        """Draws new manifests and dependencies. With `final`, they let all Components become Ready."""
        manifests = draw_manifests(name, self._rng)
        if final and name != self._names[0]:
            manifests = without_shared(manifests)
        self._log(f"{name} asks for {', '.join(sorted(str(key_of(manifest)) for manifest in manifests))}")
        self._clusters.intended[name] = manifests
        await self._cluster.blueprint(name, all=as_file(manifests))
        await self._apply_component(name, self._draw_dependencies(name, final))
        self._wanted[name] = manifests

    async def _apply_component(self, name: str, needs: list[str]) -> None:
        if needs:
            self._log(f"{name} depends on {', '.join(needs)}")
        dependencies = [{"name": need} for need in needs]
        await self._kubectl.apply(component(name, **self._clusters.access[name], dependencies=dependencies))

    def _draw_dependencies(self, name: str, final: bool) -> list[str]:
        """With `final`, only later Components are drawn: the first may wait until the others give up `shared`."""
        if self._clusters.has_no_dependencies:
            return []
        if final:
            later = self._names[self._names.index(name) + 1 :]
            return [other for other in later if other in self._wanted and self._rng.random() < 0.6]
        existing = self._wanted.keys() - {name}
        return [other for other in self._names if self._rng.random() < (0.4 if other in existing else 0.05)]


def _matches(live: Object, manifest: Object, label: str) -> bool:
    """Compares the label of the owner and the annotations, which have a random part in each manifest."""
    meta = live["metadata"]
    same = manifest["metadata"]["annotations"].items() <= meta.get("annotations", {}).items()
    return same and live.get("data") == manifest.get("data", live.get("data")) and owner_of(live) == label
