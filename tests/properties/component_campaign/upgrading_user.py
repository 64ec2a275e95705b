"""A user whose upgrades often fail, and who sometimes asks for a rollback."""

from __future__ import annotations

from hooks.component.model.names import CONFIRM, ROLLBACK
from hooks.component.model.remedies import CANCEL_ROLLBACK
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.properties.component_campaign.deletion_observer import generation_in_use
from tests.properties.component_campaign.manifests import (
    as_file,
    deployment_spec,
    draw_manifests,
    key_of,
    without_shared,
)
from tests.properties.component_campaign.user import User
from tests.properties.driver.result import SETTLE_TIMEOUT
from tests.support.component.app import advised_commands, advised_confirmation
from tests.support.component.user import component
from tests.support.types import Object


class UpgradingUser(User):
    """Before any repair, this user checks that each Component is ready or has the objects of its rollback."""

    async def begin(self) -> None:
        self._versions: dict[str, list[list[Object]]] = {name: [] for name in self._names}
        self._rollback = {"history": self._rng.randint(1, 3), "retries": self._rng.randint(0, 1)}
        for name in self._names * self._rng.randint(1, 2):
            await self._write_manifests(name, final=True)
            await self._cluster.until(self.all_ready)

    async def edit(self, seconds: float) -> None:
        count = self._rng.randint(1, 4)
        for _ in range(count):
            action = self._rng.choice((*[self._write_manifests] * 3, self._request_rollback))
            await action(self._rng.choice(self._names))
            await self._cluster.clock.sleep(self._rng.uniform(0.0, 2 * seconds / count))

    async def finish(self) -> None:
        await self._cluster.until(self._is_ready_or_rolled_back, within=SETTLE_TIMEOUT)
        await super().finish()

    async def _is_ready_or_rolled_back(self) -> bool:
        for name in self._wanted:
            live = await self._kubectl.live("Component", name)
            status = live["status"]
            if CANCEL_ROLLBACK.name in advised_commands(status):  # the revision had just left the history
                await self._set_rollback_annotation(name, None)
            if status["conditions"][0]["reason"] not in ("Ready", "RolledBack"):
                return False
            await self._confirm(name, status)
            # Generations count from 1; without a rollback, the index is -1, the last version.
            manifests = self._versions[name][(generation_in_use(live) or 0) - 1]
            recorded = {(item["kind"], item["name"]) for item in status["inventory"]}
            wanted = {(key.kind, key.name) for key in map(key_of, manifests)}
            if self._differences(name, manifests) or recorded != wanted:
                return False
        return True

    async def _confirm(self, name: str, status: Object) -> None:
        """Namespaces and CRDs need consent if a rollback prunes them, or has brought them back."""
        is_rolled_back = "rollback" in status.get("operation", ())
        has_returned = any(item.get("rolledBack") for item in status.get("inventory", ()))
        if (is_rolled_back or has_returned) and (value := advised_confirmation(status)):
            await self._kubectl.patch("Component", name, {"metadata": {"annotations": {CONFIRM: value}}})

    def _draw_manifests(self, name: str, final: bool) -> list[Object]:
        manifests = without_shared(draw_manifests(name, self._rng))
        # Each version differs.
        manifests[0]["metadata"]["annotations"]["example.com/edit"] = str(len(self._versions[name]))
        if not final and self._rng.random() < 0.7:
            meta, spec = {"name": f"{name}-broken", "annotations": {READY_AFTER: "never"}}, deployment_spec("broken")
            manifests.append({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec})
        return manifests

    async def _write_manifests(self, name: str, final: bool = False) -> None:
        manifests = self._draw_manifests(name, final)
        self._log(f"{name} asks for {', '.join(sorted(str(key_of(manifest)) for manifest in manifests))}")
        self._clusters.intended[name] = self._wanted[name] = manifests
        self._versions[name].append(manifests)
        await self._cluster.blueprint(name, all=as_file(manifests))
        spec = {"rollback": self._rollback, "timeout": "10m" if final else "2s"}  # a broken upgrade fails soon
        await self._kubectl.apply(component(name, **self._clusters.access[name], **spec))

    async def all_ready(self) -> bool:
        statuses = {name: await self._cluster.status(name) for name in self._wanted}
        for name, status in statuses.items():
            await self._confirm(name, status)
        latest = {name: f"generation:{len(self._versions[name])}" for name in statuses}
        applied = {name: status.get("lastAppliedRevision") for name, status in statuses.items()}
        return applied == latest and not self.differences()

    async def _request_rollback(self, name: str) -> None:
        entry = self._rng.choice((await self._cluster.status(name))["history"])
        await self._set_rollback_annotation(name, f"{entry['revision']}@{self._cluster.clock.monotonic()}")

    async def _set_rollback_annotation(self, name: str, value: str | None) -> None:
        self._log(f"{name} gets the annotation rollback={value}")
        await self._kubectl.patch("Component", name, {"metadata": {"annotations": {ROLLBACK: value}}})
