"""Reads, patches and awaits the operator's objects. A failed request ends the command."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from hooks.aruba.model.annotations import RECONCILE_AT
from hooks.aruba.model.catalog import Catalog
from hooks.cli.shared.cluster import OURS, Cluster, at
from hooks.cli.shared.hierarchy import Family, Key, Member, member
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched
from hooks.meta.times import format_precise

MANAGER = "kubectl-aruba"
POLL = 0.25
ATTEMPTS = 10


class CommandError(Exception):
    """Ends a command with this text and the exit code 1."""


class Objects:
    """The objects of one cluster. `timeout`: the seconds after which one wait for the operator fails."""

    def __init__(self, cluster: Cluster, catalog: Catalog, timeout: float) -> None:
        self.cluster = cluster
        self.catalog = catalog
        self.timeout = timeout

    def path(self, key: Key) -> str:
        """Returns the path of an object or, for an empty name, of its collection."""
        return path_of(OURS, self.catalog[key.kind].names.plural, key.namespace, key.name or None)

    async def family(self, namespace: str) -> Family:
        """Lists the objects of one namespace, or of all."""
        listed = await self.cluster.objects(self.catalog, namespace)
        if all(items is None for items in listed.values()):
            raise CommandError(f"{self.cluster.server} has no CRDs of this operator: install it, or pass --context")
        found: list[Raw] = []
        for kind, items in listed.items():
            if isinstance(items, KubeFailure):
                raise CommandError(f"cannot list the kind {kind}: {items.text}")
            found += [{**item, "kind": kind} for item in items or ()]
        return Family(self.catalog, found)

    async def get(self, key: Key) -> Member | None:
        try:
            path = self.path(key)
        except ValueError:  # a reference with a name that no object can have
            return None
        raw = await self.cluster.get(path)
        if isinstance(raw, KubeFailure):
            raise CommandError(f"cannot read {key}: {raw.text}")
        return None if raw is None else member(self.catalog[key.kind], raw)

    async def change(self, one: Member, metadata: Callable[[Member], Raw]) -> None:
        """Merges what `metadata` returns for the live object into that very version, unless the object is gone."""
        for _ in range(ATTEMPTS):
            live = await self.get(one.key)
            if live is None or live.uid != one.uid or not (wanted := metadata(live)):
                return
            fence = {"uid": one.uid, "resourceVersion": live.raw["metadata"]["resourceVersion"]}
            answer = await self.cluster.patch(self.path(one.key), {"metadata": {**wanted, **fence}}, MANAGER)
            if isinstance(answer, KubeFailure):
                raise CommandError(f"cannot change {one.key}: {answer.text}")
            if isinstance(answer, Patched):
                return
        raise CommandError(f"another program keeps changing {one.key}: run the command again")

    async def annotate(self, one: Member, annotations: Mapping[str, str | None]) -> None:
        await self.change(one, lambda _: {"annotations": dict(annotations)})

    def new_pass(self) -> dict[str, str]:
        """Returns the annotation that asks for a pass with a new reading of the cloud."""
        return {RECONCILE_AT: format_precise(self.cluster.clock.now())}

    async def until(self, key: Key, done: Callable[[Member], bool]) -> Member | None:
        """Returns the object as soon as `done` holds for it, or None if it is gone."""
        clock = self.cluster.clock
        end = clock.monotonic() + self.timeout
        while (live := await self.get(key)) is not None and not done(live):
            if clock.monotonic() >= end:
                hint = f"Its status says: {live.message}" if live.message else "Run: kubectl aruba doctor"
                raise CommandError(f"the operator did not confirm {key} within {self.timeout:g}s. {hint}")
            await clock.sleep(POLL)
        return live


def reconciled(one: Member) -> bool:
    """Whether the status is from the pass that `new_pass` asked for, or from a later one."""
    return bool(at(one.raw, "status", "lastHandledReconcileAt") == one.annotations.get(RECONCILE_AT, ""))
