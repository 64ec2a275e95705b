"""Measures what the replicas and the cluster hold at one moment, and how it grows with the environments."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from statistics import linear_regression
from typing import NamedTuple

from benchmarks.figures import Figure
from benchmarks.long_run.installation import Installation
from benchmarks.long_run.previews import PREFIX
from benchmarks.long_run.replicas import Replicas
from benchmarks.process import Metrics, process_tree, resident_memory
from benchmarks.rivals.cluster import Admin
from tests.e2e.system import until_stable

MEMORY_LIMIT = 50
"""Kilobytes for each environment. The allocators alone move the resident size by a few megabytes in an hour."""
COUNT_LIMIT = 0.15
"""Less than one in each round, so that it also detects a leak in only one of the life cycles."""
OPEN_FILE_LIMIT = 0.5
"""The number of idle connections varies from sample to sample."""
LABEL_SET_LIMIT = 0.5
"""A rare combination of a phase and a reason can first occur at any time."""
POLL_INTERVAL = 2.0


class Level(NamedTuple):
    """The amount of one resource, and the highest acceptable growth for each environment."""

    value: float
    unit: str
    limit: float | None = None


class Sample(NamedTuple):
    environments: int
    """How many have passed."""
    levels: dict[str, Level]

    def __str__(self) -> str:
        levels = (f"{name}={level.value:.0f}" for name, level in self.levels.items())
        return " ".join((f"environments={self.environments}", *levels))


class LowestLevels:
    """Finds the lowest memory and the fewest open files of the permanent replicas between two samples.

    Both rise and fall with the load and with the periodic garbage collection. Only a leak raises their minimum.
    """

    def __init__(self, operators: Mapping[str, Replicas]) -> None:
        self._operators = operators
        self._lowest: dict[str, Level] = {}

    async def follow(self) -> None:
        while True:
            with suppress(OSError):  # a render worker has ended meanwhile
                self._measure()
            await asyncio.sleep(POLL_INTERVAL)

    def take(self) -> dict[str, Level]:
        """Returns the minima since the last call."""
        lowest, self._lowest = self._lowest, {}
        return lowest

    def _measure(self) -> None:
        for operator, replicas in self._operators.items():
            server, *workers = process_tree(replicas.permanent.child.pid)
            levels = {
                f"{operator}_memory": Level(1000 * resident_memory(server), "kB", MEMORY_LIMIT),
                f"{operator}_open_files": Level(
                    sum(map(_count_open_files, (server, *workers))), "files", OPEN_FILE_LIMIT
                ),
            }
            self._lowest |= {name: min(level, self._lowest.get(name, level)) for name, level in levels.items()}


async def take_sample(installation: Installation, lowest: LowestLevels, environments: int) -> Sample:
    """Waits until the garbage collector has finished, and then measures."""
    levels = await until_stable(lambda: _cluster_levels(installation.admin), interval=3)
    world = installation.cloud.world
    world.settle()
    levels["cloud_resources"] = Level(sum(resource.alive for resource in world.store), "resources", COUNT_LIMIT)
    for operator, replicas in installation.operators.items():
        levels |= {f"{operator}_{name}": level for name, level in (await _replica_levels(replicas)).items()}
    levels |= lowest.take()
    metacontroller = installation.metacontroller
    levels["metacontroller_memory"] = Level(1000 * resident_memory(metacontroller.child.pid), "kB")
    levels["metacontroller_series"] = Level(len(await metacontroller.metrics()), "series")
    return Sample(environments, levels)


def growth(samples: list[Sample]) -> list[Figure]:
    """Returns the last amount of each resource, and the slope of the line that fits its samples best."""
    figures = []
    environments = [sample.environments for sample in samples]
    for name, last in samples[-1].levels.items():
        slope = linear_regression(environments, [sample.levels[name].value for sample in samples]).slope
        figures.append(Figure(name, last.value, last.unit))
        figures.append(Figure(f"{name}_slope", round(slope, 3), f"{last.unit}-per-environment", last.limit))
    return figures


async def _cluster_levels(admin: Admin) -> dict[str, Level]:
    kinds = {"secrets": "Secret", "leases": "Lease", "blueprint_versions": "BlueprintVersion"}
    return {name: Level(len(await admin.every(kind)), "objects", COUNT_LIMIT) for name, kind in kinds.items()}


async def _replica_levels(replicas: Replicas) -> dict[str, Level]:
    """Measures the replica that is never restarted, with its render workers."""
    _, *workers = process_tree(replicas.permanent.child.pid)
    metrics = await replicas.permanent.metrics()
    temporary = list(replicas.scratch.rglob("*"))
    named = [sample for sample in metrics if PREFIX in str(sample.labels)]
    calls = sum(sample.value for sample in metrics if sample.name.endswith("_hook_duration_seconds_count"))
    levels = {
        "calls": Level(calls, "calls"),  # shows that this replica gets a part of the work
        "temporary_files": Level(len(temporary), "files", COUNT_LIMIT),
        "series": Level(len(metrics), "series"),
        "label_sets": Level(_count_label_sets(metrics), "sets", LABEL_SET_LIMIT),
        "series_of_previews": Level(len(named), "series", 0),
    }
    if workers:
        # A sum would jump when the second worker starts, which can happen at any time.
        levels["worker_memory"] = Level(1000 * max(map(resident_memory, workers)), "kB", MEMORY_LIMIT)
    return levels


def _count_label_sets(metrics: Metrics) -> int:
    """Counts the series, but each histogram and each counter only once for each combination of its labels."""
    return sum(not sample.name.endswith(("_bucket", "_sum", "_created")) for sample in metrics)


def _count_open_files(pid: int) -> int:
    return len(list(Path(f"/proc/{pid}/fd").iterdir()))
