"""Checks that objects are applied after a Component's dependencies are Ready, and deleted after what depends on it."""

from __future__ import annotations

from contextvars import ContextVar

from hooks.component.model.resources import COMPONENT
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.support.checks import is_deleting
from tests.support.component.running import ComponentSystem
from tests.support.types import Object

Components = dict[str, Object]
_PASS_START = ContextVar[int]("pass_start")
"""The place in the history at which the running pass began."""


class OrderObserver:
    """A pass reads one Component after the other, so it may rely on every state since its start."""

    def __init__(self, cluster: ComponentSystem) -> None:
        self.history: list[Components] = [{}]
        self.problems: list[str] = []
        self._unneeded: set[str] = set()
        """Components that nothing needed at some time of their deletion."""
        cluster.api._store.observers.append(self._observe)

    def pass_begins(self) -> None:
        _PASS_START.set(len(self.history) - 1)

    def check_write(self, name: str, request: str) -> None:
        """Checks a write of this Component to one of the objects that it applies."""
        seen = self.history[_PASS_START.get() :]
        ready = {other for state in seen for other, live in state.items() if _is_ready(live)}
        versions = [state[name] for state in seen if name in state and not is_deleting(state[name])]
        if name not in self._unneeded and not any(_dependencies(live) <= ready for live in versions):
            self.problems.append(f"{name} sent {request} before its dependencies or dependers allowed it")

    async def cycles_are_reported(self) -> bool:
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
                self.problems.append(f"{name} was deleted before {sorted(_dependers(name, now))}")
        self.history.append(now)
        for candidate, live in now.items():
            in_deleted_cycle = (
                is_deleting(now[other]) and candidate in _dependers(other, now) for other in _dependers(candidate, now)
            )
            if is_deleting(live) and all(in_deleted_cycle):
                self._unneeded.add(candidate)


def _dependers(name: str, components: Components) -> set[str]:
    """Returns the Components that depend on this Component, directly or indirectly."""
    found: set[str] = set()
    for _ in components:  # each round adds one level, and no chain is longer than this
        found = {other for other, live in components.items() if _dependencies(live) & {name, *found}}
    return found


def _dependencies(live: Object) -> set[str]:
    return {ref["name"] for ref in live["spec"].get("dependencies", ())}


def _is_ready(live: Object) -> bool:
    status = live.get("status", {})
    return (status.get("state"), status.get("observedGeneration")) == ("Ready", live["metadata"]["generation"])
