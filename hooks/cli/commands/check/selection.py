"""Decides which objects and findings concern the files that the command line names."""

import posixpath
from collections.abc import Iterable, Mapping, Sequence

from hooks.cli.checkout.discovery import parents_of
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin
from hooks.cli.commands.check.locations import Locator, Place, paths_read_by
from hooks.cli.commands.check.rendering import inputs_of
from hooks.component.archive import CHART_FILE


class FileSelection:
    """A manifest stands for its objects, and another file for all objects of the renders that read it.

    A selected Component also stands for all that it renders. `origins` are the files and folders that were read.
    """

    def __init__(
        self,
        selected: Iterable[str],
        files: Mapping[str, bytes],
        origins: Iterable[FileOrigin],
        objects: Sequence[CheckedObject],
        locator: Locator,
    ) -> None:
        self._selected = set(selected)
        self._objects: set[int] = set()
        """The IDs of the selected objects, because two objects can have the same key."""
        self._failed: set[tuple[str, int]] = set()
        """The renders that read a selected file and have no objects."""
        self._failed_components: set[int] = set()
        self.used: set[str] = set()
        """The selected files that some object or render comes from."""
        by_origin: dict[tuple[str, int], list[CheckedObject]] = {}
        for obj in objects:
            by_origin.setdefault(_identify(obj.origin), []).append(obj)
        for identity, origin in {_identify(origin): origin for origin in origins}.items():
            inputs = paths_read_by(origin, files)
            read = {file for file in self._selected if not inputs.isdisjoint((file, *parents_of(file)))}
            self.used |= read
            if read and identity in by_origin:
                is_chart = posixpath.join(origin.path, CHART_FILE) in files
                chosen = by_origin[identity] if is_chart else _defined_in(read, by_origin[identity], locator)
                self._objects.update(map(id, chosen))
            elif read:
                self._failed.add(identity)
                self._failed_components.add(id(origin.component))
        inputs_in_files = {obj.key for obj in objects if id(obj) in self._objects}
        self._objects.update(id(obj) for obj in objects if not inputs_in_files.isdisjoint(inputs_of(obj)))

    def has_object(self, obj: CheckedObject | None) -> bool:
        return obj is not None and (id(obj) in self._objects or self.has_object(obj.origin.component))

    def has_finding(self, finding: CheckFinding, places: Iterable[Place]) -> bool:
        if any(place.file in self._selected for place in places):
            return True
        if isinstance(finding.subject, FileOrigin):
            return _identify(finding.subject) in self._failed
        is_failed_render = id(finding.subject) in self._failed_components
        return is_failed_render or self.has_object(finding.subject) or self.has_object(finding.other)


def _identify(origin: FileOrigin) -> tuple[str, int]:
    return origin.path, id(origin.component)


def _defined_in(files: set[str], objects: list[CheckedObject], locator: Locator) -> list[CheckedObject]:
    """Returns the objects that are defined in the files, or all if one of the files defines none, as values do."""
    located = [(locator.locate_object(obj).file, obj) for obj in objects]
    if files - {file for file, _ in located}:
        return objects
    return [obj for file, obj in located if file in files]
