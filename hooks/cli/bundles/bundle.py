"""Builds the Blueprint, its Secret and the Component for packed files. No I/O."""

import json
import re
import zlib
from base64 import b64encode
from collections.abc import Collection, Mapping, Sequence
from math import ceil
from typing import NamedTuple

from hooks.cli.bundles.variables import find_files_with_variables
from hooks.cli.components.deployed import GIT_REPOSITORY, MANAGED_LABEL
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.assignments import KeyPath, join_paths
from hooks.component.archive import to_tar
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.names import INTEGER_VALUES
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_text
from hooks.component.sources import blueprint_archive, secret_files
from hooks.component.sources.blueprint_versions import BlueprintVersionId
from hooks.component.sources.blueprints import decode_files

MIB = 1 << 20
MAX_BLUEPRINT_BYTES = int(1.4 * MIB)
"""Bytes of a Blueprint as JSON. etcd takes 1.5 MiB, and the API server adds some."""
MAX_SECRET_BYTES = MIB - 1024
"""Bytes of the value in the Secret."""
MANAGED_FIELDS = ("sourceRef", "digest", "path", "values", "skipTemplates")
"""The part of a Component's spec that each run replaces or removes. The rest belongs to the user."""
_NON_TEXT_CHARS = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
"""Characters that a YAML file cannot contain unescaped."""


class PackedFiles(NamedTuple):
    kind: str
    """A description for messages, such as `a chart`."""
    files: Mapping[str, bytes]
    notes: Sequence[str] = ()
    path: str = ""
    literal: bool = False
    """Whether the files are used as they are, and not as templates."""
    objects: Sequence[Raw] = ()
    """The objects in such files."""


class Bundle(NamedTuple):
    name: str
    blueprint: Raw
    component: Raw
    """The specs of the two objects."""
    summary: str
    files: Mapping[str, bytes]
    """All files, wherever they are stored."""
    secret_files: Mapping[str, bytes]
    """The files that are in the Secret instead of the Blueprint."""
    git: Raw | None = None
    """The spec of a GitRepository, which replaces the Blueprint."""
    integer_keys: Sequence[KeyPath] = ()
    """The values that are integers for the templates. The spec cannot tell them from floats."""

    @property
    def source_kind(self) -> ApiResource:
        return GIT_REPOSITORY if self.git else BLUEPRINT

    def secret(self, namespace: str | None) -> Raw | None:
        if not self.secret_files:
            return None
        meta = {"name": secret_files.secret_name(self.name)} | ({"namespace": namespace} if namespace else {})
        data = {secret_files.DATA_KEY: b64encode(secret_files.encode(self.secret_files)[0]).decode()}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": meta, "type": secret_files.SECRET_TYPE, "data": data}

    def objects(self, namespace: str | None) -> list[Raw]:
        meta: Raw = {"name": self.name} | ({"namespace": namespace} if namespace else {})
        source = _build_object(self.source_kind, meta | {"labels": {MANAGED_LABEL: "true"}}, self.git or self.blueprint)
        if self.integer_keys:
            meta = meta | {"annotations": {INTEGER_VALUES: join_paths(self.integer_keys)}}
        return [source, _build_object(COMPONENT, meta, self.component)]


def build_bundle(
    name: str, source: PackedFiles, values: Raw, extra_spec: Raw | None = None, secret_paths: Collection[str] = ()
) -> Bundle:
    """Builds the objects, with the files in `secret_paths` in the Secret. Raises `BadInput`.

    The Component pins the digest of its files, so they are never rendered with the values of another run.
    """
    if values and source.literal:
        advice = "add --templates, or remove the values"
        if find_files_with_variables(source.files):
            advice = "set ${NAME} with --substitute NAME=VALUE instead. For {{ }}, add --templates"
        raise BadInput(f"values have no effect on {source.kind}: {advice}")
    content = _build_blueprint_spec(source.files)
    if isinstance(error := decode_files(content), str):
        raise BadInput(error)
    in_secret = {path: source.files[path] for path in secret_paths}
    public = {path: data for path, data in source.files.items() if path not in in_secret}
    if in_secret:
        content = _with_secret_files(_build_blueprint_spec(public), in_secret)
    if _stored_size(content) > MAX_BLUEPRINT_BYTES:  # files that fit stay readable with kubectl
        content = _with_secret_files(_compress(public), in_secret)
    blueprint = content.model_dump(exclude_none=True)
    component = {
        "sourceRef": {"blueprint": {"name": name}},
        "digest": BlueprintVersionId.of("", name, content).digest,
        "path": source.path,
        "skipTemplates": source.literal,
        **(extra_spec or {}),
        "values": values,
    }
    count = len(source.files)
    summary = f"{source.kind}, {count} file{'s' * (count > 1)}, {ceil(_stored_size(content) / 1024)} KiB"
    spec = {field: value for field, value in component.items() if value}
    return Bundle(name, blueprint, spec, summary + " compressed" * bool(content.archive), source.files, in_secret)


def too_large_message(size: str, largest_files: str) -> str:
    return (
        f"the files take {size}, but the limit of a Blueprint is {MAX_BLUEPRINT_BYTES / MIB:.1f} MiB compressed and "
        f"{blueprint_archive.MAX_UNPACKED_BYTES >> 20} MiB unpacked. Exclude unneeded "
        f"files with .helmignore or .component-ignore, starting with {largest_files}. Alternatively, write a Component "
        "with another spec.sourceRef: httpRepository for a .tgz on a web server, or "
        "fluxHelmChart, fluxGitRepository or fluxOciRepository"
    )


def _build_blueprint_spec(files: Mapping[str, bytes]) -> BlueprintSpec:
    texts = {path: text for path in sorted(files) if not _NON_TEXT_CHARS.search(text := as_text(files[path]))}
    binaries = {path: b64encode(files[path]).decode() for path in sorted(files) if path not in texts}
    return BlueprintSpec(files=texts or None, binaryFiles=binaries or None)


def _compress(files: Mapping[str, bytes]) -> BlueprintSpec:
    """Returns a spec with the files in an archive. Raises `BadInput` if they are still too large."""
    tar = to_tar(sorted(files.items()))  # so that equal files have equal digests
    size, unit = len(tar), "unpacked"
    if size <= blueprint_archive.MAX_UNPACKED_BYTES:
        spec = blueprint_archive.to_spec(tar)
        size, unit = _stored_size(spec), "compressed, in base64"
        if size <= MAX_BLUEPRINT_BYTES:
            return spec
    sizes = {path: len(data if unit == "unpacked" else zlib.compress(data, 1)) for path, data in files.items()}
    largest = ", ".join(f"{path} ({sizes[path] >> 10} KiB)" for path in sorted(sizes, key=lambda key: -sizes[key])[:3])
    raise BadInput(too_large_message(f"{ceil(size / MIB * 100) / 100} MiB {unit}", largest))


def _with_secret_files(spec: BlueprintSpec, in_secret: Mapping[str, bytes]) -> BlueprintSpec:
    if not in_secret:
        return spec
    value, digest = secret_files.encode(in_secret)
    if len(value) > MAX_SECRET_BYTES:
        largest = max(in_secret, key=lambda path: len(in_secret[path]))
        raise BadInput(
            f"the files with secrets take {ceil(len(value) / 1024)} KiB in base64, but the limit of a Secret is 1 MiB: "
            f"move the secrets of {largest} into a separate file, or encrypt them with SOPS"
        )
    texts = dict(sorted({**(spec.files or {}), secret_files.GUARD_PATH: ""}.items()))
    return spec.model_copy(update={"files": texts, "secretFilesDigest": digest})


def _stored_size(spec: BlueprintSpec) -> int:
    """Estimates the size in etcd, where Go escapes HTML characters and managedFields repeat each path."""
    texts = (spec.files or {}) | (spec.binaryFiles or {})
    sizes = (
        len(json.dumps([path, f"f:{path}", text])) + 5 * sum(map(text.count, "<>&")) for path, text in texts.items()
    )
    return sum(sizes) + len(spec.archive or "")


def _build_object(resource: ApiResource, meta: Raw, spec: Raw) -> Raw:
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": meta, "spec": spec}
