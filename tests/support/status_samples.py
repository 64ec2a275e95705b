"""Records every status of the subject, and judges a status as GitOps tools do."""

from __future__ import annotations

import asyncio
from typing import NamedTuple

from hooks.fakes.metacontroller.api import Resource
from tests.support import kinds
from tests.support.checks import condition
from tests.support.system import PLURALS, System, running_system
from tests.support.tag_in_name import split_off_tag
from tests.support.types import Object


def kstatus(item: Object) -> str:
    """Applies the rules of kstatus, which GitOps controllers and tools like `kubectl wait` use."""
    status = item.get("status") or {}
    if item["metadata"].get("deletionTimestamp"):
        return "Terminating"
    observed = status.get("observedGeneration")
    if observed is not None and observed != item["metadata"]["generation"]:
        return "InProgress"
    if condition(item, "Reconciling").get("status") == "True":
        return "InProgress"
    if condition(item, "Stalled").get("status") == "True":
        return "Failed"
    ready = condition(item, "Ready")
    return "InProgress" if ready and ready["status"] != "True" else "Current"


class Sample(NamedTuple):
    """One write of the subject, and whether its resource was settled (neither changing nor failed) at that time."""

    item: Object
    settled: bool


class SubjectRecorder:
    """Records the subject at every write."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.system: System | None = None
        self.samples: list[Sample] = []

    async def deliver(self, resource: Resource, event: Object) -> None:
        """Receives each watch event on its way to Metacontroller. Recording starts when `system` is set."""
        item = event["object"]
        if resource.plural == PLURALS[self.kind] and self.system is not None:
            self.samples.append(Sample(item, self._settled(item)))

    def _settled(self, item: Object) -> bool:
        assert self.system is not None
        self.system.simulator.world.settle()  # finishes the operations that are due
        resources = [
            entry for entry in self.system.simulator.world.store if entry.kind.name == self.kind and entry.alive
        ]
        return any(
            split_off_tag({"name": entry.name})["name"] == item["metadata"]["name"] and entry.settled
            for entry in resources  # the name of a key or KMIP in the cloud ends with the owner tag
        )


async def record_creation(kind: str) -> list[Sample]:
    """Records every write of the subject from its creation until it is Ready."""
    history = SubjectRecorder(kind)
    async with running_system(delivery=history) as system:
        item = await kinds.create_prerequisites(system, kind)
        history.system = system
        await system.apply_until_active(item)
        await asyncio.sleep(1)
    return history.samples
