"""Records every change of every object and every call to the cloud, each with its virtual time.

Many promises are about the order of things. A history is recorded once and read by many tests. It is plain data and
needs no event loop. While it records, a call to the cloud takes `LATENCY` to arrive: a write to Kubernetes before the
call always has an earlier time, and a write after it never has.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from tests.support.checks import phase_conditions
from tests.support.faults import delay_request, inject
from tests.support.system import API, CLOUD, System
from tests.support.types import Object

LATENCY = 0.004  # seconds


class ObjectVersion(NamedTuple):
    """One watch event: ADDED, MODIFIED or DELETED."""

    at: datetime
    verb: str
    object: Object

    @property
    def kind(self) -> str:
        return str(self.object["kind"])

    @property
    def name(self) -> str:
        return str(self.object["metadata"]["name"])

    @property
    def meta(self) -> Object:
        return dict(self.object["metadata"])

    @property
    def status(self) -> Object:
        return dict(self.object.get("status") or {})

    @property
    def phase(self) -> str:
        return str(self.status.get("phase") or "")

    @property
    def reason(self) -> str:
        """The reason of the phase condition that is True."""
        return next((str(c["reason"]) for c in phase_conditions(self.object).values() if c["status"] == "True"), "")

    @property
    def step(self) -> str:
        return f"{self.phase}/{self.reason}"


@dataclass
class History:
    """What was recorded. `marks` are times noted by the recording test. `resources` include the deleted ones."""

    versions: list[ObjectVersion] = field(default_factory=list)
    calls: list[Object] = field(default_factory=list)
    resources: list[Object] = field(default_factory=list)
    marks: dict[str, datetime] = field(default_factory=dict)

    def of(self, kind: str, name: str = "") -> list[ObjectVersion]:
        return [version for version in self.versions if version.kind == kind and name in ("", version.name)]

    def objects(self) -> dict[tuple[str, str], list[ObjectVersion]]:
        """Returns the versions by kind and name, in the order in which the objects appeared."""
        found: dict[tuple[str, str], list[ObjectVersion]] = {}
        for version in self.versions:
            found.setdefault((version.kind, version.name), []).append(version)
        return found

    def with_status(self) -> Iterator[ObjectVersion]:
        """Returns the versions that have a status from the operator. A new object has none yet."""
        return (version for version in self.versions if version.status.get("conditions"))

    def sent(self, method: str, path: str = "") -> list[Object]:
        """Returns the calls to the cloud with this method, and with this text in their path."""
        return [c for c in self.calls if c["method"] == method and path in c["path"]]


def phase_steps(versions: list[ObjectVersion]) -> list[str]:
    """Returns steps such as `Creating/Synchronizing`, without repetitions."""
    return _without_repetitions([version.step for version in versions if version.phase])


def phase_sequence(versions: list[ObjectVersion]) -> list[str]:
    return _without_repetitions([version.phase for version in versions if version.phase])


def _without_repetitions(words: list[str]) -> list[str]:
    return [word for before, word in zip(["", *words], words, strict=False) if word != before]


def first_in_phase(versions: list[ObjectVersion], phase: str, reason: str = "") -> ObjectVersion:
    """Returns the first version in a phase. Fails if there is none."""
    found = next((version for version in versions if version.phase == phase and reason in ("", version.reason)), None)
    assert found is not None, f"never {phase}/{reason}: {phase_steps(versions)}"
    return found


def arrival_time(call: Object) -> datetime:
    return datetime.fromisoformat(call["time"])


@asynccontextmanager
async def recording(system: System) -> AsyncIterator[History]:
    """Records until the end of the block. `calls` and `resources` are filled at the end."""
    inject(system.net, CLOUD, delay_request(LATENCY))
    history = History()
    tasks = [asyncio.ensure_future(_follow(system, plural, history)) for plural in system.plurals.values()]
    await asyncio.sleep(0.1)  # for the watches to start
    try:
        yield history
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        history.calls = await system.calls()
        history.resources = await system.resources(include_deleted=True)


async def _follow(system: System, plural: str, history: History) -> None:
    async with system.kube.stream("GET", f"{API}/{plural}", params={"watch": "1"}, timeout=None) as response:
        async for line in response.aiter_lines():
            event = json.loads(line)
            history.versions.append(ObjectVersion(system.clock.now(), event["type"], event["object"]))
