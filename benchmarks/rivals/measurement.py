"""One of the compared tools (a side) applies, changes and deletes a load. Each phase is checked in the cluster."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext

import yaml

from benchmarks.figures import Figure
from benchmarks.rivals.cluster import BenchCluster
from benchmarks.rivals.loads import FIRST, SECOND, Chart, Load, warm_up
from benchmarks.rivals.sides import Helm, Side, Start
from hooks.component.engine.decide.pruning.late_creates import SETTLE_TIME
from tests.e2e.controlplane import expected
from tests.support.types import Object
from tests.support.waiting import until


class Measurement:
    """Measures the phases of one load. `objects` has the manifests of each version."""

    def __init__(self, bench: BenchCluster, load: Load, objects: dict[str, list[Object]]) -> None:
        self._bench, self._load, self._objects = bench, load, objects

    @asynccontextmanager
    async def started(self, start: Start) -> AsyncIterator[Side]:
        """Starts new processes, so that no run gains from the caches of an earlier one."""
        tiny = warm_up(self._load)
        async with start(self._bench) as side:
            async with self._bench.publishing(tiny, FIRST) as revision:
                await side.roll_out(tiny, FIRST, revision)
            await side.delete(tiny)
            yield side

    async def all_phases(self, side: Side) -> list[Figure]:
        return [*await self.apply(side), *await self.change(side), *await self.delete(side)]

    async def apply(self, side: Side) -> list[Figure]:
        async with self._bench.publishing(self._load, FIRST) as revision:
            pass  # the source has the version before the measurement begins
        async with self._cost(side, "apply") as figures:
            began = time.monotonic()
            await side.roll_out(self._load, FIRST, revision)
            figures.append(Figure("apply", time.monotonic() - began, "seconds"))
        await self._check(FIRST)
        return figures

    async def change(self, side: Side) -> list[Figure]:
        same_revision = nullcontext(self._bench.flux.revision(self._load.source, FIRST))
        source = same_revision if isinstance(self._load, Chart) else self._bench.publishing(self._load, SECOND)
        async with self._cost(side, "change") as figures, source as revision:
            began = time.monotonic()
            await side.roll_out(self._load, SECOND, revision)
            figures.append(Figure("change", time.monotonic() - began, "seconds"))
        await self._check(SECOND)
        return figures

    async def delete(self, side: Side) -> list[Figure]:
        """Begins after a pause. Without it, the result would depend on how fast the machine ran the earlier phases."""
        await asyncio.sleep(SETTLE_TIME.total_seconds())
        async with self._cost(side, "delete") as figures:
            began = time.monotonic()
            await side.delete(self._load)
            figures.append(Figure("delete", time.monotonic() - began, "seconds"))
        remaining = [item for item, live in await self._with_live_objects(SECOND) if live]
        unexpected = [expected.key(item) for item in remaining if not _may_stay(item)]
        assert not unexpected, f"the deletion leaves {unexpected[:10]}"
        for item in remaining:
            await self._bench.admin.remove(item)
        await until(self._is_all_deleted)
        return [*figures, *(Figure(f"memory_{name}", peak, "MB") for name, peak in side.memory().items())]

    @asynccontextmanager
    async def _cost(self, side: Side, phase: str) -> AsyncIterator[list[Figure]]:
        """Yields a list, and adds the cost of the block to it. That includes the Events that come after its end."""
        await self._bench.requests()  # discards the earlier requests
        figures, before = [], side.cpu() | {"plane": self._bench.cpu()}
        yield figures
        requests = await self._bench.requests()
        after, verbs = side.cpu() | {"plane": self._bench.cpu()}, Counter()
        for (_, verb, _), count in requests.items():
            verbs["reads" if verb in ("get", "list", "watch") else "writes"] += count
        figures += [Figure(f"{phase}_cpu_{name}", after[name] - before[name], "cpu-seconds") for name in after]
        figures += [Figure(f"{phase}_{name}", count, "requests") for name, count in verbs.items()]
        figures.append(Figure(f"{phase}_requests", requests.total(), "requests"))
        figures += [Figure(f"{phase}:{':'.join(key)}", count, "requests") for key, count in sorted(requests.items())]

    async def _check(self, version: str) -> None:
        for item, live in await self._with_live_objects(version):
            if not expected.events(item):  # it is no Helm hook
                assert live, f"{expected.key(item)} is missing"
                # A chart may generate values, and the API server rewrites some. Only our added ConfigMap is compared.
                is_comparable = not isinstance(self._load, Chart) or item["metadata"]["name"].endswith("-bench")
                assert not is_comparable or _contains(live, item), f"{expected.key(item)} is not at {version}: {live}"

    async def _is_all_deleted(self) -> bool:
        return not any(live for _, live in await self._with_live_objects(SECOND))

    async def _with_live_objects(self, version: str) -> list[tuple[Object, Object | None]]:
        """Returns each manifest with its live object."""
        live = {}
        for kind in {item["kind"] for item in self._objects[version]}:
            live |= {(kind, item["metadata"]["name"]): item for item in await self._bench.admin.every(kind)}
        return [(item, live.get((item["kind"], item["metadata"]["name"]))) for item in self._objects[version]]


async def prepare_measurement(bench: BenchCluster, load: Load) -> Measurement:
    for entry in (load, warm_up(load)):
        await bench.release(entry)
    if not isinstance(load, Chart):
        return Measurement(bench, load, {version: load.objects(version) for version in (FIRST, SECOND)})
    helm, objects = Helm(bench.folder, bench.cluster.admin), {}
    flags = "--include-crds", "--skip-tests", *await expected.capabilities(bench.admin.client)
    for version in (FIRST, SECOND):
        printed = await helm.with_chart("template", load, version, *flags)
        objects[version] = [item for item in yaml.load_all(printed, expected.Loader) if item]
    return Measurement(bench, load, objects)


def _may_stay(item: Object) -> bool:
    """Helm leaves objects with the resource policy `keep`, hooks and CRDs."""
    return expected.is_kept(item) or bool(expected.events(item)) or item["kind"] == "CustomResourceDefinition"


def _contains(live: object, wanted: object) -> bool:
    """Whether `live` has all fields of `wanted`, except apiVersion and kind, which the items of a list lack."""
    if isinstance(wanted, dict) and isinstance(live, dict):
        return all(_contains(live.get(key), wanted[key]) for key in wanted.keys() - {"apiVersion", "kind"})
    if isinstance(wanted, list) and isinstance(live, list):
        return len(live) == len(wanted) and all(map(_contains, live, wanted))
    return live == wanted
