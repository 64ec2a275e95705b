"""Describes what a comparison installs, and reads such cases from folders on disk."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from hooks.component.render.kustomize_paths import KUSTOMIZATION_FILES

Object = dict[str, Any]
KUSTOMIZE, HELM_CLIENT, HELM_SERVER, HELM_CONTROLLER = TOOLS = (
    "kustomize-controller",
    "helm client-side",
    "helm server-side",
    "helm-controller",
)
VALUES = "takeover-values.yaml"
"""A chart that needs values has them in this file."""

_OUTSIDE = re.compile(r"(?m)^[^#\n]*?(\.\./[\w./+-]*)")


class Edit(NamedTuple):
    """A merge patch that a user sends after the installation."""

    api_version: str
    kind: str
    name: str
    patch: Object


@dataclass(frozen=True)
class Case:
    """`files` and `path` describe a folder, and `chart` a chart. `spec` has further fields of a Flux Kustomization."""

    title: str
    tool: str
    files: dict[str, bytes] = field(default_factory=dict)
    path: str = "."
    chart: Path | None = None
    spec: Object = field(default_factory=dict)
    variables: dict[str, str] = field(default_factory=dict)
    """The keys of the ConfigMap `variables`, for `substituteFrom`."""
    edits: tuple[Edit, ...] = ()
    scaled: bool = False
    """The workloads get one more replica through /scale, as from an autoscaler."""


def folder_case(folder: Path, scaled: bool) -> Case:
    """The source has the folder, and the files outside of it that its kustomizations name."""
    files: list[Path] = []
    pending = [folder.resolve()]
    while pending:
        path = pending.pop()
        for file in sorted(path.rglob("*")) if path.is_dir() else [path]:
            if file.is_file() and file not in files and ".git" not in file.parts:
                files.append(file)
                named = _OUTSIDE.findall(file.read_text()) if file.name in KUSTOMIZATION_FILES else ()
                pending += [(file.parent / entry).resolve() for entry in named]
    top = Path(os.path.commonpath([folder.resolve(), *files]))
    contents = {str(file.relative_to(top)): file.read_bytes() for file in files}
    return Case(str(folder), KUSTOMIZE, contents, str(folder.resolve().relative_to(top)), scaled=scaled)


def chart_cases(chart: Path, tools: list[str], number: int) -> list[Case]:
    """Scales the workloads in every second case, so that each chart and each tool is tried both ways."""
    return [Case(str(chart), tool, chart=chart, scaled=(number + index) % 2 == 0) for index, tool in enumerate(tools)]
