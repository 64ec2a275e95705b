"""Runs the webhooks of an earlier commit and the present ones in turn. Their ratio depends little on the machine."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.bench.figures import Figure
from tests.bench.restart import restart
from tests.bench.stacks import stacks

COMMIT = "d35a473"
"""The version that was measured beside the Go operator. The limits for CPU time come from that measurement."""
COMPARED = {
    "life": ("20 stacks", ("to_active", "to_gone", "hooks_cpu", "kubernetes_reads", "passes")),
    "rest": ("10,000 objects at rest", ("first_wave", "cpu_per_pass", "hooks_memory")),
}
SIDES = ("earlier", "now", "ratio")


async def earlier(real: bool = False) -> list[Figure]:
    """`rest` calls the webhooks itself, so it does not run on the real control plane."""
    figures = []
    scenarios = {"life": partial(stacks, 20, real)} | ({} if real else {"rest": partial(restart, 10_000)})
    with TemporaryDirectory(prefix="bench-") as folder:
        await asyncio.to_thread(_unpack, folder)
        for scenario, measure in scenarios.items():
            old, new = [{one.name: one for one in await measure(source=at)} for at in (Path(folder), None)]
            for name in COMPARED[scenario][1]:
                before, now, unit = old[name].value, new[name].value, new[name].unit
                sides = zip(SIDES, (before, now, now / before), (unit, unit, "of-earlier"), strict=True)
                figures += [Figure(f"{scenario}_{name}_{side}", *measured) for side, *measured in sides]
    return figures


def _unpack(folder: str) -> None:
    archive = subprocess.run(["git", "archive", COMMIT, "hooks"], capture_output=True, check=False)
    if archive.returncode:
        sys.exit(f"bench: the scenario earlier needs the commit {COMMIT}: use a clone with the whole history")
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    subprocess.run([sys.executable, "-m", "compileall", "-q", folder], check=True)
