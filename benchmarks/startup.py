"""The CPU time of short commands, in multiples of that of an interpreter which imports argparse, asyncio and ssl."""

from __future__ import annotations

import asyncio
import os
import resource
from pathlib import Path
from subprocess import DEVNULL

from benchmarks import shapes
from benchmarks.commands import filled_cluster
from benchmarks.environment import bench_environment
from benchmarks.figures import Figure
from benchmarks.shipped import PYTHON, ROOT
from tests.support.stacks import stack_of

COMMANDS = {
    "why_help": (("why", "--help"), 2),
    "deploy_help": (("deploy", "--help"), 2),
    "complete_options": (("__complete", "why", "--"), 2),
    "complete_objects": (("__complete", "why", "-n", "team-0", ""), None),
    "why": (("why", "-n", "team-0", "cloudserver/shop"), None),
    "tree": (("tree", "-n", "team-0"), None),
}
"""The arguments of each command, and the highest acceptable multiple of the baseline."""
RUNS = 5


async def startup() -> list[Figure]:
    figures = []
    async with (
        bench_environment() as env,
        filled_cluster(env, shapes.stacks(env, await env.create_active(stack_of("full")), size=100)) as cluster,
    ):
        baseline = await _least_cpu(env.folder, "-c", "import argparse, asyncio, ssl")
        for name, (arguments, limit) in COMMANDS.items():
            before = cluster.requests
            figures.append(
                Figure(name, await _least_cpu(env.folder, "-m", "hooks", *arguments) / baseline, "times", limit)
            )
            if requests := cluster.requests - before:
                figures.append(Figure(f"{name}_requests", requests / RUNS, "requests"))
    return figures


async def _least_cpu(folder: Path, *arguments: str) -> float:
    """Returns the lowest CPU time of RUNS runs. The first run may compile the modules, as an installation does."""
    env = os.environ | {"KUBECONFIG": "kubeconfig", "PYTHONPATH": str(ROOT), "PYTHONDONTWRITEBYTECODE": ""}
    seconds = []
    for _ in range(RUNS):
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])  # the time in user and in kernel mode
        child = await asyncio.create_subprocess_exec(PYTHON, *arguments, cwd=folder, env=env, stdout=DEVNULL)
        assert await child.wait() == 0, arguments
        seconds.append(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
    return min(seconds)
