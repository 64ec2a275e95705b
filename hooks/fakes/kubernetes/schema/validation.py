"""Validates values and reports errors in the API server's words (kube-openapi's `errors` package).

`jsonschema-rs` does the validation, so this module converts the schemas before and the errors after it.
"""

import base64
import binascii
import json
import re
from collections.abc import Callable
from dataclasses import replace
from functools import lru_cache
from typing import Any

from jsonschema_rs import Draft202012Validator, RegexOptions, ValidationError

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError, field_error, format_value, invalid_value

Path = tuple[str | int, ...]
PathError = tuple[Path, FieldError]
"""Path of the invalid value and its error."""

_COPIED_KEYWORDS = (
    "enum",
    "minimum",
    "maximum",
    "minLength",
    "maxLength",
    "minItems",
    "maxItems",
    "minProperties",
    "maxProperties",
    "multipleOf",
    "pattern",
    "required",
)
_GO_DURATION = re.compile(r"[-+]?(0|(\d+(\.\d*)?|\.\d+)(ns|us|µs|ms|s|m|h))+")
_CIDR = re.compile(r"[0-9a-fA-F:.]+/\d{1,3}")
_MAC = re.compile(r"([0-9A-Fa-f]{2}[:-]){5}[0-9A-Fa-f]{2}")


def _is_base64(text: str) -> bool:
    try:
        base64.b64decode(text, validate=True)
    except binascii.Error:
        return False
    return True


FORMATS: dict[str, Callable[[str], bool]] = {
    "byte": _is_base64,
    "cidr": lambda text: _CIDR.fullmatch(text) is not None,
    "duration": lambda text: _GO_DURATION.fullmatch(text) is not None,
    "mac": lambda text: _MAC.fullmatch(text) is not None,
}
_KNOWN_FORMATS = {*FORMATS, "date-time", "date", "email", "hostname", "ipv4", "ipv6", "uri", "uuid"}


def build_validator(schema: Object) -> Draft202012Validator:
    return _compile_cached(json.dumps(schema))


@lru_cache(256)
def _compile_cached(schema: str) -> Draft202012Validator:
    """Compiles a schema once in a process, which takes milliseconds."""
    return Draft202012Validator(
        to_json_schema(json.loads(schema)), validate_formats=True, formats=FORMATS, pattern_options=RegexOptions()
    )


def to_json_schema(schema: Object) -> Object:
    """Converts a structural schema to JSON Schema 2020-12."""
    out = {name: schema[name] for name in _COPIED_KEYWORDS if name in schema}
    _translate_type(schema, out)
    for bound, inclusive in (("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")):
        if schema.get(bound) is True and inclusive in out:
            out[bound] = out.pop(inclusive)
    if schema.get("format") in _KNOWN_FORMATS:
        out["format"] = schema["format"]
    if "properties" in schema:
        out["properties"] = {name: to_json_schema(inner) for name, inner in schema["properties"].items()}
    for name in ("items", "additionalProperties", "not"):
        if isinstance(schema.get(name), dict):
            out[name] = to_json_schema(schema[name])
    for name in ("allOf", "anyOf", "oneOf"):
        if name in schema:
            out[name] = [to_json_schema(inner) for inner in schema[name]]
    return out


def _translate_type(schema: Object, out: Object) -> None:
    kinds = ["integer", "string"] if schema.get("x-kubernetes-int-or-string") else [schema.get("type")]
    if kinds == [None]:
        return
    out["type"] = [*kinds, "null"] if schema.get("nullable") else kinds
    if schema.get("nullable") and "enum" in out:
        out["enum"] = [*out["enum"], None]
    if schema.get("format") == "int32":
        out["minimum"] = out.get("minimum", -(2**31))
        out["maximum"] = out.get("maximum", 2**31 - 1)


def dotted_path(path: Path) -> str:
    text = ""
    for step in path:
        text += f"[{step}]" if isinstance(step, int) else f".{step}" if text else step
    return text


def find_errors(validator: Draft202012Validator, value: Any) -> list[PathError]:
    """Returns all errors, sorted by field."""
    found = [(tuple(error.instance_path), _convert_error(error)) for error in validator.iter_errors(value)]
    return sorted(found, key=lambda pair: pair[1].field)


def _convert_error(error: ValidationError) -> FieldError:
    field = dotted_path(tuple(error.instance_path))
    value: Any = error.instance
    details: Object = error.kind.as_dict()
    match error.kind.name:
        case "type":
            expected = ",".join(kind for kind in details.get("types", ()) if kind != "null")
            actual = _TYPE_NAMES.get(type(value), "null")
            detail = f'{field} in body must be of type {expected}: "{actual}"'
            return invalid_value(field, actual, detail, "FieldValueTypeInvalid")
        case "format":
            detail = f"{field} in body must be of type {details['format']}: {format_value(value)}"
            fault = invalid_value(field, value, detail, "FieldValueTypeInvalid")
            return replace(fault, is_uncertain=details["format"] in ("duration", "uri"))
        case "required":
            return field_error(f"{field}.{details['property']}" if field else details["property"], "FieldValueRequired")
        case "enum":
            listed = ", ".join(format_value(option) for option in details.get("options") or () if option is not None)
            return invalid_value(field, value, f"supported values: {listed}", "FieldValueNotSupported")
        case "maxLength":
            return field_error(field, "FieldValueTooLong", f"may not be more than {details['limit']} bytes")
        case "maxItems":
            return field_error(field, "FieldValueTooMany", f"{len(value)}: must have at most {details['limit']} items")
        case "minItems":
            return invalid_value(field, len(value), f"{field} in body should have at least {details['limit']} items")
    template = _MESSAGES.get(error.kind.name)
    detail = f"{field} in body {template.format_map(details) if template else error.message}"
    return replace(invalid_value(field, value, detail), is_uncertain="[[:" in details.get("pattern", ""))


_MESSAGES = {
    "minimum": "should be greater than or equal to {limit}",
    "maximum": "should be less than or equal to {limit}",
    "exclusiveMinimum": "should be greater than {limit}",
    "exclusiveMaximum": "should be less than {limit}",
    "minLength": "should be at least {limit} chars long",
    "pattern": "should match '{pattern}'",
    "minProperties": "should have at least {limit} properties",
}


_TYPE_NAMES = {bool: "boolean", int: "integer", float: "number", str: "string", dict: "object", list: "array"}
