"""Runs the code of a release in an operator's Pods, and shows from their logs which code has reconciled an object.

The code of a release may equal the checkout, so no feature can tell them apart. Instead, the extracted copy of the
release prints one more line when it starts.
"""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path

from tests.e2e.install_environment import InstallEnvironment
from tests.support.types import Object

RELEASE_BANNER = "This process runs the code of a release."
PRINT_BANNER = f"""
import sys
if "serve" in sys.argv:
    print({RELEASE_BANNER!r}, file=sys.stderr, flush=True)
"""


def prepare_released_code(folder: Path) -> Object:
    """Adds the banner to an extracted release, and returns the chart values with which the Pods run its code."""
    with (folder / "hooks/__init__.py").open("a") as file:
        file.write(PRINT_BANNER)
    variables = [{"name": "PYTHONSAFEPATH", "value": "1"}, {"name": "PYTHONPATH", "value": str(folder)}]
    return {"controller": {"extraEnv": variables}}


async def running_versions(env: InstallEnvironment, namespace: str) -> set[str]:
    """Returns whose code the Pods of a Namespace run: `release`, `checkout` or both. Terminating Pods count too."""
    return {"release" if RELEASE_BANNER in log else "checkout" for log in await _read_logs(env, namespace)}


async def until_only_checkout_runs(env: InstallEnvironment, namespace: str) -> None:
    async def only_checkout_runs() -> bool:
        return await running_versions(env, namespace) == {"checkout"}

    await env.until(only_checkout_runs)


async def count_passes(env: InstallEnvironment, namespace: str) -> Counter[tuple[str, str]]:
    """Counts the passes that the present Pods of a Namespace have completed, by the kind and name of the object."""
    passes: Counter[tuple[str, str]] = Counter()
    for log in await _read_logs(env, namespace):
        records = [json.loads(line) for line in log.splitlines() if line.startswith("{") and line.endswith("}")]
        for record in records:
            if record["message"] == "pass" and record["outcome"] == "ok":
                passes[record["kind"], record["name"]] += 1
    return passes


async def _read_logs(env: InstallEnvironment, namespace: str) -> list[str]:
    return [env.node.logs(pod["metadata"]["name"]) for pod in await env.items(f"pods -n {namespace}")]
