"""Metacontroller's memory after a restart in a cluster with many unrelated objects, beside what `install` chooses."""

from __future__ import annotations

import asyncio
import json
import random
from base64 import b64encode
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml

from benchmarks.figures import Figure
from benchmarks.process import peak_memory
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.memory import estimate_memory
from hooks.common.clock import SystemClock
from hooks.common.kube_types.quantities import parse_quantity
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import Object

MIB = 2**20
INSTALL = "aruba-hooks install --operator component --registry registry.example/team --set controller.replicas=1"


def secret(number: int) -> tuple[str, Object]:
    """Returns a Secret with 20 to 100 kB, as Helm stores for a revision."""
    rng = random.Random(number)  # noqa: S311 - the sizes must repeat
    data = {"release": b64encode(rng.randbytes(rng.randint(20_000, 100_000))).decode()}
    return "/api/v1/namespaces/default/secrets", {"metadata": {"name": f"other-{number}"}, "data": data}


def job(number: int) -> tuple[str, Object]:
    variables = [{"name": f"SETTING_{index}", "value": f"value-{number}-{index}"} for index in range(40)]
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "other", "env": variables}]}
    item = {"metadata": {"name": f"other-{number}"}, "spec": {"suspend": True, "template": {"spec": pod}}}
    return "/apis/batch/v1/namespaces/default/jobs", item


async def secrets(count: int) -> list[Figure]:
    return await _compare(secret, count)


async def jobs(count: int) -> list[Figure]:
    return await _compare(job, count)


async def _compare(make: Callable[[int], tuple[str, Object]], count: int) -> list[Figure]:
    with TemporaryDirectory() as folder:
        async with install_environment(Path(folder)) as env:
            env.write("shop.yaml", yaml.safe_dump_all([blueprint("shop", config_map("shop")), component("shop")]))
            figures = await _restart(env, "empty")
            for start in range(0, count, 20):  # 20 requests at a time
                batch = map(make, range(start, min(start + 20, count)))
                for response in await asyncio.gather(*(env.kube.post(path, json=item) for path, item in batch)):
                    response.raise_for_status()
            return figures + await _restart(env, "full")


async def _restart(env: InstallEnvironment, name: str) -> list[Figure]:
    await env.sh(f"""
        {INSTALL}
        kubectl apply -f shop.yaml
        kubectl -n component-system delete pod metacontroller-0
        kubectl -n component-system rollout status statefulset/metacontroller
        aruba-hooks reconcile component/shop --timeout 5m
    """)
    pod = json.loads(await env.sh("kubectl -n component-system get pod metacontroller-0 -o json"))
    limit = float(parse_quantity(pod["spec"]["containers"][0]["resources"]["limits"]["memory"]) or 0) / MIB
    cluster = CommandClient(env.kube, SystemClock())
    estimate = await estimate_memory(cluster)
    return [
        Figure(f"{name}_peak", peak_memory(env.node.pods[pod["metadata"]["uid"]].pid) * 1e6 / MIB, "MiB", limit),
        Figure(f"{name}_estimate", estimate.peak / MIB, "MiB"),
    ]
