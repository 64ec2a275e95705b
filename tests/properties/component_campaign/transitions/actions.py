"""What the user does with a running application, in random order, and how the user deletes it.

A *volume* is a PVC, or a StatefulSet or Database whose controller creates PVCs. A *version* is one state of the source.
"""

from __future__ import annotations

import json
from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import RECONCILE_AT, ROLLBACK
from tests.properties.component_campaign.system import check_reapply
from tests.properties.component_campaign.transitions.chart_edits import edit_logins, turn_into_hook
from tests.properties.component_campaign.transitions.harness import TransitionHarness
from tests.properties.component_campaign.transitions.observer import IN_FLIGHT_SECONDS
from tests.properties.component_campaign.transitions.source import (
    KEEP_ANNOTATIONS,
    LOOKUP_TARGET,
    NAMESPACE,
    PVC,
    Volume,
)
from tests.properties.component_campaign.transitions.takeover import install_or_take_over, scale_up
from tests.support.component.user import blueprint, component, secret


class UserActions:
    """Calls `arm_faults` before each step, so that faults accompany it."""

    def __init__(self, harness: TransitionHarness, arm_faults: Callable[[], None], volume_rng: Random) -> None:
        self._volume_rng = volume_rng  # only for the last step before the deletion
        self._harness = harness
        self._arm_faults = arm_faults
        self._rng = harness.rng
        self._observer = harness.observer
        self._sleep = harness.cluster.clock.sleep
        self._needs_repair = False
        """The last version may be broken or rolled back, so only a new version makes the Component Ready."""

    async def run(self) -> None:
        self._arm_faults()
        await install_or_take_over(self._harness)
        steps = [self._upgrade] * 4 + [self._change_update_policy, self._harness.confirm, self._harness.lose_lease]
        steps += [self._keep_by_hand, self._scale_by_hand, self._create_lookup_target, self._move, self._restore]
        steps += [self._roll_back] * 3 * ("rollback" in self._harness.spec)  # only if the Component keeps a history
        for step in (self._upgrade, *self._rng.choices(steps, k=self._rng.randint(2, 4))):
            self._arm_faults()
            await step()
            await self._sleep(self._rng.choice((0.0, 2.0, 30.0, 70.0)))
        if step := self._volume_rng.choice((None, None, self._replace_by_hand, self._revert_growth)):
            await step()
        elif self._harness.is_chart:
            await self._repair_and_check()
            self._arm_faults()
            await self._volume_rng.choice((edit_logins, edit_logins, turn_into_hook))(self._harness, self._volume_rng)
        if self._rng.random() < 0.6:
            await self._repair_and_check()
        self._arm_faults()
        await self._delete(self._rng.choice(("Background", "Foreground", "Namespace", "Orphan", "Orphan")))

    def _volumes(self, fits: Callable[[Volume], object]) -> list[Volume]:
        return [volume for volume in self._harness.version.volumes.values() if not volume.moved and fits(volume)]

    async def _upgrade(self) -> None:
        harness, volumes = self._harness, dict(self._harness.version.volumes)
        for volume in self._volumes(fits=lambda _: True):
            edit = self._rng.choice(("none", "none", "change", "change", "scale", "scale", "remove", "rename"))
            harness.log(f"edit of {volume.name}: {edit}")
            if edit == "change":
                volumes[volume.name] = volume._replace(edition=volume.edition + 1)
            elif edit == "scale" and volume.kind == "StatefulSet":
                volumes[volume.name] = volume._replace(replicas=self._rng.randint(1, 3))
                harness.log(f"{volume.name} has {volumes[volume.name].replicas} replicas in its manifest")
            elif edit in ("remove", "rename"):
                del volumes[volume.name]
            if edit == "rename":
                name = f"p{len(harness.known)}"  # an unused name
                volumes[name] = harness.known[name] = volume._replace(name=name)
        removed = [volume for name, volume in harness.known.items() if name not in volumes and not volume.hidden_by]
        if len(volumes) < 2 or self._rng.random() < 0.4:
            added = self._rng.choice(removed) if removed and self._rng.random() < 0.4 else harness.new_volume()
            volumes[added.name] = added
        broken = self._rng.random() < 0.3
        self._needs_repair |= broken  # a rollback that has not begun yet also gives up this version
        await harness.publish(volumes, broken)

    async def _roll_back(self) -> None:
        if history := self._harness.component()["status"].get("history"):
            revision = self._rng.choice(history[:-1] or history)["revision"]  # an earlier one, if any exists
            self._observer.amend_request(rolls_back=True)
            self._needs_repair = True
            await self._harness.annotate(ROLLBACK, f"{revision}@{self._harness.cluster.clock.monotonic()}")

    async def _change_update_policy(self) -> None:
        spec = self._harness.spec
        spec["updatePolicy"] = "SsaOverride" if spec.get("updatePolicy") == "Recreate" else "Recreate"
        self._harness.log(f"spec.updatePolicy is {spec['updatePolicy']}")
        await self._harness.write_spec()

    async def _repair_and_check(self) -> None:
        """Repairs the source. The Component must then be Ready, prune what was removed, and survive a reapply."""
        harness = self._harness
        if self._needs_repair:
            self._needs_repair = False
            self._observer.amend_request(rolls_back=False)
            await harness.annotate(ROLLBACK, None)
            await self._sleep(IN_FLIGHT_SECONDS)
            await harness.publish(harness.version.volumes)
        await harness.expect(harness.is_ready, "the Component becomes Ready")
        # A PVC that a lookup has removed from the render waits for consent.
        removed = {name for name, volume in harness.known.items() if volume.hidden_by != LOOKUP_TARGET}
        removed -= harness.version.volumes.keys()
        if any(item.get("rolledBack") for item in harness.component()["status"]["inventory"]):
            await harness.confirm()  # the data that a rollback has brought back
        await harness.expect(lambda: not harness.leftovers(removed, deleting=False), f"{sorted(removed)} are pruned")
        await check_reapply(harness.cluster, NAMESPACE, "app")
        await self._sleep(IN_FLIGHT_SECONDS)

    async def _keep_by_hand(self) -> None:
        """Annotates the first PVC of an owner, which no scaling deletes."""
        if owners := self._volumes(lambda volume: volume.kind != PVC):
            await self._repair_and_check()
            name, annotation = f"data-{self._rng.choice(owners).name}-0", self._rng.choice(KEEP_ANNOTATIONS)
            self._harness.log(f"{name} gets {'='.join(annotation)} by hand")
            await self._harness.kubectl.patch(PVC, name, {"metadata": {"annotations": dict([annotation])}}, NAMESPACE)
            await self._upgrade()

    async def _scale_by_hand(self) -> None:
        if stateful_sets := self._volumes(lambda volume: volume.kind == "StatefulSet"):
            await self._repair_and_check()
            await scale_up(self._harness, self._rng.choice(stateful_sets).name)
            await self._harness.annotate(RECONCILE_AT, str(self._harness.cluster.clock.monotonic()))

    async def _replace_by_hand(self) -> None:
        """Scales a StatefulSet, and deletes it as the status advises before any pass has seen the new number."""
        if stateful_sets := self._volumes(lambda volume: volume.kind == "StatefulSet"):
            await self._repair_and_check()
            self._arm_faults()
            name = self._volume_rng.choice(stateful_sets).name
            await scale_up(self._harness, name)
            self._harness.log(f"{name} is deleted with --cascade=orphan")
            path = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/{name}"
            await self._harness.cluster.client.request("DELETE", path, json={"propagationPolicy": "Orphan"})
            key = "StatefulSet", name
            await self._harness.expect(lambda: key in self._observer.objects, f"{name} is created again")

    async def _revert_growth(self) -> None:
        """Grows a volume, rolls back during or after the growth, and then reverts the source."""
        harness = self._harness
        growing = self._volumes(lambda item: item.kind != "Database" and not item.recreate and not item.hidden_by)
        if growing and "rollback" in harness.spec and harness.spec.get("updatePolicy") != "Recreate":
            await self._repair_and_check()
            self._arm_faults()
            volume, volumes = self._volume_rng.choice(growing), harness.version.volumes
            revision = harness.component()["status"]["history"][-1]["revision"]
            before = harness.component()["status"]["revision"]
            harness.log(f"{volume.name} grows")
            await harness.publish(volumes | {volume.name: volume._replace(gibibytes=2)})
            await self._sleep(self._volume_rng.choice((0.2, 2.0, 30.0)))
            # A rollback rejects only what the user has seen.
            await harness.expect(lambda: harness.component()["status"]["revision"] > before, "the growth is shown")
            self._observer.amend_request(rolls_back=True)
            await harness.annotate(ROLLBACK, f"{revision}@growth")  # the text after @ makes the request unique
            await harness.expect(lambda: harness.condition().get("reason") == "RolledBack", "the rollback completes")
            await harness.publish(volumes)
            await self._repair_and_check()

    async def _create_lookup_target(self) -> None:
        """Removes PVCs from the render without any edit."""
        hidden = "ConfigMap", LOOKUP_TARGET
        if self._volumes(lambda volume: volume.hidden_by == LOOKUP_TARGET):
            await self._repair_and_check()
            self._harness.log("somebody creates the Secret that the lookups ask for")
            await self._harness.apply(secret(LOOKUP_TARGET))
            await self._harness.expect(lambda: hidden not in self._observer.objects, "the render follows the lookup")

    async def _move(self) -> None:
        harness = self._harness
        if claims := self._volumes(lambda volume: volume.kind == PVC and not volume.hidden_by):
            await self._repair_and_check()
            volume = self._rng.choice(claims)
            harness.log(f"{volume.name} moves to another Component")
            await harness.publish(harness.version.volumes | {volume.name: volume._replace(moved=True)})
            await harness.apply(blueprint(volume.name, json.dumps(volume._replace(recreate=False).manifest())))
            await harness.apply(component(volume.name))
            await harness.expect(lambda: harness.condition(volume.name).get("reason") == "Ready", "the move completes")

    async def _restore(self) -> None:
        """Deletes the Component with `--cascade=orphan`, and creates it again over its objects."""
        harness = self._harness
        await self._repair_and_check()
        await self._delete("Orphan", may_confirm=False)
        harness.unmanaged |= {name for name, volume in harness.known.items() if volume.hidden_by}
        harness.log("the Component is created again")
        self._observer.amend_request(deletion="")
        await harness.write_spec()
        await harness.expect(harness.is_ready, "the new Component becomes Ready")

    async def _delete(self, propagation: str, may_confirm: bool = True) -> None:
        harness = self._harness
        if lost := self._rng.random() < 0.6:
            await harness.lose_lease()
        await harness.delete(propagation)
        if propagation == "Orphan":

            def is_blocked() -> bool:
                return harness.condition().get("reason") == "DeletionBlocked"

            await harness.expect(lambda: not harness.component() or is_blocked(), "the deletion ends or is blocked")
            if is_blocked() and may_confirm and self._rng.random() < 0.5:
                await harness.confirm()
            elif is_blocked():
                harness.log("spec.deletePolicy is Orphan")
                await harness.kubectl.patch("Component", "app", {"spec": {"deletePolicy": "Orphan"}}, NAMESPACE)
        await harness.expect(lambda: not harness.component(), f"the deletion ends{' without its Lease' * lost}")
        if propagation != "Orphan" and (left := harness.leftovers(set(harness.known), deleting=True)):
            self._observer.problems.append(f"the deletion has left {left} behind")
