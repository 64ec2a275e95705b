"""Evaluates label selectors, both as text such as `app=web,tier in (a,b)` and as a LabelSelector."""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw, dict_at

_REQUIREMENT = re.compile(r"!\s*([\w./-]+)|([\w./-]+)(?:\s*(==?|!=)\s*([\w.-]*)|\s+(in|notin)\s*\(([^()]*)\))?")


class Requirement(NamedTuple):
    """One condition of a selector. Without `values`, it asks whether the label exists."""

    key: str
    values: frozenset[str] | None = None
    is_negated: bool = False

    def is_met(self, labels: Mapping[str, str]) -> bool:
        is_found = self.key in labels if self.values is None else labels.get(self.key) in self.values
        return is_found != self.is_negated


def selector_matches(selector: str, item: Raw) -> bool:
    """Whether the selector matches the object. An empty selector matches all."""
    labels = item["metadata"].get("labels") or {}
    return all(requirement.is_met(labels) for requirement in parse_selector(selector))


@lru_cache(1024)
def parse_selector(selector: str) -> tuple[Requirement, ...]:
    """Raises ValueError if the text is no selector."""
    parts = re.split(r",(?![^(]*\))", selector) if selector.strip() else []
    requirements = []
    for part in parts:
        found = _REQUIREMENT.fullmatch(part.strip())
        if found is None:
            raise ValueError(f'"{selector}" is not a valid label selector: use a form such as app=web,tier in (a,b)')
        absent, key, sign, value, word, values = found.groups()
        if sign or word:
            members = frozenset(item.strip() for item in (value if sign else values).split(","))
            requirements.append(Requirement(key, members, sign == "!=" or word == "notin"))
        else:
            requirements.append(Requirement(absent or key, is_negated=bool(absent)))
    return tuple(requirements)


def requirements_of(selector: Raw) -> list[Requirement]:
    """Returns the conditions of a LabelSelector that the API server has accepted."""
    requirements = [Requirement(key, frozenset({value})) for key, value in dict_at(selector, "matchLabels").items()]
    for expression in selector.get("matchExpressions") or ():
        operator = expression["operator"]
        values = frozenset(expression["values"]) if operator in ("In", "NotIn") else None
        requirements.append(Requirement(expression["key"], values, operator in ("NotIn", "DoesNotExist")))
    return requirements
