"""Reads Kubernetes objects, maps and values from YAML and JSON files with any number of documents."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from functools import reduce
from typing import Any, NamedTuple

from hooks.common.json_depth import parse_any_depth
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import (
    CIRCULAR_ALIAS,
    EXCESSIVE_ALIASES,
    IS_LIST,
    IS_SCALAR,
    REQUIRED,
    InvalidFileError,
    Parse,
    ParseFault,
)
from hooks.common.parsing.hints import explain_syntax_error
from hooks.common.parsing.missing_separator import find_missing_separator
from hooks.common.parsing.splitting import json_documents, split_documents
from hooks.common.parsing.text import NOT_UTF8, WRONG_ENCODING, find_bad_encoding, find_nul, normalize_text, read_text

Content = bytes | str | InvalidFileError
_UNDECODABLE = "\ue002"
_ANCHOR = re.compile(r"&([\w-]+)")
_ALIAS = re.compile(r"\*([\w-]+)")


class ParsedFiles(NamedTuple):
    objects: list[tuple[str, Raw]]
    """Each with the name of its file."""
    faults: list[str]


def _parse(text: str) -> Raw | ParseFault:
    from hooks.common.parsing.parser import parse  # noqa: PLC0415 - a render worker needs no PyYAML

    return parse(text)


def read_objects(
    files: Mapping[str, Content], on_warning: Callable[[str], None] | None = None, parse: Parse = _parse
) -> list[tuple[str, Raw]]:
    """Returns the objects in their order, each with the name of its file. Raises the faults of all files at once."""
    objects, faults = find_objects(files, on_warning, parse)
    if faults:
        raise InvalidFileError(*faults)
    return objects


def find_objects(
    files: Mapping[str, Content], on_warning: Callable[[str], None] | None = None, parse: Parse = _parse
) -> ParsedFiles:
    """Returns the objects in the files, with Lists flattened, and all faults.

    With `on_warning`, the files of other tools and objects without a separator are reported to it and accepted.
    """
    result = ParsedFiles([], [])
    for name, content in files.items():
        try:
            documents = split_documents(_decode(name, content))
        except InvalidFileError as fault:
            result.faults.extend(fault.args)
            continue
        for number, (line, document) in enumerate(documents, 1):
            where = f"{name}, document {number}"
            if separator_fault := find_missing_separator(NOT_UTF8.sub(_UNDECODABLE, document), parse):
                report = on_warning or result.faults.append
                report(f"{where}{_line_suffix(separator_fault, line)}: {separator_fault.text}")
            found = {} if separator_fault and not on_warning else _parse_document(document, parse)
            if on_warning and (reason := _non_object_reason(found)):
                on_warning(f"{where} is left out, because {reason}")
            elif isinstance(found, ParseFault):
                result.faults.append(f"{where}{_line_suffix(found, line)}: {found.text}")
            elif found:
                items = list(_flatten_lists(found))
                result.objects.extend((name, item) for item in items if isinstance(item, dict))
                result.faults.extend(f"{where}: {item}" for item in items if isinstance(item, str))
    return result


def read_map(name: str, content: Content, parse: Parse = _parse) -> Raw:
    """Reads a file with one map. As in a kubeconfig or a Chart.yaml, further documents do not count."""
    text = _decode(name, content)
    line, document = documents[0] if len(documents := json_documents(text)) == 1 else (1, text)
    if isinstance(parsed := _parse_document(document, parse), ParseFault):
        raise InvalidFileError(f"{name}{_line_suffix(parsed, line)}: {parsed.text}")
    return parsed


def read_json(name: str, content: bytes | str) -> Any:
    """Reads a file that must be JSON, of any type."""
    text = read_text(name, content)
    try:
        return parse_any_depth(json.loads, text.encode())
    except json.JSONDecodeError as error:
        raise InvalidFileError(f"{name}, line {error.lineno}: this is not valid JSON: {error.msg}") from None


def read_values(files: Mapping[str, Content], parse: Parse = _parse, *, secret: bool = False) -> Raw:
    """Merges values files as `helm -f` does: first the documents of each file, then the files."""
    values: Raw = {}
    faults: list[str] = []
    for name, content in files.items():
        try:
            values = merge_values(values, reduce(merge_values, _read_maps(name, content, parse, secret), {}))
        except InvalidFileError as fault:
            faults += fault.args
    if faults:
        raise InvalidFileError(*faults)
    return values


def merge_values(base: Raw, override: Raw) -> Raw:
    """Merges maps at all levels. Any other value in `override` replaces that in `base`, also a list."""
    map_keys = {key for key, value in override.items() if isinstance(value, dict) and isinstance(base.get(key), dict)}
    return base | override | {key: merge_values(base[key], override[key]) for key in map_keys}


def check_separators(name: str, content: bytes, parse: Parse = _parse) -> None:
    """Raises `InvalidFileError` if two objects run together in a file that another program will read."""
    text = normalize_text(content)
    for line, document in () if find_nul(text) else split_documents(NOT_UTF8.sub(_UNDECODABLE, text)):
        if fault := find_missing_separator(document, parse):
            raise InvalidFileError(f"{name}{_line_suffix(fault, line)}: {fault.text}")


def check_aliases(name: str, content: bytes | str, parse: Parse = _parse) -> None:
    """Raises `InvalidFileError` for excessive or circular aliases in a text that another program will read."""
    text = NOT_UTF8.sub(_UNDECODABLE, normalize_text(content))
    if set(_ANCHOR.findall(text)).isdisjoint(_ALIAS.findall(text)) or find_nul(text):
        return
    for line, document in split_documents(text):
        parsed = parse(document)
        if isinstance(parsed, ParseFault) and parsed.text in (CIRCULAR_ALIAS, EXCESSIVE_ALIASES):
            raise InvalidFileError(f"{name}{_line_suffix(parsed, line)}: {parsed.text}")


def _read_maps(name: str, content: Content, parse: Parse, secret: bool) -> list[Raw]:
    """Reads a map from each document. A parser's own words may quote a value, so they are not shown for a `secret`."""
    documents = split_documents(_decode(name, content))
    found = [(line, _parse_document(document, parse, secret)) for line, document in documents]
    failures = [(line, result) for line, result in found if isinstance(result, ParseFault)]
    if faults := [f"{name}{_line_suffix(fault, line)}: {fault.text}" for line, fault in failures]:
        raise InvalidFileError(*faults)
    return [result for _, result in found if isinstance(result, dict)]


def _decode(name: str, content: Content) -> str:
    if isinstance(content, InvalidFileError):
        raise content
    text = normalize_text(content)
    if fault := find_nul(text):  # a parser in C would stop there
        raise InvalidFileError(f"{name}, line {fault.line}: {fault.text}")
    return text


def _parse_document(document: str, parse: Parse, secret: bool = False) -> Raw | ParseFault:
    """Parses one document. Only comments may have another encoding: in a value, kubectl would silently damage it."""
    bad_encoding = find_bad_encoding(document)
    parsed = parse(NOT_UTF8.sub(_UNDECODABLE, document) if bad_encoding else document)
    if isinstance(parsed, ParseFault):
        explanation = explain_syntax_error(parsed, document)
        return explanation or (parsed._replace(text="this is not a valid YAML object") if secret else parsed)
    if bad_encoding and _UNDECODABLE in json.dumps(parsed, ensure_ascii=False):
        uncommented_text = re.sub(r"(?m)(^|[ \t])#.*", "", document)
        return find_bad_encoding(uncommented_text) or ParseFault(WRONG_ENCODING, bad_encoding.line)
    return parsed


def _non_object_reason(parsed: Raw | ParseFault) -> str:
    """Says why a document is not meant as an object. A Chart.yaml has an apiVersion, but one without a group."""
    if isinstance(parsed, ParseFault):
        return "it is not an object" if parsed.text in (IS_LIST, IS_SCALAR) else ""
    if not parsed or parsed.get("kind") == "List" or "/" in str(parsed.get("apiVersion")):
        return ""
    return " and ".join(f"it has no {key}" for key in ("apiVersion", "kind") if key not in parsed)


def _line_suffix(fault: ParseFault, first_line: int) -> str:
    return f", near line {first_line + fault.line - 1}" if fault.line else ""


def _flatten_lists(obj: Any, outer: Raw | None = None) -> Iterator[Raw | str]:
    """Yields the object, or those in it if it is a list, and a text for each that is no Kubernetes object."""
    if not isinstance(obj, dict):
        yield "an item of the list is not an object"
        return
    if obj.get("kind") == "List":
        obj = {"apiVersion": "v1", **obj}
    elif outer and outer["kind"] != "List":  # the items of a ConfigMapList need not say that they are ConfigMaps
        obj = {"apiVersion": outer["apiVersion"], "kind": outer["kind"].removesuffix("List"), **obj}
    if missing := [key for key in ("apiVersion", "kind") if not _is_name(obj.get(key))]:
        yield f"{' and '.join(missing)} {REQUIRED}"
    elif obj["kind"] == "List" and "items" not in obj:
        yield "the List has no items field: restore the rest of the file"
    elif obj["kind"].endswith("List") and "items" in obj:
        items = obj.get("items") or []
        if not isinstance(items, list):
            yield f"items of the {obj['kind']} must be a list"
            return
        for item in items:
            yield from _flatten_lists(item, obj)
    else:
        yield obj


def _is_name(value: Any) -> bool:
    return isinstance(value, str) and value != ""
