"""Finds the file and the line of a finding.

A render does not record where an object came from, so this module searches the text of the files. It only decides what
is shown, and never whether something is a mistake.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterator, Mapping
from functools import cache
from typing import Any, NamedTuple

from hooks.aruba.model.annotations import RESOURCE_NAME
from hooks.cli.checkout.discovery import folders_of, included_paths, is_component, is_searchable, path_of_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, FileOrigin
from hooks.cli.checkout.inputs import KUSTOMIZATIONS
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig, list_at
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.archive import CHART_FILE
from hooks.component.model.names import APPLY_ORDER, DELETE_ORDER
from hooks.component.render.files import is_inside

_SUFFIXES = (".yaml", ".yml", ".json", ".tpl")
_FILE_IN_TEXT = re.compile(r"([\w./@+-]+\.\w+)(?:, document \d+)?(?:(?:, (?:near )?line |:)(\d+))?")
_FIELD_IN_TEXT = re.compile(r"\b(?:spec|metadata)(?:\.\w+|\[\d+\])+|\b[\w.-]+\.(?:com|io|sh)/[\w-]+")
_VALUE_IN_TEXT = re.compile(r"at '((?:/[\w-]+)+)'|additional propert\w+ '([\w-]+)'")
"""How Helm names a value that `values.schema.json` refuses."""
_OBJECT_IN_TEXT = re.compile(r"([A-Z]\w+) (?:([\w-]+)/)?([\w.-]+)(?:: | is | cannot )")
"""How the faults of a render begin."""
_KEY_IN_TEXT = re.compile(r"""(\b[\w.]+) has [^:]* for "([^"]+)"|'([^']+)' in (spec\.\w+)""")
"""How a message names one key of a map."""
_FIELDS_BY_PHRASE = {
    "[NameFits]": (RESOURCE_NAME, "metadata.name"),
    "is a duplicate object": ("metadata.name",),
    " in apiVersion ": ("apiVersion",),
    "would be applied before": (APPLY_ORDER,),
    "would be deleted after": (DELETE_ORDER,),
}
"""The fields that a message is about without naming them. The first that the object has is shown."""
_REFERENCE_IN_TEXT = re.compile(r"\b[A-Z]\w+ [a-z0-9-]+/([a-z0-9.-]*[a-z0-9])")
_STEP = re.compile(r"([^.\[\]]+)|\[(\d+)\]")
"""A key or an index in the path of a field."""
_NAME = re.compile(r"""["']?name["']?\s*:\s*["']?([\w.:-]+)["']?\s*(?:[,}#]|$)""", re.MULTILINE)
_VALUE = re.compile(r"\.Values((?:\.\w+)+)")


class Place(NamedTuple):
    file: str
    line: int = 1


class _Document(NamedTuple):
    start: Place
    text: str

    @property
    def name(self) -> str:
        """The value of `metadata.name`. It is empty if a template computes it."""
        offset, is_complete = self.find_keys("metadata.name")
        found = _NAME.match(self.text, offset) if is_complete else None
        return found[1] if found else ""

    def place_of(self, offset: int) -> Place:
        return self.start._replace(line=self.start.line + self.text.count("\n", 0, offset))

    def find_keys(self, path: str) -> tuple[int, bool]:
        """Returns the offset of the deepest key of a path that the text has, and whether that is the last one."""
        offset, occurrence = 0, 0
        for step in _STEP.finditer(path):
            if step[2]:
                occurrence = int(step[2])
                continue
            rest = path[step.start() :]
            if rest != step[1] and (found := self._find_key(rest, offset)):  # the key of a label or a file has dots
                return found[0], True
            if not (found := self._find_key(step[1], offset)):
                return offset, False
            offset, occurrence = found[min(occurrence, len(found) - 1)], 0
        return offset, True

    def _find_key(self, key: str, offset: int) -> list[int]:
        pattern = re.compile(rf"""(?<![\w./-])["']?{re.escape(key)}["']?\s*:""")
        return [found.start() for found in pattern.finditer(self.text, offset)]

    def find(self, field: str) -> int:
        """Returns the offset of a field, of an annotation or a value, or else of the kind."""
        offset, is_complete = self.find_keys(field)
        if field and is_complete:
            return offset
        if field.split(".", 1)[0] not in ("spec", "metadata"):
            found = list(re.finditer(rf"(?<![\w-]){re.escape(field)}(?![\w-])", self.text))
            offset = found[-1].start() if field and found else 0
        return offset or self.find_keys("kind")[0]

    def field_in(self, message: str) -> str:
        """Returns the field, the annotation or the name of another object that a message is about."""
        meant = (field for phrase, fields in _FIELDS_BY_PHRASE.items() if phrase in message for field in fields)
        if field := next((field for field in meant if self.find_keys(field)[1]), ""):
            return field
        if key := _KEY_IN_TEXT.search(message):
            return f"{key[1]}.{key[2]}" if key[1] else f"{key[4]}.{key[3]}"
        return next(iter(_FIELD_IN_TEXT.findall(message) or _REFERENCE_IN_TEXT.findall(message)), "")


class Locator:
    """`downloaded` are the Components whose templates are not among the files."""

    def __init__(self, files: Mapping[str, bytes], downloaded: Collection[Key] = ()) -> None:
        self._files = files
        self._folders = folders_of(files)
        self._downloaded = downloaded
        self._inputs: dict[tuple[str, int], list[_Document]] = {}
        self._documents = cache(self._read_documents)

    def locate(self, finding: CheckFinding) -> list[Place]:
        """Returns the place of the mistake, and then that of the template or the Component that it affects."""
        subject, text = finding.subject, finding.text
        is_downloaded = isinstance(subject, CheckedObject) and subject.key in self._downloaded
        named = [] if finding.field or is_downloaded else [*self._named_places(text)][-1:]
        if not isinstance(subject, CheckedObject):
            return named or [self._place_in_text(subject, text, finding.field)]
        if (document := self._find_document(subject)) is None:
            return [self._main_file(subject.origin.path)]
        document = self._find_patch(subject, document, finding.field or document.field_in(text)) or document
        own = document.place_of(offset := document.find(finding.field or document.field_in(text)))
        if is_component(subject.raw) and not finding.field:
            causes = named or [*self._places_in_source(subject, text)][:1]
            return [*causes, document.place_of(document.find("spec.path"))] if causes else [own]
        used = None if finding.is_about_name else _VALUE.search(document.text[offset:].partition("\n")[0])
        value = used and subject.origin.component and self._find_value(used[1][1:], subject.origin.component)
        return [value, own] if value else [own]

    def locate_object(self, obj: CheckedObject) -> Place:
        document = self._find_document(obj)
        return document.place_of(document.find("metadata.name")) if document else self._main_file(obj.origin.path)

    def _places_in_source(self, component: CheckedObject, text: str) -> Iterator[Place]:
        """Yields the value, the object or the chart that the fault of a render is about."""
        folder = path_of_component(component.raw)
        steps = (part.strip("/").replace("/", ".") for parts in _VALUE_IN_TEXT.findall(text) for part in parts if part)
        if (path := ".".join(steps)) and (value := self._find_value(path, component)):
            yield value
        if component.key in self._downloaded:
            return
        if found := _OBJECT_IN_TEXT.match(text):
            raw = {"apiVersion": "", "kind": found[1], "metadata": {"namespace": found[2] or "", "name": found[3]}}
            if document := self._find_document(CheckedObject(raw, FileOrigin(folder))):
                yield document.place_of(document.find(document.field_in(text)))
        if "chart.metadata" in text:
            yield self._main_file(folder)

    def _named_places(self, text: str) -> Iterator[Place]:
        """Yields the files that a message names, and those with a line last."""
        found = (match for match in _FILE_IN_TEXT.finditer(text) if match[1] in self._files)
        yield from (Place(match[1], int(match[2] or 1)) for match in sorted(found, key=lambda match: bool(match[2])))

    def _place_in_text(self, origin: FileOrigin, text: str, field: str) -> Place:
        """Finds the object that a message names, if it is too damaged to have a key."""
        words = set(re.findall(r"[\w.-]+", text))
        documents = self._documents(origin.path) if origin.path in self._files else []
        best = max(documents, key=lambda doc: len(words & set(re.findall(r"[\w.-]+", doc.text))), default=None)
        return best.place_of(best.find(field or best.field_in(text))) if best else self._main_file(origin.path)

    def _main_file(self, path: str) -> Place:
        candidates = (posixpath.join(path, name) for name in (CHART_FILE, *KUSTOMIZATIONS))
        return Place(next((file for file in candidates if file in self._files), path))

    def _find_value(self, path: str, component: CheckedObject) -> Place | None:
        spec = component.raw["spec"]
        folder = path_of_component(component.raw)
        names = [*reversed(spec.get("valuesFiles") or ()), "values.yaml"]
        files = (posixpath.normpath(posixpath.join(f"/{folder}", name))[1:] for name in names)
        candidates = [(self._find_document(component), f"spec.values.{path}")]
        if component.key not in self._downloaded:
            candidates += [(doc, path) for file in files if file in self._files for doc in self._documents(file)]
        for document, keys in candidates:
            if document and (found := document.find_keys(keys))[1]:
                return document.place_of(found[0])
        return None

    def _find_document(self, obj: CheckedObject) -> _Document | None:
        """Returns the document of this kind that has the object's name and most of its values, or its Component's.

        It searches all files only if the render reads none with this kind, because a template can name any base.
        """
        owner = obj.origin.component
        if owner and owner.key in self._downloaded:
            return self._find_document(owner)
        documents = self._candidates(obj) or _of_kind(self._documents(""), obj.key.kind)
        if not documents:
            return owner and self._find_document(owner)
        pairs = [_pair_pattern(key, text) for key, text in _pairs(obj.raw)]
        namesakes = [doc for doc in documents if doc.name == obj.key.name]
        return max(namesakes or documents, key=lambda doc: sum(bool(pair.search(doc.text)) for pair in pairs))

    def _find_patch(self, obj: CheckedObject, definition: _Document, field: str) -> _Document | None:
        """Returns the document that has set a field: the definition of the object, or a patch with the same name."""
        if not field or not definition.name:
            return None
        namesakes = (doc for doc in self._candidates(obj) if doc.name == definition.name and doc.find_keys(field)[1])
        value = dig(obj.raw, *(key or int(index) for key, index in _STEP.findall(field)))
        pair = _pair_pattern(field.rpartition(".")[2], str(value))
        return max(namesakes, key=lambda doc: (bool(pair.search(doc.text)), doc == definition), default=None)

    def _candidates(self, obj: CheckedObject) -> list[_Document]:
        """Returns the documents of the object's kind in the files that its render reads, its own folder first."""
        origin = obj.origin
        identity = origin.path, id(origin.component)
        if identity not in self._inputs:
            others = (path for path in paths_read_by(origin, self._files) if not is_inside(origin.path, path))
            paths = [origin.path, *sorted(path for path in others if path in self._files or path in self._folders)]
            self._inputs[identity] = [doc for path in paths for doc in self._documents(path)]
        return _of_kind(self._inputs[identity], obj.key.kind)

    def _read_documents(self, path: str) -> list[_Document]:
        files = (
            [path]
            if path in self._files
            else [name for name in self._files if is_inside(path, name) and name.lower().endswith(_SUFFIXES)]
        )
        texts = ((file, normalize_text(self._files[file])) for file in files if is_searchable(self._files, file))
        return [_Document(Place(file, line), part) for file, text in texts for line, part in split_documents(text)]


def paths_read_by(origin: FileOrigin, files: Mapping[str, bytes]) -> set[str]:
    """Returns the files and folders that a render reads, also through the bases of its kustomizations."""
    spec = origin.component.raw["spec"] if origin.component else {}
    names = map(str, (*list_at(spec, "valuesFiles"), *list_at(spec, "postBuild", "components")))
    paths = [posixpath.normpath(posixpath.join(f"/{origin.path}", name))[1:] for name in names]
    return included_paths(files, [origin.path, *paths])


def _of_kind(documents: list[_Document], kind: str) -> list[_Document]:
    pattern = re.compile(rf"""kind["']?\s*:\s*["']?{re.escape(kind)}\b(?!\s*,?\s*name:)""")
    return [doc for doc in documents if pattern.search(doc.text)]


def _pair_pattern(key: str, text: str) -> re.Pattern[str]:
    return re.compile(rf"""{re.escape(key)}["']?\s*:\s*["']?{re.escape(text)}(?![\w.-])""")


def _pairs(value: Any, key: str = "", limit: int = 4) -> Iterator[tuple[str, str]]:
    """Yields the keys and the short values near the top of an object."""
    if isinstance(value, dict | list) and limit:
        for name, item in value.items() if isinstance(value, dict) else ((key, item) for item in value):
            yield from _pairs(item, str(name), limit - 1)
    elif isinstance(value, str | int) and len(str(value)) < 100:
        yield key, str(value)
