"""The user of a trial, who edits and deletes Components that depend on each other."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from hooks.common.clock import Random
from hooks.component.model.resources import COMPONENT
from tests.properties.component_campaign.manifests import SHARED, draw, is_purged, key_of, text
from tests.properties.component_campaign.observer import owner_of
from tests.properties.component_campaign.setup import Setup
from tests.support.component.running import ComponentSystem
from tests.support.component.user import component
from tests.support.types import Object


class User:
    """Edits the Components and their Blueprints, and knows what must exist in the end."""

    def __init__(
        self,
        cluster: ComponentSystem,
        setup: Setup,
        chance: Random,
        note: Callable[[str], None],
        pause: Callable[[float], Awaitable[None]],
    ) -> None:
        self._pause = pause
        self._cluster = cluster
        self._setup = setup
        self._names = list(setup.access)
        self._observer = setup.here
        self._kubectl = cluster.user()
        self._chance = chance
        self._note = note
        self._wanted: dict[str, list[Object]] = {}

    async def begin(self) -> None:
        """Prepares the cluster before the first fault."""

    async def edit(self, seconds: float) -> None:
        """Creates the Components and changes their manifests at random times."""
        count = self._chance.randint(2, 8)
        for _ in range(count):
            await self._write(self._chance.choice(self._names))
            await self._pause(self._chance.uniform(0.0, 2 * seconds / count))

    async def finish(self) -> None:
        """Leaves the shared object to the first Component, and ends all cycles."""
        for name in self._wanted:
            await self._write(name, final=True)

    async def delete(self, seconds: float) -> None:
        """Deletes the Components, perhaps in the middle of a change, or as a cycle."""
        names, ring = list(self._wanted), not self._setup.plain and self._chance.random() < 0.25
        if ring:
            self._note("all Components form a cycle")
            for place, name in enumerate(names):
                await self._depend(name, [names[place - 1]])
        for name in names:
            if not ring and self._chance.random() < 0.7:
                await self._write(name)
                await self._pause(self._chance.uniform(0.0, 3.0))
            self._note(f"Component {name} deleted")
            del self._wanted[name]
            await self._cluster.delete(COMPONENT, name)
            await self._pause(self._chance.uniform(0.0, seconds / 2))

    async def all_ready(self) -> bool:
        return not self.missing()

    def ready(self) -> list[str]:
        """Returns the names of the Components that are Ready."""
        components = self._observer.components.values()
        return sorted(item["metadata"]["name"] for item in components if item.get("status", {}).get("state") == "Ready")

    async def all_gone(self) -> bool:
        return not self._observer.components

    def missing(self) -> list[str]:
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
            live = self._setup.observer(name).objects.get(key_of(manifest))
            if is_purged(manifest) is not (live is None):
                found.append(f"{key_of(manifest)} {'does not exist' if live is None else 'is not purged'}")
            elif live is not None and not _matches(live, manifest, label):
                found.append(f"{key_of(manifest)} is not as in the manifest")
        return found

    async def _write(self, name: str, final: bool = False) -> None:
        manifests = draw(name, self._chance)
        if final and name != self._names[0]:
            manifests = [manifest for manifest in manifests if manifest["metadata"]["name"] != SHARED]
        self._note(f"{name} asks for {', '.join(sorted(str(key_of(manifest)) for manifest in manifests))}")
        self._setup.meant[name] = manifests
        await self._cluster.blueprint(name, all=text(manifests))
        await self._depend(name, self._dependencies(name, final))
        self._wanted[name] = manifests

    async def _depend(self, name: str, needs: list[str]) -> None:
        if needs:
            self._note(f"{name} depends on {', '.join(needs)}")
        await self._kubectl.apply(
            component(name, **self._setup.access[name], dependencies=[{"name": need} for need in needs])
        )

    def _dependencies(self, name: str, final: bool) -> list[str]:
        """Final ones lead only to later names: the first Component may wait until the others give up `shared`."""
        if self._setup.plain:
            return []
        if final:
            later = self._names[self._names.index(name) + 1 :]
            return [other for other in later if other in self._wanted and self._chance.random() < 0.6]
        likely = self._wanted.keys() - {name}
        return [other for other in self._names if self._chance.random() < (0.4 if other in likely else 0.05)]


def _matches(live: Object, manifest: Object, label: str) -> bool:
    """Compares the label of the owner and the annotations, which have a random part in each manifest."""
    meta = live["metadata"]
    same = manifest["metadata"]["annotations"].items() <= meta.get("annotations", {}).items()
    return same and live.get("data") == manifest.get("data", live.get("data")) and owner_of(live) == label
