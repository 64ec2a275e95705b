"""The errors of reading a file, and their messages."""

from collections.abc import Callable
from typing import Any, NamedTuple

from hooks.common.json_depth import MAX_DEPTH
from hooks.common.text import MAX_LISTED


class InvalidFileError(Exception):
    """Files cannot be read. Each argument is one fault, with the file, the line if it is known, and the cause."""

    def __str__(self) -> str:
        more = f"; and {len(self.args) - MAX_LISTED} more" if len(self.args) > MAX_LISTED else ""
        return "; ".join(self.args[:MAX_LISTED]) + more


class ParseFault(NamedTuple):
    """What a parser says about a document, and the line, if it names one."""

    text: str
    line: int | None = None


Parse = Callable[[str], dict[str, Any] | ParseFault]
"""Returns the object in one YAML document; it is empty if the document is."""

IS_LIST = "this is a list, but an object is needed"
IS_SCALAR = "this is a single value, but an object is needed"
NO_ANCHOR = "an alias has no anchor; a value that begins with * needs quotes"
CIRCULAR_ALIAS = "an alias is inside the value that it refers to"
EXCESSIVE_ALIASES = "document contains excessive aliasing"
MAP_AS_KEY = "a key is not a string; a value that begins with { needs quotes"
NULL_AS_KEY = "a key is not a string"
NOT_FINITE = "infinity and NaN need quotes, since JSON has no such numbers"
TEXT_FOLLOWS = "unexpected text after the closing brace; begin a new document with ---"
TOO_DEEP = f"the object has more than {MAX_DEPTH} levels"
REQUIRED = "must be set, as in every Kubernetes object"
