"""The one rule that says whether a Secret's value has arrived unchanged."""

import json


def has_arrived(found: object, text: str) -> bool:
    """Says whether a scalar prints as the text, apart from enclosing quotes and a last line break."""
    return prints_as(found, text) or prints_as(found, without_last_break(text))


def prints_as(found: object, text: str) -> bool:
    if isinstance(found, dict | list):
        return False
    is_quoted = len(text) > 1 and text[0] in "'\"" and text[-1] == text[0]
    printed = print_scalar(found)
    return printed == text or (is_quoted and printed == text[1:-1])


def print_scalar(value: object) -> str:
    """A null value prints as nothing, so the password `null` does not arrive."""
    if value is None:
        return ""
    return value if isinstance(value, str) else json.dumps(value)


def without_last_break(text: str) -> str:
    return text.removesuffix("\n").removesuffix("\r") if text.endswith("\n") else text
