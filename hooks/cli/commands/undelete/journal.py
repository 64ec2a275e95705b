"""Keeps objects in a file while `undelete` replaces them: for a moment, the cluster has no copy."""

import json
import os
from collections.abc import Mapping
from pathlib import Path
from tempfile import NamedTemporaryFile
from urllib.parse import quote

from hooks.aruba.model.catalog import Catalog
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView, parse_cloud_object, parse_component
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_json
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.component.model.resources import COMPONENT


class UndeleteJournal:
    """The unfinished runs for one cluster, a file for each. A file has cloud objects, or one Component."""

    def __init__(self, server: str, environ: Mapping[str, str]) -> None:
        state = Path(environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state")
        self._folder = state / "aruba-hooks" / "undelete" / quote(server, safe="")

    def load_unfinished(self, catalog: Catalog) -> dict[Path, list[ObjectView]]:
        found = {}
        problems: list[str] = []
        for file in sorted(self._folder.glob("*.json")):
            try:
                objects = read_json(str(file), read_file(file))
                found[file] = [_parse(catalog, raw) for raw in objects]
            except InvalidFileError as error:
                problems += error.args
            except (LookupError, TypeError, ValueError, AttributeError):
                problems.append(f"{file} is not a list of this operator's objects")
        if problems:
            text = "; ".join(problems)
            raise CommandError(f"{text}. It may contain the only copy of an object: repair it, or move it away")
        return found

    def find(self, catalog: Catalog, key: Key) -> dict[Path, list[ObjectView]]:
        """Returns the unfinished runs that have saved this object."""
        runs = self.load_unfinished(catalog).items()
        return {file: saved for file, saved in runs if any(obj.key == key for obj in saved)}

    @staticmethod
    def remove(file: Path) -> None:
        file.unlink(missing_ok=True)

    def save(self, on_hold: list[ObjectView], replacing: Path | None = None) -> Path:
        """Writes the objects atomically, to a file that only the user can read, and returns its path."""
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            with NamedTemporaryFile("w", dir=self._folder, delete=False) as file:
                json.dump([obj.raw for obj in on_hold], file)
                file.flush()
                os.fsync(file.fileno())
            return Path(file.name).replace(replacing or f"{file.name}.json")
        except OSError as error:
            raise CommandError(f"cannot save the objects ({error}): set XDG_STATE_HOME to a writable folder") from None


def _parse(catalog: Catalog, raw: Raw) -> ObjectView:
    return parse_component(raw) if raw["kind"] == COMPONENT.kind else parse_cloud_object(catalog[raw["kind"]], raw)
