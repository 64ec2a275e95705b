"""The steps of GitOps tools with the real kubectl on a real API server.

Applying again changes nothing, client-side and server-side, before and after Active. `kubectl diff` finds nothing.
kstatus and Argo CD compute the right health after every write. Foreground and background deletion both work.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest
import yaml

from tests.aruba.status.argo_health import ARGO_HEALTH
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_program
from tests.e2e.system import RealSystem, display_name, real_system
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.argo import health
from tests.support.checks import assert_no_rejected_writes, is_active_and_ready
from tests.support.stacks import stack_of
from tests.support.status_samples import kstatus
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT
from tests.support.watch_events import Event, watching

pytestmark = pytest.mark.real_time

KUBECTL = Path(sys.executable).parent / "kubectl"
APPLY_FLAGS = {"server-side": ("--server-side",), "client-side": ()}
CASCADE_BY_MODE = {"server-side": "foreground", "client-side": "background"}
"""Argo CD prunes in the foreground, Flux in the background."""
DELETE = ("delete", "--wait", f"--timeout={REAL_TIMEOUT:.0f}s")
DIFF_RUNS = 5
DEFAULTED_FIELDS = ("region", "zone", "billingPeriod", "tags", "description")


class KubectlUser:
    def __init__(self, system: RealSystem, folder: Path, manifests: list[Object], mode: str) -> None:
        self.system = system
        self.mode = mode
        self.file = folder / "tree.yaml"
        self.file.write_text(yaml.safe_dump_all(manifests))
        self._flags = (f"--kubeconfig={system.cluster.admin}", f"--cache-dir={folder / 'cache'}")

    async def kubectl(self, *arguments: str) -> tuple[int, str]:
        command = KUBECTL, *arguments, f"--filename={self.file}", *self._flags
        result = await run_program(*command, env={"PATH": os.environ["PATH"]})
        return result.returncode, result.stdout + result.stderr

    async def apply(self) -> str:
        code, printed = await self.kubectl("apply", *APPLY_FLAGS[self.mode])
        assert code == 0, printed
        return printed

    async def apply_again(self) -> None:
        """Applies the manifests again and checks that nothing changes."""
        before = await self.system.until_no_writes()  # the versions of all objects
        printed = await self.apply()
        assert await self.system.until_no_writes() == before
        if self.mode == "client-side":
            assert {line.split()[-1] for line in printed.splitlines()} == {"unchanged"}, printed

    async def assert_no_diff(self) -> None:
        """Checks several times that `kubectl diff` finds nothing, and that it would find a change."""
        for _ in range(DIFF_RUNS):
            code, printed = await self.kubectl("diff", *APPLY_FLAGS[self.mode])
            assert (code, printed) == (0, ""), printed
        text = self.file.read_text()
        self.file.write_text(text.replace("\nspec:", "\n  labels: {team: blue}\nspec:", 1))  # labels the first object
        code, printed = await self.kubectl("diff", *APPLY_FLAGS[self.mode])
        self.file.write_text(text)
        assert code == 1, printed
        assert "team: blue" in printed


@pytest.mark.parametrize("mode", APPLY_FLAGS)
@pytest.mark.sample(1)
@pytest.mark.field_case(99)
async def test_a_stack_is_applied_again_and_pruned_with_correct_health(
    mode: str, cluster: ControlPlane, tmp_path: Path
) -> None:
    """A VPC that needs a long time delays the stack, so that the checks also run before it is Active."""
    async with real_system(cluster, tmp_path) as system:
        user = KubectlUser(system, tmp_path, stack_of("full"), mode)
        async with watching(system) as events:
            await system.set_quirks(neverSettle="VPC")  # a new VPC does not become ready
            await user.apply()
            await system.until(lambda: _is_waiting_for_vpc(system))
            await user.apply_again()
            assert not await all_active_and_ready(system)
            await system.set_quirks(neverSettle=None)
            await system.until(lambda: all_active_and_ready(system))
            await user.apply_again()
            await user.assert_no_diff()
            code, printed = await user.kubectl(*DELETE, f"--cascade={CASCADE_BY_MODE[mode]}")
            assert code == 0, printed
            await until_all_deleted(system)
        await assert_no_rejected_writes(system)  # rejected by the cloud
    for changes in _by_object(events).values():
        _check_health_of_each_write(changes)


@pytest.mark.parametrize("mode", APPLY_FLAGS)
@pytest.mark.field_case(99)
async def test_omitted_fields_are_no_difference(mode: str, cluster: ControlPlane, tmp_path: Path) -> None:
    """Defaults of the API server and fields written by the operator must not appear as a difference."""
    manifests = [_without_defaults(item) for item in stack_of("full")]
    async with real_system(cluster, tmp_path) as system:
        user = KubectlUser(system, tmp_path, manifests, mode)
        await user.apply()
        await system.until(lambda: all_active_and_ready(system))
        await user.apply_again()
        await user.assert_no_diff()
        code, printed = await user.kubectl(*DELETE)
        assert code == 0, printed
        await until_all_deleted(system)


def _without_defaults(item: Object) -> Object:
    """Removes the fields that have a default or come from the Project."""
    dropped = list(DEFAULTED_FIELDS)
    if item["kind"] == "BlockStorage":
        dropped.append("type")
    if item["kind"] != "Project":
        dropped.append("tenant")
    return {**item, "spec": {name: value for name, value in item["spec"].items() if name not in dropped}}


async def _is_waiting_for_vpc(system: RealSystem) -> bool:
    """Checks that every object has progressed as far as possible without a ready VPC."""
    phases = {display_name(item): item.get("status", {}).get("phase") for item in await system.objects()}
    return set(phases.values()) == {"Active", "Provisioning", "Pending"} and phases["BlockStorage shop"] == "Active"


def _by_object(events: list[Event]) -> dict[str, list[Event]]:
    found: dict[str, list[Event]] = {}
    for event in events:
        found.setdefault(event.key, []).append(event)
    return found


def _check_health_of_each_write(events: list[Event]) -> None:
    """Checks that kstatus is InProgress until Active, then Current, and Terminating after the deletion.

    Argo CD must agree after every write.
    """
    results = [(kstatus(event.item), is_active_and_ready(event.item)) for event in events]
    assert results[0] == ("InProgress", False), events[0]
    first_deleting = next(n for n, event in enumerate(events) if event.item["metadata"].get("deletionTimestamp"))
    assert events[-1].verb == "DELETED"
    assert {result for result, _ in results[first_deleting:]} == {"Terminating"}
    assert set(results[:first_deleting]) == {("InProgress", False), ("Current", True)}, results
    sequence = [result for result, _ in results[:first_deleting]]
    assert sorted(sequence, key=["InProgress", "Current"].index) == sequence, "once Current it stays so"
    for event, (result, _) in zip(events, results, strict=True):
        found, message = health(event.item), (event.item.get("status") or {}).get("message", "")
        assert found.status == ARGO_HEALTH[result], event  # Argo CD's health for that result of kstatus
        assert found.message == message or found.message.startswith("Waiting ")
