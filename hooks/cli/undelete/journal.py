"""Keeps objects in a file while `undelete` replaces them: for a moment, the cluster has no copy."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from pathlib import Path
from tempfile import NamedTemporaryFile
from urllib.parse import quote

from hooks.aruba.model.catalog import Catalog
from hooks.cli.shared.hierarchy import Member, member
from hooks.cli.shared.objects import CommandError
from hooks.reading.documents import read_json
from hooks.reading.fault import Unreadable
from hooks.reading.files import read_file


class Journal:
    """The unfinished runs for one cluster, a file for each."""

    def __init__(self, server: str, environ: Mapping[str, str]) -> None:
        state = Path(environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state")
        self._folder = state / "aruba-hooks" / "undelete" / quote(server, safe="")

    def unfinished(self, catalog: Catalog) -> dict[Path, list[Member]]:
        found = {}
        faults: list[str] = []
        for file in sorted(self._folder.glob("*.json")):
            try:
                found[file] = [member(catalog[raw["kind"]], raw) for raw in read_json(str(file), read_file(file))]
            except Unreadable as fault:
                faults += fault.args
            except (LookupError, TypeError, ValueError, AttributeError):
                faults.append(f"{file} is no list of this operator's objects")
        if faults:
            raise CommandError(
                f"{'; '.join(faults)}. It may have the only copy of an object: repair it, or move it away"
            )
        return found

    @staticmethod
    def forget(file: Path) -> None:
        file.unlink(missing_ok=True)

    def save(self, held: list[Member], replacing: Path | None = None) -> Path:
        """Writes the whole file or none. Only the user can read it."""
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            with NamedTemporaryFile("w", dir=self._folder, delete=False) as file:
                json.dump([one.raw for one in held], file)
                file.flush()
                os.fsync(file.fileno())
            return Path(file.name).replace(replacing or f"{file.name}.json")
        except OSError as fault:
            raise CommandError(f"cannot save the objects ({fault}): set XDG_STATE_HOME to a writable folder") from None
