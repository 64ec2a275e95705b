"""Compiles and runs the CEL rules of a schema (`x-kubernetes-validations`).

Rules that use `oldSelf` are transition rules and run only if there is an old value. A CRD with a rule that calls an
unsupported function is invalid; `cel_values.FUNCTIONS` lists the supported ones.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from typing import Any

import cel
from cachetools import LRUCache

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.cel_inputs import RuleInput, find_inputs, fingerprint
from hooks.fakes.kubernetes.schema.cel_values import FUNCTIONS, to_cel
from hooks.fakes.kubernetes.schema.field_errors import FieldError, field_error, format_value, invalid_value
from hooks.fakes.kubernetes.schema.validation import Path, dotted_path

RULES = "x-kubernetes-validations"
_CORE_FUNCTIONS = set(
    "size contains startsWith endsWith matches has all exists exists_one map filter int uint double string bytes bool"
    " type dyn duration timestamp getFullYear getMonth getDate getDayOfMonth getDayOfYear getDayOfWeek getHours"
    " getMinutes getSeconds getMilliseconds hasValue value orValue max min".split()
)


@dataclass(frozen=True)
class Rule:
    """A compiled rule."""

    program: cel.Program
    source: Object
    schema_type: str

    @property
    def is_transition(self) -> bool:
        return "oldSelf" in self.program.variables()

    def explain(self) -> str:
        message: str = self.source.get("message", "")
        return message.strip() or f"failed rule: {self.source['rule'].strip()}"


@dataclass
class RuleNode:
    """A part of the schema that contains rules, directly or deeper."""

    schema: Object
    rules: list[Rule] = field(default_factory=list)
    properties: dict[str, RuleNode] = field(default_factory=dict)
    items: RuleNode | None = None
    values: RuleNode | None = None

    @cached_property
    def rule_inputs(self) -> list[RuleInput]:
        return find_inputs(rule.source["rule"] for rule in self.rules)

    @cached_property
    def passed(self) -> LRUCache[str, bool]:
        """Whether all rules have passed, by the fingerprint of what they read."""
        return LRUCache(1024)

    def __bool__(self) -> bool:
        return bool(self.rules or self.properties or self.items or self.values)


def compile_rules(schema: Object, location: str = "schema") -> RuleNode:
    """Compiles all rules of a schema. Raises ValueError, with the rule's location, for an invalid rule."""
    node = RuleNode(schema)
    for index, source in enumerate(schema.get(RULES) or []):
        node.rules.append(_compile(source, schema, f"{location}.{RULES}[{index}].rule"))
    for name, inner in (schema.get("properties") or {}).items():
        child = compile_rules(inner, f"{location}.properties[{name}]")
        if child:
            node.properties[name] = child
    node.items = _compile_child(schema.get("items"), f"{location}.items")
    node.values = _compile_child(schema.get("additionalProperties"), f"{location}.additionalProperties")
    return node


def _compile_child(schema: Any, location: str) -> RuleNode | None:
    return compile_rules(schema, location) or None if isinstance(schema, dict) else None


@lru_cache(1024)
def _program(rule: str) -> cel.Program:
    """Compiles a rule once in a process: kinds share many rules, and each update of a CRD compiles all of them."""
    return cel.compile(rule)


def _compile(source: Object, schema: Object, location: str) -> Rule:
    try:
        program = _program(source["rule"])
    except ValueError as error:
        raise ValueError(f"{location}: compilation failed: {error}") from error
    called = {name for name in program.functions() if name.isidentifier() and not name.startswith("_")}
    unsupported = sorted(called - _CORE_FUNCTIONS - set(FUNCTIONS))
    if unsupported:
        raise ValueError(f"{location}: function {', '.join(unsupported)} is not supported by this local Kubernetes API")
    return Rule(program, source, schema.get("type") or "object")


def check_rules(node: RuleNode, value: Any, old: Any, path: Path = ()) -> Iterator[tuple[Path, bool, FieldError]]:
    """Yields failed rules: the path, whether it is a transition rule, and the error."""
    if value is None:
        return
    if node.rules and not node.passed.get(key := fingerprint(node.rule_inputs, value, old)):
        failed = list(_check_node(node, value, old, path))
        node.passed[key] = not failed
        yield from failed
    if isinstance(value, dict):
        before = old if isinstance(old, dict) else {}
        for name, item in value.items():
            is_declared = name in (node.schema.get("properties") or {})
            child = node.properties.get(name) if is_declared else node.values
            if child:
                yield from check_rules(child, item, before.get(name), (*path, name))
    elif isinstance(value, list) and node.items:
        old_items = _correlate_old_items(node.schema, value, old)
        for index, item in enumerate(value):
            yield from check_rules(node.items, item, old_items[index], (*path, index))


def _correlate_old_items(schema: Object, value: list[Any], old: Any) -> list[Any]:
    """Returns the old value of each item. Only lists of type map have old values."""
    if schema.get("x-kubernetes-list-type") != "map" or not isinstance(old, list):
        return [None] * len(value)
    names = schema.get("x-kubernetes-list-map-keys") or []
    before = {tuple(item.get(name) for name in names): item for item in old}
    return [before.get(tuple(item.get(name) for name in names)) for item in value]


def _check_node(node: RuleNode, value: Any, old: Any, path: Path) -> Iterator[tuple[Path, bool, FieldError]]:
    variables = {"self": to_cel(value, node.schema, root=not path)}
    if old is not None:
        variables["oldSelf"] = to_cel(old, node.schema, root=not path)
    context = cel.Context(variables=variables, functions=FUNCTIONS)  # takes longer than a rule, so all rules share it
    for rule in node.rules:
        failure = _evaluate(rule, variables, context, path)
        if failure is not None:
            yield path, rule.is_transition, failure


def _evaluate(rule: Rule, variables: dict[str, Any], context: cel.Context, path: Path) -> FieldError | None:
    if rule.is_transition and rule.source.get("optionalOldSelf"):
        before = cel.OptionalValue.of(variables["oldSelf"]) if "oldSelf" in variables else cel.OptionalValue.none()
        variables = {**variables, "oldSelf": before}
        context = cel.Context(variables=variables, functions=FUNCTIONS)
    elif rule.is_transition and "oldSelf" not in variables:
        return None
    field = dotted_path(path)
    try:
        if rule.program.execute(context):
            return None
    except (ArithmeticError, KeyError, LookupError, RuntimeError, TypeError, ValueError) as error:
        detail = f"{_error_text(error)} evaluating rule: {rule.explain()}"
        return replace(invalid_value(field, rule.schema_type, detail), is_uncertain=True)
    reason = rule.source.get("reason") or "FieldValueInvalid"
    return _rule_error(f"{field}{rule.source.get('fieldPath', '')}".lstrip("."), rule, reason, variables)


def _error_text(error: Exception) -> str:
    return f"no such key: {error.args[0]}" if isinstance(error, KeyError) and error.args else str(error)


def _rule_error(field: str, rule: Rule, reason: str, variables: dict[str, Any]) -> FieldError:
    text = _message(rule, variables)
    if reason in ("FieldValueForbidden", "FieldValueRequired"):
        return field_error(field, reason, text)
    if reason == "FieldValueDuplicate":
        return FieldError(field, reason, f"Duplicate value: {format_value(rule.schema_type)}")
    return invalid_value(field, rule.schema_type, text)


def _message(rule: Rule, variables: dict[str, Any]) -> str:
    expression = rule.source.get("messageExpression")
    if not expression:
        return rule.explain()
    try:
        text = cel.compile(expression).execute(cel.Context(variables=variables, functions=FUNCTIONS))
    except (ArithmeticError, KeyError, LookupError, RuntimeError, TypeError, ValueError):
        return rule.explain()
    return text.strip() if isinstance(text, str) and text.strip() else rule.explain()
