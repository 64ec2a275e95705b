"""Finds the documents in a text. JSON needs no marker between them."""

import json
import re
from collections.abc import Iterator

_MARKER = re.compile(r"^(?:---|\.\.\.)(?:[ \t]*\t|(?=[\s#]|\Z))", re.MULTILINE)
_BLANKS = re.compile(r"[\s\ufeff]*")
_STRING = re.compile(r'("[^"\\]*(?:\\.[^"\\]*)*")(?:(\s+):)?')
_ESCAPE = re.compile(r"\\ud[89ab]\w\w\\ud[c-f]\w\w|\\.|[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", re.IGNORECASE)


def split_documents(text: str) -> Iterator[tuple[int, str]]:
    """Yields the documents that have content as YAML, each with the number of its first line."""
    line = 1
    for part in _MARKER.split(text):
        if any(_has_content(row) for row in part.split("\n")):
            yield from json_documents(part, line) or [(line, part)]
        line += part.count("\n")


def _has_content(row: str) -> bool:
    """Whether a line is more than blank, a comment or a directive such as %YAML."""
    return row.strip()[:1] not in ("", "#", "%")


def json_documents(text: str, line: int = 1) -> list[tuple[int, str]]:
    """Returns the JSON documents in a text as YAML, with their first lines. Text that is no JSON has none."""
    documents: list[tuple[int, str]] = []
    previous = end = 0
    while (blanks := _BLANKS.match(text, end)) and (start := blanks.end()) < len(text):
        try:
            if text[start] not in "{[":
                return []
            _, end = json.JSONDecoder().raw_decode(text, start)
        except (ValueError, RecursionError):  # the YAML parser reads it, or names the place
            return []
        line, previous = line + text.count("\n", previous, start), start
        documents.append((line, _STRING.sub(_string_to_yaml, text[start:end]).replace("\t", " ")))
    return documents


def _string_to_yaml(string: re.Match[str]) -> str:
    """Converts a JSON string to YAML, which needs the colon on the line of its key."""
    return _ESCAPE.sub(_escape_for_yaml, string[1]) + (f":{string[2]}" if string[2] else "")


def _escape_for_yaml(match: re.Match[str]) -> str:
    """Converts a character. YAML lacks escapes for slashes and surrogates, and needs some that JSON lacks."""
    if len(match[0]) == 1:
        return f"\\u{ord(match[0]):04x}"
    return str(json.loads(f'"{match[0]}"')) if match[0] == "\\/" or len(match[0]) > 2 else match[0]
