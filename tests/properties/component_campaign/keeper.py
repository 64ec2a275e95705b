"""A user with data to lose, who damages sources, edits policies, moves a claim and loses the random key."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from hooks.common.clock import Random
from hooks.component.model.names import API_VERSION, MOVED, OWNER_ID, UPDATE_POLICY
from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.status import Key
from hooks.component.names import KEY_SECRET, NAMESPACE
from tests.properties.component_campaign.chaos import THIEF, Chaos
from tests.properties.component_campaign.manifests import SHARED, draw, key_of
from tests.properties.component_campaign.observer import KEEP, owner_of
from tests.properties.component_campaign.setup import Setup
from tests.properties.component_campaign.sources import DAMAGES, Source
from tests.properties.component_campaign.user import User
from tests.support.component.running import ComponentSystem
from tests.support.component.user import blueprint, component, secret
from tests.support.types import Object

CLAIM = Key("", "PersistentVolumeClaim", "default", "data")
"""The object that moves."""
KEY = "k" * 32
FAVOURITES = ("damage", "policy", "keep", "guest", "move", "key", "api", "separator")
"""Each keeper begins with one of these actions, and repeats it more often than the others."""
MERGE = {"Content-Type": "application/merge-patch+json"}


class Keeper(User):
    """Has two Components in the operator's own cluster. `finish` repairs all that was damaged."""

    def __init__(
        self,
        cluster: ComponentSystem,
        setup: Setup,
        chance: Random,
        note: Callable[[str], None],
        chaos: Chaos,
        favourite: str,
    ) -> None:
        super().__init__(cluster, setup, chance, note, chaos.pause)
        self._chaos = chaos
        self._sources = {
            name: Source(name, chance, favourite == "api" or chance.random() < 0.3) for name in self._names
        }
        self._specs: dict[str, Object] = {name: {} for name in self._names}
        self._drawn: dict[str, list[Object]] = {}
        self._holder = self._names[0]
        self._claims = {self._holder: _claim()}
        self._key: str | None = None
        self._guests: list[str] = []
        """Paths of the foreign objects that block the deletion of a definition."""
        actions = (
            self._damage,
            self._change_policy,
            self._keep_by_hand,
            self._add_guest,
            self._move,
            self._lose_key,
            self._lose_api,
            partial(self._damage, damages=("a lost ---",)),
        )
        self._favourite = actions[FAVOURITES.index(favourite)]
        self._actions = (self._write, *actions, *[self._favourite] * 4)

    async def begin(self) -> None:
        """Creates the Components before the first fault, and mostly waits until there is something to lose."""
        await self._kubectl.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        await self._set_key(KEY)
        for name in self._names:
            if self._chance.random() < 0.15:
                self._note(f"Namespace {name} exists before")
                await self._kubectl.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
            await self._write(name)
        if self._chance.random() < 0.8:
            await self._cluster.until(self.all_ready)

    async def edit(self, seconds: float) -> None:
        await self._favourite(self._chance.choice(self._names))
        await self._cluster.clock.sleep(seconds / 2)  # or the next action would often repair it before any pass
        count = self._chance.randint(2, 7)
        for action in self._chance.choices(self._actions, k=count):
            await action(self._chance.choice(self._names))
            await self._pause(self._chance.uniform(0.0, seconds / count))

    async def finish(self) -> None:
        await self._set_key(KEY)
        while self._guests:
            await self._cluster.client.delete(self._guests.pop())
        for name in self._wanted:
            self._specs[name].pop("suspend", None)
            await self._store(name)

    async def delete(self, seconds: float) -> None:
        """Deletes each Component right after an edit, some with `--cascade=orphan`."""
        for name in self._chance.sample(self._names, len(self._names)):
            for action in (self._change_policy, self._keep_by_hand, self._add_guest, self._damage, self._write):
                if self._chance.random() < 0.35:
                    await action(name)
                    await self._pause(self._chance.choice((0.0, 0.0, 2.0)))
            policy = self._chance.choice(("Background", "Background", "Background", "Orphan"))
            self._note(f"Component {name} deleted, cascade {policy}")
            del self._wanted[name]
            path = f"/apis/{API_VERSION}/namespaces/default/components/{name}"
            answer = await self._cluster.client.request("DELETE", path, json={"propagationPolicy": policy})
            assert answer.is_success, answer.text
            await self._pause(self._chance.uniform(0.0, seconds / 2))

    async def _write(self, name: str, final: bool = False) -> None:
        """Draws new manifests. Half of them leave the update policy to the spec."""
        manifests: list[Object] = []
        while len(manifests) < 2:
            manifests = [item for item in draw(name, self._chance, 0.6) if item["metadata"]["name"] != SHARED]
        for manifest in manifests:
            self._sources[name].adapt(manifest)
            manifest["metadata"]["annotations"]["example.com/edit"] = str(self._chance.randint(1, 3))
            if self._chance.random() < 0.5:
                manifest["metadata"]["annotations"].pop(UPDATE_POLICY, None)
        self._drawn[name] = manifests
        self._note(f"{name} asks for {', '.join(sorted(str(key_of(item)) for item in manifests))}")
        await self._store(name)

    async def _store(self, name: str, damage: str = "") -> None:
        """Writes the Component and its source. A new policy comes first, since it must count for the new source."""
        source = self._sources[name]
        manifests = [*self._drawn[name], *([self._claims[name]] if name in self._claims else [])]
        self._setup.meant[name] = [*manifests, *source.fixed]
        self._wanted[name] = [item for item in self._setup.meant[name] if MOVED not in item["metadata"]["annotations"]]
        spec = {"files": source.files(manifests, damage)}
        if await self._cluster.get(BLUEPRINT, name) is None:
            await self._kubectl.apply(blueprint(name) | {"spec": spec})
        await self._apply_spec(name)
        live, edit = await self._kubectl.live("Blueprint", name), [{"op": "replace", "path": "/spec", "value": spec}]
        assert isinstance(await self._cluster.objects.patch(BLUEPRINT, live, edit, self._cluster.deadline()), dict)

    async def _apply_spec(self, name: str) -> None:
        await self._kubectl.apply(component(name, **self._setup.access[name], **self._specs[name]))

    async def _damage(self, name: str, damages: tuple[str, ...] = DAMAGES) -> None:
        damage = self._chance.choice(damages)
        self._note(f"the source of {name} has {damage}")
        await self._store(name, damage)

    async def _change_policy(self, name: str) -> None:
        """Changes the spec, so that the operator may never render with it, or together with the manifests."""
        orphan, recreate = {"deletePolicy": "Orphan"}, {"updatePolicy": "Recreate"}
        spec = self._chance.choice((orphan, orphan | {"suspend": True}, orphan | recreate, recreate, recreate, {}))
        follows = self._chance.choice((self._write, self._write, self._damage, self._apply_spec))
        if follows == self._damage:
            await self._damage(name)
            follows = self._apply_spec
        self._specs[name] = spec
        self._note(f"the spec of {name} has {spec}")
        await follows(name)

    async def _keep_by_hand(self, name: str) -> None:
        """Annotates a live object. A kept Job would not be purged, which `missing` expects."""
        if key := self._pick(name, lambda key: key.kind != "Job"):
            mark = self._chance.choice(KEEP)
            self._note(f"{key} gets {'='.join(mark)} by hand")
            change = {"metadata": {"annotations": dict([mark])}}
            path = f"{self._path(key)}?fieldManager=kubectl-annotate"
            answer = await self._cluster.client.patch(path, json=change, headers=MERGE)
            assert answer.status_code in (200, 404), answer.text
            if self._chance.random() < 0.5:
                await self._write(name)

    async def _add_guest(self, name: str) -> None:
        """Puts a kept or foreign object into the Component's Namespace, and makes one of the kind that it defines."""
        marks = self._chance.choice(({"annotations": dict(KEEP[:1])}, {"labels": {OWNER_ID: THIEF}}))
        await self._create(Key("", "ConfigMap", name, "guest"), marks)
        widget = Key(f"{name}.example.com", "Widget", "default", "guest")
        await self._create(widget, {})
        self._guests.append(self._path(widget))
        if self._chance.random() < 0.5:
            await self._write(name)

    async def _create(self, key: Key, marks: Object) -> None:
        meta = {"name": key.name, **marks}
        body = {"apiVersion": f"{key.group}/v1".lstrip("/"), "kind": key.kind, "metadata": meta}
        path = self._path(key).rpartition("/")[0]
        if (await self._cluster.client.post(path, json=body)).is_success:  # its container may not exist
            self._note(f"somebody creates {key} with {meta}")

    async def _move(self, _name: str) -> None:
        """Gives the claim to the other Component, whose source changes first or last. The last move must be over."""
        old, live = self._holder, self._observer.objects.get(CLAIM)
        (new,) = set(self._names) - {old}
        if owner_of(live) != self._observer.label("default", old):
            return
        self._holder = new
        for name in self._chance.sample(self._names, 2):
            self._note(f"{CLAIM} moves {'to' if name == new else 'away from'} {name}")
            self._claims[name] = _claim() if name == new else _claim(moved=True)
            await self._store(name)
            await self._pause(self._chance.choice((0.0, 0.5, 5.0)))

    async def _lose_key(self, name: str) -> None:
        """Deletes, replaces or restores the key. A Component that starts with another key would need that one."""
        if all(item.get("status", {}).get("keyFingerprint") for item in self._observer.components.values()):
            await self._set_key(
                self._chance.choice([key for key in (KEY, "x" * 32, "y" * 32, None) if key != self._key])
            )
            await self._write(name)

    async def _lose_api(self, name: str) -> None:
        self._chaos.change_discovery()
        await self._write(name)

    async def _set_key(self, key: str | None) -> None:
        if key == self._key:
            return
        self._note(f"the random key is {'the right one' if key == KEY else 'another one' if key else 'lost'}")
        self._key = key
        await self._cluster.client.delete(f"/api/v1/namespaces/{NAMESPACE}/secrets/{KEY_SECRET}")
        if key:
            await self._kubectl.apply(secret("", key=key) | {"metadata": {"name": KEY_SECRET, "namespace": NAMESPACE}})

    def _pick(self, name: str, fits: Callable[[Key], bool]) -> Key | None:
        label = self._observer.label("default", name)
        keys = sorted(key for key, live in self._observer.objects.items() if owner_of(live) == label and fits(key))
        return self._chance.choice(keys) if keys else None

    def _path(self, key: Key) -> str:
        root = f"/apis/{key.group}/v1" if key.group else "/api/v1"
        return f"{root}{f'/namespaces/{key.namespace}' if key.namespace else ''}/{key.kind.lower()}s/{key.name}"


def _claim(moved: bool = False) -> Object:
    head = {"apiVersion": "v1", "kind": CLAIM.kind}
    if moved:
        return head | {"metadata": {"name": CLAIM.name, "annotations": {MOVED: "true"}}}
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return head | {"metadata": {"name": CLAIM.name, "annotations": {}}, "spec": spec}
