"""Compiles and runs the CEL rules of a schema (`x-kubernetes-validations`).

Rules that use `oldSelf` are transition rules and run only if there is an old value. A CRD with a rule that calls an
unsupported function is invalid; `celvalues.FUNCTIONS` lists the supported ones.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

import cel
from cachetools import LRUCache

from hooks.local.kubernetes.objects import Object
from hooks.local.kubernetes.schema.celinputs import Input, fingerprint, inputs
from hooks.local.kubernetes.schema.celvalues import FUNCTIONS, to_cel
from hooks.local.kubernetes.schema.faults import Fault, invalid_value, shown
from hooks.local.kubernetes.schema.validation import Path, dotted

RULES = "x-kubernetes-validations"
_CORE = set(
    "size contains startsWith endsWith matches has all exists exists_one map filter int uint double string bytes bool"
    " type dyn duration timestamp getFullYear getMonth getDate getDayOfMonth getDayOfYear getDayOfWeek getHours"
    " getMinutes getSeconds getMilliseconds hasValue value orValue max min".split()
)


@dataclass(frozen=True)
class Rule:
    """A compiled rule."""

    program: cel.Program
    source: Object
    kind: str

    @property
    def transition(self) -> bool:
        return "oldSelf" in self.program.variables()

    def explain(self) -> str:
        message: str = self.source.get("message", "")
        return message.strip() or f"failed rule: {self.source['rule'].strip()}"


@dataclass
class Node:
    """A part of the schema that contains rules, directly or deeper."""

    schema: Object
    rules: list[Rule] = field(default_factory=list)
    properties: dict[str, Node] = field(default_factory=dict)
    items: Node | None = None
    values: Node | None = None

    @cached_property
    def read(self) -> list[Input]:
        return inputs(rule.source["rule"] for rule in self.rules)

    @cached_property
    def passed(self) -> LRUCache[str, bool]:
        """Whether all rules have passed, by the fingerprint of what they read."""
        return LRUCache(1024)

    def __bool__(self) -> bool:
        return bool(self.rules or self.properties or self.items or self.values)


def compile_rules(schema: Object, where: str = "schema") -> Node:
    """Compiles all rules of a schema. Raises ValueError, with the rule's location, for an invalid rule."""
    node = Node(schema)
    for index, source in enumerate(schema.get(RULES) or []):
        node.rules.append(_compile(source, schema, f"{where}.{RULES}[{index}].rule"))
    for name, inner in (schema.get("properties") or {}).items():
        below = compile_rules(inner, f"{where}.properties[{name}]")
        if below:
            node.properties[name] = below
    node.items = _below(schema.get("items"), f"{where}.items")
    node.values = _below(schema.get("additionalProperties"), f"{where}.additionalProperties")
    return node


def _below(schema: Any, where: str) -> Node | None:
    return compile_rules(schema, where) or None if isinstance(schema, dict) else None


@lru_cache(1024)
def _program(rule: str) -> cel.Program:
    """Compiles a rule once in a process: kinds share many rules, and each update of a CRD compiles all of them."""
    return cel.compile(rule)


def _compile(source: Object, schema: Object, where: str) -> Rule:
    try:
        program = _program(source["rule"])
    except ValueError as error:
        raise ValueError(f"{where}: compilation failed: {error}") from error
    called = {name for name in program.functions() if name.isidentifier() and not name.startswith("_")}
    unsupported = sorted(called - _CORE - set(FUNCTIONS))
    if unsupported:
        raise ValueError(f"{where}: function {', '.join(unsupported)} is not supported by this local Kubernetes API")
    return Rule(program, source, schema.get("type") or "object")


def check(node: Node, value: Any, old: Any, path: Path = ()) -> Iterator[tuple[Path, bool, Fault]]:
    """Yields failed rules: the path, whether it is a transition rule, and the error."""
    if value is None:
        return
    if node.rules and not node.passed.get(seen := fingerprint(node.read, value, old)):
        failed = list(_check_here(node, value, old, path))
        node.passed[seen] = not failed
        yield from failed
    if isinstance(value, dict):
        before = old if isinstance(old, dict) else {}
        for name, item in value.items():
            below = node.properties.get(name) or (None if name in _declared(node) else node.values)
            if below:
                yield from check(below, item, before.get(name), (*path, name))
    elif isinstance(value, list) and node.items:
        twins = _correlated(node.schema, value, old)
        for index, item in enumerate(value):
            yield from check(node.items, item, twins[index], (*path, index))


def _declared(node: Node) -> Object:
    return node.schema.get("properties") or {}


def _correlated(schema: Object, value: list[Any], old: Any) -> list[Any]:
    """Returns the old value of each item. Only lists of type map have old values."""
    if schema.get("x-kubernetes-list-type") != "map" or not isinstance(old, list):
        return [None] * len(value)
    names = schema.get("x-kubernetes-list-map-keys") or []
    before = {tuple(item.get(name) for name in names): item for item in old}
    return [before.get(tuple(item.get(name) for name in names)) for item in value]


def _check_here(node: Node, value: Any, old: Any, path: Path) -> Iterator[tuple[Path, bool, Fault]]:
    names = {"self": to_cel(value, node.schema, root=not path)}
    if old is not None:
        names["oldSelf"] = to_cel(old, node.schema, root=not path)
    context = cel.Context(variables=names, functions=FUNCTIONS)  # takes longer than a rule, so all rules share it
    for rule in node.rules:
        fault = _run(rule, names, context, path)
        if fault is not None:
            yield path, rule.transition, fault


def _run(rule: Rule, names: dict[str, Any], context: cel.Context, path: Path) -> Fault | None:
    if rule.transition and rule.source.get("optionalOldSelf"):
        before = cel.OptionalValue.of(names["oldSelf"]) if "oldSelf" in names else cel.OptionalValue.none()
        names = {**names, "oldSelf": before}
        context = cel.Context(variables=names, functions=FUNCTIONS)
    elif rule.transition and "oldSelf" not in names:
        return None
    field = dotted(path)
    try:
        if rule.program.execute(context):
            return None
    except (ArithmeticError, KeyError, LookupError, RuntimeError, TypeError, ValueError) as error:
        return invalid_value(field, rule.kind, f"{_error_text(error)} evaluating rule: {rule.explain()}")
    reason = rule.source.get("reason") or "FieldValueInvalid"
    return _rule_error(f"{field}{rule.source.get('fieldPath', '')}".lstrip("."), rule, reason, names)


def _error_text(error: Exception) -> str:
    return f"no such key: {error.args[0]}" if isinstance(error, KeyError) and error.args else str(error)


def _rule_error(field: str, rule: Rule, reason: str, names: dict[str, Any]) -> Fault:
    text = _message(rule, names)
    if reason == "FieldValueForbidden":
        return Fault(field, reason, f"Forbidden: {text}")
    if reason == "FieldValueRequired":
        return Fault(field, reason, f"Required value: {text}")
    if reason == "FieldValueDuplicate":
        return Fault(field, reason, f"Duplicate value: {shown(rule.kind)}")
    return invalid_value(field, rule.kind, text)


def _message(rule: Rule, names: dict[str, Any]) -> str:
    expression = rule.source.get("messageExpression")
    if not expression:
        return rule.explain()
    try:
        text = cel.compile(expression).execute(cel.Context(variables=names, functions=FUNCTIONS))
    except (ArithmeticError, KeyError, LookupError, RuntimeError, TypeError, ValueError):
        return rule.explain()
    return text.strip() if isinstance(text, str) and text.strip() else rule.explain()
