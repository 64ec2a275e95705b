"""A user with data to lose, who damages sources, edits policies, moves a PVC and loses the key for random values."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.handover.offers import OFFER_TIME
from hooks.component.model.names import API_VERSION, MOVED, OWNER_ID, UPDATE_POLICY
from hooks.component.model.resources import BLUEPRINT
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.component.stored import release_secret_name
from tests.properties.component_campaign.chaos import OTHER_OWNER
from tests.properties.component_campaign.inventory_observer import KEEP_ANNOTATIONS, is_kept, owner_of
from tests.properties.component_campaign.manifests import core_object, draw_manifests, key_of, path_of, without_shared
from tests.properties.component_campaign.sources import DAMAGES, SourceFiles
from tests.properties.component_campaign.user import User
from tests.support.component.user import blueprint, component, secret
from tests.support.types import MERGE_PATCH_HEADERS, Object

MOVING_PVC = Key("", "PersistentVolumeClaim", "default", "data")
RIGHT_KEY = "k" * 32  # the key from which the operator derives the random values of templates
MAIN_ACTIONS = ("damage", "policy", "keep", "foreign objects", "move", "key", "api", "separator")
"""Each seed begins with one of these actions, and repeats it more often. `actions` below has them in this order."""


class CarelessUser(User):
    """Has two Components in the operator's own cluster. `finish` repairs all that was damaged."""

    def __init__(self, *args: Any, main_action: str) -> None:
        super().__init__(*args)
        rng = self._rng
        needs_chart = main_action == "api"  # only a chart can ask whether an API group is served
        self._sources = {name: SourceFiles(name, rng, needs_chart or rng.random() < 0.3) for name in self._names}
        self._specs: dict[str, Object] = {name: {} for name in self._names}
        self._drawn: dict[str, list[Object]] = {}  # the last random manifests of each Component
        self._pvc_owner = self._names[0]
        self._pvc_manifests = {self._pvc_owner: _pvc_manifest()}
        self._key: str | None = None
        self._foreign_paths: list[str] = []
        """Paths of the foreign objects that block the deletion of a CRD."""
        actions = (
            self._damage,
            self._change_policy,
            self._keep_by_hand,
            self._add_foreign_objects,
            self._move,
            self._change_key,
            self._toggle_api_group,
            partial(self._damage, damages=("a lost ---",)),  # two YAML documents without their separator
        )
        self._main_action = actions[MAIN_ACTIONS.index(main_action)]
        self._actions = (self._write_manifests, *actions, *[self._main_action] * 4)

    async def begin(self) -> None:
        """Creates the Components before the first fault, and mostly waits until there is something to lose."""
        await self._set_key(RIGHT_KEY)
        for name in self._names:
            if self._rng.random() < 0.15:
                self._log(f"Namespace {name} exists before")
                await self._kubectl.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
            await self._write_manifests(name)
        if self._rng.random() < 0.8:
            await self._cluster.until(self.all_ready)

    async def edit(self, seconds: float) -> None:
        await self._main_action(self._rng.choice(self._names))
        # A pass must see the change before the next action, and must have time to prune.
        await self._cluster.clock.sleep(seconds / 2 + OFFER_TIME.total_seconds())
        count = self._rng.randint(2, 7)
        for action in self._rng.choices(self._actions, k=count):
            await action(self._rng.choice(self._names))
            await self._pause(self._rng.uniform(0.0, seconds / count))

    async def finish(self) -> None:
        await self._set_key(RIGHT_KEY)
        while self._foreign_paths:
            await self._cluster.client.delete(self._foreign_paths.pop())
        for key, live in list(self._observer.objects.items()):
            is_kept_widget = key.kind == "Widget" and (is_kept(live) or key not in self._observer.owned_keys())
            if is_kept_widget and not self._wanted:  # once it is pruned, it blocks the deletion of its CRD
                await self._cluster.client.delete(path_of(key))
        for name in self._wanted:
            self._specs[name].pop("suspend", None)
            await self._store(name)

    async def delete(self, seconds: float) -> None:
        """Deletes each Component right after an edit, some with `--cascade=orphan`."""
        edits = (self._change_policy, self._keep_by_hand, self._add_foreign_objects, self._damage)
        for name in self._rng.sample(self._names, len(self._names)):
            for action in (*edits, self._write_manifests):
                if self._rng.random() < 0.35:
                    await action(name)
                    await self._pause(self._rng.choice((0.0, 0.0, 2.0)))
            policy = self._rng.choice(("Background", "Background", "Background", "Orphan"))
            self._log(f"Component {name} deleted, cascade {policy}")
            del self._wanted[name]
            path = f"/apis/{API_VERSION}/namespaces/default/components/{name}"
            response = await self._cluster.client.request("DELETE", path, json={"propagationPolicy": policy})
            assert response.is_success, response.text
            await self._pause(self._rng.uniform(0.0, seconds / 2))

    async def _write_manifests(self, name: str, final: bool = False) -> None:
        """Draws new manifests. Half of them leave the update policy to the spec."""
        manifests: list[Object] = []
        while len(manifests) < 2:  # `SourceFiles.files` needs at least two
            manifests = without_shared(draw_manifests(name, self._rng, namespace_share=0.6))
        for manifest in manifests:
            self._sources[name].adapt(manifest)
            manifest["metadata"]["annotations"]["example.com/edit"] = str(self._rng.randint(1, 3))
            if self._rng.random() < 0.5:
                manifest["metadata"]["annotations"].pop(UPDATE_POLICY, None)
        self._drawn[name] = manifests
        self._log(f"{name} asks for {', '.join(sorted(str(key_of(item)) for item in manifests))}")
        await self._store(name)

    async def _store(self, name: str, damage: str = "") -> None:
        """Writes the Component and its source. A new policy comes first, since it must count for the new source."""
        source = self._sources[name]
        manifests = [*self._drawn[name], *([self._pvc_manifests[name]] if name in self._pvc_manifests else [])]
        intended = self._clusters.intended[name] = [*manifests, *source.fixed]
        self._wanted[name] = [item for item in intended if MOVED not in item["metadata"]["annotations"]]
        spec = {"files": source.files(manifests, damage)}
        if await self._cluster.get(BLUEPRINT, name) is None:
            await self._kubectl.apply(blueprint(name) | {"spec": spec})
        await self._apply_spec(name)
        live, edit = await self._kubectl.live("Blueprint", name), [{"op": "replace", "path": "/spec", "value": spec}]
        assert isinstance(await self._cluster.objects.patch(BLUEPRINT, live, edit), dict)

    async def _apply_spec(self, name: str) -> None:
        await self._kubectl.apply(component(name, **self._clusters.access[name], **self._specs[name]))

    async def _damage(self, name: str, damages: tuple[str, ...] = DAMAGES) -> None:
        damage = self._rng.choice(damages)
        self._log(f"the source of {name} has {damage}")
        await self._store(name, damage)

    async def _change_policy(self, name: str) -> None:
        """Changes the policies in the spec: alone, with new manifests, or while the source cannot be rendered."""
        orphan, recreate = {"deletePolicy": "Orphan"}, {"updatePolicy": "Recreate"}
        spec = self._rng.choice((orphan, orphan | {"suspend": True}, orphan | recreate, recreate, recreate, {}))
        next_action = self._rng.choice((self._write_manifests, self._write_manifests, self._damage, self._apply_spec))
        if next_action == self._damage:
            await self._damage(name)
            next_action = self._apply_spec
        self._specs[name] = spec
        self._log(f"the spec of {name} has {spec}")
        await next_action(name)

    async def _keep_by_hand(self, name: str) -> None:
        """Annotates a live object, but no Job: `differences` expects that each Job is purged."""
        if key := self._pick_object(name, lambda key: key.kind != "Job"):
            annotation = self._rng.choice(KEEP_ANNOTATIONS)
            self._log(f"{key} gets {'='.join(annotation)} by hand")
            change = {"metadata": {"annotations": dict([annotation])}}
            path = f"{path_of(key)}?fieldManager=kubectl-annotate"
            response = await self._cluster.client.patch(path, json=change, headers=MERGE_PATCH_HEADERS)
            assert response.status_code in (200, 404), response.text
            if self._rng.random() < 0.5:
                await self._write_manifests(name)

    async def _add_foreign_objects(self, name: str) -> None:
        """Puts a kept or foreign object into the Component's Namespace, and creates an instance of its CRD."""
        metadata = self._rng.choice(({"annotations": dict(KEEP_ANNOTATIONS[:1])}, {"labels": {OWNER_ID: OTHER_OWNER}}))
        await self._create(Key("", "ConfigMap", name, "guest"), metadata)
        widget = Key(f"{name}.example.com", "Widget", "default", "guest")
        await self._create(widget, {})
        self._foreign_paths.append(path_of(widget))
        if self._rng.random() < 0.5:
            await self._write_manifests(name)

    async def _create(self, key: Key, metadata: Object) -> None:
        meta = {"name": key.name, **metadata}
        body = {"apiVersion": f"{key.group}/v1".lstrip("/"), "kind": key.kind, "metadata": meta}
        path = path_of(key).rpartition("/")[0]
        if (await self._cluster.client.post(path, json=body)).is_success:  # its Namespace or CRD may not exist
            self._log(f"somebody creates {key} with {meta}")

    async def _move(self, _name: str) -> None:
        """Gives the PVC to the other Component, whose source changes first or last. The last move must be over."""
        old, live = self._pvc_owner, self._observer.objects.get(MOVING_PVC)
        (new,) = set(self._names) - {old}
        if owner_of(live) != self._observer.label("default", old):
            return
        self._pvc_owner = new
        for name in self._rng.sample(self._names, 2):
            self._log(f"{MOVING_PVC} moves {'to' if name == new else 'away from'} {name}")
            self._pvc_manifests[name] = _pvc_manifest() if name == new else _pvc_manifest(moved=True)
            await self._store(name)
            await self._pause(self._rng.choice((0.0, 0.5, 5.0)))

    async def _change_key(self, name: str) -> None:
        """Deletes, replaces or restores the key. A Component that starts with another key would need that key.

        This Component also loses its release, whose seeds would make it independent of the key.
        """
        if all(item.get("status", {}).get("keyFingerprint") for item in self._observer.components.values()):
            other_keys = [key for key in (RIGHT_KEY, "x" * 32, "y" * 32, None) if key != self._key]
            await self._set_key(self._rng.choice(other_keys))
            self._log(f"the release of {name} is lost")
            await self._cluster.client.delete(f"/api/v1/namespaces/default/secrets/{release_secret_name(name)}")
            await self._write_manifests(name)

    async def _toggle_api_group(self, name: str) -> None:
        self._chaos.change_discovery()
        await self._write_manifests(name)

    async def _set_key(self, key: str | None) -> None:
        if key == self._key:
            return
        self._log(f"the random key is {'the right one' if key == RIGHT_KEY else 'another one' if key else 'lost'}")
        self._key = key
        await self._cluster.client.delete(f"/api/v1/namespaces/{NAMESPACE}/secrets/{KEY_SECRET}")
        if key:
            await self._kubectl.apply(secret("", key=key) | {"metadata": {"name": KEY_SECRET, "namespace": NAMESPACE}})

    def _pick_object(self, name: str, fits: Callable[[Key], bool]) -> Key | None:
        label = self._observer.label("default", name)
        keys = sorted(key for key, live in self._observer.objects.items() if owner_of(live) == label and fits(key))
        return self._rng.choice(keys) if keys else None


def _pvc_manifest(moved: bool = False) -> Object:
    manifest = core_object(MOVING_PVC.kind, MOVING_PVC.name, {MOVED: "true"} if moved else {})
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return manifest if moved else manifest | {"spec": spec}
