"""Finds the files that `-f`, `-R` and `-k` name, as kubectl does, and says what it leaves out."""

import shutil
import subprocess
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from hooks.common.kustomize_program import kustomize_command, read_error
from hooks.common.parsing.documents import Content
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import STDIN, read_files
from hooks.common.text import list_first, one_line

SUFFIXES = (".yaml", ".yml", ".json")
KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")

NoteCallback = Callable[[str], None]


def read_named_files(names: Iterable[str], on_note: NoteCallback, *, recursive: bool = False) -> dict[str, Content]:
    """Returns the content of each file by its name."""
    found: dict[str, Content] = {}
    for name in names:
        try:
            is_folder = name != STDIN and Path(name).is_dir()
            files = list(_list_files(Path(name), on_note, recursive)) if is_folder else [name]
        except OSError as error:
            found[name] = InvalidFileError(f"cannot read {error.filename}: {error.strerror}")
            continue
        for path in (Path(file) for file in files if Path(file).name in KUSTOMIZATIONS):
            on_note(f"{path} is left out, because -f does not build kustomizations: use -k {path.parent}")
        found |= read_files(file for file in files if Path(file).name not in KUSTOMIZATIONS and file not in found)
    return found


def run_kustomize(folder: str) -> dict[str, Content]:
    """Returns the output of kustomize, which also fetches the remote bases that the files name."""
    name = f"the output of the kustomization {folder}"
    installed, subcommand = kustomize_command()
    program = installed if Path(installed).exists() else shutil.which("kubectl")
    if program is None:
        return {name: InvalidFileError("-k needs kubectl, which is not on the PATH: install it")}
    process = subprocess.run([program, subcommand, "--", folder], input=b"", capture_output=True, check=False)  # noqa: S603 - no shell
    if process.returncode == 0:
        return {name: process.stdout}
    cause = read_error(process.stderr.decode(errors="replace"))
    return {name: InvalidFileError(f"-k {folder}: {one_line(cause)}")}


def _list_files(folder: Path, on_note: NoteCallback, recursive: bool) -> Iterator[str]:
    skipped, wrong_case = [], []
    for path in sorted(folder.iterdir()):
        if not path.is_dir():
            if path.suffix in SUFFIXES or path.name in KUSTOMIZATIONS:
                yield str(path)
            elif path.suffix.lower() in SUFFIXES:
                wrong_case.append(str(path))
        elif recursive and not path.is_symlink():
            yield from _list_files(path, on_note, recursive)
        elif any(child.suffix.lower() in SUFFIXES or child.name in KUSTOMIZATIONS for child in path.rglob("*")):
            skipped.append(str(path))
    if skipped:
        hint = "" if recursive else ", or add -R"
        on_note(f"these folders are left out: {list_first(skipped)}. Pass them with -f{hint}")
    if wrong_case:
        on_note(f"kubectl needs a lowercase file extension, so these files are left out: {list_first(wrong_case)}")
