"""The scenarios that compare tools (sides) on the same load. Each figure and each ratio is the median of RUNS runs."""

from __future__ import annotations

import asyncio
import json
import os
import time
from collections.abc import Awaitable, Callable
from functools import partial
from itertools import cycle
from pathlib import Path
from statistics import median

from benchmarks.figures import Figure
from benchmarks.rivals import loads
from benchmarks.rivals.cluster import BenchCluster, bench_cluster
from benchmarks.rivals.flux import REQUEUE_OF_CHAIN, REQUEUE_OF_WAVES, flux_for
from benchmarks.rivals.measurement import Measurement, prepare_measurement
from benchmarks.rivals.ours import deploy, ours
from benchmarks.rivals.sides import Start, helm, plain
from tests.support.types import Object

RUNS = int(os.environ.get("RUNS") or 3)
BASELINE = os.environ.get("BASELINE")
"""A checkout of an earlier release, whose webhooks run as one more side."""
assert not BASELINE or Path(BASELINE, "hooks").is_dir(), "BASELINE has no folder hooks: name the root of a checkout"
BASELINE_LIMIT = 1.1
_BASELINE_GOES_FIRST = cycle((False, True))  # so that neither version always gets the newer control plane
PHASES = ("apply", "change", "delete")
FLUX_LIMITS = {"apply": 0.7, "change": 0.7}
"""The highest acceptable ratio of our time to that of Flux, by phase. Some scenarios add the deletion."""
CHART_LIMITS = {"apply": 1.1, "change": 0.7}
"""The same for a chart, whose installation mostly waits for the API server or for its workloads."""
START_TIME = 20
"""Seconds that a workload needs to become ready in the scenarios `slow` and `slow_chart`."""
SLOW_WORKERS = 100
"""Flux's workers in those scenarios."""
FEW = 200  # the number of Components with which `one_change` compares
SINGLE_CHANGES = 21  # how many Components `one_change` changes, one at a time


class Run(dict[str, Figure]):
    """The figures of one run, by name. In a name, `plane` is the control plane."""

    def add(self, side: str, figures: list[Figure]) -> None:
        self.update({f"{side}_{figure.name}": figure._replace(name=f"{side}_{figure.name}") for figure in figures})

    def total(self, *names: str) -> float:
        return sum(self[name].value for name in names)

    def note(self, name: str, value: float, unit: str, limit: float | None = None) -> None:
        self[name] = Figure(name, value, unit, limit)

    def ratio(self, name: str, numerators: list[str], denominators: list[str], limit: float | None = None) -> None:
        self.note(name, self.total(*numerators) / self.total(*denominators), "times", limit)


async def chart() -> list[Figure]:
    load = _given_chart()
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, load)

        async def once() -> Run:
            run = await _compare_sides(
                measurement, {"ours": ours, "helm": helm, **flux_for(load)}, CHART_LIMITS | {"delete": 1.3}
            )
            run.ratio("apply_to_helm", ["ours_apply"], ["helm_apply"], limit=1.4)
            run.ratio("change_to_helm", ["ours_change"], ["helm_change"])
            return run

        return await medians(once)


async def deploy_chart() -> list[Figure]:
    """Compares `deploy` with `helm install --wait`, each from the start of the command to its exit."""
    load = _given_chart()
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, load)

        async def once() -> Run:
            run = Run()
            for name, start in {"command": deploy, "helm": helm}.items():
                async with measurement.started(start) as side:
                    run.add(name, [*await measurement.apply(side), *await measurement.delete(side)])
            run.ratio("apply_to_helm", ["command_apply"], ["helm_apply"], limit=1.9)
            run.ratio("delete_to_helm", ["command_delete"], ["helm_delete"], limit=3)
            return run

        return await medians(once)


async def slow_chart() -> list[Figure]:
    """The change restarts no workload, so only the installation takes longer."""
    load = _given_chart()
    async with bench_cluster(START_TIME) as bench:
        sides = {"ours": ours, **flux_for(load)}
        return await medians(partial(_compare_sides, await prepare_measurement(bench, load), sides, CHART_LIMITS))


def _given_chart() -> loads.Chart:
    return loads.chart(Path(os.environ["CHART"]), json.loads(os.environ.get("CHART_VALUES") or "{}"))


async def waves(count: int) -> list[Figure]:
    load = loads.waves(count)
    async with bench_cluster() as bench:
        sides = {"ours": ours, "plain": plain, **flux_for(load, REQUEUE_OF_WAVES)}
        return await medians(partial(_compare_sides, await prepare_measurement(bench, load), sides))


async def chain(count: int, flux_flags: tuple[str, ...] = (REQUEUE_OF_CHAIN,)) -> list[Figure]:
    load = loads.chain(count)
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, load)
        return await medians(
            partial(_compare_sides, measurement, {"ours": ours, "plain": plain, **flux_for(load, *flux_flags)})
        )


async def default_chain(count: int) -> list[Figure]:
    """Leaves Flux its default `--requeue-dependency`. It then waits for minutes."""
    return await chain(count, flux_flags=())


async def small(count: int) -> list[Figure]:
    load = loads.small(count)
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, load)

        async def once() -> Run:
            run = await _compare_sides(
                measurement, {"ours": ours, "plain": plain, **flux_for(load)}, FLUX_LIMITS | {"delete": 2}
            )
            run.note("requests_until_ready", run.total("ours_apply_requests") / count, "per-component")
            cpu = [[f"{side}_{phase}_cpu_plane" for phase in ("apply", "delete")] for side in ("ours", "plain")]
            run.ratio("plane_cpu_to_plain", *cpu)
            if "flux_memory_flux" in run:
                run.ratio(
                    "memory_to_flux",
                    ["ours_memory_hooks", "ours_memory_metacontroller"],
                    ["flux_memory_flux"],
                    limit=2.4,
                )
            return run

        return await medians(once)


async def slow(count: int) -> list[Figure]:
    """A worker of Flux waits until its Kustomization is ready, so Flux gets more workers."""
    load = loads.small(count)
    async with bench_cluster(START_TIME) as bench:
        sides = {"ours": ours, **flux_for(load, f"--concurrent={SLOW_WORKERS}")}
        return await medians(partial(_compare_sides, await prepare_measurement(bench, load), sides))


async def growth(count: int) -> list[Figure]:
    """Compares the CPU time per Component at `count` and at a tenth of it. They have Blueprints and dependencies."""
    sizes = {"tenth": max(1, count // 10), "all": count}

    async def once() -> Run:
        run = Run()
        for name, size in sizes.items():
            async with bench_cluster() as bench:
                await _compare_sides(await prepare_measurement(bench, loads.connected(size)), {name: ours}, run=run)

        def each(name: str, part: str) -> float:
            return run.total(*(f"{name}_{phase}_cpu_{part}" for phase in PHASES)) / sizes[name]

        for part in ("metacontroller", "hooks", "plane"):
            run.note(f"{part}_cpu_each_to_tenth", each("all", part) / each("tenth", part), "times", limit=1.3)
        return run

    return await medians(once)


async def one_change(count: int) -> list[Figure]:
    """Compares the time for a new image of one Component among many at rest with that among a few."""
    run = Run()
    for name, size in {"few": FEW, "many": count}.items():
        load, seconds = loads.connected(size), []
        async with bench_cluster() as bench:
            measurement = await prepare_measurement(bench, load)
            async with measurement.started(ours) as side:
                run.add(name, await measurement.apply(side))
                for folder in [folder for folder in load.folders if folder.own_source][:SINGLE_CHANGES]:
                    began = time.monotonic()
                    await side.roll_out(load._replace(folders=[folder]), loads.SECOND, revision="")
                    seconds.append(time.monotonic() - began)
                    await asyncio.sleep(1)  # time for the pass of the Component that depends on it
                run.add(name, [Figure(f"memory_{part}", peak, "MB") for part, peak in side.memory().items()])
        run.note(f"{name}_change", median(seconds), "seconds")
    run.ratio("many_to_few", ["many_change"], ["few_change"], limit=1.5)
    return list(run.values())


async def replicas(count: int) -> list[Figure]:
    """Runs the small Components with one replica of the webhooks, and with two behind one address."""
    async with bench_cluster() as bench:
        measurement = await prepare_measurement(bench, loads.small(count))

        async def once() -> Run:
            run, results = Run(), []
            for name, number in (("one", 1), ("two", 2)):
                async with measurement.started(partial(ours, replicas=number)) as side:
                    run.add(name, [*await measurement.apply(side), *await measurement.change(side)])
                    results.append(await _results(bench))
                    run.add(name, await measurement.delete(side))
                    calls = await side.calls()
            run.note("calls_of_busier_replica", 100 * max(calls) / sum(calls), "percent", limit=75)
            differing = sum(one != two for one, two in zip(*results, strict=True))
            run.note("different_results", differing, "components", limit=0)
            for what in ("reads", "writes"):
                one, two = (run.total(*(f"{name}_{phase}_{what}" for phase in PHASES)) for name in ("one", "two"))
                run.note(f"extra_{what}", (two - one) / count, "per-component")
            return run

        return await medians(once)


async def _results(bench: BenchCluster) -> list[Object]:
    """Returns what each Component says of itself and of its dependents, without times and digests."""

    def result(status: Object) -> Object:
        records = [[item.get(key) for key in ("kind", "name", "phase", "status")] for item in status["inventory"]]
        conditions = [[condition[key] for key in ("type", "status", "reason")] for condition in status["conditions"]]
        kept = {key: status[key] for key in ("state", "revision", "lastAppliedRevision")}
        return {"inventory": records, "conditions": conditions, **kept}

    return [result(item["status"]) for item in await bench.admin.every("Component")]


async def _compare_sides(
    measurement: Measurement, sides: dict[str, Start], limits: dict[str, float] = FLUX_LIMITS, run: Run | None = None
) -> Run:
    """Lets the sides take turns. Only the programs of one side run at a time."""
    run = Run() if run is None else run
    if BASELINE and "ours" in sides:
        baseline = {"baseline": partial(ours, checkout=BASELINE)}
        sides = (baseline if next(_BASELINE_GOES_FIRST) else {"ours": sides["ours"], **baseline}) | sides
    for name, start in sides.items():
        async with measurement.started(start) as side:
            run.add(name, await measurement.all_phases(side))
    for phase in PHASES:
        for other, limit in {"flux": limits.get(phase), "baseline": BASELINE_LIMIT}.items():
            if other in sides:
                run.ratio(f"{phase}_to_{other}", [f"ours_{phase}"], [f"{other}_{phase}"], limit)
    return run


async def medians(once: Callable[[], Awaitable[Run]]) -> list[Figure]:
    """Returns the median of each figure over RUNS runs. A figure that a run lacks counts as zero."""
    runs = [await once() for _ in range(RUNS)]
    known = {name: figure for run in runs for name, figure in run.items()}
    values = {name: tuple(run[name].value if name in run else 0 for run in runs) for name in known}
    return [figure._replace(value=median(values[name]), runs=values[name]) for name, figure in known.items()]
