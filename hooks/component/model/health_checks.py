"""Selects the health check of a kind: the Component's own expressions, or the rule in `health_checks.yaml`."""

from collections.abc import Mapping
from datetime import timedelta
from functools import cache
from importlib.resources import files
from typing import NamedTuple

import yaml

from hooks.component.model.descriptions import GroupKind
from hooks.component.model.spec import ComponentSpec, HealthCheck

HEALTH_CHECK_INTERVAL = timedelta(seconds=30)
"""How often a Ready Component reads its objects by default, if one of them has a `failed` expression."""


class Rule(NamedTuple):
    expressions: dict[str, str]
    """The CEL expressions by their field, such as `current`."""
    field: str = ""
    """The rule's place in the Component's spec, for messages. It is empty for a bundled rule."""

    @property
    def decides_readiness(self) -> bool:
        """A rule without `current` only reports failures, and kstatus decides what is waited for."""
        return "current" in self.expressions


def rules_of(spec: ComponentSpec | None) -> Mapping[GroupKind, Rule]:
    """Returns the rules that apply to a Component's objects."""
    choice = spec.bundledHealthChecks if spec else None
    if choice is None:
        return {**_failure_rules(), **own_rules(spec)}
    return {**bundled_rules(), **own_rules(spec)} if choice else own_rules(spec)


def kinds_that_can_fail(spec: ComponentSpec | None) -> set[GroupKind]:
    return {kind for kind, rule in rules_of(spec).items() if "failed" in rule.expressions}


def own_rules(spec: ComponentSpec | None) -> dict[GroupKind, Rule]:
    checks = enumerate((spec and spec.healthCheckExprs) or ())
    return {check.group_kind: _as_rule(check, f"spec.healthCheckExprs[{index}]") for index, check in checks}


@cache
def bundled_rules() -> Mapping[GroupKind, Rule]:
    text = files(__package__).joinpath("health_checks.yaml").read_text(encoding="utf-8")
    checks = map(HealthCheck.model_validate, yaml.load(text, yaml.CSafeLoader))
    return {check.group_kind: _as_rule(check) for check in checks}


@cache
def _failure_rules() -> Mapping[GroupKind, Rule]:
    """Returns the bundled rules without `current`. To wait for it could deadlock waves that work without the rules."""
    return {
        kind: Rule({name: text for name, text in rule.expressions.items() if name != "current"})
        for kind, rule in bundled_rules().items()
        if "failed" in rule.expressions
    }


def _as_rule(check: HealthCheck, field: str = "") -> Rule:
    return Rule(check.model_dump(exclude={"apiVersion", "kind"}, exclude_none=True), field)
