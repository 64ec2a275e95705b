"""Describes what a comparison installs, and reads such cases from folders on disk."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

import yaml

from benchmarks.rivals.flux import HelmReleases, Kustomizations
from hooks.component.render.files import KUSTOMIZATION_FILES
from tests.e2e.flux.controller import REAL_FLUX_LABEL
from tests.support.types import Object

Files = dict[str, bytes]
KUSTOMIZE, HELM_CLIENT, HELM_SERVER, HELM_CONTROLLER = TOOLS = (
    "kustomize-controller",
    "helm client-side",
    "helm server-side",
    "helm-controller",
)
APP, REPOSITORY = "app", "repository"
"""The names of the Kustomization, HelmRelease or Helm release that is compared, and of its GitRepository."""
VALUES = "takeover-values.yaml"
"""A chart that needs values has them in this file."""
TIMEOUT = "120s"

_PATH_OUTSIDE = re.compile(r"(?m)^[^#\n]*?(\.\./[\w./+-]*)")


class Edit(NamedTuple):
    """A merge patch that a user sends after the installation."""

    api_version: str
    kind: str
    name: str
    patch: Object


class Commit(NamedTuple):
    """The content of the Git repository, and the newest version of each chart. The first chart is that of APP."""

    files: Files
    charts: dict[str, Files]
    is_forbidden: bool = False
    """It has an object that the ServiceAccount may not create."""


@dataclass(frozen=True)
class Case:
    title: str
    tool: str
    namespace: str
    """The Namespace of Flux's objects or of Helm's release, and so of the Components."""
    commits: tuple[Commit, ...]
    """The first commit is installed before the switch."""
    applied: tuple[Object, ...] = ()
    """The Kustomizations or HelmReleases. The first is APP."""
    parent: Object | None = None
    """A Kustomization that applies the others from the repository."""
    prerequisites: tuple[Object, ...] = ()
    """What the administrator creates beforehand."""
    values: Object = field(default_factory=dict)
    edits: tuple[Edit, ...] = ()
    scaled: bool = False
    """The workloads get one more replica through /scale, as from an autoscaler."""

    @property
    def flux_objects(self) -> list[Object]:
        return [*self.applied, *filter(None, [self.parent])]

    @property
    def spec(self) -> Object:
        return self.applied[0]["spec"] if self.applied else {}

    @property
    def target(self) -> str:
        return self.spec.get("targetNamespace", self.namespace)

    @property
    def is_generated(self) -> bool:
        """Such a case is known to work with its tool, and to need no confirmation."""
        return len(self.commits) > 1


def manifest(api_version: str, kind: str, name: str, namespace: str = "", **fields: object) -> Object:
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def kustomization(name: str, namespace: str, path: str, **spec: object) -> Object:
    source = {"sourceRef": {"kind": "GitRepository", "name": REPOSITORY}, "path": path}
    spec = {"interval": "1h", "timeout": TIMEOUT, "prune": True, **source, **spec}
    return manifest(Kustomizations.API, Kustomizations.KIND, name, namespace, spec=spec)


def helm_release(name: str, namespace: str, chart: str, *, from_oci: bool = False, **spec: object) -> Object:
    reference = {"chart": chart, "sourceRef": {"kind": "HelmRepository", "name": chart}}
    template = {"chart": {"metadata": {"labels": {REAL_FLUX_LABEL: "true"}}, "spec": reference}}
    source = {"chartRef": {"kind": "OCIRepository", "name": chart}} if from_oci else template
    spec = {"interval": "1h", "timeout": TIMEOUT, **source, **spec}
    return manifest(HelmReleases.API, HelmReleases.KIND, name, namespace, spec=spec)


def folder_case(folder: Path, number: int) -> Case:
    """The source has the folder, and the files outside of it that its kustomizations name."""
    files: list[Path] = []
    pending = [folder.resolve()]
    while pending:
        path = pending.pop()
        for file in sorted(path.rglob("*")) if path.is_dir() else [path]:
            if file.is_file() and file not in files and ".git" not in file.parts:
                files.append(file)
                named = _PATH_OUTSIDE.findall(file.read_text()) if file.name in KUSTOMIZATION_FILES else ()
                pending += [(file.parent / entry).resolve() for entry in named]
    top, namespace = Path(os.path.commonpath([folder.resolve(), *files])), f"folder-{number}"
    commit = Commit({str(file.relative_to(top)): file.read_bytes() for file in files}, {})
    applied = kustomization(APP, namespace, str(folder.resolve().relative_to(top)), wait=True)
    return Case(str(folder), KUSTOMIZE, namespace, (commit,), (applied,), scaled=number % 2 == 0)


def chart_cases(chart: Path, tools: list[str], number: int) -> list[Case]:
    """Scales the workloads in every second case, so that each chart and each tool is tried both ways."""
    files = {str(file.relative_to(chart)): file.read_bytes() for file in chart.rglob("*") if file.is_file()}
    name, values = yaml.safe_load(files["Chart.yaml"])["name"], yaml.safe_load(files.get(VALUES, b"")) or {}
    commits, cases = (Commit({}, {name: files}),), []
    for index, tool in enumerate(tools):
        namespace, scaled = f"chart-{number}-{index}", (number + index) % 2 == 0
        applied = (helm_release(APP, namespace, name, values=values),) * (tool == HELM_CONTROLLER)
        cases.append(Case(str(chart), tool, namespace, commits, applied, values=values, scaled=scaled))
    return cases
