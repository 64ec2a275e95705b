"""Reads Flux's objects from the files and folders that `-f` names, and from the repository around them."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import Content, read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import STDIN, read_files
from hooks.common.text import list_first
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.markers import MarkerTracer
from hooks.component.importing.repository import Repository
from hooks.component.importing.result import ImportedComponent
from hooks.component.model.flux import KUSTOMIZATION
from hooks.component.render.fault import BadInput
from hooks.component.render.files import YAML_SUFFIXES
from hooks.component.sources.flux import SOURCE_IGNORE

_TOP_KUSTOMIZATION = re.compile(
    rf"(?m)^apiVersion: {re.escape(KUSTOMIZATION.group)}/.*\n(?:.*\n){{1,6}}  namespace: flux-system".encode()
)


class FluxFiles(NamedTuple):
    setup: FluxSetup
    contents: Mapping[str, bytes]
    """The files that the objects come from."""
    tracer: MarkerTracer
    traced: FluxSetup | None
    """The setup with placeholders instead of the marked values, or None if there are no markers."""

    def keep_markers(self, results: list[ImportedComponent]) -> list[ImportedComponent]:
        return self.tracer.keep_markers(results, self.traced) if self.traced else results


def read_repository(names: Sequence[str], checkout: Path, namespace: str | None) -> FluxFiles:
    """Returns Flux's objects. `namespace` is for objects that name none. Raises `CommandError`."""
    top = checkout.resolve()
    single_files = read_files(name for name in names if name == STDIN or not Path(name).is_dir())
    try:
        files = SourceFolder(top, ignore_file=SOURCE_IGNORE)
        repository = Repository(files, namespace or "default")

        def follow(repository: Repository, contents: Mapping[str, Content]) -> FluxSetup:
            objects = (raw for name in names for raw in _read_objects(name, contents, top, files, repository))
            return repository.follow(list(objects))

        setup = follow(repository, single_files)
    except OSError as error:
        raise CommandError(f"cannot read {error.filename}: {error.strerror}") from None
    except (InvalidFileError, BadInput) as error:
        raise CommandError(str(error)) from None
    tracer = MarkerTracer()
    contents = {name: content for name, content in single_files.items() if isinstance(content, bytes)}
    changed_single_files = tracer.insert_placeholders(contents)
    changed = tracer.insert_placeholders(repository.used_files)
    untraced = FluxFiles(setup, repository.used_files | contents, tracer, None)
    if not (changed or changed_single_files):
        return untraced
    try:
        traced = follow(repository.with_changes(changed), contents | changed_single_files)
    except (OSError, InvalidFileError, BadInput):
        traced = FluxSetup({})  # each Component gets a note
    return untraced._replace(traced=traced)


def _read_objects(
    name: str, contents: Mapping[str, Content], top: Path, files: Mapping[str, bytes], repository: Repository
) -> list[Raw]:
    if name in contents:
        return [raw for _, raw in read_objects({name: contents[name]})]
    if not (folder := Path(name).resolve()).is_relative_to(top):
        raise BadInput(f"{name} is not inside {top}: pass the top folder of its repository in --files")
    try:
        return repository.build(folder.relative_to(top).as_posix())
    except BadInput as fault:
        examples = list_first(sorted(set(_cluster_folders(files)), key=lambda path: (path.count("/"), path)))
        advice = "Pass the folder of one cluster" + f", such as {examples}" * bool(examples)
        raise BadInput(f"-f {name} cannot be built as Flux builds it: {fault}. {advice}") from None


def _cluster_folders(files: Mapping[str, bytes]) -> Iterator[str]:
    for path in files:
        if path.endswith(YAML_SUFFIXES) and _TOP_KUSTOMIZATION.search(files[path].replace(b"\r", b"")):
            yield posixpath.dirname(path).removesuffix("/flux-system")
