"""Finds the objects that have the damaged text of a template.

One file can have many objects, and its text can reach others through helpers, patches and generators. So the folder is
rendered once more, with a marker at each damaged place, and the results are compared. Text that reaches no object,
such as a comment, causes no warning. The marked objects are never applied.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.render.files import as_bytes, as_text
from hooks.component.render.generated.fields import GENERATED_SUFFIX, field_texts, holder_name
from hooks.component.render.manifest_files import MANIFEST_SUFFIXES
from hooks.component.render.parser import parse
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

_MARKER = re.compile(r"damagedtext(\d+)x", re.IGNORECASE)
_CHECKSUM = re.compile(r"[0-9a-f]{32,}")


class Markers:
    """The markers of one render. `suspected` are the warnings of the real render, which name no object yet."""

    def __init__(self, suspected: Collection[TextWarning]) -> None:
        self.suspected = suspected
        self._warnings: dict[str, TextWarning] = {}

    def add(self, warning: TextWarning) -> str:
        """Returns a text that stands for the warning, and that is valid in names and in all kinds of YAML strings."""
        number = str(len(self._warnings))
        self._warnings[number] = warning
        return f"damagedtext{number}x"

    def insert(self, path: str, text: str, offsets: list[int]) -> str:
        """Marks the actions of another program at these offsets, if the real render has suspected the file."""
        if TextWarning(Change.FOREIGN_TEMPLATE, path) not in self.suspected:
            return text
        parts = []
        line = 1
        position = 0
        for offset in offsets:
            line += text.count("\n", position, offset)
            parts += [text[position:offset], self.add(TextWarning(Change.FOREIGN_TEMPLATE, path, line))]
            position = offset
        return "".join(parts) + text[position:]

    def find_in(self, obj: Raw) -> set[TextWarning]:
        """Returns the missing values of an object, and the first foreign action of each other file."""
        numbers = _MARKER.findall(f"{obj} {field_texts(obj)}")
        found = sorted(self._warnings[number] for number in numbers if number in self._warnings)
        missing = {warning for warning in found if warning.change is Change.MISSING_VALUE}
        first_by_file = {warning.subject: warning for warning in reversed(found)}
        files_with_missing = {warning.subject for warning in missing}
        return missing | {warning for path, warning in first_by_file.items() if path not in files_with_missing}


def without_broken_documents(tree: Mapping[str, bytes]) -> dict[str, bytes]:
    """Leaves out the documents that a marker has made invalid, so that the others can still be compared."""
    result = dict(tree)
    for path, content in tree.items():
        if path.endswith(MANIFEST_SUFFIXES) and _MARKER.search(as_text(content)):
            documents = [document for _, document in split_documents(normalize_text(content))]
            valid = [document for document in documents if not isinstance(parse(document), ParseFault)]
            if valid != documents:
                result[path] = as_bytes("\n---\n".join(valid))
    return result


def find_affected_objects(
    objects: list[Raw], suspected: Collection[TextWarning], render: Callable[[Markers], list[Raw]]
) -> Iterator[TextWarning]:
    """Yields the warnings with their objects. If the marked render has no objects, any object may have the text."""
    markers = Markers(suspected)
    marked = render(markers)
    by_name: dict[str, set[TextWarning]] = {}
    for obj in marked:
        by_name.setdefault(_unmarked_name(obj), set()).update(markers.find_in(obj))
    unplaced = _find_unplaced(suspected, {warning for found in by_name.values() for warning in found})
    for obj in find_changed_objects(objects, marked):
        warnings = by_name.get(_unmarked_name(obj)) or unplaced
        yield from (warning._replace(manifest=manifest_name(obj)) for warning in warnings)


def find_changed_objects(objects: list[Raw], others: list[Raw]) -> list[Raw]:
    """Returns the objects that another render does not have."""
    unaffected = set(map(_content, others))
    return [obj for obj in objects if _content(obj) not in unaffected]


def _find_unplaced(suspected: Collection[TextWarning], placed: set[TextWarning]) -> Collection[TextWarning]:
    """Returns the likely causes of a difference without a marker, as after a template has encoded the text."""
    placed_files = {warning.subject for warning in placed}
    unplaced = [warning for warning in suspected if warning.subject not in placed_files] or suspected
    return [warning for warning in unplaced if warning.change is Change.MISSING_VALUE] or unplaced


def _unmarked_name(obj: Raw) -> str:
    return _MARKER.sub("", "/".join(holder_name(obj)))


def _content(obj: Raw) -> frozenset[tuple[str, str]]:
    """Returns the fields without the hashes of other objects. A workload is not damaged because its ConfigMap is."""
    return frozenset(
        (path, GENERATED_SUFFIX.sub("", text))
        for path, text in field_texts(obj).items()
        if not ("/annotations/" in path and _CHECKSUM.fullmatch(text))
    )
