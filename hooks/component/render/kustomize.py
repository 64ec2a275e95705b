"""Runs `kubectl kustomize` on files in memory."""

from __future__ import annotations

import json
import os
import posixpath
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hooks.component.render.documents import read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_text, below
from hooks.component.render.kustomize_paths import NAMES, check_paths, kustomization_in
from hooks.component.render.sandbox import kubectl
from hooks.component.render.selection import manifests

_OFFLINE = {"PATH": "", "HTTP_PROXY": "127.0.0.1:1", "HTTPS_PROXY": "127.0.0.1:1", "KUBERC": "off", "GOMAXPROCS": "2"}
"""Without git, and with a proxy that does not exist: another barrier if the kernel has no Landlock."""


def build(tree: Mapping[str, bytes], folder: str) -> list[dict[str, Any]]:
    """Returns the objects of the kustomization in a folder. Without one, all its manifests are read directly."""
    file = kustomization_in(tree, folder)
    if file is None:
        paths = [posixpath.join(folder, name) for name in manifests(below(tree, folder))]
        return read_objects({path: as_text(tree[path]) for path in paths})
    check_paths(tree, file)
    return _run(tree, folder, file)


def with_kustomization(tree: dict[str, bytes], folder: str) -> dict[str, bytes]:
    """Adds a kustomization of all manifests to a folder that has none, so that it can be a base."""
    if kustomization_in(tree, folder):
        return tree
    resources = manifests(below(tree, folder))
    return tree | {posixpath.join(folder, NAMES[0]): _yaml({"resources": resources})}


def patched(objects: list[dict[str, Any]], changes: dict[str, Any]) -> list[dict[str, Any]]:
    """Applies `patches` and `images` of `spec.postBuild`."""
    if not changes or not objects:
        return objects
    tree = {
        "objects.yaml": b"".join(b"---\n" + _yaml(item) for item in objects),
        NAMES[0]: _yaml({"resources": ["objects.yaml"], "sortOptions": {"order": "fifo"}, **changes}),
    }
    return _run(tree, "", "spec.postBuild")


def _yaml(value: Any) -> bytes:
    """Writes JSON that is also YAML, which knows no surrogate pairs and forbids some characters."""
    text = json.dumps(value, ensure_ascii=False) + "\n"
    return re.sub("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", lambda found: f"\\u{ord(found[0]):04x}", text).encode()


def _run(tree: Mapping[str, bytes], folder: str, origin: str) -> list[dict[str, Any]]:
    with TemporaryDirectory() as scratch:
        for name, content in tree.items():
            path = Path(scratch, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        command = [kubectl(), "kustomize", str(Path(scratch, folder))]
        done = subprocess.run(command, input=b"", env=_OFFLINE, capture_output=True, check=False)  # noqa: S603 - no shell
    if done.returncode != 0:
        raise BadInput(f"{origin}: {_cause(done.stderr.decode(errors='replace'), scratch) or 'kustomize was stopped'}")
    return read_objects({f"the output of {origin}": as_text(done.stdout)})


def _cause(errors: str, scratch: str) -> str:
    """Returns kustomize's error without warnings, the temporary folder, and objects, which may be Secrets."""
    if "out of memory" in errors or "cannot allocate memory" in errors:
        return "kustomize needs more memory than it may use"
    text = " ".join(line.strip() for line in errors.splitlines() if not line.startswith("# Warning"))
    text = text.replace(os.path.realpath(scratch), scratch).replace(f"{scratch}/", "").replace(scratch, ".")
    return re.sub(r"(?:map\[|\{\").*[\]}]|\b(?:data|stringData):.*", "…", text.removeprefix("error: "))
