"""Reads Flux's objects from the files and folders that `-f` names, and from the repository around them."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from hooks.cli.shared.source_folder import SourceFolder
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import STDIN, read_files
from hooks.common.text import list_first
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.repository import Repository
from hooks.component.model.flux import KUSTOMIZATION
from hooks.component.render.fault import BadInput
from hooks.component.render.manifest_files import YAML_SUFFIXES
from hooks.component.sources.flux import SOURCE_IGNORE

_TOP_KUSTOMIZATION = re.compile(
    rf"(?m)^apiVersion: {re.escape(KUSTOMIZATION.group)}/.*\n(?:.*\n){{1,6}}  namespace: flux-system".encode()
)


def read_repository(names: Sequence[str], checkout: Path | None, namespace: str | None) -> FluxSetup | str:
    """Returns the setup, or why it cannot be read. `namespace` is for objects that name none."""
    try:
        top = (checkout or _find_checkout(names[0])).resolve()
        files = SourceFolder(top, ignore_file=SOURCE_IGNORE)
        repository = Repository(files, namespace or "default")
        return repository.follow([raw for name in names for raw in _read_objects(name, top, files, repository)])
    except OSError as error:
        return f"cannot read {error.filename}: {error.strerror}"
    except (InvalidFileError, BadInput) as error:
        return str(error)


def _find_checkout(name: str) -> Path:
    path = Path(name).resolve()
    checkout = next((folder for folder in (path, *path.parents) if (folder / ".git").exists()), None)
    return checkout or Path()


def _read_objects(name: str, top: Path, files: Mapping[str, bytes], repository: Repository) -> list[Raw]:
    if name == STDIN or not Path(name).is_dir():
        return [raw for _, raw in read_objects(read_files([name]))]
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
