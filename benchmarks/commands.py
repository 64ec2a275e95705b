"""The commands as processes, on clusters of several shapes, at one size and at a tenth of it.

A `growth` is the cost of an object in the large cluster, divided by that in the small one, without the start of the
process. So it is 1 for linear work, and 10 for quadratic work.
"""

from __future__ import annotations

import asyncio
import os
import resource
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from subprocess import DEVNULL, PIPE
from typing import NamedTuple

import yaml
from starlette.types import Receive, Scope, Send

from benchmarks.environment import BenchEnvironment, bench_environment
from benchmarks.figures import Figure
from benchmarks.process import cpu_seconds, peak_memory
from benchmarks.shapes import SHAPES, Shape
from benchmarks.shipped import PYTHON
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.commands.local.stack import serve_app
from hooks.cli.usage import module_name
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.component.manifests.kinds import crds as component_crds
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from tests.e2e.metacontroller import COLLECTION_PATHS
from tests.support.rbac import bare_object
from tests.support.stacks import stack_of
from tests.support.types import Object
from tests.support.waiting import until

COMMON_COMMANDS = {"tree": "tree -A", "graph": "graph -A", "doctor": "doctor"}
MEASURING_SCRIPT = """
import atexit, sys
from hooks.__main__ import main
atexit.register(lambda: print(open("/proc/self/status").read(), file=sys.stderr))
sys.exit(main())
"""
"""The command prints its own peak memory, because the figure that its parent gets includes the parent's memory."""
CPU_NOISE, MEMORY_NOISE = 0.3, 5.0
"""CPU seconds and MB that cannot be told from the start of a process."""
CHANGES = 20  # status changes that the dashboard must show


class Cost(NamedTuple):
    """`more` are figures that are not compared between the sizes."""

    cpu: float
    memory: float
    more: list[Figure]


class CountingApi:
    """The local Kubernetes API. It counts requests, and stores objects without checks, which would take minutes."""

    def __init__(self) -> None:
        self.api = KubernetesApi(SystemClock(), seeded_random(1))
        self.requests = 0
        definitions = [*crds(discover()), *component_crds()]
        self.definitions = {definition["spec"]["names"]["kind"]: definition for definition in definitions}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.requests += 1
        await self.api.app(scope, receive, send)

    def store(self, item: Object) -> None:
        self.api._store.put(self.definitions[item["kind"]]["metadata"]["name"], item)


async def commands(size: int) -> list[Figure]:
    figures = []
    async with bench_environment() as env:
        stack = await env.create_active(stack_of("full"))
        env.config["rate-limit"] = "1000"  # so that no command waits for the rate limit
        for shape in SHAPES:
            small, large = [await costs(env, shape(env, stack, item)) for item in (size // 10, size)]
            for name, cost in large.items():
                start = await run(env.folder, arguments="", only_import=name.partition("_")[0])
                cpu_growth = (cost.cpu - start.cpu) / max(small[name].cpu - start.cpu, CPU_NOISE) / 10
                memory_growth = (cost.memory - start.memory) / max(small[name].memory - start.memory, MEMORY_NOISE) / 10
                found = [
                    Figure("cpu", cost.cpu, "seconds"),
                    Figure("cpu_growth", cpu_growth, "times", limit=1.5),
                    Figure("memory", cost.memory, "MB"),
                    Figure("memory_growth", memory_growth, "times", limit=1.5),
                    *cost.more,
                ]
                figures += [item._replace(name=f"{shape.__name__}_{name}_{item.name}") for item in found]
    return figures


async def costs(env: BenchEnvironment, shape: Shape) -> dict[str, Cost]:
    found = {}
    async with filled_cluster(env, shape) as cluster:
        for name, arguments in (COMMON_COMMANDS | shape.commands).items():
            before = cluster.requests + env.cloud.calls
            found[name] = await run(env.folder, arguments)
            found[name].more.append(Figure("requests", cluster.requests + env.cloud.calls - before, "requests"))
        return found | {"dashboard": await measure_dashboard(env.folder, cluster, shape.objects)}


@asynccontextmanager
async def filled_cluster(env: BenchEnvironment, shape: Shape) -> AsyncIterator[CountingApi]:
    async with AsyncExitStack() as stack:
        cluster = CountingApi()
        url = await serve_app(stack, cluster)
        stack.push_async_callback(cluster.api.aclose)
        (env.folder / "kubeconfig").write_text(kubeconfig(url))
        async with AsyncClient(base_url=url, timeout=None, trust_env=False) as kube:
            for item in cluster.definitions.values():
                (await kube.post(COLLECTION_PATHS[item["kind"]], json=item)).raise_for_status()
            for name in {item["metadata"]["namespace"] for item in shape.objects} - {"default"}:
                (await kube.post("/api/v1/namespaces", json=bare_object("Namespace", name))).raise_for_status()
        for item in shape.objects:
            cluster.store(item)
        for name, items in shape.files.items():
            (env.folder / name).write_text(yaml.dump_all(items, Dumper=yaml.CSafeDumper))
        yield cluster


async def _start(
    folder: Path, arguments: str, stdout: int, script: str = MEASURING_SCRIPT
) -> asyncio.subprocess.Process:
    mounts = ["--config-dir=config", "--secret-dir=secret"] if arguments.startswith(("plan", "import")) else []
    env = os.environ | {"KUBECONFIG": "kubeconfig", "PYTHONPATH": str(Path.cwd())}
    command = [PYTHON, "-c", script, *arguments.split(), *mounts]
    return await asyncio.create_subprocess_exec(*command, cwd=folder, env=env, stdout=stdout, stderr=PIPE)


async def run(folder: Path, arguments: str, only_import: str = "") -> Cost:
    """Runs a command as a process, and returns its cost. With `only_import`, it only imports that command."""
    script = (
        MEASURING_SCRIPT.replace("sys.exit(main())", f"import hooks.cli.commands.{module_name(only_import)}")
        if only_import
        else MEASURING_SCRIPT
    )
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])  # the time in user and in kernel mode
    child = await _start(folder, arguments, DEVNULL, script)
    _, stderr = await child.communicate()
    errors, _, status = stderr.decode().rpartition("Name:")  # the first line of /proc/self/status
    expected = int(arguments == "doctor")  # `doctor` exits with 1, because the cluster has no Metacontroller
    assert (child.returncode, errors) == (expected, ""), f"{arguments} ended with {child.returncode}: {errors}"
    cpu = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
    return Cost(cpu, int(status.partition("VmHWM:")[2].split()[0]) * 1024 / 1e6, [])


async def measure_dashboard(folder: Path, cluster: CountingApi, objects: list[Object]) -> Cost:
    """Returns the cost of `dashboard` until it shows all objects, and then that of showing one change."""
    child = await _start(folder, "dashboard", PIPE)
    try:
        url = (await child.stdout.readline()).decode().split()[-1]
        async with AsyncClient(base_url=url, timeout=None, trust_env=False) as page:

            async def until_page_shows(text: str) -> bytes:
                async def read() -> bytes:
                    content = (await page.get("state")).content
                    return content if text.encode() in content else b""

                return await until(read, describe=lambda: f"the page does not show {text}")

            await until_page_shows('"loading": false')
            loaded = cpu_seconds(child.pid)
            for number in range(CHANGES):
                text = f"change {number}."
                changed = {"message": text, "conditions": [{"type": "Ready", "message": text}]}
                cluster.store(objects[0] | {"status": objects[0]["status"] | changed})
                update = await until_page_shows(text)
        more = [
            Figure("cpu_per_change", 1000 * (cpu_seconds(child.pid) - loaded) / CHANGES, "ms"),
            Figure("update", len(update) / 1000, "kB", limit=200),
        ]
        return Cost(loaded, peak_memory(child.pid), more)
    finally:
        child.terminate()
        await child.communicate()
