"""The steps of GitOps tools with the real kubectl on a real API server.

Applying again changes nothing, client-side and server-side, before and after Active. `kubectl diff` finds nothing.
kstatus and Argo CD are right after every write. Pruning works in the foreground and in the background.
"""

from __future__ import annotations

import asyncio
import os
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import yaml

from tests.behaviour.status.test_gitops_health import ARGO
from tests.behaviour.status.test_while_waiting import kstatus
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.rest import calm, key
from tests.e2e.system import RealSystem, real_system
from tests.e2e.waiting import PATIENCE
from tests.support.apply_and_delete import all_settled, until_all_deleted
from tests.support.argo import health
from tests.support.checks import assert_no_rejected_writes, is_settled
from tests.support.stacks import stack_of
from tests.support.types import Object
from tests.support.watch_events import Event, watching

pytestmark = pytest.mark.real_time

KUBECTL = Path(sys.executable).parent / "kubectl"
APPLYING = {"server-side": ("--server-side",), "client-side": ()}
PRUNING = {"server-side": "foreground", "client-side": "background"}
"""Argo CD prunes in the foreground, Flux in the background."""
DELETE = ("delete", "--wait", f"--timeout={PATIENCE:.0f}s")
TIMES = 5
LEFT_OUT = ("region", "zone", "billingPeriod", "tags", "description", "type")


class Desk:
    """A user with manifests and kubectl."""

    def __init__(self, system: RealSystem, folder: Path, tree: list[Object], mode: str) -> None:
        self.system = system
        self.mode = mode
        self.file = folder / "tree.yaml"
        self.file.write_text(yaml.safe_dump_all(tree))
        self._flags = (f"--kubeconfig={system.cluster.admin}", f"--cache-dir={folder / 'cache'}")

    async def kubectl(self, *words: str, timeout: float = 1.5 * PATIENCE) -> tuple[int, str]:
        """Returns the exit code and the output."""
        command = [str(KUBECTL), *words, f"--filename={self.file}", *self._flags]
        env = {"PATH": os.environ["PATH"]}
        pipe, out = asyncio.subprocess.PIPE, asyncio.subprocess.STDOUT
        process = await asyncio.create_subprocess_exec(*command, stdout=pipe, stderr=out, env=env)
        try:
            printed, _ = await asyncio.wait_for(process.communicate(), timeout)
        finally:
            if process.returncode is None:
                process.kill()
        assert process.returncode is not None
        return process.returncode, printed.decode()

    async def apply(self) -> str:
        code, printed = await self.kubectl("apply", *APPLYING[self.mode])
        assert code == 0, printed
        return printed

    async def apply_again(self) -> None:
        """Applies the manifests again and checks that nothing changes."""
        before = await calm(self.system)
        printed = await self.apply()
        assert await calm(self.system) == before
        if self.mode == "client-side":
            assert {line.split()[-1] for line in printed.splitlines()} == {"unchanged"}, printed

    async def nothing_to_change(self) -> None:
        """Checks several times that `kubectl diff` finds nothing, and that it would find a change."""
        for _ in range(TIMES):
            code, printed = await self.kubectl("diff", *APPLYING[self.mode])
            assert (code, printed) == (0, ""), printed
        tree = self.file.read_text()
        self.file.write_text(tree.replace("\nspec:", "\n  labels: {team: blue}\nspec:", 1))
        code, printed = await self.kubectl("diff", *APPLYING[self.mode])
        self.file.write_text(tree)
        assert code == 1, printed
        assert "team: blue" in printed


@asynccontextmanager
async def at_a_desk(cluster: Cluster, folder: Path, tree: list[Object], mode: str) -> AsyncIterator[Desk]:
    async with real_system(cluster, folder) as system:
        yield Desk(system, folder, tree, mode)


@pytest.mark.parametrize("mode", APPLYING)
@pytest.mark.sample(1)
@pytest.mark.field_case(99)
async def test_a_tree_from_apply_to_pruned(mode: str, cluster: Cluster, tmp_path: Path) -> None:
    """A VPC that needs a long time delays the set, so that the checks also run before Active.

    Then the set becomes Active and is pruned.
    """
    async with at_a_desk(cluster, tmp_path, stack_of("full"), mode) as desk:
        system = desk.system
        async with watching(system) as events:
            await system.set_quirks(neverSettle="VPC")
            await desk.apply()
            await system.until(lambda: _waits(system))
            await desk.apply_again()
            assert not await all_settled(system)
            await system.set_quirks(neverSettle=None)
            await system.until(lambda: all_settled(system))
            await desk.apply_again()
            await desk.nothing_to_change()
            code, printed = await desk.kubectl(*DELETE, f"--cascade={PRUNING[mode]}")
            assert code == 0, printed
            await until_all_deleted(system)
        await assert_no_rejected_writes(system)
    for frames in _by_object(events).values():
        _told_right(frames)


@pytest.mark.parametrize("mode", APPLYING)
@pytest.mark.sample(1)
@pytest.mark.field_case(99)
async def test_what_is_left_out_is_no_difference(mode: str, cluster: Cluster, tmp_path: Path) -> None:
    """Defaults of the API server and fields written by the operator must not appear as a difference."""
    tree = [_bare(item) for item in stack_of("full")]
    async with at_a_desk(cluster, tmp_path, tree, mode) as desk:
        await desk.apply()
        await desk.system.until(lambda: all_settled(desk.system))
        await desk.apply_again()
        await desk.nothing_to_change()
        code, printed = await desk.kubectl(*DELETE)
        assert code == 0, printed
        await until_all_deleted(desk.system)


def _bare(item: Object) -> Object:
    """Removes the fields that have a default or come from the Project."""
    dropped = LEFT_OUT if item["kind"] == "BlockStorage" else tuple(name for name in LEFT_OUT if name != "type")
    if item["kind"] != "Project":
        dropped = (*dropped, "tenant")
    return {**item, "spec": {name: value for name, value in item["spec"].items() if name not in dropped}}


async def _waits(system: RealSystem) -> bool:
    """Checks that every object has progressed as far as possible without a ready VPC."""
    phases = {key(item): item.get("status", {}).get("phase") for item in await system.objects()}
    return set(phases.values()) == {"Active", "Provisioning", "Pending"} and phases["BlockStorage shop"] == "Active"


def _by_object(events: list[Event]) -> dict[str, list[Event]]:
    found: dict[str, list[Event]] = {}
    for event in events:
        found.setdefault(event.key, []).append(event)
    return found


def _told_right(events: list[Event]) -> None:
    """Checks that kstatus is InProgress until Active, then Current, and Terminating after the deletion.

    Argo CD must agree after every write.
    """
    told = [(kstatus(event.item), is_settled(event.item)) for event in events]
    assert told[0] == ("InProgress", False), events[0]
    leaving = next(n for n, event in enumerate(events) if event.item["metadata"].get("deletionTimestamp"))
    assert events[-1].verb == "DELETED"
    assert {word for word, _ in told[leaving:]} == {"Terminating"}
    assert set(told[:leaving]) == {("InProgress", False), ("Current", True)}, told
    ways = [word for word, _ in told[:leaving]]
    assert sorted(ways, key=["InProgress", "Current"].index) == ways, "once Current it stays so"
    for event, (word, _) in zip(events, told, strict=True):
        found, message = health(event.item), (event.item.get("status") or {}).get("message", "")
        assert found.status == ARGO[word], event
        assert found.message == message or found.message.startswith("Waiting ")
