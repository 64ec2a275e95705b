"""Reads the values at a place out of the texts of a field, and tells which of them a new text lacks."""

import re
from base64 import b64decode
from collections.abc import Mapping
from contextlib import suppress
from textwrap import dedent

from hooks.common.kube_types.secrets import unwrap_base64
from hooks.component.render.generated.calls import (
    CERT_FUNCTIONS,
    KEY_FUNCTION,
    MAX_LINE_PART,
    OTHER,
    OWN,
    Call,
    Place,
    is_text_function,
    result_digest,
)

_PRIVATE_KEY = re.compile(r"[ \t]*-----BEGIN [A-Z ]*PRIVATE KEY-----.*?-----END [A-Z ]*PRIVATE KEY-----", re.DOTALL)
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", re.DOTALL)
_WORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]{6,}")


def find_changed_data(old: Mapping[str, str], new: Mapping[str, str]) -> set[str]:
    """Returns the paths of the data that a new version of an object changes or lacks. Certificates may be renewed."""
    data = {path: text for path, text in old.items() if path.startswith("/data/") and text}
    return {path for path, text in data.items() if _mask_certificates(text) != _mask_certificates(new.get(path, ""))}


def _mask_certificates(text: str) -> str:
    return _CERTIFICATE.sub(OTHER, text)


def find_lost_values(call: Call, place: Place, old: str, new: str) -> list[str]:
    """Returns the values that the old text has at the call's place, and that the new text no longer has there."""
    if old in ("", new):
        return []
    lost = _value_in_same_line(place, call, old, new)
    return _lost_values(call.function, place, old, new) if lost is None else lost


def has_result(call: Call, place: Place, text: str) -> bool:
    """Whether the text has the unchanged result of the call."""
    candidates = (*values_at(place, text), *_WORD.findall(text), *_private_keys(text))
    return any(_is_result(call, value) for value in candidates)


def is_replaced_by_text(call: Call, place: Place, old: str, new: str) -> bool:
    """Whether the new text has something else at the place of the call's result. Removing its line does not count.

    A result that the template has transformed cannot be recognized, but the unrendered template can.
    """
    if _has_plain_or_encoded_result(call, place, new):
        return False
    if "{{" in new and "{{" not in old:
        return True
    label = place.label.rpartition(OTHER)[2]
    old_lines, new_lines = ([line for line in text.strip().split("\n") if label in line] for text in (old, new))
    is_whole_field = "\n" not in old.strip() or not is_text_function(call.function)
    return _has_plain_or_encoded_result(call, place, old) and (is_whole_field or len(new_lines) >= len(old_lines))


def _has_plain_or_encoded_result(call: Call, place: Place, text: str) -> bool:
    decoded = map(decode_base64, values_at(place, text))
    return has_result(call, place, text) or any(_is_result(call, value) for value in decoded)


def decode_base64(text: str) -> str:
    """Returns an empty text for anything else."""
    with suppress(ValueError):
        return b64decode(unwrap_base64(text), validate=True).decode()
    return ""


def values_at(place: Place, text: str) -> list[str]:
    """Returns the values in the lines that look like that of the place."""
    return [value for pattern in _patterns(place) for value in _captures(pattern, text)]


def _is_result(call: Call, value: str) -> bool:
    return result_digest(bytes.fromhex(call.seed), value) == call.result


def _value_in_same_line(place: Place, call: Call, old: str, new: str) -> list[str] | None:
    """Returns the live value in the call's own line if it differs, for texts that are equal apart from such values.

    A set of values would not show that two users have exchanged theirs. Returns None if the texts differ otherwise.
    """
    start, _, end = place.line.partition(OWN)
    pattern = re.compile(f"{_pattern(start)}(.+?){_pattern(end)}")
    old_lines, new_lines = old.split("\n"), new.split("\n")
    if len(old_lines) != len(new_lines):
        return None
    found = None
    for old_line, new_line in zip(old_lines, new_lines, strict=True):
        before, after = pattern.fullmatch(old_line.strip()), pattern.fullmatch(new_line.strip())
        if not (before and after):
            if old_line != new_line:
                return None
        elif _is_result(call, after[1]):
            found = [before[1]] if before[1] != after[1] else []
    return found


def _lost_values(function: str, place: Place, old: str, new: str) -> list[str]:
    """Returns what the live text has at the place, if the new text no longer has it there."""
    if function in (KEY_FUNCTION, *CERT_FUNCTIONS):  # a certificate must follow its hosts and its renewals
        return [key for key in _private_keys(old) if key not in _private_keys(new)]
    patterns = _patterns(place)
    for pattern in patterns:
        if before := _captures(pattern, old):
            return [value for value in before if value not in _captures(pattern, new)]
    # The text before the value has changed too, or the line is new. A lost word of the same length tells them apart.
    lengths = {len(value) for value in _captures(patterns[0], new)}
    return [word for word in dict.fromkeys(_WORD.findall(old)) if len(word) in lengths and word not in new]


def _private_keys(text: str) -> list[str]:
    return [f"{dedent(key)}\n" for key in _PRIVATE_KEY.findall(text)]


def _patterns(place: Place) -> list[str]:
    """Returns a pattern for the whole line, and one for the case that the text after the value has changed."""
    start, _, end = place.line.partition(OWN)
    before_value = _pattern(start) if len(start) >= MAX_LINE_PART else f"^{_pattern(start)}"
    after_value = _pattern(end) if len(end) >= MAX_LINE_PART else f"{_pattern(end)}$"
    patterns = [f"{before_value}(.+?){after_value}"]
    if start:
        patterns.append(f"{before_value}([A-Za-z0-9+/=_-]+)")
    return patterns


def _pattern(text: str) -> str:
    return ".+?".join(map(re.escape, re.split(f"[{OWN}{OTHER}]", text)))


def _captures(pattern: str, text: str) -> list[str]:
    matches = (re.search(pattern, line.strip()) for line in text.split("\n"))
    return list(dict.fromkeys(found[1] for found in matches if found))
