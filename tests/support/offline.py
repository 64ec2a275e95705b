"""The Component shop/app with given files, for renders in a real worker without a cluster."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.model.resources import COMPONENT
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.local_files import Files
from hooks.component.planning.offline import OfflineComponent, load_offline
from tests.support.time import EPOCH

KUBE_VERSION = "v1.35.2"
"""Not the default of Helm or of the command."""


def component(**spec: Any) -> dict[str, Any]:
    head = {"apiVersion": COMPONENT.api_version, "kind": "Component", "metadata": {"name": "app", "namespace": "shop"}}
    return {**head, "spec": {"sourceRef": {"blueprint": {"name": "app"}}, **spec}}


async def load_component(files: Files, revision: int = 1, seed: bytes = b"seed", **spec: Any) -> OfflineComponent:
    manifest = read_manifest(component(**spec), 1)
    assert isinstance(manifest, Manifest)
    return await load_offline([manifest], files, ClusterFacts(KUBE_VERSION, (), revision, seed, EPOCH))


def write_files(folder: Path, files: Files) -> Path:
    for name, content in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
    return folder
