"""Names the mistakes that an editor does not show, or that the words of a parser hide."""

from __future__ import annotations

import re

from hooks.reading.fault import ParseFault

_CAUSES = {
    re.compile(r"<{7} |={7}$|>{7} "): "this is a marker of a merge conflict: resolve the conflict",
    re.compile(r"[ -]*\t\s*[^\s#]"): "the line is indented with a tab, which YAML forbids: use spaces",
    re.compile(r"[ -]*\xa0|[^#:]*:\xa0"): "the line has a no-break space, as in text from a web page: use plain spaces",
}


def explained(fault: ParseFault, document: str) -> ParseFault | None:
    """Returns the cause, if it is in the line of the fault or next to it. Parsers often name a neighbour."""
    rows, line = document.split("\n"), fault.line or 1
    near = [number for number in (line, line + 1, line - 1) if 0 < number <= len(rows)]
    for pattern, cause in _CAUSES.items():
        for number in near:
            if pattern.match(rows[number - 1]):
                return ParseFault(cause, number)
    return None
