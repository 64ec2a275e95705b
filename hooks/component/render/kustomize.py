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

from hooks.component.render.documents import read, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import below
from hooks.component.render.job import IN_KUSTOMIZE, TRACE_FILE
from hooks.component.render.kustomize_paths import NAMES, Collector, Load, kustomization_in
from hooks.component.render.sandbox import kubectl
from hooks.component.render.selection import manifests

_OFFLINE = {"PATH": "", "HTTP_PROXY": "127.0.0.1:1", "HTTPS_PROXY": "127.0.0.1:1", "KUBERC": "off", "GOMAXPROCS": "2"}
"""Without git, and with a proxy that does not exist: another barrier if the kernel has no Landlock."""
BATCH = 400
"""Names of objects for one run with patches. Kustomize compares each object with all others."""


def build(tree: Mapping[str, bytes], folder: str, load: Load, trace: bool) -> list[dict[str, Any]]:
    """Returns the objects of the kustomization in a folder. Without one, all its manifests are read directly."""
    file = kustomization_in(tree, folder)
    if file is None:
        paths = [posixpath.join(folder, name) for name in manifests(below(tree, folder))]
        objects = read_objects({path: tree[path] for path in paths})
        if any(one["apiVersion"].startswith("kustomize.config.k8s.io/") for one in objects):
            raise BadInput(f"a kustomization is not applied as an object: call its file {NAMES[0]}, or leave it out")
        return objects
    collector = Collector(dict(tree), load, _run)
    collector.collect(file)
    _mark(trace)
    return _objects(collector.tree, folder, file)


def with_kustomization(tree: dict[str, bytes], folder: str) -> dict[str, bytes]:
    """Adds a kustomization of all manifests to a folder that has none, so that it can be a base."""
    if kustomization_in(tree, folder):
        return tree
    resources = manifests(below(tree, folder))
    return tree | {posixpath.join(folder, NAMES[0]): _yaml({"resources": resources})}


def patched(objects: list[dict[str, Any]], changes: dict[str, Any], trace: bool) -> list[dict[str, Any]]:
    """Applies `patches` and `images` of `spec.postBuild`."""
    if not changes or not objects:
        return objects
    _mark(trace)
    result = _in_batches(objects, changes) if len(objects) > 2 * BATCH else None
    return _changed(objects, changes) if result is None else result


def _in_batches(objects: list[dict[str, Any]], changes: dict[str, Any]) -> list[dict[str, Any]] | None:
    """Returns None if a patch renames an object, because kustomize then changes the references in all others."""
    targeted = [one for one in changes.get("patches", ()) if "target" in one]
    texts = (one["patch"] for one in changes.get("patches", ()) if "target" not in one)
    # A patch without a target fails where its object is missing. Such patches come last, when no name has changed.
    named = {_name(one) for text in texts for one in read({"": text})[0]}
    others = list(dict.fromkeys(name for one in objects if (name := _name(one)) not in named))
    runs = [(set(others[at : at + BATCH]), changes | {"patches": targeted}) for at in range(0, len(others), BATCH)]
    if len(targeted) < len(changes.get("patches", ())):
        runs.append((named, changes))
    order = {_identity(one): number for number, one in enumerate(objects)}
    result = []
    for names, wanted in runs:
        found = _changed([one for one in objects if _name(one) in names], wanted)
        if any(_identity(one) not in order or _name(one) not in names for one in found):
            return None
        result += found
    return sorted(result, key=lambda one: order[_identity(one)])


def _name(item: dict[str, Any]) -> str:
    return _identity(item)[-1]


def _identity(item: dict[str, Any]) -> tuple[str, ...]:
    meta = found if isinstance(found := item.get("metadata"), dict) else {}
    return item["apiVersion"], item["kind"], str(meta.get("namespace") or ""), str(meta.get("name"))


def _changed(objects: list[dict[str, Any]], changes: dict[str, Any]) -> list[dict[str, Any]]:
    tree = {
        "objects.yaml": b"".join(b"---\n" + _yaml(item) for item in objects),
        NAMES[0]: _yaml({"resources": ["objects.yaml"], "sortOptions": {"order": "fifo"}, **changes}),
    }
    return _objects(tree, "", "spec.postBuild")


def _mark(trace: bool) -> None:
    if trace:
        Path(TRACE_FILE).write_text(IN_KUSTOMIZE)


def _yaml(value: Any) -> bytes:
    """Writes JSON that is also YAML, which knows no surrogate pairs and forbids some characters."""
    text = json.dumps(value, ensure_ascii=False) + "\n"
    return re.sub("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", lambda found: f"\\u{ord(found[0]):04x}", text).encode()


def _objects(tree: Mapping[str, bytes], folder: str, origin: str) -> list[dict[str, Any]]:
    return read_objects({f"the output of {origin}": _run(tree, folder, origin)})


def _run(tree: Mapping[str, bytes], folder: str, origin: str) -> bytes:
    with TemporaryDirectory() as scratch:
        for name, content in tree.items():
            path = Path(scratch, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        command = [kubectl(), "kustomize", "--load-restrictor=LoadRestrictionsNone", str(Path(scratch, folder))]
        done = subprocess.run(command, input=b"", env=_OFFLINE, capture_output=True, check=False)  # noqa: S603 - no shell
    if done.returncode != 0:
        raise BadInput(f"{origin}: {_cause(done.stderr.decode(errors='replace'), scratch) or 'kustomize was stopped'}")
    return done.stdout


def _cause(errors: str, scratch: str) -> str:
    """Returns kustomize's error without warnings, the temporary folder, and objects, which may be Secrets."""
    if "out of memory" in errors or "cannot allocate memory" in errors:
        return "kustomize needs more memory than it may use"
    text = " ".join(line.strip() for line in errors.splitlines() if not line.startswith("# Warning"))
    text = text.replace(os.path.realpath(scratch), scratch).replace(f"{scratch}/", "").replace(scratch, ".")
    return re.sub(r"(?:map\[|\{\").*[\]}]|\b(?:data|stringData):.*", "…", text.removeprefix("error: "))
