"""Parses label and field selectors."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from operator import gt, lt

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.registry.errors import bad_request

Selector = Callable[[Object], bool]
_Labels = Mapping[str, str]
_Requirement = Callable[[_Labels], bool]

_SEPARATOR = re.compile(r",(?![^()]*\))")  # a comma outside parentheses
_SETS = re.compile(r"(?P<key>[^\s,()=!<>]+)\s+(?P<word>in|notin)\s*\((?P<values>[^()]*)\)")
_EQUALS = re.compile(r"(?P<key>[^\s,()=!<>]+)\s*(?P<sign>==|=|!=)\s*(?P<value>[^\s,()=!<>]*)")
_BOUND = re.compile(r"(?P<key>[^\s,()=!<>]+)\s*(?P<sign>[<>])\s*(?P<value>-?\d+)")
_EXISTS = re.compile(r"(?P<not>!?)\s*(?P<key>[^\s,()=!<>]+)")


def parse_selectors(resource: Resource, labels: str, fields: str) -> Selector:
    """Combines both selectors. Raises ApiError 400 for invalid syntax or an unsupported field."""
    if not labels and not fields:
        return lambda obj: True
    label_tests = _parse_requirements(labels)
    field_tests = [_field_test(resource, part) for part in fields.split(",") if part.strip()]
    return lambda obj: (
        all(test(metadata(obj).get("labels") or {}) for test in label_tests) and all(test(obj) for test in field_tests)
    )


def _parse_requirements(text: str) -> list[_Requirement]:
    parts = _SEPARATOR.split(text.strip().removesuffix(",")) if text.strip() else []
    return [_parse_requirement(part.strip(), text) for part in parts]


def _parse_requirement(part: str, text: str) -> _Requirement:
    if match := _SETS.fullmatch(part):
        values = {value.strip() for value in match["values"].split(",")}
        return _has_value(match["key"], values, negated=match["word"] == "notin")
    if match := _EQUALS.fullmatch(part):
        return _has_value(match["key"], {match["value"]}, negated=match["sign"] == "!=")
    if match := _BOUND.fullmatch(part):
        key, bound, compare = match["key"], int(match["value"]), gt if match["sign"] == ">" else lt
        return lambda labels: bool(re.fullmatch(r"-?\d+", labels.get(key, ""))) and compare(int(labels[key]), bound)
    if match := _EXISTS.fullmatch(part):
        key, absent = match["key"], bool(match["not"])
        return lambda labels: (key in labels) is not absent
    raise bad_request(f'unable to parse requirement: "{text}"')


def _has_value(key: str, values: set[str], *, negated: bool) -> _Requirement:
    return lambda labels: (labels.get(key) in values) is not negated


def _field_test(resource: Resource, text: str) -> Selector:
    match = re.fullmatch(r"\s*([^=!\s]+)\s*(==|=|!=)\s*(.*?)\s*", text)
    if match is None:
        raise bad_request(f'invalid field selector "{text}"')
    path, sign, value = match.groups()
    selectable = {"metadata.name": "metadata.name", "metadata.namespace": "metadata.namespace", **resource.fields}
    if path not in selectable:
        raise bad_request(f"field label not supported: {path}")
    steps = selectable[path].split(".")
    return lambda obj: (_read_field(obj, steps) == value) is (sign != "!=")


def _read_field(obj: Object, steps: list[str]) -> str:
    value: object = obj
    for step in steps:
        value = value.get(step) if isinstance(value, dict) else None
    return "" if value is None else str(value)
