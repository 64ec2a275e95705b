"""A local folder as the files of a source."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from hooks.component.render.files import not_ignored


class SourceFolder(Mapping[str, bytes]):
    """The plain files below a folder, without `.git`. Reads a file only when it is needed, and follows no link."""

    def __init__(self, root: Path) -> None:
        self.skipped: list[str] = []
        self._paths = dict(self._walk(root, ""))

    def _walk(self, folder: Path, prefix: str) -> Iterator[tuple[str, Path]]:
        for path in sorted(folder.iterdir()):
            if path.name == ".git":
                continue
            if path.is_symlink() or not (path.is_dir() or path.is_file()):
                self.skipped.append(prefix + path.name)
            elif path.is_dir():
                yield from self._walk(path, f"{prefix}{path.name}/")
            else:
                yield prefix + path.name, path

    def leave_out(self, ignore_file: str) -> None:
        """Forgets the files that an ignore file at the top lists. Raises BadInput."""
        self._paths = {name: self._paths[name] for name in not_ignored(self, ignore_file)}

    def __getitem__(self, name: str) -> bytes:
        return self._paths[name].read_bytes()

    def __iter__(self) -> Iterator[str]:
        return iter(self._paths)

    def __len__(self) -> int:
        return len(self._paths)
