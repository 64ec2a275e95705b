"""Runs the operators as users get them: with the flags of the chart, and on the Python of the image."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import yaml

from tools.charts import CHART, render_chart

ROOT = Path(__file__).parents[1]
PYTHON = os.environ.get("HOOKS_PYTHON") or sys.executable
"""The interpreter of the webhooks. It needs their requirements."""
REPLICAS: int = yaml.safe_load((CHART / "values.yaml").read_text())["controller"]["replicas"]


def metacontroller_flags(chart: str) -> list[str]:
    values = {"image": {"repository": "any"}, "hookAuth": {"token": {"existingSecret": "any"}}}
    keys = {"config": {"existingSecret": "any"}} if chart == CHART.name else {}
    files = render_chart(values | keys | {"metacontroller": {"enabled": True}}, chart=ROOT / "helm" / chart)
    *_, workload = yaml.safe_load_all(files[f"{chart}/templates/shared/metacontroller.yaml"])
    return list(workload["spec"]["template"]["spec"]["containers"][0]["args"])


def workers(chart: str) -> int:
    """Returns the number of Metacontroller's workers for each kind."""
    return int(dict(flag.partition("=")[::2] for flag in metacontroller_flags(chart))["--workers"])
