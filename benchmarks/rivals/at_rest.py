"""The scenario `cost_at_rest`: the default installation and Flux's three controllers, while nothing changes."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import AsyncExitStack, suppress
from statistics import mean, median

from benchmarks.environment import CountingCloud
from benchmarks.figures import Figure
from benchmarks.long_run.installation import API_KEY
from benchmarks.long_run.replicas import replicas
from benchmarks.objects import Objects, for_each
from benchmarks.process import anonymous_memory, process_tree, resident_memory, tree_cpu_seconds
from benchmarks.rivals import loads
from benchmarks.rivals.cluster import BenchCluster, bench_cluster
from benchmarks.rivals.flux import flux_for
from benchmarks.rivals.loads import FIRST, NAMESPACE, SECOND
from benchmarks.rivals.ours import ours
from benchmarks.rivals.sides import Operator, resource_manifest
from benchmarks.rivals.watches import WatchedCollection, watching
from hooks.aruba import names as aruba_names
from hooks.aruba.kinds import discover
from hooks.cli.commands.local.stack import serve_app
from hooks.component.model.names import API_VERSION
from hooks.manifests import all_controllers
from tests.e2e.metacontroller import install_controllers
from tests.e2e.system import install
from tests.support.stacks import stack_of
from tests.support.types import Object

STACKS, FOLDERS, CHARTS = 3, 24, 6
"""A stack has 11 cloud objects. Each folder and each chart is an application of ten objects."""
SETTLING_SECONDS = 90
SAMPLE_SECONDS = 5
DEFAULT_CONCURRENCY = "--concurrent=4"
LATER_CHANGES = 3

Programs = Mapping[str, list[int]]
"""The processes of each program."""


async def cost_at_rest(minutes: int) -> list[Figure]:
    """Both sides run at the same time, with the same applications under different names."""
    async with AsyncExitStack() as stack:
        bench = await stack.enter_async_context(bench_cluster())
        await install(bench.admin.client)
        operator = await stack.enter_async_context(ours(bench))
        path = f"/apis/{API_VERSION}/namespaces/{NAMESPACE}/components"
        watched = await stack.enter_async_context(watching(bench.admin.client, path))
        for number in range(FOLDERS + CHARTS):
            await _deploy(bench, watched, number, FIRST)
        our_programs = {"aruba": await _start_aruba(stack, bench), "component": operator.pids["hooks"]}
        our_programs["metacontroller"] = operator.pids["metacontroller"]
        programs = our_programs | {"flux": await _start_flux(stack, bench)}

        await asyncio.sleep(SETTLING_SECONDS)
        figures = await _measure_rest(bench, programs, 60 * minutes)
        first, *later = [await _deploy(bench, watched, number, SECOND) for number in range(1 + LATER_CHANGES)]
    memory = {figure.name: figure.value for figure in figures}
    our_memory = sum(memory[f"memory_{name}"] for name in our_programs)
    return [
        *figures,
        Figure("memory_to_flux", our_memory / memory["memory_flux"], "times", limit=1.6),
        Figure("later_change", median(later), "seconds"),
        Figure("first_change_extra", first - median(later), "seconds", limit=1),
    ]


async def _measure_rest(bench: BenchCluster, programs: Programs, seconds: float) -> list[Figure]:
    """Returns means, so that a render worker counts for the time in which it runs."""
    await bench.requests()
    cpu = {name: sum(map(tree_cpu_seconds, pids)) for name, pids in programs.items()}
    began, samples, workers = time.monotonic(), [], []
    while time.monotonic() < began + seconds:
        await asyncio.sleep(SAMPLE_SECONDS)
        samples.append({name: _memory_of(pids, resident_memory) for name, pids in programs.items()})
        workers.append(sum(len(process_tree(pid)) - 1 for pid in programs["component"]))
    figures = [Figure("render_workers", mean(workers), "processes", limit=0.5)]
    for name, pids in programs.items():
        millicores = 1000 * (sum(map(tree_cpu_seconds, pids)) - cpu[name]) / (time.monotonic() - began)
        figures.append(Figure(f"memory_{name}", mean(sample[name] for sample in samples), "MB"))
        figures.append(Figure(f"anonymous_{name}", _memory_of(pids, anonymous_memory), "MB"))
        figures.append(Figure(f"cpu_{name}", millicores, "millicores"))
    requests = await bench.requests()
    for side, user in (("component", "hooks"), ("flux", "flux")):
        count = sum(number for (sender, _, _), number in requests.items() if sender == user)
        figures.append(Figure(f"requests_{side}", count, "requests"))
    return figures


def _memory_of(pids: Iterable[int], measure: Callable[[int], float]) -> float:
    total = 0.0
    for process in (process for pid in pids for process in process_tree(pid)):
        with suppress(OSError, IndexError):  # a render worker has just ended
            total += measure(process)
    return total


async def _deploy(bench: BenchCluster, watched: WatchedCollection, number: int, version: str) -> float:
    """Gives a Component's Blueprint this version, and returns the seconds until it is Ready."""
    name, spec = f"app-{number}", {}
    files = loads.application(name).files(version)
    if number >= FOLDERS:
        chart = loads.small_chart(name)
        files, spec = {path: data.decode() for path, data in chart.files.items()}, {"values": chart.values(version)}
    began = time.monotonic()
    blueprint = await bench.admin.apply(resource_manifest(API_VERSION, "Blueprint", name, files=files))
    if version == FIRST:
        source = {"sourceRef": {"blueprint": {"name": name}}, "path": "" if spec else f"apps/{name}"}
        await bench.admin.apply(resource_manifest(API_VERSION, "Component", name, **source, **spec))

    def is_ready(item: Object | None) -> bool:
        status = (item or {}).get("status", {})
        revision = f"generation:{blueprint['metadata']['generation']}"
        return (status.get("state"), status.get("lastAppliedRevision")) == ("Ready", revision)

    await watched.until([name], is_ready)
    return time.monotonic() - began


async def _start_aruba(stack: AsyncExitStack, bench: BenchCluster) -> list[int]:
    cloud = await serve_app(stack, CountingCloud())
    kubeconfig = await bench.cluster.account_kubeconfig(aruba_names.NAMESPACE, aruba_names.ACCOUNT)
    config = {"api-gateway": cloud, "keycloak-url": f"{cloud}/auth"}
    pair = replicas(bench.folder / "aruba", config=config, secret=API_KEY, kubeconfig=kubeconfig)
    running = await stack.enter_async_context(pair)
    await install_controllers(
        bench.admin.client, all_controllers(aruba_names.operator_names(discover(()), running.url))
    )
    objects = Objects(bench.admin.client)
    items = [item for number in range(STACKS) for item in stack_of("full", f"shop-{number}")]
    async with objects.watching():
        await for_each(items, objects.create)
        await objects.until_active(items)
    return [process.child.pid for process in running.processes]


async def _start_flux(stack: AsyncExitStack, bench: BenchCluster) -> list[int]:
    folders = loads.Manifests("flux", [loads.application(f"flux-{number}") for number in range(FOLDERS)])
    charts = [loads.small_chart(f"flux-chart-{number}") for number in range(CHARTS)]
    pids = [bench.flux.process.pid]
    for group in ([folders], charts):
        side = await stack.enter_async_context(flux_for(group[0], DEFAULT_CONCURRENCY)["flux"](bench))
        assert isinstance(side, Operator)
        pids += side.pids["flux"]
        for load in group:
            await bench.release(load)
            async with bench.publishing(load, FIRST) as revision:
                await side.roll_out(load, FIRST, revision)
    return pids
