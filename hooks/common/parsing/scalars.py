"""The value of a YAML scalar in Kubernetes: `y` is true, `010` is 8, `1e3` is 1000, and `12:30` and dates are text.

PyYAML alone reads other values, and Helm's parser would load Go's runtime into every process.
"""

import math
import re
import struct
from base64 import b64decode
from typing import Any

from hooks.common.parsing.errors import NOT_FINITE, NULL_AS_KEY

TAG = "tag:yaml.org,2002:"

_WORDS: dict[str, Any] = {
    spelt: value
    for value, words in ((True, "y yes true on"), (False, "n no false off"), (None, "~ null"))
    for word in words.split()
    for spelt in (word, word.title(), word.upper())
} | {"": None}
_INFINITE = re.compile(r"[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)")
_INTEGER = re.compile(
    r"[-+]?(?:0x[0-9a-f]{1,99}|0b[01]{1,99}|0o[0-7]{1,99}|(0[0-7]{0,99})|[1-9][0-9]{0,19})", re.IGNORECASE
)
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?")
_TYPES = {"bool": (bool,), "int": (int,), "float": (int, float), "null": (type(None),)}


def resolve_scalar(text: str, tag: str | None, *, quoted: bool) -> Any:
    """Returns the value of a scalar. Raises ValueError with a message that does not quote the text."""
    if tag is None:
        return text if quoted else _resolve_plain(text)
    name = tag.removeprefix(TAG)
    if name == "binary":
        try:
            return b64decode(text.replace("\n", ""), validate=True).decode(errors="replace")
        except ValueError:
            raise ValueError("a value with the tag !!binary is not base64") from None
    if name not in _TYPES:
        return text
    if type(value := _resolve_plain(text)) not in _TYPES[name]:
        raise ValueError(f"a value does not fit its tag !!{name}")
    return value


def to_json_value(scalar: Any) -> Any:
    """Converts a whole float to an integer, because JSON does not distinguish 1.0 from 1."""
    if not isinstance(scalar, float):
        return scalar
    if not math.isfinite(scalar):
        raise ValueError(NOT_FINITE)
    return int(scalar) if scalar.is_integer() and abs(scalar) < 2**63 else scalar


def to_json_key(scalar: Any) -> str:
    if scalar is None:
        raise ValueError(NULL_AS_KEY)
    if isinstance(scalar, float):
        return _format_float_key(scalar)
    return str(scalar).lower() if isinstance(scalar, bool) else str(scalar)


def _resolve_plain(text: str) -> Any:
    if text in _WORDS:
        return _WORDS[text]
    if text[0] not in "+-.0123456789":
        return text
    if _INFINITE.fullmatch(text):
        return float(text.replace(".", ""))
    digits = re.sub(r"(?<=\d)_(?=\d)", "", text) if text[0] == "." else text.replace("_", "")
    if (match := _INTEGER.fullmatch(digits)) and -(2**63) <= (number := int(digits, 8 if match[1] else 0)) < 2**64:
        return number
    return float(digits) if _FLOAT.fullmatch(digits) and math.isfinite(float(digits)) else text


def _format_float_key(number: float) -> str:
    """Writes a key as Go does: with the fewest digits that give the same number of 32 bits."""
    if not abs(number) < 3.4e38:
        return ".nan" if math.isnan(number) else "-.inf" if number < 0 else ".inf"
    texts = (f"{number:.{digits}e}" for digits in range(17))
    text = next(candidate for candidate in texts if struct.pack("f", float(candidate)) == struct.pack("f", number))
    return repr(float(text)).removesuffix(".0") if -4 <= int(text.partition("e")[2]) < 6 else text
