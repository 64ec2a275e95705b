"""Finds the patches that select a Kustomization or a HelmRelease, and so will not select its Component.

Kustomize ignores a patch whose target matches nothing. A later edit of such a patch would silently have no effect.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import product
from typing import NamedTuple

import yaml

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.labels import parse_selector
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import find_objects
from hooks.common.parsing.text import normalize_bytes
from hooks.component.importing.result import ImportNote
from hooks.component.importing.translation import MALFORMED
from hooks.component.model.resources import COMPONENT

_PATCH_FIELDS = ("patches", "patchesStrategicMerge", "patchesJson6902", "replacements")


class Patch(NamedTuple):
    place: str
    target: Raw
    may_be_renamed: bool = False
    """The build adds a prefix or a suffix, so the target may have only a part of the final name."""

    def selects(self, raw: Raw) -> bool:
        """Says whether it selects an object, but not a Component. Overlays change Namespaces, so those do not count."""
        key = Key.of(raw)
        if self._has_kind(COMPONENT.group, COMPONENT.kind) or not self._has_kind(key.group, key.kind):
            return False
        match_name = re.search if self.may_be_renamed else re.fullmatch
        return bool(match_name(self.target.get("name") or ".*", key.name)) and all(
            _matches_selector(self.target.get(f"{part}Selector") or "", dig(raw, "metadata", f"{part}s") or {})
            for part in ("label", "annotation")
        )

    def _has_kind(self, group: str, kind: str) -> bool:
        parts = {"group": group, "kind": kind}
        return all(re.fullmatch(self.target.get(name) or ".*", value) for name, value in parts.items())


def note_patches(patches: list[Patch], raw: Raw) -> Iterator[ImportNote]:
    """Yields a note for each of the patches that selects this object."""
    for patch in patches:
        with suppress(re.error, *MALFORMED):  # the build reports an invalid target
            if patch.selects(raw):
                step = "The Component has its result, so remove it when no object of Flux needs it any more"
                yield ImportNote(f"{patch.place} selects it, but will not select the Component. {step}")


def find_patches_in_spec(owner: Key, raw: Raw) -> Iterator[Patch]:
    """Yields the patches of a Kustomization, or of the Component that has replaced it."""
    path = ("spec", "postBuild", "patches") if owner.kind == COMPONENT.kind else ("spec", "patches")
    with suppress(*MALFORMED):  # the translation reports it
        for number, entry in enumerate(dig(raw, *path) or ()):
            for target in _targets(entry, "", {}):
                yield Patch(f"{'.'.join(path)}[{number}] of {owner}", target)


def find_patches_in_files(kustomizations: Mapping[str, Raw], files: Mapping[str, bytes]) -> Iterator[Patch]:
    """Yields the patches and replacements of one successful build. `files` are all that it has read."""
    may_be_renamed = any(item.get("namePrefix") or item.get("nameSuffix") for item in kustomizations.values())
    for name, field in product(kustomizations, _PATCH_FIELDS):
        with suppress(*MALFORMED):  # a note is no reason to refuse what kustomize has accepted
            for number, entry in enumerate(kustomizations[name].get(field) or ()):
                for target in _targets(entry, posixpath.dirname(name), files):
                    place = f"the entry of {field} in {name}{_line_suffix(files[name], field, number)}"
                    yield Patch(place, target, may_be_renamed)


def _targets(entry: Raw | str, folder: str, files: Mapping[str, bytes]) -> Iterator[Raw]:
    """Yields what an entry selects. A patch without a target selects the object that it names."""
    if isinstance(entry, str):
        entry = {"path": entry, "patch": entry}
    if target := entry.get("target"):
        yield target
        return
    yield from (target["select"] for target in entry.get("targets") or () if target.get("select"))
    path = posixpath.normpath(posixpath.join(folder, entry.get("path") or ""))
    for _, patch in find_objects({path: files.get(path) or entry.get("patch") or ""}).objects:
        yield {"kind": patch["kind"], "name": re.escape(str(dig(patch, "metadata", "name")))}


def _line_suffix(content: bytes, field: str, number: int) -> str:
    with suppress(yaml.YAMLError):
        document = next(yaml.compose_all(normalize_bytes(content), yaml.CSafeLoader))
        for key, entries in reversed(document.value):
            if key.value == field:
                return f", line {entries.value[number].start_mark.line + 1},"
    return ""


def _matches_selector(selector: str, labels: Mapping[str, str]) -> bool:
    return all(requirement.is_met(labels) for requirement in parse_selector(selector))
