"""A local folder as the files of a source."""

from collections.abc import Iterator
from pathlib import Path

from hooks.cli.checkout.ignore_rules import (
    GIT_IGNORE,
    NOTHING_IGNORED,
    GitError,
    IgnoredByGit,
    IgnorePatterns,
    IgnoreRules,
    ask_git,
    list_skipped_by_git,
)
from hooks.common.text import list_first
from hooks.component.render.fault import BadInput
from hooks.component.render.files import MAX_FOLDER_BYTES, LazyFiles


class SourceFolder(LazyFiles):
    """The plain files below a folder, without `.git`. Reads a file only when it is needed, and follows no link.

    With `as_commit`, it has only what a commit of all changes would contain. It also leaves out what the files with
    the name `ignore_file` list. Raises BadInput and OSError.
    """

    def __init__(self, root: Path, *, as_commit: bool = False, ignore_file: str = "") -> None:
        self.skipped: list[str] = []
        """Links and other entries that are no regular files."""
        self._maybe_tracked: list[str] = []
        self._skipped_by_git: list[str] = []
        self._as_commit = as_commit
        self._git_failure = ""
        self._paths = dict(self._walk(root, "", NOTHING_IGNORED, IgnorePatterns(ignore_file)))

    def _walk(self, folder: Path, prefix: str, git: IgnoreRules, other: IgnorePatterns) -> Iterator[tuple[str, Path]]:
        """Enters a folder that only `other` ignores, because Flux lets a pattern include a file in it again."""
        try:
            entries = sorted(folder.iterdir())
        except OSError:
            if other.ignores(prefix):
                return
            raise
        if self._as_commit and (not prefix or folder / ".git" in entries):
            git = self._ask_git(folder, prefix)
        git, other = git.enter(folder, prefix), other.enter(folder, prefix)
        for path in (path for path in entries if path.name != ".git"):
            is_folder = path.is_dir() and not path.is_symlink()
            name = f"{prefix}{path.name}/" if is_folder else prefix + path.name
            if git.ignores(name):
                if self._git_failure:
                    self._maybe_tracked.append(name)
            elif is_folder:
                yield from self._walk(path, name, git, other)
            elif other.ignores(name):
                continue
            elif path.is_symlink() or not path.is_file():
                self.skipped.append(name)
            else:
                yield name, path

    def _ask_git(self, folder: Path, prefix: str) -> IgnoreRules:
        try:
            rules = ask_git(folder, prefix)
            if isinstance(rules, IgnoredByGit):
                self._skipped_by_git += (prefix + name for name in list_skipped_by_git(folder))
        except GitError as error:
            self._git_failure = str(error)
            return IgnorePatterns(GIT_IGNORE)
        return rules

    def describe_doubts(self) -> Iterator[str]:
        """Names the paths for which a commit may have something else than this folder."""
        if self._skipped_by_git:
            yield (
                "a commit would not change these files, but they count as deleted or edited here, because of a sparse "
                f"checkout or --skip-worktree: {list_first(self._skipped_by_git)}. If they matter, use a full checkout"
            )
        if self._maybe_tracked:
            cause = f"Git does not say which files it tracks ({self._git_failure})"
            yield f"{cause}, so all that {GIT_IGNORE} lists is left out: {list_first(self._maybe_tracked)}"

    def size(self, name: str) -> int:
        return self._paths[name].stat().st_size

    def __getitem__(self, name: str) -> bytes:
        """Raises BadInput for a file that no render accepts, so that it does not exhaust the memory."""
        if self.size(name) > MAX_FOLDER_BYTES:
            raise BadInput(
                f"{name} has more than {MAX_FOLDER_BYTES >> 20} MiB: remove it, or list it in an ignore file"
            )
        return self._paths[name].read_bytes()

    def __contains__(self, name: object) -> bool:
        return name in self._paths

    def __iter__(self) -> Iterator[str]:
        return iter(self._paths)

    def __len__(self) -> int:
        return len(self._paths)
