"""Chooses the files that a chart, a kustomization or a folder of manifests needs, by the operator's own rules."""

from __future__ import annotations

import os
import posixpath
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path

from hooks.cli.deploy.bundle import Source
from hooks.cli.deploy.disk import Disk
from hooks.component.archive import unpack
from hooks.component.render import kustomize
from hooks.component.render.documents import read, read_map
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes, as_text, below, contains, not_ignored, resolved
from hooks.component.render.helm import ignore
from hooks.component.render.helm.charts import CHART
from hooks.component.render.kustomize_paths import NAMES, Outside, kustomization_in
from hooks.component.render.selection import ENDINGS, manifests, wrong_folder
from hooks.component.render.templates import CONFIG, IGNORE
from hooks.meta.text import some_of
from hooks.reading.files import read_file


def pack(given: Path, templates: bool | None, values_files: Collection[Path] = ()) -> Source:
    """Returns the files, and notes on those that are left out. Raises BadInput or `Unreadable`."""
    if not os.path.isdir(given):  # noqa: PTH112 - Path.is_dir raises without the right to look
        return _from_file(given, bool(templates))
    disk = Disk(given.resolve())
    names = list(disk.names())
    if names == ["/"]:
        disk.read(names)
    kept = _not_ignored(disk, names)
    notes = _left_out(f"by {IGNORE}", names, kept)
    if CHART in names:
        rules = disk.read({ignore.FILE} & set(names))
        loaded = ignore.not_helmignored(dict.fromkeys(kept, b"") | rules).keys() & kept
        notes += _left_out(f"by {ignore.FILE}", kept, loaded)
        source = Source("a chart", disk.read(sorted(loaded | {CHART})))
    elif templates or (templates is None and CONFIG in names):
        values = {os.path.realpath(file) for file in values_files}
        used = [name for name in kept if os.path.realpath(disk.path(name)) not in values]
        source = _with_bases(disk.top, used, _templates(disk, names, used))
        notes = _left_out(f"by {IGNORE} or as values", names, below(source.files, source.path))
    else:
        is_built = any(name in kept for name in NAMES)
        source = _with_bases(disk.top, kept) if is_built else _plain(given, disk.read(_candidates(kept)))
        why = "because no kustomization names them" if is_built else "because they are no manifests"
        notes += _left_out(why, [name for name in kept if name != IGNORE], below(source.files, source.path))
    return source._replace(notes=notes + _from_outside(disk, source))


def _from_file(file: Path, templates: bool) -> Source:
    content = read_file(file)
    if not content.startswith(b"\x1f\x8b"):
        if file.name in (CHART, *NAMES):
            raise BadInput(f"{file} is only one file of several: name its folder, {file.parent}")
        files = {"manifests.yaml": content}
        return Source("templates", files) if templates else _plain(file, files)
    unpacked = unpack(content)
    if isinstance(unpacked, str):
        raise BadInput(f"{file}: {unpacked}")
    tops = {name.partition("/")[0] for name in unpacked}
    inner = below(unpacked, tops.pop()) if len(tops) == 1 else {}
    if CHART not in inner:
        raise BadInput(f"{file} is no packed chart: unpack it, and name the folder with the manifests")
    # Helm does not apply .helmignore to an archive, but the operator would apply it to these files.
    return Source(
        "a chart", {name: inner[name] for name in inner if name != ignore.FILE and ".git" not in name.split("/")}
    )


def _not_ignored(disk: Disk, names: Sequence[str]) -> list[str]:
    return list(not_ignored(dict.fromkeys(names, b"") | disk.read({IGNORE} & set(names)), IGNORE))


def _candidates(names: Iterable[str]) -> list[str]:
    """A folder that cannot be listed may contain manifests."""
    return [name for name in names if name.lower().endswith((*ENDINGS, "/")) or posixpath.basename(name) in NAMES]


def _plain(given: Path, files: Mapping[str, bytes]) -> Source:
    if advice := wrong_folder(files, str(given)):
        raise BadInput(advice.replace("set spec.path to", "deploy"))
    chosen = {name: files[name] for name in manifests(files)}
    shown = {str(given / name if given.is_dir() else given): content for name, content in chosen.items()}
    objects, faults = read(shown)
    if faults:
        hint = ["if these files are templates, add --templates"] * any(b"{{" in one for one in chosen.values())
        if hint and (given.absolute().parent / CHART).is_file():
            raise BadInput(f"{given} is a part of a chart: deploy {given.absolute().parent}")
        raise BadInput(*faults, *hint)
    if not objects:
        raise BadInput(f"{given} has no {CHART}, no {NAMES[0]} and no Kubernetes objects: name another folder")
    return Source("plain manifests", chosen, literal=True)


def _templates(disk: Disk, names: Sequence[str], used: Sequence[str]) -> dict[str, bytes]:
    """Adds the ignored files that a template names: they are ignored so that only `readFile` reads them."""
    files = disk.read(used)
    readers = b"\n".join(content for content in files.values() if b"readFile" in content)
    wanted = (name for name in names if name in (CONFIG, IGNORE) or b'"%b"' % as_bytes(name) in readers)
    return files | disk.read(name for name in wanted if name not in files)


def _with_bases(folder: Path, kept: Sequence[str], templates: Mapping[str, bytes] | None = None) -> Source:
    """Takes the nearest folder above as the top that contains all bases. They must be in the same repository."""
    above = [folder, *folder.parents]
    last = max((level for level, top in enumerate(above) if os.path.lexists(top / ".git")), default=len(above))
    faults = []
    for top in above[: last + 1]:
        disk, path = Disk(top), resolved("", as_text(os.fsencode(folder.relative_to(top)))) or ""
        try:
            if templates is None:
                return Source("a kustomization", _named(disk, path, kept, {}), path=path, literal=True)
            return Source("templates", _included(disk, path, kept, templates), path=path)
        except Outside as fault:
            faults.append(fault)
    cause = str(faults[min(last, len(faults) - 1) if last < len(above) else 0]).partition(" is outside")[0]
    raise BadInput(f"{cause} is an absolute path, or outside the git repository: use a relative path inside it")


def _named(disk: Disk, path: str, kept: Sequence[str], files: dict[str, bytes]) -> dict[str, bytes]:
    """Builds the kustomization, and adds what that has read to `files`."""
    inside = {posixpath.join(path, name) for name in kept}

    def load(names: Sequence[str]) -> dict[str, bytes]:
        there = (name for name in names if (name in inside if contains(path, name) else disk.has(name)))
        files.update(found := disk.read(there))
        return found

    load([posixpath.join(path, name) for name in NAMES])
    kustomize.build(dict(files), path, load, False)
    return files


def _included(disk: Disk, path: str, kept: Sequence[str], own: Mapping[str, bytes]) -> dict[str, bytes]:
    """Adds to templates what their settings include, and the bases that can be found without rendering."""
    files = {posixpath.join(path, name): content for name, content in own.items()}
    folders = [path]
    for folder in folders:
        where = posixpath.join(folder, CONFIG)
        config = read_map(where, files.get(where, b""))
        for field in ("includedFiles", "includedKustomizations"):
            for entry in config[field] if isinstance(config.get(field), list) else ():
                target = resolved(folder, str(entry))
                if target is None:
                    raise Outside(f'{where}: "{entry}" in {field} is outside the source')
                files |= _folder_or_file(disk, target, rendered=field != "includedFiles")
                folders += [target] * (field != "includedFiles" and target not in folders)
    for folder in (folder for folder in folders if kustomization_in(files, folder)):
        try:
            _named(disk, folder, kept if folder == path else list(below(files, folder)), files)
        except Outside:
            raise
        except BadInput:  # templates need not be valid before they are rendered
            continue
    return files


def _folder_or_file(disk: Disk, target: str, rendered: bool) -> dict[str, bytes]:
    if not disk.path(target).is_dir() or disk.in_git(target):
        return disk.read([target] * (not disk.in_git(target)))
    inner = Disk(disk.path(target))
    names = list(inner.names())
    files = _templates(inner, names, _not_ignored(inner, names)) if rendered else inner.read(names)
    return {posixpath.join(target, name): content for name, content in files.items()}


def _left_out(why: str, names: Iterable[str], kept: Collection[str]) -> list[str]:
    """Names a whole folder once."""
    staying = set(kept)
    used = {name.partition("/")[0] for name in staying}
    gone = (name.partition("/") for name in names if name not in staying)
    shown = list(dict.fromkeys(top + slash + rest * (top in used) for top, slash, rest in gone))
    return [f"left out {why}: {some_of(shown)}"] if shown else []


def _from_outside(disk: Disk, source: Source) -> list[str]:
    """Whoever may read the Blueprint can read these files, so the user must know that bases and links bring them."""
    top = Disk(disk.top.parents[source.path.count("/")] if source.path else disk.top)
    real = (Path(os.path.realpath(top.path(name))) for name in source.files)
    outside = [os.path.relpath(file) for file in real if not file.is_relative_to(disk.top)]
    return [f"packed from outside the folder: {', '.join(outside)}"] if outside else []
