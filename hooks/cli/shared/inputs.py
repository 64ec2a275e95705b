"""Finds the files that `-f`, `-R` and `-k` name, as kubectl does, and says what it leaves out."""

from __future__ import annotations

import shutil
import subprocess
import sysconfig
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from hooks.meta.text import one_line, some_of
from hooks.reading.documents import Content
from hooks.reading.fault import Unreadable
from hooks.reading.files import STDIN, read_files

SUFFIXES = (".yaml", ".yml", ".json")
KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")

Note = Callable[[str], None]


def named_files(names: Iterable[str], note: Note, *, recursive: bool = False) -> dict[str, Content]:
    """Returns the content of each file by its name."""
    found: dict[str, Content] = {}
    for name in names:
        try:
            folder = name != STDIN and Path(name).is_dir()
            files = list(_files_in(Path(name), note, recursive)) if folder else [name]
        except OSError as fault:
            found[name] = Unreadable(f"cannot read {fault.filename}: {fault.strerror}")
            continue
        for path in (Path(file) for file in files if Path(file).name in KUSTOMIZATIONS):
            note(f"{path} is left out, because -f builds no kustomization: use -k {path.parent}")
        found |= read_files(file for file in files if Path(file).name not in KUSTOMIZATIONS and file not in found)
    return found


def built(folder: str) -> dict[str, Content]:
    """Returns the output of `kubectl kustomize`, which also fetches the remote bases that the files name."""
    name = f"the output of the kustomization {folder}"
    kubectl = shutil.which("kubectl", path=sysconfig.get_path("scripts")) or shutil.which("kubectl")
    if kubectl is None:
        return {name: Unreadable("-k needs kubectl, which is not on the PATH: install it")}
    done = subprocess.run([kubectl, "kustomize", "--", folder], input=b"", capture_output=True, check=False)  # noqa: S603 - no shell
    if done.returncode == 0:
        return {name: done.stdout}
    lines = [line for line in done.stderr.decode(errors="replace").splitlines() if not line.startswith("# Warning")]
    return {name: Unreadable(f"-k {folder}: {one_line(' '.join(lines)).removeprefix('error: ')}")}


def _files_in(folder: Path, note: Note, recursive: bool) -> Iterator[str]:
    inner, misspelt = [], []
    for path in sorted(folder.iterdir()):
        if not path.is_dir():
            if path.suffix in SUFFIXES or path.name in KUSTOMIZATIONS:
                yield str(path)
            elif path.suffix.lower() in SUFFIXES:
                misspelt.append(str(path))
        elif recursive and not path.is_symlink():
            yield from _files_in(path, note, recursive)
        elif any(one.suffix.lower() in SUFFIXES or one.name in KUSTOMIZATIONS for one in path.rglob("*")):
            inner.append(str(path))
    if inner:
        note(f"these folders are left out: {some_of(inner)}. Name them with -f{'' if recursive else ', or add -R'}")
    if misspelt:
        note(f"kubectl needs an ending in lower case, so these files are left out: {some_of(misspelt)}")
