"""The chart's alerts and dashboard match the documentation. tests/e2e/test_alerts.py evaluates them."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from tests.manifests.chart.rendering import HOOKS_NAME, MINIMAL_VALUES, merged, only, render
from tests.support.alerts import check_names, queries
from tests.support.pages import steps
from tools.charts import CHART, REPO_ROOT

pytestmark = pytest.mark.sweep

PAGE = "docs/operate/monitor.md"


def test_the_helm_values_of_the_monitoring_guide_install_the_alerts_and_the_dashboard():
    objects = render(merged(MINIMAL_VALUES, yaml.safe_load(steps(PAGE)[0].text)))
    (group,) = only("PrometheusRule", objects)["spec"]["groups"]
    assert all(rule["annotations"]["runbook_url"].startswith("https://") for rule in group["rules"])
    dashboard = only("ConfigMap", objects, f"{HOOKS_NAME}-dashboard")["data"]["aruba-cloud-operator.json"]
    assert json.loads(dashboard)["panels"]


def test_queries_name_only_metrics_and_labels_that_exist():
    """The metrics come from their reference page, which another test compares with those that are served."""
    rows = re.findall(r"\n\| `(aruba_\w+)` \| (\w+) \|(.*?)\|", (REPO_ROOT / "docs/reference/metrics.md").read_text())
    served = {}  # the labels of each metric
    for name, kind, text in rows:  # the columns: name, metric type and labels
        labels = set(re.findall(r"\w+", text))
        served |= (
            {f"{name}_count": labels, f"{name}_bucket": labels | {"le"}} if kind == "histogram" else {name: labels}
        )
    # The metrics that kube-state-metrics derives from the objects.
    groups = yaml.safe_load((CHART / "generated/groups.yaml").read_text())["groups"]
    for resource in (resource for group in groups.values() for resource in group["metrics"]):
        for metric in resource["metrics"]:
            labels = {"customresource_kind", *resource["labelsFromPath"]}
            if states := metric["each"].get("stateSet"):
                labels.add(states["labelName"])
            served[f"aruba_{metric['name']}"] = labels
    for query, labels_in_texts in queries(CHART / "monitoring"):  # texts: alert annotations and legends
        check_names(query, labels_in_texts, served)  # fails if the query uses another metric or label
