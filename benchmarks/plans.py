"""The CPU time of `plan .` in local mode, for the example and for a copy with ten times its environments."""

from __future__ import annotations

import asyncio
import os
import resource
import shutil
from pathlib import Path
from subprocess import DEVNULL
from tempfile import TemporaryDirectory

import yaml

from benchmarks.figures import Figure
from benchmarks.shipped import PYTHON, ROOT
from hooks.common.parsing.documents import merge_values
from tests.support.waiting import until

RUNS = 3
ENVIRON = os.environ | {"PYTHONPATH": str(ROOT), "PYTHONDONTWRITEBYTECODE": ""}
INSTALL = "kubectl apply -f cluster.yaml && kubectl wait --for=condition=Ready component/environments --timeout=30m"
PLAN = f"{PYTHON} -m hooks plan . --detailed-exitcode"


async def plan_checkout() -> list[Figure]:
    once, tenfold = [await _measure(times) for times in (1, 10)]
    figures = []
    for name, seconds in once.items():
        figures.append(Figure(name, seconds, "CPU seconds"))
        figures.append(Figure(f"{name}_tenfold", tenfold[name] / seconds, "times", limit=10))
    return figures


def copy_example(folder: Path, times: int) -> Path:
    """Copies the example, with each of its environments that many times, each with its RoleBinding."""
    shutil.copytree(ROOT / "examples/shop", folder)
    cluster = list(yaml.safe_load_all((folder / "cluster.yaml").read_text()))
    binding = next(item for item in cluster if item["kind"] == "RoleBinding")
    for file in list((folder / "environments").iterdir()):
        for number in range(1, times):
            namespace = f"shop-{file.stem}{number}"
            text = file.read_text().replace(f"shop-{file.stem}", namespace)
            file.with_stem(f"{file.stem}{number}").write_text(text)
            cluster.insert(-1, merge_values(binding, {"metadata": {"namespace": namespace}}))
    (folder / "cluster.yaml").write_text(yaml.safe_dump_all(cluster))
    return folder


async def _measure(times: int) -> dict[str, float]:
    """Plans an unchanged checkout, and one that changes a rule of the firewall in every environment."""
    with TemporaryDirectory() as name:
        served, branch = (copy_example(Path(name, folder), times) for folder in ("main", "branch"))
        network = branch / "chart/templates/network.yaml"
        network.write_text(network.read_text().replace("198.51.100.0/24", "203.0.113.0/24"))
        state, ready = Path(name, "state"), Path(name, "ready")
        arguments = ("--operator", "both", "--repository", served, "--state-dir", state, "--ready-file", ready)
        local = await asyncio.create_subprocess_exec(
            PYTHON, "-m", "hooks", "local", *arguments, env=ENVIRON, stdout=DEVNULL, stderr=DEVNULL
        )
        try:
            await until(ready.exists, within=300)
            await _cpu_seconds(INSTALL, served, state, expected=0)
            unchanged = [await _cpu_seconds(PLAN, served, state, expected=0) for _ in range(RUNS)]
            changed = [await _cpu_seconds(PLAN, branch, state, expected=2) for _ in range(RUNS)]
        finally:
            local.terminate()
            await local.wait()
    return {"unchanged": min(unchanged), "changed": min(changed)}


async def _cpu_seconds(command: str, folder: Path, state: Path, expected: int) -> float:
    """Runs a command against local mode, and returns its CPU time with that of its render workers."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    line = f"source {state}/env && {command}"
    child = await asyncio.create_subprocess_exec("bash", "-c", line, cwd=folder, env=ENVIRON, stdout=DEVNULL)
    assert await child.wait() == expected, command
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
