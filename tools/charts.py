"""Renders the project's own charts with Helm's engine."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import helm_python

TOP = Path(__file__).parents[1]
CHART = TOP / "helm" / "aruba-cloud-operator"
NAMESPACE = "aruba-system"
COMPONENT = ("component-system", "component-operator", TOP / "helm" / "component-operator")
"""Namespace, release and chart of the Component operator, as arguments of `rendered`."""

Object = dict[str, Any]


def mixed(one: Mapping[str, Any], other: Mapping[str, Any]) -> Object:
    """Merges values like Helm: members of mappings replace each other."""
    made = copy.deepcopy(dict(one))
    for key, value in other.items():
        inner = made.get(key)
        made[key] = mixed(inner, value) if isinstance(inner, dict) and isinstance(value, Mapping) else value
    return made


@cache
def loaded(chart: Path = CHART) -> helm_python.Chart:
    """Loads the chart once."""
    return helm_python.Chart.load(str(chart))


def rendered(
    values: Mapping[str, Any], namespace: str = NAMESPACE, name: str = "aruba", chart: Path = CHART
) -> dict[str, str]:
    """Returns the text of each file. Checks the schema like `helm template`, and raises Helm's errors."""
    loaded(chart).validate_schema(dict(values))
    return loaded(chart).render(dict(values), name=name, namespace=namespace)
