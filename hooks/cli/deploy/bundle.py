"""Makes the Blueprint, its Secret and the Component for packed files. No I/O."""

from __future__ import annotations

import json
import re
from base64 import b64encode
from collections.abc import Collection, Mapping, Sequence
from math import ceil
from typing import NamedTuple

from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.names import API_VERSION, PREFIX
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_text
from hooks.component.sources import secret_files
from hooks.component.sources.blueprints import files_of
from hooks.component.sources.versions import Version
from hooks.meta.objects import Raw

MIB = 1 << 20
LARGEST = int(1.4 * MIB)
"""Bytes of a Blueprint as JSON. etcd takes 1.5 MiB, and the API server adds some."""
LARGEST_SECRET = MIB - 1024
"""Bytes of the value in the Secret."""
MARK = f"{PREFIX}from-folder"
"""Label of a Blueprint that this command may replace, also after its Component is gone."""
OWN_FIELDS = ("sourceRef", "digest", "path", "values", "skipTemplates")
"""The part of a Component's spec that each run replaces or removes. The rest belongs to the user."""
_NO_TEXT = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")
"""What a YAML file cannot hold as it is."""


class Source(NamedTuple):
    kind: str
    """For people, such as `a chart`."""
    files: Mapping[str, bytes]
    notes: Sequence[str] = ()
    path: str = ""
    literal: bool = False
    """The files are no templates."""


class Bundle(NamedTuple):
    name: str
    blueprint: Raw
    component: Raw
    """The specs of the two objects."""
    summary: str
    secret_files: Mapping[str, bytes]
    """The files that are in the Secret instead of the Blueprint."""

    def secret(self, namespace: str | None) -> Raw | None:
        if not self.secret_files:
            return None
        meta = {"name": secret_files.secret_name(self.name)} | ({"namespace": namespace} if namespace else {})
        data = {secret_files.KEY: b64encode(secret_files.encode(self.secret_files)[0]).decode()}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": meta, "type": secret_files.TYPE, "data": data}

    def objects(self, namespace: str | None) -> list[Raw]:
        meta = {"name": self.name} | ({"namespace": namespace} if namespace else {})
        return [
            _object("Blueprint", meta | {"labels": {MARK: "true"}}, self.blueprint),
            _object("Component", meta, self.component),
        ]


def bundle(
    name: str, source: Source, values: Raw, more: Raw | None = None, secret_paths: Collection[str] = ()
) -> Bundle:
    """The Component names the digest of its files. So no files ever meet the values of another run.

    `more` has further fields of its spec. The files in `secret_paths` go into the Secret. Raises `BadInput`.
    """
    if values and source.literal:
        raise BadInput(f"values have no effect on {source.kind}: add --templates, or leave the values out")
    content = _content(source.files)
    if isinstance(fault := files_of(content), str):
        raise BadInput(fault)
    hidden = {path: source.files[path] for path in secret_paths}
    if hidden:
        content = _without_secret_files(source.files, hidden)
    blueprint = content.model_dump(exclude_none=True)
    texts = (content.files or {}) | (content.binaryFiles or {})
    sizes = {path: _stored(path, text) for path, text in texts.items()}
    if (size := sum(sizes.values())) > LARGEST:
        largest = sorted(sizes, key=lambda path: -sizes[path])[:3]
        named = ", ".join(f"{path} ({sizes[path] >> 10} KiB)" for path in largest)
        raise BadInput(too_large(f"{ceil(size / MIB * 100) / 100} MiB as JSON", named))
    component = {
        "sourceRef": {"blueprint": {"name": name}},
        "digest": Version.of("", name, content).digest,
        "path": source.path,
        "skipTemplates": source.literal,
        **(more or {}),
        "values": values,
    }
    count = len(source.files)
    summary = f"{source.kind}, {count} file{'s' * (count > 1)}, {ceil(size / 1024)} KiB"
    return Bundle(name, blueprint, {field: value for field, value in component.items() if value}, summary, hidden)


def too_large(size: str, named: str) -> str:
    return (
        f"the files have {size}, and a Blueprint holds {LARGEST / MIB:.1f} MiB. Leave out what is not needed with "
        f".helmignore or .component-ignore; look at {named}. Or write a Component with another spec.sourceRef: "
        "httpRepository for a .tgz on a web server, or fluxHelmChart, fluxGitRepository or fluxOciRepository"
    )


def _content(files: Mapping[str, bytes]) -> BlueprintSpec:
    texts = {path: text for path in sorted(files) if not _NO_TEXT.search(text := as_text(files[path]))}
    others = {path: b64encode(files[path]).decode() for path in sorted(files) if path not in texts}
    return BlueprintSpec(files=texts or None, binaryFiles=others or None)


def _without_secret_files(files: Mapping[str, bytes], hidden: Mapping[str, bytes]) -> BlueprintSpec:
    value, digest = secret_files.encode(hidden)
    if len(value) > LARGEST_SECRET:
        largest = max(hidden, key=lambda path: len(hidden[path]))
        raise BadInput(
            f"the files with secrets have {ceil(len(value) / 1024)} KiB in base64, and a Secret holds 1 MiB: "
            f"move the secrets of {largest} into a file of their own, or encrypt them with SOPS"
        )
    public = {path: content for path, content in files.items() if path not in hidden}
    return _content(public | {secret_files.GUARD: b""}).model_copy(update={"secretFilesDigest": digest})


def _stored(path: str, text: str) -> int:
    """Go escapes the characters of HTML, and managedFields repeat the path."""
    return len(json.dumps([path, f"f:{path}", text])) + 5 * sum(map(text.count, "<>&"))


def _object(kind: str, meta: Raw, spec: Raw) -> Raw:
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": meta, "spec": spec}
