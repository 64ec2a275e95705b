"""Renders the project's own charts with Helm's engine."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import helm_python

REPO_ROOT = Path(__file__).parents[1]
CHART = REPO_ROOT / "helm" / "aruba-cloud-operator"
NAMESPACE = "aruba-system"
COMPONENT_RELEASE = ("component-system", "component-operator", REPO_ROOT / "helm" / "component-operator")
"""Namespace, release and chart of the Component operator, as arguments of `render_chart`."""

Object = dict[str, Any]


def merge_values(base: Mapping[str, Any], overrides: Mapping[str, Any]) -> Object:
    """Merges values like Helm: members of mappings replace each other."""
    merged = copy.deepcopy(dict(base))
    for key, value in overrides.items():
        inner = merged.get(key)
        merged[key] = merge_values(inner, value) if isinstance(inner, dict) and isinstance(value, Mapping) else value
    return merged


@cache
def load_chart(chart: Path = CHART) -> helm_python.Chart:
    """Loads the chart once."""
    return helm_python.Chart.load(str(chart))


def render_chart(
    values: Mapping[str, Any], namespace: str = NAMESPACE, name: str = "aruba", chart: Path = CHART
) -> dict[str, str]:
    """Returns the text of each file. Checks the schema like `helm template`, and raises Helm's errors."""
    load_chart(chart).validate_schema(dict(values))
    return load_chart(chart).render(dict(values), name=name, namespace=namespace)
