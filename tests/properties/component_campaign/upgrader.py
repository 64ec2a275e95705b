"""A user whose upgrades often fail, and who sometimes asks for a rollback."""

from __future__ import annotations

from hooks.component.model.names import CONFIRM, ROLLBACK
from hooks.component.model.remedies import CANCEL_ROLLBACK
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.properties.component_campaign.losses import generation_in_use
from tests.properties.component_campaign.manifests import SHARED, draw, key_of, text
from tests.properties.component_campaign.user import User
from tests.support.component.app import advised_commands, advised_confirmation
from tests.support.component.user import component
from tests.support.types import Object

PATIENCE = 900.0


class Upgrader(User):
    """Before it repairs anything, it checks that each Component is ready or has exactly the objects of its rollback."""

    async def begin(self) -> None:
        self._versions: dict[str, list[list[Object]]] = {name: [] for name in self._names}
        self._rollback = {"history": self._chance.randint(1, 3), "retries": self._chance.randint(0, 1)}
        for name in self._names * self._chance.randint(1, 2):
            await self._write(name, final=True)
            await self._cluster.until(self.all_ready)

    async def edit(self, seconds: float) -> None:
        count = self._chance.randint(1, 4)
        for _ in range(count):
            action = self._chance.choice((self._write, self._write, self._write, self._ask))
            await action(self._chance.choice(self._names))
            await self._cluster.clock.sleep(self._chance.uniform(0.0, 2 * seconds / count))

    async def finish(self) -> None:
        await self._cluster.until(self._settled, within=PATIENCE)
        await super().finish()

    async def _settled(self) -> bool:
        for name in self._wanted:
            live = await self._kubectl.live("Component", name)
            status = live["status"]
            if CANCEL_ROLLBACK.name in advised_commands(status):  # it had just left the history
                await self._request(name, None)
            if status["conditions"][0]["reason"] not in ("Ready", "RolledBack"):
                return False
            await self._confirm(name, status)
            manifests = self._versions[name][(generation_in_use(live) or 0) - 1]
            recorded = {(item["kind"], item["name"]) for item in status["inventory"]}
            if self._differences(name, manifests) or recorded != {key_of(manifest)[1::2] for manifest in manifests}:
                return False
        return True

    async def _confirm(self, name: str, status: Object) -> None:
        """Namespaces and CRDs need consent if a rollback prunes them, or has brought them back."""
        is_rolled_back = "rollback" in status.get("operation", ())
        has_returned = any(item.get("rolledBack") for item in status.get("inventory", ()))
        if (is_rolled_back or has_returned) and (value := advised_confirmation(status)):
            await self._kubectl.patch("Component", name, {"metadata": {"annotations": {CONFIRM: value}}})

    def _draw(self, name: str, final: bool) -> list[Object]:
        manifests = [item for item in draw(name, self._chance) if item["metadata"]["name"] != SHARED]
        manifests[0]["metadata"]["annotations"]["example.com/edit"] = str(len(self._versions[name]))
        if not final and self._chance.random() < 0.7:
            labels, annotations = {"app": "broken"}, {READY_AFTER: "never"}
            pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "main"}]}}
            meta = {"name": f"{name}-broken", "annotations": annotations}
            spec = {"selector": {"matchLabels": labels}, "template": pod}
            manifests.append({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec})
        return manifests

    async def _write(self, name: str, final: bool = False) -> None:
        manifests = self._draw(name, final)
        self._note(f"{name} asks for {', '.join(sorted(str(key_of(manifest)) for manifest in manifests))}")
        self._setup.meant[name] = self._wanted[name] = manifests
        self._versions[name].append(manifests)
        await self._cluster.blueprint(name, all=text(manifests))
        spec = {"rollback": self._rollback, "timeout": "10m" if final else "2s"}
        await self._kubectl.apply(component(name, **self._setup.access[name], **spec))

    async def all_ready(self) -> bool:
        statuses = {name: await self._cluster.status(name) for name in self._wanted}
        for name, status in statuses.items():
            await self._confirm(name, status)
        applied = {name: status.get("lastAppliedRevision") for name, status in statuses.items()}
        return (
            all(one == f"generation:{len(self._versions[name])}" for name, one in applied.items())
            and not self.missing()
        )

    async def _ask(self, name: str) -> None:
        entry = self._chance.choice((await self._cluster.status(name))["history"])
        await self._request(name, f"{entry['revision']}@{self._cluster.clock.monotonic()}")

    async def _request(self, name: str, value: str | None) -> None:
        self._note(f"{name} gets the annotation rollback={value}")
        await self._kubectl.patch("Component", name, {"metadata": {"annotations": {ROLLBACK: value}}})
