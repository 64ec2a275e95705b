"""Chooses the files that a chart, a kustomization or a folder of manifests needs, by the operator's own rules."""

from __future__ import annotations

import os
import posixpath
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from hooks.cli.bundles.bundle import PackedFiles
from hooks.cli.bundles.folder import FolderReader
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.files import read_file
from hooks.common.text import list_first
from hooks.component.archive import CHART_FILE, Budget
from hooks.component.chart_archives import unpack_chart, unpack_subcharts
from hooks.component.render import kustomize
from hooks.component.render.documents import find_objects, read_map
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
from hooks.component.render.helm import ignore
from hooks.component.render.kustomize_paths import OutsideSourceError, UsedFiles, kustomization_in, named_paths
from hooks.component.render.manifest_files import (
    MANIFEST_SUFFIXES,
    find_manifests,
    find_resources,
    is_hidden,
    suggest_folder,
)
from hooks.component.render.object_limit import TooManyObjects
from hooks.component.sources.blueprint_archive import MAX_UNPACKED_BYTES

_GZIP_START = b"\x1f\x8b"


def pack_files(location: Path, templates: bool | None, values_files: Collection[Path] = ()) -> PackedFiles:
    """Returns the files, and notes on those that are left out. Raises BadInput or `InvalidFileError`."""
    if not os.path.isdir(location):  # noqa: PTH112 - Path.is_dir raises without read permission
        return _pack_single_file(location, bool(templates))
    reader = FolderReader(location.resolve())
    names = list(reader.walk())
    if names == ["/"]:
        reader.read(names)
    unignored = _filter_ignored(reader, names)
    notes = _note_omitted(f"by {IGNORE_FILE}", names, unignored)
    if CHART_FILE in names:
        rules = reader.read({ignore.HELMIGNORE} & set(names))
        chart_files = ignore.apply_helmignore(dict.fromkeys(unignored, b"") | rules).keys() & unignored
        notes += _note_omitted(f"by {ignore.HELMIGNORE}", unignored, chart_files)
        source = _pack_chart(reader.read(sorted(chart_files | {CHART_FILE})), str(location))
    elif templates or (templates is None and CONFIG_FILE in names):
        value_paths = {os.path.realpath(file) for file in values_files}
        sources = [name for name in unignored if os.path.realpath(reader.path(name)) not in value_paths]
        source = _pack_with_bases(reader.root, sources, _read_templates(reader, names, sources))
        notes = _note_omitted(f"by {IGNORE_FILE} or as values", names, files_below(source.files, source.path))
    else:
        is_kustomization = any(name in unignored for name in KUSTOMIZATION_FILES)
        manifests = {} if is_kustomization else reader.read(_manifest_candidates(unignored))
        if is_kustomization or _mixes_manifests_and_kustomizations(manifests):
            source = _pack_with_bases(reader.root, unignored)
        else:
            source = _pack_manifests(location, manifests, unignored)
        reason = "because no kustomization refers to them" if is_kustomization else "because they are not manifests"
        candidates = [name for name in unignored if name != IGNORE_FILE]
        notes += _note_omitted(reason, candidates, files_below(source.files, source.path))
    return source._replace(notes=notes + _note_outside_files(reader, source))


def _pack_single_file(file: Path, templates: bool) -> PackedFiles:
    content = read_file(file)
    if not content.startswith(_GZIP_START):
        if file.name in (CHART_FILE, *KUSTOMIZATION_FILES):
            raise BadInput(f"{file} cannot be deployed on its own: specify its folder, {file.parent}")
        files = {"manifests.yaml": content}
        return PackedFiles("templates", files) if templates else _pack_manifests(file, files)
    return pack_chart_archive(content, str(file))


def pack_chart_archive(content: bytes, origin: str) -> PackedFiles:
    """Returns the files of a packaged chart. Raises BadInput."""
    files = unpack_chart(content, Budget(MAX_UNPACKED_BYTES))
    if isinstance(files, str):
        raise BadInput(f"{origin}: {files}")
    return pack_loaded_chart(files, origin)


def pack_loaded_chart(files: Mapping[str, bytes], origin: str) -> PackedFiles:
    """Helm does not apply .helmignore to an archive or a record, but the operator would apply it. Raises BadInput."""
    names = (name for name in files if name != ignore.HELMIGNORE and ".git" not in name.split("/"))
    return _pack_chart({name: files[name] for name in names}, origin)


def _pack_chart(files: Mapping[str, bytes], origin: str) -> PackedFiles:
    """Subcharts stay packed, but count with their unpacked size. Only the operator can read an encrypted subchart."""
    readable = {name: data for name, data in files.items() if not name.endswith(".tgz") or data.startswith(_GZIP_START)}
    if isinstance(error := unpack_subcharts(readable, MAX_UNPACKED_BYTES), str):
        raise BadInput(f"{origin}: {error}")
    return PackedFiles("a chart", files)


def _filter_ignored(reader: FolderReader, names: Sequence[str]) -> list[str]:
    return list(apply_ignore_file(dict.fromkeys(names, b"") | reader.read({IGNORE_FILE} & set(names)), IGNORE_FILE))


def _manifest_candidates(names: Iterable[str]) -> list[str]:
    """Returns the files that may be manifests, and the unlistable folders, which may contain some."""
    endings = (*MANIFEST_SUFFIXES, "/")
    return [name for name in names if name.lower().endswith(endings) or posixpath.basename(name) in KUSTOMIZATION_FILES]


def _mixes_manifests_and_kustomizations(files: Mapping[str, bytes]) -> bool:
    """Whether a folder has manifests beside subfolders with a kustomization, which the operator applies together.

    Subfolders alone are usually a base and its overlays, of which the user must choose one.
    """
    resources = find_resources(files)
    has_chart = any(posixpath.basename(name) == CHART_FILE for name in files)
    return not has_chart and {name in files for name in resources} == {True, False}


def _pack_manifests(location: Path, files: Mapping[str, bytes], all_names: Collection[str] = ()) -> PackedFiles:
    """`all_names` are the files of the folder, including those that cannot be manifests."""
    if advice := suggest_folder(files, str(location)):
        raise BadInput(advice.replace("set spec.path to", "deploy"))
    selected = {name: files[name] for name in find_manifests(files)}
    by_path = {str(location / name if location.is_dir() else location): content for name, content in selected.items()}
    objects, errors = find_objects(by_path)
    if errors:
        hint = ["if these files are templates, add --templates"] * any(b"{{" in data for data in selected.values())
        if hint and (location.absolute().parent / CHART_FILE).is_file():
            raise BadInput(f"{location} is part of a chart: deploy {location.absolute().parent}")
        raise BadInput(*errors, *hint)
    if not objects:
        missing = f"no {CHART_FILE}, no {KUSTOMIZATION_FILES[0]} and no Kubernetes objects"
        if visible := sorted(name for name in all_names if not is_hidden(name)):
            missing += f", only {list_first(visible)}"
        raise BadInput(f"{location} has {missing}: specify another folder")
    return PackedFiles("plain manifests", selected, literal=True, objects=objects)


def _read_templates(reader: FolderReader, names: Sequence[str], sources: Sequence[str]) -> dict[str, bytes]:
    """Reads the templates, and the ignored files that they name. Only `readFile` is to use those."""
    files = reader.read(sources)
    callers = b"\n".join(content for content in files.values() if b"readFile" in content)
    needed = (name for name in names if name in (CONFIG_FILE, IGNORE_FILE) or b'"%b"' % as_bytes(name) in callers)
    return files | reader.read(name for name in needed if name not in files)


def _pack_with_bases(folder: Path, names: Sequence[str], templates: Mapping[str, bytes] | None = None) -> PackedFiles:
    """Packs from the nearest ancestor folder that contains all bases. They must be in the same git repository."""
    parents = [folder, *folder.parents]
    git_levels = (level for level, root in enumerate(parents) if os.path.lexists(root / ".git"))
    git_level = max(git_levels, default=len(parents))
    errors = []
    for root in parents[: git_level + 1]:
        reader, path = FolderReader(root), resolve_path("", as_text(os.fsencode(folder.relative_to(root)))) or ""
        try:
            if templates is None:
                files: dict[str, bytes] = {}
                objects = _read_kustomization(reader, path, names, files)
                return PackedFiles("a kustomization", files, path=path, literal=True, objects=objects)
            return PackedFiles("templates", _add_includes(reader, path, names, templates), path=path)
        except OutsideSourceError as error:
            errors.append(error)
    entry = errors[min(git_level, len(errors) - 1) if git_level < len(parents) else 0].entry
    raise BadInput(f"{entry} is an absolute path, or outside the git repository: use a relative path inside it")


def _read_kustomization(
    reader: FolderReader, path: str, own_names: Sequence[str], files: dict[str, bytes]
) -> list[Raw]:
    """Returns the objects of the kustomization, and adds the files that it needs to `files`."""
    own_paths = {posixpath.join(path, name) for name in own_names}

    def load(names: Sequence[str]) -> dict[str, bytes]:
        existing = (name for name in names if (name in own_paths if is_inside(path, name) else reader.has_file(name)))
        files.update(found := reader.read(existing))
        _check_linked_folders(reader, found)
        return found

    if not load([posixpath.join(path, name) for name in KUSTOMIZATION_FILES]):  # they are in subfolders
        manifests = files_below(reader.read(_manifest_candidates(own_paths)), path)
        entries = [posixpath.join(path, name) for name in find_resources(manifests)]
        load([*entries, *(posixpath.join(entry, name) for entry in entries for name in KUSTOMIZATION_FILES)])
    try:
        return kustomize.Builder(load, UsedFiles({}, {}), is_limited=True).build(dict(files), path)
    except TooManyObjects:  # the operator decides, because the Component may have a patch that deletes some
        return []


def _check_linked_folders(reader: FolderReader, files: Mapping[str, bytes]) -> None:
    """Raises BadInput if `..` leaves a linked folder. Kustomize resolves the link first, but we pack no links."""
    for file in (name for name in files if posixpath.basename(name) in KUSTOMIZATION_FILES):
        folder, entries = reader.path(file).parent, []
        with suppress(BadInput):  # the build reports an invalid file, and a template need not be valid
            entries = list(named_paths(file, files[file])) if folder.resolve() != folder else []
        for entry in entries:
            if os.path.realpath(folder / entry) != os.path.realpath(os.path.normpath(folder / entry)):
                link, real = os.path.relpath(folder), os.path.relpath(folder.resolve())
                problem = f'{link} is reached through a link, and "{entry}" leads out of it'
                raise BadInput(f"{problem}: refer to {real} instead")


def _add_includes(
    reader: FolderReader, path: str, names: Sequence[str], templates: Mapping[str, bytes]
) -> dict[str, bytes]:
    """Adds to templates what their settings include, and the bases that can be found without rendering."""
    files = {posixpath.join(path, name): content for name, content in templates.items()}
    folders = [path]
    for folder in folders:
        config_path = posixpath.join(folder, CONFIG_FILE)
        config = read_map(config_path, files.get(config_path, b""))
        for field in ("includedFiles", "includedKustomizations"):
            for entry in config[field] if isinstance(config.get(field), list) else ():
                target = resolve_path(folder, str(entry))
                if target is None:
                    raise OutsideSourceError(f'{config_path}: "{entry}" in {field} is outside the source')
                files |= _read_include(reader, target, templated=field != "includedFiles")
                folders += [target] * (field != "includedFiles" and target not in folders)
    for folder in (folder for folder in folders if kustomization_in(files, folder)):
        try:
            _read_kustomization(reader, folder, names if folder == path else list(files_below(files, folder)), files)
        except OutsideSourceError:
            raise
        except BadInput:  # templates need not be valid before they are rendered
            continue
    _check_linked_folders(reader, files)
    return files


def _read_include(reader: FolderReader, target: str, templated: bool) -> dict[str, bytes]:
    if not reader.path(target).is_dir() or reader.is_in_git(target):
        return reader.read([target] * (not reader.is_in_git(target)))
    inner = FolderReader(reader.path(target))
    names = list(inner.walk())
    files = _read_templates(inner, names, _filter_ignored(inner, names)) if templated else inner.read(names)
    return {posixpath.join(target, name): content for name, content in files.items()}


def _note_omitted(reason: str, names: Iterable[str], packed: Collection[str]) -> list[str]:
    """Returns a note on the omitted files. A folder that is omitted entirely is named once."""
    packed_names = set(packed)
    tops = {name.partition("/")[0] for name in packed_names}
    omitted = (name.partition("/") for name in names if name not in packed_names)
    entries = list(dict.fromkeys(root + slash + rest * (root in tops) for root, slash, rest in omitted))
    return [f"left out {reason}: {list_first(entries)}"] if entries else []


def _note_outside_files(reader: FolderReader, source: PackedFiles) -> list[str]:
    """Returns a note on files that bases and links bring in, because all readers of the Blueprint can read them."""
    root = FolderReader(reader.root.parents[source.path.count("/")] if source.path else reader.root)
    real = (Path(os.path.realpath(root.path(name))) for name in source.files)
    outside = [os.path.relpath(file) for file in real if not file.is_relative_to(reader.root)]
    return [f"included from outside the folder: {', '.join(outside)}"] if outside else []
