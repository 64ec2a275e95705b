"""Reads, patches and awaits the objects of both operators. A failed request ends the command."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from hooks.aruba.model.annotations import RECONCILE_AT
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP
from hooks.cli.shared.cluster import OURS, Cluster, at
from hooks.cli.shared.hierarchy import Family, Key, Member, member_of
from hooks.component.model import names
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Reason, State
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

    def knows(self, key: Key) -> bool:
        """Says whether the object is one of our operators', in this cluster."""
        return key.is_component or (key.group == GROUP and not key.cluster and self.catalog.get(key.kind) is not None)

    def path(self, key: Key) -> str:
        """Returns the path of an object or, for an empty name, of its collection."""
        if key.is_component:
            return path_of(f"/apis/{COMPONENT.api_version}", COMPONENT.plural, key.namespace, key.name or None)
        return path_of(OURS, self.catalog[key.kind].names.plural, key.namespace, key.name or None)

    async def family(self, namespace: str, *, slim: bool = False) -> Family:
        """Lists the cloud objects of one namespace, or of all."""
        listed = await self.cluster.objects(self.catalog, namespace, slim=slim)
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
        return None if raw is None else member_of(self.catalog, key, raw)

    async def change(self, one: Member, metadata: Callable[[Member], Raw]) -> None:
        await self.patch(one, lambda live: {"metadata": wanted} if (wanted := metadata(live)) else {}, MANAGER)

    async def patch(self, one: Member, change: Callable[[Member], Raw], manager: str) -> None:
        """Merges what `change` returns for the live object into that very version, unless the object is gone."""
        for _ in range(ATTEMPTS):
            live = await self.get(one.key)
            if live is None or live.uid != one.uid or not (wanted := change(live)):
                return
            fence = {"uid": one.uid, "resourceVersion": live.raw["metadata"]["resourceVersion"]}
            answer = await self.cluster.patch(
                self.path(one.key), wanted | {"metadata": wanted["metadata"] | fence}, manager
            )
            if isinstance(answer, KubeFailure):
                raise CommandError(f"cannot change {one.key}: {answer.text}")
            if isinstance(answer, Patched):
                return
        raise CommandError(f"another program keeps changing {one.key}: run the command again")

    async def annotate(self, one: Member, annotations: Mapping[str, str | None]) -> None:
        await self.change(one, lambda _: {"annotations": dict(annotations)})

    def new_pass(self, key: Key) -> dict[str, str]:
        """Returns the annotation that asks for a new reading of the cloud, or to apply a Component's objects again."""
        return {_reconcile_at(key): format_precise(self.cluster.clock.now())}

    async def until(self, key: Key, done: Callable[[Member], bool]) -> Member | None:
        """Returns the object as soon as `done` holds for it, or None if it is gone."""
        clock = self.cluster.clock
        end = clock.monotonic() + self.timeout
        while (live := await self.get(key)) is not None and not done(live):
            if clock.monotonic() >= end:
                hint = _doubt(live)
                raise CommandError(f"the operator did not confirm {key} within {self.timeout:g}s. {hint}")
            await clock.sleep(POLL)
        return live


def reconciled(one: Member) -> bool:
    """Whether the status is from the pass that `new_pass` asked for, or from a later one.

    A Component takes several passes: it is through when it is no longer Processing, or only waits for its objects.
    """
    if not _seen(one):
        return False
    busy = one.key.is_component and one.phase == State.PROCESSING
    return not busy or (one.reason != Reason.RESTARTING and bool(at(one.raw, "status", "processingSince")))


def _seen(one: Member) -> bool:
    handled = at(one.raw, "status", "lastHandledReconcileAt") or ""
    return handled == one.annotations.get(_reconcile_at(one.key), "") and not (one.key.is_component and one.behind)


def _reconcile_at(key: Key) -> str:
    return names.RECONCILE_AT if key.is_component else RECONCILE_AT


def _doubt(one: Member) -> str:
    """A Component always has a message, but an old one says nothing about the delay."""
    if one.key.is_component and not _seen(one):
        return "Run: kubectl component doctor"
    return f"Its status says: {one.message}" if one.message else "Run: kubectl aruba doctor"
