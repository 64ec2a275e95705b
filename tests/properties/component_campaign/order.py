"""Checks that objects are applied after the dependencies are Ready, and deleted after the dependers are gone."""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any

from hooks.common.clock import Random
from hooks.component.model.resources import COMPONENT
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.campaign.replicas import Replicas
from tests.properties.component_campaign.losses import Losses
from tests.support.component.running import ComponentSystem
from tests.support.types import Object

Components = dict[str, Object]
_BEGAN = ContextVar[int]("began")
"""The place in the history at which the running pass began."""


class Order:
    """A pass reads one Component after the other, so it may rely on every state since its start."""

    def __init__(self, cluster: ComponentSystem) -> None:
        self.history: list[Components] = [{}]
        self.problems: list[str] = []
        self._unneeded: set[str] = set()
        """Components that nothing needed at some time of their deletion."""
        cluster.api._store.observers.append(self._observe)

    def check_write(self, name: str, request: str) -> None:
        """Is called in a pass that writes a dependent."""
        seen = self.history[_BEGAN.get() :]
        ready = {other for state in seen for other, live in state.items() if _is_ready(live)}
        versions = [state[name] for state in seen if name in state and not _deleting(state[name])]
        if name not in self._unneeded and not any(_needs(live) <= ready for live in versions):
            self.problems.append(f"{name} sent {request} before its turn")

    async def cycles_are_named(self) -> bool:
        now = self.history[-1]
        members = (live for name, live in now.items() if name in _dependers(name, now))
        return all("form a cycle" in str(live.get("status", {}).get("conditions")) for live in members)

    def _observe(self, _table: str, change: StoreEvent) -> None:
        if change.new.get("kind") != COMPONENT.kind:
            return
        name = change.new["metadata"]["name"]
        now = self.history[-1] | {name: change.new}
        if change.verb == "DELETED":
            del now[name]
            if name not in self._unneeded:
                self.problems.append(f"{name} went before {sorted(_dependers(name, now))}")
        self.history.append(now)
        for one, live in now.items():
            in_deleted_cycle = (
                _deleting(now[other]) and one in _dependers(other, now) for other in _dependers(one, now)
            )
            if _deleting(live) and all(in_deleted_cycle):
                self._unneeded.add(one)


class OrderedReplicas(Replicas):
    """Tells `Order` and `Losses` when each pass begins."""

    def __init__(self, cluster: ComponentSystem, chance: Random, order: Order, losses: list[Losses]) -> None:
        super().__init__(cluster, chance)
        self._order = order
        self._losses = losses

    async def _serve(self, scope: Any, receive: Any, send: Any) -> None:
        _BEGAN.set(len(self._order.history) - 1)
        for loss in self._losses:
            loss.pass_begins()
        await super()._serve(scope, receive, send)


def _dependers(name: str, components: Components) -> set[str]:
    """Returns the direct and the indirect ones."""
    found: set[str] = set()
    for _ in components:
        found = {other for other, live in components.items() if _needs(live) & {name, *found}}
    return found


def _needs(live: Object) -> set[str]:
    return {ref["name"] for ref in live["spec"].get("dependencies", ())}


def _deleting(live: Object) -> bool:
    return "deletionTimestamp" in live["metadata"]


def _is_ready(live: Object) -> bool:
    status = live.get("status", {})
    return (status.get("state"), status.get("observedGeneration")) == ("Ready", live["metadata"]["generation"])
