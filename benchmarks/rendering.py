"""Renders in a real worker process, in real time. Each time is a median, and includes all rounds of lookups."""

from __future__ import annotations

import time
from contextlib import aclosing
from statistics import median
from typing import Any

from benchmarks.figures import Figure
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.commands.demo.component import CHART
from hooks.component.engine.read.validation import MAX_OBJECTS
from hooks.component.planning.local_files import Files
from hooks.component.render.pool import KUSTOMIZE_CAPACITY, RENDER_TIMEOUT, WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import Renderer
from tests.support.offline import load_component

REPETITIONS = 7
PLAIN = "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: config-{0}\ndata:\n  key: value-{0}\n"
DEPLOYMENT = """---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web-{0}}}
spec:
  template:
    spec:
      containers: [{{name: web, image: web, envFrom: [{{configMapRef: {{name: config-{0}}}}}]}}]
"""


async def rendering() -> list[Figure]:
    small = dict(SourceFolder(CHART))
    web = small["templates/web.yaml"]
    large = {name: small[name] for name in ("Chart.yaml", "values.yaml", "templates/_helpers.tpl")}
    large |= {f"templates/{number}.yaml": web.replace(b"web", b"web-%d" % number) for number in range(100)}
    plain = {"all.yaml": "".join(map(PLAIN.format, range(1000)))}
    worker = WorkerProcess()
    async with aclosing(WorkerPool([worker])) as pool:
        return [
            await _timed("render_worker_start", pool, {"one.yaml": PLAIN.format(0)}, objects=1, cold=True),
            Figure("render_worker_memory", worker.resident_bytes() / 1e6, "megabytes"),
            await _timed("render_small_chart", pool, small, objects=6),
            await _timed("render_100_templates", pool, large, objects=200),
            await _timed("render_1000_documents", pool, plain, objects=1000),
            Figure("render_worker_memory_afterwards", worker.resident_bytes() / 1e6, "megabytes"),
            await _at_rest(pool, small),
        ]


async def kustomizing() -> list[Figure]:
    """The documented numbers of objects must be built and patched within RENDER_TIMEOUT."""
    built = {
        "all.yaml": _manifests(KUSTOMIZE_CAPACITY),
        "kustomization.yaml": "{resources: [all.yaml], namePrefix: a-}",
    }
    patch = {"target": {"kind": "Deployment"}, "patch": "{kind: Deployment, metadata: {name: a}, spec: {replicas: 2}}"}
    changes = {"patches": [patch], "images": [{"name": "web", "newTag": "2"}]}
    async with aclosing(WorkerPool([WorkerProcess()], 10 * RENDER_TIMEOUT)) as pool:
        figures = [
            await _timed(f"kustomize_{KUSTOMIZE_CAPACITY}_objects", pool, built, KUSTOMIZE_CAPACITY, times=1),
            await _timed(
                f"patch_{MAX_OBJECTS}_objects",
                pool,
                {"all.yaml": _manifests(MAX_OBJECTS)},
                MAX_OBJECTS,
                times=1,
                postBuild=changes,
            ),
        ]
    return [figure._replace(limit=1000 * RENDER_TIMEOUT) for figure in figures]


def _manifests(objects: int) -> str:
    return "".join(map((PLAIN + DEPLOYMENT).format, range(objects // 2)))


async def _timed(
    name: str, pool: WorkerPool, files: Files, objects: int, cold: bool = False, times: int = REPETITIONS, **spec: Any
) -> Figure:
    component, seconds = await load_component(files, **spec), []
    for _ in range(times):
        if cold:
            await pool.aclose()
        began = time.monotonic()
        result = await component.render(Renderer(pool))  # a new one has nothing in its cache
        seconds.append(time.monotonic() - began)
        assert len(result.objects) == objects, result.fault
    return Figure(name, 1000 * median(seconds), "milliseconds")


async def _at_rest(pool: WorkerPool, files: Files) -> Figure:
    component, renderer = await load_component(files), Renderer(pool)
    for _ in range(1 + REPETITIONS):
        await component.render(renderer)
    return Figure("render_pass_at_rest", (renderer.renders - 1) / REPETITIONS, "renders")  # without the first
