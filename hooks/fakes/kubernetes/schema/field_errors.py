"""Validation errors of fields. The texts follow apimachinery's `field` package, and tests rely on them."""

import json
from dataclasses import dataclass
from typing import Any

from hooks.fakes.kubernetes.objects import Object

_TITLES = {
    "FieldValueInvalid": "Invalid value",
    "FieldValueTypeInvalid": "Invalid value",
    "FieldValueRequired": "Required value",
    "FieldValueNotSupported": "Unsupported value",
    "FieldValueForbidden": "Forbidden",
    "FieldValueDuplicate": "Duplicate value",
    "FieldValueTooLong": "Too long",
    "FieldValueTooMany": "Too many",
}


@dataclass(frozen=True, slots=True)
class FieldError:
    """An error in one field, like `field.Error`. `text` is the message without the field's name."""

    field: str
    reason: str
    text: str
    is_uncertain: bool = False
    """Our library for CEL, patterns or formats may disagree with that of the API server here."""

    def __str__(self) -> str:
        return f"{self.field or '<nil>'}: {self.text}"

    def cause(self) -> Object:
        return {"reason": self.reason, "message": self.text, "field": self.field or "<nil>"}


def format_value(value: Any) -> str:
    """Formats a value for an error message, as JSON."""
    return json.dumps(value, ensure_ascii=False)


def invalid_value(field: str, value: Any, detail: str, reason: str = "FieldValueInvalid") -> FieldError:
    return FieldError(field, reason, f"{_TITLES[reason]}: {format_value(value)}: {detail}")


def field_error(field: str, reason: str, detail: str = "") -> FieldError:
    """Returns an error whose message does not contain the value: required, forbidden, too long."""
    return FieldError(field, reason, f"{_TITLES[reason]}: {detail}" if detail else _TITLES[reason])


def immutable_error(field: str, value: Any) -> FieldError:
    return invalid_value(field, value, "field is immutable")
