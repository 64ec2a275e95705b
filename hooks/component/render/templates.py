"""Renders the files of a folder that is no chart as Go templates, as its `.component-config.yaml` says."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from hooks.common.parsing.documents import merge_values
from hooks.common.parsing.text import as_utf8
from hooks.component.render.documents import find_objects, is_blank, read_map
from hooks.component.render.fault import BadInput
from hooks.component.render.files import (
    CONFIG_FILE,
    IGNORE_FILE,
    KUSTOMIZATION_FILES,
    apply_ignore_file,
    as_bytes,
    as_text,
    files_below,
    is_inside,
    resolve_path,
)
from hooks.component.render.foreign_templates import find_foreign_actions
from hooks.component.render.helm.dialect import Dialect
from hooks.component.render.helm.engine import FIRST_TEMPLATE_PATH, BadTemplate, HelmEngine
from hooks.component.render.helm.integers import build_conversion
from hooks.component.render.helm.rewrite import DELIMITERS
from hooks.component.render.job import RenderContext, RenderJob
from hooks.component.render.kustomize import with_kustomization
from hooks.component.render.kustomize_paths import UsedFiles
from hooks.component.render.manifest_files import MANIFEST_SUFFIXES, is_hidden, may_be_manifest
from hooks.component.render.text_markers import Markers
from hooks.component.render.text_warnings import Change, TextWarning

MAX_TEMPLATE_BYTES = 5 * 2**20
"""The engine refuses larger files, so plain ones cannot be included."""

_SETTINGS = {
    "templateSuffix": str,
    "leftTemplateDelimiter": str,
    "rightTemplateDelimiter": str,
    "includedFiles": list,
    "includedKustomizations": list,
    "values": dict,
}
_DOCUMENTATION = re.compile(r"\.(md|markdown|rst|adoc)\Z|(\A|/)README(\.txt)?\Z", re.IGNORECASE)
_TYPE_NAMES = {str: "a text", list: "a list of paths", dict: "an object"}


class _Template(NamedTuple):
    """A file that has been rendered."""

    origin: str
    """Its path in the source."""
    text: str
    is_foreign: bool
    """It seems to have templates for another program."""
    has_usual_delimiters: bool
    missing_line: int | None
    """The first line that has printed a missing value, or 0 if `tpl` has printed it."""


class FolderRenderer(NamedTuple):
    """Renders a folder. `load` asks the server for files outside `spec.path`, and returns them by their source path."""

    job: RenderJob
    context: RenderContext
    engine: HelmEngine
    load: Callable[..., Mapping[str, bytes]]
    outputs: dict[str, str]
    """Collects what the templates of manifests rendered."""
    folders: list[str]
    """Collects the folders that were rendered."""
    templates: dict[str, _Template]
    """Collects the files with actions, by the path of their result."""
    markers: Markers | None = None
    """If set, the result has a marker at each place with damaged text."""

    def load_verbatim(self, paths: Iterable[str]) -> Mapping[str, bytes]:
        """Loads files outside the rendered folders. Nothing says that they are meant as templates."""
        outside = [path for path in paths if not any(is_inside(folder, path) for folder in self.folders)]
        return self.load("named", *outside) if outside else {}

    def is_switched_off(self) -> bool:
        """Says whether a template chose to render no object, or to list none in a kustomization."""
        return any(
            posixpath.basename(path) in KUSTOMIZATION_FILES or not find_objects({path: text})[0]
            for path, text in self.outputs.items()
        )

    def find_suspects(self, used: UsedFiles) -> Iterator[TextWarning]:
        """Yields the files whose text may be damaged. The warnings name no object yet."""
        for path, template in self.templates.items():
            if template.missing_line is not None:
                yield TextWarning(Change.MISSING_VALUE, template.origin, template.missing_line)
            if template.is_foreign and path in used.contents:
                yield TextWarning(Change.FOREIGN_TEMPLATE, template.origin)

    def find_sources(self, used: UsedFiles) -> dict[str, bytes]:
        """Returns the files from which the objects were built, as they are in the source."""
        plain = {path: content for path, content in used.contents.items() if path not in self.templates}
        return plain | {template.origin: as_bytes(template.text) for template in self.templates.values()}

    def find_verbatim(self, used: UsedFiles) -> dict[str, bytes]:
        """Returns those of these files in which `{{` is ordinary text."""
        rendered = {template.origin for template in self.templates.values() if template.has_usual_delimiters}
        return {path: content for path, content in self.find_sources(used).items() if path not in rendered}

    def render(
        self, folder: str, files: Mapping[str, bytes], values: dict[str, Any], parents: tuple[str, ...] = ()
    ) -> dict[str, bytes]:
        """Returns the rendered files of a folder and of the kustomizations that it includes."""
        self.folders.append(folder)
        own_files, config_path = files_below(files, folder), posixpath.join(folder, CONFIG_FILE)
        config = _read_config(config_path, own_files.get(CONFIG_FILE, b""))
        readable = dict(own_files)
        tree: dict[str, bytes] = {}
        for path in config.get("includedFiles", ()):
            _, found = self._load_included(folder, path, f'{config_path}: "{path}" in includedFiles', ())
            readable |= {posixpath.relpath(f"/{name}", f"/{folder}"): content for name, content in found.items()}
        for path in config.get("includedKustomizations", ()):
            ancestors = (*parents, folder)
            subject = f'{config_path}: "{path}" in includedKustomizations'
            base, found = self._load_included(folder, path, subject, ancestors)
            # Where one folder lies in the other, each file follows the settings of the inner one.
            inner = [parent for parent in ancestors if is_inside(base, parent)]
            found = {name: found[name] for name in found if not any(is_inside(parent, name) for parent in inner)}
            if is_inside(folder, base):
                own_files = {
                    name: own_files[name] for name in own_files if not is_inside(base, posixpath.join(folder, name))
                }
            tree |= with_kustomization(self.render(base, found, values, ancestors), base)
        names = apply_ignore_file(own_files, IGNORE_FILE)
        used = {name: own_files[name] for name in names if posixpath.basename(name) not in (CONFIG_FILE, IGNORE_FILE)}
        rendered = self._render_files(folder, used, readable, config, merge_values(config.get("values", {}), values))
        return tree | {posixpath.join(folder, name): content for name, content in rendered.items()}

    def _load_included(
        self, folder: str, path: Any, subject: str, parents: tuple[str, ...]
    ) -> tuple[str, Mapping[str, bytes]]:
        target = resolve_path(folder, str(path))
        if target is None:
            raise BadInput(f"{subject} is outside the source: specify a path inside it")
        if target in parents:
            raise BadInput(f'{subject} overlaps with "{target or "."}", which includes it: remove this cycle')
        found = self.load("files", target)
        if not found:
            raise BadInput(f"{subject} does not exist in the source")
        return target, found

    def _render_files(
        self,
        folder: str,
        files: dict[str, bytes],
        readable: Mapping[str, bytes],
        config: dict[str, Any],
        values: dict[str, Any],
    ) -> dict[str, bytes]:
        """Returns the rendered files. Documentation and files of other tools are left unchanged if rendering fails."""
        suffix = config.get("templateSuffix", "")
        left = config.get("leftTemplateDelimiter", DELIMITERS[0]).encode()
        templates = (name for name in files if name.endswith(suffix))
        sources = {name: _convert_utf16(name.removesuffix(suffix), files[name], left) for name in templates}
        texts = {name: content for name, content in sources.items() if b"\0" not in content}
        try:
            try:
                files = files | self._expand(folder, {} if self.job.skip_templates else texts, readable, config, values)
            except BadInput:
                needed = _without_unrelated(texts, left)
                if len(needed) == len(texts):
                    raise
                files = files | self._expand(folder, needed, readable, config, values)
        except BadTemplate as fault:
            advice = f"set spec.skipTemplates to true, or leave the file out with {posixpath.join(folder, IGNORE_FILE)}"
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
        names = [name for name in files if len(files[name]) <= MAX_TEMPLATE_BYTES or left.encode() in files[name]]
        templated = {number: name for number, name in enumerate(names) if left.encode() in files[name]}
        if not templated:
            return {}
        right = config.get("rightTemplateDelimiter", DELIMITERS[1])
        dialect = Dialect(self.job, self.context, readable, (left, right), self.markers.add if self.markers else None)
        has_config = CONFIG_FILE in readable
        foreign: dict[str, list[int]] = {}
        chart = {"Chart.yaml": "{apiVersion: v2, name: folder, version: 1.0.0}", "templates/_names": ""}
        origins: dict[str, str] = {}
        for number, name in enumerate(names):
            partial, quoted = f"templates/_{number}", json.dumps(name, ensure_ascii=False)
            origins[partial] = posixpath.join(folder, name)
            path = posixpath.relpath(f"/{origins[partial]}", f"/{self.job.folder}")  # stays if the folder moves
            text = as_text(files[name])
            if number in templated and left == DELIMITERS[0]:
                decrypted = () if self.job.decrypts_as_flux else self.context.decrypted.get(origins[partial], ())
                result_name = name.removesuffix(suffix)
                foreign[name] = find_foreign_actions(result_name, text, values, decrypted, has_config=has_config)
                text = self.markers.insert(origins[partial], text, foreign[name]) if self.markers else text
            chart[partial] = _rewrite_within_limit(dialect, path, text, origins[partial])
            chart["templates/_names"] += f'{{{{define {quoted}}}}}{{{{template "folder/{partial}" .}}}}{{{{end}}}}'
            if number in templated:
                chart[f"templates/{number}"] = f'{{{{template "folder/{partial}" .Values.AsMap}}}}'
        packed = {path: as_bytes(text) for path, text in chart.items()}
        packed[FIRST_TEMPLATE_PATH] = build_conversion(self.job, values)
        texts = self.engine.render(packed, values, {}, dialect, origins.get)
        for number, name in templated.items():
            origin, text = posixpath.join(folder, name), as_text(files[name])
            result_path = posixpath.join(folder, name.removesuffix(suffix))
            if _can_render_object(name.removesuffix(suffix), text, left):
                self.outputs[result_path] = texts[f"templates/{number}"]
            line = dialect.missing_values.get(origin)
            self.templates[result_path] = _Template(origin, text, bool(foreign.get(name)), left == DELIMITERS[0], line)
        return {name: as_bytes(texts[f"templates/{number}"]) for number, name in templated.items()}


def _rewrite_within_limit(dialect: Dialect, path: str, text: str, origin: str) -> str:
    """Adds the checks for missing values, unless they would make the file too large for the engine."""
    checked = dialect.rewrite(path, text, origin, check_values=True)
    return checked if len(as_bytes(checked)) <= MAX_TEMPLATE_BYTES else dialect.rewrite(path, text, origin)


def _convert_utf16(name: str, content: bytes, left: bytes) -> bytes:
    """Converts a manifest with actions from UTF-16. Other files stay as they are, since a ConfigMap may get them."""
    if not (name.endswith((*KUSTOMIZATION_FILES, ".tpl")) or may_be_manifest(name, content)):
        return content
    converted = as_utf8(content)
    return converted if left in converted and left not in content else content


def _without_unrelated(files: Mapping[str, bytes], left: bytes) -> dict[str, bytes]:
    """Leaves out documents and the settings of other tools, unless a template or a kustomization mentions them."""

    def is_unrelated(name: str) -> bool:
        hidden = is_hidden(name) and name.lower().endswith(MANIFEST_SUFFIXES)
        settings = hidden and not may_be_manifest(name, as_text(files[name]))
        helper = re.search(rb"%b-?\s*define\b" % re.escape(left), files[name])
        return left in files[name] and (bool(_DOCUMENTATION.search(name)) or (settings and not helper))

    unrelated = set(filter(is_unrelated, files))
    related = (name for name in files if name not in unrelated)
    users = (name for name in related if left in files[name] or name.endswith(KUSTOMIZATION_FILES))
    mentions = b"\n".join(files[name] for name in users)
    unused = {name for name in unrelated if as_bytes(posixpath.basename(name)) not in mentions}
    return {name: content for name, content in files.items() if name not in unused}


def _can_render_object(name: str, template: str, left: str) -> bool:
    """Says whether a template can decide that there is an object. A helper only defines templates for others."""
    helper = re.search(rf"{re.escape(left)}-?\s*define\b", template) and not re.search(r"\bkind\b", template)
    text = re.sub(r"\{\{.*?\}\}", "", template)
    return (may_be_manifest(name, text) or name in KUSTOMIZATION_FILES) and not helper and not is_blank(template)


def _read_config(path: str, content: bytes) -> dict[str, Any]:
    config = {name: value for name, value in read_map(path, content).items() if value}
    for name, value in config.items():
        if name not in _SETTINGS:
            raise BadInput(f'{path}: the field "{name}" is unknown; the fields are {", ".join(_SETTINGS)}')
        if not isinstance(value, _SETTINGS[name]):
            raise BadInput(f"{path}: {name} must be {_TYPE_NAMES[_SETTINGS[name]]}")
    return config
