"""`generate`: writes the files that follow from the kinds of all operators: CRDs, schemas, RBAC, samples and pages.

`make check` calls it with `--check`, which fails if a file differs.
"""

from argparse import Namespace
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from hooks.aruba.manifests.files import OVERLAYS
from hooks.cli.installation.operators import OPERATORS, import_operator_module
from hooks.cli.machine.package import check_checkout
from hooks.manifests import json_schemas
from hooks.manifests.yaml_writer import is_generated

MANIFEST_PACKAGES = tuple(import_operator_module(operator, "manifests") for operator in OPERATORS)
"""Each package offers `generate_files()`, the text of its files by path, and `FOLDERS`, which have no other files.

It also offers `all_crds()`, from which the JSON Schemas follow.
"""


class OutdatedFile(NamedTuple):
    """A file that differs from its generated text."""

    path: str
    problem: str


def run(args: Namespace) -> int:
    """Returns 0 if all files are up to date, 1 if not, 2 outside a checkout."""
    if not check_checkout(args.root):
        return 2
    files = generate_files()
    if not args.check:
        write_files(args.root, files)
    outdated = list(find_outdated(args.root, files))
    for file in outdated:
        print(f"{file.path}: {file.problem}")
    if outdated and args.check:
        print("The generated files are out of date. Run: make generate")
    return 1 if outdated else 0


def generate_files() -> dict[str, str]:
    """Returns the text of each file of all operators by its path in the repository."""
    files = {path: text for manifests in MANIFEST_PACKAGES for path, text in manifests.generate_files().items()}
    return files | json_schemas.schema_files(crd for manifests in MANIFEST_PACKAGES for crd in manifests.all_crds())


def write_files(root: Path, files: Mapping[str, str]) -> None:
    """Writes files that differ and deletes generated files that are obsolete. Does not touch other files."""
    for path, text in files.items():
        if _read_text(root / path) != text:
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text, encoding="utf-8")
    for path in _extra_files(root, files):
        if is_generated(_read_text(root / path) or ""):
            (root / path).unlink()


def find_outdated(root: Path, files: Mapping[str, str]) -> Iterator[OutdatedFile]:
    """Yields files that differ, are missing, or do not belong in a folder of generated files."""
    for path, text in files.items():
        on_disk = _read_text(root / path)
        if on_disk != text:
            yield OutdatedFile(path, "missing" if on_disk is None else "differs")
    for path in _extra_files(root, files):
        was_generated = is_generated(_read_text(root / path) or "")
        yield OutdatedFile(path, "obsolete" if was_generated else "not a generated file: move it to another folder")


def _extra_files(root: Path, files: Mapping[str, str]) -> list[str]:
    folders = [json_schemas.FOLDER, *(folder for manifests in MANIFEST_PACKAGES for folder in manifests.FOLDERS)]
    found = (path for folder in folders for path in (root / folder).rglob("*") if path.is_file())
    names = {path.relative_to(root).as_posix() for path in found} - set(files)
    return sorted(name for name in names if not name.startswith(f"{OVERLAYS}/"))


def _read_text(path: Path) -> str | None:
    """Returns the text with undecodable bytes replaced, or None if the file does not exist."""
    return path.read_bytes().decode("utf-8", "replace") if path.is_file() else None
