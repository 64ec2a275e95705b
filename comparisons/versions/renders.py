"""Asks the real Helm what the versions of a history consist of."""

from __future__ import annotations

import asyncio
import time
from typing import NamedTuple

import yaml

from comparisons.switching.snapshots import Key, Kinds, Snapshot
from comparisons.versions.fields import mismatches
from comparisons.versions.history import History, Step
from tests.e2e.controlplane import expected
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_helm
from tests.support.types import Object
from tests.support.waiting import until

CRD = "CustomResourceDefinition"


class Render(NamedTuple):
    """The output of `helm template` for one step."""

    objects: Snapshot
    """Includes the hooks. It is empty if Helm refuses the chart."""
    random: set[tuple[Key, str]]
    """The object and the path of each field in which two renders differ, such as a generated password."""
    shared_crds: set[Key]
    """The CRDs in the `crds/` folders of the chart and its subcharts."""


Renders = dict[Step, Render]


async def render_history(cluster: ControlPlane, history: History, capabilities: list[str], kinds: Kinds) -> Renders:
    """Renders each combination of a version and values twice."""

    async def printed_objects(*command: str) -> Snapshot:
        result = await run_helm(cluster.admin, *command)
        documents = await asyncio.to_thread(list, yaml.load_all(result.stdout, expected.Loader))
        named = [item for item in documents if item and "name" in item.get("metadata", {})]
        return {_key_of(item, history.name, kinds): item for item in named}

    template = ("template", history.name, f"--namespace={history.name}", *capabilities)
    inputs = {step.arguments: step.chart for step in history.steps}
    first = {arguments: await printed_objects(*template, *arguments) for arguments in inputs}
    rendered_at = int(time.time())
    crds = {chart: set(await printed_objects("show", "crds", str(chart))) for chart in set(inputs.values())}
    await until(lambda: int(time.time()) > rendered_at)  # so that `now` differs too
    renders = {}
    for arguments, chart in inputs.items():
        second = await printed_objects(*template, *arguments)
        random = {(found.key, found.path) for found in mismatches(first[arguments], second)}
        renders[arguments] = Render(first[arguments], random, crds[chart])
    return {step: renders[step.arguments] for step in history.steps}


def described_keys(renders: Renders) -> set[Key]:
    """Returns the objects of all versions."""
    return {key for render in renders.values() for key in (*render.objects, *render.shared_crds)}


def _key_of(item: Object, default_namespace: str, kinds: Kinds) -> Key:
    """An object whose kind is not served yet counts as namespaced."""
    group_kind = item["apiVersion"].rpartition("/")[0], item["kind"]
    namespace = item["metadata"].get("namespace") or default_namespace
    is_namespaced = group_kind not in kinds or kinds[group_kind].namespaced
    return Key(*group_kind, namespace if is_namespaced else "", item["metadata"]["name"])
