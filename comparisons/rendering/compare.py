"""Renders a chart in a real worker and with `helm template`, and compares the objects field by field."""

from __future__ import annotations

import asyncio
import json
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from hooks.cli.checkout.source_folder import SourceFolder
from hooks.common.kube_types.objects import Raw
from hooks.component.model.names import PREFIX
from hooks.component.planning.offline import Files
from hooks.component.planning.offline_cluster import OfflineCluster
from hooks.component.render.documents import read_objects
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import RenderResult, WorkerProcess
from hooks.component.render.renderer import Renderer
from tests.support.offline import KUBE_VERSION, load_component

EQUAL, EQUAL_BUT_RANDOM = "equal", "equal but for random text"
ONLY_WE_REFUSE, BOTH_REFUSE = "refused", "refused by Helm too"
DIFFERENT, NOT_REPEATABLE = "different", "not repeatable"
TIMEOUT = 120.0


class WorkerRenderer(NamedTuple):
    runner: asyncio.Runner
    pool: WorkerPool

    def render(self, files: Files, **options: Any) -> RenderResult:
        """Renders without a cache."""
        return self.runner.run(self.runner.run(load_component(files, **options)).render(Renderer(self.pool)))


@contextmanager
def running_renderer() -> Iterator[WorkerRenderer]:
    with asyncio.Runner() as runner:
        pool = WorkerPool([WorkerProcess()], TIMEOUT)
        try:
            yield WorkerRenderer(runner, pool)
        finally:
            runner.run(pool.aclose())


def compare(operator: WorkerRenderer, helm: Path, chart: Path, values: Raw, revision: int = 1) -> tuple[str, str]:
    """Returns the verdict and its reason. A field is random if it differs between two runs of Helm."""
    ours = operator.render(SourceFolder(chart), values=values, revision=revision)
    theirs = _helm(helm, chart, values, revision)
    if ours.fault:
        return BOTH_REFUSE if isinstance(theirs, str) else ONLY_WE_REFUSE, ours.fault
    if isinstance(theirs, str):
        return DIFFERENT, f"only Helm refuses it: {theirs}"
    again = operator.render(SourceFolder(chart), values=values, revision=revision)
    if again.objects != ours.objects:
        return NOT_REPEATABLE, again.fault or _summarise(_differences(ours.objects, again.objects))
    differences = _differences(ours.objects, theirs)
    if not differences:
        return EQUAL, ""
    second = _helm(helm, chart, values, revision)
    assert not isinstance(second, str), second
    random = _differences(theirs, second) & _fields(ours.objects).keys()
    if differences - random:
        return DIFFERENT, _summarise(differences - random)
    return EQUAL_BUT_RANDOM, _summarise(differences)


def _helm(helm: Path, chart: Path, values: Raw, revision: int) -> list[Raw] | str:
    """Returns the objects without the hooks that the operator drops, or the error."""
    command = [str(helm), "template", "app", str(chart), "--namespace=shop", "--include-crds", "--values=-"]
    command += [f"--kube-version={KUBE_VERSION}", *["--is-upgrade"] * (revision > 1)]
    for group in OfflineCluster(manifests=(), api_versions=(), default_namespace="").api_resources():
        version = group["GroupVersion"]
        kinds = (f"{version}/{resource['Kind']}" for resource in group["APIResources"])
        command += ["--api-versions", ",".join([version, *kinds])]
    result = subprocess.run(
        command, input=json.dumps(values).encode(), capture_output=True, check=False, timeout=TIMEOUT
    )
    if result.returncode:
        return " ".join(result.stderr.decode().split())

    def is_kept_by_operator(item: Raw) -> bool:
        hook = (item.get("metadata", {}).get("annotations") or {}).get("helm.sh/hook")
        return not hook or any(operation in hook for operation in ("install", "upgrade", "delete"))

    return list(filter(is_kept_by_operator, read_objects({"the output of Helm": result.stdout.decode()})))


def _differences(left: list[Raw], right: list[Raw]) -> set[str]:
    return {path for path, _ in _fields(left).items() ^ _fields(right).items()}


def _fields(objects: list[Raw]) -> dict[str, str]:
    """Returns all values as JSON by their path, without the annotations that the operator adds."""
    seen: Counter[str] = Counter()
    fields: dict[str, str] = {}
    for item in objects:
        meta = item.get("metadata", {})
        name = f"{item['kind']} {meta.get('namespace') or ''}/{meta.get('name')}"
        seen[name] += 1
        fields.update(_leaves(f"{name}#{seen[name]}", item))
    return {path: value for path, value in fields.items() if f".metadata.annotations.{PREFIX}" not in path}


def _leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    if value and isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(f"{path}.{key}", item)
    else:
        yield path, json.dumps(value)


def _summarise(paths: set[str]) -> str:
    return ", ".join(sorted(paths)[:3]) + f" ({len(paths)} in all)"


def charts_below(folder: str) -> list[Path]:
    """Returns the charts that are not part of another."""
    found = {file.parent for file in Path(folder).resolve().rglob("Chart.yaml")} if folder else set()
    return sorted(chart for chart in found if found.isdisjoint(chart.parents))
