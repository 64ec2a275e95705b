"""Reads Kubernetes objects, maps and values from YAML and JSON files with any number of documents."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping
from functools import reduce
from typing import TYPE_CHECKING, Any, NamedTuple

from hooks.meta.nesting import parsed
from hooks.reading.causes import explained
from hooks.reading.fault import A_LIST, A_VALUE, REQUIRED, Parse, ParseFault, Unreadable
from hooks.reading.run_together import run_together
from hooks.reading.splitting import json_documents, split
from hooks.reading.text import NOT_UTF8, WRONG_ENCODING, binary, plain, wrongly_encoded

if TYPE_CHECKING:
    from hooks.meta.objects import Raw  # pydantic would double the start time of a render worker

Content = bytes | str | Unreadable
_LOST = "\ue002"


class Found(NamedTuple):
    objects: list[tuple[str, Raw]]
    """Each with the name of its file."""
    faults: list[str]


def _parse(text: str) -> Raw | ParseFault:
    from hooks.reading.parser import parse  # noqa: PLC0415 - a render worker needs no PyYAML

    return parse(text)


def read_objects(
    files: Mapping[str, Content], note: Callable[[str], None] | None = None, parse: Parse = _parse
) -> list[tuple[str, Raw]]:
    """Returns the objects in their order, each with the name of its file. Raises the faults of all files at once."""
    objects, faults = find_objects(files, note, parse)
    if faults:
        raise Unreadable(*faults)
    return objects


def find_objects(
    files: Mapping[str, Content], note: Callable[[str], None] | None = None, parse: Parse = _parse
) -> Found:
    """Opens Lists. With `note`, it reports but accepts the files of other tools, and objects that run together."""
    result = Found([], [])
    for name, content in files.items():
        try:
            documents = split(_text(name, content))
        except Unreadable as fault:
            result.faults.extend(fault.args)
            continue
        for number, (line, document) in enumerate(documents, 1):
            where = f"{name}, document {number}"
            if lost := run_together(NOT_UTF8.sub(_LOST, document), parse):
                (note or result.faults.append)(f"{where}{_near(lost, line)}: {lost.text}")
            found = {} if lost and not note else _read(document, parse)
            if note and (why := _foreign(found)):
                note(f"{where} is left out, because {why}")
            elif isinstance(found, ParseFault):
                result.faults.append(f"{where}{_near(found, line)}: {found.text}")
            elif found:
                items = list(_opened(found))
                result.objects.extend((name, item) for item in items if isinstance(item, dict))
                result.faults.extend(f"{where}: {item}" for item in items if isinstance(item, str))
    return result


def read_map(name: str, content: Content, parse: Parse = _parse) -> Raw:
    """Reads a file with one map. As in a kubeconfig or a Chart.yaml, further documents do not count."""
    text = _text(name, content)
    line, document = only[0] if len(only := json_documents(text)) == 1 else (1, text)
    if isinstance(found := _read(document, parse), ParseFault):
        raise Unreadable(f"{name}{_near(found, line)}: {found.text}")
    return found


def read_json(name: str, content: Content) -> Any:
    """Reads a file that must be JSON, of any type."""
    text = _text(name, content)
    try:
        if wrong := wrongly_encoded(text):
            raise Unreadable(f"{name}, line {wrong.line}: {wrong.text}")
        return parsed(json.loads, text.encode())
    except json.JSONDecodeError as error:
        raise Unreadable(f"{name}, line {error.lineno}: this is no valid JSON: {error.msg}") from None


def read_values(files: Mapping[str, Content], parse: Parse = _parse, *, secret: bool = False) -> Raw:
    """Merges values files as `helm -f` does: first the documents of each file, then the files."""
    values: Raw = {}
    faults: list[str] = []
    for name, content in files.items():
        try:
            values = merged(values, reduce(merged, _maps(name, content, parse, secret), {}))
        except Unreadable as fault:
            faults += fault.args
    if faults:
        raise Unreadable(*faults)
    return values


def merged(base: Raw, top: Raw) -> Raw:
    """Merges maps at all levels. Any other value in `top` replaces that in `base`, also a list."""
    both = {key for key, value in top.items() if isinstance(value, dict) and isinstance(base.get(key), dict)}
    return base | top | {key: merged(base[key], top[key]) for key in both}


def check_separated(name: str, content: bytes, parse: Parse = _parse) -> None:
    """Raises `Unreadable` if two objects run together in a file that another program will read."""
    text = plain(content)
    for line, document in () if binary(text) else split(NOT_UTF8.sub(_LOST, text)):
        if fault := run_together(document, parse):
            raise Unreadable(f"{name}{_near(fault, line)}: {fault.text}")


def _maps(name: str, content: Content, parse: Parse, secret: bool) -> list[Raw]:
    """Reads a map from each document. A parser's own words may quote a value, so they are not shown for a `secret`."""
    found = [(line, _read(document, parse, secret)) for line, document in split(_text(name, content))]
    if faults := [f"{name}{_near(one, line)}: {one.text}" for line, one in found if isinstance(one, ParseFault)]:
        raise Unreadable(*faults)
    return [one for _, one in found if isinstance(one, dict)]


def _text(name: str, content: Content) -> str:
    if isinstance(content, Unreadable):
        raise content
    text = plain(content)
    if fault := binary(text):  # a parser in C would stop there
        raise Unreadable(f"{name}, line {fault.line}: {fault.text}")
    return text


def _read(document: str, parse: Parse, secret: bool = False) -> Raw | ParseFault:
    """Accepts another encoding in comments. In a value, kubectl would damage the text without a word."""
    wrong = wrongly_encoded(document)
    found = parse(NOT_UTF8.sub(_LOST, document) if wrong else document)
    if isinstance(found, ParseFault):
        return explained(found, document) or (found._replace(text="this is no valid YAML object") if secret else found)
    if wrong and _LOST in json.dumps(found, ensure_ascii=False):
        return wrongly_encoded(re.sub(r"(?m)(^|[ \t])#.*", "", document)) or ParseFault(WRONG_ENCODING, wrong.line)
    return found


def _foreign(found: Raw | ParseFault) -> str:
    """Says why a document is not meant as an object. A Chart.yaml has an apiVersion, but one without a group."""
    if isinstance(found, ParseFault):
        return "it is no object" if found.text in (A_LIST, A_VALUE) else ""
    if not found or found.get("kind") == "List" or "/" in str(found.get("apiVersion")):
        return ""
    return " and ".join(f"it has no {key}" for key in ("apiVersion", "kind") if key not in found)


def _near(fault: ParseFault, first_line: int) -> str:
    return f", near line {first_line + fault.line - 1}" if fault.line else ""


def _opened(found: Any, outer: Raw | None = None) -> Iterator[Raw | str]:
    """Yields the object, or those in it if it is a list, and a text for each that is no Kubernetes object."""
    if not isinstance(found, dict):
        yield "an item of the list is no object"
        return
    if found.get("kind") == "List":
        found = {"apiVersion": "v1", **found}
    elif outer and outer["kind"] != "List":  # the items of a ConfigMapList need not say that they are ConfigMaps
        found = {"apiVersion": outer["apiVersion"], "kind": outer["kind"].removesuffix("List"), **found}
    if missing := [key for key in ("apiVersion", "kind") if not _is_name(found.get(key))]:
        yield f"{' and '.join(missing)} {REQUIRED}"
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
