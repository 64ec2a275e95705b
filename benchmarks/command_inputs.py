"""The clusters and files on which `command_times` runs the commands. Each input is built for a given size."""

from __future__ import annotations

import asyncio
import os
import resource
import shutil
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from subprocess import DEVNULL, PIPE
from tempfile import TemporaryDirectory
from typing import NamedTuple

import yaml

from benchmarks import shapes
from benchmarks.commands import filled_cluster
from benchmarks.environment import BenchEnvironment, bench_environment
from benchmarks.shipped import PYTHON, ROOT
from hooks.aruba.settings import Settings
from hooks.common.parsing.documents import merge_values
from tests.support.component.rollbacks import claim
from tests.support.component.user import blueprint, component, config_map, operator_annotations
from tests.support.stacks import stack_of
from tests.support.types import Object
from tests.support.waiting import until

BYTECODE = os.environ.get("PYTHONPYCACHEPREFIX") or str(ROOT / "dist/bench/bytecode")
"""An installation has compiled modules. They are kept here, because the checkout of the baseline may be read-only."""
ENVIRON = os.environ | {"PYTHONPATH": str(ROOT), "PYTHONDONTWRITEBYTECODE": "", "PYTHONPYCACHEPREFIX": BYTECODE}
_WAIT = "kubectl wait --timeout=10m"


class Shell(NamedTuple):
    """A user's shell, in which `hooks` runs the commands. `profile` connects it to the cluster and the cloud."""

    folder: Path
    profile: str

    async def run(self, line: str, exit_code: int = 0, checkout: Path = ROOT) -> float:
        """Returns the CPU seconds of a command line, with those of its render workers."""
        script = f'hooks() {{ {PYTHON} -P -m hooks "$@"; }}; {self.profile}; {line}'
        environ = ENVIRON | {"PYTHONPATH": str(checkout)}
        before = _cpu_of_children()
        child = await asyncio.create_subprocess_exec(
            "bash", "-c", script, cwd=self.folder, env=environ, stdin=DEVNULL, stdout=PIPE, stderr=PIPE
        )
        output = b"".join(await child.communicate()).decode()
        assert child.returncode == exit_code, f"{line} of {checkout} ended with {child.returncode}: {output[-2000:]}"
        return _cpu_of_children() - before


def _cpu_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


@asynccontextmanager
async def stacks(size: int) -> AsyncIterator[Shell]:
    """Stacks with about `size` objects exist. The folder `new` has as many manifests of other stacks."""
    count = max(1, round(size / len(stack_of("full"))))
    async with _cloud(shapes.stacks, count * len(stack_of("full"))) as (shell, _):
        for number in range(count):
            _write(shell.folder / f"new/team-{number}.yaml", *stack_of("full", f"web{number}", f"team-{number}"))
        await shell.run("git init --quiet new")
        yield shell


@asynccontextmanager
async def project(size: int) -> AsyncIterator[Shell]:
    """One Project has `size` objects. The folder `more` has that Project with as many other addresses."""
    async with _cloud(shapes.project, size) as (shell, shape):
        _write(shell.folder / "more/all.yaml", *shape.files["owner"], *shape.files["new"])
        await shell.run("git init --quiet more")
        yield shell._replace(profile=f"{shell.profile} PROJECT={shape.objects[0]['status']['resourceID']}")


@asynccontextmanager
async def _cloud(
    build: Callable[[BenchEnvironment, list[Object], int], shapes.Shape], size: int
) -> AsyncIterator[tuple[Shell, shapes.Shape]]:
    async with bench_environment() as env:
        shape = build(env, await env.create_active(stack_of("full")), size)
        settings = env.config | {
            "rate-limit": "1000",
            "client-id": "aruba-local",
            "client-secret": "aruba-local-secret",
        }
        variables = " ".join(f"{Settings.variable(name)}={value}" for name, value in settings.items())
        async with filled_cluster(env, shape):
            yield Shell(env.folder, f"export KUBECONFIG=kubeconfig {variables}"), shape


@asynccontextmanager
async def components(size: int) -> AsyncIterator[Shell]:
    """Local mode, with a chart and two Components of `size` objects each.

    The Component `pruning` waits for the confirmation to delete its PVCs, and `gated` for the approval of a release.
    """
    with TemporaryDirectory() as name:
        folder = Path(name)
        _write(folder / "chart/Chart.yaml", {"apiVersion": "v2", "name": "web", "version": "1.0.0"})
        _write(folder / "chart/values.yaml", {"text": "first"})
        for number in range(size):
            data = {"text": "{{ .Values.text }}-{{ .Release.Name }}"}
            metadata = {"name": f"{{{{ .Release.Name }}}}-{number}"}
            template = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
            _write(folder / f"chart/templates/map-{number}.yaml", template)
        claims = [claim(f"data-{number}") for number in range(size)]
        maps = [config_map(f"gated-{number}") for number in range(size)]
        pruning = component("pruning")
        pruning["metadata"]["annotations"] = operator_annotations({"prune": "confirm-data"})
        gated = component("gated", release={"approval": True})
        _write(folder / "first.yaml", blueprint("pruning", config_map("kept"), *claims), pruning)
        _write(folder / "second.yaml", blueprint("pruning", config_map("kept")), blueprint("gated", *maps), gated)
        async with _local_mode(folder, "--operator", "component") as shell:
            await shell.run(f"kubectl apply -f first.yaml && {_WAIT} --for=condition=Ready component/pruning")
            await shell.run("kubectl apply -f second.yaml")
            await shell.run(f"{_WAIT} --for=jsonpath='{{.status.unconfirmed[0]}}' component/pruning")
            await shell.run(f"{_WAIT} --for=jsonpath='{{.status.gate.waitsFor}}' component/gated")
            await shell.run("hooks deploy shop chart")
            yield shell


@asynccontextmanager
async def example(size: int) -> AsyncIterator[Shell]:
    """Local mode runs the example with `size` environments from `main`. `branch` changes a firewall rule in each."""
    with TemporaryDirectory() as name:
        served, branch = (_copy_example(Path(name, folder), times=size // 2) for folder in ("main", "branch"))
        network = branch / "chart/templates/network.yaml"
        network.write_text(network.read_text().replace("198.51.100.0/24", "203.0.113.0/24"))
        async with _local_mode(Path(name), "--operator", "both", "--repository", str(served)) as shell:
            await shell.run(
                f"kubectl apply -f main/cluster.yaml && {_WAIT} --for=condition=Ready component/environments"
            )
            yield shell


@asynccontextmanager
async def _local_mode(folder: Path, *options: str) -> AsyncIterator[Shell]:
    state, ready = folder / "state", folder / "ready"
    arguments = ("-m", "hooks", "local", *options, "--state-dir", state, "--ready-file", ready)
    local = await asyncio.create_subprocess_exec(PYTHON, *arguments, env=ENVIRON, stdout=DEVNULL, stderr=DEVNULL)
    try:
        await until(ready.exists, within=300)
        yield Shell(folder, f"source {state}/env")
    finally:
        local.terminate()
        await local.wait()


def _write(file: Path, *documents: Object) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(yaml.dump_all(documents, Dumper=yaml.CSafeDumper))


def _copy_example(folder: Path, times: int) -> Path:
    """Copies the example, with each of its environments that many times, each with its RoleBinding."""
    shutil.copytree(ROOT / "examples/shop", folder)
    cluster = list(yaml.safe_load_all((folder / "cluster.yaml").read_text()))
    binding = next(item for item in cluster if item.get("roleRef", {}).get("kind") == "ClusterRole")
    for file in list((folder / "environments").iterdir()):
        for number in range(1, times):
            namespace = f"shop-{file.stem}{number}"
            text = file.read_text().replace(f"shop-{file.stem}", namespace)
            file.with_stem(f"{file.stem}{number}").write_text(text)
            cluster.insert(-1, merge_values(binding, {"metadata": {"namespace": namespace}}))
    (folder / "cluster.yaml").write_text(yaml.safe_dump_all(cluster))
    return folder
