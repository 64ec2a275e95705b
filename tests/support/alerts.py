"""Reads the queries of a chart's alerts and dashboard."""

from __future__ import annotations

import json
import re
from pathlib import Path

import yaml

PROMQL = frozenset("absent and by count histogram_quantile label_values max on or rate sum time unless".split())


def queries(folder: Path) -> list[tuple[str, list[str]]]:
    """Returns each query of the alerts and the dashboard, with the labels that its texts use."""
    (group,) = yaml.safe_load((folder / "alerts.yaml").read_text())["groups"]
    board = json.loads((folder / "dashboard.json").read_text())
    targets = [target for panel in board["panels"] for target in panel["targets"]]
    return [
        *((rule["expr"], re.findall(r"\$labels\.(\w+)", str(rule["annotations"]))) for rule in group["rules"]),
        *((target["expr"], re.findall(r"{{(\w+)}}", target.get("legendFormat", ""))) for target in targets),
        *((variable["query"], []) for variable in board["templating"]["list"] if variable["type"] == "query"),
    ]


def check_names(query: str, shown: list[str], served: dict[str, set[str]]) -> None:
    """Checks that a query uses only the `served` metrics and their labels, and keeps the labels in `shown`."""
    words = set(re.findall(r"[a-z_]+", re.sub(r'".*?"|\[.*?\]', "", query))) - PROMQL
    labels = {label for name in words & served.keys() for label in served[name]}
    assert set(shown) <= words - served.keys() <= labels, query
