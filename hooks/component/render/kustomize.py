"""Runs kustomize on files in memory.

Kustomize's time is quadratic, so `spec.postBuild` runs in batches unless a patch renames an object.
"""

import json
import os
import posixpath
import re
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kustomize_program import kustomize_command, read_error
from hooks.component.render.documents import find_objects, read_map, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import KUSTOMIZATION_FILES, YAML_SUFFIXES, files_below
from hooks.component.render.job import IN_KUSTOMIZE, TRACE_FILE
from hooks.component.render.kustomize_paths import FileCollector, LoadFiles, UsedFiles, check_patches, kustomization_in
from hooks.component.render.manifest_files import find_resources
from hooks.component.render.object_limit import check_resources
from hooks.component.render.sops import Keyring
from hooks.component.render.sops.flux import decrypt_objects, decrypt_sources
from hooks.component.render.text_warnings import manifest_name

_YAML_ERROR = re.compile(r"MalformedYAMLError: yaml: line (?P<line>\d+): (?P<text>.*?) in File: (?P<file>[^']+)")
_BASE_IN_ERROR = re.compile(r"recursed accumulation of path '([^']+)'")
_NULL_PROXY = "127.0.0.1:1"
_OFFLINE_ENV = {"PATH": "", "HTTP_PROXY": _NULL_PROXY, "HTTPS_PROXY": _NULL_PROXY, "KUBERC": "off", "GOMAXPROCS": "2"}
"""Without git, and with a proxy that does not exist: another barrier if the kernel has no Landlock."""
BUILD_FIELDS = ("components", "targetNamespace")
"""The fields of `spec.postBuild` that need the files of a folder."""
BATCH_SIZE = 400
"""Names of objects for one run with patches. Kustomize compares each object with all others."""


class Builder(NamedTuple):
    """Builds folders. `load` gets the files outside of a tree, and `used` collects the files that were read."""

    load: LoadFiles
    used: UsedFiles
    trace: bool = False
    is_limited: bool = False
    """It raises `TooManyObjects` instead of running kustomize on more than a Component may have."""

    def build(self, tree: Mapping[str, bytes], folder: str) -> list[Raw]:
        """Returns the objects of a folder. If there is no kustomization in it or below it, kustomize does not run."""
        if kustomization_in(tree, folder) is None:
            paths = [posixpath.join(folder, name) for name in find_resources(files_below(tree, folder))]
            if not all(path in tree for path in paths):
                return self.build(with_kustomization(dict(tree), folder), folder)
            manifests = {path: tree[path] for path in paths}
            self.used.contents.update(manifests)
            objects = read_objects(manifests)
            if any(obj["apiVersion"].startswith("kustomize.config.k8s.io/") for obj in objects):
                raise BadInput(
                    f"a kustomization cannot be applied as an object: rename its file to {KUSTOMIZATION_FILES[0]}, or "
                    "leave it out"
                )
            return objects
        file, collected = self._collect_files(tree, folder)
        _write_trace(self.trace)
        return _build_objects(collected, folder, file)

    def build_as_flux(self, tree: Mapping[str, bytes], folder: str, changes: Raw, keyring: Keyring | None) -> list[Raw]:
        """Returns the objects of a folder as Flux builds it: always with kustomize, and with `changes` in that run."""
        generated, components = kustomization_in(tree, folder) is None, changes.get("components", ())
        if generated and not components and not find_resources(files_below(tree, folder), flux=True):
            return []
        tree = with_kustomization(dict(tree), folder, flux=True)
        file, collected = self._collect_files(tree, folder, components)
        check_patches("spec.postBuild", changes)
        collected[file] = _to_yaml(_add_post_build(read_map(file, collected[file]), changes))
        _write_trace(self.trace)
        origin = f'the folder "{folder or "."}"' if generated else file
        if keyring is None:
            return _build_objects(collected, folder, origin)
        return decrypt_objects(keyring, _build_objects(decrypt_sources(keyring, collected, folder), folder, origin))

    def _collect_files(
        self, tree: Mapping[str, bytes], folder: str, components: Sequence[str] = ()
    ) -> tuple[str, dict[str, bytes]]:
        """Returns the path of the folder's kustomization, and the tree with all files that it needs."""
        file = kustomization_in(tree, folder)
        assert file is not None, "the caller has found or generated it"
        collector = FileCollector(dict(tree), self.load, _run_kustomize, self.used, [], {})
        collector.collect(file)
        collector.collect_added(file, "spec.postBuild.components", components)
        if self.is_limited:
            check_resources(collector.kustomizations, collector.resources)
        return file, collector.tree


def _add_post_build(kustomization: dict[str, Any], changes: dict[str, Any]) -> dict[str, Any]:
    """Adds the changes to a kustomization, as Flux adds those of its Kustomization."""
    lists = patches, images, components = [
        kustomization.get(name) or [] for name in ("patches", "images", "components")
    ]
    if not (all(isinstance(items, list) for items in lists) and all(isinstance(item, dict) for item in images)):
        return kustomization  # kustomize reports the mistake
    # Flux converts a tag that is written as a number, where kustomize alone refuses it.
    images = [{key: str(value) for key, value in image.items() if value is not None} for image in images]
    for change in changes.get("images", ()):
        image = next((image for image in images if image.get("name") == change["name"]), None)
        if image is None:
            images.append(image := {})
        if change.get("newTag") or change.get("digest"):
            image |= {"newTag": "", "digest": ""}
        image |= {key: value for key, value in change.items() if value}
    extended = kustomization | {"patches": [*patches, *changes.get("patches", ())], "images": images}
    extended["components"] = [*components, *changes.get("components", ())]
    if "targetNamespace" in changes:
        extended["namespace"] = changes["targetNamespace"]
    # Flux sets this so that kustomize accepts an empty kustomization. Generated objects get an annotation from it.
    return extended if kustomization.get("resources") else extended | {"buildMetadata": ["originAnnotations"]}


def with_kustomization(tree: dict[str, bytes], folder: str, flux: bool = False) -> dict[str, bytes]:
    """Adds a kustomization of all manifests to a folder that has none, so that it can be a base."""
    if kustomization_in(tree, folder):
        return tree
    # Without the dot, a subfolder with a name such as github.com would be a remote address.
    entries = [f"./{name}" for name in find_resources(files_below(tree, folder), flux)]
    return tree | {posixpath.join(folder, KUSTOMIZATION_FILES[0]): _to_yaml({"resources": entries})}


def apply_post_build(objects: list[dict[str, Any]], changes: dict[str, Any], trace: bool) -> list[dict[str, Any]]:
    """Applies `patches` and `images` of `spec.postBuild`."""
    changes = {name: changes[name] for name in ("patches", "images") if name in changes}
    if not changes or not objects:
        return objects
    check_patches("spec.postBuild", changes)
    _write_trace(trace)
    # Kustomize refuses two objects with one name, such as a Helm hook and an ordinary object, so each gets its own run.
    by_name: dict[tuple[str, ...], list[dict[str, Any]]] = {}
    for obj in objects:
        api_version, kind, namespace, name = _identity(obj)
        by_name.setdefault((api_version, kind, namespace or "default", name), []).append(obj)
    result: list[dict[str, Any]] = []
    for turn in range(max(map(len, by_name.values()))):
        distinct = [same[turn if turn < len(same) else 0] for same in by_name.values()]
        patch = _patch_in_batches if len(distinct) > 2 * BATCH_SIZE else _patch_objects
        result += [obj for obj in patch(distinct, changes) if obj not in result]
    return result


def add_common_metadata(objects: list[dict[str, Any]], common: Mapping[str, Mapping[str, str]]) -> None:
    """Sets labels and annotations. A patch cannot do that: it also merges ports with one number, and drops nulls."""
    for meta in (obj["metadata"] for obj in objects if isinstance(obj.get("metadata"), dict)):
        for part, values in common.items():
            if isinstance(own := meta.get(part) or {}, dict):
                meta[part] = own | dict(values)


def _patch_in_batches(objects: list[dict[str, Any]], changes: dict[str, Any]) -> list[dict[str, Any]]:
    """Falls back to one run if a patch renames an object, because that changes references in all others."""
    targeted = [patch for patch in changes.get("patches", ()) if "target" in patch]
    texts = (patch["patch"] for patch in changes.get("patches", ()) if "target" not in patch)
    # A patch without a target fails where its object is missing. Such patches come last, when no name has changed.
    patch_names = {manifest_name(obj).name for text in texts for obj in find_objects({"": text})[0]}
    other_names = list(dict.fromkeys(name for obj in objects if (name := manifest_name(obj).name) not in patch_names))
    starts = range(0, len(other_names), BATCH_SIZE)
    runs = [(set(other_names[at : at + BATCH_SIZE]), changes | {"patches": targeted}) for at in starts]
    if len(targeted) < len(changes.get("patches", ())):
        runs.append((patch_names, changes))
    order = {_identity(obj): number for number, obj in enumerate(objects)}
    result = []
    for names, run_changes in runs:
        found = _patch_objects([obj for obj in objects if manifest_name(obj).name in names], run_changes)
        if any(_identity(obj) not in order or manifest_name(obj).name not in names for obj in found):
            return _patch_objects(objects, changes)
        result += found
    return sorted(result, key=lambda obj: order[_identity(obj)])


def _identity(item: dict[str, Any]) -> tuple[str, ...]:
    meta = dict_at(item, "metadata")
    return item["apiVersion"], item["kind"], str(meta.get("namespace") or ""), str(meta.get("name"))


def _patch_objects(objects: list[dict[str, Any]], changes: dict[str, Any]) -> list[dict[str, Any]]:
    manifests = b"".join(b"---\n" + _to_yaml(item) for item in objects)
    kustomization = {"resources": ["objects.yaml"], "sortOptions": {"order": "fifo"}, **changes}
    tree = {"objects.yaml": manifests, KUSTOMIZATION_FILES[0]: _to_yaml(kustomization)}
    return _build_objects(tree, "", "spec.postBuild")


def _write_trace(trace: bool) -> None:
    if trace:
        Path(TRACE_FILE).write_text(IN_KUSTOMIZE)


def _to_yaml(value: Any) -> bytes:
    """Writes JSON that is also YAML, which knows no surrogate pairs and forbids some characters."""
    text = json.dumps(value, ensure_ascii=False) + "\n"
    return re.sub("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", lambda found: f"\\u{ord(found[0]):04x}", text).encode()


def _build_objects(tree: Mapping[str, bytes], folder: str, origin: str) -> list[dict[str, Any]]:
    return read_objects({f"the output of {origin}": _run_kustomize(tree, folder, origin)})


def _run_kustomize(tree: Mapping[str, bytes], folder: str, origin: str) -> bytes:
    with TemporaryDirectory() as scratch:
        for name, content in tree.items():
            path = Path(scratch, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        command = [*kustomize_command(), "--load-restrictor=LoadRestrictionsNone", str(Path(scratch, folder))]
        result = subprocess.run(command, input=b"", env=_OFFLINE_ENV, capture_output=True, check=False)  # noqa: S603 - no shell
    if result.returncode != 0:
        errors = result.stderr.decode(errors="replace")
        cause = _clean_error(errors, scratch)
        located = _locate_yaml_error(cause, folder, tree) or _locate_generated_name(cause, tree)
        located = located or _locate_template(errors, tree)
        raise BadInput(located or f"{origin}: {cause or 'kustomize was stopped'}")
    return result.stdout


def _locate_yaml_error(cause: str, folder: str, tree: Mapping[str, bytes]) -> str | None:
    """Returns the file, the line and the error, if a resource is not YAML. kustomize names each base on the way."""
    error = _YAML_ERROR.search(cause)
    if error is None:
        return None
    innermost = [folder, *_BASE_IN_ERROR.findall(cause)][-1]
    path = posixpath.normpath(posixpath.join(innermost, error["file"]))
    if path in tree:  # kustomize counts the lines from the start of the document, and our parser from that of the file
        try:
            read_objects({path: tree[path]})
        except BadInput as fault:
            return str(fault)
    return f"{path}, line {error['line']}: {error['text']}"


def _locate_template(errors: str, tree: Mapping[str, bytes]) -> str | None:
    """Names the file with a template that is not rendered. YAML reads that as a map whose key is a map."""
    for path in sorted(tree) if "invalid map key" in errors else ():
        if path.endswith(YAML_SUFFIXES) and b"{{" in tree[path]:
            try:
                read_objects({path: tree[path]})
            except BadInput as fault:
                return f"{fault}. If the file is a template, set spec.skipTemplates to false"
    return None


def _locate_generated_name(cause: str, tree: Mapping[str, bytes]) -> str | None:
    """Names the object that has `generateName` in place of a name, which kustomize reports as a missing folder."""
    for path in sorted(tree) if "missing metadata.name" in cause else ():
        for obj in find_objects({path: tree[path]})[0] if b"generateName" in tree[path] else ():
            if (prefix := dig(obj, "metadata", "generateName")) and not dig(obj, "metadata", "name"):
                step = "write only metadata.name, because the name must be the same in every reconciliation"
                return f"{path}: {obj['kind']} {prefix} has metadata.generateName: {step}"
    return None


def _clean_error(errors: str, scratch: str) -> str:
    """Returns kustomize's error without warnings, the temporary folder, and objects, which may be Secrets."""
    if "out of memory" in errors or "cannot allocate memory" in errors:
        return "kustomize exceeded its memory limit"
    text = read_error(errors)
    text = text.replace(os.path.realpath(scratch), scratch).replace(f"{scratch}/", "").replace(scratch, ".")
    return re.sub(r"(?:map\[|\{\").*[\]}]|\b(?:data|stringData):.*", "…", text)
