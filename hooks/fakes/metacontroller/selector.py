"""Label selectors, in CompositeControllers and in the rules of `customize`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from hooks.fakes.metacontroller.errors import WebhookError
from hooks.fakes.metacontroller.strict_json import FieldTypes, check_fields, check_strings

SELECTOR_FIELDS: FieldTypes = {"matchLabels": dict, "matchExpressions": list}
EXPRESSION_FIELDS: FieldTypes = {"key": str, "operator": str, "values": list}
OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")


@dataclass(frozen=True)
class _Requirement:
    key: str
    operator: str
    values: frozenset[str]

    def matches(self, labels: dict[str, str]) -> bool:
        if self.operator == "Exists":
            return self.key in labels
        if self.operator == "DoesNotExist":
            return self.key not in labels
        return (labels.get(self.key) in self.values) == (self.operator == "In")


@dataclass(frozen=True)
class Selector:
    """All requirements must match. Without any, the selector matches every object."""

    requirements: tuple[_Requirement, ...]

    @classmethod
    def parse(cls, raw: Any, location: str) -> Selector:
        fields = check_fields(raw, SELECTOR_FIELDS, location)
        match_labels = fields.get("matchLabels", {})
        check_strings(list(match_labels.values()), f"{location}.matchLabels")
        equal = [_Requirement(key, "In", frozenset({value or ""})) for key, value in match_labels.items()]
        items = enumerate(fields.get("matchExpressions", []))
        expressions = [_parse_expression(item, f"{location}.matchExpressions[{n}]") for n, item in items]
        return cls((*equal, *expressions))

    def matches(self, labels: dict[str, str]) -> bool:
        return all(requirement.matches(labels) for requirement in self.requirements)


def _parse_expression(raw: Any, location: str) -> _Requirement:
    fields = check_fields(raw, EXPRESSION_FIELDS, location)
    operator = fields.get("operator", "")
    values = check_strings(fields.get("values", []), f"{location}.values")
    if operator not in OPERATORS:
        raise WebhookError(f"{location}.operator: {operator!r} is not a valid label selector operator")
    if bool(values) != (operator in ("In", "NotIn")):
        raise WebhookError(f"{location}.values: In and NotIn need values, Exists and DoesNotExist take none")
    return _Requirement(fields.get("key", ""), operator, frozenset(values))
