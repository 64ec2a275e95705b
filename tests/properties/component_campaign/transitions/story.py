"""What the user does with a running application, in random order, and how the user deletes it."""

from __future__ import annotations

import json
from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import RECONCILE_AT, ROLLBACK
from tests.properties.component_campaign.reapply import check_reapply
from tests.properties.component_campaign.transitions.observer import IN_FLIGHT
from tests.properties.component_campaign.transitions.scene import Scene
from tests.properties.component_campaign.transitions.source import KEEP, NAMESPACE, PVC, SWITCH, Part
from tests.properties.component_campaign.transitions.takeover import begin, scale_up
from tests.support.component.user import blueprint, component, secret


class Story:
    """Calls `arm` before each step, so that faults accompany it."""

    def __init__(self, scene: Scene, arm: Callable[[], None], volume_chance: Random) -> None:
        self._volume_chance = volume_chance
        self._scene = scene
        self._arm = arm
        self._chance = scene.chance
        self._observer = scene.observer
        self._sleep = scene.cluster.clock.sleep
        self._needs_repair = False
        """The last version may be broken or rolled back, so only a new version makes the Component Ready."""

    async def play(self) -> None:
        self._arm()
        await begin(self._scene)
        steps = [self._upgrade] * 4 + [self._change_update_policy, self._scene.confirm, self._scene.lose_lease]
        steps += [self._keep_by_hand, self._scale_by_hand, self._flip_switch, self._move, self._restore]
        steps += [self._roll_back] * 3 * ("rollback" in self._scene.spec)
        for step in (self._upgrade, *self._chance.choices(steps, k=self._chance.randint(2, 4))):
            self._arm()
            await step()
            await self._sleep(self._chance.choice((0.0, 2.0, 30.0, 70.0)))
        if step := self._volume_chance.choice((None, None, self._replace_by_hand, self._revert_growth)):
            await step()
        if self._chance.random() < 0.6:
            await self._settle()
        self._arm()
        await self._delete(self._chance.choice(("Background", "Foreground", "Namespace", "Orphan", "Orphan")))

    def _parts(self, fits: Callable[[Part], object]) -> list[Part]:
        return [part for part in self._scene.version.parts.values() if not part.moved and fits(part)]

    async def _upgrade(self) -> None:
        scene, parts = self._scene, dict(self._scene.version.parts)
        for part in self._parts(bool):
            edit = self._chance.choice(("none", "none", "change", "change", "scale", "scale", "remove", "rename"))
            scene.note(f"edit of {part.name}: {edit}")
            if edit == "change":
                parts[part.name] = part._replace(edition=part.edition + 1)
            elif edit == "scale" and part.kind == "StatefulSet":
                parts[part.name] = part._replace(replicas=self._chance.randint(1, 3))
                scene.note(f"{part.name} has {parts[part.name].replicas} replicas in its manifest")
            elif edit in ("remove", "rename"):
                del parts[part.name]
            if edit == "rename":
                name = f"p{len(scene.known)}"
                parts[name] = scene.known[name] = part._replace(name=name)
        removed = [part for name, part in scene.known.items() if name not in parts and not part.unless]
        if len(parts) < 2 or self._chance.random() < 0.4:
            added = self._chance.choice(removed) if removed and self._chance.random() < 0.4 else scene.new_part()
            parts[added.name] = added
        broken = self._chance.random() < 0.3
        self._needs_repair |= broken  # a rollback that has not begun yet also gives up this version
        await scene.publish(parts, broken)

    async def _roll_back(self) -> None:
        if history := self._scene.component()["status"].get("history"):
            revision = self._chance.choice(history[:-1] or history)["revision"]
            self._observer.amend(rolls_back=True)
            self._needs_repair = True
            await self._scene.annotate(ROLLBACK, f"{revision}@{self._scene.cluster.clock.monotonic()}")

    async def _change_update_policy(self) -> None:
        spec = self._scene.spec
        spec["updatePolicy"] = "SsaOverride" if spec.get("updatePolicy") == "Recreate" else "Recreate"
        self._scene.note(f"spec.updatePolicy is {spec['updatePolicy']}")
        await self._scene.write_spec()

    async def _settle(self) -> None:
        """Repairs the source. The Component must then be Ready, prune what was removed, and survive a reapply."""
        scene = self._scene
        if self._needs_repair:
            self._needs_repair = False
            self._observer.amend(rolls_back=False)
            await scene.annotate(ROLLBACK, None)
            await self._sleep(IN_FLIGHT)
            await scene.publish(scene.version.parts)
        await scene.until(scene.is_ready, "the Component becomes Ready")
        # A PVC that the switch has removed from the render waits for consent.
        removed = {name for name, part in scene.known.items() if part.unless != SWITCH} - scene.version.parts.keys()
        if any(item.get("rolledBack") for item in scene.component()["status"]["inventory"]):
            await scene.confirm()  # the data that a rollback has brought back
        await scene.until(lambda: not scene.leftovers(removed, deleting=False), f"{sorted(removed)} are pruned")
        self._observer.problems += await check_reapply(scene.cluster, NAMESPACE, "app")
        await self._sleep(IN_FLIGHT)

    async def _keep_by_hand(self) -> None:
        """Annotates the first PVC of an owner, which no scaling deletes."""
        if owners := self._parts(lambda part: part.kind != PVC):
            await self._settle()
            name, mark = f"data-{self._chance.choice(owners).name}-0", self._chance.choice(KEEP)
            self._scene.note(f"{name} gets {'='.join(mark)} by hand")
            await self._scene.kubectl.patch(PVC, name, {"metadata": {"annotations": dict([mark])}}, NAMESPACE)
            await self._upgrade()

    async def _scale_by_hand(self) -> None:
        if stateful_sets := self._parts(lambda part: part.kind == "StatefulSet"):
            await self._settle()
            await scale_up(self._scene, self._chance.choice(stateful_sets).name)
            await self._scene.annotate(RECONCILE_AT, str(self._scene.cluster.clock.monotonic()))

    async def _replace_by_hand(self) -> None:
        """Scales a StatefulSet, and deletes it as the status advises before any pass has seen the new number."""
        if stateful_sets := self._parts(lambda part: part.kind == "StatefulSet"):
            await self._settle()
            self._arm()
            name = self._volume_chance.choice(stateful_sets).name
            await scale_up(self._scene, name)
            self._scene.note(f"{name} is deleted with --cascade=orphan")
            path = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/{name}"
            await self._scene.cluster.client.request("DELETE", path, json={"propagationPolicy": "Orphan"})
            await self._scene.until(lambda: ("StatefulSet", name) in self._observer.objects, f"{name} is created again")

    async def _revert_growth(self) -> None:
        """Grows a volume, rolls back during or after the growth, and then reverts the source."""
        scene = self._scene
        growing = self._parts(lambda part: part.kind != "Database" and not part.recreate and not part.unless)
        if growing and "rollback" in scene.spec and scene.spec.get("updatePolicy") != "Recreate":
            await self._settle()
            self._arm()
            part, parts = self._volume_chance.choice(growing), scene.version.parts
            revision = scene.component()["status"]["history"][-1]["revision"]
            scene.note(f"{part.name} grows")
            await scene.publish(parts | {part.name: part._replace(gibibytes=2)})
            await self._sleep(self._volume_chance.choice((0.2, 2.0, 30.0)))
            self._observer.amend(rolls_back=True)
            await scene.annotate(ROLLBACK, f"{revision}@growth")
            await scene.until(lambda: scene.condition().get("reason") == "RolledBack", "the rollback completes")
            await scene.publish(parts)
            await self._settle()

    async def _flip_switch(self) -> None:
        """Removes PVCs from the render without any edit."""
        marker = "ConfigMap", SWITCH
        if self._parts(lambda part: part.unless == SWITCH):
            await self._settle()
            self._scene.note("somebody creates the Secret that the lookups ask for")
            await self._scene.apply(secret(SWITCH))
            await self._scene.until(lambda: marker not in self._observer.objects, "the render follows the lookup")

    async def _move(self) -> None:
        scene = self._scene
        if claims := self._parts(lambda part: part.kind == PVC and not part.unless):
            await self._settle()
            part = self._chance.choice(claims)
            scene.note(f"{part.name} moves to another Component")
            await scene.publish(scene.version.parts | {part.name: part._replace(moved=True)})
            await scene.apply(blueprint(part.name, json.dumps(part._replace(recreate=False).manifest())))
            await scene.apply(component(part.name))
            await scene.until(lambda: scene.condition(part.name).get("reason") == "Ready", "the move completes")

    async def _restore(self) -> None:
        """Deletes the Component with `--cascade=orphan`, and creates it again over its objects."""
        scene = self._scene
        await self._settle()
        await self._delete("Orphan", may_confirm=False)
        scene.unmanaged |= {name for name, part in scene.known.items() if part.unless}
        scene.note("the Component is created again")
        self._observer.amend(deletion="")
        await scene.write_spec()
        await scene.until(scene.is_ready, "the new Component becomes Ready")

    async def _delete(self, propagation: str, may_confirm: bool = True) -> None:
        scene = self._scene
        if lost := self._chance.random() < 0.6:
            await scene.lose_lease()
        await scene.delete(propagation)
        if propagation == "Orphan":

            def is_blocked() -> bool:
                return scene.condition().get("reason") == "DeletionBlocked"

            await scene.until(lambda: not scene.component() or is_blocked(), "the deletion ends or is blocked")
            if is_blocked() and may_confirm and self._chance.random() < 0.5:
                await scene.confirm()
            elif is_blocked():
                scene.note("spec.deletePolicy is Orphan")
                await scene.kubectl.patch("Component", "app", {"spec": {"deletePolicy": "Orphan"}}, NAMESPACE)
        await scene.until(lambda: not scene.component(), f"the deletion ends{' without its Lease' * lost}")
        if propagation != "Orphan" and (left := scene.leftovers(set(scene.known), deleting=True)):
            self._observer.problems.append(f"the deletion has left {left} behind")
