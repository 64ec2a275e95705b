"""Reads Kubernetes objects from YAML and JSON files with any number of documents."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_text
from hooks.component.render.parser import ParseFault, parse
from hooks.component.render.run_together import run_together

if TYPE_CHECKING:
    from hooks.meta.objects import Raw  # pydantic would double the worker's start time

_MARKER = re.compile(r"^(?:---|\.\.\.)(?=[\s#]|\Z)", re.MULTILINE)
_UNUSUAL = re.compile("\r(?!\n)|(?<![^\n])\ufeff")
"""Old line ends, and the byte order marks of files that were joined. Both would hide a marker."""
_ESCAPE = re.compile(r"\\ud[89ab]\w\w\\ud[c-f]\w\w|\\.", re.IGNORECASE)
_BLANKS = re.compile(r"[\s\ufeff]*")
_TEMPLATE_COMMENT = re.compile(r"\{\{-?\s*/\*.*?(?:\*/\s*-?\}\}|\Z)", re.DOTALL)
NAMED = 5
"""How many faults a message contains."""


def read_objects(files: Mapping[str, str]) -> list[Raw]:
    """Returns the objects of all files in their order. Raises BadInput with the first faults."""
    objects, faults = read(files)
    if faults:
        more = f"; and {len(faults) - NAMED} more" if len(faults) > NAMED else ""
        raise BadInput("; ".join(faults[:NAMED]) + more)
    return objects


def read_map(name: str, content: bytes) -> Raw:
    """Reads a file with one YAML map."""
    text = as_text(content)
    return _map(name, ParseFault(wrong) if (wrong := _no_text(text)) else parse(text), 1, secret=False)


def read_maps(name: str, content: bytes, secret: bool = False) -> list[Raw]:
    """Reads a file with a YAML map in each document."""
    text = as_text(content)
    if wrong := _no_text(text):
        return [_map(name, ParseFault(wrong), 1, secret)]
    return [_map(name, parse(document), line, secret) for line, document in _documents(text)]


def _map(name: str, found: Raw | ParseFault, line: int, secret: bool) -> Raw:
    """Raises a fault. The parser may quote a value, so its words are not shown for a `secret`."""
    if isinstance(found, ParseFault):
        raise BadInput(f"{name}{_near(found, line)}: {'this is no valid YAML object' if secret else found.text}")
    return found


def _near(fault: ParseFault, first_line: int) -> str:
    return f", near line {first_line + fault.line - 1}" if fault.line else ""


def check_separated(name: str, text: str) -> None:
    """Raises BadInput if two objects run together in a file that kustomize will read."""
    for line, document in () if _no_text(text) else _json_documents(name, text) or _documents(text):
        if fault := run_together(document):
            raise BadInput(f"{name}{_near(fault, line)}: {fault.text}")


def read(files: Mapping[str, str]) -> tuple[list[Raw], list[str]]:
    """Returns the objects of all files in their order, and what is wrong with the files.

    Lists are opened. A byte that is no UTF-8 is expected as a surrogate, as `surrogateescape` makes them.
    """
    objects: list[Raw] = []
    faults: list[str] = []
    for name, text in files.items():
        if wrong := _no_text(text):
            faults.append(f"{name}: {wrong}")
            continue
        for number, (line, document) in enumerate(_json_documents(name, text) or _documents(text), 1):
            found = run_together(document) or parse(document)
            where = f"{name}, document {number}"
            if isinstance(found, ParseFault):
                faults.append(f"{where}{_near(found, line)}: {found.text}")
            elif found:
                for item in _opened(found):
                    if isinstance(item, str):
                        faults.append(f"{where}: {item}")
                    else:
                        objects.append(item)
    return objects, faults


def is_blank(template: str) -> bool:
    """Says whether a file has only comments and separators."""
    return not any(_documents(_TEMPLATE_COMMENT.sub("", template)))


def _no_text(text: str) -> str | None:
    if "\0" in text:  # the parser, which is a C function, would stop there
        return "the file contains a NUL character, so it is no YAML"
    try:
        text.encode()
    except UnicodeEncodeError:
        return "the file is not encoded in UTF-8"
    return None


def _documents(text: str) -> Iterator[tuple[int, str]]:
    """Yields the documents that have content, each with the number of its first line."""
    line = 1
    for document in _MARKER.split(_UNUSUAL.sub(lambda found: "\n" * (found[0] == "\r"), text)):
        if any(_has_content(row) for row in document.split("\n")):
            yield line, document
        line += document.count("\n")


def _json_documents(name: str, text: str) -> list[tuple[int, str]]:
    """Returns the objects of a JSON file as YAML documents. kubectl needs no marker between them."""
    documents: list[tuple[int, str]] = []
    line, previous, end = 1, 0, 0
    while name.lower().endswith(".json") and (blanks := _BLANKS.match(text, end)) and blanks.end() < len(text):
        start = blanks.end()
        try:
            _, end = json.JSONDecoder().raw_decode(text, start)
        except (ValueError, RecursionError):  # the YAML parser reads it, or names the place
            return []
        line, previous = line + text.count("\n", previous, start), start
        documents.append((line, _ESCAPE.sub(_as_yaml, text[start:end])))
    return documents


def _as_yaml(escape: re.Match[str]) -> str:
    """Resolves the escapes that YAML lacks: that of a slash, and pairs of surrogates."""
    return str(json.loads(f'"{escape[0]}"')) if escape[0] == "\\/" or len(escape[0]) > 2 else escape[0]


def _has_content(row: str) -> bool:
    """Whether a line is more than blank, a comment or a directive such as %YAML."""
    return row.strip()[:1] not in ("", "#", "%")


def _opened(found: Any, outer: Raw | None = None) -> Iterator[Raw | str]:
    """Yields the object, or those in it if it is a list, and a text for each that is no Kubernetes object."""
    if not isinstance(found, dict):
        yield "an item of the list is no object"
        return
    if outer and outer["kind"] != "List":  # the items of a ConfigMapList need not say that they are ConfigMaps
        found = {"apiVersion": outer["apiVersion"], "kind": outer["kind"].removesuffix("List"), **found}
    if missing := [key for key in ("apiVersion", "kind") if not _is_name(found.get(key))]:
        yield f"{' and '.join(missing)} must be set, as in every Kubernetes object"
    elif found["kind"] == "List" and "items" not in found:
        yield "the List has no field items: restore the rest of the file"
    elif found["kind"].endswith("List") and "items" in found:
        items = found.get("items") or []
        if not isinstance(items, list):
            yield f"items of the {found['kind']} must be a list"
            return
        for item in items:
            yield from _opened(item, found)
    else:
        yield found


def _is_name(value: Any) -> bool:
    return isinstance(value, str) and value != ""
