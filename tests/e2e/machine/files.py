"""The volumes of a Pod as folders, which change atomically while the Pod runs, as with a kubelet.

A missing ConfigMap or Secret delays the start of the Pod.
"""

from __future__ import annotations

import base64
import shutil
from pathlib import Path

from hooks.common.http import AsyncClient
from tests.support.types import Object

PATHS = {"configMap": "configmaps", "secret": "secrets"}


class MissingSource(Exception):
    """The message names the missing ConfigMap, Secret or key."""


async def contents(kube: AsyncClient, namespace: str, volume: Object) -> dict[str, bytes] | None:
    """Returns the bytes of each file, or None for an empty folder. Raises MissingSource."""
    if "projected" in volume:
        files: dict[str, bytes] = {}
        for source in volume["projected"]["sources"]:
            for kind in PATHS:
                if kind in source:
                    files |= await _read_source(kube, namespace, kind, source[kind]["name"], source[kind])
        return files
    for kind, name in (("configMap", "name"), ("secret", "secretName")):
        if kind in volume:
            return await _read_source(kube, namespace, kind, volume[kind][name], volume[kind])
    return None


async def _read_source(kube: AsyncClient, namespace: str, kind: str, name: str, source: Object) -> dict[str, bytes]:
    response = await kube.get(f"/api/v1/namespaces/{namespace}/{PATHS[kind]}/{name}")
    if response.status_code == 404:
        if source.get("optional"):
            return {}
        raise MissingSource(f'MountVolume.SetUp failed: {kind.lower()} "{name}" not found')
    found = response.json()
    data = {key: text.encode() for key, text in (found.get("data") or {}).items()}
    if kind == "secret":
        data = {key: base64.b64decode(text) for key, text in data.items()}
    if not source.get("items"):
        return data
    wrong = [item["key"] for item in source["items"] if item["key"] not in data]
    if wrong and not source.get("optional"):
        raise MissingSource(f"references non-existent {kind.lower()} key: {wrong[0]}")
    return {item["path"]: data[item["key"]] for item in source["items"] if item["key"] in data}


def replace_files(folder: Path, files: dict[str, bytes]) -> None:
    """Replaces all files at once by renaming a link to their folder. Does nothing if they are unchanged."""
    data = folder / "..data"
    kept = {file.name: file.read_bytes() for file in data.iterdir()} if data.exists() else None
    if kept == files:
        return
    folder.mkdir(parents=True, exist_ok=True)
    before = data.resolve() if kept is not None else None
    number = int(before.name.removeprefix("..")) + 1 if before else 0
    fresh = folder / f"..{number}"
    fresh.mkdir()
    for name, content in files.items():
        (fresh / name).write_bytes(content)
    (folder / "..new").symlink_to(fresh.name)
    (folder / "..new").replace(data)
    for name in files:
        if not (folder / name).is_symlink():
            (folder / name).symlink_to(Path("..data") / name)
    if before is not None:
        for name in set(kept or ()) - set(files):
            (folder / name).unlink()
        shutil.rmtree(before)
