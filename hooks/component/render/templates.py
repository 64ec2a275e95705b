"""Renders the files of a folder that is no chart as Go templates, as its `.component-config.yaml` says."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from hooks.component.render.documents import is_blank, read, read_map
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes, as_text, below, contains, not_ignored, resolved
from hooks.component.render.helm.dialect import Dialect
from hooks.component.render.helm.engine import BadTemplate, Engine
from hooks.component.render.helm.rewrite import DELIMITERS
from hooks.component.render.job import Job, Reads
from hooks.component.render.kustomize import with_kustomization
from hooks.component.render.kustomize_paths import NAMES
from hooks.component.render.selection import ENDINGS, is_hidden, may_be_manifest
from hooks.reading.documents import merged
from hooks.reading.text import as_utf8, decoded

CONFIG = ".component-config.yaml"
IGNORE = ".component-ignore"
LARGEST = 5 * 2**20
"""The engine refuses larger files, so plain ones cannot be included."""

_SETTINGS = {
    "templateSuffix": str,
    "leftTemplateDelimiter": str,
    "rightTemplateDelimiter": str,
    "includedFiles": list,
    "includedKustomizations": list,
    "values": dict,
}
_FOR_OTHERS = re.compile(r"\.(md|markdown|rst|adoc)\Z|(\A|/)README(\.txt)?\Z", re.IGNORECASE)
_WORDS = {str: "a text", list: "a list of paths", dict: "an object"}


class Templates(NamedTuple):
    """`load` asks the hooks for files outside `spec.path`, and returns them by their path in the source."""

    job: Job
    reads: Reads
    engine: Engine
    load: Callable[..., Mapping[str, bytes]]
    outputs: dict[str, str]
    """Collects what the templates of manifests rendered."""
    folders: list[str]
    """Collects the folders that were rendered."""

    def as_they_are(self, paths: Iterable[str]) -> Mapping[str, bytes]:
        """Loads files outside the rendered folders. Nothing says that they are meant as templates."""
        outside = [path for path in paths if not any(contains(folder, path) for folder in self.folders)]
        return self.load("named", *outside) if outside else {}

    def switched_off(self) -> bool:
        """Says whether a template chose to render no object, or to list none in a kustomization."""
        return any(
            posixpath.basename(path) in NAMES or not read({path: text})[0] for path, text in self.outputs.items()
        )

    def render(
        self, folder: str, files: Mapping[str, bytes], values: dict[str, Any], parents: tuple[str, ...] = ()
    ) -> dict[str, bytes]:
        """Returns the rendered files of a folder and of the kustomizations that it includes."""
        self.folders.append(folder)
        own, where = below(files, folder), posixpath.join(folder, CONFIG)
        config = _read_config(where, own.get(CONFIG, b""))
        readable = dict(own)
        tree: dict[str, bytes] = {}
        for path in config.get("includedFiles", ()):
            _, found = self._included(folder, path, f'{where}: "{path}" in includedFiles', ())
            readable |= {posixpath.relpath(f"/{name}", f"/{folder}"): content for name, content in found.items()}
        for path in config.get("includedKustomizations", ()):
            inside = (*parents, folder)
            other, found = self._included(folder, path, f'{where}: "{path}" in includedKustomizations', inside)
            # Where one folder lies in the other, each file follows the settings of the inner one.
            inner = [parent for parent in inside if contains(other, parent)]
            found = {name: found[name] for name in found if not any(contains(parent, name) for parent in inner)}
            if contains(folder, other):
                own = {name: own[name] for name in own if not contains(other, posixpath.join(folder, name))}
            tree |= with_kustomization(self.render(other, found, values, inside), other)
        used = {
            name: own[name] for name in not_ignored(own, IGNORE) if posixpath.basename(name) not in (CONFIG, IGNORE)
        }
        rendered = self._rendered(folder, used, readable, config, merged(config.get("values", {}), values))
        return tree | {posixpath.join(folder, name): content for name, content in rendered.items()}

    def _included(self, folder: str, path: Any, what: str, parents: tuple[str, ...]) -> tuple[str, Mapping[str, bytes]]:
        target = resolved(folder, str(path))
        if target is None:
            raise BadInput(f"{what} leads out of the source: name a path inside it")
        if target in parents:
            raise BadInput(f'{what} overlaps with "{target or "."}", which includes it: remove this cycle')
        found = self.load("files", target)
        if not found:
            raise BadInput(f"{what} does not exist in the source")
        return target, found

    def _rendered(
        self,
        folder: str,
        files: dict[str, bytes],
        readable: Mapping[str, bytes],
        config: dict[str, Any],
        values: dict[str, Any],
    ) -> dict[str, bytes]:
        """Returns the files as templates make them. Files for readers and other tools count only if they work."""
        suffix = config.get("templateSuffix", "")
        left = config.get("leftTemplateDelimiter", DELIMITERS[0]).encode()
        sources = {
            name: _readable(name.removesuffix(suffix), files[name], left) for name in files if name.endswith(suffix)
        }
        texts = {name: content for name, content in sources.items() if b"\0" not in content}
        try:
            try:
                files = files | self._expand(folder, {} if self.job.skip_templates else texts, readable, config, values)
            except BadInput:
                needed = _without_bystanders(texts, left)
                if len(needed) == len(texts):
                    raise
                files = files | self._expand(folder, needed, readable, config, values)
        except BadTemplate as fault:
            advice = f"set spec.skipTemplates to true, or leave the file out with {posixpath.join(folder, IGNORE)}"
            raise BadInput(f"{fault}. If this is not meant as a template, {advice}") from None
        return {name.removesuffix(suffix): content for name, content in files.items()}

    def _expand(
        self,
        folder: str,
        files: Mapping[str, bytes],
        readable: Mapping[str, bytes],
        config: dict[str, Any],
        values: dict[str, Any],
    ) -> dict[str, bytes]:
        """Renders the files with actions, as the partials of a chart. Plain files need no engine."""
        suffix = config.get("templateSuffix", "")
        left = config.get("leftTemplateDelimiter", DELIMITERS[0])
        names = [name for name in files if len(files[name]) <= LARGEST or left.encode() in files[name]]
        active = {number: name for number, name in enumerate(names) if left.encode() in files[name]}
        if active:
            right = config.get("rightTemplateDelimiter", DELIMITERS[1])
            dialect = Dialect(self.job, self.reads, readable, (left, right))
            chart, origins = (
                {"Chart.yaml": "{apiVersion: v2, name: folder, version: 1.0.0}", "templates/_names": ""},
                {},
            )
            for number, name in enumerate(names):
                partial, quoted = f"templates/_{number}", json.dumps(name, ensure_ascii=False)
                origins[partial] = posixpath.join(folder, name)
                path = posixpath.relpath(f"/{origins[partial]}", f"/{self.job.folder}")  # stays if the folder moves
                chart[partial] = dialect.rewrite(path, as_text(files[name]), origins[partial])
                chart["templates/_names"] += f'{{{{define {quoted}}}}}{{{{template "folder/{partial}" .}}}}{{{{end}}}}'
                if number in active:
                    chart[f"templates/{number}"] = f'{{{{template "folder/{partial}" .Values.AsMap}}}}'
            packed = {path: as_bytes(text) for path, text in chart.items()}
            texts = self.engine.render(packed, values, {}, dialect, origins.get)
            for number, name in active.items():
                if _decides(name.removesuffix(suffix), as_text(files[name]), left):
                    self.outputs[posixpath.join(folder, name.removesuffix(suffix))] = texts[f"templates/{number}"]
            return {name: as_bytes(texts[f"templates/{number}"]) for number, name in active.items()}
        return {}


def _readable(name: str, content: bytes, left: bytes) -> bytes:
    """Converts a manifest with actions from UTF-16. Other files stay as they are, since a ConfigMap may get them."""
    converted = as_utf8(content)
    if converted is content or left not in converted:
        return content
    return converted if name.endswith((*NAMES, ".tpl")) or may_be_manifest(name, decoded(content)) else content


def _without_bystanders(files: Mapping[str, bytes], left: bytes) -> dict[str, bytes]:
    """Leaves out documents and the settings of other tools, unless a template or a kustomization mentions them."""

    def foreign(name: str) -> bool:
        settings = (
            is_hidden(name) and name.lower().endswith(ENDINGS) and not may_be_manifest(name, as_text(files[name]))
        )
        helper = re.search(rb"%b-?\s*define\b" % re.escape(left), files[name])
        return left in files[name] and (bool(_FOR_OTHERS.search(name)) or (settings and not helper))

    others = set(filter(foreign, files))
    users = (name for name in files if name not in others and (left in files[name] or name.endswith(NAMES)))
    mentions = b"\n".join(files[name] for name in users)
    return {
        name: content
        for name, content in files.items()
        if name not in others or as_bytes(posixpath.basename(name)) in mentions
    }


def _decides(name: str, template: str, left: str) -> bool:
    """Says whether a template can decide that there is an object. A helper only defines templates for others."""
    helper = re.search(rf"{re.escape(left)}-?\s*define\b", template) and not re.search(r"\bkind\b", template)
    text = re.sub(r"\{\{.*?\}\}", "", template)
    return (may_be_manifest(name, text) or name in NAMES) and not helper and not is_blank(template)


def _read_config(where: str, content: bytes) -> dict[str, Any]:
    config = {name: value for name, value in read_map(where, content).items() if value}
    for name, value in config.items():
        if name not in _SETTINGS:
            raise BadInput(f'{where}: the field "{name}" is unknown; the fields are {", ".join(_SETTINGS)}')
        if not isinstance(value, _SETTINGS[name]):
            raise BadInput(f"{where}: {name} must be {_WORDS[_SETTINGS[name]]}")
    return config
