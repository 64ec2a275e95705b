"""Asks the real Helm what the versions of a history consist of."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path
from typing import Any

import yaml

from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_helm
from tests.e2e.installing import expected
from tests.e2e.switching.snapshots import Key, Kinds
from tests.e2e.versions.fields import fields_of
from tests.e2e.versions.history import Action, History, Step
from tests.support.types import Object
from tests.support.waiting import until

CRD = "CustomResourceDefinition"
Place = tuple[str, str]
"""`Kind/name` of an object, and the path of a field."""


class Renders:
    """The output of `helm template` for each step. It is empty if Helm refuses the chart."""

    def __init__(self, cluster: ControlPlane, history: History, capabilities: list[str]) -> None:
        self._cluster = cluster
        self._history = history
        self._capabilities = capabilities
        self._objects: dict[Step, list[Object]] = {}
        self._loaded_at = 0
        self._random: dict[Step, set[Place]] = {}
        self.shared_crds: dict[Path, set[str]] = {}
        """For each version, the names of the CRDs in the `crds/` folders of the chart and its subcharts."""

    async def load(self) -> None:
        for step in self._history.steps:
            if step.action not in (Action.ROLLBACK, Action.REMOVE):
                self._objects[step] = await self._render(step)
            if step.chart not in self.shared_crds:
                crds = await self._printed_objects("show", "crds", str(step.chart))
                self.shared_crds[step.chart] = {item["metadata"]["name"] for item in crds}
        self._loaded_at = int(time.time())

    def keys(self, kinds: Kinds) -> set[Key]:
        """Returns the objects of all versions. One whose kind is not served yet counts as namespaced."""
        keys = {Key("apiextensions.k8s.io", CRD, "", name) for names in self.shared_crds.values() for name in names}
        for objects in self._objects.values():
            for item in objects:
                group_kind = item["apiVersion"].rpartition("/")[0], item["kind"]
                namespace = item["metadata"].get("namespace") or self._history.name
                is_namespaced = group_kind not in kinds or kinds[group_kind].namespaced
                keys.add(Key(*group_kind, namespace if is_namespaced else "", item["metadata"]["name"]))
        return keys

    async def is_random(self, place: Place) -> bool:
        """Says whether two renders of a version differ in a field, as in a generated password."""
        for step in self._objects:
            if step not in self._random:
                await until(lambda: int(time.time()) > self._loaded_at)  # so that `now` differs too
                first = _by_place(self._objects[step])
                second = _by_place(await self._render(step))
                self._random[step] = {name for name, value in first.items() if second.get(name) != value}
            if place in self._random[step]:
                return True
        return False

    async def _render(self, step: Step) -> list[Object]:
        name = self._history.name
        return await self._printed_objects(
            "template", name, *step.arguments, f"--namespace={name}", *self._capabilities
        )

    async def _printed_objects(self, *command: str) -> list[Object]:
        result = await run_helm(self._cluster.admin, *command)
        documents = await asyncio.to_thread(list, yaml.load_all(result.stdout, expected.Loader))
        return [item for item in documents if item and "name" in item.get("metadata", {})]


def _by_place(objects: list[Object]) -> dict[Place, Any]:
    return {
        (expected.key(item), path.replace(".stringData.", ".data.", 1)): value
        for item in objects
        for path, value in fields_of(item).items()
    }
