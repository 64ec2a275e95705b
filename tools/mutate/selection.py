"""Chooses the lines to mutate: those that have changed since a commit, or all lines of the named files."""

import re
import subprocess
from collections.abc import Sequence
from pathlib import Path

PACKAGE = Path("hooks")
_HUNK = re.compile(r"^@@ -\S+ \+(\d+)(?:,(\d+))? @@", re.MULTILINE)

Selection = dict[str, list[int]]
"""The line numbers of each file."""


class SelectionError(Exception):
    pass


def select_lines(paths: Sequence[Path], since: str | None) -> Selection:
    """Returns the lines of these files and folders, or of the package. With `since`, returns only the changed lines."""
    files = sorted({file for path in paths or [PACKAGE] for file in _python_files(path)})
    if since is None:
        return {file: _all_lines(file) for file in files}
    base = _git("merge-base", "--end-of-options", since, "HEAD").strip()
    changed = _git("diff", "-z", "--name-only", base).split("\0")
    untracked = _git("ls-files", "-z", "--others", "--exclude-standard").split("\0")
    selection = {file: _changed_lines(file, base) for file in files if file in changed}
    return selection | {file: _all_lines(file) for file in files if file in untracked}


def _python_files(path: Path) -> list[str]:
    path = path.resolve()
    candidates = path.rglob("*.py") if path.is_dir() else [path]
    files = [file for file in candidates if file.is_file() and file.suffix == ".py"]
    if not files or not path.is_relative_to(PACKAGE.resolve()):
        raise SelectionError(f"{path} is not a Python file or a package in {PACKAGE}")
    return [str(file.relative_to(Path.cwd())) for file in files]


def _all_lines(file: str) -> list[int]:
    count = len(Path(file).read_bytes().splitlines())
    return list(range(1, count + 1))


def _changed_lines(file: str, base: str) -> list[int]:
    diff = _git("diff", "--unified=0", "--no-color", "--no-ext-diff", base, "--", file)
    lines: list[int] = []
    for first, count in _HUNK.findall(diff):
        lines += range(int(first), int(first) + int(count or 1))
    return lines


def _git(*arguments: str) -> str:
    command = ["git", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SelectionError(f"git {arguments[0]} failed: {done.stderr.strip()}")
    return done.stdout
