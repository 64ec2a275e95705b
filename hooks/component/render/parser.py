"""Reads one YAML document as Kubernetes does, with the Go parser in Helm's library. Only the worker imports it.

The commands and the webhooks cannot count on that library. They use `hooks.common.parsing.parser`, which is equivalent.
"""

import re
from typing import Any

from hooks.common.json_depth import is_too_deep
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing import errors
from hooks.common.parsing.errors import ParseFault

_FLOW_MAPPING = re.compile(r"\A((?:[ \t]*(?:#.*)?\r?\n)*[ \t]*)\{")
_LONG_INTEGER = re.compile(r"([:,\[]\s*|-[ \t]*)(-?[1-9]\d{15,18})(?=[ \t]*(?:[,\]}\r\n#]|\Z))")
_INTEGER_MARKER = "\ue000integer\ue000"

_LINE = re.compile(r"(?:yaml: )?(?:line (\d+): )?")
_ERROR_TEXTS = {
    "cannot unmarshal array": errors.IS_LIST,
    "cannot unmarshal": errors.IS_SCALAR,
    "value contains itself": errors.CIRCULAR_ALIAS,
    "excessive aliasing": errors.EXCESSIVE_ALIASES,
    # The parser would quote the start of a password, which is too short to be recognised.
    "unknown anchor": errors.NO_ANCHOR,
    "invalid map key": errors.MAP_AS_KEY,
    "unsupported map key": errors.NULL_AS_KEY,
    "unsupported value": errors.NOT_FINITE,
}


def parse(text: str) -> Raw | ParseFault:
    """Returns the object in the text; it is empty if the document is."""
    from helm_python import HelmError, values_from_yaml  # noqa: PLC0415 - slow to load, and a chart is packed without it

    # The parser ignores what follows after a closing brace. Below a key, it reports it.
    wrapped = _FLOW_MAPPING.sub(r"\1root: {", text)
    if wrapped != text:
        wrapped = wrapped.replace("\n\t", "\n \t")  # below a key, no line may begin with a tab
    # The parser reads numbers as floats, which changes integers above 2^53. As texts, they keep their digits.
    marked = _LONG_INTEGER.sub(rf"\g<1>{_INTEGER_MARKER}\g<2>", wrapped)
    try:
        value: Any = values_from_yaml(marked)
    except HelmError as error:
        return _simplify_error(str(error))
    except RecursionError:
        return ParseFault(errors.TOO_DEEP)
    if wrapped != text:
        value, *rest = value.values()
        if rest:
            return ParseFault(errors.TEXT_FOLLOWS)
    if is_too_deep(value):
        return ParseFault(errors.TOO_DEEP)
    result: Raw = _restore_integers(value) if marked != wrapped else value
    return result


def _restore_integers(value: Any) -> Any:
    if isinstance(value, dict):
        return {key.replace(_INTEGER_MARKER, ""): _restore_integers(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_restore_integers(item) for item in value]
    if not isinstance(value, str) or _INTEGER_MARKER not in value:
        return value
    digits = value.removeprefix(_INTEGER_MARKER)
    # A marker inside a longer text only looked like a number.
    return int(digits) if re.fullmatch(r"-?\d+", digits) else value.replace(_INTEGER_MARKER, "")


def _simplify_error(error: str) -> ParseFault:
    """Removes Go's own words: `error converting YAML to JSON: yaml: line 2: ...`."""
    message = error.replace(_INTEGER_MARKER, "").removeprefix("error converting YAML to JSON: ")
    start = _LINE.match(message)
    assert start is not None
    text = message[start.end() :]
    plain = next((replacement for phrase, replacement in _ERROR_TEXTS.items() if phrase in text), text)
    return ParseFault(plain, int(start[1]) if start[1] else None)
