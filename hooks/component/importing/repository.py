"""Finds Flux's objects in the files of a repository, as Flux would: it builds the folder of each Kustomization.

Only the build shows an object as it is applied. Overlays, the patches of a parent and variables all change it.
"""

from __future__ import annotations

import json
import os
import posixpath
import re
from collections import ChainMap, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.importing.conversions import Translated
from hooks.component.importing.encryption import note_encrypted_objects
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.patches import Patch, find_patches_in_files, note_patches
from hooks.component.importing.result import ImportNote
from hooks.component.importing.translation import MALFORMED, translate
from hooks.component.model.flux import APPLIED_KINDS, KUSTOMIZATION
from hooks.component.model.spec import PostBuild
from hooks.component.render import kustomize
from hooks.component.render.documents import read_map
from hooks.component.render.fault import BadInput
from hooks.component.render.files import KUSTOMIZATION_FILES, entry_folder, select_files, select_path
from hooks.component.render.flux_substitution import substitute_as_flux
from hooks.component.render.kustomize_paths import UsedFiles
from hooks.component.render.substitution import has_opted_out
from hooks.component.sources.flux import EXTERNAL_ARTIFACT

MAX_ROUNDS = 20
"""Limits how deeply Kustomizations may be nested."""
_BOOTSTRAP_SOURCE = "flux-system", "flux-system"
_VARIABLE = re.compile(r"(?<!\$)\$\{#?(\w+)")


class _Build(NamedTuple):
    """All that decides which objects a folder gives before the substitution."""

    path: str
    changes: str = "{}"


class _Built(NamedTuple):
    objects: list[Raw]
    files: dict[str, bytes]
    """The files that kustomize has read as YAML."""
    patches: list[Patch]


class Repository:
    def __init__(self, files: Mapping[str, bytes], default_namespace: str) -> None:
        self._files, self._namespace = files, default_namespace
        self._builds: dict[_Build, _Built | BadInput] = {}
        self._first_patches: list[Patch] = []

    @property
    def used_files(self) -> dict[str, bytes]:
        """The manifests, patches and kustomizations of all builds so far."""
        builds = (built for built in self._builds.values() if isinstance(built, _Built))
        return dict(sorted(item for built in builds for item in built.files.items()))

    def with_changes(self, changed: dict[str, bytes]) -> Repository:
        """Returns a repository in which these files differ. It repeats only the builds that read one of them."""
        other = Repository(ChainMap(changed, self._files), self._namespace)  # type: ignore[arg-type]  # only read
        for build, built in self._builds.items():
            if isinstance(built, BadInput) or changed.keys().isdisjoint(built.files):
                other._builds[build] = built
        return other

    def build(self, path: str) -> list[Raw]:
        """Returns the objects of a folder. Raises BadInput."""
        self._build_all([_Build(path)])
        if isinstance(found := self._builds[_Build(path)], BadInput):
            raise found
        self._first_patches += found.patches
        return found.objects

    def follow(self, first: Sequence[Raw]) -> FluxSetup:
        """Returns these objects and all that they apply. Each round uses the objects that the last one has found."""
        start = {Key.of(raw): raw for raw in self._with_namespace(first)}
        setup = FluxSetup(start)
        own_source = self._find_own_source(setup)
        for _ in range(MAX_ROUNDS):
            earlier, setup = setup, self._run_round(start, setup, own_source)
            if setup == earlier:
                return setup
        raise BadInput(f"the Kustomizations are nested more than {MAX_ROUNDS} levels deep, or redefine each other")

    def _find_own_source(self, setup: FluxSetup) -> Key | None:
        """Returns the source that stands for these files. Other sources often have folders with the same path."""
        folders = [(source, path) for source, path in _folders(setup).values() if source.kind != EXTERNAL_ARTIFACT]
        present = [source for source, path in folders if path == "." or select_path(self._files, path)]
        return next((source for source, _ in folders if source[2:] == _BOOTSTRAP_SOURCE), next(iter(present), None))

    def _run_round(self, start: Mapping[Key, Raw], last: FluxSetup, own_source: Key | None) -> FluxSetup:
        objects, parents, notes = dict(start), dict[Key, Key](), defaultdict[Key, list[ImportNote]](list)
        for key in (key for key in start if key[:2] in APPLIED_KINDS):
            notes[key] += note_patches(self._first_patches, start[key])
        builds: dict[Key, tuple[_Build, PostBuild]] = {}
        for key, (source, path) in _folders(last).items():
            if source != own_source:
                notes[key].append(ImportNote(f"the files of {source} are not here, so its objects were not searched"))
            elif component := translate(Translated(last.applied[key], last)).component:
                post_build = PostBuild.model_validate(component["spec"]["postBuild"])
                builds[key] = _Build(path, json.dumps(post_build.changes)), post_build
        self._build_all(build for build, _ in builds.values())
        for key, (build, post_build) in builds.items():
            if isinstance(built := self._builds[build], BadInput):
                notes[key].append(ImportNote(f"its folder cannot be built: {built}", blocks=True))
                continue
            notes[key] += note_encrypted_objects(built.objects if last.applied[key].get("decryption") else ())
            variables = _Variables.of(post_build, key, last)
            for raw in variables.substitute(self._with_namespace(built.objects), key, notes):
                child = Key.of(raw)
                if child in parents and child[:2] in APPLIED_KINDS and objects[child] != raw:
                    notes[child].append(ImportNote(f"{parents[child]} and {key} define it differently", blocks=True))
                if child[:2] in APPLIED_KINDS:
                    notes[child] += note_patches(built.patches, raw)
                objects[child], parents[child] = raw, key
        return FluxSetup(objects, parents, notes=dict(notes))

    def _with_namespace(self, objects: Iterable[Raw]) -> Iterator[Raw]:
        for raw in (raw for raw in objects if isinstance(dig(raw, "metadata", "name"), str)):
            namespace = str(raw["metadata"].get("namespace") or self._namespace)
            yield raw | {"metadata": raw["metadata"] | {"namespace": namespace}}

    def _build_all(self, builds: Iterable[_Build]) -> None:
        new = list(set(builds) - self._builds.keys())
        with ThreadPoolExecutor(os.cpu_count()) as pool:  # each waits for a process of kustomize
            self._builds.update(zip(new, pool.map(self._run_kustomize, new), strict=True))

    def _run_kustomize(self, build: _Build) -> _Built | BadInput:
        changes, load = json.loads(build.changes), partial(select_files, self._files)
        used = UsedFiles({}, {})
        try:
            folder = entry_folder(self._files, build.path)
            tree = select_path(self._files, folder)
            objects = kustomize.Builder(load, used).build_as_flux(tree, folder, changes, keyring=None)
        except BadInput as fault:
            return fault
        kustomize.add_common_metadata(objects, changes.get("commonMetadata", {}))
        files = {name: content for name, content in used.contents.items() if name not in used.generator_inputs}
        names = (name for name in files if posixpath.basename(name) in KUSTOMIZATION_FILES)
        kustomizations = {name: read_map(name, files[name]) for name in names}
        return _Built(objects, files, list(find_patches_in_files(kustomizations, files)))


def _folders(setup: FluxSetup) -> dict[Key, tuple[Key, str]]:
    found = {}
    for key, flux in setup.applied.items():
        with suppress(*MALFORMED):  # the translation reports it
            if flux.kind is KUSTOMIZATION:
                found[key] = setup.folder_of(flux)
    return found


class _Variables(NamedTuple):
    known: dict[str, str]
    unread: list[str]
    """The Secrets, and the ConfigMaps that only the cluster has."""

    @classmethod
    def of(cls, post_build: PostBuild, owner: Key, setup: FluxSetup) -> _Variables:
        known, unread = dict[str, str](), []
        for ref in post_build.substituteFrom or ():
            raw = setup.objects.get(key := Key("", ref.kind, owner.namespace, ref.name), {})
            if ref.kind == "ConfigMap" and isinstance(raw.get("data"), dict) and "sops" not in raw:
                known |= {name: str(value) for name, value in raw["data"].items()}
            else:
                unread.append(str(key))
        return cls(known | (post_build.substitute or {}), unread)

    def substitute(
        self, objects: Iterable[Raw], owner: Key, notes: defaultdict[Key, list[ImportNote]]
    ) -> Iterator[Raw]:
        """Yields the objects. One whose variables cannot be replaced is unchanged, and gets a note."""
        for raw in objects:
            names = set() if has_opted_out(raw) else set(_VARIABLE.findall(json.dumps(raw)))
            if self.unread and not names <= self.known.keys():
                if Key.of(raw)[:2] in APPLIED_KINDS:
                    text = f"it has variables from {list_first(self.unread)}: import it from the cluster"
                    notes[Key.of(raw)].append(ImportNote(text, blocks=True))
                yield raw
                continue
            try:
                yield from substitute_as_flux([raw], self.known, [])
            except BadInput as fault:
                notes[owner].append(ImportNote(str(fault), blocks=True))
                yield raw
