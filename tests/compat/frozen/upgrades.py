"""Starts an operator of the checkout on a frozen state, in virtual time, as if it had just been upgraded."""

from __future__ import annotations

import io
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import timedelta

import pytest

from hooks.component.model.names import PRIVILEGED_INPUT
from hooks.component.names import KEY_SECRET
from hooks.fakes.aruba_cloud.quirks import Quirks
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.compat.frozen.cloud import load_resources
from tests.compat.frozen.cluster import load_objects
from tests.compat.frozen.files import read_state
from tests.compat.frozen.states import State
from tests.support.component.app import AppUser
from tests.support.component.running import ComponentSystem, running_components
from tests.support.manifests import name_of
from tests.support.system import PLURALS, System, running_system
from tests.support.time import LoopClock
from tests.support.types import Object

DOWNTIME = timedelta(seconds=20)
"""The time for which no operator runs."""
_OWN_TABLES = ("events", "leases.coordination.k8s.io")
_OWN_GROUPS = (".core.cs.sap.com", ".arubacloud.com")
_RECORD_PREFIXES = ("component-release-", "component-history-", "component-hooks-", "component-gate-")


def each_release(*states: State, quick: Iterable[str] = ()) -> pytest.MarkDecorator:
    """Runs a test for each release that has the states. `make test` has the releases in `quick`, and the core all."""
    slow = [pytest.mark.sweep, pytest.mark.core]
    cases = [
        pytest.param(Frozen(state, release), marks=[] if release in quick else slow, id=f"{state.name}-{release}")
        for state in states
        for release in state.releases
    ]
    return pytest.mark.parametrize("frozen", cases)


@dataclass
class Frozen:
    """One state of one release."""

    state: State
    release: str


@dataclass
class Upgrade:
    """What the release has stored, and what has been written since."""

    content: Object
    writes: list[str] = field(default_factory=list)
    """Changes such as "MODIFIED db", except for statuses, the operators' own kinds, and the records of Components."""
    ignored: set[str] = field(default_factory=set)

    def stored(self, kind: str, name: str) -> Object:
        items = (item for table in self.content["objects"].values() for item in table)
        return next(item for item in items if (item["kind"], name_of(item)) == (kind, name))

    def load(self, api: KubernetesApi, clock: LoopClock) -> None:
        clock.skipped += self.content["stoppedAt"] + DOWNTIME - clock.now()
        load_objects(api, self.content["objects"])
        api._store.observers.insert(0, self._record_write)

    def take_writes(self) -> list[str]:
        writes, self.writes = self.writes, []
        return writes

    def _record_write(self, table: str, change: StoreEvent) -> None:
        name = name_of(change.new)
        is_own = table in _OWN_TABLES or table.endswith(_OWN_GROUPS) or name.startswith(_RECORD_PREFIXES)
        is_own |= (change.verb, name) == ("ADDED", KEY_SECRET)
        is_status = change.verb == "MODIFIED" and change.old.get("status") != change.new.get("status")
        write = f"{change.verb} {name}"
        if not (is_own or is_status or _only_labels_input(change) or write in self.ignored):
            self.writes.append(write)


def _only_labels_input(change: StoreEvent) -> bool:
    if change.verb != "MODIFIED":
        return False
    old, new = (set(version["metadata"].get("labels", {}).items()) for version in (change.old, change.new))
    has_same_content = change.old | {"metadata": {}} == change.new | {"metadata": {}}
    return has_same_content and old ^ new == {(PRIVILEGED_INPUT, "true")}


@asynccontextmanager
async def upgraded_components(
    frozen: Frozen, while_stopped: Callable[[AppUser], Awaitable[object]] | None = None
) -> AsyncIterator[tuple[AppUser, Upgrade]]:
    """`while_stopped` acts as a user, so that the checkout finds the change in its very first pass."""
    upgrade = Upgrade(read_state(frozen.state.file(frozen.release)))

    async def load(system: ComponentSystem) -> None:
        upgrade.load(system.api, system.clock)
        if while_stopped:
            await while_stopped(system.user())

    async with running_components(load, **frozen.state.settings) as system:
        yield system.user(), upgrade
        _assert_passes_succeeded(system.log)


@asynccontextmanager
async def upgraded_cloud(
    frozen: Frozen, while_stopped: Callable[[System], Awaitable[object]] | None = None, more_kinds: Iterable[str] = ()
) -> AsyncIterator[tuple[System, Upgrade]]:
    """Starts the kinds that the state has. The cloud ends no transition of the release before `finish_transitions`."""
    upgrade = Upgrade(read_state(frozen.state.file(frozen.release)))
    stored_kinds = {table[0]["kind"] for table in upgrade.content["objects"].values()} & set(PLURALS)

    async def load(system: System) -> None:
        upgrade.load(system.kubernetes, system.clock)
        system.simulator.world.set_quirks(Quirks(unique_names=False))  # those of the recording
        load_resources(system.simulator, upgrade.content["cloud"]["stopped"])
        if while_stopped:
            await while_stopped(system)

    # With the seed of the recording, new resources would get the IDs of the stored ones.
    options = {"seed": 1, "kinds": {*stored_kinds, *more_kinds}, "environ": frozen.state.environ}
    async with running_system(load, **options) as system:
        yield system, upgrade
        _assert_passes_succeeded(system.log)


def finish_transitions(system: System, upgrade: Upgrade) -> None:
    load_resources(system.simulator, upgrade.content["cloud"]["settled"])


def _assert_passes_succeeded(log: io.StringIO) -> None:
    """An operator that cannot read its data writes nothing either, so the absence of writes alone proves little."""
    records = [json.loads(line) for line in log.getvalue().splitlines()]
    assert any(record["message"] == "pass" for record in records)
    assert [record for record in records if record["level"] == "ERROR"] == []
