"""Decides which files of a checkout never reach the cluster: those that Git ignores, and those that Flux ignores."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import normalize_text
from hooks.component.render.fault import BadInput

if TYPE_CHECKING:
    from pathspec import GitIgnoreSpec

GIT_IGNORE = ".gitignore"
_GIT_TIMEOUT = 60
_LIST_IGNORED = ("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")


class IgnorePatterns(NamedTuple):
    """The ignore files of one name, in a folder and above it. The path of a folder ends with a slash."""

    file_name: str
    specs: tuple[tuple[str, GitIgnoreSpec], ...] = ()
    """The patterns of each file with the path of its folder, the nearest first."""

    def enter(self, folder: Path, prefix: str) -> IgnorePatterns:
        """Returns the patterns for the content of a folder. Raises BadInput and OSError."""
        file = folder / self.file_name
        if not self.file_name or file.is_symlink() or not file.is_file():
            return self
        from pathspec import GitIgnoreSpec  # noqa: PLC0415 - most checkouts ask Git instead

        try:
            spec = GitIgnoreSpec.from_lines(normalize_text(read_file(file)).splitlines())
        except (InvalidFileError, ValueError) as error:
            raise BadInput(f"{prefix}{self.file_name}: {error}") from None
        return self._replace(specs=((prefix, spec), *self.specs))

    def ignores(self, path: str) -> bool:
        verdicts = (spec.check_file(path.removeprefix(prefix)).include for prefix, spec in self.specs)
        return next((verdict for verdict in verdicts if verdict is not None), False)


class IgnoredByGit(NamedTuple):
    """The paths that Git has listed as ignored. It lists no tracked file, even if a pattern matches it."""

    paths: frozenset[str]

    def enter(self, _folder: Path, _prefix: str) -> IgnoredByGit:
        return self

    def ignores(self, path: str) -> bool:
        return path in self.paths


IgnoreRules = IgnorePatterns | IgnoredByGit
NOTHING_IGNORED = IgnorePatterns("")


class GitError(Exception):
    """Git is not installed, or refuses the repository."""


def ask_git(folder: Path, prefix: str) -> IgnoreRules:
    """Returns what Git ignores in a folder whose path is `prefix`. Raises `GitError`.

    The files `.gitignore` decide for a folder that is in no repository, or that its repository ignores as a whole.
    """
    if not any((candidate / ".git").exists() for candidate in (folder, *folder.resolve().parents)):
        return IgnorePatterns(GIT_IGNORE)
    if _run_git(folder, "check-ignore", "."):
        return IgnorePatterns(GIT_IGNORE)
    names = _run_git(folder, *_LIST_IGNORED).split("\0")
    return IgnoredByGit(frozenset(prefix + name for name in names if name))


def list_skipped_by_git(folder: Path) -> list[str]:
    """Returns the tracked files for which Git disregards the working tree, as a sparse checkout makes it do."""
    entries = _run_git(folder, "ls-files", "-t", "-z").split("\0")
    return [entry.removeprefix("S ") for entry in entries if entry.startswith("S ")]


def _run_git(folder: Path, *arguments: str) -> str:
    """Returns the output of a command that only reads. The exit code 1 means that it has found nothing."""
    # In a Git hook, these variables would select the hook's repository and top folder, whatever the folder is.
    environ = {
        name: value for name, value in os.environ.items() if name not in ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE")
    }
    command = ["git", "-c", "core.fsmonitor=false", *arguments]  # a repository can name any program as its monitor
    try:
        done = subprocess.run(command, cwd=folder, env=environ, capture_output=True, timeout=_GIT_TIMEOUT, check=False)  # noqa: S603 - fixed arguments
    except (OSError, subprocess.TimeoutExpired) as error:
        raise GitError(str(error)) from None
    if done.returncode not in (0, 1):
        raise GitError(done.stderr.decode(errors="replace").strip().partition("\n")[0])
    return os.fsdecode(done.stdout)
